//! Builds a scenario that simulates a real cluster. The monmap and quorum come from the observations. Missing details
//! come from the monitor lists (`Listing`) parsed from command output.

mod answers;
mod members;
mod releases;
mod start;

use std::cmp::Reverse;
use std::collections::BTreeSet;

use super::{ClusterView, StatusClaims, choose_monmap, is_stray_solo_monmap, is_unrelated, known_to_differ};
use crate::mon::{Edition, Release, Strategy};
use crate::scenario::{Scenario, limits};
use crate::status_import::Listing;
use crate::status_import::observation::{Answer, Fact, Member, Monmap, Observation};
use crate::text::{LocalizedText, phrase};

/// Maximum number of `mon_status` answers to use. Damaged input can name any number of monitors.
const MAX_MON_STATUSES: usize = 64;

/// The monitors that one command listed, with the observations from the same output.
type CommandOutput<'a> = (&'a Listing, &'a [Observation]);

/// One monitor's answer to `mon_status`.
struct MonStatus<'a> {
    observation: &'a Observation,
    name: &'a str,
    answer: &'a Answer,
}

/// The parsed input about the one real cluster that will be simulated.
struct ObservedCluster<'a> {
    observations: &'a [Observation],
    /// The chosen monmap, or `None` if the input has only lists of processes or hosts.
    monmap: Option<&'a Monmap>,
    /// The command outputs, excluding those from other clusters.
    outputs: Vec<CommandOutput<'a>>,
    /// The last `mon_status` of each monitor.
    mon_statuses: Vec<MonStatus<'a>>,
    logged_release: Option<Release>,
}

/// Builds a scenario for the observed cluster. Returns `None` if no listing describes the chosen monmap well enough to
/// simulate it. `logged_leader` and `logged_release` are used if the outputs do not name them.
pub(crate) fn derive_scenario(
    observations: &[Observation],
    outputs: Vec<CommandOutput<'_>>,
    logged_leader: Option<&str>,
    logged_release: Option<Release>,
) -> Option<Scenario> {
    let cluster = ObservedCluster::new(observations, outputs, logged_release);
    let mut listing = cluster.best_listing()?.clone();
    if listing.is_summary {
        cluster.fill_in_strategy(logged_leader, &mut listing);
    }
    cluster.fill_in_details(&mut listing);
    let listed_monmap = listing.monmap();

    let mut scenario = members::scenario_from_listing(listing);
    scenario.import_remarks.extend(cluster.unused_monmaps_remark());
    start::apply_initial_state(&cluster, logged_leader, &mut scenario);
    scenario.import_remarks.extend(cluster.unused_clusters_remark(&scenario));
    cluster.set_releases(&mut scenario);
    answers::apply_mon_statuses(&cluster, &listed_monmap, &mut scenario);
    members::correct_address_remark(&cluster, &listed_monmap, &mut scenario);
    Some(scenario)
}

fn is_same_member(a: &Member, b: &Member) -> bool {
    a.name == b.name && !known_to_differ(&a.address, &b.address)
}

fn has_same_members(a: &Monmap, b: &Monmap) -> bool {
    a.members.len() == b.members.len()
        && a.members.iter().all(|member| b.members.iter().any(|other| is_same_member(member, other)))
}

fn member_address<'a>(monmap: &'a Monmap, name: &str) -> Option<&'a String> {
    monmap.member(name)?.address.as_ref()
}

fn first_monmap(observations: &[Observation]) -> Option<&Monmap> {
    observations.iter().find_map(Observation::monmap)
}

/// Returns the last `mon_status` of each monitor, except those of clusters that are unrelated to `monmap`.
fn last_mon_statuses<'a>(observations: &'a [Observation], monmap: Option<&Monmap>) -> Vec<MonStatus<'a>> {
    let mut statuses: Vec<MonStatus<'_>> = Vec::new();
    for observation in observations.iter().filter(|observation| !is_unrelated(*observation, monmap)) {
        let Fact::Answer(answer) = &observation.fact else { continue };
        let [name] = &observation.monitors[..] else { continue };

        let status = MonStatus { observation, name, answer };
        if let Some(earlier) = statuses.iter_mut().find(|earlier| earlier.name == name) {
            *earlier = status;
        } else if statuses.len() < MAX_MON_STATUSES {
            statuses.push(status);
        }
    }
    statuses
}

