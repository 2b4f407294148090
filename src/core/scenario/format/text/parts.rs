//! Statement arguments that have their own parser and formatter.

use super::below::answer_word;
use super::{Kind, Line, object, put_at, quote};
use crate::mon::release::options::{OPTIONS, Unit};
use crate::scenario::default_name;
use crate::scenario::format::grammar::{Form, actions, find};
use crate::scenario::format::keywords;
use crate::scenario::syntax::{Data, DocError, Field, Value, duration};
use crate::text::Phrase;

/// A title, printed without quotes if possible.
pub const TITLE: Form = Form::Fields {
    names: &["title"],
    take: |line| {
        let title = line.word(Phrase::DocTitle)?.text_value();
        Ok(vec![Field::new("title", title)])
    },
    say: |fields| {
        let title = Form::Places.say(find(fields, "title")?);
        let is_plain = title.trim() == title && !title.contains(['#', '"', '\n']);
        Some(if is_plain { title } else { quote(&title) })
    },
};

/// The `modern` flag of `imported`, which takes no value and is never printed.
pub const YES: Form = Form::Fields {
    names: &["modern"],
    take: |line| Ok(vec![Field::new("modern", Value::new(line.place(), Data::Bool(true)))]),
    say: |_| None,
};

/// A monitor count or a list of names: `5` or `a b c`.
pub const MONITORS: Form = Form::Fields {
    names: &["monitors"],
    take: |line| {
        let mut names = Vec::new();
        while names.is_empty() || !line.at_end() {
            names.push(line.mon_or(Phrase::DocMonsOrNames)?);
        }
        let first = names[0].clone();
        let value = match &first.data {
            Data::Number(_) if names.len() == 1 => first,
            // Treat digits that overflow `Number` as an invalid count, not as a name.
            Data::Text(text) if names.len() == 1 && text.bytes().all(|b| b.is_ascii_digit()) => {
                Value::new(first.at, Data::Digits(text.clone()))
            }
            _ => Value::new(first.at, Data::List(names)),
        };
        Ok(vec![Field::new("monitors", value)])
    },
    say: |fields| {
        let monitors = find(fields, "monitors")?;
        let names = monitors.items().iter().filter_map(|mon| find(mon.fields(), "name"));
        let names: Vec<String> = names.map(|name| Form::Mon.say(name)).collect();
        let usual = |(place, name): (usize, &String)| *name == default_name(place);
        Some(if names.is_empty() {
            Form::Mon.say(monitors)
        } else if names.iter().enumerate().all(usual) {
            names.len().to_string()
        } else {
            names.join(" ")
        })
    },
};

/// The fields of a `mon` line, such as `addr 10.0.0.3:6789 epoch 6`.
pub const MON_FIELDS: Form = Form::Fields {
    names: keywords::MON_FIELDS,
    take: |line| {
        let mut fields = Vec::new();
        while fields.is_empty() || !line.at_end() {
            let name = line.word(Phrase::DocMonFieldSuch)?;
            let value = match name.text.as_str() {
                "monmap" => Form::Mons(keywords::MON_FIELDS).take(line)?,
                "seed_map" | "features" | "required_features" => {
                    Form::Mons(&keywords::MON_FIELDS[..keywords::OLD_FIELDS]).take(line)?
                }
                _ => line.word(Phrase::DocItsValue)?.scalar(),
            };
            put_at(&mut fields, &name.text, name.at, value);
        }
        Ok(fields)
    },
    say: |fields| {
        let said = fields.iter().filter(|field| field.name != "mon").map(|field| {
            let form = match field.name.as_str() {
                "seed_map" | "monmap" => Form::Mons(&[]),
                "fsid" | "public_addr" => Form::Text(Phrase::DocAnyWord),
                _ => Form::Places,
            };
            [&field.name, " ", &form.say(&field.value)].concat()
        });
        Some(said.collect::<Vec<_>>().join(" "))
    },
};

/// An option and its value, such as `mon_lease 5s`.
pub const OPTION: Form = Form::Fields {
    names: &[],
    take: |line| {
        let name = line.word(Phrase::DocOptionSuch)?;
        let value = line.word(Phrase::DocOptionValueSuch)?.scalar();
        let mut fields = Vec::new();
        put_at(&mut fields, &name.text, name.at, value);
        Ok(fields)
    },
    say: |fields| {
        let field = fields.first()?;
        let option = OPTIONS.iter().find(|option| option.name == field.name)?;
        let value = match &field.value.data {
            Data::Number(seconds) if option.unit == Unit::Seconds => duration(seconds.scaled(1_000_000)?),
            _ => Form::Places.say(&field.value),
        };
        Some([&field.name, " ", &value].concat())
    },
};

