//! Decides whether the observations show a quorum, and which monitors are in it.

mod claims;
mod storm;

use monscope_core::input::instant::Instant;
use monscope_core::mon::State;
use monscope_core::status_import::cluster::{ClusterView, is_stray_solo_monmap};
use monscope_core::status_import::observation::Monmap;
use serde::Serialize;

use super::conflict::{self, Conflict};
use super::monitor::Monitor;
use crate::evidence::leader::logged_leader;
use crate::evidence::observation::{Fact, Message, Observation, Period, QuorumClaim, StatusClaims};
use crate::evidence::timeline::ClusterChange;

const SECOND_US: i64 = 1_000_000;
/// The minimum number of consecutive elections in an election storm, excluding any that an operator requested.
pub(super) const MIN_STORM_ELECTIONS: usize = 4;
/// The minimum age at which a quorum is considered to have outlasted any election storm in the logs.
pub(super) const MIN_STABLE_QUORUM_AGE_SECS: u64 = 45;
/// The minimum time without a quorum that is reported as an outage. A shorter gap may be an ordinary election.
const MIN_OUTAGE_US: i64 = 9 * SECOND_US;
/// A logged state is considered current if it is within this long of the end of the logs.
const MAX_STATE_AGE_US: i64 = 40 * SECOND_US;

/// Whether the cluster has a quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum QuorumState {
    /// The evidence shows that there is a quorum.
    Shown,
    /// Quorums form, but elections keep replacing them.
    Unstable,
    /// Too many monitors are known to be stopped or out of quorum.
    Lost,
    Unknown,
}

