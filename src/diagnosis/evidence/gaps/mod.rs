//! Finds the gaps in the evidence: the parts of the input that could show a fault, but were not read or understood.
//!
//! Nothing here recognizes failures. It recognizes routine output, and every other line that follows the newest status
//! in its file is a gap.

mod log_spans;
mod queries;
mod quote;
mod routine;
mod scanner;

pub(super) use log_spans::LogSpans;
pub(super) use scanner::Scanner;

use monscope_core::status_import::observation::Source;

/// A part of the input that may hide a fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Gap {
    pub(crate) kind: GapKind,
    pub(crate) source: Source,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum GapKind {
    /// The evidence comes from a scenario, which has no health checks or logs.
    Scenario,
    /// All or part of a file was not read.
    UnreadFile,
    UnknownLine,
    /// The first of the errors or service messages with which a log ends.
    LogEnd,
    /// A query printed nothing, so it may have hung.
    UnansweredQuery,
    /// A line of a status that could not be parsed, and that is newer than every status that could.
    DamagedStatus,
}

impl Gap {
    pub(super) fn in_file(kind: GapKind, file: usize) -> Self {
        Self { kind, source: Source { file, ..Source::default() } }
    }

    /// Whether a status that is known to be newer closes this gap.
    pub(super) const fn is_closed_by_newer_status(&self) -> bool {
        !matches!(self.kind, GapKind::Scenario | GapKind::UnreadFile)
    }
}
