//! Decides which monitors are running when the simulation starts, and records the observed quorum.

use super::{ObservedCluster, members};
use crate::input::cluster::{QuorumClaim, StatusClaims};
use crate::input::observation::{Fact, Observation};
use crate::input::status::Listing;
use crate::mon::MonId;
use crate::scenario::format::keywords::{IMPORT_COMMANDS, UNKNOWN_COMMAND_LABEL};
use crate::scenario::{Led, Origin, Scenario, Starts, limits};
use crate::text::{Phrase, Said};

/// The observed state in which the simulated cluster starts.
struct InitialState<'a> {
    command: &'static str,
    epoch: Option<u64>,
    running: Vec<&'a str>,
    led: Led,
}

pub(super) fn apply(model: &ObservedCluster<'_>, scenario: &mut Scenario) {
    let quorum_start = state_from_quorum(model, scenario);
    let has_claim = quorum_start.is_some();
    let start = quorum_start.or_else(|| state_without_quorum(model, scenario));
    let is_quorum_known = has_claim || start.as_ref().is_some_and(|it| it.led == Led::Nobody);
    note_assumptions(&mut scenario.import_remarks, is_quorum_known);
    let Some(InitialState { command, epoch, running, led }) = start else { return };
    let mut down = Vec::new();
    for (index, mon) in scenario.monitors.iter_mut().enumerate() {
        let answer = model.answer(&mon.name);
        let epoch = answer.and_then(|it| it.epoch).or(epoch).filter(|epoch| *epoch <= limits::EPOCH_MAX);
        mon.epoch = epoch.map(|epoch| epoch as u32).or(mon.epoch);
        let is_running = match answer {
            Some(_) if led == Led::Nobody => true,
            // Start this monitor down: the fault that keeps it out of quorum is not simulated, so it would join
            // immediately.
            Some(answer) if !answer.state.in_quorum() => false,
            None if led == Led::Nobody && model.answers.len() > 1 => {
                model.answers.iter().any(|(.., answer)| answer.reached.contains(&mon.name))
            }
            _ => running.contains(&mon.name.as_str()),
        };
        if !is_running {
            mon.starts = Starts::Down;
            down.push(MonId(index as u8));
        }
    }
    scenario.origin = Origin::Ceph { command, down, led };
}

fn state_from_quorum<'a>(model: &ObservedCluster<'a>, scenario: &mut Scenario) -> Option<InitialState<'a>> {
    let claims = StatusClaims { observations: model.observations, monmap: model.monmap };
    let newest = claims.newest().filter(|claim| !claim.members.is_empty())?;
    let is_same_quorum = |claim: &QuorumClaim<'_>| {
        claim.has_same_members(&newest) && (claim.epoch.is_none() || claim.epoch == newest.epoch)
    };
    // Record the leader only if an output names it. Attribute the quorum to the most detailed output.
    let leader = newest.leader.or_else(|| claims.iter().filter(is_same_quorum).find_map(|it| it.leader));
    let observation =
        claims.iter().filter(is_same_quorum).max_by_key(|it| (it.epoch, it.leader.is_some()))?.observation;
    let output =
        model.outputs.iter().find(|(_, observations)| observations.iter().any(|it| std::ptr::eq(it, observation)));
    let known_command =
        IMPORT_COMMANDS.iter().find(|it| **it == observation.source.summary).unwrap_or(&UNKNOWN_COMMAND_LABEL);
    let mut start = InitialState {
        command: output.map_or(known_command, |(listing, _)| listing.command),
        epoch: newest.epoch,
        running: newest.members.iter().map(String::as_str).collect(),
        led: members::resolve_names(scenario, leader.unwrap_or_default())
            .first()
            .map_or(Led::Unnamed, |id| Led::Mon(*id)),
    };
    if model.answers.iter().any(|(answer, name, _)| newest.contains(name) && newest.is_ended_by(answer)) {
        start.led = Led::Nobody;
    } else if let Some((listing, _)) = output.filter(|(it, _)| it.running_names().len() > newest.members.len()) {
        // The input asks to start more monitors than were in quorum (`"as_now": false`), so leave the leader
        // unspecified.
        (start.running, start.led) = (listing.running_names(), Led::Unsaid);
    }
    Some(start)
}

/// Derives the initial state when no quorum is reported: from the status of a monitor that is out of quorum, or else
/// from a process list or a log.
fn state_without_quorum<'a>(model: &ObservedCluster<'a>, scenario: &Scenario) -> Option<InitialState<'a>> {
    let is_out_of_quorum = |it: &Observation| matches!(&it.fact, Fact::Answer(answer) if !answer.state.in_quorum());
    let is_complete = |listing: &Listing| listing.mons.len() > 1 || scenario.monitors.len() == 1;
    let outputs = model
        .outputs
        .iter()
        .map(|(listing, observations)| (*listing, listing.no_quorum || observations.iter().any(is_out_of_quorum)));
    let (listing, is_out_of_quorum) = outputs
        .filter(|(listing, is_out_of_quorum)| (*is_out_of_quorum || listing.quorum.is_some()) && is_complete(listing))
        .max_by_key(|(listing, is_out_of_quorum)| (*is_out_of_quorum, listing.election_epoch))?;
    let led = if is_out_of_quorum { Led::Nobody } else { Led::Unsaid };
    Some(InitialState {
        command: listing.command,
        epoch: listing.election_epoch,
        running: listing.running_names(),
        led,
    })
}

/// Updates the import warnings to say whether the ranks, the quorum, or both had to be guessed.
fn note_assumptions(remarks: &mut Vec<Said>, is_quorum_known: bool) {
    let ranks_and_quorum = Said::from(Phrase::PrintedRanksGuessed);
    match remarks.iter_mut().find(|remark| **remark == ranks_and_quorum) {
        Some(remark) if is_quorum_known => *remark = Phrase::GivenRanks.into(),
        None if !is_quorum_known => remarks.push(Phrase::GivenQuorum.into()),
        _ => {}
    }
}
