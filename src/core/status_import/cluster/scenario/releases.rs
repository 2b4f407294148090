//! Chooses the Ceph release of each simulated monitor.

use std::collections::BTreeSet;

use super::ObservedCluster;
use crate::mon::{Edition, Release};
use crate::scenario::Scenario;
use crate::status_import::commands::versions::{ALL_MONS, UNKNOWN_PROGRAM};
use crate::status_import::observation::{Fact, Observation};
use crate::text::phrase;

impl ObservedCluster<'_> {
    /// Returns the oldest release that the input shows for any monitor.
    pub(super) fn oldest_release(&self) -> Option<Release> {
        let members = self.outputs.iter().flat_map(|(listing, _)| &listing.mons);
        let named_releases = members.filter_map(|mon| self.release_of(&mon.name));
        named_releases.chain(self.unnamed_releases()).min().or(self.logged_release)
    }

    pub(super) fn set_releases(&self, scenario: &mut Scenario) {
        if scenario.edition != Edition::Modern {
            return;
        }
        let min_release = scenario.min_release.unwrap_or_else(|| self.choose_min_release(scenario));
        scenario.min_release = Some(min_release);

        let unnamed_releases = self.unnamed_releases();
        let usual_release = unnamed_releases.first().copied().unwrap_or(min_release).max(min_release);
        let has_unknown_release = scenario.monitors.iter().any(|mon| self.release_of(&mon.name).is_none());
        if has_unknown_release && unnamed_releases.last().is_some_and(|newest| *newest > usual_release) {
            scenario.import_remarks.push(phrase::PrintedReleasesMixed.with("release", usual_release.title()));
        }

        // A monitor without a release of its own runs the minimum release.
        let newer_release = (usual_release > min_release).then_some(usual_release);
        let release_of = |name: &str| self.release_of(name).or(newer_release);
        if scenario.monitors.iter().any(|mon| release_of(&mon.name).is_some_and(|release| release != min_release)) {
            for mon in &mut scenario.monitors {
                mon.release = release_of(&mon.name);
            }
        }
    }

    /// Selects a release for a modern cluster whose monmap does not show one. The default of a scenario is Pacific,
    /// which is no longer supported, and reacts differently to clock jumps.
    fn choose_min_release(&self, scenario: &mut Scenario) -> Release {
        let in_other_monmaps =
            self.monmaps().filter_map(|monmap| Release::find(&monmap.min_release?.to_string())).max();
        if let Some(release) = self.oldest_release().or(in_other_monmaps) {
            return release;
        }

        let guesses = self.observations.iter().filter(|observation| observation.source.summary == UNKNOWN_PROGRAM);
        let release = guesses.filter_map(release_in).min().unwrap_or(Release::TENTACLE);
        scenario.import_remarks.push(phrase::PrintedReleaseAssumed.with("release", release.title()));
        release
    }

    fn release_of(&self, name: &str) -> Option<Release> {
        self.observations.iter().rev().filter(|observation| observation.monitors == [name]).find_map(release_in)
    }

    /// Returns the releases in the last output that shows them without names. Prefers output that covers all monitors.
    fn unnamed_releases(&self) -> BTreeSet<Release> {
        let sources = self.observations.iter().filter(|observation| {
            let is_about_monitors = observation.source.summary != UNKNOWN_PROGRAM;
            release_in(observation).is_some() && observation.monitors.is_empty() && is_about_monitors
        });
        let place = |observation: &Observation| {
            let source = &observation.source;
            (source.summary == ALL_MONS, source.file, source.line)
        };

        let last_place = sources.clone().map(place).max();
        sources.filter(|observation| Some(place(observation)) == last_place).filter_map(release_in).collect()
    }
}

const fn release_in(observation: &Observation) -> Option<Release> {
    if let Fact::Release(number) = observation.fact { Some(Release(number)) } else { None }
}
