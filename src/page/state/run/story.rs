//! Reads the story or lesson of a run, and sends commands to it.

use monscope_core::lesson::{self, AnswerReport, Lesson};
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_view::session::{Command, Session};

use super::RunHandle;

#[derive(Clone, Copy)]
pub(crate) struct StoryHandle<'a> {
    run: &'a RunHandle,
}

impl RunHandle {
    pub(crate) const fn story(&self) -> StoryHandle<'_> {
        StoryHandle { run: self }
    }

    /// Takes the answers that the learner has given since the last call, in a lesson or in Practice.
    pub(crate) fn take_answer_reports(&self) -> Vec<AnswerReport> {
        std::mem::take(&mut self.state.screen.borrow_mut().reports)
    }
}

impl StoryHandle<'_> {
    pub(crate) fn with_lesson<T>(&self, read: impl FnOnce(&Lesson, &Player) -> T) -> T {
        let model = self.run.state.model.borrow();
        let session = model.session().expect("only the application shows lessons");
        read(session.lesson(), session.player())
    }

    /// Whether a question is open, or Practice is running. The page then hides everything that could reveal an answer.
    pub(crate) fn is_question_open(&self) -> bool {
        self.run.state.model.borrow().is_question_open()
    }

    pub(crate) fn has_unanswered_questions(&self) -> bool {
        self.run.session_is(|session| session.lesson().has_unanswered())
    }

    /// Whether the learner is working on a task.
    pub(crate) fn is_task_open(&self) -> bool {
        self.run.session_is(|session| session.lesson().is_in_task())
    }

    /// Whether the scenario has questions. Playback then stops at each question and each note.
    pub(crate) fn has_questions(&self) -> bool {
        self.run.with_player(|player| !player.scenario().questions.is_empty())
    }

    /// Whether the page shows a story or lesson, even if the user has departed from it by applying an action.
    pub(crate) fn is_shown(&self) -> bool {
        self.run.session_is(Session::has_story)
    }

    /// Whether the run still follows the story. False once the user has acted, because the notes may no longer be true.
    pub(crate) fn is_followed(&self) -> bool {
        self.run.state.model.borrow().is_story_followed()
    }

    /// The instant of the current step of a story or lesson, or the start of its task.
    pub(crate) fn step_time(&self) -> Option<Time> {
        self.run.with_session(Session::step_time)
    }

    /// Whether playback is repeating a period, chosen by the story or by the user.
    pub(crate) fn is_looping(&self) -> bool {
        self.run.with_session(Session::story_loop).is_some()
    }

    pub(crate) fn send(&self, command: lesson::Command) {
        self.run.send(Command::Lesson(command));
    }
}
