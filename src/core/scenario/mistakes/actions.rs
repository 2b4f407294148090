//! Finds the actions that the text alone shows to have no effect, whatever the seed and the reader's choices.

use super::AuthorMistake;
use super::paths::{ScriptLine, Source, all_paths};
use super::script_state::ScriptState;
use crate::mon::Time;
use crate::scenario::{By, Scenario};
use crate::sim::Action;
use crate::text::{LocalizedText, phrase};

const MAX_MISTAKES: usize = 20;
/// The actions of a lesson with more combinations of answers are not checked.
const MAX_PATHS: usize = 256;

pub(super) fn check(scenario: &Scenario, lines: &[ScriptLine], controls: &[Action]) -> Vec<AuthorMistake> {
    let end = first_unknown_action_time(scenario);
    let lines = &lines[..lines.partition_point(|line| end.is_none_or(|end| line.entry.at < end))];
    let Some(reasons) = find_reasons(scenario, lines, controls) else { return Vec::new() };

    let mut checked_actions = Vec::new();
    let mut mistakes = Vec::new();
    for (ScriptLine { entry, position, source }, reason) in lines.iter().zip(&reasons) {
        let Some(reason) = reason else { continue };
        if checked_actions.len() >= MAX_MISTAKES || checked_actions.contains(&&entry.action) {
            continue;
        }
        checked_actions.push(&entry.action);

        // An `every` line is useful if any repetition is, but an action with its own line must have an effect itself.
        let mut results = lines.iter().zip(&reasons);
        let is_ever_useful = results.any(|(other, reason)| other.entry.action == entry.action && reason.is_none());
        if *source != Source::Every || !is_ever_useful {
            let line = scenario.action_line_with_names(entry.at, &entry.action);
            let message = phrase::MistakeNoEffect.with("action", line).with("reason", reason.clone());
            mistakes.push(AuthorMistake::error(*position, message));
        }
    }
    mistakes
}

/// Returns, for each line, the reason if it has no effect on any path.
fn find_reasons(scenario: &Scenario, lines: &[ScriptLine], controls: &[Action]) -> Option<Vec<Option<LocalizedText>>> {
    let mut reasons = vec![None; lines.len()];
    let mut has_effect = vec![false; lines.len()];
    for path in all_paths(scenario, MAX_PATHS)? {
        let mut state = ScriptState::new(scenario);
        for (index, line) in lines.iter().enumerate().filter(|(_, line)| path.plays(line)) {
            let action = &line.entry.action;
            let reason = state.apply(action);
            has_effect[index] = has_effect[index] || reason.is_none() || state.can_have_effect(action, controls);
            reasons[index] = if has_effect[index] { None } else { reason };
        }
    }
    Some(reasons)
}

/// Returns the time from which a reader's own action can give a line its effect.
fn first_unknown_action_time(scenario: &Scenario) -> Option<Time> {
    let user_actions = scenario.script.iter().filter(|entry| entry.by == By::User);
    user_actions.map(|entry| entry.at).chain(first_task_only_time(scenario)).min()
}

/// Returns the time from which the script plays only during a task, where it may be meant to undo a student's action.
fn first_task_only_time(scenario: &Scenario) -> Option<Time> {
    let first_task = scenario.questions.iter().find(|question| question.is_task())?;
    let choice_times = scenario.questions.iter().filter(|question| !question.is_task()).map(|question| question.at);
    let step_times = scenario.notes.iter().map(|note| note.at).chain(choice_times);
    Some(step_times.fold(first_task.at, Time::max).just_after())
}
