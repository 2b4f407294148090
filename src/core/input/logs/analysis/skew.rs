//! Finds the clock skew that Ceph reported in the logs, and corrects timestamps for it. Skew is never inferred from the
//! timing of elections.

use std::collections::{BTreeMap, BTreeSet};

use super::incidents::Incident;
use super::merge::{MergedEvent, MergedLog};
use crate::input::logs::model::{Kind, Sure, When};
use crate::input::logs::parse::event::{EventKind, Provenance};
use crate::input::logs::parse::instant::{MINUTE, SECOND};

/// Maximum gap between warnings in one period of skew. The leader repeats its check every 5 minutes, and the health
/// summary every 10.
const MAX_WARNING_GAP_US: i64 = 15 * MINUTE;
/// Maximum time from the start of an election to the new leader's first clock check.
const MAX_FIRST_CHECK_DELAY_US: i64 = 15 * SECOND;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::input) struct Skew {
    /// The clock offset: positive if the clock is ahead or the direction is unknown.
    pub offset_us: i64,
    /// Whether the sign of `offset_us` is known.
    pub has_direction: bool,
    /// The monitor that the offset is relative to, or `None` if the clock differs from all other monitors' clocks.
    pub reference: Option<usize>,
}

/// Returns one incident for each monitor in each period of clock skew warnings.
pub(in crate::input) fn find(merged_log: &MergedLog) -> Vec<Incident> {
    let warnings: Vec<&MergedEvent> = merged_log
        .events
        .iter()
        .filter(|event| matches!(event.kind, EventKind::ClockSkew | EventKind::FutureMessage))
        .collect();
    let periods = warnings.chunk_by(|event, next| next.at.since(event.at) <= MAX_WARNING_GAP_US);
    periods.flat_map(|warnings| find_in_period(merged_log, warnings)).collect()
}

fn find_in_period(merged_log: &MergedLog, warnings: &[&MergedEvent]) -> Vec<Incident> {
    let time_range = When { from: warnings[0].at, to: warnings[warnings.len() - 1].at };
    let new_incident = |monitors: Vec<usize>, skew| {
        let mentions = |event: &MergedEvent, mon| {
            event.mon == mon || event.peer == Some(mon) || merged_log.listed_mons(event).contains(&mon)
        };
        let relevant_warnings = warnings.iter().filter(|event| monitors.iter().any(|mon| mentions(event, *mon)));
        let lines = relevant_warnings.map(|event| event.line).collect();
        Incident { lines, skew, ..Incident::new(Kind::ClockSkew, monitors, time_range, Sure::InLog) }
    };
    let mut incidents: Vec<Incident> = Vec::new();
    let mut handled_mons: BTreeSet<usize> = BTreeSet::new();
    let member_count = merged_log.mons.iter().filter(|mon| mon.is_member()).count();
    for (reporter, skew_by_peer) in median_skews(warnings) {
        let reference = Some(reporter).filter(|mon| *mon < merged_log.mons.len());
        let skews: Vec<(usize, Skew)> =
            skew_by_peer.into_iter().map(|(mon, skew)| (mon, Skew { reference, ..skew })).collect();
        let first_skew = skews[0].1;
        let matches_first_skew =
            |(_, skew): &(usize, Skew)| (skew.offset_us - first_skew.offset_us).abs() <= first_skew.offset_us.abs() / 5;
        // Ceph always attributes skew to the peons. If they all have the same offset, the reporter's clock is the wrong
        // one.
        let is_reporter_skewed =
            skews.len() >= 2 && skews.len() + 1 >= member_count && skews.iter().all(matches_first_skew);
        if is_reporter_skewed && reference.is_some() && handled_mons.insert(reporter) {
            let offset_us = if first_skew.has_direction { -first_skew.offset_us } else { first_skew.offset_us };
            incidents.push(new_incident(vec![reporter], Some(Skew { offset_us, reference: None, ..first_skew })));
            handled_mons.extend(skews.iter().map(|(mon, _)| mon));
        }
        let unhandled_skews = skews.into_iter().filter(|(mon, _)| handled_mons.insert(*mon));
        incidents.extend(unhandled_skews.map(|(mon, skew)| new_incident(vec![mon], Some(skew))));
    }
    let mentioned_mons =
        warnings.iter().flat_map(|event| merged_log.listed_mons(event).iter().copied().chain(event.peer));
    let unmeasured_mons: Vec<usize> = mentioned_mons.filter(|mon| handled_mons.insert(*mon)).collect();
    if !unmeasured_mons.is_empty() {
        incidents.push(new_incident(unmeasured_mons, None));
    }
    incidents
}

