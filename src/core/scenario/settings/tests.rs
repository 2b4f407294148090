//! Tests for parsing, validating and applying settings.

use super::{Kind, Left, Scenario, Setting, Settings, Strategy, Wrong};
use crate::mon::{MonId, Span, Time};
use crate::scenario::format::round_trip_test;
use crate::scenario::gallery::GALLERY;
use proptest::prelude::{
    ProptestConfig, Strategy as Chance, TestCaseError, any, prop_assert, prop_assert_eq, prop_oneof, proptest,
};
use proptest::sample::{Index, select};

fn option(name: &str) -> Setting {
    Setting::named(name).expect("it is in the table")
}

fn read(document: &str) -> Scenario {
    crate::scenario::read(document).expect("a scenario")
}

fn changed(scenario: &Scenario, changes: &[(Setting, &str)]) -> (Scenario, Left) {
    let mut settings = Settings::of(scenario);
    for (setting, text) in changes {
        settings.set(*setting, text);
    }
    let wrong: Vec<_> = settings.all_wrong().map(|one| settings.wrong(one)).collect();
    settings.apply(scenario).unwrap_or_else(|| panic!("{wrong:?}"))
}

#[test]
fn what_an_engineer_wants_to_try() {
    let before = read("monitors 5\nseed 42\nat 12s kill 0");
    let (scenario, left) = changed(
        &before,
        &[
            (Setting::Monitors, "7"),
            (Setting::Strategy, "connectivity"),
            (option("mon_lease"), "10 s"),
            (Setting::Shortest, "20"),
            (Setting::Longest, "60"),
            (Setting::Session, "messenger"),
            (Setting::Loss, "2 %"),
            (Setting::Seed, "7"),
        ],
    );
    assert!(left.is_nothing());
    let same = "monitors 7\nedition modern\nstrategy connectivity\nseed 7\nlatency 20ms..60ms\n\
        session messenger\nloss 0.02\noption mon_lease 10s\nat 12s kill 0";
    assert_eq!(scenario, read(same));
}

#[test]
fn bad_input_says_what_could_stand_there() {
    let mut settings = Settings::of(&Scenario::of(3));
    let mut wrong = |setting: Setting, text: &str| {
        let before = settings.clone();
        settings.set(setting, text);
        let wrong = settings.wrong(setting);
        assert_eq!(settings.text(setting), text, "nothing typed is lost");
        assert_eq!(wrong.is_some(), settings.apply(&Scenario::of(3)).is_none());
        settings = before;
        wrong
    };
    let number =
        |lowest: &str, highest: &str, decimals| Some(Wrong::Number(lowest.to_owned(), highest.to_owned(), decimals));
    let name = |name: &str| Some(Wrong::Name(name.to_owned()));
    assert_eq!(wrong(Setting::Monitors, "32"), number("1", "31", 0));
    assert_eq!(wrong(Setting::Monitors, "0"), number("1", "31", 0));
    assert_eq!(wrong(Setting::Monitors, "three"), number("1", "31", 0));
    assert_eq!(wrong(Setting::Names, "a b/c"), name("b/c"));
    assert_eq!(wrong(Setting::Names, " "), name(""));
    assert_eq!(wrong(Setting::Names, "a, mon.b, a"), Some(Wrong::Twice("a".into())));
    assert_eq!(wrong(Setting::Seed, "-1"), number("0", "18446744073709551615", 0));
    assert_eq!(wrong(Setting::Shortest, "soon"), number("0", "3600000", 3));
    assert_eq!(wrong(Setting::Longest, "0.5"), Some(Wrong::Order));
    assert_eq!(wrong(Setting::Loss, "101"), number("0", "100", 4));
    assert_eq!(wrong(Setting::Loss, "2"), Some(Wrong::LosesNothing));
    assert_eq!(wrong(Setting::Duplicate, "2"), Some(Wrong::ComesOnce));
    assert_eq!(wrong(option("mon_lease"), "0"), number("0.01", "86400", 6));
    assert_eq!(wrong(option("paxos_min"), "1.5"), number("0", "1000000000", 0));
    assert_eq!(wrong(option("mon_initial_members"), "a x"), Some(Wrong::Nobody("x".into())));
    // An empty field uses the default, and units are accepted.
    assert_eq!(wrong(option("mon_lease"), ""), None);
    assert_eq!(wrong(option("mon_lease"), "500ms"), None);
    assert_eq!(wrong(Setting::Longest, "1 s"), None);
    assert_eq!(wrong(option("mon_initial_members"), "a, c"), None);
}

#[test]
fn names_go_with_their_number() {
    let mut settings = Settings::of(&read("monitors stor08 stor09"));
    settings.set(Setting::Monitors, "4");
    assert_eq!(settings.text(Setting::Names), "stor08 stor09 stor10 stor11");
    settings.set(Setting::Names, "stor08, db");
    assert_eq!(settings.text(Setting::Monitors), "2");
    // Intermediate input, such as the 1 in 12, must not lose names.
    settings.set(Setting::Monitors, "1");
    settings.set(Setting::Monitors, "x");
    settings.set(Setting::Monitors, "2");
    assert_eq!(settings.text(Setting::Names), "stor08 db");
    let mut settings = Settings::of(&read("monitors 3\nat 5s boot d"));
    settings.set(Setting::Monitors, "4");
    assert_eq!(settings.text(Setting::Names), "a b c e", "mon.d comes later");
}

