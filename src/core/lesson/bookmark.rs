//! Serializes the learner's answers and task state, so that they survive a reload or a change of language.

use std::str::FromStr;

use super::choice::{AnswerMatch, answer_texts, match_answer};
use super::progress::text_occurrence;
use super::task::{RunMoment, TaskAttempt};
use super::{Lesson, Step};
use crate::mon::Time;
use crate::player::{Player, UserActions};
use crate::scenario::Scenario;

const SEPARATOR: &str = ",";
const OPEN_TASK_FIELD: &str = "task";
const SOLVED_TASK_FIELD: &str = "solved";
/// Precedes the time at which the task was solved, in microseconds.
const SOLVED_AT_PREFIX: &str = "at=";
/// Precedes the index of a step that opens on the feedback before its question.
const FEEDBACK_PREFIX: &str = "feedback=";

/// The learner's position in a story or lesson, apart from the time.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LessonState {
    /// The answers and the task, as encoded by [`Lesson::bookmark`].
    pub bookmark: String,
    /// The questions that the learner has passed without choosing an answer.
    pub skipped_questions: Vec<usize>,
    pub looping_step: Option<usize>,
    /// The time of the first step, if it was postponed until after the cluster's startup.
    pub first_step_at: Option<Time>,
}

impl LessonState {
    /// Whether the learner is working on a task, or has solved it.
    pub fn is_in_task(&self) -> bool {
        self.bookmark.split(SEPARATOR).any(|field| field == OPEN_TASK_FIELD || field == SOLVED_TASK_FIELD)
    }
}

impl Lesson {
    /// Returns one comma-separated field per question or task: the chosen answer's index, the attempt's state, or an
    /// empty string. Named fields follow them.
    pub fn bookmark(&self, player: &Player) -> String {
        let question_count = player.scenario().questions.len();
        let mut fields: Vec<String> = (0..question_count).map(|index| self.encode_field(index)).collect();
        if let Some(at) = self.task_attempt.as_ref().and_then(TaskAttempt::solved_at) {
            fields.push(format!("{SOLVED_AT_PREFIX}{}", at.as_micros()));
        }
        if let Some(step) = self.entered_step.filter(|step| self.has_feedback_screen(*step)) {
            fields.push(format!("{FEEDBACK_PREFIX}{step}"));
        }
        fields.join(SEPARATOR).trim_end_matches(SEPARATOR).to_owned()
    }

    fn encode_field(&self, question_index: usize) -> String {
        if let Some(attempt) = &self.task_attempt
            && attempt.question_index == question_index
        {
            let field = if attempt.success.is_some() { SOLVED_TASK_FIELD } else { OPEN_TASK_FIELD };
            return field.to_owned();
        }
        self.chosen(question_index).map(|answer| answer.to_string()).unwrap_or_default()
    }

    /// Returns the learner's position in the lesson.
    pub fn state(&self, player: &Player) -> LessonState {
        let skipped_answers = self.answers.iter().filter(|(_, answer)| answer.is_none());
        let is_postponed = |step: &&Step| step.note.is_some_and(|note| player.scenario().notes[note].at != step.at);
        LessonState {
            bookmark: self.bookmark(player),
            skipped_questions: skipped_answers.map(|(question_index, _)| *question_index).collect(),
            looping_step: self.looping_step,
            first_step_at: self.steps.first().filter(is_postponed).map(|step| step.at),
        }
    }

    /// Restores a lesson and the learner's actions on a new player. The player must not have moved yet, because an
    /// answer can change the run.
    ///
    /// The parts of `state` that do not match the scenario are ignored, because its author may have edited it.
    pub fn restore(state: &LessonState, actions: &UserActions, player: &mut Player) -> Self {
        let mut lesson = Self::new(player.scenario());
        for question_index in &state.skipped_questions {
            lesson.answers.insert(*question_index, None);
        }
        if let Some(at) = state.first_step_at
            && let Some(first_step) = lesson.steps.first_mut()
        {
            first_step.at = at;
        }

        lesson.restore_fields(&state.bookmark, player);
        lesson.restore_actions(state, actions, player);
        lesson
    }

