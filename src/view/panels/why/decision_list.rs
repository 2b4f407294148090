//! Builds a handler's decision list: its branches in order, each marked as tested, taken or not reached.
//!
//! The trace records only the branches that were taken, so the status of the others is inferred:
//!
//! - Branches after the last taken one were not reached.
//! - A skipped `else` ([`Shape::Else`]), or a branch under a false condition, was not reached either.
//! - All remaining branches were tested and did not match.

use monscope_core::mon::branches::{BRANCHES, Level, Procedure, Shape};
use monscope_core::mon::decision::Step;
use monscope_core::mon::{Branch, RulesOff};
use monscope_core::text::{Line, Role, decimal, fill_by};

use super::values::EventValues;
use crate::wording::branch_texts;
use crate::wording::branches::Entry;

/// The depth of the most deeply nested rows, such as `7b1`.
const MAX_DEPTH: usize = 2;

/// Whether the handler reached a row, and whether it took the branch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reached {
    /// The branch was taken and affected the outcome.
    Taken,
    /// The condition was evaluated, or the row is a routine step that was executed.
    Tested,
    Never,
}

/// The result of a row's condition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answer {
    Yes,
    No,
    /// An assertion failed, and the monitor aborted.
    Failed,
    None,
}

/// One condition or action in a handler's decision list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// The row's branch, or `None` for a condition that several branches share.
    pub branch: Option<Branch>,
    /// The step number from the branch ID, such as `7a`.
    pub label: String,
    /// Whether the row is nested under a shared condition.
    pub inner: bool,
    pub mark: Reached,
    pub answer: Answer,
    /// The condition that is tested, or the action that is performed.
    pub text: Line,
    /// The effect of the branch, if it was taken.
    pub effect: Line,
    /// Whether this is the last branch that the handler took.
    pub end: bool,
}

/// The conditions and actions of one procedure call, in order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct List {
    pub procedure: Procedure,
    pub rows: Vec<Row>,
}

/// The steps of one call of a procedure.
#[derive(Debug)]
struct ProcedureCall<'a> {
    procedure: Procedure,
    /// All branches of the procedure, as ordered by [`ids_of`].
    branches: Vec<Branch>,
    steps: Vec<&'a Step>,
}

impl ProcedureCall<'_> {
    /// Whether `branch` can belong to this call. A branch that precedes the last one taken must belong to a new call.
    fn can_continue_with(&self, branch: Branch) -> bool {
        let index_of = |branch: Branch| self.branches.iter().position(|id| *id == branch);
        let last = self.steps.last();
        last.is_none_or(|last| index_of(last.branch) <= index_of(branch))
    }
}

/// Returns a decision list for each procedure call that made a decision, or for the first call if none did.
pub(crate) fn build_lists(values: &EventValues<'_>) -> Vec<List> {
    let calls = group_into_calls(values);
    let makes_decision = |call: &&ProcedureCall<'_>| {
        let mut branches = call.steps.iter().map(|step| step.branch);
        branches.any(|branch| branch.level() == Level::Choice || values.failed_assertion() == Some(branch))
    };
    let mut shown_calls: Vec<&ProcedureCall<'_>> = calls.iter().filter(makes_decision).collect();
    if shown_calls.is_empty() {
        shown_calls.extend(calls.first());
    }

    let build_list =
        |call: &ProcedureCall<'_>| List { procedure: call.procedure, rows: ListBuilder::build(values, call).rows };
    shown_calls.into_iter().map(build_list).collect()
}

/// Returns the decision list of the first call of `procedure`, even if it made no decision.
pub(crate) fn build_list_of(values: &EventValues<'_>, procedure: Procedure) -> Option<List> {
    let call = group_into_calls(values).into_iter().find(|call| call.procedure == procedure)?;
    let rows = ListBuilder::build(values, &call).rows;
    Some(List { procedure, rows })
}

