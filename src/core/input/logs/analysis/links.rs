//! Detects broken links: pairs of running monitors that cannot reach each other.

use crate::input::logs::analysis::incidents::{Incident, SECOND, is_alive};
use crate::input::logs::analysis::merge::Merged;
use crate::input::logs::analysis::victories::round;
use crate::input::logs::parse::event::EventKind;
use crate::input::logs::parse::instant::Instant;
use crate::input::logs::run::{Election, Kind, Reason, Sure, When};

/// Two monitors that alternate as leader do so within this time.
const TURN: i64 = 30 * SECOND;
/// The longest and shortest time from a link failure to the first lease timeout, on either a peon or the leader.
const BROKEN: (i64, i64) = (13_700_000, 6_300_000);
/// Monitors react to a proposal within this time, skew included.
const REACTION: i64 = 100_000;

pub(in crate::input) fn find(merged: &Merged, elections: &[Election]) -> Vec<Incident> {
    let mut found: Vec<Incident> = Vec::new();
    let won: Vec<&Election> = elections.iter().filter(|election| election.quorum.is_some()).collect();
    for (place, pair) in won.windows(2).enumerate() {
        let (before, election) = (pair[0], pair[1]);
        let apart = by_turns(merged, before, election).or_else(|| missed_by_one(merged, before, election));
        let outsider = || reaches_only_peons(merged, &won[place.saturating_sub(1)..place + 2]);
        let is_storm = apart.is_none();
        let Some(mut apart) = apart.or_else(outsider).filter(|apart| !is_starting(merged, apart, before, election))
        else {
            continue;
        };
        apart.sort_unstable();
        let at = election.won_at.unwrap_or(election.at);
        let known = found.iter_mut().rfind(|link| link.kind == Kind::BrokenLink && link.monitors == apart);
        if let Some(known) = known.filter(|link| link.until.is_none_or(|until| at <= until)) {
            known.number += 1;
            known.lines.extend(&election.lines);
            continue;
        }
        // Find the first affected election. If two leaders alternate, that is the previous one.
        let first = if is_storm {
            let lacks_one = |it: &&&Election| apart.iter().any(|mon| !it.quorum.iter().flatten().any(|m| m == mon));
            let storm = won[..=place].iter().rev().take(10).take_while(lacks_one).take_while(|it| !it.is_reign());
            storm.take_while(|it| election.at.since(it.at) <= 2 * TURN).last().map_or(before, |first| first)
        } else if before.won_by.is_some_and(|leader| apart.contains(&leader)) && place > 0 && is_short(before) {
            before
        } else {
            election
        };
        let missed = first_timeout(merged, first).unwrap_or(first.at);
        let together = won[place + 2..].iter().find(|later| {
            let quorum = later.quorum.as_deref().unwrap_or_default();
            apart.iter().all(|mon| quorum.contains(mon))
        });
        // Without a timeout, the link may have worked until the election began.
        let min_delay = if is_short(first) { BROKEN.1 } else { 0 };
        let when = When { from: missed.plus(-BROKEN.0), to: missed.plus(-min_delay) };
        let until = together.map(|later| later.won_at.unwrap_or(later.at));
        let lines = before.lines.iter().chain(&election.lines).copied().collect();
        let incident = Incident::new(Kind::BrokenLink, apart.clone(), when, Sure::Concluded);
        found.push(Incident { lines, number: 1, until, ..incident });
        if let Some(together) = together {
            let until = together.won_at.unwrap_or(together.at);
            let when = When { from: until.plus(-75 * SECOND).max(when.to), to: until };
            let back = Incident::new(Kind::Back, apart, when, Sure::Concluded);
            found.push(Incident { lines: together.lines.clone(), ..back });
        }
    }
    found
}

/// Whether one of `endpoints` just started. Peers may refuse a new process for a while, which is not a broken link.
fn is_starting(merged: &Merged, apart: &[usize], before: &Election, election: &Election) -> bool {
    let since = merged.acts.partition_point(|act| act.at < before.at.plus(-TURN));
    let mut acts = merged.acts[since..].iter().take_while(|act| act.at <= election.won_at.unwrap_or(election.at));
    acts.any(|act| act.what == EventKind::Starts && apart.contains(&act.mon))
}

/// Whether a timeout caused the election.
fn is_short(election: &Election) -> bool {
    matches!(election.reason, Reason::Lease | Reason::PeonLost | Reason::CollectTimeout | Reason::AcceptTimeout)
}

