//! A monitor's decision as pseudocode: the path that it took, the values that it compared, and what changed.

mod interpreter;
mod listings;
mod recovery;
pub(crate) mod variables;

pub use listings::Listings;

use monscope_core::mon::{Branch, ElectionRule, MonId};
use monscope_core::player::Player;
use monscope_core::scenario::gallery::{Entry, GALLERY};
use monscope_core::sim::{Event, EventId};
use monscope_core::text::{Lang, Line};

use super::inspect::fields::{FieldChange, Storage, changes, fields};
use super::why::values::EventValues;
use super::why::{self, Answer, Head, List, Reached};
use crate::wording::names::Names;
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

impl CodeLine {
    /// Returns the rule on which the line depends, unless the line's condition continues on the next one.
    fn completed_rule(&self) -> Option<ElectionRule> {
        let (rule, _) = self.rule?;
        let is_complete = self.condition.ends_with(':') || !self.action.is_empty();
        is_complete.then_some(rule)
    }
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
        function_name(&self.signature)
    }

    pub fn branches(&self) -> impl Iterator<Item = Branch> {
        self.lines.iter().flat_map(|line| line.branches.iter().copied())
    }

    /// Returns the story that explains the rule on a line. Of several lines with one rule, only the first that
    /// completes a condition or a statement has it.
    pub fn rule_story(&self, index: usize) -> Option<&'static Entry> {
        let rule = self.lines[index].completed_rule()?;
        let previous_rule = self.lines[..index].last().and_then(CodeLine::completed_rule);
        if previous_rule.is_some() {
            return None;
        }
        GALLERY.iter().find(|story| story.rule() == Some(rule))
    }

    /// Returns the calls that lead to the function `name`, if it ran, or by default to the last deciding line. The list
    /// starts with this function.
    pub fn call_stack(&self, name: Option<&str>) -> Option<Vec<&Self>> {
        for line in self.lines.iter().rev() {
            if let Some(callee) = &line.callee
                && let Some(mut stack) = callee.call_stack(name)
            {
                stack.insert(0, self);
                return Some(stack);
            }

            let is_target = match name {
                Some(name) => line.is_reached && self.name() == name,
                None => line.is_deciding,
            };
            if is_target {
                return Some(vec![self]);
            }
        }
        None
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

/// Returns the name in a signature such as `Elector::defer(who)`.
pub(crate) fn function_name(signature: &str) -> &str {
    signature.split('(').next().and_then(|path| path.rsplit(':').next()).unwrap_or_default()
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
    pub variables: Vec<FieldChange>,
}

impl DecisionCode {
    /// Returns `None` unless the event is known, and a monitor handled it.
    pub fn new(listings: &Listings, player: &Player, id: EventId, lang: Lang) -> Option<Self> {
        let event = player.known_event(id)?;
        let transition = &player.replay_event(id)?;
        let names = Names { player, lang };
        let values = EventValues { names, event, transition };

        let variables = Variables::new(values);
        let mut listed_functions = interpreter::run(listings, variables.clone()).unwrap_or_default();
        for function in &mut listed_functions {
            recovery::expand(function, &values);
        }
        let has_listing = !listed_functions.is_empty();

        Some(Self {
            head: why::headline(names, event),
            when: why::describe_time(names, event),
            ranks: if has_listing { describe_ranks(&variables) } else { String::new() },
            functions: with_unlisted_functions(listed_functions, listings, &values),
            sentence: why::describe(names, event, Some(&values)),
            variables: list_variables(values, if has_listing { &ELECTION_VARIABLES } else { &[] }),
        })
    }

    /// Returns a decision's headline as plain text, for screen readers.
    pub fn summary(player: &Player, event: &Event, lang: Lang) -> String {
        let Head { before, message, after } = why::headline(Names { player, lang }, event);
        [before, message.map(|(_, label)| label).unwrap_or_default(), after].concat()
    }
}

/// Adds the procedures that `listed_functions` do not show, as the texts of their branches.
fn with_unlisted_functions(
    listed_functions: Vec<CodeFunction>,
    listings: &Listings,
    values: &EventValues<'_>,
) -> Vec<CodeFunction> {
    let has_listing = !listed_functions.is_empty();
    let lists = why::build_lists(values);
    let is_shown = |list: &List| has_listing && listings.covers(list.procedure);
    let unlisted_functions = lists.into_iter().filter(|list| !is_shown(list)).map(CodeFunction::from_texts);

    // Paxos can call the election, and the election can call Paxos. The caller comes first.
    let first_step = values.transition.steps.first();
    if first_step.is_some_and(|step| listings.covers(step.branch.procedure())) {
        listed_functions.into_iter().chain(unlisted_functions).collect()
    } else {
        unlisted_functions.chain(listed_functions).collect()
    }
}

/// Describes the ranks in a listing: `rank = 2 (mon.c), from = 1 (mon.b)`.
fn describe_ranks(variables: &Variables<'_>) -> String {
    let EventValues { names, event, .. } = variables.event;
    let describe = |(name, mon): (&str, Option<MonId>)| {
        let rank = variables.get(name)?.rank()?;
        Some(format!("{name} = {} ({})", rank.0, names.mon(mon?)))
    };
    let ranks: Vec<_> = [("rank", event.mon), ("from", event.peer)].into_iter().filter_map(describe).collect();
    ranks.join(", ")
}

/// Lists the `pinned` variables, followed by the others that changed.
fn list_variables(
    EventValues { names, event, transition }: EventValues<'_>,
    pinned: &[&'static str],
) -> Vec<FieldChange> {
    let mut changed = changes(names, &transition.before, &transition.after, event.at);
    let mut variables = Vec::new();
    for field in fields(names, &transition.before) {
        if field.storage == Storage::Memory && pinned.contains(&field.name) {
            let variable = match changed.iter().position(|change| change.name == field.name) {
                Some(index) => changed.remove(index),
                None => FieldChange { name: field.name, text: Line::plain(field.text()) },
            };
            variables.push(variable);
        }
    }

    variables.append(&mut changed);
    variables
}