impl<'a> ObservedCluster<'a> {
    fn new(
        observations: &'a [Observation],
        mut outputs: Vec<CommandOutput<'a>>,
        logged_release: Option<Release>,
    ) -> Self {
        let monmap = choose_monmap(observations);
        if let Some(chosen_monmap) = monmap {
            let is_other_cluster = |monmap: &Monmap| {
                known_to_differ(&monmap.fsid, &chosen_monmap.fsid) || is_stray_solo_monmap(monmap, observations)
            };
            outputs.retain(|(_, output)| !first_monmap(output).is_some_and(is_other_cluster));
        }
        Self { observations, monmap, outputs, mon_statuses: last_mon_statuses(observations, monmap), logged_release }
    }

    fn mon_status(&self, name: &str) -> Option<&'a Answer> {
        self.mon_statuses.iter().find(|status| status.name == name).map(|status| status.answer)
    }

    fn answers(&self) -> impl Iterator<Item = &'a Answer> {
        self.mon_statuses.iter().map(|status| status.answer)
    }

    fn monmaps(&self) -> impl DoubleEndedIterator<Item = &'a Monmap> {
        self.outputs.iter().filter_map(|(_, observations)| first_monmap(observations))
    }

    /// The most detailed listing that agrees with the monmap.
    fn best_listing(&self) -> Option<&'a Listing> {
        let matches_monmap = |listing: &Listing| {
            let Some(chosen_monmap) = self.monmap else { return true };
            !known_to_differ(&listing.monmap_epoch, &chosen_monmap.epoch)
                && has_same_members(&listing.monmap(), chosen_monmap)
        };

        let listings = self.outputs.iter().map(|(listing, _)| *listing);
        listings.filter(|listing| listing.import_error.is_none() && matches_monmap(listing)).max_by_key(|listing| {
            let has_addresses = listing.command_without_addrs.is_none();
            let has_quorum = listing.quorum.is_some() && !listing.has_no_quorum;
            (has_addresses, listing.monmap_epoch, !listing.is_summary, has_quorum, Reverse(listing.remarks.len()))
        })
    }

    /// Sets the election strategy of a summary, which omits it, if other input shows it.
    fn fill_in_strategy(&self, logged_leader: Option<&str>, listing: &mut Listing) {
        let listings = self.outputs.iter().map(|(listing, _)| *listing);
        let dumps = listings.filter(|listing| !listing.is_summary && listing.edition == Edition::Modern);

        if self.observations.iter().any(|observation| observation.fact == Fact::StretchMode) {
            listing.strategy = Strategy::Connectivity;
            listing.is_stretch_mode = true;
        } else if let Some(dump) = dumps.max_by_key(|dump| dump.monmap_epoch) {
            // This monmap has other members or an older epoch, but the strategy rarely changes.
            listing.strategy = dump.strategy;
            listing.disallowed_leaders.clone_from(&dump.disallowed_leaders);
        } else if let Some(leader) = self.leader_without_lowest_rank(logged_leader) {
            listing.strategy = Strategy::Connectivity;
            listing.remarks.push(phrase::PrintedStrategyInferred.with("name", leader));
        } else {
            return;
        }

        listing.edition = Edition::Modern;
        let strategy_remark = phrase::PrintedGuessed.with("command", listing.command);
        listing.remarks.retain(|remark| *remark != strategy_remark);
    }

    /// Returns the leader of the newest quorum, if the `classic` strategy would have elected another member.
    fn leader_without_lowest_rank(&self, logged_leader: Option<&'a str>) -> Option<&'a str> {
        let claims = StatusClaims { observations: self.observations, monmap: self.monmap };
        let quorum = claims.fill_in_details(claims.newest()?);
        let leader = quorum.leader.or(logged_leader)?;
        (quorum.contains(leader) && quorum.members[0] != leader).then_some(leader)
    }

    /// Fills in the listing's missing details, using the other outputs.
    fn fill_in_details(&self, listing: &mut Listing) {
        if listing.is_summary && self.oldest_release().is_some_and(|release| release >= Release::NAUTILUS) {
            listing.edition = Edition::Modern;
        }

        let Some(chosen_monmap) = self.monmap else { return };
        listing.fsid = chosen_monmap.fsid.clone().or_else(|| self.monmaps().find_map(|monmap| monmap.fsid.clone()));
        listing.monmap_epoch = chosen_monmap.epoch.or(listing.monmap_epoch).or_else(|| self.default_monmap_epoch());

        if chosen_monmap.members.iter().any(|member| member.has_known_rank) {
            let position_of = |name: &str| chosen_monmap.members.iter().position(|member| member.name == name);
            listing.mons.sort_by_cached_key(|mon| position_of(&mon.name));
        }
        if chosen_monmap.is_in_rank_order() {
            let guessed_rank_remarks =
                [phrase::GivenRanks, phrase::GivenRanksGuessed, phrase::PrintedRanksGuessed].map(LocalizedText::from);
            listing.remarks.retain(|remark| !guessed_rank_remarks.contains(remark));
        }

        // `Listing::monmap` omits placeholder addresses, so it shows which addresses are missing.
        let listed_members = listing.monmap().members;
        for (mon, member) in listing.mons.iter_mut().zip(listed_members) {
            if member.address.is_none()
                && let Some(address) = self.newest_address(&mon.name)
            {
                mon.addr.clone_from(address);
            }
        }
    }

    /// Returns an epoch above that of every `mon_status`. Otherwise an outdated monmap would replace the simulated
    /// cluster's.
    fn default_monmap_epoch(&self) -> Option<u64> {
        let highest_epoch = self.answers().filter_map(|answer| answer.monmap.epoch).max()?;
        Some(highest_epoch.min(limits::EPOCH_MAX - 1) + 1)
    }

    /// Returns a monitor's address in the newest monmap that has one.
    fn newest_address(&self, name: &str) -> Option<&'a String> {
        let addresses = self.monmaps().filter_map(|monmap| Some((monmap.epoch, member_address(monmap, name)?)));
        addresses.max_by_key(|(epoch, _)| *epoch).map(|(_, address)| address)
    }

    /// Returns a warning if the input contains monmaps of this cluster that the scenario ignores.
    fn unused_monmaps_remark(&self) -> Option<LocalizedText> {
        let chosen_monmap = self.monmap?;
        let Some(epoch) = chosen_monmap.epoch else {
            let has_other_members = self.monmaps().any(|monmap| !has_same_members(monmap, chosen_monmap));
            return has_other_members.then(|| phrase::GivenOtherMembers.into());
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
            *candidate == epoch || self.answers().any(|answer| answer.monmap.epoch == Some(*candidate))
        };
        if epochs.iter().all(is_used) {
            return None;
        }
        Some(phrase::PrintedNewest.with("count", epochs.len() as u64).with("epoch", epoch))
    }

    /// Returns a warning if the input describes other clusters that the scenario ignores.
    fn unused_clusters_remark(&self, scenario: &Scenario) -> Option<LocalizedText> {
        let fsids: BTreeSet<&String> =
            self.observations.iter().filter_map(|observation| observation.monmap()?.fsid.as_ref()).collect();
        let is_used = |fsid: &String| {
            scenario.fsid.as_ref() == Some(fsid)
                || self.answers().any(|answer| answer.monmap.fsid.as_ref() == Some(fsid))
        };
        if fsids.len() <= 1 || fsids.iter().all(|fsid| is_used(fsid)) {
            return None;
        }
        Some(phrase::GivenClusters.with("count", fsids.len() as u64))
    }
}
