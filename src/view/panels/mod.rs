//! The models of the panels that explain a run: Log, Inspect, Why, Code and Sequence.

pub mod code;
pub mod histogram;
pub mod inspect;
pub mod log;
pub mod sequence;
pub mod why;
