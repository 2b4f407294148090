//! Parses an axis: a setting and the values that a sweep or a figure tries for it, as in `mon_lease=2s,5s,10s`.

use crate::mon::ElectionRule;
use crate::mon::release::options::OPTIONS;
use crate::scenario::syntax::{DocError, Number, Position, parse_time, shorten};
use crate::scenario::{Change, Scenario, read_change};
use crate::text::{LocalizedText, phrase};

/// The settings that can be varied in addition to election rules and Ceph options.
const SCENARIO_SETTINGS: [&str; 5] = ["monitors", "strategy", "edition", "latency", "loss"];

/// Value separators, including the commas that Chinese input methods produce.
const VALUE_SEPARATORS: [char; 3] = [',', '，', '、'];

/// A setting to vary, and the values to try.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Axis {
    pub name: String,
    /// Each value as the user wrote it, paired with the scenario change that applies it.
    pub values: Vec<(String, Change)>,
}

impl Axis {
    /// Counts the values without parsing them. Check it first, because parsing compares every pair of values.
    pub fn count_values(text: &str) -> usize {
        text.split(VALUE_SEPARATORS).count()
    }

    pub fn parse(text: &str, scenario: &Scenario) -> Result<Self, LocalizedText> {
        let (name, values) = text.split_once('=').ok_or_else(|| phrase::SweepVaryForm.with("text", shorten(text)))?;
        let name = name.trim();
        check_name(name)?;

        if values.trim().is_empty() {
            return Err(phrase::SweepNoValues.with("name", name));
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
