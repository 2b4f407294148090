//! Checks the scenario of a web page that monscope exported.

use monscope_core::DocError;
use monscope_core::text::Lang;

use super::dom;
use super::figure::{check_application, to_problem};
use super::folder::PageFile;
use super::results::{FigureResult, PageResult, Problem, ProblemKind};
use crate::{output, phrase};

/// Whether a browser would find the scenario's element. The core's scanner can be wrong about unusual markup, and must
/// not hide a page's figures.
pub(super) fn has_content_element(html: &str) -> bool {
    dom::parse(html).root().descendants().any(|node| node.value().attribute("id") == Some("monscope-content"))
}

pub(super) fn check(scenario: Result<String, DocError>, file: &PageFile, lang: Lang) -> PageResult {
    let problems = match scenario {
        Ok(text) => {
            let findings = check_application(&text, &|_| None);
            findings.into_iter().map(|finding| to_problem(finding, lang)).collect()
        }
        Err(error) if file.is_whole_site && error.message == phrase::ExportedEmpty.into() => {
            output::note(format!("skipping `{}`: it is an exported web page without a scenario", file.label));
            return PageResult::default();
        }
        Err(error) => vec![Problem::new(ProblemKind::Invalid, error.message.text(lang))],
    };

    let figure =
        FigureResult { tag: "mon-scope", id: None, line: 1, src: None, start: None, links: Vec::new(), problems };
    PageResult { file: file.label.clone(), figures: vec![figure], ..PageResult::default() }
}
