//! Finds the clock skew that Ceph reported in the logs, and corrects timestamps for it. Skew is never inferred from the
//! timing of elections.

use std::collections::{BTreeMap, BTreeSet};

use monscope_core::input::instant::{MINUTE, SECOND};

use super::incidents::Incident;
use super::merge::{MergedEvent, MergedLog};
use crate::evidence::logs::model::{Certainty, Kind, TimeBounds};
use crate::evidence::logs::parse::event::{EventKind, Provenance};

/// Maximum gap between warnings in one period of skew. The leader repeats its check every 5 minutes, and the health
/// summary every 10.
const MAX_WARNING_GAP_US: i64 = 15 * MINUTE;
/// Maximum time from the start of an election to the new leader's first clock check.
const MAX_FIRST_CHECK_DELAY_US: i64 = 15 * SECOND;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Skew {
    /// The clock offset: positive if the clock is ahead or the direction is unknown.
    pub(crate) offset_us: i64,
    /// Whether the sign of `offset_us` is known.
    pub(crate) has_direction: bool,
    /// The monitor that the offset is relative to, or `None` if the clock differs from all other monitors' clocks.
    pub(crate) reference: Option<usize>,
}

/// Returns one incident for each monitor in each period of clock skew warnings.
pub(crate) fn find(merged_log: &MergedLog) -> Vec<Incident> {
    let warnings: Vec<&MergedEvent> = merged_log
        .events
        .iter()
        .filter(|event| matches!(event.kind, EventKind::ClockSkew | EventKind::FutureMessage))
        .collect();
    let periods = warnings.chunk_by(|event, next| next.at.since(event.at) <= MAX_WARNING_GAP_US);
    periods.flat_map(|warnings| find_in_period(merged_log, warnings)).collect()
}

/// Attributes one period's warnings to monitors. Each monitor is in at most one incident, and those with no measured
/// offset share the last.
fn find_in_period(merged_log: &MergedLog, warnings: &[&MergedEvent]) -> Vec<Incident> {
    let mut incidents: Vec<Incident> = Vec::new();
    let mut handled_mons: BTreeSet<usize> = BTreeSet::new();
    for (reporter, skew_by_peer) in median_skews(warnings) {
        let is_reporter_known = reporter < merged_log.mons.len();
        if is_reporter_known
            && let Some(skew) = reporter_skew(merged_log, &skew_by_peer)
            && handled_mons.insert(reporter)
        {
            incidents.push(skew_incident(merged_log, warnings, vec![reporter], Some(skew)));
            // The reporter's clock explains the offsets of all its peers.
            handled_mons.extend(skew_by_peer.keys());
        }

        let reference = is_reporter_known.then_some(reporter);
        for (peer, skew) in skew_by_peer {
            if handled_mons.insert(peer) {
                incidents.push(skew_incident(merged_log, warnings, vec![peer], Some(Skew { reference, ..skew })));
            }
        }
    }

    let mut unmeasured_mons = Vec::new();
    for mon in warnings.iter().flat_map(|event| mentioned_mons(merged_log, event)) {
        if handled_mons.insert(mon) {
            unmeasured_mons.push(mon);
        }
    }
    if !unmeasured_mons.is_empty() {
        incidents.push(skew_incident(merged_log, warnings, unmeasured_mons, None));
    }
    incidents
}

/// Returns the skew of the reporting monitor's own clock. Ceph always attributes skew to the peons. If they all have
/// the same offset, the reporter's clock is the wrong one.
fn reporter_skew(merged_log: &MergedLog, skew_by_peer: &BTreeMap<usize, Skew>) -> Option<Skew> {
    let member_count = merged_log.mons.iter().filter(|mon| mon.is_member()).count();
    let are_all_peers_skewed = skew_by_peer.len() + 1 >= member_count;
    // With a single peer, either clock could be the wrong one.
    if skew_by_peer.len() < 2 || !are_all_peers_skewed {
        return None;
    }

    let first = skew_by_peer.values().next()?;
    let tolerance_us = first.offset_us.abs() / 5;
    if skew_by_peer.values().any(|skew| (skew.offset_us - first.offset_us).abs() > tolerance_us) {
        return None;
    }

    let offset_us = if first.has_direction { -first.offset_us } else { first.offset_us };
    Some(Skew { offset_us, has_direction: first.has_direction, reference: None })
}

fn mentioned_mons(merged_log: &MergedLog, warning: &MergedEvent) -> impl Iterator<Item = usize> {
    merged_log.listed_mons(warning).iter().copied().chain(warning.peer)
}

