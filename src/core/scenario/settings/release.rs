//! The choice of a Ceph release, which sets the edition, `min_mon_release` and each monitor's release together.

use super::{Group, Setting, Settings};
use crate::mon::{Edition, Release, Strategy};
use crate::scenario::{Scenario, connectivity_caveat};
use crate::text::Phrase;

/// The releases whose election code is modeled. Mimic to Octopus have neither Luminous's elector nor Pacific's pings.
const MODELED_RELEASES: [Release; 6] =
    [Release::LUMINOUS, Release::PACIFIC, Release::QUINCY, Release::REEF, Release::SQUID, Release::TENTACLE];

/// The release to use while the edition is modern.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct ReleaseChoice {
    /// The release for all monitors, or `None` to keep the scenario's own releases.
    selected: Option<Release>,
    /// The name of the scenario's own releases, such as `Reef + Squid`.
    own_name: String,
    /// The oldest of the scenario's own releases.
    own_oldest: Release,
    /// Whether the scenario's own releases are too old for a change of strategy. False if it already has a strategy
    /// other than classic, so that it keeps its releases.
    own_lacks_strategies: bool,
    /// The strategy that selecting an older release has reset. Selecting a newer release restores it.
    pub(super) suspended_strategy: Option<String>,
}

impl ReleaseChoice {
    pub(super) fn new(scenario: &Scenario) -> Self {
        Self {
            selected: None,
            own_name: scenario.release_name_in(Edition::Modern),
            own_oldest: scenario.oldest_release(),
            own_lacks_strategies: scenario.strategy == Strategy::Classic
                && scenario.min_release.is_some_and(|release| release < Release::PACIFIC),
            suspended_strategy: None,
        }
    }
}

impl Settings {
    /// Returns the names of the modeled releases, followed by the scenario's own if it is mixed or not among them.
    pub fn release_choices(&self) -> Vec<String> {
        let mut names = MODELED_RELEASES.map(Release::title).to_vec();
        if !names.contains(&self.release.own_name) {
            names.push(self.release.own_name.clone());
        }
        names
    }

    /// Returns the selected item of [`Self::release_choices`].
    pub fn release_name(&self) -> String {
        if self.text(Setting::Edition) == Edition::Luminous.name() {
            return Release::LUMINOUS.title();
        }
        self.replacement_release().map_or_else(|| self.release.own_name.clone(), Release::title)
    }

    /// Selects an item of [`Self::release_choices`].
    pub fn select_release(&mut self, name: &str) {
        let release = MODELED_RELEASES.into_iter().find(|release| release.title() == name);
        let is_luminous = release == Some(Release::LUMINOUS);
        let is_own = name == self.release.own_name;
        let wanted_strategy = match self.release.suspended_strategy.take() {
            Some(suspended_strategy) => suspended_strategy,
            None => self.text(Setting::Strategy).to_owned(),
        };

        self.release.selected = if is_luminous || is_own { None } else { release };
        let edition = if is_luminous { Edition::Luminous } else { Edition::Modern };
        self.set(Setting::Edition, edition.name());

        let lacks_strategies = is_luminous || (is_own && self.release.own_lacks_strategies);
        if lacks_strategies {
            self.set(Setting::Strategy, Strategy::Classic.name());
            if wanted_strategy != Strategy::Classic.name() {
                self.release.suspended_strategy = Some(wanted_strategy);
            }
        } else {
            self.set(Setting::Strategy, &wanted_strategy);
        }
    }

    /// Returns a caveat if real monitors of the selected release can differ from the simulation.
    pub fn release_caveat(&self) -> Option<Phrase> {
        if self.text(Setting::Strategy) != Strategy::Connectivity.name() {
            return None;
        }
        connectivity_caveat(self.replacement_release().unwrap_or(self.release.own_oldest))
    }

    /// Returns whether the selected release or strategy turns an election rule back on.
    pub fn restores_rules(&self) -> bool {
        Group::Rules.settings().into_iter().any(|rule| self.text(rule) != self.entered_text(rule))
    }

    /// Returns the release that replaces the scenario's own releases in the modern edition, if any.
    pub(super) fn replacement_release(&self) -> Option<Release> {
        if let Some(selected) = self.release.selected {
            return Some(selected);
        }

        // A strategy other than classic upgrades a release that lacks it. Read the edition as entered, because `text`
        // already reports the modern edition for such a strategy.
        let is_classic = self.text(Setting::Strategy) == Strategy::Classic.name();
        let is_luminous = self.entered_text(Setting::Edition) == Edition::Luminous.name();
        let needs_upgrade = !is_classic && (is_luminous || self.release.own_lacks_strategies);
        // Releases before Tentacle have bugs in the `connectivity` strategy, which are not simulated.
        needs_upgrade.then_some(Release::TENTACLE)
    }

    /// Returns the text that was set for `setting`. Unlike [`Self::text`], ignores overrides by other settings.
    fn entered_text(&self, setting: Setting) -> &str {
        &self.field_texts[setting.index()]
    }
}