/// The conclusion about the cluster's quorum, with its supporting evidence.
pub(crate) struct Verdict<'a> {
    pub(crate) state: QuorumState,
    /// The newest quorum. It may have ended.
    pub(crate) last_quorum: Option<QuorumClaim<'a>>,
    /// Whether `last_quorum` still describes the current membership.
    pub(crate) is_current: bool,
    pub(crate) monmap_size: Option<usize>,
    /// A different quorum that may be newer than `last_quorum`.
    pub(crate) rival_quorum: Option<QuorumClaim<'a>>,
    /// Whether the logs show that the quorum in the newest status output has ended.
    pub(crate) is_status_outdated: bool,
    /// The elections of a storm that lasts until the logs end.
    pub(crate) storm_elections: Vec<&'a Observation>,
    /// Two status outputs and their epochs, if more than two elections separate them.
    pub(crate) epoch_rise: Option<[(u64, &'a Observation); 2]>,
    /// The monitors that are known to be stopped or out of quorum.
    pub(crate) lost_monitors: Vec<&'a str>,
    /// The running monitors whose logs end without a quorum, and the time at which the last of them lost it.
    pub(crate) outage: Option<(Vec<&'a str>, Instant)>,
    /// A log line that shows a monitor in quorum, and that monitor's state. Set only if `last_quorum` is `None`.
    pub(crate) in_quorum_evidence: Option<(&'a Observation, State)>,
    /// Contradictions in the evidence. If there are any, `state` is `Unknown`.
    pub(crate) conflicts: Vec<Conflict<'a>>,
}

impl<'a> Verdict<'a> {
    /// Returns the current quorum, if its members are known.
    pub(super) fn current_quorum(&self) -> Option<&QuorumClaim<'a>> {
        self.last_quorum.as_ref().filter(|claim| self.is_current && !claim.members.is_empty())
    }

    /// Whether `last_quorum` lists too few members to be a majority of the monmap.
    fn lacks_majority(&self) -> bool {
        let Some(claim) = &self.last_quorum else { return false };
        !claim.members.is_empty() && self.monmap_size.is_some_and(|size| claim.members.len() <= size / 2)
    }
}

/// The evidence from which the quorum state is determined.
pub(super) struct VerdictInputs<'a, 'b> {
    pub(crate) observations: &'a [Observation],
    pub(crate) monitors: &'b [Monitor<'a>],
    pub(crate) monmap: Option<&'a Monmap>,
    pub(crate) logs_end: Option<Instant>,
    /// Monitors that lead a one-member cluster of their own.
    pub(crate) standalone_monitors: Vec<&'a str>,
    /// Whether the newest status in a file could not be parsed.
    pub(crate) has_damaged_status: bool,
}

/// Determines the quorum state. `conflicts` holds the conflicts found so far.
pub(super) fn determine_verdict<'a>(inputs: &VerdictInputs<'a, '_>, mut conflicts: Vec<Conflict<'a>>) -> Verdict<'a> {
    let logged_claim = inputs.logged_claim();
    let newest_status = inputs.status_claims().newest();
    let is_status_outdated =
        newest_status.as_ref().is_some_and(|status| inputs.is_outdated(status, logged_claim.as_ref()));
    let status_claim = match &newest_status {
        Some(status) if is_status_outdated => inputs.replace_outdated_status(status, logged_claim.as_ref()),
        status => status.clone(),
    };

    let mut storm_elections = inputs.find_storm();
    if let Some(status) = &status_claim {
        conflicts.extend(inputs.reconcile_status(status, &mut storm_elections));
    }

    let mut last_quorum = choose_last_quorum(status_claim, logged_claim, !storm_elections.is_empty())
        .map(|claim| inputs.status_claims().fill_in_details(claim));
    // During an election storm, the last logged victory is unlikely to be the one that the status shows.
    if let Some(claim) = &mut last_quorum
        && claim.leader.is_none()
        && !claim.is_from_log()
        && storm_elections.is_empty()
    {
        claim.leader = logged_leader(claim, inputs.observations);
    }

    let monmap_size = inputs.monmap_size(last_quorum.as_ref());
    let is_current = conflicts.is_empty()
        && !inputs.has_damaged_status
        && last_quorum.as_ref().is_some_and(|claim| inputs.is_still_valid(claim));
    let epoch_rise = match &last_quorum {
        Some(claim) if is_current => inputs.find_epoch_rise(claim),
        _ => None,
    };
    let in_quorum_evidence = if last_quorum.is_none() { inputs.in_quorum_evidence() } else { None };
    let lost_monitors = inputs.lost_monitors();

    let mut verdict = Verdict {
        state: QuorumState::Unknown,
        last_quorum: last_quorum.map(|claim| QuorumClaim { size: monmap_size, ..claim }),
        is_current,
        monmap_size,
        rival_quorum: None,
        is_status_outdated,
        storm_elections,
        epoch_rise,
        outage: inputs.find_outage(&lost_monitors),
        lost_monitors,
        in_quorum_evidence,
        conflicts,
    };
    verdict.state = inputs.quorum_state(&verdict, newest_status.as_ref());
    match verdict.state {
        QuorumState::Shown => {
            verdict.rival_quorum = verdict.last_quorum.as_ref().and_then(|quorum| inputs.find_rival(quorum));
        }
        // No quorum lasts during repeated elections, so the last one is the best evidence of who takes part.
        QuorumState::Unstable => verdict.is_current = verdict.last_quorum.is_some(),
        // If the last quorum lists only a minority, it still shows which monitors are missing. If it lists a majority,
        // it must have ended since.
        QuorumState::Lost => verdict.is_current = verdict.lacks_majority(),
        QuorumState::Unknown => {}
    }
    verdict
}

/// Prefers status output to the logs, unless it lists no members and there is no election storm.
fn choose_last_quorum<'a>(
    status_claim: Option<QuorumClaim<'a>>,
    logged_claim: Option<QuorumClaim<'a>>,
    has_storm: bool,
) -> Option<QuorumClaim<'a>> {
    let lists_members = status_claim.as_ref().is_some_and(|status| !status.members.is_empty());
    if lists_members || has_storm { status_claim.or(logged_claim) } else { logged_claim.or(status_claim) }
}

/// Returns the status outputs and log lines in which the monitor `name` leads its own one-member cluster.
pub(super) fn own_cluster_evidence<'a>(name: &str, observations: &'a [Observation]) -> Vec<&'a Observation> {
    observations.iter().filter(|observation| shows_own_cluster(observation, name, observations)).collect()
}

fn shows_own_cluster(observation: &Observation, name: &str, observations: &[Observation]) -> bool {
    let Some(monmap) = observation.monmap() else { return false };
    if monmap.member(name).is_none() || !is_stray_solo_monmap(monmap, observations) {
        return false;
    }
    if observation.period.is_none() {
        return observation.monitors == [name];
    }

    // Accept a logged one-member monmap only if a larger monmap was logged before it. Otherwise it may simply date
    // from the cluster's creation.
    observations.iter().any(|other| {
        let Some(other_map) = other.monmap() else { return false };
        let is_as_new = monmap.epoch.is_none_or(|solo_epoch| other_map.epoch.is_some_and(|epoch| epoch >= solo_epoch));
        other_map.members.len() > 1 && is_as_new && other.period.is_some() && observation.is_after(other)
    })
}

