//! How often each part of the page is updated during playback. Animation is updated in every frame. Text is updated
//! less often, because a frame that changes the DOM costs ten times as much.

use std::cell::Cell;

/// The update interval of countdowns.
const COUNTDOWN_MS: f64 = 200.0;

/// The update interval of the text around the cluster.
const TEXT_MS: f64 = 400.0;

/// The update interval of the log.
const LOG_MS: f64 = 1_000.0;

/// The shortest update interval of the Why panel, which has the most text.
const WHY_MIN_MS: f64 = 2_000.0;

/// On a slow device, the interval is this multiple of the duration of the frame that updated the panel.
const WHY_FRAME_FACTOR: f64 = 100.0;
const WHY_MAX_MS: f64 = 8_000.0;

/// The updates that are due in a frame.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Due {
    /// Only the animation.
    Nothing,
    /// The countdowns, and optionally the text around the cluster.
    Countdowns { text: bool },
    /// The log, and optionally the Why panel.
    Log { why: bool },
}

pub(super) struct RefreshSchedule {
    countdown: Cell<f64>,
    text: Cell<f64>,
    log: Cell<f64>,
    why: Cell<f64>,
    /// The current interval of the Why panel. `None` if the previous frame updated it and is yet to be measured.
    why_interval: Cell<Option<f64>>,
}

impl Default for RefreshSchedule {
    fn default() -> Self {
        let never = || Cell::new(0.0);
        Self {
            countdown: never(),
            text: never(),
            log: never(),
            why: never(),
            why_interval: Cell::new(Some(WHY_MIN_MS)),
        }
    }
}

impl RefreshSchedule {
    /// Returns what is due at `now`, given the time `since` the previous frame. Both are in milliseconds.
    pub(super) fn due(&self, now: f64, since: f64) -> Due {
        let is_due = |last: &Cell<f64>, every| {
            let due = now - last.get() >= every;
            last.set(if due { now } else { last.get() });
            due
        };
        let why_interval = self.why_interval.get();
        let why_interval = why_interval.unwrap_or(WHY_MIN_MS.max(since * WHY_FRAME_FACTOR).min(WHY_MAX_MS));
        self.why_interval.set(Some(why_interval));
        // The log is expensive, so it gets a frame of its own.
        if is_due(&self.log, LOG_MS) {
            let why = is_due(&self.why, why_interval);
            if why {
                self.why_interval.set(None);
            }
            return Due::Log { why };
        }
        if is_due(&self.countdown, COUNTDOWN_MS) {
            let text = is_due(&self.text, TEXT_MS);
            return Due::Countdowns { text };
        }
        Due::Nothing
    }
}
