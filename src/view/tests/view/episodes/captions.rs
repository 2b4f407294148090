//! The captions of continuous playback: how many there are, and how long each can be read.

use monscope_core::player::phases::Phases;
use monscope_core::player::phases::clock::PhaseClock;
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
