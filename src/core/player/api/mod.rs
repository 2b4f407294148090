//! The programmatic interface to a run, with JSON-serializable results.

pub mod calls;
pub mod json_lines;
pub mod snapshot;
