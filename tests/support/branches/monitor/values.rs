//! Single-step tests of Paxos and of request handling.

use std::sync::Arc;

use super::harness::*;
use super::taken::tests;
use monscope_core::mon::effect::{Effect, Write};
use monscope_core::mon::message::{ElectionOp, PaxosOp, Request};
use monscope_core::mon::monmap::{Addr, MonMap, Name};
use monscope_core::mon::paxos::{Accepted, Phase, Share, Value};
use monscope_core::mon::{Branch, Input, Kind, RankSet, Span, State, Time, Timer};

const COMMIT: Request = Request::Commit { first: 7, count: 1 };

// -- phase 2

fn a_value_is_written_in_a_separate_step_after_all_peons_accept() {
    let mut leader = active_leader();
    let begun = leader.step(Input::Request(COMMIT));
    assert_eq!(begun.sent(), [(1, Kind::Begin), (2, Kind::Begin)]);
    let cancelled: Vec<&Effect> = begun.effects.iter().filter(|effect| matches!(effect, Effect::Cancel(_))).collect();
    let leases = [&Effect::Cancel(Timer::LeaseRenew), &Effect::Cancel(Timer::LeaseAck)];
    assert_eq!(cancelled, leases, "a write should cancel the lease timers");
    assert!(begun.effects.contains(&Effect::Persist(Write::Accepted(2))));
    let accept_timeout = Effect::Arm(Timer::Accept, Span::from_secs(10));
    assert_eq!(begun.effects.last(), Some(&accept_timeout));
    assert_eq!(leader.receive_paxos(1, PaxosOp::Accept, 1, 100).effects, []);
    let final_reply = leader.receive_paxos(2, PaxosOp::Accept, 1, 100);
    assert_eq!(final_reply.effects, [Effect::Cancel(Timer::Accept), Effect::QueueWrite]);
    assert_eq!(leader.mon.paxos.phase, Phase::Writing);
    assert_eq!(leader.mon.store.paxos.last_committed, 1, "the value should not be committed before it is written");
    let written = leader.step(Input::Written);
    let expected = [(1, Kind::Commit), (2, Kind::Commit), (1, Kind::Lease), (2, Kind::Lease)];
    assert_eq!(written.sent(), expected);
    let committed =
        Effect::Committed { version: 2, value: Value::Plain(7), by: leader.mon.monmap.addrs_of(RankSet::below(3)) };
    assert!(written.effects.contains(&committed));
    assert_eq!(written.paxos_messages()[0].share.as_ref().map(|share| (share.from, share.to)), Some((2, 2)));
    assert_eq!(leader.mon.paxos.phase, Phase::Active);
    assert!(leader.step(Input::Written).effects.is_empty(), "a repeated `Written` should have no effect");
}

fn a_peon_accepts_stores_and_waits_for_the_commit_and_the_lease() {
    let mut peon = new_peon(joined_store(3, 1));
    peon.receive_paxos(0, PaxosOp::Lease { until: Time::from_ms(6_000), clock: Default::default() }, 1, 0);
    assert_eq!(peon.mon.paxos.phase, Phase::Active);
    let value = Value::Plain(7);
    let begin = PaxosOp::Begin { value: value.clone() };
    let begun = peon.receive_paxos(0, begin.clone(), 1, 100);
    assert_eq!(begun.effects.len(), 2, "the lease timeout should keep running");
    assert_eq!(begun.effects[0], Effect::Persist(Write::Accepted(2)));
    assert_eq!((begun.sent(), begun.paxos_messages()[0].pn), (vec![(0, Kind::Accept)], 100));
    assert_eq!((peon.mon.paxos.phase, peon.mon.paxos.lease_expire), (Phase::Updating, Time::ZERO));
    let accepted = Accepted { version: 2, pn: 100, value };
    assert_eq!(peon.mon.store.paxos.accepted, Some(accepted));
    let share = Share { from: 2, to: 2, maps: Vec::new(), first_committed: 1 };
    let committed = peon.receive_paxos_with(0, PaxosOp::Commit, (1, 2), 100, Some(share));
    assert_eq!(committed.effects, [Effect::Persist(Write::LastCommitted(2))]);
    assert_eq!(peon.mon.paxos.phase, Phase::Updating, "the peon should not be active before the lease");
    assert_eq!(peon.mon.store.paxos.accepted, None);
    // A lower proposal number is ignored; a higher one fails an assertion.
    assert!(peon.receive_paxos(0, begin.clone(), 2, 99).took(Branch::HandleBegin1));
    assert_eq!(peon.receive_paxos(0, begin.clone(), 2, 101).aborted(), Some(Branch::HandleBegin2));
    let mut peon = new_peon(joined_store(3, 1));
    assert_eq!(peon.receive_paxos(0, begin, 7, 100).aborted(), Some(Branch::HandleBegin2));
}