fn skew_incident(
    merged_log: &MergedLog,
    warnings: &[&MergedEvent],
    monitors: Vec<usize>,
    skew: Option<Skew>,
) -> Incident {
    let is_relevant = |warning: &MergedEvent| {
        monitors.contains(&warning.mon) || mentioned_mons(merged_log, warning).any(|mon| monitors.contains(&mon))
    };
    let lines = warnings.iter().filter(|warning| is_relevant(warning)).map(|warning| warning.line).collect();
    let when = TimeBounds { from: warnings[0].at, to: warnings[warnings.len() - 1].at };
    Incident { lines, skew, ..Incident::new(Kind::ClockSkew, monitors, when, Certainty::Observed) }
}

/// Returns the median skew, keyed by the reporting monitor and then by the peer that it measured.
fn median_skews(warnings: &[&MergedEvent]) -> BTreeMap<usize, BTreeMap<usize, Skew>> {
    // The leader's check gives only the skew's magnitude. A message dated in the future shows which clock is ahead.
    let clock_checks = samples_ms_by_pair(warnings, EventKind::ClockSkew);
    let future_messages = samples_ms_by_pair(warnings, EventKind::FutureMessage);
    let measurements = if clock_checks.is_empty() { future_messages.clone() } else { clock_checks };

    let mut skews: BTreeMap<usize, BTreeMap<usize, Skew>> = BTreeMap::new();
    for ((reporter, peer), mut samples_ms) in measurements {
        samples_ms.sort_unstable();
        let magnitude_us = i64::from(samples_ms[samples_ms.len() / 2]) * 1_000;
        let is_ahead = future_messages.contains_key(&(reporter, peer));
        let is_behind = future_messages.contains_key(&(peer, reporter));
        let offset_us = if is_behind && !is_ahead { -magnitude_us } else { magnitude_us };
        let skew = Skew { offset_us, has_direction: is_ahead != is_behind, reference: None };
        skews.entry(reporter).or_default().insert(peer, skew);
    }
    skews
}

/// Returns the skews that the warnings of one kind state, keyed by (reporter, peer).
fn samples_ms_by_pair(warnings: &[&MergedEvent], kind: EventKind) -> BTreeMap<(usize, usize), Vec<u32>> {
    let mut samples: BTreeMap<(usize, usize), Vec<u32>> = BTreeMap::new();
    for event in warnings.iter().filter(|event| event.kind == kind && event.number > 0) {
        if let Some(peer) = event.peer {
            samples.entry((event.mon, peer)).or_default().push(event.number);
        }
    }
    samples
}

/// Subtracts the measured skew from each affected monitor's events during the period of the warnings. Returns the
/// offset in microseconds by monitor.
pub(crate) fn compensate(merged_log: &mut MergedLog) -> BTreeMap<usize, i64> {
    let mut skew_us_by_mon = BTreeMap::new();
    let mut skew_us_by_event: BTreeMap<usize, i64> = BTreeMap::new();
    for incident in find(merged_log) {
        let Some(skew) = incident.skew.filter(|skew| skew.has_direction) else { continue };
        let monitor = incident.monitors[0];
        // Convert the period from the reporting monitor's clock to the skewed clock. If `reference` is `None`, the
        // reporting monitor is itself the skewed one.
        let clock_offset = if skew.reference.is_some() { skew.offset_us } else { 0 };
        let period = TimeBounds {
            from: incident.when.from.plus(clock_offset - MAX_FIRST_CHECK_DELAY_US),
            to: incident.when.to.plus(clock_offset).plus(MINUTE),
        };

        for index in skewed_event_indexes(&merged_log.events, monitor, period) {
            skew_us_by_event.insert(index, skew.offset_us);
        }
        if let Some((_, log_end)) = &mut merged_log.mons[monitor].log
            && *log_end <= period.to
        {
            *log_end = log_end.plus(-skew.offset_us);
        }
        skew_us_by_mon.insert(monitor, skew.offset_us);
    }

    for (index, skew_us) in &skew_us_by_event {
        let event = &mut merged_log.events[*index];
        event.at = event.at.plus(-skew_us);
    }
    if !skew_us_by_event.is_empty() {
        merged_log.events.sort_by_key(|event| event.at);
    }
    skew_us_by_mon
}

/// Returns the indexes of the events that `monitor` logged with a skewed clock during `period`.
fn skewed_event_indexes(events: &[MergedEvent], monitor: usize, period: TimeBounds) -> impl Iterator<Item = usize> {
    let start = events.partition_point(|event| event.at < period.from);
    let end = events.partition_point(|event| event.at <= period.to);
    let indexes = (start..end).filter(move |index| events[*index].mon == monitor);

    // A clock is often set during a reboot, so do not shift the previous process's events.
    let restart = indexes
        .clone()
        .map(|index| &events[index])
        .take_while(|event| event.at <= period.from.plus(MAX_FIRST_CHECK_DELAY_US))
        .find(|event| event.kind == EventKind::Started);
    let is_before_restart = move |event: &MergedEvent| {
        restart.is_some_and(|restart| event.provenance == Provenance::Own && event.line < restart.line)
    };
    indexes.filter(move |index| !is_before_restart(&events[*index]))
}
