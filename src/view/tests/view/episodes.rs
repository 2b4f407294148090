//! Episodes: where they begin, what they say, and how playback uses them.

mod blame;
mod captions;
mod causes;
mod conclusions;
mod oracle;
mod properties;
pub(crate) mod random;
mod votes;
mod wording;

use monscope_core::input::read;
use monscope_core::mon::{Kind, MonId, Span, State, Time};
use monscope_core::player::Player;
use monscope_core::player::episodes::Episodes;
use monscope_core::player::episodes::conclusion::Outcome;
use monscope_core::player::episodes::step::StepKind;
use monscope_core::player::phases::Phases;
use monscope_core::player::phases::clock::PhaseClock;
use monscope_core::scenario::gallery;
use monscope_core::sim::Action;
use monscope_core::text::Lang;
use monscope_test_support::cases::scaled;
use monscope_test_support::dice::Dice;
use monscope_test_support::undo::undo;
use monscope_view::episodes::captions::caption;
use monscope_view::episodes::row::{ChipKind, episode_chips};
use monscope_view::episodes::{EpisodeText, repair_label};
use monscope_view::timeline::phase_bar::{PhaseBar, SegmentKind};

fn play_until(text: &str, seconds: u64) -> Player {
    let mut player = Player::new(read(&text.replace("; ", "\n")).unwrap_or_else(|error| panic!("{text}: {error}")));
    player.advance_to(Time::from_ms(seconds * 1_000));
    player
}

/// Analyzes every episode that has begun.
pub(crate) fn analyze_episodes(player: &Player) -> Episodes {
    let mut episodes = Episodes::default();
    episodes.complete(player, usize::MAX);
    episodes
}

/// Formats the episodes after startup.
fn transcript(player: &Player, episodes: &mut Episodes, lang: Lang) -> String {
    episodes.complete(player, usize::MAX);
    let mut out = String::new();
    for text in episodes.started(player).skip(1).map(|episode| EpisodeText::new(&episode, player, lang)) {
        out += &format!("{}\n", text.title);
        text.steps.iter().for_each(|step| out += &format!("  - {}\n", step.text.text()));
        text.conclusion.iter().for_each(|conclusion| out += &format!("  = {}\n", conclusion.text()));
    }
    out
}

