//! Serializes the learner's answers and task state, so that they survive a reload or a change of language.

use std::str::FromStr;

use super::Lesson;
use super::choice::{AnswerMatch, answer_texts, match_answer};
use super::progress::text_occurrence;
use super::task::{RunMoment, TaskAttempt};
use crate::mon::Time;
use crate::player::Player;
use crate::scenario::Scenario;

const SEPARATOR: &str = ",";
const OPEN_TASK_FIELD: &str = "task";
const SOLVED_TASK_FIELD: &str = "solved";
/// Precedes the time at which the task was solved, in microseconds.
const SOLVED_AT_PREFIX: &str = "at=";
/// Precedes the index of a step that opens on the feedback before its question.
const FEEDBACK_PREFIX: &str = "feedback=";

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

    /// Restores the state saved by [`Self::bookmark`]. Call this on a new lesson, before the player plays or seeks,
    /// because an answer can change the run.
    ///
    /// Fields that do not match the scenario are ignored, because its author may have edited it.
    pub fn resume(&mut self, bookmark: &str, player: &mut Player) {
        self.restore_fields(bookmark, player);
        self.restore_success(bookmark, player);
    }

    /// Like [`Self::resume`], for a player of a [`Player::held_story`]. `run` is the saved [`Player::document`].
    pub fn resume_run(&mut self, bookmark: &str, run: &Scenario, player: &mut Player) {
        self.restore_fields(bookmark, player);

        // The learner's actions put the story on hold, except in a task.
        if self.task_attempt.is_some() {
            player.replace_script(run);
        } else {
            player.resume_takeover(run);
        }
        self.restore_success(bookmark, player);
    }

    fn restore_fields(&mut self, bookmark: &str, player: &mut Player) {
        self.entered_step = named_field(bookmark, FEEDBACK_PREFIX);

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
