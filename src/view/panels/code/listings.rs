//! Parses `listings.txt`.
//!
//! A function starts with `== EDITION Class::name(parameter)`, and ends at a blank line. Blocks are indented by two
//! spaces. After `|`, a line lists the branches that it records when it runs, or when its condition holds. `routine`
//! marks a check that is folded, and `luminous` or `modern` limits the line to one edition. A line with
//! `on:RULE` or `off:RULE` exists only while that election rule is on, or off. It links to the rule's story.
//! A name without a class stands for a part of a longer Ceph function.
//!
//! A condition has one comparison per line, and continues on lines that start with `and` or `or`. `variables` lists the
//! operators, and `interpreter` the statements. Anything else is prose: as a statement it has no effect, and as a
//! condition it holds if the monitor recorded the line's branch.

use std::sync::LazyLock;

use monscope_core::mon::branches::Procedure;
use monscope_core::mon::{Branch, Edition, ElectionRule, RulesOff};

use super::{CodeFunction, CodeLine};

/// The pseudocode of all election functions, in both editions.
#[derive(Debug, PartialEq, Eq)]
pub struct Listings(Vec<(Edition, CodeFunction)>);

impl Listings {
    /// Returns the listings of `listings.txt`.
    pub fn embedded() -> &'static Self {
        static LISTINGS: LazyLock<Listings> = LazyLock::new(|| Listings::parse(include_str!("listings.txt")));
        &LISTINGS
    }

    pub fn parse(text: &str) -> Self {
        let mut functions = Vec::new();
        for (edition, other_edition) in [(Edition::Luminous, "modern"), (Edition::Modern, "luminous")] {
            for block in text.split("\n== ").skip(1).filter(|block| !block.starts_with(other_edition)) {
                functions.push((edition, parse_function(block, other_edition)));
            }
        }
        Self(functions)
    }

    /// Returns an unmarked function, such as `handle_propose`, with the functions that it calls.
    pub fn function(&self, edition: Edition, rules_off: RulesOff, name: &str) -> Option<CodeFunction> {
        let mut function = self.functions(edition).find(|function| function.name() == name)?.clone();
        function.lines.retain(|line| line.rule.is_none_or(|(rule, is_off)| rules_off.contains(rule) == is_off));

        for line in &mut function.lines {
            line.branches.retain(|branch| rules_off.has_branch(*branch));
            let mut words = line.condition.split(' ').chain(line.action.split(' '));
            line.callee = words.find_map(|word| {
                let (callee_name, _) = word.split_once('(')?;
                self.function(edition, rules_off, callee_name)
            });
        }
        Some(function)
    }

    /// Returns the functions of an edition, without their callees, and with the lines for any rules.
    pub fn functions(&self, edition: Edition) -> impl Iterator<Item = &CodeFunction> {
        self.0.iter().filter(move |(other, _)| *other == edition).map(|(_, function)| function)
    }

    /// Returns whether any listing records a branch of `procedure`.
    pub fn covers(&self, procedure: Procedure) -> bool {
        self.0.iter().flat_map(|(_, function)| function.branches()).any(|branch| branch.procedure() == procedure)
    }
}

/// Parses the text after `== `, without the lines that are only for `other_edition`.
fn parse_function(block: &str, other_edition: &str) -> CodeFunction {
    let mut source_lines = block.lines().take_while(|line| !line.is_empty());
    let (_edition, signature) = source_lines.next().and_then(|header| header.split_once(' ')).unwrap_or_default();

    let mut lines = Vec::new();
    for line in source_lines {
        let (code, tags) = line.split_once('|').unwrap_or((line, ""));
        if !tags.contains(other_edition) {
            lines.push(parse_line(code, tags, lines.last()));
        }
    }
    CodeFunction { signature: signature.into(), is_pseudocode: true, lines }
}

fn parse_line(code: &str, tags: &str, previous: Option<&CodeLine>) -> CodeLine {
    let indent = (code.len() - code.trim_start().len()) / 2;
    let (condition, action) = split_condition(code.trim());
    let continues_routine_check = indent > 0 && previous.is_some_and(|line| line.is_routine);

    CodeLine {
        rule: tags.split(' ').find_map(parse_rule_tag),
        indent,
        condition: condition.into(),
        action: action.trim().into(),
        branches: tags.split(' ').filter_map(Branch::from_id).collect(),
        is_routine: tags.contains("routine") || continues_routine_check,
        ..CodeLine::default()
    }
}

/// Splits a line into its condition, including the colon, and its action. Either can be empty.
fn split_condition(code: &str) -> (&str, &str) {
    let has_condition = ["if ", "else", "and ", "or "].iter().any(|keyword| code.starts_with(keyword));
    if !has_condition {
        return ("", code);
    }
    match code.find(':') {
        Some(colon) => code.split_at(colon + 1),
        None => (code, ""),
    }
}

/// Parses `on:RULE` or `off:RULE` into the rule, and whether it must be off.
fn parse_rule_tag(tag: &str) -> Option<(ElectionRule, bool)> {
    let (state, name) = tag.split_once(':')?;
    let rule = ElectionRule::ALL.into_iter().find(|rule| rule.name() == name)?;
    Some((rule, state == "off"))
}
