//! The state machine behind stories and lessons. A story is a lesson without questions.
//!
//! A [`Lesson`] stores only what the [`Player`] does not know: the answers, the task in progress and the loop. The
//! current step follows from the player's time, so seeking by any means keeps the two consistent. The caller owns the
//! clock: it passes [`Command`]s in, carries out the [`Plan`] that it gets back, and calls [`Lesson::sync`] after every
//! change of the player.

mod answers;
mod bookmark;
mod choice;
mod course;
mod former_progress;
mod goal_verdict;
mod hand_in;
pub(crate) mod idle_attempt;
mod learning_path;
pub mod outline;
mod progress;
#[cfg(test)]
mod progress_test;
pub mod screens;
mod steps;
mod task;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

pub use answers::{AnswerLabel, AnswerReport, Verdict, answer_labels, with_letter};
pub use bookmark::{LessonState, adapt_bookmark};
pub(crate) use choice::answer_texts;
pub use course::{LessonPath, lesson_names, pack_course};
pub use goal_verdict::GoalVerdict;
pub use hand_in::{HandIn, MAX_GOAL_STEPS, goal_time, make_actions_ordinary};
pub use learning_path::LearningPath;
pub use progress::Progress;
pub use steps::Step;
pub use task::TaskStatus;

use crate::mon::{Span, Time};
use crate::player::Player;
use crate::scenario::{By, Scenario};
use screens::Screen;
use task::{Solution, TaskAttempt};

/// The simulated time that ordinary fast-forwarding covers in about a second.
const IDLE_SPAN: Span = Span::from_secs(5);

/// The state of a lesson as the learner sees it. Each `usize` is an index into [`Scenario::questions`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Phase {
    /// The learner is following the script, and the current step has no question.
    Note,
    /// Playback is paused until the learner answers the question.
    Question(usize),
    /// The current step's question was answered. The feedback is shown with the next note.
    Answered(usize),
    Task(usize, TaskStatus),
    /// The learner has left the script by applying an action, so the notes may no longer match the run.
    OffScript,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    /// Plays to the next step, or skips there if the run is playing. At an open question, it reveals the answer.
    /// In a task, it skips ahead, but not past the goal.
    Next,
    Back,
    /// Goes to the step with this index, but stops early at an unanswered question.
    GoTo(usize),
    Answer(usize),
    /// Replays the part of the run that determined the latest question's answer, up to the current note.
    Replay,
    /// Plays the current step's time range (`Step::section`) repeatedly.
    Loop,
    /// Starts a task, or starts it again.
    StartTask(usize),
    /// Drops the learner's actions, and returns from a task or from [`Phase::OffScript`].
    Return,
}

/// The playback changes that the caller must apply after a [`Command`]: first restart, then seek, then play.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Plan {
    /// Whether to restart the run: create a player for `player.rerun_scenario(false)`, and pass it to
    /// [`Lesson::attach`].
    pub restart: bool,
    pub seek: Option<Time>,
    pub play: bool,
}

impl Plan {
    const PLAY: Self = Self { restart: false, seek: None, play: true };
    const PAUSE: Self = Self { restart: false, seek: None, play: false };

    const fn pause_at(at: Time) -> Self {
        Self { restart: false, seek: Some(at), play: false }
    }

    const fn play_from(at: Time) -> Self {
        Self { restart: false, seek: Some(at), play: true }
    }
}

#[derive(Clone, Debug)]
pub struct Lesson {
    steps: Vec<Step>,
    screens: Vec<Screen>,
    /// The index of the step that opens on its first screen, because the learner is moving forward into it.
    entered_step: Option<usize>,
    /// The chosen answer's index, by question index. `None` if the question was skipped or its answer was revealed.
    answers: BTreeMap<usize, Option<usize>>,
    task_attempt: Option<TaskAttempt>,
    /// The index of the step whose loop is playing. That step remains current throughout the loop.
    looping_step: Option<usize>,
    pending_reports: Vec<AnswerReport>,
}

