//! Builds a handler's decision list: its branches in order, each marked as tested, taken or not reached.
//!
//! The trace records only the branches that were taken; the rest is inferred. A branch before the last taken one was
//! tested and did not match, unless it is an `else` ([`Shape::Else`]) that was skipped, or is nested under a condition
//! that was false. Branches after the last taken one were not reached.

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
    pub end: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct List {
    pub procedure: Procedure,
    pub rows: Vec<Row>,
}

/// The steps of one call of a procedure.
#[derive(Debug)]
struct Visit<'a> {
    procedure: Procedure,
    /// All branches of the procedure, as ordered by [`ids_of`].
    ids: Vec<Branch>,
    steps: Vec<&'a Step>,
}

impl Visit<'_> {
    /// Whether `branch` can be part of this call, because it does not precede the last branch taken.
    fn goes_on_to(&self, branch: Branch) -> bool {
        let place = |branch: Branch| self.ids.iter().position(|known| *known == branch);
        let last = self.steps.last();
        last.is_none_or(|last| place(last.branch) <= place(branch))
    }
}

/// Returns a list for each procedure call that made a decision, or for the first call if none did.
pub(super) fn lists(values: &Values<'_>, reference: BranchTexts<'_>) -> Vec<List> {
    let visits = visits(&values.watched.steps);
    let decides = |visit: &&Visit<'_>| {
        let mut branches = visit.steps.iter().map(|step| step.branch);
        branches.any(|branch| branch.level() == Level::Choice)
    };
    let mut chosen: Vec<&Visit<'_>> = visits.iter().filter(decides).collect();
    if chosen.is_empty() {
        chosen.extend(visits.first());
    }
    let list = |visit: &Visit<'_>| List {
        procedure: visit.procedure,
        rows: Rail::of(values, &|branch| reference(branch), visit).rows,
    };
    chosen.into_iter().map(list).collect()
}

/// Groups steps into procedure calls, in order of their first steps. A step that goes back to an earlier branch starts
/// a new call.
fn visits(steps: &[Step]) -> Vec<Visit<'_>> {
    let mut visits: Vec<Visit<'_>> = Vec::new();
    for step in steps {
        let procedure = step.branch.procedure();
        let open = visits.iter_mut().rev().find(|v| v.procedure == procedure);
        match open {
            // A repeated step is a loop iteration, not a new call.
            Some(visit) if visit.goes_on_to(step.branch) => visit.steps.push(step),
            _ => visits.push(Visit { procedure, ids: ids_of(procedure), steps: vec![step] }),
        }
    }
    visits
}

/// Returns a procedure's branches ordered by step number, which can differ from their order in the branch table.
pub fn ids_of(procedure: Procedure) -> Vec<Branch> {
    let mut ids: Vec<Branch> = BRANCHES.iter().copied().filter(|branch| branch.procedure() == procedure).collect();
    let prefix = |id: &Branch| Number::of(id.id()).prefix;
    for alike in ids.chunk_by_mut(|a, b| prefix(a) == prefix(b)) {
        let key = |id: &Branch| {
            let Number { number, rest, .. } = Number::of(id.id());
            (number, rest)
        };
        let all = alike.to_vec();
        alike.sort_by_cached_key(|id| all.iter().filter(|other| key(other) < key(id)).count() as u64);
    }
    ids
}

/// A branch ID split into its parts: `HANDLE-LAST`, 7, `-UNCOMMITTED`.
#[derive(Clone, Copy, Debug)]
struct Number<'a> {
    prefix: &'a str,
    number: u32,
    rest: &'a str,
}

impl<'a> Number<'a> {
    fn of(id: &'a str) -> Self {
        let mut places = id.match_indices('-').map(|(at, _)| at);
        let digit = |at: &usize| id[at + 1..].starts_with(|c: char| c.is_ascii_digit());
        let Some(at) = places.find(digit) else {
            return Self { prefix: id, number: 0, rest: "" };
        };
        let tail = &id[at + 1..];
        let end = tail.find(|c: char| !c.is_ascii_digit()).unwrap_or(tail.len());
        Self { prefix: &id[..at], number: tail[..end].parse().unwrap_or(0), rest: &tail[end..] }
    }

