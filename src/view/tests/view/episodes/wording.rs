//! What the explanation of a common fault must say, and must not repeat, with any seed.

use monscope_core::player::episodes::Episodes;
use monscope_core::player::episodes::step::StepKind;
use monscope_core::player::phases::Phases;
use monscope_core::text::Lang;
use monscope_view::episodes::{EpisodeText, captions};

use super::{analyze_episodes, play_until};

/// Returns the text of the last episode, for each of several seeds.
fn last_episodes(actions: &str) -> impl Iterator<Item = String> {
    (0..20).map(move |seed| {
        let player = play_until(&format!("monitors 5; seed {seed}; {actions}"), 150);
        let text =
            EpisodeText::new(&analyze_episodes(&player).current(&player).expect("an episode"), &player, Lang::En);
        text.steps.iter().map(|step| step.text.text() + "\n").collect::<String>() + &text.latest(Lang::En)
    })
}

#[test]
fn a_vote_still_counts_after_its_voter_is_lost() {
    for (fault, voters) in [("kill d", "mon.d"), ("cut a - d", "mon.d"), ("partition a b | c d e", "mon.c and mon.d")] {
        for text in last_episodes(&format!("at 10s kill e; at 24s {fault}")) {
            assert_eq!(text.matches(&format!(". {voters} had voted before the fault")).count(), 1, "{text}");
        }
    }
    assert!(last_episodes("at 10s kill a").all(|text| !text.contains("before the fault")));
}

#[test]
fn a_title_gives_the_time_of_a_later_action_of_the_same_kind() {
    let player = play_until("monitors 5; at 10s pause d; at 14s pause c", 60);
    let text = super::transcript(&player, &mut Episodes::default(), Lang::En);
    assert!(text.contains("mon.d; ") && text.contains("mon.c at 14"), "{text}");
}

#[test]
fn a_winner_that_left_a_voter_out_is_not_excused_by_a_later_crash() {
    let script = "monitors 3; at 0s drop ack c -> a #1; at 5500ms kill a";
    let text = super::transcript(&play_until(script, 60), &mut Episodes::default(), Lang::En);
    assert!(text.contains("mon.a had won without mon.c's vote."), "{text}");
}

#[test]
fn the_rounds_of_an_old_minority_do_not_explain_a_lost_quorum() {
    for fault in ["kill c", "kill d", "pause c", "partition c | a b d e"] {
        for text in last_episodes(&format!("at 10s partition a b | c d e; at 40s {fault}")) {
            let mut steps = text.lines().filter(|line| !line.starts_with("No monitor reacts"));
            assert!(steps.next().is_some_and(|step| step.contains("lease")), "{fault}: {text}");
        }
    }
    for text in last_episodes("at 10s partition a b | c d e; at 40s kill c; at 70s kill d") {
        assert!(!text.contains("mon.a's round"), "{text}");
    }
}

#[test]
fn an_episode_states_each_fact_once() {
    for (actions, fact, count) in [
        ("at 10s quorum exit a", "ignor", 1),
        ("at 10s cut a -> b", "unanimous", 1),
        ("at 10s cut a - e", "mon.e had not received the proposal", 1),
        ("at 10s kill c; at 35s restart c", "as leader", 0),
        ("at 10s kill a; at 35s restart a", "mon.b had stepped down as leader", 1),
        ("at 10s quorum exit d; at 10s quorum exit e; at 30s cut a - c", "enough monitors that can vote", 1),
    ] {
        last_episodes(actions).for_each(|text| assert_eq!(text.matches(fact).count(), count, "{actions}: {text}"));
    }
}

#[test]
fn a_jump_in_the_epoch_names_the_proposals_that_caused_it() {
    let player = play_until("monitors 5; seed 42; latency 20ms..60ms; at 5s quorum exit a", 20);
    let text = super::transcript(&player, &mut Episodes::default(), Lang::En);
    assert!(text.contains("epoch 9. mon.b, mon.c and mon.e had already proposed, raising the epoch to 7."), "{text}");
}

#[test]
fn the_caption_names_the_same_monitor_as_the_latest_step() {
    for (seed, action) in (0..60).zip(["kill a", "quorum exit a", "restart a"].iter().cycle()) {
        let mut player = play_until(&format!("monitors 5; seed {seed}; latency 20ms..60ms; at 10s {action}"), 10);
        let (phases, mut count) = (Phases::analyzed(&player), 0);
        while !phases.episodes.is_settled(&player) {
            player.step();
            let caption = captions::caption_beside_why(&phases, &player, Lang::En).text();
            let Some(step) = phases.episodes.current(&player).and_then(|it| it.steps().last()) else { continue };
            let words = match step.kind {
                StepKind::TimedOut { .. } => "has timed out",
                StepKind::Proposed(_) => "has proposed",
                StepKind::Acked { .. } => "Acks go",
                _ => continue,
            };
            if caption.contains(words) {
                let name = &player.scenario().monitors[step.mon.index()].name;
                assert!(caption.contains(&format!("mon.{name}")), "{seed}, {action}: {caption} {step:?}");
                count += 1;
            }
        }
        assert!(count > 0);
    }
}

#[test]
fn a_step_names_the_right_monitors_and_reasons() {
    for (script, right, wrong) in [
        ("monitors 3; at 10s kill c", "a majority wins at the timeout", "Only a unanimous"),
        ("monitors 3; at 10s partition a b | c; at 40s heal", "mon.c had been probing", "got through"),
        ("monitors 5; at 10s partition a b c | d e; at 23s heal", "probing when the proposal arrived", "by then"),
        ("monitors 3; at 10s partition a | b c; at 21s restart a", "the link was cut", "while down"),
        ("monitors 3; at 10s partition a | b c; at 12s quorum exit a", "lease", "ignoring acks"),
        ("monitors 3; at 10s pause c; at 24s resume c", "mon.c acked mon.a", "mon.b and mon.c acked"),
    ] {
        let player = play_until(script, 90);
        let text =
            EpisodeText::new(&analyze_episodes(&player).current(&player).expect("an episode"), &player, Lang::En);
        let text: String = text.steps.iter().map(|step| step.text.text() + "\n").collect();
        assert!(text.contains(right) && !text.contains(wrong), "{script}: {text}");
    }
}
