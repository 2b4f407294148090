//! Prints a value tree in the text format.

use super::{STATEMENTS, Target, continuation};
use crate::scenario::format::grammar::find_field;
use crate::scenario::syntax::{Data, Field};
use crate::scenario::{Edition, Scenario, Strategy};

/// Prints a document, omitting the statements for which `scenario` has the default value.
pub fn print(document: &[Field], scenario: &Scenario) -> String {
    // The sort key puts settings first, then timed statements by time, then `every` and `loop`.
    let mut lines: Vec<((u8, u64), String)> = Vec::new();
    for statement in STATEMENTS {
        let mut emit_statement = |fields: &[Field]| {
            let time = find_field(fields, "at_ms").or_else(|| find_field(fields, "by_ms"));
            let sort_key = match (time.map(|time| &time.data), statement.target) {
                (_, Target::List("compare")) => (0, 0),
                (Some(Data::Number(time)), _) => (1, time.scaled(1_000).unwrap_or_default()),
                (_, Target::List("every" | "loop")) => (2, 0),
                _ => (0, 0),
            };
            lines.push((sort_key, statement.syntax.format(statement.keyword, fields)));
            lines
                .extend(continuation::format_lines(statement.keyword, fields).into_iter().map(|line| (sort_key, line)));
        };
        match statement.target {
            Target::List("mon") => {
                let lists = ["monitors", "mon"].into_iter().filter_map(|list| find_field(document, list));
                for mon in lists.flat_map(|list| list.items()) {
                    split_mon_lines(mon.fields()).iter().for_each(|fields| emit_statement(fields));
                }
            }
            Target::List("rules_off") => scenario
                .rules_off
                .iter()
                .for_each(|rule| emit_statement(&[Field::new("rule", rule.name()), Field::new("state", "off")])),
            Target::List(name) => {
                find_field(document, name)
                    .map_or(&[][..], |list| list.items())
                    .iter()
                    .for_each(|item| emit_statement(item.fields()));
            }
            Target::Object("options") => {
                find_field(document, "options")
                    .map_or(&[][..], |object| object.fields())
                    .chunks(1)
                    .for_each(emit_statement);
            }
            Target::Object(name) => {
                let fields = find_field(document, name).map_or(&[][..], |object| object.fields());
                if find_field(fields, statement.syntax.terms[0].0).is_some() {
                    emit_statement(fields);
                }
            }
            // Continuation lines are printed together with the statement that they extend.
            Target::Above => {}
            Target::Document => {
                if find_field(document, statement.syntax.terms[0].0).is_some()
                    && !has_default_value(statement.keyword, scenario)
                {
                    emit_statement(document);
                }
            }
        }
    }
    lines.sort_by_cached_key(|((section, time), _)| u64::from(*section) << 56 | time);
    let mut text = String::new();
    for (_, line) in lines {
        text.extend([&line, "\n"]);
    }
    text
}

pub fn format_statement(keyword: &str, fields: &[Field]) -> String {
    let statement = STATEMENTS.iter().find(|statement| statement.keyword == keyword);
    statement.map_or_else(String::new, |statement| statement.syntax.format(keyword, fields))
}

fn has_default_value(keyword: &str, scenario: &Scenario) -> bool {
    match keyword {
        "monscope" => true,
        "edition" => scenario.edition == Edition::default(),
        "strategy" => {
            let default_strategy = match scenario.options.mon_election_default_strategy {
                strategy_code if scenario.is_new() && scenario.edition == Edition::Modern => strategy_code,
                _ => Strategy::default() as u64,
            };
            scenario.strategy as u64 == default_strategy
        }
        "seed" => scenario.seed == 0,
        _ => false,
    }
}

/// Splits a monitor's fields into `mon` lines: one for all scalars, and one for each list.
fn split_mon_lines(fields: &[Field]) -> Vec<Vec<Field>> {
    let Some((name_field, fields)) = fields.split_first() else {
        return Vec::new();
    };
    let name_field = Field { name: "mon".to_owned(), ..name_field.clone() };
    let (list_fields, scalar_fields): (Vec<Field>, Vec<Field>) =
        fields.iter().cloned().partition(|field| matches!(field.value.data, Data::List(_)));
    let lines = std::iter::once(scalar_fields).chain(list_fields.into_iter().map(|list| vec![list]));
    lines.filter(|fields| !fields.is_empty()).map(|fields| [vec![name_field.clone()], fields].concat()).collect()
}
