//! Tests of assertions and edge cases that no sequence of calls can reach. Each test sets up the state directly.

use super::{ElectionLogic, LogicEffect, LogicView, Out, Store};
use crate::decision::Path;
use crate::tracker::{ConnectionTracker, Real};
use crate::{Branch, Rank, RankSet, Strategy};

/// Returns the monitor state for rank 1 in a full quorum of three, with no disallowed leaders.
fn rank_1_view() -> LogicView {
    LogicView {
        me: Rank(1),
        monitors: 3,
        quorum: RankSet::below(3),
        ever_participated: true,
        disallowed: RankSet::EMPTY,
        tiebreaker: None,
        marked_down: RankSet::EMPTY,
    }
}

fn new_tracker(rank: u8) -> ConnectionTracker {
    ConnectionTracker::new(Some(Rank(rank)), Real::of(5.0), 10)
}

fn new_logic(strategy: Strategy, epoch: u32) -> ElectionLogic {
    let mut logic = ElectionLogic::new(strategy, Real::parts(5, 10_000), Store { epoch, scores: None }, new_tracker(1));
    logic.epoch = epoch;
    logic
}

/// Returns scores in which rank 2 is best, because both other monitors report it as alive.
fn scores_favoring_rank_2() -> ConnectionTracker {
    let mut scores = new_tracker(1);
    assert!(!scores.report_live(Some(Rank(2)), Real::ONE));
    let mut peer_scores = new_tracker(0);
    assert!(!peer_scores.report_live(Some(Rank(2)), Real::ONE));
    scores.receive_peer_report(&peer_scores);
    scores
}

fn collect_effects(call: impl FnOnce(&mut Out<'_>)) -> Vec<LogicEffect> {
    let (mut effects, mut path) = (Vec::new(), Path::default());
    call(&mut Out { effects: &mut effects, path: &mut path });
    effects
}

fn receive_proposal(logic: &mut ElectionLogic, from: u8, scores: Option<&ConnectionTracker>) -> Vec<LogicEffect> {
    let epoch = logic.epoch;
    collect_effects(|out| logic.receive_propose(&rank_1_view(), Rank(from), epoch, scores, out))
}

#[test]
fn classic_aborts_if_a_higher_rank_was_acked() {
    let mut logic = new_logic(Strategy::Classic, 3);
    logic.leader_acked = Some(Rank(2));
    assert_eq!(receive_proposal(&mut logic, 2, None), [LogicEffect::Abort(Branch::AClassic1a)]);
}

#[test]
fn acking_a_disallowed_monitor_aborts() {
    for strategy in [Strategy::Disallow, Strategy::Connectivity] {
        let mut logic = new_logic(strategy, 3);
        let mut view = rank_1_view();
        view.disallowed = RankSet::one(Rank(0));
        let effects = collect_effects(|out| assert!(logic.defer_to(Rank(0), &view, out).is_err()));
        assert_eq!(effects, [LogicEffect::Abort(Branch::ADefer1)]);
    }
}

#[test]
fn victory_in_an_even_epoch_aborts() {
    let mut logic = new_logic(Strategy::Classic, 2);
    logic.electing_me = true;
    logic.acked_me = RankSet::below(2);
    assert_eq!(
        collect_effects(|out| logic.end_election_period(&rank_1_view(), out)),
        [LogicEffect::Abort(Branch::AVic4)]
    );
}

#[test]
fn bumping_to_the_same_epoch_aborts() {
    let mut logic = new_logic(Strategy::Connectivity, 3);
    let effects = collect_effects(|out| assert!(logic.bump_epoch_in_election(&rank_1_view(), 3, out).is_err()));
    assert_eq!(effects, [LogicEffect::Abort(Branch::ACbump1)]);
}

#[test]
fn epoch_overflow_aborts() {
    let mut logic = new_logic(Strategy::Classic, u32::MAX);
    logic.electing_me = true;
    logic.acked_me = RankSet::below(2);
    assert_eq!(
        collect_effects(|out| logic.end_election_period(&rank_1_view(), out)),
        [LogicEffect::Abort(Branch::ABump1)]
    );
}

#[test]
fn connectivity_aborts_without_scores() {
    let defer_to = |to| LogicEffect::DeferTo { to: Rank(to), epoch: 3 };
    let mut logic_without_vote = new_logic(Strategy::Connectivity, 3);
    assert_eq!(receive_proposal(&mut logic_without_vote, 0, None), [defer_to(0), LogicEffect::Abort(Branch::AConn7a)]);

    // Switching the vote from rank 0 to rank 2 aborts unless both candidates have sent their scores.
    let mut without_leader_scores = new_logic(Strategy::Connectivity, 3);
    without_leader_scores.peer_tracker = scores_favoring_rank_2();
    without_leader_scores.leader_acked = Some(Rank(0));
    let mut with_leader_scores = without_leader_scores.clone();
    assert_eq!(
        receive_proposal(&mut without_leader_scores, 2, Some(&new_tracker(2))),
        [LogicEffect::Abort(Branch::AConn7b1)]
    );
    with_leader_scores.leader_tracker = Some(scores_favoring_rank_2());
    assert_eq!(receive_proposal(&mut with_leader_scores, 2, None), [defer_to(2), LogicEffect::Abort(Branch::AConn7b1)]);
}

#[test]
fn vote_does_not_move_between_disallowed_monitors() {
    let mut logic = new_logic(Strategy::Connectivity, 3);
    logic.leader_acked = Some(Rank(2));
    logic.leader_tracker = Some(new_tracker(2));
    let mut view = rank_1_view();
    view.disallowed = RankSet::below(3);
    let effects = collect_effects(|out| {
        logic.receive_propose(&view, Rank(0), 3, Some(&new_tracker(0)), out);
    });
    assert_eq!(effects, []);
    assert_eq!(logic.leader_acked, Some(Rank(2)));
}
