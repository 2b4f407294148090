//! The facts in status output, each with the monitors that it concerns and the line that reports it.

use super::cluster::ClusterView;
use super::excerpt::Excerpt;
use crate::mon::State;

/// A fact found in the output of a command.
#[derive(Clone, Debug, PartialEq)]
pub struct Observation {
    pub fact: Fact,
    /// The monitors that the fact is about. Empty if it concerns the cluster, or if the output does not name them.
    pub monitors: Vec<String>,
    /// The name of the monitor that reported the fact, if known.
    pub reporter: Option<String>,
    pub source: Source,
}

impl Observation {
    pub(super) const fn new(fact: Fact, monitors: Vec<String>, source: Source) -> Self {
        Self { fact, monitors, reporter: None, source }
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
}

/// The input line from which an observation was extracted.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Source {
    pub file: usize,
    /// The 1-based line number, or 0 for the whole file.
    pub line: u64,
    pub text: Excerpt,
    /// A fixed description that replaces `text` where names and addresses must not be published.
    pub summary: &'static str,
}

impl Source {
    /// Whether this line follows `other` in the same file.
    pub const fn is_below(&self, other: &Self) -> bool {
        self.file == other.file && self.line > other.line
    }
}

/// The content of an observation.
#[derive(Clone, Debug, PartialEq)]
pub enum Fact {
    /// A complete monmap. A truncated one is never recorded.
    Monmap(Monmap),
    /// A quorum exists. The observation's `monitors` lists its members by rank, or is empty if they are unknown.
    Quorum(Quorum),
    /// The observation's `monitors` formed a quorum, according to a log line without a timestamp.
    UndatedVictory,
    /// The monitor's own answer to `mon_status`.
    Answer(Answer),
    /// The monitor appears in a list of hosts, services or endpoints.
    Listed,
    /// A process list or service manager says whether the monitor is running.
    Process { is_running: bool },
    /// A process list shows the monitor neither as healthy nor as stopped. `is_pod` is true for Kubernetes' lists.
    NotReady { is_pod: bool },
    /// A process list shows how long the monitor has been running.
    Uptime(Uptime),
    /// The monitor is not running, because its pod has not started its container.
    ContainerNotStarted,
    /// The OOM killer ended the monitor's previous container.
    OutOfMemory,
    /// The monitor's pod is in `CrashLoopBackOff`.
    RestartLoop,
    /// Fewer monitors are running than the service's placement names.
    TooFewRunning,
    /// The monitor's clock differs from the leader's, by this many seconds if the output says so.
    ClockSkew(Option<String>),
    /// Whether the monitor answers the reporter's pings. `is_firsthand` is true if the reporter itself printed the
    /// result, and false if a peer relayed it.
    Ping { is_alive: bool, is_firsthand: bool },
    /// The cluster is in stretch mode, which requires the `connectivity` strategy.
    StretchMode,
    /// The monitor has this rank, according to output that has no complete monmap.
    Rank(u8),
    /// The monitor runs this major release. Without a name, at least one monitor does.
    Release(u8),
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Monmap {
    pub epoch: Option<u64>,
    pub fsid: Option<String>,
    pub members: Vec<Member>,
    /// Whether the leader is known to be the quorum's lowest rank, as with the `classic` election strategy.
    pub is_classic: bool,
    pub min_release: Option<u8>,
    /// The monitors that cannot lead: disallowed leaders, the tiebreaker, and those that stretch mode has marked down.
    /// `None` if the output does not show them.
    pub ineligible_leaders: Option<Vec<String>>,
}

impl Monmap {
    pub fn member(&self, name: &str) -> Option<&Member> {
        self.members.iter().find(|member| member.name == name)
    }

    /// Whether every member's rank is known.
    pub fn is_in_rank_order(&self) -> bool {
        self.members.iter().all(|member| member.has_known_rank)
    }

    pub(crate) fn has_same_members(&self, other: &Self) -> bool {
        self.members.len() == other.members.len()
            && self.members.iter().all(|member| other.member(&member.name).is_some())
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Member {
    pub name: String,
    /// The address, as `IP:PORT`.
    pub address: Option<String>,
    /// Whether the member's position in the monmap is known to be its rank.
    pub has_known_rank: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Quorum {
    pub leader: Option<String>,
    /// The number of monitors in the monmap.
    pub size: Option<usize>,
    pub epoch: Option<u64>,
    pub age_secs: Option<u64>,
    pub monmap: Option<Monmap>,
    /// Whether the source is a health check, which can lag behind the last election.
    pub is_from_health: bool,
    /// Whether the health check is an entry of the cluster log, even one whose time is unknown.
    pub is_log_entry: bool,
    /// Whether the source is the first line of the text that `ceph health` prints.
    pub starts_health_output: bool,
    /// Whether the source is one monitor's admin socket, which answers even when clients time out.
    pub is_from_socket: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Uptime {
    /// An upper bound, because process lists round ages down.
    pub max_secs: u64,
    /// Whether Kubernetes restarted a container that had exited, as opposed to a planned start.
    pub follows_exit: bool,
}

/// A monitor's response to `mon_status`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    pub state: State,
    pub epoch: Option<u64>,
    /// The monitors that this monitor has reached while probing, including itself.
    pub reached_mons: Vec<String>,
    pub monmap: Monmap,
}

/// Returns a placeholder name, such as `rank 2`, for a monitor that is known only by rank. The space prevents a
/// collision with a real name.
pub fn rank_placeholder(rank: impl std::fmt::Display) -> String {
    format!("rank {rank}")
}

/// Parses the rank from a name made by [`rank_placeholder`].
pub fn parse_rank_placeholder(name: &str) -> Option<usize> {
    name.strip_prefix("rank ")?.parse().ok()
}

/// Whether this is a name such as `noname-a`, which Ceph gives to an address in `mon_host`.
pub fn is_ceph_placeholder(name: &str) -> bool {
    name.strip_prefix("noname-").is_some_and(|suffix| suffix.trim_end_matches("-legacy").len() <= 2)
}
