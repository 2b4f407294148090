//! Aligns the hosts' clocks, using the messages that the monitors exchanged.
//!
//! A message is received after it was sent, so the fastest message in each direction bounds the clock offset. The
//! default debug levels do not log messages, so election rounds are the fallback. If two monitors log the same round at
//! the same time, their clocks agree. Different times prove nothing, because one monitor may have joined late.

use std::cmp::{Ordering, Reverse};
use std::collections::{BTreeMap, BTreeSet};

use monscope_core::input::instant::Instant;

use super::merge::{MergedEvent, MergedLog};
use super::skew;
use super::victories::{Victory, started_round};
use crate::evidence::logs::parse::event::{EventKind, Provenance};

/// Two monitors whose clocks are compared.
type MonitorPair = (usize, usize);

/// Minimum clock offset to correct when measured from messages. A smaller one may just be latency.
const MIN_MESSAGE_OFFSET_US: i64 = 20_000;
/// Minimum clock offset to correct when estimated from election rounds. Monitors can start the same round this far
/// apart.
const MIN_ROUND_OFFSET_US: i64 = 2_000_000;

/// Maximum timestamp error caused by logging delays and by clock skew that Ceph tolerates.
const MAX_TIMESTAMP_ERROR_US: i64 = 1_000_000;
/// The most that is added to equal timestamps to keep the order of their lines.
pub(super) const MAX_TIE_US: i64 = 10;

/// The offset of a monitor's clock from that of the reference monitor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Clock {
    /// The monitor's index in the list of monitors found in the logs.
    pub(crate) monitor: usize,
    /// How far the clock is ahead, in microseconds, if known.
    pub ahead: Option<i64>,
    /// Whether the offset comes from messages, and is accurate to milliseconds. An offset from election calls or from
    /// Ceph's own check is accurate to about a second.
    pub(crate) is_exact: bool,
}

impl Clock {
    pub(crate) fn has_large_offset(&self) -> bool {
        self.ahead.is_some_and(|ahead| ahead.abs() > 60_000_000)
    }
}

/// Shifts the timestamps to the clock of a reference monitor. Returns the clock offsets, with the reference first.
pub(crate) fn align(merged_log: &mut MergedLog) -> Vec<Clock> {
    let skew_us_by_mon = skew::compensate(merged_log);
    let skew_us_of = |monitor: usize| skew_us_by_mon.get(&monitor).copied().unwrap_or_default();
    let mut clocks = align_by_messages(merged_log);

    // The offsets were measured after the skew that Ceph reported was removed, so add that skew back.
    let reference_skew_us = clocks.first().map_or(0, |clock| skew_us_of(clock.monitor));
    for clock in clocks.iter_mut().filter(|clock| skew_us_of(clock.monitor) != reference_skew_us) {
        let ahead_us = clock.ahead.unwrap_or_default() + skew_us_of(clock.monitor) - reference_skew_us;
        clock.ahead = Some(ahead_us);
        clock.is_exact = false;
    }
    clocks
}

/// Retimes the events logged near a victory, so that their order matches their epochs. Returns whether any changed.
pub(crate) fn order_by_epochs(merged_log: &mut MergedLog, victories: &[Victory]) -> bool {
    let mut new_times = BTreeMap::new();
    for victory in victories.iter().filter(|victory| victory.has_exact_time) {
        retime_near_victory(merged_log, victory, &mut new_times);
    }

    for (index, new_time) in &new_times {
        merged_log.events[*index].at = *new_time;
    }
    merged_log.events.sort_by_key(|event| event.at);
    !new_times.is_empty()
}

