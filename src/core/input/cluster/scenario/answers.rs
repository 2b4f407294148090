//! Sets each simulated monitor's initial state and monmap from its `mon_status` output.

use super::members::find_monitor;
use super::{ObservedCluster, is_same_member, known_to_differ};
use crate::input::observation::{Answer, Monmap};
use crate::mon::MonId;
use crate::scenario::format::read::check_name;
use crate::scenario::{Led, MonSpec, Origin, Scenario, Starts, addr_key, default_addr, limits};
use crate::text::{Phrase, Said};

/// Applies each `mon_status` answer to `scenario`. `monmap` is the scenario's monmap, without placeholder addresses.
pub(super) fn apply_mon_statuses(cluster: &ObservedCluster<'_>, monmap: &Monmap, scenario: &mut Scenario) {
    if cluster.mon_statuses.len() > 1 {
        add_remarks(cluster, scenario);
    }
    // Monitors outside the monmap are added in the order in which the scenario parser would add them.
    for index in 0.. {
        if index == scenario.monitors.len() {
            let non_member = cluster.mon_statuses.iter().find(|(_, name, _)| find_monitor(scenario, name).is_none());
            if non_member.and_then(|(_, name, answer)| find_or_add_monitor(scenario, name, &answer.monmap)).is_none() {
                return;
            }
        }
        if let Some(answer) = cluster.mon_status(&scenario.monitors[index].name) {
            apply_mon_status(scenario, index, answer, monmap);
        }
    }
}

fn apply_mon_status(scenario: &mut Scenario, index: usize, answer: &Answer, cluster_monmap: &Monmap) {
    let (own_monmap, mon) = (&answer.monmap, &scenario.monitors[index]);
    let epoch = own_monmap
        .epoch
        .filter(|epoch| *epoch <= limits::EPOCH_MAX)
        .map_or(scenario.monmap_epoch, |epoch| epoch as u32);
    let foreign_fsid = own_monmap.fsid.clone().filter(|_| known_to_differ(&own_monmap.fsid, &scenario.fsid));
    let has_same_members = own_monmap.members.len() == cluster_monmap.members.len()
        && own_monmap.members.iter().zip(&cluster_monmap.members).all(|(a, b)| is_same_member(a, b));
    let expected_addr = member_address(cluster_monmap, &mon.name).unwrap_or(&mon.addr);
    let new_addr = member_address(own_monmap, &mon.name).filter(|addr| *addr != expected_addr).cloned();
    let is_member = mon.seat;
    let has_solo_monmap = own_monmap.members.len() == 1 && scenario.seats() > 1;
    if is_member && (foreign_fsid.is_some() || has_solo_monmap || new_addr.is_some()) {
        start_out_of_quorum(scenario, MonId(index as u8));
    }
    let has_own_monmap = !is_member
        || !has_same_members && !own_monmap.members.is_empty()
        || epoch != scenario.monmap_epoch
        || foreign_fsid.is_some();
    if has_own_monmap {
        let members = own_monmap.members.iter().filter(|_| !has_same_members || !is_member);
        let members = members.filter_map(|member| find_or_add_monitor(scenario, &member.name, own_monmap)).collect();
        let mon = &mut scenario.monitors[index];
        (mon.own_map, mon.monmap_epoch, mon.fsid, mon.public_addr) = (members, Some(epoch), foreign_fsid, new_addr);
    }
    // Leave the state unset for an ordinary quorum member, because the scenario's quorum already implies it.
    scenario.monitors[index].state = Some(answer.state).filter(|state| has_own_monmap || !state.in_quorum());
}

/// Marks `mon` as initially running but out of quorum. It does not need to be stopped, because its conflicting monmap
/// prevents it from joining.
fn start_out_of_quorum(scenario: &mut Scenario, mon: MonId) {
    scenario.monitors[mon.index()].starts = Starts::Up;
    if let Origin::Ceph { down, led, .. } = &mut scenario.origin {
        if let Err(index) = down.binary_search(&mon) {
            down.insert(index, mon);
        }
        if *led == Led::Mon(mon) {
            *led = Led::Nobody;
        }
    }
}

fn member_address<'a>(monmap: &'a Monmap, name: &str) -> Option<&'a String> {
    monmap.member(name)?.address.as_ref()
}

/// Returns the id of `name`, adding the monitor if needed. `None` if the scenario is full or the name is invalid.
fn find_or_add_monitor(scenario: &mut Scenario, name: &str, monmap: &Monmap) -> Option<MonId> {
    let (existing_id, new_index) = (find_monitor(scenario, name), scenario.monitors.len());
    if existing_id.is_some() || new_index as u64 >= limits::MONS_MAX || check_name(name).is_err() {
        return existing_id;
    }
    let is_free = |addr: &String| scenario.monitors.iter().all(|mon| addr_key(&mon.addr) != addr_key(addr));
    let addr =
        member_address(monmap, name).cloned().into_iter().chain((new_index..).map(default_addr)).find(is_free)?;
    scenario.monitors.push(MonSpec { name: name.to_owned(), addr, seat: false, ..MonSpec::nth(new_index) });
    Some(MonId(new_index as u8))
}

/// Adds import remarks that list the `mon_status` answers, and how each differs from the cluster's monmap.
fn add_remarks(cluster: &ObservedCluster<'_>, scenario: &mut Scenario) {
    let states: Vec<_> =
        cluster.mon_statuses.iter().map(|(_, name, answer)| format!("mon.{name} {}", answer.state.name())).collect();
    let summary = Phrase::GivenAnswers.with("count", states.len() as u64).with("states", states.join(", "));
    scenario.import_remarks.extend([summary].into_iter().chain(partition_remark(cluster)));
    for (_, name, answer) in &cluster.mon_statuses {
        let epoch = answer.monmap.epoch.unwrap_or_default();
        let phrase = if known_to_differ(&answer.monmap.fsid, &scenario.fsid) {
            Phrase::GivenOtherCluster
        } else if find_monitor(scenario, name).is_none() {
            Phrase::GivenNoSeat
        } else if epoch != u64::from(scenario.monmap_epoch) {
            Phrase::GivenOtherMap
        } else {
            continue;
        };
        scenario.import_remarks.push(phrase.with("name", *name).with("epoch", epoch));
    }
}

/// Returns a remark if the probing monitors form two disjoint groups.
fn partition_remark(cluster: &ObservedCluster<'_>) -> Option<Said> {
    let mut groups = cluster.mon_statuses.iter().filter_map(|(_, name, Answer { reached_mons, .. })| {
        (reached_mons.len() > 1 && reached_mons.iter().any(|peer| peer == name)).then_some(reached_mons)
    });
    let first_group = groups.next()?;
    let second_group = groups.find(|group| group.iter().all(|mon| !first_group.contains(mon)))?;
    let format_names = |names: &[String]| format!("mon.{}", names.join(", mon."));
    Some(Phrase::GivenHalves.with("some", format_names(first_group)).with("others", format_names(second_group)))
}
