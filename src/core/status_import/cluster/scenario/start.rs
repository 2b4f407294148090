//! Decides which monitors are running when the simulation starts, and records the observed quorum.

use super::{MonStatus, ObservedCluster, members};
use crate::mon::MonId;
use crate::scenario::format::keywords::{IMPORT_COMMANDS, UNKNOWN_COMMAND_LABEL};
use crate::scenario::{Origin, ReportedLeader, Scenario, limits};
use crate::sim::Starts;
use crate::status_import::Listing;
use crate::status_import::cluster::{StatusClaims, is_monmap_outdated};
use crate::status_import::observation::{Fact, Observation};
use crate::text::{LocalizedText, phrase};

/// The observed state in which the simulated cluster starts.
struct InitialState<'a> {
    source_command: &'static str,
    election_epoch: Option<u64>,
    running_names: Vec<&'a str>,
    leader_status: ReportedLeader,
}

impl InitialState<'_> {
    fn is_running(&self, name: &str, cluster: &ObservedCluster<'_>) -> bool {
        let has_no_quorum = self.leader_status == ReportedLeader::OutOfQuorum;
        match cluster.mon_status(name) {
            // The monitor answered, so it is running.
            Some(_) if has_no_quorum => true,
            // Start this monitor down: the fault that keeps it out of quorum is not simulated, so it would join
            // immediately.
            Some(answer) if !answer.state.in_quorum() => false,
            // `running_names` comes from only one output. A monitor is running if any answer lists it as reached.
            None if has_no_quorum && cluster.mon_statuses.len() > 1 => {
                cluster.answers().any(|answer| answer.reached_mons.iter().any(|peer| peer == name))
            }
            _ => self.running_names.contains(&name),
        }
    }
}

pub(super) fn apply_initial_state(cluster: &ObservedCluster<'_>, logged_leader: Option<&str>, scenario: &mut Scenario) {
    let quorum_state = state_from_quorum(cluster, logged_leader, scenario);
    let has_reported_quorum = quorum_state.is_some();
    let state = quorum_state.or_else(|| state_without_quorum(cluster, scenario));
    let is_quorum_known =
        has_reported_quorum || state.as_ref().is_some_and(|state| state.leader_status == ReportedLeader::OutOfQuorum);
    update_assumption_remarks(&mut scenario.import_remarks, is_quorum_known);

    let Some(state) = state else { return };
    let mut down_mons = Vec::new();
    for (index, mon) in scenario.monitors.iter_mut().enumerate() {
        let own_epoch = cluster.mon_status(&mon.name).and_then(|answer| answer.epoch);
        if let Some(epoch) = own_epoch.or(state.election_epoch)
            && epoch <= limits::EPOCH_MAX
        {
            mon.epoch = Some(epoch as u32);
        }
        if !state.is_running(&mon.name, cluster) {
            mon.starts = Starts::Down;
            down_mons.push(MonId(index as u8));
        }
    }
    scenario.origin = Origin::Ceph { command: state.source_command, down: down_mons, leader: state.leader_status };
}

