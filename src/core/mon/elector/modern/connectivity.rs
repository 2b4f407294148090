//! The connectivity strategy: the best-connected monitor wins, according to scores that are frozen for each round.

use super::{ElectionLogic, LogicView, Out, Scores};
use crate::mon::elector::Handled;
use crate::mon::tracker::{ConnectionTracker, Real};
use crate::mon::{Branch, Rank};

/// Returns whether a candidate with `score` beats its rival. The lower rank wins a tie.
fn wins(one: Real, other: Real, one_is_lower: bool) -> bool {
    one > other || one_is_lower && one >= other
}

impl ElectionLogic {
    /// A-SCORE: returns the total score of `rank`, or -1 if it may not lead. Uses the frozen scores if there are any.
    pub fn score(&self, view: &LogicView, rank: Option<Rank>) -> Real {
        if rank.is_some_and(|rank| view.disallowed.contains(rank)) {
            return Real::DISALLOWED;
        }
        self.stable_tracker.as_ref().unwrap_or(&self.peer_tracker).total(rank).0
    }

    pub(super) fn noted_score(&self, view: &LogicView, rank: Option<Rank>, out: &mut Out<'_>) -> Real {
        let score = self.score(view, rank);
        out.path.take3(Branch::AScore, rank, score, self.stable_tracker.is_some());
        score
    }

    /// A-CONN: handles a proposal. (`ElectionLogic::propose_connectivity_handler`)
    pub(super) fn propose_connectivity(
        &mut self,
        view: &LogicView,
        from: Rank,
        epoch: u32,
        scores: Scores<'_>,
        out: &mut Out<'_>,
    ) -> Handled {
        if view.tiebreaker == Some(view.me) && view.marked_down.contains(from) {
            out.path.take3(Branch::AConn1, from, view.tiebreaker, view.marked_down);
            return Ok(());
        }
        if self.not_worth_an_election(view, from, out) {
            return Ok(());
        }
        let mine = self.epoch;
        if epoch > mine {
            out.path.take2(Branch::AConn3, epoch, mine);
            self.bump_in_election(view, epoch, out)?;
        } else if epoch < mine {
            if mine.is_multiple_of(2) && !view.quorum.contains(from) {
                out.path.take3(Branch::AConn4a, epoch, mine, view.quorum);
                return self.trigger_new_election(view, out);
            }
            out.path.take3(Branch::AConn4b, epoch, mine, view.quorum);
            return Ok(());
        }
        self.compare_scores(view, from, scores, out)
    }

    /// A-CONN-2: returns whether a peon should ignore a proposal from outside its quorum, regardless of the epoch,
    /// because an election would not produce a clearly better leader.
    fn not_worth_an_election(&self, view: &LogicView, from: Rank, out: &mut Out<'_>) -> bool {
        if self.epoch % 2 == 1 || self.last_election_winner == Some(view.me) || view.quorum.contains(from) {
            return false;
        }
        let (mut best_scorer, mut best, mut voted) = (Rank(0), Real::ZERO, Real::ZERO);
        for rank in (0..).take(view.monitors).map(Rank) {
            let score = self.noted_score(view, Some(rank), out);
            if score > best {
                (best_scorer, best) = (rank, score);
            }
            if self.last_voted_for == Some(rank) {
                voted = score;
            }
        }
        let ahead = best - voted;
        let drop = self.last_voted_for == Some(best_scorer) || ahead < self.ignore_propose_margin;
        let branch = if drop { Branch::AConn2 } else { Branch::AConn2On };
        out.path.take3(branch, best_scorer, self.last_voted_for, ahead);
        drop
    }