fn a_stale_accept_is_ignored_and_a_duplicate_aborts() {
    let mut leader = active_leader();
    leader.step(Input::Request(COMMIT));
    assert!(leader.receive_paxos(1, PaxosOp::Accept, 1, 0).took(Branch::HandleAccept1));
    leader.receive_paxos(1, PaxosOp::Accept, 1, 100);
    assert_eq!(leader.receive_paxos(1, PaxosOp::Accept, 1, 100).aborted(), Some(Branch::HandleAccept3));
    let mut leader = collecting_leader(joined_store(3, 5));
    leader.receive_paxos(1, LAST, 5, 100);
    leader.receive_paxos(2, LAST, 5, 100);
    leader.step(Input::Request(COMMIT));
    assert!(leader.receive_paxos(1, PaxosOp::Accept, 3, 100).took(Branch::HandleAccept2));
    assert_eq!(leader.mon.paxos.accepted, rank_set(&[0]));
}

fn a_standalone_leader_commits_without_sending_messages() {
    let mut harness = Harness::new(0, joined_store(1, 1));
    let begun = harness.step(Input::Request(Request::Commit { first: 7, count: 2 }));
    assert!(begun.took(Branch::Begin4) && begun.sent().is_empty());
    let written = harness.step(Input::Written);
    assert!(written.took(Branch::FinishRound) && written.took(Branch::Propose));
    assert!(!written.took(Branch::ExtendLease1), "a standalone leader should not extend leases");
    // Shutdown first completes the second write (MON-WAITWRITE).
    let ended = harness.step(Input::Terminate);
    assert_eq!(ended.branches.first(), Some(&Branch::MonWaitWrite));
    assert_eq!(harness.mon.store.paxos.last_committed, 3);
    assert_eq!(ended.effects.last(), Some(&Effect::Exit));
}

fn a_write_is_completed_before_the_quorum_is_left() {
    let mut leader = active_leader();
    leader.step(Input::Request(COMMIT));
    leader.receive_paxos(1, PaxosOp::Accept, 1, 100);
    leader.receive_paxos(2, PaxosOp::Accept, 1, 100);
    let proposed = leader.receive_election(2, ElectionOp::Propose, 7);
    let first: Vec<Kind> = proposed.sent().into_iter().map(|(_, kind)| kind).collect();
    assert_eq!(first[..2], [Kind::Commit, Kind::Commit]);
    assert!(proposed.took(Branch::MonWaitWrite) && proposed.took(Branch::CommitFinish1));
    assert_eq!((leader.mon.state, leader.mon.paxos.phase), (State::Electing, Phase::Recovering));
    assert!(leader.step(Input::Written).effects.is_empty());
}

fn an_accept_timeout_bootstraps_and_keeps_the_stored_value() {
    let mut leader = active_leader();
    leader.step(Input::Request(COMMIT));
    let fired = leader.step(Input::Timer(Timer::Accept));
    assert!(fired.took(Branch::AcceptTimeout));
    assert_eq!(leader.mon.state, State::Probing);
    assert!(leader.mon.paxos.new_value.is_none() && leader.mon.paxos.proposals.is_empty());
    assert!(leader.mon.store.paxos.uncommitted().is_some(), "the uncommitted value should stay in the store");
}

