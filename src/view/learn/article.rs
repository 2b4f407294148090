//! The articles that Learn links to.

use monscope_core::mon::Edition;
use monscope_core::mon::branches::BRANCHES;
use monscope_core::scenario::gallery::matches_query;
use monscope_core::text::{Lang, Phrase};

use crate::panels::code::{CodeFunction, Listings};
use crate::phrase;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Article {
    pub title: Phrase,
    pub summary: Phrase,
    stem: &'static str,
}

pub const PRIMER: Article = Article { title: phrase::PrimerTitle, summary: phrase::PrimerDetail, stem: "primer" };
const ELECTION: Article =
    Article { title: phrase::ManualTitle, summary: phrase::ManualSummary, stem: "manual/election" };

/// Functions that the guide names, but that have no listing or branch of their own.
const WRAPPER_FUNCTIONS: [&str; 2] = ["Monitor::handle_command", "Elector::call_election"];

impl Article {
    /// Returns the articles that match `query`. The guide to the code also matches the name of any simulated function.
    pub fn search(query: &str, lang: Lang) -> Vec<Self> {
        let function_name = query.trim().trim_end_matches("()");
        let is_match = |article: &Self| {
            let text = [lang.text(article.title), lang.text(article.summary)].join(" ");
            matches_query(&text, query) || (*article == ELECTION && is_function_name(function_name))
        };
        [PRIMER, ELECTION].into_iter().filter(is_match).collect()
    }

    /// Returns the article's URL, relative to the site.
    pub fn path(self, lang: Lang) -> String {
        if lang == Lang::En { format!("{}.html", self.stem) } else { format!("{}.{}.html", self.stem, lang.tag()) }
    }
}

fn is_function_name(query: &str) -> bool {
    let listings = [Edition::Luminous, Edition::Modern].map(|edition| Listings::embedded().functions(edition));
    // Paxos has branches, but no listings.
    let procedures = BRANCHES.iter().map(|branch| branch.procedure().ceph_function());
    let mut names = listings.into_iter().flatten().map(CodeFunction::name).chain(procedures).chain(WRAPPER_FUNCTIONS);
    names.any(|name| matches_query(name, query))
}
