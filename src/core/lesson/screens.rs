//! Divides a lesson's steps into screens, so that an answer never shares a screen with the next question.

use super::{Command, Lesson, Phase, Plan, Step};
use crate::player::Player;

/// A note, a question with its lead-in, or an answer with the note that reveals it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Screen {
    step: usize,
    pub note: Option<usize>,
    pub question: Option<usize>,
    /// The earlier questions that the note answers.
    pub answers: Vec<usize>,
}

pub(super) fn build_screens(steps: &[Step]) -> Vec<Screen> {
    let (mut screens, mut open_questions) = (Vec::new(), Vec::new());
    for (step, &Step { mut note, question, .. }) in steps.iter().enumerate() {
        let reveals_answer = note.is_some() && !open_questions.is_empty();
        if reveals_answer {
            let answers = std::mem::take(&mut open_questions);
            screens.push(Screen { step, note: note.take(), question: None, answers });
        }
        if !reveals_answer || question.is_some() {
            screens.push(Screen { step, note, question, answers: Vec::new() });
        }
        open_questions.extend(question);
    }
    screens
}

#[doc(hidden)]
impl Lesson {
    pub fn screens(&self) -> &[Screen] {
        &self.screens
    }

    /// The index of the current screen. A step that was reached by seeking, as from a link, opens on its question.
    pub fn screen_index(&self, player: &Player) -> Option<usize> {
        let step = self.step_index(player)?;
        match self.entered_step == Some(step) {
            true => self.screens.iter().position(|screen| screen.step == step),
            false => self.screens.iter().rposition(|screen| screen.step == step),
        }
    }

    pub fn screen(&self, player: &Player) -> Option<&Screen> {
        self.screens.get(self.screen_index(player)?)
    }

    /// Like [`Self::phase`], but ignores the step's question until its screen is shown.
    pub fn screen_phase(&self, player: &Player) -> Phase {
        match self.phase(player) {
            Phase::Question(_) | Phase::Answered(_) if self.screen(player).is_some_and(|it| it.question.is_none()) => {
                Phase::Note
            }
            phase => phase,
        }
    }

    /// Whether the run has left the current step for the next one, so that the step's text may no longer be true.
    pub fn is_between_steps(&self, player: &Player) -> bool {
        let has_left = |index: usize| index + 1 < self.steps.len() && self.steps[index].at < player.now();
        !self.is_looping() && self.step_index(player).is_some_and(has_left)
    }

    /// Like [`Self::handle`], but moves by screens. [`Command::GoTo`] takes an index into [`Self::screens`].
    pub fn handle_on_screen(&mut self, command: Command, player: &mut Player, is_playing: bool) -> Option<Plan> {
        let (index, step) = (self.screen_index(player), self.step_index(player));
        let precedes_question = self.screen_phase(player) != self.phase(player);
        match command {
            Command::GoTo(target) => self.go_to_screen(target, player),
            Command::Back if self.is_between_steps(player) => self.go_to_screen(index?, player),
            Command::Back => {
                // The time selects the step, so an earlier question at the same instant cannot be shown again.
                let step = step?;
                let is_reachable = |it: &Screen| it.step == step || self.steps[it.step].at < self.steps[step].at;
                self.go_to_screen(self.screens[..index?].iter().rposition(is_reachable).unwrap_or(0), player)
            }
            Command::Next if precedes_question => self.go_to_screen(index? + 1, player),
            Command::Answer(_) if precedes_question => None,
            Command::Replay if precedes_question => self.plan_replay(*self.screen(player)?.answers.last()?, player),
            Command::Next | Command::Answer(_) => {
                let plan = self.handle(command, player, is_playing)?;
                self.entered_step = step.map(|step| step + 1);
                Some(plan)
            }
            _ => self.handle(command, player, is_playing),
        }
    }

    /// Makes the next step open on its first screen. Call this when playback starts.
    pub fn enter_next_step(&mut self, player: &Player) {
        if !matches!(self.phase(player), Phase::Question(_)) {
            self.entered_step = self.step_index(player).map(|step| step + 1);
        }
    }

    fn go_to_screen(&mut self, index: usize, player: &mut Player) -> Option<Plan> {
        let Screen { step, question, .. } = *self.screens.get(index)?;
        let plan = self.handle(Command::GoTo(step), player, false)?;
        self.entered_step = question.is_none().then_some(step);
        Some(plan)
    }
}
