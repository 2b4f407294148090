//! Statement arguments that have their own parser and formatter.

use super::continuation::format_answer;
use super::{Line, object, push_field, quote, quote_if_punctuated};
use crate::mon::release::options::{OPTIONS, Unit};
use crate::scenario::default_name;
use crate::scenario::format::grammar::{Form, Syntax, actions, find_field};
use crate::scenario::format::keywords;
use crate::scenario::syntax::{Data, DocError, Field, Value, format_duration, parse_time};
use crate::text::Phrase;

/// A title, printed without quotes if possible.
pub const TITLE: Form = Form::Fields {
    names: &["title"],
    parse: |line| {
        let title = line.next_word(Phrase::DocTitle)?.text_value();
        Ok(vec![Field::new("title", title)])
    },
    format: |fields| {
        let title = Form::Words.format(find_field(fields, "title")?);
        let can_omit_quotes = title.trim() == title
            && !title.contains(['#', '"', '\n'])
            && !Line::detached(&title).is_at_last_quoted_text();
        Some(if can_omit_quotes { title } else { quote(&title) })
    },
};

/// The obsolete `modern` flag of an `imported` line, which takes no value. It is accepted for older documents, but
/// never printed.
pub const MODERN_FLAG: Form = Form::Fields {
    names: &["modern"],
    parse: |line| Ok(vec![Field::new("modern", Value::new(line.position(), Data::Bool(true)))]),
    format: |_| None,
};

/// A monitor count or a list of names: `5` or `a b c`.
pub const MONITORS: Form = Form::Fields {
    names: &["monitors"],
    parse: |line| {
        let mut names = Vec::new();
        while names.is_empty() || !line.at_end() {
            // A number that is followed by another one may be meant as a name, which gets its own error later.
            let has_count = matches!(&names[..], [Value { data: Data::Number(_), .. }]);
            if has_count && line.peek().is_some_and(|token| !token.text.starts_with(char::is_numeric)) {
                return Err(line.expected_error(Phrase::DocLineEnd));
            }
            names.push(line.parse_mon_expecting(Phrase::DocMonsOrNames)?);
        }
        let first_value = names[0].clone();
        let value = match &first_value.data {
            Data::Number(_) if names.len() == 1 => first_value,
            // Treat digits that overflow `Number` as an invalid count, not as a name.
            Data::Text(text) if names.len() == 1 && text.bytes().all(|b| b.is_ascii_digit()) => {
                Value::new(first_value.at, Data::Digits(text.clone()))
            }
            _ => Value::new(first_value.at, Data::List(names)),
        };
        Ok(vec![Field::new("monitors", value)])
    },
    format: |fields| {
        let monitors = find_field(fields, "monitors")?;
        let names = monitors.items().iter().filter_map(|mon| find_field(mon.fields(), "name"));
        let names: Vec<String> = names.map(|name| Form::Mon.format(name)).collect();
        let is_default_name = |(index, name): (usize, &String)| *name == default_name(index);
        Some(if names.is_empty() {
            Form::Mon.format(monitors)
        } else if names.iter().enumerate().all(is_default_name) {
            names.len().to_string()
        } else {
            names.join(" ")
        })
    },
};

/// The fields of a `mon` line, such as `addr 10.0.0.3:6789 epoch 6`.
pub const MON_FIELDS: Form = Form::Fields {
    names: keywords::MON_FIELDS,
    parse: |line| {
        let mut fields = Vec::new();
        while fields.is_empty() || !line.at_end() {
            let name_token = line.next_word(Phrase::DocMonFieldSuch)?;
            let value = match name_token.keyword().as_str() {
                "monmap" => Form::Mons(keywords::MON_FIELDS).parse(line)?,
                "seed_map" | "features" | "required_features" => {
                    Form::Mons(&keywords::MON_FIELDS[..keywords::RESERVED_MON_FIELD_COUNT]).parse(line)?
                }
                "location" | "fsid" => line.next_word(Phrase::DocItsValue)?.to_number_or_text(),
                _ => line.parse_scalar(Phrase::DocItsValue)?,
            };
            push_field(&mut fields, &name_token.keyword(), name_token.position, value);
        }
        Ok(fields)
    },
    format: |fields| {
        let pairs = fields.iter().filter(|field| field.name != "mon").map(|field| {
            let form = match field.name.as_str() {
                "seed_map" | "monmap" => Form::Mons(&[]),
                "fsid" | "public_addr" => Form::Text(Phrase::DocAnyWord),
                _ => super::WORD,
            };
            [&field.name, " ", &form.format(&field.value)].concat()
        });
        Some(pairs.collect::<Vec<_>>().join(" "))
    },
};

