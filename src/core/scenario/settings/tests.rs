//! Tests for parsing, validating and applying settings.

use super::{DroppedParts, Kind, Scenario, Setting, SettingError, Settings, Strategy};
use crate::arbitrary;
use crate::mon::{MonId, Span, Time};
use crate::scenario::gallery::GALLERY;
use proptest::prelude::{
    ProptestConfig, Strategy as PropStrategy, TestCaseError, any, prop_assert, prop_assert_eq, prop_oneof, proptest,
};
use proptest::sample::{Index, select};
use proptest::test_runner::RngSeed;

fn option_setting(name: &str) -> Setting {
    Setting::named(name).expect("a known setting")
}

fn parse_scenario(document: &str) -> Scenario {
    crate::scenario::parse(document).expect("a scenario")
}

fn apply_changes(scenario: &Scenario, changes: &[(Setting, &str)]) -> (Scenario, DroppedParts) {
    let mut settings = Settings::of(scenario);
    for (setting, text) in changes {
        settings.set(*setting, text);
    }
    let errors: Vec<_> = settings.invalid_settings().map(|setting| settings.error(setting)).collect();
    settings.apply(scenario).unwrap_or_else(|| panic!("{errors:?}"))
}

#[test]
fn applies_several_settings_together() {
    let original = parse_scenario("monitors 5\nseed 42\nat 12s kill 0");
    let (scenario, dropped_parts) = apply_changes(
        &original,
        &[
            (Setting::Monitors, "7"),
            (Setting::Strategy, "connectivity"),
            (option_setting("mon_lease"), "10 s"),
            (Setting::MinLatency, "20"),
            (Setting::MaxLatency, "60"),
            (Setting::Session, "messenger"),
            (Setting::Loss, "2 %"),
            (Setting::Seed, "7"),
        ],
    );
    assert_eq!(dropped_parts, DroppedParts::default());
    let expected = "monitors 7\nedition modern\nstrategy connectivity\nseed 7\nlatency 20ms..60ms\n\
        min_mon_release tentacle\nsession messenger\nloss 0.02\noption mon_lease 10s\nat 12s kill 0";
    assert_eq!(scenario, parse_scenario(expected));
}

#[test]
fn invalid_input_reports_allowed_values() {
    let mut settings = Settings::of(&Scenario::of(3));
    let mut validate = |setting: Setting, text: &str| {
        let original = settings.clone();
        settings.set(setting, text);
        let error = settings.error(setting);
        assert_eq!(settings.text(setting), text, "invalid input should be kept");
        assert_eq!(error.is_some(), settings.apply(&Scenario::of(3)).is_none());
        settings = original;
        error
    };
    let range_error =
        |min: &str, max: &str, decimals| Some(SettingError::InvalidNumber(min.to_owned(), max.to_owned(), decimals));
    let name_error = |name: &str| Some(SettingError::InvalidName(name.to_owned()));
    assert_eq!(validate(Setting::Monitors, "32"), range_error("1", "31", 0));
    assert_eq!(validate(Setting::Monitors, "0"), range_error("1", "31", 0));
    assert_eq!(validate(Setting::Monitors, "three"), range_error("1", "31", 0));
    assert_eq!(validate(Setting::Names, "a b/c"), name_error("b/c"));
    assert_eq!(validate(Setting::Names, " "), name_error(""));
    assert_eq!(validate(Setting::Names, "a, mon.b, a"), Some(SettingError::DuplicateName("a".into())));
    assert_eq!(validate(Setting::Seed, "-1"), range_error("0", "18446744073709551615", 0));
    assert_eq!(validate(Setting::MinLatency, "soon"), range_error("0", "3600000", 3));
    assert_eq!(validate(Setting::MaxLatency, "0.5"), Some(SettingError::LatencyOrder));
    assert_eq!(validate(Setting::Loss, "101"), range_error("0", "100", 4));
    assert_eq!(validate(Setting::Loss, "2"), Some(SettingError::LossUnsupported));
    assert_eq!(validate(Setting::Duplicate, "2"), Some(SettingError::DuplicatesUnsupported));
    assert_eq!(validate(option_setting("mon_lease"), "0"), range_error("0.01", "86400", 6));
    assert_eq!(validate(option_setting("paxos_min"), "1.5"), range_error("0", "1000000000", 0));
    assert_eq!(validate(option_setting("mon_initial_members"), "a x"), Some(SettingError::UnknownMonitor("x".into())));
    // An empty field uses the default, and units are accepted.
    assert_eq!(validate(option_setting("mon_lease"), ""), None);
    assert_eq!(validate(option_setting("mon_lease"), "500ms"), None);
    assert_eq!(validate(Setting::MaxLatency, "1 s"), None);
    assert_eq!(validate(option_setting("mon_initial_members"), "a, c"), None);
}