/// Moves the rounds with an older epoch before `victory`, and those with a newer epoch after it. `new_times` is keyed
/// by the index of the event.
fn retime_near_victory(merged_log: &MergedLog, victory: &Victory, new_times: &mut BTreeMap<usize, Instant>) {
    let events = &merged_log.events;
    let from = victory.at.plus(-MAX_TIE_US);
    let start_index = events.partition_point(|event| event.at < from);
    let nearby_events = merged_log.between(from, victory.at.plus(MAX_TIMESTAMP_ERROR_US));

    // Once a monitor starts a later round, all its lines with this timestamp follow, including its own victory.
    let mut mons_ahead = BTreeSet::new();
    for (index, event) in (start_index..).zip(nearby_events.iter().take(100)) {
        let epoch_order = started_round(event).zip(victory.epoch).map(|(round, epoch)| round.cmp(&epoch));
        // A monitor logs its election call just before the round, so the two lines move together.
        let previous_index = (start_index..index).rfind(|other| events[*other].mon == event.mon);
        let call_index = previous_index.filter(|previous| events[*previous].kind == EventKind::ElectionCall);

        // A member's round with an older epoch led to the victory, so it cannot have come later.
        if epoch_order == Some(Ordering::Less) && event.at > victory.at && victory.quorum.contains(&event.mon) {
            if let Some(call_index) = call_index {
                new_times.insert(call_index, victory.at.plus(-1));
            }
            new_times.insert(index, victory.at.plus(-1));
            continue;
        }

        // Only another monitor's line with the victory's timestamp can need a delay. The winner's lines are in order.
        if event.at.since(victory.at) > MAX_TIE_US || Some(event.mon) == victory.winner {
            continue;
        }
        let mut delay = |index: usize| {
            let at = new_times.entry(index).or_insert(events[index].at);
            *at = at.plus(1);
        };
        if epoch_order == Some(Ordering::Greater)
            && mons_ahead.insert(event.mon)
            && let Some(call_index) = call_index
        {
            delay(call_index);
        }
        if mons_ahead.contains(&event.mon) {
            delay(index);
        }
    }
}

fn align_by_messages(merged_log: &mut MergedLog) -> Vec<Clock> {
    let mut mons = mons_with_logs(&merged_log.events);
    if mons.len() < 2 {
        return Vec::new();
    }
    let exact_offsets = offsets_from_messages(&merged_log.events);
    let rough_offsets = offsets_from_rounds(&merged_log.events);

    // The reference is the monitor that can be compared with the most others.
    let comparison_count = |mon: usize| {
        let pairs = exact_offsets.keys().chain(rough_offsets.keys());
        pairs.filter(|(a, b)| *a == mon || *b == mon).count()
    };
    let Some(reference) = mons.iter().copied().max_by_key(|mon| (comparison_count(*mon), Reverse(*mon))) else {
        return Vec::new();
    };

    let mut offsets = BTreeMap::from([(reference, Offset { ahead_us: 0, is_exact: true })]);
    propagate_offsets(&mut offsets, &exact_offsets, true);
    propagate_offsets(&mut offsets, &rough_offsets, false);

    mons.sort_by_key(|mon| (*mon != reference, *mon));
    let to_clock = |monitor: usize| match offsets.get(&monitor) {
        Some(offset) => Clock { monitor, ahead: Some(offset.ahead_us), is_exact: offset.is_exact },
        None => Clock { monitor, ahead: None, is_exact: false },
    };
    let clocks = mons.iter().copied().map(to_clock).collect();

    offsets.retain(|mon, offset| mons.contains(mon) && offset.is_significant());
    subtract_offsets(merged_log, &offsets);
    clocks
}

/// A known offset from the clock of the reference monitor.
#[derive(Clone, Copy)]
struct Offset {
    ahead_us: i64,
    is_exact: bool,
}

impl Offset {
    fn is_significant(self) -> bool {
        let threshold_us = if self.is_exact { MIN_MESSAGE_OFFSET_US } else { MIN_ROUND_OFFSET_US };
        self.ahead_us.abs() >= threshold_us
    }
}

fn mons_with_logs(events: &[MergedEvent]) -> Vec<usize> {
    let mut mons = Vec::new();
    for event in events {
        if event.provenance == Provenance::Own && event.mon != usize::MAX && !mons.contains(&event.mon) {
            mons.push(event.mon);
        }
    }
    mons
}

