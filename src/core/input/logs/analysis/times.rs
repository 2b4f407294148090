//! Gives events their final times: corrected years and zones, and hosts in different zones aligned.

use std::collections::{BTreeMap, BTreeSet};

use super::victories::round_of;
use crate::input::logs::parse::event::{Event, EventKind, MonitorRef, Precision, Seen};
use crate::input::logs::parse::found::EventStore;
use crate::input::logs::parse::instant::{Instant, MINUTE, SECOND};
use crate::input::logs::parse::timebase::{LineTime, Timebase, extent};

const ZONE_STEP: i64 = 30 * MINUTE;
const MAX_ZONE_DIFFERENCE: i64 = 52 * ZONE_STEP;
/// Monitors start the same round at most this far apart.
const ROUND_TOLERANCE: i64 = 30 * SECOND;

/// When each round, or each start with its process ID, was first logged.
type Landmarks = BTreeMap<(EventKind, u32), Instant>;

/// Maps provisional times to final ones.
#[derive(Debug, Default)]
pub(in crate::input) struct Times {
    pub timebase: Timebase,
    /// The monitor that wrote each file; `None` if several did.
    owners: BTreeMap<usize, Option<MonitorRef>>,
    /// How far the local times of a monitor's host are ahead of the other logs.
    pub zone_offsets: BTreeMap<MonitorRef, i64>,
    /// Whether an election was logged without fractions of a second.
    pub has_whole_seconds: bool,
}

impl Times {
    /// Corrects the times of the events, and returns the period that each monitor's own log covers.
    pub fn apply(found: &mut EventStore) -> (Self, Vec<(MonitorRef, Instant, Instant)>) {
        let mut times = Self { timebase: std::mem::take(&mut found.timebase), ..Self::default() };
        for (segment, who) in found.coverage.keys().filter(|(_, who)| matches!(who, MonitorRef::Name(_))) {
            let owner = times.owners.entry(times.timebase.segments[*segment as usize].file).or_insert(Some(*who));
            *owner = owner.filter(|owner| owner == who);
        }
        times.zone_offsets = times.find_zone_offsets(&found.events);
        for event in &mut found.events {
            event.at = times.corrected(event.time(), writer(event));
        }
        order_simultaneous(&mut found.events);
        times.has_whole_seconds =
            found.events.iter().any(|it| it.what == EventKind::Calls && it.precision == Precision::Seconds);
        let period = |((segment, who), range): (&(u32, MonitorRef), &(Instant, Instant))| {
            let [from, to] = [range.0, range.1].map(|at| times.corrected(LineTime { at, segment: *segment }, *who));
            (*who, from.min(to), from.max(to))
        };
        let logs = found.coverage.iter().map(period).collect();
        (times, logs)
    }

    pub fn of_line(&self, file: usize, line: u64, at: Instant) -> Instant {
        self.timebase
            .segment_of(file, line)
            .map_or(at, |segment| self.corrected(LineTime { at, segment }, MonitorRef::Nobody))
    }

    /// The earliest and the latest time in a file.
    pub fn of_file(&self, file: usize) -> Option<(Instant, Instant)> {
        let segments = &self.timebase.segments;
        let indices = segments.partition_point(|it| it.file < file)..segments.partition_point(|it| it.file <= file);
        let ends = indices.flat_map(|index| {
            let (from, to) = segments[index].range;
            [from, to].map(|at| self.corrected(LineTime { at, segment: index as u32 }, MonitorRef::Nobody))
        });
        extent(ends.map(|at| (at, at)))
    }

    fn corrected(&self, time: LineTime, writer: MonitorRef) -> Instant {
        let offset = self.local_host(time, writer).and_then(|host| self.zone_offsets.get(&host));
        self.timebase.corrected(time).plus(-offset.copied().unwrap_or_default())
    }

    /// The monitor in whose local zone a time is; `None` if the time states its zone.
    fn local_host(&self, time: LineTime, writer: MonitorRef) -> Option<MonitorRef> {
        let segment = self.timebase.segments.get(time.segment as usize).filter(|segment| segment.lacks_zone)?;
        Some(self.owners.get(&segment.file).copied().flatten().unwrap_or(writer))
    }

    /// Compares when each host logged the same election rounds. Only whole zones are recognized, never skew.
    fn find_zone_offsets(&self, events: &[Event]) -> BTreeMap<MonitorRef, i64> {
        // By host, or `None` for all times with a zone.
        let mut rounds: BTreeMap<Option<MonitorRef>, Landmarks> = BTreeMap::new();
        // By monitor, and by whether the time is local.
        let mut own: BTreeMap<(MonitorRef, bool), Landmarks> = BTreeMap::new();
        let mut started: BTreeSet<MonitorRef> = BTreeSet::new();
        for event in events {
            let round = round_of(event.what, event.number);
            if round.is_none() && event.what != EventKind::Starts {
                continue;
            }
            let (host, at) = (self.local_host(event.time(), event.who), self.timebase.corrected(event.time()));
            own.entry((event.who, host.is_some())).or_default().entry((event.what, event.number)).or_insert(at);
            match round {
                None => _ = started.insert(event.who),
                // After a start, a monitor begins with the epoch that it had when it stopped.
                Some(_) if started.remove(&event.who) => {}
                Some(round) => _ = rounds.entry(host).or_default().entry((EventKind::Round, round)).or_insert(at),
            }
        }
        // Times with a zone are the reference. Without any, the zone that most hosts share is.
        let agreeing = |one| rounds.values().filter(|other| zone_difference(one, other) == Some(0)).count();
        let reference = rounds.get(&None).or_else(|| rounds.values().rev().max_by_key(|one| agreeing(one)));
        let offset = |host: MonitorRef| {
            // The same lines in a journal and in the log file are the best evidence.
            let zoned = own.get(&(host, false)).and_then(|zoned| zone_difference(own.get(&(host, true))?, zoned));
            zoned.or_else(|| zone_difference(rounds.get(&Some(host))?, reference?)).filter(|offset| *offset != 0)
        };
        own.keys().filter(|(_, is_local)| *is_local).filter_map(|(host, _)| Some((*host, offset(*host)?))).collect()
    }
}

const fn writer(event: &Event) -> MonitorRef {
    if matches!(event.seen, Seen::Own) { event.who } else { MonitorRef::Nobody }
}

/// The difference in whole zones between the common landmarks. A single simultaneous one rules out a difference.
fn zone_difference(own: &Landmarks, other: &Landmarks) -> Option<i64> {
    let mut differences: Vec<i64> = own.iter().filter_map(|(round, at)| Some(at.since(*other.get(round)?))).collect();
    if differences.iter().any(|difference| difference.abs() <= ROUND_TOLERANCE) {
        return Some(0);
    }
    differences.sort_unstable();
    let zone = (differences.get(differences.len() / 2)? + ZONE_STEP / 2).div_euclid(ZONE_STEP) * ZONE_STEP;
    // A monitor that was cut off reaches a round late, so not all landmarks match.
    let has_match = differences.iter().any(|difference| (difference - zone).abs() <= ROUND_TOLERANCE);
    (has_match && zone.abs() <= MAX_ZONE_DIFFERENCE).then_some(zone)
}

/// Adds a microsecond to events that follow a victory with the same timestamp, so that sorting keeps the line order.
fn order_simultaneous(events: &mut [Event]) {
    for group in events.chunk_by_mut(|event, next| (event.at, event.segment) == (next.at, next.segment)) {
        let mut victories = 0;
        for event in group {
            event.at = event.at.plus(victories);
            victories += i64::from(event.what == EventKind::Wins);
        }
    }
}
