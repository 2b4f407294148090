//! The results of checking pages.

use monscope_core::mon::Time;

#[derive(Default)]
pub(super) struct PageResult {
    pub file: String,
    pub figures: Vec<FigureResult>,
    /// The problems that belong to no figure, each with its line in the page, if it has one.
    pub problems: Vec<(Option<u64>, Problem)>,
    /// Why the page may not work even without problems. This is not a finding, because most such pages do work.
    pub unchecked_reason: Option<&'static str>,
}

impl PageResult {
    pub fn unchecked(file: String, reason: String) -> Self {
        Self { file, problems: vec![(None, Problem::new(ProblemKind::Unchecked, reason))], ..Self::default() }
    }
}

pub(super) struct FigureResult {
    pub tag: &'static str,
    pub id: Option<String>,
    pub line: u64,
    pub src: Option<String>,
    pub start: Option<Time>,
    pub links: Vec<LinkResult>,
    pub problems: Vec<Problem>,
}

pub(super) struct LinkResult {
    pub text: String,
    pub line: u64,
    pub caption: Option<String>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ProblemKind {
    Invalid,
    FalseClaim,
    ProbableMistake,
    Warning,
    Unchecked,
}

#[derive(Clone)]
pub(super) struct Problem {
    pub kind: ProblemKind,
    /// An index into the figure's links.
    pub link: Option<usize>,
    /// The attribute, or the field of a JSON scenario.
    pub path: Option<String>,
    pub scenario_line: Option<u32>,
    pub message: String,
    pub help: Option<String>,
}

impl Problem {
    pub fn new(kind: ProblemKind, message: impl Into<String>) -> Self {
        Self { kind, link: None, path: None, scenario_line: None, message: message.into(), help: None }
    }

    pub fn in_attribute(self, name: &str) -> Self {
        Self { path: Some(name.to_owned()), ..self }
    }

    pub fn help(self, advice: impl Into<String>) -> Self {
        Self { help: Some(advice.into()), ..self }
    }
}

pub(super) fn count(pages: &[PageResult], kind: ProblemKind) -> usize {
    let of_pages = pages.iter().flat_map(|page| &page.problems).map(|(_, problem)| problem);
    let of_figures = pages.iter().flat_map(|page| &page.figures).flat_map(|figure| &figure.problems);
    of_pages.chain(of_figures).filter(|problem| problem.kind == kind).count()
}