#[test]
fn explanations_match_the_transcript() {
    let stretch = format!("{}; at 10s partition 0 1 | 2 3", random::STRETCH.replace('\n', "; "));
    let scripts = [
        "monitors 5; at 10s kill a; at 40s restart a; at 60s cut a - b",
        "monitors 5; at 10s quorum exit a; at 40s quorum enter a",
        "monitors 5; at 10s kill a; at 11s kill b; at 12s kill c",
        "monitors 5; at 10s cut a -> b",
        "monitors 5; at 10s cut a - e",
        "monitors 5; at 10s kill d; at 10s cut c -> a",
        "monitors 5; at 10s cut c - d; at 20s pause a; at 22s resume a; at 50s resume a",
        "monitors 5; at 10s partition a b | c d e; at 40s partition a c | b d e",
        "monitors 2; at 10s kill b; at 30s remove b",
        "monitors 2; at 10s remove b; at 10s remove a",
        "monitors 5; at 10s remove e; at 10s remove d",
        "monitors 5; edition modern; strategy disallow; at 10s disallow a; at 10s disallow b; at 10s disallow c",
        "monitors 3; at 10s clock c +6s; at 60s commit 1; at 60s commit 1 mon c",
        "monitors 1; at 10s boot b",
        "monitors 3; at 10s kill c; at 30s commit 50; at 40s restart c",
        "monitors 3; edition modern; strategy disallow; disallowed b c; at 10s kill a",
        "monitors 5; edition modern; strategy connectivity; at 10s cut a - b",
        "monitors 3; at 10s latency 3s; at 20s restart c",
        "monitors 3; at 11s clock c +8s",
        "monitors 3; at 20s kill a; at 21s clock b +5s; at 21.5s clock b +4s",
        "monitors 2; at 20s kill a; at 21s clock b -1ms",
        "monitors 3; every 10s from 10s to 60s kill c then restart c after 4s",
        "monitors 3; every 20s from 10s to 600s kill c then restart c after 4s",
        "monitors 5; at 10s cut a - b; every 5s from 12s to 600s commit 1",
        "monitors 3; every 1s from 12s to 600s commit 1",
        "monitors 5; at 10s kill a; at 12s remove a",
        "monitors 3; at 10s kill a; at 10s clock b -120s; at 10s clock c -120s",
        "monitors 5; at 10s partition a b | c d e; at 40s kill c; at 80s heal",
        "monitors 3; at 10s kill a b; at 45s restart a",
        "monitors 5; at 10s kill c d e; at 43s restart c",
        "monitors 5; edition modern; min_mon_release tentacle; at 10s kill a",
        "monitors 5; at 10s quorum exit b; at 12s quorum enter b",
        "monitors 5; at 10s partition a b | c d e; at 45s heal",
        "monitors 3; at 10s partition a | b | c; at 40s heal a - b; at 43s commit 1",
        "monitors 3; at 10s pause c; at 40s resume c",
        "monitors 1; at 10s quorum exit a",
        "monitors 3; edition modern; at 10s disallow a",
        "monitors 5; seed 52; at 10s pause b; at 14s kill a",
        "monitors 3; edition modern; session messenger; seed 18; at 10s partition a | b c; at 50s heal",
        "monitors 3; at 10s latency a - c 7s; at 25s latency a - c 2ms",
        "monitors 3; at 10s quorum exit c; at 11s pause a; at 18s resume a",
        "monitors 3; edition modern; session messenger; seed 271; at 10s loss a - b 0.7; at 75s loss a - b 0",
        "monitors 3; edition modern; session messenger; at 10s loss a - b 1; at 130s loss a - b 0; at 130s kill c",
        "monitors 7; edition modern; strategy connectivity; seed 10; at 10s partition a b c | d e f g; at 60s heal",
        "monitors 3; at 10s remove a",
        "monitors 5; seed 341; at 10s kill a; at 22s restart a",
        "monitors 3; edition modern; strategy disallow; disallowed a; at 10s pause b; at 40s allow a; at 70s resume b",
        &stretch,
        "too-old",
    ];
    let mut out = String::new();
    for (script, lang) in scripts.iter().map(|script| (*script, Lang::En)).chain([(scripts[0], Lang::Zh)]) {
        let mut player =
            gallery::find(script).map_or_else(|| play_until(script, 0), |entry| Player::new(entry.scenario()));
        player.advance_to(Time::from_ms(150_000));
        let mut episodes = Episodes::default();
        out += &format!("# {script}\n{}", transcript(&player, &mut episodes, lang));
        while !episodes.search_repair_slice(&player) {}
        repair_label(&episodes, &player, lang).iter().for_each(|label| out += &format!("  > {label}\n"));
    }
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/view/episodes/transcript.txt");
    if std::env::var_os("UPDATE").is_some() {
        std::fs::write(path, &out).expect("the transcript");
    }
    assert_eq!(out, std::fs::read_to_string(path).expect("the transcript"), "rerun with UPDATE=1, and review the diff");
}

#[test]
fn each_moment_of_a_failover_shows_its_messages() {
    for seed in 0..10 {
        let mut player = play_until(&format!("monitors 5; seed {seed}; at 10s kill a"), 10);
        let (episodes, mut seen) = (analyze_episodes(&player), Vec::new());
        while let Some(stop) = episodes.next_stop(&player) {
            let previous = player.now();
            player.advance_to(stop);
            assert_eq!(episodes.previous_stop(&player), previous);
            let episode = episodes.current(&player).expect("an episode");
            let kind = match episode.steps().last().expect("a step").kind {
                _ if episode.conclusion.is_some() => continue,
                StepKind::TimedOut { .. } => Kind::Probe,
                StepKind::Proposed(_) => Kind::Propose,
                StepKind::Acked { .. } => Kind::Ack,
                StepKind::Won { .. } => Kind::Victory,
                _ => continue,
            };
            assert!(
                player
                    .world()
                    .wire()
                    .scheduled_flights()
                    .any(|it| it.message.body.kind() == kind && it.progress(stop) > 0)
            );
            seen.push(kind);
        }
        // With some seeds, a second election follows the first.
        assert!(
            seen[0] == Kind::Probe && seen.ends_with(&[Kind::Propose, Kind::Ack, Kind::Victory]),
            "{seed}: {seen:?}"
        );
    }
}

