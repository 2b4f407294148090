//! Observations: the facts in the input, each with its reporter, time, file and line.

use std::collections::{BTreeMap, BTreeSet};

use monscope_core::input::instant::{HOUR, Instant};
use monscope_core::mon::State;
use monscope_core::status_import::cluster::{self, ClusterView};
use monscope_core::status_import::observation::{self as status, Answer, Monmap, Quorum, Source, Uptime};

use super::detail::{CrashKind, Detail, SlowOps};
use super::logs::Kind;
use super::logs::parse::quotations::whole_quotation;
use super::timeline::ClusterChange;
use crate::shell::Install;

/// The most by which a local time can be behind UTC.
const MAX_WESTERN_OFFSET_US: i64 = 12 * HOUR;

pub(crate) type QuorumClaim<'a> = cluster::QuorumClaim<'a, Observation>;
pub(crate) type StatusClaims<'a> = cluster::StatusClaims<'a, Observation>;

/// The facts extracted from all input files, on which a diagnosis is based.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Evidence {
    pub(crate) observations: Vec<Observation>,
    /// File names, indexed by [`Source::file`].
    pub(crate) files: Vec<String>,
    /// The named monitors whose rank is unknown. Each may also appear as a rank placeholder.
    pub(crate) unranked_monitors: Vec<String>,
    /// The distinct fsids in the names of cephadm's monitor units.
    pub(crate) unit_fsids: Vec<String>,
    /// Whether any input file is a systemd journal.
    pub(crate) has_journal: bool,
    /// Whether the logs have entries, but none in the period that was asked for.
    pub(crate) is_outside_window: bool,
    pub(crate) is_anonymized: bool,
    /// Whether the observations were rebuilt from a scenario, which has no health checks or logs.
    pub(crate) is_from_scenario: bool,
    /// The indexes of the files that may be evidence, but were not read to their end or not recognized.
    pub(crate) unread_files: BTreeSet<usize>,
    pub(crate) damaged_status: Option<DamagedStatus>,
    /// How Ceph appears to be installed.
    pub install: Install,
}

/// The location of a status that could not be parsed, and that is newer than one that could.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct DamagedStatus {
    pub(crate) file: usize,
    pub(crate) line: u64,
}

impl Evidence {
    /// Whether the input says nothing about monitors.
    pub fn is_empty(&self) -> bool {
        self.observations.is_empty()
    }

    /// Whether status output shows a quorum or the state of a monitor.
    pub(crate) fn has_status(&self) -> bool {
        self.observations.iter().any(Observation::is_status)
    }

    /// Whether the input has a log message from Ceph or a host, with or without a timestamp.
    pub fn has_log_messages(&self) -> bool {
        self.observations.iter().any(|observation| matches!(observation.fact, Fact::Message(..) | Fact::State(_)))
    }

    /// Returns the fsid in the names of the monitors' units, unless a host has units of several clusters.
    pub(crate) fn unit_fsid(&self) -> Option<&str> {
        if let [fsid] = &self.unit_fsids[..] { Some(fsid) } else { None }
    }

    /// Returns the text to quote for `source`.
    pub(crate) fn quoted_text<'a>(&self, source: &'a Source) -> &'a str {
        let text = source.text.quotation();
        if self.is_anonymized || text.is_empty() { whole_quotation(source.summary) } else { text }
    }

    /// Replaces the text of each excerpt with a number.
    pub(super) fn remove_excerpts(&mut self) {
        let mut numbers = BTreeMap::new();
        for observation in &mut self.observations {
            observation.source.text.anonymize(&mut numbers);
        }
    }
}

/// A fact found in the input, with the monitors that it concerns and where and when it was reported.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Observation {
    pub(crate) fact: Fact,
    /// The monitors that the fact is about. Empty if it concerns the cluster, or if the input does not name them.
    pub(crate) monitors: Vec<String>,
    /// The name of the monitor that reported the fact, if known.
    pub(crate) reporter: Option<String>,
    /// The location and text of the fact's last occurrence.
    pub(crate) source: Source,
    /// The times of the first and last occurrence. `None` for status output and for log lines without a timestamp.
    pub(crate) period: Option<Period>,
    /// Whether `period` is a local time that was read as UTC.
    pub(crate) is_zone_unknown: bool,
    /// For status output that a cluster log follows, as in `ceph -w`: the time of the log's first entry.
    pub(crate) watch_start: Option<Instant>,
    /// The number of times that the fact occurs.
    pub(crate) count: u32,
    pub(crate) detail: Option<Box<Detail>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Period {
    pub(crate) first: Instant,
    pub(crate) last: Instant,
}

