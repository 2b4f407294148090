//! The mistakes that the text of a valid scenario shows. `lint` adds those that only a simulation shows.

mod actions;
mod answer_keys;
mod claims;
mod joined_lines;
mod names;
mod negations;
mod numbers;
mod paths;
pub mod positions;
mod script_state;
mod setup;

use super::syntax::{DocError, Position, Value};
use super::{Condition, Origin, Scenario};
use crate::sim::Action;
use crate::text::{LocalizedText, phrase};
pub use claims::{has_expectation, looks_like_claim};
pub use joined_lines::has_joined_lines;
pub use names::check_references;
pub use numbers::ambiguous_numbers;
pub use script_state::ScriptState;
pub use setup::{check_disallow, leaves_classic};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Severity {
    /// The scenario does something other than its author wrote.
    Error,
    /// An `expect` line does not hold.
    FalseClaim,
    /// The run is too long to check an `expect` line.
    Unchecked,
    /// The scenario does what its author wrote, which may not be what they meant.
    Warning,
}

/// A mistake in a scenario. Whatever its severity, the page opens the scenario, because it may have been shared.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AuthorMistake {
    pub severity: Severity,
    pub at: Position,
    pub message: LocalizedText,
    pub correction: Option<Correction>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Correction {
    /// Replaces the statement from the mistake's position to its end.
    pub text: String,
    /// The old and new text of each answer that the correction changes.
    pub renamed_answers: Vec<(String, String)>,
}

impl AuthorMistake {
    pub(crate) fn new(severity: Severity, at: Position, message: impl Into<LocalizedText>) -> Self {
        Self { severity, at, message: message.into(), correction: None }
    }

    pub fn error(at: Position, message: impl Into<LocalizedText>) -> Self {
        Self::new(Severity::Error, at, message)
    }

    pub fn warning(at: Position, message: impl Into<LocalizedText>) -> Self {
        Self::new(Severity::Warning, at, message)
    }

    pub(crate) fn with_correction(self, text: String, renamed_answers: Vec<(String, String)>) -> Self {
        Self { correction: Some(Correction { text, renamed_answers }), ..self }
    }

    pub fn to_error(&self) -> DocError {
        DocError::new(self.at, self.message.clone())
    }
}

/// Finds the mistakes of `scenario`, which was read from `tree`. `controls` are the actions that a figure offers to its
/// reader, which can give a line its effect.
pub(crate) fn find_mistakes(scenario: &Scenario, tree: &Value, controls: &[Action]) -> Vec<AuthorMistake> {
    let lines = paths::script_lines(scenario, tree);
    let mut mistakes = setup::check(scenario, tree, &lines, controls);
    mistakes.extend(setup::check_compared_options(scenario, tree));
    if scenario.origin == Origin::Written {
        mistakes.extend(names::check_members(scenario, tree));
    }
    mistakes.extend(check_references(scenario, tree));
    mistakes.extend(actions::check(scenario, &lines, controls));
    mistakes.extend(check_branches(scenario, tree));
    mistakes.extend(ambiguous_numbers(tree));
    mistakes.extend(answer_keys::check_answer_keys(scenario, tree));
    mistakes.extend(negations::check_negations(tree));
    mistakes
}

fn check_branches(scenario: &Scenario, tree: &Value) -> Vec<AuthorMistake> {
    let mut mistakes = Vec::new();
    for (expect, item) in scenario.expects.iter().zip(positions::items_by_time(tree, "expect")) {
        mistakes.extend(check_conditions(&expect.conditions, item.at, scenario));
    }
    mistakes
}

/// Reports the first condition that names a branch of the other edition.
pub(crate) fn check_conditions(conditions: &[Condition], at: Position, scenario: &Scenario) -> Option<AuthorMistake> {
    conditions.iter().find_map(|condition| {
        let Condition::BranchTaken(branch, _) = condition else { return None };
        let edition = branch.only_edition()?;
        if edition == scenario.edition {
            return None;
        }
        Some(AuthorMistake::error(at, phrase::MistakeBranch.with("id", branch.id()).with("edition", edition.name())))
    })
}
