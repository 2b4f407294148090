//! The facts in status output, each with the monitors that it concerns and the line that reports it.

use super::cluster::ClusterView;
use super::excerpt::Excerpt;
use crate::mon::State;

/// A fact found in the output of a command.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Observation {
    pub(crate) fact: Fact,
    /// The monitors that the fact is about. Empty if it concerns the cluster, or if the output does not name them.
    pub(crate) monitors: Vec<String>,
    /// The name of the monitor that reported the fact, if known.
    pub(crate) reporter: Option<String>,
    pub(crate) source: Source,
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
pub(crate) struct Source {
    pub(crate) file: usize,
    /// The 1-based line number, or 0 for the whole file.
    pub(crate) line: u64,
    pub(crate) text: Excerpt,
    /// A fixed description that replaces `text` where names and addresses must not be published.
    pub(crate) summary: &'static str,
}

impl Source {
    /// Whether this line follows `other` in the same file.
    pub(crate) const fn is_below(&self, other: &Self) -> bool {
        self.file == other.file && self.line > other.line
    }
}

/// The content of an observation.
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
    /// The monitor appears in a list of hosts, services or endpoints.
    Listed,
    /// A process list or service manager says whether the monitor is running.
    Process { is_running: bool },
    /// A process list shows the monitor neither as healthy nor as stopped. `is_pod` is true for Kubernetes' lists.
    NotReady { is_pod: bool },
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
    /// The monitor runs this major release.
    Release(u8),
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Monmap {
    pub(crate) epoch: Option<u64>,
    pub(crate) fsid: Option<String>,
    pub(crate) members: Vec<Member>,
    /// Whether the leader is known to be the quorum's lowest rank, as with the `classic` election strategy.
    pub(crate) is_classic: bool,
    pub(crate) min_release: Option<u8>,
    /// The monitors that cannot lead: disallowed leaders, the tiebreaker, and those that stretch mode has marked down.
    /// `None` if the output does not show them.
    pub(crate) ineligible_leaders: Option<Vec<String>>,
}

impl Monmap {
    pub(crate) fn member(&self, name: &str) -> Option<&Member> {
        self.members.iter().find(|member| member.name == name)
    }

    /// Whether every member's rank is known.
    pub(crate) fn is_in_rank_order(&self) -> bool {
        self.members.iter().all(|member| member.has_known_rank)
    }

    pub(crate) fn has_same_members(&self, other: &Self) -> bool {
        self.members.len() == other.members.len()
            && self.members.iter().all(|member| other.member(&member.name).is_some())
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Member {
    pub(crate) name: String,
    /// The address, as `IP:PORT`.
    pub(crate) address: Option<String>,
    /// Whether the member's position in the monmap is known to be its rank.
    pub(crate) has_known_rank: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Quorum {
    pub(crate) leader: Option<String>,
    /// The number of monitors in the monmap.
    pub(crate) size: Option<usize>,
    pub(crate) epoch: Option<u64>,
    pub(crate) age_secs: Option<u64>,
    pub(crate) monmap: Option<Monmap>,
    /// Whether the source is a health check, which can lag behind the last election.
    pub(crate) is_from_health: bool,
    /// Whether the health check is an entry of the cluster log, even one whose time is unknown.
    pub(crate) is_log_entry: bool,
    /// Whether the source is the first line of the text that `ceph health` prints.
    pub(crate) starts_health_output: bool,
    /// Whether the source is one monitor's admin socket, which answers even when clients time out.
    pub(crate) is_from_socket: bool,
}

/// A monitor's response to `mon_status`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Answer {
    pub(crate) state: State,
    pub(crate) epoch: Option<u64>,
    /// The monitors that this monitor has reached while probing, including itself.
    pub(crate) reached_mons: Vec<String>,
    pub(crate) monmap: Monmap,
}

/// Returns a placeholder name, such as `rank 2`, for a monitor that is known only by rank. The space prevents a
/// collision with a real name.
pub(crate) fn rank_placeholder(rank: impl std::fmt::Display) -> String {
    format!("rank {rank}")
}

/// Parses the rank from a name made by [`rank_placeholder`].
pub(crate) fn parse_rank_placeholder(name: &str) -> Option<usize> {
    name.strip_prefix("rank ")?.parse().ok()
}

/// Whether this is a name such as `noname-a`, which Ceph gives to an address in `mon_host`.
pub(crate) fn is_ceph_placeholder(name: &str) -> bool {
    name.strip_prefix("noname-").is_some_and(|suffix| suffix.trim_end_matches("-legacy").len() <= 2)
}