impl Lesson {
    pub fn new(scenario: &Scenario) -> Self {
        let steps = steps::build_steps(scenario);
        Self {
            screens: screens::build_screens(&steps),
            steps,
            entered_step: None,
            answers: BTreeMap::new(),
            task_attempt: None,
            looping_step: None,
            pending_reports: Vec::new(),
        }
    }

    pub fn steps(&self) -> &[Step] {
        &self.steps
    }

    /// The index of the current step; `None` before the first.
    pub fn step_index(&self, player: &Player) -> Option<usize> {
        if self.is_looping() {
            return self.looping_step;
        }
        let reached_index = self.steps.iter().rposition(|step| step.at <= player.now())?;
        Some(reached_index.min(self.last_reachable()))
    }

    /// The index of the first step with an unanswered question, or else of the last step.
    fn last_reachable(&self) -> usize {
        self.first_unanswered_step().unwrap_or(self.steps.len().saturating_sub(1))
    }

    pub fn has_unanswered(&self) -> bool {
        self.first_unanswered_step().is_some()
    }

    pub const fn is_in_task(&self) -> bool {
        self.task_attempt.is_some()
    }

    pub const fn is_looping(&self) -> bool {
        self.looping_step.is_some()
    }

    fn first_unanswered_step(&self) -> Option<usize> {
        self.steps
            .iter()
            .position(|step| step.question.is_some_and(|question_index| !self.answers.contains_key(&question_index)))
    }

    fn current_step(&self, player: &Player) -> Option<&Step> {
        self.steps.get(self.step_index(player)?)
    }

    pub fn phase(&self, player: &Player) -> Phase {
        if let Some(attempt) = &self.task_attempt {
            return Phase::Task(attempt.question_index, attempt.status(player));
        }
        if player.user_action_count() > 0 {
            return Phase::OffScript;
        }

        match self.current_step(player).and_then(|step| step.question) {
            Some(question_index) if self.answers.contains_key(&question_index) => Phase::Answered(question_index),
            Some(question_index) => Phase::Question(question_index),
            None => Phase::Note,
        }
    }

    fn follows_script(&self, player: &Player) -> bool {
        self.task_attempt.is_none() && player.user_action_count() == 0
    }

    pub fn solution(&self) -> Option<&Solution> {
        self.task_attempt.as_ref()?.solution.as_ref()
    }

    /// The answer that the learner chose, if any.
    pub fn chosen(&self, question_index: usize) -> Option<usize> {
        self.answers.get(&question_index).copied().flatten()
    }

    /// The questions at the current step whose answer the learner sees, or is about to see, without having chosen one.
    pub fn revealed_questions(&self, player: &Player) -> Vec<usize> {
        let mut questions = self.due_questions(player);
        if let Phase::Answered(question_index) = self.phase(player) {
            questions.push(question_index);
        }
        questions.retain(|question_index| self.chosen(*question_index).is_none());
        questions
    }

    /// The questions whose verdict is shown at the current step. A note shows the verdicts of those that were asked
    /// since the previous note, excluding the question of its own step.
    pub fn due_questions(&self, player: &Player) -> Vec<usize> {
        let Some(index) = self.step_index(player) else { return Vec::new() };
        let has_note = |step: &Step| step.note.is_some();
        let end = match self.phase(player) {
            // Show the verdict immediately if there is no later note to show it with.
            Phase::Answered(_) if !self.steps[index + 1..].iter().any(has_note) => index + 1,
            Phase::Note | Phase::Question(_) if has_note(&self.steps[index]) => index,
            _ => return Vec::new(),
        };

        let start = self.steps[..end].iter().rposition(has_note).unwrap_or(0);
        self.steps[start..end].iter().filter_map(|step| step.question).collect()
    }

    /// Returns the time range that [`Command::Loop`] would repeat, if the run is waiting at a step with a loop.
    pub fn pending_loop(&self, player: &Player) -> Option<(Time, Time)> {
        let step = self.current_step(player)?;
        let is_waiting = step.at == player.now() && !self.is_looping() && self.phase(player) == Phase::Note;
        if is_waiting { step.section } else { None }
    }

    /// Returns the time range of the loop that is playing, if any.
    pub fn active_loop(&self) -> Option<(Time, Time)> {
        self.steps[self.looping_step?].section
    }

