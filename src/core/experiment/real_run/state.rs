//! The state of a real cluster at one instant, rebuilt from recorded events. The leader is determined by the same rules
//! as in the simulator's `World`.

use std::collections::{BTreeMap, BTreeSet};

use super::RealEvent;
use crate::mon::{MonId, State};

#[derive(Clone, Copy, Debug)]
pub struct RealMonitor {
    /// The last logged state. A newly started process is `Down` until it logs one.
    pub state: State,
    pub epoch: u32,
    pub leader: Option<MonId>,
    pub is_paused: bool,
    pub has_exited_quorum: bool,
}

const STOPPED_MONITOR: RealMonitor =
    RealMonitor { state: State::Down, epoch: 0, leader: None, is_paused: false, has_exited_quorum: false };

#[derive(Clone, Debug, Default)]
pub struct RealState {
    monitors: BTreeMap<MonId, RealMonitor>,
    /// The quorum of each monitor's last victory.
    quorum_by_leader: BTreeMap<MonId, Vec<MonId>>,
    /// The votes for each candidate and epoch. A candidate keeps a vote even if the voter then defers to another.
    voters_by_candidate_epoch: BTreeMap<(MonId, u32), Vec<MonId>>,
    /// Both directions of each link that is cut.
    pub cut_links: BTreeSet<(MonId, MonId)>,
    /// The monitors that have been in a quorum at any time so far.
    pub ever_in_quorum: BTreeSet<MonId>,
    pub victory_count: u32,
}

impl RealState {
    pub(super) fn apply(&mut self, mon: MonId, event: &RealEvent) {
        if let RealEvent::Role { state: State::Electing, epoch, leader: Some(candidate) } = *event {
            let voters = self.voters_by_candidate_epoch.entry((candidate, epoch)).or_default();
            if !voters.contains(&mon) {
                voters.push(mon);
            }
        }

        let monitor = self.monitors.entry(mon).or_insert(STOPPED_MONITOR);
        match *event {
            RealEvent::Role { state, epoch, leader } => *monitor = RealMonitor { state, epoch, leader, ..*monitor },
            RealEvent::Victory { ref quorum, .. } => {
                self.quorum_by_leader.insert(mon, quorum.clone());
                self.ever_in_quorum.extend(quorum);
                self.victory_count += 1;
            }
            RealEvent::Start | RealEvent::Stop => *monitor = STOPPED_MONITOR,
            RealEvent::Pause => monitor.is_paused = true,
            RealEvent::Resume => monitor.is_paused = false,
            RealEvent::QuorumExit => monitor.has_exited_quorum = true,
            RealEvent::QuorumEnter => monitor.has_exited_quorum = false,
            RealEvent::Cut(peer) => self.cut_links.extend([(mon, peer), (peer, mon)]),
            RealEvent::Heal(peer) => self.cut_links.retain(|link| ![(mon, peer), (peer, mon)].contains(link)),
        }
    }

    pub fn monitor(&self, mon: MonId) -> RealMonitor {
        self.monitors.get(&mon).copied().unwrap_or(STOPPED_MONITOR)
    }

    pub fn is_running(&self, mon: MonId) -> bool {
        self.monitor(mon).state != State::Down && !self.monitor(mon).is_paused
    }

    pub fn voters_for(&self, candidate: MonId) -> &[MonId] {
        self.voters_by_candidate_epoch.get(&(candidate, self.monitor(candidate).epoch)).map_or(&[], Vec::as_slice)
    }

    pub fn quorum_of(&self, leader: MonId) -> &[MonId] {
        self.quorum_by_leader.get(&leader).map_or(&[], Vec::as_slice)
    }

    /// Returns every monitor that considers itself the leader.
    pub fn leaders(&self) -> impl Iterator<Item = MonId> {
        self.monitors.iter().filter(|(_, monitor)| monitor.state == State::Leader).map(|(mon, _)| *mon)
    }

    /// Returns the leader that all members of its quorum follow in the same epoch, if there is one.
    pub fn leader(&self) -> Option<MonId> {
        self.leaders().find(|leader| self.is_followed_by_quorum(*leader))
    }

    fn is_followed_by_quorum(&self, leader: MonId) -> bool {
        let epoch = self.monitor(leader).epoch;
        let is_following = |mon: &MonId| {
            let monitor = self.monitor(*mon);
            monitor.state.in_quorum() && monitor.leader == Some(leader) && monitor.epoch == epoch
        };
        let quorum = self.quorum_of(leader);
        !quorum.is_empty() && quorum.iter().all(is_following)
    }

    /// Returns the leader if its whole quorum is running and reachable, so that maps can be updated.
    pub fn serving_leader(&self) -> Option<MonId> {
        let leader = self.leader()?;
        let is_available = |mon: &MonId| self.is_running(*mon) && !self.cut_links.contains(&(leader, *mon));
        self.quorum_of(leader).iter().all(is_available).then_some(leader)
    }
}
