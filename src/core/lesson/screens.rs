//! Divides a lesson's steps into screens, so that an answer never shares a screen with the next question.

use super::{Command, Lesson, Phase, Plan, Step};
use crate::player::Player;

/// A note, a question with its lead-in, or an answer with the note that reveals it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Screen {
    step: usize,
    pub note: Option<usize>,
    question: Option<usize>,
    /// The earlier questions that the note answers.
    pub answers: Vec<usize>,
}

pub(super) fn build_screens(steps: &[Step]) -> Vec<Screen> {
    let mut screens = Vec::new();
    let mut open_questions = Vec::new();
    for (step, &Step { note, question, .. }) in steps.iter().enumerate() {
        let reveals_answer = note.is_some() && !open_questions.is_empty();
        if reveals_answer {
            let answers = std::mem::take(&mut open_questions);
            screens.push(Screen { step, note, question: None, answers });
            if question.is_some() {
                screens.push(Screen { step, note: None, question, answers: Vec::new() });
            }
        } else {
            screens.push(Screen { step, note, question, answers: Vec::new() });
        }
        open_questions.extend(question);
    }
    screens
}

impl Lesson {
    pub fn screens(&self) -> &[Screen] {
        &self.screens
    }

    /// The index of the current screen. A step that was reached by seeking, as from a link, opens on its question.
    pub fn screen_index(&self, player: &Player) -> Option<usize> {
        let step = self.step_index(player)?;
        if self.entered_step == Some(step) {
            self.screens.iter().position(|screen| screen.step == step)
        } else {
            self.screens.iter().rposition(|screen| screen.step == step)
        }
    }

    pub fn screen(&self, player: &Player) -> Option<&Screen> {
        self.screens.get(self.screen_index(player)?)
    }

    /// Like [`Self::phase`], but ignores the step's question until its screen is shown.
    pub fn screen_phase(&self, player: &Player) -> Phase {
        if self.precedes_question(player) { Phase::Note } else { self.phase(player) }
    }

    /// Whether the last screen is shown, and its question, if any, has been answered.
    pub fn is_at_end(&self, player: &Player) -> bool {
        let is_last_screen = self.screen_index(player).is_some_and(|index| index + 1 == self.screens.len());
        is_last_screen && matches!(self.screen_phase(player), Phase::Note | Phase::Answered(_))
    }

    /// Whether the current step has a question that the current screen does not show yet.
    fn precedes_question(&self, player: &Player) -> bool {
        let step_has_question = matches!(self.phase(player), Phase::Question(_) | Phase::Answered(_));
        step_has_question && self.screen(player).is_some_and(|screen| screen.question.is_none())
    }

    /// Returns the screen that explains the story's next action, if the reader has applied that action first.
    pub fn preempted_screen(&self, player: &Player) -> Option<usize> {
        let action_time = player.preempted_action_time()?;
        self.screens.iter().position(|screen| self.steps[screen.step].at >= action_time)
    }

    /// Whether a step shows feedback on earlier questions before its own question.
    pub(super) fn has_feedback_screen(&self, step: usize) -> bool {
        self.screens.iter().filter(|screen| screen.step == step).count() > 1
    }

    /// Whether the run has left the current step for the next one, so that the step's text may no longer be true.
    pub fn is_between_steps(&self, player: &Player) -> bool {
        let has_left = |index: usize| index + 1 < self.steps.len() && self.steps[index].at < player.now();
        !self.is_looping() && self.step_index(player).is_some_and(has_left)
    }

    /// Like [`Self::handle`], but moves by screens. [`Command::GoTo`] takes an index into [`Self::screens`].
    pub fn handle_on_screen(&mut self, command: Command, player: &mut Player, is_playing: bool) -> Option<Plan> {
        let precedes_question = self.precedes_question(player);
        match command {
            Command::GoTo(target) => self.go_to_screen(target, player),
            Command::Back => {
                let target = self.back_target(player)?;
                self.go_to_screen(target, player)
            }
            Command::Next if precedes_question => {
                let target = self.screen_index(player)? + 1;
                self.go_to_screen(target, player)
            }
            Command::Answer(_) if precedes_question => None,
            Command::Replay if precedes_question => {
                let question_index = *self.screen(player)?.answers.last()?;
                self.plan_replay(question_index, player)
            }
            Command::Next | Command::Answer(_) => {
                let step = self.step_index(player);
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

    /// Returns the index of the screen that [`Command::Back`] goes to.
    fn back_target(&self, player: &Player) -> Option<usize> {
        let index = self.screen_index(player)?;
        if self.is_between_steps(player) {
            return Some(index);
        }

        // The time selects the step, so an earlier question at the same instant cannot be shown again.
        let step = self.step_index(player)?;
        let is_reachable = |screen: &Screen| screen.step == step || self.steps[screen.step].at < self.steps[step].at;
        Some(self.screens[..index].iter().rposition(is_reachable).unwrap_or(0))
    }

    fn go_to_screen(&mut self, index: usize, player: &mut Player) -> Option<Plan> {
        let Screen { step, question, .. } = *self.screens.get(index)?;
        let plan = self.handle(Command::GoTo(step), player, false)?;
        // A step shows its first screen only if it is the entered step. Its question is on its last screen.
        self.entered_step = question.is_none().then_some(step);
        Some(plan)
    }
}