    /// Returns the letters and digits that directly follow the number: `b1` for `7b1`.
    fn label(&self) -> &'a str {
        self.rest.split('-').next().unwrap_or("")
    }
}

/// Returns the step number of a branch, such as `7b1`. Empty if its ID has none.
pub fn label(branch: Branch) -> String {
    let number = Number::of(branch.id());
    if number.number == 0 && number.rest.is_empty() {
        return String::new();
    }
    let mut label = crate::view::wording::template::decimal(number.number.into());
    label.push_str(number.label());
    label
}

/// Returns the label of the enclosing condition: `7b` for `7b1`, and `7` for `7a`.
fn parent(label: &str) -> &str {
    let last = label.chars().next_back();
    let same = |c: char| c.is_ascii_digit() == last.is_some_and(|last| last.is_ascii_digit());
    label.trim_end_matches(same)
}

/// Whether `label` is nested under `heading`, at any depth.
fn is_above(heading: &str, label: &str) -> bool {
    let above = parent(label);
    !above.is_empty() && (above == heading || is_above(heading, above))
}

/// The outcome of the previous row at one nesting depth, which determines whether an `else` is reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Before {
    Nothing,
    InVain,
    Passed,
}

#[derive(Debug)]
struct Heading {
    label: String,
    held: bool,
}

struct Rail<'a> {
    values: &'a Values<'a>,
    reference: BranchTexts<'a>,
    steps: &'a [&'a Step],
    /// The index of the last branch taken.
    last: usize,
    headings: Vec<Heading>,
    /// The outcome of the latest row at each nesting depth.
    before: [Before; 3],
    rows: Vec<Row>,
}

impl<'a> Rail<'a> {
    fn of(values: &'a Values<'a>, reference: BranchTexts<'a>, visit: &'a Visit<'a>) -> Self {
        let ids = &visit.ids;
        let taken = |branch: &Branch| visit.steps.iter().any(|step| step.branch == *branch);
        let mut rail = Self {
            values,
            reference,
            steps: &visit.steps,
            last: ids.iter().rposition(taken).unwrap_or(0),
            headings: Vec::new(),
            before: [Before::Nothing; 3],
            rows: Vec::new(),
        };
        for (place, branch) in ids.iter().enumerate() {
            rail.add(place, *branch, ids);
        }
        rail
    }

