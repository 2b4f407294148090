//! Phase 1 of Paxos: a new leader collects the state of every peon before it proposes values or grants leases.

use super::MonitorResult;
use crate::effect::{Outcome, Write};
use crate::message::{Paxos as PaxosMessage, PaxosOp};
use crate::paxos::{Accepted, PaxosStore, PeerVersions, Phase};
use crate::{Branch, Monitor, Rank, State, Time, Timer};

/// The gap between a monitor's proposal numbers. Each number is a multiple of this step plus the monitor's rank.
const PROPOSAL_NUMBER_STEP: u64 = 100;

impl Monitor {
    /// COLLECT: picks a proposal number above `old_pn`, and asks every peon for a promise and its state.
    pub(super) fn collect(&mut self, now: Time, old_pn: u64, out: &mut Outcome) -> MonitorResult {
        out.path.take(Branch::Collect1);
        self.paxos.phase = Phase::Recovering;
        Self::assert_that(self.state == State::Leader, Branch::Collect1, out)?;

        out.path.take(Branch::Collect2);
        self.paxos.peers.clear();
        self.paxos.uncommitted = self.store.paxos.uncommitted().cloned();
        if let Some(uncommitted) = &self.paxos.uncommitted {
            out.path.take2(Branch::Collect3, uncommitted.version, uncommitted.pn);
        }

        let pn = self.new_proposal_number(self.paxos.accepted_pn.max(old_pn), out);
        self.paxos.accepted_pn = pn;
        out.path.take1(Branch::Collect4, pn);
        self.paxos.num_last = 1;
        out.path.take(Branch::Collect5);

        let peons = self.members();
        out.path.take1(Branch::Collect6, peons);
        for to in peons.iter() {
            self.send_paxos(to, PaxosOp::Collect, pn, out);
        }

        out.path.take(Branch::Collect7);
        self.arm_timer(now, Timer::Collect, self.accept_timeout_duration(), out);
        Ok(())
    }

    /// NEW-PN: returns a proposal number above `floor` and all of this monitor's earlier ones. Its last two digits are
    /// the rank, which makes it unique.
    fn new_proposal_number(&mut self, floor: u64, out: &mut Outcome) -> u64 {
        let last_pn = self.store.paxos.last_pn.max(floor);
        let rank = self.rank.map_or(0, |rank| u64::from(rank.0));
        let pn = (last_pn / PROPOSAL_NUMBER_STEP + 1) * PROPOSAL_NUMBER_STEP + rank;

        self.store.paxos.last_pn = pn;
        Self::persist(Write::LastPn(pn), out);
        out.path.take2(Branch::NewPn, floor, pn);
        pn
    }

    /// HANDLE-COLLECT: replies with this peon's promise, any versions that the leader lacks, and any uncommitted value.
    pub(super) fn handle_collect(
        &mut self,
        now: Time,
        from: Rank,
        message: &PaxosMessage,
        out: &mut Outcome,
    ) -> MonitorResult {
        out.path.take(Branch::HandleCollect1);
        Self::assert_that(self.state == State::Peon, Branch::HandleCollect1, out)?;

        out.path.take(Branch::HandleCollect2);
        self.paxos.phase = Phase::Recovering;
        out.path.take(Branch::HandleCollect3);
        self.arm_timer(now, Timer::LeaseTimeout, self.lease_timeout_duration(), out);

        let last_committed = self.store.paxos.last_committed;
        if message.first_committed > last_committed + 1 {
            out.path.take2(Branch::HandleCollect4, message.first_committed, last_committed);
            return self.bootstrap(now, out);
        }
        out.path.take2(Branch::HandleCollect5, self.store.paxos.first_committed, last_committed);

        out.path.take2(Branch::HandleCollect6, message.pn, self.paxos.accepted_pn);
        if message.pn > self.paxos.accepted_pn {
            self.paxos.accepted_pn = message.pn;
            self.store.paxos.accepted_pn = message.pn;
            Self::persist(Write::AcceptedPn(message.pn), out);
        }
        let pn = self.paxos.accepted_pn;
        out.path.take1(Branch::HandleCollect7, pn);

        let missing_versions = self.store.paxos.share_beyond(message.last_committed);
        if missing_versions.is_some() {
            out.path.take2(Branch::HandleCollect8, message.last_committed, last_committed);
        }

        let mut uncommitted = None;
        if message.last_committed <= last_committed
            && let Some(accepted) = self.store.paxos.uncommitted()
        {
            out.path.take2(Branch::HandleCollect9, accepted.version, accepted.pn);
            uncommitted = Some(Box::new(accepted.clone()));
        }

        out.path.take1(Branch::HandleCollect10, pn);
        self.send_paxos_with_versions(from, PaxosOp::Last { uncommitted }, pn, missing_versions, out);
        Ok(())
    }

