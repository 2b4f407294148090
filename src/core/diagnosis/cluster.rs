//! Combines the observations into one model of the cluster, for the rules to examine.

use std::collections::BTreeSet;

use super::conflict::{self, Conflict};
use super::failure;
use super::finding::Finding;
use super::monitor::{Monitor, is_check_cleared, latest};
use super::quorum::{self, QuorumState, Verdict, VerdictInputs};
use super::rules::Severity;
use crate::input::Evidence;
use crate::input::cluster::{QuorumClaim, choose_monmap, is_unrelated};
use crate::input::logs::{Instant, Kind};
use crate::input::observation::{Fact, Message, Monmap, Observation, parse_rank_placeholder};

/// The maximum number of monitors tracked. Corrupt input could otherwise name arbitrarily many.
const MAX_MONITORS: usize = 64;
/// A log is outdated if it ends more than this long before another log. The limit is generous because logs that were
/// collected together can end hours apart, for example if their time zones differ.
const MAX_LOG_AGE_US: i64 = 24 * 3_600 * 1_000_000;

/// Everything that the input shows about a cluster.
pub(super) struct Cluster<'a> {
    pub observations: &'a [Observation],
    pub monmap: Option<&'a Monmap>,
    /// All known monitors, with the members of the monmap first.
    pub monitors: Vec<Monitor<'a>>,
    /// The entries of `monitors` that may have been removed, or may repeat another entry by name or by rank.
    ambiguous_monitors: Vec<&'a str>,
    /// Monitors that answered for an unrelated cluster. They are not in `monitors`.
    pub unrelated_monitors: Vec<String>,
    pub verdict: Verdict<'a>,
    /// The latest timestamp in the input, excluding client timeouts.
    pub logs_end: Option<Instant>,
}

impl<'a> Cluster<'a> {
    pub fn new(evidence: &'a Evidence) -> Self {
        let observations = &evidence.observations[..];
        let monmap = choose_monmap(observations);
        let mut names: Vec<&str> = Vec::new();
        let member_names = monmap.iter().flat_map(|monmap| &monmap.members).map(|member| &member.name);
        let (foreign_observations, related_observations): (Vec<_>, Vec<_>) =
            observations.iter().partition(|observation| is_unrelated(observation, monmap));
        let related_names: BTreeSet<&String> =
            related_observations.iter().flat_map(|observation| &observation.monitors).collect();
        let foreign_names: BTreeSet<&String> =
            foreign_observations.iter().flat_map(|observation| &observation.monitors).collect();
        let unrelated_monitors =
            foreign_names.difference(&related_names).take(MAX_MONITORS).map(|name| (*name).clone()).collect();
        for name in member_names.chain(related_names) {
            if !names.contains(&name.as_str()) && names.len() < MAX_MONITORS {
                names.push(name);
            }
        }
        let mut monitors: Vec<Monitor<'a>> = names.into_iter().map(|name| Monitor::new(name, observations)).collect();
        let logs_end = observations
            .iter()
            .filter(|observation| !observation.is_message(Message::ClientTimeout))
            .filter_map(Observation::at)
            .max();
        for monitor in &mut monitors {
            monitor.failures = failure::find(monitor, observations, logs_end);
        }
        let monitor_conflicts = monitors.iter().filter_map(conflict::find_for_monitor);
        let conflicts: Vec<Conflict<'a>> =
            find_cluster_conflict(observations, monmap).into_iter().chain(monitor_conflicts).collect();
        conflict::discard_disputed_replies(&conflicts, &mut monitors);
        let names = monitors.iter().map(|monitor| monitor.name);
        let standalone_monitors =
            names.filter(|name| !quorum::own_cluster_evidence(name, observations).is_empty()).collect();
        let verdict = quorum::determine_verdict(
            &VerdictInputs { observations, monitors: &monitors, monmap, logs_end, standalone_monitors },
            conflicts,
        );
        conflict::discard_disputed_replies(&verdict.conflicts, &mut monitors);
        let quorum = verdict.last_quorum.as_ref().filter(|quorum| verdict.is_current && !quorum.members.is_empty());
        let ambiguous_monitors =
            quorum.map_or_else(Vec::new, |quorum| find_ambiguous(evidence, quorum, &monitors, monmap));
        for monitor in &mut monitors {
            monitor.in_quorum = match quorum {
                Some(_) if ambiguous_monitors.contains(&monitor.name) => None,
                Some(quorum) if !monitor.name.is_empty() => Some(quorum.contains(monitor.name)),
                _ => in_quorum_by_own_evidence(monitor, observations),
            };
        }
        Self { observations, monmap, monitors, ambiguous_monitors, unrelated_monitors, verdict, logs_end }
    }

