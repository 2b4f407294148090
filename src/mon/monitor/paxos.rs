//! Paxos initialization, message dispatch and timeouts. Mirrors `src/mon/Paxos.cc`, together with
//! [`recovery`](super::recovery), [`commit`](super::commit) and [`lease`](super::lease).

use std::sync::Arc;

use super::MonitorResult;
use crate::effect::{Outcome, Write};
use crate::message::{Body, Message, Paxos as PaxosMessage, PaxosOp};
use crate::paxos::{Phase, Share, Value};
use crate::{Branch, Monitor, Rank, RankSet, Span, State, Time, Timer};

const PAXOS_TIMERS: [Timer; 5] =
    [Timer::Collect, Timer::Accept, Timer::LeaseRenew, Timer::LeaseAck, Timer::LeaseTimeout];

impl Monitor {
    // -- Entry points

    /// RESTART: cancels the timers and proposals, and returns to the recovering phase.
    pub(super) fn paxos_restart(&mut self, out: &mut Outcome) {
        out.path.take(Branch::PaxosRestart);
        self.cancel_paxos_timers(out);
        self.discard_proposals();
        self.paxos.phase = Phase::Recovering;
    }

    pub(super) fn leader_init(&mut self, now: Time, out: &mut Outcome) -> MonitorResult {
        out.path.take(Branch::LeaderInit1);
        self.cancel_paxos_timers(out);
        self.discard_proposals();

        if self.quorum.len() == 1 {
            out.path.take1(Branch::LeaderInit2, self.quorum);
            self.become_active(out);
            return self.propose_next(now, out);
        }

        out.path.take1(Branch::LeaderInit3, self.quorum);
        self.paxos.phase = Phase::Recovering;
        self.paxos.lease_expire = Time::ZERO;
        self.collect(now, 0, out)
    }

    pub(super) fn peon_init(&mut self, now: Time, out: &mut Outcome) {
        out.path.take(Branch::PeonInit);
        self.cancel_paxos_timers(out);
        self.discard_proposals();
        self.paxos.phase = Phase::Recovering;
        self.paxos.lease_expire = Time::ZERO;
        self.arm_timer(now, Timer::LeaseTimeout, self.lease_timeout_duration(), out);
    }

    /// Discards the in-flight value and the queued proposals. Requests from this monitor's own clients wait for the
    /// next quorum. Forwarded requests are dropped, because the peons resend them.
    fn discard_proposals(&mut self) {
        self.paxos.new_value = None;
        self.paxos.proposals.clear();
        let own_requests = self.pending_requests.drain(..).filter(|entry| entry.by.is_none());
        self.waiting.extend(own_requests.map(|entry| entry.request));
    }

    /// MON-WAITWRITE: finishes all pending commit writes. Loops because finishing one commit can start the next.
    pub(super) fn wait_for_write(&mut self, now: Time, out: &mut Outcome) -> MonitorResult {
        while self.paxos.phase.is_writing() {
            out.path.take(Branch::MonWaitWrite);
            self.commit_finish(now, out)?;
        }
        Ok(())
    }

    /// PAXOS-GATE: checks a Paxos message's epoch and sender, then passes it to its handler.
    pub(super) fn dispatch_paxos(
        &mut self,
        now: Time,
        envelope: &Message,
        message: &PaxosMessage,
        out: &mut Outcome,
    ) -> MonitorResult {
        if self.state == State::Synchronizing {
            out.path.take(Branch::PaxosGate5);
            return Ok(());
        }

        let own_epoch = self.elector.epoch();
        if message.epoch > own_epoch {
            out.path.take2(Branch::PaxosGate1, message.epoch, own_epoch);
            return self.bootstrap(now, out);
        }
        if message.epoch < own_epoch {
            out.path.take2(Branch::PaxosGate2, message.epoch, own_epoch);
            return Ok(());
        }

        if !self.state.in_quorum() {
            out.path.take(Branch::PaxosGate3);
            return Ok(());
        }
        out.path.take2(Branch::PaxosGate4, envelope.source, self.leader);
        Self::assert_that(self.state == State::Leader || envelope.source == self.leader, Branch::PaxosGate4, out)?;
        // The `else` branch is unreachable: a sender with the quorum's epoch always has a rank.
        let Some(from) = envelope.source else { return Ok(()) };

        match &message.op {
            PaxosOp::Collect => self.handle_collect(now, from, message, out)?,
            PaxosOp::Last { .. } => self.handle_last(now, from, message, out)?,
            PaxosOp::Begin { value } => self.handle_begin(from, message, value, out)?,
            PaxosOp::Accept => self.handle_accept(from, message, out)?,
            PaxosOp::Commit => self.handle_commit(now, message, out)?,
            PaxosOp::Lease { until, clock } => self.handle_lease(now, from, message, *until, *clock, out)?,
            PaxosOp::LeaseAck => self.handle_lease_ack(from, out),
        }
        Ok(())
    }

    // -- Timeouts

    pub(super) fn handle_collect_timeout(&mut self, now: Time, out: &mut Outcome) -> MonitorResult {
        out.path.take2(Branch::CollectTimeout, self.paxos.num_last, self.quorum);
        Self::assert_that(self.state == State::Leader, Branch::CollectTimeout, out)?;
        self.bootstrap(now, out)
    }

    pub(super) fn handle_accept_timeout(&mut self, now: Time, out: &mut Outcome) -> MonitorResult {
        out.path.take2(Branch::AcceptTimeout, self.paxos.accepted, self.quorum);
        let is_committing = self.paxos.phase.is_updating() || self.paxos.phase.is_writing();
        Self::assert_that(self.state == State::Leader && is_committing, Branch::AcceptTimeout, out)?;
        self.bootstrap(now, out)
    }

