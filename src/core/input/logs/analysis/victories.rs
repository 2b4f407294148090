//! Finds the winner, time, quorum and epoch of each election victory.

use std::collections::{BTreeMap, BTreeSet};

use crate::input::logs::analysis::elections::is_call;
use crate::input::logs::analysis::merge::{Act, Merged};
use crate::input::logs::parse::event::EventKind;
use crate::input::logs::parse::instant::Instant;

/// Lines about one victory are at most this far apart.
const TOGETHER: i64 = 500_000;
/// A health update follows an election within this time.
const SOON: i64 = 60_000_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::input) struct Victory {
    /// The time of the victory. Unless `is_timed`, this is only an estimate for sorting.
    pub(in crate::input) at: Instant,
    pub(in crate::input) is_timed: bool,
    pub(in crate::input) winner: Option<usize>,
    /// The members in order of rank, or empty if unknown.
    pub(in crate::input) quorum: Vec<usize>,
    pub(in crate::input) epoch: Option<u32>,
    /// Whether the winner announced the victory, in its own log or in the cluster log.
    pub(in crate::input) is_told: bool,
    pub(in crate::input) line: Option<u32>,
}

/// The epoch of the round that a monitor begins with this line.
pub(in crate::input) const fn round(act: &Act) -> Option<u32> {
    round_of(act.what, act.number)
}

pub(in crate::input) const fn round_of(what: EventKind, epoch: u32) -> Option<u32> {
    match what {
        EventKind::Round if epoch.is_multiple_of(2) => Some(epoch.saturating_add(1)),
        EventKind::Round | EventKind::FirstBoot => Some(epoch),
        EventKind::RoundBumped => Some(epoch.saturating_add(2)),
        _ => None,
    }
}

pub(in crate::input) fn find(merged: &Merged) -> Vec<Victory> {
    let mut found: Vec<Victory> = Vec::new();
    let mut rounds: BTreeMap<usize, u32> = BTreeMap::new();
    for act in &merged.acts {
        if let Some(epoch) = round(act) {
            rounds.insert(act.mon, epoch);
        }
        match act.what {
            EventKind::Wins | EventKind::WinsEpoch => won(merged, act, &mut rounds, &mut found),
            EventKind::Follows | EventKind::Victory => heard(merged, act, &mut found),
            _ => {}
        }
    }
    found.extend(between(merged, &found));
    found.extend(settled(merged, &found));
    found.extend(unsaid(merged, &found));
    found.sort_by_key(|victory| victory.at);
    found.extend(committed(merged, &found));
    found.sort_by_key(|victory| (victory.at, victory.epoch));
    name_epochs(merged, &mut found);
    found
}

fn won(merged: &Merged, act: &Act, rounds: &mut BTreeMap<usize, u32>, found: &mut Vec<Victory>) {
    let quorum = merged.list(act).to_vec();
    let told = (act.what == EventKind::WinsEpoch).then_some(act.number);
    // The winner starts a round before each victory. Without a new round, this line repeats the previous victory.
    let round = rounds.remove(&act.mon);
    // A standalone monitor needs no votes, so its epoch rises by only one per election.
    let more = u32::from(merged.mons.len() > 1 || round == Some(1));
    let epoch = told.or(round.map(|round| round.saturating_add(more)));
    let recent = found.iter_mut().rev().take_while(|victory| act.at.since(victory.at) < TOGETHER);
    let mut recent = recent.filter(|victory| victory.winner == Some(act.mon));
    let is_same = |victory: &&mut Victory| {
        // Peons may log the victory before the winner does.
        let is_heard = !victory.is_told && epoch.is_none_or(|epoch| victory.epoch.is_none_or(|known| known == epoch));
        is_heard || victory.quorum == quorum && round.is_none()
    };
    if let Some(victory) = recent.find(is_same) {
        victory.epoch = told.or(victory.epoch).or(epoch);
        if !victory.is_told {
            (victory.at, victory.line) = (act.at, Some(act.line));
        }
        (victory.quorum, victory.is_told) = (quorum, true);
        return;
    }
    found.push(Victory {
        at: act.at,
        is_timed: true,
        winner: Some(act.mon),
        quorum,
        epoch,
        is_told: true,
        line: Some(act.line),
    });
}

