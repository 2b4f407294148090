//! Writes an attempt at a task as an ordinary scenario, whose expectations pass only if the task was solved.

use super::{Lesson, TaskStatus};
use crate::mon::Time;
use crate::player::{Breakpoint, ExpectationStatus, Player};
use crate::scenario::{By, Condition, Expect, Scenario, When, limits, parse};
use crate::text::Lang;

/// Maximum number of simulation steps for checking a goal, so that a long run does not freeze the page.
pub const MAX_GOAL_STEPS: usize = 500_000;

pub struct HandIn {
    pub scenario: Scenario,
    pub is_solved: bool,
}

impl Lesson {
    /// Returns the attempt at the open task, if there is one.
    pub fn hand_in(&self, player: &Player) -> Option<HandIn> {
        let attempt = self.task_attempt.as_ref()?;
        let status = attempt.status(player);
        let is_solved = status == TaskStatus::Solved;
        let at = attempt.solved_at().unwrap_or(player.now());

        let mut scenario = scenario_of_attempt(player, attempt.question_index);
        if let Ok(goal) = Breakpoint::read(attempt.goal(player), player.scenario()) {
            scenario.expects = goal.expectations_at(at);
        }
        // The goal can name a monitor that only another task adds.
        if parse(&scenario.to_text()).is_err() {
            scenario.expects.clear();
        }

        let mut broken_rule = match status {
            TaskStatus::Failed(reason) => Some(reason),
            TaskStatus::Open | TaskStatus::Solved => None,
        };
        if is_solved {
            make_pass(&mut scenario, at);
            // No `expect` line can express some goals, but the page needs one to show a verdict.
            if scenario.expects.is_empty() {
                scenario.expects.push(acceptance(at));
            }
        } else if !check(&scenario).contains(&ExpectationStatus::Failed) {
            // The goal can hold although a forbidden action caused it, or because it has held from the start.
            scenario.expects.push(rejection(at));
            // The status names a missing action only at the moment at which the goal is reached.
            broken_rule = broken_rule.or_else(|| attempt.find_missing_action(player));
        }

        scenario.unsolved_comment = broken_rule.map(|reason| single_line(&reason.text(Lang::En)));
        Some(HandIn { scenario, is_solved })
    }
}

/// Returns the run under the task's text, without the lesson.
fn scenario_of_attempt(player: &Player, question_index: usize) -> Scenario {
    let task = &player.scenario().questions[question_index];
    let mut scenario = player.document();
    scenario.remove_story();
    scenario.expects.clear();
    scenario.compare.clear();
    scenario.title = to_title(&task.prompt);
    scenario.title_translations = task.translations.iter().map(|(tag, text)| (tag.clone(), to_title(text))).collect();

    make_actions_ordinary(&mut scenario);
    scenario
}

/// An action by the user would void every later expectation, and a failed task would then pass.
pub fn make_actions_ordinary(scenario: &mut Scenario) {
    for entry in &mut scenario.script {
        entry.by = By::Author;
    }
}

fn to_title(text: &str) -> String {
    let title = single_line(text).replace('`', "");
    if title.chars().count() <= limits::TITLE_MAX {
        return title;
    }
    title.chars().take(limits::TITLE_MAX - 1).chain(['…']).collect()
}

fn single_line(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Adapts the expectations of a solved task that fail. `expect at` sees only the end of an instant, but a task is
/// solved by any event in it.
fn make_pass(scenario: &mut Scenario, at: Time) {
    let statuses = check(scenario);
    if !statuses.contains(&ExpectationStatus::Failed) {
        return;
    }
    for (expect, status) in scenario.expects.iter_mut().zip(statuses) {
        if status == ExpectationStatus::Failed {
            expect.when = When::By(at);
        }
    }

    // With `by`, a negated goal would have to hold from the start of the run.
    let mut statuses = check(scenario).into_iter();
    scenario.expects.retain(|_| statuses.next() != Some(ExpectationStatus::Failed));
}

/// Returns an expectation that always passes.
pub(super) fn acceptance(at: Time) -> Expect {
    Expect { when: When::At(at), never: false, conditions: vec![Condition::Victories(0)] }
}

/// Returns an expectation that always fails.
pub(super) fn rejection(at: Time) -> Expect {
    Expect { never: true, ..acceptance(at) }
}

/// Plays the scenario, and returns the status of each expectation.
fn check(scenario: &Scenario) -> Vec<ExpectationStatus> {
    let player = play_to_goal(scenario, MAX_GOAL_STEPS);
    player.expectations().rows().iter().map(|(_, status)| *status).collect()
}

pub(super) fn play_to_goal(scenario: &Scenario, max_steps: usize) -> Player {
    let mut player = Player::new(scenario.clone());
    if let Some(last) = scenario.expects.last() {
        // An expectation gets its result only after its time has passed.
        player.seek_incrementally(last.when.time().just_after(), max_steps);
    }
    player
}

/// Returns the moment at which the goal is checked, if `scenario` has the form of a run that was shared from a task.
pub fn goal_time(scenario: &Scenario) -> Option<Time> {
    let at = scenario.expects.first()?.when.time();
    let is_hand_in = scenario.engine.is_some()
        && scenario.notes.is_empty()
        && scenario.questions.is_empty()
        && scenario.expects.iter().all(|expect| expect.when.time() == at)
        && scenario.script.iter().all(|entry| entry.by == By::Author);
    is_hand_in.then_some(at)
}