    /// Returns the current quorum, if its members are known.
    pub fn quorum(&self) -> Option<&QuorumClaim<'a>> {
        self.verdict.last_quorum.as_ref().filter(|claim| self.verdict.is_current && !claim.members.is_empty())
    }

    /// Returns the monitors to list. An ambiguous entry or a former member is listed only if a fault concerns it.
    pub fn listed_monitors(&self, findings: &[Finding]) -> Vec<&Monitor<'a>> {
        let has_names = self.monitors.iter().any(|monitor| !is_rank(monitor.name) && !monitor.name.is_empty());
        let faults = || findings.iter().filter(|finding| finding.severity < Severity::Note);
        let is_listed = |monitor: &&Monitor<'a>| {
            let has_fault = || faults().any(|fault| fault.monitors.iter().any(|name| name == monitor.name));
            match monitor.name {
                "" => false,
                name if is_rank(name) => !has_names || monitor.in_quorum.is_some(),
                name => !self.ambiguous_monitors.contains(&name) && !self.is_former_member(monitor) || has_fault(),
            }
        };
        self.monitors.iter().filter(is_listed).collect()
    }

    /// Whether the current quorum's monmap lacks the monitor, and nothing suggests that it has been added since.
    fn is_former_member(&self, monitor: &Monitor<'_>) -> bool {
        let Some(quorum) = self.quorum().filter(|quorum| !quorum.contains(monitor.name)) else { return false };
        let mut lines = monitor.messages(&[Message::OutOfQuorum]);
        lines.retain(|check| !is_check_cleared(self.observations, check, "MON_DOWN"));
        lines.extend(monitor.state().filter(|_| quorum.is_from_log()).map(|(line, _)| line));
        self.is_member(monitor.name) == Some(false) && lines.iter().all(|line| quorum.observation.is_after(line))
    }

    pub fn has_quorum(&self) -> bool {
        self.verdict.state == QuorumState::Shown
    }

    pub fn monmap_size(&self) -> Option<usize> {
        self.verdict.monmap_size
    }

    /// Whether a monitor is in the monmap. `None` if the monmap or the monitor's name is unknown.
    pub fn is_member(&self, name: &str) -> Option<bool> {
        self.monmap
            .filter(|_| !name.is_empty() && parse_rank_placeholder(name).is_none())
            .map(|monmap| monmap.member(name).is_some())
    }

    /// Returns whether the monmap can be assumed current. Returns `false` if only out-of-quorum monitors reported the
    /// monmap, because they may have missed a change.
    pub fn is_monmap_current(&self) -> bool {
        let epoch = self.monmap.map(|monmap| monmap.epoch);
        let mut sources = self
            .observations
            .iter()
            .filter(|observation| observation.monmap().is_some_and(|monmap| Some(monmap.epoch) == epoch));
        sources.any(|observation| !matches!(&observation.fact, Fact::Answer(answer) if !answer.state.in_quorum()))
    }

    pub fn address(&self, name: &str) -> Option<&'a str> {
        let is_current = |monmap: &&Monmap| {
            self.monmap.is_some_and(|chosen_map| chosen_map.epoch.is_none() || chosen_map.epoch == monmap.epoch)
        };
        let mut monmaps =
            self.monmap.into_iter().chain(self.observations.iter().filter_map(Observation::monmap).filter(is_current));
        monmaps.find_map(|monmap| monmap.member(name)?.address.as_deref())
    }

    /// Returns the disallowed leaders and the output that lists them. Only output with the current monmap is
    /// considered.
    pub fn disallowed_leaders(&self) -> Option<(&'a Observation, &'a [String])> {
        let current_monmap = self.monmap?;
        let read_disallowed = |observation: &'a Observation| {
            let monmap = observation.monmap()?;
            let is_current = (current_monmap.epoch.is_none() || monmap.epoch == current_monmap.epoch)
                && monmap.members.iter().all(|member| current_monmap.member(&member.name).is_some());
            Some((monmap.epoch, (observation, monmap.barred_leaders.as_deref().filter(|_| is_current)?)))
        };
        self.observations
            .iter()
            .filter_map(read_disallowed)
            .max_by_key(|(epoch, _)| *epoch)
            .map(|(_, disallowed)| disallowed)
    }

    /// Returns the quorum members that are not known to be disallowed leaders, in rank order.
    pub fn eligible_leaders(&self, quorum: &QuorumClaim<'a>) -> Vec<&'a str> {
        let disallowed = self.disallowed_leaders().map_or(&[][..], |(_, disallowed)| disallowed);
        quorum.members.iter().filter(|member| !disallowed.contains(member)).map(String::as_str).collect()
    }

    /// Whether the input shows stretch mode, in which connection scores decide the leader.
    pub fn is_stretch_mode(&self) -> bool {
        self.observations
            .iter()
            .any(|observation| observation.fact == Fact::StretchMode || observation.is_message(Message::NoLocation))
    }

    pub fn fsid(&self) -> Option<&'a str> {
        let logged_fsid =
            || latest(self.observations.iter().filter(|observation| observation.is_message(Message::Fsid)))?.value();
        self.monmap.and_then(|monmap| monmap.fsid.as_deref()).or_else(logged_fsid)
    }

    /// The lines of status output that give the overall health, such as `HEALTH_WARN`.
    pub fn health_lines(&self) -> impl Iterator<Item = &'a Observation> {
        self.observations.iter().filter(|observation| observation.is_overall_health())
    }

    /// Whether there is health output that is assumed to be newer than the log line `line`. Output above the line is
    /// not, and a line of `ceph -w` gives way only to output further down in its file.
    pub fn has_health_since(&self, line: &Observation) -> bool {
        if self.health_lines().any(|health| line.updates(health)) {
            return self.health_lines().any(|health| health.is_after(line) && !line.updates(health));
        }
        self.health_lines().any(|health| !line.is_after(health))
    }

    pub fn has_outdated_log(&self, monitor: &Monitor<'_>) -> bool {
        let is_outdated =
            |log_end| self.monitors.iter().filter_map(Monitor::log_end).any(|end| end.since(log_end) > MAX_LOG_AGE_US);
        monitor.log_end().is_some_and(is_outdated)
    }

    /// Returns whether `observation` was logged within `within_us` of the end of the logs, or has no timestamp.
    pub fn is_recent(&self, observation: &Observation, within_us: i64) -> bool {
        observation.at().zip(self.logs_end).is_none_or(|(at, end)| end.since(at) <= within_us)
    }
}

