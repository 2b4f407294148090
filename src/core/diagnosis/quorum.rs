//! Decides whether the observations show a quorum, and which monitors are in it.

use serde::Serialize;

use super::conflict::{self, Conflict};
use super::monitor::{Monitor, is_check_cleared, latest};
use crate::input::cluster::{MAX_HEALTH_LAG_SECS, QuorumClaim, StatusClaims, is_monmap_outdated, is_stray_solo_monmap};
use crate::input::logs::Instant;
use crate::input::observation::{Election, Fact, Message, Monmap, Observation, Period};
use crate::input::timeline::ClusterChange;
use crate::mon::State;

const SECOND_US: i64 = 1_000_000;
/// The minimum number of consecutive elections in an election storm, excluding any that an operator requested.
pub(super) const MIN_STORM_ELECTIONS: usize = 4;
/// The maximum time between the starts of consecutive elections in an election storm.
const MAX_STORM_GAP_US: i64 = 40 * SECOND_US;
const MIN_STORM_DURATION_US: i64 = 15 * SECOND_US;
/// The minimum age at which a quorum is considered to have outlasted any election storm in the logs.
pub(super) const MIN_STABLE_QUORUM_AGE_SECS: u64 = 45;
/// The rise of the epoch in two elections, which are normal after a start.
const MAX_NORMAL_EPOCH_RISE: u64 = 4;
const MAX_HEALTH_LAG_US: i64 = MAX_HEALTH_LAG_SECS as i64 * SECOND_US;
/// The minimum time without a quorum that is reported as an outage. A shorter gap may be an ordinary election.
const MIN_OUTAGE_US: i64 = 9 * SECOND_US;
/// A logged state is considered current if it is within this long of the end of the logs.
const MAX_STATE_AGE_US: i64 = 40 * SECOND_US;

