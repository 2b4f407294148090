//! Finds the causes of a cluster's state in the evidence.
//!
//! `cluster` combines the observations, `rules` finds causes in them, and `finding` describes each with its next steps.

mod cause;
pub(crate) mod cluster;
pub(crate) mod conflict;
mod failure;
pub(crate) mod finding;
mod monitor;
pub(crate) mod observed;
mod occurrence;
mod options;
pub(crate) mod quorum;
pub(crate) mod risk;
pub(crate) mod rules;
pub(crate) mod wording;

pub use cause::Cause;
pub use finding::{Finding, LearnMore, NextStep, Occurrence, Quote};
pub use observed::MonitorStatus;
pub use options::Options;
pub use quorum::QuorumState;
pub use rules::{Confidence, Severity};