fn old_versions_are_trimmed_in_a_separate_commit() {
    let mut harness = Harness::new(0, joined_store(1, 751));
    harness.step(Input::Request(COMMIT));
    let written = harness.step(Input::Written);
    assert!(written.took(Branch::FinishRoundTrim));
    harness.step(Input::Written);
    let paxos = &harness.mon.store.paxos;
    assert_eq!((paxos.first_committed, paxos.last_committed), (252, 753));
}

// -- phase 1

fn accepted_value(version: u64, pn: u64, value: u32) -> Accepted {
    Accepted { version, pn, value: Value::Plain(value) }
}

fn recovery_proposes_the_value_with_the_highest_proposal_number() {
    let mut store = joined_store(3, 1);
    store.paxos.accepted = Some(accepted_value(2, 101, 5));
    let mut leader = collecting_leader(store);
    assert_eq!(
        leader.mon.paxos.uncommitted,
        Some(accepted_value(2, 101, 5)),
        "expected the leader's own value (COLLECT-3)"
    );
    let pn = leader.mon.paxos.accepted_pn;
    let lower = PaxosOp::Last { uncommitted: Some(Box::new(accepted_value(2, 100, 6))) };
    assert!(!leader.receive_paxos(1, lower, 1, pn).took(Branch::HandleLast7Uncommitted));
    let higher = PaxosOp::Last { uncommitted: Some(Box::new(accepted_value(2, 202, 8))) };
    let final_reply = leader.receive_paxos(2, higher, 1, pn);
    assert!(final_reply.took(Branch::HandleLast7Uncommitted));
    assert!(final_reply.took(Branch::HandleLast7Previous));
    assert_eq!(leader.mon.paxos.phase, Phase::UpdatingPrevious);
    assert_eq!(leader.mon.paxos.new_value, Some(Value::Plain(8)));
    assert_eq!(final_reply.sent(), [(1, Kind::Begin), (2, Kind::Begin)]);
    leader.receive_paxos(1, PaxosOp::Accept, 1, pn);
    leader.receive_paxos(2, PaxosOp::Accept, 1, pn);
    assert_eq!(leader.mon.paxos.phase, Phase::WritingPrevious);
    leader.step(Input::Written);
    assert_eq!(leader.mon.paxos.phase, Phase::Active);
}

fn recovery_drops_an_uncommitted_value_whose_version_a_peon_has_committed() {
    let mut store = joined_store(3, 1);
    store.paxos.accepted = Some(accepted_value(2, 101, 5));
    let mut leader = collecting_leader(store);
    let pn = leader.mon.paxos.accepted_pn;
    let share = Share { from: 2, to: 4, maps: Vec::new(), first_committed: 1 };
    let result = leader.receive_paxos_with(1, LAST, (1, 4), pn, Some(share));
    assert_eq!(leader.mon.paxos.uncommitted, None);
    assert!(result.took(Branch::HandleLast9), "the received versions should be refreshed immediately");
    // Rank 2 has only version 1. It gets the rest before its lease, in a commit without a proposal number.
    let result = leader.receive_paxos(2, LAST, 1, pn);
    assert_eq!(result.sent()[0], (2, Kind::Commit));
    let message = result.paxos_messages()[0];
    let share = message.share.as_ref().map(|share| (share.from, share.to));
    assert_eq!((message.pn, message.last_committed, share), (0, 4, Some((2, 4))));
    assert!(!result.took(Branch::HandleLast9), "no second refresh should be needed");
}

