//! Tests that the checker detects invalid commits, proposal numbers, quorums and scores (SAFE-8 to SAFE-11).

use super::*;

const COMMIT: Action = Action::Commit { count: 1, mon: None };

fn push_commit(run: &mut Run, version: u64, value: Value) {
    let acceptors = run.monitor.monmap.members.iter().map(|member| member.addr).collect();
    run.effect(Effect::Committed { version, value, by: acceptors });
}

#[test]
fn safe_8_detects_unaccepted_changed_and_lost_commits() {
    let actions = [(5, COMMIT)];
    let setup = STABLE_QUORUM.actions(&actions);
    let mut unaccepted_run = simulate_monitor(setup, 9_000, MON_A);
    let last_committed = unaccepted_run.monitor.store.paxos.last_committed;
    let find_last_commit = |run: &Run, mon| {
        run.last_event(|event| {
            event.mon == Some(mon) && event.message == Some(Kind::Commit) && event.kind == EventKind::Deliver
        })
    };
    let (commit_on_b, commit_on_c) =
        (find_last_commit(&unaccepted_run, MON_B), find_last_commit(&unaccepted_run, MON_C));
    push_commit(&mut unaccepted_run, last_committed + 1, Value::Plain(7));
    let violation_against = |conflicts_with| Violation { property: Property::Committed, conflicts_with };
    assert_eq!(unaccepted_run.violations(), [violation_against(commit_on_b), violation_against(commit_on_c)]);
    let mut changed_value_run = simulate_monitor(setup, 9_000, MON_A);
    let original_commit = changed_value_run.last_event(|event| event.kind == EventKind::Write);
    push_commit(&mut changed_value_run, last_committed, Value::Plain(7));
    changed_value_run.assert_violation(Property::Committed, original_commit);
    let mut rollback_run = simulate_monitor(setup, 9_000, MON_C);
    rollback_run.monitor.store.paxos.last_committed -= 1;
    rollback_run.assert_violation(Property::Committed, commit_on_c);
    rollback_run.monitor.store.sync.in_sync = true;
    rollback_run.assert_no_violations();
}

#[test]
fn safe_8_detects_diverging_monmaps() {
    let mut run =
        simulate_monitor(cluster_setup(4, &[]).actions(&[(5, Action::Remove(MonId(3))), (20, COMMIT)]), 30_000, MON_C);
    let commit_event = run.trace.events().iter().find(|event| event.kind == EventKind::Write).map(|event| event.id);
    let paxos = &mut run.monitor.store.paxos;
    let (_, map) = paxos.maps.last_mut().expect("a map was committed");
    *map = Arc::new(MonMap { fsid: 9, ..MonMap::clone(map) });
    paxos.last_committed += 1;
    run.assert_violation(Property::Committed, commit_event);
}

#[test]
fn safe_9_detects_invalid_proposal_numbers() {
    let mut leader_run = simulate_monitor(STABLE_QUORUM, 9_000, MON_A);
    let pn_event = leader_run
        .last_event(|event| event.mon == Some(MON_A) && event.kind.is_handled() && event.epoch != event.epoch_before);
    leader_run.monitor.store.paxos.last_pn -= 100;
    leader_run.assert_violation(Property::ProposalNumbers, pn_event);
    let mut peon_run = simulate_monitor(STABLE_QUORUM, 9_000, MON_C);
    peon_run.monitor.store.paxos.accepted_pn -= 100;
    peon_run.assert_violation(Property::ProposalNumbers, None);
    for increment in [1, 100] {
        let mut proposer_run = simulate_monitor(STABLE_QUORUM, 9_000, MON_A);
        let (old_pn, new_pn) =
            (proposer_run.monitor.store.paxos.last_pn, proposer_run.monitor.store.paxos.last_pn + increment);
        proposer_run.monitor.store.paxos.last_pn = new_pn;
        proposer_run.effect(Effect::Persist(Write::LastPn(if increment == 100 { old_pn } else { new_pn })));
        proposer_run.assert_violation(Property::ProposalNumbers, pn_event);
    }
}

#[test]
fn safe_10_detects_disjoint_quorums() {
    let mut run = simulate_monitor(WAITING_CANDIDATE, 9_000, MonId(3));
    let first_victory = run.last_event(|event| event.kind == EventKind::Victory);
    let cause = first_victory.and_then(|id| run.trace.get(id)).and_then(|event| event.cause);
    run.push_victory(run.monitor.elector.epoch() + 1, &[3, 4]);
    assert!(run.violations().contains(&Violation { property: Property::QuorumsMeet, conflicts_with: cause }));
}

/// Returns a copy of the tracker with `change` applied to the report for `rank`.
fn with_modified_report(
    tracker: &ConnectionTracker,
    rank: u8,
    change: impl Fn(&mut ConnectionReport),
) -> ConnectionTracker {
    let mut state: TrackerState = (**tracker).clone();
    let mut report = ConnectionReport::clone(state.peer_reports.get(Rank(rank)).expect("a report"));
    change(&mut report);
    state.peer_reports.insert(Rank(rank), Arc::new(report));
    state.into()
}

#[test]
fn safe_11_detects_stale_and_overwritten_reports() {
    type ReportChange = fn(&mut ConnectionReport);
    let changes: [(u8, ReportChange); 4] = [
        (1, |report| report.version -= 1),
        (1, |report| report.epoch -= 1),
        // Change mon.a's own report without changing its tracker's version, as if a peer had overwritten the report.
        (0, |report| report.version += 1),
        (1, |report| {
            report.version += 1;
            report.set_score(Rank(2), Real::of(1.5));
        }),
    ];
    for (rank, change) in changes {
        let mut run = simulate_monitor(CONNECTIVITY_QUORUM, 9_000, MON_A);
        run.event.message = Some(Kind::Ping);
        run.assert_no_violations();
        let last_ping = run.last_event(|event| {
            event.mon == Some(MON_A)
                && event.kind.is_handled()
                && (event.message == Some(Kind::Ping) || event.timer == Some(Timer::Ping))
        });
        run.logic().peer_tracker = with_modified_report(&run.logic().peer_tracker, rank, change);
        run.assert_violation(Property::Scores, last_ping);
    }
}

#[test]
fn safe_11_detects_a_total_out_of_range() {
    for (total_score, is_violation) in [(2.0, false), (-1.0, false), (2.5, true), (-0.5, true)] {
        let mut run = simulate_monitor(CONNECTIVITY_QUORUM, 9_000, MON_A);
        run.outcome.path = Path::default();
        run.outcome.path.take3(Branch::AScore, Rank(1), Real::of(total_score), 1_u32);
        if is_violation {
            run.assert_violation(Property::Scores, None);
        } else {
            run.assert_no_violations();
        }
    }
}