/// Whether the cluster has a quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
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
pub(super) struct Verdict<'a> {
    pub state: QuorumState,
    /// The newest quorum. It may have ended.
    pub last_quorum: Option<QuorumClaim<'a>>,
    /// Whether `last_quorum` still describes the current membership.
    pub is_current: bool,
    pub monmap_size: Option<usize>,
    /// A different quorum that may be newer than `last_quorum`.
    pub rival_quorum: Option<QuorumClaim<'a>>,
    /// Whether the logs show that the quorum in the newest status output has ended.
    pub is_status_outdated: bool,
    /// The elections of a storm that lasts until the logs end.
    pub storm_elections: Vec<&'a Observation>,
    /// Two status outputs and their epochs, if more than two elections separate them.
    pub epoch_rise: Option<[(u64, &'a Observation); 2]>,
    /// The monitors that are known to be stopped or out of quorum.
    pub lost_monitors: Vec<&'a str>,
    /// The running monitors whose logs end without a quorum, and the time at which the last of them lost it.
    pub outage: Option<(Vec<&'a str>, Instant)>,
    /// A log line that shows a monitor in quorum, and that monitor's state. Set only if `last_quorum` is `None`.
    pub in_quorum_evidence: Option<(&'a Observation, State)>,
    /// Contradictions in the evidence. If there are any, `state` is `Unknown`.
    pub conflicts: Vec<Conflict<'a>>,
}

/// The evidence from which the quorum state is determined.
pub(super) struct VerdictInputs<'a, 'b> {
    pub observations: &'a [Observation],
    pub monitors: &'b [Monitor<'a>],
    pub monmap: Option<&'a Monmap>,
    pub logs_end: Option<Instant>,
    /// Monitors that lead a one-member cluster of their own.
    pub standalone_monitors: Vec<&'a str>,
}

/// Determines the quorum state. `conflicts` holds the conflicts found so far.
pub(super) fn determine_verdict<'a>(inputs: &VerdictInputs<'a, '_>, mut conflicts: Vec<Conflict<'a>>) -> Verdict<'a> {
    let logged_claim = inputs.logged_claim();
    let newest_status = inputs.status_claims().newest();
    let status_claim = newest_status.clone().filter(|status| !inputs.is_outdated(status, logged_claim.as_ref()));
    let is_status_outdated = newest_status.is_some() && status_claim.is_none();
    // `ceph health` is otherwise a last resort, but it may have been run after the log that outdates the status.
    let status_claim = status_claim.or_else(|| {
        let logged_claim =
            logged_claim.as_ref().filter(|_| newest_status.iter().any(|it| it.observation.watch_start.is_some()))?;
        inputs
            .status_claims()
            .iter()
            .filter(|claim| !claim.members.is_empty() && claim.is_newer_than(logged_claim))
            .last()
    });
    let mut storm_elections = inputs.find_storm();
    if let Some(stable_quorum) = status_claim.as_ref().filter(|status| {
        status.age_secs >= Some(MIN_STABLE_QUORUM_AGE_SECS)
            && !storm_elections.iter().any(|election| election.updates(status.observation))
    }) {
        // Report a conflict if the status has no epoch, because it may then be older than the election storm.
        let election = storm_elections.last().filter(|_| stable_quorum.epoch.is_none());
        conflicts.extend(election.and_then(|election| Conflict::with_storm(stable_quorum.observation, election)));
        storm_elections.clear();
    }
    // Do not look for conflicts during an election storm, when outputs differ because the quorum keeps changing.
    if let Some(status) = status_claim.as_ref().filter(|_| storm_elections.is_empty()) {
        let claims: Vec<QuorumClaim<'a>> = inputs.status_claims().iter().collect();
        conflicts.extend(conflict::find_for_quorum(status, &claims, inputs.monitors, inputs.observations));
    }
    let mut last_quorum = status_claim
        .filter(|status| !status.members.is_empty() || logged_claim.is_none() || !storm_elections.is_empty());
    let has_valid_status = newest_status.is_some_and(|status| inputs.is_still_valid(&status));
    last_quorum = last_quorum.or(logged_claim).map(|claim| inputs.status_claims().fill_in_details(claim));
    // A monmap that is smaller than the quorum is outdated, or was cut short.
    let member_count = last_quorum.as_ref().map_or(0, |claim| claim.members.len());
    let listed_size = inputs.monmap.map(|monmap| monmap.members.len()).filter(|size| *size >= member_count);
    let monmap_size = last_quorum.as_ref().and_then(|claim| claim.size).or(listed_size);

    let is_current = conflicts.is_empty() && last_quorum.as_ref().is_some_and(|claim| inputs.is_still_valid(claim));
    let is_member = |monitor: &&Monitor<'_>| inputs.monmap.is_none_or(|monmap| monmap.member(monitor.name).is_some());
    let is_out_of_quorum = |monitor: &&Monitor<'_>| {
        monitor.is_stopped() || monitor.out_of_quorum_state().is_some() || inputs.logged_outage(monitor).is_some()
    };
    let lost_monitors: Vec<&str> = inputs
        .monitors
        .iter()
        .filter(is_member)
        .filter(is_out_of_quorum)
        .map(|monitor| monitor.name)
        .filter(|name| !name.is_empty())
        .collect();
    let lacks_majority = |claim: &QuorumClaim<'_>| {
        !claim.members.is_empty() && monmap_size.is_some_and(|monmap_size| claim.members.len() <= monmap_size / 2)
    };

    let in_quorum_evidence = inputs.in_quorum_evidence().filter(|_| last_quorum.is_none());
    let epoch_rise = last_quorum.as_ref().filter(|_| is_current).and_then(|claim| inputs.find_epoch_rise(claim));
    let is_timing_out = |line: &Observation| {
        line.is_message(Message::ClientTimeout) && !has_client_recovered(inputs.observations, line)
    };
    let state = match &last_quorum {
        _ if !conflicts.is_empty() => QuorumState::Unknown,
        _ if !storm_elections.is_empty() => QuorumState::Unstable,
        // The rise alone could be days of ordinary restarts, because status output has no timestamp.
        _ if epoch_rise.is_some() && inputs.observations.iter().any(is_timing_out) => QuorumState::Unstable,
        Some(claim) if lacks_majority(claim) => QuorumState::Lost,
        Some(claim) if is_current && (!claim.is_from_log() || has_valid_status || inputs.has_member_log(claim)) => {
            QuorumState::Shown
        }
        _ if monmap_size.is_some_and(|monmap_size| lost_monitors.len() >= monmap_size.div_ceil(2)) => QuorumState::Lost,
        None if in_quorum_evidence.is_some_and(|(state_evidence, _)| inputs.is_recent(state_evidence.at())) => {
            QuorumState::Shown
        }
        _ => QuorumState::Unknown,
    };
    let is_current = match state {
        QuorumState::Unstable => last_quorum.is_some(),
        QuorumState::Lost => last_quorum.as_ref().is_some_and(lacks_majority),
        _ => is_current,
    };
    let outages =
        inputs.monitors.iter().filter_map(|monitor| Some((monitor.name, inputs.logged_outage(monitor)?.first)));
    let (outage_monitors, outage_starts): (Vec<&str>, Vec<Instant>) =
        outages.filter(|(name, _)| lost_monitors.contains(name)).unzip();
    let outage = outage_starts.into_iter().max().map(|since| (outage_monitors, since));
    let last_quorum = last_quorum.map(|claim| QuorumClaim { size: monmap_size, ..claim });
    let rival_quorum = last_quorum.as_ref().filter(|_| state == QuorumState::Shown).and_then(|quorum| {
        conflict::find_rival_quorum(quorum, &inputs.all_claims(), inputs.observations)
            .or_else(|| conflict::find_backdated_quorum(quorum, inputs.observations))
    });
    Verdict {
        rival_quorum,
        is_status_outdated,
        outage,
        in_quorum_evidence,
        state,
        last_quorum,
        is_current,
        monmap_size,
        storm_elections,
        epoch_rise,
        lost_monitors,
        conflicts,
    }
}

