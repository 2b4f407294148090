//! The election logic that all strategies share: epochs, acks and victories. Mirrors `src/mon/ElectionLogic.cc`.

use super::{LogicEffect, LogicView, Out, ProposalScores};
use crate::elector::ElectorResult;
use crate::tracker::{ConnectionTracker, Real};
use crate::{Branch, Rank, RankSet, Strategy};

/// The elector's persistent state. Writes are synchronous.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Store {
    /// The stored `election_epoch`, or 0 if there is none.
    pub epoch: u32,
    /// The stored `connectivity_scores`, or `None` if they have never been written.
    pub scores: Option<ConnectionTracker>,
}

/// The state machine that decides when to propose, ack and declare victory.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ElectionLogic {
    pub strategy: Strategy,
    /// The margin by which the best score must exceed that of this monitor's last vote. Below it, a peon ignores
    /// proposals from outside the quorum. (`mon_elector_ignore_propose_margin`)
    pub ignore_propose_margin: Real,
    /// The election epoch, which is odd during an election, and 0 until `load_epoch` first runs.
    pub epoch: u32,
    /// The state that survives a restart.
    pub store: Store,
    /// The winner of the last election that this monitor saw finish.
    pub last_election_winner: Option<Rank>,
    /// This monitor's vote in the last finished election, or `None` if it lost without acking a candidate.
    pub last_voted_for: Option<Rank>,
    /// Whether this monitor takes part in elections. False after `quorum exit`.
    pub participating: bool,
    /// Whether this monitor is a candidate.
    pub electing_me: bool,
    /// The monitors that acked this one, including itself.
    pub acked_me: RankSet,
    /// The candidate that this monitor acked. `bump_epoch` does not clear it, so it can be stale.
    pub leader_acked: Option<Rank>,
    /// The live connectivity scores, which the elector updates from pings and from peers' reports.
    pub peer_tracker: ConnectionTracker,
    /// A snapshot of `peer_tracker`, so that scores stay fixed during an election round. (`stable_peer_tracker`)
    pub stable_tracker: Option<ConnectionTracker>,
    /// The scores sent by the acked candidate. (`leader_peer_tracker`)
    pub leader_tracker: Option<ConnectionTracker>,
}

impl ElectionLogic {
    /// Creates the election state of a newly started monitor. Restores the connectivity scores from `store`, or uses
    /// `default_tracker` if none are stored. `persist_interval` always comes from `default_tracker`.
    pub fn new(
        strategy: Strategy,
        ignore_propose_margin: Real,
        store: Store,
        default_tracker: ConnectionTracker,
    ) -> Self {
        let peer_tracker = match &store.scores {
            Some(stored_scores) => stored_scores.restored(default_tracker.persist_interval),
            None => default_tracker,
        };
        Self {
            strategy,
            ignore_propose_margin,
            epoch: 0,
            store,
            last_election_winner: None,
            last_voted_for: None,
            participating: true,
            electing_me: false,
            acked_me: RankSet::EMPTY,
            leader_acked: None,
            peer_tracker,
            stable_tracker: None,
            leader_tracker: None,
        }
    }

    // -- Entry points

    /// A-START: becomes a candidate and proposes to all peers. (`ElectionLogic::start`)
    pub fn start(&mut self, view: &LogicView, out: &mut Out<'_>) {
        // Ignore the error, because a failed assertion has already been recorded as an `Abort` effect.
        let _result = self.try_start(view, out);
    }

    /// A-END: handles the election timeout. (`ElectionLogic::end_election_period`)
    pub fn end_election_period(&mut self, view: &LogicView, out: &mut Out<'_>) {
        let voters = self.acked_me;
        let majority = view.monitors / 2 + 1;
        if self.electing_me && voters.len() >= majority {
            out.path.take2(Branch::AEnd1, voters, majority);
            let _result = self.declare_victory(view, out);
        } else if view.ever_participated {
            out.path.take2(Branch::AEnd2a, voters, majority);
            self.start(view, out);
        } else {
            out.path.take2(Branch::AEnd2b, voters, majority);
            out.push_effect(LogicEffect::ResetElection);
        }
    }

