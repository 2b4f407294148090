//! Finds outages: the periods in which the cluster had no working quorum, so map updates were blocked.

use monscope_core::input::instant::{Instant, SECOND};

use super::incidents::{Incident, IncidentIndex};
use super::stalls::{self, Stall};
use crate::evidence::logs::model::{Election, Outage, Reason};

const ACCEPT_TIMEOUT_US: i64 = 10 * SECOND;
const LEASE_TIMEOUT_US: i64 = 10 * SECOND;
/// Maximum delay between a quorum member's failure and the resulting election.
const MAX_DETECTION_DELAY_US: i64 = 15 * SECOND;

pub(crate) fn find(elections: &[Election], incidents: &[Incident], stalls: &[Stall]) -> Vec<Outage> {
    let losses = IncidentIndex::new(incidents, |incident| incident.kind.is_loss());
    let exits = IncidentIndex::new(incidents, |incident| incident.kind.is_exit());
    let mut outages: Vec<Outage> = Vec::new();
    let mut previous_end = Instant(i64::MIN);
    let mut previous_leader = None;
    // Skip the initial quorum and the victories with no logged call, which show no start of an outage.
    for election in elections.iter().filter(|election| !election.called_by.is_empty()) {
        let failed_at = match election.reason {
            // The previous leader never finished Paxos recovery, so the previous outage continues.
            Reason::CollectTimeout if previous_end > Instant(i64::MIN) => Some(previous_end),
            Reason::CollectTimeout | Reason::AcceptTimeout => Some(election.at.plus(-ACCEPT_TIMEOUT_US)),
            Reason::Lease | Reason::PeonLost | Reason::Unknown => first_loss_time(&losses, election),
            Reason::Restart => leader_exit_time(&exits, election, previous_leader)
                .or_else(|| majority_exit_time(&exits, election, previous_end)),
            _ => None,
        };
        let earliest_sign = [failed_at, stall_start(stalls, election)].into_iter().flatten().min();
        let from = earliest_sign.unwrap_or(election.at).max(previous_end).min(election.at);

        // Peons do not log the victory, so the end falls back to the last election call as a lower bound.
        let end = election.won_at.unwrap_or(election.last_called_at);
        previous_end = end;
        previous_leader = election.won_by;

        let is_still_retrying = election.won_at.is_none() && election.rounds > 1 && !election.is_decided();
        if is_still_retrying {
            add_or_extend(&mut outages, Outage { from, to: None });
            continue;
        }
        // Skip a brief election with no logged victory, because its duration is unknown.
        if election.won_at.is_none() && end.since(from) < SECOND {
            continue;
        }
        add_or_extend(&mut outages, Outage { from, to: Some(end) });
    }

    // A stall that lasts to the end of the logs is an outage that no election reveals.
    if let Some(stall) = stalls.last()
        && stall.until.is_none()
        && outages.last().is_none_or(|last_outage| last_outage.to.is_some())
    {
        outages.push(Outage { from: stall.from, to: None });
    }
    outages
}

/// Adds `outage`, or merges it into the last one if they overlap.
fn add_or_extend(outages: &mut Vec<Outage>, outage: Outage) {
    if let Some(last) = outages.last_mut()
        && last.to.is_none_or(|last_end| last_end >= outage.from)
    {
        last.to = match (last.to, outage.to) {
            (Some(last_end), Some(end)) => Some(last_end.max(end)),
            // If either outage has no end, the later one shows whether the quorum returned.
            (_, end) => end,
        };
    } else {
        outages.push(outage);
    }
}

/// When the outage began according to the stall (a period of probing) before `election`. The stall counts only if it
/// affected the whole cluster or the winner. Another monitor may just have been cut off from a quorum whose logs are
/// missing.
fn stall_start(stalls: &[Stall], election: &Election) -> Option<Instant> {
    let stall = stalls::ended_by(stalls, election)?;
    let is_outage = stall.is_cluster_wide || election.won_by == Some(stall.monitor);
    is_outage.then(|| stall.outage_start())
}

/// The time of the first loss that can have caused `election`.
fn first_loss_time(losses: &IncidentIndex<'_>, election: &Election) -> Option<Instant> {
    let recent_losses = losses.ending_between(election.at.plus(-MAX_DETECTION_DELAY_US), election.at);
    Some(recent_losses.first()?.when.to)
}

/// When the leader exited, if it restarted before its peons could replace it.
fn leader_exit_time(exits: &IncidentIndex<'_>, election: &Election, leader: Option<usize>) -> Option<Instant> {
    let leader = leader.or(election.won_by)?;
    if !election.called_by.contains(&leader) {
        return None;
    }

    let recent_exits = exits.ending_between(election.at.plus(-LEASE_TIMEOUT_US), election.at);
    let exit = recent_exits.iter().rfind(|exit| exit.monitors == [leader])?;
    Some(exit.when.to)
}

/// Returns when the last member of the new quorum exited, if all of them did. From then on, the remaining monitors were
/// too few for a quorum.
fn majority_exit_time(exits: &IncidentIndex<'_>, election: &Election, since: Instant) -> Option<Instant> {
    let exits = exits.ending_between(since, election.at);
    let mut last_exit_at = since;
    for member in election.quorum.as_ref()? {
        let exit = exits.iter().rfind(|exit| exit.monitors.contains(member))?;
        last_exit_at = last_exit_at.max(exit.when.to);
    }
    Some(last_exit_at)
}
