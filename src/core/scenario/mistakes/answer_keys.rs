//! Answers that would give a wrong score.

use super::positions::list_items;
use super::{AuthorMistake, Severity};
use crate::scenario::Scenario;
use crate::scenario::format::find_field;
use crate::scenario::format::text::format_answer_list;
use crate::scenario::syntax::{Data, Value};
use crate::text::phrase;

const ASTERISKS: [char; 2] = ['*', '＊'];
/// Words that ask for a count, in each language of the page.
const COUNT_QUESTIONS: [&str; 3] = ["how many", "多少", "几个"];
/// Words that ask for a monitor or its rank.
const MONITOR_QUESTIONS: [&str; 6] = ["who ", "which ", "谁", "哪", "第几", "rank 是"];

/// An answer's text, and whether it has an asterisk.
type MarkedAnswer = (String, bool);

/// Returns at most one mistake for each question of `scenario`, which was read from `tree`.
pub(super) fn check_answer_keys(scenario: &Scenario, tree: &Value) -> Vec<AuthorMistake> {
    let rank_count = scenario.by_rank().len();
    list_items(tree, "ask").iter().filter_map(|question| check_question(question, rank_count)).collect()
}

fn check_question(question: &Value, rank_count: usize) -> Option<AuthorMistake> {
    let list = find_field(question.fields(), "answers")?;
    let answers: Vec<MarkedAnswer> = list.items().iter().map(read_answer).collect();
    let has_misplaced_asterisk = list.items().iter().any(has_doubtful_mark);

    let (phrase, corrected_answers, is_error) = if has_misplaced_asterisk {
        (phrase::MistakeAsteriskBefore, answers.clone(), true)
    } else if let Some(corrected_answers) = move_asterisks_out_of_quotes(&answers) {
        // An asterisk in every answer may be a wildcard, as in a poll between `"mon.*"` and `"osd.*"`.
        let may_be_wildcard = answers.len() > 1 && corrected_answers.iter().all(|(_, has_asterisk)| *has_asterisk);
        (phrase::MistakeAsteriskQuoted, corrected_answers, !may_be_wildcard)
    } else {
        let prompt = text_of(question, "question").to_lowercase();
        let corrected_answers = add_unit_to_counts(&answers, &prompt, rank_count)?;
        let may_mean_ranks = MONITOR_QUESTIONS.iter().any(|words| prompt.contains(words));
        (phrase::MistakeCountAsRank, corrected_answers, !may_mean_ranks)
    };

    let correction = format_answer_list(&corrected_answers);
    let texts = answers.into_iter().zip(corrected_answers).map(|((old, _), (new, _))| (old, new));
    let renamed_answers = texts.filter(|(old, new)| old != new).collect();
    let severity = if is_error { Severity::Error } else { Severity::Warning };
    let mistake = AuthorMistake::new(severity, list.at, phrase.with("answers", &correction));
    Some(mistake.with_correction(correction, renamed_answers))
}

fn read_answer(answer: &Value) -> MarkedAnswer {
    let is_correct = find_field(answer.fields(), "right").is_some_and(|mark| mark.data == Data::Bool(true));
    (text_of(answer, "text").to_owned(), is_correct || has_doubtful_mark(answer))
}

/// Whether the text parser has kept an asterisk for this answer, without making the answer correct.
fn has_doubtful_mark(answer: &Value) -> bool {
    find_field(answer.fields(), "right").is_some_and(|mark| !mark.source_text().is_empty())
}

fn text_of<'a>(object: &'a Value, field: &str) -> &'a str {
    match find_field(object.fields(), field).map(|value| &value.data) {
        Some(Data::Text(text)) => text,
        _ => "",
    }
}

/// Corrects `"Yes*" "No"`. Returns `None` if an answer is marked as correct, or if none has an asterisk.
fn move_asterisks_out_of_quotes(answers: &[MarkedAnswer]) -> Option<Vec<MarkedAnswer>> {
    if answers.iter().any(|(_, is_correct)| *is_correct) {
        return None;
    }

    let mut corrected_answers = Vec::new();
    for (text, _) in answers {
        let bare_text = text.trim().trim_matches(ASTERISKS);
        let has_asterisk = !bare_text.is_empty() && bare_text != text.trim();
        let corrected_text = if has_asterisk { bare_text.trim() } else { text };
        corrected_answers.push((corrected_text.to_owned(), has_asterisk));
    }
    (corrected_answers != answers).then_some(corrected_answers)
}

/// Corrects `1 2* 3` if these numbers are counts, although the page would show some of them as monitors.
fn add_unit_to_counts(answers: &[MarkedAnswer], prompt: &str, rank_count: usize) -> Option<Vec<MarkedAnswer>> {
    let numbers: Vec<usize> = answers.iter().filter_map(|(text, _)| text.parse().ok()).collect();
    let has_rank = numbers.iter().any(|number| *number < rank_count);
    let has_other_number = numbers.iter().any(|number| *number >= rank_count);
    let asks_for_count = COUNT_QUESTIONS.iter().any(|words| prompt.contains(words));
    if !has_rank || !(has_other_number || asks_for_count) {
        return None;
    }

    let plural = counted_noun(prompt).unwrap_or("monitors");
    let singular = plural.strip_suffix('s').unwrap_or(plural);
    let with_unit = |text: &str| match text.parse::<usize>() {
        Ok(1) => format!("1 {singular}"),
        Ok(count) => format!("{count} {plural}"),
        Err(_) => text.to_owned(),
    };
    Some(answers.iter().map(|(text, is_correct)| (with_unit(text), *is_correct)).collect())
}

/// Returns `votes` for "how many votes does it need?".
fn counted_noun(prompt: &str) -> Option<&str> {
    let (_, rest) = prompt.split_once("how many ")?;
    let word = rest.split(|c: char| !c.is_alphabetic()).next()?;
    word.ends_with('s').then_some(word)
}