impl Period {
    pub(crate) const fn at(instant: Instant) -> Self {
        Self { first: instant, last: instant }
    }

    pub(crate) fn union(self, other: Self) -> Self {
        Self { first: self.first.min(other.first), last: self.last.max(other.last) }
    }

    pub(crate) const fn duration_us(self) -> i64 {
        self.last.since(self.first)
    }
}

/// The content of an observation: a [`status::Fact`], or one that only the diagnosis reads.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Fact {
    /// A complete monmap. A truncated one is never recorded.
    Monmap(Monmap),
    /// A quorum exists. The observation's `monitors` lists its members by rank, or is empty if they are unknown.
    Quorum(Quorum),
    /// The observation's `monitors` formed a quorum, according to a log line without a timestamp.
    UndatedVictory,
    /// The monitor's own answer to `mon_status`.
    Answer(Answer),
    /// The monitor's state, as a log line shows it.
    State(State),
    /// The input includes the monitor's own log, which covers the observation's `period`.
    Log,
    /// The monitor appears in a list of hosts, services or endpoints.
    Listed,
    /// A process list or service manager says whether the monitor is running.
    Process { is_running: bool },
    /// A process list shows the monitor neither as healthy nor as stopped. `is_pod` is true for Kubernetes' lists.
    NotReady { is_pod: bool },
    /// A process list shows how long the monitor has been running.
    Uptime(Uptime),
    /// A status command produced no output. The command queried the observation's monitor, or the cluster if `monitors`
    /// is empty.
    NoAnswer,
    /// Whether the monitor answers the reporter's pings. `is_firsthand` is true if the reporter itself printed the
    /// result, and false if a peer relayed it.
    Ping { is_alive: bool, is_firsthand: bool },
    /// The cluster is in stretch mode, which requires the `connectivity` strategy.
    StretchMode,
    /// The monitor has this rank, according to output that has no complete monmap.
    Rank(u8),
    /// The monitor runs this major release.
    Release(u8),
    /// A recognized message from Ceph or the host, and the amount, address or health code in it, if any.
    Message(Message, Option<String>),
    /// An election in the logs. The observation's `monitors` lists the resulting quorum, if known.
    Election(Election),
    /// An incident in the timeline of the logs.
    Incident(Kind),
    /// A change of the quorum or the monmap that the timeline shows.
    Change(ClusterChange),
    /// The input already includes the output of a troubleshooting command, so the report need not recommend it.
    StepResult(StepResult),
}

/// The kind of troubleshooting output that the input contains.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum StepResult {
    Journal,
    DiskSpace,
    CleanPlacementGroups,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Election {
    pub(crate) leader: Option<String>,
    pub(crate) epoch: Option<u64>,
    /// Whether a start, a command or a monmap change caused the election.
    pub(crate) is_requested: bool,
}

/// The kind of a recognized log or error message. `logs/parse/table.rs` lists the keywords of each kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Message {
    // Process lifecycle.
    Started,
    ServiceStarted,
    Terminated,
    Crashed,
    /// A line of a crash report that only adds a detail, such as a stack frame.
    CrashDetail,
    /// A failed system call that has no more specific meaning.
    SystemError,
    /// The container runtime could not start the monitor.
    ContainerFailed,
    OutOfMemory,
    RestartLoop,
    Exited,
    SocketRefused,
    SocketMissing,
    // Store and configuration errors.
    DiskFull,
    StoreMissing,
    StoreCorrupt,
    StoreLocked,
    StoreForbidden,
    StoreUnreadable,
    /// An error of a database whose daemon is unknown, and so may be an OSD.
    UnattributedStoreError,
    ScrubMismatch,
    /// This build of Ceph does not support the store's database backend.
    StoreBackend,
    /// The store and its monmap belong to different clusters.
    StoreFsid,
    NoKeyring,
    BadOption,
    // Address errors.
    AddressMissing,
    AddressInUse,
    AddressMismatch,
    BindFailed,
    NoAddress,
    BadMonHost,
    Loopback,
    // Messages about joining or leaving the quorum.
    Fsid,
    ForeignFsid,
    AuthFailed,
    Removed,
    Joining,
    /// The reporter answered the monitor's probe with a quorum. The value is the monitor's rank, or -1.
    QuorumReached,
    /// The monitor has repeatedly finished a sync and started another, to fetch the versions committed meanwhile.
    SyncRepeated,
    /// Like `SyncRepeated`, but the peer had already trimmed those versions, so the last sync copies the whole store.
    FullSyncRepeated,
    NoLocation,
    TooOld,
    UpgradeTooFar,
    QuorumExit,
    QuorumEnter,
    LeaseTimeout,
    /// The monitor ignored a peer whose release is too old. The value is the peer's address.
    PeerTooOld,
    /// The monitor ignored a peer that is not in its monmap. The value is the peer's address.
    PeerUnknown,
    /// The monitor has found that it or a peer is out of date, and is recovering automatically.
    CatchingUp,
    // Delays and clocks.
    SlowOps,
    Stalled,
    LeaseExpired,
    FutureStamp,
    // Health checks.
    ClockSkew,
    DiskLow,
    DiskCritical,
    StoreLarge,
    Netsplit,
    OtherCheck,
    /// A health check that is not about monitors.
    ClusterCheck,
    RecentCrash,
    OutOfQuorum,
    BackInQuorum,
    /// A health check has cleared. The value is its code; without a value, all checks have cleared.
    Cleared,
    // Errors of the `ceph` command.
    ClientTimeout,
    ClientDenied,
    ClientNoKeyring,
    ClientNoConfig,
    /// Any other error of a client.
    ClientError,
    /// An error that matches no row of the message table. Without a monitor, it is a warning.
    Unrecognized,
}

