//! Seeking. A long seek continues in the background, one slice per frame, so that the page stays responsive.

use std::cell::RefMut;
use std::rc::Rc;

use gloo_render::{AnimationFrame, request_animation_frame};
use monscope_core::mon::Time;
use monscope_core::player::Player;

use super::{RunHandle, RunState, reschedule_frames};
use crate::browser::now_ms;

/// Maximum time that a seek may block the page. A longer seek continues in the background.
const MAX_BLOCKING_MS: f64 = 100.0;

/// The time per frame for a background seek.
const FRAME_BUDGET_MS: f64 = 10.0;

const PROGRESS_INTERVAL_MS: f64 = 400.0;

/// The number of simulation steps between two checks of the deadline.
const STEPS_PER_BATCH: usize = 500;

pub(super) struct BackgroundSeek {
    target_time: Time,
    /// The event count of the target, which distinguishes positions at the same time. See [`Player::moment`].
    event_count: Option<u32>,
    last_progress_ms: f64,
    frame_request: Option<AnimationFrame>,
}

impl RunHandle {
    /// Seeks the recording if one is shown, or else the simulation.
    pub(crate) fn go_to(&self, at: Time) {
        if !self.first().is_recorded() {
            self.first().go_to_moment(at, None);
            return;
        }
        self.0.with_source_mut(|source| source.seek(at));
        self.0.after_seek();
    }

    /// Seeks to a [`Player::moment`].
    pub(crate) fn go_to_moment(&self, to: Time, event_count: Option<u32>) {
        self.0.end_background_seek();
        if self.0.seek_within_budget(to, MAX_BLOCKING_MS) {
            self.0.player.borrow_mut().go_to_moment(to, event_count);
        } else {
            RunState::start_background_seek(&self.0, to, event_count);
        }
        self.0.after_seek();
    }

    /// The target of the background seek and its progress in percent, if there is one.
    pub(crate) fn seek_progress(&self) -> Option<(Time, u8)> {
        let seek = self.0.background_seek.borrow();
        let to = seek.as_ref()?.target_time;
        let percent = self.with_player(Player::now).as_micros() * 100 / to.as_micros().max(1);
        Some((to, percent.min(99) as u8))
    }

    /// The target of the background seek, or else the current [`Player::moment`].
    pub(crate) fn target_moment(&self) -> (Time, Option<u32>) {
        match &*self.0.background_seek.borrow() {
            Some(seek) => (seek.target_time, seek.event_count),
            None => self.with_player(Player::moment),
        }
    }

    /// Cancels the background seek and pauses where it got to. Returns whether there was one.
    pub(crate) fn cancel_seek(&self) -> bool {
        let was_seeking = self.0.abort_seek();
        if was_seeking {
            self.0.playback.is_playing.set(false);
            self.0.after_seek();
        }
        was_seeking
    }

    /// Borrows the player for a change, which aborts any background seek.
    pub(super) fn player_mut(&self) -> RefMut<'_, Player> {
        self.0.abort_seek();
        self.0.player.borrow_mut()
    }

    /// Completes the background seek synchronously, because API calls expect the state at its target.
    pub(super) fn finish_seek(&self) {
        if let Some(BackgroundSeek { target_time, event_count, .. }) = self.0.end_background_seek() {
            self.0.player.borrow_mut().go_to_moment(target_time, event_count);
            self.0.after_seek();
        }
    }
}

/// Seeks for at most `MAX_BLOCKING_MS`. Returns whether the player reached `to`.
pub(super) fn seek_blocking(player: &mut Player, to: Time) -> bool {
    repeat_within_budget(MAX_BLOCKING_MS, || player.seek_incrementally(to, STEPS_PER_BATCH))
}

/// Calls `step` until it returns `true` or the time is up.
fn repeat_within_budget(budget_ms: f64, mut step: impl FnMut() -> bool) -> bool {
    let deadline_ms = now_ms() + budget_ms;
    loop {
        if step() {
            return true;
        }
        if now_ms() >= deadline_ms {
            return false;
        }
    }
}

impl RunState {
    pub(super) fn start_background_seek(this: &Rc<Self>, target_time: Time, event_count: Option<u32>) {
        *this.background_seek.borrow_mut() =
            Some(BackgroundSeek { target_time, event_count, last_progress_ms: now_ms(), frame_request: None });
        // Suspends playback during the seek.
        reschedule_frames(this);
        Self::request_seek_frame(this);
    }

    /// Seeks for at most `budget_ms`. Returns whether the target was reached.
    fn seek_within_budget(&self, to: Time, budget_ms: f64) -> bool {
        let second = self.second();
        let mut player = self.player.borrow_mut();
        repeat_within_budget(budget_ms, || {
            // The second run catches up first, because it can need many more steps for the same time.
            if let Some(second) = &second {
                let has_caught_up =
                    second.0.player.borrow_mut().seek_incrementally(player.now().min(to), STEPS_PER_BATCH);
                if !has_caught_up {
                    return false;
                }
            }
            player.seek_incrementally(to, STEPS_PER_BATCH)
        })
    }

    pub(super) fn is_seeking(&self) -> bool {
        self.background_seek.borrow().is_some()
    }

    /// Removes the background seek before it has arrived, and resumes the playback that it had suspended.
    fn end_background_seek(&self) -> Option<BackgroundSeek> {
        let seek = self.background_seek.take()?;
        if let Some(this) = self.weak_self.upgrade() {
            reschedule_frames(&this);
        }
        Some(seek)
    }

    /// Ends the background seek at the time that it has reached. Returns whether there was one.
    pub(super) fn abort_seek(&self) -> bool {
        let was_seeking = self.end_background_seek().is_some();
        if was_seeking {
            let mut player = self.player.borrow_mut();
            let now = player.now();
            player.seek(now);
        }
        was_seeking
    }

    fn request_seek_frame(this: &Rc<Self>) {
        let weak_run = Rc::downgrade(this);
        let frame_request = request_animation_frame(move |now_ms| {
            let Some(state) = weak_run.upgrade() else { return };
            state.continue_seek(now_ms);
            if state.is_seeking() {
                Self::request_seek_frame(&state);
            } else {
                reschedule_frames(&state);
            }
        });

        if let Some(seek) = &mut *this.background_seek.borrow_mut() {
            seek.frame_request = Some(frame_request);
        }
    }

    fn continue_seek(&self, now_ms: f64) {
        let Some(mut seek) = self.background_seek.take() else {
            return;
        };
        if self.seek_within_budget(seek.target_time, FRAME_BUDGET_MS) {
            self.player.borrow_mut().go_to_moment(seek.target_time, seek.event_count);
            self.after_seek();
            return;
        }

        let is_report_due = now_ms - seek.last_progress_ms >= PROGRESS_INTERVAL_MS;
        if is_report_due {
            seek.last_progress_ms = now_ms;
        }
        *self.background_seek.borrow_mut() = Some(seek);
        if is_report_due {
            // Count this as a seek, so that the skipped events are not reported.
            self.update_revision(|revision| revision.seeks += 1);
            self.after_command();
        }
    }
}
