//! Runs that made way for another one: each can be had back.

use std::rc::Rc;

use monscope_core::lesson::Lesson;
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::scenario::Scenario;

use super::{Inner, RunHandle};

/// So many can be had back.
const MOST: usize = 16;

/// Enough of a run to have it again.
pub(super) struct Replaced {
    pub(super) scenario: Scenario,
    /// See [`RunHandle::bound_for`].
    pub(super) moment: (Time, Option<u32>),
    pub(super) section: Option<(Time, Time)>,
    pub(super) playing: bool,
    pub(super) waits_at_notes: bool,
    pub(super) src: Option<Rc<str>>,
    /// See [`Lesson::bookmark`].
    pub(super) lesson: String,
}

impl RunHandle {
    /// Puts another scenario on the stage, at its beginning; the run that was there can be had back.
    pub fn replace(&self, scenario: Scenario) {
        self.0.keep(self.as_replaced());
        self.load(scenario);
    }

    /// Another run can be had back, as if it had been on the stage before.
    pub fn offer(&self, scenario: Scenario, moment: (Time, Option<u32>), playing: bool) {
        let lesson = String::new();
        self.0.keep(Replaced { scenario, moment, section: None, playing, src: None, waits_at_notes: false, lesson });
    }

    /// Looks at the scenario of the run that [`Self::bring_back`] would bring back; `None`: there is none.
    pub fn replaced<T>(&self, look: impl FnOnce(&Scenario) -> T) -> Option<T> {
        let replaced = self.0.replaced.borrow();
        replaced.last().map(|last| look(&last.scenario))
    }

    /// The run before the one on the stage is there again, as it was. False: there was none.
    pub fn bring_back(&self) -> bool {
        let last = self.0.replaced.borrow_mut().pop();
        last.map(|last| self.resume(last)).is_some()
    }

    /// Swaps the current run for the latest replaced one that matches. Returns whether there was one.
    pub fn bring_back_latest(&self, matches: impl Fn(&Scenario) -> bool) -> bool {
        let index = self.0.replaced.borrow().iter().rposition(|run| matches(&run.scenario));
        let Some(run) = index.map(|index| self.0.replaced.borrow_mut().remove(index)) else { return false };
        self.0.keep(self.as_replaced());
        self.resume(run);
        true
    }

    pub(super) fn as_replaced(&self) -> Replaced {
        Replaced {
            scenario: self.look(Player::as_made),
            moment: self.bound_for(),
            section: self.section(),
            playing: self.playing(),
            src: self.src(),
            waits_at_notes: self.waits_at_notes(),
            lesson: self.lesson(Lesson::bookmark),
        }
    }

    fn resume(&self, last: Replaced) {
        let (at, events) = last.moment;
        self.show_recording(None);
        self.set_waits_at_notes(last.waits_at_notes.then_some(Time::ZERO));
        self.load(last.scenario);
        self.resume_lesson(&last.lesson);
        self.set_src(last.src);
        self.0.section.set(last.section);
        self.ask_from(at);
        self.go_to_moment(at, events);
        self.set_playing(last.playing);
    }
}

impl Inner {
    pub(super) fn keep(&self, run: Replaced) {
        let mut replaced = self.replaced.borrow_mut();
        if replaced.len() == MOST {
            replaced.remove(0);
        }
        replaced.push(run);
    }
}
