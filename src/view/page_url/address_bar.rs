//! Reads and rewrites the browser's address, whose query the page shares with its host.

use monscope_core::scenario::syntax::DocError;
use monscope_core::text::Lang;

use super::PageUrl;
use super::print::{join_pairs, with_prefix};
use super::read::is_option_name;
use super::url_pair::UrlPair;

/// The query and the fragment of the page's address, with or without their `?` and `#`.
///
/// A parameter of the host can be a secret. It never gets into a [`PageUrl`], and so never into a link or the browser's
/// storage.
pub struct AddressBar<'a> {
    pub query: &'a str,
    pub fragment: &'a str,
    pub exported_page: Option<&'a ExportedPage>,
}

/// What an exported web page has besides the application.
pub struct ExportedPage {
    /// The fragment with which the file opens.
    pub start: String,
    /// The text of the file's scenario, or empty.
    pub scenario_text: String,
    /// Whether the file has a lesson of the course at this `src`.
    pub has_lesson: fn(&str) -> bool,
}

impl ExportedPage {
    /// Returns the URL with which the file opens, including the text that its `src` refers to.
    pub fn start_url(&self) -> PageUrl {
        self.with_own_text(self.parse_start())
    }

    fn parse_start(&self) -> PageUrl {
        let pairs: Vec<_> = UrlPair::in_fragment(&self.start).collect();
        let (url, _errors) = PageUrl::from_pairs(&pairs);
        url
    }

    /// Adds the text of the file's scenario to `url`, if its `src` refers to that scenario.
    fn with_own_text(&self, mut url: PageUrl) -> PageUrl {
        if url.src.is_some() && url.src == self.parse_start().src {
            url.text = Some(self.scenario_text.clone());
        }
        url
    }

    /// Like [`PageUrl::from_pairs`], but opens the file's own content unless the pairs select something else.
    fn read(&self, pairs: &[UrlPair<'_>]) -> (PageUrl, Vec<DocError>) {
        let (url, errors) = PageUrl::from_pairs(pairs);
        if url.names_scenario() || url.mode.is_some() || url.opens_practice {
            return (url, errors);
        }

        let pairs: Vec<_> = UrlPair::in_fragment(&self.start).chain(pairs.iter().copied()).collect();
        PageUrl::from_pairs(&pairs)
    }

    /// Whether the file can use this pair of `query`. Hosts use names such as `t`, `s` and `mode` too.
    fn accepts(&self, pair: UrlPair<'_>, query: &str) -> bool {
        let mut url = PageUrl::default();
        if url.set_pair(pair).is_err() {
            return false;
        }

        match pair.name {
            "s" => url.text.is_some() && url.load_scenario().is_ok(),
            "src" => url.src == self.parse_start().src || url.src.as_deref().is_some_and(self.has_lesson),
            "mon" => self.has_monitor(&url, query),
            "example" => url.example.is_some(),
            "lang" => Lang::from_tag(pair.encoded_value).is_some(),
            // Only the CLI's server has files to open.
            "open" => false,
            _ => true,
        }
    }

    /// Whether the run that `query` opens has the monitor that `selection` names.
    fn has_monitor(&self, selection: &PageUrl, query: &str) -> bool {
        let is_other_option = |pair: &UrlPair<'_>| pair.name != "mon" && self.accepts(*pair, query);
        let other_options: Vec<_> = UrlPair::in_query(query).filter(is_other_option).collect();
        let (url, _errors) = self.read(&other_options);
        let url = self.with_own_text(url);

        match (&selection.mon, url.load_scenario()) {
            (Some(mon), Ok(scenario)) => mon.find(&scenario).is_ok(),
            _ => false,
        }
    }
}

impl AddressBar<'_> {
    /// Returns the page's URL, and an error for each of its invalid parameters.
    pub fn read(&self) -> (PageUrl, Vec<DocError>) {
        let own_query = UrlPair::in_query(self.query).filter(|pair| !self.belongs_to_host(*pair));
        let pairs: Vec<_> = own_query.chain(UrlPair::in_fragment(self.fragment)).collect();
        match self.exported_page {
            Some(exported_page) => exported_page.read(&pairs),
            None => PageUrl::from_pairs(&pairs),
        }
    }

    pub fn has_host_params(&self) -> bool {
        UrlPair::in_query(self.query).any(|pair| self.belongs_to_host(pair))
    }

    fn belongs_to_host(&self, pair: UrlPair<'_>) -> bool {
        !is_option_name(pair.name) || self.exported_page.is_some_and(|page| !page.accepts(pair, self.query))
    }

    /// Returns the `?query#fragment` that replaces this address with `url`.
    ///
    /// A signature may cover the query, so it keeps the host's parameters and the options that still apply, in their
    /// order. Everything else goes into the fragment, which is never sent to a server.
    pub fn rewrite(&self, url: &PageUrl) -> String {
        let wanted_pairs = url.encoded_pairs(None);

        let mut query_texts = Vec::new();
        let mut fragment_pairs = wanted_pairs.clone();
        for pair in UrlPair::in_query(self.query) {
            if self.belongs_to_host(pair) {
                query_texts.push(pair.text);
            } else if has_wanted_value(pair, &wanted_pairs) {
                query_texts.push(pair.text);
                fragment_pairs.retain(|(name, _)| *name != pair.name);
            }
        }

        // A compressed scenario stays compressed. `encoded_pairs` puts the scenario last.
        let is_wanted_document = |pair: &UrlPair<'_>| pair.name == "s" && has_wanted_value(*pair, &wanted_pairs);
        if let Some(document) = UrlPair::in_fragment(self.fragment).find(is_wanted_document)
            && let Some(("s", value)) = fragment_pairs.last_mut()
        {
            *value = document.encoded_value.to_owned();
        }

        let query = with_prefix('?', &query_texts.join("&"));
        let fragment = with_prefix('#', &join_pairs(&fragment_pairs));
        query + &fragment
    }
}

/// Whether `pair` means the same as its namesake in `wanted_pairs`, however it is spelled.
fn has_wanted_value(pair: UrlPair<'_>, wanted_pairs: &[(&str, String)]) -> bool {
    // Parse the pair and print it again, to get its standard spelling.
    let mut url = PageUrl::default();
    if url.set_pair(pair).is_err() {
        return false;
    }
    value_of(pair.name, &url.encoded_pairs(None)) == value_of(pair.name, wanted_pairs)
}

fn value_of<'a>(name: &str, pairs: &'a [(&str, String)]) -> Option<&'a String> {
    pairs.iter().find(|(other, _)| *other == name).map(|(_, value)| value)
}
