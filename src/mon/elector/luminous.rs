//! The elector of luminous (v12). Mirrors `src/mon/Elector.cc` in v12.2.12.
//!
//! A candidate proposes itself to all peers, and each monitor acks the lowest-ranked candidate that it has heard from.
//! A candidate wins as soon as every monitor has acked it, or when its timer expires if a majority has.
//!
//! Three of Ceph's quirks are reproduced on purpose:
//!
//! * A proposer that lacks required monitor features is rejected, but may still be acked (PROPOSE-3).
//! * A stale proposal that triggers a new election may still be acked (PROPOSE-5a).
//! * `leader_acked` is not cleared when the epoch changes.
//!
//! The tests of `rules_off` are not Ceph's. They let a scenario turn off an [`ElectionRule`].

use std::sync::Arc;

use super::{
    Arrival, DEFER_EXTRA_TIMEOUT, ElectorContext, ElectorEffect, ElectorResult, Out, admit_message, arm_timer,
    assert_that, cancel_timer, is_stale_message, lacks_features, reject_incompatible_peer,
};
use crate::message::{Election, ElectionOp};
use crate::{Branch, ElectionRule, Features, Rank, RankSet, Span};

/// The election state of one luminous monitor.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Elector {
    /// The election epoch, which is odd during an election, and 0 until `load_epoch` first runs.
    pub epoch: u32,
    /// The stored `election_epoch`, or 0 if there is none. Writes are synchronous.
    pub stored_epoch: u32,
    /// Whether this monitor takes part in elections. False after `quorum exit`.
    pub participating: bool,
    /// Whether this monitor is a candidate.
    pub electing_me: bool,
    /// The monitors that acked this one, including itself, with their features, in order of arrival.
    pub acked_me: Vec<(Rank, Features)>,
    /// The candidate that this monitor acked. Cleared only when this monitor starts an election, wins, or receives a
    /// victory message, so it may date from an earlier epoch.
    pub leader_acked: Option<Rank>,
    /// Whether the election timer is running.
    pub timer_armed: bool,
}

impl Elector {
    pub fn new(stored_epoch: u32) -> Self {
        Self { stored_epoch, participating: true, ..Self::default() }
    }

    pub fn voters(&self) -> RankSet {
        self.acked_me.iter().map(|(rank, _)| *rank).collect()
    }

    // -- Entry points

    /// START: becomes a candidate and proposes to all peers. (`Elector::call_election`)
    pub fn start(&mut self, view: &ElectorContext<'_>, out: &mut Out<'_>) {
        // Ignore the result: the only reachable assertion (BUMP-1) fails if the epoch decreases, and starting an
        // election never decreases it.
        let _result = self.try_start(view, out);
    }

    /// EXPIRE: handles the election timeout. Wins with a majority, and otherwise starts over. (`Elector::expire`)
    pub fn expire(&mut self, view: &ElectorContext<'_>, out: &mut Out<'_>) {
        self.timer_armed = false;
        out.path.take(Branch::TimerFire);

        let voters = self.voters();
        let majority = view.monmap.majority();
        let needs_majority = !view.rules_off.contains(ElectionRule::Majority);
        if self.electing_me && (voters.len() >= majority || !needs_majority) {
            let branch = if needs_majority { Branch::Expire1 } else { Branch::Expire1Off };
            out.path.take2(branch, voters, majority);
            // Ignore the error, because a failed assertion has already been recorded as an `Abort` effect.
            let _result = self.declare_victory(view, out);
        } else if view.has_ever_joined {
            out.path.take2(Branch::Expire2a, voters, majority);
            self.start(view, out);
        } else {
            out.path.take2(Branch::Expire2b, voters, majority);
            out.push_effect(ElectorEffect::Bootstrap);
        }
    }

    /// DISPATCH: handles an election message. (`Elector::dispatch`)
    pub fn dispatch(&mut self, view: &ElectorContext<'_>, message: &Arrival<'_>, out: &mut Out<'_>) {
        let _result = self.try_dispatch(view, message, out);
    }

    /// EXIT-2: stops taking part in elections. (`Elector::stop_participating`)
    pub const fn stop_participating(&mut self) {
        self.participating = false;
    }

    /// ENTER-1: resumes taking part in elections. (`Elector::start_participating`)
    pub const fn start_participating(&mut self) {
        self.participating = true;
    }

    /// WIN-STANDALONE: makes the only monitor in the monmap the leader. Unlike a normal victory, this may leave the
    /// epoch odd.
    pub fn win_standalone(&mut self, view: &ElectorContext<'_>, out: &mut Out<'_>) {
        self.load_epoch(out);
        if self.bump_epoch(self.epoch + 1, out).is_ok() {
            out.push_effect(ElectorEffect::Win {
                epoch: self.epoch,
                quorum: RankSet::one(view.me),
                features: view.supported,
            });
        }
    }

