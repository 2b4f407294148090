//! Detects broken links: pairs of running monitors that cannot reach each other.

use monscope_core::input::instant::Instant;

use super::incidents::{Incident, SECOND, shows_mon_running};
use super::losses::{DetectionDelay, MAX_RECONNECT_DELAY_US};
use super::merge::{MergedEvent, MergedLog};
use super::victories::started_round;
use crate::evidence::logs::model::{Certainty, Election, Kind, Reason, TimeBounds};
use crate::evidence::logs::parse::event::EventKind;

/// Maximum time between the victories of two monitors that alternate as leader.
const MAX_LEADER_SWAP_US: i64 = 30 * SECOND;
/// The time from a link failure to the first lease timeout, on either a peon or the leader.
const DETECTION_DELAY: DetectionDelay = DetectionDelay { longest_us: 13_700_000, shortest_us: 6_300_000 };
/// Maximum time for a monitor to react to a proposal, including clock skew.
const MAX_REACTION_US: i64 = 100_000;

pub(crate) fn find(merged_log: &MergedLog, elections: &[Election]) -> Vec<Incident> {
    let mut incidents: Vec<Incident> = Vec::new();
    let decided_elections: Vec<&Election> = elections.iter().filter(|election| election.quorum.is_some()).collect();
    for index in 1..decided_elections.len() {
        let previous = decided_elections[index - 1];
        let election = decided_elections[index];
        let Some(mut link) = detect_link(merged_log, &decided_elections[..=index]) else { continue };
        if is_starting(merged_log, &link.endpoints, previous, election) {
            continue;
        }
        link.endpoints.sort_unstable();

        // Add the election to an incident for the same link, unless that link had recovered.
        if let Some(known) =
            incidents.iter_mut().rfind(|known| known.kind == Kind::BrokenLink && known.monitors == link.endpoints)
            && known.resolved_at.is_none_or(|until| election.victory_or_start() <= until)
        {
            known.number += 1;
            known.lines.extend(&election.lines);
            continue;
        }

        let when = failure_window(merged_log, link.first_affected);
        let recovery = decided_elections[index + 1..]
            .iter()
            .find(|later| link.endpoints.iter().all(|mon| later.known_members().contains(mon)));
        incidents.push(Incident {
            lines: previous.lines.iter().chain(&election.lines).copied().collect(),
            number: 1,
            resolved_at: recovery.map(|recovery| recovery.victory_or_start()),
            ..Incident::new(Kind::BrokenLink, link.endpoints.clone(), when, Certainty::Inferred)
        });
        if let Some(recovery) = recovery {
            incidents.push(recovery_incident(link.endpoints, when.to, recovery));
        }
    }
    incidents
}

struct BrokenLink<'a> {
    endpoints: Vec<usize>,
    first_affected: &'a Election,
}

/// Returns the broken link that the last of `elections` reveals.
fn detect_link<'a>(merged_log: &MergedLog, elections: &[&'a Election]) -> Option<BrokenLink<'a>> {
    let &[.., previous, election] = elections else { return None };

    let endpoints = alternating_leaders(merged_log, previous, election)
        .or_else(|| single_peon_timeout(merged_log, previous, election));
    if let Some(endpoints) = endpoints {
        // If two leaders alternate, the previous election was already affected.
        let was_previous_affected = elections.len() > 2
            && previous.won_by.is_some_and(|leader| endpoints.contains(&leader))
            && is_after_timeout(previous);
        let first_affected = if was_previous_affected { previous } else { election };
        return Some(BrokenLink { endpoints, first_affected });
    }

    let endpoints = outsider_link(merged_log, elections)?;
    let first_affected = storm_start(elections, &endpoints).unwrap_or(previous);
    Some(BrokenLink { endpoints, first_affected })
}

/// Returns the first of the consecutive elections, shortly before the last one, whose quorum lacks one of `endpoints`.
fn storm_start<'a>(elections: &[&'a Election], endpoints: &[usize]) -> Option<&'a Election> {
    let (latest, earlier_elections) = elections.split_last()?;
    let is_in_storm = |election: &&Election| {
        let lacks_endpoint = endpoints.iter().any(|mon| !election.known_members().contains(mon));
        lacks_endpoint && !election.is_initial_quorum() && latest.at.since(election.at) <= 2 * MAX_LEADER_SWAP_US
    };
    earlier_elections.iter().copied().rev().take(10).take_while(is_in_storm).last()
}

/// Returns the period in which the link must have failed.
fn failure_window(merged_log: &MergedLog, first_affected: &Election) -> TimeBounds {
    let detected_at = first_timeout(merged_log, first_affected).unwrap_or(first_affected.at);
    let window = DETECTION_DELAY.failure_window(detected_at);
    // Without a timeout, the link may have worked until the election began.
    if is_after_timeout(first_affected) { window } else { TimeBounds { to: detected_at, ..window } }
}

fn recovery_incident(endpoints: Vec<usize>, broken_at: Instant, recovery: &Election) -> Incident {
    let recovered_at = recovery.victory_or_start();
    let when = TimeBounds { from: recovered_at.plus(-MAX_RECONNECT_DELAY_US).max(broken_at), to: recovered_at };
    Incident { lines: recovery.lines.clone(), ..Incident::new(Kind::Back, endpoints, when, Certainty::Inferred) }
}

