//! Tests that violations of SAFE-1 to SAFE-7 are detected.

use super::*;

#[test]
fn safe_1_an_epoch_goes_down() {
    let mut memory = run(SETTLED, 9_000, C);
    let reached = memory.reached_by(C);
    memory.elector().epoch -= 2;
    memory.reports(Property::EpochMonotone, reached);
    let mut disk = run(SETTLED, 9_000, C);
    disk.monitor.store.election_epoch -= 2;
    disk.reports(Property::EpochMonotone, reached);
}

#[test]
fn safe_2_odd_where_even_is_due() {
    let mut leads = run(SETTLED, 9_000, A);
    let reached = leads.reached_by(A);
    leads.elector().epoch += 1;
    leads.reports(Property::Parity, reached);
    let mut elects = run(SETTLED, 9_000, A);
    elects.monitor.state = State::Electing;
    elects.reports(Property::Parity, reached);
    elects.elector().participating = false;
    elects.finds_nothing();
    for (op, even) in [(ElectionOp::Propose, true), (ElectionOp::Ack, true), (victory(), false)] {
        let mut says = run(SETTLED, 9_000, A);
        says.says(op, says.monitor.elector.epoch() + u32::from(!even));
        says.reports(Property::Parity, reached);
    }
    let mut falls_through = run(SETTLED, 9_000, A);
    falls_through.says(ElectionOp::Ack, falls_through.monitor.elector.epoch());
    falls_through.outcome.path.take(Branch::Propose3);
    falls_through.finds_nothing();
}

#[test]
fn safe_2_a_victory_of_another_round() {
    let mut skips = candidate_wins(2, &[0, 1, 2]);
    let reached = skips.reached_by(A);
    let reported = skips.reported();
    assert!(reported.contains(&Broken { property: Property::Parity, against: reached }), "{reported:?}");
}

fn victory() -> ElectionOp {
    ElectionOp::Victory { quorum: RankSet::below(3), quorum_features: 1, commands: true }
}

/// Makes mon.a, which has three of five acks, declare victory with `quorum` when its timer fires.
fn candidate_wins(further: u32, quorum: &[u8]) -> Run {
    let mut run = run(CANDIDATE, 2_000, A);
    assert_eq!(run.elector().voters(), RankSet::below(3));
    let epoch = run.elector().epoch + 1 + further;
    let elector = run.elector();
    elector.epoch = epoch;
    elector.electing_me = false;
    elector.acked_me.clear();
    run.monitor.state = State::Leader;
    run.monitor.leader = Some(Rank(0));
    run.event.timer = Some(Timer::Election);
    run.victory(epoch, quorum);
    run
}

#[test]
fn safe_3_a_victory_without_those_who_acked() {
    candidate_wins(0, &[0, 1, 2]).finds_nothing();
    // Each quorum is too small and omits a voter; the last two also omit the winner.
    for quorum in [&[0, 1][..], &[1, 2], &[1]] {
        let mut run = candidate_wins(0, quorum);
        run.reports(Property::Majority, run.reached_by(A));
    }
    let mut early = candidate_wins(0, &[0, 1, 2]);
    let reached = early.reached_by(A);
    early.event.timer = None;
    early.reports(Property::Majority, reached);
    // Including a monitor that never acked also violates SAFE-4.
    let stranger = candidate_wins(0, &[0, 1, 2, 3]).reported();
    let properties: Vec<_> = stranger.iter().map(|each| each.property).collect();
    assert_eq!(properties, [Property::AcksOfTheRound, Property::Majority]);
}

#[test]
fn safe_4_a_voter_who_did_not_ack() {
    let mut never = run(CANDIDATE, 2_000, A);
    let features = never.monitor.supported;
    never.elector().acked_me.push((Rank(3), features));
    never.reports(Property::AcksOfTheRound, None);
    let mut earlier = run(booted(3, &[0, 1]), 2_000, A);
    let ack = earlier.latest(|e| e.kind == EventKind::Deliver && e.message == Some(Kind::Ack));
    earlier.elector().epoch += 2;
    earlier.reports(Property::AcksOfTheRound, ack);
}

#[test]
fn safe_5_a_candidate_that_has_acked() {
    let mut torn = run(VOTED, 2_000, C);
    let vote = torn.latest(|e| e.kind == EventKind::Deliver && e.branches().any(|b| b == Branch::Propose7a));
    let features = torn.monitor.supported;
    torn.elector().electing_me = true;
    torn.elector().acked_me.push((Rank(2), features));
    torn.reports(Property::OneVote, vote);
    // A monitor may only become a candidate again by starting an election.
    torn.elector().leader_acked = None;
    torn.reports(Property::OneVote, vote);
    torn.outcome.path.take(Branch::Start5);
    torn.finds_nothing();
}

