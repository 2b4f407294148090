//! How often each part of the page is updated during playback. Animation is updated in every frame. Text is updated
//! less often, because a frame that changes the DOM costs ten times as much.

const COUNTDOWN_INTERVAL_MS: f64 = 200.0;

/// The update interval of the text around the cluster.
const TEXT_INTERVAL_MS: f64 = 400.0;

const LOG_INTERVAL_MS: f64 = 1_000.0;

/// The updates that are due in a frame.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum DueUpdate {
    /// No text is due; only the animation advances.
    AnimationOnly,
    /// The countdowns, and optionally the text around the cluster.
    Countdowns(Redraw),
    Log,
}

/// Whether a redraw includes the text around the cluster.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Redraw {
    WithText,
    WithoutText,
}

#[derive(Default)]
pub(super) struct RefreshSchedule {
    last_countdown_ms: f64,
    last_text_ms: f64,
    last_log_ms: f64,
}

impl RefreshSchedule {
    /// Returns the update that is due at `now_ms`, and restarts its interval.
    pub(super) fn take_due_update(&mut self, now_ms: f64) -> DueUpdate {
        let restart_if_due = |last_update_ms: &mut f64, interval_ms| {
            let has_elapsed = now_ms - *last_update_ms >= interval_ms;
            if has_elapsed {
                *last_update_ms = now_ms;
            }
            has_elapsed
        };

        // The log is expensive, so it gets a frame of its own.
        if restart_if_due(&mut self.last_log_ms, LOG_INTERVAL_MS) {
            return DueUpdate::Log;
        }
        if restart_if_due(&mut self.last_countdown_ms, COUNTDOWN_INTERVAL_MS) {
            let is_text_due = restart_if_due(&mut self.last_text_ms, TEXT_INTERVAL_MS);
            return DueUpdate::Countdowns(if is_text_due { Redraw::WithText } else { Redraw::WithoutText });
        }
        DueUpdate::AnimationOnly
    }
}
