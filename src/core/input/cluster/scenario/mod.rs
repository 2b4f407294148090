//! Builds a scenario that simulates a real cluster. The monmap and quorum come from the observations. Missing details
//! come from the monitor lists (`Listing`) parsed from command output.

mod answers;
mod members;
mod start;

use std::cmp::Reverse;
use std::collections::BTreeSet;

use super::{choose_monmap, is_stray_solo_monmap, is_unrelated};
use crate::input::observation::{Answer, Fact, Member, Monmap, Observation};
use crate::input::status::Listing;
use crate::mon::Release;
use crate::scenario::{Edition, Scenario, Strategy, limits};
use crate::text::{Phrase, Said};

/// Maximum number of `mon_status` answers to use. Damaged input can name any number of monitors.
const MAX_MON_STATUSES: usize = 64;

/// The monitors that one command listed, with the observations from the same output.
type CommandOutput<'a> = (&'a Listing, &'a [Observation]);

/// The parsed input about the one real cluster that will be simulated.
struct ObservedCluster<'a> {
    observations: &'a [Observation],
    /// The chosen monmap, or `None` if the input has only lists of processes or hosts.
    monmap: Option<&'a Monmap>,
    /// The command outputs, excluding those from other clusters.
    outputs: Vec<CommandOutput<'a>>,
    /// The last `mon_status` of each monitor.
    mon_statuses: Vec<(&'a Observation, &'a str, &'a Answer)>,
}

/// Builds a scenario for the observed cluster. Returns `None` if no listing describes the chosen monmap well enough to
/// simulate it.
pub(in crate::input) fn derive_scenario(
    observations: &[Observation],
    outputs: Vec<CommandOutput<'_>>,
) -> Option<Scenario> {
    let cluster = ObservedCluster::new(observations, outputs);
    let mut listing = cluster.best_listing()?.clone();
    cluster.fill_in_details(&mut listing);
    let listed_monmap = listing.monmap();
    let mut scenario = members::scenario_from_listing(listing);
    scenario.import_remarks.extend(cluster.unused_monmaps_remark());
    start::apply_initial_state(&cluster, &mut scenario);
    scenario.import_remarks.extend(cluster.unused_clusters_remark(&scenario));
    cluster.set_releases(&mut scenario);
    answers::apply_mon_statuses(&cluster, &listed_monmap, &mut scenario);
    Some(scenario)
}

/// Whether both values are present and unequal.
fn known_to_differ<T: PartialEq>(a: &Option<T>, b: &Option<T>) -> bool {
    a.is_some() && b.is_some() && a != b
}

fn is_same_member(a: &Member, b: &Member) -> bool {
    a.name == b.name && !known_to_differ(&a.address, &b.address)
}

fn has_same_members(a: &Monmap, b: &Monmap) -> bool {
    a.members.len() == b.members.len()
        && a.members.iter().all(|member| b.members.iter().any(|other| is_same_member(member, other)))
}

fn first_monmap(observations: &[Observation]) -> Option<&Monmap> {
    observations.iter().find_map(Observation::monmap)
}

impl<'a> ObservedCluster<'a> {
    fn new(observations: &'a [Observation], mut outputs: Vec<CommandOutput<'a>>) -> Self {
        let monmap = choose_monmap(observations);
        outputs.retain(|(_, output)| {
            let monmap_pair = first_monmap(output).zip(monmap);
            monmap_pair.is_none_or(|(output_monmap, chosen_monmap)| {
                !known_to_differ(&output_monmap.fsid, &chosen_monmap.fsid)
                    && !is_stray_solo_monmap(output_monmap, observations)
            })
        });
        let mut mon_statuses: Vec<(&Observation, &str, &Answer)> = Vec::new();
        for observation in observations.iter().filter(|observation| !is_unrelated(observation, monmap)) {
            let (Fact::Answer(answer), [name]) = (&observation.fact, &observation.monitors[..]) else { continue };
            match mon_statuses.iter().position(|(_, known_name, _)| known_name == name) {
                Some(index) => mon_statuses[index] = (observation, name, answer),
                None if mon_statuses.len() < MAX_MON_STATUSES => mon_statuses.push((observation, name, answer)),
                None => {}
            }
        }
        Self { observations, monmap, outputs, mon_statuses }
    }