    /// A-CBUMP: moves to a newer epoch, and withdraws this monitor's ack if it now outscores that candidate.
    pub(super) fn bump_in_election(&mut self, view: &LogicView, epoch: u32, out: &mut Out<'_>) -> Handled {
        out.path.take2(Branch::ACbump1, epoch, self.epoch);
        out.assert_that(epoch > self.epoch, Branch::ACbump1)?;
        out.path.take1(Branch::ACbump2, epoch);
        self.bump(epoch, out)?;
        out.path.take(Branch::ACbump3);
        self.reset_stable_tracker(out);
        let mine = self.noted_score(view, Some(view.me), out);
        let lead = self.noted_score(view, self.leader_acked, out);
        out.path.take3(Branch::ACbump4, mine, lead, self.leader_acked);
        if mine > lead {
            self.leader_acked = None;
            self.leader_tracker = None;
        }
        Ok(())
    }

    fn compare_scores(&mut self, view: &LogicView, from: Rank, scores: Scores<'_>, out: &mut Out<'_>) -> Handled {
        let (me, acked) = (view.me, self.leader_acked);
        let mine = self.noted_score(view, Some(me), out);
        let theirs = self.noted_score(view, Some(from), out);
        let lead = if acked.is_some() { self.noted_score(view, acked, out) } else { Real::DISALLOWED };
        out.path.take3(Branch::AConn5, mine, theirs, lead);
        if mine >= Real::ZERO && wins(mine, theirs, me < from) {
            // A-CONN-6: this monitor beats the proposer.
            if acked.is_some() {
                out.path.take3(Branch::AConn6a, acked, lead, theirs);
                return out.assert_that(lead >= theirs, Branch::AConn6a);
            }
            if self.electing_me {
                out.path.take3(Branch::AConn6c, from, mine, theirs);
                return Ok(());
            }
            out.path.take3(Branch::AConn6b, from, mine, theirs);
            return self.trigger_new_election(view, out);
        }
        let they_beat_my_leader = wins(theirs, lead, acked.is_some_and(|leader| from <= leader));
        let their_win = theirs >= Real::ZERO && wins(theirs, mine, from < me) && they_beat_my_leader;
        match acked {
            Some(leader) if leader != from && their_win => self.consider_switching(view, from, leader, scores, out),
            _ if their_win || acked == Some(from) => {
                out.path.take3(Branch::AConn7a, from, acked, theirs);
                self.follow(view, from, scores, Branch::AConn7a, out)
            }
            _ => {
                out.path.take3(Branch::AConn8, mine, theirs, lead);
                Ok(())
            }
        }
    }

    /// A-CONN-7b: handles a proposer that beats the already acked `leader`. The vote moves only if that leader's own
    /// scores agree. If only the live scores agree, a new round starts.
    fn consider_switching(
        &mut self,
        view: &LogicView,
        from: Rank,
        leader: Rank,
        scores: Scores<'_>,
        out: &mut Out<'_>,
    ) -> Handled {
        // These raw totals ignore the list of disallowed leaders.
        let totals = |tracker: &ConnectionTracker| (tracker.total(Some(from)).0, tracker.total(Some(leader)).0);
        let Some((theirs, lead)) = self.leader_tracker.as_ref().map(totals) else {
            // An acked candidate has always sent its scores. Without them, Ceph would crash here.
            return out.assert_that(false, Branch::AConn7b1);
        };
        if wins(theirs, lead, from < leader) {
            out.path.take3(Branch::AConn7b1, leader, theirs, lead);
            return self.follow(view, from, scores, Branch::AConn7b1, out);
        }
        let (theirs, lead) = totals(&self.peer_tracker);
        if wins(theirs, lead, from < leader) {
            out.path.take3(Branch::AConn7b2, leader, theirs, lead);
            self.bump(self.epoch.wrapping_add(1), out)?;
            return self.try_start(view, out);
        }
        out.path.take3(Branch::AConn7b3, leader, theirs, lead);
        Ok(())
    }

    /// Acks `from` and saves the scores from its proposal. Aborts at `branch` if there are none, as Ceph would crash.
    fn follow(
        &mut self,
        view: &LogicView,
        from: Rank,
        scores: Scores<'_>,
        branch: Branch,
        out: &mut Out<'_>,
    ) -> Handled {
        self.defer(from, view, out)?;
        out.assert_that(scores.is_some(), branch)?;
        self.leader_tracker = scores.cloned();
        Ok(())
    }
}
