//! Markers that show diagnostic findings about a real cluster in the cluster view.

use serde::{Deserialize, Serialize};

use crate::text::PhraseKey;

/// A marker that shows a finding on one monitor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FindingMark {
    pub monitor: u8,
    pub label: String,
    pub label_key: PhraseKey,
    pub symbol: MarkSymbol,
    pub is_possible: bool,
    /// Whether the finding applies now. Inactive marks are included to keep the layout stable during playback.
    pub is_active: bool,
}

/// The icon of a finding's marker.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum MarkSymbol {
    Clock,
    Disk,
    /// A broken link from the marked monitor to the peer with the given index.
    Link(u8),
    Fault,
    /// An informational finding that is not a fault.
    Note,
}
