//! Tests that the checker detects invalid epochs, votes and leaders (SAFE-1 to SAFE-7).

use super::*;

#[test]
fn safe_1_detects_a_decreasing_epoch() {
    let mut live_epoch_run = simulate_monitor(STABLE_QUORUM, 9_000, MON_C);
    let epoch_event = live_epoch_run.last_epoch_change(MON_C);
    live_epoch_run.elector().epoch -= 2;
    live_epoch_run.assert_violation(Property::EpochMonotone, epoch_event);
    let mut stored_epoch_run = simulate_monitor(STABLE_QUORUM, 9_000, MON_C);
    stored_epoch_run.monitor.store.election_epoch -= 2;
    stored_epoch_run.assert_violation(Property::EpochMonotone, epoch_event);
}

#[test]
fn safe_2_detects_the_wrong_parity() {
    let mut leader_run = simulate_monitor(STABLE_QUORUM, 9_000, MON_A);
    let epoch_event = leader_run.last_epoch_change(MON_A);
    leader_run.elector().epoch += 1;
    leader_run.assert_violation(Property::Parity, epoch_event);
    let mut electing_run = simulate_monitor(STABLE_QUORUM, 9_000, MON_A);
    electing_run.monitor.state = State::Electing;
    electing_run.assert_violation(Property::Parity, epoch_event);
    electing_run.elector().participating = false;
    electing_run.assert_no_violations();
    for (op, use_even_epoch) in [(ElectionOp::Propose, true), (ElectionOp::Ack, true), (victory_op(), false)] {
        let mut sender_run = simulate_monitor(STABLE_QUORUM, 9_000, MON_A);
        sender_run.push_election_message(op, sender_run.monitor.elector.epoch() + u32::from(!use_even_epoch));
        sender_run.assert_violation(Property::Parity, epoch_event);
    }
    let mut fallthrough_run = simulate_monitor(STABLE_QUORUM, 9_000, MON_A);
    fallthrough_run.push_election_message(ElectionOp::Ack, fallthrough_run.monitor.elector.epoch());
    fallthrough_run.outcome.path.take(Branch::Propose3);
    fallthrough_run.assert_no_violations();
}

#[test]
fn safe_2_detects_a_victory_in_the_wrong_round() {
    let mut run = declare_victory(2, &[0, 1, 2]);
    let epoch_event = run.last_epoch_change(MON_A);
    let violations = run.violations();
    assert!(
        violations.contains(&Violation { property: Property::Parity, conflicts_with: epoch_event }),
        "{violations:?}"
    );
}

fn victory_op() -> ElectionOp {
    ElectionOp::Victory { quorum: RankSet::below(3), quorum_features: 1, commands: true }
}

/// Makes mon.a, which has three of five acks, declare victory with `quorum` when its timer fires.
fn declare_victory(skipped_epochs: u32, quorum: &[u8]) -> Run {
    let mut run = simulate_monitor(WAITING_CANDIDATE, 2_000, MON_A);
    assert_eq!(run.elector().voters(), RankSet::below(3));
    let epoch = run.elector().epoch + 1 + skipped_epochs;
    let elector = run.elector();
    elector.epoch = epoch;
    elector.electing_me = false;
    elector.acked_me.clear();
    run.monitor.state = State::Leader;
    run.monitor.leader = Some(Rank(0));
    run.event.timer = Some(Timer::Election);
    run.push_victory(epoch, quorum);
    run
}

#[test]
fn safe_3_detects_a_quorum_that_differs_from_the_voters() {
    declare_victory(0, &[0, 1, 2]).assert_no_violations();
    // Each quorum is too small and omits a voter; the last two also omit the winner.
    for quorum in [&[0, 1][..], &[1, 2], &[1]] {
        let mut run = declare_victory(0, quorum);
        run.assert_violation(Property::Majority, run.last_epoch_change(MON_A));
    }
    // A majority is safe at any time, although Ceph waits for the timeout.
    let mut before_timeout_run = declare_victory(0, &[0, 1, 2]);
    before_timeout_run.event.timer = None;
    before_timeout_run.assert_no_violations();
    // Including a monitor that never acked also violates SAFE-4.
    let violations = declare_victory(0, &[0, 1, 2, 3]).violations();
    let properties: Vec<_> = violations.iter().map(|violation| violation.property).collect();
    assert_eq!(properties, [Property::AcksOfTheRound, Property::Majority]);
}

