//! Coverage of the monitor's branches.
//!
//! The tests in `monitor` and `stories` live here because the coverage report runs them too.

mod monitor;
pub mod report;
pub mod sources;
mod stories;
mod taken;