fn is_rank(name: &str) -> bool {
    parse_rank_placeholder(name).is_some()
}

/// Returns the monitors that `quorum` does not list, but that may not be missing from it.
fn find_ambiguous<'a>(
    evidence: &Evidence,
    quorum: &QuorumClaim<'_>,
    monitors: &[Monitor<'a>],
    monmap: Option<&Monmap>,
) -> Vec<&'a str> {
    let unranked = &evidence.unranked_monitors;
    let outsiders = monitors.iter().map(|monitor| monitor.name).filter(|name| !quorum.contains(name));
    // A health summary does not say which of the other monitors are down and which were removed.
    if is_summary_after_removal(quorum, monmap) {
        return outsiders.collect();
    }
    if quorum.members.iter().any(|name| is_rank(name)) {
        return outsiders.filter(|name| unranked.iter().any(|other| other == name)).collect();
    }
    // Each monitor without a rank accounts for one unresolved rank. If it is in the quorum, any rank may be too.
    let may_be_member = !quorum.is_from_log() && monmap.is_some() || unranked.iter().any(|name| quorum.contains(name));
    outsiders.filter(|name| is_rank(name)).take(if may_be_member { usize::MAX } else { unranked.len() }).collect()
}

/// Whether `quorum` comes from a health summary that counts fewer monitors than `monmap` lists.
fn is_summary_after_removal(quorum: &QuorumClaim<'_>, monmap: Option<&Monmap>) -> bool {
    quorum.observation.is_health_output()
        && quorum.observation.monmap().is_none()
        && quorum.size.zip(monmap).is_some_and(|(size, monmap)| size < monmap.members.len())
}