/// Records a victory that a peon logged.
fn heard(merged: &Merged, act: &Act, found: &mut Vec<Victory>) {
    let Some(winner) = act.peer else { return };
    // The elector may still have the epoch of the round, which is odd.
    let epoch = act.number.saturating_add(act.number % 2);
    let quorum = merged.list(act).to_vec();
    let recent = found.iter_mut().rev().take_while(|victory| act.at.since(victory.at) < 10 * TOGETHER);
    for victory in recent.filter(|victory| victory.winner == Some(winner)) {
        if victory.epoch.is_none_or(|known| known == epoch) {
            victory.epoch = Some(epoch);
            if victory.quorum.is_empty() {
                victory.quorum = quorum;
            }
            return;
        }
    }
    found.push(Victory {
        at: act.at,
        is_timed: true,
        winner: Some(winner),
        quorum,
        epoch: Some(epoch),
        is_told: false,
        line: Some(act.line),
    });
}

/// Infers victories from epochs: a new even epoch between two rounds of a monitor means that an election was won.
fn between(merged: &Merged, found: &[Victory]) -> Vec<Victory> {
    let mut epochs: BTreeSet<u32> = found.iter().filter_map(|victory| victory.epoch).collect();
    let mut called: BTreeMap<usize, (Instant, u32)> = BTreeMap::new();
    let mut more = Vec::new();
    for act in &merged.acts {
        let Some(epoch) = round(act) else { continue };
        let before = called.insert(act.mon, (act.at, epoch));
        let Some((since, earlier)) = before else { continue };
        let is_settled = act.what == EventKind::Round && act.number.is_multiple_of(2) && act.number > earlier;
        let first = found.partition_point(|victory| victory.at <= since);
        let is_known = found.get(first).is_some_and(|victory| victory.at <= act.at);
        if is_settled && !is_known && epochs.insert(act.number) {
            more.push(Victory {
                at: since.plus(1),
                is_timed: false,
                winner: None,
                quorum: Vec::new(),
                epoch: Some(act.number),
                is_told: false,
                line: None,
            });
        }
    }
    more
}

/// Infers victories from monitors that are in a quorum after their call, even if no line names the winner.
fn settled(merged: &Merged, found: &[Victory]) -> Vec<Victory> {
    let mut called: BTreeMap<usize, (Instant, Option<u32>)> = BTreeMap::new();
    let mut epochs: BTreeSet<u32> = found.iter().filter_map(|victory| victory.epoch).collect();
    let mut times: BTreeSet<Instant> = found.iter().map(|victory| victory.at).collect();
    let mut more: Vec<Victory> = Vec::new();
    for act in &merged.acts {
        if is_call(act) {
            called.insert(act.mon, (act.at, round(act)));
        }
        if act.what != EventKind::Settled {
            continue;
        }
        let Some((since, round)) = called.remove(&act.mon) else { continue };
        let epoch = round.map(|round| round.saturating_add(round % 2));
        let is_known = epoch.is_some_and(|epoch| epochs.contains(&epoch))
            || times.range(since..=act.at.plus(TOGETHER)).next().is_some();
        if !is_known {
            let (at, quorum) = (since.plus(1), Vec::new());
            epochs.extend(epoch);
            times.insert(at);
            more.push(Victory { at, is_timed: false, winner: act.peer, quorum, epoch, is_told: false, line: None });
        }
    }
    more
}

/// A leader that commits after a call has a quorum, even if the line with its victory is missing.
fn committed(merged: &Merged, found: &[Victory]) -> Vec<Victory> {
    let (mut last_call, mut more) = (None, Vec::new());
    for act in &merged.acts {
        if is_call(act) {
            last_call = Some(act);
        }
        let Some(call) = last_call.take_if(|_| act.what == EventKind::Commits) else { continue };
        let (earlier, later) = found.split_at(found.partition_point(|victory| victory.at < call.at));
        let is_outsider = earlier.last().is_some_and(|last| last.is_told && !last.quorum.contains(&call.mon));
        // The leader may commit once more before the proposal reaches it.
        let is_decided = act.at.since(call.at) < SOON / 4 || later.first().is_some_and(|next| next.at <= act.at);
        if !is_outsider && !is_decided {
            let (at, winner, quorum) = (call.at.plus(1), Some(act.mon), Vec::new());
            more.push(Victory { at, is_timed: false, winner, quorum, epoch: None, is_told: false, line: None });
        }
    }
    more
}

/// Infers victories from gaps between calls, for logs without rounds or victories, such as `grep calling` output. An
/// undecided election is retried every few seconds.
fn unsaid(merged: &Merged, found: &[Victory]) -> Vec<Victory> {
    let calls: Vec<&Act> = merged.acts.iter().filter(|act| is_call(act)).collect();
    // If victories are logged, further calls may come from an isolated monitor and prove nothing.
    if !found.is_empty() || calls.iter().any(|act| round(act).is_some()) {
        return Vec::new();
    }
    let is_pause = |pair: &&[&Act]| pair[1].at.since(pair[0].at) > SOON;
    let victory = |pair: &[&Act]| Victory {
        at: pair[0].at.plus(1),
        is_timed: false,
        winner: None,
        quorum: Vec::new(),
        epoch: None,
        is_told: false,
        line: None,
    };
    calls.windows(2).filter(is_pause).map(victory).collect()
}

