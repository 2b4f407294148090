//! Tracks an attempt at a task: whether its goal was reached, using only the allowed actions.

use super::idle_attempt::{IdleAttempt, IdleOutcome};
use crate::mon::{Span, Time};
use crate::player::Player;
use crate::scenario::{By, Question, Scripted, action_name, action_phrases};
use crate::sim::Action;
use crate::text::{LocalizedText, Phrase, phrase};

/// Maximum simulated time that `skip_ahead` advances. Long enough for a leader failover.
const MAX_SKIP_DURATION: Span = Span::from_secs(30);
/// Maximum simulation steps in `skip_ahead`, so that a large or busy cluster does not freeze the page.
const MAX_SKIP_STEPS: usize = 20_000;
/// Maximum simulation steps to reach the start of a task, and again to test whether it solves itself.
const MAX_IDLE_STEPS: usize = 200_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TaskStatus {
    Open,
    Solved,
    /// This attempt cannot solve the task, for the given reason. Undoing the offending action reopens it.
    Failed(LocalizedText),
}

/// The last action before the goal was reached, and the time from that action to the goal.
#[derive(Clone, Debug)]
pub struct Solution {
    pub action: Scripted,
    pub elapsed: Span,
    /// The part of `elapsed` in which map updates were blocked.
    pub blocked_duration: Span,
}

/// A moment in the learner's run.
#[derive(Clone, Debug)]
pub(super) struct RunMoment {
    /// `None` if it comes from the bookmark of an earlier release.
    pub(super) at: Option<Time>,
    /// The user's actions up to that moment.
    actions: Vec<Scripted>,
}

impl RunMoment {
    pub(super) fn new(at: Option<Time>, player: &Player) -> Self {
        let actions = user_actions(player).filter(|action| at.is_none_or(|at| action.at <= at));
        Self { at, actions: actions.cloned().collect() }
    }

    /// Whether the run still leads to this moment. Undo, or an action in the past, can change that.
    fn is_part_of(&self, player: &Player) -> bool {
        let mut actions = user_actions(player);
        let has_same_actions = actions.by_ref().take(self.actions.len()).eq(&self.actions);
        let has_earlier_action = actions.any(|action| Some(action.at) < self.at);
        has_same_actions && !has_earlier_action
    }
}

fn user_actions(player: &Player) -> impl Iterator<Item = &Scripted> {
    player.script().iter().filter(|scripted| scripted.by == By::User)
}

#[derive(Clone, Debug)]
pub(super) struct TaskAttempt {
    pub(super) question_index: usize,
    /// The moment at which the goal was reached.
    pub(super) success: Option<RunMoment>,
    /// The moment of the previous update, if the goal did not hold then.
    last_unmet: Option<RunMoment>,
    /// How the task was solved. `None` while it is unsolved, after a page reload, and after a seek past the goal.
    pub(super) solution: Option<Solution>,
    /// The error message, if the goal is not a valid condition, or is met without any action.
    goal_error: Option<LocalizedText>,
}

impl TaskAttempt {
    pub(super) const fn new(question_index: usize) -> Self {
        Self { question_index, success: None, last_unmet: None, solution: None, goal_error: None }
    }

