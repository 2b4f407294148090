//! Decides which monitors are running when the simulation starts, and records the observed quorum.

use super::{ObservedCluster, members};
use crate::input::cluster::{QuorumClaim, StatusClaims, is_monmap_outdated};
use crate::input::observation::{Fact, Observation};
use crate::input::status::Listing;
use crate::mon::MonId;
use crate::scenario::format::keywords::{IMPORT_COMMANDS, UNKNOWN_COMMAND_LABEL};
use crate::scenario::{Led, Origin, Scenario, Starts, limits};
use crate::text::{Phrase, Said};

/// The observed state in which the simulated cluster starts.
struct InitialState<'a> {
    source_command: &'static str,
    election_epoch: Option<u64>,
    running_names: Vec<&'a str>,
    leader_status: Led,
}

pub(super) fn apply_initial_state(cluster: &ObservedCluster<'_>, scenario: &mut Scenario) {
    let quorum_state = state_from_quorum(cluster, scenario);
    let has_reported_quorum = quorum_state.is_some();
    let initial_state = quorum_state.or_else(|| state_without_quorum(cluster, scenario));
    let is_quorum_known =
        has_reported_quorum || initial_state.as_ref().is_some_and(|state| state.leader_status == Led::Nobody);
    update_assumption_remarks(&mut scenario.import_remarks, is_quorum_known);
    let Some(InitialState { source_command, election_epoch, running_names, leader_status }) = initial_state else {
        return;
    };
    let mut down_mons = Vec::new();
    for (index, mon) in scenario.monitors.iter_mut().enumerate() {
        let answer = cluster.mon_status(&mon.name);
        let epoch =
            answer.and_then(|answer| answer.epoch).or(election_epoch).filter(|epoch| *epoch <= limits::EPOCH_MAX);
        mon.epoch = epoch.map(|epoch| epoch as u32).or(mon.epoch);
        let is_running = match answer {
            Some(_) if leader_status == Led::Nobody => true,
            // Start this monitor down: the fault that keeps it out of quorum is not simulated, so it would join
            // immediately.
            Some(answer) if !answer.state.in_quorum() => false,
            None if leader_status == Led::Nobody && cluster.mon_statuses.len() > 1 => {
                cluster.mon_statuses.iter().any(|(.., answer)| answer.reached_mons.contains(&mon.name))
            }
            _ => running_names.contains(&mon.name.as_str()),
        };
        if !is_running {
            mon.starts = Starts::Down;
            down_mons.push(MonId(index as u8));
        }
    }
    scenario.origin = Origin::Ceph { command: source_command, down: down_mons, led: leader_status };
}

fn state_from_quorum<'a>(cluster: &ObservedCluster<'a>, scenario: &mut Scenario) -> Option<InitialState<'a>> {
    let claims = StatusClaims { observations: cluster.observations, monmap: cluster.monmap };
    let newest_claim = claims.newest().filter(|claim| !claim.members.is_empty())?;
    let is_same_quorum = |claim: &QuorumClaim<'_>| {
        claim.has_same_members(&newest_claim) && (claim.epoch.is_none() || claim.epoch == newest_claim.epoch)
    };
    // Record the leader only if an output names it. Attribute the quorum to the most detailed output.
    let leader = newest_claim.leader.or_else(|| claims.iter().filter(is_same_quorum).find_map(|claim| claim.leader));
    let observation =
        claims.iter().filter(is_same_quorum).max_by_key(|claim| (claim.epoch, claim.leader.is_some()))?.observation;
    let output = cluster
        .outputs
        .iter()
        .find(|(_, observations)| observations.iter().any(|candidate| std::ptr::eq(candidate, observation)));
    let known_command = IMPORT_COMMANDS
        .iter()
        .find(|command| **command == observation.source.summary)
        .unwrap_or(&UNKNOWN_COMMAND_LABEL);
    let mut initial_state = InitialState {
        source_command: output.map_or(known_command, |(listing, _)| listing.command),
        election_epoch: newest_claim.epoch,
        running_names: newest_claim.members.iter().map(String::as_str).collect(),
        leader_status: members::resolve_names(scenario, leader.unwrap_or_default())
            .first()
            .map_or(Led::Unnamed, |id| Led::Mon(*id)),
    };
    if cluster
        .mon_statuses
        .iter()
        .any(|(answer, name, _)| newest_claim.contains(name) && newest_claim.is_ended_by(answer))
    {
        initial_state.leader_status = Led::Nobody;
    } else if is_monmap_outdated(newest_claim.observation, cluster.observations) {
        // The quorum was reported for another monmap, so the scenario must not present it as observed.
        initial_state.leader_status = Led::Unsaid;
    } else if let Some((listing, _)) =
        output.filter(|(listing, _)| listing.running_names().len() > newest_claim.members.len())
    {
        // The input asks to start more monitors than were in quorum (`"as_now": false`), so leave the leader
        // unspecified.
        (initial_state.running_names, initial_state.leader_status) = (listing.running_names(), Led::Unsaid);
    }
    Some(initial_state)
}

/// Derives the initial state when no quorum is reported: from the status of a monitor that is out of quorum, or else
/// from a process list or a log.
fn state_without_quorum<'a>(cluster: &ObservedCluster<'a>, scenario: &Scenario) -> Option<InitialState<'a>> {
    let is_out_of_quorum =
        |observation: &Observation| matches!(&observation.fact, Fact::Answer(answer) if !answer.state.in_quorum());
    let is_complete = |listing: &Listing| listing.mons.len() > 1 || scenario.monitors.len() == 1;
    let outputs = cluster
        .outputs
        .iter()
        .map(|(listing, observations)| (*listing, listing.has_no_quorum || observations.iter().any(is_out_of_quorum)));
    let (listing, is_out_of_quorum) = outputs
        .filter(|(listing, is_out_of_quorum)| (*is_out_of_quorum || listing.quorum.is_some()) && is_complete(listing))
        .max_by_key(|(listing, is_out_of_quorum)| (*is_out_of_quorum, listing.election_epoch))?;
    let leader_status = if is_out_of_quorum { Led::Nobody } else { Led::Unsaid };
    Some(InitialState {
        source_command: listing.command,
        election_epoch: listing.election_epoch,
        running_names: listing.running_names(),
        leader_status,
    })
}

/// Updates the import warnings to say whether the ranks, the quorum, or both had to be guessed.
fn update_assumption_remarks(remarks: &mut Vec<Said>, is_quorum_known: bool) {
    let both_guessed_remark = Said::from(Phrase::PrintedRanksGuessed);
    match remarks.iter_mut().find(|remark| **remark == both_guessed_remark) {
        Some(remark) if is_quorum_known => *remark = Phrase::GivenRanks.into(),
        None if !is_quorum_known => remarks.push(Phrase::GivenQuorum.into()),
        _ => {}
    }
}
