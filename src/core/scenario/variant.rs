//! Variants of a scenario: the same cluster and script with something changed.

use std::ops::Range;

use super::settings::{Setting, Settings};
use super::{By, Scenario, Scripted};
use crate::mon::release::options::OPTIONS;
use crate::mon::{Edition, ElectionRule, MonId, Release, Span, Strategy, Time};
use crate::sim::{Action, Session, Share};
use crate::text::{LocalizedText, phrase};

/// One difference between a scenario and its variant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    Edition(Edition),
    Strategy(Strategy),
    /// Sets the number of monitors, by adding or removing monitors at the end of the list.
    Monitors(usize),
    /// Sets a Ceph option. Holds the option's index in `OPTIONS`, and its new value in the stored unit, such as
    /// microseconds.
    Option(usize, u64),
    Latency(Span, Span),
    Loss(Share),
    /// Adds an action to the script.
    With(Time, Action),
    /// Removes an action from the script.
    Without(Time, Action),
    /// Ends the side-by-side comparison at this time, and removes later actions from the variant. A lesson uses this to
    /// continue with only the original scenario.
    Until(Time),
    /// Compares the scenario with this `monscope lab` recording of real monitors, instead of with a second simulation.
    Real(String),
    /// Turns an election rule off (`true`) or on (`false`).
    RuleOff(ElectionRule, bool),
}

impl Change {
    /// Returns the action that is added or removed, and its time.
    pub const fn action(&self) -> Option<(Time, &Action)> {
        match self {
            Self::With(at, action) | Self::Without(at, action) => Some((*at, action)),
            _ => None,
        }
    }

    /// Returns a change of the same kind that holds the current value in `scenario`, such as its own strategy. Returns
    /// `None` if this change does not affect a setting.
    pub fn counterpart(&self, scenario: &Scenario) -> Option<Self> {
        Some(match self {
            Self::Edition(_) => Self::Edition(scenario.edition),
            Self::Strategy(_) => Self::Strategy(scenario.strategy),
            Self::Monitors(_) => Self::Monitors(scenario.monmap_size()),
            Self::Option(index, _) => Self::Option(*index, OPTIONS[*index].get(&scenario.options)),
            Self::Latency(..) => {
                let (min_latency, max_latency) = scenario.network.latency;
                Self::Latency(min_latency, max_latency)
            }
            Self::Loss(_) => Self::Loss(scenario.network.loss),
            Self::RuleOff(rule, _) => Self::RuleOff(*rule, scenario.rules_off.contains(*rule)),
            Self::With(..) | Self::Without(..) | Self::Until(_) | Self::Real(_) => return None,
        })
    }
}

#[doc(hidden)]
impl Scenario {
    /// Returns a copy without notes, questions, expectations or `compare` lines. Actions that the user added
    /// interactively become ordinary scripted actions.
    pub fn plain(&self) -> Self {
        let mut scenario = Self { expects: Vec::new(), compare: Vec::new(), ..self.clone() };
        scenario.script.extend(self.correct_answer_actions().cloned());
        scenario.script.sort_by_cached_key(|scripted| scripted.at.as_micros());
        for scripted in &mut scenario.script {
            scripted.by = By::Author;
        }
        scenario.remove_story();
        scenario
    }

    /// Returns the time at which the comparison ends, if any.
    pub fn compare_until(&self) -> Option<Time> {
        self.compare.iter().find_map(|change| if let Change::Until(until) = change { Some(*until) } else { None })
    }

    /// Returns a copy with the prerequisites of `changes` enabled. A strategy change needs the modern edition, and a
    /// loss rate needs a session type that can lose packets.
    ///
    /// Build all variants from this copy, so that they differ only in the changes themselves.
    pub fn prepared_for(&self, changes: &[Change]) -> Result<Self, LocalizedText> {
        let mut baseline = self.clone();
        for change in changes {
            match change {
                Change::Strategy(_) if baseline.edition == Edition::Luminous => {
                    baseline.apply_change(&Change::Edition(Edition::Modern))?;
                    baseline.min_release = Some(self.release_for_strategies());
                }
                Change::Loss(loss_rate) if *loss_rate > Share::NONE && !baseline.network.session.supports_loss() => {
                    baseline.network.session = Session::Messenger;
                }
                _ => {}
            }
        }
        Ok(baseline)
    }

    /// Returns the release in which to compare strategies for a Luminous scenario. That is Tentacle, unless the script
    /// has an action whose effect changed after Pacific.
    pub fn release_for_strategies(&self) -> Release {
        let depends_on_release = |entry: &Scripted| matches!(entry.action, Action::Clock { .. } | Action::Remove(_));
        if self.timeline().iter().any(depends_on_release) { Release::PACIFIC } else { Release::TENTACLE }
    }

