//! Detects broken links: pairs of running monitors that cannot reach each other.

use crate::input::logs::analysis::incidents::{Incident, SECOND, shows_mon_running};
use crate::input::logs::analysis::merge::MergedLog;
use crate::input::logs::analysis::victories::started_round;
use crate::input::logs::model::{Election, Kind, Reason, Sure, When};
use crate::input::logs::parse::event::EventKind;
use crate::input::logs::parse::instant::Instant;

/// Maximum time between the victories of two monitors that alternate as leader.
const MAX_LEADER_SWAP_US: i64 = 30 * SECOND;
/// The longest and shortest time from a link failure to the first lease timeout, on either a peon or the leader.
const DETECTION_RANGE_US: (i64, i64) = (13_700_000, 6_300_000);
/// Maximum time for a monitor to react to a proposal, including clock skew.
const MAX_REACTION_US: i64 = 100_000;

pub(in crate::input) fn find(merged_log: &MergedLog, elections: &[Election]) -> Vec<Incident> {
    let mut incidents: Vec<Incident> = Vec::new();
    let decided_elections: Vec<&Election> = elections.iter().filter(|election| election.quorum.is_some()).collect();
    for (index, pair) in decided_elections.windows(2).enumerate() {
        let (previous, election) = (pair[0], pair[1]);
        let endpoints = alternating_leaders(merged_log, previous, election)
            .or_else(|| single_peon_timeout(merged_log, previous, election));
        let find_outsider_link = || outsider_link(merged_log, &decided_elections[index.saturating_sub(1)..index + 2]);
        let is_election_storm = endpoints.is_none();
        let Some(mut endpoints) = endpoints
            .or_else(find_outsider_link)
            .filter(|endpoints| !is_starting(merged_log, endpoints, previous, election))
        else {
            continue;
        };
        endpoints.sort_unstable();
        let decided_at = election.won_at.unwrap_or(election.at);
        let known_link = incidents.iter_mut().rfind(|link| link.kind == Kind::BrokenLink && link.monitors == endpoints);
        if let Some(known_link) = known_link.filter(|link| link.resolved_at.is_none_or(|until| decided_at <= until)) {
            known_link.number += 1;
            known_link.lines.extend(&election.lines);
            continue;
        }
        // Find the first affected election. If two leaders alternate, that is the previous one.
        let first_affected = if is_election_storm {
            let lacks_endpoint = |earlier: &&&Election| {
                endpoints.iter().any(|mon| !earlier.quorum.iter().flatten().any(|member| member == mon))
            };
            let storm_elections = decided_elections[..=index]
                .iter()
                .rev()
                .take(10)
                .take_while(lacks_endpoint)
                .take_while(|earlier| !earlier.is_initial_quorum());
            storm_elections
                .take_while(|earlier| election.at.since(earlier.at) <= 2 * MAX_LEADER_SWAP_US)
                .last()
                .map_or(previous, |first| first)
        } else if previous.won_by.is_some_and(|leader| endpoints.contains(&leader))
            && index > 0
            && is_after_timeout(previous)
        {
            previous
        } else {
            election
        };
        let detected_at = first_timeout(merged_log, first_affected).unwrap_or(first_affected.at);
        let recovery_election = decided_elections[index + 2..].iter().find(|later| {
            let quorum = later.quorum.as_deref().unwrap_or_default();
            endpoints.iter().all(|mon| quorum.contains(mon))
        });
        // Without a timeout, the link may have worked until the election began.
        let min_detection_delay_us = if is_after_timeout(first_affected) { DETECTION_RANGE_US.1 } else { 0 };
        let time_range =
            When { from: detected_at.plus(-DETECTION_RANGE_US.0), to: detected_at.plus(-min_detection_delay_us) };
        let resolved_at = recovery_election.map(|later| later.won_at.unwrap_or(later.at));
        let lines = previous.lines.iter().chain(&election.lines).copied().collect();
        let incident = Incident::new(Kind::BrokenLink, endpoints.clone(), time_range, Sure::Concluded);
        incidents.push(Incident { lines, number: 1, resolved_at, ..incident });
        if let Some(recovery) = recovery_election {
            let recovered_at = recovery.won_at.unwrap_or(recovery.at);
            let when = When { from: recovered_at.plus(-75 * SECOND).max(time_range.to), to: recovered_at };
            let recovery_incident = Incident::new(Kind::Back, endpoints, when, Sure::Concluded);
            incidents.push(Incident { lines: recovery.lines.clone(), ..recovery_incident });
        }
    }
    incidents
}

/// Whether one of `endpoints` just started. Peers may refuse a new process for a while, which is not a broken link.
fn is_starting(merged_log: &MergedLog, endpoints: &[usize], previous: &Election, election: &Election) -> bool {
    let start_index = merged_log.events.partition_point(|event| event.at < previous.at.plus(-MAX_LEADER_SWAP_US));
    let mut events =
        merged_log.events[start_index..].iter().take_while(|event| event.at <= election.won_at.unwrap_or(election.at));
    events.any(|event| event.kind == EventKind::Started && endpoints.contains(&event.mon))
}

/// Whether a timeout other than `SlowStore` caused the election.
fn is_after_timeout(election: &Election) -> bool {
    matches!(election.reason, Reason::Lease | Reason::PeonLost | Reason::CollectTimeout | Reason::AcceptTimeout)
}

