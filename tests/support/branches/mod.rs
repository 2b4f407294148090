//! Coverage of the monitor's branches.
//!
//! The tests in `monitor` and `stories` live here because the coverage report runs them too.

pub mod ledger;
mod monitor;
pub mod sources;
mod stories;
mod taken;
