//! The former API for parsing Ceph's status output, kept for compatibility with release `f725a9c`.

pub use super::input::{Installed, Opened, open, open_text};
pub use crate::input::status::{FILE_MAX, View};
use crate::scenario::{DocError, Scenario};

pub fn read_bytes(bytes: &[u8]) -> Result<Scenario, DocError> {
    open(bytes).map(|document| document.scenario)
}

pub fn read(text: &str) -> Result<Scenario, DocError> {
    open_text(text).map(|document| document.scenario)
}