    fn mon_status(&self, name: &str) -> Option<&'a Answer> {
        self.mon_statuses.iter().find(|(_, known_name, _)| *known_name == name).map(|(.., answer)| *answer)
    }

    fn monmaps(&self) -> impl DoubleEndedIterator<Item = &'a Monmap> {
        self.outputs.iter().filter_map(|(_, observations)| first_monmap(observations))
    }

    /// The most detailed listing that agrees with the monmap.
    fn best_listing(&self) -> Option<&'a Listing> {
        let matches_monmap = |listing: &Listing, chosen_monmap: &Monmap| {
            !known_to_differ(&listing.monmap_epoch, &chosen_monmap.epoch)
                && has_same_members(&listing.monmap(), chosen_monmap)
        };
        let listings = self.outputs.iter().map(|(listing, _)| *listing);
        listings
            .filter(|listing| {
                listing.import_error.is_none()
                    && self.monmap.is_none_or(|chosen_monmap| matches_monmap(listing, chosen_monmap))
            })
            .max_by_key(|listing| {
                let has_quorum = listing.quorum.is_some() && !listing.has_no_quorum;
                (
                    listing.command_without_addrs.is_none(),
                    listing.monmap_epoch,
                    !listing.is_summary,
                    has_quorum,
                    Reverse(listing.remarks.len()),
                )
            })
    }

    /// Fills in the listing's missing details, using the other outputs.
    fn fill_in_details(&self, listing: &mut Listing) {
        if listing.is_summary && self.observations.iter().any(|observation| observation.fact == Fact::StretchMode) {
            (listing.edition, listing.strategy, listing.is_stretch_mode) =
                (Edition::Modern, Strategy::Connectivity, true);
            let strategy_remark = Phrase::PrintedGuessed.with("command", listing.command);
            listing.remarks.retain(|remark| *remark != strategy_remark);
        }
        let Some(chosen_monmap) = self.monmap else { return };
        listing.fsid = chosen_monmap.fsid.clone().or_else(|| self.monmaps().find_map(|monmap| monmap.fsid.clone()));
        // Default to an epoch above that of every `mon_status`. Otherwise an outdated monmap would replace the
        // simulated cluster's.
        let fallback_epoch = self.mon_statuses.iter().filter_map(|(.., answer)| answer.monmap.epoch).max();
        let fallback_epoch = fallback_epoch.map(|epoch| epoch.min(limits::EPOCH_MAX - 1) + 1);
        listing.monmap_epoch = chosen_monmap.epoch.or(listing.monmap_epoch).or(fallback_epoch);
        if chosen_monmap.is_in_rank_order {
            listing.mons.sort_by_key(|mon| chosen_monmap.members.iter().position(|member| member.name == mon.name));
            let guessed_rank_remarks = [Phrase::GivenRanks, Phrase::PrintedRanksGuessed].map(Said::from);
            listing.remarks.retain(|remark| !guessed_rank_remarks.contains(remark));
        }
        let listed_members = listing.monmap().members;
        for (mon, _) in listing.mons.iter_mut().zip(listed_members).filter(|(_, member)| member.address.is_none()) {
            let addresses =
                self.monmaps().filter_map(|monmap| Some((monmap.epoch, monmap.member(&mon.name)?.address.as_ref()?)));
            if let Some((_, address)) = addresses.max_by_key(|(epoch, _)| *epoch) {
                mon.addr.clone_from(address);
            }
        }
    }

    /// Returns a warning if the input contains monmaps of this cluster that the scenario ignores.
    fn unused_monmaps_remark(&self) -> Option<Said> {
        let chosen_monmap = self.monmap?;
        let Some(epoch) = chosen_monmap.epoch else {
            return self
                .monmaps()
                .any(|monmap| !has_same_members(monmap, chosen_monmap))
                .then(|| Phrase::GivenOtherMembers.into());
        };
        let monmaps = self
            .observations
            .iter()
            .filter_map(Observation::monmap)
            .filter(|monmap| !known_to_differ(&monmap.fsid, &chosen_monmap.fsid));
        let epochs: BTreeSet<u64> =
            monmaps.filter_map(|monmap| monmap.epoch).filter(|map_epoch| *map_epoch <= epoch).collect();
        // An older epoch is still used if a `mon_status` has it, because that monitor starts with its own monmap.
        let is_used = |candidate: &u64| {
            *candidate == epoch || self.mon_statuses.iter().any(|(.., answer)| answer.monmap.epoch == Some(*candidate))
        };
        let remark = Phrase::PrintedNewest.with("count", epochs.len() as u64).with("epoch", epoch);
        (!epochs.iter().all(is_used)).then_some(remark)
    }

    /// Returns a warning if the input describes other clusters that the scenario ignores.
    fn unused_clusters_remark(&self, scenario: &Scenario) -> Option<Said> {
        let mut fsids: BTreeSet<&String> =
            self.observations.iter().filter_map(|observation| observation.monmap()?.fsid.as_ref()).collect();
        let cluster_count = fsids.len() as u64;
        for used_fsid in self.mon_statuses.iter().flat_map(|(.., answer)| &answer.monmap.fsid).chain(&scenario.fsid) {
            fsids.remove(used_fsid);
        }
        (cluster_count > 1 && !fsids.is_empty()).then(|| Phrase::GivenClusters.with("count", cluster_count))
    }

    /// Sets each monitor's Ceph release, but only if the releases are mixed or older than the monmap's minimum.
    fn set_releases(&self, scenario: &mut Scenario) {
        let release_of = |name: &str| {
            self.observations.iter().rev().find_map(|observation| match observation.fact {
                Fact::Release(number) if observation.is_about(name) => Some(Release(number)),
                _ => None,
            })
        };
        let mut releases = scenario.monitors.iter().filter_map(|mon| release_of(&mon.name));
        let min_release = scenario.min_release.unwrap_or_default();
        let has_release_mismatch =
            releases.next().is_some_and(|first| first < min_release || releases.any(|other| other != first));
        if has_release_mismatch && scenario.edition == Edition::Modern {
            scenario.monitors.iter_mut().for_each(|mon| mon.release = release_of(&mon.name));
        }
    }
}
