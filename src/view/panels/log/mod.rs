//! The Log panel: selects the events to list.

mod filter;
mod format;

pub(crate) use filter::is_essential;
pub use filter::{Filter, Kinds};

use std::num::NonZeroU32;

pub(crate) use self::format::summary;
pub use self::format::{LogLine, line, outcome, short_name, timecheck};
pub(crate) use self::format::{branches, icon, message};
use monscope_core::mon::{Span, Time};
use monscope_core::sim::{Event, EventId, EventKind};

/// The minimum time between two events for the gap to get its own row.
const MIN_QUIET_GAP: Span = Span::from_secs(1);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LogRow {
    /// An event, by its zero-based index in the run.
    Event(u32),
    /// A gap of this duration between two listed events.
    Quiet(Span),
    /// A placeholder for the old events that a long run has discarded. Holds the index of the last event retained from
    /// that period (see `Event::is_key_event`). Seeking to that event restores the lines around it.
    Earlier(u32),
}

impl LogRow {
    /// Returns the event to seek to when this row is selected.
    pub fn event(&self) -> Option<EventId> {
        match self {
            Self::Event(index) | Self::Earlier(index) => NonZeroU32::new(index + 1).map(EventId),
            Self::Quiet(_) => None,
        }
    }
}

/// The rows of the Log panel, built incrementally as a run produces events.
#[derive(Clone, Debug, Default)]
pub struct Log {
    rows: Vec<LogRow>,
    line_count: u32,
    unfiltered_line_count: u32,
    /// The ID of the first available event. The log is rebuilt when this changes.
    first_event_id: u32,
    /// The ID of the last event that `read` has processed.
    last_read_id: u32,
    last_line_time: Option<Time>,
    filter: Filter,
}

impl Log {
    /// Creates an empty log that lists the events matching `filter`.
    pub fn new(filter: Filter) -> Self {
        Self { filter, ..Self::default() }
    }

    /// Returns the log's filter.
    pub const fn filter(&self) -> &Filter {
        &self.filter
    }

    /// The rows, oldest first.
    pub fn rows(&self) -> &[LogRow] {
        &self.rows
    }

    /// Returns the index of an event's row, or `None` if the log does not list the event.
    pub fn index_of(&self, event: EventId) -> Option<usize> {
        self.rows.iter().position(|row| row.event() == Some(event))
    }

    /// Returns the number of lines that match the filter.
    pub const fn lines(&self) -> u32 {
        self.line_count
    }

    /// Returns the number of lines that the log would have without its filter.
    pub const fn all(&self) -> u32 {
        self.unfiltered_line_count
    }

    /// Appends rows for the events added since the last call.
    ///
    /// `events` must be consecutive, but its oldest entries may have been discarded. If any other events were
    /// discarded, create a new log instead. `kept_events` lists the events that are retained for the whole run.
    pub fn read(&mut self, events: &[Event], kept_events: &[Event]) {
        let Some(first_id) = events.first().map(|event| event.id.get()) else {
            return;
        };
        if self.first_event_id != first_id {
            self.restart_at(first_id, kept_events);
        }

        let already_read_count = (self.last_read_id + 1 - first_id) as usize;
        for event in events.iter().skip(already_read_count) {
            self.last_read_id = event.id.get();
            if !has_log_line(event) {
                continue;
            }
            self.unfiltered_line_count += 1;
            if !self.filter.matches(event) {
                continue;
            }

            if let Some(previous_time) = self.last_line_time
                && event.at.since(previous_time) >= MIN_QUIET_GAP
            {
                self.rows.push(LogRow::Quiet(event.at.since(previous_time)));
            }
            self.last_line_time = Some(event.at);
            self.rows.push(LogRow::Event(self.last_read_id - 1));
            self.line_count += 1;
        }
    }

    /// Empties the log, so that it starts at the event `first_id`, after a placeholder for any earlier events.
    fn restart_at(&mut self, first_id: u32, kept_events: &[Event]) {
        *self = Self::new(std::mem::take(&mut self.filter));
        self.first_event_id = first_id;
        self.last_read_id = first_id - 1;

        let earlier_count = kept_events.partition_point(|kept_event| kept_event.id.get() < first_id);
        if let Some(kept_event) = kept_events[..earlier_count].last() {
            self.rows.push(LogRow::Earlier(kept_event.id.get() - 1));
        }
    }

    /// Returns the number of rows that belong to the run's first `event_count` events.
    pub fn rows_upto(&self, event_count: u32) -> usize {
        let is_past_limit = |row: &LogRow| matches!(row, LogRow::Event(index) if *index >= event_count);
        // Binary search. A gap row has no event index, so use the event row that follows it.
        let (mut low, mut high) = (0, self.rows.len());
        while low < high {
            let middle = (low + high) / 2;
            let event_row = self.rows[middle..].iter().take(2).find(|row| matches!(row, LogRow::Event(_)));
            if event_row.is_some_and(is_past_limit) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        low
    }
}

/// Whether an event gets its own line. Sends and state changes are covered by the event that caused them.
fn has_log_line(event: &Event) -> bool {
    !matches!(event.kind, EventKind::Send | EventKind::State | EventKind::Epoch)
}
