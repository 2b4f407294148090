//! Combines the observations into one model of the cluster, for the rules to examine.

use std::collections::BTreeSet;

use monscope_core::input::instant::Instant;
use monscope_core::status_import::cluster::{ClusterView, choose_monmap, is_unrelated};
use monscope_core::status_import::observation::{Monmap, parse_rank_placeholder};

use super::conflict::{self, Conflict};
use super::failure;
use super::finding::Finding;
use super::monitor::{Monitor, is_check_cleared, latest};
use super::quorum::{self, QuorumState, Verdict, VerdictInputs};
use super::rules::Severity;
use crate::evidence::logs::Kind;
use crate::evidence::observation::{Evidence, Fact, Message, Observation, QuorumClaim};

/// The maximum number of monitors tracked. Corrupt input could otherwise name arbitrarily many.
const MAX_MONITORS: usize = 64;
/// A log is outdated if it ends more than this long before another log. The limit is generous because logs that were
/// collected together can end hours apart, for example if their time zones differ.
const MAX_LOG_AGE_US: i64 = 24 * 3_600 * 1_000_000;

/// Everything that the input shows about a cluster.
pub(crate) struct Cluster<'a> {
    pub(crate) observations: &'a [Observation],
    pub(crate) monmap: Option<&'a Monmap>,
    /// All known monitors, with the members of the monmap first.
    pub monitors: Vec<Monitor<'a>>,
    /// The entries of `monitors` that may have been removed, or may repeat another entry by name or by rank.
    ambiguous_monitors: Vec<&'a str>,
    /// Monitors that answered for an unrelated cluster. They are not in `monitors`.
    pub(crate) unrelated_monitors: Vec<String>,
    pub(crate) verdict: Verdict<'a>,
    /// The latest timestamp in the input, excluding client timeouts.
    pub(crate) logs_end: Option<Instant>,
}

impl<'a> Cluster<'a> {
    pub(crate) fn new(evidence: &'a Evidence) -> Self {
        let observations = &evidence.observations[..];
        let monmap = choose_monmap(observations);
        let logs_end = observations
            .iter()
            .filter(|observation| !observation.is_message(Message::ClientTimeout))
            .filter_map(Observation::at)
            .max();

        let (names, unrelated_monitors) = find_monitor_names(observations, monmap);
        let mut monitors: Vec<Monitor<'a>> = names.into_iter().map(|name| Monitor::new(name, observations)).collect();
        for monitor in &mut monitors {
            monitor.failures = failure::find(monitor, observations, logs_end);
        }

        let mut conflicts = Vec::from_iter(find_cluster_conflict(observations, monmap));
        conflicts.extend(monitors.iter().filter_map(conflict::find_for_monitor));
        conflict::discard_disputed_replies(&conflicts, &mut monitors);

        let standalone_monitors = monitors
            .iter()
            .map(|monitor| monitor.name)
            .filter(|name| !quorum::own_cluster_evidence(name, observations).is_empty())
            .collect();
        let inputs = VerdictInputs {
            observations,
            monitors: &monitors,
            monmap,
            logs_end,
            standalone_monitors,
            has_damaged_status: evidence.damaged_status.is_some(),
        };
        let verdict = quorum::determine_verdict(&inputs, conflicts);
        // The verdict may have found more conflicts.
        conflict::discard_disputed_replies(&verdict.conflicts, &mut monitors);

        let quorum = verdict.current_quorum();
        let ambiguous_monitors =
            quorum.map(|quorum| find_ambiguous(evidence, quorum, &monitors, monmap)).unwrap_or_default();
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
    pub(crate) fn quorum(&self) -> Option<&QuorumClaim<'a>> {
        self.verdict.current_quorum()
    }

