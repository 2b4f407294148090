//! Lines that extend an earlier statement: translations, explanations, answer scripts and task rules.

use super::{format_statement, object, push_field, quote};
use crate::scenario::format::grammar::{Form, find_field};
use crate::scenario::syntax::{Data, DocError, Field, Place, Value};
use crate::text::Phrase;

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
    position: Place,
    mut fields: Vec<Field>,
    last_target: Option<TranslationTarget>,
) -> Result<Option<TranslationTarget>, DocError> {
    if keyword == "in" {
        let (parent_fields, name) = last_target
            .and_then(|last_target| find_translation_target(document, last_target))
            .ok_or_else(|| nothing_to_translate_error(position))?;
        add_translation(parent_fields, name, position, &fields);
        return Ok(last_target);
    }
    if !matches!(keyword, "because" | "label" | "on") {
        let no_question_error = || DocError::new(position, Phrase::DocNoQuestionAbove.with("word", keyword));
        let question = last_item_fields_mut(document, "ask").ok_or_else(no_question_error)?;
        match keyword {
            "require" => push_item(question, keyword, object(position, fields)),
            _ => question.extend(fields),
        }
        return Ok(None);
    }
    let answer_text = fields.remove(0).value.data;
    let (answer_index, answer) =
        find_answer(document, &answer_text).ok_or_else(|| DocError::new(position, Phrase::DocNoSuchAnswer))?;
    match keyword {
        "label" => add_translation(answer, "text_in", position, &fields),
        "on" => push_item(answer, "script", object(position, fields)),
        _ => answer.extend(fields),
    }
    Ok((keyword == "because").then_some(TranslationTarget::Explanation(answer_index)))
}

fn nothing_to_translate_error(position: Place) -> DocError {
    DocError::new(position, Phrase::DocNothingToTranslate)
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
            (fields_mut(items_mut(last_item_fields_mut(document, "ask")?, "answers")?.get_mut(index)?)?, "because_in")
        }
    })
}

fn add_translation(parent_fields: &mut Vec<Field>, name: &str, position: Place, line_fields: &[Field]) {
    let (Some(language), Some(text)) = (find_field(line_fields, "language"), find_field(line_fields, "translation"))
    else {
        return;
    };
    if find_field(parent_fields, name).is_none() {
        push_field(parent_fields, name, position, object(position, Vec::new()));
    }
    if let Some(translations) =
        parent_fields.iter_mut().find(|field| field.name == name).and_then(|field| fields_mut(&mut field.value))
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

fn find_answer<'a>(document: &'a mut [Field], text: &Data) -> Option<(usize, &'a mut Vec<Field>)> {
    let answers = items_mut(last_item_fields_mut(document, "ask")?, "answers")?;
    let index = answers
        .iter()
        .position(|answer| find_field(answer.fields(), "text").is_some_and(|value| value.data == *text))?;
    Some((index, fields_mut(&mut answers[index])?))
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
    let is_plain_char = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'.';
    let could_lose_period = text.ends_with('.') && text.starts_with(|c: char| c == '.' || c.is_ascii_lowercase());
    if !text.is_empty() && !could_lose_period && text.bytes().all(is_plain_char) { text } else { quote(&text) }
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
    let items_of = |fields, name| find_field(fields, name).map_or(&[][..], Value::items);
    let mut lines = format_translations("in", question, "question_in");
    lines.extend(find_field(question, "replay_ms").map(|_| format_statement("replay", question)));
    let rules = ["forbid", "only", "limit"].into_iter().filter(|rule| find_field(question, rule).is_some());
    lines.extend(rules.map(|rule| format_statement(rule, question)));
    lines.extend(items_of(question, "require").iter().map(|action| format_statement("require", action.fields())));
    for answer in items_of(question, "answers").iter().map(Value::fields) {
        let answer_text = find_field(answer, "text").map(format_answer).unwrap_or_default();
        lines.extend(format_translations(&format!("label {answer_text} in"), answer, "text_in"));
        if let Some(explanation) = find_field(answer, "because") {
            lines.push(format!("because {answer_text} {}", quote(&Form::Words.format(explanation))));
            lines.extend(format_translations("in", answer, "because_in"));
        }
        lines.extend(
            items_of(answer, "script")
                .iter()
                .map(|line| format!("on {answer_text} {}", format_statement("at", line.fields()))),
        );
    }
    lines
}

fn format_translations(prefix: &str, parent_fields: &[Field], name: &str) -> Vec<String> {
    let translations = find_field(parent_fields, name).map_or(&[][..], Value::fields);
    translations
        .iter()
        .map(|text| format!("{prefix} {} {}", text.name, quote(&Form::Words.format(&text.value))))
        .collect()
}
