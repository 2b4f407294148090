//! Converts the monitors that a command listed into a scenario in which all are running.

use super::ObservedCluster;
use crate::mon::{Edition, MonId, Release};
use crate::scenario::{Origin, RankOrder, ReportedLeader, Scenario, limits, rank_order};
use crate::sim::{MonSpec, Session};
use crate::status_import::Listing;
use crate::status_import::observation::Monmap;
use crate::text::phrase;

pub(super) fn scenario_from_listing(mut listing: Listing) -> Scenario {
    listing.guess_edition();
    listing.assign_placeholders();
    if listing.fsid.as_ref().is_some_and(|fsid| fsid.len() > limits::NAME_MAX) {
        listing.fsid = None;
        listing.warn_unparsed("fsid");
    }

    let mut scenario = Scenario::of(0);
    scenario.origin = Origin::Ceph { command: listing.command, down: Vec::new(), leader: ReportedLeader::Unknown };
    scenario.edition = listing.edition;
    scenario.strategy = listing.strategy;
    scenario.network.session = Session::Messenger;
    scenario.monmap_epoch = listing.monmap_epoch.unwrap_or(1) as u32;
    scenario.fsid = listing.fsid;
    scenario.import_remarks = listing.remarks;

    for (index, member) in listing.mons.into_iter().enumerate() {
        if member.location.is_unusable() {
            scenario.import_remarks.push(phrase::PrintedNoSite.with("name", member.name.as_str()));
        }
        scenario.monitors.push(MonSpec {
            name: member.name,
            addr: member.addr,
            epoch: listing.election_epoch.map(|epoch| epoch as u32),
            location: member.location.site(),
            priority: u16::try_from(member.priority).unwrap_or(u16::MAX),
            weight: u16::try_from(member.weight).unwrap_or(u16::MAX),
            ..MonSpec::nth(index)
        });
    }

    // Use the usual rank order, unless it would change the listed ranks.
    scenario.rank_order = scenario.default_rank_order();
    if scenario.by_rank() != rank_order(&scenario.monitors, RankOrder::AsListed) {
        scenario.rank_order = RankOrder::AsListed;
    }

    scenario.tiebreaker = resolve_names(&mut scenario, &listing.tiebreaker).first().copied();
    scenario.disallowed = resolve_names(&mut scenario, &listing.disallowed_leaders);
    scenario.marked_down = resolve_names(&mut scenario, &listing.marked_down_mons);
    scenario.marked_down.sort();

    if listing.edition == Edition::Modern && listing.min_release > 0 {
        set_min_release(&mut scenario, listing.min_release);
    }
    if listing.is_stretch_mode && scenario.tiebreaker.is_none() {
        scenario.import_remarks.push(phrase::PrintedNoTiebreaker.into());
    }
    scenario
}

/// Replaces the remark that the addresses are placeholders if some are real, because a shared link then has them.
/// `monmap` is the scenario's monmap, without placeholder addresses.
pub(super) fn correct_address_remark(cluster: &ObservedCluster<'_>, monmap: &Monmap, scenario: &mut Scenario) {
    let answered_members = cluster.answers().flat_map(|answer| &answer.monmap.members);
    let has_real_address = monmap.members.iter().chain(answered_members).any(|member| member.address.is_some());
    let remark = scenario.import_remarks.iter_mut().find(|remark| remark.contains(phrase::PrintedNoAddresses));
    if has_real_address && let Some(remark) = remark {
        *remark = phrase::PrintedSomeAddresses.into();
    }
}

pub(super) fn find_monitor(scenario: &Scenario, name: &str) -> Option<MonId> {
    scenario.monitors.iter().position(|mon| mon.name == name).map(|index| MonId(index as u8))
}

/// Converts comma- or space-separated monitor names to ids. Adds an import warning for each unknown name.
pub(super) fn resolve_names(scenario: &mut Scenario, names: &str) -> Vec<MonId> {
    let mut ids = Vec::new();
    for name in names.split([',', ' ']).filter(|name| !name.is_empty()) {
        match find_monitor(scenario, name) {
            Some(id) => ids.push(id),
            None => scenario.import_remarks.push(phrase::PrintedStranger.with("name", name)),
        }
    }
    ids
}

/// Sets the monmap's minimum release. A release that monscope does not know yet is simulated as the newest known one.
fn set_min_release(scenario: &mut Scenario, release_number: u64) {
    scenario.min_release = Release::find(&release_number.to_string());
    let remark = match scenario.min_release {
        Some(release) if u64::from(release.0) == release_number => return,
        Some(release) => phrase::PrintedNewer.with("known", release.name()),
        None => phrase::PrintedNoRelease.into(),
    };
    scenario.import_remarks.push(remark.with("number", release_number));
}
