//! Tests of the actions with `*`, which a click on a monitor applies.

use monscope_core::mon::{MonId, Span};
use monscope_core::player::Player;
use monscope_core::sim::Action;
use monscope_core::text::Lang;

use super::{Attributes, STRETCH, check, clip_of, parse_figure};
use crate::figure::actions::{action_label, parse_actions};
use crate::figure::check::FindingKind;
use crate::figure::spec::FigureSpec;
use crate::stage::menu::{self, ItemEffect};

const MODERN: &str = "monitors 5\nedition modern\nstrategy disallow";

const TOGGLES: [&str; 10] = [
    "kill *; restart *",
    "kill *; boot *",
    "boot *; kill * how host",
    "terminate *; wipe *",
    "pause *; resume *",
    "quorum exit *; quorum enter *",
    "disallow *; allow *",
    "add *; remove *",
    "remove *; add *",
    "clock * +20ms; clock * 0s",
];

fn figure(scenario: &str, actions: &str) -> FigureSpec {
    parse_figure(scenario, &[("from", "10s"), ("actions", actions)]).expect(actions)
}

/// Clicks a monitor as the page does, and returns the action. Playback has not started yet.
fn click(spec: &FigureSpec, player: &mut Player, mon: MonId) -> Option<Action> {
    let action = spec.clicks.choose(player.world(), mon)?.clone();
    player.apply(action.clone()).expect("a valid action");
    Some(action)
}

fn clickable_monitors(spec: &FigureSpec, player: &Player) -> Vec<u8> {
    (0..5).filter(|index| spec.clicks.choose(player.world(), MonId(*index)).is_some()).collect()
}

#[test]
fn each_pair_of_opposite_actions_toggles_on_the_leader_and_on_a_peon() {
    for list in TOGGLES {
        let spec = figure(MODERN, list);
        for (mon, name) in [(MonId(0), "a"), (MonId(3), "d")] {
            let pair = parse_actions("", &list.replace('*', name), &spec.scenario).expect(list);
            let mut player = spec.new_player();
            let mut applied = Vec::new();
            for _ in 0..4 {
                applied.push(click(&spec, &mut player, mon).expect(list));
                player.seek(clip_of(&spec, &player).end());
            }

            assert!(pair.iter().all(|action| applied[..2].contains(action)), "{list}: {applied:?}");
            assert_eq!(applied[..2], applied[2..], "{list}");
        }
    }
}

#[test]
fn a_second_click_at_once_applies_the_opposite_action() {
    for list in TOGGLES {
        let spec = figure(MODERN, list);
        let mut player = spec.new_player();
        let first = click(&spec, &mut player, MonId(3));
        let second = click(&spec, &mut player, MonId(3));
        assert!(second.is_some() && first != second, "{list}: {first:?}, {second:?}");
    }
}

#[test]
fn a_monitor_is_unavailable_if_no_action_would_have_an_effect() {
    let cases: [(&str, &str, &[u8]); 7] = [
        ("monitors 5\nat 1s kill b", "kill *", &[0, 2, 3, 4]),
        ("monitors 5\nat 1s kill b", "boot *", &[1]),
        ("monitors 5\nat 1s pause b", "commit 1 mon *", &[0, 2, 3, 4]),
        ("monitors 5\nedition modern", "disallow *; allow *", &[]),
        (STRETCH, "remove *", &[0, 1, 2, 3]),
        (STRETCH, "set_location * dc2", &[0, 1, 4]),
        (&format!("{STRETCH}at 8s set_location d dc4"), "set_new_tiebreaker *", &[2, 3]),
    ];
    for (scenario, list, expected) in cases {
        let spec = figure(scenario, list);
        let mut player = spec.new_player();
        player.seek(player.now() + Span::from_secs(30));
        assert_eq!(clickable_monitors(&spec, &player), expected, "{list}");
    }
}

#[test]
fn an_action_is_possible_exactly_if_the_monitor_menu_enables_it() {
    let faults = "at 9s kill e\nat 9s pause d\nat 40s quorum exit c";
    let last_eligible = "monitors 3\nedition modern\nstrategy disallow\ndisallowed a b";
    for scenario in ["monitors 5", MODERN, last_eligible, &format!("{MODERN}\n{faults}")] {
        let mut player = figure(scenario, "").new_player();
        player.seek(player.now() + Span::from_secs(60));
        for monitor in player.world().monitors() {
            let menu = menu::monitor(&player, monitor.id, Lang::En).expect("a menu");
            for item in menu.groups.iter().flat_map(|group| &group.items) {
                if let ItemEffect::Act(action) = &item.effect {
                    let is_enabled = item.refused.is_none() && !item.is_checked;
                    assert_eq!(player.world().is_possible(action), is_enabled, "{action:?} in {scenario}");
                }
            }
        }
    }
}

