//! Under whom maps could be updated when, and what ended it. Known of the future too, once it was passed.

use super::Player;
use crate::mon::{MonId, Span, Time, Timer};
use crate::scenario::Scripted;
use crate::sim::{EventId, EventKind, Trace, World};

/// From an instant on, maps can be updated under this monitor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reign {
    pub at: Time,
    /// Who leads, with its whole quorum in reach; `None`: no map can be updated.
    pub leader: Option<MonId>,
    event: u32,
    before: Span,
    /// The place in the script of what led to it, if somebody's doing did.
    deed: Option<u32>,
}

/// The most changes that are kept; when there are as many, the oldest quarter goes. It takes days of flapping.
const REIGNS_MAX: usize = 1 << 15;

/// What lies further back than so many events is no cause that anybody would name.
const CAUSES_MAX: usize = 200;

#[derive(Clone, Debug)]
pub(super) struct Reigns {
    pub(super) list: Vec<Reign>,
    /// The latest event that was looked at; what is replayed up to it is known.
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

/// What somebody did that led to an event, by way of messages and timers, and of what was missing. `None`: nobody's
/// doing, but chance, or the ordinary course of things.
fn deed_behind(event: EventId, trace: &Trace) -> Option<u32> {
    let mut event = trace.get(event)?;
    for _ in 0..CAUSES_MAX {
        let behind = match (event.kind, event.timer) {
            (EventKind::User, _) => return Some(event.index),
            // Why it was sent doesn't tell why it was lost.
            (EventKind::Drop, _) => event.missing,
            // They come again and again, whatever was done once.
            (EventKind::Timer, Some(Timer::LeaseRenew | Timer::Ping)) => None,
            _ => event.missing.or(event.cause),
        };
        event = trace.get(behind?)?;
    }
    None
}

#[doc(hidden)]
impl Player {
    /// Why no map can be updated now, if that is somebody's doing: what was done, and for how long nothing could be
    /// written since then.
    pub fn unwritable_because(&self) -> Option<(&Scripted, Span)> {
        let begun = self.reigns.list.partition_point(|reign| reign.event <= self.world.last_event());
        let reign = &self.reigns.list[begun.checked_sub(1)?];
        let place = reign.deed.filter(|_| reign.leader.is_none())?;
        let deed = self.timeline.entries.get(place as usize)?;
        Some((deed, self.world.unwritable() - self.reigns.unwritable_before(deed.at)))
    }
}
