//! Tests of what a figure shows at the end of a step.

use monscope_core::mon::Kind;

use super::*;
use crate::figure::layout::figure_layout;
use crate::stage::emphasis::Emphasis;
use crate::stage::in_motion::MovingParts;
use crate::stage::layout::StageViewport;
use crate::stage::scene::Scene;

fn last_caption(text: &str, actions: &[&str]) -> String {
    let links = Vec::from_iter(actions.iter().map(|action| [("data-do", *action)]));
    let report = check(text, STEPS, &Vec::from_iter(links.iter().map(|link| &link[..])));
    assert_eq!(report.findings, [], "{text}");
    report.captions.last().cloned().flatten().expect("a caption")
}

#[test]
fn a_step_ends_on_its_result() {
    let outsider = "monitors 3\nlatency 100ms\nmon a epoch 40\nmon b epoch 40\nmon c starts down";
    let ignored_outsider = format!("{outsider}\nrule admit_outsider off");
    let cases: [(&str, &[&str], &str); 9] = [
        (
            "monitors 5\noption mon_election_timeout 1s",
            &["kill a"],
            "mon.b leads. Map updates were blocked for 10.0 s.",
        ),
        (
            "monitors 5\noption mon_election_timeout 10s",
            &["kill a"],
            "mon.b leads. Map updates were blocked for 19.0 s.",
        ),
        ("monitors 3\nhide epochs quorum votes", &["kill a"], "mon.b leads. Map updates were blocked for 14.0 s."),
        (outsider, &["boot c"], "mon.a leads. mon.c took 0.60 s to join. Map updates were blocked for 0.30 s."),
        (
            &ignored_outsider,
            &["boot c"],
            "mon.a leads. mon.c took 100.6 s to join. Map updates were blocked for 0.30 s.",
        ),
        ("monitors 3", &["cut b - c"], "mon.a still leads. Map updates were not blocked."),
        ("monitors 3", &["commit 1 mon c"], "mon.a still leads. The map is now at version 2."),
        ("monitors 3\nnote 24.5s \"My words.\"", &["kill a"], "My words."),
        ("monitors 3", &["kill a", "kill b"], "A quorum needs 2 of 3 monitors, but only 1 can vote."),
    ];
    let captions = cases.map(|(text, actions, _)| last_caption(text, actions));
    assert_eq!(captions, cases.map(|(.., expected)| expected));
}

#[test]
fn a_figure_gives_no_result_for_what_it_has_not_shown() {
    let caption_at = |from| {
        let report = check("monitors 3\nat 5s kill a", &[("steps", ""), ("from", from)], &[&[("data-play", "40s")]]);
        report.captions[0].clone().expect("a caption")
    };
    assert!(caption_at("4s").starts_with("mon.b leads. Map updates were blocked for"));
    assert_eq!(caption_at("30s"), "mon.b is leading a quorum of 2 of the 3 monitors.");
}

#[test]
fn outside_the_code_view_a_call_says_what_its_monitor_does() {
    for (text, target, expected) in [
        ("monitors 3", "collect on b", "mon.b starts recovery"),
        ("monitors 3", "handle_collect on c", "mon.c tells the leader which versions it has"),
        ("monitors 3\nhide epochs votes", "handle_collect on c", "mon.c tells the leader which versions it has"),
    ] {
        let (spec, links) = parse(text, STEPS, &[&[("data-do", "kill a"), ("data-play", target)]]);
        let mut player = spec.new_player();
        let cue = click(&spec, &links, 0, &mut player).expect("a valid step").cue;
        let caption = cue.clip.caption(&player, &Phases::analyzed(&player), Lang::En).text();
        assert!(caption.starts_with(expected), "{target}: {caption}");
    }
}

fn labeled_kinds(player: &Player, phases: &Phases) -> Vec<Kind> {
    let viewport = StageViewport { width: 700.0, height: 330.0, text_scale: 1.0, reserved_areas: Vec::new() };
    let scene = Scene { focus: phases.focus(player), ..Scene::with_focus(player) };
    let mut moving = MovingParts::default();
    moving.update(&scene, &figure_layout(&viewport, &scene, Lang::En), scene.now, false);
    let labeled = moving.marks.iter().filter(|mark| mark.emphasis == Emphasis::Strong && mark.label.is_some());
    labeled.map(|mark| mark.kind).collect()
}

#[test]
fn every_message_of_a_forwarded_update_gets_a_label() {
    let spec = parse_figure("monitors 3\nlatency 100ms\nat 5s commit 1 mon c", &[]).expect("a figure");
    let mut player = spec.new_player();
    let mut kinds = Vec::new();
    for at_ms in (5_010..5_800).step_by(20) {
        player.seek(Time::from_ms(at_ms));
        kinds.extend(labeled_kinds(&player, &Phases::analyzed(&player)));
    }

    for kind in [Kind::Forward, Kind::Begin, Kind::Accept, Kind::Commit, Kind::Route] {
        assert!(kinds.contains(&kind), "{kind:?} is not in {kinds:?}");
    }
}

#[test]
fn the_caption_names_the_peon_that_forwards_an_update() {
    let link: Attributes<'_> = &[("data-do", "commit 1 mon c"), ("data-play", "10.05s")];
    let captions = check("monitors 3\nlatency 100ms", STEPS, &[link]).captions;
    assert_eq!(captions, [Some("mon.c is not the leader, so it forwarded the request.".into())]);
}

#[test]
fn a_link_to_a_call_labels_the_message_that_it_sends() {
    let cases = [("victory on b", Kind::Victory), ("collect on b", Kind::Collect), ("handle_collect on c", Kind::Last)];
    for (target, kind) in cases {
        let (spec, links) =
            parse("monitors 3\nlatency 100ms", STEPS, &[&[("data-do", "kill a"), ("data-play", target)]]);
        let end = click(&spec, &links, 0, &mut spec.new_player()).expect("a valid step").end;
        assert_eq!(labeled_kinds(&end.player, &end.phases), [kind], "{target}");
    }
}

#[test]
fn a_figure_shows_versions_only_if_it_can_update_the_map() {
    let shows_versions = |text, attributes, links: &[Attributes<'_>]| {
        let (spec, _) = parse(text, attributes, links);
        Scene::with_focus(&spec.new_player()).monitors.iter().all(|mon| mon.overlay.paxos.is_some())
    };
    assert!(shows_versions("monitors 3", STEPS, &[&[("data-do", "commit 1")]]));
    assert!(shows_versions("monitors 3\noverlays paxos", &[("actions", "commit 1 mon *")], &[]));
    assert!(shows_versions("monitors 3\nat 5s commit 1", &[], &[]));
    assert!(!shows_versions("monitors 3", STEPS, &[KILL_A]));
}

#[test]
fn only_a_written_scenario_that_sets_an_address_shows_them() {
    let addresses = |text: &str| {
        let scenario = monscope_core::input::read(text).expect("a scenario");
        Scene::with_focus(&Player::new(scenario)).annotations.addresses
    };
    assert_eq!(addresses("monitors 2\nmon a addr 10.0.0.9:6789"), ["10.0.0.9", "10.0.0.2"]);
    assert_eq!(addresses("monitors 2\nmon b addr 10.0.0.1:6790"), ["10.0.0.1:6789", "10.0.0.1:6790"]);
    assert!(addresses("monitors 2").is_empty());
    assert!(addresses("epoch 1\nfsid 5d0c1b9e-3a52-4f0b-9c1e-7a4f2b6d8e10\n0: 192.0.2.7:6789/0 mon.a\n").is_empty());
}
