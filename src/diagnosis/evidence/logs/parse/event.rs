//! The events that log lines are parsed into.

use monscope_core::input::instant::Instant;

use super::timebase::LineTime;

/// A log line's reference to a monitor.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum MonitorRef {
    #[default]
    Unknown,
    /// An index into the interned names.
    Name(u16),
    Rank(u8),
    /// The monitor that wrote this log.
    LogOwner,
}

/// The type of a log event. `peer`, `list` and `number` below refer to the fields of `Event`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum EventKind {
    /// The last line before a gap in the log.
    LogGap,

    Started,
    /// systemd started the monitor's unit.
    UnitStarted,
    FirstBoot,
    Terminated,
    Crashed,
    DiskFull,
    QuorumExit,
    QuorumEnter,
    NotParticipating,
    Command,
    /// A burst of write commands.
    WriteBurst,
    Joined,
    Removed,
    /// The monitor was removed from the monmap before it started.
    NotInMap,

    LeaseTimeout,
    LeaseAckTimeout,
    CollectTimeout,
    AcceptTimeout,

    ElectionCall,
    /// The monitor started an election round.
    RoundStarted,
    /// The monitor started a round while an election was in progress, and so bumped the epoch.
    RoundBumped,
    ProposalReceived,
    OldProposal,
    Deferred,
    AckReceived,
    NewLeader,
    WinElection,
    LoseElection,
    VictoryReceived,

    /// The monitor's rank became known or changed. `Event::peer` holds the new rank.
    RankAssigned,
    Monmap,
    OutsideQuorum,
    /// A peer answered a probe with the current quorum.
    ProbeReply,
    /// The `MON_DOWN` health check cleared; `list` is the previous quorum.
    MonDownCleared,
    /// The `MON_DOWN` health check failed; `list` is the new quorum.
    MonDown,
    /// The leader detected clock skew. `Event::number` is the skew in milliseconds, if it was logged.
    ClockSkew,
    /// The leader committed a map or logged a health summary, which proves that a quorum exists.
    Commit,
    /// The monitor is a peon or the leader for the first time since it called an election.
    InQuorum,
    /// The monitor is probing, synchronizing or electing.
    SeekingQuorum,
    /// The monitor received a probe from another cluster.
    ForeignFsid,
    /// A peer's message had a timestamp `number` milliseconds in the future.
    FutureMessage,
    /// A lease had already expired when it arrived.
    LateLease,
    /// The kernel's OOM killer ended the process.
    OutOfMemory,
    /// systemd reported that the process exited.
    Exited,
    /// The line only shows that the monitor is running.
    Alive,
}

impl EventKind {
    pub(crate) const fn is_timeout(self) -> bool {
        matches!(self, Self::LeaseTimeout | Self::LeaseAckTimeout | Self::CollectTimeout | Self::AcceptTimeout)
    }

    /// Whether the event ends the monitor's process.
    pub(crate) const fn ends_process(self) -> bool {
        matches!(
            self,
            Self::Terminated
                | Self::Crashed
                | Self::DiskFull
                | Self::OutOfMemory
                | Self::Exited
                | Self::Removed
                | Self::NotInMap
        )
    }
}

/// The kind of log in which an event was found.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Provenance {
    /// The monitor's own log.
    #[default]
    Own,
    /// The cluster log, with the original timestamp.
    Copy,
    /// The cluster log, with the time at which the entry arrived there.
    Late,
}

/// How precise a timestamp is, given its source. Ordered from most to least precise.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Precision {
    /// The daemon's own timestamp.
    Daemon,
    /// The time at which the journal or the cluster log received the line.
    Relayed,
    /// Like `Relayed`, but in whole seconds.
    WholeSeconds,
}

/// An event parsed from one log line.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Event {
    pub(crate) at: Instant,
    /// The index in `Timebase::segments`, used to correct the year and time zone of `at` later.
    pub(crate) segment: u32,
    pub(crate) precision: Precision,
    /// The writer that this line itself names. In contrast, `mon` may be inferred from the surrounding lines.
    pub(crate) named_writer: MonitorRef,
    pub(crate) kind: EventKind,
    pub(crate) mon: MonitorRef,
    /// The other monitor that the line names, such as a proposer or leader.
    pub(crate) peer: MonitorRef,
    pub(crate) provenance: Provenance,
    /// Whether Paxos was in the middle of a write.
    pub(crate) is_writing: bool,
    /// The epoch or other number that the pattern captured, or 0.
    pub(crate) number: u32,
    /// The index of the interned quorum or other list that the pattern captured, or 0.
    pub(crate) list: u32,
    /// The index of the event's line in the `LineStore`.
    pub(crate) line: u32,
}

impl Event {
    pub(crate) const fn time(&self) -> LineTime {
        LineTime { at: self.at, segment_index: self.segment }
    }
}