    /// Like [`Self::quorum`], but only if the verdict is that there is a quorum.
    pub(crate) fn shown_quorum(&self) -> Option<&QuorumClaim<'a>> {
        if self.has_quorum() { self.quorum() } else { None }
    }

    /// Returns the monitors to list. An ambiguous entry or a former member is listed only if a fault concerns it.
    pub(crate) fn listed_monitors(&self, findings: &[Finding]) -> Vec<&Monitor<'a>> {
        self.monitors.iter().filter(|monitor| self.is_listed(monitor, findings)).collect()
    }

    fn is_listed(&self, monitor: &Monitor<'_>, findings: &[Finding]) -> bool {
        if monitor.name.is_empty() {
            return false;
        }
        if is_rank(monitor.name) {
            // A rank may be the same monitor as one of the names, so list it only if its quorum membership is known.
            let has_names = self.monitors.iter().any(|other| !is_rank(other.name) && !other.name.is_empty());
            return !has_names || monitor.in_quorum.is_some();
        }
        if self.ambiguous_monitors.contains(&monitor.name) || self.is_former_member(monitor) {
            let mut faults = findings.iter().filter(|finding| finding.severity < Severity::Note);
            return faults.any(|fault| fault.monitors.iter().any(|name| name == monitor.name));
        }
        true
    }

    /// Whether the current quorum's monmap lacks the monitor, and nothing suggests that it has been added since.
    fn is_former_member(&self, monitor: &Monitor<'_>) -> bool {
        let Some(quorum) = self.quorum() else { return false };
        if quorum.contains(monitor.name) || self.is_member(monitor.name) != Some(false) {
            return false;
        }

        // `MON_DOWN` lists only members of the monmap. The monitor's own state is weaker evidence of membership, and
        // cannot override a quorum from status output.
        let mut signs_of_membership = monitor.messages(&[Message::OutOfQuorum]);
        signs_of_membership.retain(|check| !is_check_cleared(self.observations, check, "MON_DOWN"));
        if quorum.is_from_log()
            && let Some((state_evidence, _)) = monitor.state()
        {
            signs_of_membership.push(state_evidence);
        }
        signs_of_membership.iter().all(|line| quorum.observation.is_after(line))
    }

    pub(crate) fn has_quorum(&self) -> bool {
        self.verdict.state == QuorumState::Shown
    }

    pub(crate) fn monmap_size(&self) -> Option<usize> {
        self.verdict.monmap_size
    }

    /// Whether a monitor is in the monmap. `None` if the monmap or the monitor's name is unknown.
    pub(crate) fn is_member(&self, name: &str) -> Option<bool> {
        if name.is_empty() || is_rank(name) {
            return None;
        }
        Some(self.monmap?.member(name).is_some())
    }

    /// Returns whether the monmap can be assumed current. Returns `false` if only out-of-quorum monitors reported the
    /// monmap, because they may have missed a change.
    pub(crate) fn is_monmap_current(&self) -> bool {
        let Some(chosen_map) = self.monmap else { return false };
        self.observations.iter().any(|observation| {
            let has_same_epoch = observation.monmap().is_some_and(|monmap| monmap.epoch == chosen_map.epoch);
            let is_from_outsider = matches!(&observation.fact, Fact::Answer(answer) if !answer.state.in_quorum());
            has_same_epoch && !is_from_outsider
        })
    }

    pub(crate) fn address(&self, name: &str) -> Option<&'a str> {
        let chosen_map = self.monmap?;
        let current_maps = self
            .observations
            .iter()
            .filter_map(Observation::monmap)
            .filter(|monmap| chosen_map.epoch.is_none() || chosen_map.epoch == monmap.epoch);
        [chosen_map].into_iter().chain(current_maps).find_map(|monmap| monmap.member(name)?.address.as_deref())
    }

    /// Returns the disallowed leaders and the output that lists them. The list may be empty; `None` means that it is
    /// unknown. Only output with the current monmap is considered.
    pub(crate) fn disallowed_leaders(&self) -> Option<(&'a Observation, &'a [String])> {
        let chosen_map = self.monmap?;
        let is_current = |monmap: &Monmap| {
            (chosen_map.epoch.is_none() || monmap.epoch == chosen_map.epoch)
                && monmap.members.iter().all(|member| chosen_map.member(&member.name).is_some())
        };

        let (observation, monmap) = self
            .observations
            .iter()
            .filter_map(|observation| Some((observation, observation.monmap()?)))
            .filter(|(_, monmap)| monmap.ineligible_leaders.is_some() && is_current(monmap))
            .max_by_key(|(_, monmap)| monmap.epoch)?;
        Some((observation, monmap.ineligible_leaders.as_deref()?))
    }

    /// Returns the quorum members that are not known to be disallowed leaders, in rank order.
    pub(crate) fn eligible_leaders(&self, quorum: &QuorumClaim<'a>) -> Vec<&'a str> {
        let disallowed = self.disallowed_leaders().map(|(_, disallowed)| disallowed).unwrap_or_default();
        quorum.members.iter().filter(|member| !disallowed.contains(member)).map(String::as_str).collect()
    }

    /// Whether the input shows stretch mode, in which connection scores decide the leader.
    pub(crate) fn is_stretch_mode(&self) -> bool {
        self.observations
            .iter()
            .any(|observation| observation.fact == Fact::StretchMode || observation.is_message(Message::NoLocation))
    }

    /// Returns the cluster's fsid. The chosen monmap may lack it, as those in logs and health checks do.
    pub(crate) fn fsid(&self) -> Option<&'a str> {
        let fsid_of = |observation: &'a Observation| observation.monmap()?.fsid.as_deref();
        let outputs = || self.observations.iter().filter(|observation| fsid_of(observation).is_some());

        let largest_quorum =
            outputs().filter(|output| output.quorum().is_some()).max_by_key(|output| output.monitors.len());
        let startup_line = latest(self.observations.iter().filter(|observation| observation.is_message(Message::Fsid)));
        // The most reliable sources come first: a single monitor may have been created with the wrong fsid.
        let candidates = [
            self.monmap.and_then(|monmap| monmap.fsid.as_deref()),
            largest_quorum.and_then(fsid_of),
            startup_line.and_then(Observation::value),
            outputs().find_map(fsid_of),
        ];
        candidates.into_iter().flatten().next()
    }

    /// The lines of status output that give the overall health, such as `HEALTH_WARN`.
    pub(crate) fn health_lines(&self) -> impl Iterator<Item = &'a Observation> {
        self.observations.iter().filter(|observation| observation.is_overall_health())
    }

    /// Whether there is health output that is assumed to be newer than the log line `line`. Output above the line is
    /// not, and a line of `ceph -w` gives way only to output further down in its file.
    pub(crate) fn has_health_since(&self, line: &Observation) -> bool {
        if self.health_lines().any(|health| line.updates(health)) {
            return self.health_lines().any(|health| health.is_after(line) && !line.updates(health));
        }
        self.health_lines().any(|health| !line.is_after(health))
    }

    pub(crate) fn has_outdated_log(&self, monitor: &Monitor<'_>) -> bool {
        let Some(log_end) = monitor.log_end() else { return false };
        self.monitors.iter().filter_map(Monitor::log_end).any(|other_end| other_end.since(log_end) > MAX_LOG_AGE_US)
    }

    /// Returns whether `observation` was logged within `within_us` of the end of the logs, or has no timestamp.
    pub(crate) fn is_recent(&self, observation: &Observation, within_us: i64) -> bool {
        observation.at().zip(self.logs_end).is_none_or(|(at, end)| end.since(at) <= within_us)
    }
}

