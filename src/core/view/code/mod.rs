//! A monitor's decision as pseudocode: the path that it took, the values that it compared, and what changed.

mod interpreter;
mod listings;
mod recovery;
pub(crate) mod variables;

pub use listings::Listings;

use super::inspect::fields::{Home, Names, Story, changes, fields};
use super::why::values::EventValues;
use super::why::{self, Answer, Head, List, Reached};
use super::wording::{Lang, Line};
use crate::mon::{Branch, ElectionRule};
use crate::player::Player;
use crate::scenario::gallery::{Entry, GALLERY};
use crate::sim::{Event, EventId};
use variables::Variables;

/// The variables that are listed even if the decision did not change them.
const ELECTION_VARIABLES: [&str; 4] = ["epoch", "electing_me", "leader_acked", "acked_me"];

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CodeLine {
    pub indent: usize,
    /// The part up to the colon, such as `else if rank < from:`, or empty.
    pub condition: String,
    pub action: String,
    /// The branches that the monitor records if it takes this line.
    pub branches: Vec<Branch>,
    /// The rule on which the line depends, and whether the line exists only while that rule is off.
    pub rule: Option<(ElectionRule, bool)>,
    pub callee: Option<CodeFunction>,
    /// Whether the line belongs to a check that rarely matters.
    pub is_routine: bool,
    pub is_reached: bool,
    /// Whether the action, or the block under the condition, ran.
    pub is_taken: bool,
    /// Whether the line chose the outcome.
    pub is_deciding: bool,
    /// Whether an assertion failed here, which ended the process.
    pub has_failed: bool,
    /// The condition with its values, such as `2 < 1`. For `x is …`, only the value of `x`.
    pub values: String,
    pub answer: Option<bool>,
    /// The value that the action assigned, or the message that it sent.
    pub result: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CodeFunction {
    /// For example, `Elector::defer(who)`.
    pub signature: String,
    /// False for a procedure without a listing, whose lines are the translated texts of its branches.
    pub is_pseudocode: bool,
    pub lines: Vec<CodeLine>,
}

impl CodeFunction {
    /// Returns the name without the class and the parameter.
    pub fn name(&self) -> &str {
        self.signature.split('(').next().and_then(|path| path.rsplit(':').next()).unwrap_or_default()
    }

    pub fn branches(&self) -> impl Iterator<Item = Branch> {
        self.lines.iter().flat_map(|line| line.branches.iter().copied())
    }

    /// Returns the story that explains the rule on a line. Of several lines with one rule, only the first that
    /// completes a condition or a statement has it.
    pub fn rule_story(&self, index: usize) -> Option<&'static Entry> {
        let complete_rule =
            |line: &CodeLine| line.rule.filter(|_| line.condition.ends_with(':') || !line.action.is_empty());
        let (rule, _) = complete_rule(&self.lines[index])?;
        let previous = self.lines[..index].last().and_then(complete_rule);
        GALLERY.iter().find(|story| story.rule() == Some(rule)).filter(|_| previous.is_none())
    }

    /// Returns the calls that lead to the function `name`, if it ran, or by default to the last deciding line. The list
    /// starts with this function.
    pub fn call_stack(&self, name: Option<&str>) -> Option<Vec<&Self>> {
        let mut stack = self.lines.iter().rev().find_map(|line| {
            let is_target = name.map_or(line.is_deciding, |name| line.is_reached && self.name() == name);
            line.callee.as_ref().and_then(|callee| callee.call_stack(name)).or(is_target.then(Vec::new))
        })?;
        stack.insert(0, self);
        Some(stack)
    }

    fn from_texts(list: List) -> Self {
        let lines = list.rows.into_iter().map(|row| CodeLine {
            indent: row.inner.into(),
            condition: row.text.text(),
            action: if row.effect.is_empty() { String::new() } else { ["→ ", &row.effect.text()].concat() },
            branches: row.branch.into_iter().collect(),
            rule: row.branch.and_then(Branch::rule),
            is_reached: row.mark != Reached::Never,
            is_taken: row.mark != Reached::Never && row.answer != Answer::No,
            is_deciding: row.mark == Reached::Taken || row.answer == Answer::Failed,
            has_failed: row.answer == Answer::Failed,
            answer: (row.answer != Answer::None).then_some(row.answer == Answer::Yes),
            ..CodeLine::default()
        });
        Self { signature: list.procedure.ceph_function().into(), is_pseudocode: false, lines: lines.collect() }
    }
}

/// How a monitor handled one input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DecisionCode {
    pub head: Head,
    pub when: String,
    /// The ranks that the listing calls `rank` and `from`, with their monitors.
    pub ranks: String,
    /// The functions that were entered from outside the listings, in order.
    pub functions: Vec<CodeFunction>,
    pub sentence: Line,
    pub variables: Vec<Story>,
}

impl DecisionCode {
    /// Returns `None` unless the event is known, and a monitor handled it.
    pub fn new(listings: &Listings, player: &Player, id: EventId, lang: Lang) -> Option<Self> {
        let (event, transition, names) = (player.known_event(id)?, &player.look(id)?, Names { player, lang });
        let values = EventValues { names, event, transition };
        let branch_texts = &|branch| lang.branch(branch);

        let variables = Variables::new(values);
        let mut functions = interpreter::run(listings, variables.clone()).unwrap_or_default();
        functions.iter_mut().for_each(|function| recovery::expand(function, &values));
        let has_listing = !functions.is_empty();
        let lists = why::build_lists(&values, branch_texts).into_iter();
        let texts =
            lists.filter(|list| !(has_listing && listings.covers(list.procedure))).map(CodeFunction::from_texts);
        // Paxos can call the election, and the election can call Paxos. The caller comes first.
        let starts_in_listing = transition.steps.first().is_some_and(|step| listings.covers(step.branch.procedure()));
        functions = if starts_in_listing {
            functions.into_iter().chain(texts).collect()
        } else {
            texts.chain(functions).collect()
        };

        let describe_rank = |(name, mon): (&str, Option<_>)| {
            let rank = variables.get(name)?.rank().filter(|_| has_listing)?;
            Some(format!("{name} = {} ({})", rank.0, names.mon(mon?)))
        };
        let ranks: Vec<_> = [("rank", event.mon), ("from", event.peer)].into_iter().filter_map(describe_rank).collect();
        Some(Self {
            head: why::headline(names, event),
            when: why::describe_time(names, event),
            ranks: ranks.join(", "),
            functions,
            sentence: why::describe(names, event, Some(&values), branch_texts),
            variables: list_variables(values, if has_listing { &ELECTION_VARIABLES } else { &[] }),
        })
    }

    /// Returns a decision's headline as plain text, for screen readers.
    pub fn summary(player: &Player, event: &Event, lang: Lang) -> String {
        let Head { before, message, after } = why::headline(Names { player, lang }, event);
        [before, message.map(|(_, label)| label).unwrap_or_default(), after].concat()
    }
}

/// Lists the `pinned` variables, followed by the others that changed.
fn list_variables(EventValues { names, event, transition }: EventValues<'_>, pinned: &[&'static str]) -> Vec<Story> {
    let mut changed = changes(names, &transition.before, &transition.after, event.at);
    let mut variables = Vec::new();
    for field in fields(names, &transition.before) {
        if field.home == Home::Memory && pinned.contains(&field.name) {
            let change = changed.iter().position(|change| change.name == field.name).map(|index| changed.remove(index));
            variables.push(change.unwrap_or_else(|| Story { name: field.name, words: Line::plain(field.text()) }));
        }
    }
    variables.append(&mut changed);
    variables
}