    /// Schedules a pause at the first step that is later than both `after` and the current time. Returns the time of
    /// the pause.
    pub fn arm_next_stop(&self, player: &mut Player, after: Time) -> Option<Time> {
        if self.is_looping() || !self.follows_script(player) {
            player.pause_at(None);
            return None;
        }

        let after = after.max(player.now());
        let pause_time = self.steps.iter().map(|step| step.at).find(|at| *at > after);
        player.pause_at(pause_time);
        pause_time
    }

    /// Returns how much faster than ordinary fast-forwarding to play idle time, so that the wait for the next step is
    /// short however far away that step is. Returns `None` before the first step and after the last.
    pub fn idle_speedup(&self, player: &Player) -> Option<u64> {
        let index = self.step_index(player)?;
        let next_step = self.steps.get(index + 1)?;
        let gap = next_step.at.since(self.steps[index].at);
        Some((gap.as_micros() / IDLE_SPAN.as_micros()).max(1))
    }

    /// Drains the reports of answered questions and solved tasks, which the page emits as `monscope-answer` events.
    pub fn take_reports(&mut self) -> Vec<AnswerReport> {
        std::mem::take(&mut self.pending_reports)
    }

    /// Marks the unanswered questions before `at` as skipped, so that a link or an API call can seek past them.
    pub fn skip_to(&mut self, player: &mut Player, at: Time) {
        for question_index in self.steps.iter().filter(|step| step.at < at).filter_map(|step| step.question) {
            self.answers.entry(question_index).or_insert(None);
        }
        self.pause_at_unanswered_question(player);
    }

    /// Updates the loop, task and questions after the player has advanced, seeked or applied an action.
    pub fn sync(&mut self, player: &mut Player) {
        if self.steps.is_empty() {
            return;
        }

        let now = player.now();
        let follows_script = self.follows_script(player);
        if let Some((from, to)) = self.active_loop()
            && (!follows_script || now < from || now > to)
        {
            self.looping_step = None;
        }

        if let Some(attempt) = &mut self.task_attempt {
            let is_newly_solved = attempt.update_solved(player);
            if is_newly_solved {
                // The goal is the task's only answer.
                self.pending_reports.push(AnswerReport::new(player.scenario(), attempt.question_index, Some(0)));
            }
        }

        if follows_script {
            // A seek may have passed unanswered questions.
            self.skip_to(player, now);
        } else {
            self.pause_at_unanswered_question(player);
        }
    }

    /// Makes the player stop at the first unanswered question, unless the learner has left the script.
    fn pause_at_unanswered_question(&self, player: &mut Player) {
        let question_time = match self.first_unanswered_step() {
            Some(index) if self.follows_script(player) => self.steps[index].at,
            _ => Time::MAX,
        };
        player.hold_at_question_from(question_time);
    }

    /// Applies the task's goal, or else the existing answers, to a new player of the same scenario. See
    /// [`Plan::restart`].
    pub fn attach(&mut self, player: &mut Player) {
        if let Some(attempt) = &mut self.task_attempt {
            // A task's text and goal describe the run of the correct answers, so the learner's answers do not apply.
            attempt.watch_goal(player);
        } else {
            for (question_index, answer) in &self.answers {
                if let Some(answer) = answer {
                    player.schedule_answer_actions(*question_index, *answer);
                }
            }
        }
        self.pause_at_unanswered_question(player);
    }

