//! Phase 2 of Paxos: the leader proposes a value, and commits it once the whole quorum has accepted it.

use super::Handled;
use crate::mon::effect::{Effect, Outcome, Write};
use crate::mon::message::{Paxos as Word, PaxosOp};
use crate::mon::paxos::{Accepted, Phase, Share, Value};
use crate::mon::{Branch, Monitor, Rank, RankSet, State, Time, Timer};

impl Monitor {
    /// PROPOSE: proposes the next queued value, if this monitor is the leader and Paxos is active.
    pub(super) fn propose_next(&mut self, now: Time, out: &mut Outcome) -> Handled {
        if self.state != State::Leader || self.paxos.phase != Phase::Active {
            return Ok(());
        }
        let Some(value) = self.paxos.proposals.pop_front() else {
            return Ok(());
        };
        out.path.take1(Branch::Propose, self.store.paxos.last_committed + 1);
        // This includes the lease timers: leases are not renewed during a write.
        self.cancel_paxos_timers(out);
        self.paxos.phase = Phase::Updating;
        self.begin(now, value, out)
    }

    /// BEGIN: stores `value`, and asks the peons to accept it.
    pub(super) fn begin(&mut self, now: Time, value: Value, out: &mut Outcome) -> Handled {
        out.path.take(Branch::Begin1);
        let ready = self.state == State::Leader
            && self.paxos.phase.is_updating()
            && (self.quorum.len() == 1 || self.paxos.num_last >= self.monmap.majority())
            && self.paxos.new_value.is_none();
        Self::assert_that(ready, Branch::Begin1, out)?;
        out.path.take(Branch::Begin2);
        self.paxos.accepted = self.rank.map_or(RankSet::EMPTY, RankSet::one);
        self.paxos.new_value = Some(value.clone());
        let version = self.store.paxos.last_committed + 1;
        let pn = self.paxos.accepted_pn;
        out.path.take2(Branch::Begin3, version, pn);
        self.store.paxos.accepted = Some(Accepted { version, pn, value: value.clone() });
        Self::persist(Write::Accepted(version), out);
        if self.quorum.len() == 1 {
            out.path.take(Branch::Begin4);
            self.commit_start(out);
            return Ok(());
        }
        let members = self.members();
        out.path.take1(Branch::Begin5, members);
        for to in members.iter() {
            self.say(to, PaxosOp::Begin { value: value.clone() }, pn, out);
        }
        out.path.take(Branch::Begin6);
        self.arm(now, Timer::Accept, self.accept_patience(), out);
        Ok(())
    }

    /// HANDLE-BEGIN: a peon stores the value and accepts it. Its lease timeout is left running.
    pub(super) fn handle_begin(&mut self, from: Rank, word: &Word, value: &Value, out: &mut Outcome) -> Handled {
        let promised = self.paxos.accepted_pn;
        if word.pn < promised {
            out.path.take2(Branch::HandleBegin1, word.pn, promised);
            return Ok(());
        }
        let last = self.store.paxos.last_committed;
        out.path.take2(Branch::HandleBegin2, word.last_committed, last);
        Self::assert_that(word.pn == promised && word.last_committed == last, Branch::HandleBegin2, out)?;
        out.path.take(Branch::HandleBegin3);
        self.paxos.phase = Phase::Updating;
        self.paxos.lease_expire = Time::ZERO;
        out.path.take2(Branch::HandleBegin4, last + 1, word.pn);
        self.store.paxos.accepted = Some(Accepted { version: last + 1, pn: word.pn, value: value.clone() });
        Self::persist(Write::Accepted(last + 1), out);
        out.path.take1(Branch::HandleBegin5, last + 1);
        self.say(from, PaxosOp::Accept, word.pn, out);
        Ok(())
    }

