//! Builds a handler's decision list: its branches in order, each marked as tested, taken or not reached.
//!
//! The trace records only the branches that were taken, so the status of the others is inferred:
//!
//! - Branches after the last taken one were not reached.
//! - A skipped `else` ([`Shape::Else`]), or a branch under a false condition, was not reached either.
//! - All remaining branches were tested and did not match.

use super::BranchTexts;
use super::values::Values;
use crate::mon::Branch;
use crate::mon::State;
use crate::mon::branches::{BRANCHES, Level, Procedure, Shape};
use crate::mon::decision::Step;
use crate::view::wording::branches::Entry;
use crate::view::wording::{Line, Role};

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
struct Call<'a> {
    procedure: Procedure,
    /// All branches of the procedure, as ordered by [`ids_of`].
    branches: Vec<Branch>,
    steps: Vec<&'a Step>,
}

impl Call<'_> {
    /// Whether `branch` can belong to this call. A branch that precedes the last one taken must belong to a new call.
    fn can_continue_with(&self, branch: Branch) -> bool {
        let index_of = |branch: Branch| self.branches.iter().position(|id| *id == branch);
        let last = self.steps.last();
        last.is_none_or(|last| index_of(last.branch) <= index_of(branch))
    }
}

/// Returns a decision list for each procedure call that made a decision, or for the first call if none did.
pub(super) fn build_lists(values: &Values<'_>, branch_texts: BranchTexts<'_>) -> Vec<List> {
    let calls = group_into_calls(&values.transition.steps);
    let makes_decision = |call: &&Call<'_>| {
        let mut branches = call.steps.iter().map(|step| step.branch);
        branches.any(|branch| branch.level() == Level::Choice)
    };
    let mut shown_calls: Vec<&Call<'_>> = calls.iter().filter(makes_decision).collect();
    if shown_calls.is_empty() {
        shown_calls.extend(calls.first());
    }
    let list = |call: &Call<'_>| List {
        procedure: call.procedure,
        rows: ListBuilder::build(values, &|branch| branch_texts(branch), call).rows,
    };
    shown_calls.into_iter().map(list).collect()
}

/// Groups steps into procedure calls, in order of their first steps. A step that goes back to an earlier branch starts
/// a new call.
fn group_into_calls(steps: &[Step]) -> Vec<Call<'_>> {
    let mut calls: Vec<Call<'_>> = Vec::new();
    for step in steps {
        let procedure = step.branch.procedure();
        let latest_call = calls.iter_mut().rev().find(|call| call.procedure == procedure);
        match latest_call {
            // Stay in the same call even if the step repeats the last branch, because that is a loop iteration.
            Some(call) if call.can_continue_with(step.branch) => call.steps.push(step),
            _ => calls.push(Call { procedure, branches: ids_of(procedure), steps: vec![step] }),
        }
    }
    calls
}

/// Returns a procedure's branches ordered by step number, which can differ from their order in the branch table.
pub fn ids_of(procedure: Procedure) -> Vec<Branch> {
    let mut branches: Vec<Branch> = BRANCHES.iter().copied().filter(|branch| branch.procedure() == procedure).collect();
    let prefix = |id: &Branch| ParsedId::parse(id.id()).prefix;
    for group in branches.chunk_by_mut(|a, b| prefix(a) == prefix(b)) {
        let key = |id: &Branch| {
            let ParsedId { number, suffix, .. } = ParsedId::parse(id.id());
            (number, suffix)
        };
        let unsorted = group.to_vec();
        group.sort_by_cached_key(|id| unsorted.iter().filter(|other| key(other) < key(id)).count() as u64);
    }
    branches
}

/// A branch ID split into its parts: `HANDLE-LAST`, 7, `-UNCOMMITTED`.
#[derive(Clone, Copy, Debug)]
struct ParsedId<'a> {
    prefix: &'a str,
    number: u32,
    suffix: &'a str,
}