/// Returns the status outputs and log lines in which the monitor `name` leads its own one-member cluster.
pub(super) fn own_cluster_evidence<'a>(name: &str, observations: &'a [Observation]) -> Vec<&'a Observation> {
    let is_evidence = |observation: &&Observation| {
        let Some(monmap) = observation
            .monmap()
            .filter(|monmap| monmap.member(name).is_some() && is_stray_solo_monmap(monmap, observations))
        else {
            return false;
        };
        // Accept a logged one-member monmap only if a larger monmap was logged before it. Otherwise it may simply date
        // from the cluster's creation.
        let has_larger_monmap = |observation: &&Observation| {
            observation.monmap().is_some_and(|other_map| other_map.members.len() > 1 && other_map.epoch >= monmap.epoch)
        };
        match observation.period {
            Some(_) => observations
                .iter()
                .filter(has_larger_monmap)
                .any(|larger_quorum| larger_quorum.period.is_some() && observation.is_after(larger_quorum)),
            None => observation.monitors == [name],
        }
    };
    observations.iter().filter(is_evidence).collect()
}

impl<'a> VerdictInputs<'a, '_> {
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

    /// Returns the newest quorum in the logs, from either an election or a health check.
    fn logged_claim(&self) -> Option<QuorumClaim<'a>> {
        let election = self
            .elections()
            .filter(|observation| !observation.monitors.is_empty())
            .filter_map(QuorumClaim::from_observation)
            .next_back();
        match (election, self.logged_health_claim()) {
            (Some(election), Some(health_check)) => {
                let health_lag_us = health_check.observation.at()?.since(election.observation.at()?);
                if election.has_same_members(&health_check) {
                    Some(QuorumClaim { size: health_check.size.filter(|_| health_lag_us >= 0), ..election })
                } else {
                    Some(if health_lag_us > MAX_HEALTH_LAG_US { health_check } else { election })
                }
            }
            (election, health_check) => election.or(health_check),
        }
    }

    /// Returns the quorum in the last logged `MON_DOWN` check, unless that has cleared.
    fn logged_health_claim(&self) -> Option<QuorumClaim<'a>> {
        let is_check = |line: &&Observation| line.period.is_some() && matches!(line.fact, Fact::Quorum(_));
        latest(self.observations.iter().filter(is_check))
            .filter(|check| !is_check_cleared(self.observations, check, "MON_DOWN"))
            .and_then(QuorumClaim::from_observation)
    }

    /// Returns every quorum in status output, and the last one from each kind of log line.
    fn all_claims(&self) -> Vec<QuorumClaim<'a>> {
        let undated = latest(self.observations.iter().filter(|line| line.fact == Fact::UndatedVictory));
        let logged = [undated.map(QuorumClaim::without_details), self.logged_health_claim(), self.logged_claim()];
        self.status_claims().iter().chain(logged.into_iter().flatten()).collect()
    }

    /// Whether the logs show a later epoch than `status`, or continue it with a different or undecided election.
    fn is_outdated(&self, status: &QuorumClaim<'_>, logged_claim: Option<&QuorumClaim<'_>>) -> bool {
        let is_replaced = logged_claim.is_some_and(|claim| {
            let has_other_leader = claim.leader.zip(status.leader).is_some_and(|(new, old)| new != old);
            let has_other_epoch = claim.epoch.zip(status.epoch).is_some_and(|(new, old)| new != old);
            claim.is_newer_than(status) && (has_other_epoch || has_other_leader || !claim.has_same_members(status))
        });
        let open_election = self.elections().next_back().filter(|election| {
            election.monitors.is_empty() && !is_check_cleared(self.observations, election, "MON_DOWN")
        });
        // A monitor that is out of quorum can call elections without ending the quorum.
        let has_outsider = status.size > Some(status.members.len());
        is_replaced || !has_outsider && open_election.is_some_and(|election| election.updates(status.observation))
    }

    /// Whether nothing newer contradicts the claim.
    fn is_still_valid(&self, claim: &QuorumClaim<'_>) -> bool {
        let claim_observation = claim.observation;
        let members = || self.monitors.iter().filter(|monitor| claim.contains(monitor.name));
        let has_left = |monitor: &Monitor<'_>| {
            monitor.status_answer().is_some_and(|(observation, _)| claim.is_ended_by(observation))
        };
        let mut timeouts =
            self.observations.iter().filter(|observation| observation.is_message(Message::ClientTimeout));
        let has_timed_out = timeouts
            .any(|timeout| timeout.is_after(claim_observation) || claim.is_from_log() && timeout.period.is_none());
        if members().any(has_left)
            || is_monmap_outdated(claim_observation, self.observations)
            || has_timed_out && claim_observation.reporter.as_ref().is_none_or(|_| claim.is_from_log())
        {
            return false;
        }
        if claim.is_from_log() {
            return !members().any(|monitor| monitor.is_stopped() || has_left_since(monitor, claim))
                && !self
                    .elections()
                    .any(|election| election.is_after(claim_observation) && self.may_replace_quorum(election, claim));
        }
        // Check for stopped members, because a leader keeps reporting its quorum for ten seconds after its peons have
        // died.
        let is_dead = |monitor: &&Monitor<'_>| {
            monitor.stop_evidence().iter().any(|stop| stop.period.is_none() && !claim_observation.is_after(stop))
        };
        let out_of_quorum_monitors = self
            .monitors
            .iter()
            .filter(|monitor| monitor.status_answer().is_some_and(|(_, status)| !status.state.in_quorum()));
        let monmap_size = claim.size.or(self.monmap.map(|monmap| monmap.members.len())).unwrap_or(claim.members.len());
        // A log that was pasted after the status output may still be older, so it overrides the status only if it shows
        // that every member failed.
        let has_failed =
            |monitor: &Monitor<'_>| monitor.stop_evidence().iter().any(|stop| stop.is_after(claim_observation));
        match members().filter(is_dead).count() {
            _ if claim.members.is_empty() => {
                monmap_size == 0 || out_of_quorum_monitors.count() < monmap_size.div_ceil(2)
            }
            _ if members().all(has_failed) => false,
            0 => true,
            dead_count => claim.members.len() - dead_count > monmap_size / 2,
        }
    }

    /// Returns whether `election` may have replaced the quorum in `claim`. An election called by an out-of-quorum
    /// monitor can leave the quorum intact.
    fn may_replace_quorum(&self, election: &Observation, claim: &QuorumClaim<'_>) -> bool {
        let is_in_quorum = |monitor: &Monitor<'_>| {
            monitor
                .logged_state()
                .is_some_and(|(state_evidence, state)| state.in_quorum() && state_evidence.at() > election.at())
        };
        !self.monitors.iter().any(|monitor| claim.contains(monitor.name) && is_in_quorum(monitor))
            || !election.monitors.is_empty()
    }

    /// Returns whether a member's own log extends to the time at which the quorum formed. The cluster log is not
    /// enough: it is written only with a quorum, so it cannot show that the quorum ended.
    fn has_member_log(&self, claim: &QuorumClaim<'_>) -> bool {
        // Allow 1 ms of slack, because the timeline adds microseconds to order events that have the same timestamp.
        let formed_at = claim.observation.at().map(|at| at.plus(-SECOND_US / 1_000));
        self.monitors.iter().any(|monitor| claim.contains(monitor.name) && monitor.log_end() >= formed_at)
    }

    fn is_recent(&self, at: Option<Instant>) -> bool {
        at.zip(self.logs_end).is_some_and(|(at, end)| end.since(at) <= MAX_STATE_AGE_US)
    }

    /// The period at the end of the logs in which the monitor is running without a quorum.
    fn logged_outage(&self, monitor: &Monitor<'_>) -> Option<Period> {
        let outage = monitor.find_latest(|fact| *fact == Fact::Change(ClusterChange::NoQuorum));
        let outage = outage.filter(|outage| outage.period.is_some_and(|period| period.duration_us() >= MIN_OUTAGE_US));
        let period = outage.or_else(|| Some(monitor.stuck_state()?.0))?.period?;
        let has_rejoined = monitor.state().is_some_and(|(state_evidence, state)| {
            state.in_quorum() && state_evidence.at().is_none_or(|at| at.since(period.first) > SECOND_US)
        });
        (self.is_recent(monitor.log_end()) && !has_rejoined && !monitor.is_stopped()).then_some(period)
    }

    /// The newest line that shows a monitor in a quorum, unless that quorum may have ended since.
    fn in_quorum_evidence(&self) -> Option<(&'a Observation, State)> {
        let is_candidate = |monitor: &&Monitor<'a>| {
            monitor.log_end().is_some()
                && !monitor.is_stopped()
                && monitor.find_latest(|fact| matches!(fact, Fact::Answer(_) | Fact::NoAnswer)).is_none()
        };
        let states = self.monitors.iter().filter(is_candidate).filter_map(Monitor::logged_state);
        let (state_evidence, state) =
            states.filter(|(_, state)| state.in_quorum()).max_by_key(|(state_evidence, _)| state_evidence.at())?;
        // The log of a killed or hung monitor also ends with it in quorum, so look for later failures in the other
        // logs.
        let is_later_failure = |observation: &Observation| {
            let is_out_of_quorum = matches!(observation.fact, Fact::State(state) if !state.in_quorum());
            is_out_of_quorum
                && observation.period.map(|period| period.first) > state_evidence.at().map(|at| at.plus(SECOND_US))
        };
        let has_ended = self.observations.iter().any(|observation| {
            observation.is_message(Message::ClientTimeout)
                || is_later_failure(observation)
                || is_outage_since(observation, state_evidence)
        });
        (state_evidence.period.is_some() && !has_ended).then_some((state_evidence, state))
    }

    fn find_epoch_rise(&self, newest: &QuorumClaim<'a>) -> Option<[(u64, &'a Observation); 2]> {
        // Skip probing monitors and outsiders, whose epochs may date from long before the command.
        let candidates = self.observations.iter().filter_map(|status| match &status.fact {
            Fact::Answer(answer) if answer.state == State::Electing && newest.contains(&status.monitors[0]) => {
                Some((answer.epoch?, status))
            }
            _ => None,
        });
        let quorums = self.status_claims().iter().filter_map(|claim| Some((claim.epoch?, claim.observation)));
        let mut epochs: Vec<_> = quorums.chain(candidates).collect();
        epochs.sort_by_key(|(epoch, _)| *epoch);
        let (first, last) = (*epochs.first()?, *epochs.last()?);
        let later_claims = self.status_claims().iter().filter(|claim| claim.observation.is_after(last.1));
        let age_secs = later_claims.filter_map(|claim| claim.age_secs).last().or(newest.age_secs);
        let is_recent = !newest.is_from_log() && age_secs < Some(MIN_STABLE_QUORUM_AGE_SECS);
        (is_recent && last.0 - first.0 > MAX_NORMAL_EPOCH_RISE).then_some([first, last])
    }

    fn find_storm(&self) -> Vec<&'a Observation> {
        let mut storm: Vec<&Observation> = Vec::new();
        let mut next_start = self.logs_end;
        for election in self.elections().rev() {
            let is_requested = matches!(election.fact, Fact::Election(Election { is_requested: true, .. }));
            // Measure from the election's start, so that a long election without a winner is not treated as part of a
            // storm.
            let is_within_storm_gap = election
                .period
                .zip(next_start)
                .is_some_and(|(period, next_start)| next_start.since(period.first) <= MAX_STORM_GAP_US);
            if is_requested || !is_within_storm_gap {
                break;
            }
            next_start = election.period.map(|period| period.first);
            storm.insert(0, election);
        }
        let is_long_enough =
            self.logs_end.zip(next_start).is_some_and(|(end, start)| end.since(start) >= MIN_STORM_DURATION_US);
        // The storm is over if its last election, and no other, included every monitor.
        let has_storm_ended = storm.split_last().is_some_and(|(last, earlier_elections)| {
            earlier_elections.iter().all(|election| {
                election.monitors.len() < last.monitors.len()
                    && election.monitors.iter().all(|name| last.is_about(name))
            })
        });
        if storm.len() >= MIN_STORM_ELECTIONS && is_long_enough && !has_storm_ended { storm } else { Vec::new() }
    }
}

