//! Checks SAFE-8 to SAFE-10: committed values, proposal numbers and quorum intersection.

use std::collections::VecDeque;

use monscope_mon::effect::{Effect, Write};
use monscope_mon::monmap::AddrSet;
use monscope_mon::paxos::{Accepted, Value};
use monscope_mon::{Addr, Branch, Kind, MonId};

use super::{MAX_RECENT_ENTRIES, Observation, PreviousState, ViolationReporter, push_bounded};
use crate::{EventId, Property};

/// The last observed Paxos state in one monitor's store.
#[derive(Clone, Debug, Default)]
struct StoreState {
    last_committed: u64,
    /// The latest event that changed `last_committed` or `accepted`.
    changed_by: Option<EventId>,
    /// The last value that the monitor accepted, even if its store has since cleared it.
    accepted: Option<Accepted>,
    /// The send event of this monitor's last accept message that a leader counted.
    counted_accept: Option<EventId>,
    /// Whether this monitor has counted the same accept message twice since its last victory.
    has_counted_duplicate: bool,
}

#[derive(Clone, Debug)]
struct CommittedVersion {
    number: u64,
    value: Value,
    event: EventId,
}

/// A quorum, and the victory event that formed it.
#[derive(Clone, Copy, Debug)]
struct FormedQuorum {
    monmap_epoch: u32,
    members: AddrSet,
    event: EventId,
}

/// Remembers recent Paxos commits and quorums, and checks new ones against them.
#[derive(Clone, Debug, Default)]
pub(super) struct HistoryChecker {
    stores: Vec<StoreState>,
    /// The highest version ever committed.
    newest_version: u64,
    recent_commits: VecDeque<CommittedVersion>,
    recent_quorums: VecDeque<FormedQuorum>,
    /// The highest plain value ever committed. Each request has a higher value than those before it.
    highest_value: u32,
    /// The version and event of the latest commit that contradicted an earlier one.
    pub(super) conflict: Option<(u64, EventId)>,
    /// The latest commit that came too early because the leader had counted a duplicated accept message.
    pub(super) miscounted_commit: Option<EventId>,
}

impl HistoryChecker {
    /// Creates a checker for a cluster in which a majority has all Paxos versions up to `newest_version`.
    pub(super) fn new(monitor_count: usize, newest_version: u64) -> Self {
        Self { stores: vec![StoreState::default(); monitor_count], newest_version, ..Self::default() }
    }

    pub(super) fn forget_store(&mut self, mon: MonId) {
        self.stores[mon.index()] = StoreState::default();
    }

    pub(super) fn check(
        &mut self,
        observation: &Observation<'_>,
        has_wiped_store: bool,
        mon_by_addr: impl Fn(Addr) -> Option<MonId>,
        reporter: &mut ViolationReporter<'_>,
    ) {
        let mut violations = Vec::new();
        let buffered_reporter = &mut ViolationReporter { violations: &mut violations };
        self.check_durability(observation, buffered_reporter);
        self.check_commits(observation, mon_by_addr, buffered_reporter);
        self.check_quorums_intersect(observation, buffered_reporter);

        // The checks also record commits and quorums, so they run even if their violations are discarded.
        if !has_wiped_store {
            reporter.violations.append(&mut violations);
        }
    }

    /// Checks SAFE-8: a monitor loses committed versions only during a full sync, and all stores agree.
    fn check_durability(&self, observation: &Observation<'_>, reporter: &mut ViolationReporter<'_>) {
        let paxos = &observation.monitor.store.paxos;
        let previous_store = &self.stores[observation.monitor.id.index()];
        if paxos.last_committed == previous_store.last_committed {
            return;
        }

        let has_lost_commits = paxos.last_committed < previous_store.last_committed;
        if has_lost_commits && !observation.monitor.store.sync.in_sync {
            reporter.report(Property::Committed, previous_store.changed_by);
        }

        for version in &self.recent_commits {
            let Value::Monmap(map) = &version.value else {
                continue;
            };
            let stored_map = paxos.maps.iter().find(|(number, _)| *number == version.number);
            let is_same_map = stored_map.is_none_or(|(_, stored_map)| stored_map == map);
            reporter.ensure(is_same_map, Property::Committed, Some(version.event));
        }
    }

    /// Checks SAFE-8: every quorum member accepted each committed value, and the value never changes.
    fn check_commits(
        &mut self,
        observation: &Observation<'_>,
        mon_by_addr: impl Fn(Addr) -> Option<MonId>,
        reporter: &mut ViolationReporter<'_>,
    ) {
        for effect in observation.effects_if(observation.has_commit) {
            let Effect::Committed { version, value, by: acceptors } = effect else {
                continue;
            };

            let peers = acceptors.iter().filter(|addr| *addr != observation.monitor.addr).filter_map(&mon_by_addr);
            for peer in peers {
                let peer_store = &self.stores[peer.index()];
                if has_accepted(peer_store, *version, value) {
                    continue;
                }
                reporter.report(Property::Committed, peer_store.changed_by);
                if self.stores[observation.monitor.id.index()].has_counted_duplicate {
                    self.miscounted_commit = Some(observation.event.id);
                }
            }
            self.check_version_unchanged(*version, value, observation.event.id, reporter);
        }
    }

