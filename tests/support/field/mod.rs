//! Simulates the faults that were injected into real clusters, and compares the outcomes.

pub mod compare;
pub mod expected;
mod intervention;
pub mod measure;
pub mod outcome;
pub mod play;
pub mod reasons;
pub mod recording;
pub mod script;
pub mod summary;
pub mod table;
