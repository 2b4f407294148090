//! Advances a playing run by one animation frame.

use monscope_core::mon::Time;
use monscope_core::player::episodes::conclusion::Outcome;

use super::{Playback, Track};

#[derive(Clone, Copy, Debug)]
pub struct Frame {
    /// The real time since the previous frame.
    pub elapsed_us: u64,
    /// Whether to jump from event to event, for reduced motion.
    pub is_stepped: bool,
}

/// How much of what is on screen a frame or a command has made outdated.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Extent {
    #[default]
    Nothing,
    /// Time has passed, so the text can follow at its usual rate.
    Time,
    Everything,
}

/// How to play the next frame.
#[derive(Clone, Copy, Default)]
pub(crate) struct Pace {
    pub stop_time: Option<Time>,
    /// The factor by which the frame is lengthened. Any factor, even 1, lets the clock fast-forward idle periods.
    pub speedup: Option<u64>,
}

impl Playback {
    /// Returns the pace up to the stop that a command has set, if one has.
    pub(crate) fn commanded_pace(&mut self) -> Option<Pace> {
        if self.is_recorded() {
            return Some(Pace::default());
        }
        let stop_time = self.stop_time.or(self.step_stop_time)?;
        let can_fast_forward = self.prepare_stop(stop_time);
        Some(Pace { stop_time: Some(stop_time), speedup: can_fast_forward.then_some(1) })
    }

    /// Makes the player stop at `stop_time`. Returns whether enough of the current phase remains to fast-forward it.
    pub(crate) fn prepare_stop(&mut self, stop_time: Time) -> bool {
        let (player, phases) = self.first.player_and_phases();
        player.pause_at(Some(stop_time));
        player.now() < phases.fast_forward_end(player, stop_time)
    }

    /// Whether playback may rush through the current period of both runs.
    pub(crate) fn is_idle(&mut self) -> bool {
        let (first, second) = self.both_tracks();
        is_idle(first) && second.is_none_or(is_idle)
    }

    /// Plays one frame. At the end of `loop_range`, playback returns to its start.
    pub(crate) fn play_frame(&mut self, frame: Frame, pace: Pace, loop_range: Option<(Time, Time)>) -> Extent {
        let start_version = self.player().version();
        self.clock.skips_idle_time = pace.speedup.is_some();
        let has_moved = self.play(frame.elapsed_us * pace.speedup.unwrap_or(1), frame.is_stepped);
        if !has_moved {
            return Extent::Nothing;
        }
        self.align_second();

        let now = self.first.now();
        let finished_loop = loop_range.filter(|(_, to)| now >= *to);
        let is_stopped = self.first.source().is_stopped();
        let has_stopped = if self.is_recorded() {
            // A recording stops at its end, unless a loop ends there too.
            is_stopped && finished_loop.is_none()
        } else {
            // A breakpoint stays hit until the next event, and must not stop playback again when it resumes.
            is_stopped && self.player().version() != start_version
        };

        if has_stopped || pace.stop_time.is_some_and(|at| now >= at) {
            self.is_playing = false;
            return Extent::Everything;
        }
        if let Some((from, _)) = finished_loop {
            self.first.source_mut().seek(from);
            self.count_seek();
            return Extent::Everything;
        }
        // A stepped frame stays on screen for a while, so all the text must match it.
        if frame.is_stepped { Extent::Everything } else { Extent::Time }
    }

    /// Plays for `real_us` microseconds of wall-clock time. Returns whether the view needs redrawing.
    fn play(&mut self, real_us: u64, is_stepped: bool) -> bool {
        let now = self.first.player.now();
        let is_simulated = !self.is_recorded();
        let second = self.second.as_mut().and_then(|second| second.track_at(now));

        if is_simulated && !self.is_real_time {
            let first = self.first.player_and_phases();
            let second = second.map(Track::player_and_phases);
            let speed_milli = self.clock.speed_milli();
            self.phase_clock.fast_forward = self.clock.skips_idle_time;
            if is_stepped {
                return self.phase_clock.play_in_steps(real_us, speed_milli, first, second);
            }
            self.phase_clock.play(real_us, speed_milli, first, second);
        } else if is_stepped {
            return self.first.source_mut().advance_in_steps(&mut self.clock, real_us);
        } else if is_simulated && let Some(second) = second {
            self.clock.play_beside(real_us, &mut self.first.player, Some(&mut second.player));
        } else {
            self.first.source_mut().advance(&mut self.clock, real_us);
        }
        true
    }
}

/// An election storm does not count as idle, even once its episode has concluded.
fn is_idle(track: &mut Track) -> bool {
    let (player, phases) = track.player_and_phases();
    let outcome = phases.episodes.current(player).map(|episode| episode.outcome());
    phases.is_idle(player) && outcome != Some(Outcome::RepeatedElections)
}
