//! Checks the sample documents that `monscope.d.ts` is type-checked against. Every sample must parse, and every field
//! and keyword that the reader accepts must appear in both the samples and the manual.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

use super::grammar::actions;
use super::text::statement_keywords;
use crate::scenario::read_value;
use crate::scenario::syntax::{Data, Field, json};
use crate::text::{Lang, Said};

const SAMPLES: &str = include_str!("../../../../tests/types/samples.json");
const MANUAL: &str = include_str!("../../../../docs/scenarios.md");

/// Fields that appear in an action's object but belong to the enclosing statement. One sample of each is enough, rather
/// than one for every action.
const OUTER_FIELDS: &[&str] = &["at_ms", "by", "every_ms", "from_ms", "to_ms", "then", "after_ms", "without_ms"];

/// The names that the reader accepts in one context, and those that the samples use.
#[derive(Default)]
struct NameCoverage {
    known: BTreeSet<String>,
    used: BTreeSet<String>,
}

thread_local! {
    static TABLES: RefCell<BTreeMap<String, NameCoverage>> = RefCell::default();
}

fn record_coverage<'a>(kind: &Said, known: &[&str], used: impl Iterator<Item = &'a str>) {
    TABLES.with_borrow_mut(|tables| {
        let table = tables.entry(kind.text(Lang::En)).or_default();
        table.known.extend(known.iter().map(|name| (*name).to_owned()));
        table.used.extend(used.map(str::to_owned));
    });
}

pub(in crate::scenario) fn record_fields(kind: &Said, known: &[&str], fields: &[Field]) {
    record_coverage(kind, known, fields.iter().map(|field| field.name.as_str()));
}

pub(in crate::scenario) fn record_word(kind: &Said, known: &[&str], word: &str) {
    record_coverage(kind, known, std::iter::once(word));
}

#[test]
fn samples_and_manual_cover_every_field_and_keyword() {
    let samples = json::parse(SAMPLES).expect("samples are JSON");
    let Data::List(samples) = &samples.data else {
        panic!("samples are a list");
    };
    for sample in samples {
        read_value(sample).unwrap_or_else(|error| panic!("{error}"));
    }
    let tables = TABLES.take();
    let all_used: BTreeSet<&String> = tables.values().flat_map(|table| &table.used).collect();
    let mut missing = Vec::new();
    for (kind, table) in &tables {
        for name in table.known.difference(&table.used) {
            if !OUTER_FIELDS.contains(&name.as_str()) || !all_used.contains(name) {
                missing.push(format!("{kind}: {name}"));
            }
        }
    }
    for action in actions::names() {
        if !tables.contains_key(&format!("a field of `{action}`")) {
            missing.push(format!("an action: {action}"));
        }
    }
    let code_spans = MANUAL.split('`').skip(1).step_by(2);
    let manual_words: BTreeSet<&str> =
        code_spans.flat_map(|code| code.split(|c: char| !c.is_alphanumeric() && !"_-".contains(c))).collect();
    for name in tables.values().flat_map(|table| &table.known).map(String::as_str).chain(statement_keywords()) {
        // Also search the manual's full text, because Ceph commands contain spaces and are not in `manual_words`.
        if !manual_words.contains(name) && !MANUAL.contains(&format!("`{name}`")) {
            missing.push(format!("docs/scenarios.md: {name}"));
        }
    }
    assert!(missing.is_empty(), "missing:\n{}", missing.join("\n"));
}
