//! Parses the axes of a sweep. An axis is a setting and the values to try for it, as in `mon_lease=2s,5s,10s`.

use crate::experiment::MAX_VARIANTS;
use crate::mon::release::options::OPTIONS;
use crate::mon::{Edition, ElectionRule};
use crate::scenario::syntax::{DocError, Number, Position, parse_time, shorten};
use crate::scenario::{Change, Scenario, read_change};
use crate::text::{LocalizedText, phrase};

/// The settings that a sweep can vary in addition to election rules and Ceph options.
const SCENARIO_SETTINGS: [&str; 5] = ["monitors", "strategy", "edition", "latency", "loss"];

/// Value separators, including the commas that Chinese input methods produce.
const VALUE_SEPARATORS: [char; 3] = [',', '，', '、'];

/// A setting that a sweep varies, and the values to try.
pub(super) struct Axis {
    name: String,
    /// Each value as the user wrote it, paired with the scenario change that applies it.
    pub(crate) values: Vec<(String, Change)>,
}

impl Axis {
    pub(crate) fn parse(text: &str, scenario: &Scenario) -> Result<Self, LocalizedText> {
        let (name, values) = text.split_once('=').ok_or_else(|| phrase::SweepVaryForm.with("text", shorten(text)))?;
        let name = name.trim();
        check_name(name)?;

        if values.trim().is_empty() {
            return Err(phrase::SweepNoValues.with("name", name));
        }
        let value_count = values.split(VALUE_SEPARATORS).count();
        if value_count > MAX_VARIANTS {
            return Err(phrase::SweepTooManyVariants
                .with("count", value_count as u64)
                .with("most", MAX_VARIANTS as u64));
        }

        let mut axis = Self { name: name.to_owned(), values: Vec::new() };
        for value in values.split(VALUE_SEPARATORS).map(str::trim) {
            let value_error = |reason: LocalizedText| {
                phrase::SweepBadValue.with("name", name).with("value", shorten(value)).with("reason", reason)
            };
            let change = parse_value(name, value, scenario).map_err(value_error)?;
            if axis.values.iter().any(|(_, earlier_change)| *earlier_change == change) {
                return Err(value_error(phrase::SweepValueTwice.into()));
            }
            axis.values.push((value.to_owned(), change));
        }
        Ok(axis)
    }

    /// Fails if the two settings cannot be varied together.
    pub(crate) fn check_compatible(&self, other: &Self) -> Result<(), LocalizedText> {
        if self.name == other.name {
            return Err(phrase::SweepSettingTwice.with("name", &self.name));
        }

        let changes = || self.values.iter().chain(&other.values).map(|(_, change)| change);
        let varies_strategy = changes().any(|change| matches!(change, Change::Strategy(_)));
        if varies_strategy && changes().any(|change| *change == Change::Edition(Edition::Luminous)) {
            return Err(phrase::SweepStrategyAndEdition.into());
        }
        Ok(())
    }
}

fn check_name(name: &str) -> Result<(), LocalizedText> {
    let option_names = OPTIONS.iter().map(|option| option.name);
    let known_names: Vec<&str> = SCENARIO_SETTINGS.into_iter().chain(ElectionRule::NAMES).chain(option_names).collect();
    if !known_names.contains(&name) {
        return Err(DocError::unknown(Position::NOWHERE, phrase::SweepSetting, name, &known_names).message.clone());
    }
    Ok(())
}

/// Parses one value of the setting `name`, in scenario syntax. A loss rate may also be a percentage.
fn parse_value(name: &str, value: &str, scenario: &Scenario) -> Result<Change, LocalizedText> {
    // The value becomes part of a scenario line, where `#` would start a comment and a space another argument.
    let has_stray_space = value.contains(char::is_whitespace) && parse_time(value).is_none();
    if value.is_empty() || value.contains('#') || has_stray_space {
        return Err(phrase::SweepValueForm.into());
    }

    let value = if name == "loss"
        && let Some(loss_ppm) = parse_percentage(value)
    {
        Number::millionths(loss_ppm).to_string()
    } else {
        value.to_owned()
    };
    let prefix = if SCENARIO_SETTINGS.contains(&name) {
        ""
    } else if ElectionRule::NAMES.contains(&name) {
        "rule "
    } else {
        "option "
    };
    read_change(&format!("{prefix}{name} {value}"), scenario).map_err(|error| error.message.clone())
}

/// Parses a percentage such as `0.5%` into parts per million.
fn parse_percentage(text: &str) -> Option<u64> {
    Number::parse(text.strip_suffix('%')?)?.scaled(10_000)
}

/// One value from each axis.
#[derive(Clone, Default)]
pub(super) struct Combination {
    /// Each setting and its value, as they were written.
    pub(crate) values: Vec<(String, String)>,
    pub(crate) changes: Vec<Change>,
}

/// Returns every combination of the axes' values.
pub(super) fn combinations(axes: &[Axis]) -> Vec<Combination> {
    let mut combinations = vec![Combination::default()];
    for axis in axes {
        let mut extended = Vec::new();
        for base in &combinations {
            for (text, change) in &axis.values {
                let mut combination = base.clone();
                combination.values.push((axis.name.clone(), text.clone()));
                combination.changes.push(change.clone());
                extended.push(combination);
            }
        }
        combinations = extended;
    }
    combinations
}
