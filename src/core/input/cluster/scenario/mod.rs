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
use crate::text::{Phrase, Said, Strings};

/// Maximum number of `mon_status` answers to use. Damaged input can name any number of monitors.
const MAX_ANSWERS: usize = 64;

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
    answers: Vec<(&'a Observation, &'a str, &'a Answer)>,
}

/// Builds a scenario for the observed cluster. Returns `None` if no listing describes the chosen monmap well enough to
/// simulate it.
pub(in crate::input) fn derive_scenario(
    observations: &[Observation],
    outputs: Vec<CommandOutput<'_>>,
) -> Option<Scenario> {
    let model = ObservedCluster::new(observations, outputs);
    let mut listing = model.best_listing()?.clone();
    model.fill_in_details(&mut listing);
    let listed_monmap = listing.monmap();
    let mut scenario = members::build(listing);
    scenario.import_remarks.extend(model.unused_monmaps_remark());
    start::apply(&model, &mut scenario);
    scenario.import_remarks.extend(model.unused_clusters_remark(&scenario));
    model.set_releases(&mut scenario);
    answers::apply(&model, &listed_monmap, &mut scenario);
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
        && a.members.iter().all(|member| b.members.iter().any(|it| is_same_member(member, it)))
}

fn monmap_in(observations: &[Observation]) -> Option<&Monmap> {
    observations.iter().find_map(Observation::monmap)
}

impl<'a> ObservedCluster<'a> {
    fn new(observations: &'a [Observation], mut outputs: Vec<CommandOutput<'a>>) -> Self {
        let monmap = choose_monmap(observations);
        outputs.retain(|(_, output)| {
            let monmaps = monmap_in(output).zip(monmap);
            monmaps.is_none_or(|(output_monmap, chosen_monmap)| {
                !known_to_differ(&output_monmap.fsid, &chosen_monmap.fsid)
                    && !is_stray_solo_monmap(output_monmap, observations)
            })
        });
        let mut answers: Vec<(&Observation, &str, &Answer)> = Vec::new();
        for observation in observations.iter().filter(|it| !is_unrelated(it, monmap)) {
            let (Fact::Answer(answer), [name]) = (&observation.fact, &observation.monitors[..]) else { continue };
            match answers.iter().position(|(_, known, _)| known == name) {
                Some(index) => answers[index] = (observation, name, answer),
                None if answers.len() < MAX_ANSWERS => answers.push((observation, name, answer)),
                None => {}
            }
        }
        Self { observations, monmap, outputs, answers }
    }

    fn answer(&self, name: &str) -> Option<&'a Answer> {
        self.answers.iter().find(|(_, known, _)| *known == name).map(|(.., answer)| *answer)
    }

    fn monmaps(&self) -> impl DoubleEndedIterator<Item = &'a Monmap> {
        self.outputs.iter().filter_map(|(_, observations)| monmap_in(observations))
    }

    /// The most detailed listing that agrees with the monmap.
    fn best_listing(&self) -> Option<&'a Listing> {
        let agrees = |listing: &Listing, chosen_monmap: &Monmap| {
            !known_to_differ(&listing.monmap_epoch, &chosen_monmap.epoch)
                && has_same_members(&listing.monmap(), chosen_monmap)
        };
        let listings = self.outputs.iter().map(|(listing, _)| *listing);
        listings
            .filter(|it| it.import_error.is_none() && self.monmap.is_none_or(|chosen_monmap| agrees(it, chosen_monmap)))
            .max_by_key(|listing| {
                let has_quorum = listing.quorum.is_some() && !listing.no_quorum;
                (
                    listing.addressless_command.is_none(),
                    listing.monmap_epoch,
                    !listing.is_summary,
                    has_quorum,
                    Reverse(listing.remarks.len()),
                )
            })
    }

    /// Fills in the listing's missing details, using the other outputs.
    fn fill_in_details(&self, listing: &mut Listing) {
        if listing.is_summary && self.observations.iter().any(|it| it.fact == Fact::StretchMode) {
            (listing.edition, listing.strategy, listing.is_stretch_mode) =
                (Edition::Modern, Strategy::Connectivity, true);
            let strategy_remark = Phrase::PrintedGuessed.with("command", listing.command);
            listing.remarks.retain(|remark| *remark != strategy_remark);
        }
        let Some(chosen_monmap) = self.monmap else { return };
        listing.fsid = chosen_monmap.fsid.clone().or_else(|| self.monmaps().find_map(|it| it.fsid.clone()));
        // Default to an epoch above that of every `mon_status`. Otherwise an outdated monmap would replace the
        // simulated cluster's.
        let fallback_epoch = self.answers.iter().filter_map(|(.., answer)| answer.monmap.epoch).max();
        let fallback_epoch = fallback_epoch.map(|epoch| epoch.min(limits::EPOCH_MAX - 1) + 1);
        listing.monmap_epoch = chosen_monmap.epoch.or(listing.monmap_epoch).or(fallback_epoch);
        if chosen_monmap.is_ranked {
            listing.mons.sort_by_key(|mon| chosen_monmap.members.iter().position(|it| it.name == mon.name));
            let guesses = [Phrase::GivenRanks, Phrase::PrintedRanksGuessed].map(Said::from);
            listing.remarks.retain(|remark| !guesses.contains(remark));
        }
        let listed_members = listing.monmap().members;
        for (mon, _) in listing.mons.iter_mut().zip(listed_members).filter(|(_, it)| it.address.is_none()) {
            let addresses = self.monmaps().filter_map(|it| Some((it.epoch, it.member(&mon.name)?.address.as_ref()?)));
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
                .any(|it| !has_same_members(it, chosen_monmap))
                .then(|| Strings::GivenOtherMembers.into());
        };
        let monmaps = self
            .observations
            .iter()
            .filter_map(Observation::monmap)
            .filter(|it| !known_to_differ(&it.fsid, &chosen_monmap.fsid));
        let epochs: BTreeSet<u64> = monmaps.filter_map(|it| it.epoch).filter(|it| *it <= epoch).collect();
        // An older epoch is still used if a `mon_status` has it, because that monitor starts with its own monmap.
        let is_used = |candidate: &u64| {
            *candidate == epoch || self.answers.iter().any(|(.., answer)| answer.monmap.epoch == Some(*candidate))
        };
        let remark = Phrase::PrintedNewest.with("count", epochs.len() as u64).with("epoch", epoch);
        (!epochs.iter().all(is_used)).then_some(remark)
    }

    /// Returns a warning if the input describes other clusters that the scenario ignores.
    fn unused_clusters_remark(&self, scenario: &Scenario) -> Option<Said> {
        let mut fsids: BTreeSet<&String> =
            self.observations.iter().filter_map(|it| it.monmap()?.fsid.as_ref()).collect();
        let count = fsids.len() as u64;
        for used in self.answers.iter().flat_map(|(.., answer)| &answer.monmap.fsid).chain(&scenario.fsid) {
            fsids.remove(used);
        }
        (count > 1 && !fsids.is_empty()).then(|| Phrase::GivenClusters.with("count", count))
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
        let required = scenario.min_release.unwrap_or_default();
        let releases_matter =
            releases.next().is_some_and(|first| first < required || releases.any(|other| other != first));
        if releases_matter && scenario.edition == Edition::Modern {
            scenario.monitors.iter_mut().for_each(|mon| mon.release = release_of(&mon.name));
        }
    }
}