fn first_timeout(merged: &Merged, election: &Election) -> Option<Instant> {
    let to = merged.acts.partition_point(|act| act.at <= election.at);
    let acts = merged.acts[..to].iter().rev().take_while(|act| election.at.since(act.at) <= 3 * SECOND);
    let timeout = |act: &&crate::input::logs::analysis::merge::Act| {
        matches!(act.what, EventKind::LeaseTimeout | EventKind::LeaseAckTimeout)
    };
    acts.filter(timeout).last().map(|act| act.at)
}

/// Returns two running monitors that each won a quorum without the other.
fn by_turns(merged: &Merged, before: &Election, election: &Election) -> Option<Vec<usize>> {
    let (one, other) = (before.won_by?, election.won_by?);
    let at = election.won_at?;
    let is_apart = one != other
        && !before.quorum.as_ref()?.contains(&other)
        && !election.quorum.as_ref()?.contains(&one)
        && at.since(before.won_at?) <= TURN;
    // The second leader must already have been active when the first one won.
    let since = merged.acts.partition_point(|act| act.at < before.at.plus(-SECOND));
    let mut then = merged.acts[since..].iter().take_while(|act| before.won_at.is_some_and(|won_at| act.at <= won_at));
    if !is_apart || !then.any(|act| act.mon == other && is_alive(act)) {
        return None;
    }
    // The first leader must still be active, without having restarted.
    let after = merged.acts.partition_point(|act| act.at <= at);
    let after = merged.acts[after..].iter().take_while(|act| act.at.since(at) <= TURN);
    let next = after.filter(|act| act.mon == one).find(|act| is_alive(act) || act.what == EventKind::Starts);
    next.is_some_and(|act| act.what != EventKind::Starts).then(|| vec![one, other])
}

/// An outsider repeatedly starts elections and learns their epochs, so it exchanges messages with the peons. The same
/// leader wins each time without its vote, so those two do not. Returns both.
fn reaches_only_peons(merged: &Merged, elections: &[&Election]) -> Option<Vec<usize>> {
    let [first, second, third] = elections else { return None };
    let leader = first.won_by.filter(|_| first.won_by == second.won_by && first.won_by == third.won_by)?;
    let outsider = *third.called_by.first()?;
    let is_left_out = |election: &&Election| election.quorum.as_ref().is_some_and(|it| !it.contains(&outsider));
    if !elections.iter().all(is_left_out) || !second.called_by.contains(&outsider) || third.at.since(second.at) > TURN {
        return None;
    }
    let opening = |election: &Election| {
        let start = merged.acts.partition_point(|act| act.at < election.at);
        let rounds = || {
            let acts = merged.acts[start..].iter().take_while(|act| act.at.since(election.at) <= REACTION);
            acts.filter(|act| round(act).is_some())
        };
        rounds().find(|act| act.mon != outsider)?;
        rounds().find(|act| act.mon == outsider)
    };
    (Some(opening(third)?.number) > round(opening(second)?)).then(|| vec![leader, outsider])
}

/// Returns the leader and a peon, if only that peon's lease timed out and the leader is still in the quorum.
fn missed_by_one(merged: &Merged, before: &Election, election: &Election) -> Option<Vec<usize>> {
    let leader = before.won_by?;
    let (members, quorum) = (before.quorum.as_ref()?, election.quorum.as_ref()?);
    if election.reason != Reason::Lease || !quorum.contains(&leader) || members.len() < 3 {
        return None;
    }
    let from = merged.acts.partition_point(|act| act.at <= before.won_at.unwrap_or(before.at));
    let to = merged.acts.partition_point(|act| act.at <= election.won_at.unwrap_or(election.at));
    let mut missed: Vec<usize> = Vec::new();
    for act in merged.acts[from..to.max(from)].iter().filter(|act| act.what == EventKind::LeaseTimeout) {
        if !missed.contains(&act.mon) {
            missed.push(act.mon);
        }
    }
    // Only their own logs can show that the other peons did not time out.
    let has_log = |mon: &usize| merged.mons[*mon].log.is_some();
    let [peon] = missed[..] else { return None };
    if !members.contains(&peon) {
        return None;
    }
    let others = members.iter().filter(|mon| **mon != leader && **mon != peon);
    others.clone().all(has_log).then(|| vec![leader, peon])
}