/// The follow-up actions of an `every` line, such as `then restart 2 after 5s`.
pub const THEN: Form = Form::Fields {
    names: &["then"],
    take: |line| {
        let at = line.place();
        let mut all = Vec::new();
        while line.take("then") {
            let start = line.place();
            let mut next = actions::take(line)?;
            line.need("after")?;
            next.push(Field::new("after_ms", line.time(Phrase::DocWait)?));
            all.push(object(start, next));
        }
        Ok((!all.is_empty()).then(|| Field::new("then", Value::new(at, Data::List(all)))).into_iter().collect())
    },
    say: |fields| {
        let then = find(fields, "then")?.items().iter().map(|next| {
            let after = super::TIME.say(find(next.fields(), "after_ms")?);
            Some(format!("then {} after {after}", actions::say(next.fields())?))
        });
        Some(then.collect::<Option<Vec<_>>>()?.join(" "))
    },
};

/// The answers to a question. An asterisk marks the correct ones: `0 1* "no leader"`.
pub const ANSWERS: Form = Form::Fields {
    names: &["answers"],
    take: |line| {
        let at = line.place();
        let mut answers = Vec::new();
        while answers.is_empty() || !line.at_end() {
            answers.push(answer(line)?);
        }
        let answers = Value::new(at, Data::List(answers));
        Ok(vec![Field::new("answers", answers)])
    },
    say: |fields| {
        let answers = find(fields, "answers")?.items().iter().map(|answer| {
            Some(answer_word(find(answer.fields(), "text")?) + find(answer.fields(), "right").map_or("", |_| "*"))
        });
        Some(answers.collect::<Option<Vec<_>>>()?.join(" "))
    },
};

fn answer(line: &mut Line) -> Result<Value, DocError> {
    let answer = line.word(Phrase::DocAnswer)?;
    if answer.kind == Kind::Sign {
        return Err(answer.expected(Phrase::DocAnswer));
    }
    let mut fields = vec![Field::new("text", answer.text_value())];
    let star = line.place();
    if line.take("*") {
        fields.push(Field::new("right", Value::new(star, Data::Bool(true))));
    }
    Ok(object(answer.at, fields))
}

/// The actions that a task forbids, such as `kill quorum_exit`.
pub const FORBID: Form = Form::Fields {
    names: &["forbid"],
    take: |line| word_list(line, "forbid", Phrase::DocAction),
    say: |fields| Some(Form::Places.say(find(fields, "forbid")?)),
};

pub const ONLY: Form = Form::Fields {
    names: &["only"],
    take: |line| word_list(line, "only", Phrase::DocAction),
    say: |fields| Some(Form::Places.say(find(fields, "only")?)),
};

pub const OVERLAYS: Form = Form::Fields {
    names: &["overlays"],
    take: |line| word_list(line, "overlays", Phrase::DocOverlay),
    say: |fields| Some(Form::Places.say(find(fields, "overlays")?)),
};

/// Reads the rest of the line as one or more words.
fn word_list(line: &mut Line, field: &str, what: Phrase) -> Result<Vec<Field>, DocError> {
    let at = line.place();
    let mut names = Vec::new();
    while names.is_empty() || !line.at_end() {
        names.push(line.word(what)?.text_value());
    }
    Ok(vec![Field::new(field, Value::new(at, Data::List(names)))])
}

/// The time range of a `loop` line, such as `12s..30s`.
pub const SECTION: Form = Form::Fields {
    names: &["from_ms", "to_ms"],
    take: |line| {
        let (from, to) = line.range(Phrase::DocStretch)?;
        let to = to.ok_or_else(|| DocError::expected(from.at, Phrase::DocOneTime, Phrase::DocTwoTimes))?;
        Ok(vec![Field::new("from_ms", from), Field::new("to_ms", to)])
    },
    say: |fields| {
        let time = |name| Some(super::TIME.say(find(fields, name)?));
        Some([time("from_ms")?, time("to_ms")?].join(".."))
    },
};