#[test]
fn names_and_count_stay_in_sync() {
    let mut settings = Settings::of(&parse_scenario("monitors stor08 stor09"));
    settings.set(Setting::Monitors, "4");
    assert_eq!(settings.text(Setting::Names), "stor08 stor09 stor10 stor11");
    settings.set(Setting::Names, "stor08, db");
    assert_eq!(settings.text(Setting::Monitors), "2");
    // Intermediate input, such as "1" while typing "12", must not discard names.
    settings.set(Setting::Monitors, "1");
    settings.set(Setting::Monitors, "x");
    settings.set(Setting::Monitors, "2");
    assert_eq!(settings.text(Setting::Names), "stor08 db");
    let mut settings = Settings::of(&parse_scenario("monitors 3\nat 5s boot d"));
    settings.set(Setting::Monitors, "4");
    assert_eq!(settings.text(Setting::Names), "a b c e", "the name d should be reserved for the scripted boot");
}

#[test]
fn monitor_keeps_state_when_membership_changes() {
    let original = parse_scenario(
        "monitors 5\nmon c epoch 9\nat 1s kill 2\nat 2s partition 0 1 | 2 3 4\nat 3s kill 3 4\nat 4s quorum exit 4\n\
         at 5s boot f\nevery 10s from 10s to 30s kill 4 then restart 2 after 5s",
    );
    let (scenario, dropped) = apply_changes(&original, &[(Setting::Names, "a b sea d")]);
    assert_eq!(scenario.monitors[2].epoch, Some(9), "a renamed monitor should keep its epoch");
    let expected = parse_scenario(
        "monitors a b sea d\nmon sea epoch 9\nat 1s kill sea\nat 2s partition a b | sea d\nat 3s kill d\n\
         at 5s boot f\nevery 10s from 15s to 35s restart sea",
    );
    assert_eq!(scenario, expected);
    let dropped_actions: Vec<_> =
        dropped.script.iter().map(|scripted| original.action_text(&scripted.action)).collect();
    assert_eq!(dropped_actions, ["quorum exit 4", "kill 4"]);
    assert_eq!(dropped.script[0].at, Time(4_000_000));

    let (scenario, _) = apply_changes(&original, &[(Setting::Names, "c a f")]);
    assert_eq!(scenario.monitors[0].epoch, Some(9), "a reordered monitor should keep its epoch");
    assert!(scenario.monitors[2].is_member, "a listed monitor should be in the monmap");
}

#[test]
fn an_expected_quorum_follows_its_monitors() {
    let original = parse_scenario("monitors a b c d\nat 10s kill d\nexpect at 40s quorum a b c");
    let (reordered, _) = apply_changes(&original, &[(Setting::Names, "d a b c")]);
    assert_eq!(reordered, parse_scenario("monitors d a b c\nat 10s kill d\nexpect at 40s quorum a b c"));
    let (without_a, _) = apply_changes(&original, &[(Setting::Names, "b c d")]);
    assert_eq!(without_a.expects, []);
}

#[test]
fn a_dropped_step_of_a_repeated_action_has_the_time_of_its_first_repetition() {
    let original =
        parse_scenario("monitors 5\nevery 9s from 10s to 30s kill a then restart a after 2s then kill e after 3s");
    let (_, dropped) = apply_changes(&original, &[(Setting::Monitors, "4")]);
    assert_eq!(Vec::from_iter(dropped.script.iter().map(|scripted| scripted.at)), [Time::from_ms(15_000)]);
}

#[test]
fn luminous_drops_unsupported_settings() {
    let two_sites_entry = GALLERY.iter().find(|entry| entry.slug == "two-sites");
    let (scenario, dropped) = apply_changes(
        &parse_scenario(two_sites_entry.expect("a built-in scenario").text),
        &[(Setting::Edition, "luminous")],
    );
    assert_eq!((scenario.strategy, scenario.tiebreaker), (Strategy::Classic, None));
    assert!(dropped.tiebreaker && !dropped.rules);
    let scenario_with_disallowed =
        parse_scenario("monitors 3\nedition modern\ndisallowed 0\nat 9s allow 0\nat 10s kill 1");
    let (scenario, dropped) = apply_changes(&scenario_with_disallowed, &[(Setting::Edition, "luminous")]);
    assert!(dropped.rules && scenario.disallowed.is_empty());
    assert_eq!((dropped.script.len(), scenario.script.len()), (1, 1));
    // Selecting a strategy other than classic also selects the modern edition.
    let mut settings = Settings::of(&Scenario::of(3));
    settings.set(Setting::Strategy, "disallow");
    assert_eq!(settings.text(Setting::Edition), "modern");
    settings.set(Setting::Strategy, "classic");
    assert_eq!(settings.text(Setting::Edition), "luminous");
}