    pub(super) fn handle_lease_ack_timeout(&mut self, now: Time, out: &mut Outcome) -> MonitorResult {
        out.path.take2(Branch::LeaseAckTimeout, self.paxos.acked_lease, self.quorum);
        let is_active_leader = self.state == State::Leader && self.paxos.phase == Phase::Active;
        Self::assert_that(is_active_leader, Branch::LeaseAckTimeout, out)?;
        self.bootstrap(now, out)
    }

    pub(super) fn handle_lease_timeout(&mut self, now: Time, out: &mut Outcome) -> MonitorResult {
        out.path.take1(Branch::LeaseTimeout, self.leader);
        Self::assert_that(self.state == State::Peon, Branch::LeaseTimeout, out)?;
        self.bootstrap(now, out)
    }

    // -- Shared helpers

    /// MON-MONMAP: adopts a newly committed monmap, if there is one, and bootstraps.
    ///
    /// Returns whether the monitor bootstrapped, in which case the caller must abandon the round.
    pub(super) fn bootstrap_if_monmap_changed(&mut self, now: Time, out: &mut Outcome) -> MonitorResult<bool> {
        let Some(latest_map) = self.store.paxos.latest_map() else {
            return Ok(false);
        };
        if latest_map.epoch <= self.monmap.epoch {
            return Ok(false);
        }

        out.path.take2(Branch::MonMonmap, latest_map.epoch, self.monmap.epoch);
        self.adopt_latest_map(now, out)?;
        self.bootstrap(now, out)?;
        Ok(true)
    }

    /// Adopts the latest committed monmap, if it is newer than the current one.
    pub(super) fn adopt_latest_map(&mut self, now: Time, out: &mut Outcome) -> MonitorResult {
        if let Some(latest_map) = self.store.paxos.latest_map()
            && latest_map.epoch > self.monmap.epoch
        {
            let latest_map = Arc::clone(latest_map);
            Self::persist(Write::Monmap(latest_map.epoch), out);
            let removed_ranks = latest_map.rules.removed;
            self.adopt_monmap(now, latest_map, Some(removed_ranks), true, out)?;
        }
        Ok(())
    }

    /// Makes Paxos active. The first time that this happens with a committed monmap, also records that this monitor has
    /// joined the cluster (MON-JOINED).
    pub(super) fn become_active(&mut self, out: &mut Outcome) {
        self.paxos.phase = Phase::Active;

        let has_committed_map = self.store.paxos.latest_map().is_some();
        if !self.has_ever_joined && has_committed_map {
            out.path.take1(Branch::MonJoined, self.store.paxos.last_committed);
            self.has_ever_joined = true;
            self.store.joined = true;
            Self::persist(Write::Joined, out);
        }

        if self.state == State::Leader && !has_committed_map && self.paxos.proposals.is_empty() {
            // A new cluster commits its initial monmap as the first version.
            out.path.take(Branch::CreateInitial);
            let mut map = (*self.monmap).clone();
            map.epoch = 1;
            self.paxos.proposals.push_back(Value::Monmap(Arc::new(map)));
        }
    }

    /// STORE: stores committed versions from a peer, and returns whether any were applied. (`Paxos::store_state`)
    pub(super) fn store_committed_versions(&mut self, versions: &Share, out: &mut Outcome) -> bool {
        let last_committed = self.store.paxos.last_committed;
        let store_changed = self.store.paxos.apply(versions);
        if versions.from > last_committed + 1 {
            out.path.take2(Branch::StoreGap, versions.from, last_committed);
        } else if !store_changed {
            out.path.take2(Branch::StoreOld, versions.to, last_committed);
        }
        if store_changed {
            out.path.take2(Branch::StoreApply, versions.from, versions.to);
            Self::persist(Write::LastCommitted(self.store.paxos.last_committed), out);
        }
        store_changed
    }

    /// Returns the quorum members other than this monitor.
    pub fn members(&self) -> RankSet {
        let mut members = self.quorum;
        if let Some(own_rank) = self.rank {
            members.remove(own_rank);
        }
        members
    }

    pub(super) fn lease_timeout_duration(&self) -> Span {
        self.options.mon_lease.times_milli(self.options.mon_lease_ack_timeout_factor)
    }

    pub(super) fn accept_timeout_duration(&self) -> Span {
        self.options.mon_lease.times_milli(self.options.mon_accept_timeout_factor)
    }

    pub(super) fn send_paxos(&self, to: Rank, op: PaxosOp, proposal_number: u64, out: &mut Outcome) {
        self.send_paxos_with_versions(to, op, proposal_number, None, out);
    }

    pub(super) fn send_paxos_with_versions(
        &self,
        to: Rank,
        op: PaxosOp,
        proposal_number: u64,
        versions: Option<Share>,
        out: &mut Outcome,
    ) {
        let store = &self.store.paxos;
        let message = PaxosMessage {
            op,
            epoch: self.elector.epoch(),
            first_committed: store.first_committed,
            last_committed: store.last_committed,
            pn: proposal_number,
            share: versions.map(Box::new),
        };
        self.send(to, Body::Paxos(message), out);
    }

    pub(super) fn cancel_paxos_timers(&mut self, out: &mut Outcome) {
        for timer in PAXOS_TIMERS {
            self.cancel_timer(timer, out);
        }
    }
}
