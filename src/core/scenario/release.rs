//! Names the Ceph release that a scenario simulates.

use super::{Edition, Scenario};
use crate::mon::{Release, RulesOff};
use crate::text::{Phrase, Said};

/// Returns a caveat if some versions of `release` have bugs in the `connectivity` strategy, which are not simulated.
pub(crate) fn connectivity_caveat(release: Release) -> Option<Phrase> {
    (release < Release::TENTACLE).then_some(Phrase::CaveatConnectivity)
}

#[doc(hidden)]
impl RulesOff {
    /// Says that the simulated monitors are not Ceph's, if any rule is off.
    pub fn notice(self) -> Option<Said> {
        let phrase = if self.iter().nth(1).is_some() { Phrase::RulesOffNotice } else { Phrase::RuleOffNotice };
        (!self.is_empty()).then(|| phrase.with("rules", self.names()))
    }

    pub(crate) fn names(self) -> Said {
        let names: Vec<Said> = self.iter().map(|rule| Phrase::RuleName.with("rule", rule.name())).collect();
        Said::list(names.into_iter(), Phrase::ListAnd)
    }

    /// Says what an experiment simulates: `release` with these rules off.
    pub fn release_note(self, release: &str) -> Said {
        let note = Phrase::SimulatedRelease.with("release", release);
        self.notice().map_or_else(
            || note.clone(),
            |notice| Phrase::ReactionWithDetails.with("step", note.clone()).with("details", notice),
        )
    }
}

#[doc(hidden)]
impl Scenario {
    /// Returns the release that the monitors run, such as `Squid`, or `Reef + Squid` if they differ.
    pub fn release_name(&self) -> String {
        self.release_name_in(self.edition)
    }

    pub(crate) fn oldest_release(&self) -> Release {
        let default_release = self.effective_min_release();
        self.monitors.iter().map(|mon| mon.release.unwrap_or(default_release)).min().unwrap_or(default_release)
    }

    /// Returns what [`Self::release_name`] would be after a change to `edition`.
    pub fn release_name_in(&self, edition: Edition) -> String {
        if edition == Edition::Luminous || edition != self.edition {
            return edition.release().title();
        }
        let default_release = self.effective_min_release();
        let mut releases: Vec<_> = self.monitors.iter().map(|mon| mon.release.unwrap_or(default_release)).collect();
        releases.sort_by_cached_key(|release| u64::from(release.0));
        releases.dedup();
        let name = releases.iter().map(|release| release.title()).collect::<Vec<_>>().join(" + ");
        // These monitors report Luminous as their release, but do not run its election code.
        if releases == [Release::LUMINOUS] { name + " (modern)" } else { name }
    }
}
