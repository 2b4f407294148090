//! Finds a chosen answer again after the lesson's author has edited or translated its question.

use super::answers::find_monitor;
use crate::scenario::Scenario;

/// What has become of an answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum AnswerMatch {
    /// Its index among the current answers.
    Found(usize),
    Removed,
    /// It may have been reworded or replaced.
    Ambiguous,
}

/// Returns the untranslated answers to a question, with one spelling for each monitor.
pub(crate) fn answer_texts(scenario: &Scenario, question_index: usize) -> Vec<String> {
    let spell = |text: &String| match find_monitor(scenario, text) {
        Some(mon) => format!("mon.{}", scenario.monitors[mon.index()].name),
        None => text.clone(),
    };
    scenario.questions[question_index].answers.iter().map(|answer| spell(&answer.text)).collect()
}

/// Finds the answer at `chosen` in `old_texts`, which are earlier [`answer_texts`] of the question.
pub(super) fn match_answer(
    old_texts: &[String],
    chosen: usize,
    scenario: &Scenario,
    question_index: usize,
) -> AnswerMatch {
    let Some(chosen_text) = old_texts.get(chosen) else { return AnswerMatch::Ambiguous };
    let texts = answer_texts(scenario, question_index);
    if texts == old_texts {
        return AnswerMatch::Found(chosen);
    }
    if let Some(index) = texts.iter().position(|text| text == chosen_text) {
        return AnswerMatch::Found(index);
    }

    // The answers that have appeared are taken as rewordings of those that have disappeared, in the same order.
    let disappeared: Vec<usize> = (0..old_texts.len()).filter(|index| !texts.contains(&old_texts[*index])).collect();
    let appeared: Vec<usize> = (0..texts.len()).filter(|index| !old_texts.contains(&texts[*index])).collect();

    // One monitor is never a rewording of another.
    let names_leader = |text: &str| text == "none" || find_monitor(scenario, text).is_some();
    let can_be_rewording = |index: &usize| !names_leader(chosen_text) || !names_leader(&texts[*index]);
    if !appeared.iter().any(can_be_rewording) {
        return AnswerMatch::Removed;
    }
    // An answer that was only extended, as from "No" to "No, it cannot", may also have moved.
    let extends_choice = |index: &usize| {
        let rest = texts[*index].strip_prefix(chosen_text.as_str());
        rest.is_some_and(|rest| !rest.starts_with(char::is_alphanumeric))
    };
    if let [index] = appeared.iter().copied().filter(extends_choice).collect::<Vec<_>>()[..] {
        return AnswerMatch::Found(index);
    }
    if appeared.len() != disappeared.len() {
        return AnswerMatch::Ambiguous;
    }

    match disappeared.iter().zip(&appeared).find(|(old_index, _)| **old_index == chosen) {
        // Another number makes another answer, or only a more exact one.
        Some((_, index)) if digits(&texts[*index]) != digits(chosen_text) => AnswerMatch::Ambiguous,
        Some((_, index)) if can_be_rewording(index) => AnswerMatch::Found(*index),
        _ => AnswerMatch::Removed,
    }
}

fn digits(text: &str) -> String {
    text.matches(char::is_numeric).collect()
}
