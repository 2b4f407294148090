//! The one list of an author's mistakes, which the editor, the exports, `run` and `check` all report.

mod answers;
pub mod claim;
mod expectations;
mod tasks;

use crate::input::source_errors::syntax_tree;
use crate::player::ExpectationStatus;
use crate::scenario::Scenario;
use crate::scenario::mistakes::find_mistakes;
use crate::scenario::mistakes::positions::no_statements;
pub use crate::scenario::mistakes::{AuthorMistake, Severity};
use crate::scenario::syntax::Value;
use crate::sim::Action;
use expectations::ExpectationCheck;
use tasks::TaskChecks;

/// The number of simulation steps after which the remaining `expect` lines are reported as unchecked.
const MAX_STEPS: usize = 2_000_000;
const STEPS_PER_BATCH: usize = 1_000;

/// Finds the mistakes of a valid scenario. It simulates in batches, so that a long run does not block the page.
pub struct Linter {
    mistakes: Vec<AuthorMistake>,
    tasks: TaskChecks,
    expectations: ExpectationCheck,
    remaining_steps: usize,
    is_recording: bool,
}

impl Linter {
    /// Starts to check `scenario`, which was read from `text`.
    pub fn new(text: &str, scenario: &Scenario) -> Self {
        Self::with_controls(text, scenario, &[])
    }

    /// `controls` are the actions that a figure offers to its reader.
    pub fn with_controls(text: &str, scenario: &Scenario, controls: &[Action]) -> Self {
        // A built-in scenario and status output have no statements to point to.
        let tree = syntax_tree(text).unwrap_or_else(no_statements);
        Self::from_tree(&tree, scenario, controls)
    }

    pub fn from_tree(tree: &Value, scenario: &Scenario, controls: &[Action]) -> Self {
        let mut mistakes = find_mistakes(scenario, tree, controls);
        mistakes.extend(answers::check(scenario, tree));
        let tasks = TaskChecks::new(scenario, tree, &mut mistakes);
        Self {
            mistakes,
            tasks,
            expectations: ExpectationCheck::new(scenario, tree),
            remaining_steps: MAX_STEPS,
            is_recording: is_recording(scenario),
        }
    }

    /// Simulates about `steps` steps. Returns whether the list is complete.
    pub fn advance(&mut self, steps: usize) -> bool {
        if self.remaining_steps == 0 {
            return true;
        }
        self.remaining_steps = self.remaining_steps.saturating_sub(steps);

        let is_complete = self.tasks.advance(steps, &mut self.mistakes) && self.expectations.advance(steps);
        if is_complete {
            self.remaining_steps = 0;
        }
        if self.remaining_steps == 0 {
            self.mistakes.extend(self.expectations.mistakes());
        }
        self.remaining_steps == 0
    }

    /// Completes the list, and returns it.
    pub fn finish(mut self) -> Vec<AuthorMistake> {
        while !self.advance(STEPS_PER_BATCH) {}
        self.mistakes()
    }

    /// Like [`Self::finish`], for a caller that runs the scenario, and so finds the false `expect` lines by itself.
    pub fn finish_without_claims(mut self) -> Vec<AuthorMistake> {
        self.expectations.skip_claims();
        self.remaining_steps = usize::MAX;
        self.finish()
    }

    /// Returns the mistakes found so far, in the order of their lines.
    pub fn mistakes(&self) -> Vec<AuthorMistake> {
        let mut mistakes = self.mistakes.clone();
        mistakes.sort_by_cached_key(|mistake| u64::from(mistake.at.line));
        if self.is_recording {
            for mistake in mistakes.iter_mut().filter(|mistake| mistake.severity == Severity::Error) {
                mistake.severity = Severity::Warning;
            }
        }
        mistakes
    }

    /// Whether an error has been found so far.
    pub fn has_errors(&self) -> bool {
        self.mistakes().iter().any(|mistake| mistake.severity == Severity::Error)
    }

    /// Returns the mistakes that keep the scenario from being exported.
    pub fn export_errors(self) -> Vec<AuthorMistake> {
        // A student hands in a task that is not solved as a recording with a false `expect` line.
        if self.is_recording {
            return Vec::new();
        }

        let mut mistakes = self.finish();
        mistakes.retain(|mistake| matches!(mistake.severity, Severity::Error | Severity::FalseClaim));
        mistakes
    }

    /// Returns the line number and the result so far of each `expect` line.
    pub fn expectation_results(&self) -> Vec<(u32, ExpectationStatus)> {
        self.expectations.results()
    }
}

/// Whether this is a saved run without a story, such as a hand-in. Its actions and settings may be a reader's, so they
/// are never errors.
const fn is_recording(scenario: &Scenario) -> bool {
    scenario.engine.is_some() && !scenario.has_story()
}
