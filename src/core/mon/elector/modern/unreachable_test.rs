//! Tests of assertions and edge cases that no sequence of calls can reach. Each test sets up the state directly.

use super::{ElectionLogic, LogicEffect, LogicView, Out, Store};
use crate::mon::decision::Path;
use crate::mon::tracker::{ConnectionTracker, Real};
use crate::mon::{Branch, Rank, RankSet, Strategy};

/// Returns the view of rank 1 in a full quorum of three, with no disallowed leaders.
fn view() -> LogicView {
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

fn tracker(rank: u8) -> ConnectionTracker {
    ConnectionTracker::new(Some(Rank(rank)), Real::of(5.0), 10)
}

fn logic(strategy: Strategy, epoch: u32) -> ElectionLogic {
    let mut logic = ElectionLogic::new(strategy, Real::parts(5, 10_000), Store { epoch, scores: None }, tracker(1));
    logic.epoch = epoch;
    logic
}

/// Returns scores in which rank 2 is best, because both other monitors report it as alive.
fn scores_for_2() -> ConnectionTracker {
    let mut all = tracker(1);
    assert!(!all.report_live(Some(Rank(2)), Real::ONE));
    let mut other = tracker(0);
    assert!(!other.report_live(Some(Rank(2)), Real::ONE));
    all.receive_peer_report(&other);
    all
}

fn effects(call: impl FnOnce(&mut Out<'_>)) -> Vec<LogicEffect> {
    let (mut effects, mut path) = (Vec::new(), Path::default());
    call(&mut Out { effects: &mut effects, path: &mut path });
    effects
}

fn propose(logic: &mut ElectionLogic, from: u8, scores: Option<&ConnectionTracker>) -> Vec<LogicEffect> {
    let epoch = logic.epoch;
    effects(|out| logic.receive_propose(&view(), Rank(from), epoch, scores, out))
}

#[test]
fn a_worse_rank_was_acked_in_classic() {
    let mut logic = logic(Strategy::Classic, 3);
    logic.leader_acked = Some(Rank(2));
    assert_eq!(propose(&mut logic, 2, None), [LogicEffect::Abort(Branch::AClassic1a)]);
}

#[test]
fn a_disallowed_monitor_is_acked() {
    for strategy in [Strategy::Disallow, Strategy::Connectivity] {
        let mut logic = logic(strategy, 3);
        let mut view = view();
        view.disallowed = RankSet::one(Rank(0));
        let effects = effects(|out| assert!(logic.defer(Rank(0), &view, out).is_err()));
        assert_eq!(effects, [LogicEffect::Abort(Branch::ADefer1)]);
    }
}

#[test]
fn a_victory_in_an_even_epoch() {
    let mut logic = logic(Strategy::Classic, 2);
    logic.electing_me = true;
    logic.acked_me = RankSet::below(2);
    assert_eq!(effects(|out| logic.end_election_period(&view(), out)), [LogicEffect::Abort(Branch::AVic4)]);
}

#[test]
fn a_bump_in_an_election_goes_nowhere() {
    let mut logic = logic(Strategy::Connectivity, 3);
    let effects = effects(|out| assert!(logic.bump_in_election(&view(), 3, out).is_err()));
    assert_eq!(effects, [LogicEffect::Abort(Branch::ACbump1)]);
}

#[test]
fn the_epoch_wraps_as_in_ceph() {
    let mut logic = logic(Strategy::Classic, u32::MAX);
    logic.electing_me = true;
    logic.acked_me = RankSet::below(2);
    assert_eq!(effects(|out| logic.end_election_period(&view(), out)), [LogicEffect::Abort(Branch::ABump1)]);
}

#[test]
fn a_proposal_without_scores_in_connectivity() {
    let defers = |to| LogicEffect::DeferTo { to: Rank(to), epoch: 3 };
    let mut first = logic(Strategy::Connectivity, 3);
    assert_eq!(propose(&mut first, 0, None), [defers(0), LogicEffect::Abort(Branch::AConn7a)]);

    // Switching to rank 2 requires the scores that the acked candidate sent.
    let mut second = logic(Strategy::Connectivity, 3);
    second.peer_tracker = scores_for_2();
    second.leader_acked = Some(Rank(0));
    let mut third = second.clone();
    assert_eq!(propose(&mut second, 2, Some(&tracker(2))), [LogicEffect::Abort(Branch::AConn7b1)]);
    third.leader_tracker = Some(scores_for_2());
    assert_eq!(propose(&mut third, 2, None), [defers(2), LogicEffect::Abort(Branch::AConn7b1)]);
}

#[test]
fn nobody_switches_from_one_disallowed_monitor_to_another() {
    let mut logic = logic(Strategy::Connectivity, 3);
    logic.leader_acked = Some(Rank(2));
    logic.leader_tracker = Some(tracker(2));
    let mut view = view();
    view.disallowed = RankSet::below(3);
    let effects = effects(|out| {
        logic.receive_propose(&view, Rank(0), 3, Some(&tracker(0)), out);
    });
    assert_eq!(effects, []);
    assert_eq!(logic.leader_acked, Some(Rank(2)));
}