    fn step(&self, branch: Branch) -> Option<&'a Step> {
        self.steps.iter().rev().find(|step| step.branch == branch).copied()
    }

    fn add(&mut self, place: usize, branch: Branch, ids: &[Branch]) {
        let entry = (self.reference)(branch);
        let label = label(branch);
        let above = parent(&label).to_owned();
        while self.headings.last().is_some_and(|h| !is_above(&h.label, &label)) {
            self.headings.pop();
        }
        if !entry.heading.is_empty() && self.headings.last().is_none_or(|h| h.label != above) {
            self.open(place, branch, &entry, &above, ids);
        }
        if self.headings.iter().any(|heading| !heading.held) {
            return;
        }
        // An unnumbered branch is a separate handler, so it is listed only if it was taken.
        if label.is_empty() && self.step(branch).is_none() {
            return;
        }
        let depth = self.headings.len().min(2);
        // If a branch has a heading, its `else` applies to the heading instead.
        let otherwise = branch.shape() == Shape::Else && entry.heading.is_empty();
        let step = self.step(branch);
        let reached = self.reached(place, depth, otherwise);
        let mark = match step {
            Some(_) if branch.level() == Level::Choice => Reached::Taken,
            Some(_) => Reached::Tested,
            None if reached && !entry.test.is_empty() => Reached::Tested,
            None => Reached::Never,
        };
        self.note(depth, mark, step.is_some());
        let row = self.row(branch, label, &entry, step, mark);
        self.rows.push(Row { inner: depth > 0, end: place == self.last && step.is_some(), ..row });
    }

    /// Adds the row for a condition that several branches share.
    fn open(&mut self, place: usize, first: Branch, entry: &Entry<'_>, label: &str, ids: &[Branch]) {
        let below = |branch: &&Branch| {
            let below = self::label(**branch);
            below.len() > label.len() && below.starts_with(label)
        };
        // Rows under a false condition are omitted.
        if self.headings.iter().any(|heading| !heading.held) {
            return;
        }
        let depth = self.headings.len().min(2);
        let held = ids.iter().filter(below).any(|branch| self.step(*branch).is_some());
        let reached = held || self.reached(place, depth, first.shape() == Shape::Else);
        let mark = if reached { Reached::Tested } else { Reached::Never };
        self.note(depth, mark, held);
        let answer = match mark {
            Reached::Never => Answer::None,
            _ if held => Answer::Yes,
            _ => Answer::No,
        };
        self.rows.push(Row {
            branch: None,
            label: label.to_owned(),
            inner: depth > 0,
            mark,
            answer,
            text: self.text(entry.heading, None, mark),
            effect: Line::default(),
            end: false,
        });
        self.headings.push(Heading { label: label.to_owned(), held });
    }

    fn reached(&self, place: usize, depth: usize, otherwise: bool) -> bool {
        place <= self.last && !(otherwise && self.before[depth] == Before::Passed)
    }

    fn note(&mut self, depth: usize, mark: Reached, held: bool) {
        self.before[depth] = if mark == Reached::Tested && !held { Before::InVain } else { Before::Passed };
        if let Some(below) = self.before.get_mut(depth + 1) {
            *below = Before::Nothing;
        }
    }

    fn row(&self, branch: Branch, label: String, entry: &Entry<'_>, step: Option<&Step>, mark: Reached) -> Row {
        let tested = !entry.test.is_empty();
        let answer = match (mark, step) {
            (Reached::Never, _) => Answer::None,
            _ if !tested => Answer::None,
            (_, None) => Answer::No,
            (_, Some(step)) if branch.shape() == Shape::Assert && self.failed(step) => Answer::Failed,
            _ => Answer::Yes,
        };
        let (text, effect) = match (tested, entry.effect.is_empty()) {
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
            mark,
            answer,
            text: self.text(text, step, mark),
            effect,
            end: false,
        }
    }

    /// Fills a row's template. A row that was not reached shows monitor names but no values.
    fn text(&self, template: &str, step: Option<&Step>, mark: Reached) -> Line {
        match mark {
            Reached::Never => {
                crate::view::wording::template::fill_by(template, Role::Plain, &|name| self.values.who(name))
            }
            _ => self.values.fill(template, step, Role::Strong),
        }
    }

    /// Whether the monitor aborted at this step.
    fn failed(&self, step: &Step) -> bool {
        let last = self.values.watched.steps.last();
        self.values.watched.after.state == State::Down && last.is_some_and(|last| std::ptr::eq(last, step))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ids_stand_in_the_order_of_their_numbers() {
        let reply: Vec<String> = ids_of(Procedure::ProbeReply).into_iter().map(label).collect();
        assert_eq!(reply.join(" "), "1 2 3 4 5 6 7 8 10a 10b 11a 11b 11c 11d 11e");
        let last = ids_of(Procedure::HandleLast);
        let place = |branch| last.iter().position(|known| *known == branch);
        assert!(place(Branch::HandleLast7) < place(Branch::HandleLast7Uncommitted));
        assert!(place(Branch::HandleLast7Uncommitted) < place(Branch::HandleLast8));
    }

    #[test]
    fn labels_know_what_they_stand_below() {
        assert_eq!(label(Branch::AConn7b1), "7b1");
        assert_eq!(parent("7b1"), "7b");
        assert_eq!(parent("7b"), "7");
        assert_eq!(parent("7"), "");
        assert_eq!(label(Branch::LeaseTimeout), "");
    }
}
