//! Sets each simulated monitor's initial state and monmap from its `mon_status` output.

use super::members::find_monitor;
use super::{MonStatus, ObservedCluster, is_same_member, member_address};
use crate::mon::MonId;
use crate::scenario::format::read::check_name;
use crate::scenario::{Origin, ReportedLeader, Scenario, addr_key, limits};
use crate::sim::{MonSpec, Starts, default_addr};
use crate::status_import::cluster::known_to_differ;
use crate::status_import::observation::{Answer, Monmap};
use crate::text::{LocalizedText, phrase};

/// Applies each `mon_status` answer to `scenario`. `monmap` is the scenario's monmap, without placeholder addresses.
pub(super) fn apply_mon_statuses(cluster: &ObservedCluster<'_>, monmap: &Monmap, scenario: &mut Scenario) {
    if cluster.mon_statuses.len() > 1 {
        add_remarks(cluster, scenario);
    }

    // The list of monitors grows during the loop, because an answer's monmap can have further members. Monitors outside
    // the monmap are added in the order in which the scenario parser would add them.
    for index in 0.. {
        if index == scenario.monitors.len() && add_next_missing_monitor(cluster, scenario).is_none() {
            return;
        }
        if let Some(answer) = cluster.mon_status(&scenario.monitors[index].name) {
            apply_mon_status(scenario, index, answer, monmap);
        }
    }
}

/// Adds the first monitor that has answered but is not in the scenario. `None` if there is none, or it cannot be added.
fn add_next_missing_monitor(cluster: &ObservedCluster<'_>, scenario: &mut Scenario) -> Option<MonId> {
    let missing = cluster.mon_statuses.iter().find(|status| find_monitor(scenario, status.name).is_none())?;
    find_or_add_monitor(scenario, missing.name, &missing.answer.monmap)
}

/// Sets the initial state of the monitor at `index`, and gives it a monmap of its own if that differs from the
/// cluster's in members, epoch or fsid.
fn apply_mon_status(scenario: &mut Scenario, index: usize, answer: &Answer, cluster_monmap: &Monmap) {
    let own_monmap = &answer.monmap;
    let mon = &scenario.monitors[index];
    let is_member = mon.is_member;
    let expected_addr = member_address(cluster_monmap, &mon.name).unwrap_or(&mon.addr);
    let new_addr = member_address(own_monmap, &mon.name).filter(|addr| *addr != expected_addr).cloned();
    let has_foreign_fsid = known_to_differ(&own_monmap.fsid, &scenario.fsid);
    let has_solo_monmap = own_monmap.members.len() == 1 && scenario.monmap_size() > 1;
    if is_member && (has_foreign_fsid || has_solo_monmap || new_addr.is_some()) {
        start_out_of_quorum(scenario, MonId(index as u8));
    }

    let epoch = match own_monmap.epoch {
        Some(epoch) if epoch <= limits::EPOCH_MAX => epoch as u32,
        _ => scenario.monmap_epoch,
    };
    let has_other_members = !own_monmap.members.is_empty() && !has_same_ranks(own_monmap, cluster_monmap);
    let needs_own_members = !is_member || has_other_members;
    let has_own_monmap = needs_own_members || epoch != scenario.monmap_epoch || has_foreign_fsid;
    if has_own_monmap {
        let members = if needs_own_members { find_or_add_members(scenario, own_monmap) } else { Vec::new() };
        let mon = &mut scenario.monitors[index];
        mon.own_map = members;
        mon.monmap_epoch = Some(epoch);
        mon.fsid = if has_foreign_fsid { own_monmap.fsid.clone() } else { None };
        mon.public_addr = new_addr;
    }

    // Leave the state unset for an ordinary quorum member, because the scenario's quorum already implies it.
    let is_ordinary_member = !has_own_monmap && answer.state.in_quorum();
    scenario.monitors[index].state = if is_ordinary_member { None } else { Some(answer.state) };
}

