//! Former `view` APIs, kept for compatibility.

pub mod comparison;
pub mod diagnosis;
pub mod recorded;
mod symptom;
