//! Prints a value tree in the text format.

use super::{STATEMENTS, To, below};
use crate::scenario::format::grammar::find;
use crate::scenario::syntax::{Data, Field};
use crate::scenario::{Edition, Scenario, Strategy};

/// Prints a document, omitting the statements for which `scenario` has the default value.
pub fn print(document: &[Field], scenario: &Scenario) -> String {
    // The sort key puts settings first, then timed statements by time, then `every` and `loop`.
    let mut lines: Vec<((u8, u64), String)> = Vec::new();
    for statement in STATEMENTS {
        let mut say = |fields: &[Field]| {
            let at = find(fields, "at_ms").or_else(|| find(fields, "by_ms"));
            let place = match (at.map(|at| &at.data), statement.to) {
                (_, To::List("compare")) => (0, 0),
                (Some(Data::Number(at)), _) => (1, at.scaled(1_000).unwrap_or_default()),
                (_, To::List("every" | "loop")) => (2, 0),
                _ => (0, 0),
            };
            lines.push((place, statement.syntax.say(statement.word, fields)));
            lines.extend(below::lines(statement.word, fields).into_iter().map(|line| (place, line)));
        };
        match statement.to {
            To::List("mon") => {
                let listed = ["monitors", "mon"].into_iter().filter_map(|list| find(document, list));
                for mon in listed.flat_map(|list| list.items()) {
                    by_line(mon.fields()).iter().for_each(|fields| say(fields));
                }
            }
            To::List(name) => {
                find(document, name).map_or(&[][..], |list| list.items()).iter().for_each(|item| say(item.fields()));
            }
            To::Object("options") => {
                find(document, "options").map_or(&[][..], |object| object.fields()).chunks(1).for_each(say);
            }
            To::Object(name) => {
                let fields = find(document, name).map_or(&[][..], |object| object.fields());
                if find(fields, statement.syntax.terms[0].0).is_some() {
                    say(fields);
                }
            }
            // Printed together with the statement that it extends.
            To::Above => {}
            To::Document => {
                if find(document, statement.syntax.terms[0].0).is_some() && !is_usual(statement.word, scenario) {
                    say(document);
                }
            }
        }
    }
    lines.sort_by_cached_key(|((part, at), _)| u64::from(*part) << 56 | at);
    let mut text = String::new();
    for (_, line) in lines {
        text.extend([&line, "\n"]);
    }
    text
}

pub fn say(word: &str, fields: &[Field]) -> String {
    let statement = STATEMENTS.iter().find(|statement| statement.word == word);
    statement.map_or_else(String::new, |statement| statement.syntax.say(word, fields))
}

fn is_usual(word: &str, scenario: &Scenario) -> bool {
    match word {
        "monscope" => true,
        "edition" => scenario.edition == Edition::default(),
        "strategy" => {
            let usual = match scenario.options.mon_election_default_strategy {
                number if scenario.is_new() && scenario.edition == Edition::Modern => number,
                _ => Strategy::default() as u64,
            };
            scenario.strategy as u64 == usual
        }
        "seed" => scenario.seed == 0,
        _ => false,
    }
}

/// Splits a monitor's fields into `mon` lines: one for all scalars, and one for each list.
fn by_line(fields: &[Field]) -> Vec<Vec<Field>> {
    let Some((name, fields)) = fields.split_first() else {
        return Vec::new();
    };
    let name = Field { name: "mon".to_owned(), ..name.clone() };
    let (lists, plain): (Vec<Field>, Vec<Field>) =
        fields.iter().cloned().partition(|field| matches!(field.value.data, Data::List(_)));
    let lines = std::iter::once(plain).chain(lists.into_iter().map(|list| vec![list]));
    lines.filter(|fields| !fields.is_empty()).map(|fields| [vec![name.clone()], fields].concat()).collect()
}
