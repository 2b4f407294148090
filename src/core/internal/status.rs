//! Exports for opening input.

pub use crate::input::logs::is_log;
pub use crate::input::status::{FILE_MAX, Opened};
