//! Tests of `vary` and `data-set`.

use monscope_core::experiment::{Sweep, SweepSpec};
use monscope_core::mon::Span;

use super::*;
use crate::figure::reader_actions::ReaderActions;
use crate::figure::results::{Results, Trial, simulate_bars};
use crate::figure::variants::Variants;

const TIMEOUTS: &str = "mon_election_timeout=1s,5s,10s";

fn varying(vary: &str) -> [(&str, &str); 3] {
    [("steps", ""), ("from", "10s"), ("vary", vary)]
}

fn parse_variants(text: &str, attributes: Attributes<'_>) -> Variants {
    Variants::parse(text, &|name| find_attribute(attributes, name), &[]).expect("a valid figure")
}

fn messages(report: &FigureReport) -> Vec<String> {
    report.findings.iter().map(|finding| finding.error.text(Lang::En)).collect()
}

/// Applies each action when the previous one has concluded.
fn play(spec: &FigureSpec, actions: &[&str]) -> Rc<FigurePosition> {
    let links = Vec::from_iter(actions.iter().map(|action| [("data-do", *action)]));
    let links = read_links(&Vec::from_iter(links.iter().map(|link| &link[..])));
    Planner::new(spec, &links).plan(spec, links.len() - 1, &|| unreachable!()).expect("a valid step").end
}

#[test]
fn each_value_changes_the_scenario_as_in_a_sweep() {
    let text = "monitors 3\nat 20s partition a | b c";
    for vary in [TIMEOUTS, "monitors=3,5,7", "strategy=classic,connectivity", "majority=on,off", "loss=0%,10%"] {
        let scenario = monscope_core::scenario::parse(text).expect("a scenario");
        let sweep =
            Sweep::new(&scenario, &SweepSpec { vary: vec![vary.into()], runs: 1, until: None }).expect("a sweep");
        let variants = parse_variants(text, &varying(vary));

        assert_eq!(variants.specs().len(), sweep.variants().len());
        for (spec, variant) in variants.specs().iter().zip(sweep.variants()) {
            assert_eq!(format!("{:?}", spec.scenario.cluster()), format!("{:?}", variant.scenario.cluster()));
            assert_eq!(spec.scenario.timeline(), variant.scenario.timeline(), "{}", variant.label());
        }
    }
}

#[test]
fn a_figure_starts_with_its_own_value_which_alone_has_the_notes() {
    let text = "monitors 5\nhide epochs\nnote 10s \"Five.\"\nexpect at 9s state e peon";
    for (vary, expected) in [("monitors=3,5,7", 1), ("monitors=7,9", 0), ("mon_lease=2s,5000ms", 1)] {
        let variants = parse_variants(text, &varying(vary));
        assert_eq!(variants.starting_value(), expected, "{vary}");
        for (value, spec) in variants.specs().iter().enumerate() {
            assert_eq!(spec.scenario.notes.len(), usize::from(value == expected), "{vary}");
            assert!(!spec.scenario.hide.is_empty(), "{vary}");
        }
    }
}

#[test]
fn the_result_of_each_value_is_what_distinguishes_the_runs() {
    let outsider = "monitors 3\nlatency 100ms\nmon a epoch 40\nmon b epoch 40\nmon c starts down";
    let cases = [
        ("monitors 5", TIMEOUTS, "kill a", "1s: blocked 10.0 s; 5s: blocked 14.0 s; 10s: blocked 19.0 s"),
        ("monitors 3", "monitors=3,4,5", "kill a; kill b", "3: no quorum; 4: no quorum; 5: blocked 14.0 s"),
        ("monitors 3", "majority=on,off", "partition a | b c", "on: blocked 14.0 s; off: 2 leaders"),
        ("monitors 3", "monitors=3,7", "partition a | b c", "3: blocked 14.0 s; 7: blocked 14.0 s"),
        (
            "monitors 3\noption mon_lease 1s\nat 2s kill a b",
            "monitors=3,4",
            "restart b",
            "3: recovered in 10.0 s; 4: recovered in 10.0 s",
        ),
        ("monitors 3\nat 0s partition a | b c", "majority=on,off", "commit 1 mon a", "on: not committed; off: "),
        (outsider, "admit_outsider=on,off", "boot c", "on: joined in 0.60 s; off: joined in 100.6 s"),
        (
            "monitors 3",
            "strategy=classic,connectivity",
            "cut a - b",
            "classic: repeated elections; connectivity: blocked",
        ),
    ];
    for (text, vary, actions, expected) in cases {
        let report = check(text, &varying(vary), &[&[("data-do", actions)]]);
        assert_eq!(messages(&report), [] as [String; 0]);
        let caption = report.captions[0].as_deref().expect("a caption");
        assert!(caption.contains(&format!(" ({expected}")), "{caption}");
    }
}