/// Returns the monmap's members at a victory, from the monmap or health check that is logged right after it.
pub(in crate::input) fn members(merged: &Merged, at: Instant) -> Vec<usize> {
    let later = &merged.acts[merged.acts.partition_point(|act| act.at < at)..];
    let mut soon = later.iter().take_while(|act| act.at.since(at) <= SOON).take(1_000);
    let told = soon.find(|act| matches!(act.what, EventKind::Map | EventKind::Lacks | EventKind::Lacked));
    let is_in = |mon: &usize| match told {
        Some(act) if act.what == EventKind::Map => merged.list(act).contains(mon),
        Some(act) => merged.mons[*mon].first_rank.is_none_or(|rank| u32::from(rank) < act.number),
        None => true,
    };
    (0..merged.mons.len()).filter(|mon| merged.mons[*mon].is_member()).filter(is_in).collect()
}

/// Fills in missing epochs from the last seen epoch that a quorum member logs in the next election.
fn name_epochs(merged: &Merged, found: &mut [Victory]) {
    for place in 0..found.len() {
        if found[place].epoch.is_some() {
            continue;
        }
        let (from, to) = (found[place].at, found.get(place + 1).map(|next| next.at));
        let first = merged.acts.partition_point(|act| act.at <= from);
        let until = merged.acts[first..].iter().take_while(|act| to.is_none_or(|to| act.at < to));
        let settled = |act: &&Act| act.what == EventKind::Round && act.number.is_multiple_of(2) && act.number > 0;
        let members = &found[place].quorum;
        let seen = until.filter(settled).find(|act| members.contains(&act.mon)).map(|act| act.number);
        found[place].epoch = seen.or_else(|| {
            // Fall back on the last round that a member started, in case the winner's own log is missing.
            let since = place.checked_sub(1).map(|before| found[before].at);
            let earlier = merged.acts[..first].iter().rev().take_while(|act| since.is_none_or(|since| act.at > since));
            let rounds = earlier.filter(|act| members.contains(&act.mon)).filter_map(round);
            rounds.max().map(|round| round.saturating_add(1))
        });
    }
}

/// Infers the leader and quorum from before the first logged victory.
pub(in crate::input) fn before(merged: &Merged, found: &[Victory]) -> Option<Victory> {
    let first = found.first()?;
    let acts = &merged.acts;
    let (early, late) = acts.split_at(acts.partition_point(|act| act.at <= first.at));
    let soon = late.iter().take_while(|act| act.at.since(first.at) <= SOON);
    let health = soon.take(1_000).find(|act| matches!(act.what, EventKind::Lacked | EventKind::Lacks));
    let leader = early.iter().find(|act| matches!(act.what, EventKind::LeaseAckTimeout | EventKind::AcceptTimeout));
    let peons: Vec<usize> = early.iter().filter(|act| act.what == EventKind::LeaseTimeout).map(|act| act.mon).collect();
    let mut all = members(merged, first.at);
    all.retain(|mon| !early.iter().any(|act| act.what == EventKind::Joins && act.mon == *mon));
    all.sort_by_key(|mon| merged.mons[*mon].rank.unwrap_or(u8::MAX));
    // With the classic strategy the lowest rank leads, so any lower rank was already out of quorum.
    if let Some(leader) = leader.and_then(|act| merged.mons.get(act.mon)) {
        all.retain(|mon| merged.mons[*mon].rank.is_none_or(|rank| Some(rank) >= leader.rank));
    }
    let quorum = match health {
        Some(act) if act.what == EventKind::Lacked => merged.list(act).to_vec(),
        _ if health.is_some() || leader.is_some() || !peons.is_empty() => all,
        _ => return None,
    };
    let mut others = quorum.iter().copied().filter(|mon| !peons.contains(mon));
    // Leases also stop while a leader waits for a lost peon to accept a write.
    let is_waiting = early.iter().all(|act| act.what != EventKind::LeaseTimeout || act.is_writing)
        && others.clone().next() == first.winner;
    let gone = others.clone().find(|mon| !peons.is_empty() && !is_waiting && !first.quorum.contains(mon));
    let winner = leader.map(|act| act.mon).or(gone).or_else(|| others.next());
    let at = acts.first()?.at.plus(-1);
    Some(Victory { at, is_timed: false, winner, quorum, epoch: None, is_told: false, line: None })
}
