//! Exports a run's events as JSON Lines.

use serde::Serialize;

use crate::player::Player;
use crate::sim::Trace;

/// The target number of events per chunk. The last step of a chunk can add a few more.
const PIECE: u32 = 1_000;

/// An iterator over chunks of JSON Lines. It replays its own copy of the run, so the player can continue independently.
#[derive(Debug)]
pub struct Lines {
    past: Player,
    until: u32,
}

#[doc(hidden)]
impl Player {
    /// Returns all events up to the current position, one per line, in chunks to limit memory use.
    pub fn lines(&self) -> Lines {
        let begins = self.history.latest(|frame| frame.world.last_event() == 0);
        let past = Self { scenario: self.scenario.clone(), ..self.replay(begins, Trace::default()) };
        Lines { past, until: self.world.last_event() }
    }
}

impl Lines {
    pub fn percent(&self) -> u8 {
        let given = u64::from(self.past.world.last_event()) * 100;
        (given / u64::from(self.until.max(1))).min(100) as u8
    }
}

impl Iterator for Lines {
    type Item = String;

    fn next(&mut self) -> Option<String> {
        let past = &mut self.past;
        let from = past.world.last_event();
        let until = self.until.min(from.saturating_add(PIECE));
        while past.world.last_event() < until {
            past.go_on()?;
        }
        let events = past.trace.between(from, self.until);
        let piece = (!events.is_empty()).then(|| events.iter().map(|event| line(&past.event_view(event))).collect());
        past.trace.begin_after(past.world.last_event());
        piece
    }
}

/// Serializes a value from [`super::snapshot`] as one line of JSON, including the newline.
pub fn line(value: &impl Serialize) -> String {
    // Serialization fails only for maps with non-string keys, which these values do not contain.
    let mut line = serde_json::to_string(value).unwrap_or_default();
    line.push('\n');
    line
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::mon::{MonId, Time};
    use crate::scenario::{Action, gallery};

    #[test]
    fn a_run_has_a_line_an_event() {
        for entry in gallery::GALLERY {
            let mut player = Player::new(crate::scenario::read(entry.text).expect(entry.slug));
            player.advance_to(Time::from_ms(60_000));
            assert!(player.apply(Action::Kill(vec![MonId(0)])).is_ok(), "{}", entry.slug);
            player.advance_to(Time::from_ms(100_000));
            let mut lines = player.lines();
            assert_eq!(lines.percent(), 0);
            let text: String = lines.by_ref().collect();
            assert_eq!(lines.percent(), 100);
            let expected = player.events().iter().map(|event| line(&player.event_view(event)));
            assert_eq!(text, expected.collect::<String>(), "{}", entry.slug);
            assert!(text.contains("\"action\":\"kill"), "{}", entry.slug);
        }
    }

    #[test]
    fn a_long_run_is_told_from_its_beginning_to_the_present() {
        let scenario = "monitors 5\nevery 10s from 1s to 30000s kill 0 then restart 0 after 4s";
        let mut player = Player::new(crate::scenario::read(scenario).expect("a scenario"));
        player.advance_to(Time::from_ms(30_000_000));
        player.seek(Time::from_ms(29_000_000));
        let now = player.world().last_event();
        assert!(player.events().len() < now as usize, "not all are kept");
        let mut id = 0;
        for piece in player.lines() {
            for told in piece.lines() {
                id += 1;
                assert!(told.starts_with(&format!("{{\"id\":{id},")), "{told}");
            }
        }
        assert_eq!(id, now);
    }
}