fn is_rank(name: &str) -> bool {
    parse_rank_placeholder(name).is_some()
}

/// Returns the names of the cluster's monitors, with the members of the monmap first, and the names that occur only in
/// the output of an unrelated cluster.
fn find_monitor_names<'a>(observations: &'a [Observation], monmap: Option<&'a Monmap>) -> (Vec<&'a str>, Vec<String>) {
    let mut related_names = BTreeSet::new();
    let mut foreign_names = BTreeSet::new();
    for observation in observations {
        if is_unrelated(observation, monmap) {
            foreign_names.extend(&observation.monitors);
        } else {
            related_names.extend(&observation.monitors);
        }
    }
    let unrelated_names =
        foreign_names.difference(&related_names).take(MAX_MONITORS).map(|name| String::clone(name)).collect();

    let mut names: Vec<&str> = Vec::new();
    let member_names = monmap.iter().flat_map(|monmap| &monmap.members).map(|member| &member.name);
    for name in member_names.chain(related_names) {
        if !names.contains(&name.as_str()) && names.len() < MAX_MONITORS {
            names.push(name);
        }
    }
    (names, unrelated_names)
}

/// Returns the monitors that `quorum` does not list, but that cannot be reported as out of quorum: they may have been
/// removed, or may be the same monitor as another entry, once by name and once by rank.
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

    // If the quorum lists ranks, any name without a known rank may be one of them.
    if quorum.members.iter().any(|name| is_rank(name)) {
        return outsiders.filter(|name| unranked.iter().any(|other| other == name)).collect();
    }

    // Each monitor without a rank accounts for one unresolved rank. If it is in the quorum, any rank may be too. Status
    // output with a monmap names the members, so a rank adds nothing to it.
    let ranks = outsiders.filter(|name| is_rank(name));
    let is_status_with_monmap = !quorum.is_from_log() && monmap.is_some();
    if is_status_with_monmap || unranked.iter().any(|name| quorum.contains(name)) {
        ranks.collect()
    } else {
        ranks.take(unranked.len()).collect()
    }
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
    let chosen = chosen_monmap?;
    let monmap_source = observations
        .iter()
        .find(|observation| observation.monmap().is_some_and(|monmap| std::ptr::eq(monmap, chosen)))?;

    observations
        .iter()
        .filter(|observation| is_unrelated(*observation, chosen_monmap) || is_foreign_quorum(observation, chosen))
        .find_map(|other| Conflict::between_clusters(monmap_source, other))
}