    /// HANDLE-ACCEPT: counts a peon's accept. A commit needs the whole quorum, not just a majority.
    pub(super) fn handle_accept(&mut self, from: Rank, word: &Word, out: &mut Outcome) -> Handled {
        if word.pn != self.paxos.accepted_pn {
            out.path.take2(Branch::HandleAccept1, word.pn, self.paxos.accepted_pn);
            return Ok(());
        }
        let last = self.store.paxos.last_committed;
        if last > 0 && word.last_committed + 1 < last {
            out.path.take2(Branch::HandleAccept2, word.last_committed, last);
            return Ok(());
        }
        out.path.take1(Branch::HandleAccept3, self.paxos.accepted);
        let awaited = self.paxos.phase.is_updating() && !self.paxos.accepted.contains(from);
        Self::assert_that(awaited, Branch::HandleAccept3, out)?;
        self.paxos.accepted.insert(from);
        out.path.take2(Branch::HandleAccept4, self.paxos.accepted, self.quorum);
        if self.paxos.accepted == self.quorum {
            self.commit_start(out);
        }
        Ok(())
    }

    /// COMMIT-START: queues the disk write.
    fn commit_start(&mut self, out: &mut Outcome) {
        out.path.take1(Branch::CommitStart, self.store.paxos.last_committed + 1);
        let previous = self.paxos.phase == Phase::UpdatingPrevious;
        self.paxos.phase = if previous { Phase::WritingPrevious } else { Phase::Writing };
        self.cancel(Timer::Accept, out);
        out.effects.push(Effect::QueueWrite);
    }

    /// COMMIT-FINISH: completes the commit after the disk write, and notifies the peons.
    pub(super) fn commit_finish(&mut self, now: Time, out: &mut Outcome) -> Handled {
        if !self.paxos.phase.is_writing() {
            // `wait_for_write` has already completed this commit.
            return Ok(());
        }
        // `new_value` is always set during a write.
        let Some(value) = self.paxos.new_value.take() else {
            return Ok(());
        };
        self.paxos.lease_expire = Time::ZERO;
        let before = self.store.paxos.last_committed;
        self.store.paxos.commit(&value);
        let version = self.store.paxos.last_committed;
        out.path.take1(Branch::CommitFinish1, version);
        Self::persist(Write::LastCommitted(version), out);
        out.effects.push(Effect::Committed { version, value: value.clone(), by: self.monmap.addrs_of(self.quorum) });
        let share: Option<Share> = self.store.paxos.share_beyond(before);
        let members = self.members();
        out.path.take1(Branch::CommitFinish2, members);
        for to in members.iter() {
            self.say_with(to, PaxosOp::Commit, self.paxos.accepted_pn, share.clone(), out);
        }
        self.paxos.phase = Phase::Refresh;
        out.path.take(Branch::CommitFinish3);
        if self.refresh(now, out)? {
            return Ok(());
        }
        self.answer(&value, out);
        if self.quorum.len() > 1 {
            out.path.take(Branch::CommitFinish4);
            self.extend_lease(now, out);
        }
        self.finish_round(now, out)
    }

    /// HANDLE-COMMIT: stores the committed versions. The peon does not become active until the next lease.
    pub(super) fn handle_commit(&mut self, now: Time, word: &Word, out: &mut Outcome) -> Handled {
        out.path.take(Branch::HandleCommit1);
        Self::assert_that(self.state == State::Peon, Branch::HandleCommit1, out)?;
        out.path.take2(Branch::HandleCommit2, word.last_committed, self.store.paxos.last_committed);
        if let Some(share) = &word.share {
            self.store_share(share, out);
        }
        self.refresh(now, out)?;
        Ok(())
    }

    /// FINISH-ROUND: makes Paxos active, queues a trim if one is due, and proposes the next value.
    pub(super) fn finish_round(&mut self, now: Time, out: &mut Outcome) -> Handled {
        out.path.take(Branch::FinishRound);
        self.become_active(out);
        let (first, last) = (self.store.paxos.first_committed, self.store.paxos.last_committed);
        let (o, kept) = (&self.options, last.saturating_sub(first));
        let to = last.saturating_sub(o.paxos_min).min(first.saturating_add(o.paxos_trim_max));
        if kept > o.paxos_min.saturating_add(o.paxos_trim_min) && to > first {
            // Ceph adds the trim to the next proposal, so it is committed before any queued value.
            out.path.take2(Branch::FinishRoundTrim, first, to);
            self.paxos.proposals.push_front(Value::Trim(to));
        }
        self.propose_next(now, out)
    }
}
