//! Statement arguments that have their own parser and formatter.

use super::continuation::format_answer;
use super::token::is_separator;
use super::{Line, object, push_field, quote, quote_if_punctuated};
use crate::mon::release::options::{OPTIONS, Unit};
use crate::scenario::Concept;
use crate::scenario::format::grammar::{Form, Syntax, actions, find_field};
use crate::scenario::format::keywords;
use crate::scenario::syntax::{Data, DocError, Field, Value, format_duration, intended_word, parse_time, shorten};
use crate::sim::default_name;
use crate::text::{Phrase, phrase};

/// A title, printed without quotes if possible.
pub(crate) const TITLE: Form = Form::Fields {
    names: &["title"],
    parse: |line| {
        let title = line.next_word(phrase::DocTitle)?.text_value();
        Ok(vec![Field::new("title", title)])
    },
    format: |fields| {
        let title = Form::Words.format_field("title", fields)?;
        let can_omit_quotes = title.trim() == title
            && !title.contains(['#', '"', '\n'])
            && !Line::detached(&title).is_at_last_quoted_text();
        Some(if can_omit_quotes { title } else { quote(&title) })
    },
};

/// The obsolete `modern` flag of an `imported` line, which takes no value. It is accepted for older documents, but
/// never printed.
pub(crate) const MODERN_FLAG: Form = Form::Fields {
    names: &["modern"],
    parse: |line| Ok(vec![Field::new("modern", Value::new(line.position(), Data::Bool(true)))]),
    format: |_| None,
};

/// A monitor count or a list of names: `5` or `a b c`.
pub(crate) const MONITORS: Form = Form::Fields { names: &["monitors"], parse: parse_monitors, format: format_monitors };

fn parse_monitors(line: &mut Line<'_>) -> Result<Vec<Field>, DocError> {
    let first = line.parse_mon_expecting(phrase::DocMonsOrNames)?;
    let position = first.at;
    // Reject `monitors 3 nodes` here. In `monitors 1 2 3`, the numbers may be meant as names, for which the reader has
    // a more helpful error.
    let is_count = matches!(first.data, Data::Number(_));
    if is_count && line.peek().is_some_and(|token| !token.text.starts_with(char::is_numeric)) {
        return Err(line.expected_error(phrase::DocLineEnd));
    }

    let mut names = vec![first];
    while !line.at_end() {
        names.push(line.parse_mon_expecting(phrase::DocMonsOrNames)?);
    }

    let value = match &names[..] {
        [count] if is_count => count.clone(),
        // Treat digits that overflow `Number` as an invalid count, not as a name.
        [Value { data: Data::Text(text), .. }] if text.bytes().all(|b| b.is_ascii_digit()) => {
            Value::new(position, Data::Digits(text.clone()))
        }
        _ => Value::new(position, Data::List(names)),
    };
    Ok(vec![Field::new("monitors", value)])
}

fn format_monitors(fields: &[Field]) -> Option<String> {
    let monitors = find_field(fields, "monitors")?;
    let names: Vec<String> =
        monitors.items().iter().filter_map(|mon| Form::Mon.format_field("name", mon.fields())).collect();
    // The value is a count, not a list.
    if names.is_empty() {
        return Some(Form::Mon.format(monitors));
    }

    let has_default_names = names.iter().enumerate().all(|(index, name)| *name == default_name(index));
    Some(if has_default_names { names.len().to_string() } else { names.join(" ") })
}

/// The fields of a `mon` line, such as `addr 10.0.0.3:6789 epoch 6`.
pub(crate) const MON_FIELDS: Form =
    Form::Fields { names: keywords::MON_FIELDS, parse: parse_mon_fields, format: format_mon_fields };

fn parse_mon_fields(line: &mut Line<'_>) -> Result<Vec<Field>, DocError> {
    let mut fields = Vec::new();
    while fields.is_empty() || !line.at_end() {
        let name_token = line.next_word(phrase::DocMonFieldSuch)?;
        let name = name_token.keyword();
        let value = match name.as_str() {
            "monmap" => Form::Mons(keywords::MON_FIELDS).parse(line)?,
            "seed_map" | "features" | "required_features" => {
                Form::Mons(&keywords::MON_FIELDS[..keywords::RESERVED_MON_FIELD_COUNT]).parse(line)?
            }
            "location" | "fsid" => line.next_word(phrase::DocItsValue)?.to_number_or_text(),
            _ => line.parse_scalar(phrase::DocItsValue)?,
        };
        push_field(&mut fields, &name, name_token.position, value);
    }
    Ok(fields)
}