    /// Returns to a state that differs from the current one only in the learner's actions and their consequences.
    pub fn restore_actions(&mut self, state: &LessonState, actions: &UserActions, player: &mut Player) {
        player.set_user_actions(actions);
        self.entered_step = named_field(&state.bookmark, FEEDBACK_PREFIX);
        self.looping_step = state.looping_step.filter(|step| *step < self.steps.len());
        self.restore_success(&state.bookmark, player);
        self.pause_at_unanswered_question(player);
    }

    fn restore_fields(&mut self, bookmark: &str, player: &mut Player) {
        let scenario = player.scenario();
        for (question_index, field) in (0..scenario.questions.len()).zip(bookmark.split(SEPARATOR)) {
            if !scenario.is_task(question_index) {
                if let Ok(answer) = field.parse::<usize>()
                    && answer < scenario.questions[question_index].answers.len()
                {
                    self.answers.insert(question_index, Some(answer));
                }
            } else if field == OPEN_TASK_FIELD || field == SOLVED_TASK_FIELD {
                self.task_attempt = Some(TaskAttempt::new(question_index));
            }
        }

        // When restoring a task, mark unanswered questions as skipped, because they would otherwise block it.
        if self.task_attempt.is_some() {
            for question_index in self.steps.iter().filter_map(|step| step.question) {
                self.answers.entry(question_index).or_insert(None);
            }
        }

        self.attach(player);
    }

    fn restore_success(&mut self, bookmark: &str, player: &Player) {
        let Some(attempt) = &mut self.task_attempt else { return };
        let is_solved = bookmark.split(SEPARATOR).nth(attempt.question_index) == Some(SOLVED_TASK_FIELD);

        // Keep the task solved only if the learner's actions were restored too.
        if is_solved && player.user_action_count() > 0 {
            let at = named_field(bookmark, SOLVED_AT_PREFIX).map(Time);
            attempt.success = Some(RunMoment::new(at, player));
        }
    }
}

/// Converts a bookmark of `old` for `new`, which is an edited or translated version of that lesson.
pub fn adapt_bookmark(bookmark: &str, old: &Scenario, new: &Scenario) -> String {
    let (named_fields, old_fields): (Vec<&str>, Vec<&str>) =
        bookmark.split(SEPARATOR).partition(|field| field.contains('='));
    let adapt_field = |index: usize| {
        let old_index = find_old_question(old, new, index)?;
        let field = *old_fields.get(old_index)?;
        let Ok(chosen) = field.parse() else { return Some(field.to_owned()) };
        match match_answer(&answer_texts(old, old_index), chosen, new, index) {
            AnswerMatch::Found(answer) => Some(answer.to_string()),
            AnswerMatch::Removed | AnswerMatch::Ambiguous => None,
        }
    };

    let mut fields: Vec<String> =
        (0..new.questions.len()).map(|index| adapt_field(index).unwrap_or_default()).collect();
    fields.extend(named_fields.into_iter().map(str::to_owned));
    fields.join(SEPARATOR)
}

/// Returns the index in `old` of the question at `index` in `new`.
fn find_old_question(old: &Scenario, new: &Scenario, index: usize) -> Option<usize> {
    let question = &new.questions[index];
    if question.id.is_some()
        && let Some(old_index) = old.questions.iter().position(|old_question| old_question.id == question.id)
    {
        return Some(old_index);
    }

    let mut with_same_text = (0..old.questions.len()).filter(|other| old.questions[*other].prompt == question.prompt);
    if let Some(old_index) = with_same_text.nth(text_occurrence(new, index)) {
        return Some(old_index);
    }

    let is_reworded = old.questions.len() == new.questions.len() && old.questions[index].id == question.id;
    is_reworded.then_some(index)
}

fn named_field<T: FromStr>(bookmark: &str, prefix: &str) -> Option<T> {
    bookmark.split(SEPARATOR).find_map(|field| field.strip_prefix(prefix)?.parse().ok())
}
