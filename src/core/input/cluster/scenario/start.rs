//! Decides which monitors are running when the simulation starts, and records the observed quorum.

use super::{Model, members};
use crate::input::cluster::{Claim, StatusClaims};
use crate::input::observation::{Fact, Observation};
use crate::input::status::Listing;
use crate::mon::MonId;
use crate::scenario::format::keywords::{COMMANDS, OTHER_TOOLS};
use crate::scenario::{Led, Origin, Scenario, Starts, limits};
use crate::text::{Phrase, Said};

struct Start<'a> {
    command: &'static str,
    epoch: Option<u64>,
    running: Vec<&'a str>,
    led: Led,
}

pub(super) fn apply(model: &Model<'_>, scenario: &mut Scenario) {
    let quorum_start = from_quorum(model, scenario);
    let has_claim = quorum_start.is_some();
    let start = quorum_start.or_else(|| without_quorum(model, scenario));
    let is_quorum_known = has_claim || start.as_ref().is_some_and(|it| it.led == Led::Nobody);
    note_assumptions(&mut scenario.import_remarks, is_quorum_known);
    let Some(Start { command, epoch, running, led }) = start else { return };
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

fn from_quorum<'a>(model: &Model<'a>, scenario: &mut Scenario) -> Option<Start<'a>> {
    let claims = StatusClaims { observations: model.observations, monmap: model.monmap };
    let newest = claims.newest().filter(|claim| !claim.members.is_empty())?;
    let is_same = |it: &Claim<'_>| it.has_same_members(&newest) && (it.epoch.is_none() || it.epoch == newest.epoch);
    // Record the leader only if an output names it. Attribute the quorum to the most detailed output.
    let leader = newest.leader.or_else(|| claims.iter().filter(is_same).find_map(|it| it.leader));
    let observation = claims.iter().filter(is_same).max_by_key(|it| (it.epoch, it.leader.is_some()))?.observation;
    let output =
        model.outputs.iter().find(|(_, observations)| observations.iter().any(|it| std::ptr::eq(it, observation)));
    let known_command = COMMANDS.iter().find(|it| **it == observation.source.summary).unwrap_or(&OTHER_TOOLS);
    let mut start = Start {
        command: output.map_or(known_command, |(listing, _)| listing.command),
        epoch: newest.epoch,
        running: newest.members.iter().map(String::as_str).collect(),
        led: members::resolve(scenario, leader.unwrap_or_default()).first().map_or(Led::Unnamed, |id| Led::Mon(*id)),
    };
    if model.answers.iter().any(|(answer, name, _)| newest.contains(name) && newest.is_ended_by(answer)) {
        start.led = Led::Nobody;
    } else if let Some((listing, _)) = output.filter(|(it, _)| it.running().len() > newest.members.len()) {
        // With `"as_now": false`, every monitor starts, so the scenario cannot record the quorum.
        (start.running, start.led) = (listing.running(), Led::Unsaid);
    }
    Some(start)
}

/// Derives the initial state when no quorum is reported: from the status of a monitor that is out of quorum, or else
/// from a process list or a log.
fn without_quorum<'a>(model: &Model<'a>, scenario: &Scenario) -> Option<Start<'a>> {
    let is_out = |it: &Observation| matches!(&it.fact, Fact::Answer(answer) if !answer.state.in_quorum());
    let is_complete = |listing: &Listing| listing.mons.len() > 1 || scenario.monitors.len() == 1;
    let outputs = model
        .outputs
        .iter()
        .map(|(listing, observations)| (*listing, listing.no_quorum || observations.iter().any(is_out)));
    let (listing, is_out) = outputs
        .filter(|(listing, is_out)| (*is_out || listing.quorum.is_some()) && is_complete(listing))
        .max_by_key(|(listing, is_out)| (*is_out, listing.election_epoch))?;
    let led = if is_out { Led::Nobody } else { Led::Unsaid };
    Some(Start { command: listing.command, epoch: listing.election_epoch, running: listing.running(), led })
}

fn note_assumptions(remarks: &mut Vec<Said>, is_quorum_known: bool) {
    let ranks_and_quorum = Said::from(Phrase::PrintedRanksGuessed);
    match remarks.iter_mut().find(|remark| **remark == ranks_and_quorum) {
        Some(remark) if is_quorum_known => *remark = Phrase::GivenRanks.into(),
        None if !is_quorum_known => remarks.push(Phrase::GivenQuorum.into()),
        _ => {}
    }
}