#[test]
fn safe_4_detects_a_vote_without_an_ack() {
    let mut missing_ack_run = simulate_monitor(WAITING_CANDIDATE, 2_000, MON_A);
    let features = missing_ack_run.monitor.supported;
    missing_ack_run.elector().acked_me.push((Rank(3), features));
    missing_ack_run.assert_violation(Property::AcksOfTheRound, None);
    let mut stale_ack_run = simulate_monitor(cluster_setup(3, &[0, 1]), 2_000, MON_A);
    let ack_event =
        stale_ack_run.last_event(|event| event.kind == EventKind::Deliver && event.message == Some(Kind::Ack));
    stale_ack_run.elector().epoch += 2;
    stale_ack_run.assert_violation(Property::AcksOfTheRound, ack_event);
}

#[test]
fn safe_5_detects_a_candidate_that_acked_a_peer() {
    let mut run = simulate_monitor(VOTED_FOR_B, 2_000, MON_C);
    let vote_event =
        run.last_event(|event| event.kind == EventKind::Deliver && event.branches().any(|b| b == Branch::Propose7a));
    let features = run.monitor.supported;
    run.elector().electing_me = true;
    run.elector().acked_me.push((Rank(2), features));
    run.assert_violation(Property::OneVote, vote_event);
    // A monitor may only become a candidate again by starting an election.
    run.elector().leader_acked = None;
    run.assert_violation(Property::OneVote, vote_event);
    run.outcome.path.take(Branch::Start5);
    run.assert_no_violations();
}

#[test]
fn safe_5_detects_a_switch_to_a_worse_candidate() {
    let find_vote_event = |run: &Run, branch| {
        run.last_event(|event| event.kind == EventKind::Deliver && event.branches().any(|b| b == branch))
    };
    let mut minority_run = simulate_monitor(cluster_setup(4, &[1, 3]), 1_000, MonId(3));
    assert_eq!(minority_run.elector().leader_acked, None, "without a majority, no ack should be recorded");
    let mut classic_run = simulate_monitor(cluster_setup(4, &[1, 2, 3]), 2_000, MonId(3));
    assert_eq!(classic_run.elector().leader_acked, Some(Rank(1)));
    let vote_event = find_vote_event(&classic_run, Branch::Propose7a);
    classic_run.elector().leader_acked = Some(Rank(0));
    classic_run.assert_no_violations();
    classic_run.elector().leader_acked = Some(Rank(2));
    classic_run.assert_violation(Property::OneVote, vote_event);
    minority_run.assert_no_violations();
    let mut setup = cluster_setup(4, &[1, 2, 3]).with_strategy(Strategy::Disallow);
    if let Some(rules) = &mut setup.rules {
        rules.disallowed.insert(Name(0));
    }
    let mut disallow_run = simulate_monitor(setup, 2_000, MonId(3));
    assert_eq!(disallow_run.logic().leader_acked, Some(Rank(1)));
    let vote_event = find_vote_event(&disallow_run, Branch::ADisallow2);
    disallow_run.logic().leader_acked = Some(Rank(0));
    disallow_run.assert_violation(Property::OneVote, vote_event);
}

/// Under the connectivity strategy, mon.d voted for mon.b, so mon.b's scores decide where the vote may move.
#[test]
fn safe_5_uses_the_scores_of_the_acked_candidate() {
    let mut run = simulate_monitor(cluster_setup(4, &[1, 2, 3]).with_strategy(Strategy::Connectivity), 2_000, MonId(3));
    assert_eq!(run.logic().leader_acked, Some(Rank(1)));
    let vote_event = run.last_event(|event| {
        event.kind == EventKind::Deliver
            && event.branches().any(|b| b == Branch::AConn7a)
            && event.mon == Some(MonId(3))
    });
    // Switching the vote to mon.a is valid, because mon.a has the same score as mon.b and a lower rank.
    run.logic().leader_acked = Some(Rank(0));
    run.assert_no_violations();
    run.logic().leader_acked = Some(Rank(2));
    run.assert_violation(Property::OneVote, vote_event);
}