/// Whether the monmaps have the same members in the same order.
fn has_same_ranks(a: &Monmap, b: &Monmap) -> bool {
    a.members.len() == b.members.len() && a.members.iter().zip(&b.members).all(|(a, b)| is_same_member(a, b))
}

/// Marks `mon` as initially running but out of quorum. It does not need to be stopped, because its conflicting monmap
/// prevents it from joining.
fn start_out_of_quorum(scenario: &mut Scenario, mon: MonId) {
    scenario.monitors[mon.index()].starts = Starts::Up;
    if let Origin::Ceph { down, leader, .. } = &mut scenario.origin {
        if let Err(index) = down.binary_search(&mon) {
            down.insert(index, mon);
        }
        if *leader == ReportedLeader::Mon(mon) {
            *leader = ReportedLeader::OutOfQuorum;
        }
    }
}

fn find_or_add_members(scenario: &mut Scenario, monmap: &Monmap) -> Vec<MonId> {
    let mut ids = Vec::new();
    for member in &monmap.members {
        if let Some(id) = find_or_add_monitor(scenario, &member.name, monmap) {
            ids.push(id);
        }
    }
    ids
}

/// Returns the id of `name`, adding the monitor if needed. `None` if the scenario is full or the name is invalid.
fn find_or_add_monitor(scenario: &mut Scenario, name: &str, monmap: &Monmap) -> Option<MonId> {
    if let Some(id) = find_monitor(scenario, name) {
        return Some(id);
    }
    let new_index = scenario.monitors.len();
    if new_index as u64 >= limits::MONS_MAX || check_name(name).is_err() {
        return None;
    }

    let is_free = |addr: &String| scenario.monitors.iter().all(|mon| addr_key(&mon.addr) != addr_key(addr));
    let addr = match member_address(monmap, name) {
        Some(addr) if is_free(addr) => addr.clone(),
        _ => (new_index..).map(default_addr).find(is_free)?,
    };
    scenario.monitors.push(MonSpec { name: name.to_owned(), addr, is_member: false, ..MonSpec::nth(new_index) });
    Some(MonId(new_index as u8))
}

/// Adds import remarks that list the `mon_status` answers, and how each differs from the cluster's monmap.
fn add_remarks(cluster: &ObservedCluster<'_>, scenario: &mut Scenario) {
    let states: Vec<_> = cluster
        .mon_statuses
        .iter()
        .map(|status| format!("mon.{} {}", status.name, status.answer.state.name()))
        .collect();
    let summary = phrase::GivenAnswers.with("count", states.len() as u64).with("states", states.join(", "));
    scenario.import_remarks.push(summary);
    scenario.import_remarks.extend(partition_remark(cluster));

    for MonStatus { name, answer, .. } in &cluster.mon_statuses {
        let epoch = answer.monmap.epoch.unwrap_or_default();
        let phrase = if known_to_differ(&answer.monmap.fsid, &scenario.fsid) {
            phrase::GivenOtherCluster
        } else if find_monitor(scenario, name).is_none() {
            phrase::GivenNoSeat
        } else if epoch != u64::from(scenario.monmap_epoch) {
            phrase::GivenOtherMap
        } else {
            continue;
        };
        scenario.import_remarks.push(phrase.with("name", *name).with("epoch", epoch));
    }
}

/// Returns a remark if the probing monitors form two disjoint groups.
fn partition_remark(cluster: &ObservedCluster<'_>) -> Option<LocalizedText> {
    let is_in_group = |status: &&MonStatus<'_>| {
        let reached_mons = &status.answer.reached_mons;
        reached_mons.len() > 1 && reached_mons.iter().any(|peer| peer == status.name)
    };
    let mut groups = cluster.mon_statuses.iter().filter(is_in_group).map(|status| &status.answer.reached_mons);
    let first_group = groups.next()?;
    let second_group = groups.find(|group| group.iter().all(|mon| !first_group.contains(mon)))?;

    let format_names = |names: &[String]| format!("mon.{}", names.join(", mon."));
    Some(phrase::GivenHalves.with("some", format_names(first_group)).with("others", format_names(second_group)))
}