#[test]
fn safe_5_a_vote_that_gets_worse() {
    let vote = |run: &Run, branch| run.latest(|e| e.kind == EventKind::Deliver && e.branches().any(|b| b == branch));
    let mut classic = run(booted(4, &[1, 3]), 1_000, MonId(3));
    assert_eq!(classic.elector().leader_acked, None, "two of four are no majority");
    let mut classic_voted = run(booted(4, &[1, 2, 3]), 2_000, MonId(3));
    assert_eq!(classic_voted.elector().leader_acked, Some(Rank(1)));
    let given = vote(&classic_voted, Branch::Propose7a);
    classic_voted.elector().leader_acked = Some(Rank(0));
    classic_voted.finds_nothing();
    classic_voted.elector().leader_acked = Some(Rank(2));
    classic_voted.reports(Property::OneVote, given);
    classic.finds_nothing();
    let mut setup = booted(4, &[1, 2, 3]).by(Strategy::Disallow);
    if let Some(rules) = &mut setup.rules {
        rules.disallowed.insert(Name(0));
    }
    let mut disallow = run(setup, 2_000, MonId(3));
    assert_eq!(disallow.logic().leader_acked, Some(Rank(1)));
    let given = vote(&disallow, Branch::ADisallow2);
    disallow.logic().leader_acked = Some(Rank(0));
    disallow.reports(Property::OneVote, given);
}

/// Under the connectivity strategy, mon.d voted for mon.b, so mon.b's scores decide where the vote may move.
#[test]
fn safe_5_a_vote_that_moves_against_its_choice() {
    let mut run = run(booted(4, &[1, 2, 3]).by(Strategy::Connectivity), 2_000, MonId(3));
    assert_eq!(run.logic().leader_acked, Some(Rank(1)));
    let given = run.latest(|e| {
        e.kind == EventKind::Deliver && e.branches().any(|b| b == Branch::AConn7a) && e.mon == Some(MonId(3))
    });
    // mon.a has an equal score and a lower rank, so mon.b would defer to it.
    run.logic().leader_acked = Some(Rank(0));
    run.finds_nothing();
    run.logic().leader_acked = Some(Rank(2));
    run.reports(Property::OneVote, given);
}

#[test]
fn safe_6a_a_second_leader_is_followed() {
    let mut run = run(SETTLED, 9_000, C);
    let since = run.latest(|e| e.mon == Some(C) && e.kind == EventKind::Deliver && e.message == Some(Kind::Victory));
    run.monitor.leader = Some(Rank(1));
    run.reports(Property::OneLeaderFollowed, since);
}

#[test]
fn safe_6b_a_second_leader_finishes_its_collect() {
    let mut run = run(SETTLED, 9_000, B);
    let active = run.trace.events().iter().find(|e| e.mon == Some(A) && e.active && e.state == State::Leader);
    let active = active.map(|e| e.id);
    run.monitor.state = State::Leader;
    run.monitor.leader = run.monitor.rank;
    run.monitor.paxos.phase = Phase::Active;
    run.reports(Property::OneLeaderActive, active);
}

#[test]
fn safe_6c_two_victories_among_those_who_hear_each_other() {
    let mut run = run(SETTLED, 9_000, B);
    let epoch = run.monitor.elector.epoch();
    let first =
        run.latest(|e| e.kind.is_handled() && e.mon == Some(A) && e.state == State::Leader && e.epoch_before < e.epoch);
    run.victory(epoch, &[1, 2]);
    let second = Broken { property: Property::OneVictory, against: first };
    assert!(run.reported().contains(&second));
    // Two victories are possible after a message loss.
    let mut disturbed = run.world.checker.clone();
    disturbed.disturbed(run.event.id);
    let mut broken = Vec::new();
    disturbed.observe(&run.monitor, &run.event, &run.outcome, &mut broken);
    assert!(!broken.contains(&second));
}

#[test]
fn safe_6c_only_in_a_calm_world() {
    let calm = |then: &[_]| played(SETTLED.then(then), 9_000).0.is_calm(A);
    assert!(calm(&[]));
    for trouble in [
        Action::Cut { from: A, to: C, both: false, how: How::Drop },
        Action::Pause(vec![B]),
        Action::Kill(vec![C]),
        Action::QuorumExit(C),
        Action::Latency { link: None, range: (Span::from_secs(6), Span::from_secs(6)) },
    ] {
        assert!(!calm(&[(5, trouble.clone())]), "{trouble:?}");
    }
}

#[test]
fn safe_7_a_leader_that_is_outranked_or_may_not_lead() {
    let mut outranked = run(SETTLED, 9_000, B);
    outranked.elector().epoch += 2;
    outranked.monitor.leader = Some(Rank(2));
    outranked.reports(Property::RankOrder, None);
    for (strategy, is_tiebreaker) in [
        (Strategy::Disallow, false),
        (Strategy::Connectivity, false),
        (Strategy::Disallow, true),
        (Strategy::Connectivity, true),
    ] {
        let mut setup = SETTLED.by(strategy);
        if let Some(rules) = &mut setup.rules {
            if is_tiebreaker {
                rules.tiebreaker = Some(Name(0));
            } else {
                rules.disallowed.insert(Name(0));
            }
        }
        let mut follows = run(setup, 9_000, C);
        assert_eq!(follows.monitor.leader, Some(Rank(1)));
        follows.logic().epoch += 2;
        follows.monitor.leader = Some(Rank(0));
        follows.reports(Property::RankOrder, None);
        let mut leads = run(setup, 9_000, A);
        leads.logic().epoch += 2;
        leads.monitor.state = State::Leader;
        leads.monitor.leader = Some(Rank(0));
        leads.monitor.paxos.phase = Phase::Recovering;
        leads.reports(Property::RankOrder, None);
    }
}