    /// A-PROP: handles a proposal. Only the connectivity strategy uses `scores`. (`ElectionLogic::receive_propose`)
    pub fn receive_propose(
        &mut self,
        view: &LogicView,
        from: Rank,
        epoch: u32,
        scores: ProposalScores<'_>,
        out: &mut Out<'_>,
    ) {
        if from == view.me {
            out.path.take2(Branch::AProp0, from, view.me);
            return;
        }

        out.path.take1(Branch::AProp1, self.strategy as u32);
        let _result = match self.strategy {
            Strategy::Classic => self.handle_classic_proposal(view, from, epoch, out),
            Strategy::Disallow => self.handle_disallow_proposal(view, from, epoch, out),
            Strategy::Connectivity => self.handle_connectivity_proposal(view, from, epoch, scores, out),
        };
    }

    /// A-ACK: handles an ack of this monitor's proposal. (`ElectionLogic::receive_ack`)
    pub fn receive_ack(&mut self, view: &LogicView, from: Rank, epoch: u32, out: &mut Out<'_>) {
        let _result = self.try_receive_ack(view, from, epoch, out);
    }

    /// A-CLAIM: handles a victory message, and returns whether it is accepted. (`ElectionLogic::receive_victory_claim`)
    pub fn receive_victory_claim(&mut self, view: &LogicView, from: Rank, epoch: u32, out: &mut Out<'_>) -> bool {
        self.try_receive_victory_claim(view, from, epoch, out).unwrap_or(false)
    }

    /// A-STANDALONE: advances the epoch for the only monitor in the monmap, which leads without an election. Unlike a
    /// normal victory, this may leave the epoch odd. (`ElectionLogic::declare_standalone_victory`)
    pub fn declare_standalone_victory(&mut self, view: &LogicView, out: &mut Out<'_>) {
        out.path.take2(Branch::AStandalone, view.monitors, view.me);
        let is_only_monitor = view.monitors == 1 && view.me == Rank(0);
        if out.assert_that(is_only_monitor, Branch::AStandalone).is_err() {
            return;
        }

        self.load_epoch(out);
        let _result = self.bump_epoch(self.next_epoch(), out);
    }

    /// Writes the live scores to the store. (`persist_connectivity_scores`)
    pub fn persist_scores(&mut self) {
        self.store.scores = Some(self.peer_tracker.clone());
    }

    // -- Election steps

    /// Returns the next epoch. As in Ceph, it wraps to 0 on overflow, which makes `bump_epoch` abort.
    const fn next_epoch(&self) -> u32 {
        self.epoch.wrapping_add(1)
    }

    fn persist_epoch(&mut self, out: &mut Out<'_>) {
        self.store.epoch = self.epoch;
        self.persist_scores();
        out.push_effect(LogicEffect::PersistEpoch(self.epoch));
    }

    /// Loads the stored epoch. An odd epoch means that an election was interrupted, so it is incremented.
    /// (`ElectionLogic::init`)
    fn load_epoch(&mut self, out: &mut Out<'_>) {
        self.epoch = self.store.epoch;
        out.path.take1(Branch::AInit1, self.epoch);
        if self.epoch == 0 {
            // No epoch is stored yet, so start at 1. As in Ceph, this epoch is not persisted, so every election reuses
            // it until the first `bump_epoch`.
            self.epoch = 1;
            out.path.take1(Branch::AInit2, self.epoch);
        } else if self.epoch % 2 == 1 {
            self.epoch = self.next_epoch();
            self.persist_epoch(out);
            out.path.take1(Branch::AInit3, self.epoch);
        } else {
            out.path.take1(Branch::AInit4, self.epoch);
        }
    }

    /// Moves to `epoch`, which ends this monitor's quorum membership and candidacy.
    pub(super) fn bump_epoch(&mut self, epoch: u32, out: &mut Out<'_>) -> ElectorResult {
        out.path.take2(Branch::ABump1, self.epoch, epoch);
        out.assert_that(self.epoch <= epoch, Branch::ABump1)?;

        self.epoch = epoch;
        out.path.take1(Branch::ABump2, epoch);
        let tracker_epoch = self.peer_tracker.epoch;
        if self.peer_tracker.increase_epoch(epoch) {
            out.path.take1(Branch::D2Epoch, epoch);
        } else {
            out.path.take2(Branch::D2EpochOld, epoch, tracker_epoch);
        }
        out.path.take1(Branch::ABump3, epoch);
        self.persist_epoch(out);
        out.path.take1(Branch::ABump4, epoch);

        self.electing_me = false;
        self.acked_me = RankSet::EMPTY;
        out.path.take(Branch::ABump5);
        out.push_effect(LogicEffect::NotifyBumpEpoch);
        out.path.take(Branch::ABump6);
        Ok(())
    }

