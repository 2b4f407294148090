//! Ceph's general error forms.

use super::observation::{Fact, Message};

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Detail {}

impl Detail {
    /// The values in a line that has been recognized as `fact`.
    pub fn parse(_fact: &Fact, _line: &str) -> Option<Box<Self>> {
        None
    }

    /// Messages with different keys are not repetitions of each other.
    pub fn key(&self) -> String {
        String::new()
    }
}

/// A line that has a general error form.
pub(super) struct GeneralForm {
    pub message: Message,
    /// Whether only a monitor can have written it.
    pub is_monitors: bool,
}

/// Recognizes a line that no row of the table matches. `is_error` is true at log level -1.
pub(super) fn classify(_line: &str, _is_error: bool) -> Option<GeneralForm> {
    None
}
