//! Tests of what steps show, on screen and on paper, and of how long they take.

use monscope_core::player::phases::PhaseKind;
use monscope_core::player::phases::clock::PhaseClock;
use monscope_core::player::phases::time_lapse::TimeLapse;

use super::*;
use crate::figure::subject::Subject;

const FRAME_MS: u64 = 20;

/// Plays the last step as the page does. Returns the phase and the caption of each frame.
fn play_step(text: &str, links: &[Attributes<'_>], is_limited: bool) -> Vec<(PhaseKind, String)> {
    let (spec, links) = parse(text, STEPS, links);
    let mut player = spec.new_player();
    let cue = click(&spec, &links, links.len() - 1, &mut player).expect("a valid step").cue;
    let final_moment = (player.now(), player.world().last_event());
    player.seek(cue.start);
    let (mut clock, mut phases, mut frames) = (PhaseClock::default(), Phases::new(&player), Vec::new());
    clock.time_lapse =
        if is_limited { cue.clip.time_lapse(&player, &phases, cue.stop, Lang::En) } else { TimeLapse::default() };
    while player.now() < cue.stop {
        player.pause_at(Some(cue.stop));
        phases.update(&player);
        let caption = if clock.time_lapse.is_hurried(player.now()) { Clip::hurried_caption } else { Clip::caption };
        frames.push((
            phases.all()[phases.current_index(&player)].kind,
            caption(&cue.clip, &player, &phases, Lang::En).text(),
        ));
        clock.fast_forward = player.now() < phases.fast_forward_end(&player, cue.stop);
        clock.play(FRAME_MS * 1_000, 1_000, (&mut player, &mut phases), None);
    }
    assert_eq!((player.now(), player.world().last_event()), final_moment);
    frames
}

/// Returns the duration of the last step, and that of its longest Vote phase, in milliseconds.
fn time_step(text: &str, links: &[Attributes<'_>], is_limited: bool) -> (u64, u64) {
    let frames = play_step(text, links, is_limited);
    let vote_frames = frames.split(|(kind, _)| *kind != Vote).map(<[_]>::len).max().unwrap_or(0);
    (frames.len() as u64 * FRAME_MS, vote_frames as u64 * FRAME_MS)
}

#[test]
fn a_long_step_takes_at_most_twenty_seconds_and_shows_its_deciding_vote() {
    let disallowed = "monitors 3\nedition modern\nstrategy connectivity\ndisallowed c";
    let cases: [(&str, &[Attributes<'_>], bool); 8] = [
        ("monitors 3", &[&[("data-play", "10m")]], false),
        ("monitors 5", &[&[("data-do", "kill a"), ("data-play", "10m")]], true),
        ("monitors 3", &[&[("data-do", "kill a b"), ("data-play", "1h")]], false),
        ("monitors 3", &[&[("data-do", "cut a - b"), ("data-play", "5m")]], true),
        ("monitors 3\nat 2m kill a\nat 4m restart a\nat 6m kill b", &[&[("data-play", "10m")]], true),
        ("monitors 3\nevery 2s from 12s to 5m commit 1", &[&[("data-play", "5m")]], false),
        (disallowed, &[&[("data-do", "cut a - b")]], true),
        (STRETCH, &[&[("data-do", "cut a - c; cut a - d; cut b - c; cut b - d")], &[("data-do", "heal")]], true),
    ];
    for (text, links, has_election) in cases {
        let (duration_ms, vote_ms) = time_step(text, links, true);
        assert!((3_000..=20_000).contains(&duration_ms), "{text} {links:?}: {duration_ms}");
        assert!(!has_election || vote_ms >= 1_600, "{text} {links:?}: {vote_ms}");
    }
}

#[test]
fn compressed_rounds_share_one_caption() {
    let text = "monitors 3\nedition modern\nstrategy connectivity\ndisallowed c";
    let frames = play_step(text, &[&[("data-do", "cut a - b")]], true);
    let captions: Vec<_> =
        frames.chunk_by(|a, b| a.1 == b.1).map(|it| (&it[0].1, it.len() as u64 * FRAME_MS)).collect();
    assert!(captions.len() < 15 && captions.iter().filter(|(_, ms)| *ms <= 300).count() <= 3, "{captions:#?}");
    assert!(captions.iter().any(|(text, ms)| text.contains("repeated elections") && *ms >= 2_000), "{captions:#?}");
}

#[test]
fn a_single_election_keeps_its_pace() {
    for action in ["kill a", "quorum exit a", "partition a b | c d e"] {
        let [limited, usual] = [true, false].map(|it| time_step("monitors 5", &[&[("data-do", action)]], it));
        assert_eq!(limited, usual, "{action}");
    }
}

#[test]
fn steps_show_the_notes_that_follow_their_actions() {
    let text = "monitors 3\nnote 10s \"Calm.\"\nnote 15s \"My words.\"";
    let note = |text, attributes, stop| {
        let (spec, links) = parse(text, attributes, &[&[("data-do", "kill a"), ("data-play", stop)]]);
        let mut player = spec.new_player();
        let clip = click(&spec, &links, 0, &mut player).expect("a valid link").cue.clip.clone();
        let note = clip.note(&player, Lang::En).map(str::to_owned);
        player.apply(Action::Kill(vec![MonId(1)])).expect("a valid action");
        assert_eq!(clip.note_times(&player), [], "the reader has acted");
        note
    };
    assert_eq!(note(text, STEPS, "16s").as_deref(), Some("My words."));
    assert_eq!(note(text, STEPS, "11s"), None, "that note describes the cluster before the step");
    assert_eq!(note(text, &[("from", "10s")], "16s"), None, "without steps, the reader chooses the time");
    assert_eq!(note("", &[("steps", ""), ("from", "5s"), ("scenario", "leader-dies")], "12s"), None);

    let alternative: Attributes<'_> = &[("data-reset", ""), ("data-do", "kill c"), ("data-play", "16s")];
    let first: Attributes<'_> = &[("data-reset", ""), ("data-do", "kill a"), ("data-play", "16s")];
    let captions = check(text, STEPS, &[first, alternative]).captions;
    assert_eq!(Vec::from_iter(captions.iter().flatten().map(|caption| caption == "My words.")), [true, false]);
}

#[test]
fn a_call_is_found_long_after_it_happened() {
    let attributes = [STEPS, &[("view", "code"), ("mon", "c"), ("function", "defer")]].concat();
    for text in ["monitors 3", "monitors 5\nedition modern\nstrategy connectivity"] {
        let (spec, links) = parse(text, &attributes, &[KILL_A, &[("data-play", "10m")]]);
        let mut player = spec.new_player();
        click(&spec, &links, 1, &mut player).expect("a valid step");
        let target = spec.code().and_then(|code| code.target()).expect("a function");
        assert!(target.is_called_since(&spec.new_player(), &player), "{text}");
    }
}

#[test]
fn paper_shows_the_first_result_that_is_not_a_healthy_cluster() {
    let leader = |text, attributes, links: &[Attributes<'_>]| {
        let (spec, links) = parse(text, attributes, links);
        Subject::find(&spec, &links).map(|subject| subject.player.snapshot().leader)
    };
    let (commit, kill_b): (Attributes<'_>, Attributes<'_>) = (&[("data-do", "commit 1")], &[("data-do", "kill b")]);
    assert_eq!(leader("monitors 3", STEPS, &[&[("data-reset", "")], commit, KILL_A, kill_b]), Some(Some(1)));
    assert_eq!(leader("monitors 3", STEPS, &[commit]), Some(Some(0)));
    assert_eq!(leader("monitors 3", &[("from", "10s")], &[]), None);
    assert_eq!(
        leader("monitors 3\nnote 50s \"Stuck.\"", STEPS, &[KILL_A, kill_b, &[("data-play", "50s")]]),
        Some(None)
    );
    assert_eq!(
        leader("monitors 3\nat 1s kill a", STEPS, &[&[("data-do", "restart a")]]),
        None,
        "only a repair follows"
    );
    let repaired = "monitors 3\nat 10s kill a\nat 60s restart a";
    assert_eq!(leader(repaired, &[], &[]), Some(Some(1)));
    assert_eq!(leader(repaired, &[("from", "12s")], &[]), None, "it opens on the fault");
    assert_eq!(leader(repaired, &[("view", "code"), ("function", "defer")], &[]), None, "it opens on a call");
}

#[test]
fn the_checker_reports_a_function_or_note_that_no_step_shows() {
    let code = |mon, function| [STEPS, &[("view", "code"), ("mon", mon), ("function", function)]].concat();
    for (note, attributes, expected) in [
        ("", code("c", "defer"), None),
        ("", code("b", "victory"), None),
        ("", code("c", "handle_nak"), Some("in any step")),
        // mon.b defers only during the startup.
        ("", code("b", "defer"), Some("in any step")),
        ("note 15s \"Wait.\"", STEPS.to_vec(), None),
        ("note 50s \"Done.\"", STEPS.to_vec(), Some("no step shows the note at 50")),
        ("note 15s \"Wait.\"", vec![("from", "10s")], Some("add `steps`")),
    ] {
        let findings = check(&format!("monitors 3\n{note}"), &attributes, &[KILL_A]).findings;
        assert_eq!(findings.len(), usize::from(expected.is_some()), "{attributes:?}: {findings:?}");
        for (finding, text) in findings.iter().zip(expected) {
            let kind = if note.is_empty() { FindingKind::Warning } else { FindingKind::Invalid };
            assert!(finding.kind == kind && finding.error.text(Lang::En).contains(text), "{finding:?}");
        }
    }
}
