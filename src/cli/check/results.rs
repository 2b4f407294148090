//! The results of checking pages.

use monscope_core::input::scenario_text::has_statements;
use monscope_core::mon::Time;
use monscope_core::scenario::mistakes::has_expectation;

#[derive(Default)]
pub(super) struct PageResult {
    pub(crate) file: String,
    pub(crate) figures: Vec<FigureResult>,
    /// The problems that belong to no figure, each with its line in the page, if it has one.
    pub(crate) problems: Vec<(Option<u64>, Problem)>,
    /// Why the page may not work even without problems. This is not a finding, because most such pages do work.
    pub(crate) unchecked_reason: Option<&'static str>,
}

impl PageResult {
    pub(crate) fn unchecked(file: String, reason: String) -> Self {
        Self { file, problems: vec![(None, Problem::new(ProblemKind::Unchecked, reason))], ..Self::default() }
    }

    pub(crate) const fn may_have_figures(&self) -> bool {
        !self.figures.is_empty() || self.unchecked_reason.is_some()
    }
}

pub(super) struct FigureResult {
    pub(crate) tag: &'static str,
    pub(crate) id: Option<String>,
    pub(crate) line: u64,
    pub(crate) src: Option<String>,
    pub(crate) start: Option<Time>,
    pub(crate) links: Vec<LinkResult>,
    pub(crate) problems: Vec<Problem>,
}

pub(super) struct LinkResult {
    pub(crate) text: String,
    pub(crate) line: u64,
    pub(crate) caption: Option<String>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ProblemKind {
    Invalid,
    FalseClaim,
    ProbableMistake,
    Warning,
    Unchecked,
}

impl ProblemKind {
    /// The kind of a problem that keeps `text` from running. It is an error unless the text is only prose.
    pub(crate) fn for_ignored_text(self, text: &str) -> Self {
        if has_expectation(text) || has_statements(text) { Self::Invalid } else { self }
    }
}

#[derive(Clone)]
pub(super) struct Problem {
    pub(crate) kind: ProblemKind,
    /// An index into the figure's links.
    pub(crate) link: Option<usize>,
    /// The attribute, or the field of a JSON scenario.
    pub(crate) path: Option<String>,
    pub(crate) scenario_line: Option<u32>,
    pub(crate) message: String,
    pub(crate) help: Option<String>,
}

impl Problem {
    pub(crate) fn new(kind: ProblemKind, message: impl Into<String>) -> Self {
        Self { kind, link: None, path: None, scenario_line: None, message: message.into(), help: None }
    }

    pub(crate) fn in_attribute(self, name: &str) -> Self {
        Self { path: Some(name.to_owned()), ..self }
    }

    pub(crate) fn help(self, advice: impl Into<String>) -> Self {
        Self { help: Some(advice.into()), ..self }
    }
}

pub(super) fn count(pages: &[PageResult], kind: ProblemKind) -> usize {
    let of_pages = pages.iter().flat_map(|page| &page.problems).map(|(_, problem)| problem);
    let of_figures = pages.iter().flat_map(|page| &page.figures).flat_map(|figure| &figure.problems);
    of_pages.chain(of_figures).filter(|problem| problem.kind == kind).count()
}
