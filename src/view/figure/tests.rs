//! Tests of figure attributes, clips and prose links.

mod calls;
mod clicks;
mod planning;
mod playback;
mod results;
mod variants;

use std::rc::Rc;

use monscope_core::mon::{MonId, Time};
use monscope_core::player::Player;
use monscope_core::player::phases::PhaseKind::{Blocked, Detect, Probe, Propose, Quorum, Recover, Victory, Vote, Wait};
use monscope_core::player::phases::Phases;
use monscope_core::scenario::gallery::GALLERY;
use monscope_core::scenario::mistakes::has_joined_lines;
use monscope_core::scenario::syntax::DocError;
use monscope_core::sim::Action;
use monscope_core::text::Lang;

use super::actions::action_label;
use super::check::{FigureReport, FindingKind, check_figure};
use super::clip::Clip;
use super::cue::FigurePosition;
use super::links::LinkAttributes;
use super::planner::{Plan, Planner};
use super::spec::FigureSpec;

type Attributes<'a> = &'a [(&'a str, &'a str)];

const STEPS: Attributes<'_> = &[("steps", ""), ("from", "10s")];
const KILL_A: Attributes<'_> = &[("data-do", "kill a")];

fn find_attribute(attributes: Attributes<'_>, name: &str) -> Option<String> {
    attributes.iter().find(|(key, _)| *key == name).map(|(_, value)| (*value).to_owned())
}

fn parse_figure(text: &str, attributes: Attributes<'_>) -> Result<FigureSpec, DocError> {
    FigureSpec::parse(text, &|name| find_attribute(attributes, name), &[])
}

fn read_links(links: &[Attributes<'_>]) -> Vec<LinkAttributes> {
    links.iter().map(|link| LinkAttributes::read(&|name| find_attribute(link, name))).collect()
}

fn parse(text: &str, attributes: Attributes<'_>, links: &[Attributes<'_>]) -> (FigureSpec, Vec<LinkAttributes>) {
    let links = read_links(links);
    (FigureSpec::parse(text, &|name| find_attribute(attributes, name), &links).expect("a valid figure"), links)
}

fn check(text: &str, attributes: Attributes<'_>, links: &[Attributes<'_>]) -> FigureReport {
    check_figure(text, &|name| find_attribute(attributes, name), &read_links(links), Lang::En)
}

/// Returns the range that the figure plays in the run of `player`.
fn clip_of(spec: &FigureSpec, player: &Player) -> Clip {
    Clip::new(spec, player, &Phases::new(player))
}

/// Follows a link as the page does, without anything kept from earlier clicks.
fn click(spec: &FigureSpec, links: &[LinkAttributes], index: usize, player: &mut Player) -> Result<Plan, DocError> {
    let current = || Rc::new(FigurePosition { player: player.clone(), phases: Phases::new(player), call: None });
    let plan = Planner::new(spec, links).plan(spec, index, &current)?;
    if let Some(start) = &plan.start {
        player.clone_from(&start.player);
    }
    for action in &plan.cue.actions {
        player.apply(action.clone()).expect("a valid action");
    }
    player.go_to_moment(plan.cue.stop, plan.cue.call().map(|call| call.decision.id.get()));
    Ok(plan)
}

/// Returns the time and the number of actions of the run that a plan restores, if it does.
fn restored(plan: &Plan) -> Option<(Time, usize)> {
    plan.start.as_ref().map(|start| (start.player.now(), start.player.user_action_count()))
}

const STRETCH: &str = "monitors 5\nedition modern\nstrategy connectivity\ntiebreaker e\n\
    mon a location dc1\nmon b location dc1\nmon c location dc2\nmon d location dc2\nmon e location dc3\n";

