//! Going through a run: step by step, to a moment, and round in a section.

use monscope_core::mon::Time;
use monscope_core::sim::EventId;
use monscope_core::view::{Direction, Stride};

use super::{RunHandle, reschedule};

impl RunHandle {
    pub fn step(&self) {
        self.skip(Stride::Event, Direction::Forward);
    }

    pub fn step_back(&self) {
        self.skip(Stride::Event, Direction::Back);
    }

    /// To the next event of an election.
    pub fn next_of_interest(&self) {
        self.skip(Stride::Election, Direction::Forward);
    }

    pub fn previous_of_interest(&self) {
        self.skip(Stride::Election, Direction::Back);
    }

    /// To the next mark of the timeline, or the previous one.
    pub fn to_mark(&self, next: bool) {
        self.skip(Stride::Mark, if next { Direction::Forward } else { Direction::Back });
    }

    /// To the moment right after an event that is known.
    pub fn go_to_event(&self, id: EventId) {
        self.pause_for_step();
        self.hands_on().go_to_event(id);
        self.0.past_changed();
    }

    pub fn restart(&self) {
        if self.is_recorded() {
            return self.go_to(Time::ZERO);
        }
        let first = self.first();
        first.hands_on().restart();
        first.0.past_changed();
    }

    fn skip(&self, stride: Stride, direction: Direction) {
        self.pause_for_step();
        self.0.source_mut(|source| source.skip(stride, direction));
        match direction {
            Direction::Forward => self.0.show(),
            Direction::Back => self.0.past_changed(),
        }
    }

    fn pause_for_step(&self) {
        let Self(first) = self.first();
        first.break_off();
        first.playback.playing.set(false);
        reschedule(&first);
    }

    /// To the run that somebody left by acting in its past.
    pub fn back_to_left(&self) {
        self.0.playback.playing.set(false);
        let until = self.hands_on().turn_to_left();
        if let Some(until) = until {
            self.go_to(until);
        }
    }

    /// Plays a section again and again, or none. One that has no length is none.
    pub fn set_section(&self, section: Option<(Time, Time)>) {
        let Self(first) = self.first();
        first.shown_section().set(section.filter(|(from, to)| from < to));
        first.show();
    }

    /// The section begins now, or ends now; its other end stays, if it can.
    pub fn bound_section(&self, begins: bool) {
        let (now, until) = (self.now(), self.end());
        let (from, to) = self.section().unwrap_or((Time::ZERO, until));
        self.set_section(Some(if begins {
            (now, if to > now { to } else { until })
        } else {
            (if from < now { from } else { Time::ZERO }, now)
        }));
    }
}