#[test]
fn only_the_actions_without_a_wildcard_become_buttons() {
    let spec = figure("monitors 3", "kill mon.*; heal; boot *; boot d");
    let labels: Vec<_> = spec.actions.iter().map(|action| action_label(action, &spec.scenario, Lang::En)).collect();
    assert_eq!(labels[1..], ["Start mon.d"]);
    assert_eq!(spec.scenario.monitors.len(), 4);
    assert_eq!(spec.clicks.choose(spec.new_player().world(), MonId(3)), Some(&Action::Boot(vec![MonId(3)])));
    assert!(!spec.offers_commands && figure("monitors 3", "remove *").offers_commands);
}

#[test]
fn a_wildcard_stands_for_the_clicked_monitor_whatever_its_name() {
    let spec = figure("monitors \"2\" \"0\" host-1.example", "kill *");
    for mon in [MonId(0), MonId(1), MonId(2)] {
        assert_eq!(spec.clicks.choose(spec.new_player().world(), mon), Some(&Action::Kill(vec![mon])));
    }
}

#[test]
fn the_hint_names_each_effect_once() {
    let cases = [
        ("kill *; restart *", Lang::En, "Click a monitor to kill or restart it"),
        ("kill *; restart *", Lang::Zh, "点击 monitor 即可杀掉或重启它"),
        ("resume *; kill *; boot *", Lang::En, "Click a monitor to resume, kill or start it"),
        ("terminate *; boot *", Lang::En, "Click a monitor to shut it down or start it"),
        ("clock * +8s; clock * 0s", Lang::En, "Click a monitor to set its clock"),
    ];
    for (list, lang, expected) in cases {
        assert_eq!(figure("monitors 3", list).clicks.hint(lang), expected);
    }
}

#[test]
fn a_misplaced_wildcard_is_an_error_that_names_the_cause() {
    let cases = [
        ("cut * - *", "`cut * - *` has more than one `*`"),
        ("kill * restart *", "separate actions with `;`"),
        ("kill * restart a", "separate actions with `;`"),
        ("cut * - a", "`cut * - a` is not an action on one monitor"),
        ("kill * b", "`kill * b` is not an action on one monitor"),
        ("partition * | b c", "`partition * | b c` is not an action on one monitor"),
        ("set_location a *", "`set_location a *` is not a valid action on one monitor"),
        ("heal *", "`heal *` is not a valid action on one monitor: "),
        ("kil *", "`kill`"),
        ("*", "`*` is not a valid action on one monitor: "),
        ("boot x*", "`boot x*` is not a valid action on one monitor: "),
    ];
    for (list, expected) in cases {
        let error = parse_figure(MODERN, &[("actions", list)]).expect_err(list).to_string();
        assert!(error.starts_with("actions: ") && error.contains(expected), "{list}: {error}");
    }

    let error = parse_figure("monitors 3", &[("actions", "kill *"), ("view", "sequence")]).expect_err("no cluster");
    assert!(error.to_string().starts_with("actions: the sequence view has no monitors to click"), "{error}");
}

#[test]
fn check_reports_only_the_mistakes_with_wildcards() {
    let findings = |scenario, actions, links: &[Attributes<'_>]| {
        let report = check(scenario, &[("from", "10s"), ("actions", actions)], links);
        Vec::from_iter(report.findings.into_iter().map(|finding| (finding.kind, finding.error.to_string())))
    };
    for list in TOGGLES {
        assert_eq!(findings(MODERN, list, &[]), []);
    }

    let cases: [(&str, &[Attributes<'_>], FindingKind, &str); 4] = [
        ("restart *; kill *", &[], FindingKind::Invalid, "never applies `kill *`, because `restart *`"),
        ("disallow *", &[], FindingKind::Invalid, "no effect under the `classic` strategy"),
        ("", &[&[("data-do", "boot *")]], FindingKind::Invalid, "data-do: `*` works only in the figure's `actions`"),
        // A click may cause the phase.
        ("kill *", &[&[("data-play", "vote")]], FindingKind::ProbableMistake, "this run has no"),
    ];
    for (list, links, expected_kind, expected_text) in cases {
        let found = findings("monitors 3\nedition modern", list, links);
        assert!(
            matches!(&found[..], [(kind, text)] if *kind == expected_kind && text.contains(expected_text)),
            "{found:?}"
        );
    }
}
