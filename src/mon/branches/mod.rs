//! Branch ids: stable names for the branches and steps of the Ceph functions that are simulated.
//!
//! Ids appear in traces, tests, scenarios and on the page. Most consist of a procedure and a step number
//! (`HANDLE-LAST-7`), plus a letter if the step has several cases (`PROPOSE-5a`). The modern edition's ids start with
//! `A-` for `ElectionLogic`, `B` for `Elector`, `C` for monmap changes and stretch mode, and `D` for
//! `ConnectionTracker`.

mod declare;
mod modern;
mod table;

pub use table::{BRANCHES, Branch, Procedure};

use super::Edition;

/// Whether an id marks a decision or an intermediate step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Level {
    /// One of a handler's alternative outcomes. Only these appear in the summary of how an event was handled.
    Choice,
    /// An intermediate step, such as `BUMP-3`.
    Step,
}

/// How a branch's condition fits into the control flow of its procedure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shape {
    Plain,
    /// An `else if`: the condition is tested only if the previous one was false. Several cases may share it.
    Else,
    /// The process aborts unless the condition holds.
    Assert,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ValueKind {
    /// An integer. As in Ceph, -1 means "none".
    Int,
    /// A set of ranks, one bit each.
    Set,
    /// A score, or a difference of two, in billionths.
    Score,
}

/// Describes one of the values in a [`Step`](super::decision::Step).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ValueInfo {
    /// The value's name in the branch table, such as `message_epoch`.
    pub name: &'static str,
    pub kind: ValueKind,
}

/// The outcome text of an ack that counts as a vote. The event log appends the vote count.
pub const VOTE: &str = "vote";

/// The metadata of one [`Branch`], as declared in the branch table.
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
    /// The defaults for fields that a row of the table omits.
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

    /// Returns the edition that this branch belongs to, or `None` if both have it.
    pub fn only_edition(self) -> Option<Edition> {
        use Procedure::{Ack, Bump, Defer, Expire, Init, Propose, Start, Victory, VictoryClaim};

        // These branches differ from the rest of their procedure.
        match self {
            Self::TimerFire | Self::RequestRules1 => return None,
            Self::Reply11cOff | Self::ProbeTimeoutOff | Self::Begin1Off => return Some(Edition::Luminous),
            Self::MonInit | Self::Boot4 | Self::Boot5b => return Some(Edition::Modern),
            _ => {}
        }

        match self.procedure() {
            Init | Bump | Start | Defer | Victory | Expire | Propose | Ack | VictoryClaim => Some(Edition::Luminous),
            Procedure::RequestRules => Some(Edition::Modern),
            _ => self.has_modern_id().then_some(Edition::Modern),
        }
    }

    /// Whether the id starts with `A-`, or with `B`, `C` or `D` and a digit.
    fn has_modern_id(self) -> bool {
        matches!(self.id().as_bytes(), [b'A', b'-', ..] | [b'B'..=b'D', b'0'..=b'9', ..])
    }

    /// Whether this step drops the election that an earlier choice called, because the monitor is not participating.
    pub const fn cancels_election(self) -> bool {
        matches!(self, Self::Start1 | Self::AStart1)
    }

    /// Whether a candidate counts an ack as a vote in this branch.
    pub const fn counts_vote(self) -> bool {
        matches!(self, Self::Hack6 | Self::Hack6Off | Self::AAck3)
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

    /// Returns a short English summary of the result, or `""` if the event already describes it. The placeholder
    /// `{state}` stands for the monitor's previous state.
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
