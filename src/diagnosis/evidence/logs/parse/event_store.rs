//! Stores the events of all log files, dropping the oldest to stay within a memory limit.

use std::collections::BTreeMap;

use monscope_core::input::instant::{HOUR, Instant};

use super::event::{Event, EventKind, MonitorRef};
use super::line_store::LineStore;
use super::names::NameInterner;
use super::timebase::{LineTime, Timebase};
use crate::evidence::logs::analysis::times::TimeCorrections;
use crate::evidence::logs::reader::Window;

const MAX_EVENTS: usize = 500_000;
const MAX_TEXT_BYTES: usize = 48 << 20;
/// Maximum change to a timestamp when its time zone is corrected.
const MAX_ZONE_CORRECTION_US: i64 = 27 * HOUR;

#[derive(Default)]
pub(crate) struct EventStore {
    /// The events in the order read, before their years and time zones are corrected.
    pub(crate) events: Vec<Event>,
    pub(crate) names: NameInterner,
    pub(crate) lines: LineStore,
    pub(crate) timebase: Timebase,
    /// The first and last timestamp of each monitor's own log, keyed by `timebase` segment index and monitor.
    pub(crate) coverage: BTreeMap<(u32, MonitorRef), (Instant, Instant)>,
    /// The time and Ceph version of the most recent monitor start.
    pub(crate) latest_version: Option<(Instant, String)>,
    pub(crate) window: Window,
    /// The corrections that an earlier pass over the same input found.
    pub(crate) known_corrections: Option<TimeCorrections>,
    /// Events up to this time were dropped to make room.
    pub(crate) dropped_until: Option<Instant>,
}

impl EventStore {
    /// Extends the period that a monitor's own log covers to include the given time.
    pub(crate) fn extend_coverage(&mut self, mon: MonitorRef, LineTime { at, segment_index }: LineTime) {
        if mon != MonitorRef::Unknown {
            let (from, to) = self.coverage.entry((segment_index, mon)).or_insert((at, at));
            *from = at.min(*from);
            *to = at.max(*to);
        }
    }

    /// Stores an event and its line, unless it is too old or outside the window. Rank assignments are always stored.
    /// Returns whether the event was stored.
    pub(crate) fn push(&mut self, event: Event, file_index: usize, line_number: u64, text: &[u8]) -> bool {
        let is_too_old = self.dropped_until.is_some_and(|until| event.at <= until);
        if event.kind != EventKind::RankAssigned && (is_too_old || self.is_outside_window(&event)) {
            return false;
        }

        let line_index = self.lines.push(file_index, line_number, text);
        self.events.push(Event { line: line_index, ..event });
        true
    }

    /// Whether a line is in the window, by the best time known so far.
    pub(crate) fn is_in_window(&self, time: LineTime) -> bool {
        let at = match &self.known_corrections {
            Some(corrections) => corrections.corrected(time, MonitorRef::Unknown),
            None => time.at,
        };
        self.window.contains(at)
    }

    /// Whether the event is outside the time window, even allowing for later corrections of its year or zone.
    fn is_outside_window(&self, event: &Event) -> bool {
        let Some(segment) = self.timebase.segments.get(event.segment as usize) else { return false };
        if segment.lacks_year {
            return false;
        }

        let margin_us = if segment.lacks_zone { MAX_ZONE_CORRECTION_US } else { 0 };
        self.window.since.is_some_and(|since| event.at.plus(margin_us) < since)
            || self.window.until.is_some_and(|until| event.at.plus(-margin_us) > until)
    }

    pub(crate) fn is_full(&self) -> bool {
        self.events.len() >= MAX_EVENTS || self.lines.text_bytes() >= MAX_TEXT_BYTES
    }

    /// Drops the oldest fifth of the events, and updates `event_indices` to match the shortened `events`.
    pub(crate) fn drop_oldest(&mut self, event_indices: [&mut usize; 2]) {
        let mut times: Vec<Instant> =
            self.events.iter().filter(|event| event.kind != EventKind::RankAssigned).map(|event| event.at).collect();
        // Keep all rank assignments unless they make up half of the events, which happens only with damaged input.
        let keep_rank_events = 2 * times.len() > self.events.len();
        if !keep_rank_events {
            times = self.events.iter().map(|event| event.at).collect();
        }

        let cutoff_index = times.len() / 5;
        let (_, &mut cutoff, _) = times.select_nth_unstable(cutoff_index);
        self.dropped_until = self.dropped_until.max(Some(cutoff));

        let is_kept = |event: &Event| event.at > cutoff || (keep_rank_events && event.kind == EventKind::RankAssigned);
        for index in event_indices {
            *index = self.events.iter().take(*index).filter(|event| is_kept(event)).count();
        }
        self.events.retain(is_kept);
        self.lines.retain(self.events.iter_mut().map(|event| &mut event.line));
    }
}
