//! The settings that the Sweep form offers, and example values for them.

use monscope_core::mon::ElectionRule;
use monscope_core::mon::rank::MONITORS_MAX;
use monscope_core::mon::release::options::{OPTIONS, OptionInfo, Unit};
use monscope_core::scenario::syntax::Number;
use monscope_core::scenario::{Change, Scenario};

pub(super) fn names() -> impl Iterator<Item = &'static str> {
    let is_numeric = |unit| matches!(unit, Unit::Seconds | Unit::Factor | Unit::Count | Unit::Margin);
    let options = OPTIONS.iter().filter(move |option| !option.idle && is_numeric(option.unit));
    let settings = ["monitors", "strategy", "edition", "latency", "loss"];
    settings.into_iter().chain(ElectionRule::NAMES).chain(options.map(|option| option.name))
}

pub(super) fn example_values(name: &str, scenario: &Scenario) -> String {
    match name {
        "monitors" => example_monitor_counts(scenario).join(","),
        "strategy" => "classic,connectivity".to_owned(),
        "edition" => "luminous,modern".to_owned(),
        "latency" => "1ms,100ms,1s".to_owned(),
        "loss" => "0%,1%,10%".to_owned(),
        _ if ElectionRule::NAMES.contains(&name) => "on,off".to_owned(),
        _ => match OPTIONS.iter().find(|option| option.name == name) {
            Some(option) => example_option_values(option, scenario),
            None => String::new(),
        },
    }
}

/// Returns the three smallest odd cluster sizes that include every monitor named in the script.
fn example_monitor_counts(scenario: &Scenario) -> Vec<String> {
    let counts = (3..=MONITORS_MAX).step_by(2).filter(|count| scenario.variant(&[Change::Monitors(*count)]).is_ok());
    counts.take(3).map(|count| count.to_string()).collect()
}

/// Returns the scenario's value of `option` multiplied by 0.5, 1 and 2, as a comma-separated list.
fn example_option_values(option: &OptionInfo, scenario: &Scenario) -> String {
    let value = option.get(&scenario.options);
    let mut values = vec![value.div_ceil(2), value, value.saturating_mul(2)];
    values.dedup();

    let format_value = |value: u64| match option.unit {
        Unit::Seconds => format!("{}s", Number::millionths(value)),
        Unit::Factor => Number::thousandths(value).to_string(),
        Unit::Margin => Number::millionths(value).to_string(),
        _ => value.to_string(),
    };
    values.into_iter().map(format_value).collect::<Vec<_>>().join(",")
}
