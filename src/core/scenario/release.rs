//! Names the Ceph release that a scenario simulates.

use super::{Edition, Scenario};
use crate::mon::Release;
use crate::text::Phrase;

/// Returns a caveat if some versions of `release` have bugs in the `connectivity` strategy, which are not simulated.
pub(crate) fn connectivity_caveat(release: Release) -> Option<Phrase> {
    (release < Release::TENTACLE).then_some(Phrase::CaveatConnectivity)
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
