//! Computes how many monitors a quorum can lose. A new quorum needs a majority, and a leader that can reach that
//! majority.

use super::cluster::Cluster;
use super::quorum::QuorumClaim;
use super::rules::Match;
use super::wording::{join_names, name, names};
use crate::diagnosis::Cause;
use crate::input::observation::Fact;
use crate::text::{Phrase, Said, Strings};

/// How many monitor failures the current quorum can survive.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Tolerance {
    /// The quorum survives the loss of any monitors, up to this number. This assumes that the peons can reach each
    /// other, which status output does not show.
    Any(usize),
    /// The quorum is a bare majority, but a monitor outside it may be able to replace a member.
    NoSpareInQuorum,
    /// The quorum has this many members more than a majority needs, but the input does not show which of them may lead.
    SpareMembers(usize),
    /// The leader does not have the lowest rank in the quorum, and the input does not show why.
    UnknownRules,
    /// Only this member may lead.
    OneLeader(String),
    /// Only this member may lead, but a monitor outside the quorum may be able to take over.
    OneLeaderInQuorum(String),
    /// Because `link` is broken, losing any one of the `critical` monitors leaves no leader that can reach a majority.
    Critical { critical: Vec<String>, link: [String; 2] },
    /// The tolerance is uncertain because a link is broken: an election may not choose a leader that can reach a
    /// majority.
    Doubtful,
}

impl Tolerance {
    /// Computes a quorum's tolerance. Returns `None` if the monmap's size is unknown, or if a member appears to have
    /// failed already.
    pub(super) fn compute(cluster: &Cluster<'_>, quorum: &QuorumClaim<'_>, matches: &[Match<'_>]) -> Option<Self> {
        let size = quorum.size?;
        let failures = matches.iter().filter(|(rule, _)| matches!(rule.cause, Cause::Disagreement | Cause::Hung));
        if failures.flat_map(|(_, detection)| &detection.monitors).any(|name| quorum.contains(name)) {
            return None;
        }
        // Unless all absent monitors are known to be stopped, assume that one may still join. For example, a monitor
        // that is cut off only from the leader rejoins when that leader stops.
        let absent = cluster.monitors.iter().filter(|it| !quorum.contains(it.name));
        let stopped_count = absent.filter(|it| it.is_stopped() && cluster.is_member(it.name) == Some(true)).count();
        let may_grow = quorum.members.len() + stopped_count < size;
        let majority = size / 2 + 1;
        let spare = quorum.members.len().saturating_sub(majority);
        let eligible = cluster.eligible_leaders(quorum);
        let is_split = |(rule, detection): &&Match<'_>| {
            rule.cause == Cause::BrokenLink || detection.evidence.iter().any(|evidence| evidence.is_netsplit())
        };
        let splits = || matches.iter().filter(is_split).map(|(_, detection)| &detection.monitors[..]);
        let failed_pings =
            cluster.observations.iter().filter(|it| matches!(it.fact, Fact::Ping { is_alive: false, .. }));
        let failed_pings =
            failed_pings.filter_map(|ping| Some([ping.reporter.as_deref()?, ping.monitors.first()?.as_str()]));
        let broken_links = splits().filter_map(|ends| <[&str; 2]>::try_from(ends).ok()).chain(failed_pings);
        let broken_links: Vec<[&str; 2]> =
            broken_links.filter(|ends| ends.iter().all(|end| quorum.contains(end))).collect();

        Some(match eligible[..] {
            _ if spare == 0 && may_grow => Self::NoSpareInQuorum,
            _ if spare == 0 => Self::Any(0),
            [leader] if may_grow => Self::OneLeaderInQuorum(leader.to_owned()),
            [leader] => Self::OneLeader(leader.to_owned()),
            _ if splits().next().is_some() || !broken_links.is_empty() => {
                Self::find_critical_members(quorum.members, &eligible, &broken_links, majority)
                    .filter(|_| !may_grow)
                    .unwrap_or(Self::Doubtful)
            }
            _ if cluster.barred_leaders().is_some() => Self::Any(spare.min(eligible.len().saturating_sub(1))),
            _ if quorum.leader.is_some_and(|leader| leader != quorum.members[0]) => Self::UnknownRules,
            _ => Self::SpareMembers(spare),
        })
    }

    /// Finds the members whose loss would leave no eligible leader that can reach a majority.
    fn find_critical_members(
        members: &[String],
        eligible: &[&str],
        broken_links: &[[&str; 2]],
        majority: usize,
    ) -> Option<Self> {
        let is_cut = |a: &str, b: &str| broken_links.contains(&[a, b]) || broken_links.contains(&[b, a]);
        let is_critical = |lost_member: &&String| {
            let reachable_count =
                |leader: &str| members.iter().filter(|peer| peer != lost_member && !is_cut(leader, peer)).count();
            eligible.iter().all(|leader| leader == lost_member || reachable_count(leader) < majority)
        };
        let critical: Vec<String> = members.iter().filter(is_critical).cloned().collect();
        let first_critical = critical.first()?.as_str();
        let link = broken_links.iter().find(|ends| !ends.contains(&first_critical))?;
        Some(Self::Critical { link: link.map(str::to_owned), critical })
    }

    /// Whether any one monitor can be stopped safely, as far as the input shows.
    pub(super) const fn allows_restart(&self) -> bool {
        matches!(self, Self::Any(1..) | Self::SpareMembers(_))
    }

    /// Whether simulating this cluster could give a wrong tolerance. The simulation omits broken links, and may have to
    /// guess the election strategy.
    pub(crate) const fn would_simulation_mislead(&self) -> bool {
        matches!(self, Self::Critical { .. } | Self::Doubtful | Self::UnknownRules)
    }

    pub(super) fn describe(&self) -> Said {
        match self {
            Self::Any(0) => Phrase::DiagnosisNoSpare.into(),
            Self::NoSpareInQuorum => Strings::ToleranceNoSpareInQuorum.into(),
            Self::Any(1) => Phrase::DiagnosisSpareOne.into(),
            Self::Any(spare) => Phrase::DiagnosisSpare.with("spare", *spare as u64),
            Self::UnknownRules => Strings::ToleranceUnknownRules.into(),
            Self::SpareMembers(1) => Strings::ToleranceCountedOne.into(),
            Self::SpareMembers(spare) => Strings::ToleranceCounted.with("spare", *spare as u64),
            Self::OneLeader(leader) => Strings::ToleranceOneLeader.with("mon", name(leader)),
            Self::OneLeaderInQuorum(leader) => Strings::ToleranceOneLeaderInQuorum.with("mon", name(leader)),
            Self::Critical { critical, link } => {
                Strings::ToleranceLink.with("mons", join_names(critical, Phrase::ListOr)).with("ends", names(link))
            }
            Self::Doubtful => Strings::ToleranceDoubtful.into(),
        }
    }
}