#[test]
fn a_monitor_stays_itself_when_others_come_and_go() {
    let before = read(
        "monitors 5\nmon c epoch 9\nat 1s kill 2\nat 2s partition 0 1 | 2 3 4\nat 3s kill 3 4\nat 4s quorum exit 4\n\
         at 5s boot f\nevery 10s from 10s to 30s kill 4 then restart 2 after 5s",
    );
    let (scenario, left) = changed(&before, &[(Setting::Names, "a b sea d")]);
    assert_eq!(scenario.monitors[2].epoch, Some(9), "a new name in its place is a new name");
    let same = read(
        "monitors a b sea d\nmon sea epoch 9\nat 1s kill sea\nat 2s partition a b | sea d\nat 3s kill d\n\
         at 5s boot f\nevery 10s from 15s to 35s restart sea",
    );
    assert_eq!(scenario, same);
    let words: Vec<_> = left.script.iter().map(|one| before.action_words(&one.action)).collect();
    assert_eq!(words, ["quorum exit 4", "kill 4"]);
    assert_eq!(left.script[0].at, Time(4_000_000));

    let (scenario, _) = changed(&before, &[(Setting::Names, "c a f")]);
    assert_eq!(scenario.monitors[0].epoch, Some(9), "with its name it moves");
    assert!(scenario.monitors[2].seat, "who has a name here has a seat");
}

#[test]
fn luminous_leaves_out_what_it_does_not_know() {
    let sites = GALLERY.iter().find(|entry| entry.slug == "two-sites");
    let (scenario, left) = changed(&read(sites.expect("it is there").text), &[(Setting::Edition, "luminous")]);
    assert_eq!((scenario.strategy, scenario.tiebreaker), (Strategy::Classic, None));
    assert!(left.tiebreaker && !left.rules);
    let rules = read("monitors 3\nedition modern\ndisallowed 0\nat 9s allow 0\nat 10s kill 1");
    let (scenario, left) = changed(&rules, &[(Setting::Edition, "luminous")]);
    assert!(left.rules && scenario.disallowed.is_empty());
    assert_eq!((left.script.len(), scenario.script.len()), (1, 1));
    // Selecting a strategy other than classic also selects the modern edition.
    let mut settings = Settings::of(&Scenario::of(3));
    settings.set(Setting::Strategy, "disallow");
    assert_eq!(settings.text(Setting::Edition), "modern");
    settings.set(Setting::Strategy, "classic");
    assert_eq!(settings.text(Setting::Edition), "luminous");
}

#[test]
fn a_new_monitor_of_a_real_cluster_is_like_the_others() {
    let map = "monitors stor1 stor2\nmon stor1 addr 10.1.0.9:6789\nmon stor2 addr 10.1.0.10:6789\n\
        mon stor1 epoch 40\nmon stor2 epoch 40";
    let (scenario, _) = changed(&read(map), &[(Setting::Monitors, "3")]);
    let new = &scenario.monitors[2];
    assert_eq!((new.name.as_str(), new.addr.as_str()), ("stor3", "10.1.0.11:6789"));
    assert_eq!(new.epoch, Some(40));
}

#[test]
fn another_seed_is_the_next_one() {
    let mut settings = Settings::of(&read("monitors 3\nseed 42"));
    settings.another_seed();
    assert_eq!(settings.text(Setting::Seed), "43");
    settings.set(Setting::Seed, "18446744073709551615");
    settings.another_seed();
    assert_eq!(settings.text(Setting::Seed), "0");
}

#[test]
fn default_latency_is_that_of_documents() {
    assert_eq!(Setting::Shortest.usual().as_deref(), Some("1"));
    assert_eq!(Setting::Longest.usual().as_deref(), Some("5"));
    assert_eq!(option("mon_lease").usual().as_deref(), Some("5"));
    assert_eq!(option("mon_elector_ignore_propose_margin").usual().as_deref(), Some("0.0005"));
    assert_eq!(Setting::Seed.usual(), None);
    assert_eq!(changed(&Scenario::of(1), &[(option("mon_lease"), "")]).0.options.mon_lease, Span::from_secs(5));
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn the_same_settings_make_the_same_scenario(scenario in round_trip_test::scenario()) {
        let settings = Settings::of(&scenario);
        if let Some((same, left)) = settings.apply(&scenario) {
            prop_assert!(left.is_nothing(), "{left:?}");
            prop_assert_eq!(same, scenario);
        } else {
            // A generated name may not survive being split from the text field.
            prop_assert!(settings.all_wrong().next().is_some());
        }
    }

    /// Any input is either rejected, or gives a scenario that can be printed and parsed again.
    #[test]
    fn what_comes_of_any_settings_can_be_read(
        scenario in round_trip_test::scenario(),
        changes in proptest::collection::vec((any::<Index>(), typed()), 0..5),
    ) {
        let mut settings = Settings::of(&scenario);
        let all: Vec<Setting> = Setting::all().collect();
        for (which, text) in &changes {
            let setting = all[which.index(all.len())];
            match setting.kind() {
                Kind::Choice(words) => settings.set(setting, words[which.index(words.len())]),
                Kind::Flag => settings.set(setting, "true"),
                _ => settings.set(setting, text),
            }
        }
        if let Some((changed, _)) = settings.apply(&scenario) {
            let text = changed.to_text();
            let read = crate::scenario::read(&text).map_err(|e| TestCaseError::fail(format!("{e}\n{text}")))?;
            prop_assert_eq!(read, changed);
        }
    }
}

fn typed() -> impl Chance<Value = String> {
    let usual =
        select(vec!["", "0", "1", "2", "3", "5", "7", "31", "32", "0.5", "10 s", "a b c", "c b a x", "x y", "2 %"]);
    prop_oneof![3 => usual.prop_map(str::to_owned), 1 => "\\PC{0,12}"]
}

#[test]
fn identities_are_kept() {
    let before = read("monitors 3\nedition modern\ndisallowed c\nat 1s kill c");
    let (scenario, _) = changed(&before, &[(Setting::Names, "c a b")]);
    assert_eq!(scenario.disallowed, [MonId(0)]);
}