#[test]
fn a_claim_is_tested_under_the_value_that_the_links_have_set() {
    let links: [Attributes<'_>; 5] = [
        &[("data-do", "kill a; kill b"), ("data-expect", "leader none")],
        &[("data-set", "monitors = 5"), ("data-do", "kill a"), ("data-expect", "quorum b c d e")],
        &[("data-mon", "e")],
        &[("data-do", "kill b"), ("data-expect", "leader c")],
        &[("data-reset", ""), ("data-do", "kill a; kill b"), ("data-expect", "leader none")],
    ];
    let findings = check("monitors 3", &varying("monitors=3,5"), &links).findings;
    let places = Vec::from_iter(findings.iter().map(|finding| (finding.link, finding.kind)));
    assert_eq!(places, [(Some(4), FindingKind::FalseClaim)]);
}

#[test]
fn the_checker_names_an_unknown_setting_or_value_and_an_impossible_action() {
    let cases: [(&str, &str, Attributes<'_>, &str); 11] = [
        ("", "mon_leese=1s,2s", KILL_A, "vary: `mon_leese` is not a setting to vary; did you mean `mon_lease`?"),
        ("", "mon_lease=1s,soon", KILL_A, "vary: invalid value `soon` for `mon_lease`"),
        ("", "monitors", KILL_A, "vary: expected a setting and its values"),
        ("", "monitors=3", KILL_A, "vary: expected two to six values, found 1"),
        ("", "monitors=1,2,3,4,5,6,7", KILL_A, "vary: expected two to six values, found 7"),
        ("", "monitors=3,5", &[("data-set", "monitors=7")], "expected one of: monitors=3, monitors=5"),
        ("", "monitors=3,5", &[("data-set", "mon_lease=3s")], "data-set: `mon_lease=3s` is not in the figure's"),
        ("", "monitors=3,5", &[("data-do", "kill e")], "data-do: with `monitors=3`: `e` is not a monitor"),
        (
            "",
            "monitors=3,5",
            &[("data-set", "monitors=3"), ("data-do", "add d")],
            "with `monitors=5`: mon.d is already",
        ),
        ("at 20s kill e", "monitors=3,5", KILL_A, "vary: with `monitors=3`: "),
        ("edition modern", "majority=on,off", KILL_A, "vary: with `majority=off`: "),
    ];
    for (line, vary, link, expected) in cases {
        let report = check(&format!("monitors 5\n{line}"), &varying(vary), &[link]);
        let [message] = &messages(&report)[..] else { panic!("{vary}: {report:?}") };
        assert!(message.contains(expected), "{message}");
        assert_eq!(report.findings[0].kind, FindingKind::Invalid);
    }

    let report = check("monitors 3", STEPS, &[&[("data-set", "monitors=3")]]);
    assert!(messages(&report)[0].starts_with("data-set: the figure has no `vary`"));
}

#[test]
fn an_action_that_has_an_effect_under_only_one_value_is_no_mistake() {
    let links: [Attributes<'_>; 1] = [&[("data-do", "disallow a")]];
    assert_eq!(messages(&check("monitors 3", &varying("strategy=classic,disallow"), &links)), [] as [String; 0]);
    assert_eq!(check("monitors 3\nedition modern", &varying(TIMEOUTS), &links).findings.len(), 1);
}

#[test]
fn a_step_plays_to_its_conclusion_under_a_value_that_lacks_its_target() {
    let variants = parse_variants("monitors 5", &varying("monitors=3,5"));
    let spec = &variants.specs()[0];
    for target in ["victory", "defer on e"] {
        let links =
            read_links(&[&[("data-do", "kill a; kill b"), ("data-play", target), ("data-expect", "state e peon")]]);
        let plan = Planner::new(spec, &variants.links_under(0, &links)).plan(spec, 0, &|| unreachable!());
        let cue = plan.expect("a step").cue;
        assert!(cue.stop == cue.clip.end() && cue.stop > cue.start && cue.false_claims.is_empty(), "{cue:?}");
    }
}

#[test]
fn replayed_actions_end_as_if_the_reader_had_applied_them_under_that_value() {
    let actions = ["kill a", "partition b | a c", "heal", "add x", "restart a"];
    for vary in [TIMEOUTS, "monitors=5,3,7", "mon_lease=1s,5s"] {
        let links = read_links(&[&[("data-do", "add x")]]);
        let attributes = varying(vary);
        let variants =
            Variants::parse("monitors 5", &|name| find_attribute(&attributes, name), &links).expect("a figure");
        let source = &variants.specs()[0];
        let played = play(source, &actions);
        let reader_actions = ReaderActions::new(source, &played.player, &played.phases);

        for spec in variants.specs() {
            let plan = reader_actions.plan(spec, &FigurePosition::opening(spec)).expect("valid actions");
            let replayed = plan.expect("a plan").end;
            assert_eq!(replayed.player.script(), play(spec, &actions).player.script(), "{vary}");
        }
    }
}

#[test]
fn an_action_in_mid_election_keeps_its_delay() {
    let variants = parse_variants("monitors 5", &varying(TIMEOUTS));
    let [short, _, long] = variants.specs() else { panic!("three values") };
    let mut player = long.new_player();
    for mon in [0, 1] {
        player.seek(player.now() + Span::from_secs(2));
        player.apply(Action::Kill(vec![MonId(mon)])).expect("a valid action");
    }

    let actions = ReaderActions::new(long, &player, &Phases::new(&player));
    let plan = actions.plan(short, &FigurePosition::opening(short)).expect("valid actions").expect("a plan");
    assert_eq!(plan.end.player.script(), player.script());
}

#[test]
fn only_results_of_the_same_actions_are_shown_together() {
    let variants = parse_variants("monitors 5", &varying(TIMEOUTS));
    let mut results = Results::default();
    let mut play_and_list = |value: usize, actions: &[&str]| {
        let spec = &variants.specs()[value];
        let end = play(spec, actions);
        let trial = Trial::new(spec, Rc::new(ReaderActions::new(spec, &end.player, &end.phases)), end.player.now());
        results.record(trial.clone(), &variants, value, &end.player, &end.phases);
        let bars = results.bars(&trial, &variants, end.player.hidden(), Lang::En);
        let all_bars = simulate_bars(&variants, value, &end.player, Lang::En);
        assert_eq!(bars[value].as_ref().map(|bar| &bar.text), all_bars[value].as_ref().map(|bar| &bar.text));
        Vec::from_iter(bars.into_iter().map(|bar| bar?.percent))
    };

    assert_eq!(play_and_list(0, &["kill a"]), [Some(100), None, None]);
    assert_eq!(play_and_list(1, &["kill a", "restart a"]), [None, Some(100), None]);
    assert_eq!(play_and_list(2, &["kill a"]), [Some(53), None, Some(100)]);
    assert_eq!(play_and_list(0, &["kill a", "kill b"]), [Some(100), None, None]);
    assert_eq!(play_and_list(1, &["kill a; kill b"]), [None, Some(100), None], "the timing differs");
}