    pub fn shutdown(&mut self, out: &mut Out<'_>) {
        cancel_timer(&mut self.timer_armed, out);
    }

    // -- Election steps

    /// INIT: loads the stored epoch. An odd epoch means that an election was interrupted, so it is incremented.
    /// (`Elector::init`)
    fn load_epoch(&mut self, out: &mut Out<'_>) {
        self.epoch = self.stored_epoch;
        out.path.take1(Branch::Init1, self.stored_epoch);
        if self.epoch == 0 {
            // No epoch is stored yet, so start at 1. As in Ceph, this epoch is not persisted, so every election reuses
            // it until the first `bump_epoch`.
            self.epoch = 1;
            out.path.take1(Branch::Init2, self.epoch);
        } else if self.epoch % 2 == 1 {
            self.epoch += 1;
            self.persist_epoch(out);
            out.path.take1(Branch::Init3, self.epoch);
        } else {
            out.path.take1(Branch::Init4, self.epoch);
        }
    }

    fn persist_epoch(&mut self, out: &mut Out<'_>) {
        self.stored_epoch = self.epoch;
        out.push_effect(ElectorEffect::PersistEpoch(self.epoch));
    }

    /// BUMP: moves to `epoch`, which ends this monitor's quorum membership and candidacy.
    fn bump_epoch(&mut self, epoch: u32, out: &mut Out<'_>) -> ElectorResult {
        out.path.take2(Branch::Bump1, self.epoch, epoch);
        assert_that(self.epoch <= epoch, Branch::Bump1, out)?;

        self.epoch = epoch;
        out.path.take1(Branch::Bump2, epoch);
        self.persist_epoch(out);
        out.path.take1(Branch::Bump3, epoch);

        out.push_effect(ElectorEffect::JoinElection);
        out.path.take(Branch::Bump4);
        self.electing_me = false;
        out.path.take(Branch::Bump5);
        self.acked_me.clear();
        out.path.take(Branch::Bump6);
        Ok(())
    }

    fn try_start(&mut self, view: &ElectorContext<'_>, out: &mut Out<'_>) -> ElectorResult {
        if !self.participating {
            out.path.take(Branch::Start1);
            return Ok(());
        }

        self.acked_me.clear();
        out.path.take(Branch::Start2);
        out.path.take(Branch::Start3);
        self.load_epoch(out);
        if self.epoch.is_multiple_of(2) {
            out.path.take1(Branch::Start4a, self.epoch + 1);
            self.bump_epoch(self.epoch + 1, out)?;
        } else {
            out.path.take1(Branch::Start4b, self.epoch);
            out.push_effect(ElectorEffect::ValidateStore);
        }

        self.electing_me = true;
        self.acked_me.push((view.me, view.supported));
        out.path.take1(Branch::Start5, self.epoch);
        self.leader_acked = None;
        out.path.take(Branch::Start6);

        let peers = view.monmap.others(Some(view.me));
        out.path.take1(Branch::Start7, peers);
        for peer in peers.iter() {
            self.send(peer, ElectionOp::Propose, view.supported.mon, view, out);
        }

        out.path.take(Branch::Start8);
        arm_timer(&mut self.timer_armed, view.election_timeout, out);
        Ok(())
    }

    /// DEFER: acks `candidate`, and gives up this monitor's own candidacy. (`Elector::defer`)
    fn defer_to(&mut self, candidate: Rank, view: &ElectorContext<'_>, out: &mut Out<'_>) {
        if self.electing_me {
            out.path.take1(Branch::Defer1, self.voters());
            self.acked_me.clear();
            self.electing_me = false;
        }

        self.leader_acked = Some(candidate);
        out.path.take1(Branch::Defer2, candidate);
        out.path.take2(Branch::Defer3, candidate, self.epoch);
        self.send(candidate, ElectionOp::Ack, view.supported.mon, view, out);

        let has_grace = !view.rules_off.contains(ElectionRule::VoterGrace);
        out.path.take(if has_grace { Branch::Defer4 } else { Branch::Defer4Off });
        let grace = if has_grace { DEFER_EXTRA_TIMEOUT } else { Span::ZERO };
        arm_timer(&mut self.timer_armed, view.election_timeout + grace, out);
    }

