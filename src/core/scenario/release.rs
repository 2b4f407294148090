//! Names the Ceph release that a scenario simulates, and the election rules that it turns off.

use super::Scenario;
use crate::mon::{Edition, Release, RulesOff};
use crate::text::{LocalizedText, Phrase, phrase};

/// Returns a caveat if some versions of `release` have bugs in the `connectivity` strategy, which are not simulated.
pub fn connectivity_caveat(release: Release) -> Option<Phrase> {
    (release < Release::TENTACLE).then_some(phrase::CaveatConnectivity)
}

/// Lists the names of the rules.
pub fn rule_names(rules: RulesOff) -> LocalizedText {
    let names: Vec<LocalizedText> = rules.iter().map(|rule| phrase::RuleName.with("rule", rule.name())).collect();
    LocalizedText::list(names.into_iter(), phrase::ListAnd)
}

/// Says that the simulated monitors are not Ceph's, if any rule is off.
pub fn rules_off_notice(rules_off: RulesOff) -> Option<LocalizedText> {
    let phrase = match rules_off.iter().count() {
        0 => return None,
        1 => phrase::RuleOffNotice,
        _ => phrase::RulesOffNotice,
    };
    Some(phrase.with("rules", rule_names(rules_off)))
}

/// Says what an experiment simulates: `release` with these rules off.
pub fn release_note(release: &str, rules_off: RulesOff) -> LocalizedText {
    let note = phrase::SimulatedRelease.with("release", release);
    match rules_off_notice(rules_off) {
        Some(notice) => phrase::ReactionWithDetails.with("step", note).with("details", notice),
        None => note,
    }
}

#[doc(hidden)]
impl Scenario {
    /// Says that the monitors are not Ceph's, if the scenario turns off any rule.
    pub fn rules_off_notice(&self) -> Option<LocalizedText> {
        rules_off_notice(self.rules_off)
    }

    /// Says which release the scenario simulates, and which rules are off.
    pub fn release_note(&self) -> LocalizedText {
        release_note(&self.release_name(), self.rules_off)
    }

    /// Returns the release that the monitors run, such as `Squid`, or `Reef + Squid` if they differ.
    pub fn release_name(&self) -> String {
        self.release_name_in(self.edition)
    }

    pub fn oldest_release(&self) -> Release {
        let default_release = self.effective_min_release();
        self.monitors.iter().map(|mon| mon.release.unwrap_or(default_release)).min().unwrap_or(default_release)
    }

    /// Returns what [`Self::release_name`] would be after a change to `edition`.
    pub fn release_name_in(&self, edition: Edition) -> String {
        // Only a scenario that is modern, and stays modern, can have releases other than that of its edition.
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