fn format_mon_fields(fields: &[Field]) -> Option<String> {
    let pairs = fields.iter().filter(|field| field.name != "mon").map(|field| {
        let form = match field.name.as_str() {
            "seed_map" | "monmap" => Form::Mons(&[]),
            "fsid" | "public_addr" => Form::Text(phrase::DocAnyWord),
            _ => super::WORD,
        };
        [&field.name, " ", &form.format(&field.value)].concat()
    });
    Some(pairs.collect::<Vec<_>>().join(" "))
}

/// An option and its value, such as `mon_lease 5s`.
pub(crate) const OPTION: Form = Form::Fields { names: &[], parse: parse_option, format: format_option };

fn parse_option(line: &mut Line<'_>) -> Result<Vec<Field>, DocError> {
    let name_token = line.next_label(phrase::DocOptionSuch)?;
    let name = name_token.keyword();
    let takes_names = OPTIONS.iter().any(|option| option.name == name && option.unit == Unit::Names);
    let value = if takes_names { parse_option_names(line)? } else { parse_option_scalar(line)? };
    Ok(vec![Field { name, at: name_token.position, value }])
}

fn parse_option_names(line: &mut Line<'_>) -> Result<Value, DocError> {
    let position = line.position();
    let mut mons = line.parse_non_empty_mons(&[])?;
    // As in Ceph, a list consists of names, even if they are numbers.
    if mons.len() > 1 {
        for mon in mons.iter_mut().filter(|mon| matches!(mon.data, Data::Number(_))) {
            mon.data = Data::Text(mon.source_text().to_owned());
        }
    }
    Ok(Value::new(position, Data::List(mons)))
}

fn parse_option_scalar(line: &mut Line<'_>) -> Result<Value, DocError> {
    let position = line.position();
    match line.take_time_at(line.cursor.clone()) {
        // The reader decides whether this option takes a time.
        Some(time) => Ok(Value::new(position, Data::Text(time.source_text().to_owned()))),
        None => line.parse_scalar(phrase::DocOptionValueSuch),
    }
}

fn format_option(fields: &[Field]) -> Option<String> {
    let field = fields.first()?;
    let option = OPTIONS.iter().find(|option| option.name == field.name)?;
    let value = match &field.value.data {
        Data::Number(seconds) if option.unit == Unit::Seconds => format_duration(seconds.scaled(1_000_000)?),
        _ => quote_if_punctuated(&Form::Words.format(&field.value)),
    };
    Some([&field.name, " ", &value].concat())
}

/// An election rule and its state, such as `majority off`.
pub(crate) const RULE: Syntax =
    Syntax { form: "{rule} {state}", terms: &[("rule", Form::Word(phrase::DocRule)), ("state", RULE_STATE)] };

const RULE_STATE: Form = Form::Fields {
    names: &["state"],
    parse: |line| {
        let position = line.position();
        let state = if line.eat("off") {
            "off"
        } else if line.eat("on") {
            "on"
        } else {
            return Err(line.expected_error(phrase::DocOnOrOff));
        };
        Ok(vec![Field::new("state", Value::new(position, Data::Text(state.to_owned())))])
    },
    format: |fields| Form::Words.format_field("state", fields),
};

/// The follow-up actions of an `every` line, such as `then restart 2 after 5s`.
pub(crate) const FOLLOW_UPS: Form =
    Form::Fields { names: &["then"], parse: parse_follow_ups, format: format_follow_ups };

