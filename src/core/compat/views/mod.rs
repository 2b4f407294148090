//! Adapters for the released view APIs.

pub mod diagnosis;
pub mod recorded;
mod symptom;
