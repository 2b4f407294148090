//! Diagnoses a real cluster: observations → findings → report.
//!
//! `cluster` combines the observations, `rules` finds causes in them, and `report` puts the result into words. The
//! simulator is used only in `prediction`, and nothing else depends on what it says.

mod cause;
mod cluster;
mod conflict;
mod finding;
pub(crate) mod markdown;
mod monitor;
pub(crate) mod observed;
pub(crate) mod prediction;
mod quorum;
pub(crate) mod report;
mod rules;
mod timeline;
pub(crate) mod tolerance;
mod untested;
mod verdict;
pub(crate) mod wording;

pub(crate) use cause::Cause;
pub use finding::{Finding, LearnMore, NextStep, Occurrence, Quote};
pub use prediction::Prediction;
pub use quorum::QuorumState;
pub use report::{MonitorStatus, Options, Report, RestartPlan, causes, collection_steps, diagnose};
pub use rules::{Confidence, Severity};
pub use timeline::{LogFinding, add_next_steps};
pub use verdict::QuorumSummary;

pub use crate::shell::{Install, Method};
