//! Moves from event to event, and from one step of an episode to the next.

use monscope_core::mon::Time;

use super::{Playback, Side, Track};
use crate::source::{Direction, SkipUnit};

impl Playback {
    /// Pauses, and lets `move_track` take the run on `side` to another position.
    pub(super) fn jump(&mut self, side: Side, move_track: impl FnOnce(&mut Track)) {
        self.pause();
        move_track(self.track_mut(side));
        if side == Side::Second {
            self.follow_second();
        }
        self.count_seek();
    }

    pub(super) fn skip(&mut self, side: Side, unit: SkipUnit, direction: Direction) {
        if side == Side::First && direction == Direction::Forward {
            // This is no seek, because listeners must get the events that it plays.
            self.pause();
            self.first.source_mut().skip(unit, direction);
        } else {
            self.jump(side, |track| track.source_mut().skip(unit, direction));
        }
    }

    pub(super) fn step(&mut self, side: Side, direction: Direction, is_animated: bool) {
        if self.track(side).is_recorded() {
            // A recording has no episodes.
            self.skip(side, SkipUnit::Election, direction);
        } else if direction == Direction::Back {
            let (player, phases) = self.track_mut(side).player_and_phases();
            let at = phases.episodes.previous_stop(player);
            self.pause_at(at);
        } else {
            self.go_to_next_step(side, is_animated);
        }
    }

    fn go_to_next_step(&mut self, side: Side, is_animated: bool) {
        // A second click completes the step in progress, so that every click counts.
        if self.is_playing
            && let Some(at) = self.step_stop_time
        {
            self.pause_at(at);
            self.finish_seek();
            self.align_second();
            self.update_both_phases(true);
        }

        let (player, phases) = self.track_mut(side).player_and_phases();
        // Until a large cluster has been analyzed, move by phase instead of blocking the page.
        let stop = if phases.episodes.is_analyzed(player) { phases.episodes.next_stop(player) } else { None };
        let is_settled = phases.episodes.is_settled(player);
        match stop {
            Some(at) => self.go_to_step(at, is_animated && !is_settled),
            None => self.jump(side, |track| {
                let (player, phases) = track.player_and_phases();
                phases.seek_next(player);
            }),
        }
    }

    pub(super) fn go_to_conclusion(&mut self, side: Side, is_animated: bool) {
        let (player, phases) = self.track_mut(side).player_and_phases();
        phases.episodes.complete(player, 0);
        if let Some(end) = phases.episodes.conclusion_time(player)
            && end > player.now()
        {
            self.go_to_step(end, is_animated);
        }
    }

    fn go_to_step(&mut self, at: Time, is_animated: bool) {
        if is_animated {
            self.set_playing(true);
            self.step_stop_time = Some(at);
        } else {
            self.pause_at(at);
        }
    }
}