/// Whether `observation` is a quorum of several monitors whose fsid differs from that of `monmap`.
fn is_foreign_quorum(observation: &Observation, monmap: &Monmap) -> bool {
    let fsid = observation.monmap().and_then(|other| other.fsid.as_ref());
    let has_other_fsid = fsid.zip(monmap.fsid.as_ref()).is_some_and(|(actual, expected)| actual != expected);
    matches!(observation.fact, Fact::Quorum(_)) && observation.monitors.len() > 1 && has_other_fsid
}

/// Returns whether a monitor is in quorum, judging only by observations of that monitor. This is the fallback when the
/// current quorum's members are unknown.
fn in_quorum_by_own_evidence(monitor: &Monitor<'_>, observations: &[Observation]) -> Option<bool> {
    if monitor.is_stopped() || monitor.out_of_quorum_state().is_some() {
        return Some(false);
    }

    let health_notice = monitor.last_message(&[Message::OutOfQuorum, Message::BackInQuorum]);
    if let Some((state_evidence, state)) = monitor.state()
        && state.in_quorum()
    {
        // Ignore a state that precedes a stop or loss, because the log of a killed monitor ends while it is still in
        // quorum.
        let has_departed = monitor.observations.iter().any(|observation| {
            matches!(observation.fact, Fact::Incident(Kind::Stop | Kind::Lost)) && observation.is_after(state_evidence)
        });
        let has_later_notice = health_notice.is_some_and(|notice| notice.is_after(state_evidence));
        if !has_departed && !has_later_notice {
            return Some(true);
        }
    }

    let health_notice = health_notice?;
    let is_superseded = is_check_cleared(observations, health_notice, "MON_DOWN")
        || monitor.last_joined_election.is_some_and(|election| election.is_after(health_notice));
    if is_superseded { None } else { Some(health_notice.is_message(Message::BackInQuorum)) }
}
