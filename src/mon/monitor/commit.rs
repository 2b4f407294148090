//! Phase 2 of Paxos: the leader proposes a value, and commits it once the whole quorum has accepted it.

use super::MonitorResult;
use crate::effect::{Effect, Outcome, Write};
use crate::message::{Paxos as PaxosMessage, PaxosOp};
use crate::paxos::{Accepted, PaxosStore, Phase, Share, Value};
use crate::{Branch, ElectionRule, Monitor, Rank, RankSet, State, Time, Timer};

impl Monitor {
    /// PROPOSE: proposes the next queued value, if this monitor is the leader and Paxos is active.
    pub(super) fn propose_next(&mut self, now: Time, out: &mut Outcome) -> MonitorResult {
        if self.state != State::Leader || self.paxos.phase != Phase::Active {
            return Ok(());
        }
        let Some(value) = self.paxos.proposals.pop_front() else {
            return Ok(());
        };

        out.path.take1(Branch::Propose, self.store.paxos.last_committed + 1);
        // Cancel the lease timers too, because leases are not renewed during a write.
        self.cancel_paxos_timers(out);
        self.paxos.phase = Phase::Updating;
        self.begin_proposal(now, value, out)
    }

    /// BEGIN: stores `value`, and asks the peons to accept it.
    pub(super) fn begin_proposal(&mut self, now: Time, value: Value, out: &mut Outcome) -> MonitorResult {
        let needs_majority = !self.rules_off.contains(ElectionRule::Majority);
        let branch = if needs_majority { Branch::Begin1 } else { Branch::Begin1Off };
        out.path.take(branch);
        let can_begin = self.state == State::Leader
            && self.paxos.phase.is_updating()
            && (self.quorum.len() == 1 || self.paxos.num_last >= self.monmap.majority() || !needs_majority)
            && self.paxos.new_value.is_none();
        Self::assert_that(can_begin, branch, out)?;

        out.path.take(Branch::Begin2);
        self.paxos.accepted = self.rank.map_or(RankSet::EMPTY, RankSet::one);
        self.paxos.new_value = Some(value.clone());

        let version = self.store.paxos.last_committed + 1;
        let proposal_number = self.paxos.accepted_pn;
        out.path.take2(Branch::Begin3, version, proposal_number);
        self.store.paxos.accepted = Some(Accepted { version, pn: proposal_number, value: value.clone() });
        Self::persist(Write::Accepted(version), out);

        if self.quorum.len() == 1 {
            out.path.take(Branch::Begin4);
            self.commit_start(out);
            return Ok(());
        }

        let peons = self.members();
        out.path.take1(Branch::Begin5, peons);
        for peon in peons.iter() {
            self.send_paxos(peon, PaxosOp::Begin { value: value.clone() }, proposal_number, out);
        }

        out.path.take(Branch::Begin6);
        self.arm_timer(now, Timer::Accept, self.accept_timeout_duration(), out);
        Ok(())
    }

    /// HANDLE-BEGIN: a peon stores the value and accepts it. Its lease timeout is left running.
    pub(super) fn handle_begin(
        &mut self,
        from: Rank,
        message: &PaxosMessage,
        value: &Value,
        out: &mut Outcome,
    ) -> MonitorResult {
        let promised_pn = self.paxos.accepted_pn;
        if message.pn < promised_pn {
            out.path.take2(Branch::HandleBegin1, message.pn, promised_pn);
            return Ok(());
        }

        let last_committed = self.store.paxos.last_committed;
        out.path.take2(Branch::HandleBegin2, message.last_committed, last_committed);
        let is_expected = message.pn == promised_pn && message.last_committed == last_committed;
        Self::assert_that(is_expected, Branch::HandleBegin2, out)?;

        out.path.take(Branch::HandleBegin3);
        self.paxos.phase = Phase::Updating;
        self.paxos.lease_expire = Time::ZERO;

        let version = last_committed + 1;
        out.path.take2(Branch::HandleBegin4, version, message.pn);
        self.store.paxos.accepted = Some(Accepted { version, pn: message.pn, value: value.clone() });
        Self::persist(Write::Accepted(version), out);

        out.path.take1(Branch::HandleBegin5, version);
        self.send_paxos(from, PaxosOp::Accept, message.pn, out);
        Ok(())
    }

