//! Released forms of the views.

pub mod diagnosis;
pub mod recorded;
mod symptom;
