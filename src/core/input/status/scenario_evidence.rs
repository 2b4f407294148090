//! Rebuilds observations from an imported scenario, whose original output is no longer available.

use super::facts::{new_member, new_observation};
use crate::input::observation::{Answer, Evidence, Fact, Monmap, Observation, Quorum, Source};
use crate::mon::MonId;
use crate::scenario::{Led, MonSpec, Origin, Scenario, Strategy, default_addr};
use crate::text::Phrase;

/// The commands whose output always has the whole monmap.
const MONMAP_COMMANDS: [&str; 4] =
    ["ceph mon dump", "ceph quorum_status", "ceph tell mon.X mon_status", "monmaptool --print"];

impl Evidence {
    /// Recovers evidence from a saved scenario that was imported from status output.
    pub fn of_scenario(scenario: &Scenario) -> Self {
        Self {
            observations: scenario_observations(scenario),
            gap: Some(Phrase::ToleranceNoEvidence),
            ..Self::default()
        }
    }
}

pub(in crate::input) fn scenario_observations(scenario: &Scenario) -> Vec<Observation> {
    let Origin::Ceph { command, down, led } = &scenario.origin else { return Vec::new() };
    let spec_of = |id: &MonId| &scenario.monitors[id.index()];
    let names_of = |ids: &[MonId]| ids.iter().map(|id| spec_of(id).name.clone()).collect::<Vec<_>>();
    // Treat default addresses as unknown, because the import uses them in place of missing ones.
    let is_placeholder = |address: &str| (0..2 * scenario.monitors.len()).any(|index| default_addr(index) == address);
    let to_member = |name: &str, address: &str| new_member(name, if is_placeholder(address) { "" } else { address });
    let ids_by_rank: Vec<MonId> = scenario.by_rank().into_iter().filter(|id| spec_of(id).seat).collect();
    // Ignore the epochs of a saved run that has a leader. They were adjusted so that the run's first election ends at
    // the epoch that Ceph printed.
    let has_original_epochs = scenario.engine.is_none() || *led == Led::Nobody;
    let election_epoch_of = |mon: &MonSpec| mon.epoch.filter(|_| has_original_epochs).map(u64::from);
    // Trust the ranks, the strategy and an epoch of 1 only if the command prints the monmap. Otherwise they may be
    // defaults that the import filled in.
    let prints_monmap = MONMAP_COMMANDS.contains(command);
    let monmap = Monmap {
        epoch: Some(scenario.monmap_epoch.into()).filter(|epoch| prints_monmap || *epoch != 1),
        fsid: scenario.fsid.clone(),
        members: ids_by_rank.iter().map(|id| to_member(&spec_of(id).name, &spec_of(id).addr)).collect(),
        is_in_rank_order: prints_monmap,
        is_classic: prints_monmap && scenario.strategy == Strategy::Classic,
        min_release: scenario.min_release.map(|release| release.0),
        barred_leaders: barred_leaders(scenario, command),
    };
    let running_mons: Vec<MonId> = ids_by_rank.iter().copied().filter(|id| !down.contains(id)).collect();
    let mut observations = vec![new_observation(Fact::Monmap(monmap.clone()), Vec::new())];
    if matches!(led, Led::Mon(_) | Led::Unnamed) {
        let quorum_members: Vec<MonId> =
            running_mons.iter().copied().filter(|id| spec_of(id).state.is_none_or(|state| state.in_quorum())).collect();
        let quorum = Quorum {
            leader: if let Led::Mon(id) = led { Some(spec_of(id).name.clone()) } else { None },
            size: Some(ids_by_rank.len()),
            epoch: quorum_members.first().and_then(|id| election_epoch_of(spec_of(id))),
            monmap: Some(monmap.clone()),
            ..Quorum::default()
        };
        observations.push(new_observation(Fact::Quorum(quorum), names_of(&quorum_members)));
    }
    observations.extend(scenario.tiebreaker.map(|_| new_observation(Fact::StretchMode, Vec::new())));
    for mon in &scenario.monitors {
        observations
            .extend(mon.release.map(|release| new_observation(Fact::Release(release.0), vec![mon.name.clone()])));
        let Some(state) = mon.state else { continue };
        let mut own_monmap = monmap.clone();
        own_monmap.epoch = mon.monmap_epoch.map(u64::from).or(own_monmap.epoch);
        own_monmap.fsid = mon.fsid.clone().or(own_monmap.fsid);
        if !mon.own_map.is_empty() {
            own_monmap.members = mon.own_map.iter().map(|id| to_member(&spec_of(id).name, &spec_of(id).addr)).collect();
        }
        if let (Some(address), Some(own_entry)) =
            (&mon.public_addr, own_monmap.members.iter_mut().find(|member| member.name == mon.name))
        {
            *own_entry = new_member(&mon.name, address);
        }
        // Report only peers with no status output as reached. The scenario does not record whether two monitors that
        // both have status output can reach each other.
        let peers_without_status = running_mons
            .iter()
            .map(spec_of)
            .filter(|other| other.state.is_none() && *led == Led::Nobody && !down.is_empty());
        let reached_mons = peers_without_status.chain([mon]).map(|mon| mon.name.clone()).collect();
        let answer = Answer { state, epoch: election_epoch_of(mon), reached_mons, monmap: own_monmap };
        observations.push(new_observation(Fact::Answer(answer), vec![mon.name.clone()]));
    }
    let source = Source { summary: command, ..Source::default() };
    observations.into_iter().map(|observation| Observation { source: source.clone(), ..observation }).collect()
}

/// Returns the monitors that may not lead, or `None` if the imported command does not show them.
fn barred_leaders(scenario: &Scenario, command: &str) -> Option<Vec<String>> {
    let disallowed_leaders = scenario.disallowed.iter().chain(&scenario.tiebreaker).chain(&scenario.marked_down);
    let barred = disallowed_leaders.filter(|_| scenario.strategy != Strategy::Classic);
    let barred: Vec<String> = barred.map(|id| scenario.monitors[id.index()].name.clone()).collect();
    (MONMAP_COMMANDS.contains(&command) || !barred.is_empty()).then_some(barred)
}
