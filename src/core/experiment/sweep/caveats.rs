//! Warnings that affect the interpretation of a sweep, shared by the page and the CLI.

use super::{Sweep, Tally, Variant, lower_bounds};
use crate::text::{Arg, Said, Strings};

/// Warnings about the sweep's settings. They are known before it runs.
pub fn sweep_warnings(sweep: &Sweep) -> &[Said] {
    &sweep.warnings
}

/// Whether the scenario compares two runs in something that the sweep does not vary.
pub const fn omits_second_run(sweep: &Sweep) -> bool {
    sweep.omits_second_run
}

/// Warnings about the results so far. `tallies` has one entry for each variant.
pub fn result_warnings(sweep: &Sweep, tallies: &[Tally]) -> Vec<Said> {
    let total = |count: fn(&Tally) -> u32| tallies.iter().map(count).map(u64::from).sum::<u64>();
    let (runs, early) = (total(|tally| tally.runs), total(|tally| tally.early_faults));
    let mut warnings = Vec::new();
    if tallies.iter().any(|tally| lower_bounds(&tally.unwritable_ms).contains(&true)) {
        let cut_off = total(|tally| tally.unwritable_ms.cut_off());
        warnings.push(Strings::SweepCutOff.with("n", cut_off).with("runs", runs));
    }
    if early > 0 {
        warnings.push(Strings::SweepEarlyFault.with("n", early).with("runs", runs));
    }
    let names = sweep.variants.iter().take(1).flat_map(|variant| &variant.values).map(|(name, _)| name);
    for (axis, name) in names.enumerate() {
        let is_explained = sweep.warnings.iter().any(|it| it.value("option") == Some(&Arg::from(name)));
        if !is_explained && makes_no_difference(axis, &sweep.variants, tallies) {
            warnings.push(Strings::SweepNoDifference.with("option", name));
        }
    }
    warnings
}

/// Whether there are variants that differ only in this setting, and they have exactly the same results.
fn makes_no_difference(axis: usize, variants: &[Variant], tallies: &[Tally]) -> bool {
    let differs_only_here = |one: &Variant, other: &Variant| {
        one.values.iter().zip(&other.values).enumerate().all(|(index, (a, b))| (a != b) == (index == axis))
    };
    let rows = || variants.iter().zip(tallies);
    let pairs = rows().flat_map(|one| rows().map(move |other| (one, other)));
    let mut pairs = pairs.filter(|(one, other)| differs_only_here(one.0, other.0)).peekable();
    pairs.peek().is_some() && pairs.all(|(one, other)| one.1.runs > 0 && one.1 == other.1)
}
