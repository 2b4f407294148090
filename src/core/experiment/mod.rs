//! Experiments that simulate several runs of a scenario.
//!
//! * [`Comparison`] pairs two runs that differ in one thing.
//! * [`Sweep`] measures many runs of each variant of a scenario.
//! * [`Search`] looks for faults that make a condition true.
//! * [`WhatIf`] tries the loss of each monitor and each pair; [`Baseline`] tries other actions on a settled cluster.
//!
//! A run of a sweep or search depends only on its index. Callers choose how to spread the indexes over threads or
//! time slices, and get the same results. Every result can be turned into an ordinary scenario.

mod baseline;
mod compare;
mod limits;
pub mod opening;
mod outcome;
mod presets;
pub mod question;
pub mod real_run;
mod search;
mod settle;
pub mod simulation;
mod sweep;
mod warnings;
mod what_if;

pub use baseline::{Baseline, NO_LEADER_AT, Recovery, match_imported_status};
pub use compare::{Comparison, first_difference};
pub(crate) use limits::{MAX_UNTIL, MAX_VARIANTS};
pub use outcome::Outcome;
pub use presets::{GoalPreset, shorter_lease};
pub use search::{FaultKind, Found, Scan, Search, SearchSpec};
pub use sweep::{Bin, Distribution, Quantiles, Sweep, SweepSpec, Tally, Variant};
pub use what_if::{Case, OutageSummary, RUNS, Run, WhatIf};