    fn clear_live_election_state(&mut self, out: &mut Out<'_>) {
        self.leader_acked = None;
        self.electing_me = false;
        self.stable_tracker = Some(self.peer_tracker.clone());
        self.leader_tracker = None;
        out.path.take(Branch::AClear);
    }

    /// Takes a new snapshot of the connectivity scores for the current election round.
    pub(super) fn reset_stable_tracker(&mut self, out: &mut Out<'_>) {
        self.stable_tracker = Some(self.peer_tracker.clone());
        out.path.take(Branch::AStable);
    }

    pub(super) fn try_start(&mut self, view: &LogicView, out: &mut Out<'_>) -> ElectorResult {
        if !self.participating {
            out.path.take(Branch::AStart1);
            return Ok(());
        }

        self.acked_me = RankSet::EMPTY;
        out.path.take(Branch::AStart2);
        out.path.take(Branch::AStart3);
        self.load_epoch(out);
        if self.epoch.is_multiple_of(2) {
            out.path.take1(Branch::AStart4a, self.next_epoch());
            self.bump_epoch(self.next_epoch(), out)?;
        } else {
            out.path.take1(Branch::AStart4b, self.epoch);
            out.push_effect(LogicEffect::ValidateStore);
        }

        self.acked_me.insert(view.me);
        out.path.take1(Branch::AStart5, view.me);
        out.path.take(Branch::AStart6);
        self.clear_live_election_state(out);
        out.path.take(Branch::AStart7);
        self.reset_stable_tracker(out);
        self.electing_me = true;

        let mut peers = RankSet::below(view.monitors);
        peers.remove(view.me);
        out.path.take2(Branch::AStart8, self.epoch, peers);
        let uses_scores = self.strategy == Strategy::Connectivity;
        out.push_effect(LogicEffect::ProposeToPeers {
            epoch: self.epoch,
            scores: uses_scores.then(|| self.peer_tracker.decoded()),
        });

        out.path.take(Branch::AStart9);
        out.push_effect(LogicEffect::Start);
        Ok(())
    }

    /// Asks the monitor to leave its quorum, and starts a new election. (`Monitor::start_election`)
    pub(super) fn trigger_new_election(&mut self, view: &LogicView, out: &mut Out<'_>) -> ElectorResult {
        out.push_effect(LogicEffect::TriggerNewElection);
        self.try_start(view, out)
    }

    /// Acks `candidate`, and gives up this monitor's own candidacy. (`ElectionLogic::defer`)
    pub(super) fn defer_to(&mut self, candidate: Rank, view: &LogicView, out: &mut Out<'_>) -> ElectorResult {
        let may_lead = match self.strategy {
            Strategy::Classic => candidate < view.me,
            Strategy::Disallow | Strategy::Connectivity => !view.disallowed.contains(candidate),
        };
        out.path.take3(Branch::ADefer1, candidate, view.me, view.disallowed);
        out.assert_that(may_lead, Branch::ADefer1)?;

        if self.electing_me {
            out.path.take1(Branch::ADefer2, self.acked_me);
            self.acked_me = RankSet::EMPTY;
            self.electing_me = false;
        }

        self.leader_acked = Some(candidate);
        out.path.take1(Branch::ADefer3, candidate);
        let epoch = self.epoch;
        out.path.take2(Branch::ADefer4, candidate, epoch);
        out.push_effect(LogicEffect::DeferTo { to: candidate, epoch });
        Ok(())
    }