    /// Handles a command. Returns `None`, and changes nothing, if it does not apply in the current phase.
    pub fn handle(&mut self, command: Command, player: &mut Player, is_playing: bool) -> Option<Plan> {
        let plan = match (command, self.phase(player)) {
            (Command::StartTask(question_index), _) => self.start_task(question_index, player)?,
            (Command::Return, _) => self.return_to_script(player),
            (Command::Next, Phase::Task(_, TaskStatus::Open)) => {
                let has_stopped = task::skip_ahead(player);
                if has_stopped { Plan::PAUSE } else { Plan::PLAY }
            }
            (_, Phase::Task(..) | Phase::OffScript) => return None,
            (Command::Next, Phase::Question(question_index)) => self.submit_answer(question_index, None, player)?,
            (Command::Answer(answer), Phase::Question(question_index)) => {
                self.submit_answer(question_index, Some(answer), player)?
            }
            (Command::Next, _) => self.plan_next_step(player, is_playing)?,
            (Command::Back, _) => self.plan_previous_step(player)?,
            (Command::GoTo(index), _) if index < self.steps.len() => {
                let reachable_index = index.min(self.last_reachable());
                Plan::pause_at(self.steps[reachable_index].at)
            }
            (Command::Replay, Phase::Note) => {
                let question_index = *self.due_questions(player).last()?;
                self.plan_replay(question_index, player)?
            }
            (Command::Loop, _) => return self.start_loop(player),
            (Command::GoTo(_) | Command::Answer(_) | Command::Replay, _) => return None,
        };

        self.looping_step = None;
        self.pause_at_unanswered_question(player);
        Some(plan)
    }

    fn plan_replay(&self, question_index: usize, player: &Player) -> Option<Plan> {
        let note_at = self.current_step(player)?.at;
        let question = &player.scenario().questions[question_index];
        let start = match question.replay {
            Some(replay_start) if replay_start < note_at => replay_start,
            _ => question.at,
        };
        Some(Plan::play_from(start))
    }

    fn plan_previous_step(&self, player: &Player) -> Option<Plan> {
        let current_step = self.current_step(player)?;
        let previous_step = self.steps.iter().rfind(|step| step.at < current_step.at);
        Some(Plan::pause_at(previous_step.unwrap_or(current_step).at))
    }

    fn plan_next_step(&self, player: &Player, is_playing: bool) -> Option<Plan> {
        let next_index = self.step_index(player).map_or(0, |index| index + 1);
        let next_step = self.steps.get(next_index)?;
        Some(match self.looping_step {
            // A loop can end at the next step, and can begin before its own step.
            Some(_) if player.now() >= next_step.at => Plan::pause_at(next_step.at),
            Some(index) => Plan::play_from(player.now().max(self.steps[index].at)),
            None if is_playing => Plan::pause_at(next_step.at),
            None => Plan::PLAY,
        })
    }

    fn start_loop(&mut self, player: &mut Player) -> Option<Plan> {
        let (from, _) = self.pending_loop(player)?;
        self.looping_step = self.step_index(player);
        // Seek now rather than through the plan, because `sync` ends a loop once the player is outside it.
        player.seek(from);
        Some(Plan::play_from(from))
    }

    fn submit_answer(&mut self, question_index: usize, answer: Option<usize>, player: &mut Player) -> Option<Plan> {
        if let Some(answer) = answer {
            if answer >= player.scenario().questions[question_index].answers.len() {
                return None;
            }
            player.schedule_answer_actions(question_index, answer);
        }
        self.answers.insert(question_index, answer);
        self.pending_reports.push(AnswerReport::new(player.scenario(), question_index, answer));

        // Stay paused if another question is due at the same instant.
        match self.phase(player) {
            Phase::Question(_) => Some(Plan::PAUSE),
            _ => Some(Plan::PLAY),
        }
    }

    fn start_task(&mut self, question_index: usize, player: &Player) -> Option<Plan> {
        let scenario = player.scenario();
        let task = scenario.questions.get(question_index)?;
        if !scenario.is_task(question_index) || self.has_unanswered() {
            return None;
        }

        self.task_attempt = Some(TaskAttempt::new(question_index));
        Some(Plan { restart: true, ..Plan::play_from(task.at) })
    }

    fn return_to_script(&mut self, player: &Player) -> Plan {
        let was_in_task = self.task_attempt.is_some();
        self.task_attempt = None;

        let return_time = if was_in_task && let Some(last_step) = self.steps.last() {
            last_step.at
        } else {
            let first_user_action = player.script().iter().find(|scripted| scripted.by == By::User);
            first_user_action.map_or(player.now(), |scripted| scripted.at)
        };
        Plan { restart: true, ..Plan::pause_at(return_time) }
    }
}
