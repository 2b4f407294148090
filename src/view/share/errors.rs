//! Decides whether a run may be shared, which it may not if its author's text has errors.

use monscope_core::input::read;
use monscope_core::input::source_errors::source_errors;
use monscope_core::lint::{AuthorMistake, Linter, Severity};
use monscope_core::scenario::Scenario;
use monscope_core::scenario::syntax::DocError;
use monscope_core::text::LocalizedText;

use super::Sender;
use crate::editor::Draft;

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

        let run = self.player.scenario();
        if let Some(source) = source
            && let Ok(scenario) = read(source)
            && (Scenario { seed: run.seed, overlays: run.overlays, ..scenario.clone() }) == *run
        {
            return Linter::new(source, &scenario).export_errors().into_iter().map(ExportError::from).collect();
        }

        // The text is gone after a reload. The run may also have the reader's settings or seed, so only the story of an
        // author is checked, without its expectations.
        if !run.has_story() || self.is_course_lesson || self.player.tells_built_in_story() {
            return Vec::new();
        }
        let mut errors = Linter::new(&run.to_text_with_names(), run).export_errors();
        errors.retain(|error| error.severity == Severity::Error);
        errors.into_iter().map(ExportError::from).collect()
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
    let mut errors = Vec::new();
    for problem in &draft.analysis().problems {
        errors.push(ExportError { line: problem.line.map(|index| index as u32 + 1), message: problem.message.clone() });
    }

    let mistakes = draft.linter().map_or_default(Linter::export_errors);
    errors.extend(mistakes.into_iter().map(ExportError::from));
    errors.sort_by_cached_key(|error| u64::from(error.line.unwrap_or_default()));
    errors
}
