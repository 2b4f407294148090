//! Advances a playing run by one animation frame.

use monscope_core::mon::Time;
use monscope_core::player::Clock;

use super::playback::{Frame, Playback, PlaybackTarget};
use super::refresh_rate::DueUpdate;
use super::{RunState, UpdateRate};
use crate::browser::prefers_reduced_motion;

impl PlaybackTarget for RunState {
    fn playback(&self) -> &Playback {
        &self.playback
    }

    fn is_busy(&self) -> bool {
        self.is_seeking()
    }

    fn advance(&self, frame: Frame) {
        let is_stepped = prefers_reduced_motion();
        let (stop_time, speedup) = self.prepare_next_stop(is_stepped);
        let start_version = self.player.borrow().version();
        let has_moved = {
            let mut clock = self.playback.clock.borrow_mut();
            clock.skips_idle_time = speedup.is_some();
            self.play(&mut clock, frame.elapsed_us() * speedup.unwrap_or(1), is_stepped)
        };
        if !has_moved {
            return;
        }
        self.align_second();

        let (now, is_stopped) = self.with_source(|source| (source.now(), source.is_stopped()));
        let loop_start = self.start_of_finished_loop(now);
        let has_stopped = if self.is_recorded() {
            // A recording stops at its end, unless a loop ends there too.
            is_stopped && loop_start.is_none()
        } else {
            // A breakpoint stays hit until the next event, and must not stop playback again when it resumes.
            is_stopped && self.player.borrow().version() != start_version
        };

        if has_stopped || stop_time.is_some_and(|at| now >= at) {
            self.playback.is_playing.set(false);
            self.after_command();
        } else if let Some(from) = loop_start {
            self.with_source_mut(|source| source.seek(from));
            self.after_seek();
        } else if is_stepped {
            // In stepped playback a frame stays on screen for a while, so update all the text to match it.
            self.after_command();
        } else {
            self.redraw_on_schedule(frame.now_ms);
        }
    }
}

impl RunState {
    /// Makes the player stop where playback pauses next. Returns that time, and the speedup until then. Any speedup,
    /// even 1, lets the clock fast-forward idle periods.
    fn prepare_next_stop(&self, is_stepped: bool) -> (Option<Time>, Option<u64>) {
        if self.is_recorded() {
            return (None, None);
        }
        let Some(stop_time) = self.playback.stop_time.get().or(self.playback.step_stop_time.get()) else {
            return self.features.next_stop(self, is_stepped);
        };
        let can_fast_forward = self.prepare_stop(stop_time);
        (Some(stop_time), can_fast_forward.then_some(1))
    }

    /// Plays for `real_us` microseconds of wall-clock time. Returns whether the view needs redrawing.
    fn play(&self, clock: &mut Clock, real_us: u64, is_stepped: bool) -> bool {
        let is_simulated = !self.is_recorded();
        if is_simulated && !self.playback.is_real_time.get() {
            return self.play_phases(clock, real_us, is_stepped);
        }
        if is_stepped {
            return self.with_source_mut(|source| source.advance_in_steps(clock, real_us));
        }

        if is_simulated && let Some(second) = self.second() {
            clock.play_beside(real_us, &mut self.player.borrow_mut(), Some(&mut second.0.player.borrow_mut()));
        } else {
            self.with_source_mut(|source| source.advance(clock, real_us));
        }
        true
    }

    /// Returns the start of the active loop, if playback has reached its end.
    fn start_of_finished_loop(&self, now: Time) -> Option<Time> {
        let loop_range =
            if self.is_recorded() { self.replay_loop_range.get() } else { self.features.active_loop(self) };
        let (from, to) = loop_range?;
        (now >= to).then_some(from)
    }

    /// Updates the parts of the page that are due at `now_ms`.
    fn redraw_on_schedule(&self, now_ms: f64) {
        let has_new_event = self.version() != self.drawn_version.get();
        match self.playback.refresh_schedule.take_due_update(now_ms) {
            DueUpdate::Countdowns(extent) => self.redraw(extent),
            DueUpdate::Log => {
                self.for_each_run(Self::update_log);
                self.update_revision(|revision| revision.redraws += 1);
                self.notify(UpdateRate::Text);
                self.redraw_cluster();
            }
            DueUpdate::AnimationOnly if has_new_event => self.redraw_cluster(),
            DueUpdate::AnimationOnly => self.notify(UpdateRate::Frame),
        }
    }

    /// Shows a new event in the cluster view at once. The panels are more expensive and follow on their own schedule.
    fn redraw_cluster(&self) {
        self.for_each_run(|run| drop(run.cached_scene.take()));
        self.drawn_version.set(self.version());
        self.notify(UpdateRate::Frame);
        self.notify(UpdateRate::ClusterRedraw);
    }
}
