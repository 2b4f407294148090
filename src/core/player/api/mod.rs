//! The programmatic interface to a run, with JSON-serializable results.

pub mod calls;
pub mod json_lines;
mod notifications;
pub(crate) mod snapshot;

pub use notifications::Notification;
