//! Rebuilds observations from an imported scenario, whose original output is no longer available.

use monscope_core::mon::{MonId, Strategy};
use monscope_core::scenario::{Origin, ReportedLeader, Scenario};
use monscope_core::sim::{MonSpec, default_addr};
use monscope_core::status_import::facts::new_member;
use monscope_core::status_import::observation::{Answer, Member, Monmap, Quorum, Source};

use super::observation::{Evidence, Fact, Observation};

/// The commands whose output always has the whole monmap.
const MONMAP_COMMANDS: [&str; 4] =
    ["ceph mon dump", "ceph quorum_status", "ceph tell mon.X mon_status", "monmaptool --print"];

impl Evidence {
    /// Recovers evidence from a saved scenario that was imported from status output.
    pub fn of_scenario(scenario: &Scenario) -> Self {
        Self { observations: scenario_observations(scenario), is_from_scenario: true, ..Self::default() }
    }
}

pub(crate) fn scenario_observations(scenario: &Scenario) -> Vec<Observation> {
    let Origin::Ceph { command, down, leader } = &scenario.origin else { return Vec::new() };
    let is_in_monmap = |id: &MonId| scenario.monitors[id.index()].is_member;
    let members = scenario.by_rank().into_iter().filter(is_in_monmap).collect();
    let import = Import { scenario, command, down, leader, members };

    let monmap = import.monmap();
    let mut observations = vec![new_observation(Fact::Monmap(monmap.clone()), Vec::new())];
    if matches!(leader, ReportedLeader::Mon(_) | ReportedLeader::Unnamed) {
        observations.push(import.quorum_observation(&monmap));
    }
    if scenario.tiebreaker.is_some() {
        observations.push(new_observation(Fact::StretchMode, Vec::new()));
    }
    for mon in &scenario.monitors {
        if let Some(release) = mon.release {
            observations.push(new_observation(Fact::Release(release.0), vec![mon.name.clone()]));
        }
        if let Some(answer) = import.answer(mon, &monmap) {
            observations.push(new_observation(Fact::Answer(answer), vec![mon.name.clone()]));
        }
    }

    for observation in &mut observations {
        observation.source = Source { summary: command, ..Source::default() };
    }
    observations
}

fn new_observation(fact: Fact, monitors: Vec<String>) -> Observation {
    Observation::new(fact, monitors, Source::default())
}

/// An imported scenario, with the fields of its `Origin::Ceph`.
struct Import<'a> {
    scenario: &'a Scenario,
    command: &'a str,
    down: &'a [MonId],
    leader: &'a ReportedLeader,
    /// The members of the monmap, in order of rank.
    members: Vec<MonId>,
}