#[test]
fn clip_after_a_user_action_ends_at_the_new_quorum() -> Result<(), DocError> {
    let spec =
        parse_figure("monitors 5\nat 90s kill b", &[("from", "10s"), ("to", "12s"), ("actions", "kill a; heal;")])?;
    let mut player = spec.new_player();
    assert_eq!(clip_of(&spec, &player).end(), Time::from_ms(12_000));
    assert_eq!(action_label(&spec.actions[0], &spec.scenario, Lang::En), "Kill mon.a");
    assert!(!player.world().is_redundant(&spec.actions[0]) && player.world().is_redundant(&spec.actions[1]));

    player.apply(spec.actions[0].clone()).expect("a valid action");
    let clip = clip_of(&spec, &player);
    let kinds: Vec<_> = clip.segments().iter().filter_map(|segment| segment.kind).collect();
    assert_eq!(kinds, [Detect, Probe, Propose, Vote, Wait, Victory, Recover, Quorum]);
    player.seek(clip.end());
    assert_eq!(player.snapshot().leader, Some(1));
    assert!(player.world().is_redundant(&spec.actions[0]));
    Ok(())
}

#[test]
fn every_built_in_clip_is_contiguous_and_includes_the_last_note() -> Result<(), DocError> {
    for entry in GALLERY.iter().filter(|entry| entry.scenario().compare.is_empty()) {
        let spec = parse_figure("", &[("scenario", entry.slug)])?;
        let clip = clip_of(&spec, &spec.new_player());
        assert_eq!(clip.start(), spec.from, "{}", entry.slug);
        assert!(
            clip.segments().array_windows().all(|[segment, next]| segment.end == next.start),
            "{}: {clip:?}",
            entry.slug
        );
        assert!(spec.scenario.notes.iter().all(|note| note.at <= clip.end()), "{}", entry.slug);
        for segment in clip.segments() {
            let middle = Time(segment.start.0.midpoint(segment.end.0));
            assert!(clip.time_at(clip.position(middle)).0.abs_diff(middle.0) <= 1, "{}", entry.slug);
        }
    }
    Ok(())
}

#[test]
fn a_cluster_that_never_settles_has_a_finite_clip() -> Result<(), DocError> {
    let text = "monitors 3\nat 10s kill a b";
    let spec = parse_figure(text, &[])?;
    let clip = clip_of(&spec, &spec.new_player());
    assert_eq!(clip.start(), Time::from_ms(8_000));
    assert!((20_000_000..40_000_000).contains(&clip.end().0), "{clip:?}");

    let spec = parse_figure(text, &[("to", "3600s")])?;
    let clip = clip_of(&spec, &spec.new_player());
    assert_eq!(clip.end(), Time::from_ms(3_600_000));
    assert!(clip.segments().len() < 100);
    Ok(())
}

#[test]
fn a_note_ends_with_its_phase_or_when_the_reader_acts() -> Result<(), DocError> {
    let text = "monitors 3\nnote 0s \"Calm.\"\nat 12s kill a";
    let spec_starting_after_kill = parse_figure(text, &[("from", "13s")])?;
    assert_eq!(
        clip_of(&spec_starting_after_kill, &spec_starting_after_kill.new_player())
            .note(&spec_starting_after_kill.new_player(), Lang::En),
        None
    );

    let spec = parse_figure(text, &[("from", "10s")])?;
    let mut player = spec.new_player();
    let clip = clip_of(&spec, &player);
    assert_eq!(clip.note(&player, Lang::En), Some("Calm."));
    player.seek(Time::from_ms(13_000));
    assert_eq!(clip.note(&player, Lang::En), None);
    player.seek(spec.from);
    player.apply(Action::Kill(vec![MonId(2)])).expect("a valid action");
    assert_eq!(clip.note(&player, Lang::En), None);
    Ok(())
}

#[test]
fn notes_and_expectations_are_dropped_from_the_first_user_action_on() -> Result<(), DocError> {
    let claims = [9, 10, 30].map(|at| format!("note {at}s \"mon.a leads.\"\nexpect at {at}s leader a\n")).concat();
    let scenario = parse_figure(&format!("monitors 3\nat 10s kill a by user\n{claims}"), &[])?.scenario;
    let kept_times = [Time::from_ms(9_000)];
    assert_eq!(scenario.notes.iter().map(|note| note.at).collect::<Vec<_>>(), kept_times);
    assert_eq!(scenario.expects.iter().map(|expect| expect.when.time()).collect::<Vec<_>>(), kept_times);
    Ok(())
}

