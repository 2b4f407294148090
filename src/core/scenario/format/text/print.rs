//! Prints a value tree in the text format.

use super::{STATEMENTS, Statement, Target, continuation, fields_of, items_of};
use crate::mon::{Edition, Strategy};
use crate::scenario::Scenario;
use crate::scenario::format::grammar::find_field;
use crate::scenario::syntax::{Data, Field};

/// Prints a document, omitting the statements for which `scenario` has the default value.
pub(crate) fn print(document: &[Field], scenario: &Scenario) -> String {
    let mut lines: Vec<(u64, String)> = Vec::new();
    for statement in STATEMENTS {
        for_each_occurrence(statement, document, scenario, |fields| {
            let key = sort_key(statement, fields);
            lines.push((key, statement.syntax.format(statement.keyword, fields)));
            for line in continuation::format_lines(statement.keyword, fields) {
                lines.push((key, line));
            }
        });
    }
    lines.sort_by_cached_key(|(key, _)| *key);

    let mut text = String::new();
    for (_, line) in lines {
        text.extend([&line, "\n"]);
    }
    text
}

/// Calls `visit` with the fields of each line that begins with the keyword of `statement`.
fn for_each_occurrence(
    statement: &Statement,
    document: &[Field],
    scenario: &Scenario,
    mut visit: impl FnMut(&[Field]),
) {
    let is_present_in = |fields| find_field(fields, statement.syntax.first_term_name()).is_some();
    match statement.target {
        Target::Document => {
            if is_present_in(document) && !has_default_value(statement.keyword, scenario) {
                visit(document);
            }
        }
        Target::Object("options") => {
            for option in fields_of(document, "options") {
                visit(std::slice::from_ref(option));
            }
        }
        Target::Object(name) => {
            let fields = fields_of(document, name);
            if is_present_in(fields) {
                visit(fields);
            }
        }
        Target::List("mon") => {
            for mon in items_of(document, "monitors").iter().chain(items_of(document, "mon")) {
                for fields in split_mon_lines(mon.fields()) {
                    visit(&fields);
                }
            }
        }
        // The document lists only the names of the rules, but the statement also needs their state.
        Target::List("rules_off") => {
            for rule in scenario.rules_off.iter() {
                visit(&[Field::new("rule", rule.name()), Field::new("state", "off")]);
            }
        }
        Target::List(name) => {
            for item in items_of(document, name) {
                visit(item.fields());
            }
        }
        // Continuation lines are printed together with the statement that they extend.
        Target::Above => {}
    }
}

/// Returns a key that puts settings first, then timed statements by time, then `every` and `loop`.
fn sort_key(statement: &Statement, fields: &[Field]) -> u64 {
    // The top byte is the section, and the rest is the time in microseconds.
    const SETTINGS: u64 = 0;
    const TIMED: u64 = 1 << 56;
    const REPEATED: u64 = 2 << 56;

    let time = find_field(fields, "at_ms").or_else(|| find_field(fields, "by_ms"));
    match (statement.target, time.map(|time| &time.data)) {
        // `compare at 12s …` has a time, but is printed with the settings.
        (Target::List("compare"), _) => SETTINGS,
        (_, Some(Data::Number(millis))) => TIMED | millis.scaled(1_000).unwrap_or_default(),
        (Target::List("every" | "loop"), _) => REPEATED,
        _ => SETTINGS,
    }
}

pub(crate) fn format_statement(keyword: &str, fields: &[Field]) -> String {
    let statement = STATEMENTS.iter().find(|statement| statement.keyword == keyword);
    statement.map_or_else(String::new, |statement| statement.syntax.format(keyword, fields))
}

fn has_default_value(keyword: &str, scenario: &Scenario) -> bool {
    match keyword {
        // Only one format version exists.
        "monscope" => true,
        "edition" => scenario.edition == Edition::default(),
        // A new, modern cluster takes its default strategy from an option.
        "strategy" if scenario.is_new() && scenario.edition == Edition::Modern => {
            scenario.strategy as u64 == scenario.options.mon_election_default_strategy
        }
        "strategy" => scenario.strategy == Strategy::default(),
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

    let mut lines = Vec::new();
    if !scalar_fields.is_empty() {
        lines.push([vec![name_field.clone()], scalar_fields].concat());
    }
    for list_field in list_fields {
        lines.push(vec![name_field.clone(), list_field]);
    }
    lines
}
