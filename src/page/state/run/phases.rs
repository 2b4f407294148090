//! Playback and seeking by election phase.

use monscope_core::mon::{MonId, Time};
use monscope_core::player::phases::Phases;
use monscope_core::player::phases::time_lapse::TimeLapse;
use monscope_core::player::{Clock, Player};
use monscope_view::timeline::phase_bar::PhaseSegment;

use super::{RunHandle, RunState};

impl RunHandle {
    /// Makes playback pause at `at`.
    pub(crate) fn stop_at(&self, at: Time) {
        self.0.playback.stop_time.set(Some(at));
    }

    pub(crate) fn set_time_lapse(&self, time_lapse: TimeLapse) {
        self.0.playback.phase_clock.borrow_mut().time_lapse = time_lapse;
    }

    /// Whether the time-lapse is playing the phases too quickly for their captions.
    pub(crate) fn is_hurried(&self) -> bool {
        self.is_playing() && self.0.playback.phase_clock.borrow().time_lapse.is_hurried(self.now())
    }

    pub(crate) fn is_in_time_lapse(&self) -> bool {
        self.0.playback.phase_clock.borrow().time_lapse.contains(self.now())
    }

    /// Reads the phases of the simulation, brought up to date with the player.
    pub(crate) fn phases<T>(&self, read: impl FnOnce(&Phases, &Player) -> T) -> T {
        let player = self.0.player.borrow();
        // The borrow fails in a nested call, where the outer call has already updated the phases.
        if let Ok(mut phases) = self.0.phases.try_borrow_mut() {
            let phases = phases.get_or_insert_with(|| Phases::new(&player));
            phases.update(&player);
            self.0.analyze_episodes(phases, &player);
        }

        match &*self.0.phases.borrow() {
            Some(phases) => read(phases, &player),
            None => read(&Phases::new(&player), &player),
        }
    }

    /// During a network partition, shows the phases of the side that contains `monitor`.
    pub(crate) fn follow_side(&self, monitor: MonId) {
        self.0.with_phases_mut(|_, phases| phases.follow_side_of(Some(monitor)));
        self.0.after_command();
    }

    /// Pauses at the start of a segment of the phase bar.
    pub(crate) fn go_to_phase(&self, segment: PhaseSegment) {
        self.seek_phase(|player, _| player.seek_phase(segment.first_event, segment.start));
    }

    pub(super) fn seek_phase(&self, seek: impl FnOnce(&mut Player, &mut Phases)) {
        self.pause_for_step();
        self.0.with_phases_mut(seek);
        self.0.after_seek();
    }

    /// The `speed` option, in thousandths of real time. `None` if playback follows the phases.
    pub(crate) fn real_time_speed(&self) -> Option<u32> {
        self.0.playback.is_real_time.get().then(|| self.clock().speed_milli())
    }

    pub(crate) fn set_real_time_speed(&self, speed_milli: Option<u32>) {
        self.0.playback.is_real_time.set(speed_milli.is_some());
        self.set_clock(|clock| {
            *clock = Clock::default();
            if let Some(speed_milli) = speed_milli {
                clock.set_speed_milli(speed_milli);
            }
        });
    }
}

impl RunState {
    /// Makes playback stop at `stop_time`. Returns whether enough of the current phase remains to fast-forward it.
    pub(super) fn prepare_stop(&self, stop_time: Time) -> bool {
        self.with_phases_mut(|player, phases| {
            player.pause_at(Some(stop_time));
            player.now() < phases.fast_forward_end(player, stop_time)
        })
    }

    /// Plays for `real_us` microseconds of wall-clock time, paced by phase. Returns whether the view needs redrawing.
    pub(super) fn play_phases(&self, clock: &Clock, real_us: u64, is_stepped: bool) -> bool {
        let mut phase_clock = self.playback.phase_clock.borrow_mut();
        phase_clock.fast_forward = clock.skips_idle_time;
        let mut play = |player: &mut Player, phases: &mut Phases, second: Option<(&mut Player, &mut Phases)>| {
            if is_stepped {
                return phase_clock.play_in_steps(real_us, clock.speed_milli(), (player, phases), second);
            }
            phase_clock.play(real_us, clock.speed_milli(), (player, phases), second);
            true
        };

        // `second()` borrows the player, so call it before the mutable borrow below.
        let second = self.second();
        self.with_phases_mut(|player, phases| match second {
            Some(second) => second.0.with_phases_mut(|second_player, second_phases| {
                play(player, phases, Some((second_player, second_phases)))
            }),
            None => play(player, phases, None),
        })
    }

    pub(super) fn with_phases_mut<T>(&self, change: impl FnOnce(&mut Player, &mut Phases) -> T) -> T {
        let mut player = self.player.borrow_mut();
        let mut phases = self.phases.borrow_mut();
        let phases = phases.get_or_insert_with(|| Phases::new(&player));
        phases.update(&player);
        change(&mut player, phases)
    }
}
