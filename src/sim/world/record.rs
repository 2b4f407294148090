//! Builds, records and counts events.

use std::num::NonZeroU32;

use monscope_mon::message::Body;
use monscope_mon::{Branch, Kind, MonId, RankSet, State, Time};

use crate::invariants::Violation;
use crate::trace::PATH_MAX;
use crate::{Event, EventId, EventKind, Payload, Property, Trace, World};

/// The maximum number of violations to keep. Further ones are usually repeats.
const MAX_VIOLATIONS: usize = 1_000;

/// A filter for events of one kind in an inclusive time range.
///
/// The world counts matching events as they occur, because a long run's trace discards old ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EventFilter {
    pub kind: EventKind,
    pub message: Option<Kind>,
    pub from: Time,
    pub to: Time,
}

impl EventFilter {
    pub fn matches(&self, event: &Event) -> bool {
        event.kind == self.kind && event.message == self.message && (self.from..=self.to).contains(&event.at)
    }
}

impl World {
    /// Starts counting the events that match `filter`.
    pub fn count(&mut self, filter: EventFilter) {
        self.event_counts.push((filter, 0));
    }

    /// Returns the number of matching events so far, or `None` if `filter` was not passed to [`Self::count`].
    pub fn counted(&self, filter: EventFilter) -> Option<u32> {
        self.event_counts.iter().find(|(other, _)| *other == filter).map(|(_, count)| *count)
    }

    pub(super) fn record_violation(&mut self, mon: MonId, violation: Violation, cause: EventId, trace: &mut Trace) {
        let property = violation.property;
        // Two victories in an epoch are legal during a fault, such as a cut (SAFE-6c). The checker cannot see ongoing
        // faults.
        if property == Property::OneVictory && !self.is_fault_free(mon) {
            return;
        }

        let is_due_to_duplicate = self.checker.is_due_to_duplicate(property, cause);
        let draft_event = Event {
            cause: Some(cause),
            related: violation.conflicts_with,
            payload: Payload::Violation { property, is_due_to_duplicate },
            ..self.draft_event(EventKind::Violation, Some(mon))
        };
        let event = self.record(draft_event, trace);
        if self.violations.len() < MAX_VIOLATIONS {
            self.violations.push((event, property));
        }
    }

    pub(super) fn record_epoch_and_state_changes(&mut self, cause: EventId, event: &Event, trace: &mut Trace) {
        let build_change_event = |kind| Event {
            cause: Some(cause),
            related: None,
            peer: None,
            message: None,
            message_epoch: 0,
            timer: None,
            path: [None; PATH_MAX],
            payload: Payload::None,
            kind,
            ..*event
        };

        if event.epoch != event.epoch_before {
            self.record(build_change_event(EventKind::Epoch), trace);
        }
        if event.state != event.state_before {
            self.record(build_change_event(EventKind::State), trace);
        }
    }

    /// Returns an unrecorded event, filled in with the monitor's current state.
    pub(crate) fn draft_event(&self, kind: EventKind, mon: Option<MonId>) -> Event {
        let (state, epoch) = match mon.map(|mon| self.monitor(mon)) {
            Some(monitor) => (monitor.state, monitor.elector.epoch()),
            None => (State::Down, 0),
        };
        Event {
            id: EventId(NonZeroU32::MIN),
            cause: None,
            related: None,
            at: self.now,
            kind,
            mon,
            peer: None,
            message: None,
            message_epoch: 0,
            timer: None,
            loss: None,
            state_before: state,
            state,
            epoch_before: epoch,
            epoch,
            active: false,
            quorum: RankSet::EMPTY,
            path: [None; PATH_MAX],
            payload: Payload::None,
        }
    }

    /// Returns an unrecorded event for a message between `mon` and `peer`.
    pub(super) fn draft_message_event(&self, body: &Body, kind: EventKind, mon: MonId, peer: MonId) -> Event {
        Event {
            peer: Some(peer),
            message: Some(body.kind()),
            message_epoch: body.epoch().unwrap_or(0),
            ..self.draft_event(kind, Some(mon))
        }
    }

    /// Assigns the event's id, folds the event into the hash, and appends it to the trace.
    pub(crate) fn record(&mut self, draft_event: Event, trace: &mut Trace) -> EventId {
        self.last_event_id += 1;
        let id = EventId(NonZeroU32::new(self.last_event_id).unwrap_or(NonZeroU32::MAX));
        let event = Event { id, ..draft_event };

        self.event_rate.record(self.now);
        self.event_hash = event.fold(self.event_hash);
        for (filter, count) in &mut self.event_counts {
            *count += u32::from(filter.matches(&event));
        }
        trace.record(event);
        id
    }
}

/// Packs the decision branches that a handler took into the fixed-size array of an event. Omits repeats, which occur
/// when a handler processes several queued requests, for example.
pub(super) fn compact_path(branches: impl Iterator<Item = Branch>) -> [Option<Branch>; PATH_MAX] {
    let mut path = [None; PATH_MAX];
    let mut branch_count = 0;
    for branch in branches {
        if !path[..branch_count].contains(&Some(branch)) {
            debug_assert!(branch_count < PATH_MAX, "a path that a record can't hold");
            if branch_count < PATH_MAX {
                path[branch_count] = Some(branch);
                branch_count += 1;
            }
        }
    }
    path
}
