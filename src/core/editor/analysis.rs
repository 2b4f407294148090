//! Line-by-line analysis of a draft. Lines are identified by their zero-based index.

use std::collections::BTreeSet;

use super::problems::{self, EditorProblem};
use crate::input::without_keys;
use crate::mon::Time;
use crate::player::Player;
use crate::scenario::recovery::recover;
use crate::scenario::syntax::{Node, Value};
use crate::scenario::{Origin, Scenario};
use crate::text::Said;

#[derive(Default)]
pub struct Analysis {
    /// The scenario without the skipped lines. `None` if the text cannot run at all.
    pub scenario: Option<Scenario>,
    pub problems: Vec<EditorProblem>,
    /// Remarks on a scenario that is valid, but may not do what its author intends.
    pub warnings: Vec<Said>,
    pub skipped: BTreeSet<usize>,
    /// Whether the text contains a secret key, or was imported from a real cluster.
    pub is_sensitive: bool,
    /// The line of each of the scenario's expectations.
    pub(super) expectations: Vec<usize>,
    /// The time and line of each action, note and question, sorted by time.
    effects: Vec<(Time, usize)>,
}

impl Analysis {
    pub(super) fn new(text: &str) -> Self {
        let (recovered, masked) = (recover(text), without_keys(text));
        let mut analysis = Self {
            problems: problems::collect(text, &recovered, masked.as_deref()),
            skipped: recovered.skipped.iter().filter_map(|number| (*number as usize).checked_sub(1)).collect(),
            is_sensitive: masked.is_some(),
            ..Self::default()
        };
        if let Some((scenario, tree)) = recovered.scenario.zip(recovered.tree) {
            analysis.expectations =
                sorted_by_time(timed_lines(&tree, "expect")).into_iter().map(|(_, line)| line).collect();
            analysis.effects = effects(&scenario, &tree);
            analysis.warnings = scenario.remarks();
            analysis.is_sensitive |= scenario.origin != Origin::Written;
            analysis.scenario = Some(scenario);
        }
        analysis
    }

    /// Returns the index of the latest action, note or question line that the player has reached.
    pub fn current_line(&self, player: &Player) -> Option<usize> {
        let pending = player.script().get(player.actions_done()).map(|entry| entry.at);
        let count = self.effects.partition_point(|(at, _)| *at <= player.now() && Some(*at) != pending);
        self.effects[..count].last().map(|(_, line)| *line)
    }
}

/// Returns the time and line of each action, note and question. At equal times, actions sort after notes.
fn effects(scenario: &Scenario, tree: &Value) -> Vec<(Time, usize)> {
    let mut effects = ["notes", "ask", "script"].map(|key| timed_lines(tree, key)).concat();
    for (repeat, item) in scenario.every.iter().zip(items(tree, "every")) {
        let mut script = Vec::new();
        repeat.expand_into(&mut script);
        effects.extend(script.iter().map(|entry| (entry.at, line_of(item))));
    }
    for question in items(tree, "ask") {
        let correct = items(question, "answers").iter().find(|answer| Node::root(answer).get("right").is_some());
        effects.extend(correct.into_iter().flat_map(|answer| timed_lines(answer, "script")));
    }
    sorted_by_time(effects)
}

fn sorted_by_time(mut lines: Vec<(Time, usize)>) -> Vec<(Time, usize)> {
    lines.sort_by_cached_key(|(at, _)| at.0);
    lines
}

fn timed_lines(parent: &Value, key: &str) -> Vec<(Time, usize)> {
    let time = |node: Node<'_>| node.get("at_ms").or_else(|| node.get("by_ms"))?.as_number()?.scaled(1_000);
    items(parent, key).iter().filter_map(|item| Some((Time(time(Node::root(item))?), line_of(item)))).collect()
}

fn items<'a>(parent: &'a Value, key: &str) -> &'a [Value] {
    parent.fields().iter().find(|field| field.name == key).map_or(&[], |field| field.value.items())
}

const fn line_of(item: &Value) -> usize {
    item.at.line as usize - 1
}
