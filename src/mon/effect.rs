//! The side effects that a monitor requests from the simulator.

use super::decision::Path;
use super::message::Body;
use super::monmap::AddrSet;
use super::paxos::Value;
use crate::{Addr, Branch, Rank, RankSet, Span, Timer};

/// A side effect of handling an input. The simulator applies effects in order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    Send {
        to: Addr,
        body: Body,
    },
    /// Starts or restarts a timer with the given duration.
    Arm(Timer, Span),
    Cancel(Timer),
    /// Reports a synchronous write to the monitor's store, which takes no simulated time.
    Persist(Write),
    /// Queues a commit's disk write. The write takes no simulated time, but completes in a separate step,
    /// [`Input::Written`](super::Input).
    QueueWrite,
    /// Reports that the leader committed `value` as Paxos version `version`.
    Committed {
        version: u64,
        value: Value,
        /// The monitors that accepted the value: the whole quorum, including the leader.
        by: AddrSet,
    },
    /// Sets the rank that outgoing messages give as their sender.
    SetSenderRank(Option<Rank>),
    /// Closes all sessions with other monitors, which would otherwise still know this monitor by its old rank.
    DropSessions,
    /// Reports that this monitor won an election.
    Victory {
        epoch: u32,
        quorum: RankSet,
    },
    /// Exits the process with status 0.
    Exit,
    /// Respawns the process, because its address in the monmap has changed.
    Respawn,
    /// Aborts the process, because a Ceph assertion failed.
    Abort(Branch),
}

/// An entry that was written to the monitor's store.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Write {
    ElectionEpoch(u32),
    /// `election_writeable_test`, which is written only to check that the disk is writable.
    WriteableTest,
    /// The flag that records that the monitor has been in a quorum with a committed monmap.
    Joined,
    /// The monmap with this epoch.
    Monmap(u32),
    /// The last proposal number that this monitor generated.
    LastPn(u64),
    /// The highest proposal number that this monitor has accepted.
    AcceptedPn(u64),
    LastCommitted(u64),
    /// The accepted but uncommitted value for this Paxos version.
    Accepted(u64),
    /// The keys that mark a full sync as in progress: `in_sync` and `last_committed_floor`.
    InSync,
}

/// The effects and branches that result from one input. The buffers are reused between inputs.
#[derive(Clone, Debug, Default)]
pub struct Outcome {
    pub effects: Vec<Effect>,
    pub path: Path,
}

impl Outcome {
    pub(crate) fn clear(&mut self) {
        self.effects.clear();
        self.path.clear();
    }
}
