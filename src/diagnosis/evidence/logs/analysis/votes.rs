//! Extracts votes, which are logged only at `debug_mon = 5` or higher.

use monscope_core::input::instant::Instant;

use super::merge::{MergedEvent, MergedLog};
use crate::evidence::logs::parse::event::EventKind;

/// One monitor's vote for another. `from` and `to` are indexes into [`crate::evidence::logs::Run::monitors`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Vote {
    pub(crate) at: Instant,
    pub(crate) from: usize,
    pub(crate) to: usize,
}

/// Returns all votes in chronological order. A vote appears twice if both sender and receiver logged it.
pub(crate) fn find(merged_log: &MergedLog) -> Vec<Vote> {
    let to_vote = |event: &MergedEvent| {
        let (from, to) = match event.kind {
            EventKind::Deferred => (event.mon, event.peer?),
            EventKind::AckReceived => (event.peer?, event.mon),
            _ => return None,
        };
        Some(Vote { at: event.at, from, to })
    };
    merged_log.events.iter().filter_map(to_vote).collect()
}
