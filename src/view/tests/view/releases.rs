//! Choosing and naming the simulated release, and the caveats about older releases.

use monscope_core::mon::{MonId, Strategy, Time};
use monscope_core::player::Player;
use monscope_core::scenario::settings::{Setting, Settings};
use monscope_core::scenario::{Scenario, gallery};
use monscope_core::text::Lang;
use monscope_core::{input, scenario};
use monscope_view::panels::inspect::ceph_output::{Command, print};
use monscope_view::source::Source;
use monscope_view::stage::scene_of_player::gather;
use monscope_view::wording::{caption, comparison};

const NAMED_SCENARIOS: [(&str, &str); 9] = [
    ("", "Luminous"),
    ("edition modern", "Pacific"),
    ("edition modern\nmin_mon_release squid\nstrategy connectivity", "Squid"),
    ("edition modern\nmin_mon_release nautilus", "Nautilus"),
    ("edition modern\nmin_mon_release luminous", "Luminous (modern)"),
    ("edition modern\nmon a release reef", "Pacific + Reef"),
    ("edition modern\nmin_mon_release quincy\nmon a release reef\nmon b release reef\nmon c release reef", "Reef"),
    ("edition modern\nmin_mon_release reef\nat 9s boot d\nmon d release quincy", "Quincy + Reef"),
    ("edition modern\nmin_mon_release tentacle\ncompare edition luminous", "Tentacle"),
];

fn read(lines: &str) -> Scenario {
    scenario::parse(&format!("monitors 3\n{lines}\n")).expect("a valid scenario")
}

fn play(lines: &str, seconds: u64) -> Player {
    let mut player = Player::new(read(lines));
    player.advance_to(Time::from_ms(seconds * 1_000));
    player
}

fn headline_detail(lines: &str, seconds: u64) -> String {
    let player = play(lines, seconds);
    player.verdict(&gather(&player), Lang::En).line.text()
}

#[test]
fn captions_and_comparisons_name_the_releases_that_monitors_run() {
    for (lines, name) in NAMED_SCENARIOS {
        assert_eq!(caption::facts(&read(lines), Lang::En)[1], name);
    }
    assert_eq!(comparison::labels(&read("compare edition modern"), Lang::En), ["Luminous", "Pacific"]);
    assert_eq!(comparison::labels(&read(NAMED_SCENARIOS[8].0), Lang::En), ["Tentacle", "Luminous"]);
}

/// Tries every sequence of up to `depth` changes to the release and strategy.
fn check_changes(original: &Scenario, settings: &Settings, depth: u8) {
    let (applied, _) = settings.apply(original).expect("valid settings");
    assert_eq!(applied.release_name(), settings.release_name());
    assert_eq!(applied.strategy.name(), settings.text(Setting::Strategy));
    assert!(applied.strategy == Strategy::Classic || !["Luminous", "Nautilus"].contains(&&*applied.release_name()));
    assert_eq!(scenario::parse(&applied.to_text()), Ok(applied));
    let Some(depth) = depth.checked_sub(1) else { return };
    for name in settings.release_choices() {
        let mut settings = settings.clone();
        settings.select_release(&name);
        assert_eq!(settings.release_name(), name);
        check_changes(original, &settings, depth);
    }
    for name in Strategy::NAMES {
        let mut settings = settings.clone();
        settings.set(Setting::Strategy, name);
        check_changes(original, &settings, depth);
    }
}

#[test]
fn the_run_has_the_release_that_the_form_shows_after_any_changes() {
    let choices = Settings::of(&read("")).release_choices();
    assert_eq!(choices, ["Luminous", "Pacific", "Quincy", "Reef", "Squid", "Tentacle"]);
    for (lines, _) in NAMED_SCENARIOS {
        check_changes(&read(lines), &Settings::of(&read(lines)), 3);
    }
}

#[test]
fn returning_to_the_original_release_changes_nothing() {
    let stretch = gallery::find("two-sites").expect("a story").text;
    let imported = include_str!("../../../../tests/pasted/quorum_status.stretch_dc1_down.json");
    let clusters = [stretch, imported].map(|text| input::read(text).expect("a cluster"));
    for original in NAMED_SCENARIOS.map(|(lines, _)| read(lines)).iter().chain(&clusters) {
        let mut settings = Settings::of(original);
        settings.release_choices().iter().for_each(|name| settings.select_release(name));
        settings.select_release(&original.release_name());
        assert_eq!(settings, Settings::of(original));
    }
}

#[test]
fn selecting_luminous_does_not_report_the_previous_release_as_lost() {
    let original = read("edition modern\nmin_mon_release tentacle");
    let mut settings = Settings::of(&original);
    settings.select_release("Luminous");
    assert_eq!(settings.apply(&original), Some((read(""), Default::default())));
}

#[test]
fn comparing_strategies_keeps_the_release() {
    let first_run = read("edition modern\nmin_mon_release octopus\ncompare strategy connectivity");
    assert_eq!(first_run.second_run().expect("a variant").release_name(), "Octopus");
}

