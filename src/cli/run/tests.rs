//! Tests that JSON output is streamed, and is complete even when the player discards old events.

use std::io::{self, Write};

use monscope_core::input;
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::text::Lang;

use super::json;
use crate::progress::Progress;

/// A scenario whose repeated elections produce more events than the player retains.
const LONG_SCENARIO: &str =
    "monitors 5\nevery 10s from 1s to 30000s kill 0 then restart 0 after 4s\nexpect at 9s leader 1";

fn long_scenario_player() -> Player {
    Player::new(input::read(LONG_SCENARIO).expect("a scenario"))
}

/// A writer that accepts a fixed number of bytes, then fails with a broken pipe.
struct LimitedPipe {
    remaining_bytes: usize,
}

impl Write for LimitedPipe {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.remaining_bytes = self.remaining_bytes.checked_sub(bytes.len()).ok_or(io::ErrorKind::BrokenPipe)?;
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

#[test]
fn output_is_streamed_during_the_run() {
    let mut player = long_scenario_player();
    let until = Time::from_ms(30_000_000);
    let result = json::write(
        &mut player,
        &Default::default(),
        until,
        Lang::En,
        &Progress::hidden(),
        &mut LimitedPipe { remaining_bytes: 100_000 },
    );
    assert!(result.is_err(), "the run should stop when its output is closed");
    assert!(player.now() < Time::from_ms(100_000), "{}", player.now());
}

#[test]
#[ignore = "slow; `make test-long` runs it"]
fn every_event_is_printed() {
    let (mut player, mut out) = (long_scenario_player(), Vec::new());
    let until = Time::from_ms(30_000_000);
    let outcome = json::write(&mut player, &Default::default(), until, Lang::En, &Progress::hidden(), &mut out)
        .expect("writing to memory succeeds");
    assert!(!outcome.passed(), "the expectation that mon.b leads should fail");
    let text = String::from_utf8(out).expect("JSON is UTF-8");
    let event_count = player.world().last_event() as usize;
    assert!(player.events().len() < event_count, "the oldest events should have been evicted");
    let mut lines = text.lines();
    for id in 1..=event_count {
        let line = lines.next().expect("one line per event");
        assert!(line.starts_with(&format!("{{\"id\":{id},")), "{line}");
    }
    let trailing_lines: Vec<&str> = lines.collect();
    assert_eq!(trailing_lines.len(), 2, "expected the expectation's result and the snapshot");
    assert_eq!(trailing_lines[0], r#"{"expect":"expect at 9s leader 1","met":false}"#);
    // `Player::lines`, which the web UI uses for its export, must format events in the same way.
    let last_chunk = player.lines().last().expect("the last chunk");
    let last_line = last_chunk.lines().last().expect("the last event");
    assert!(text.contains(last_line), "{last_line}");
}
