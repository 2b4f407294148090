//! Lines that extend an earlier statement: translations, explanations, answer scripts and task rules.

use super::{fields_of, format_statement, items_of, object, push_field, quote};
use crate::scenario::format::grammar::{Form, find_field};
use crate::scenario::mistakes::looks_like_claim;
use crate::scenario::syntax::{Data, DocError, Field, Position, Value, closest_match};
use crate::text::phrase;

/// Identifies which preceding text a translation line, such as `in zh "…"`, applies to.
#[derive(Clone, Copy)]
pub(super) enum TranslationTarget {
    Title,
    Note,
    Question,
    /// The explanation of the answer with this index.
    Explanation(usize),
}

/// Adds the `fields` of a continuation line to the statement that it extends. Returns the text that a translation on
/// the next line would apply to.
pub(super) fn attach_to_statement(
    document: &mut Vec<Field>,
    keyword: &str,
    position: Position,
    fields: Vec<Field>,
    last_target: Option<TranslationTarget>,
) -> Result<Option<TranslationTarget>, DocError> {
    match keyword {
        "in" => {
            let (parent_fields, name) = last_target
                .and_then(|last_target| find_translation_target(document, last_target))
                .ok_or_else(|| DocError::new(position, phrase::DocNothingToTranslate))?;
            add_translation(parent_fields, name, position, &fields);
            Ok(last_target)
        }
        "because" | "label" | "on" => attach_to_answer(document, keyword, position, fields),
        _ => {
            attach_to_question(document, keyword, position, fields)?;
            Ok(None)
        }
    }
}

fn attach_to_question(
    document: &mut [Field],
    keyword: &str,
    position: Position,
    fields: Vec<Field>,
) -> Result<(), DocError> {
    let Some(question) = last_item_fields_mut(document, "ask") else {
        return Err(DocError::new(position, phrase::DocNoQuestionAbove.with("word", keyword)));
    };
    match keyword {
        "require" => push_item(question, keyword, object(position, fields)),
        _ => question.extend(fields),
    }
    Ok(())
}

/// Extends the answer that the first of `fields` names. Returns the text that a translation would apply to.
fn attach_to_answer(
    document: &mut [Field],
    keyword: &str,
    position: Position,
    mut fields: Vec<Field>,
) -> Result<Option<TranslationTarget>, DocError> {
    let reference = fields.remove(0).value;
    let Some(answers) = last_answers_mut(document) else {
        return Err(DocError::new(position, phrase::DocNoQuestionAbove.with("word", keyword)));
    };
    let Some(answer_index) = find_answer(answers, &reference.data) else {
        return Err(unknown_answer_error(&reference, answers));
    };
    let Some(answer) = fields_mut(&mut answers[answer_index]) else { return Ok(None) };

    match keyword {
        "label" => add_translation(answer, "text_in", position, &fields),
        "on" => push_item(answer, "script", object(position, fields)),
        _ => answer.extend(fields),
    }
    Ok((keyword == "because").then_some(TranslationTarget::Explanation(answer_index)))
}

fn unknown_answer_error(reference: &Value, answers: &[Value]) -> DocError {
    let values: Vec<&Value> = answers.iter().filter_map(|answer| find_field(answer.fields(), "text")).collect();
    let texts: Vec<String> = values.iter().map(|value| Form::Words.format(value)).collect();
    let candidates: Vec<&str> = texts.iter().map(String::as_str).collect();

    let word = Form::Words.format(reference);
    let other_case = candidates.iter().copied().find(|text| text.eq_ignore_ascii_case(&word));
    let intended = match candidates[..] {
        [only_answer] => Some(only_answer),
        _ => other_case.or_else(|| closest_match(&word, &candidates)),
    };
    let message = match intended {
        // This line is right, and the task's goal is misspelled.
        Some(text) if looks_like_claim(&word) && !looks_like_claim(text) => phrase::DocOtherGoal.into(),
        Some(text) => phrase::DocNoSuchAnswerNear.with("near_answer", format_answer(&Value::from(text))),
        None => {
            let answer_list: Vec<String> = values.into_iter().map(format_answer).collect();
            phrase::DocNoSuchAnswer.with("answers", answer_list.join(" "))
        }
    };
    DocError::new(reference.at, message)
}

/// Returns the fields of the object that contains the `target` text, and the name of the field that holds its
/// translations.
fn find_translation_target(
    document: &mut Vec<Field>,
    target: TranslationTarget,
) -> Option<(&mut Vec<Field>, &'static str)> {
    Some(match target {
        TranslationTarget::Title => (document, "title_in"),
        TranslationTarget::Note => (last_item_fields_mut(document, "notes")?, "text_in"),
        TranslationTarget::Question => (last_item_fields_mut(document, "ask")?, "question_in"),
        TranslationTarget::Explanation(index) => {
            let answer = last_answers_mut(document)?.get_mut(index)?;
            (fields_mut(answer)?, "because_in")
        }
    })
}