/// Whether one of `endpoints` just started. Peers may refuse a new process for a while, which is not a broken link.
fn is_starting(merged_log: &MergedLog, endpoints: &[usize], previous: &Election, election: &Election) -> bool {
    let events = merged_log.between(previous.at.plus(-MAX_LEADER_SWAP_US), election.victory_or_start());
    events.iter().any(|event| event.kind == EventKind::Started && endpoints.contains(&event.mon))
}

/// Whether a timeout other than `SlowStore` caused the election.
fn is_after_timeout(election: &Election) -> bool {
    matches!(election.reason, Reason::Lease | Reason::PeonLost | Reason::CollectTimeout | Reason::AcceptTimeout)
}

fn first_timeout(merged_log: &MergedLog, election: &Election) -> Option<Instant> {
    let events = merged_log.between(election.at.plus(-3 * SECOND), election.at);
    let timeout =
        events.iter().find(|event| matches!(event.kind, EventKind::LeaseTimeout | EventKind::LeaseAckTimeout))?;
    Some(timeout.at)
}

/// Returns two running monitors that each won a quorum without the other.
fn alternating_leaders(merged_log: &MergedLog, previous: &Election, election: &Election) -> Option<Vec<usize>> {
    let old_leader = previous.won_by?;
    let new_leader = election.won_by?;
    let old_leader_won_at = previous.won_at?;
    let new_leader_won_at = election.won_at?;
    let are_disconnected = old_leader != new_leader
        && !previous.quorum.as_ref()?.contains(&new_leader)
        && !election.quorum.as_ref()?.contains(&old_leader)
        && new_leader_won_at.since(old_leader_won_at) <= MAX_LEADER_SWAP_US;
    if !are_disconnected {
        return None;
    }

    // Require that the new leader was running when the old one won. Otherwise it may simply have been down.
    let previous_events = merged_log.between(previous.at.plus(-SECOND), old_leader_won_at);
    if !previous_events.iter().any(|event| event.mon == new_leader && shows_mon_running(event)) {
        return None;
    }

    // Require that the old leader is still running and has not restarted. Otherwise this is an ordinary failover.
    let old_leader_event = merged_log
        .events_after(new_leader_won_at)
        .iter()
        .take_while(|event| event.at.since(new_leader_won_at) <= MAX_LEADER_SWAP_US)
        .filter(|event| event.mon == old_leader)
        .find(|event| shows_mon_running(event) || event.kind == EventKind::Started)?;
    if old_leader_event.kind == EventKind::Started {
        return None;
    }
    Some(vec![old_leader, new_leader])
}

/// Returns the leader and an out-of-quorum monitor that cannot reach it. That monitor keeps starting elections with
/// current epochs, so it reaches the peons, but the leader always wins without its vote.
fn outsider_link(merged_log: &MergedLog, elections: &[&Election]) -> Option<Vec<usize>> {
    let [.., first, second, third] = elections else { return None };
    let leader = first.won_by?;
    let outsider = *third.called_by.first()?;

    let is_won_without_outsider = |election: &Election| {
        election.won_by == Some(leader) && election.quorum.as_ref().is_some_and(|quorum| !quorum.contains(&outsider))
    };
    let is_repeated = second.called_by.contains(&outsider) && third.at.since(second.at) <= MAX_LEADER_SWAP_US;
    if !is_repeated || ![*first, *second, *third].into_iter().all(is_won_without_outsider) {
        return None;
    }

    // An epoch beyond the outsider's round in the second election suggests that it has heard from another monitor.
    let last_seen_epoch = opening_round(merged_log, third, outsider)?.number;
    let previous_round = started_round(opening_round(merged_log, second, outsider)?)?;
    (last_seen_epoch > previous_round).then(|| vec![leader, outsider])
}

/// Finds the round with which `mon` opened an election, provided that another monitor reacted to it.
fn opening_round<'a>(merged_log: &'a MergedLog, election: &Election, mon: usize) -> Option<&'a MergedEvent> {
    let events = merged_log.between(election.at, election.at.plus(MAX_REACTION_US));
    let rounds = || events.iter().filter(|event| started_round(event).is_some());
    if rounds().all(|event| event.mon == mon) {
        return None;
    }
    rounds().find(|event| event.mon == mon)
}

/// Returns the leader and a peon, if only that peon's lease timed out and the leader is still in the quorum.
fn single_peon_timeout(merged_log: &MergedLog, previous: &Election, election: &Election) -> Option<Vec<usize>> {
    let leader = previous.won_by?;
    let previous_quorum = previous.known_members();
    // Only a second peon can show that the leader kept sending leases.
    let has_several_peons = previous_quorum.len() >= 3;
    if election.reason != Reason::Lease || !election.known_members().contains(&leader) || !has_several_peons {
        return None;
    }

    let mut timed_out_peons = merged_log
        .events_after(previous.victory_or_start())
        .iter()
        .take_while(|event| event.at <= election.victory_or_start())
        .filter(|event| event.kind == EventKind::LeaseTimeout)
        .map(|event| event.mon);
    let peon = timed_out_peons.next()?;
    if timed_out_peons.any(|other| other != peon) || !previous_quorum.contains(&peon) {
        return None;
    }

    // Require the other peons' logs, because nothing else can show that those peons did not time out.
    let mut other_peons = previous_quorum.iter().filter(|mon| **mon != leader && **mon != peon);
    let are_logs_complete = other_peons.all(|mon| merged_log.mons[*mon].log.is_some());
    are_logs_complete.then(|| vec![leader, peon])
}
