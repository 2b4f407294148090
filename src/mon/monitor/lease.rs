//! Paxos leases, which allow peons to serve reads and also act as the quorum's heartbeat.

use super::MonitorResult;
use crate::effect::Outcome;
use crate::message::{Paxos as PaxosMessage, PaxosOp};
use crate::{Branch, ClockOffset, Monitor, Rank, RankSet, State, Time, Timer};

impl Monitor {
    /// EXTEND-LEASE: grants the peons a new lease, and schedules its renewal.
    pub(super) fn extend_lease(&mut self, now: Time, out: &mut Outcome) {
        let expires_at = now + self.options.mon_lease;
        self.paxos.lease_expire = expires_at;
        self.paxos.lease_clock = self.clock;
        self.paxos.acked_lease = self.rank.map_or(RankSet::EMPTY, RankSet::one);
        out.path.take1(Branch::ExtendLease1, expires_at.as_micros());

        let peons = self.members();
        out.path.take1(Branch::ExtendLease2, peons);
        for peon in peons.iter() {
            self.send_paxos(peon, PaxosOp::Lease { until: expires_at, clock: self.clock }, 0, out);
        }

        if self.armed(Timer::LeaseAck).is_none() {
            // Start the timer only if it is not running, so that the timeout is measured from the oldest unacked lease.
            out.path.take(Branch::ExtendLease3);
            self.arm_timer(now, Timer::LeaseAck, self.lease_timeout_duration(), out);
        }

        out.path.take(Branch::ExtendLease4);
        let renew_interval = self.options.mon_lease.times_milli(self.options.mon_lease_renew_interval_factor);
        self.arm_timer(now, Timer::LeaseRenew, renew_interval, out);
    }

    /// HANDLE-LEASE: records and acks a lease, even one that has already expired by this peon's clock.
    pub(super) fn handle_lease(
        &mut self,
        now: Time,
        from: Rank,
        message: &PaxosMessage,
        expires_at: Time,
        leader_clock: ClockOffset,
        out: &mut Outcome,
    ) -> MonitorResult {
        let last_committed = self.store.paxos.last_committed;
        if self.state != State::Peon || message.last_committed != last_committed {
            out.path.take2(Branch::HandleLease1, message.last_committed, last_committed);
            return Ok(());
        }

        let new_expiry_us = leader_clock.reading(expires_at);
        if self.lease_stamp().is_none_or(|old_expiry_us| old_expiry_us < new_expiry_us) {
            self.paxos.lease_expire = expires_at;
            self.paxos.lease_clock = leader_clock;
        }
        out.path.take1(Branch::HandleLease2, self.paxos.lease_expire.as_micros());
        self.send_paxos(from, PaxosOp::LeaseAck, 0, out);
        self.arm_timer(now, Timer::LeaseTimeout, self.lease_timeout_duration(), out);
        self.become_active(out);

        if !self.waiting.is_empty() && !self.is_blocked_by_skew(now) {
            for request in std::mem::take(&mut self.waiting) {
                self.handle_request(now, request, out)?;
            }
        }
        Ok(())
    }

    pub(super) fn handle_lease_ack(&mut self, from: Rank, out: &mut Outcome) {
        if self.armed(Timer::LeaseAck).is_none() {
            out.path.take(Branch::HandleLeaseAck1);
            return;
        }
        if self.paxos.acked_lease.contains(from) {
            out.path.take1(Branch::HandleLeaseAck3, self.paxos.acked_lease);
            return;
        }

        self.paxos.acked_lease.insert(from);
        out.path.take2(Branch::HandleLeaseAck2, self.paxos.acked_lease, self.quorum);
        if self.paxos.acked_lease == self.quorum {
            self.cancel_timer(Timer::LeaseAck, out);
        }
    }
}