#[test]
fn playback_has_a_caption_per_phase_or_round_and_then_runs_in_real_time() {
    for action in ["kill a", "kill a b c", "cut a - b", "quorum exit a"] {
        let mut player = play_until(&format!("monitors 5; at 10s {action}"), 10);
        let (mut phases, mut clock, mut captions) = (Phases::analyzed(&player), PhaseClock::default(), Vec::new());
        let first_phase = phases.current_index(&player);
        while !phases.episodes.is_settled(&player) {
            captions.push(caption(&phases, &player, Lang::En).text());
            clock.play(16_000, 1_000, (&mut player, &mut phases), None);
        }
        captions.dedup();
        let steps = phases.episodes.current(&player).expect("an episode").all_steps;
        let later_rounds = steps.iter().filter(|it| matches!(it.kind, StepKind::Proposed(_)) && it.is_held).skip(1);
        let phase_count = phases.current_index(&player) - first_phase + 1;
        assert!(captions.len() <= phase_count + later_rounds.count(), "{action}: {captions:#?}");
        let start = player.now();
        (0..300).for_each(|_| clock.play(100_000, 1_000, (&mut player, &mut phases), None));
        assert_eq!(player.now().since(start).0 / 100_000, 300, "{action}");
    }
}

#[test]
fn the_caption_describes_a_sync() {
    let mut player = play_until("monitors 3; at 10s kill c; at 30s commit 50; at 40s restart c", 40);
    let mut captions = Vec::new();
    for _ in 0..50 {
        player.step();
        if player.world().monitor(MonId(2)).state == State::Synchronizing {
            captions.push(caption(&Phases::analyzed(&player), &player, Lang::En).text());
        }
    }
    assert!(!captions.is_empty() && captions.iter().all(|it| it.contains("synchronizing")), "{captions:?}");
}

#[test]
fn the_status_names_a_fault_unless_that_would_repeat_who_is_out_of_quorum() {
    for (actions, seconds, status) in [
        ("kill a b", 40, "mon.a and mon.b are out of quorum. /  / "),
        ("quorum exit a", 40, "mon.a is out of quorum. /  / "),
        ("kill e", 11, " / mon.e is down. / "),
        ("kill e; at 10s cut c - d", 40, "mon.e is out of quorum. / mon.e is down. The link"),
    ] {
        let player = play_until(&format!("monitors 5; at 10s {actions}"), seconds);
        let shown = oracle::screen_text(&player, &mut Phases::new(&player));
        assert!(shown.contains(status), "{shown}");
    }
}

#[test]
fn text_is_stable_during_recurring_faults_and_names_persistent_faults() {
    let flap = "every 10s from 30s to 600s cut d - e then heal after 5s";
    for (fault, repetition, outcome, persistent) in [
        (
            "kill e",
            "every 20s from 10s to 600s kill c then restart c after 4s",
            Outcome::RepeatedElections,
            "mon.e is down.",
        ),
        ("cut a - b", "every 30s from 10s to 600s restart e", Outcome::RepeatedElections, "mon.a and mon.b is cut."),
        ("kill a b c", flap, Outcome::NoQuorum, "mon.c are down."),
        ("kill c", flap, Outcome::Quorum, "mon.c is down."),
    ] {
        let mut player = play_until(&format!("monitors 5; at 10s {fault}; {repetition}"), 90);
        let mut phases = Phases::new(&player);
        let shown = oracle::screen_text(&player, &mut phases);
        let episode = phases.episodes.current(&player).expect("an episode");
        assert_eq!(episode.outcome(), outcome, "{fault}");
        for text in [&shown, &EpisodeText::new(&episode, &player, Lang::En).latest(Lang::En)] {
            assert!(text.contains(&format!("{persistent} The scenario keeps repeating")), "{text}");
        }
        for _ in 0..60 {
            player.advance_to(player.now() + Span::from_secs(1));
            assert_eq!(oracle::screen_text(&player, &mut phases), shown);
        }
    }
}

