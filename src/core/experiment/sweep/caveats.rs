//! Warnings that affect the interpretation of a sweep, shared by the page and the CLI.

use super::{Sweep, Tally, Variant};
use crate::mon::{ElectionRule, RulesOff};
use crate::scenario;
use crate::text::{Arg, LocalizedText, phrase};

impl Sweep {
    /// Returns the warnings about the sweep's settings, which are available before the sweep runs.
    pub fn warnings(&self) -> &[LocalizedText] {
        &self.warnings
    }

    /// Names the simulated release or, if the variants differ in it, each one in order.
    pub fn release_note(&self) -> LocalizedText {
        let mut names = Vec::new();
        for name in self.variants.iter().map(|variant| variant.scenario.release_name()) {
            if !names.contains(&name) {
                names.push(name);
            }
        }

        // A rule that the sweep varies is in the variants' labels.
        let is_always_off =
            |rule: &ElectionRule| self.variants.iter().all(|variant| variant.scenario.rules_off.contains(*rule));
        let rules_off: RulesOff = ElectionRule::ALL.into_iter().filter(is_always_off).collect();
        scenario::release_note(&names.join(" / "), rules_off)
    }

    /// Whether the scenario's `compare` lines make a change that the sweep does not include.
    pub const fn omits_compared_changes(&self) -> bool {
        self.omits_compared_changes
    }

    /// Warnings about the results so far. `tallies` has one entry for each variant.
    pub fn result_warnings(&self, tallies: &[Tally]) -> Vec<LocalizedText> {
        let sum_over_tallies = |get_count: fn(&Tally) -> u32| tallies.iter().map(get_count).map(u64::from).sum::<u64>();
        let run_count = sum_over_tallies(|tally| tally.runs);

        let mut warnings = Vec::new();
        if tallies.iter().any(|tally| tally.unwritable_ms.lower_bound_flags().contains(&true)) {
            let cut_off_count = sum_over_tallies(|tally| tally.unwritable_ms.cut_off_count());
            warnings.push(phrase::SweepCutOff.with("n", cut_off_count).with("runs", run_count));
        }

        let early_fault_count = sum_over_tallies(|tally| tally.early_faults);
        if early_fault_count > 0 {
            warnings.push(phrase::SweepEarlyFault.with("n", early_fault_count).with("runs", run_count));
        }

        let split_count = sum_over_tallies(|tally| tally.several_leaders);
        if split_count > 0 {
            warnings.push(phrase::SweepSeveralLeaders.with("n", split_count).with("runs", run_count));
        }

        // Point out each setting that made no difference, unless it already has a warning of its own.
        let Some(first_variant) = self.variants.first() else { return warnings };
        for (axis_index, (name, _)) in first_variant.values.iter().enumerate() {
            let has_warning = self.warnings.iter().any(|warning| warning.value("option") == Some(&Arg::from(name)));
            if !has_warning && axis_has_no_effect(axis_index, &self.variants, tallies) {
                warnings.push(phrase::SweepNoDifference.with("option", name));
            }
        }
        warnings
    }
}

/// Whether the setting at `axis_index` has no effect: some variants differ only in it, and all such pairs have
/// identical results.
fn axis_has_no_effect(axis_index: usize, variants: &[Variant], tallies: &[Tally]) -> bool {
    let differs_only_on_axis = |left: &Variant, right: &Variant| {
        let mut value_pairs = left.values.iter().zip(&right.values).enumerate();
        value_pairs.all(|(index, (a, b))| if index == axis_index { a != b } else { a == b })
    };

    let mut has_pair = false;
    for (left, left_tally) in variants.iter().zip(tallies) {
        for (right, right_tally) in variants.iter().zip(tallies) {
            if differs_only_on_axis(left, right) {
                if left_tally.runs == 0 || left_tally != right_tally {
                    return false;
                }
                has_pair = true;
            }
        }
    }
    has_pair
}