    /// HANDLE-ACCEPT: counts a peon's accept. A commit needs the whole quorum, not just a majority.
    pub(super) fn handle_accept(&mut self, from: Rank, message: &PaxosMessage, out: &mut Outcome) -> MonitorResult {
        if message.pn != self.paxos.accepted_pn {
            out.path.take2(Branch::HandleAccept1, message.pn, self.paxos.accepted_pn);
            return Ok(());
        }

        let last_committed = self.store.paxos.last_committed;
        if last_committed > 0 && message.last_committed + 1 < last_committed {
            out.path.take2(Branch::HandleAccept2, message.last_committed, last_committed);
            return Ok(());
        }

        out.path.take1(Branch::HandleAccept3, self.paxos.accepted);
        let is_accept_expected = self.paxos.phase.is_updating() && !self.paxos.accepted.contains(from);
        Self::assert_that(is_accept_expected, Branch::HandleAccept3, out)?;

        self.paxos.accepted.insert(from);
        out.path.take2(Branch::HandleAccept4, self.paxos.accepted, self.quorum);
        if self.paxos.accepted == self.quorum {
            self.commit_start(out);
        }
        Ok(())
    }

    /// COMMIT-START: queues the disk write of the value that the quorum has accepted.
    fn commit_start(&mut self, out: &mut Outcome) {
        out.path.take1(Branch::CommitStart, self.store.paxos.last_committed + 1);
        let is_recovered_value = self.paxos.phase == Phase::UpdatingPrevious;
        self.paxos.phase = if is_recovered_value { Phase::WritingPrevious } else { Phase::Writing };
        self.cancel_timer(Timer::Accept, out);
        out.effects.push(Effect::QueueWrite);
    }

    /// COMMIT-FINISH: completes the commit after the disk write, and notifies the peons.
    pub(super) fn commit_finish(&mut self, now: Time, out: &mut Outcome) -> MonitorResult {
        if !self.paxos.phase.is_writing() {
            // Nothing to do: `wait_for_write` has already completed this commit.
            return Ok(());
        }
        // The `else` branch is unreachable, because `new_value` is always set during a write.
        let Some(value) = self.paxos.new_value.take() else {
            return Ok(());
        };

        self.paxos.lease_expire = Time::ZERO;
        let previous_version = self.store.paxos.last_committed;
        self.store.paxos.commit(&value);
        let version = self.store.paxos.last_committed;
        out.path.take1(Branch::CommitFinish1, version);
        Self::persist(Write::LastCommitted(version), out);
        out.effects.push(Effect::Committed { version, value: value.clone(), by: self.monmap.addrs_of(self.quorum) });

        let new_versions: Option<Share> = self.store.paxos.share_beyond(previous_version);
        let peons = self.members();
        out.path.take1(Branch::CommitFinish2, peons);
        for peon in peons.iter() {
            self.send_paxos_with_versions(peon, PaxosOp::Commit, self.paxos.accepted_pn, new_versions.clone(), out);
        }

        self.paxos.phase = Phase::Refresh;
        out.path.take(Branch::CommitFinish3);
        if self.bootstrap_if_monmap_changed(now, out)? {
            return Ok(());
        }

        self.reply_on_commit(&value, out);
        if self.quorum.len() > 1 {
            out.path.take(Branch::CommitFinish4);
            self.extend_lease(now, out);
        }
        self.finish_round(now, out)
    }

    /// HANDLE-COMMIT: stores the committed versions. The peon does not become active until the next lease.
    pub(super) fn handle_commit(&mut self, now: Time, message: &PaxosMessage, out: &mut Outcome) -> MonitorResult {
        out.path.take(Branch::HandleCommit1);
        Self::assert_that(self.state == State::Peon, Branch::HandleCommit1, out)?;

        out.path.take2(Branch::HandleCommit2, message.last_committed, self.store.paxos.last_committed);
        if let Some(new_versions) = &message.share {
            self.store_committed_versions(new_versions, out);
        }
        self.bootstrap_if_monmap_changed(now, out)?;
        Ok(())
    }

    /// FINISH-ROUND: makes Paxos active, and proposes the next value. If too many versions are stored, first queues a
    /// trim to delete the oldest.
    pub(super) fn finish_round(&mut self, now: Time, out: &mut Outcome) -> MonitorResult {
        out.path.take(Branch::FinishRound);
        self.become_active(out);

        if let Some(first_kept_version) = self.version_to_trim_to() {
            // Put the trim at the front of the queue, because Ceph includes it in the very next proposal.
            out.path.take2(Branch::FinishRoundTrim, self.store.paxos.first_committed, first_kept_version);
            self.paxos.proposals.push_front(Value::Trim(first_kept_version));
        }
        self.propose_next(now, out)
    }

    /// Returns the oldest version that a trim would keep, or `None` if no trim is due.
    fn version_to_trim_to(&self) -> Option<u64> {
        let PaxosStore { first_committed, last_committed, .. } = self.store.paxos;
        let options = &self.options;
        let version_count = last_committed.saturating_sub(first_committed);
        if version_count <= options.paxos_min.saturating_add(options.paxos_trim_min) {
            return None;
        }

        let oldest_required = last_committed.saturating_sub(options.paxos_min);
        let trim_limit = first_committed.saturating_add(options.paxos_trim_max);
        let first_kept_version = oldest_required.min(trim_limit);
        (first_kept_version > first_committed).then_some(first_kept_version)
    }
}
