//! Corrects the year and time zone of event timestamps, and aligns hosts that log in different zones.

use std::collections::{BTreeMap, BTreeSet};

use monscope_core::input::instant::{Instant, MINUTE, SECOND};

use super::victories::round_epoch;
use crate::evidence::logs::parse::event::{Event, EventKind, MonitorRef, Precision, Provenance};
use crate::evidence::logs::parse::event_store::EventStore;
use crate::evidence::logs::parse::timebase::{LineTime, Timebase, enclosing_range};

/// Inferred time zone offsets are rounded to a multiple of this duration.
const ZONE_STEP_US: i64 = 30 * MINUTE;
const MAX_ZONE_DIFFERENCE_US: i64 = 52 * ZONE_STEP_US;
/// Maximum difference between the times at which two monitors start the same election round.
const ROUND_TOLERANCE_US: i64 = 30 * SECOND;

/// The first timestamps of events that can be matched across logs: election rounds by epoch, and starts by process ID.
type AnchorTimes = BTreeMap<(EventKind, u32), Instant>;

/// The year and time zone corrections to apply to parsed timestamps.
#[derive(Debug, Default)]
pub(crate) struct TimeCorrections {
    pub(crate) timebase: Timebase,
    /// The monitor that wrote each file; `None` if several did.
    writer_by_file: BTreeMap<usize, Option<MonitorRef>>,
    /// How far the local times of a monitor's host are ahead of the other logs.
    pub(crate) zone_offsets: BTreeMap<MonitorRef, i64>,
    /// Whether any election call has a timestamp with only whole seconds.
    pub(crate) has_coarse_timestamps: bool,
}

impl TimeCorrections {
    /// Corrects the times of the events, and returns the period that each monitor's own log covers.
    pub(crate) fn apply(store: &mut EventStore) -> (Self, Vec<(MonitorRef, Instant, Instant)>) {
        let mut corrections = Self { timebase: std::mem::take(&mut store.timebase), ..Self::default() };
        for &(segment_index, mon_ref) in store.coverage.keys() {
            if matches!(mon_ref, MonitorRef::Name(_)) {
                corrections.record_writer(segment_index, mon_ref);
            }
        }
        corrections.zone_offsets = corrections.find_zone_offsets(&store.events);

        for event in &mut store.events {
            event.at = corrections.corrected(event.time(), writer(event));
        }
        order_simultaneous(&mut store.events);
        corrections.has_coarse_timestamps = store
            .events
            .iter()
            .any(|event| event.kind == EventKind::ElectionCall && event.precision == Precision::WholeSeconds);

        let mut log_periods = Vec::new();
        for (&(segment_index, mon_ref), &(from, to)) in &store.coverage {
            let [from, to] = [from, to].map(|at| corrections.corrected(LineTime { at, segment_index }, mon_ref));
            log_periods.push((mon_ref, from.min(to), from.max(to)));
        }
        (corrections, log_periods)
    }

    fn record_writer(&mut self, segment_index: u32, mon_ref: MonitorRef) {
        let file = self.timebase.segments[segment_index as usize].file;
        let only_writer = self.writer_by_file.entry(file).or_insert(Some(mon_ref));
        if *only_writer != Some(mon_ref) {
            *only_writer = None;
        }
    }

    /// Corrects the provisional time of a line. Line 0 stands for any line of the file that has this time.
    pub(crate) fn line_time(&self, file: usize, line: u64, at: Instant) -> Instant {
        let segment_index = match line {
            0 => self.timebase.segment_index_at(file, at),
            _ => self.timebase.segment_index_of(file, line),
        };
        let Some(segment_index) = segment_index else { return at };
        self.corrected(LineTime { at, segment_index }, MonitorRef::Unknown)
    }

    /// The earliest and the latest time in a file.
    pub(crate) fn file_period(&self, file: usize) -> Option<(Instant, Instant)> {
        let segments = &self.timebase.segments;
        let start = segments.partition_point(|segment| segment.file < file);
        let end = segments.partition_point(|segment| segment.file <= file);
        let segment_bounds = (start..end).flat_map(|index| {
            let (from, to) = segments[index].range;
            [from, to].map(|at| self.corrected(LineTime { at, segment_index: index as u32 }, MonitorRef::Unknown))
        });
        enclosing_range(segment_bounds.map(|at| (at, at)))
    }

    pub(crate) fn corrected(&self, time: LineTime, writer: MonitorRef) -> Instant {
        let offset = self.time_zone_host(time, writer).and_then(|host| self.zone_offsets.get(&host));
        self.timebase.corrected_time(time).plus(-offset.copied().unwrap_or_default())
    }

    /// Returns the monitor whose local time zone applies to `time`, or `None` if the timestamp includes a zone.
    fn time_zone_host(&self, time: LineTime, writer: MonitorRef) -> Option<MonitorRef> {
        let segment = self.timebase.segments.get(time.segment_index as usize)?;
        if !segment.lacks_zone {
            return None;
        }
        let file_writer = self.writer_by_file.get(&segment.file).copied().flatten();
        Some(file_writer.unwrap_or(writer))
    }