fn parse_follow_ups(line: &mut Line<'_>) -> Result<Vec<Field>, DocError> {
    let position = line.position();
    let mut follow_ups = Vec::new();
    while line.eat("then") {
        let start = line.position();
        let mut action_fields = actions::parse(line)?;
        line.require("after")?;
        action_fields.push(Field::new("after_ms", line.parse_time(phrase::DocWait)?));
        follow_ups.push(object(start, action_fields));
    }

    if follow_ups.is_empty() {
        return Ok(Vec::new());
    }
    Ok(vec![Field::new("then", Value::new(position, Data::List(follow_ups)))])
}

fn format_follow_ups(fields: &[Field]) -> Option<String> {
    let mut clauses = Vec::new();
    for follow_up in find_field(fields, "then")?.items() {
        let delay = super::TIME.format_field("after_ms", follow_up.fields())?;
        let action = actions::format(follow_up.fields())?;
        clauses.push(format!("then {action} after {delay}"));
    }
    Some(clauses.join(" "))
}

/// The answer that a `because`, `on` or `label` line refers to.
pub(crate) const ANSWER: Form = Form::Fields {
    names: &["text"],
    parse: |line| {
        let ends_at_comma = false;
        Ok(vec![Field::new("text", line.parse_answer(ends_at_comma)?)])
    },
    format: |fields| find_field(fields, "text").map(format_answer),
};

/// The answers to a question. An asterisk marks the correct ones: `0 1* "no leader"`.
pub(crate) const ANSWERS: Form = Form::Fields { names: &["answers"], parse: parse_answers, format: format_answers };

fn parse_answers(line: &mut Line<'_>) -> Result<Vec<Field>, DocError> {
    let position = line.position();
    // Commas separate the answers only if no spaces do: `a,b,c*` is three answers, but `a,b* b,c` is two.
    let second_word = line.cursor.rest.split_whitespace().nth(1);
    let ends_at_comma = second_word.is_none_or(|word| word.starts_with('#'));

    let mut answers = Vec::new();
    let mut marked_indexes = Vec::new();
    let mut is_key_doubtful = false;
    while answers.is_empty() || !line.at_end() {
        let start = line.cursor.clone();
        answers.push(line.parse_answer(ends_at_comma)?);
        let is_prefix = is_asterisk_prefix(line.cursor.since(&start), line.cursor.rest);
        if line.eat("*") {
            is_key_doubtful |= is_prefix;
            marked_indexes.push(if is_prefix { answers.len() } else { answers.len() - 1 });
        }
    }

    // In `a *b c`, either answer could be meant, so none is correct. The marks are kept for the error message.
    let mark = if is_key_doubtful { Value::from(false).with_source_text("*") } else { Value::from(true) };
    let mut items = Vec::new();
    for (index, text) in answers.into_iter().enumerate() {
        let at = text.at;
        let mut fields = vec![Field::new("text", text)];
        if marked_indexes.contains(&index) {
            push_field(&mut fields, "right", at, mark.clone());
        }
        items.push(object(at, fields));
    }
    Ok(vec![Field::new("answers", Value::new(position, Data::List(items)))])
}

/// Whether an asterisk at the start of `rest` would touch the next answer, but not the one at the end of `before`.
fn is_asterisk_prefix(before: &str, rest: &str) -> bool {
    let is_gap = |c: char| c.is_whitespace() || is_separator(c);
    before.ends_with(is_gap) && rest.chars().nth(1).is_some_and(|c| !is_gap(c) && c != '#')
}

/// Formats answers, each with whether it is correct, as in an `ask` line.
pub(crate) fn format_answer_list(answers: &[(String, bool)]) -> String {
    let to_value = |(text, is_correct): &(String, bool)| {
        let mut fields = vec![Field::new("text", text.as_str())];
        if *is_correct {
            fields.push(Field::new("right", true));
        }
        Value::from(fields)
    };
    format_answers(&[Field::new("answers", answers.iter().map(to_value).collect::<Value>())]).unwrap_or_default()
}

fn format_answers(fields: &[Field]) -> Option<String> {
    let mut words: Vec<String> = Vec::new();
    for answer in find_field(fields, "answers")?.items() {
        let mut word = format_answer(find_field(answer.fields(), "text")?);
        if words.last().is_some_and(|previous| would_parse_as_unit(previous, &word)) {
            word = quote(&word);
        }
        if find_field(answer.fields(), "right").is_some() {
            word.push('*');
        }
        words.push(word);
    }
    Some(words.join(" "))
}

