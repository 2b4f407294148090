//! Exports a run's events as JSON Lines.

use serde::Serialize;

use crate::player::Player;
use crate::sim::Trace;

/// The target number of events per chunk. A chunk can hold a few more, because one simulation step can produce several
/// events.
const EVENTS_PER_CHUNK: u32 = 1_000;

/// An iterator over chunks of JSON Lines. It replays its own copy of the run, so the player can continue independently.
#[derive(Debug)]
pub struct Lines {
    replay: Player,
    final_event_id: u32,
}

#[doc(hidden)]
impl Player {
    /// Returns all events up to the current position, one per line, in chunks to limit memory use.
    pub fn lines(&self) -> Lines {
        let first_keyframe = self.history.latest_matching(|keyframe| keyframe.world.last_event() == 0);
        // A replay has an empty scenario, but describing an action needs the real one.
        let replay = Self { scenario: self.scenario.clone(), ..self.replay_from(first_keyframe, Trace::default()) };
        Lines { replay, final_event_id: self.world.last_event() }
    }
}

impl Lines {
    /// Returns the percentage of the events that have been exported so far.
    pub fn percent(&self) -> u8 {
        let scaled_event_count = u64::from(self.replay.world.last_event()) * 100;
        (scaled_event_count / u64::from(self.final_event_id.max(1))).min(100) as u8
    }
}

impl Iterator for Lines {
    type Item = String;

    fn next(&mut self) -> Option<String> {
        let replay = &mut self.replay;
        let chunk_start = replay.world.last_event();
        let chunk_end = self.final_event_id.min(chunk_start.saturating_add(EVENTS_PER_CHUNK));
        while replay.world.last_event() < chunk_end {
            replay.process_next()?;
        }

        let events = replay.trace.between(chunk_start, self.final_event_id);
        let chunk: String = events.iter().map(|event| line(&replay.event_view(event))).collect();
        replay.trace.begin_after(replay.world.last_event());
        if chunk.is_empty() { None } else { Some(chunk) }
    }
}

/// Serializes a value from `super::snapshot` as one line of JSON, including the newline.
pub fn line(value: &impl Serialize) -> String {
    // Ignore errors: only a map with non-string keys fails to serialize, and the API's types contain none.
    let mut line = serde_json::to_string(value).unwrap_or_default();
    line.push('\n');
    line
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::mon::{MonId, Time};
    use crate::scenario::gallery;
    use crate::sim::Action;

    #[test]
    fn each_event_is_one_line() {
        for entry in gallery::GALLERY {
            let mut player = Player::new(crate::scenario::parse(entry.text).expect(entry.slug));
            player.advance_to(Time::from_ms(60_000));
            assert!(player.apply(Action::Kill(vec![MonId(0)])).is_ok(), "{}", entry.slug);
            player.advance_to(Time::from_ms(100_000));
            let mut chunks = player.lines();
            assert_eq!(chunks.percent(), 0);
            let text: String = chunks.by_ref().collect();
            assert_eq!(chunks.percent(), 100);
            let expected_lines = player.events().iter().map(|event| line(&player.event_view(event)));
            assert_eq!(text, expected_lines.collect::<String>(), "{}", entry.slug);
            assert!(text.contains("\"action\":\"kill"), "{}", entry.slug);
        }
    }

    #[test]
    fn a_long_run_is_exported_up_to_the_current_position() {
        let scenario_text = "monitors 5\nevery 10s from 1s to 30000s kill 0 then restart 0 after 4s";
        let mut player = Player::new(crate::scenario::parse(scenario_text).expect("a scenario"));
        player.advance_to(Time::from_ms(30_000_000));
        player.seek(Time::from_ms(29_000_000));
        let current_event_id = player.world().last_event();
        assert!(player.events().len() < current_event_id as usize, "the oldest events should have been evicted");
        let mut expected_id = 0;
        for chunk in player.lines() {
            for line in chunk.lines() {
                expected_id += 1;
                assert!(line.starts_with(&format!("{{\"id\":{expected_id},")), "{line}");
            }
        }
        assert_eq!(expected_id, current_event_id);
    }
}