impl<'a> ParsedId<'a> {
    fn parse(id: &'a str) -> Self {
        let mut hyphens = id.match_indices('-').map(|(offset, _)| offset);
        let precedes_digit = |offset: &usize| id[offset + 1..].starts_with(|c: char| c.is_ascii_digit());
        let Some(offset) = hyphens.find(precedes_digit) else {
            return Self { prefix: id, number: 0, suffix: "" };
        };
        let tail = &id[offset + 1..];
        let end = tail.find(|c: char| !c.is_ascii_digit()).unwrap_or(tail.len());
        Self { prefix: &id[..offset], number: tail[..end].parse().unwrap_or(0), suffix: &tail[end..] }
    }

    /// Returns the letters and digits that directly follow the number: `b1` for `7b1`.
    fn sub_label(&self) -> &'a str {
        self.suffix.split('-').next().unwrap_or("")
    }
}

/// Returns the step number of a branch, such as `7b1`. Empty if its ID has none.
pub fn label(branch: Branch) -> String {
    let parsed = ParsedId::parse(branch.id());
    if parsed.number == 0 && parsed.suffix.is_empty() {
        return String::new();
    }
    let mut label = crate::view::wording::template::decimal(parsed.number.into());
    label.push_str(parsed.sub_label());
    label
}

/// Returns the label of the enclosing condition: `7b` for `7b1`, and `7` for `7a`.
fn parent(label: &str) -> &str {
    let last = label.chars().next_back();
    let is_same_class = |c: char| c.is_ascii_digit() == last.is_some_and(|last| last.is_ascii_digit());
    label.trim_end_matches(is_same_class)
}

/// Whether `label` is nested under `heading`, at any depth.
fn is_ancestor(heading: &str, label: &str) -> bool {
    let parent_label = parent(label);
    !parent_label.is_empty() && (parent_label == heading || is_ancestor(heading, parent_label))
}

/// The outcome of the previous row at one nesting depth, which determines whether an `else` is reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum PreviousRow {
    Absent,
    Unmatched,
    MatchedOrSkipped,
}

/// A condition under which several branches are nested.
#[derive(Debug)]
struct Heading {
    label: String,
    is_true: bool,
}

struct ListBuilder<'a> {
    values: &'a Values<'a>,
    branch_texts: BranchTexts<'a>,
    steps: &'a [&'a Step],
    /// The index of the last branch taken.
    last_taken_index: usize,
    headings: Vec<Heading>,
    /// The outcome of the latest row at each nesting depth.
    previous_by_depth: [PreviousRow; 3],
    rows: Vec<Row>,
}