/// Returns a conflict if the input describes two clusters, since it is unclear which one to diagnose.
fn find_cluster_conflict<'a>(
    observations: &'a [Observation],
    chosen_monmap: Option<&'a Monmap>,
) -> Option<Conflict<'a>> {
    let monmap_source = observations.iter().find(|observation| {
        observation.monmap().zip(chosen_monmap).is_some_and(|(other, chosen)| std::ptr::eq(other, chosen))
    })?;
    let is_foreign_quorum = |observation: &Observation| {
        let fsids = observation
            .monmap()
            .and_then(|monmap| monmap.fsid.as_ref())
            .zip(chosen_monmap.and_then(|monmap| monmap.fsid.as_ref()));
        matches!(observation.fact, Fact::Quorum(_))
            && observation.monitors.len() > 1
            && fsids.is_some_and(|(other, chosen)| other != chosen)
    };
    let mut foreign_observations = observations
        .iter()
        .filter(|observation| is_unrelated(observation, chosen_monmap) || is_foreign_quorum(observation));
    foreign_observations.find_map(|other| Conflict::between_clusters(monmap_source, other))
}

/// Returns whether a monitor is in quorum, judging only by observations of that monitor. This is the fallback when the
/// current quorum's members are unknown.
fn in_quorum_by_own_evidence(monitor: &Monitor<'_>, observations: &[Observation]) -> Option<bool> {
    if monitor.is_stopped() || monitor.out_of_quorum_state().is_some() {
        return Some(false);
    }
    let health_notice = latest(monitor.messages(&[Message::OutOfQuorum, Message::BackInQuorum]).into_iter());
    let is_superseded = |health_notice: &Observation| {
        is_check_cleared(observations, health_notice, "MON_DOWN")
            || monitor.last_joined_election.is_some_and(|election| election.is_after(health_notice))
    };
    // Ignore a state that precedes a stop or loss, because the log of a killed monitor ends while it is still in
    // quorum.
    let departures = monitor
        .observations
        .iter()
        .filter(|observation| matches!(observation.fact, Fact::Incident(Kind::Stop | Kind::Lost)));
    match monitor
        .state()
        .filter(|(state_evidence, _)| !departures.clone().any(|departure| departure.is_after(state_evidence)))
    {
        Some((state_evidence, state))
            if state.in_quorum()
                && health_notice.is_none_or(|health_notice| !health_notice.is_after(state_evidence)) =>
        {
            Some(true)
        }
        _ => health_notice
            .filter(|health_notice| !is_superseded(health_notice))
            .map(|health_notice| health_notice.is_message(Message::BackInQuorum)),
    }
}