impl Import<'_> {
    fn spec(&self, id: MonId) -> &MonSpec {
        &self.scenario.monitors[id.index()]
    }

    fn running_mons(&self) -> impl Iterator<Item = &MonSpec> {
        self.members.iter().filter(|id| !self.down.contains(id)).map(|id| self.spec(*id))
    }

    fn monmap_entry(&self, id: MonId) -> Member {
        let mon = self.spec(id);
        // Treat default addresses as unknown, because the import uses them in place of missing ones.
        // It skips those that are taken, so their indexes can reach twice the number of monitors.
        let is_placeholder = (0..2 * self.scenario.monitors.len()).any(|index| default_addr(index) == mon.addr);
        // Unless the command prints the monmap, the import may have guessed the ranks.
        new_member(&mon.name, if is_placeholder { "" } else { &mon.addr }, MONMAP_COMMANDS.contains(&self.command))
    }

    fn election_epoch(&self, mon: &MonSpec) -> Option<u64> {
        // Ignore the epochs of a saved run that has a leader. They were adjusted so that the run's first election ends
        // at the epoch that Ceph printed.
        if self.scenario.engine.is_some() && *self.leader != ReportedLeader::OutOfQuorum {
            return None;
        }
        mon.epoch.map(u64::from)
    }

    fn monmap(&self) -> Monmap {
        let scenario = self.scenario;
        // Trust the strategy and an epoch of 1 only if the command prints the monmap. Otherwise they may be
        // defaults that the import filled in.
        let prints_monmap = MONMAP_COMMANDS.contains(&self.command);
        let is_epoch_known = prints_monmap || scenario.monmap_epoch != 1;
        // The import can have assumed the minimum release, unless it knew the releases of the monitors.
        let is_release_known = scenario.monitors.iter().any(|mon| mon.release.is_some());
        Monmap {
            epoch: is_epoch_known.then_some(scenario.monmap_epoch.into()),
            fsid: scenario.fsid.clone(),
            members: self.members.iter().map(|id| self.monmap_entry(*id)).collect(),
            is_classic: prints_monmap && scenario.strategy == Strategy::Classic,
            min_release: if is_release_known { scenario.min_release.map(|release| release.0) } else { None },
            ineligible_leaders: ineligible_leaders(scenario, self.command),
        }
    }

    fn quorum_observation(&self, monmap: &Monmap) -> Observation {
        let members: Vec<&MonSpec> =
            self.running_mons().filter(|mon| mon.state.is_none_or(|state| state.in_quorum())).collect();
        let quorum = Quorum {
            leader: if let ReportedLeader::Mon(id) = self.leader { Some(self.spec(*id).name.clone()) } else { None },
            size: Some(self.members.len()),
            epoch: members.first().and_then(|mon| self.election_epoch(mon)),
            monmap: Some(monmap.clone()),
            ..Quorum::default()
        };
        new_observation(Fact::Quorum(quorum), members.iter().map(|mon| mon.name.clone()).collect())
    }

    /// Returns the monitor's own status, if the import included it.
    fn answer(&self, mon: &MonSpec, cluster_monmap: &Monmap) -> Option<Answer> {
        let state = mon.state?;

        // Report only peers with no status output as reached. The scenario does not record whether two monitors that
        // both have status output can reach each other.
        let mut reached_mons = Vec::new();
        if *self.leader == ReportedLeader::OutOfQuorum && !self.down.is_empty() {
            reached_mons.extend(self.running_mons().filter(|peer| peer.state.is_none()).map(|peer| peer.name.clone()));
        }
        reached_mons.push(mon.name.clone());

        let monmap = self.own_monmap(mon, cluster_monmap);
        Some(Answer { state, epoch: self.election_epoch(mon), reached_mons, monmap })
    }

    fn own_monmap(&self, mon: &MonSpec, cluster_monmap: &Monmap) -> Monmap {
        let mut monmap = cluster_monmap.clone();
        monmap.epoch = mon.monmap_epoch.map(u64::from).or(monmap.epoch);
        monmap.fsid = mon.fsid.clone().or(monmap.fsid);
        if !mon.own_map.is_empty() {
            monmap.members = mon.own_map.iter().map(|id| self.monmap_entry(*id)).collect();
        }
        if let Some(address) = &mon.public_addr
            && let Some(own_entry) = monmap.members.iter_mut().find(|member| member.name == mon.name)
        {
            *own_entry = new_member(&mon.name, address, own_entry.has_known_rank);
        }
        monmap
    }
}

/// Returns the monitors that may not lead, or `None` if the imported command does not show them.
fn ineligible_leaders(scenario: &Scenario, command: &str) -> Option<Vec<String>> {
    let mut ineligible = Vec::new();
    if scenario.strategy != Strategy::Classic {
        let ids = scenario.disallowed.iter().chain(&scenario.tiebreaker).chain(&scenario.marked_down);
        ineligible.extend(ids.map(|id| scenario.monitors[id.index()].name.clone()));
    }
    (MONMAP_COMMANDS.contains(&command) || !ineligible.is_empty()).then_some(ineligible)
}