fn a_new_monmap_in_a_collect_reply_makes_the_leader_bootstrap() {
    let mut leader = collecting_leader(joined_store(3, 1));
    let newer = map_of(&[0, 1, 2, 3], 2);
    let share = Share { from: 2, to: 2, maps: vec![(2, newer)], first_committed: 1 };
    let result = leader.receive_paxos_with(1, LAST, (1, 2), 100, Some(share));
    assert!(result.took(Branch::HandleLast9) && result.took(Branch::MonMonmap));
    assert_eq!((leader.mon.state, leader.mon.monmap.epoch), (State::Probing, 2));
    assert_eq!(result.sent().iter().filter(|(_, kind)| *kind == Kind::Probe).count(), 3);
}

fn gaps_between_versions_end_the_round() {
    let mut leader = collecting_leader(joined_store(3, 1));
    assert!(leader.receive_paxos_with(1, LAST, (5, 9), 100, None).took(Branch::HandleLast3));
    assert_eq!(leader.mon.state, State::Probing);
    let mut store = joined_store(3, 900);
    store.paxos.first_committed = 400;
    let mut leader = collecting_leader(store);
    assert!(leader.receive_paxos(1, LAST, 300, 100).took(Branch::HandleLast5Gap));
    let mut peon = new_peon(joined_store(3, 1));
    assert!(peon.receive_paxos_with(0, PaxosOp::Collect, (5, 9), 200, None).took(Branch::HandleCollect4));
    assert_eq!(peon.mon.state, State::Probing);
}

fn a_peon_reports_its_committed_and_uncommitted_values() {
    let mut store = joined_store(3, 4);
    store.paxos.accepted = Some(accepted_value(5, 90, 6));
    let mut peon = new_peon(store);
    let result = peon.receive_paxos(0, PaxosOp::Collect, 2, 300);
    assert!(result.took(Branch::HandleCollect8) && result.took(Branch::HandleCollect9));
    let message = result.paxos_messages()[0];
    assert_eq!(message.op, PaxosOp::Last { uncommitted: Some(Box::new(accepted_value(5, 90, 6))) });
    assert_eq!(message.share.as_ref().map(|share| (share.from, share.to)), Some((3, 4)));
    assert_eq!(peon.mon.store.paxos.accepted_pn, 300);
    // The peon does not report a value for a version that the leader has already committed.
    let result = peon.receive_paxos(0, PaxosOp::Collect, 9, 400);
    assert!(!result.took(Branch::HandleCollect8) && !result.took(Branch::HandleCollect9));
    // A lower proposal number does not replace the promise.
    let result = peon.receive_paxos(0, PaxosOp::Collect, 4, 100);
    assert_eq!((result.paxos_messages()[0].pn, peon.mon.store.paxos.accepted_pn), (400, 400));
}

fn a_share_that_does_not_extend_the_stored_versions_is_ignored() {
    let mut peon = new_peon(joined_store(3, 4));
    let share = |from, to| Some(Share { from, to, maps: Vec::new(), first_committed: 1 });
    assert_eq!(peon.receive_paxos_with(0, PaxosOp::Commit, (1, 9), 0, share(7, 9)).effects, []);
    assert_eq!(peon.receive_paxos_with(0, PaxosOp::Commit, (1, 3), 0, share(2, 3)).effects, []);
    assert_eq!(peon.mon.store.paxos.last_committed, 4);
    peon.receive_paxos_with(0, PaxosOp::Commit, (1, 6), 0, share(3, 6));
    assert_eq!(peon.mon.store.paxos.last_committed, 6, "an overlapping share should be applied");
    let lease = PaxosOp::Lease { until: Time::from_ms(9_000), clock: Default::default() };
    assert!(
        peon.receive_paxos(0, lease, 5, 0).took(Branch::HandleLease1),
        "a lease for another version should be ignored"
    );
}

fn a_collect_or_commit_from_a_non_leader_aborts() {
    let mut peon = new_peon(joined_store(3, 1));
    assert_eq!(peon.receive_paxos(1, PaxosOp::Collect, 1, 201).aborted(), Some(Branch::PaxosGate4));
    let mut leader = active_leader();
    assert_eq!(leader.receive_paxos(1, PaxosOp::Commit, 1, 0).aborted(), Some(Branch::HandleCommit1));
}