impl<'a> ListBuilder<'a> {
    fn build(values: &'a Values<'a>, branch_texts: BranchTexts<'a>, call: &'a Call<'a>) -> Self {
        let branches = &call.branches;
        let is_taken = |branch: &Branch| call.steps.iter().any(|step| step.branch == *branch);
        let mut builder = Self {
            values,
            branch_texts,
            steps: &call.steps,
            last_taken_index: branches.iter().rposition(is_taken).unwrap_or(0),
            headings: Vec::new(),
            previous_by_depth: [PreviousRow::Absent; 3],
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

    fn push_branch(&mut self, index: usize, branch: Branch, branches: &[Branch]) {
        let entry = (self.branch_texts)(branch);
        let label = label(branch);
        let parent_label = parent(&label).to_owned();
        while self.headings.last().is_some_and(|h| !is_ancestor(&h.label, &label)) {
            self.headings.pop();
        }
        if !entry.heading.is_empty() && self.headings.last().is_none_or(|h| h.label != parent_label) {
            self.push_heading(index, branch, &entry, &parent_label, branches);
        }
        if self.headings.iter().any(|heading| !heading.is_true) {
            return;
        }
        // An unnumbered branch is a separate handler, so it is listed only if it was taken.
        if label.is_empty() && self.last_step_for(branch).is_none() {
            return;
        }
        let depth = self.headings.len().min(2);
        // If this branch opens a shared condition (a heading), its `Else` shape describes that condition, not the
        // branch.
        let is_else = branch.shape() == Shape::Else && entry.heading.is_empty();
        let step = self.last_step_for(branch);
        let is_reached = self.is_reached(index, depth, is_else);
        let status = match step {
            Some(_) if branch.level() == Level::Choice => Reached::Taken,
            Some(_) => Reached::Tested,
            None if is_reached && !entry.test.is_empty() => Reached::Tested,
            None => Reached::Never,
        };
        self.record_outcome(depth, status, step.is_some());
        let row = self.build_row(branch, label, &entry, step, status);
        self.rows.push(Row { inner: depth > 0, end: index == self.last_taken_index && step.is_some(), ..row });
    }

    /// Adds the row for a condition that several branches share.
    fn push_heading(
        &mut self,
        index: usize,
        first_branch: Branch,
        entry: &Entry<'_>,
        label: &str,
        branches: &[Branch],
    ) {
        let is_nested = |branch: &&Branch| {
            let branch_label = self::label(**branch);
            branch_label.len() > label.len() && branch_label.starts_with(label)
        };
        // Rows under a false condition are omitted.
        if self.headings.iter().any(|heading| !heading.is_true) {
            return;
        }
        let depth = self.headings.len().min(2);
        let is_true = branches.iter().filter(is_nested).any(|branch| self.last_step_for(*branch).is_some());
        let is_reached = is_true || self.is_reached(index, depth, first_branch.shape() == Shape::Else);
        let status = if is_reached { Reached::Tested } else { Reached::Never };
        self.record_outcome(depth, status, is_true);
        let answer = match status {
            Reached::Never => Answer::None,
            _ if is_true => Answer::Yes,
            _ => Answer::No,
        };
        self.rows.push(Row {
            branch: None,
            label: label.to_owned(),
            inner: depth > 0,
            mark: status,
            answer,
            text: self.fill_template(entry.heading, None, status),
            effect: Line::default(),
            end: false,
        });
        self.headings.push(Heading { label: label.to_owned(), is_true });
    }

    fn is_reached(&self, index: usize, depth: usize, is_else: bool) -> bool {
        index <= self.last_taken_index && !(is_else && self.previous_by_depth[depth] == PreviousRow::MatchedOrSkipped)
    }

    fn record_outcome(&mut self, depth: usize, status: Reached, is_true: bool) {
        self.previous_by_depth[depth] =
            if status == Reached::Tested && !is_true { PreviousRow::Unmatched } else { PreviousRow::MatchedOrSkipped };
        if let Some(nested) = self.previous_by_depth.get_mut(depth + 1) {
            *nested = PreviousRow::Absent;
        }
    }

    fn build_row(&self, branch: Branch, label: String, entry: &Entry<'_>, step: Option<&Step>, status: Reached) -> Row {
        let has_condition = !entry.test.is_empty();
        let answer = match (status, step) {
            (Reached::Never, _) => Answer::None,
            _ if !has_condition => Answer::None,
            (_, None) => Answer::No,
            (_, Some(step)) if branch.shape() == Shape::Assert && self.has_aborted_at(step) => Answer::Failed,
            _ => Answer::Yes,
        };
        let (text, effect) = match (has_condition, entry.effect.is_empty()) {
            (true, _) => (entry.test, entry.effect),
            (false, false) => (entry.effect, ""),
            (false, true) => (entry.sentence.trim_end_matches('.'), ""),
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
            Reached::Never => crate::view::wording::template::fill_by(template, Role::Plain, &|name| {
                self.values.resolve_monitor(name)
            }),
            _ => self.values.fill(template, step, Role::Strong),
        }
    }

    /// Whether the monitor aborted at this step.
    fn has_aborted_at(&self, step: &Step) -> bool {
        let last = self.values.transition.steps.last();
        self.values.transition.after.state == State::Down && last.is_some_and(|last| std::ptr::eq(last, step))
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
        assert!(index_of(Branch::HandleLast7Uncommitted) < index_of(Branch::HandleLast8));
    }

    #[test]
    fn labels_and_parents_are_derived_from_ids() {
        assert_eq!(label(Branch::AConn7b1), "7b1");
        assert_eq!(parent("7b1"), "7b");
        assert_eq!(parent("7b"), "7");
        assert_eq!(parent("7"), "");
        assert_eq!(label(Branch::LeaseTimeout), "");
    }
}
