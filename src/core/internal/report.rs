//! Exports for the report.

pub use crate::diagnosis::report::checks_made;