    /// HANDLE-LAST: handles a peon's reply to the leader's collect message. Ceph calls this reply "last".
    pub(super) fn handle_last(
        &mut self,
        now: Time,
        from: Rank,
        message: &PaxosMessage,
        out: &mut Outcome,
    ) -> MonitorResult {
        if self.state != State::Leader {
            out.path.take(Branch::HandleLast1);
            return Ok(());
        }

        out.path.take2(Branch::HandleLast2, message.first_committed, message.last_committed);
        self.record_peer_versions(PeerVersions { peer: from, last: message.last_committed });
        if message.first_committed > self.store.paxos.last_committed + 1 {
            out.path.take2(Branch::HandleLast3, message.first_committed, self.store.paxos.last_committed);
            return self.bootstrap(now, out);
        }

        out.path.take2(Branch::HandleLast4, message.last_committed, self.store.paxos.last_committed);
        let mut needs_refresh = false;
        if let Some(versions) = &message.share {
            needs_refresh = self.store_committed_versions(versions, out);
        }
        if let Some(uncommitted) = &self.paxos.uncommitted
            && uncommitted.version <= self.store.paxos.last_committed
        {
            self.paxos.uncommitted = None;
        }

        if let Some(PeerVersions { peer, last }) = self.catch_up_peers(out) {
            out.path.take3(Branch::HandleLast5Gap, peer, last, self.store.paxos.first_committed);
            return self.bootstrap(now, out);
        }

        if message.pn > self.paxos.accepted_pn {
            out.path.take2(Branch::HandleLast6, message.pn, self.paxos.accepted_pn);
            self.cancel_timer(Timer::Collect, out);
            self.collect(now, message.pn, out)?;
        } else if message.pn == self.paxos.accepted_pn {
            self.paxos.num_last += 1;
            out.path.take2(Branch::HandleLast7, self.paxos.num_last, self.quorum);
            self.merge_uncommitted(message, out);
            if self.paxos.num_last == self.quorum.len() {
                let has_refreshed = self.finish_collect(now, out)?;
                if has_refreshed {
                    needs_refresh = false;
                }
            }
        } else {
            out.path.take2(Branch::HandleLast8, message.pn, self.paxos.accepted_pn);
        }

        if needs_refresh {
            out.path.take(Branch::HandleLast9);
            self.bootstrap_if_monmap_changed(now, out)?;
        }
        Ok(())
    }

    /// HANDLE-LAST-7: keeps the uncommitted value with the highest proposal number.
    fn merge_uncommitted(&mut self, message: &PaxosMessage, out: &mut Outcome) {
        let PaxosOp::Last { uncommitted: Some(uncommitted) } = &message.op else {
            return;
        };

        let (best_pn, best_version) = self.paxos.uncommitted.as_ref().map_or((0, 0), |best| (best.pn, best.version));
        let is_peer_up_to_date =
            message.last_committed >= self.store.paxos.last_committed && message.last_committed + 1 >= best_version;
        if uncommitted.pn >= best_pn && is_peer_up_to_date {
            out.path.take2(Branch::HandleLast7Uncommitted, uncommitted.version, uncommitted.pn);
            self.paxos.uncommitted = Some(Accepted { version: message.last_committed + 1, ..(**uncommitted).clone() });
        }
    }

    /// Ends recovery once all peons have replied: proposes a previous leader's uncommitted value, or else grants
    /// leases. Returns whether `refresh` was called.
    fn finish_collect(&mut self, now: Time, out: &mut Outcome) -> MonitorResult<bool> {
        self.cancel_timer(Timer::Collect, out);
        self.paxos.peers.clear();

        let next_version = self.store.paxos.last_committed + 1;
        if let Some(uncommitted) = self.paxos.uncommitted.take_if(|uncommitted| uncommitted.version == next_version) {
            out.path.take2(Branch::HandleLast7Previous, uncommitted.version, uncommitted.pn);
            self.paxos.phase = Phase::UpdatingPrevious;
            self.begin_proposal(now, uncommitted.value, out)?;
            return Ok(false);
        }

        self.extend_lease(now, out);
        if !self.bootstrap_if_monmap_changed(now, out)? {
            self.finish_round(now, out)?;
        }
        Ok(true)
    }

    /// HANDLE-LAST-5: sends each peon the versions that it lacks. Stops at and returns the first peon whose missing
    /// versions have been trimmed.
    fn catch_up_peers(&self, out: &mut Outcome) -> Option<PeerVersions> {
        let PaxosStore { first_committed, last_committed, .. } = self.store.paxos;
        for peer_versions in &self.paxos.peers {
            if first_committed > 1 && peer_versions.last + 1 < first_committed {
                return Some(*peer_versions);
            }
            if peer_versions.last < last_committed {
                out.path.take3(Branch::HandleLast5, peer_versions.peer, peer_versions.last, last_committed);
                let missing_versions = self.store.paxos.share_beyond(peer_versions.last);
                self.send_paxos_with_versions(peer_versions.peer, PaxosOp::Commit, 0, missing_versions, out);
            }
        }
        None
    }

    /// Inserts or replaces a peon's entry in `paxos.peers`, which stays sorted by rank.
    fn record_peer_versions(&mut self, versions: PeerVersions) {
        match self.paxos.peers.binary_search_by_key(&versions.peer, |entry| entry.peer) {
            Ok(index) => self.paxos.peers[index] = versions,
            Err(index) => self.paxos.peers.insert(index, versions),
        }
    }
}
