//! Line-by-line analysis of a draft. Lines are identified by their zero-based index.

use std::collections::BTreeSet;

use super::line_fixes;
use super::problems::{self, EditorProblem};
use crate::input::mask_secret_keys;
use crate::mon::Time;
use crate::player::Player;
use crate::scenario::mistakes::{all_warnings, line_mistakes};
use crate::scenario::recovery::parse_with_recovery;
use crate::scenario::syntax::{Node, Value};
use crate::scenario::{Origin, Scenario};
use crate::text::LocalizedText;

/// The maximum number of valid lines with a reported mistake. Preparing each fix takes a pass over the text.
const MAX_LINE_MISTAKES: usize = 50;

/// The result of parsing the editor's text: the runnable scenario, and any errors and warnings.
#[derive(Default)]
pub struct Analysis {
    /// The scenario parsed from the valid lines. `None` if the text cannot run at all.
    pub scenario: Option<Scenario>,
    pub problems: Vec<EditorProblem>,
    /// The warnings that belong to a line, and have a fix.
    pub line_warnings: Vec<EditorProblem>,
    /// Remarks on a scenario that is valid, but may not do what its author intends.
    pub warnings: Vec<LocalizedText>,
    /// The indexes of the lines that were left out of the scenario because of errors.
    pub skipped_lines: BTreeSet<usize>,
    /// Whether the text contains a secret key, or was imported from a real cluster.
    pub is_sensitive: bool,
    /// The line index of each `expect` statement, sorted by the expectation's time.
    pub(super) expectation_lines: Vec<usize>,
    /// The time and line of each action, note and question, sorted by time.
    lines_by_time: Vec<(Time, usize)>,
}

impl Analysis {
    pub(super) fn new(text: &str) -> Self {
        let partial_parse = parse_with_recovery(text);
        let redacted_text = mask_secret_keys(text);
        let to_line_index = |line_number: &u32| (*line_number as usize).checked_sub(1);
        let mut analysis = Self {
            problems: problems::collect(text, &partial_parse, redacted_text.as_deref()),
            skipped_lines: partial_parse.skipped_lines.iter().filter_map(to_line_index).collect(),
            is_sensitive: redacted_text.is_some(),
            ..Self::default()
        };

        if let Some(scenario) = partial_parse.scenario
            && let Some(tree) = partial_parse.tree
        {
            let expectations = sorted_by_time(timed_lines(&tree, "expect"));
            analysis.expectation_lines = expectations.into_iter().map(|(_, line_index)| line_index).collect();
            analysis.lines_by_time = collect_lines_by_time(&scenario, &tree);
            analysis.warnings = [scenario.remarks(), all_warnings(&scenario, &tree)].concat();
            for mistake in line_mistakes(&scenario, &tree).into_iter().take(MAX_LINE_MISTAKES) {
                let list = if mistake.is_error { &mut analysis.problems } else { &mut analysis.line_warnings };
                list.extend(line_fixes::to_problem(mistake, text));
            }
            analysis.is_sensitive |= scenario.origin != Origin::Written;
            analysis.scenario = Some(scenario);
        }
        analysis
    }

    /// Returns the index of the latest action, note or question line that the player has reached.
    pub fn current_line(&self, player: &Player) -> Option<usize> {
        // The player can be at the time of an action without having applied it yet.
        let next_action_at = player.script().get(player.applied_action_count()).map(|entry| entry.at);
        let is_reached = |at: Time| at <= player.now() && Some(at) != next_action_at;
        let reached_count = self.lines_by_time.partition_point(|(at, _)| is_reached(*at));
        self.lines_by_time[..reached_count].last().map(|(_, line_index)| *line_index)
    }
}

/// Returns the time and line of each action, note and question. At equal times, actions sort after notes.
fn collect_lines_by_time(scenario: &Scenario, tree: &Value) -> Vec<(Time, usize)> {
    let mut lines = ["notes", "ask", "script"].map(|key| timed_lines(tree, key)).concat();

    for (repeat, item) in scenario.every.iter().zip(list_items(tree, "every")) {
        let mut script = Vec::new();
        repeat.expand_into(&mut script);
        lines.extend(script.iter().map(|entry| (entry.at, line_index_of(item))));
    }

    for question in list_items(tree, "ask") {
        let answers = list_items(question, "answers");
        if let Some(correct_answer) = answers.iter().find(|answer| Node::root(answer).read_flag("right") == Ok(true)) {
            lines.extend(timed_lines(correct_answer, "script"));
        }
    }

    sorted_by_time(lines)
}

fn sorted_by_time(mut lines: Vec<(Time, usize)>) -> Vec<(Time, usize)> {
    lines.sort_by_cached_key(|(at, _)| at.as_micros());
    lines
}

/// Returns the time and line index of each item in the list named `key`.
fn timed_lines(parent: &Value, key: &str) -> Vec<(Time, usize)> {
    list_items(parent, key).iter().filter_map(|item| Some((time_of(item)?, line_index_of(item)))).collect()
}

fn time_of(item: &Value) -> Option<Time> {
    let node = Node::root(item);
    let milliseconds = node.get("at_ms").or_else(|| node.get("by_ms"))?;
    let micros = milliseconds.as_number()?.scaled(1_000)?;
    Some(Time(micros))
}

fn list_items<'a>(parent: &'a Value, key: &str) -> &'a [Value] {
    parent.fields().iter().find(|field| field.name == key).map_or(&[], |field| field.value.items())
}

const fn line_index_of(item: &Value) -> usize {
    item.at.line as usize - 1
}
