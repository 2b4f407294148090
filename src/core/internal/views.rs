//! Exports for the views.

pub use crate::view::diagnosis::line::diagnosis_line;
