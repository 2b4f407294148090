//! Seeking. A seek does a bounded amount of work at a time, so that the caller can spread a long one over frames.

use monscope_core::mon::Time;

use super::{Moment, Playback};

/// The number of simulation steps in one slice of a seek.
pub(super) const STEPS_PER_SLICE: usize = 500;

impl Playback {
    /// Whether a seek has not arrived yet. Playback waits for it.
    pub const fn is_seeking(&self) -> bool {
        self.seek_target.is_some()
    }

    /// The target of the unfinished seek and its progress in percent, if there is one.
    pub fn seek_progress(&self) -> Option<(Time, u8)> {
        let (to, _) = self.seek_target?;
        let percent = self.player().now().as_micros() * 100 / to.as_micros().max(1);
        Some((to, percent.min(99) as u8))
    }

    /// The target of the unfinished seek, or else the player's position.
    pub fn target_moment(&self) -> Moment {
        self.seek_target.unwrap_or_else(|| self.player().moment())
    }

    /// Seeks the recording if one is shown, or else starts to seek the simulation.
    pub(crate) fn seek(&mut self, moment: Moment) {
        if self.is_recorded() {
            let (at, _) = moment;
            self.first.source_mut().seek(at);
            self.count_seek();
        } else {
            self.seek_target = Some(moment);
            self.seek_slice();
        }
    }

    /// Does one slice of the unfinished seek. Returns whether it has arrived.
    pub(crate) fn seek_slice(&mut self) -> bool {
        let Some((to, _)) = self.seek_target else { return true };
        // Every slice counts, so that the skipped events are not reported.
        self.count_seek();

        // The second run catches up first, because it can need many more steps for the same time.
        let has_arrived = self.catch_up_second(to) && self.first.player.seek_incrementally(to, STEPS_PER_SLICE);
        if has_arrived {
            self.finish_seek();
        }
        has_arrived
    }

    /// Completes the unfinished seek, however long that takes.
    pub(crate) fn finish_seek(&mut self) {
        if let Some((at, event_count)) = self.seek_target.take() {
            self.first.player.go_to_moment(at, event_count);
            self.count_seek();
        }
    }

    /// Ends the unfinished seek at the time that it has reached.
    pub(crate) fn abort_seek(&mut self) {
        if self.seek_target.take().is_some() {
            let player = &mut self.first.player;
            player.seek(player.now());
        }
    }

    pub(super) fn cancel_seek(&mut self) {
        if self.is_seeking() {
            self.pause();
            self.count_seek();
        }
    }

    pub(super) fn restart(&mut self) {
        if self.is_recorded() {
            self.seek((Time::ZERO, None));
            return;
        }
        self.abort_seek();
        self.first.player.restart();
        self.count_seek();
    }

    pub(super) fn pause(&mut self) {
        self.abort_seek();
        self.is_playing = false;
    }

    pub(super) fn pause_at(&mut self, at: Time) {
        self.pause();
        self.seek((at, None));
    }
}
