//! How often each part of the page is updated during playback. Animation is updated in every frame. Text is updated
//! less often, because a frame that changes the DOM costs ten times as much.

use std::cell::Cell;

const COUNTDOWN_MS: f64 = 200.0;

/// The update interval of the text around the cluster.
const TEXT_MS: f64 = 400.0;

const LOG_MS: f64 = 1_000.0;

/// The updates that are due in a frame.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Due {
    /// Only the animation.
    Nothing,
    /// The countdowns, and optionally the text around the cluster.
    Countdowns { text: bool },
    Log,
}

#[derive(Default)]
pub(super) struct RefreshSchedule {
    countdown: Cell<f64>,
    text: Cell<f64>,
    log: Cell<f64>,
}

impl RefreshSchedule {
    /// Returns what is due at `now`, which is in milliseconds.
    pub(super) fn due(&self, now: f64) -> Due {
        let is_due = |last: &Cell<f64>, every| {
            let due = now - last.get() >= every;
            last.set(if due { now } else { last.get() });
            due
        };
        // The log is expensive, so it gets a frame of its own.
        if is_due(&self.log, LOG_MS) {
            return Due::Log;
        }
        if is_due(&self.countdown, COUNTDOWN_MS) {
            let text = is_due(&self.text, TEXT_MS);
            return Due::Countdowns { text };
        }
        Due::Nothing
    }
}