/// Whether an unquoted answer would join the number before it, as in `10 s`. The parser does not join `d`, `h` and
/// `m`, which are also default names of monitors.
fn would_parse_as_unit(previous: &str, answer: &str) -> bool {
    answer.chars().all(char::is_alphabetic)
        && !matches!(answer, "d" | "h" | "m")
        && parse_time(&format!("{previous} {answer}")).is_some()
}

/// The actions that a task forbids, such as `kill quorum_exit`.
pub(crate) const FORBID: Form = Form::Fields {
    names: &["forbid"],
    parse: |line| parse_word_list(line, "forbid", phrase::DocAction),
    format: |fields| Form::Words.format_field("forbid", fields),
};

/// The only actions that a task allows.
pub(crate) const ONLY: Form = Form::Fields {
    names: &["only"],
    parse: |line| parse_word_list(line, "only", phrase::DocAction),
    format: |fields| Form::Words.format_field("only", fields),
};

pub(crate) const OVERLAYS: Form = Form::Fields {
    names: &["overlays"],
    parse: |line| parse_word_list(line, "overlays", phrase::DocOverlay),
    format: |fields| Form::Words.format_field("overlays", fields),
};

/// The details of a `hide` line, up to `until`.
pub(crate) const HIDDEN_DETAILS: Form = Form::Fields {
    names: &["details"],
    parse: parse_hidden_details,
    format: |fields| Form::Words.format_field("details", fields),
};

fn parse_hidden_details(line: &mut Line<'_>) -> Result<Vec<Field>, DocError> {
    let position = line.position();
    let details = line.parse_list(&["until"], |line| parse_keyword(line, phrase::DocConcept))?;
    if details.is_empty() {
        return Err(line.expected_error(phrase::DocConcept));
    }
    check_until(&details)?;
    Ok(vec![Field::new("details", Value::new(position, Data::List(details)))])
}

/// Fails if the first word that is not a detail is a time, or a misspelling of `until`.
fn check_until(details: &[Value]) -> Result<(), DocError> {
    let mut words = details.iter().map(|detail| (detail.at, Form::Words.format(detail)));
    let Some((at, word)) = words.find(|(_, word)| intended_word(word, &Concept::NAMES).is_none()) else {
        return Ok(());
    };

    let correction = if word.starts_with(|c: char| c.is_ascii_digit()) {
        format!("until {word}")
    } else if let Some(keyword) = intended_word(&word, &["until"]) {
        keyword.to_owned()
    } else {
        return Ok(());
    };
    let message = phrase::DocUnknownNear.with("word", shorten(&word)).with("kind", phrase::DocConcept);
    Err(DocError::new(at, message.with("near", shorten(&correction))))
}

fn parse_keyword(line: &mut Line<'_>, expected: Phrase) -> Result<Value, DocError> {
    let token = line.next_word(expected)?;
    Ok(token.positioned_value(Data::Text(token.keyword())))
}

/// Reads the rest of the line as one or more words.
fn parse_word_list(line: &mut Line<'_>, field_name: &str, expected: Phrase) -> Result<Vec<Field>, DocError> {
    let position = line.position();
    let mut names = Vec::new();
    while names.is_empty() || !line.at_end() {
        names.push(parse_keyword(line, expected)?);
    }
    Ok(vec![Field::new(field_name, Value::new(position, Data::List(names)))])
}

/// The time range of a `loop` line, such as `12s..30s`.
pub(crate) const TIME_RANGE: Form = Form::Fields {
    names: &["from_ms", "to_ms"],
    parse: |line| {
        let (from, to) = line.parse_time_range(phrase::DocStretch)?;
        let to = to.ok_or_else(|| DocError::expected(from.at, phrase::DocOneTime, phrase::DocTwoTimes))?;
        Ok(vec![Field::new("from_ms", from), Field::new("to_ms", to)])
    },
    format: |fields| {
        let from = super::TIME.format_field("from_ms", fields)?;
        let to = super::TIME.format_field("to_ms", fields)?;
        Some([from, to].join(".."))
    },
};
