//! Extracts votes, which are logged only at `debug_mon = 5` or higher.

use super::merge::{MergedEvent, MergedLog};
use crate::input::instant::Instant;
use crate::input::logs::parse::event::EventKind;

/// One monitor's vote for another. `from` and `to` are indexes into [`crate::input::logs::Run::monitors`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Vote {
    pub(crate) at: Instant,
    pub(crate) from: usize,
    pub(crate) to: usize,
}

/// Returns all votes in chronological order. A vote appears twice if both sender and receiver logged it.
pub(in crate::input) fn find(merged_log: &MergedLog) -> Vec<Vote> {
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