#[test]
fn a_link_first_replays_the_actions_of_skipped_links() -> Result<(), DocError> {
    let spec = parse_figure("monitors 5", &[("from", "10s")])?;
    let links = read_links(&[&[("data-play", "30s")], &[("data-do", "kill a")], &[("data-play", "vote")]]);
    let mut player = spec.new_player();
    assert!(click(&spec, &links, 2, &mut player)?.start.is_some(), "the skipped kill should be replayed");
    assert_eq!(player.user_action_count(), 1);
    assert_eq!(restored(&click(&spec, &links, 2, &mut player)?), None);
    assert_eq!(restored(&click(&spec, &links, 1, &mut player)?), Some((spec.from, 0)));
    assert_eq!(player.snapshot().leader, Some(1));
    click(&spec, &links, 0, &mut player)?;
    assert_eq!(player.user_action_count(), 0);
    assert_eq!(click(&spec, &links, 1, &mut player)?.cue.start, Time::from_ms(30_000));
    Ok(())
}

#[test]
fn a_step_starts_where_the_previous_one_stopped_whatever_came_before() -> Result<(), DocError> {
    let links = read_links(&[
        &[("data-do", "kill a"), ("data-expect", "leader b quorum b c")],
        &[("data-play", "vote"), ("data-expect", "leader none; never serving")],
        &[("data-do", "restart a"), ("data-expect", "leader a")],
        &[("data-reset", ""), ("data-do", "kill c"), ("data-expect", "quorum a b")],
        &[("data-do", "boot d"), ("data-expect", "quorum a b d")],
        &[("data-do", "remove c"), ("data-expect", "quorum a b d\n  all_up")],
        &[("data-reset", ""), ("data-expect", "quorum a b c")],
        &[("data-do", "boot e"), ("data-expect", "quorum a b c e")],
    ]);
    let spec = FigureSpec::parse("monitors 3", &|name| find_attribute(&[("steps", "")], name), &links)?;
    let mut player = spec.new_player();
    assert_eq!(player.snapshot().leader, Some(0), "the figure opens on the settled cluster");
    let mut results = Vec::new();
    for index in 0..links.len() {
        let previous_stop = if [3, 6].contains(&index) { spec.from } else { player.now() };
        let plan = click(&spec, &links, index, &mut player)?;
        assert_eq!(restored(&plan).map(|(at, _)| at), Some(previous_stop));
        let cue = plan.cue;
        assert_eq!(cue.false_claims, []);
        // "Open in monscope" passes the run as text.
        let mut reopened = Player::new(monscope_core::scenario::parse(&player.document().to_text())?);
        reopened.seek(cue.stop);
        assert_eq!(reopened.snapshot().quorum, player.snapshot().quorum);
        results.push((cue, format!("{:?}", player.snapshot())));
    }
    for index in (0..links.len()).rev() {
        player.apply(Action::Kill(vec![MonId(1)])).expect("a valid action");
        assert_eq!((click(&spec, &links, index, &mut player)?.cue, format!("{:?}", player.snapshot())), results[index]);
    }
    Ok(())
}

#[test]
fn a_figure_and_an_action_end_on_the_conclusion() -> Result<(), DocError> {
    let netsplit = "cut a - c; cut a - d; cut b - c; cut b - d";
    let cases = [
        (STRETCH, netsplit, "mon.a leads. Map updates were blocked"),
        ("monitors 3\nedition modern\nat 15s cut a - b", "set_strategy connectivity", "mon.c leads."),
        ("monitors 3", "cut a - b", "mon.a and mon.b"),
        ("monitors 3", "kill b c", "A quorum needs 2 of 3"),
        ("monitors 3", "kill b c; commit 1", "has not been committed"),
        ("monitors 5\nat 41s kill b", "kill a", "mon.c leads."),
        ("monitors 3\nevery 1s from 1s to 200s commit 1", "kill a", "mon.b is leading"),
    ];
    for (text, actions, expected) in cases {
        let script: String = actions.split(';').map(|action| format!("\nat 30s {action}")).collect();
        let spec = parse_figure(&format!("{text}{script}"), &[])?;
        let mut player = spec.new_player();
        player.seek(clip_of(&spec, &player).end());
        let scripted = clip_of(&spec, &player).caption(&player, &Phases::analyzed(&player), Lang::En).text();
        let linked = check(text, &[("from", "30s")], &[&[("data-do", actions)]]).captions.remove(0);
        for caption in [scripted, linked.expect("a caption")] {
            // The link stops on one of the periodic updates, which has its own result.
            let is_update = text.contains("every") && caption.starts_with("mon.b still leads. The map is now");
            assert!(caption.contains(expected) || is_update, "{actions}: {caption}");
        }
    }
    Ok(())
}

