//! The public data types of a log analysis.

use monscope_core::input::instant::Instant;
use monscope_core::mon::named;

/// A summary of one input file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct File {
    pub(crate) name: String,
    pub(crate) lines: u64,
    /// The number of lines with a timestamp.
    pub(crate) entries: u64,
    pub(crate) from: Option<Instant>,
    pub(crate) to: Option<Instant>,
    /// Whether a time zone had to be assumed.
    pub(crate) lacks_zone: bool,
    /// Whether a year had to be assumed.
    pub lacks_year: bool,
    /// The lowest `debug_mon` or `debug_paxos` level at which Ceph logs all of this file's events. Ceph's default is 1.
    pub(crate) level: i8,
    /// The oldest release that can have written these lines, such as `12.2.3`. Empty if any release can.
    pub(crate) oldest_release: &'static str,
    pub problem: Option<ReadProblem>,
}

/// Why a file could not be fully read as a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReadProblem {
    /// No line has a timestamp.
    NoTimestamps,
    /// The compressed file or archive is truncated.
    Truncated,
    /// The compressed file or archive is corrupt.
    Damaged,
}

/// How certain a reported fact is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Certainty {
    /// Stated directly in a log line.
    Observed,
    /// Inferred from other log lines.
    Inferred,
    #[default]
    Unknown,
}

/// An exact instant, or the interval that must contain it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimeBounds {
    pub from: Instant,
    pub to: Instant,
}

impl TimeBounds {
    pub(crate) const fn at(instant: Instant) -> Self {
        Self { from: instant, to: instant }
    }
}

named! {
    /// Why an election began.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
    pub enum Reason by name {
        /// A monitor's process started.
        Restart => "restart",
        /// The peons stopped receiving leases from the leader.
        Lease => "lease",
        /// A peon stopped acknowledging the leader's leases.
        PeonLost => "peon_lost",
        /// The leader was blocked on a write for so long that all leases timed out.
        SlowStore => "slow_store",
        /// A peon didn't accept a write in time.
        AcceptTimeout => "accept_timeout",
        /// The new leader didn't get the state of all peons in time.
        CollectTimeout => "collect_timeout",
        /// A monitor tried to rejoin the quorum after being cut off, paused, or left out by the last election.
        Outsider => "outsider",
        QuorumExit => "quorum_exit",
        QuorumEnter => "quorum_enter",
        /// The monmap changed: a monitor was added or removed, or an election setting was changed.
        Monmap => "monmap",
        #[default]
        Unknown => "unknown",
    }
}

/// An election reconstructed from the logs. Monitors are given as indexes into the run's monitor list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Election {
    /// When the election was first called, or when it was won if no call was logged.
    pub(crate) at: Instant,
    /// The monitors that called the election independently, in order. Excludes those that only reacted to a call.
    pub called_by: Vec<usize>,
    pub reason: Reason,
    /// How certain `reason` is.
    pub(crate) reason_certainty: Certainty,
    pub won_by: Option<usize>,
    /// The members of the resulting quorum, in order of rank.
    pub quorum: Option<Vec<usize>>,
    /// The epoch of the victory, or of the last round if there was no winner.
    pub epoch: Option<u32>,
    pub won_at: Option<Instant>,
    /// When a monitor last called this election, which is a lower bound for its end.
    pub(crate) last_called_at: Instant,
    /// The number of rounds. A round that gets too few votes is followed by another.
    pub rounds: u32,
    /// The log lines of the first call and the victory.
    pub lines: Vec<u32>,
}

impl Election {
    /// Whether this entry is a placeholder for the quorum before the first logged election.
    pub(crate) const fn is_initial_quorum(&self) -> bool {
        self.won_at.is_none() && self.rounds == 0
    }

    /// Whether the epoch is even, which indicates a victory.
    pub(crate) fn has_victory_epoch(&self) -> bool {
        self.epoch.is_some_and(|epoch| epoch.is_multiple_of(2))
    }

    /// Milliseconds from the first call to the victory.
    pub fn duration_ms(&self) -> Option<u64> {
        if self.called_by.is_empty() {
            return None;
        }
        let duration_us = self.won_at?.since(self.at);
        u64::try_from(duration_us / 1_000).ok()
    }
}

/// A period in which map updates were blocked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Outage {
    /// The start of the outage. If the exact time is unknown, this is the latest possible time.
    pub from: Instant,
    /// The end of the outage, or `None` if it outlasts the logs.
    pub to: Option<Instant>,
}

/// A period that a monitor spent in one state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StatePeriod {
    pub from: Instant,
    pub to: Instant,
    pub state: State,
    /// How certain `state` is.
    pub certainty: Certainty,
}

named! {
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
    pub enum State by name {
        Leader => "leader",
        Peon => "peon",
        Electing => "electing",
        /// Running, but out of quorum.
        Outside => "outside",
        Down => "down",
        #[default]
        Unknown => "unknown",
    }
}

named! {
    /// What a finding is about.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
    pub enum Kind by name {
        /// How many elections there were, and whether that is normal.
        Elections => "elections",
        /// The last election has no winner.
        NoMajority => "no_majority",
        /// A process restarts repeatedly.
        CrashLoop => "crash_loop",
        /// A monitor receives probes from another cluster.
        OtherCluster => "other_cluster",
        /// Two monitors are running, but cannot reach each other.
        BrokenLink => "broken_link",
        /// Monitors are running, but cannot reach the majority.
        CutOff => "cut_off",
        /// A monitor is running, but is out of quorum and trying to join one.
        Outside => "outside",
        /// A monitor flaps: it repeatedly leaves and rejoins the quorum.
        ComesAndGoes => "comes_and_goes",
        /// A monitor calls elections, but is left out of the resulting quorum.
        LeftOut => "left_out",
        /// A process ended without logging a reason.
        Stop => "stop",
        /// A process crashed.
        Crash => "crash",
        DiskFull => "disk_full",
        /// The kernel's OOM killer ended a process.
        OutOfMemory => "out_of_memory",
        /// A process was shut down on request.
        Shutdown => "shutdown",
        /// A process hung, and later resumed.
        Freeze => "freeze",
        /// A monitor left the quorum for an unknown reason.
        Lost => "lost",
        /// The leader was busy with a write for too long.
        SlowStore => "slow_store",
        /// Leases expired before they arrived, because the leader was slow or a clock was wrong.
        LateLease => "late_lease",
        ClockSkew => "clock_skew",
        /// A process started.
        Restart => "restart",
        /// A missing monitor rejoined the quorum.
        Back => "back",
        QuorumExit => "quorum_exit",
        QuorumEnter => "quorum_enter",
        /// The monmap's members or election settings changed.
        Monmap => "monmap",
        /// A burst of write commands.
        Writes => "writes",
    }
}

impl Kind {
    /// Whether the monitor's process ended.
    pub(crate) const fn is_exit(self) -> bool {
        matches!(self, Self::Stop | Self::Shutdown | Self::Crash | Self::DiskFull | Self::OutOfMemory)
    }

    /// Whether a monitor stopped responding to at least one peer.
    pub(crate) const fn is_loss(self) -> bool {
        self.is_exit() || matches!(self, Self::Lost | Self::Freeze | Self::CutOff | Self::BrokenLink)
    }
}