/// Returns the median skew, keyed by the reporting monitor and then by the peer that it measured.
fn median_skews(warnings: &[&MergedEvent]) -> BTreeMap<usize, BTreeMap<usize, Skew>> {
    let skews_ms_by_pair = |kind: EventKind| {
        let mut samples_by_pair: BTreeMap<(usize, usize), Vec<u32>> = BTreeMap::new();
        for event in warnings.iter().filter(|event| event.kind == kind && event.number > 0) {
            if let Some(peer) = event.peer {
                samples_by_pair.entry((event.mon, peer)).or_default().push(event.number);
            }
        }
        samples_by_pair
    };
    // The leader's check gives only the skew's magnitude. A message dated in the future shows which clock is ahead.
    let (clock_checks, future_messages) =
        (skews_ms_by_pair(EventKind::ClockSkew), skews_ms_by_pair(EventKind::FutureMessage));
    let mut skews: BTreeMap<usize, BTreeMap<usize, Skew>> = BTreeMap::new();
    for ((reporter, peer), mut samples_ms) in
        if clock_checks.is_empty() { future_messages.clone() } else { clock_checks }
    {
        samples_ms.sort_unstable();
        let magnitude_us = i64::from(samples_ms[samples_ms.len() / 2]) * 1_000;
        let [is_ahead, is_behind] =
            [(reporter, peer), (peer, reporter)].map(|pair| future_messages.contains_key(&pair));
        let offset_us = if is_behind && !is_ahead { -magnitude_us } else { magnitude_us };
        let skew = Skew { offset_us, has_direction: is_ahead != is_behind, reference: None };
        skews.entry(reporter).or_default().insert(peer, skew);
    }
    skews
}

/// Subtracts the measured skew from each affected monitor's events during the period of the warnings. Returns the
/// offset in microseconds by monitor.
pub(in crate::input) fn compensate(merged_log: &mut MergedLog) -> BTreeMap<usize, i64> {
    let mut skew_us_by_mon = BTreeMap::new();
    let mut skew_us_by_event: BTreeMap<usize, i64> = BTreeMap::new();
    for incident in find(merged_log) {
        let Some(skew) = incident.skew.filter(|skew| skew.has_direction) else { continue };
        let monitor = incident.monitors[0];
        // Convert the period from the reporting monitor's clock to the skewed clock. If `reference` is `None`, the
        // reporting monitor is itself the skewed one.
        let clock_offset = if skew.reference.is_some() { skew.offset_us } else { 0 };
        let (from, to) =
            (incident.when.from.plus(clock_offset - MAX_FIRST_CHECK_DELAY_US), incident.when.to.plus(clock_offset));
        let events = &merged_log.events;
        let range = events.partition_point(|event| event.at < from)
            ..events.partition_point(|event| event.at <= to.plus(MINUTE));
        let event_indexes = range.filter(|index| events[*index].mon == monitor);
        // A clock is often set during a reboot, so do not shift the previous process's events.
        let restart = event_indexes.clone().map(|index| &events[index]).find(|event| event.kind == EventKind::Started);
        let restart = restart.filter(|restart| restart.at <= from.plus(MAX_FIRST_CHECK_DELAY_US));
        let is_before_restart = |event: &MergedEvent| {
            restart.is_some_and(|restart| event.provenance == Provenance::Own && event.line < restart.line)
        };
        skew_us_by_event.extend(
            event_indexes.filter(|index| !is_before_restart(&events[*index])).map(|index| (index, skew.offset_us)),
        );
        if let Some((_, end)) = merged_log.mons[monitor].log.as_mut().filter(|log| log.1 <= to.plus(MINUTE)) {
            *end = end.plus(-skew.offset_us);
        }
        skew_us_by_mon.insert(monitor, skew.offset_us);
    }
    for (index, skew_us) in &skew_us_by_event {
        merged_log.events[*index].at = merged_log.events[*index].at.plus(-skew_us);
    }
    if !skew_us_by_event.is_empty() {
        merged_log.events.sort_by_key(|event| event.at);
    }
    skew_us_by_mon
}