#[test]
fn the_scrubber_ends_on_the_outcome_while_other_monitors_keep_trying() -> Result<(), DocError> {
    let netsplit = format!("{STRETCH}at 10s partition a b | c d");
    for (text, kind) in [(netsplit.as_str(), Quorum), ("monitors 3\nat 10s kill b c", Blocked)] {
        let spec = parse_figure(text, &[])?;
        let clip = clip_of(&spec, &spec.new_player());
        assert_eq!(clip.segments()[clip.index_at(clip.end())].kind, Some(kind));
    }
    Ok(())
}

#[test]
fn a_command_after_repeated_elections_reaches_a_working_quorum() {
    let links: [Attributes<'_>; 2] = [&[("data-do", "cut a - b")], &[("data-do", "set_strategy connectivity")]];
    for seed in ["0", "1", "2", "3", "4", "5"] {
        for from in ["2s", "10s"] {
            let report = check("monitors 3\nedition modern", &[("from", from), ("seed", seed)], &links);
            let captions: Vec<_> = report.captions.into_iter().flatten().collect();
            assert!(
                captions[0].contains("elections") && captions[1].starts_with("mon.c leads."),
                "{seed} {from}: {captions:?}"
            );
        }
    }
}

#[test]
fn messages_that_wait_for_a_paused_monitor_do_not_prolong_a_phase() -> Result<(), DocError> {
    let spec = parse_figure("monitors 3\nat 10s pause a", &[("to", "120s")])?;
    let clip = clip_of(&spec, &spec.new_player());
    let kinds: Vec<_> = clip.segments().iter().filter_map(|segment| segment.kind).collect();
    assert_eq!(kinds, [Quorum, Detect, Probe, Propose, Vote, Wait, Victory, Recover, Quorum]);
    Ok(())
}

#[test]
fn the_checker_says_what_happened_instead() {
    use FindingKind::{FalseClaim, Invalid};
    let report = check(
        "monitors 3\nlatency 40ms\nexpect at 9s leader b\nexpect by 5s never state a electing",
        &[("steps", ""), ("from", "10s")],
        &[
            &[("data-do", "kill a"), ("data-play", "30s"), ("data-expect", "leader b epoch 8; state a peon")],
            &[("data-play", "commit")],
            &[("data-do", "kill a")],
            &[("data-mon", "z")],
            &[("data-mon", "b"), ("data-expect", "leader b")],
        ],
    );
    let expected = [
        (None, FalseClaim, 3, "`expect at 9s leader b` is false: at 9s, mon.a is the leader, and the quorum is a b c"),
        (None, FalseClaim, 4, "is false: at 0.08s, `state a` is electing"),
        (Some(0), FalseClaim, 0, "data-expect: `leader b epoch 8` is false: at 30s, `epoch` is 6"),
        (Some(0), FalseClaim, 0, "`state a` is down"),
        (Some(1), Invalid, 0, "this run has no Commit phase"),
        (Some(2), Invalid, 0, "has no effect"),
        (Some(3), Invalid, 0, "data-mon: "),
        (Some(4), Invalid, 0, "not checked"),
    ];
    assert_eq!(report.findings.len(), expected.len(), "{report:?}");
    for (finding, (link, kind, line, message)) in report.findings.iter().zip(expected) {
        assert_eq!((finding.link, finding.kind, finding.error.line), (link, kind, line));
        assert!(finding.error.to_string().contains(message), "{}", finding.error);
    }
}

#[test]
fn a_missing_phase_is_only_a_probable_mistake_if_a_button_can_precede_the_link() {
    use FindingKind::{Invalid, ProbableMistake};
    let kinds = |attributes: Attributes<'_>, target| {
        let findings = check("monitors 3", attributes, &[&[("data-play", target)]]).findings;
        findings.iter().map(|finding| finding.kind).collect::<Vec<_>>()
    };
    let (from, button) = (("from", "10s"), ("actions", "kill a"));
    assert_eq!(kinds(&[from, button], "vote"), [ProbableMistake]);
    assert_eq!(kinds(&[from, button], "ballot"), [Invalid]);
    assert_eq!(kinds(&[from, button, ("steps", "")], "vote"), [Invalid]);
    assert_eq!(kinds(&[from], "vote"), [Invalid]);
}

