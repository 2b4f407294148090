//! Stepping through a run, and looping a section of it.

use monscope_core::mon::Time;
use monscope_core::sim::{Event, EventId};
use monscope_view::source::{Direction, SkipUnit};

use super::{RunHandle, reschedule_frames};

impl RunHandle {
    /// Pauses right after a known event.
    pub(crate) fn go_to_event(&self, id: EventId) {
        self.pause_for_step();
        self.player_mut().go_to_event(id);
        self.0.after_seek();
    }

    /// Pauses right after a decision, which may not have been played yet.
    pub(crate) fn go_to_decision(&self, decision: &Event) {
        self.pause_for_step();
        self.player_mut().go_to_moment(decision.at, Some(decision.id.get()));
        self.0.after_seek();
    }

    pub(crate) fn restart(&self) {
        if self.is_recorded() {
            self.go_to(Time::ZERO);
            return;
        }
        let first_run = self.first();
        first_run.player_mut().restart();
        first_run.0.after_seek();
    }

    /// Pauses and moves to the next or previous event, election event or mark.
    pub(crate) fn skip(&self, stride: SkipUnit, direction: Direction) {
        self.pause_for_step();
        self.0.with_source_mut(|source| source.skip(stride, direction));
        match direction {
            Direction::Forward => self.0.after_command(),
            Direction::Back => self.0.after_seek(),
        }
    }

    pub(super) fn pause_for_step(&self) {
        let Self(first_run) = self.first();
        first_run.abort_seek();
        first_run.playback.is_playing.set(false);
        reschedule_frames(&first_run);
    }

    /// Restores the run that was discarded when the user rewound and applied a new action.
    pub(crate) fn return_to_abandoned_run(&self) {
        self.0.playback.is_playing.set(false);
        let abandoned_end = self.player_mut().switch_to_abandoned_run();
        if let Some(abandoned_end) = abandoned_end {
            self.go_to(abandoned_end);
        }
    }

    /// Sets or clears the time range to loop. An empty range clears it.
    pub(crate) fn set_loop_range(&self, range: Option<(Time, Time)>) {
        let Self(first_run) = self.first();
        first_run.current_loop_range().set(range.filter(|(from, to)| from < to));
        first_run.after_command();
    }
}
