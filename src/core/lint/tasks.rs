//! Finds the tasks that a student cannot solve, or that need no solving.

use std::collections::VecDeque;

use crate::input::mask_secret_keys;
use crate::lesson::idle_attempt::{IdleAttempt, IdleOutcome};
use crate::mon::Span;
use crate::player::{Breakpoint, Player};
use crate::scenario::mistakes::positions::{items_by_time, list_items};
use crate::scenario::mistakes::{AuthorMistake, check_conditions};
use crate::scenario::syntax::{Position, Value};
use crate::scenario::{Question, Scenario, action_name};
use crate::text::{LocalizedText, phrase};

/// Plays each task without any action by the student.
pub(super) struct TaskChecks {
    /// The run up to the start of the next task.
    player: Player,
    /// The tasks that have yet to be played, by time, each with the position of its goal.
    pending: VecDeque<(Question, Position)>,
    attempt: Option<IdleAttempt>,
}

impl TaskChecks {
    /// Adds the mistakes that need no simulation to `mistakes`.
    pub(super) fn new(scenario: &Scenario, tree: &Value, mistakes: &mut Vec<AuthorMistake>) -> Self {
        let mut pending = VecDeque::new();
        for (question, item) in scenario.questions.iter().zip(items_by_time(tree, "ask")) {
            if !question.is_task() {
                continue;
            }

            let goal_position = list_items(item, "answers").first().map_or(item.at, |goal| goal.at);
            match check_goal(question, goal_position, scenario) {
                Some(mistake) => mistakes.push(mistake),
                None => pending.push_back((question.clone(), goal_position)),
            }
            mistakes.extend(check_rules(question, scenario).map(|message| AuthorMistake::error(item.at, message)));
        }
        Self { player: Player::new(scenario.plain()), pending, attempt: None }
    }

    /// Simulates at most `steps` steps. Returns whether all tasks have been played.
    pub(super) fn advance(&mut self, steps: usize, mistakes: &mut Vec<AuthorMistake>) -> bool {
        let Some((task, goal_position)) = self.pending.front() else { return true };
        let Some(attempt) = &mut self.attempt else {
            if self.player.seek_incrementally(task.at, steps) {
                self.attempt = Some(IdleAttempt::new(self.player.clone(), task.goal()));
            }
            return false;
        };
        let Some(outcome) = attempt.advance(steps) else { return false };

        match outcome {
            IdleOutcome::MetAtStart => {
                let message = phrase::MistakeGoalAtStart.with("at", task.at.to_string());
                mistakes.push(AuthorMistake::error(*goal_position, message));
            }
            IdleOutcome::MetAt(at) => {
                let message = phrase::MistakeGoalByScript.with("at", at.round_up(Span::from_ms(1)).to_string());
                mistakes.push(AuthorMistake::error(*goal_position, message));
            }
            IdleOutcome::NotMet => {}
        }
        self.attempt = None;
        self.pending.pop_front();
        false
    }
}

fn check_goal(task: &Question, at: Position, scenario: &Scenario) -> Option<AuthorMistake> {
    // The error quotes the goal.
    let goal = mask_secret_keys(task.goal()).unwrap_or_else(|| task.goal().to_owned());
    match Breakpoint::read(&goal, scenario) {
        Ok(goal) => check_conditions(goal.conditions(), at, scenario),
        // The author may not have meant a task at all.
        Err(error) if task.kind.is_none() && error.message.value("near").is_none() => {
            Some(AuthorMistake::error(at, phrase::MistakeImplicitTask.with("error", error.message.clone())))
        }
        Err(error) => Some(AuthorMistake::error(at, error.message.clone())),
    }
}

/// Reports rules that no solution can follow.
fn check_rules(task: &Question, scenario: &Scenario) -> Option<LocalizedText> {
    let rules = &task.rules;
    if let Some(action) = rules.require.iter().find(|action| !rules.allows(action_name(action))) {
        return Some(phrase::MistakeRequiredForbidden.with("action", scenario.action_text(action)));
    }
    if !rules.only.is_empty() && !rules.only.iter().any(|name| rules.allows(name)) {
        return Some(phrase::MistakeNothingAllowed.into());
    }

    let is_first_occurrence = |index: &usize| !rules.require[..*index].contains(&rules.require[*index]);
    let required_count = (0..rules.require.len()).filter(is_first_occurrence).count();
    let is_over_limit = rules.limit.is_some_and(|limit| required_count > limit as usize);
    is_over_limit.then(|| phrase::MistakeLimitTooLow.with("count", required_count as u64))
}
