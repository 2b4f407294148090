//! The captions of continuous playback: how many there are, and how long each can be read.

use monscope_core::mon::Span;
use monscope_core::player::Player;
use monscope_core::player::phases::clock::PhaseClock;
use monscope_core::player::phases::{PhaseKind, Phases};
use monscope_core::text::Lang;
use monscope_view::episodes::captions;

use super::play_until;

const FRAME_MS: u64 = 20;

/// Each of the README's experiments, and its repair.
const EXPERIMENTS: [(&str, &str); 3] =
    [("kill a", "restart a"), ("partition a b | c d e", "heal"), ("quorum exit a", "quorum enter a")];

/// Plays the episode that begins at `start_s` up to its conclusion. Returns each caption with its screen time in ms.
fn watch(scenario: &str, start_s: u64) -> Vec<(String, u64)> {
    let mut player = play_until(scenario, start_s);
    let (mut phases, mut clock, mut frames) = (Phases::analyzed(&player), PhaseClock::default(), Vec::new());
    while !phases.episodes.is_settled(&player) {
        frames.push(captions::playback_caption(&phases, &player, Lang::En).text());
        clock.play(FRAME_MS * 1_000, 1_000, (&mut player, &mut phases), None);
    }
    frames.chunk_by(|a, b| a == b).map(|chunk| (chunk[0].clone(), chunk.len() as u64 * FRAME_MS)).collect()
}

fn words_per_minute(captions: &[(String, u64)]) -> u64 {
    let word_count: usize = captions.iter().map(|(text, _)| text.split(' ').count()).sum();
    word_count as u64 * 60_000 / captions.iter().map(|(_, screen_ms)| screen_ms).sum::<u64>()
}

#[test]
fn the_readme_experiments_play_at_a_reading_pace() {
    for (fault, repair) in EXPERIMENTS {
        let scenario = format!("monitors 5; seed 42; latency 20ms..60ms; at 5s {fault}; at 30s {repair}");
        for captions in [watch(&scenario, 5), watch(&scenario, 30)] {
            assert!(words_per_minute(&captions) <= 300, "{scenario}: {captions:#?}");
            for words in ["Acks go to", "has declared victory"] {
                assert!(captions.iter().any(|(text, _)| text.contains(words)), "{scenario}: {captions:#?}");
            }
        }
    }
}

#[test]
fn every_caption_lasts_a_second_whatever_the_seed() {
    let others = [("kill d", "restart d"), ("kill a b c", "restart a"), ("cut a - b", "heal"), ("pause a", "resume a")];
    for (seed, (fault, repair)) in (0..70).zip(EXPERIMENTS.iter().chain(&others).cycle()) {
        let scenario = format!("monitors 5; seed {seed}; latency 20ms..60ms; at 5s {fault}");
        for captions in [watch(&scenario, 5), watch(&format!("{scenario}; at 60s {repair}"), 60)] {
            assert!(captions.iter().all(|(_, screen_ms)| *screen_ms >= 1_000), "{scenario}: {captions:#?}");
        }
    }
}

#[test]
fn playback_holds_a_caption_for_every_wait_and_every_new_epoch() {
    for (seed, (fault, repair)) in (0..45).zip(EXPERIMENTS.iter().cycle()) {
        let edition = if seed % 2 == 0 { "" } else { "edition modern; " };
        let first = format!("monitors 5; {edition}seed {seed}; latency 20ms..60ms; at 5s {fault}");
        for (scenario, start_s) in [(format!("{first}; at 60s {repair}"), 60), (first, 5)] {
            let captions = watch(&scenario, start_s);
            let count_held = |words: &[String]| {
                let has_words = |text: &str| words.iter().any(|word| text.contains(word));
                captions.iter().filter(|(text, screen_ms)| has_words(text) && *screen_ms >= 1_700).count()
            };

            let mut player = play_until(&scenario, start_s);
            let phases = Phases::analyzed(&player);
            let outlook = phases.episodes.outlook(&player).expect("an analyzed episode");
            let waits = outlook.phases.iter().filter(|phase| phase.kind == PhaseKind::Wait);
            let long_waits = waits.filter(|wait| wait.end.is_some_and(|end| end.since(wait.start) >= Span::SECOND));
            let wait_words = ["is waiting", "but needs", "too few"].map(String::from);
            assert!(count_held(&wait_words) >= long_waits.count(), "{scenario}: {captions:#?}");

            // The minority's rounds have no captions.
            if fault.starts_with("partition") {
                continue;
            }
            let mut epochs = vec![highest_epoch(&player)];
            while !phases.episodes.is_settled(&player) {
                player.step();
                epochs.push(highest_epoch(&player));
            }
            epochs.dedup();
            for epoch in &epochs[1..] {
                let words = ["its epoch to", "next odd epoch,", "in epoch"].map(|words| format!("{words} {epoch}."));
                assert!(count_held(&words) > 0, "{scenario}, epoch {epoch}: {captions:#?}");
            }
        }
    }
}

fn highest_epoch(player: &Player) -> u32 {
    player.world().monitors().iter().map(|monitor| monitor.elector.epoch()).max().unwrap_or(0)
}

#[test]
fn a_plain_failover_plays_for_less_than_ten_seconds() {
    for seed in 0..20 {
        let captions = watch(&format!("monitors 5; seed {seed}; latency 20ms..60ms; at 5s kill a"), 5);
        let is_plain = captions.iter().any(|(text, _)| text.ends_with("victory, raising its epoch to 6."));
        let screen_ms: u64 = captions.iter().map(|(_, screen_ms)| screen_ms).sum();
        assert!(!is_plain || screen_ms <= 9_800 + FRAME_MS, "{seed}: {captions:#?}");
    }
}
