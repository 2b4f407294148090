//! What a line says, once it is understood.

use crate::input::logs::parse::instant::Instant;
use crate::input::logs::parse::timebase::LineTime;

/// Whom a line names.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::input) enum MonitorRef {
    #[default]
    Nobody,
    /// The place of its name among all names.
    Name(u16),
    Rank(u8),
    /// Whoever writes this log.
    Owner,
}

/// What the table of forms makes of a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::input) enum EventKind {
    /// The last line before a silence.
    Silent,

    Starts,
    /// Systemd starts it.
    Launched,
    FirstBoot,
    Terminated,
    Crashed,
    DiskFull,
    Exits,
    Enters,
    Absent,
    Commands,
    /// Commands that write, many at a time.
    Writes,
    Joins,
    Removed,
    /// It had been removed before it started.
    NotInMap,

    LeaseTimeout,
    LeaseAckTimeout,
    CollectTimeout,
    AcceptTimeout,

    Calls,
    Round,
    RoundBumped,
    Proposed,
    OldProposal,
    Defers,
    Acked,
    Wins,
    WinsEpoch,
    Follows,
    Victory,

    /// This monitor has this rank from here on.
    Ranked,
    Map,
    Outside,
    /// Another one answers, and says who is in the quorum.
    Probed,
    /// The quorum was this one until now; it is this one, and was whole before.
    Lacked,
    Lacks,
    /// The leader found a clock skewed; `number` is the amount in milliseconds, if the line has it.
    Skewed,
    /// The leader wrote a map or a health summary, so there is a quorum.
    Commits,
    /// This monitor is a peon, or leads, for the first time since it called.
    Settled,
    /// It runs, and looks for a quorum.
    Seeks,
    /// The monitors that it hears belong to another cluster.
    Foreign,
    /// What another one sent came from the future, by `number` milliseconds.
    Future,
    /// A lease was over when it came.
    LateLease,
    /// The kernel ended the process to get memory; systemd saw it end.
    OutOfMemory,
    Ended,
    /// A sign of life: what else it says doesn't matter here.
    Runs,
}

impl EventKind {
    pub(in crate::input) const fn is_timeout(self) -> bool {
        matches!(self, Self::LeaseTimeout | Self::LeaseAckTimeout | Self::CollectTimeout | Self::AcceptTimeout)
    }

    /// Does a process end with it?
    pub(in crate::input) const fn ends(self) -> bool {
        matches!(
            self,
            Self::Terminated
                | Self::Crashed
                | Self::DiskFull
                | Self::OutOfMemory
                | Self::Ended
                | Self::Removed
                | Self::NotInMap
        )
    }
}

/// Where a line about an event stood.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::input) enum Seen {
    /// In the log of the monitor itself, with its clock.
    #[default]
    Own,
    /// In the log of the cluster, with its clock.
    Copy,
    /// The same, but with the time at which it arrived there.
    Late,
}

/// The source of a timestamp, the most exact first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::input) enum Precision {
    Daemon,
    /// The time at which the journal or the cluster log received the line.
    Relayed,
    /// The same, in whole seconds.
    Seconds,
}

#[derive(Clone, Copy, Debug)]
pub(in crate::input) struct Event {
    pub(in crate::input) at: Instant,
    pub(in crate::input) segment: u32,
    pub(in crate::input) precision: Precision,
    /// The writer according to this line alone; `who` may come from the lines around it.
    pub(in crate::input) named: MonitorRef,
    pub(in crate::input) what: EventKind,
    pub(in crate::input) who: MonitorRef,
    /// Whom else it names: who proposed, who leads.
    pub(in crate::input) peer: MonitorRef,
    pub(in crate::input) seen: Seen,
    /// Was Paxos in the middle of a write?
    pub(in crate::input) is_writing: bool,
    /// The epoch, or whatever number the form has; 0: none.
    pub(in crate::input) number: u32,
    /// The place of the quorum, or of whatever list the form has, among all lists; 0: none.
    pub(in crate::input) list: u32,
    /// The place of its line among those that were kept.
    pub(in crate::input) line: u32,
}

impl Event {
    pub(in crate::input) const fn time(&self) -> LineTime {
        LineTime { at: self.at, segment: self.segment }
    }
}
