//! Replay statistics, floating-point comparison and mismatch reporting.

use std::collections::BTreeSet;

use monscope_mon::Branch;
use monscope_mon::decision::Path;
use monscope_mon::tracker::{ConnectionReport, ConnectionTracker, Real};
use serde_json::Value;

/// Two reals agree if they differ by no more than this.
const TOLERANCE: f64 = 1e-9;
const MAX_PRINTED_MISMATCHES: usize = 10;

#[derive(Default)]
pub struct Tally {
    pub scenarios: usize,
    pub calls: usize,
    pub mismatches: usize,
    /// Lines and files that could not be replayed.
    pub errors: usize,
    /// The number of floating-point comparisons.
    pub reals: usize,
    /// Comparisons that were within the tolerance, but not bit-identical.
    pub inexact_reals: usize,
    /// Every branch that was taken.
    pub taken: BTreeSet<Branch>,
    /// The location of the first mismatch.
    pub first_mismatch: Option<String>,
    /// Count mismatches without printing them.
    pub quiet: bool,
}

/// A position in a recording, for messages.
pub(crate) struct Location(String);

impl Location {
    /// A call of a scenario.
    pub(crate) fn call(file: &str, scenario: &Value, index: usize, call: &Value) -> Self {
        let number = &scenario["scenario"];
        let name = &call["call"];
        Self(format!("{file} scenario {number} call {index}: {name}"))
    }

    /// A time step of a test, or an operation of it.
    pub(crate) fn step(file: &str, test: &Value, op: usize, step: Option<u64>) -> Self {
        let name = &test["test"];
        let step = step.map_or(String::new(), |t| format!(" step {t}"));
        Self(format!("{file} test {name} op {op}{step}"))
    }
}

impl Tally {
    pub(crate) fn record_path(&mut self, path: &Path) {
        self.taken.extend(path.steps().iter().map(|step| step.branch));
    }

    /// Counts and prints an error that prevented a replay.
    pub fn record_error(&mut self, message: &str) {
        self.errors += 1;
        println!("error: {message}");
    }

    /// Counts a mismatch. Only the first few are printed.
    pub(crate) fn record_mismatch(&mut self, location: &Location, path: &Path, details: &str) {
        self.mismatches += 1;
        self.first_mismatch.get_or_insert_with(|| location.0.clone());
        if self.mismatches <= MAX_PRINTED_MISMATCHES && !self.quiet {
            let branches: Vec<_> = path.steps().iter().map(|step| step.branch.id()).collect();
            println!("mismatch: {}\n  branches {branches:?}\n  {details}", location.0);
        }
    }

    pub(crate) fn same_real(&mut self, actual: Real, recorded: Real) -> bool {
        self.reals += 1;
        if actual == recorded {
            return true;
        }
        let close = (actual.get() - recorded.get()).abs() <= TOLERANCE;
        self.inexact_reals += usize::from(close);
        close
    }

    fn same_report(&mut self, actual: &ConnectionReport, recorded: &ConnectionReport) -> bool {
        let metadata = |report: &ConnectionReport| (report.rank, report.epoch, report.version, report.peers());
        metadata(actual) == metadata(recorded)
            && actual.peers().iter().all(|peer| {
                actual.alive(peer) == recorded.alive(peer)
                    && match (actual.score(peer), recorded.score(peer)) {
                        (Some(actual), Some(recorded)) => self.same_real(actual, recorded),
                        (actual, recorded) => actual == recorded,
                    }
            })
    }

    /// Compares every encoded field, and the trackers' own reports.
    fn same_tracker(&mut self, actual: &ConnectionTracker, recorded: &ConnectionTracker) -> bool {
        let mut pairs = actual.peer_reports.iter().zip(recorded.peer_reports.iter());
        (actual.rank, actual.epoch, actual.version) == (recorded.rank, recorded.epoch, recorded.version)
            && self.same_real(actual.half_life, recorded.half_life)
            && self.same_report(&actual.my_report, &recorded.my_report)
            && actual.peer_reports.iter().count() == recorded.peer_reports.iter().count()
            && pairs.all(|((rank, actual), (recorded_rank, recorded))| {
                rank == recorded_rank && self.same_report(actual, recorded)
            })
    }

    pub(crate) fn same_optional_tracker(
        &mut self,
        actual: Option<&ConnectionTracker>,
        recorded: Option<&ConnectionTracker>,
    ) -> bool {
        match (actual, recorded) {
            (Some(actual), Some(recorded)) => self.same_tracker(actual, recorded),
            (actual, recorded) => actual.is_none() && recorded.is_none(),
        }
    }
}
