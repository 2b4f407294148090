//! Anonymizes the scenarios of a case, with the placeholders that its anonymized report uses.

use monscope_core::scenario::{Origin, Scenario, placeholder_name};

use super::{Case, cluster_key};

impl Case {
    /// Whether `scenario` was derived from this case, with real or anonymized names and with any actions.
    pub fn includes(&self, scenario: &Scenario) -> bool {
        let key = cluster_key(scenario);
        self.named.keys.contains(&key) || self.anonymous.keys.contains(&key)
    }

    /// Like [`Scenario::without_names`], but the monitors of this case get the placeholders of its report. A scenario
    /// that the case includes is still included afterward.
    pub fn anonymize(&self, scenario: &Scenario) -> Scenario {
        let real_names = &self.named.private.real_names;
        let has_real_name = scenario.monitors.iter().any(|monitor| real_names.contains(&monitor.name));
        let mut anonymized =
            if has_real_name { with_placeholders(scenario, real_names) } else { scenario.without_names() };

        // The generated title of a simulation of logs has no names, and is part of its key.
        if scenario.origin == Origin::Written && self.includes(scenario) {
            anonymized.title.clone_from(&scenario.title);
        }
        anonymized
    }

    /// Returns the anonymized label of the simulation that has `label` in either variant.
    pub fn anonymous_label(&self, label: &str) -> Option<&str> {
        let mut pairs = self.named.simulations.iter().zip(&self.anonymous.simulations);
        let (_, anonymous) = pairs.find(|(named, anonymous)| named.label == label || anonymous.label == label)?;
        Some(&anonymous.label)
    }
}

/// Anonymizes `scenario`, numbering each monitor by its index in `real_names`. Other monitors get the next numbers.
pub(super) fn with_placeholders(scenario: &Scenario, real_names: &[String]) -> Scenario {
    let mut real_names = real_names.to_vec();
    for monitor in &scenario.monitors {
        add_real_name(&mut real_names, &monitor.name);
    }

    let mut anonymized = scenario.without_names();
    for (monitor, original) in anonymized.monitors.iter_mut().zip(&scenario.monitors) {
        monitor.name = placeholder_for(&original.name, &real_names);
    }
    anonymized
}

pub(super) fn add_real_name(real_names: &mut Vec<String>, name: &str) {
    // Skip numeric names: they are ranks, which logs use for unnamed monitors, and need no anonymizing.
    if !real_names.iter().any(|real_name| real_name == name) && name.parse::<u8>().is_err() {
        real_names.push(name.to_owned());
    }
}

pub(super) fn placeholder_for(name: &str, real_names: &[String]) -> String {
    match real_names.iter().position(|real_name| real_name == name) {
        Some(index) => placeholder_name(index, real_names),
        None => name.to_owned(),
    }
}