/// Groups steps into procedure calls, in order of their first steps. A step that goes back to an earlier branch starts
/// a new call.
fn group_into_calls<'a>(values: &EventValues<'a>) -> Vec<ProcedureCall<'a>> {
    let rules_off = values.transition.before.rules_off;
    let mut calls: Vec<ProcedureCall<'_>> = Vec::new();
    for step in &values.transition.steps {
        let procedure = step.branch.procedure();
        let latest_call = calls.iter_mut().rev().find(|call| call.procedure == procedure);
        match latest_call {
            // Stay in the same call even if the step repeats the last branch, because that is a loop iteration.
            Some(call) if call.can_continue_with(step.branch) => call.steps.push(step),
            _ => {
                calls.push(ProcedureCall { procedure, branches: branches_of(procedure, rules_off), steps: vec![step] })
            }
        }
    }
    calls
}

/// Returns a procedure's branches ordered by step number, which can differ from their order in the branch table.
pub fn ids_of(procedure: Procedure) -> Vec<Branch> {
    branches_of(procedure, RulesOff::NONE)
}

fn branches_of(procedure: Procedure, rules_off: RulesOff) -> Vec<Branch> {
    let is_included = |branch: &Branch| branch.procedure() == procedure && rules_off.has_branch(*branch);
    let mut branches: Vec<Branch> = BRANCHES.iter().copied().filter(is_included).collect();

    let prefix_of = |branch: &Branch| ParsedBranchId::parse(branch.id()).prefix;
    for group in branches.chunk_by_mut(|a, b| prefix_of(a) == prefix_of(b)) {
        sort_by_step_number(group);
    }
    branches
}

fn sort_by_step_number(branches: &mut [Branch]) {
    let step_number = |branch: &Branch| {
        let parsed_id = ParsedBranchId::parse(branch.id());
        (parsed_id.number, parsed_id.sub_label())
    };

    // The key is the number of earlier steps, because all sorts with `u64` keys share their code in the wasm.
    let unsorted = branches.to_vec();
    branches.sort_by_cached_key(|branch| {
        unsorted.iter().filter(|other| step_number(other) < step_number(branch)).count() as u64
    });
}

/// A branch ID split into its parts: `HANDLE-LAST`, 7, `-UNCOMMITTED`.
#[derive(Clone, Copy, Debug)]
struct ParsedBranchId<'a> {
    prefix: &'a str,
    number: u32,
    suffix: &'a str,
}

impl<'a> ParsedBranchId<'a> {
    fn parse(id: &'a str) -> Self {
        let mut hyphen_offsets = id.match_indices('-').map(|(offset, _)| offset);
        let precedes_digit = |offset: &usize| id[offset + 1..].starts_with(|c: char| c.is_ascii_digit());
        let Some(offset) = hyphen_offsets.find(precedes_digit) else {
            return Self { prefix: id, number: 0, suffix: "" };
        };

        let tail = &id[offset + 1..];
        let digit_count = tail.find(|c: char| !c.is_ascii_digit()).unwrap_or(tail.len());
        let (digits, suffix) = tail.split_at(digit_count);
        Self { prefix: &id[..offset], number: digits.parse().unwrap_or(0), suffix }
    }

    /// Returns the letters and digits that directly follow the number: `b1` for `7b1`.
    fn sub_label(&self) -> &'a str {
        self.suffix.split('-').next().unwrap_or("")
    }
}

/// Returns the step number of a branch, such as `7b1`. Empty if its ID has none.
pub(crate) fn label(branch: Branch) -> String {
    let parsed_id = ParsedBranchId::parse(branch.id());
    if parsed_id.number == 0 && parsed_id.suffix.is_empty() {
        return String::new();
    }

    let mut label = decimal(parsed_id.number.into());
    label.push_str(parsed_id.sub_label());
    label
}

/// Returns the label of the enclosing condition: `7b` for `7b1`, and `7` for `7a`.
fn enclosing_label(label: &str) -> &str {
    let ends_in_digit = label.ends_with(|c: char| c.is_ascii_digit());
    label.trim_end_matches(|c: char| c.is_ascii_digit() == ends_in_digit)
}

/// Whether `label` is nested under `heading`, at any depth.
fn is_ancestor(heading: &str, label: &str) -> bool {
    let parent_label = enclosing_label(label);
    !parent_label.is_empty() && (parent_label == heading || is_ancestor(heading, parent_label))
}

