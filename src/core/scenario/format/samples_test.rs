//! Checks the sample documents that `monscope.d.ts` is type-checked against. Every sample must parse, and every field
//! and keyword that the reader accepts must appear in both the samples and the manual.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

use super::grammar::actions;
use super::text::statement_keywords;
use crate::scenario::parse_value;
use crate::scenario::syntax::{Data, Field, json};
use crate::text::{Lang, LocalizedText};

const SAMPLES: &str = include_str!("../../../../tests/types/samples.json");
const MANUAL: &str = include_str!("../../../../docs/scenarios.md");

/// Fields that appear in an action's object but belong to the enclosing statement. One sample of each is enough, rather
/// than one for every action.
const STATEMENT_FIELDS: &[&str] = &["at_ms", "by", "every_ms", "from_ms", "to_ms", "then", "after_ms", "without_ms"];

/// The names that the reader accepts in one context, and those that the samples use.
#[derive(Default)]
struct NameCoverage {
    accepted_names: BTreeSet<String>,
    used_names: BTreeSet<String>,
}

thread_local! {
    static TABLES: RefCell<BTreeMap<String, NameCoverage>> = RefCell::default();
}

fn record_coverage<'a>(context: &LocalizedText, accepted_names: &[&str], used_names: impl Iterator<Item = &'a str>) {
    TABLES.with_borrow_mut(|tables| {
        let coverage = tables.entry(context.text(Lang::En)).or_default();
        coverage.accepted_names.extend(accepted_names.iter().map(|name| (*name).to_owned()));
        coverage.used_names.extend(used_names.map(str::to_owned));
    });
}

pub(in crate::scenario) fn record_fields(context: &LocalizedText, accepted_names: &[&str], fields: &[Field]) {
    record_coverage(context, accepted_names, fields.iter().map(|field| field.name.as_str()));
}

pub(in crate::scenario) fn record_word(context: &LocalizedText, accepted_names: &[&str], word: &str) {
    record_coverage(context, accepted_names, std::iter::once(word));
}

#[test]
fn samples_and_manual_cover_every_field_and_keyword() {
    let samples = json::parse(SAMPLES).expect("samples are JSON");
    let Data::List(samples) = &samples.data else {
        panic!("the samples should be a list");
    };
    for sample in samples {
        parse_value(sample).unwrap_or_else(|error| panic!("{error}"));
    }
    let coverage_by_context = TABLES.take();
    let all_used_names: BTreeSet<&String> =
        coverage_by_context.values().flat_map(|coverage| &coverage.used_names).collect();
    let mut missing_names = Vec::new();
    for (context, coverage) in &coverage_by_context {
        for name in coverage.accepted_names.difference(&coverage.used_names) {
            if !STATEMENT_FIELDS.contains(&name.as_str()) || !all_used_names.contains(name) {
                missing_names.push(format!("{context}: {name}"));
            }
        }
    }
    for action in actions::names() {
        if !coverage_by_context.contains_key(&format!("a field of `{action}`")) {
            missing_names.push(format!("an action: {action}"));
        }
    }
    let code_spans = MANUAL.split('`').skip(1).step_by(2);
    let manual_words: BTreeSet<&str> =
        code_spans.flat_map(|code| code.split(|c: char| !c.is_alphanumeric() && !"_-".contains(c))).collect();
    for name in coverage_by_context
        .values()
        .flat_map(|coverage| &coverage.accepted_names)
        .map(String::as_str)
        .chain(statement_keywords())
    {
        // Also search the manual's full text, because Ceph commands contain spaces and are not in `manual_words`.
        if !manual_words.contains(name) && !MANUAL.contains(&format!("`{name}`")) {
            missing_names.push(format!("docs/scenarios.md: {name}"));
        }
    }
    assert!(missing_names.is_empty(), "missing:\n{}", missing_names.join("\n"));
}