    /// Checks a commit against the earlier ones. A recent version must keep its value, a version too old to be
    /// remembered must not have a new value, and any other version must be the newest.
    fn check_version_unchanged(
        &mut self,
        version_number: u64,
        value: &Value,
        event: EventId,
        reporter: &mut ViolationReporter<'_>,
    ) {
        let is_new_value = matches!(*value, Value::Plain(number) if number > self.highest_value);
        if let Value::Plain(number) = *value {
            self.highest_value = self.highest_value.max(number);
        }

        if let Some(recorded) = self.recent_commits.iter().find(|version| version.number == version_number) {
            if recorded.value != *value {
                reporter.report(Property::Committed, Some(recorded.event));
                self.conflict = Some((version_number, event));
            }
            return;
        }

        // A leader that resumes after a pause can commit a forgotten version again, but never with a new value.
        let is_forgotten = self.recent_commits.len() == MAX_RECENT_ENTRIES
            && self.recent_commits.iter().all(|version| version_number < version.number);
        if is_forgotten {
            if is_new_value {
                reporter.report(Property::Committed, None);
                self.conflict = Some((version_number, event));
            }
            return;
        }

        reporter.ensure(version_number > self.newest_version, Property::Committed, None);
        self.newest_version = self.newest_version.max(version_number);
        let version = CommittedVersion { number: version_number, value: value.clone(), event };
        push_bounded(&mut self.recent_commits, version);
    }

    fn check_quorums_intersect(&mut self, observation: &Observation<'_>, reporter: &mut ViolationReporter<'_>) {
        let monmap_epoch = observation.monitor.monmap.epoch;
        // Skip monmap epoch 0: a new cluster's monitors can start with different monmaps, so their quorums need not
        // overlap.
        if monmap_epoch == 0 {
            return;
        }

        for (_, quorum) in observation.victories() {
            let members = observation.monitor.monmap.addrs_of(quorum);
            let is_disjoint =
                |earlier: &&FormedQuorum| earlier.monmap_epoch == monmap_epoch && !earlier.members.intersects(members);
            if let Some(earlier) = self.recent_quorums.iter().find(is_disjoint) {
                reporter.report(Property::QuorumsMeet, Some(earlier.event));
            }
            push_bounded(&mut self.recent_quorums, FormedQuorum { monmap_epoch, members, event: observation.event.id });
        }
    }

    pub(super) fn record(&mut self, observation: &Observation<'_>) {
        self.record_counted_accept(observation);

        let paxos = &observation.monitor.store.paxos;
        let store = &mut self.stores[observation.monitor.id.index()];
        if store.last_committed != paxos.last_committed {
            store.last_committed = paxos.last_committed;
            store.changed_by = Some(observation.event.id);
        }
        if paxos.accepted.is_some() && paxos.accepted != store.accepted {
            store.accepted.clone_from(&paxos.accepted);
            store.changed_by = Some(observation.event.id);
        }
    }

    /// An accept message for the previous version is counted for the current one, so a duplicate can complete a vote.
    fn record_counted_accept(&mut self, observation: &Observation<'_>) {
        let leader = observation.monitor.id.index();
        if observation.has_victory {
            self.stores[leader].has_counted_duplicate = false;
        }

        let event = observation.event;
        if event.message == Some(Kind::Accept)
            && observation.took_branch(Branch::HandleAccept4)
            && let Some(peer) = event.peer
        {
            let previous_accept = std::mem::replace(&mut self.stores[peer.index()].counted_accept, event.cause);
            self.stores[leader].has_counted_duplicate |= previous_accept == event.cause;
        }
    }
}

/// Checks SAFE-9: proposal numbers never decrease, and the last two digits of a new one are the proposer's rank. A
/// monitor in a full sync is exempt, because it copies another monitor's proposal numbers.
pub(super) fn check_proposal_numbers(
    observation: &Observation<'_>,
    previous: &PreviousState,
    reporter: &mut ViolationReporter<'_>,
) {
    let paxos = &observation.monitor.store.paxos;
    if paxos.last_pn == previous.last_pn && paxos.accepted_pn == previous.accepted_pn {
        return;
    }

    // Accept both the old and the new rank, because handling the input may have changed it.
    let allowed_ranks = [observation.monitor.rank, previous.rank];
    let ends_in_own_rank = |pn: u64| allowed_ranks.iter().flatten().any(|rank| pn % 100 == u64::from(rank.0));

    let mut is_valid = paxos.last_pn >= previous.last_pn && paxos.accepted_pn >= previous.accepted_pn;
    let mut last_pn = previous.last_pn;
    for effect in observation.effects {
        if let Effect::Persist(Write::LastPn(pn)) = effect {
            is_valid &= *pn > last_pn && ends_in_own_rank(*pn);
            last_pn = *pn;
        }
    }

    let is_syncing = observation.monitor.store.sync.in_sync;
    reporter.ensure(is_valid || is_syncing, Property::ProposalNumbers, previous.last_pn_changed_by);
}

/// Returns whether a peer accepted `value` as `version`. A peer that has already committed that version counts too.
fn has_accepted(peer_store: &StoreState, version: u64, value: &Value) -> bool {
    let accepted = peer_store.accepted.as_ref();
    peer_store.last_committed >= version
        || accepted.is_some_and(|accepted| accepted.version == version && accepted.value == *value)
}