/// An option and its value, such as `mon_lease 5s`.
pub const OPTION: Form = Form::Fields {
    names: &[],
    parse: |line| {
        let name_token = line.next_label(Phrase::DocOptionSuch)?;
        let (name, position) = (name_token.keyword(), line.position());
        let value = if OPTIONS.iter().any(|option| option.name == name && option.unit == Unit::Names) {
            // As in Ceph, a list consists of names, even if they are numbers.
            let mut mons = line.parse_non_empty_mons(&[])?;
            let is_list = mons.len() > 1;
            for mon in mons.iter_mut().filter(|mon| is_list && matches!(mon.data, Data::Number(_))) {
                mon.data = Data::Text(mon.source_text().to_owned());
            }
            Value::new(position, Data::List(mons))
        } else if let Some(time) = line.take_time_at(line.cursor.clone()) {
            // The reader decides whether this option takes a time.
            Value::new(position, Data::Text(time.source_text().to_owned()))
        } else {
            line.parse_scalar(Phrase::DocOptionValueSuch)?
        };
        Ok(vec![Field { name, at: name_token.position, value }])
    },
    format: |fields| {
        let field = fields.first()?;
        let option = OPTIONS.iter().find(|option| option.name == field.name)?;
        let value = match &field.value.data {
            Data::Number(seconds) if option.unit == Unit::Seconds => format_duration(seconds.scaled(1_000_000)?),
            _ => quote_if_punctuated(&Form::Words.format(&field.value)),
        };
        Some([&field.name, " ", &value].concat())
    },
};

/// An election rule and its state, such as `majority off`.
pub const RULE: Syntax =
    Syntax { form: "{rule} {state}", terms: &[("rule", Form::Word(Phrase::DocRule)), ("state", RULE_STATE)] };

const RULE_STATE: Form = Form::Fields {
    names: &["state"],
    parse: |line| {
        let position = line.position();
        let state = ["off", "on"].into_iter().find(|state| line.eat(state));
        let state = state.ok_or_else(|| line.expected_error(Phrase::DocOnOrOff))?;
        Ok(vec![Field::new("state", Value::new(position, Data::Text(state.to_owned())))])
    },
    format: |fields| Some(Form::Words.format(find_field(fields, "state")?)),
};

/// The follow-up actions of an `every` line, such as `then restart 2 after 5s`.
pub const FOLLOW_UPS: Form = Form::Fields {
    names: &["then"],
    parse: |line| {
        let position = line.position();
        let mut follow_ups = Vec::new();
        while line.eat("then") {
            let start = line.position();
            let mut action_fields = actions::parse(line)?;
            line.require("after")?;
            action_fields.push(Field::new("after_ms", line.parse_time(Phrase::DocWait)?));
            follow_ups.push(object(start, action_fields));
        }
        Ok((!follow_ups.is_empty())
            .then(|| Field::new("then", Value::new(position, Data::List(follow_ups))))
            .into_iter()
            .collect())
    },
    format: |fields| {
        let clauses = find_field(fields, "then")?.items().iter().map(|action| {
            let delay = super::TIME.format(find_field(action.fields(), "after_ms")?);
            Some(format!("then {} after {delay}", actions::format(action.fields())?))
        });
        Some(clauses.collect::<Option<Vec<_>>>()?.join(" "))
    },
};