#[test]
fn a_step_that_cannot_play_does_not_affect_the_others() {
    let links: [Attributes<'_>; 5] = [
        &[("data-reset", ""), ("data-expect", "leader a")],
        &[("data-do", "kill a"), ("data-play", "commit")],
        &[("data-do", "kill b"), ("data-expect", "quorum a c")],
        &[("data-do", "restart b"), ("data-play", "5s")],
        &[("data-play", "60s"), ("data-expect", "quorum a c")],
    ];
    let findings = check("monitors 3", &[("steps", "")], &links).findings;
    assert_eq!(Vec::from_iter(findings.iter().map(|finding| finding.link)), [Some(1), Some(3)]);
    assert!(findings[1].error.to_string().starts_with("data-play: this step starts at "));
}

#[test]
fn a_link_finds_a_phase_that_another_link_reaches_after_the_end() {
    let links: [Attributes<'_>; 3] = [&[("data-play", "30s")], &[("data-play", "vote")], &[("data-play", "victory")]];
    assert_eq!(check("monitors 3\nat 12s kill a", &[("from", "5s"), ("to", "10s")], &links).findings, []);
}

#[test]
fn a_button_names_the_monitor_that_it_adds() -> Result<(), DocError> {
    let spec = parse_figure("monitors 3", &[("actions", "boot d")])?;
    assert_eq!(action_label(&spec.actions[0], &spec.scenario, Lang::En), "Start mon.d");
    Ok(())
}

#[test]
fn a_note_about_a_partition_ends_when_either_side_detects_it() {
    let report = check("", &[("scenario", "even-split")], &[&[("data-play", "15s")], &[("data-play", "20s")]]);
    let shows_note = report.captions.iter().flatten().map(|caption| caption.contains("none of them has detected"));
    assert_eq!(Vec::from_iter(shows_note), [true, false]);
}

#[test]
fn joined_lines_are_recognized() {
    for text in [
        "monitors a b c edition modern strategy connectivity",
        "monitors 3 # crash at 12s kill a",
        "\n  monitors 3 at 12s kill a\n",
        "title Failover monitors 3",
        "monitors a b c edition modern\nat 12s kill a",
    ] {
        assert!(has_joined_lines(text), "{text}");
    }
    let others = [
        "monitors 3\rat 5s kill a",
        "monitors 3 # a cluster of three monitors at rest",
        "{\"title\": \"x at 1s kill a\"}",
        "",
    ];
    for text in GALLERY.iter().map(|entry| entry.text).chain(others) {
        assert!(!has_joined_lines(text), "{text}");
    }
}

#[test]
fn errors_name_their_cause() -> Result<(), DocError> {
    let cases: [(&str, Attributes<'_>, &str); 18] = [
        ("monitors 3", &[("from", "10")], "from: expected a time such as `12s`"),
        ("monitors 3", &[("steps", "all")], "steps: expected"),
        ("monitors 3", &[("actions", "kill a restart b")], "actions: separate actions with `;`"),
        ("monitors 3", &[("actions", "boot d remove a")], "actions: separate actions with `;`"),
        ("monitors 3", &[("actions", "AQBvaBFZAAAAABAA9VHgwCg3rWn8fMaX8KL01A==")], "actions: `KEY_REDACTED`"),
        ("monitors 3\nat 5s kil a", &[], "line 2, column 7: `kil` is not an action"),
        ("monitors 3\n ask 5s \"Who?\" a* b", &[], "line 2, column 2: a figure cannot ask questions; use <mon-scope>"),
        (
            "",
            &[("scenario", "three-vs-four")],
            "a figure cannot compare two runs side by side; use <mon-scope>, or set `vary`",
        ),
        ("e1: 1 mons at {a=10.0.0.1:6789/0}", &[], "this looks like Ceph output"),
        (" \n", &[], "the figure has no scenario"),
        ("AQBvaBFZAAAAABAA9VHgwCg3rWn8fMaX8KL01A==", &[], "line 1, column 1: `KEY_REDACTED`"),
        ("monitors 3", &[("actions", "kill a; kill x")], "actions: "),
        ("monitors 3", &[("from", "soon")], "from: expected a time"),
        ("monitors 3", &[("from", "5s"), ("to", "5s")], "to: must be later"),
        ("monitors 31", &[("from", "80000s")], "from: the run is too long"),
        ("monitors 3", &[("view", "sequenze")], "view: `sequenze` is not a view; did you mean `sequence`?"),
        ("monitors 3", &[("loop", "twice")], "loop: expected"),
        ("monitors 3", &[("t", "5000")], "t: only <mon-scope> has this attribute"),
    ];
    for (text, attributes, expected) in cases {
        let message = parse_figure(text, attributes).expect_err(expected).to_string();
        assert!(message.starts_with(expected), "{message}");
    }
    let spec = parse_figure("monitors 3", &[])?;
    for (attribute, value) in [
        ("data-do", ""),
        ("data-do", "kil a"),
        ("data-play", "votes"),
        ("data-mon", "x"),
        ("data-expect", ""),
        ("data-expect", "leader x"),
        ("data-reset", "x"),
    ] {
        assert_eq!(read_links(&[&[(attribute, value)]])[0].parse(&spec.scenario).expect_err(value).path, attribute);
    }
    Ok(())
}

#[test]
fn a_code_figure_follows_the_named_monitor_or_the_last_running_one() -> Result<(), DocError> {
    let followed = |text, attributes| parse_figure(text, attributes).map(|spec| spec.code().map(|code| code.mon.0));
    assert_eq!(followed("monitors 3", &[("view", "code"), ("mon", " mon.b ")])?, Some(1));
    assert_eq!(followed("monitors 3", &[("view", "code")])?, Some(2));
    assert_eq!(followed("monitors 3\nat 5s kill c", &[("view", "code")])?, Some(1));
    assert_eq!(followed("monitors 1\nat 5s kill a", &[("view", "code")])?, Some(0));
    assert_eq!(followed("monitors 3", &[("mon", "x"), ("function", "x")])?, None, "ignored without the code view");
    Ok(())
}

#[test]
fn the_checker_reports_wrong_monitors_and_functions() {
    use FindingKind::{Invalid, ProbableMistake};
    let findings = |view, attribute| check("monitors 3", &[("view", view), ("from", "5s"), attribute], &[]).findings;
    for name in ["defer", "dispatch_op"] {
        assert_eq!(findings("code", ("function", name)), []);
    }
    for (view, attribute, kind, expected) in [
        ("code", ("mon", "x"), Invalid, "mon: `x` is not a monitor"),
        ("code", ("mon", ""), Invalid, "mon: "),
        ("code", ("mon", "7"), Invalid, "mon: "),
        ("code", ("function", "deferr"), Invalid, "did you mean `defer`?"),
        ("code", ("function", "declare_victory"), Invalid, "function: `declare_victory` is not a function in this"),
        ("code", ("function", "victory"), ProbableMistake, "function: the monitor has not called"),
        ("cluster", ("mon", "a"), Invalid, "mon: the browser ignores"),
    ] {
        let found: Vec<_> = findings(view, attribute).iter().map(|it| (it.kind, it.error.to_string())).collect();
        assert!(found.len() == 1 && found[0].0 == kind && found[0].1.contains(expected), "{attribute:?}: {found:?}");
    }
}
