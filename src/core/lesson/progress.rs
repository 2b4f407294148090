//! Stores the learner's progress: first guesses, solved tasks, and finished lessons and stories.

use std::collections::BTreeMap;

use super::LessonPath;
use crate::scenario::Scenario;
use crate::text::{LocalizedText, Phrase};

/// The old texts of the built-in questions, as lines of `LESSON ID TEXT`. Earlier releases used these texts as storage
/// keys, so do not update the file when you reword a question.
const LEGACY_QUESTION_TEXTS: &str = include_str!("former_wordings.txt");

/// The learner's stored progress. Guesses are keyed by `COURSE/LESSON#ID`, or by the text of a question without an id.
/// Other keys have a prefix such as `solved.v1:`, which earlier releases preserve and ignore.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Progress(BTreeMap<String, bool>);

impl Progress {
    /// Reads a stored JSON object, and ignores any part of it that is damaged.
    pub fn parse(json: &str) -> Self {
        let Ok(serde_json::Value::Object(stored_entries)) = serde_json::from_str(json) else { return Self::default() };
        Self(stored_entries.into_iter().filter_map(|(key, value)| Some((key, value.as_bool()?))).collect())
    }

    pub fn to_json(&self) -> String {
        serde_json::to_string(&self.0).unwrap_or_default()
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Records an answer, unless the question was answered before. `src` is the URL of the lesson.
    pub fn record(&mut self, scenario: &Scenario, src: Option<&str>, question_index: usize, answer: usize) {
        let Some(answer) = scenario.questions.get(question_index).and_then(|question| question.answers.get(answer))
        else {
            return;
        };
        let is_first_guess_correct =
            self.first_guess_result(scenario, src, question_index).unwrap_or(answer.is_correct);
        self.0.insert(question_key(scenario, src, question_index), is_first_guess_correct);
    }

    /// Returns the number of correct first guesses in a lesson, and the total number of first guesses.
    pub fn score(&self, scenario: &Scenario, src: Option<&str>) -> (usize, usize) {
        let guesses: Vec<bool> = (0..scenario.questions.len())
            .filter_map(|question_index| self.first_guess_result(scenario, src, question_index))
            .collect();
        let correct_count = guesses.iter().filter(|is_correct| **is_correct).count();
        (correct_count, guesses.len())
    }

    /// Returns labels that count the correct first guesses and the solved tasks. Empty until the lesson is started.
    pub fn scores(&self, scenario: &Scenario, src: Option<&str>, is_finished: bool) -> Vec<LocalizedText> {
        let (correct_count, guess_count) = self.score(scenario, src);
        let tasks = (0..scenario.questions.len()).filter(|question_index| scenario.is_task(*question_index));
        let is_solved = |question_index: &usize| self.0.contains_key(&solved_key(scenario, src, *question_index));
        let task_count = tasks.clone().count();
        let solved_count = tasks.filter(is_solved).count();
        let is_started = guess_count > 0 || solved_count > 0 || is_finished;

        let mut scores = Vec::new();
        if guess_count > 0 {
            scores.push(Phrase::CourseScore.with("right", correct_count as u64).with("all", guess_count as u64));
        }
        if task_count > 0 && is_started {
            scores.push(Phrase::LearnTasks.with("n", solved_count as u64).with("all", task_count as u64));
        }
        scores
    }

    pub(super) fn is_finished(&self, id: &str) -> bool {
        self.0.contains_key(&finished_key(id))
    }

    /// Returns whether the first answer to a question was correct, or `None` if it was never answered.
    fn first_guess_result(&self, scenario: &Scenario, lesson_url: Option<&str>, question_index: usize) -> Option<bool> {
        let current_key = question_key(scenario, lesson_url, question_index);
        let mut keys = vec![current_key.as_str()];
        keys.extend(legacy_keys(scenario, lesson_url, question_index));
        // Also look up the question's text, so that adding an id to a question preserves its stored guess.
        keys.push(&scenario.questions[question_index].prompt);

        keys.into_iter().find_map(|key| self.0.get(key).copied())
    }

    pub fn record_solved(&mut self, scenario: &Scenario, lesson_url: Option<&str>, question_index: usize) {
        if question_index < scenario.questions.len() {
            self.0.insert(solved_key(scenario, lesson_url, question_index), true);
        }
    }

    /// Records that the learner reached the last step. `id` is the URL of a lesson, or the slug of a story.
    pub fn record_finished(&mut self, id: &str) {
        self.0.insert(finished_key(id), true);
    }
}

fn solved_key(scenario: &Scenario, lesson_url: Option<&str>, question_index: usize) -> String {
    format!("solved.v1:{}", question_key(scenario, lesson_url, question_index))
}

fn finished_key(id: &str) -> String {
    match LessonPath::parse(id) {
        Some(path) => format!("finished.v1:{}", path.progress_key()),
        None => format!("finished.v1:{id}"),
    }
}

fn question_key(scenario: &Scenario, lesson_url: Option<&str>, question_index: usize) -> String {
    let Some(id) = scenario.question_id(question_index) else {
        return scenario.questions[question_index].prompt.clone();
    };
    match lesson_url.and_then(LessonPath::parse) {
        Some(path) => format!("{}#{id}", path.progress_key()),
        None => format!("{}#{id}", scenario.title),
    }
}

/// Returns the keys under which earlier releases stored the guess for a built-in question.
fn legacy_keys(scenario: &Scenario, lesson_url: Option<&str>, question_index: usize) -> Vec<&'static str> {
    let Some(path) = lesson_url.and_then(LessonPath::parse) else { return Vec::new() };
    let Some(id) = scenario.question_id(question_index) else { return Vec::new() };

    let prefix = format!("{} {id} ", path.name);
    LEGACY_QUESTION_TEXTS.lines().filter_map(|line| line.strip_prefix(prefix.as_str())).collect()
}