impl Observation {
    pub(crate) fn new(fact: Fact, monitors: Vec<String>, source: Source) -> Self {
        Self {
            fact,
            monitors,
            reporter: None,
            source,
            period: None,
            is_zone_unknown: false,
            watch_start: None,
            count: 1,
            detail: None,
        }
    }

    /// Returns the time of the last occurrence, if known.
    pub(crate) fn at(&self) -> Option<Instant> {
        self.period.map(|period| period.last)
    }

    pub(crate) fn is_about(&self, monitor: &str) -> bool {
        self.monitors.iter().any(|name| name == monitor)
    }

    pub(crate) fn is_message(&self, message: Message) -> bool {
        matches!(self.fact, Fact::Message(kind, _) if kind == message)
    }

    pub(crate) fn clears_check(&self, code: &str) -> bool {
        self.is_message(Message::Cleared) && self.value().is_none_or(|value| value == code)
    }

    /// Whether this is the line of status output that gives the overall health, such as `HEALTH_WARN`.
    pub(crate) fn is_overall_health(&self) -> bool {
        matches!(self.fact, Fact::Quorum(_)) && self.source.summary == "HEALTH_"
    }

    /// Whether this is a warning that was not understood. Alone, it is not enough for a report.
    pub(crate) fn is_unknown_warning(&self) -> bool {
        self.is_message(Message::Unrecognized) && self.monitors.is_empty()
    }

    pub(crate) fn has_detail(&self, detail: &Detail) -> bool {
        self.detail.as_deref() == Some(detail)
    }

    pub(crate) fn has_health(&self, status: &'static str) -> bool {
        self.has_detail(&Detail::Health(status))
    }

    pub(crate) fn crash_kind(&self) -> Option<CrashKind> {
        match self.detail.as_deref() {
            Some(Detail::Crash(_, kind)) => *kind,
            _ => None,
        }
    }

    pub(crate) fn slow_ops(&self) -> Option<&SlowOps> {
        match self.detail.as_deref() {
            Some(Detail::SlowOps(ops)) => Some(ops),
            _ => None,
        }
    }

    pub(crate) fn is_netsplit(&self) -> bool {
        self.is_message(Message::Netsplit) || self.value() == Some("MON_NETSPLIT")
    }

    /// Returns the amount, address or health code of a `Fact::Message`.
    pub(crate) fn value(&self) -> Option<&str> {
        match &self.fact {
            Fact::Message(_, value) => value.as_deref(),
            _ => None,
        }
    }

