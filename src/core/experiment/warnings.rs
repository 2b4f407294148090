//! Warns about settings in a sweep or comparison that may not have the effect that the user expects.

use crate::mon::release::options::OPTIONS;
use crate::mon::{Options, Strategy};
use crate::scenario::{Change, Scenario, connectivity_caveat};
use crate::sim::Action;
use crate::text::{LocalizedText, phrase};

/// Returns warnings about the `variants` produced by applying `changes` to `base`. A warning about one setting names it
/// in the `option` argument.
pub(super) fn check_changes(base: &Scenario, changes: &[Change], variants: &[&Scenario]) -> Vec<LocalizedText> {
    // Omit warnings that also arise with the changed options at their defaults: the user saw those when loading the
    // scenario.
    let mut baseline = base.clone();
    for change in changes {
        if let Change::Option(option_index, _) = change {
            let option = &OPTIONS[*option_index];
            option.set(&mut baseline.options, option.get(&Options::default()));
        }
    }
    let base_remarks = baseline.remarks();

    let remarks = variants.iter().flat_map(|variant| variant.remarks()).filter(|remark| !base_remarks.contains(remark));
    let overrides = variants.iter().flat_map(|variant| override_warnings(variant, changes));
    let scored_variants = variants.iter().filter(|variant| variant.strategy == Strategy::Connectivity);
    let caveats =
        scored_variants.filter_map(|variant| connectivity_caveat(variant.oldest_release()).map(LocalizedText::from));

    let mut warnings = Vec::new();
    for warning in remarks.chain(overrides).chain(caveats) {
        if !warnings.contains(&warning) {
            warnings.push(warning);
        }
    }
    warnings
}

/// Returns a warning for each changed setting that a scripted action later overrides for the whole cluster.
fn override_warnings(scenario: &Scenario, changes: &[Change]) -> Vec<LocalizedText> {
    let timeline = scenario.timeline();
    let mut warnings = Vec::new();
    for change in changes {
        for scripted in &timeline {
            if let Some(setting) = overridden_setting(change, &scripted.action) {
                let action = scenario.action_line(scripted.at, &scripted.action);
                warnings.push(phrase::ExperimentOverridden.with("option", setting).with("action", action));
                break;
            }
        }
    }
    warnings
}

/// Returns the name of the setting that `change` makes, if `action` overrides it.
fn overridden_setting(change: &Change, action: &Action) -> Option<&'static str> {
    match (change, action) {
        (Change::Latency(..), Action::Latency { link: None, .. }) => Some("latency"),
        (Change::Loss(_), Action::Loss { link: None, .. }) => Some("loss"),
        (Change::Strategy(_), Action::SetStrategy(_)) => Some("strategy"),
        _ => None,
    }
}
