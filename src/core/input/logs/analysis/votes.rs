//! Who voted for whom: only monitors that log more than usual say it.

use super::merge::Merged;
use crate::input::logs::parse::event::EventKind;
use crate::input::logs::parse::instant::Instant;

/// Places in [`crate::input::logs::Run::monitors`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Vote {
    pub at: Instant,
    pub from: usize,
    pub to: usize,
}

/// All votes, in order of time. One may be there twice: as it was given, and as it came.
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