#[test]
fn an_election_after_a_clock_jump_has_a_caveat() {
    let expected = "Quorum a b c. A clock jump causes an election only in releases before Quincy.";
    assert_eq!(headline_detail("at 11s clock c +8s", 40), expected);
    for (lines, has_caveat) in [
        ("at 11s clock a -8s", true),
        ("edition modern\nmon a release reef\nat 11s clock c +8s", true),
        ("edition modern\nmon c release reef\nat 11s clock c +8s", false),
        ("edition modern\nmin_mon_release quincy\nat 11s clock c +8s", false),
        ("at 0s clock c +8s", false),
        ("at 11s clock c +1s", false),
        ("at 10s kill a\nat 11s clock c +8s", false),
        ("at 11s clock c +8s\nat 30s kill a", false),
    ] {
        assert_eq!(headline_detail(lines, 40).contains("Quincy"), has_caveat, "{lines}");
    }
}

#[test]
fn an_added_monitor_that_leads_by_address_has_a_caveat() {
    for (lines, has_caveat) in [
        ("at 10s boot d\nmon d addr 9.0.0.1:6789", true),
        ("at 10s boot d\nmon d addr 9.0.0.1:6789\nedition modern", false),
        ("at 10s boot d", false),
        ("mon c addr 9.0.0.1:6789", false),
    ] {
        assert_eq!(headline_detail(lines, 60).contains("Luminous ranks by address"), has_caveat, "{lines}");
    }
}

#[test]
fn the_too_old_story_says_what_current_releases_do() {
    assert!(gallery::find("too-old").expect("a story").text.contains("there is no shutdown or election"));
    let lines = "edition modern\nmin_mon_release tentacle\nmon c release squid\nat 0s boot a b\nat 12s boot c";
    let (before, after) = (play(lines, 11), play(lines, 40));
    assert_eq!(before.world().victories(), after.world().victories());
    assert!(after.world().process(MonId(2)).up);
}

#[test]
fn quorum_status_is_a_cluster_command() {
    assert_eq!(Command::QuorumStatus.prefix("mon.b"), "ceph");
    let output = print(&play("at 10s kill a c", 40), MonId(1), Command::QuorumStatus).expect("mon.b is running");
    assert!(output[0].text.contains("timed out"));
}

#[test]
fn choosing_a_strategy_selects_tentacle_unless_the_release_has_strategies() {
    for (lines, expected) in [("", "Tentacle"), (NAMED_SCENARIOS[3].0, "Tentacle"), ("edition modern", "Pacific")] {
        let mut settings = Settings::of(&read(lines));
        settings.set(Setting::Strategy, "connectivity");
        assert_eq!(settings.release_name(), expected, "{lines}");
    }
    for (lines, expected) in [("", "Tentacle"), ("at 9s clock b +9s", "Pacific"), ("edition modern", "Pacific")] {
        let baseline = read(lines).prepared_for(&[scenario::Change::Strategy(Strategy::Connectivity)]);
        assert_eq!(baseline.expect("a valid change").release_name(), expected, "{lines}");
    }
}

#[test]
fn stories_with_the_connectivity_strategy_simulate_tentacle() {
    let stories = gallery::GALLERY.iter().filter(|entry| entry.text.contains("strategy connectivity"));
    let mut releases: Vec<_> = stories.map(|entry| entry.scenario().release_name()).collect();
    releases.dedup();
    assert_eq!(releases, ["Tentacle"]);
}

fn cut_link_in(release: &str) -> String {
    format!("edition modern\nmin_mon_release {release}\nstrategy connectivity\nat 10s cut a - b")
}

#[test]
fn an_election_by_scores_has_a_caveat_in_older_releases() {
    let has_caveat = |release, seconds| headline_detail(&cut_link_in(release), seconds).contains("Before Ceph 18.2.8");
    assert!(has_caveat("pacific", 60) && !has_caveat("pacific", 9) && !has_caveat("tentacle", 60));
}

#[test]
fn the_verdict_and_health_detail_report_a_netsplit_from_squid_on() {
    let warning = "HEALTH_WARN 1 network partition detected\n[WRN] MON_NETSPLIT: 1 network partition detected\n    \
                   Netsplit detected between mon.a and mon.b";
    for (release, expected) in
        [("pacific", "HEALTH_OK"), ("reef", "HEALTH_OK"), ("squid", warning), ("tentacle", warning)]
    {
        let player = play(&cut_link_in(release), 60);
        let lines = print(&player, MonId(0), Command::HealthDetail).expect("mon.a is running");
        assert_eq!(lines.into_iter().map(|line| line.text).collect::<Vec<_>>().join("\n"), expected, "{release}");
        let sentence = monscope_view::stage::verdict::verdict(&gather(&player), player.now(), Lang::En).since.text();
        assert_eq!(sentence.contains("MON_NETSPLIT"), expected == warning, "{release}: {sentence}");
    }
}
