//! The data in the `diagnosis` JSON line that `monscope run` prints for a cluster imported from Ceph output.
//!
//! The findings come from [`crate::findings`]. This module adds simulated runs that the page can replay.

mod line;
mod outside;
mod runs;

use monscope_core::text::Phrase;
use serde::Serialize;

use super::Report;
use crate::findings::{Cause, Finding, QuorumState};
use crate::phrase;
pub use outside::{Outside, Reason};
pub use runs::Loss;
pub(crate) use runs::SuggestedRuns;
pub(crate) use runs::{Show, SimulatedFix};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Diagnosis {
    /// Whether the input shows a quorum. `false` does not prove that there is none.
    pub quorum: bool,
    /// The leader. If the input does not name it and the strategy is `classic`, the lowest rank is assumed, and `notes`
    /// says so.
    pub leader: Option<String>,
    pub monitors: usize,
    /// The number of monitors that are known to be running.
    alive: usize,
    /// The number of monitors that a quorum needs.
    needed: usize,
    /// Sentences that state whether there is a quorum, followed by the findings that `outside` does not already cover.
    pub says: Vec<String>,
    /// Simulated ways to restore the quorum.
    cures: Vec<SimulatedFix>,
    /// The monitors that are out of quorum, each with a reason. Omits a monitor whose finding concerns the whole
    /// cluster, such as a broken link, and one that has no explanation but is not known to be unresponsive.
    pub outside: Vec<Outside>,
    /// The simulated effect of losing each member. The leader is last.
    pub losses: Vec<Loss>,
    notes: Vec<String>,
    pub checks: Vec<Check>,
    /// The titles of the guides in docs/troubleshooting.md that apply.
    clinic: Vec<&'static str>,
    /// The findings as `monscope why` reports them, with confidence and evidence.
    findings: Vec<Finding>,
}

/// A suggested troubleshooting step, with newline-separated commands for each deployment method.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Check {
    text: String,
    pub packages: String,
    pub cephadm: String,
    pub rook: String,
}

/// Returns the titles of the troubleshooting guides that apply. The guide to editing the monmap is never offered,
/// because no input proves that the other monitors are permanently lost.
pub(crate) fn applicable_guides(report: &Report) -> [Phrase; 3] {
    let has_skew = report
        .findings
        .iter()
        .any(|finding| matches!(finding.kind, Cause::ClockSkew | Cause::LeaderClockSkew | Cause::ExpiredLeases));

    match report.quorum.state {
        QuorumState::Shown if has_skew => [phrase::ClinicClockSkew, phrase::ClinicOutside, phrase::ClinicAgain],
        QuorumState::Shown if report.shows_no_fault => {
            [phrase::ClinicRestart, phrase::ClinicComesAndGoes, phrase::ClinicAgain]
        }
        QuorumState::Shown => [phrase::ClinicOutside, phrase::ClinicComesAndGoes, phrase::ClinicAgain],
        QuorumState::Unstable => [phrase::ClinicAgain, phrase::ClinicComesAndGoes, phrase::ClinicOutside],
        QuorumState::Lost | QuorumState::Unknown => [phrase::ClinicTooFew, phrase::ClinicOutside, phrase::ClinicAgain],
    }
}
