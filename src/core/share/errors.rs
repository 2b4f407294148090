//! Decides whether a run may be shared, which it may not if its author's text has errors.

use super::Sender;
use crate::editor::Draft;
use crate::input::read;
use crate::input::source_errors::source_errors;
use crate::lint::{AuthorMistake, Linter};
use crate::scenario::Scenario;
use crate::scenario::syntax::DocError;
use crate::text::LocalizedText;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExportError {
    /// The line number, from 1. `None` if the error is about the whole text.
    pub line: Option<u32>,
    pub message: LocalizedText,
}

impl From<AuthorMistake> for ExportError {
    fn from(AuthorMistake { at, message, .. }: AuthorMistake) -> Self {
        Self { line: (at.line > 0).then_some(at.line), message }
    }
}

impl Sender<'_> {
    /// Returns the errors that a copy would have. `source` is the text that was last opened, if any. What a reader or a
    /// student has done to the run never counts.
    pub fn export_errors(&self, source: Option<&str>) -> Vec<ExportError> {
        if self.lesson.is_in_task() {
            return Vec::new();
        }
        if let Some(draft) = self.draft {
            return draft_errors(draft);
        }
        // The copy of a changed run has no notes or questions, and its expectations are void.
        if self.player.user_action_count() > 0 {
            return Vec::new();
        }

        source.map_or_default(|source| opened_text_errors(source, self.player.scenario()))
    }
}

/// Returns the errors of a scenario file, such as a lesson of a course.
pub fn file_errors(text: &str) -> Vec<DocError> {
    match read(text) {
        Ok(scenario) => Linter::new(text, &scenario).export_errors().iter().map(AuthorMistake::to_error).collect(),
        Err(error) => source_errors(text, error).into_iter().map(|source_error| source_error.error).collect(),
    }
}

fn draft_errors(draft: &Draft) -> Vec<ExportError> {
    let errors = all_errors(draft);

    // A click on the page's controls also changes the text, and can make a later line false.
    let has_only_valid_lines = draft.analysis().problems.is_empty();
    if !errors.is_empty() && has_only_valid_lines && draft.typed_text() != draft.text() {
        let typed_draft = Draft::new(draft.typed_text(), draft.run());
        if all_errors(&typed_draft).is_empty() {
            return Vec::new();
        }
    }
    errors
}

fn all_errors(draft: &Draft) -> Vec<ExportError> {
    let mut errors = Vec::new();
    for problem in &draft.analysis().problems {
        errors.push(ExportError { line: problem.line.map(|index| index as u32 + 1), message: problem.message.clone() });
    }

    let mistakes = draft.linter().map_or_default(Linter::export_errors);
    errors.extend(mistakes.into_iter().map(ExportError::from));
    errors.sort_by_cached_key(|error| u64::from(error.line.unwrap_or_default()));
    errors
}

/// Returns the errors of `source`, unless the page has since loaded another run or changed the settings.
fn opened_text_errors(source: &str, run: &Scenario) -> Vec<ExportError> {
    let Ok(scenario) = read(source) else { return Vec::new() };
    if (Scenario { seed: run.seed, overlays: run.overlays, ..scenario.clone() }) != *run {
        return Vec::new();
    }
    Linter::new(source, &scenario).export_errors().into_iter().map(ExportError::from).collect()
}
