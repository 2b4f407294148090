//! Reads progress in format 1, which has only whether a first guess was correct.

use std::collections::BTreeMap;

use super::LessonPath;
use super::progress::text_occurrence;
use crate::scenario::{Question, Scenario};
use crate::text::{Lang, phrase, stable_hash};

/// The old texts of the built-in questions, as lines of `LESSON ID TEXT`. Earlier releases used these texts as storage
/// keys, so do not update the file when you reword a question.
const LEGACY_QUESTION_TEXTS: &str = include_str!("former_wordings.txt");

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct FormerProgress(BTreeMap<String, bool>);

impl FormerProgress {
    /// Reads a stored JSON object, and ignores any part of it that is damaged.
    pub(super) fn parse(json: &str) -> Self {
        let Ok(serde_json::Value::Object(stored_entries)) = serde_json::from_str(json) else { return Self::default() };
        Self(stored_entries.into_iter().filter_map(|(key, value)| Some((key, value.as_bool()?))).collect())
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns whether the first answer to a question was correct, or `None` if it was never answered.
    pub(super) fn guess_result(&self, scenario: &Scenario, src: Option<&str>, question_index: usize) -> Option<bool> {
        question_keys(scenario, src, question_index).iter().find_map(|key| self.0.get(key).copied())
    }

    pub(super) fn is_solved(&self, scenario: &Scenario, src: Option<&str>, question_index: usize) -> bool {
        question_keys(scenario, src, question_index).iter().any(|key| self.0.contains_key(&format!("solved.v1:{key}")))
    }

    pub(super) fn is_finished(&self, name: &str) -> bool {
        self.0.contains_key(&format!("finished.v1:{name}"))
    }
}

/// Returns the keys under which a question's result may be stored, the latest first.
fn question_keys(scenario: &Scenario, src: Option<&str>, question_index: usize) -> Vec<String> {
    let Question { id, prompt, .. } = &scenario.questions[question_index];
    let path = src.and_then(LessonPath::parse);
    let lesson = lesson_key(scenario, path.as_ref());
    let occurrence = text_occurrence(scenario, question_index);

    let mut keys = Vec::new();
    if let Some(id) = id {
        keys.push(format!("{lesson}#{id}"));
        match &path {
            Some(path) => keys.extend(former_texts(path, id)),
            // Earlier releases gave all such lessons the same key.
            None if !has_own_title(scenario) => keys.push(format!("{}#{id}", scenario.title)),
            None => {}
        }
    }

    // A question with an id has this key too, so that adding an id preserves its guess.
    keys.push(format!("text.v1:{lesson}#{occurrence}:{prompt}"));
    // Earlier releases used only the text.
    if occurrence == 0 {
        keys.push(prompt.clone());
    }
    keys
}

/// Identifies a lesson by its place in a course, or else by its title, or else by its questions.
fn lesson_key(scenario: &Scenario, path: Option<&LessonPath>) -> String {
    if let Some(path) = path {
        return path.progress_key();
    }
    if has_own_title(scenario) {
        return scenario.title.clone();
    }

    let mut content = String::new();
    for question in &scenario.questions {
        content += &question.prompt;
        for answer in &question.answers {
            content += &answer.text;
            content.push(if answer.is_correct { '*' } else { ' ' });
        }
    }
    format!("untitled.v1:{}", stable_hash(&content))
}

/// Every lesson that starts as a run in Sandbox has the same title.
fn has_own_title(scenario: &Scenario) -> bool {
    !scenario.title.is_empty() && scenario.title != Lang::En.text(phrase::NavSandboxTitle)
}

/// Returns the texts under which earlier releases stored the guess for a built-in question.
fn former_texts(path: &LessonPath, id: &str) -> Vec<String> {
    let prefix = format!("{} {id} ", path.name);
    LEGACY_QUESTION_TEXTS.lines().filter_map(|line| line.strip_prefix(&prefix)).map(str::to_owned).collect()
}
