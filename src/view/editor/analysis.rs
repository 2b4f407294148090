//! Line-by-line analysis of a draft. Lines are identified by their zero-based index.

use std::collections::BTreeSet;

use monscope_core::input::mask_secret_keys;
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::scenario::mistakes::positions::{list_items, time_of};
use monscope_core::scenario::recovery::parse_with_recovery;
use monscope_core::scenario::syntax::{Node, Value};
use monscope_core::scenario::{Origin, Scenario};

use super::problems::{self, EditorProblem};

/// The result of parsing the editor's text: the runnable scenario, and the errors in the other lines.
#[derive(Default)]
pub struct Analysis {
    /// The scenario parsed from the valid lines. `None` if the text cannot run at all.
    pub scenario: Option<Scenario>,
    pub problems: Vec<EditorProblem>,
    /// The indexes of the lines that were left out of the scenario because of errors.
    pub skipped_lines: BTreeSet<usize>,
    /// Whether the text contains a secret key, or was imported from a real cluster.
    pub is_sensitive: bool,
    /// The syntax tree that `scenario` was read from.
    pub(super) tree: Option<Value>,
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
            analysis.lines_by_time = collect_lines_by_time(&scenario, &tree);
            analysis.is_sensitive |= scenario.origin != Origin::Written;
            analysis.scenario = Some(scenario);
            analysis.tree = Some(tree);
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

    lines.sort_by_cached_key(|(at, _)| at.as_micros());
    lines
}

/// Returns the time and line index of each item in the list named `key`.
fn timed_lines(parent: &Value, key: &str) -> Vec<(Time, usize)> {
    list_items(parent, key).iter().filter_map(|item| Some((time_of(item)?, line_index_of(item)))).collect()
}

const fn line_index_of(item: &Value) -> usize {
    item.at.line as usize - 1
}
