//! The history of serving leaders and outages, with the action that caused each change. It survives backward seeks.

use super::Player;
use crate::mon::{MonId, Span, Time, Timer};
use crate::scenario::Scripted;
use crate::sim::{EventId, EventKind, Trace, World};

/// A period with one serving leader, or with none, that starts at `at`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reign {
    pub at: Time,
    /// The serving leader, or `None` if map updates are blocked.
    pub leader: Option<MonId>,
    event: u32,
    before: Span,
    /// The script index of the action that caused this change, if any.
    deed: Option<u32>,
}

/// The maximum number of changes kept, enough for days of flapping. At the limit, the oldest quarter is evicted.
const REIGNS_MAX: usize = 1 << 15;

/// The maximum number of causal links to follow. More distant causes are not useful explanations.
const CAUSES_MAX: usize = 200;

#[derive(Clone, Debug)]
pub(super) struct Reigns {
    pub(super) list: Vec<Reign>,
    /// The latest event processed. Replayed events up to this one are ignored.
    seen: u32,
}

impl Default for Reigns {
    fn default() -> Self {
        let nobody = Reign { at: Time::ZERO, leader: None, event: 0, before: Span::ZERO, deed: None };
        Self { list: vec![nobody], seen: 0 }
    }
}

impl Reigns {
    pub(super) fn look(&mut self, world: &World, trace: &Trace) {
        if world.last_event() <= self.seen {
            return;
        }
        let first = self.seen + 1;
        self.seen = world.last_event();
        let leader = world.serving();
        if self.list.last().is_none_or(|last| last.leader != leader) {
            if self.list.len() == REIGNS_MAX {
                self.list.drain(..REIGNS_MAX / 4);
            }
            self.list.push(Reign {
                at: world.now(),
                leader,
                event: self.seen,
                before: world.unwritable(),
                deed: std::num::NonZeroU32::new(first).and_then(|id| deed_behind(EventId(id), trace)),
            });
        }
    }

    fn unwritable_before(&self, at: Time) -> Span {
        let last = self.list.partition_point(|reign| reign.at <= at).checked_sub(1).map(|last| &self.list[last]);
        last.map_or(Span::ZERO, |reign| match reign.leader {
            Some(_) => reign.before,
            None => reign.before + at.since(reign.at),
        })
    }

    pub(super) fn forget_after(&mut self, last_event: u32) {
        self.list.retain(|reign| reign.event <= last_event);
        self.seen = self.seen.min(last_event);
    }
}

/// Follows an event's causes back to an action, and returns its script index. Returns `None` if the event was routine
/// or due to random loss.
fn deed_behind(event: EventId, trace: &Trace) -> Option<u32> {
    let mut event = trace.get(event)?;
    for _ in 0..CAUSES_MAX {
        let behind = match (event.kind, event.timer) {
            (EventKind::User, _) => return Some(event.index),
            // Follow the cause of the loss, not the cause of the send.
            (EventKind::Drop, _) => event.missing,
            // Periodic timers fire regardless of earlier actions.
            (EventKind::Timer, Some(Timer::LeaseRenew | Timer::Ping)) => None,
            _ => event.missing.or(event.cause),
        };
        event = trace.get(behind?)?;
    }
    None
}

#[doc(hidden)]
impl Player {
    /// Returns the action that caused the current outage, if any, and the time with map updates blocked since that
    /// action.
    pub fn unwritable_because(&self) -> Option<(&Scripted, Span)> {
        let begun = self.reigns.list.partition_point(|reign| reign.event <= self.world.last_event());
        let reign = &self.reigns.list[begun.checked_sub(1)?];
        let place = reign.deed.filter(|_| reign.leader.is_none())?;
        let deed = self.timeline.entries.get(place as usize)?;
        Some((deed, self.world.unwritable() - self.reigns.unwritable_before(deed.at)))
    }
}