/// The outcome of the previous row at one nesting depth, which determines whether an `else` is reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum PreviousOutcome {
    Absent,
    Unmatched,
    MatchedOrSkipped,
}

/// A condition under which several branches are nested.
#[derive(Debug)]
struct SharedCondition {
    label: String,
    is_met: bool,
}

struct ListBuilder<'a> {
    values: &'a EventValues<'a>,
    steps: &'a [&'a Step],
    /// The index of the last branch taken.
    last_taken_index: usize,
    enclosing_conditions: Vec<SharedCondition>,
    /// The outcome of the latest row at each nesting depth.
    last_outcome_by_depth: [PreviousOutcome; MAX_DEPTH + 1],
    rows: Vec<Row>,
}

impl<'a> ListBuilder<'a> {
    fn build(values: &'a EventValues<'a>, call: &'a ProcedureCall<'a>) -> Self {
        let branches = &call.branches;
        let is_taken = |branch: &Branch| call.steps.iter().any(|step| step.branch == *branch);
        let mut builder = Self {
            values,
            steps: &call.steps,
            last_taken_index: branches.iter().rposition(is_taken).unwrap_or(0),
            enclosing_conditions: Vec::new(),
            last_outcome_by_depth: [PreviousOutcome::Absent; MAX_DEPTH + 1],
            rows: Vec::new(),
        };

        for (index, branch) in branches.iter().enumerate() {
            builder.push_branch(index, *branch, branches);
        }
        builder
    }

