//! Chooses a time zone for the timestamps that lack one, from the timestamps that have one.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use monscope_core::input::instant::{HOUR, Instant, MINUTE};

use crate::evidence::logs::parse::event::{MonitorRef, Provenance};
use crate::evidence::logs::parse::event_store::EventStore;
use crate::evidence::logs::parse::timebase::{Segment, Zones, distance_to_range_us, range_union};

/// A zone that some timestamps show.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct ShownZone<'a> {
    /// Minutes east of UTC.
    minutes: i16,
    /// Whether the host wrote the timestamps, and not a daemon.
    is_host: bool,
    monitor: Option<&'a str>,
}

/// The lines of one file whose timestamps lack a zone.
struct LocalLog<'a> {
    monitors: BTreeSet<&'a str>,
    is_host: bool,
    end: Instant,
}

/// Assigns a zone to each segment that lacks one, if any timestamp shows a zone. `hosts` has the host of each journal.
pub(crate) fn infer(store: &mut EventStore, hosts: &BTreeMap<usize, String>) {
    if !store.timebase.segments.iter().any(|segment| segment.lacks_zone) {
        return;
    }

    let zone_by_file = choose_zones(store, hosts);
    let has_host_zone = store.timebase.segments.iter().any(|segment| segment.shown_zones.host.is_some());
    for segment in store.timebase.segments.iter_mut().filter(|segment| segment.lacks_zone) {
        if let Some(zone) = zone_by_file.get(&segment.file) {
            segment.assume_zone(*zone);
            segment.has_daemon_utc = segment.has_syslog_times && *zone == 0 && !has_host_zone;
        }
    }
}

fn choose_zones(store: &EventStore, hosts: &BTreeMap<usize, String>) -> BTreeMap<usize, i64> {
    let segments = &store.timebase.segments;
    let monitors = monitors_by_segment(store, hosts);
    let shown_zones = shown_zones(segments, &monitors);
    let has_containers = segments.iter().any(|segment| is_container(segment.shown_zones));
    let dst_end = store.timebase.repeated_hour_start;

    let mut zone_by_file = BTreeMap::new();
    for (file, log) in local_logs(segments, &monitors) {
        let best = shown_zones.iter().min_by_key(|(zone, range)| {
            let (start, _) = **range;
            let is_other_kind = zone.is_host != log.is_host;
            let is_other_monitor = zone.monitor.is_none_or(|monitor| !log.monitors.contains(monitor));
            // Compare local times. The nearest timestamps have the same daylight saving time.
            let distance_us = distance_to_range_us(log.end.plus(-i64::from(zone.minutes) * MINUTE), **range);
            // A container's zone says nothing about its host's.
            (has_containers && is_other_kind, is_other_monitor, is_other_kind, distance_us, Reverse(start))
        });
        let Some((zone, (_, end))) = best else { continue };

        // `Timebase` expects the zone that is in effect after daylight saving time has ended.
        let minutes = i64::from(zone.minutes);
        let is_dst = minutes != 0 && dst_end.is_some_and(|dst_end| end.plus(minutes * MINUTE) < dst_end);
        zone_by_file.insert(file, if is_dst { minutes - HOUR / MINUTE } else { minutes });
    }
    zone_by_file
}

/// Whether a daemon logs in UTC on a host in another zone.
fn is_container(zones: Zones) -> bool {
    zones.daemon == Some(0) && zones.host.is_some_and(|host| host != 0)
}

/// Returns the monitors that wrote each segment, or whose host did.
fn monitors_by_segment<'a>(store: &'a EventStore, hosts: &'a BTreeMap<usize, String>) -> Vec<BTreeSet<&'a str>> {
    let segments = &store.timebase.segments;
    let mut monitors = vec![BTreeSet::new(); segments.len()];
    for (segment, monitors) in segments.iter().zip(&mut monitors) {
        // A paste can have other hosts' logs beside the journal.
        if segment.has_syslog_times || segment.shown_zones.host.is_some() {
            monitors.extend(hosts.get(&segment.file).map(String::as_str));
        }
    }

    let own_events = store.events.iter().filter(|event| event.provenance == Provenance::Own);
    let writers = own_events.map(|event| (event.segment, event.named_writer)).chain(store.coverage.keys().copied());
    for (segment_index, writer) in writers {
        if let MonitorRef::Name(name) = writer {
            monitors[segment_index as usize].insert(store.names.name_at(name));
        }
    }
    monitors
}

/// Returns each zone that timestamps show, with the period of those timestamps.
fn shown_zones<'a>(
    segments: &[Segment],
    monitors: &[BTreeSet<&'a str>],
) -> BTreeMap<ShownZone<'a>, (Instant, Instant)> {
    let mut periods = BTreeMap::new();
    for (segment, monitors) in segments.iter().zip(monitors) {
        let range = segment.corrected_range();
        for (is_host, minutes) in [(true, segment.shown_zones.host), (false, segment.shown_zones.daemon)] {
            let Some(minutes) = minutes else { continue };
            for monitor in monitors.iter().copied().map(Some).chain([None]) {
                let period = periods.entry(ShownZone { minutes, is_host, monitor }).or_insert(range);
                *period = range_union(*period, range);
            }
        }
    }
    periods
}

fn local_logs<'a>(segments: &[Segment], monitors: &[BTreeSet<&'a str>]) -> BTreeMap<usize, LocalLog<'a>> {
    let mut logs = BTreeMap::new();
    for (segment, monitors) in segments.iter().zip(monitors).filter(|(segment, _)| segment.lacks_zone) {
        let (_, end) = segment.corrected_range();
        let end = end.plus(segment.assumed_zone * MINUTE);
        let log = logs.entry(segment.file).or_insert(LocalLog { monitors: BTreeSet::new(), is_host: false, end });
        log.monitors.extend(monitors);
        log.is_host |= segment.has_syslog_times;
        log.end = log.end.max(end);
    }
    logs
}