impl<'a> VerdictInputs<'a, '_> {
    /// Derives the state from the other fields of `verdict`.
    fn quorum_state(&self, verdict: &Verdict<'_>, newest_status: Option<&QuorumClaim<'_>>) -> QuorumState {
        if !verdict.conflicts.is_empty() || self.has_damaged_status {
            return QuorumState::Unknown;
        }
        if !verdict.storm_elections.is_empty() {
            return QuorumState::Unstable;
        }
        // The rise alone could be days of ordinary restarts, because status output has no timestamp.
        if verdict.epoch_rise.is_some() && self.is_client_timing_out() {
            return QuorumState::Unstable;
        }
        if verdict.lacks_majority() {
            return QuorumState::Lost;
        }

        if verdict.is_current
            && let Some(claim) = &verdict.last_quorum
        {
            let is_confirmed = !claim.is_from_log()
                || newest_status.is_some_and(|status| self.is_still_valid(status))
                || self.has_member_log(claim);
            if is_confirmed {
                return QuorumState::Shown;
            }
        }

        if verdict.monmap_size.is_some_and(|size| verdict.lost_monitors.len() >= size.div_ceil(2)) {
            return QuorumState::Lost;
        }
        if verdict.in_quorum_evidence.is_some_and(|(state_evidence, _)| self.is_recent(state_evidence.at())) {
            return QuorumState::Shown;
        }
        QuorumState::Unknown
    }

    fn is_client_timing_out(&self) -> bool {
        self.observations
            .iter()
            .any(|line| line.is_message(Message::ClientTimeout) && !has_client_recovered(self.observations, line))
    }

    /// Returns the conflicts between `status` and the other evidence. Clears `storm_elections` if the quorum in
    /// `status` has outlasted them.
    fn reconcile_status(
        &self,
        status: &QuorumClaim<'a>,
        storm_elections: &mut Vec<&'a Observation>,
    ) -> Vec<Conflict<'a>> {
        let mut conflicts = Vec::new();

        let is_stable = status.age_secs.is_some_and(|age| age >= MIN_STABLE_QUORUM_AGE_SECS)
            && !storm_elections.iter().any(|election| election.updates(status.observation));
        if is_stable {
            // Report a conflict if the status has no epoch, because it may then be older than the election storm.
            if status.epoch.is_none()
                && let Some(election) = storm_elections.last()
            {
                conflicts.extend(Conflict::with_storm(status.observation, election));
            }
            storm_elections.clear();
        }

        // Do not look for conflicts during an election storm, when outputs differ because the quorum keeps changing.
        if storm_elections.is_empty() {
            let claims: Vec<QuorumClaim<'a>> = self.status_claims().iter().collect();
            conflicts.extend(conflict::find_for_quorum(status, &claims, self.monitors, self.observations));
        }
        conflicts
    }

    fn monmap_size(&self, last_quorum: Option<&QuorumClaim<'_>>) -> Option<usize> {
        if let Some(size) = last_quorum.and_then(|claim| claim.size) {
            return Some(size);
        }

        // A monmap that is smaller than the quorum is outdated, or was cut short.
        let listed_size = self.monmap?.members.len();
        let member_count = last_quorum.map_or(0, |claim| claim.members.len());
        (listed_size >= member_count).then_some(listed_size)
    }

    fn lost_monitors(&self) -> Vec<&'a str> {
        let is_member = |monitor: &Monitor<'_>| self.monmap.is_none_or(|monmap| monmap.member(monitor.name).is_some());
        let is_lost = |monitor: &Monitor<'_>| {
            monitor.is_stopped() || monitor.out_of_quorum_state().is_some() || self.logged_outage(monitor).is_some()
        };
        self.monitors
            .iter()
            .filter(|monitor| !monitor.name.is_empty() && is_member(monitor) && is_lost(monitor))
            .map(|monitor| monitor.name)
            .collect()
    }

    /// Returns the lost monitors whose logs end without a quorum, and the time at which the last of them lost it.
    fn find_outage(&self, lost_monitors: &[&str]) -> Option<(Vec<&'a str>, Instant)> {
        let (names, starts): (Vec<&str>, Vec<Instant>) = self
            .monitors
            .iter()
            .filter(|monitor| lost_monitors.contains(&monitor.name))
            .filter_map(|monitor| Some((monitor.name, self.logged_outage(monitor)?.first)))
            .unzip();
        let last_start = starts.into_iter().max()?;
        Some((names, last_start))
    }

    fn find_rival(&self, quorum: &QuorumClaim<'a>) -> Option<QuorumClaim<'a>> {
        conflict::find_rival_quorum(quorum, &self.all_claims(), self.observations)
            .or_else(|| conflict::find_backdated_quorum(quorum, self.observations))
    }

    fn status_claims(&self) -> StatusClaims<'a> {
        StatusClaims { observations: self.observations, monmap: self.monmap }
    }

    fn elections(&self) -> impl DoubleEndedIterator<Item = &'a Observation> {
        let is_standalone = |observation: &Observation| {
            observation.monitors.len() == 1 && self.standalone_monitors.contains(&observation.monitors[0].as_str())
        };
        self.observations
            .iter()
            .filter(move |observation| matches!(observation.fact, Fact::Election(_)) && !is_standalone(observation))
    }

    fn is_recent(&self, at: Option<Instant>) -> bool {
        at.zip(self.logs_end).is_some_and(|(at, end)| end.since(at) <= MAX_STATE_AGE_US)
    }

    /// The period at the end of the logs in which the monitor is running without a quorum.
    fn logged_outage(&self, monitor: &Monitor<'_>) -> Option<Period> {
        let outage = monitor.find_latest(|fact| *fact == Fact::Change(ClusterChange::NoQuorum));
        let period = match outage.and_then(|outage| outage.period) {
            Some(period) if period.duration_us() >= MIN_OUTAGE_US => period,
            // The log may show that the monitor is stuck without showing when it lost the quorum.
            _ => {
                let (state_evidence, _) = monitor.stuck_state()?;
                state_evidence.period?
            }
        };

        let has_rejoined = monitor.state().is_some_and(|(state_evidence, state)| {
            state.in_quorum() && state_evidence.at().is_none_or(|at| at.since(period.first) > SECOND_US)
        });
        let is_ongoing = self.is_recent(monitor.log_end()) && !has_rejoined && !monitor.is_stopped();
        is_ongoing.then_some(period)
    }

    /// The newest line that shows a monitor in a quorum, unless that quorum may have ended since.
    fn in_quorum_evidence(&self) -> Option<(&'a Observation, State)> {
        // Skip a monitor that was queried, because the result is assumed to be newer than its log.
        let is_candidate = |monitor: &&Monitor<'a>| {
            monitor.log_end().is_some()
                && !monitor.is_stopped()
                && monitor.find_latest(|fact| matches!(fact, Fact::Answer(_) | Fact::NoAnswer)).is_none()
        };
        let (state_evidence, state) = self
            .monitors
            .iter()
            .filter(is_candidate)
            .filter_map(Monitor::logged_state)
            .filter(|(_, state)| state.in_quorum())
            .max_by_key(|(state_evidence, _)| state_evidence.at())?;
        let logged_at = state_evidence.at()?;

        // The log of a killed or hung monitor also ends with it in quorum, so look for later failures in the other
        // logs.
        let is_later_failure = |observation: &Observation| {
            matches!(observation.fact, Fact::State(state) if !state.in_quorum())
                && observation.period.is_some_and(|period| period.first > logged_at.plus(SECOND_US))
        };
        let has_ended = self.observations.iter().any(|observation| {
            observation.is_message(Message::ClientTimeout)
                || is_later_failure(observation)
                || is_outage_since(observation, state_evidence)
        });
        if has_ended { None } else { Some((state_evidence, state)) }
    }
}

/// Whether a quorum follows a client's error. An admin socket does not count, because it works without clients.
pub(super) fn has_client_recovered(observations: &[Observation], error: &Observation) -> bool {
    observations.iter().filter_map(Observation::quorum_claim).any(|claim| {
        // A log that was pasted after an error without a timestamp may be older.
        let may_be_older = error.period.is_none() && claim.is_from_log();
        !claim.is_from_socket() && !may_be_older && claim.observation.is_after(error)
    })
}

/// Returns whether `observation` is an ongoing outage that began no earlier than `quorum` was logged.
fn is_outage_since(observation: &Observation, quorum: &Observation) -> bool {
    observation.fact == Fact::Change(ClusterChange::NoQuorum)
        && quorum.at().is_none_or(|logged_at| observation.period.is_some_and(|period| period.first >= logged_at))
}
