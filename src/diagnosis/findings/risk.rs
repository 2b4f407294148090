//! Finds the single failures that the quorum in the input would not survive. A new quorum needs a majority, and a
//! leader that can reach that majority.

use monscope_core::text::LocalizedText;

use super::Cause;
use super::cluster::Cluster;
use super::rules::RuleMatch;
use super::wording::{join_names, name, names};
use crate::evidence::observation::{Fact, QuorumClaim};
use crate::phrase;

/// A reason why the loss of one monitor would end the quorum, or may.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum QuorumRisk {
    /// The quorum is a bare majority, and all other monitors are known to be stopped.
    NoSpare,
    /// The quorum is a bare majority, but a monitor outside it may be able to replace a member.
    NoSpareInQuorum,
    /// The leader does not have the lowest rank in the quorum, and the input does not show why.
    UnknownElectionRules,
    /// Only this member may lead.
    OneLeader(String),
    /// Only this member may lead, but a monitor outside the quorum may be able to take over.
    OneLeaderInQuorum(String),
    /// Because `link` is broken, losing any one of the `critical` monitors leaves no leader that can reach a majority.
    Critical { critical: Vec<String>, link: [String; 2] },
    /// A link is broken, so an election may not choose a leader that can reach a majority.
    UncertainWithBrokenLink,
}

impl QuorumRisk {
    /// Returns the risk that the input shows, if any. Returns `None` also if the quorum's members or the monmap's size
    /// are in doubt, or if a member appears to have failed already.
    pub(crate) fn find(cluster: &Cluster<'_>, quorum: &QuorumClaim<'_>, matches: &[RuleMatch<'_>]) -> Option<Self> {
        let size = quorum.size?;
        if cluster.verdict.rival_quorum.is_some() || has_failed_member(quorum, matches) {
            return None;
        }

        let majority = size / 2 + 1;
        let quorum_may_grow = may_grow(cluster, quorum, size);
        if quorum.members.len() <= majority {
            return Some(if quorum_may_grow { Self::NoSpareInQuorum } else { Self::NoSpare });
        }

        let eligible_leaders = cluster.eligible_leaders(quorum);
        if let [leader] = eligible_leaders[..] {
            let leader = leader.to_owned();
            return Some(if quorum_may_grow { Self::OneLeaderInQuorum(leader) } else { Self::OneLeader(leader) });
        }

        let broken_links = broken_links_within(quorum, cluster, matches);
        if matches.iter().any(is_netsplit) || !broken_links.is_empty() {
            if quorum_may_grow {
                return Some(Self::UncertainWithBrokenLink);
            }
            let network = QuorumNetwork { members: quorum.members, eligible_leaders, broken_links, majority };
            return Some(network.risk());
        }

        // The members are in rank order. If the first is not the leader, some of them may not be allowed to lead.
        let is_leader_unexpected = quorum.leader.is_some_and(|leader| leader != quorum.members[0]);
        if is_leader_unexpected && cluster.disallowed_leaders().is_none() {
            return Some(Self::UnknownElectionRules);
        }
        None
    }

    /// Whether simulating this cluster could hide the risk. The simulation omits broken links, and may have to
    /// guess the election strategy.
    pub(crate) const fn would_simulation_mislead(&self) -> bool {
        matches!(self, Self::Critical { .. } | Self::UncertainWithBrokenLink | Self::UnknownElectionRules)
    }

    pub(crate) fn describe(&self) -> LocalizedText {
        match self {
            Self::NoSpare => phrase::DiagnosisNoSpare.into(),
            Self::NoSpareInQuorum => phrase::ToleranceNoSpareInQuorum.into(),
            Self::UnknownElectionRules => phrase::ToleranceUnknownRules.into(),
            Self::OneLeader(leader) => phrase::ToleranceOneLeader.with("mon", name(leader)),
            Self::OneLeaderInQuorum(leader) => phrase::ToleranceOneLeaderInQuorum.with("mon", name(leader)),
            Self::Critical { critical, link } => {
                phrase::ToleranceLink.with("mons", join_names(critical, phrase::ListOr)).with("ends", names(link))
            }
            Self::UncertainWithBrokenLink => phrase::ToleranceDoubtful.into(),
        }
    }
}

/// The members of a quorum, and the broken links between them.
struct QuorumNetwork<'a> {
    members: &'a [String],
    eligible_leaders: Vec<&'a str>,
    broken_links: Vec<[&'a str; 2]>,
    majority: usize,
}

impl QuorumNetwork<'_> {
    fn risk(&self) -> QuorumRisk {
        let critical: Vec<String> =
            self.members.iter().filter(|member| !self.survives_loss_of(member)).cloned().collect();

        // Name a link that separates the survivors. A link to the lost member itself does not explain their failure.
        if let Some(lost_member) = critical.first()
            && let Some(link) = self.broken_links.iter().find(|ends| !ends.contains(&lost_member.as_str()))
        {
            return QuorumRisk::Critical { link: link.map(str::to_owned), critical };
        }
        QuorumRisk::UncertainWithBrokenLink
    }