#[test]
fn added_monitor_follows_existing_names_and_addresses() {
    let document = "monitors stor1 stor2\nmon stor1 addr 10.1.0.9:6789\nmon stor2 addr 10.1.0.10:6789\n\
        mon stor1 epoch 40\nmon stor2 epoch 40";
    let (scenario, _) = apply_changes(&parse_scenario(document), &[(Setting::Monitors, "3")]);
    let added_monitor = &scenario.monitors[2];
    assert_eq!((added_monitor.name.as_str(), added_monitor.addr.as_str()), ("stor3", "10.1.0.11:6789"));
    assert_eq!(added_monitor.epoch, Some(40));
}

#[test]
fn another_seed_increments_and_wraps() {
    let mut settings = Settings::of(&parse_scenario("monitors 3\nseed 42"));
    settings.increment_seed();
    assert_eq!(settings.text(Setting::Seed), "43");
    settings.set(Setting::Seed, "18446744073709551615");
    settings.increment_seed();
    assert_eq!(settings.text(Setting::Seed), "0");
}

#[test]
fn defaults_match_scenario_defaults() {
    assert_eq!(Setting::MinLatency.default_text().as_deref(), Some("1"));
    assert_eq!(Setting::MaxLatency.default_text().as_deref(), Some("5"));
    assert_eq!(option_setting("mon_lease").default_text().as_deref(), Some("5"));
    assert_eq!(option_setting("mon_elector_ignore_propose_margin").default_text().as_deref(), Some("0.0005"));
    assert_eq!(Setting::Seed.default_text(), None);
    assert_eq!(
        apply_changes(&Scenario::of(1), &[(option_setting("mon_lease"), "")]).0.options.mon_lease,
        Span::from_secs(5)
    );
}

#[test]
fn merged_waits_stay_within_the_time_limit() {
    let text = "monitors 3\nevery 1s from 0s to 0s kill 0 then kill 2 after 800000s then restart 0 after 800000s";
    let scenario = parse_scenario(text);
    let (applied, _) = apply_changes(&scenario, &[(Setting::Monitors, "2")]);
    assert_eq!(crate::scenario::parse(&applied.to_text()), Ok(applied));
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, rng_seed: RngSeed::Fixed(1), ..Default::default() })]

    #[test]
    fn unchanged_settings_preserve_scenario(scenario in arbitrary::scenario()) {
        let settings = Settings::of(&scenario);
        if let Some((applied, dropped)) = settings.apply(&scenario) {
            prop_assert_eq!(dropped, DroppedParts::default());
            prop_assert_eq!(applied, scenario);
        } else {
            // `apply` may fail only with a validation error. That can happen here, because a generated name may be
            // invalid once the Names field is split.
            prop_assert!(settings.invalid_settings().next().is_some());
        }
    }

    /// Any input is either rejected, or gives a scenario that can be printed and parsed again.
    #[test]
    fn applied_settings_round_trip(
        scenario in arbitrary::scenario(),
        changes in proptest::collection::vec((any::<Index>(), arbitrary_field_text()), 0..5),
    ) {
        let mut settings = Settings::of(&scenario);
        let all_settings: Vec<Setting> = Setting::all().collect();
        for (index, text) in &changes {
            let setting = all_settings[index.index(all_settings.len())];
            match setting.kind() {
                Kind::Choice(choices) => settings.set(setting, choices[index.index(choices.len())]),
                Kind::Flag => settings.set(setting, "true"),
                _ => settings.set(setting, text),
            }
        }
        if let Some((updated_scenario, _)) = settings.apply(&scenario) {
            let text = updated_scenario.to_text();
            let reparsed = crate::scenario::parse(&text).map_err(|e| TestCaseError::fail(format!("{e}\n{text}")))?;
            prop_assert_eq!(reparsed, updated_scenario);
        }
    }
}

fn arbitrary_field_text() -> impl PropStrategy<Value = String> {
    let typical_inputs =
        select(vec!["", "0", "1", "2", "3", "5", "7", "31", "32", "0.5", "10 s", "a b c", "c b a x", "x y", "2 %"]);
    prop_oneof![3 => typical_inputs.prop_map(str::to_owned), 1 => "\\PC{0,12}"]
}

#[test]
fn reordering_names_remaps_ids() {
    let original = parse_scenario("monitors 3\nedition modern\ndisallowed c\nat 1s kill c");
    let (scenario, _) = apply_changes(&original, &[(Setting::Names, "c a b")]);
    assert_eq!(scenario.disallowed, [MonId(0)]);
}