/// Whether a quorum follows a client's error. An admin socket does not count, because it works without clients.
pub(super) fn has_client_recovered(observations: &[Observation], error: &Observation) -> bool {
    let mut claims = observations.iter().filter_map(QuorumClaim::from_observation);
    // A log that was pasted after an error without a timestamp may be older.
    claims.any(|claim| {
        !claim.is_from_socket() && (error.period.is_some() || !claim.is_from_log()) && claim.observation.is_after(error)
    })
}

fn has_left_since(monitor: &Monitor<'_>, claim: &QuorumClaim<'_>) -> bool {
    // If the claimed leader is now a peon, the quorum has changed. Its log does not show the new result, because only
    // the winner logs a victory.
    let has_left = |state: State| state == State::Probing || state == State::Peon && claim.leader == Some(monitor.name);
    let state = monitor.stuck_state().or(monitor.logged_state().filter(|(_, state)| has_left(*state)));
    state.is_some_and(|(state_evidence, _)| state_evidence.is_after(claim.observation))
        || monitor.observations.iter().any(|observation| is_outage_since(observation, claim.observation))
}

/// Returns whether `observation` is an ongoing outage that began no earlier than `quorum` was logged.
fn is_outage_since(observation: &Observation, quorum: &Observation) -> bool {
    observation.fact == Fact::Change(ClusterChange::NoQuorum)
        && observation.period.map(|period| period.first) >= quorum.at()
}
