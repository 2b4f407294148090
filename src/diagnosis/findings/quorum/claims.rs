//! Finds the quorums in the logs, and decides whether newer evidence has ended a quorum.

use monscope_core::mon::State;
use monscope_core::status_import::cluster::{ClusterView, MAX_HEALTH_LAG_SECS, is_monmap_outdated};

use super::{SECOND_US, VerdictInputs, is_outage_since};
use crate::evidence::observation::{Fact, Message, Observation, QuorumClaim};
use crate::findings::monitor::{Monitor, is_check_cleared, latest};

const MAX_HEALTH_LAG_US: i64 = MAX_HEALTH_LAG_SECS as i64 * SECOND_US;

impl<'a> VerdictInputs<'a, '_> {
    /// Returns the newest quorum in the logs, from either an election or a health check.
    pub(super) fn logged_claim(&self) -> Option<QuorumClaim<'a>> {
        let election = self
            .elections()
            .filter(|observation| !observation.monitors.is_empty())
            .filter_map(Observation::quorum_claim)
            .next_back();
        let Some(health_check) = self.logged_health_claim() else { return election };
        let Some(election) = election else { return Some(health_check) };

        let health_lag_us = health_check.observation.at()?.since(election.observation.at()?);
        if election.has_same_members(&health_check) {
            // Only the check gives the size of the monmap, which may have changed if the election is newer.
            let size = if health_lag_us >= 0 { health_check.size } else { None };
            return Some(QuorumClaim { size, ..election });
        }

        // A check that is logged soon after an election may still describe the previous quorum.
        Some(if health_lag_us > MAX_HEALTH_LAG_US { health_check } else { election })
    }

    /// Returns the quorum in the last logged `MON_DOWN` check, unless that has cleared.
    fn logged_health_claim(&self) -> Option<QuorumClaim<'a>> {
        let is_check = |line: &&Observation| line.period.is_some() && matches!(line.fact, Fact::Quorum(_));
        let check = latest(self.observations.iter().filter(is_check))?;
        if is_check_cleared(self.observations, check, "MON_DOWN") {
            return None;
        }
        check.quorum_claim()
    }

    /// Returns every quorum in status output, and the last one from each kind of log line.
    pub(super) fn all_claims(&self) -> Vec<QuorumClaim<'a>> {
        let undated_victory = latest(self.observations.iter().filter(|line| line.fact == Fact::UndatedVictory));

        let mut claims: Vec<_> = self.status_claims().iter().collect();
        claims.extend(undated_victory.map(QuorumClaim::without_details));
        claims.extend(self.logged_health_claim());
        claims.extend(self.logged_claim());
        claims
    }

    /// Whether the logs show a later epoch than `status`, or continue it with a different or undecided election.
    pub(super) fn is_outdated(&self, status: &QuorumClaim<'_>, logged_claim: Option<&QuorumClaim<'_>>) -> bool {
        if let Some(claim) = logged_claim
            && claim.is_newer_than(status)
        {
            let has_other_leader = claim.leader.zip(status.leader).is_some_and(|(new, old)| new != old);
            let has_other_epoch = claim.epoch.zip(status.epoch).is_some_and(|(new, old)| new != old);
            if has_other_epoch || has_other_leader || !claim.has_same_members(status) {
                return true;
            }
        }

        // A monitor that is out of quorum can call elections without ending the quorum.
        let has_outsider = status.size.is_some_and(|size| size > status.members.len());
        if has_outsider {
            return false;
        }

        let Some(election) = self.elections().next_back() else { return false };
        let is_undecided = election.monitors.is_empty() && !is_check_cleared(self.observations, election, "MON_DOWN");
        is_undecided && election.updates(status.observation)
    }

    /// Returns the last status output that is newer than `logged_claim`, if `outdated_status` is from `ceph -w`.
    /// `ceph health` is otherwise a last resort, but it may have been run after the log that outdates the status.
    pub(super) fn replace_outdated_status(
        &self,
        outdated_status: &QuorumClaim<'_>,
        logged_claim: Option<&QuorumClaim<'_>>,
    ) -> Option<QuorumClaim<'a>> {
        let is_watched = outdated_status.observation.watch_start.is_some();
        if !is_watched {
            return None;
        }

        let logged_claim = logged_claim?;
        self.status_claims()
            .iter()
            .filter(|claim| !claim.members.is_empty() && claim.is_newer_than(logged_claim))
            .last()
    }

    /// Whether nothing newer contradicts the claim.
    pub(super) fn is_still_valid(&self, claim: &QuorumClaim<'_>) -> bool {
        let has_left = |monitor: &Monitor<'_>| {
            monitor.status_answer().is_some_and(|(observation, _)| claim.is_ended_by(observation))
        };
        if self.members_of(claim).any(has_left)
            || is_monmap_outdated(claim.observation, self.observations)
            || self.is_contradicted_by_timeout(claim)
        {
            return false;
        }

        if claim.is_from_log() { self.is_logged_claim_valid(claim) } else { self.is_status_claim_valid(claim) }
    }

    fn members_of(&self, claim: &QuorumClaim<'_>) -> impl Iterator<Item = &Monitor<'a>> {
        self.monitors.iter().filter(|monitor| claim.contains(monitor.name))
    }

    fn is_contradicted_by_timeout(&self, claim: &QuorumClaim<'_>) -> bool {
        let mut timeouts = self.observations.iter().filter(|line| line.is_message(Message::ClientTimeout));
        if claim.is_from_log() {
            // A timeout without a timestamp is assumed to be newer than the logs.
            return timeouts.any(|timeout| timeout.is_after(claim.observation) || timeout.period.is_none());
        }

        // A client's timeout does not override what a monitor reports about itself.
        claim.observation.reporter.is_none() && timeouts.any(|timeout| timeout.is_after(claim.observation))
    }

    fn is_logged_claim_valid(&self, claim: &QuorumClaim<'_>) -> bool {
        if self.members_of(claim).any(|monitor| monitor.is_stopped() || has_left_since(monitor, claim)) {
            return false;
        }
        !self
            .elections()
            .any(|election| election.is_after(claim.observation) && self.may_replace_quorum(election, claim))
    }

    fn is_status_claim_valid(&self, claim: &QuorumClaim<'_>) -> bool {
        let monmap_size = claim.size.or(self.monmap.map(|monmap| monmap.members.len())).unwrap_or(claim.members.len());

        // A quorum with unknown members is ruled out only if too few monitors are left for a majority.
        if claim.members.is_empty() {
            let answers = self.monitors.iter().filter_map(Monitor::status_answer);
            let out_of_quorum_count = answers.filter(|(_, answer)| !answer.state.in_quorum()).count();
            let is_size_unknown = monmap_size == 0;
            return is_size_unknown || out_of_quorum_count < monmap_size.div_ceil(2);
        }

        // A log that was pasted after the status output may still be older, so it overrides the status only if it shows
        // that every member failed.
        let has_failed =
            |monitor: &Monitor<'_>| monitor.stop_evidence().iter().any(|stop| stop.is_after(claim.observation));
        if self.members_of(claim).all(has_failed) {
            return false;
        }

        // Check for stopped members, because a leader keeps reporting its quorum for ten seconds after its peons have
        // died.
        let dead_count = self.members_of(claim).filter(|monitor| is_reported_stopped(monitor, claim)).count();
        dead_count == 0 || claim.members.len() - dead_count > monmap_size / 2
    }

    /// Returns whether `election` may have replaced the quorum in `claim`. An election called by an out-of-quorum
    /// monitor can leave the quorum intact.
    fn may_replace_quorum(&self, election: &Observation, claim: &QuorumClaim<'_>) -> bool {
        let has_result = !election.monitors.is_empty();
        let is_in_quorum_afterward = |monitor: &Monitor<'_>| {
            let Some((state_evidence, state)) = monitor.logged_state() else { return false };
            let Some(logged_at) = state_evidence.at() else { return false };
            state.in_quorum() && election.at().is_none_or(|election_at| logged_at > election_at)
        };
        has_result || !self.members_of(claim).any(is_in_quorum_afterward)
    }

    /// Returns whether a member's own log extends to the time at which the quorum formed. The cluster log is not
    /// enough: it is written only with a quorum, so it cannot show that the quorum ended.
    pub(super) fn has_member_log(&self, claim: &QuorumClaim<'_>) -> bool {
        // Allow 1 ms of slack, because the timeline adds microseconds to order events that have the same timestamp.
        let formed_at = claim.observation.at().map(|at| at.plus(-SECOND_US / 1_000));
        self.members_of(claim).any(|monitor| formed_at.is_none_or(|at| monitor.log_end().is_some_and(|end| end >= at)))
    }
}

/// Whether output without a timestamp shows that the monitor is stopped, and is not known to be older than `claim`.
fn is_reported_stopped(monitor: &Monitor<'_>, claim: &QuorumClaim<'_>) -> bool {
    monitor.stop_evidence().iter().any(|stop| stop.period.is_none() && !claim.observation.is_after(stop))
}

fn has_left_since(monitor: &Monitor<'_>, claim: &QuorumClaim<'_>) -> bool {
    if let Some((state_evidence, state)) = monitor.logged_state()
        && state_evidence.is_after(claim.observation)
    {
        // If the claimed leader is now a peon, the quorum has changed. Its log does not show the new result, because
        // only the winner logs a victory.
        let is_former_leader = state == State::Peon && claim.leader == Some(monitor.name);
        if state == State::Probing || is_former_leader || monitor.stuck_state().is_some() {
            return true;
        }
    }
    monitor.observations.iter().any(|observation| is_outage_since(observation, claim.observation))
}
