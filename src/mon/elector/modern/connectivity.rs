//! The connectivity strategy: the best-connected monitor wins. Each monitor compares candidates using a snapshot of its
//! connectivity scores (the frozen scores), taken when the election round begins.

use super::{ElectionLogic, LogicView, Out, ProposalScores};
use crate::elector::ElectorResult;
use crate::tracker::{ConnectionTracker, Real};
use crate::{Branch, Rank};

/// Returns whether a candidate with `score` beats its rival. The lower rank wins a tie.
fn beats_rival(score: Real, rival_score: Real, has_lower_rank: bool) -> bool {
    if has_lower_rank { score >= rival_score } else { score > rival_score }
}

fn total_score(tracker: &ConnectionTracker, rank: Option<Rank>) -> Real {
    let (score, _live_links) = tracker.total(rank);
    score
}

impl ElectionLogic {
    /// A-SCORE: returns the total connectivity score of `rank`, or -1 if it may not lead. Uses this round's snapshot of
    /// the scores if there is one, and otherwise the live scores.
    pub fn score(&self, view: &LogicView, rank: Option<Rank>) -> Real {
        if rank.is_some_and(|rank| view.disallowed.contains(rank)) {
            return Real::DISALLOWED;
        }
        total_score(self.stable_tracker.as_ref().unwrap_or(&self.peer_tracker), rank)
    }

    /// Returns the connectivity score of `rank`, and records it in the trace.
    pub(super) fn traced_score(&self, view: &LogicView, rank: Option<Rank>, out: &mut Out<'_>) -> Real {
        let score = self.score(view, rank);
        out.path.take3(Branch::AScore, rank, score, self.stable_tracker.is_some());
        score
    }

    /// A-CONN: handles a proposal. (`ElectionLogic::propose_connectivity_handler`)
    pub(super) fn handle_connectivity_proposal(
        &mut self,
        view: &LogicView,
        from: Rank,
        epoch: u32,
        scores: ProposalScores<'_>,
        out: &mut Out<'_>,
    ) -> ElectorResult {
        if view.tiebreaker == Some(view.me) && view.marked_down.contains(from) {
            out.path.take3(Branch::AConn1, from, view.tiebreaker, view.marked_down);
            return Ok(());
        }
        if self.should_ignore_proposal(view, from, out) {
            return Ok(());
        }

        let own_epoch = self.epoch;
        if epoch > own_epoch {
            out.path.take2(Branch::AConn3, epoch, own_epoch);
            self.bump_epoch_in_election(view, epoch, out)?;
        } else if epoch < own_epoch {
            if own_epoch.is_multiple_of(2) && !view.quorum.contains(from) {
                out.path.take3(Branch::AConn4a, epoch, own_epoch, view.quorum);
                return self.trigger_new_election(view, out);
            }
            out.path.take3(Branch::AConn4b, epoch, own_epoch, view.quorum);
            return Ok(());
        }

        self.compare_scores(view, from, scores, out)
    }

    /// A-CONN-2: returns whether a peon should ignore a proposal from outside its quorum, regardless of the epoch,
    /// because an election would not produce a clearly better leader.
    fn should_ignore_proposal(&self, view: &LogicView, from: Rank, out: &mut Out<'_>) -> bool {
        if self.epoch % 2 == 1 || self.last_election_winner == Some(view.me) || view.quorum.contains(from) {
            return false;
        }

        let mut best_rank = Rank(0);
        let mut best_score = Real::ZERO;
        let mut last_voted_for_score = Real::ZERO;
        for rank in (0..).take(view.monitors).map(Rank) {
            let score = self.traced_score(view, Some(rank), out);
            if score > best_score {
                best_rank = rank;
                best_score = score;
            }
            if self.last_voted_for == Some(rank) {
                last_voted_for_score = score;
            }
        }

        let score_advantage = best_score - last_voted_for_score;
        let should_ignore = self.last_voted_for == Some(best_rank) || score_advantage < self.ignore_propose_margin;
        let branch = if should_ignore { Branch::AConn2 } else { Branch::AConn2On };
        out.path.take3(branch, best_rank, self.last_voted_for, score_advantage);
        should_ignore
    }

    /// A-CBUMP: moves to a newer epoch. Forgets the acked candidate if this monitor now has a higher score.
    pub(super) fn bump_epoch_in_election(&mut self, view: &LogicView, epoch: u32, out: &mut Out<'_>) -> ElectorResult {
        out.path.take2(Branch::ACbump1, epoch, self.epoch);
        out.assert_that(epoch > self.epoch, Branch::ACbump1)?;
        out.path.take1(Branch::ACbump2, epoch);
        self.bump_epoch(epoch, out)?;
        out.path.take(Branch::ACbump3);
        self.reset_stable_tracker(out);

        let own_score = self.traced_score(view, Some(view.me), out);
        let leader_score = self.traced_score(view, self.leader_acked, out);
        out.path.take3(Branch::ACbump4, own_score, leader_score, self.leader_acked);
        if own_score > leader_score {
            self.leader_acked = None;
            self.leader_tracker = None;
        }
        Ok(())
    }