    fn declare_victory(&mut self, view: &LogicView, out: &mut Out<'_>) -> ElectorResult {
        self.last_election_winner = Some(view.me);
        self.last_voted_for = Some(view.me);
        out.path.take1(Branch::AVic1, view.me);
        out.path.take(Branch::AVic2);
        self.clear_live_election_state(out);
        let quorum = std::mem::take(&mut self.acked_me);
        out.path.take1(Branch::AVic3, quorum);

        out.path.take1(Branch::AVic4, self.epoch);
        out.assert_that(self.epoch % 2 == 1, Branch::AVic4)?;
        out.path.take1(Branch::AVic5, self.next_epoch());
        self.bump_epoch(self.next_epoch(), out)?;

        let epoch = self.epoch;
        out.path.take2(Branch::AVic6, epoch, quorum);
        out.push_effect(LogicEffect::MessageVictory { epoch, quorum });
        Ok(())
    }

    /// A-PREFIX: checks a proposal's epoch for the classic and disallow strategies. Returns true if the proposal is
    /// stale and needs no further handling. (`ElectionLogic::propose_classic_prefix`)
    pub(super) fn handle_proposal_epoch(
        &mut self,
        view: &LogicView,
        from: Rank,
        epoch: u32,
        out: &mut Out<'_>,
    ) -> ElectorResult<bool> {
        let own_epoch = self.epoch;
        if epoch > own_epoch {
            out.path.take2(Branch::APrefix1, epoch, own_epoch);
            self.bump_epoch(epoch, out)?;
        } else if epoch < own_epoch {
            if own_epoch.is_multiple_of(2) && !view.quorum.contains(from) {
                out.path.take3(Branch::APrefix2a, epoch, own_epoch, view.quorum);
                self.trigger_new_election(view, out)?;
            } else {
                out.path.take3(Branch::APrefix2b, epoch, own_epoch, view.quorum);
            }
            return Ok(true);
        } else {
            out.path.take1(Branch::APrefix3, epoch);
        }
        Ok(false)
    }

    // -- Acks and victories

    fn try_receive_ack(&mut self, view: &LogicView, from: Rank, epoch: u32, out: &mut Out<'_>) -> ElectorResult {
        out.path.take1(Branch::AAck1, epoch);
        out.assert_that(epoch % 2 == 1, Branch::AAck1)?;

        if epoch > self.epoch {
            out.path.take2(Branch::AAck2, epoch, self.epoch);
            self.bump_epoch(epoch, out)?;
            return self.try_start(view, out);
        }
        if !self.electing_me {
            out.path.take1(Branch::AAck4, self.leader_acked);
            return out.assert_that(self.leader_acked.is_some(), Branch::AAck4);
        }

        self.acked_me.insert(from);
        out.path.take2(Branch::AAck3, self.acked_me, view.monitors);
        if self.acked_me.len() == view.monitors {
            return self.declare_victory(view, out);
        }
        Ok(())
    }

    fn try_receive_victory_claim(
        &mut self,
        view: &LogicView,
        from: Rank,
        epoch: u32,
        out: &mut Out<'_>,
    ) -> ElectorResult<bool> {
        let victory_makes_sense = match self.strategy {
            Strategy::Classic => from < view.me,
            Strategy::Disallow => from < view.me || view.disallowed.contains(view.me),
            Strategy::Connectivity => {
                self.traced_score(view, Some(from), out) >= self.traced_score(view, Some(view.me), out)
            }
        };
        out.path.take2(Branch::AClaim1, from, victory_makes_sense);

        self.last_election_winner = Some(from);
        self.last_voted_for = self.leader_acked;
        out.path.take2(Branch::AClaim2, self.last_election_winner, self.last_voted_for);
        // Clear the election state even if the victory is rejected below, as Ceph does.
        self.clear_live_election_state(out);

        if !victory_makes_sense {
            out.path.take3(Branch::AClaim3, from, epoch, self.epoch);
            out.assert_that(self.strategy == Strategy::Connectivity, Branch::AClaim3)?;
        } else if epoch == self.next_epoch() {
            out.path.take2(Branch::AClaim5, epoch, self.epoch);
            self.bump_epoch(epoch, out)?;
            return Ok(true);
        } else {
            out.path.take2(Branch::AClaim4, epoch, self.epoch);
        }

        self.bump_epoch(epoch, out)?;
        self.try_start(view, out)?;
        Ok(false)
    }
}