fn first_timeout(merged_log: &MergedLog, election: &Election) -> Option<Instant> {
    let end_index = merged_log.events.partition_point(|event| event.at <= election.at);
    let events =
        merged_log.events[..end_index].iter().rev().take_while(|event| election.at.since(event.at) <= 3 * SECOND);
    let is_timeout = |event: &&crate::input::logs::analysis::merge::MergedEvent| {
        matches!(event.kind, EventKind::LeaseTimeout | EventKind::LeaseAckTimeout)
    };
    events.filter(is_timeout).last().map(|event| event.at)
}

/// Returns two running monitors that each won a quorum without the other.
fn alternating_leaders(merged_log: &MergedLog, previous: &Election, election: &Election) -> Option<Vec<usize>> {
    let (old_leader, new_leader) = (previous.won_by?, election.won_by?);
    let new_leader_won_at = election.won_at?;
    let are_disconnected = old_leader != new_leader
        && !previous.quorum.as_ref()?.contains(&new_leader)
        && !election.quorum.as_ref()?.contains(&old_leader)
        && new_leader_won_at.since(previous.won_at?) <= MAX_LEADER_SWAP_US;
    // Require that the new leader was running when the old one won. Otherwise it may simply have been down.
    let start_index = merged_log.events.partition_point(|event| event.at < previous.at.plus(-SECOND));
    let mut previous_events = merged_log.events[start_index..]
        .iter()
        .take_while(|event| previous.won_at.is_some_and(|won_at| event.at <= won_at));
    if !are_disconnected || !previous_events.any(|event| event.mon == new_leader && shows_mon_running(event)) {
        return None;
    }
    // Require that the old leader is still running and has not restarted. Otherwise this is an ordinary failover.
    let next_index = merged_log.events.partition_point(|event| event.at <= new_leader_won_at);
    let later_events = merged_log.events[next_index..]
        .iter()
        .take_while(|event| event.at.since(new_leader_won_at) <= MAX_LEADER_SWAP_US);
    let old_leader_event = later_events
        .filter(|event| event.mon == old_leader)
        .find(|event| shows_mon_running(event) || event.kind == EventKind::Started);
    old_leader_event.is_some_and(|event| event.kind != EventKind::Started).then(|| vec![old_leader, new_leader])
}

/// Returns the leader and an out-of-quorum monitor that cannot reach it. That monitor keeps starting elections with
/// current epochs, so it reaches the peons, but the leader always wins without its vote.
fn outsider_link(merged_log: &MergedLog, elections: &[&Election]) -> Option<Vec<usize>> {
    let [first, second, third] = elections else { return None };
    let leader = first.won_by.filter(|_| first.won_by == second.won_by && first.won_by == third.won_by)?;
    let outsider = *third.called_by.first()?;
    let is_left_out = |election: &&Election| election.quorum.as_ref().is_some_and(|quorum| !quorum.contains(&outsider));
    if !elections.iter().all(is_left_out)
        || !second.called_by.contains(&outsider)
        || third.at.since(second.at) > MAX_LEADER_SWAP_US
    {
        return None;
    }
    // Finds the round with which the outsider opened an election, provided that another monitor reacted to it.
    let find_outsider_round = |election: &Election| {
        let start_index = merged_log.events.partition_point(|event| event.at < election.at);
        let round_events = || {
            let events = merged_log.events[start_index..]
                .iter()
                .take_while(|event| event.at.since(election.at) <= MAX_REACTION_US);
            events.filter(|event| started_round(event).is_some())
        };
        round_events().find(|event| event.mon != outsider)?;
        round_events().find(|event| event.mon == outsider)
    };
    (Some(find_outsider_round(third)?.number) > started_round(find_outsider_round(second)?))
        .then(|| vec![leader, outsider])
}

/// Returns the leader and a peon, if only that peon's lease timed out and the leader is still in the quorum.
fn single_peon_timeout(merged_log: &MergedLog, previous: &Election, election: &Election) -> Option<Vec<usize>> {
    let leader = previous.won_by?;
    let (previous_quorum, quorum) = (previous.quorum.as_ref()?, election.quorum.as_ref()?);
    if election.reason != Reason::Lease || !quorum.contains(&leader) || previous_quorum.len() < 3 {
        return None;
    }
    let start_index = merged_log.events.partition_point(|event| event.at <= previous.won_at.unwrap_or(previous.at));
    let end_index = merged_log.events.partition_point(|event| event.at <= election.won_at.unwrap_or(election.at));
    let mut timed_out_peons: Vec<usize> = Vec::new();
    for event in merged_log.events[start_index..end_index.max(start_index)]
        .iter()
        .filter(|event| event.kind == EventKind::LeaseTimeout)
    {
        if !timed_out_peons.contains(&event.mon) {
            timed_out_peons.push(event.mon);
        }
    }
    // Require the other peons' logs, because nothing else can show that those peons did not time out.
    let has_log = |mon: &usize| merged_log.mons[*mon].log.is_some();
    let [peon] = timed_out_peons[..] else { return None };
    if !previous_quorum.contains(&peon) {
        return None;
    }
    let other_peons = previous_quorum.iter().filter(|mon| **mon != leader && **mon != peon);
    other_peons.clone().all(has_log).then(|| vec![leader, peon])
}
