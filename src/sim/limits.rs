//! The limits at which a run stops, so that a message storm cannot exhaust memory or take hours to simulate.

use monscope_mon::{Span, Time};

/// The number of messages in flight at which a run stops, so that a message storm cannot exhaust memory.
pub const FLIGHTS_MAX: usize = 1 << 15;

/// The number of events in one simulated second at which a run stops.
///
/// A loop of messages without latency exceeds it. The largest `commit` action in the largest cluster does not.
pub const MAX_EVENTS_PER_SECOND: u32 = 3_500_000;

/// The number of events at which a run stops, to keep event ids from overflowing.
pub(super) const MAX_EVENTS: u32 = u32::MAX - (1 << 20);

/// A limit that has stopped a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Limit {
    MessagesInFlight,
    EventsPerSecond,
    Events,
}

impl Limit {
    pub const fn value(self) -> u64 {
        match self {
            Self::MessagesInFlight => FLIGHTS_MAX as u64,
            Self::EventsPerSecond => MAX_EVENTS_PER_SECOND as u64,
            Self::Events => MAX_EVENTS as u64,
        }
    }
}

/// Counts the events of one simulated second. The first event after that second starts the next.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct EventRate {
    second_end: Time,
    count: u32,
}

impl EventRate {
    pub(crate) fn record(&mut self, at: Time) {
        if at >= self.second_end {
            self.second_end = at + Span::SECOND;
            self.reset();
        }
        self.count += 1;
    }

    /// A stopped run stays stopped, because its clock may have passed the events that are still in the queue.
    pub(crate) const fn reset(&mut self) {
        if !self.is_at_limit() {
            self.count = 0;
        }
    }

    pub(crate) const fn is_at_limit(self) -> bool {
        self.count >= MAX_EVENTS_PER_SECOND
    }
}