    /// Whether another eligible leader can reach a majority, counting itself, without `lost_member`.
    fn survives_loss_of(&self, lost_member: &str) -> bool {
        for leader in self.eligible_leaders.iter().filter(|leader| **leader != lost_member) {
            let survivors = self.members.iter().filter(|member| *member != lost_member);
            if survivors.filter(|peer| !self.is_cut(leader, peer)).count() >= self.majority {
                return true;
            }
        }
        false
    }

    fn is_cut(&self, a: &str, b: &str) -> bool {
        self.broken_links.contains(&[a, b]) || self.broken_links.contains(&[b, a])
    }
}

fn has_failed_member(quorum: &QuorumClaim<'_>, matches: &[RuleMatch<'_>]) -> bool {
    const FAILURES: [Cause; 5] =
        [Cause::Disagreement, Cause::Hung, Cause::LogEndsOutOfQuorum, Cause::NotReady, Cause::Restarted];
    matches
        .iter()
        .filter(|(rule, _)| FAILURES.contains(&rule.cause))
        .flat_map(|(_, detection)| &detection.monitors)
        .any(|name| quorum.contains(name))
}

/// Unless all absent monitors are known to be stopped, assumes that one may still join. For example, a monitor that is
/// cut off only from the leader rejoins when that leader stops.
fn may_grow(cluster: &Cluster<'_>, quorum: &QuorumClaim<'_>, monmap_size: usize) -> bool {
    let stopped_count = cluster
        .monitors
        .iter()
        .filter(|monitor| !quorum.contains(monitor.name))
        .filter(|monitor| monitor.is_stopped() && cluster.is_member(monitor.name) == Some(true))
        .count();
    quorum.members.len() + stopped_count < monmap_size
}

fn is_netsplit((rule, detection): &RuleMatch<'_>) -> bool {
    rule.cause == Cause::BrokenLink || detection.evidence.iter().any(|evidence| evidence.is_netsplit())
}

/// Returns the links between members of `quorum` that a finding or a failed ping shows to be broken.
fn broken_links_within<'a>(
    quorum: &QuorumClaim<'_>,
    cluster: &Cluster<'a>,
    matches: &[RuleMatch<'a>],
) -> Vec<[&'a str; 2]> {
    let mut links = Vec::new();
    for (_, detection) in matches.iter().filter(|rule_match| is_netsplit(rule_match)) {
        if let [a, b] = detection.monitors[..] {
            links.push([a, b]);
        }
    }
    for line in cluster.observations {
        if matches!(line.fact, Fact::Ping { is_alive: false, .. })
            && let Some(reporter) = &line.reporter
            && let Some(peer) = line.monitors.first()
        {
            links.push([reporter, peer]);
        }
    }

    links.retain(|ends| ends.iter().all(|end| quorum.contains(end)));
    links
}
