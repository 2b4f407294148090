//! Diagnoses a real cluster: observations → findings → report.
//!
//! `cluster` combines the observations, `rules` finds causes in them, and `report` combines the findings with the
//! `events` in the logs. `render` has the output formats. The simulator is used only in `prediction`, and nothing else
//! depends on its results.

mod cause;
mod cluster;
mod conflict;
pub(crate) mod events;
mod failure;
mod finding;
mod gaps;
mod monitor;
pub(crate) mod observed;
mod prediction;
mod quorum;
pub mod render;
mod report;
mod rules;
pub(crate) mod tolerance;
mod untested;
mod verdict;
pub(crate) mod wording;

pub use cause::Cause;
pub use finding::{Finding, LearnMore, NextStep, Occurrence, Quote};
pub(crate) use prediction::{Simulator, kill_actions, restart_actions, shared_location_warnings, start_actions};
pub use quorum::QuorumState;
pub use report::{MonitorStatus, Options, Report, RestartPlan, diagnose, diagnose_for, full_reports};
pub use rules::{Confidence, Severity};
pub use verdict::QuorumSummary;
