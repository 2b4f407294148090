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

use super::{CodeFunction, CodeLine};
use crate::mon::branches::Procedure;
use crate::mon::{Branch, Edition, ElectionRule, RulesOff};

/// The pseudocode of all election functions, in both editions.
#[derive(Debug, PartialEq, Eq)]
pub struct Listings(Vec<(Edition, CodeFunction)>);

impl Listings {
    /// Returns the listings that are compiled in. A figure fetches them instead, and calls [`Self::parse`].
    pub fn embedded() -> &'static Self {
        static LISTINGS: LazyLock<Listings> = LazyLock::new(|| Listings::parse(include_str!("listings.txt")));
        &LISTINGS
    }

    pub fn parse(text: &str) -> Self {
        let mut functions = Vec::new();
        for (edition, other_edition) in [(Edition::Luminous, "modern"), (Edition::Modern, "luminous")] {
            for block in text.split("\n== ").skip(1).filter(|block| !block.starts_with(other_edition)) {
                let mut lines = block.lines().take_while(|line| !line.is_empty());
                let (_, signature) = lines.next().and_then(|header| header.split_once(' ')).unwrap_or_default();
                let mut function = CodeFunction { signature: signature.into(), is_pseudocode: true, lines: Vec::new() };
                for (code, tags) in lines.map(|line| line.split_once('|').unwrap_or((line, ""))) {
                    if !tags.contains(other_edition) {
                        function.lines.push(parse_line(code, tags, function.lines.last()));
                    }
                }
                functions.push((edition, function));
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
            line.callee = words.find_map(|word| self.function(edition, rules_off, word.split_once('(')?.0));
        }
        Some(function)
    }

    /// Returns the functions of an edition, without their callees, and with the lines for any rules.
    pub fn functions(&self, edition: Edition) -> impl Iterator<Item = &CodeFunction> {
        self.0.iter().filter(move |(other, _)| *other == edition).map(|(_, function)| function)
    }

    pub fn covers(&self, procedure: Procedure) -> bool {
        self.0.iter().flat_map(|(_, function)| function.branches()).any(|branch| branch.procedure() == procedure)
    }
}

fn parse_line(code: &str, tags: &str, previous: Option<&CodeLine>) -> CodeLine {
    let (indent, code) = ((code.len() - code.trim_start().len()) / 2, code.trim());
    let has_condition = ["if ", "else", "and ", "or "].iter().any(|keyword| code.starts_with(keyword));
    let (condition, action) =
        code.split_at(if has_condition { code.find(':').map_or(code.len(), |at| at + 1) } else { 0 });
    let rule = tags.split(' ').find_map(|tag| {
        let (state, name) = tag.split_once(':')?;
        Some((ElectionRule::ALL.into_iter().find(|rule| rule.name() == name)?, state == "off"))
    });
    CodeLine {
        rule,
        indent,
        condition: condition.into(),
        action: action.trim().into(),
        branches: tags.split(' ').filter_map(Branch::from_id).collect(),
        is_routine: tags.contains("routine") || indent > 0 && previous.is_some_and(|line| line.is_routine),
        ..CodeLine::default()
    }
}