    fn last_step_for(&self, branch: Branch) -> Option<&'a Step> {
        self.steps.iter().rev().find(|step| step.branch == branch).copied()
    }

    fn depth(&self) -> usize {
        self.enclosing_conditions.len().min(MAX_DEPTH)
    }

    /// Whether the next row is nested under a false condition. Such rows are omitted.
    fn is_under_false_condition(&self) -> bool {
        self.enclosing_conditions.iter().any(|condition| !condition.is_met)
    }

    /// Closes the shared conditions that do not enclose `label`.
    fn leave_conditions(&mut self, label: &str) {
        while self.enclosing_conditions.last().is_some_and(|condition| !is_ancestor(&condition.label, label)) {
            self.enclosing_conditions.pop();
        }
    }

    fn push_branch(&mut self, index: usize, branch: Branch, branches: &[Branch]) {
        let texts = branch_texts(branch, self.values.names.lang);
        let label = label(branch);
        self.leave_conditions(&label);

        let parent_label = enclosing_label(&label);
        let is_parent_open = self.enclosing_conditions.last().is_some_and(|condition| condition.label == parent_label);
        if !texts.heading.is_empty() && !is_parent_open {
            self.push_shared_condition(index, branch, &texts, parent_label, branches);
        }
        if self.is_under_false_condition() {
            return;
        }

        let step = self.last_step_for(branch);
        // An unnumbered branch is a separate handler, so it is listed only if it was taken.
        if label.is_empty() && step.is_none() {
            return;
        }

        let depth = self.depth();
        // If this branch opens a shared condition (a heading), its `Else` shape describes that condition, not the
        // branch.
        let is_else = branch.shape() == Shape::Else && texts.heading.is_empty();
        let is_reached = self.is_reached(index, depth, is_else);
        let status = match step {
            Some(_) if branch.level() == Level::Choice => Reached::Taken,
            Some(_) => Reached::Tested,
            None if is_reached && !texts.test.is_empty() => Reached::Tested,
            None => Reached::Never,
        };
        self.record_outcome(depth, status, step.is_some());

        let row = self.build_row(branch, label, &texts, step, status);
        self.rows.push(Row { inner: depth > 0, end: index == self.last_taken_index && step.is_some(), ..row });
    }

    /// Adds the row for a condition that several branches share.
    fn push_shared_condition(
        &mut self,
        index: usize,
        first_branch: Branch,
        texts: &Entry,
        label: &str,
        branches: &[Branch],
    ) {
        if self.is_under_false_condition() {
            return;
        }

        let is_nested = |branch: &&Branch| {
            let branch_label = self::label(**branch);
            branch_label.len() > label.len() && branch_label.starts_with(label)
        };
        let depth = self.depth();
        let is_met = branches.iter().filter(is_nested).any(|branch| self.last_step_for(*branch).is_some());
        let is_reached = is_met || self.is_reached(index, depth, first_branch.shape() == Shape::Else);
        let status = if is_reached { Reached::Tested } else { Reached::Never };
        self.record_outcome(depth, status, is_met);

        let answer = match (is_reached, is_met) {
            (false, _) => Answer::None,
            (true, true) => Answer::Yes,
            (true, false) => Answer::No,
        };
        self.rows.push(Row {
            branch: None,
            label: label.to_owned(),
            inner: depth > 0,
            mark: status,
            answer,
            text: self.fill_template(texts.heading, None, status),
            effect: Line::default(),
            end: false,
        });
        self.enclosing_conditions.push(SharedCondition { label: label.to_owned(), is_met });
    }

    fn is_reached(&self, index: usize, depth: usize, is_else: bool) -> bool {
        let is_skipped_else = is_else && self.last_outcome_by_depth[depth] == PreviousOutcome::MatchedOrSkipped;
        index <= self.last_taken_index && !is_skipped_else
    }

    fn record_outcome(&mut self, depth: usize, status: Reached, is_met: bool) {
        self.last_outcome_by_depth[depth] = if status == Reached::Tested && !is_met {
            PreviousOutcome::Unmatched
        } else {
            PreviousOutcome::MatchedOrSkipped
        };
        if let Some(nested_outcome) = self.last_outcome_by_depth.get_mut(depth + 1) {
            *nested_outcome = PreviousOutcome::Absent;
        }
    }

    fn build_row(&self, branch: Branch, label: String, texts: &Entry, step: Option<&Step>, status: Reached) -> Row {
        let has_condition = !texts.test.is_empty();
        let answer = if self.values.failed_assertion() == Some(branch) {
            Answer::Failed
        } else if status == Reached::Never || !has_condition {
            Answer::None
        } else if step.is_some() {
            Answer::Yes
        } else {
            Answer::No
        };

        let (text, effect) = if has_condition {
            (texts.test, texts.effect)
        } else if !texts.effect.is_empty() {
            (texts.effect, "")
        } else {
            (texts.sentence.trim_end_matches('.'), "")
        };
        let effect = match step {
            Some(step) => self.values.fill(effect, Some(step), Role::Plain),
            None => Line::default(),
        };

        Row {
            branch: Some(branch),
            label,
            inner: false,
            mark: status,
            answer,
            text: self.fill_template(text, step, status),
            effect,
            end: false,
        }
    }

    /// Fills a row's template. A row that was not reached shows monitor names but no values.
    fn fill_template(&self, template: &str, step: Option<&Step>, status: Reached) -> Line {
        match status {
            Reached::Never => fill_by(template, Role::Plain, &|name| self.values.resolve_monitor(name)),
            _ => self.values.fill(template, step, Role::Strong),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn branches_are_sorted_by_step_number() {
        let labels: Vec<String> = ids_of(Procedure::ProbeReply).into_iter().map(label).collect();
        assert_eq!(labels.join(" "), "1 2 3 4 5 6 7 8 10a 10b 11a 11b 11c 11d 11e");
        let branches = ids_of(Procedure::HandleLast);
        let index_of = |branch| branches.iter().position(|id| *id == branch);
        assert!(index_of(Branch::HandleLast7) < index_of(Branch::HandleLast7Uncommitted));
        assert!(index_of(Branch::HandleLast7Uncommitted) < index_of(Branch::HandleLast7Previous));
        assert!(index_of(Branch::HandleLast7Previous) < index_of(Branch::HandleLast8));
    }

    #[test]
    fn labels_and_parents_are_derived_from_ids() {
        assert_eq!(label(Branch::AConn7b1), "7b1");
        assert_eq!(enclosing_label("7b1"), "7b");
        assert_eq!(enclosing_label("7b"), "7");
        assert_eq!(enclosing_label("7"), "");
        assert_eq!(label(Branch::LeaseTimeout), "");
    }
}
