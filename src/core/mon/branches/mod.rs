//! The branch ids: every numbered step of the specification that the code can take.
//!
//! An id is stable; it appears in traces, tests, scenarios and on the page. Where the specification numbers a step
//! without naming it, the id is procedure-number (`HANDLE-LAST-7`).

mod declare;
mod modern;
mod table;

pub use table::{BRANCHES, Branch, Procedure};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Level {
    /// A branch: one of several ways a handler can go. An event's path lists these.
    Choice,
    /// A step on the way, or inside a procedure that a branch calls (`BUMP-3`).
    Step,
}

/// How a test stands in the list of its procedure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shape {
    Plain,
    /// It (or the test it shares with its siblings) is only made when the one before it failed.
    Else,
    /// It must hold, or the process ends.
    Assert,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ValueKind {
    /// A whole number; -1 stands for "none" where Ceph uses it so.
    Int,
    /// A set of ranks, one bit each.
    Set,
    /// A score, or a difference of two, in billionths.
    Score,
}

/// One value that a [`Step`](super::decision::Step) carries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ValueInfo {
    /// Its name, in the specification's words.
    pub name: &'static str,
    pub kind: ValueKind,
}

/// The outcome of an ack that counts; the log says which vote it is.
pub const VOTE: &str = "vote";

#[derive(Debug)]
struct Row {
    id: &'static str,
    procedure: Procedure,
    level: Level,
    shape: Shape,
    values: &'static [ValueInfo],
    outcome: &'static str,
}

impl Row {
    const PLAIN: Self =
        Self { id: "", procedure: Procedure::Init, level: Level::Step, shape: Shape::Plain, values: &[], outcome: "" };
}

impl Branch {
    pub fn from_id(id: &str) -> Option<Self> {
        BRANCHES.iter().copied().find(|branch| branch.id() == id)
    }

    const fn row(self) -> &'static Row {
        &table::ROWS[self as usize]
    }

    pub const fn id(self) -> &'static str {
        self.row().id
    }

    pub const fn procedure(self) -> Procedure {
        self.row().procedure
    }

    pub const fn level(self) -> Level {
        self.row().level
    }

    pub fn shape(self) -> Shape {
        self.row().shape
    }

    pub const fn values(self) -> &'static [ValueInfo] {
        self.row().values
    }

    /// What comes of it, in a few English words; empty where the event says it already. `{state}` is the state before.
    pub fn outcome(self) -> &'static str {
        self.row().outcome
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_id_is_unique_and_found_by_its_name() {
        for branch in BRANCHES {
            assert_eq!(Branch::from_id(branch.id()), Some(*branch));
            assert!(branch.values().len() <= super::super::decision::VALUES_MAX, "{}", branch.id());
        }
        assert_eq!(size_of::<Option<Branch>>(), 2);
    }
}