    /// VICTORY: becomes the leader of the monitors that acked, in the next (even) epoch. (`Elector::victory`)
    fn declare_victory(&mut self, view: &ElectorContext<'_>, out: &mut Out<'_>) -> ElectorResult {
        self.leader_acked = None;
        self.electing_me = false;
        out.path.take(Branch::Victory1);

        let quorum = self.voters();
        let initial_features = Features { con: u64::MAX, mon: view.supported.mon };
        let common_features =
            self.acked_me.iter().fold(initial_features, |common, (_, peer_features)| common.and(*peer_features));
        out.path.take1(Branch::Victory2, quorum);

        out.path.take(Branch::Victory3);
        cancel_timer(&mut self.timer_armed, out);
        out.path.take1(Branch::Victory4, self.epoch);
        assert_that(self.epoch % 2 == 1, Branch::Victory4, out)?;
        out.path.take1(Branch::Victory5, self.epoch + 1);
        self.bump_epoch(self.epoch + 1, out)?;

        let mut peons = quorum;
        peons.remove(view.me);
        out.path.take1(Branch::Victory6, peons);
        for peon in peons.iter() {
            let op = ElectionOp::Victory { quorum, quorum_features: common_features.con, commands: true };
            self.send(peon, op, common_features.mon, view, out);
        }

        out.path.take2(Branch::Victory7, self.epoch, quorum);
        out.push_effect(ElectorEffect::Win { epoch: self.epoch, quorum, features: common_features });
        Ok(())
    }

    fn send(&self, to: Rank, op: ElectionOp, mon_features: u64, view: &ElectorContext<'_>, out: &mut Out<'_>) {
        let election = Election { op, epoch: self.epoch, mon_features, monmap: Arc::clone(view.monmap), scoring: None };
        out.push_effect(ElectorEffect::Send { to, election });
    }

    // -- Message handlers

    fn try_dispatch(&mut self, view: &ElectorContext<'_>, message: &Arrival<'_>, out: &mut Out<'_>) -> ElectorResult {
        if !admit_message(self.participating, &mut self.timer_armed, view, message, out) {
            return Ok(());
        }
        if is_stale_message(message, self.epoch, out) {
            return Ok(());
        }

        match message.election.op {
            ElectionOp::Propose => self.handle_propose(view, message, out),
            ElectionOp::Ack => self.handle_ack(view, message, out),
            ElectionOp::Victory { .. } => self.handle_victory(view, message, out),
            ElectionOp::Nak { required_con } => {
                out.path.take2(Branch::HandleNak2, required_con, message.election.mon_features);
                out.path.take1(Branch::HandleNak3, message.from);
                // Clear the flag without calling `cancel_timer`, because Ceph exits without canceling the timer.
                self.timer_armed = false;
                out.push_effect(ElectorEffect::Exit);
                Ok(())
            }
        }
    }

    fn handle_propose(&mut self, view: &ElectorContext<'_>, message: &Arrival<'_>, out: &mut Out<'_>) -> ElectorResult {
        let proposal_epoch = message.election.epoch;
        out.path.take1(Branch::Propose1, proposal_epoch);
        assert_that(proposal_epoch % 2 == 1, Branch::Propose1, out)?;

        if lacks_features(message.con_features, view.required.con) {
            out.path.take2(Branch::Propose2, message.con_features, view.required.con);
            reject_incompatible_peer(view, message, None, out);
            return Ok(());
        }

        if lacks_features(message.election.mon_features, view.required.mon) {
            out.path.take2(Branch::Propose3, message.election.mon_features, view.required.mon);
            reject_incompatible_peer(view, message, None, out);
            // Ceph lacks a `return` here, so it skips the epoch checks but still compares ranks.
        } else if proposal_epoch > self.epoch {
            out.path.take2(Branch::Propose4, proposal_epoch, self.epoch);
            self.bump_epoch(proposal_epoch, out)?;
        } else if proposal_epoch < self.epoch {
            if self.epoch.is_multiple_of(2) && !view.quorum.contains(message.from) {
                if view.rules_off.contains(ElectionRule::AdmitOutsider) {
                    out.path.take3(Branch::Propose5aOff, proposal_epoch, self.epoch, view.quorum);
                    return Ok(());
                }
                out.path.take3(Branch::Propose5a, proposal_epoch, self.epoch, view.quorum);
                out.push_effect(ElectorEffect::StartElection);
                self.try_start(view, out)?;
                // Fall through to `compare_ranks`, as luminous does, so the proposer may be acked in the new election.
            } else {
                out.path.take3(Branch::Propose5b, proposal_epoch, self.epoch, view.quorum);
                return Ok(());
            }
        }

        self.compare_ranks(view, message.from, out)
    }

