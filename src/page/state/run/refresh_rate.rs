//! How often the page follows while time passes. What moves does so every frame; a frame that changes the document
//! costs ten times as much as one that leaves it as it is, and nobody reads that fast.

use std::cell::Cell;

/// Countdowns move on so often, in milliseconds.
const COUNTDOWN_MS: f64 = 200.0;

/// The words around the ring follow so often.
const TEXT_MS: f64 = 400.0;

/// What is to be read follows so often.
const LOG_MS: f64 = 1_000.0;

/// And why something happened follows so often: it is a page to read, and the most that changes at once.
const WHY_MIN_MS: f64 = 2_000.0;

/// Where that takes long it follows more rarely: after so many times the length of its frame, up to this.
const WHY_FRAME_FACTOR: f64 = 100.0;
const WHY_MAX_MS: f64 = 8_000.0;

/// What is to follow in a frame.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Due {
    /// Only what moves.
    Nothing,
    /// Countdowns, and the words around the ring or not.
    Countdowns { words: bool },
    /// The log, and why something happened or not.
    Log { why: bool },
}

pub(super) struct RefreshSchedule {
    countdown: Cell<f64>,
    words: Cell<f64>,
    texts: Cell<f64>,
    why: Cell<f64>,
    /// How long the latest reason stays at least; `None`: it came with the frame before.
    why_interval: Cell<Option<f64>>,
}

impl Default for RefreshSchedule {
    fn default() -> Self {
        let never = || Cell::new(0.0);
        Self {
            countdown: never(),
            words: never(),
            texts: never(),
            why: never(),
            why_interval: Cell::new(Some(WHY_MIN_MS)),
        }
    }
}

impl RefreshSchedule {
    /// What is due in the frame at `now`, `since` the one before, both in milliseconds.
    pub(super) fn due(&self, now: f64, since: f64) -> Due {
        let is_due = |last: &Cell<f64>, every| {
            let due = now - last.get() >= every;
            last.set(if due { now } else { last.get() });
            due
        };
        let why_interval = self.why_interval.get();
        let why_interval = why_interval.unwrap_or(WHY_MIN_MS.max(since * WHY_FRAME_FACTOR).min(WHY_MAX_MS));
        self.why_interval.set(Some(why_interval));
        // Much changes with texts: they have a frame of their own.
        if is_due(&self.texts, LOG_MS) {
            let why = is_due(&self.why, why_interval);
            if why {
                self.why_interval.set(None);
            }
            return Due::Log { why };
        }
        if is_due(&self.countdown, COUNTDOWN_MS) {
            let words = is_due(&self.words, TEXT_MS);
            return Due::Countdowns { words };
        }
        Due::Nothing
    }
}