    /// Returns the quorum that status output reports, or that a logged election has formed.
    pub(crate) fn quorum_claim(&self) -> Option<QuorumClaim<'_>> {
        if let Fact::Election(Election { leader: Some(leader), epoch, .. }) = &self.fact {
            return Some(QuorumClaim { leader: Some(leader), epoch: *epoch, ..QuorumClaim::without_details(self) });
        }
        QuorumClaim::from_observation(self)
    }

    /// Replaces every monitor name, wherever it is stored.
    pub(crate) fn rename(&mut self, rename: &mut impl FnMut(&mut String)) {
        for name in self.monitors.iter_mut().chain(&mut self.reporter) {
            rename(name);
        }

        match &mut self.fact {
            Fact::Quorum(Quorum { leader: Some(leader), .. })
            | Fact::Election(Election { leader: Some(leader), .. }) => {
                rename(leader);
            }
            Fact::Answer(answer) => {
                for name in &mut answer.reached_mons {
                    rename(name);
                }
            }
            _ => {}
        }

        if let Some(monmap) = self.monmap_mut() {
            for member in &mut monmap.members {
                rename(&mut member.name);
            }
            for name in monmap.ineligible_leaders.iter_mut().flatten() {
                rename(name);
            }
        }
    }
}

impl From<status::Observation> for Observation {
    fn from(status::Observation { fact, monitors, reporter, source }: status::Observation) -> Self {
        let detail = (fact == status::Fact::ContainerNotStarted).then(|| Box::new(Detail::ContainerNotStarted));
        let fact = match fact {
            status::Fact::Monmap(monmap) => Fact::Monmap(monmap),
            status::Fact::Quorum(quorum) => Fact::Quorum(quorum),
            status::Fact::UndatedVictory => Fact::UndatedVictory,
            status::Fact::Answer(answer) => Fact::Answer(answer),
            status::Fact::Listed => Fact::Listed,
            status::Fact::Process { is_running } => Fact::Process { is_running },
            status::Fact::ContainerNotStarted => Fact::Process { is_running: false },
            status::Fact::NotReady { is_pod } => Fact::NotReady { is_pod },
            status::Fact::Uptime(uptime) => Fact::Uptime(uptime),
            status::Fact::OutOfMemory => Fact::Message(Message::OutOfMemory, None),
            status::Fact::RestartLoop => Fact::Message(Message::RestartLoop, None),
            status::Fact::TooFewRunning => Fact::Message(Message::Unrecognized, None),
            status::Fact::ClockSkew(seconds) => Fact::Message(Message::ClockSkew, seconds),
            status::Fact::Ping { is_alive, is_firsthand } => Fact::Ping { is_alive, is_firsthand },
            status::Fact::StretchMode => Fact::StretchMode,
            status::Fact::Rank(rank) => Fact::Rank(rank),
            status::Fact::Release(release) => Fact::Release(release),
        };
        Self { reporter, detail, ..Self::new(fact, monitors, source) }
    }
}

impl ClusterView for Observation {
    fn monitors(&self) -> &[String] {
        &self.monitors
    }

    fn source(&self) -> &Source {
        &self.source
    }

    fn quorum(&self) -> Option<&Quorum> {
        if let Fact::Quorum(quorum) = &self.fact { Some(quorum) } else { None }
    }

    fn answer(&self) -> Option<&Answer> {
        if let Fact::Answer(answer) = &self.fact { Some(answer) } else { None }
    }

    fn rank(&self) -> Option<u8> {
        if let Fact::Rank(rank) = self.fact { Some(rank) } else { None }
    }

    fn monmap(&self) -> Option<&Monmap> {
        match &self.fact {
            Fact::Monmap(monmap) | Fact::Answer(Answer { monmap, .. }) => Some(monmap),
            Fact::Quorum(quorum) => quorum.monmap.as_ref(),
            _ => None,
        }
    }

    fn monmap_mut(&mut self) -> Option<&mut Monmap> {
        match &mut self.fact {
            Fact::Monmap(monmap) | Fact::Answer(Answer { monmap, .. }) => Some(monmap),
            Fact::Quorum(quorum) => quorum.monmap.as_mut(),
            _ => None,
        }
    }

    fn has_timestamp(&self) -> bool {
        self.period.is_some()
    }

    fn is_after(&self, other: &Self) -> bool {
        match (self.at(), other.at()) {
            (Some(time), Some(other_time)) if other.is_zone_unknown && !self.is_zone_unknown => {
                time.since(other_time) > MAX_WESTERN_OFFSET_US
            }
            (Some(time), Some(other_time)) if time != other_time => time > other_time,
            _ => self.source.is_below(&other.source),
        }
    }

    fn updates(&self, status: &Self) -> bool {
        let Some(watch_start) = status.watch_start else { return false };
        self.at().is_some_and(|at| at >= watch_start)
    }

    fn clears_mon_down(&self) -> bool {
        self.clears_check("MON_DOWN")
    }

    fn is_health_ok(&self) -> bool {
        self.has_health("HEALTH_OK")
    }
}