    pub(super) fn goal<'a>(&self, player: &'a Player) -> &'a str {
        player.scenario().questions.get(self.question_index).map_or("", Question::goal)
    }

    pub(super) fn solved_at(&self) -> Option<Time> {
        self.success.as_ref()?.at
    }

    /// Makes the player stop when the goal is reached.
    pub(super) fn watch_goal(&mut self, player: &mut Player) {
        let goal = self.goal(player).to_owned();
        self.goal_error = match player.add_breakpoint(&goal) {
            Ok(()) if self.solves_itself(player, Time::ZERO) => Some(phrase::TaskSolvesItself.into()),
            Ok(()) => None,
            Err(error) => Some(phrase::TaskBadGoal.with("error", error.message.clone())),
        };
    }

    /// Whether the goal is met without any action, by the time that the linter checks or by `until`. The linter reports
    /// this, but a published lesson still opens.
    fn solves_itself(&self, player: &Player, until: Time) -> bool {
        let Some(task) = player.scenario().questions.get(self.question_index) else { return false };
        let mut idle_player = Player::new(player.rerun_scenario(false).plain());
        if !idle_player.seek_incrementally(task.at, MAX_IDLE_STEPS) {
            return false;
        }

        let outcome = IdleAttempt::new(idle_player, task.goal()).lasting_until(until).advance(MAX_IDLE_STEPS);
        matches!(outcome, Some(IdleOutcome::MetAtStart | IdleOutcome::MetAt(_)))
    }

    /// Marks the attempt as solved if it has reached the goal within the rules, and as open if its solution was undone.
    /// Returns whether this call has solved it.
    pub(super) fn update_solved(&mut self, player: &mut Player) -> bool {
        if self.success.take_if(|success| !success.is_part_of(player)).is_some() {
            self.solution = None;
        }
        let has_skipped_goal = self.detect_skipped_goal(player);
        if !self.is_at_goal(player) || self.status(player) != TaskStatus::Open {
            return false;
        }

        if self.solves_itself(player, player.now()) {
            self.goal_error = Some(phrase::TaskNoAction.into());
            return false;
        }

        self.success = Some(RunMoment::new(Some(player.now()), player));
        if !has_skipped_goal && let Some((action, blocked_duration)) = player.last_action() {
            let elapsed = player.now().since(action.at);
            self.solution = Some(Solution { action: action.clone(), elapsed, blocked_duration });
        }
        true
    }

    /// Triggers the goal's breakpoint if a seek has passed it, and returns whether it did.
    fn detect_skipped_goal(&mut self, player: &mut Player) -> bool {
        let last_unmet = self.last_unmet.take();
        if self.success.is_some() || !self.has_begun(player) || self.is_at_goal(player) {
            return false;
        }

        let now = RunMoment::new(Some(player.now()), player);
        let Some(index) = player.find_met_breakpoint(self.goal(player)) else {
            self.last_unmet = Some(now);
            return false;
        };
        // If the seek has also passed an action, that action may have come too late for the task's rules.
        let has_skipped_goal = last_unmet.is_some_and(|unmet| unmet.at < now.at && unmet.actions == now.actions);
        if has_skipped_goal {
            player.trigger_breakpoint(index);
        }
        has_skipped_goal
    }

    /// The lesson itself may pass through the goal before the task begins.
    fn has_begun(&self, player: &Player) -> bool {
        player.scenario().questions.get(self.question_index).is_some_and(|task| task.at <= player.now())
    }

    fn is_at_goal(&self, player: &Player) -> bool {
        self.has_begun(player) && player.triggered_breakpoint().is_some_and(|stop| stop.text == self.goal(player))
    }

    pub(super) fn status(&self, player: &Player) -> TaskStatus {
        if self.success.is_some() {
            return TaskStatus::Solved;
        }
        if let Some(error) = &self.goal_error {
            return TaskStatus::Failed(error.clone());
        }
        self.find_rule_violation(player).map_or(TaskStatus::Open, TaskStatus::Failed)
    }

    fn find_rule_violation(&self, player: &Player) -> Option<LocalizedText> {
        let scenario = player.scenario();
        let rules = &scenario.questions.get(self.question_index)?.rules;
        let played_entries = user_actions(player).filter(|scripted| scripted.at <= player.now());
        let user_actions: Vec<&Action> = played_entries.map(|scripted| &scripted.action).collect();

        if let Some(action) = user_actions.iter().find(|action| !rules.allows(action_name(action))) {
            return Some(phrase::TaskForbidden.with("action", action_label(action)));
        }

        if let Some(limit) = rules.limit
            && user_actions.len() > limit as usize
        {
            return Some(phrase::TaskOverLimit.with("limit", u64::from(limit)));
        }

        if !self.is_at_goal(player) {
            return None;
        }
        if user_actions.is_empty() {
            return Some(phrase::TaskNoAction.into());
        }
        self.find_missing_action(player)
    }

    /// Returns a message about the first required action that the learner has not applied yet.
    pub(super) fn find_missing_action(&self, player: &Player) -> Option<LocalizedText> {
        let scenario = player.scenario();
        let rules = &scenario.questions.get(self.question_index)?.rules;
        let is_applied =
            |action: &Action| user_actions(player).any(|entry| entry.at <= player.now() && entry.action == *action);
        let missing_action = rules.require.iter().find(|action| !is_applied(action))?;
        Some(phrase::TaskRequired.with("action", scenario.named_action_text(missing_action)))
    }
}

pub(super) fn action_label(action: &Action) -> Phrase {
    let [.., menu_label] = action_phrases(action);
    // The menu label of a one-way cut needs monitor names, so use the generic label instead.
    if menu_label == phrase::MenuCutTo { phrase::ToolCut } else { menu_label }
}

/// Fast-forwards the player, and returns whether it stopped at a breakpoint such as the task's goal.
pub(super) fn skip_ahead(player: &mut Player) -> bool {
    let deadline = player.now() + MAX_SKIP_DURATION;
    player.pause_at(None);
    advance_to_goal(player, deadline, MAX_SKIP_STEPS) == Advance::Stopped
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Advance {
    /// A breakpoint was triggered.
    Stopped,
    ReachedDeadline,
    OutOfSteps,
}

/// Advances one event at a time, because seeking would ignore breakpoints.
pub(super) fn advance_to_goal(player: &mut Player, deadline: Time, max_steps: usize) -> Advance {
    for _ in 0..max_steps {
        let next_event_at = player.next_at().filter(|at| *at <= deadline);
        let has_stopped = player.advance_to_stop(next_event_at.unwrap_or(deadline));
        if has_stopped {
            return Advance::Stopped;
        }
        if next_event_at.is_none() {
            player.advance_to(deadline);
            return Advance::ReachedDeadline;
        }

        player.process_next();
        if player.triggered_breakpoint().is_some() {
            return Advance::Stopped;
        }
    }
    Advance::OutOfSteps
}