    /// Returns the [`plain`](Self::plain) scenario with these changes, applied in order.
    ///
    /// # Errors
    /// Fails if the script cannot be played with the changes, for example because it names a removed monitor.
    pub fn variant(&self, changes: &[Change]) -> Result<Self, LocalizedText> {
        let mut variant = self.plain();
        for change in changes {
            variant.apply_change(change)?;
        }
        variant.apply_default_strategy(self, changes);
        variant.check_rules()?;
        Ok(variant)
    }

    /// Like [`Self::variant`] for one change, but keeps the notes, expectations and hidden details.
    pub fn with_setting(&self, change: &Change) -> Result<Self, LocalizedText> {
        let mut variant = self.clone();
        variant.apply_change(change)?;
        variant.apply_default_strategy(self, std::slice::from_ref(change));
        variant.check_rules()?;
        Ok(variant)
    }

    /// Adapts an action that was written for the first `old_count` monitors, as a variant adapts its script.
    pub fn extend_action(&self, action: &mut Action, old_count: usize) {
        if let Action::Partition { groups, .. } = action {
            extend_partition(groups, old_count..self.monmap_size());
        }
    }

    /// Returns the variant that the `compare` lines describe. It includes the actions that the user added.
    ///
    /// # Errors
    /// Fails if an action of this scenario cannot be performed in the variant.
    pub fn second_run(&self) -> Result<Self, LocalizedText> {
        // Apply script changes first, because they refer to the original monitors.
        let (script_changes, setting_changes): (Vec<Change>, Vec<Change>) =
            self.compare.iter().cloned().partition(|change| change.counterpart(self).is_none());
        let mut second_run = self.variant(&script_changes)?;

        for change in &setting_changes {
            if let Change::Monitors(count) = change {
                second_run.restrict_partitions_to(*count);
            }
            second_run.apply_change(change)?;
        }
        second_run.apply_default_strategy(self, &setting_changes);
        second_run.check_rules()?;
        second_run.hide.clone_from(&self.hide);
        Ok(second_run)
    }

    /// Fails if a rule is off in an edition that cannot turn it off.
    pub(super) fn check_rules(&self) -> Result<(), LocalizedText> {
        if self.edition != Edition::Luminous
            && let Some(rule) = self.rules_off.iter().next()
        {
            return Err(phrase::RuleNeedsLuminous.with("rule", rule.name()));
        }
        Ok(())
    }

    /// Returns the strategy that this scenario has without a `strategy` line.
    fn default_strategy(&self) -> Strategy {
        if !self.is_new() || self.edition != Edition::Modern {
            return Strategy::default();
        }
        let configured_number = self.options.mon_election_default_strategy;
        Strategy::ALL.into_iter().find(|strategy| *strategy as u64 == configured_number).unwrap_or_default()
    }

    /// Sets the strategy from `mon_election_default_strategy`, unless one was chosen explicitly. This is needed after a
    /// change to the options, because otherwise only the parser applies that option.
    fn apply_default_strategy(&mut self, original: &Self, changes: &[Change]) {
        let has_explicit_strategy = original.strategy != original.default_strategy()
            || changes.iter().any(|change| matches!(change, Change::Strategy(_)));
        if !has_explicit_strategy {
            self.strategy = self.default_strategy();
        }
    }

    fn partitions_mut(&mut self) -> impl Iterator<Item = &mut Vec<Vec<MonId>>> {
        let repeated_actions = self.every.iter_mut().flat_map(|every| {
            std::iter::once(&mut every.action).chain(every.then.iter_mut().map(|then| &mut then.action))
        });
        let actions = self.script.iter_mut().map(|scripted| &mut scripted.action).chain(repeated_actions);
        actions.filter_map(|action| if let Action::Partition { groups, .. } = action { Some(groups) } else { None })
    }

    /// Restricts each partition to the first `count` monitors, provided that at least two groups remain.
    fn restrict_partitions_to(&mut self, count: usize) {
        let removed_indices = count..self.monmap_size();
        for groups in self.partitions_mut() {
            let mut remaining_groups = groups.clone();
            for group in &mut remaining_groups {
                group.retain(|mon| !removed_indices.contains(&mon.index()));
            }
            remaining_groups.retain(|group| !group.is_empty());

            if remaining_groups.len() > 1 {
                *groups = remaining_groups;
            }
        }
    }

    fn add_new_mons_to_partitions(&mut self, old_count: usize) {
        let added_indices = old_count..self.monmap_size();
        for groups in self.partitions_mut() {
            extend_partition(groups, added_indices.clone());
        }
    }

