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
mod monitor;
pub(crate) mod observed;
pub(crate) mod prediction;
mod quorum;
pub(crate) mod render;
pub(crate) mod report;
mod rules;
pub(crate) mod tolerance;
mod untested;
mod verdict;
pub(crate) mod wording;

pub use cause::Cause;
pub use finding::{Finding, LearnMore, NextStep, Occurrence, Quote};
pub use prediction::Prediction;
pub use quorum::QuorumState;
pub use report::{MonitorStatus, Options, Report, RestartPlan, diagnose};
pub use rules::{Confidence, Severity};
pub use verdict::QuorumSummary;

pub use crate::shell::{Install, Method};