#[test]
fn safe_6a_detects_following_a_second_leader() {
    let mut run = simulate_monitor(STABLE_QUORUM, 9_000, MON_C);
    let victory_event = run.last_event(|event| {
        event.mon == Some(MON_C) && event.kind == EventKind::Deliver && event.message == Some(Kind::Victory)
    });
    run.monitor.leader = Some(Rank(1));
    run.assert_violation(Property::OneLeaderFollowed, victory_event);
}

#[test]
fn safe_6b_detects_a_second_active_leader() {
    let mut run = simulate_monitor(STABLE_QUORUM, 9_000, MON_B);
    let activation_event = run
        .trace
        .events()
        .iter()
        .find(|event| event.mon == Some(MON_A) && event.active && event.state == State::Leader);
    let activation_event = activation_event.map(|event| event.id);
    run.monitor.state = State::Leader;
    run.monitor.leader = run.monitor.rank;
    run.monitor.paxos.phase = Phase::Active;
    run.assert_violation(Property::OneLeaderActive, activation_event);
}

#[test]
fn safe_6c_detects_two_victories_on_a_healthy_network() {
    let mut run = simulate_monitor(STABLE_QUORUM, 9_000, MON_B);
    let epoch = run.monitor.elector.epoch();
    let first_victory = run.last_event(|event| {
        event.kind.is_handled()
            && event.mon == Some(MON_A)
            && event.state == State::Leader
            && event.epoch_before < event.epoch
    });
    run.push_victory(epoch, &[1, 2]);
    let expected_violation = Violation { property: Property::OneVictory, conflicts_with: first_victory };
    assert!(run.violations().contains(&expected_violation));
    // Once the checker is told that a message may have been lost, two victories are no longer a violation.
    let mut checker = run.world.checker.clone();
    checker.record_disruption(run.event.id);
    let mut violations = Vec::new();
    checker.observe(&run.monitor, &run.event, &run.outcome, &mut violations);
    assert!(!violations.contains(&expected_violation));
}

#[test]
fn safe_6c_applies_only_without_faults() {
    let is_fault_free = |actions: &[_]| simulate(STABLE_QUORUM.actions(actions), 9_000).0.is_fault_free(MON_A);
    assert!(is_fault_free(&[]));
    for fault in [
        Action::Cut { from: MON_A, to: MON_C, both: false, how: How::Drop },
        Action::Pause(vec![MON_B]),
        Action::Kill(vec![MON_C]),
        Action::QuorumExit(MON_C),
        Action::Latency { link: None, range: (Span::from_secs(6), Span::from_secs(6)) },
    ] {
        assert!(!is_fault_free(&[(5, fault.clone())]), "{fault:?}");
    }
}

#[test]
fn safe_7_detects_an_outranked_or_disallowed_leader() {
    let mut outranked_run = simulate_monitor(STABLE_QUORUM, 9_000, MON_B);
    outranked_run.elector().epoch += 2;
    outranked_run.monitor.leader = Some(Rank(2));
    outranked_run.assert_violation(Property::RankOrder, None);
    for (strategy, is_tiebreaker) in [
        (Strategy::Disallow, false),
        (Strategy::Connectivity, false),
        (Strategy::Disallow, true),
        (Strategy::Connectivity, true),
    ] {
        let mut setup = STABLE_QUORUM.with_strategy(strategy);
        if let Some(rules) = &mut setup.rules {
            if is_tiebreaker {
                rules.tiebreaker = Some(Name(0));
            } else {
                rules.disallowed.insert(Name(0));
            }
        }
        let mut peon_run = simulate_monitor(setup, 9_000, MON_C);
        assert_eq!(peon_run.monitor.leader, Some(Rank(1)));
        peon_run.logic().epoch += 2;
        peon_run.monitor.leader = Some(Rank(0));
        peon_run.assert_violation(Property::RankOrder, None);
        let mut leader_run = simulate_monitor(setup, 9_000, MON_A);
        leader_run.logic().epoch += 2;
        leader_run.monitor.state = State::Leader;
        leader_run.monitor.leader = Some(Rank(0));
        leader_run.monitor.paxos.phase = Phase::Recovering;
        leader_run.assert_violation(Property::RankOrder, None);
    }
}
