//! Lines that extend an earlier statement: translations, explanations, answer scripts and task rules.

use super::{object, put_at, quote, say};
use crate::scenario::format::grammar::{Form, find};
use crate::scenario::syntax::{Data, DocError, Field, Place, Value};
use crate::text::Phrase;

/// The text that an `in` line translates.
#[derive(Clone, Copy)]
pub(super) enum Translatable {
    Title,
    Note,
    Question,
    /// The explanation of the answer with this index.
    Because(usize),
}

/// Adds the `fields` of a line that begins with `word` to the document. Returns the text that a following `in` line
/// translates.
pub(super) fn attach(
    document: &mut Vec<Field>,
    word: &str,
    at: Place,
    mut fields: Vec<Field>,
    above: Option<Translatable>,
) -> Result<Option<Translatable>, DocError> {
    if word == "in" {
        let (owner, name) = above.and_then(|above| owner_of(document, above)).ok_or_else(|| orphan(at))?;
        add_translation(owner, name, at, &fields);
        return Ok(above);
    }
    if !matches!(word, "because" | "label" | "on") {
        let no_question = || DocError::new(at, Phrase::DocNoQuestionAbove.with("word", word));
        let question = last_item(document, "ask").ok_or_else(no_question)?;
        match word {
            "require" => push_item(question, word, object(at, fields)),
            _ => question.extend(fields),
        }
        return Ok(None);
    }
    let text = fields.remove(0).value.data;
    let (index, answer) = answer_named(document, &text).ok_or_else(|| DocError::new(at, Phrase::DocNoSuchAnswer))?;
    match word {
        "label" => add_translation(answer, "text_in", at, &fields),
        "on" => push_item(answer, "script", object(at, fields)),
        _ => answer.extend(fields),
    }
    Ok((word == "because").then_some(Translatable::Because(index)))
}

fn orphan(at: Place) -> DocError {
    DocError::new(at, Phrase::DocNothingToTranslate)
}

/// Returns the object that holds a text, and the name of the field for its translations.
fn owner_of(document: &mut Vec<Field>, text: Translatable) -> Option<(&mut Vec<Field>, &'static str)> {
    Some(match text {
        Translatable::Title => (document, "title_in"),
        Translatable::Note => (last_item(document, "notes")?, "text_in"),
        Translatable::Question => (last_item(document, "ask")?, "question_in"),
        Translatable::Because(index) => {
            (fields_mut(items_mut(last_item(document, "ask")?, "answers")?.get_mut(index)?)?, "because_in")
        }
    })
}

fn add_translation(owner: &mut Vec<Field>, name: &str, at: Place, line: &[Field]) {
    let (Some(tag), Some(text)) = (find(line, "language"), find(line, "translation")) else { return };
    if find(owner, name).is_none() {
        put_at(owner, name, at, object(at, Vec::new()));
    }
    if let Some(texts) = owner.iter_mut().find(|field| field.name == name).and_then(|it| fields_mut(&mut it.value)) {
        put_at(texts, &Form::Places.say(tag), tag.at, text.clone());
    }
}

fn push_item(owner: &mut Vec<Field>, name: &str, item: Value) {
    match items_mut(owner, name) {
        Some(items) => items.push(item),
        None => put_at(owner, name, item.at, Value::new(item.at, Data::List(vec![item]))),
    }
}

fn answer_named<'a>(document: &'a mut [Field], text: &Data) -> Option<(usize, &'a mut Vec<Field>)> {
    let answers = items_mut(last_item(document, "ask")?, "answers")?;
    let index = answers.iter().position(|answer| find(answer.fields(), "text").is_some_and(|own| own.data == *text))?;
    Some((index, fields_mut(&mut answers[index])?))
}

fn last_item<'a>(fields: &'a mut [Field], list: &str) -> Option<&'a mut Vec<Field>> {
    fields_mut(items_mut(fields, list)?.last_mut()?)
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
pub(super) fn answer_word(text: &Value) -> String {
    let text = Form::Places.say(text);
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'.';
    if !text.is_empty() && text.bytes().all(is_plain) { text } else { quote(&text) }
}

/// Returns the lines to print below the statement that begins with `word` and has these `fields`.
pub(super) fn lines(word: &str, fields: &[Field]) -> Vec<String> {
    match word {
        "title" => translations("in", fields, "title_in"),
        "note" => translations("in", fields, "text_in"),
        "ask" => question_lines(fields),
        _ => Vec::new(),
    }
}

fn question_lines(question: &[Field]) -> Vec<String> {
    let items = |fields, name| find(fields, name).map_or(&[][..], Value::items);
    let mut lines = translations("in", question, "question_in");
    lines.extend(find(question, "replay_ms").map(|_| say("replay", question)));
    let rules = ["forbid", "only", "limit"].into_iter().filter(|rule| find(question, rule).is_some());
    lines.extend(rules.map(|rule| say(rule, question)));
    lines.extend(items(question, "require").iter().map(|action| say("require", action.fields())));
    for answer in items(question, "answers").iter().map(Value::fields) {
        let name = find(answer, "text").map(answer_word).unwrap_or_default();
        lines.extend(translations(&format!("label {name} in"), answer, "text_in"));
        if let Some(because) = find(answer, "because") {
            lines.push(format!("because {name} {}", quote(&Form::Places.say(because))));
            lines.extend(translations("in", answer, "because_in"));
        }
        lines.extend(items(answer, "script").iter().map(|line| format!("on {name} {}", say("at", line.fields()))));
    }
    lines
}

fn translations(prefix: &str, owner: &[Field], name: &str) -> Vec<String> {
    let texts = find(owner, name).map_or(&[][..], Value::fields);
    texts.iter().map(|text| format!("{prefix} {} {}", text.name, quote(&Form::Places.say(&text.value)))).collect()
}
