//! Finds the multiple-choice questions whose answers do not appear as their author meant.

use std::collections::BTreeSet;

use crate::lesson::{answer_labels, answer_texts};
use crate::player::Breakpoint;
use crate::scenario::format::text::quote;
use crate::scenario::mistakes::AuthorMistake;
use crate::scenario::mistakes::positions::{field_position, items_by_time, list_items};
use crate::scenario::syntax::Value;
use crate::scenario::{Question, Scenario};
use crate::text::{Lang, Phrase, phrase};

pub(super) fn check(scenario: &Scenario, tree: &Value) -> Vec<AuthorMistake> {
    let mut mistakes = Vec::new();
    for (index, (question, item)) in scenario.questions.iter().zip(items_by_time(tree, "ask")).enumerate() {
        if question.is_task() {
            continue;
        }
        if let Some(mistake) = check_goal(question, item, scenario) {
            mistakes.push(mistake);
        } else if let Some((answer_index, phrase)) = find_misleading_answer(scenario, index) {
            let at = list_items(item, "answers").get(answer_index).map_or(item.at, |answer| answer.at);
            mistakes.push(AuthorMistake::error(at, phrase));
        }
    }
    mistakes
}

/// Reports answers that are the words of a task's goal, as in `serving*` or `leader b*`.
fn check_goal(question: &Question, item: &Value, scenario: &Scenario) -> Option<AuthorMistake> {
    if question.kind.is_some() {
        return None;
    }
    let goal = question.answers_as_goal()?;
    if let Err(error) = Breakpoint::read(&goal, scenario) {
        // A single answer is no choice, so even a misspelled condition was meant as a goal.
        let is_misspelled = goal.starts_with(char::is_lowercase) && error.message.value("near").is_some();
        if question.answers.len() > 1 || !is_misspelled {
            return None;
        }
    }

    let correction = format!("kind task {} {}*", quote(&question.prompt), quote(&goal));
    let renamed_answers = question.answers.iter().map(|answer| (answer.text.clone(), goal.clone())).collect();
    let message = phrase::MistakeGoalAsChoice.with("goal", quote(&goal));
    Some(AuthorMistake::error(field_position(item, "question"), message).with_correction(correction, renamed_answers))
}

/// Returns the index of an answer that repeats another, or that is a letter without a monitor among monitors.
fn find_misleading_answer(scenario: &Scenario, question_index: usize) -> Option<(usize, Phrase)> {
    let texts = answer_texts(scenario, question_index);
    let mut seen = BTreeSet::new();
    if let Some(index) = texts.iter().position(|text| !seen.insert(text)) {
        return Some((index, phrase::MistakeDuplicateAnswer));
    }

    let labels = answer_labels(scenario, question_index, Lang::En);
    if labels.iter().all(|label| label.monitor.is_none()) {
        return None;
    }
    let index = texts.iter().position(|text| matches!(text.as_bytes(), [b'a'..=b'z']))?;
    Some((index, phrase::MistakeLetterAnswer))
}
