//! The history of serving leaders and outages, with the action that caused each change. Seeking backward does not
//! discard later entries.

use std::num::NonZeroU32;

use super::Player;
use crate::mon::{MonId, Span, Time, Timer};
use crate::scenario::Scripted;
use crate::sim::{Action, EventId, EventKind, Trace, World};

/// A period during which one leader is serving, or none is. It lasts from `at` until the next period starts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LeaderTerm {
    pub at: Time,
    /// The serving leader, or `None` if map updates are blocked.
    pub leader: Option<MonId>,
    /// The id of the last event of the step that started this period.
    start_event_id: u32,
    /// The total time for which map updates were blocked before this period.
    prior_blocked_time: Span,
    /// The script index of the action that caused this change, if any.
    action_index: Option<u32>,
}

/// The maximum number of periods kept, enough for days of flapping. At the limit, the oldest quarter is discarded.
const MAX_PERIODS: usize = 1 << 15;

/// The maximum number of steps from an event back to its cause. An action that is further back is not a useful
/// explanation.
const MAX_CAUSE_DEPTH: usize = 200;

#[derive(Clone, Debug)]
pub(super) struct LeaderHistory {
    pub(super) periods: Vec<LeaderTerm>,
    /// The id of the latest event processed. Used to skip events that are replayed after a backward seek.
    last_processed_event: u32,
}

impl Default for LeaderHistory {
    fn default() -> Self {
        let initial_period = LeaderTerm {
            at: Time::ZERO,
            leader: None,
            start_event_id: 0,
            prior_blocked_time: Span::ZERO,
            action_index: None,
        };
        Self { periods: vec![initial_period], last_processed_event: 0 }
    }
}

impl LeaderHistory {
    pub(super) fn update(&mut self, world: &World, trace: &Trace) {
        if world.last_event() <= self.last_processed_event {
            return;
        }
        let first_new_event = self.last_processed_event + 1;
        self.last_processed_event = world.last_event();

        let leader = world.serving();
        if self.periods.last().is_some_and(|last| last.leader == leader) {
            return;
        }

        if self.periods.len() == MAX_PERIODS {
            self.periods.drain(..MAX_PERIODS / 4);
        }
        self.periods.push(LeaderTerm {
            at: world.now(),
            leader,
            start_event_id: self.last_processed_event,
            prior_blocked_time: world.unwritable(),
            action_index: NonZeroU32::new(first_new_event).and_then(|id| find_causing_action(EventId(id), trace)),
        });
    }

    /// Returns the total time for which map updates were blocked before `at`.
    fn blocked_time_before(&self, at: Time) -> Span {
        let started_count = self.periods.partition_point(|period| period.at <= at);
        let Some(period) = self.periods[..started_count].last() else { return Span::ZERO };
        match period.leader {
            Some(_) => period.prior_blocked_time,
            None => period.prior_blocked_time + at.since(period.at),
        }
    }

    pub(super) fn truncate(&mut self, last_event: u32) {
        self.periods.retain(|period| period.start_event_id <= last_event);
        self.last_processed_event = self.last_processed_event.min(last_event);
    }
}

/// Follows an event's causes back to an action, and returns its script index. Returns `None` if the event was routine
/// or due to random loss.
fn find_causing_action(event_id: EventId, trace: &Trace) -> Option<u32> {
    let mut event = trace.get(event_id)?;
    for _ in 0..MAX_CAUSE_DEPTH {
        let cause = match (event.kind, event.timer) {
            (EventKind::User, _) => return event.script_index(),
            // For a dropped message, follow the event that caused the drop rather than the one that sent the message.
            (EventKind::Drop, _) => event.related,
            // Stop at a periodic timer, because it fires regardless of any action.
            (EventKind::Timer, Some(Timer::LeaseRenew | Timer::Ping)) => None,
            _ => event.related.or(event.cause),
        };
        event = trace.get(cause?)?;
    }
    None
}

#[doc(hidden)]
impl Player {
    /// Returns the action that caused the current outage, if any, and how long map updates have been blocked since that
    /// action.
    pub fn outage_cause(&self) -> Option<(&Scripted, Span)> {
        let period = self.started_periods().last()?;
        if period.leader.is_some() {
            return None;
        }

        let action = self.causing_action(period)?;
        Some((action, self.world.unwritable() - self.leader_history.blocked_time_before(action.at)))
    }

    /// Returns the action, if any, that caused each outage so far, oldest first.
    pub fn outage_causes(&self) -> impl DoubleEndedIterator<Item = Option<&Action>> {
        let outages = self.started_periods().iter().filter(|period| period.leader.is_none());
        outages.map(|outage| self.causing_action(outage).map(|entry| &entry.action))
    }

    fn causing_action(&self, period: &LeaderTerm) -> Option<&Scripted> {
        let index = period.action_index?;
        self.timeline.entries.get(index as usize)
    }

    /// Returns the time and event at which the working leader first changed after `event_id`.
    pub(super) fn leader_change_after(&self, event_id: u32) -> Option<(Time, u32)> {
        let periods = self.leader_terms();
        let period = periods.get(periods.partition_point(|period| period.start_event_id <= event_id))?;
        Some((period.at, period.start_event_id))
    }

    fn started_periods(&self) -> &[LeaderTerm] {
        let periods = &self.leader_history.periods;
        &periods[..periods.partition_point(|period| period.start_event_id <= self.world.last_event())]
    }
}
