//! Aligns the hosts' clocks, using the messages that the monitors exchanged.
//!
//! A message is received after it was sent, so the fastest message in each direction bounds the clock offset. Messages
//! are not logged at the default debug levels. In that case, simultaneous rounds show that clocks agree, but rounds at
//! different times prove nothing: monitors reach an epoch at different times.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use crate::input::logs::analysis::merge::{Act, Merged};
use crate::input::logs::analysis::skew;
use crate::input::logs::analysis::victories::{Victory, round};
use crate::input::logs::parse::event::{EventKind, Seen};

/// Two monitors whose clocks are compared.
type Pair = (usize, usize);

/// A smaller offset may just be message latency.
const LEAST: i64 = 20_000;
/// Monitors can start the same round this far apart, so a smaller offset is not significant.
const LEAST_BY_ROUNDS: i64 = 2_000_000;

/// Skew that Ceph tolerates, and delays in logging, displace a line by less than this.
const MAX_DISPLACEMENT: i64 = 1_000_000;

/// The offset of a monitor's clock from that of the reference monitor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Clock {
    /// The monitor's index in the run.
    pub monitor: usize,
    /// How far the clock is ahead, in microseconds, if known.
    pub ahead: Option<i64>,
    /// Whether the offset comes from messages, and is accurate to milliseconds. An offset from election calls or from
    /// Ceph's own check is accurate to about a second.
    pub is_exact: bool,
}

impl Clock {
    pub(in crate::input) fn is_far_off(&self) -> bool {
        self.ahead.is_some_and(|ahead| ahead.abs() > 60_000_000)
    }
}

/// Aligns all clocks with that of a reference monitor, which is first in the result.
pub(in crate::input) fn align(merged: &mut Merged) -> Vec<Clock> {
    let measured = skew::compensate(merged);
    let offset = |monitor: usize| measured.get(&monitor).copied().unwrap_or_default();
    let mut clocks = align_by_messages(merged);
    let reference = clocks.first().map_or(0, |clock| offset(clock.monitor));
    for clock in clocks.iter_mut().filter(|clock| offset(clock.monitor) != reference) {
        let ahead = clock.ahead.unwrap_or_default() + offset(clock.monitor) - reference;
        (clock.ahead, clock.is_exact) = (Some(ahead), false);
    }
    clocks
}

/// Moves each call that is close to a victory before or after it, according to its epoch. Returns whether any moved.
pub(in crate::input) fn order_by_epochs(merged: &mut Merged, victories: &[Victory]) -> bool {
    let mut moves = Vec::new();
    for victory in victories.iter().filter(|victory| victory.is_timed) {
        let start = merged.acts.partition_point(|act| act.at < victory.at);
        let near = merged.between(victory.at, victory.at.plus(MAX_DISPLACEMENT));
        for (index, act) in (start..).zip(near.iter().take(100)) {
            let Some((round, epoch)) = round(act).zip(victory.epoch) else { continue };
            let shift = match act.at == victory.at {
                true if round > epoch => 1,
                false if round < epoch && victory.quorum.contains(&act.mon) => -1,
                _ => continue,
            };
            let call = (start..index).rfind(|call| merged.acts[*call].mon == act.mon);
            let call = call.filter(|call| merged.acts[*call].what == EventKind::Calls);
            moves.extend(call.into_iter().chain([index]).map(|index| (index, victory.at.plus(shift))));
        }
    }
    for (index, at) in &moves {
        merged.acts[*index].at = *at;
    }
    merged.acts.sort_by_key(|act| act.at);
    !moves.is_empty()
}

