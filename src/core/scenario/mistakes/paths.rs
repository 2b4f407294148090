//! The sequences of actions that a scenario can play: one for each choice of answers, and for each run of a comparison.

use super::positions::{items_by_time, list_items};
use crate::scenario::syntax::{Position, Value};
use crate::scenario::{By, Change, Every, Scenario, Scripted};

/// An action of the scenario, on whichever path.
pub(super) struct ScriptLine {
    pub(super) entry: Scripted,
    pub(super) position: Position,
    pub(super) source: Source,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Source {
    /// An `at` line, or the implicit boot.
    Script,
    Every,
    Answer {
        question: usize,
        answer: usize,
    },
    /// An `at` line that `compare without` omits.
    FirstRun,
    SecondRun,
}

/// What decides which lines play.
#[derive(Clone, Default)]
pub(super) struct Path {
    /// The index of each chosen answer, as (question, answer).
    answers: Vec<(usize, usize)>,
    is_second_run: bool,
}

impl Path {
    pub(super) fn plays(&self, line: &ScriptLine) -> bool {
        match line.source {
            Source::Script | Source::Every => true,
            Source::Answer { question, answer } => self.answers.contains(&(question, answer)),
            Source::FirstRun => !self.is_second_run,
            Source::SecondRun => self.is_second_run,
        }
    }
}

/// Returns every path that differs in its actions, or `None` if there are more than `max_count`.
pub(super) fn all_paths(scenario: &Scenario, max_count: usize) -> Option<Vec<Path>> {
    let mut paths = vec![Path::default()];
    if scenario.compare.iter().any(|change| change.action().is_some()) {
        paths.push(Path { is_second_run: true, ..Path::default() });
    }

    for (index, question) in scenario.questions.iter().enumerate() {
        if question.answers.iter().all(|answer| answer.script.is_empty()) {
            continue;
        }
        if paths.len() * question.answers.len() > max_count {
            return None;
        }

        for path in std::mem::take(&mut paths) {
            for answer in 0..question.answers.len() {
                let mut longer_path = path.clone();
                longer_path.answers.push((index, answer));
                paths.push(longer_path);
            }
        }
    }
    Some(paths)
}

/// Returns the actions of all paths, in the order in which they play.
pub(super) fn script_lines(scenario: &Scenario, tree: &Value) -> Vec<ScriptLine> {
    let mut lines = Vec::new();
    if let Some(entry) = scenario.implicit_boot() {
        lines.push(ScriptLine { entry, position: Position::NOWHERE, source: Source::Script });
    }
    add_lines(&mut lines, &scenario.script, &items_by_time(tree, "script"), Source::Script);

    for (index, every) in scenario.every.iter().enumerate() {
        let position = list_items(tree, "every").get(index).map_or(Position::NOWHERE, |item| item.at);
        lines.extend(repetitions(every).into_iter().map(|entry| ScriptLine { entry, position, source: Source::Every }));
    }

    let question_items = items_by_time(tree, "ask");
    for (question_index, question) in scenario.questions.iter().enumerate() {
        let answer_items = question_items.get(question_index).map_or_default(|item| list_items(item, "answers"));
        for (index, answer) in question.answers.iter().enumerate() {
            let items = answer_items.get(index).map_or_default(|item| items_by_time(item, "script"));
            add_lines(&mut lines, &answer.script, &items, Source::Answer { question: question_index, answer: index });
        }
    }

    for (index, change) in scenario.compare.iter().enumerate() {
        let Some((at, action)) = change.action() else { continue };
        let entry = Scripted { at, action: action.clone(), by: By::Author };
        if matches!(change, Change::With(..)) {
            lines.push(ScriptLine { entry, position: compare_position(tree, index), source: Source::SecondRun });
        } else if let Some(line) = lines.iter_mut().find(|line| line.entry == entry) {
            line.source = Source::FirstRun;
        }
    }

    lines.sort_by_cached_key(|line| line.entry.at.as_micros());
    lines
}

pub(super) fn compare_position(tree: &Value, index: usize) -> Position {
    list_items(tree, "compare").get(index).map_or(Position::NOWHERE, |item| item.at)
}

fn add_lines(lines: &mut Vec<ScriptLine>, script: &[Scripted], items: &[&Value], source: Source) {
    for (index, entry) in script.iter().enumerate() {
        let position = items.get(index).map_or(Position::NOWHERE, |item| item.at);
        lines.push(ScriptLine { entry: entry.clone(), position, source });
    }
}

fn repetitions(every: &Every) -> Vec<Scripted> {
    let mut script = Vec::new();
    every.expand_into(&mut script);
    script
}
