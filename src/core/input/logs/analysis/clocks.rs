//! Brings the clocks of several hosts together, by what the monitors told each other.
//!
//! A message that both sides logged is received after it was sent. Of many in both directions the quickest leave little
//! room for how far one clock is ahead. Default levels have no messages, only rounds: all monitors of a quorum
//! call within a moment after the same epoch.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use crate::input::logs::analysis::merge::{Act, Merged};
use crate::input::logs::analysis::victories::round;
use crate::input::logs::parse::event::{Seen, What};

/// Two monitors, the first one's clock being compared with the second's.
type Pair = (usize, usize);

/// What is less may be the time that messages take.
const LEAST: i64 = 20_000;
/// Monitors hear of an election that late.
const LEAST_BY_ROUNDS: i64 = 2_000_000;

const HALF_AN_HOUR: i64 = 1_800_000_000;

/// How far a monitor's clock is ahead of the first one's.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Clock {
    /// The place of the monitor among those of the run.
    pub monitor: usize,
    /// In microseconds; `None`: nothing says so.
    pub ahead: Option<i64>,
    /// By messages, to some milliseconds; else by calls, to about a second.
    pub is_exact: bool,
}

/// Sets all clocks by that of one monitor, which comes first in the answer.
pub(in crate::input) fn align(merged: &mut Merged) -> Vec<Clock> {
    let mut own: Vec<usize> = Vec::new();
    for act in merged.acts.iter().filter(|act| act.seen == Seen::Own && act.mon != usize::MAX) {
        if !own.contains(&act.mon) {
            own.push(act.mon);
        }
    }
    own.sort_unstable();
    let exact = by_messages(&merged.acts);
    let rough = by_rounds(&merged.acts);
    // The one that most others can be compared with.
    let compared = |mon: &&usize| {
        let pairs = exact.keys().chain(rough.keys());
        (pairs.filter(|(one, other)| one == *mon || other == *mon).count(), Reverse(**mon))
    };
    let first = own.iter().max_by_key(compared).copied();
    let Some(first) = first.filter(|_| own.len() > 1) else { return Vec::new() };
    let mut ahead: BTreeMap<usize, (i64, bool)> = BTreeMap::from([(first, (0, true))]);
    // From those whose clock is known to those who talked with them.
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

/// How much later than the first one's the second one's clock was at most when it heard from it.
fn by_messages(acts: &[Act]) -> BTreeMap<Pair, i64> {
    // Sender, receiver, epoch: when each message was sent.
    let mut acks = BTreeMap::new();
    let mut victories = BTreeMap::new();
    for act in acts.iter().filter(|act| act.seen == Seen::Own) {
        match (act.what, act.peer) {
            (What::Defers, Some(peer)) => {
                acks.insert((act.mon, peer, act.number), act.at);
            }
            (What::WinsEpoch, _) => {
                victories.insert((act.mon, act.number), act.at);
            }
            _ => {}
        }
    }
    let mut least: BTreeMap<Pair, i64> = BTreeMap::new();
    for act in acts.iter().filter(|act| act.seen == Seen::Own) {
        let Some(peer) = act.peer else { continue };
        let sent = match act.what {
            What::Acked => acks.get(&(peer, act.mon, act.number)),
            What::Follows => victories.get(&(peer, act.number)),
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
        // Only what arrives before it was sent proves that the clocks differ: a cut link may hold messages for long.
        let is_possible = *there >= 0 && *back >= 0;
        Some(((*one, *other), if is_possible { 0 } else { (there - back) / 2 }))
    })
    .collect()
}

fn by_rounds(acts: &[Act]) -> BTreeMap<Pair, i64> {
    let mut calls: BTreeMap<u32, BTreeMap<usize, i64>> = BTreeMap::new();
    for act in acts {
        if let Some(round) = round(act) {
            calls.entry(round).or_default().entry(act.mon).or_insert(act.at.0);
        }
    }
    let mut apart: BTreeMap<Pair, Vec<i64>> = BTreeMap::new();
    for round in calls.values() {
        for (one, at) in round {
            for (other, its) in round.range(one + 1..) {
                apart.entry((*one, *other)).or_default().push(at - its);
            }
        }
    }
    apart.into_iter().filter_map(|(pair, apart)| Some((pair, alike(apart)?))).collect()
}

/// What all rounds agree on. Monitors miss each other seconds apart: one round alone shows another zone at most.
fn alike(mut apart: Vec<i64>) -> Option<i64> {
    apart.sort_unstable();
    let (least, most) = (*apart.first()?, *apart.last()?);
    let middle = apart[apart.len() / 2];
    let is_near = apart.iter().any(|by| by.abs() < LEAST_BY_ROUNDS);
    let from_zone = (middle + HALF_AN_HOUR / 2).rem_euclid(HALF_AN_HOUR) - HALF_AN_HOUR / 2;
    let is_zone = middle.abs() > HALF_AN_HOUR / 2 && from_zone.abs() < HALF_AN_HOUR / 60;
    if is_near { Some(0) } else { (is_zone || apart.len() > 2 && most - least < LEAST_BY_ROUNDS).then_some(middle) }
}