fn align_by_messages(merged: &mut Merged) -> Vec<Clock> {
    let mut own: Vec<usize> = Vec::new();
    for act in merged.acts.iter().filter(|act| act.seen == Seen::Own && act.mon != usize::MAX) {
        if !own.contains(&act.mon) {
            own.push(act.mon);
        }
    }
    own.sort_unstable();
    let exact = by_messages(&merged.acts);
    let rough = by_rounds(&merged.acts);
    // The reference is the monitor that can be compared with the most others.
    let compared = |mon: &&usize| {
        let pairs = exact.keys().chain(rough.keys());
        (pairs.filter(|(one, other)| one == *mon || other == *mon).count(), Reverse(**mon))
    };
    let first = own.iter().max_by_key(compared).copied();
    let Some(first) = first.filter(|_| own.len() > 1) else { return Vec::new() };
    let mut ahead: BTreeMap<usize, (i64, bool)> = BTreeMap::from([(first, (0, true))]);
    // Propagate offsets from monitors with a known offset to their peers.
    for (found, is_exact) in [(&exact, true), (&rough, false)] {
        let mut grows = true;
        while grows {
            grows = false;
            for ((one, other), by) in found {
                for (from, to, by) in [(*other, *one, *by), (*one, *other, -*by)] {
                    if let Some((known, exactly)) = ahead.get(&from).copied()
                        && !ahead.contains_key(&to)
                    {
                        ahead.insert(to, (known + by, exactly && is_exact));
                        grows = true;
                    }
                }
            }
        }
    }
    let clock = |monitor: usize| {
        let known = ahead.get(&monitor).copied();
        Clock { monitor, ahead: known.map(|(by, _)| by), is_exact: known.is_some_and(|(_, is_exact)| is_exact) }
    };
    own.sort_by_key(|mon| (*mon != first, *mon));
    let clocks: Vec<Clock> = own.into_iter().map(clock).collect();
    let is_apart = |clock: &&Clock| {
        let least = if clock.is_exact { LEAST } else { LEAST_BY_ROUNDS };
        clock.ahead.is_some_and(|by| by.abs() >= least)
    };
    let apart: BTreeMap<usize, i64> =
        clocks.iter().filter(is_apart).filter_map(|clock| Some((clock.monitor, clock.ahead?))).collect();
    if !apart.is_empty() {
        for act in &mut merged.acts {
            act.at = act.at.plus(-apart.get(&act.mon).copied().unwrap_or_default());
        }
        for (mon, by) in &apart {
            if let Some(log) = &mut merged.mons[*mon].log {
                *log = (log.0.plus(-by), log.1.plus(-by));
            }
        }
        merged.acts.sort_by_key(|act| act.at);
    }
    clocks
}

/// Estimates how far the first clock of each pair is ahead of the second, from messages that both monitors logged.
fn by_messages(acts: &[Act]) -> BTreeMap<Pair, i64> {
    // Send times, keyed by sender, receiver (for acks) and epoch.
    let mut acks = BTreeMap::new();
    let mut victories = BTreeMap::new();
    for act in acts.iter().filter(|act| act.seen == Seen::Own) {
        match (act.what, act.peer) {
            (EventKind::Defers, Some(peer)) => {
                acks.insert((act.mon, peer, act.number), act.at);
            }
            (EventKind::WinsEpoch, _) => {
                victories.insert((act.mon, act.number), act.at);
            }
            _ => {}
        }
    }
    let mut least: BTreeMap<Pair, i64> = BTreeMap::new();
    for act in acts.iter().filter(|act| act.seen == Seen::Own) {
        let Some(peer) = act.peer else { continue };
        let sent = match act.what {
            EventKind::Acked => acks.get(&(peer, act.mon, act.number)),
            EventKind::Follows => victories.get(&(peer, act.number)),
            _ => None,
        };
        if let Some(sent) = sent {
            let took = act.at.since(*sent);
            let least = least.entry((act.mon, peer)).or_insert(took);
            *least = took.min(*least);
        }
    }
    let both = least.iter().filter(|((one, other), _)| one < other);
    both.filter_map(|((one, other), there)| {
        let back = least.get(&(*other, *one))?;
        // Only a negative latency proves that the clocks differ: a cut link can delay messages for a long time.
        let is_possible = *there >= 0 && *back >= 0;
        Some(((*one, *other), if is_possible { 0 } else { (there - back) / 2 }))
    })
    .collect()
}

/// The pairs whose clocks agree, because they started some round together.
fn by_rounds(acts: &[Act]) -> BTreeMap<Pair, i64> {
    let mut latest: BTreeMap<usize, &Act> = BTreeMap::new();
    let mut agreeing = BTreeMap::new();
    for act in acts.iter().filter(|act| round(act).is_some()) {
        latest.insert(act.mon, act);
        let is_together = |other: &&&Act| round(other) == round(act) && act.at.since(other.at) < LEAST_BY_ROUNDS;
        for other in latest.values().filter(|other| other.mon != act.mon).filter(is_together) {
            agreeing.insert((act.mon.min(other.mon), act.mon.max(other.mon)), 0);
        }
    }
    agreeing
}