/// The answer that a `because`, `on` or `label` line refers to.
pub const ANSWER: Form = Form::Fields {
    names: &["text"],
    parse: |line| Ok(vec![Field::new("text", line.parse_answer(false)?)]),
    format: |fields| find_field(fields, "text").map(format_answer),
};

/// The answers to a question. An asterisk marks the correct ones: `0 1* "no leader"`.
pub const ANSWERS: Form = Form::Fields {
    names: &["answers"],
    parse: |line| {
        let position = line.position();
        // `a,b,c*` is three answers, but `a,b* b,c` is two.
        let ends_at_comma = line.cursor.rest.split_whitespace().nth(1).is_none_or(|word| word.starts_with('#'));
        let mut answers = Vec::new();
        while answers.is_empty() || !line.at_end() {
            answers.push(parse_answer(line, ends_at_comma)?);
        }
        let answers = Value::new(position, Data::List(answers));
        Ok(vec![Field::new("answers", answers)])
    },
    format: |fields| {
        let mut words: Vec<String> = Vec::new();
        for answer in find_field(fields, "answers")?.items() {
            let text = format_answer(find_field(answer.fields(), "text")?);
            // A unit would join the number before it.
            let is_unit = text.chars().all(char::is_alphabetic)
                && !matches!(text.as_str(), "d" | "h" | "m")
                && words.last().is_some_and(|last| parse_time(&format!("{last} {text}")).is_some());
            words.push(
                if is_unit { quote(&text) } else { text } + find_field(answer.fields(), "right").map_or("", |_| "*"),
            );
        }
        Some(words.join(" "))
    },
};

fn parse_answer(line: &mut Line<'_>, ends_at_comma: bool) -> Result<Value, DocError> {
    let position = line.position();
    let mut fields = vec![Field::new("text", line.parse_answer(ends_at_comma)?)];
    let star_position = line.position();
    if line.eat("*") {
        fields.push(Field::new("right", Value::new(star_position, Data::Bool(true))));
    }
    Ok(object(position, fields))
}

/// The actions that a task forbids, such as `kill quorum_exit`.
pub const FORBID: Form = Form::Fields {
    names: &["forbid"],
    parse: |line| parse_word_list(line, "forbid", Phrase::DocAction),
    format: |fields| Some(Form::Words.format(find_field(fields, "forbid")?)),
};

/// The only actions that a task allows.
pub const ONLY: Form = Form::Fields {
    names: &["only"],
    parse: |line| parse_word_list(line, "only", Phrase::DocAction),
    format: |fields| Some(Form::Words.format(find_field(fields, "only")?)),
};

pub const OVERLAYS: Form = Form::Fields {
    names: &["overlays"],
    parse: |line| parse_word_list(line, "overlays", Phrase::DocOverlay),
    format: |fields| Some(Form::Words.format(find_field(fields, "overlays")?)),
};

/// Reads the rest of the line as one or more words.
fn parse_word_list(line: &mut Line<'_>, field_name: &str, expected: Phrase) -> Result<Vec<Field>, DocError> {
    let position = line.position();
    let mut names = Vec::new();
    while names.is_empty() || !line.at_end() {
        let token = line.next_word(expected)?;
        names.push(token.positioned_value(Data::Text(token.keyword())));
    }
    Ok(vec![Field::new(field_name, Value::new(position, Data::List(names)))])
}

/// The time range of a `loop` line, such as `12s..30s`.
pub const TIME_RANGE: Form = Form::Fields {
    names: &["from_ms", "to_ms"],
    parse: |line| {
        let (from, to) = line.parse_time_range(Phrase::DocStretch)?;
        let to = to.ok_or_else(|| DocError::expected(from.at, Phrase::DocOneTime, Phrase::DocTwoTimes))?;
        Ok(vec![Field::new("from_ms", from), Field::new("to_ms", to)])
    },
    format: |fields| {
        let format_time = |name| Some(super::TIME.format(find_field(fields, name)?));
        Some([format_time("from_ms")?, format_time("to_ms")?].join(".."))
    },
};