    /// Infers each host's time zone offset from when it logged the same election rounds. Only multiples of 30 minutes
    /// are recognized, never clock skew.
    fn find_zone_offsets(&self, events: &[Event]) -> BTreeMap<MonitorRef, i64> {
        let anchors = self.collect_anchors(events);
        let reference = anchors.reference_rounds();
        let mut offsets = BTreeMap::new();
        for &host in anchors.local_by_mon.keys() {
            if let Some(offset) = anchors.zone_offset(host, reference)
                && offset != 0
            {
                offsets.insert(host, offset);
            }
        }
        offsets
    }

    fn collect_anchors(&self, events: &[Event]) -> Anchors {
        let mut anchors = Anchors::default();
        let mut just_started_mons: BTreeSet<MonitorRef> = BTreeSet::new();
        for event in events {
            let round = round_epoch(event.kind, event.number);
            if round.is_none() && event.kind != EventKind::Started {
                continue;
            }
            let host = self.time_zone_host(event.time(), event.mon);
            let at = self.timebase.corrected_time(event.time());

            let by_mon = if host.is_some() { &mut anchors.local_by_mon } else { &mut anchors.zoned_by_mon };
            by_mon.entry(event.mon).or_default().entry((event.kind, event.number)).or_insert(at);

            let Some(round) = round else {
                just_started_mons.insert(event.mon);
                continue;
            };
            // Skip the first round after a start, which uses the outdated epoch from before the stop.
            let is_first_round = just_started_mons.remove(&event.mon);
            if !is_first_round {
                anchors.rounds_by_host.entry(host).or_default().entry((EventKind::RoundStarted, round)).or_insert(at);
            }
        }
        anchors
    }
}

/// The events from which time zone offsets are inferred.
#[derive(Default)]
struct Anchors {
    /// Each host's election rounds. All timestamps that include a zone share the key `None`.
    rounds_by_host: BTreeMap<Option<MonitorRef>, AnchorTimes>,
    /// Each monitor's rounds and starts whose timestamps lack a zone.
    local_by_mon: BTreeMap<MonitorRef, AnchorTimes>,
    /// Each monitor's rounds and starts whose timestamps include a zone.
    zoned_by_mon: BTreeMap<MonitorRef, AnchorTimes>,
}

impl Anchors {
    /// Returns the rounds whose timestamps include a zone, or else those in the zone that most hosts share.
    fn reference_rounds(&self) -> Option<&AnchorTimes> {
        if let Some(zoned_rounds) = self.rounds_by_host.get(&None) {
            return Some(zoned_rounds);
        }
        // Search in reverse, so that the first host wins a tie.
        self.rounds_by_host.values().rev().max_by_key(|rounds| {
            self.rounds_by_host.values().filter(|other| zone_difference(rounds, other) == Some(0)).count()
        })
    }

    fn zone_offset(&self, host: MonitorRef, reference_rounds: Option<&AnchorTimes>) -> Option<i64> {
        // Prefer comparing two copies of the host's own lines, one with a time zone and one without, such as its log
        // file and its journal.
        if let (Some(local), Some(zoned)) = (self.local_by_mon.get(&host), self.zoned_by_mon.get(&host))
            && let Some(offset) = zone_difference(local, zoned)
        {
            return Some(offset);
        }
        zone_difference(self.rounds_by_host.get(&Some(host))?, reference_rounds?)
    }
}

const fn writer(event: &Event) -> MonitorRef {
    if matches!(event.provenance, Provenance::Own) { event.mon } else { MonitorRef::Unknown }
}

/// Returns the time zone offset between two logs, from the events that both contain. One simultaneous event proves an
/// offset of zero.
fn zone_difference(anchors: &AnchorTimes, other: &AnchorTimes) -> Option<i64> {
    let mut differences: Vec<i64> =
        anchors.iter().filter_map(|(anchor, at)| Some(at.since(*other.get(anchor)?))).collect();
    if differences.iter().any(|difference| difference.abs() <= ROUND_TOLERANCE_US) {
        return Some(0);
    }

    differences.sort_unstable();
    let median_us = differences.get(differences.len() / 2)?;
    let offset_us = (median_us + ZONE_STEP_US / 2).div_euclid(ZONE_STEP_US) * ZONE_STEP_US;
    // A monitor that was cut off reaches a round late, so require only one event to match.
    let has_match = differences.iter().any(|difference| (difference - offset_us).abs() <= ROUND_TOLERANCE_US);
    (has_match && offset_us.abs() <= MAX_ZONE_DIFFERENCE_US).then_some(offset_us)
}

/// Adds a microsecond to events that follow a victory with the same timestamp, so that sorting keeps the line order.
fn order_simultaneous(events: &mut [Event]) {
    for group in events.chunk_by_mut(|event, next| (event.at, event.segment) == (next.at, next.segment)) {
        let mut victory_count = 0;
        for event in group {
            event.at = event.at.plus(victory_count);
            if event.kind == EventKind::NewLeader {
                victory_count += 1;
            }
        }
    }
}
