//! Serializes the learner's answers and task state, so that they survive a reload or a change of language.

use super::Lesson;
use super::task::TaskAttempt;
use crate::player::Player;
use crate::scenario::Scenario;

const SEPARATOR: &str = ",";
const OPEN_TASK_FIELD: &str = "task";
const SOLVED_TASK_FIELD: &str = "solved";

impl Lesson {
    /// Returns one comma-separated field per question or task: the chosen answer's index, the attempt's state, or an
    /// empty string.
    pub fn bookmark(&self, player: &Player) -> String {
        let question_count = player.scenario().questions.len();
        let fields: Vec<String> = (0..question_count).map(|question_index| self.encode_field(question_index)).collect();
        fields.join(SEPARATOR).trim_end_matches(SEPARATOR).to_owned()
    }

    fn encode_field(&self, question_index: usize) -> String {
        if let Some(attempt) = &self.task_attempt
            && attempt.question_index == question_index
        {
            let field = if attempt.is_solved { SOLVED_TASK_FIELD } else { OPEN_TASK_FIELD };
            return field.to_owned();
        }
        self.chosen(question_index).map(|answer| answer.to_string()).unwrap_or_default()
    }

    /// Restores the state saved by [`Self::bookmark`]. Call this on a new lesson, before the player plays or seeks,
    /// because an answer can change the run.
    ///
    /// Fields that do not match the scenario are ignored, because its author may have edited it.
    pub fn resume(&mut self, bookmark: &str, player: &mut Player) {
        let has_actions = player.user_action_count() > 0;
        self.restore_fields(bookmark, has_actions, player);
    }

    /// Like [`Self::resume`], for a player of a [`Player::held_story`]. `run` is the saved [`Player::document`].
    pub fn resume_run(&mut self, bookmark: &str, run: &Scenario, player: &mut Player) {
        // The player gets the learner's actions below.
        let has_actions = true;
        self.restore_fields(bookmark, has_actions, player);

        // The learner's actions put the story on hold, except in a task.
        if self.task_attempt.is_some() {
            player.replace_script(run);
        } else {
            player.resume_takeover(run);
        }
    }

    fn restore_fields(&mut self, bookmark: &str, has_actions: bool, player: &mut Player) {
        let scenario = player.scenario();
        for (question_index, field) in (0..scenario.questions.len()).zip(bookmark.split(SEPARATOR)) {
            if !scenario.is_task(question_index) {
                if let Ok(answer) = field.parse::<usize>()
                    && answer < scenario.questions[question_index].answers.len()
                {
                    self.answers.insert(question_index, Some(answer));
                }
            } else if field == OPEN_TASK_FIELD || field == SOLVED_TASK_FIELD {
                let mut attempt = TaskAttempt::new(question_index);
                // Keep the task solved only if the learner's actions were restored too.
                attempt.is_solved = field == SOLVED_TASK_FIELD && has_actions;
                self.task_attempt = Some(attempt);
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
}
