//! Clock skew that Ceph measured and logged. The timing of elections is never used to infer it.

use std::collections::{BTreeMap, BTreeSet};

use super::incidents::Incident;
use super::merge::{Act, Merged};
use crate::input::logs::parse::event::{EventKind, Seen};
use crate::input::logs::parse::instant::{MINUTE, SECOND};
use crate::input::logs::run::{Kind, Sure, When};

/// The leader repeats its check every 5 minutes, and the health summary every 10.
const MAX_WARNING_GAP: i64 = 15 * MINUTE;
/// A new leader checks the clocks at once, so its election began at most this long before.
const ELECTION_BEFORE_CHECK: i64 = 15 * SECOND;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::input) struct Skew {
    /// Positive if the clock is ahead, or if the direction is unknown.
    pub micros: i64,
    pub has_direction: bool,
    /// The monitor whose clock is the reference; `None` for all other monitors.
    pub reference: Option<usize>,
}

/// One incident for each monitor and period with skew.
pub(in crate::input) fn find(merged: &Merged) -> Vec<Incident> {
    let warnings: Vec<&Act> =
        merged.acts.iter().filter(|it| matches!(it.what, EventKind::Skewed | EventKind::Future)).collect();
    let periods = warnings.chunk_by(|act, next| next.at.since(act.at) <= MAX_WARNING_GAP);
    periods.flat_map(|warnings| in_period(merged, warnings)).collect()
}

fn in_period(merged: &Merged, warnings: &[&Act]) -> Vec<Incident> {
    let when = When { from: warnings[0].at, to: warnings[warnings.len() - 1].at };
    let incident = |monitors: Vec<usize>, skew| {
        let names = |act: &Act, mon| act.mon == mon || act.peer == Some(mon) || merged.list(act).contains(&mon);
        let about = warnings.iter().filter(|act| monitors.iter().any(|mon| names(act, *mon)));
        let lines = about.map(|act| act.line).collect();
        Incident { lines, skew, ..Incident::new(Kind::ClockSkew, monitors, when, Sure::InLog) }
    };
    let mut found: Vec<Incident> = Vec::new();
    let mut explained: BTreeSet<usize> = BTreeSet::new();
    let member_count = merged.mons.iter().filter(|mon| mon.is_member()).count();
    for (reporter, peers) in measurements(warnings) {
        let reference = Some(reporter).filter(|mon| *mon < merged.mons.len());
        let skews: Vec<(usize, Skew)> = peers.into_iter().map(|(mon, it)| (mon, Skew { reference, ..it })).collect();
        let first = skews[0].1;
        let agrees = |(_, skew): &(usize, Skew)| (skew.micros - first.micros).abs() <= first.micros.abs() / 5;
        // Ceph blames the peons even if they all agree with each other.
        let is_outlier = skews.len() >= 2 && skews.len() + 1 >= member_count && skews.iter().all(agrees);
        if is_outlier && reference.is_some() && explained.insert(reporter) {
            let micros = if first.has_direction { -first.micros } else { first.micros };
            found.push(incident(vec![reporter], Some(Skew { micros, reference: None, ..first })));
            explained.extend(skews.iter().map(|(mon, _)| mon));
        }
        let unexplained = skews.into_iter().filter(|(mon, _)| explained.insert(*mon));
        found.extend(unexplained.map(|(mon, skew)| incident(vec![mon], Some(skew))));
    }
    let named = warnings.iter().flat_map(|act| merged.list(act).iter().copied().chain(act.peer));
    let others: Vec<usize> = named.filter(|mon| explained.insert(*mon)).collect();
    if !others.is_empty() {
        found.push(incident(others, None));
    }
    found
}

/// For each monitor that reported skew, the median for each of its peers.
fn measurements(warnings: &[&Act]) -> BTreeMap<usize, BTreeMap<usize, Skew>> {
    let pairs = |what: EventKind| {
        let mut amounts: BTreeMap<(usize, usize), Vec<u32>> = BTreeMap::new();
        for act in warnings.iter().filter(|act| act.what == what && act.number > 0) {
            if let Some(peer) = act.peer {
                amounts.entry((act.mon, peer)).or_default().push(act.number);
            }
        }
        amounts
    };
    // The leader's check has no sign. A message from the future shows which of two clocks is ahead.
    let (checks, futures) = (pairs(EventKind::Skewed), pairs(EventKind::Future));
    let mut found: BTreeMap<usize, BTreeMap<usize, Skew>> = BTreeMap::new();
    for ((reporter, peer), mut millis) in if checks.is_empty() { futures.clone() } else { checks } {
        millis.sort_unstable();
        let size = i64::from(millis[millis.len() / 2]) * 1_000;
        let [is_ahead, is_behind] = [(reporter, peer), (peer, reporter)].map(|pair| futures.contains_key(&pair));
        let micros = if is_behind && !is_ahead { -size } else { size };
        let skew = Skew { micros, has_direction: is_ahead != is_behind, reference: None };
        found.entry(reporter).or_default().insert(peer, skew);
    }
    found
}

/// Moves the events of skewed monitors to the others' time, while the skew was measured. Returns each one's offset.
pub(in crate::input) fn compensate(merged: &mut Merged) -> BTreeMap<usize, i64> {
    let mut offsets = BTreeMap::new();
    let mut moves: BTreeMap<usize, i64> = BTreeMap::new();
    for incident in find(merged) {
        let Some(skew) = incident.skew.filter(|skew| skew.has_direction) else { continue };
        let monitor = incident.monitors[0];
        // The warnings have the reporter's time. An outlier is its own reporter.
        let own_time = if skew.reference.is_some() { skew.micros } else { 0 };
        let (from, to) = (incident.when.from.plus(own_time - ELECTION_BEFORE_CHECK), incident.when.to.plus(own_time));
        let acts = &merged.acts;
        let range = acts.partition_point(|act| act.at < from)..acts.partition_point(|act| act.at <= to.plus(MINUTE));
        let own = range.filter(|index| acts[*index].mon == monitor);
        // A clock is often set during a reboot: what the previous process logged keeps its time.
        let start = own.clone().map(|index| &acts[index]).find(|act| act.what == EventKind::Starts);
        let start = start.filter(|start| start.at <= from.plus(ELECTION_BEFORE_CHECK));
        let is_previous = |act: &Act| start.is_some_and(|start| act.seen == Seen::Own && act.line < start.line);
        moves.extend(own.filter(|index| !is_previous(&acts[*index])).map(|index| (index, skew.micros)));
        if let Some((_, end)) = merged.mons[monitor].log.as_mut().filter(|log| log.1 <= to.plus(MINUTE)) {
            *end = end.plus(-skew.micros);
        }
        offsets.insert(monitor, skew.micros);
    }
    for (index, micros) in &moves {
        merged.acts[*index].at = merged.acts[*index].at.plus(-micros);
    }
    if !moves.is_empty() {
        merged.acts.sort_by_key(|act| act.at);
    }
    offsets
}