    /// Removes `Without` changes whose action is no longer in the script. Removes all `compare` lines if the variant
    /// that they describe is still invalid.
    pub fn drop_invalid_comparison(&mut self) {
        if self.compare.is_empty() {
            return;
        }

        let script = self.timeline();
        self.compare.retain(|change| match change {
            Change::Without(at, action) => script.iter().any(|entry| entry.at == *at && entry.action == *action),
            _ => true,
        });
        if self.second_run().is_err() {
            self.compare.clear();
        }
    }

    fn apply_change(&mut self, change: &Change) -> Result<(), LocalizedText> {
        match change {
            Change::Edition(Edition::Luminous) if self.strategy != Strategy::Classic => {
                return Err(phrase::VariantNeedsModern.into());
            }
            Change::Edition(edition) => self.apply_setting(Setting::Edition, edition.name())?,
            // Unlike the settings form, keep a release that predates strategies, so that only the strategy differs.
            Change::Strategy(strategy) if self.edition == Edition::Modern => self.strategy = *strategy,
            Change::Strategy(strategy) => self.apply_setting(Setting::Strategy, strategy.name())?,
            Change::Monitors(count) => {
                let old_count = self.monmap_size();
                self.check_referenced_monitors(*count)?;
                self.apply_setting(Setting::Monitors, &count.to_string())?;
                self.add_new_mons_to_partitions(old_count);
            }
            Change::Option(index, value) => OPTIONS[*index].set(&mut self.options, *value),
            Change::Latency(min_latency, max_latency) => self.network.latency = (*min_latency, *max_latency),
            Change::Loss(loss_rate) => self.network.loss = *loss_rate,
            Change::With(at, action) => {
                let index = self.script.partition_point(|scripted| scripted.at <= *at);
                self.script.insert(index, Scripted { at: *at, action: action.clone(), by: By::Author });
            }
            Change::Real(_) => {}
            Change::RuleOff(rule, is_off) => self.rules_off = self.rules_off.with(*rule, *is_off),
            Change::Until(end_time) => {
                self.expand_script();
                self.script.retain(|scripted| scripted.at <= *end_time);
            }
            Change::Without(at, action) => {
                self.expand_script();
                if let Some(index) = self.script.iter().position(|entry| entry.at == *at && entry.action == *action) {
                    self.script.remove(index);
                }
            }
        }
        Ok(())
    }

    /// Replaces the script with the [`timeline`](Self::timeline), so that any single action can be removed.
    fn expand_script(&mut self) {
        self.script = self.timeline();
        self.every = Vec::new();
    }

    fn apply_setting(&mut self, setting: Setting, text: &str) -> Result<(), LocalizedText> {
        let mut settings = Settings::of(self);
        settings.set(setting, text);
        let (updated_scenario, dropped_parts) = settings.apply(self).ok_or(phrase::VariantTooManyMonitors)?;

        if dropped_parts.tiebreaker && setting == Setting::Monitors {
            return Err(phrase::VariantNoTiebreaker.into());
        }
        if dropped_parts.rules || dropped_parts.tiebreaker || !dropped_parts.script.is_empty() {
            return Err(phrase::VariantNeedsModern.into());
        }

        // The settings turn the rules back on for a later release. A variant is refused instead.
        *self = Self { rules_off: self.rules_off, ..updated_scenario };
        Ok(())
    }

    /// Fails if an action names a monitor that a cluster of `count` monitors does not have.
    fn check_referenced_monitors(&self, count: usize) -> Result<(), LocalizedText> {
        let removed_indices = count..self.monmap_size();
        for Scripted { at, action, .. } in self.timeline() {
            if let Some(mon) = action.monitors().find(|mon| removed_indices.contains(&mon.index())) {
                return Err(phrase::VariantMissingMonitor
                    .with("action", self.action_line(at, &action))
                    .with("mon", &self.monitors[mon.index()].name)
                    .with("count", count as u64));
            }
        }
        Ok(())
    }

    pub fn has_real_run(&self) -> bool {
        self.compare.iter().any(|change| matches!(change, Change::Real(_)))
    }
}

/// Adds new monitors to the largest group of a network partition, because a monitor in no group could reach every side.
/// Skips a partition that omits one of the original monitors, or already has a new one.
fn extend_partition(groups: &mut [Vec<MonId>], added_indices: Range<usize>) {
    let indices = || groups.iter().flatten().map(|mon| mon.index());
    let covers_old_monitors = indices().filter(|index| *index < added_indices.start).count() == added_indices.start;
    let has_new_monitor = indices().any(|index| added_indices.contains(&index));
    if !covers_old_monitors || has_new_monitor {
        return;
    }

    if let Some(largest_group) = groups.iter_mut().max_by_key(|group| group.len()) {
        largest_group.extend(added_indices.map(|index| MonId(index as u8)));
    }
}
