//! The branch coverage report and its consistency checks.

use std::collections::{BTreeMap, BTreeSet};

use monscope_core::mon::branches::BRANCHES;
use monscope_core::mon::{Branch, RulesOff};
use monscope_core::text::{ENGLISH_BRANCHES, parse_catalog};

use super::sources::{Source, SourceKind};

const SPEC_IDS: &str = include_str!("spec-ids.txt");
const NOT_IDS: &str = include_str!("not-ids.txt");
const CRAFTED: &str = include_str!("crafted.txt");

pub struct Row<'a> {
    pub branch: Branch,
    pub sentence: &'static str,
    /// The reason, if only crafted input can reach the branch.
    pub crafted: Option<&'static str>,
    /// The names of the tests that take it, by their kind.
    pub taken_by: BTreeMap<SourceKind, Vec<&'a str>>,
}

/// Skips blank lines, comments and headings.
fn lines(list: &str) -> impl Iterator<Item = &str> {
    list.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with(['#', '=']))
}

fn parse_reasons(list: &'static str) -> BTreeMap<&'static str, &'static str> {
    lines(list).map(|line| line.split_once(' ').unwrap_or((line, ""))).collect()
}

pub fn rows(sources: &[Source]) -> Vec<Row<'_>> {
    let crafted = parse_reasons(CRAFTED);
    let mut branches = BRANCHES.to_vec();
    let position = |branch: Branch| BRANCHES.iter().position(|other| *other == branch);
    branches.sort_by_key(|branch| (branch.procedure(), position(*branch)));
    let row = |branch: Branch| {
        let mut taken_by: BTreeMap<SourceKind, Vec<&str>> = BTreeMap::new();
        for source in sources.iter().filter(|s| s.taken.contains(&branch)) {
            taken_by.entry(source.kind).or_default().push(&source.name);
        }
        Row { branch, sentence: sentence_of(branch), crafted: crafted.get(branch.id()).copied(), taken_by }
    };
    branches.into_iter().map(row).collect()
}

/// Returns one message per coverage gap or inconsistency between the lists.
pub fn find_problems(rows: &[Row<'_>]) -> Vec<String> {
    let mut problems = Vec::new();
    let mut report = |id: &str, message: &str| problems.push(format!("{id} {message}"));
    let spec: BTreeSet<&str> = lines(SPEC_IDS).flat_map(str::split_whitespace).collect();
    let (not_ids, crafted) = (parse_reasons(NOT_IDS), parse_reasons(CRAFTED));
    let is_branch = |id: &str| Branch::from_id(id).is_some();

    for id in &spec {
        if !is_branch(id) && !not_ids.contains_key(id) {
            report(id, "is in the specification, but neither a branch nor in not-ids.txt");
        }
    }
    for (id, reason) in &not_ids {
        if is_branch(id) {
            report(id, "is a branch after all: its line in not-ids.txt has to go");
        }
        if !spec.contains(id) || reason.is_empty() {
            report(id, "in not-ids.txt is no id of spec-ids.txt, or has no reason");
        }
    }
    for (key, _) in parse_catalog(ENGLISH_BRANCHES).flatten() {
        let id = key.split('.').next().unwrap_or_default();
        if !is_branch(id) && !spec.contains(id) {
            report(id, "has a sentence, but is no id");
        }
    }
    for (id, reason) in &crafted {
        if !is_branch(id) || reason.is_empty() {
            report(id, "in crafted.txt is no branch, or has no reason");
        }
    }
    for row in rows {
        let id = row.branch.id();
        // The specification describes Ceph, which cannot turn a rule off.
        if !spec.contains(id) && RulesOff::NONE.has_branch(row.branch) {
            report(id, "is a branch, but not in spec-ids.txt");
        }
        if row.sentence.is_empty() {
            report(id, "has no sentence in en/branches.txt");
        }
        let taken_by_run = row.taken_by.keys().any(|kind| *kind != SourceKind::Step);
        match (row.taken_by.is_empty(), taken_by_run, row.crafted) {
            (true, ..) => report(id, "is taken by no test"),
            (_, false, None) => report(id, "is taken by single steps only: crafted.txt must say why no run does"),
            (_, true, Some(_)) => report(id, "is taken by a run: its line in crafted.txt has to go"),
            _ => {}
        }
    }
    problems
}

fn sentence_of(branch: Branch) -> &'static str {
    let entry = parse_catalog(ENGLISH_BRANCHES).flatten().find(|(id, _)| *id == branch.id());
    entry.map_or("", |(_, sentence)| sentence)
}