/// Propagates offsets from monitors with a known offset to their peers. `is_exact` describes `pair_offsets`.
fn propagate_offsets(offsets: &mut BTreeMap<usize, Offset>, pair_offsets: &BTreeMap<MonitorPair, i64>, is_exact: bool) {
    let mut changed = true;
    while changed {
        changed = false;
        for (&(a, b), &offset_us) in pair_offsets {
            let (peer, known, difference_us) = match (offsets.get(&a), offsets.get(&b)) {
                (None, Some(known)) => (a, *known, offset_us),
                (Some(known), None) => (b, *known, -offset_us),
                _ => continue,
            };
            let ahead_us = known.ahead_us + difference_us;
            offsets.insert(peer, Offset { ahead_us, is_exact: known.is_exact && is_exact });
            changed = true;
        }
    }
}

fn subtract_offsets(merged_log: &mut MergedLog, offsets: &BTreeMap<usize, Offset>) {
    if offsets.is_empty() {
        return;
    }

    for event in &mut merged_log.events {
        if let Some(offset) = offsets.get(&event.mon) {
            event.at = event.at.plus(-offset.ahead_us);
        }
    }
    for (mon, offset) in offsets {
        if let Some((from, to)) = &mut merged_log.mons[*mon].log {
            *from = from.plus(-offset.ahead_us);
            *to = to.plus(-offset.ahead_us);
        }
    }
    merged_log.events.sort_by_key(|event| event.at);
}

/// Estimates how far the first clock of each pair is ahead of the second, from messages that both monitors logged.
fn offsets_from_messages(events: &[MergedEvent]) -> BTreeMap<MonitorPair, i64> {
    let latencies = min_latencies(events);
    let mut offsets = BTreeMap::new();
    for (&(a, b), &inbound_us) in latencies.iter().filter(|((a, b), _)| a < b) {
        let Some(&outbound_us) = latencies.get(&(b, a)) else { continue };
        // Only a negative latency proves that the clocks differ: a cut link can delay messages for a long time.
        let clocks_may_agree = inbound_us >= 0 && outbound_us >= 0;
        let offset_us = if clocks_may_agree { 0 } else { (inbound_us - outbound_us) / 2 };
        offsets.insert((a, b), offset_us);
    }
    offsets
}

/// Returns the shortest logged time from sending a message to receiving it, keyed by (receiver, sender).
fn min_latencies(events: &[MergedEvent]) -> BTreeMap<MonitorPair, i64> {
    // Acks are keyed by (sender, receiver, epoch), and victories by (sender, epoch).
    let mut ack_send_times = BTreeMap::new();
    let mut victory_send_times = BTreeMap::new();
    for event in events.iter().filter(|event| event.provenance == Provenance::Own) {
        match (event.kind, event.peer) {
            (EventKind::Deferred, Some(peer)) => {
                ack_send_times.insert((event.mon, peer, event.number), event.at);
            }
            (EventKind::WinElection, _) => {
                victory_send_times.insert((event.mon, event.number), event.at);
            }
            _ => {}
        }
    }

    let mut min_latencies: BTreeMap<MonitorPair, i64> = BTreeMap::new();
    for event in events.iter().filter(|event| event.provenance == Provenance::Own) {
        let Some(peer) = event.peer else { continue };
        let sent_at = match event.kind {
            EventKind::AckReceived => ack_send_times.get(&(peer, event.mon, event.number)),
            EventKind::LoseElection => victory_send_times.get(&(peer, event.number)),
            _ => None,
        };
        if let Some(sent_at) = sent_at {
            let latency = event.at.since(*sent_at);
            let min_latency = min_latencies.entry((event.mon, peer)).or_insert(latency);
            *min_latency = latency.min(*min_latency);
        }
    }
    min_latencies
}

/// Returns a zero offset for each pair of monitors that logged the same round at about the same time.
fn offsets_from_rounds(events: &[MergedEvent]) -> BTreeMap<MonitorPair, i64> {
    let mut last_round_by_mon: BTreeMap<usize, &MergedEvent> = BTreeMap::new();
    let mut offsets = BTreeMap::new();
    for event in events.iter().filter(|event| started_round(event).is_some()) {
        last_round_by_mon.insert(event.mon, event);
        for other in last_round_by_mon.values() {
            let is_same_round = other.mon != event.mon && started_round(other) == started_round(event);
            if is_same_round && event.at.since(other.at) < MIN_ROUND_OFFSET_US {
                offsets.insert((event.mon.min(other.mon), event.mon.max(other.mon)), 0);
            }
        }
    }
    offsets
}