fn add_translation(parent_fields: &mut Vec<Field>, name: &str, position: Position, line_fields: &[Field]) {
    let Some(language) = find_field(line_fields, "language") else { return };
    let Some(text) = find_field(line_fields, "translation") else { return };

    if find_field(parent_fields, name).is_none() {
        push_field(parent_fields, name, position, object(position, Vec::new()));
    }
    if let Some(field) = parent_fields.iter_mut().find(|field| field.name == name)
        && let Some(translations) = fields_mut(&mut field.value)
    {
        push_field(translations, &Form::Words.format(language), language.at, text.clone());
    }
}

fn push_item(parent_fields: &mut Vec<Field>, name: &str, item: Value) {
    match items_mut(parent_fields, name) {
        Some(items) => items.push(item),
        None => push_field(parent_fields, name, item.at, Value::new(item.at, Data::List(vec![item]))),
    }
}

/// Returns the index of the answer with this text. A monitor matches with or without the prefix `mon.`.
fn find_answer(answers: &[Value], text: &Data) -> Option<usize> {
    let Data::Text(text) = text else { return None };
    let without_prefix = |text: &str| text.strip_prefix("mon.").unwrap_or(text).to_owned();
    let texts: Vec<String> =
        answers.iter().filter_map(|answer| Form::Words.format_field("text", answer.fields())).collect();

    let exact_index = texts.iter().position(|other| other == text);
    exact_index.or_else(|| texts.iter().position(|other| without_prefix(other) == without_prefix(text)))
}

/// Returns the answers to the last question.
fn last_answers_mut(document: &mut [Field]) -> Option<&mut Vec<Value>> {
    items_mut(last_item_fields_mut(document, "ask")?, "answers")
}

fn last_item_fields_mut<'a>(fields: &'a mut [Field], list_name: &str) -> Option<&'a mut Vec<Field>> {
    fields_mut(items_mut(fields, list_name)?.last_mut()?)
}

fn fields_mut(value: &mut Value) -> Option<&mut Vec<Field>> {
    if let Data::Object(fields) = &mut value.data { Some(fields) } else { None }
}

fn items_mut<'a>(fields: &'a mut [Field], name: &str) -> Option<&'a mut Vec<Value>> {
    match &mut fields.iter_mut().find(|field| field.name == name)?.value.data {
        Data::List(items) => Some(items),
        _ => None,
    }
}

/// Formats an answer's text, in quotes unless it is a plain word.
pub(super) fn format_answer(text: &Value) -> String {
    let text = Form::Words.format(text);
    let is_plain_word = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'.');
    // The parser reads a final period as punctuation if it is alone or follows a monitor, as in `c.`.
    let could_lose_period = text.ends_with('.') && text.starts_with(|c: char| c == '.' || c.is_ascii_lowercase());
    if is_plain_word && !could_lose_period { text } else { quote(&text) }
}

/// Formats the continuation lines of the statement with this `keyword` and these `fields`.
pub(super) fn format_lines(keyword: &str, fields: &[Field]) -> Vec<String> {
    match keyword {
        "title" => format_translations("in", fields, "title_in"),
        "note" => format_translations("in", fields, "text_in"),
        "ask" => format_question_lines(fields),
        _ => Vec::new(),
    }
}

fn format_question_lines(question: &[Field]) -> Vec<String> {
    let mut lines = format_translations("in", question, "question_in");
    if find_field(question, "replay_ms").is_some() {
        lines.push(format_statement("replay", question));
    }

    for rule in ["forbid", "only", "limit"] {
        if find_field(question, rule).is_some() {
            lines.push(format_statement(rule, question));
        }
    }
    for action in items_of(question, "require") {
        lines.push(format_statement("require", action.fields()));
    }

    for answer in items_of(question, "answers") {
        lines.extend(format_answer_lines(answer.fields()));
    }
    lines
}

fn format_answer_lines(answer: &[Field]) -> Vec<String> {
    let answer_text = find_field(answer, "text").map(format_answer).unwrap_or_default();
    let mut lines = format_translations(&format!("label {answer_text} in"), answer, "text_in");
    if let Some(explanation) = find_field(answer, "because") {
        lines.push(format!("because {answer_text} {}", quote(&Form::Words.format(explanation))));
        lines.extend(format_translations("in", answer, "because_in"));
    }
    for entry in items_of(answer, "script") {
        lines.push(format!("on {answer_text} {}", format_statement("at", entry.fields())));
    }
    lines
}

fn format_translations(prefix: &str, parent_fields: &[Field], name: &str) -> Vec<String> {
    fields_of(parent_fields, name)
        .iter()
        .map(|text| format!("{prefix} {} {}", text.name, quote(&Form::Words.format(&text.value))))
        .collect()
}
