//! Warnings for the author of a valid scenario. Unlike its remarks, they are not shown to the people who watch it.

mod actions;
mod answer_keys;
mod claims;
mod joined_lines;
mod names;
mod negations;
mod numbers;

use super::syntax::{Position, Value};
use super::{Condition, Origin, Scenario};
use crate::text::{LocalizedText, Phrase};
pub use claims::{has_expectation, looks_like_claim};
pub use joined_lines::has_joined_lines;
pub(crate) use names::check_references;
pub(crate) use numbers::ambiguous_numbers;

/// A mistake in a valid line. Even if it is an error, the page opens the scenario, because it may have been shared.
pub(crate) struct LineMistake {
    /// The start of the mistake, which extends to the end of the statement.
    pub(crate) at: Position,
    pub(crate) message: LocalizedText,
    pub(crate) is_error: bool,
    /// The text that should replace the mistake.
    pub(crate) correction: String,
    /// The old and new text of each answer that the correction changes.
    pub(crate) renamed_answers: Vec<(String, String)>,
}

/// Returns at most one mistake for each line of `scenario`, which was read from `tree`, in the order of the lines.
pub(crate) fn line_mistakes(scenario: &Scenario, tree: &Value) -> Vec<LineMistake> {
    let mut mistakes = answer_keys::check_answer_keys(scenario, tree);
    mistakes.extend(negations::check_negations(tree));
    mistakes.sort_by_cached_key(|mistake| u64::from(mistake.at.line));
    mistakes
}

/// Returns the warnings about `scenario`, which was read from `tree`, except those of [`line_mistakes`].
pub(crate) fn all_warnings(scenario: &Scenario, tree: &Value) -> Vec<LocalizedText> {
    let mut warnings = probable_mistakes(scenario, tree);
    warnings.extend(ambiguous_numbers(tree).into_iter().map(|(_, warning)| warning));
    warnings
}

/// Returns the warnings that count as a figure's findings. Add none: they fail Sphinx builds that use `-W`.
pub(crate) fn probable_mistakes(scenario: &Scenario, tree: &Value) -> Vec<LocalizedText> {
    let mut warnings = Vec::new();
    if scenario.origin == Origin::Written {
        warnings.extend(names::check_members(scenario, tree));
    }
    warnings.extend(check_references(scenario, tree));
    warnings.extend(actions::check(scenario));
    warnings.extend(check_branches(scenario));
    warnings.dedup();
    warnings
}

fn check_branches(scenario: &Scenario) -> impl Iterator<Item = LocalizedText> {
    scenario.expects.iter().flat_map(|expect| &expect.conditions).filter_map(|condition| {
        let Condition::BranchTaken(branch, _) = condition else { return None };
        let edition = branch.only_edition()?;
        if edition == scenario.edition {
            return None;
        }
        Some(Phrase::MistakeBranch.with("id", branch.id()).with("edition", edition.name()))
    })
}
