//! Lines that extend an earlier statement: translations, explanations, answer scripts and task rules.

use super::{format_statement, object, push_field, quote};
use crate::scenario::format::grammar::{Form, find_field};
use crate::scenario::syntax::{Data, DocError, Field, Place, Value};
use crate::text::Phrase;

/// Identifies which preceding text a translation line, such as `in zh "…"`, applies to.
#[derive(Clone, Copy)]
pub(super) enum Translatable {
    Title,
    Note,
    Question,
    /// The explanation of the answer with this index.
    Because(usize),
}

/// Adds the `fields` of a continuation line to the statement that it extends. Returns the text that a translation on
/// the next line would apply to.
pub(super) fn attach(
    document: &mut Vec<Field>,
    keyword: &str,
    position: Place,
    mut fields: Vec<Field>,
    last_text: Option<Translatable>,
) -> Result<Option<Translatable>, DocError> {
    if keyword == "in" {
        let (owner, name) = last_text
            .and_then(|last_text| find_translation_target(document, last_text))
            .ok_or_else(|| nothing_to_translate_error(position))?;
        add_translation(owner, name, position, &fields);
        return Ok(last_text);
    }
    if !matches!(keyword, "because" | "label" | "on") {
        let no_question_error = || DocError::new(position, Phrase::DocNoQuestionAbove.with("word", keyword));
        let question = last_item(document, "ask").ok_or_else(no_question_error)?;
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
    Ok((keyword == "because").then_some(Translatable::Because(answer_index)))
}

fn nothing_to_translate_error(position: Place) -> DocError {
    DocError::new(position, Phrase::DocNothingToTranslate)
}

/// Returns the fields of the object that contains the `target` text, and the name of the field that holds its
/// translations.
fn find_translation_target(document: &mut Vec<Field>, text: Translatable) -> Option<(&mut Vec<Field>, &'static str)> {
    Some(match text {
        Translatable::Title => (document, "title_in"),
        Translatable::Note => (last_item(document, "notes")?, "text_in"),
        Translatable::Question => (last_item(document, "ask")?, "question_in"),
        Translatable::Because(index) => {
            (fields_mut(items_mut(last_item(document, "ask")?, "answers")?.get_mut(index)?)?, "because_in")
        }
    })
}

fn add_translation(owner: &mut Vec<Field>, name: &str, position: Place, line_fields: &[Field]) {
    let (Some(tag), Some(text)) = (find_field(line_fields, "language"), find_field(line_fields, "translation")) else {
        return;
    };
    if find_field(owner, name).is_none() {
        push_field(owner, name, position, object(position, Vec::new()));
    }
    if let Some(texts) =
        owner.iter_mut().find(|field| field.name == name).and_then(|field| fields_mut(&mut field.value))
    {
        push_field(texts, &Form::Words.format(tag), tag.at, text.clone());
    }
}

fn push_item(owner: &mut Vec<Field>, name: &str, item: Value) {
    match items_mut(owner, name) {
        Some(items) => items.push(item),
        None => push_field(owner, name, item.at, Value::new(item.at, Data::List(vec![item]))),
    }
}

fn find_answer<'a>(document: &'a mut [Field], text: &Data) -> Option<(usize, &'a mut Vec<Field>)> {
    let answers = items_mut(last_item(document, "ask")?, "answers")?;
    let index = answers
        .iter()
        .position(|answer| find_field(answer.fields(), "text").is_some_and(|value| value.data == *text))?;
    Some((index, fields_mut(&mut answers[index])?))
}

fn last_item<'a>(fields: &'a mut [Field], list_name: &str) -> Option<&'a mut Vec<Field>> {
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
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'.';
    if !text.is_empty() && text.bytes().all(is_plain) { text } else { quote(&text) }
}

/// Formats the continuation lines of the statement with this `keyword` and these `fields`.
pub(super) fn format_lines(keyword: &str, fields: &[Field]) -> Vec<String> {
    match keyword {
        "title" => format_translations("in", fields, "title_in"),
        "note" => format_translations("in", fields, "text_in"),
        "ask" => question_lines(fields),
        _ => Vec::new(),
    }
}

fn question_lines(question: &[Field]) -> Vec<String> {
    let items = |fields, name| find_field(fields, name).map_or(&[][..], Value::items);
    let mut lines = format_translations("in", question, "question_in");
    lines.extend(find_field(question, "replay_ms").map(|_| format_statement("replay", question)));
    let rules = ["forbid", "only", "limit"].into_iter().filter(|rule| find_field(question, rule).is_some());
    lines.extend(rules.map(|rule| format_statement(rule, question)));
    lines.extend(items(question, "require").iter().map(|action| format_statement("require", action.fields())));
    for answer in items(question, "answers").iter().map(Value::fields) {
        let name = find_field(answer, "text").map(format_answer).unwrap_or_default();
        lines.extend(format_translations(&format!("label {name} in"), answer, "text_in"));
        if let Some(because) = find_field(answer, "because") {
            lines.push(format!("because {name} {}", quote(&Form::Words.format(because))));
            lines.extend(format_translations("in", answer, "because_in"));
        }
        lines.extend(
            items(answer, "script").iter().map(|line| format!("on {name} {}", format_statement("at", line.fields()))),
        );
    }
    lines
}

fn format_translations(prefix: &str, owner: &[Field], name: &str) -> Vec<String> {
    let texts = find_field(owner, name).map_or(&[][..], Value::fields);
    texts.iter().map(|text| format!("{prefix} {} {}", text.name, quote(&Form::Words.format(&text.value)))).collect()
}
