//! Extracts votes, which are logged only at `debug_mon = 5` or higher.

use super::merge::Merged;
use crate::input::logs::parse::event::EventKind;
use crate::input::logs::parse::instant::Instant;

/// One monitor's vote for another. Both are indexes into [`crate::input::logs::Run::monitors`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Vote {
    pub at: Instant,
    pub from: usize,
    pub to: usize,
}

/// Returns all votes in chronological order. A vote appears twice if both sender and receiver logged it.
pub(in crate::input) fn find(merged: &Merged) -> Vec<Vote> {
    let vote = |act: &super::merge::Act| {
        let (from, to) = match act.what {
            EventKind::Defers => (act.mon, act.peer?),
            EventKind::Acked => (act.peer?, act.mon),
            _ => return None,
        };
        Some(Vote { at: act.at, from, to })
    };
    merged.acts.iter().filter_map(vote).collect()
}
