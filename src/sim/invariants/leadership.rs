//! Checks SAFE-6 and SAFE-7: each epoch has at most one active leader, and the election strategy permits that monitor
//! to lead.

use std::collections::VecDeque;

use monscope_mon::paxos::Phase;
use monscope_mon::{MonId, Monitor, Rank, RankSet, State, Strategy};

use super::{Observation, ViolationReporter, push_bounded};
use crate::{EventId, Property};

/// The event at which a monitor proposed, won or became the active leader in an election epoch.
#[derive(Clone, Copy, Debug)]
struct EpochEvent {
    epoch: u32,
    mon: MonId,
    event: EventId,
}

/// A monitor's state and leader in an election epoch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Role {
    epoch: u32,
    state: State,
    leader: Option<Rank>,
}

/// The role of a monitor that has never run.
const INITIAL_ROLE: Role = Role { epoch: 0, state: State::Down, leader: None };

/// The event at which a monitor became the peon of a leader in an election epoch.
#[derive(Clone, Copy, Debug)]
struct FollowedLeader {
    epoch: u32,
    leader: Rank,
    event: EventId,
}

#[derive(Clone, Debug, Default)]
pub(super) struct LeadershipChecker {
    roles: Vec<Role>,
    /// For each monitor, the last time that it became a peon.
    followed_leaders: Vec<Option<FollowedLeader>>,
    /// The recent events at which a leader finished the Paxos collect phase.
    leader_activations: VecDeque<EpochEvent>,
    /// For each monitor, the last epoch in which it was an active leader.
    active_epochs: Vec<Option<u32>>,
    victories: VecDeque<EpochEvent>,
    round_starts: VecDeque<EpochEvent>,
    /// The latest event that may have prevented the delivery of an election message.
    last_disturbance: Option<EventId>,
}

impl LeadershipChecker {
    pub(super) fn new(monitor_count: usize) -> Self {
        Self {
            roles: vec![INITIAL_ROLE; monitor_count],
            followed_leaders: vec![None; monitor_count],
            active_epochs: vec![None; monitor_count],
            ..Self::default()
        }
    }

    pub(super) fn forget_followed_leader(&mut self, mon: MonId) {
        self.followed_leaders[mon.index()] = None;
    }

    pub(super) const fn record_disturbance(&mut self, event: EventId) {
        self.last_disturbance = Some(event);
    }

    pub(super) fn check(
        &self,
        observation: &Observation<'_>,
        has_wiped_store: bool,
        reporter: &mut ViolationReporter<'_>,
    ) {
        let monitor = observation.monitor;
        if !observation.is_sole_member() {
            for (epoch, _) in observation.victories() {
                self.check_single_victory(monitor, epoch, reporter);
            }
        }
        if observation.has_exited || !monitor.state.in_quorum() {
            return;
        }

        let mon_index = monitor.id.index();
        let epoch = observation.epoch();
        if monitor.state == State::Peon
            && let Some(followed) = self.followed_leaders[mon_index]
            && followed.epoch == epoch
        {
            let is_same_leader = monitor.leader == Some(followed.leader);
            reporter.ensure(is_same_leader, Property::OneLeaderFollowed, Some(followed.event));
        }

        // Only the leader that becomes active later reports a pair, and only once.
        if is_active_leader(monitor) && !has_wiped_store && self.active_epochs[mon_index] != Some(epoch) {
            for rival in rivals(&self.leader_activations, epoch, monitor.id) {
                reporter.report(Property::OneLeaderActive, Some(rival.event));
            }
        }

        if role_of(monitor) != self.roles[mon_index] && !observation.is_sole_member() {
            reporter.ensure(has_valid_leader(monitor), Property::RankOrder, None);
        }
    }

    /// Checks SAFE-6c: at most one monitor wins an election round in which all messages arrived in time. `World`
    /// discards the violation if a fault is still in effect.
    fn check_single_victory(&self, monitor: &Monitor, epoch: u32, reporter: &mut ViolationReporter<'_>) {
        let Some(rival) = rivals(&self.victories, epoch, monitor.id).next() else {
            return;
        };
        let round_epoch = epoch.wrapping_sub(1);
        let Some(round_start) = self.round_starts.iter().find(|entry| entry.epoch == round_epoch) else {
            // The round is too old to be in `round_starts`, so assume that messages were lost, and report nothing.
            return;
        };

        let was_disturbed = self.last_disturbance.is_some_and(|disturbance| disturbance >= round_start.event);
        if !was_disturbed {
            reporter.report(Property::OneVictory, Some(rival.event));
        }
    }

    pub(super) fn record(&mut self, observation: &Observation<'_>) {
        let monitor = observation.monitor;
        let event = observation.event.id;
        let entry_for_epoch = |epoch| EpochEvent { epoch, mon: monitor.id, event };

        for (epoch, _) in observation.victories() {
            push_bounded(&mut self.victories, entry_for_epoch(epoch));
        }

        // Record only the first proposal in each epoch.
        let epoch = observation.epoch();
        if monitor.elector.electing_me() && !self.round_starts.iter().any(|round| round.epoch == epoch) {
            push_bounded(&mut self.round_starts, entry_for_epoch(epoch));
        }

        let role = role_of(monitor);
        if role != self.roles[monitor.id.index()] {
            self.roles[monitor.id.index()] = role;
            if let (State::Peon, Some(leader)) = (monitor.state, monitor.leader) {
                self.followed_leaders[monitor.id.index()] = Some(FollowedLeader { epoch, leader, event });
            }
        }

        let is_duplicate = |entry: &EpochEvent| entry.epoch == epoch && entry.mon == monitor.id;
        if is_active_leader(monitor) && !self.leader_activations.iter().any(is_duplicate) {
            push_bounded(&mut self.leader_activations, entry_for_epoch(epoch));
            self.active_epochs[monitor.id.index()] = Some(epoch);
        }
    }
}

fn role_of(monitor: &Monitor) -> Role {
    Role { epoch: monitor.elector.epoch(), state: monitor.state, leader: monitor.leader }
}

/// Returns the entries for `epoch` from monitors other than `mon`, latest first.
fn rivals(entries: &VecDeque<EpochEvent>, epoch: u32, mon: MonId) -> impl Iterator<Item = &EpochEvent> {
    entries.iter().rev().filter(move |entry| entry.epoch == epoch && entry.mon != mon)
}

/// Returns whether the monitor leads at least one peon and has finished its collect phase.
fn is_active_leader(monitor: &Monitor) -> bool {
    monitor.state == State::Leader && monitor.paxos.phase == Phase::Active && monitor.quorum.len() > 1
}

/// Returns whether the election strategy allows this monitor's current leader to lead.
///
/// Using the current monmap is safe: had it changed since the election, the quorum would have ended.
fn has_valid_leader(monitor: &Monitor) -> bool {
    let (Some(own_rank), Some(leader)) = (monitor.rank, monitor.leader) else {
        return false;
    };
    let strategy = monitor.monmap.rules.strategy;
    let disallowed = if strategy == Strategy::Classic { RankSet::EMPTY } else { monitor.monmap.disallowed_leaders() };

    let is_leader_allowed = !disallowed.contains(leader);
    match monitor.state {
        State::Leader => is_leader_allowed && leader == own_rank,
        State::Peon if strategy == Strategy::Connectivity => is_leader_allowed && leader != own_rank,
        // The lowest rank wins, so a peon can have a lower rank than its leader only if it may not lead.
        State::Peon => is_leader_allowed && (leader < own_rank || disallowed.contains(own_rank)),
        _ => true,
    }
}