    /// Compares the scores of this monitor, the proposer and the acked candidate, and decides whether to ack.
    fn compare_scores(
        &mut self,
        view: &LogicView,
        from: Rank,
        scores: ProposalScores<'_>,
        out: &mut Out<'_>,
    ) -> ElectorResult {
        let own_rank = view.me;
        let leader_acked = self.leader_acked;
        let own_score = self.traced_score(view, Some(own_rank), out);
        let proposer_score = self.traced_score(view, Some(from), out);
        let leader_score =
            if leader_acked.is_some() { self.traced_score(view, leader_acked, out) } else { Real::DISALLOWED };
        out.path.take3(Branch::AConn5, own_score, proposer_score, leader_score);

        if own_score >= Real::ZERO && beats_rival(own_score, proposer_score, own_rank < from) {
            // A-CONN-6: this monitor beats the proposer.
            if leader_acked.is_some() {
                out.path.take3(Branch::AConn6a, leader_acked, leader_score, proposer_score);
                return out.assert_that(leader_score >= proposer_score, Branch::AConn6a);
            }
            if self.electing_me {
                out.path.take3(Branch::AConn6c, from, own_score, proposer_score);
                return Ok(());
            }
            out.path.take3(Branch::AConn6b, from, own_score, proposer_score);
            return self.trigger_new_election(view, out);
        }

        let beats_acked_leader =
            beats_rival(proposer_score, leader_score, leader_acked.is_some_and(|leader| from <= leader));
        let proposer_wins = proposer_score >= Real::ZERO
            && beats_rival(proposer_score, own_score, from < own_rank)
            && beats_acked_leader;
        if proposer_wins
            && let Some(leader) = leader_acked
            && leader != from
        {
            return self.consider_vote_switch(view, from, leader, scores, out);
        }
        if proposer_wins || leader_acked == Some(from) {
            out.path.take3(Branch::AConn7a, from, leader_acked, proposer_score);
            return self.defer_with_scores(view, from, scores, Branch::AConn7a, out);
        }
        out.path.take3(Branch::AConn8, own_score, proposer_score, leader_score);
        Ok(())
    }

    /// A-CONN-7b: handles a proposer with a higher score than `leader`, the candidate that this monitor already acked.
    ///
    /// If the scores that `leader` sent also favor the proposer, switches the vote. Otherwise, starts a new round if
    /// this monitor's live scores favor the proposer.
    fn consider_vote_switch(
        &mut self,
        view: &LogicView,
        from: Rank,
        leader: Rank,
        scores: ProposalScores<'_>,
        out: &mut Out<'_>,
    ) -> ElectorResult {
        let Some(leader_tracker) = &self.leader_tracker else {
            // Abort, as Ceph would crash here. This should be unreachable: acking a candidate saves its scores.
            return out.assert_that(false, Branch::AConn7b1);
        };

        // Unlike `score`, read the totals directly, without replacing a disallowed leader's score with -1.
        let proposer_score = total_score(leader_tracker, Some(from));
        let leader_score = total_score(leader_tracker, Some(leader));
        if beats_rival(proposer_score, leader_score, from < leader) {
            out.path.take3(Branch::AConn7b1, leader, proposer_score, leader_score);
            return self.defer_with_scores(view, from, scores, Branch::AConn7b1, out);
        }

        let proposer_score = total_score(&self.peer_tracker, Some(from));
        let leader_score = total_score(&self.peer_tracker, Some(leader));
        if beats_rival(proposer_score, leader_score, from < leader) {
            out.path.take3(Branch::AConn7b2, leader, proposer_score, leader_score);
            self.bump_epoch(self.epoch.wrapping_add(1), out)?;
            return self.try_start(view, out);
        }
        out.path.take3(Branch::AConn7b3, leader, proposer_score, leader_score);
        Ok(())
    }

    /// Acks `from` and saves the scores from its proposal. If the proposal has no scores, Ceph would crash, so this
    /// reports a failed assertion at `abort_branch`.
    fn defer_with_scores(
        &mut self,
        view: &LogicView,
        from: Rank,
        scores: ProposalScores<'_>,
        abort_branch: Branch,
        out: &mut Out<'_>,
    ) -> ElectorResult {
        self.defer_to(from, view, out)?;
        out.assert_that(scores.is_some(), abort_branch)?;
        self.leader_tracker = scores.cloned();
        Ok(())
    }
}