#[test]
fn seeking_undoing_and_acting_give_the_same_episodes_as_a_fresh_run() {
    for seed in 0..u64::from(scaled(30)) {
        let mut dice = Dice::new(seed);
        let mut player = play_until(
            dice.pick(&[
                "monitors 5; at 40s restart a",
                "monitors 5; every 9s from 9s to 900s restart e",
                "monitors 5; session lossy; loss 0.08",
            ]),
            5,
        );
        let mut episodes = Episodes::default();
        let mut other_run = (player.user_actions(), player.now());
        for _ in 0..25 {
            let mon = MonId(dice.below(5) as u8);
            match dice.below(8) {
                0 => _ = player.apply(Action::Kill(vec![mon])).expect("a valid action"),
                1 => _ = player.apply(Action::Restart(vec![mon])).expect("a valid action"),
                2 => _ = player.apply(Action::QuorumExit(mon)).expect("a valid action"),
                3 => _ = undo(&mut player),
                4 => {
                    let current_run = (player.user_actions(), player.now());
                    let (actions, at) = std::mem::replace(&mut other_run, current_run);
                    player.set_user_actions(&actions);
                    player.seek(at);
                }
                5 => player.seek(Time(dice.below(player.now().0))),
                _ => player.advance_to(player.now() + Span(dice.pick(&[1_000_000, 8_000_000, 90_000_000]))),
            }
            let fresh = transcript(&player, &mut Episodes::default(), Lang::En);
            assert_eq!(transcript(&player, &mut episodes, Lang::En), fresh, "seed {seed}");
        }
    }
}

#[test]
fn under_random_loss_a_later_election_begins_a_new_episode() {
    let player = play_until("monitors 5; session lossy; loss 0.05", 3_000);
    let episodes = analyze_episodes(&player);
    assert!(episodes.started(&player).len() > 2);
    for episode in episodes.started(&player).skip(1) {
        assert!(episode.actions.is_empty() && episode.conclusion.is_none_or(|it| it.is_provisional));
    }
}

#[test]
fn a_chance_victory_is_the_first_step_of_a_new_episode() {
    let player = play_until(random::LATE_RACES[0], 2_100);
    let episodes = analyze_episodes(&player);
    let episode = episodes.current(&player).expect("an episode");
    assert!(episode.actions.is_empty() && episode.outcome() == Outcome::NoQuorum);
    assert!(matches!(episode.steps().next().expect("a step").kind, StepKind::Won { .. }));
}

#[test]
fn an_open_question_hides_the_conclusion_and_the_schedule() {
    let script = "monitors 3; at 10s cut b - c; ask 10s \"Who leads?\" 0* 1; at 30s kill a";
    let mut player = play_until(script, 10);
    let visible = |player: &Player| {
        let phases = Phases::analyzed(player);
        let is_scheduled =
            episode_chips(&phases.episodes, player, false, Lang::En).iter().any(|it| it.kind == ChipKind::Scheduled);
        let has_outcome =
            PhaseBar::new(player, &phases).segments.iter().any(|it| matches!(it.kind, SegmentKind::Rest(_)));
        (phases.episodes.current(player).expect("an episode").outcome(), is_scheduled, has_outcome)
    };
    assert_eq!(visible(&player), (Outcome::Quorum, true, true));
    player.hold_at_question_from(Time::ZERO);
    assert_eq!(visible(&player), (Outcome::Undecided, false, false));
}

#[test]
fn the_row_folds_repetitions_and_marks_notes() {
    let player =
        play_until("monitors 3; every 20s from 10s to 9000s restart c; note 5s \"Watch.\"; at 9500s kill a", 500);
    let labels: Vec<_> =
        episode_chips(&analyze_episodes(&player), &player, true, Lang::En).into_iter().map(|it| it.label).collect();
    assert_eq!(
        labels,
        [
            "Start",
            "5 s · note",
            "10 s · restart mon.c → mon.a leads",
            "30 s · restart mon.c, repeated → repeated elections",
            "8990 s · restart mon.c (scheduled)",
            "9500 s · kill mon.a (scheduled)"
        ]
    );
}

#[test]
fn a_large_cluster_is_analyzed_in_slices() {
    let player = play_until("monitors 31; edition modern; at 2s kill 0", 30);
    let mut episodes = Episodes::default();
    let slice_count = (0..).take_while(|_| !episodes.analyze_slice(&player)).count();
    assert!(slice_count > 10);
    assert_eq!(episodes.current(&player).expect("an episode").outcome(), Outcome::Quorum);
}