// -- requests

fn membership_requests_are_proposed_only_if_they_change_the_monmap() {
    let (name, addr) = (Name(3), Addr(3));
    let mut leader = active_leader();
    let result = leader.step(Input::Request(Request::Join { name: Name(1), addr: Addr(1), site: None }));
    assert!(result.took(Branch::RequestJoin1) && result.effects.is_empty());
    let result = leader.step(Input::Request(Request::Join { name, addr, site: None }));
    assert!(result.took(Branch::RequestJoin2) && result.took(Branch::Begin5));
    let duplicate = leader.step(Input::Request(Request::Add { name, addr, site: None }));
    assert!(duplicate.took(Branch::RequestJoin1), "the pending monmap should make the request redundant");
    let Some(Value::Monmap(map)) = &leader.mon.paxos.new_value else {
        panic!("expected a proposed monmap");
    };
    assert_eq!(*map, map_of(&[0, 1, 2, 3], 2));
    let removal = leader.step(Input::Request(Request::Remove { name: Name(7) }));
    assert!(removal.took(Branch::RequestRemove1));
    let removal = leader.step(Input::Request(Request::Remove { name: Name(1) }));
    assert!(removal.took(Branch::RequestRemove2));
    assert_eq!(leader.mon.paxos.proposals, [Value::Monmap(map_of(&[0, 2, 3], 3))]);
    // A join with a known name and a new address replaces the monmap entry.
    let mut map = MonMap::clone(&map_of(&[0, 1, 2], 1));
    map.members[2].addr = Addr::BLANK;
    let mut leader = active_leader();
    leader.mon.monmap = Arc::new(map);
    leader.step(Input::Request(Request::Join { name: Name(2), addr: Addr(2), site: None }));
    assert_eq!(leader.mon.paxos.new_value, Some(Value::Monmap(map_of(&[0, 1, 2], 2))));
}

fn a_request_is_forwarded_or_waits() {
    let mut peon = new_peon(joined_store(3, 1));
    assert_eq!(peon.step(Input::Request(COMMIT)).sent(), [(0, Kind::Forward)]);
    let mut harness = Harness::new(0, joined_store(3, 1));
    assert!(harness.step(Input::Request(COMMIT)).took(Branch::RequestWait));
    harness.receive_reply(1, DEFAULT_REPLY);
    harness.receive_election(1, ElectionOp::Ack, 3);
    let won = harness.receive_election(2, ElectionOp::Ack, 3);
    assert!(won.took(Branch::RequestCommit) && !won.took(Branch::Propose), "the request should wait for recovery");
    harness.receive_paxos(1, LAST, 1, 100);
    assert!(harness.receive_paxos(2, LAST, 1, 100).took(Branch::Propose));
}

tests![
    a_value_is_written_in_a_separate_step_after_all_peons_accept,
    a_peon_accepts_stores_and_waits_for_the_commit_and_the_lease,
    a_stale_accept_is_ignored_and_a_duplicate_aborts,
    a_standalone_leader_commits_without_sending_messages,
    a_write_is_completed_before_the_quorum_is_left,
    an_accept_timeout_bootstraps_and_keeps_the_stored_value,
    old_versions_are_trimmed_in_a_separate_commit,
    recovery_proposes_the_value_with_the_highest_proposal_number,
    recovery_drops_an_uncommitted_value_whose_version_a_peon_has_committed,
    a_new_monmap_in_a_collect_reply_makes_the_leader_bootstrap,
    gaps_between_versions_end_the_round,
    a_peon_reports_its_committed_and_uncommitted_values,
    a_share_that_does_not_extend_the_stored_versions_is_ignored,
    a_collect_or_commit_from_a_non_leader_aborts,
    membership_requests_are_proposed_only_if_they_change_the_monmap,
    a_request_is_forwarded_or_waits,
];