fn state_from_quorum<'a>(
    cluster: &ObservedCluster<'a>,
    logged_leader: Option<&str>,
    scenario: &mut Scenario,
) -> Option<InitialState<'a>> {
    let claims = StatusClaims { observations: cluster.observations, monmap: cluster.monmap };
    let newest_claim = claims.newest().filter(|claim| !claim.members.is_empty())?;
    let repetitions = || claims.iter().filter(|claim| claim.repeats(&newest_claim));

    // Attribute the quorum to the most detailed output.
    let source = repetitions().max_by_key(|claim| (claim.epoch, claim.leader.is_some()))?.observation;
    let listing = listing_of(source, cluster);

    // Record the leader only if the input names it.
    let printed_leader = newest_claim.leader.or_else(|| repetitions().find_map(|claim| claim.leader));
    let leader_name = printed_leader.or(logged_leader.filter(|name| newest_claim.contains(name)));
    let leader = members::resolve_names(scenario, leader_name.unwrap_or_default()).first().copied();

    let mut state = InitialState {
        source_command: listing.map_or_else(|| command_of(source), |listing| listing.command),
        election_epoch: newest_claim.epoch,
        running_names: newest_claim.members.iter().map(String::as_str).collect(),
        leader_status: leader.map_or(ReportedLeader::Unnamed, ReportedLeader::Mon),
    };

    let has_left_quorum =
        |status: &MonStatus<'_>| newest_claim.contains(status.name) && newest_claim.is_ended_by(status.observation);
    if cluster.mon_statuses.iter().any(has_left_quorum) {
        state.leader_status = ReportedLeader::OutOfQuorum;
    } else if is_monmap_outdated(newest_claim.observation, cluster.observations) {
        // The quorum was reported for another monmap, so the scenario must not present it as observed.
        state.leader_status = ReportedLeader::Unknown;
    } else if let Some(listing) = listing
        && listing.running_names().len() > newest_claim.members.len()
    {
        // The input asks to start more monitors than were in quorum (`"as_now": false`), so leave the leader
        // unspecified.
        state.running_names = listing.running_names();
        state.leader_status = ReportedLeader::Unknown;
    }
    Some(state)
}

/// Returns the listing from the same command output as `observation`.
fn listing_of<'a>(observation: &Observation, cluster: &ObservedCluster<'a>) -> Option<&'a Listing> {
    let is_same = |candidate: &Observation| std::ptr::eq(candidate, observation);
    cluster.outputs.iter().find(|(_, observations)| observations.iter().any(is_same)).map(|(listing, _)| *listing)
}

fn command_of(observation: &Observation) -> &'static str {
    let summary = observation.source.summary;
    if IMPORT_COMMANDS.contains(&summary) { summary } else { UNKNOWN_COMMAND_LABEL }
}

/// Derives the initial state when no quorum is reported: from the status of a monitor that is out of quorum, or else
/// from a process list or a log.
fn state_without_quorum<'a>(cluster: &ObservedCluster<'a>, scenario: &Scenario) -> Option<InitialState<'a>> {
    let is_out_of_quorum =
        |observation: &Observation| matches!(&observation.fact, Fact::Answer(answer) if !answer.state.in_quorum());
    // A listing of one monitor says nothing about the other members of a larger cluster.
    let covers_cluster = |listing: &Listing| listing.mons.len() > 1 || scenario.monitors.len() == 1;

    let mut candidates = Vec::new();
    for &(listing, observations) in &cluster.outputs {
        let has_no_quorum = listing.has_no_quorum || observations.iter().any(is_out_of_quorum);
        // Without a quorum, `listing.quorum` has the monitors that appear to be running.
        let shows_running_monitors = listing.quorum.is_some();
        if (has_no_quorum || shows_running_monitors) && covers_cluster(listing) {
            candidates.push((listing, has_no_quorum));
        }
    }

    let (listing, has_no_quorum) =
        candidates.into_iter().max_by_key(|(listing, has_no_quorum)| (*has_no_quorum, listing.election_epoch))?;
    let leader_status = if has_no_quorum { ReportedLeader::OutOfQuorum } else { ReportedLeader::Unknown };
    Some(InitialState {
        source_command: listing.command,
        election_epoch: listing.election_epoch,
        running_names: listing.running_names(),
        leader_status,
    })
}

/// Updates the import warnings to say whether the ranks, the quorum, or both had to be guessed.
fn update_assumption_remarks(remarks: &mut Vec<LocalizedText>, is_quorum_known: bool) {
    let both_guessed_remark = LocalizedText::from(phrase::PrintedRanksGuessed);
    match remarks.iter_mut().find(|remark| **remark == both_guessed_remark) {
        Some(remark) if is_quorum_known => *remark = phrase::GivenRanks.into(),
        None if !is_quorum_known => remarks.push(phrase::GivenQuorum.into()),
        _ => {}
    }
}