    /// PROPOSE-6 and PROPOSE-7: decides whether to ack `proposer`. The lower rank wins.
    fn compare_ranks(&mut self, view: &ElectorContext<'_>, proposer: Rank, out: &mut Out<'_>) -> ElectorResult {
        let own_rank = view.me;
        if own_rank < proposer {
            match self.leader_acked {
                Some(acked_rank) => {
                    out.path.take3(Branch::Propose6a, own_rank, proposer, acked_rank);
                    assert_that(acked_rank < proposer, Branch::Propose6a, out)
                }
                None if !self.electing_me => {
                    out.path.take2(Branch::Propose6b, own_rank, proposer);
                    out.push_effect(ElectorEffect::StartElection);
                    self.try_start(view, out)
                }
                None => {
                    out.path.take2(Branch::Propose6c, own_rank, proposer);
                    Ok(())
                }
            }
        } else if self.leader_acked.is_none_or(|acked_rank| acked_rank >= proposer) {
            out.path.take3(Branch::Propose7a, own_rank, proposer, self.leader_acked);
            self.defer_to(proposer, view, out);
            Ok(())
        } else {
            out.path.take3(Branch::Propose7b, own_rank, proposer, self.leader_acked);
            Ok(())
        }
    }

    fn handle_ack(&mut self, view: &ElectorContext<'_>, message: &Arrival<'_>, out: &mut Out<'_>) -> ElectorResult {
        let ack_epoch = message.election.epoch;
        out.path.take1(Branch::Hack1, ack_epoch);
        assert_that(ack_epoch % 2 == 1, Branch::Hack1, out)?;

        if ack_epoch > self.epoch {
            out.path.take2(Branch::Hack2, ack_epoch, self.epoch);
            self.bump_epoch(ack_epoch, out)?;
            return self.try_start(view, out);
        }
        out.path.take2(Branch::Hack3, ack_epoch, self.epoch);
        assert_that(ack_epoch == self.epoch, Branch::Hack3, out)?;

        if lacks_features(message.con_features, view.required.con) {
            out.path.take2(Branch::Hack4, message.con_features, view.required.con);
            return Ok(());
        }
        let peer_features = Features { con: message.con_features, mon: message.election.mon_features };
        if lacks_features(peer_features.mon, view.required.mon) {
            out.path.take2(Branch::Hack5, peer_features.mon, view.required.mon);
            return Ok(());
        }

        if !self.electing_me {
            out.path.take1(Branch::Hack7, self.leader_acked);
            return assert_that(self.leader_acked.is_some(), Branch::Hack7, out);
        }

        match self.acked_me.iter_mut().find(|(rank, _)| *rank == message.from) {
            Some((_, features)) => *features = peer_features,
            None => self.acked_me.push((message.from, peer_features)),
        }

        let waits_for_all = !view.rules_off.contains(ElectionRule::WaitForAll);
        let branch = if waits_for_all { Branch::Hack6 } else { Branch::Hack6Off };
        out.path.take2(branch, self.voters(), view.monmap.len());
        let has_all_acks = self.acked_me.len() == view.monmap.len();
        let has_majority = self.acked_me.len() >= view.monmap.majority();
        if has_all_acks || (has_majority && !waits_for_all) {
            return self.declare_victory(view, out);
        }
        Ok(())
    }

    fn handle_victory(&mut self, view: &ElectorContext<'_>, message: &Arrival<'_>, out: &mut Out<'_>) -> ElectorResult {
        let ElectionOp::Victory { quorum, quorum_features, commands: has_commands } = message.election.op else {
            return Ok(());
        };
        let features = Features { con: quorum_features, mon: message.election.mon_features };
        let epoch = message.election.epoch;

        out.path.take2(Branch::Hvic1, message.from, view.me);
        assert_that(message.from < view.me, Branch::Hvic1, out)?;
        out.path.take1(Branch::Hvic2, epoch);
        assert_that(epoch.is_multiple_of(2), Branch::Hvic2, out)?;

        self.leader_acked = None;
        out.path.take(Branch::Hvic3);
        if epoch != self.epoch + 1 {
            out.path.take2(Branch::Hvic4, epoch, self.epoch);
            self.bump_epoch(epoch, out)?;
            return self.try_start(view, out);
        }

        out.path.take2(Branch::Hvic5, epoch, self.epoch);
        self.bump_epoch(epoch, out)?;
        out.path.take2(Branch::Hvic6, message.from, quorum);
        out.push_effect(ElectorEffect::Lose { epoch, leader: message.from, quorum, features });
        out.path.take(Branch::Hvic7);
        cancel_timer(&mut self.timer_armed, out);

        out.path.take(Branch::Hvic8);
        assert_that(has_commands, Branch::Hvic8, out)?;
        out.push_effect(ElectorEffect::SetLeaderCommands);
        Ok(())
    }
}
