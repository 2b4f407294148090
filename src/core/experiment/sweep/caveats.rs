//! Warnings that affect the interpretation of a sweep, shared by the page and the CLI.

use super::{Sweep, Tally, Variant, lower_bounds};
use crate::text::{Arg, Said, Strings};

/// Returns the warnings about the sweep's settings, which are available before the sweep runs.
pub fn sweep_warnings(sweep: &Sweep) -> &[Said] {
    &sweep.warnings
}

/// Whether the scenario's `compare` lines make a change that the sweep does not include.
pub const fn omits_second_run(sweep: &Sweep) -> bool {
    sweep.omits_second_run
}

/// Warnings about the results so far. `tallies` has one entry for each variant.
pub fn result_warnings(sweep: &Sweep, tallies: &[Tally]) -> Vec<Said> {
    let total = |count: fn(&Tally) -> u32| tallies.iter().map(count).map(u64::from).sum::<u64>();
    let (runs, early_faults) = (total(|tally| tally.runs), total(|tally| tally.early_faults));
    let mut warnings = Vec::new();
    if tallies.iter().any(|tally| lower_bounds(&tally.unwritable_ms).contains(&true)) {
        let cut_off_count = total(|tally| tally.unwritable_ms.cut_off_count());
        warnings.push(Strings::SweepCutOff.with("n", cut_off_count).with("runs", runs));
    }
    if early_faults > 0 {
        warnings.push(Strings::SweepEarlyFault.with("n", early_faults).with("runs", runs));
    }
    let names = sweep.variants.iter().take(1).flat_map(|variant| &variant.values).map(|(name, _)| name);
    for (axis_index, name) in names.enumerate() {
        let has_warning = sweep.warnings.iter().any(|warning| warning.value("option") == Some(&Arg::from(name)));
        if !has_warning && axis_has_no_effect(axis_index, &sweep.variants, tallies) {
            warnings.push(Strings::SweepNoDifference.with("option", name));
        }
    }
    warnings
}

/// Whether the setting at `axis_index` has no effect: some variants differ only in it, and all such pairs have
/// identical results.
fn axis_has_no_effect(axis_index: usize, variants: &[Variant], tallies: &[Tally]) -> bool {
    let differs_only_on_axis = |left: &Variant, right: &Variant| {
        left.values.iter().zip(&right.values).enumerate().all(|(index, (a, b))| (a != b) == (index == axis_index))
    };
    let rows = || variants.iter().zip(tallies);
    let pairs = rows().flat_map(|left| rows().map(move |right| (left, right)));
    let mut pairs = pairs.filter(|(left, right)| differs_only_on_axis(left.0, right.0)).peekable();
    pairs.peek().is_some() && pairs.all(|(left, right)| left.1.runs > 0 && left.1 == right.1)
}
