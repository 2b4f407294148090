//! Single-step tests of the Luminous elector, and of how the monitor drives it.

use std::sync::Arc;

use super::harness::{DEFAULT_REPLY, Harness, LAST, ProbeReply, collecting_leader, joined_store, map_of, rank_set};
use super::taken::{record_path, tests};
use monscope_core::mon::decision::Path;
use monscope_core::mon::effect::{Effect, Write};
use monscope_core::mon::elector::luminous::Elector;
use monscope_core::mon::elector::modern::PingContext;
use monscope_core::mon::elector::{Arrival, ElectorContext, ElectorEffect, Out};
use monscope_core::mon::message::{Body, Election, ElectionOp, Features, Message, Paxos, PaxosOp};
use monscope_core::mon::monmap::{Addr, MonMap};
use monscope_core::mon::{Branch, Input, Kind, MonId, Rank, RankSet, RulesOff, Span, State, Timer};

const ALL_FEATURES: Features = Features { con: 0xff, mon: 7 };
const TIMEOUT: Span = Span::from_secs(5);

type CallResult = (Vec<ElectorEffect>, Vec<&'static str>);

/// An elector under test, with the monitor state that it reads.
struct ElectorHarness {
    elector: Elector,
    me: u8,
    map: Arc<MonMap>,
    quorum: RankSet,
    joined: bool,
}

impl ElectorHarness {
    fn new(me: u8, n: u8, epoch: u32) -> Self {
        let mut elector = Elector::new(epoch);
        elector.epoch = epoch;
        Self { elector, me, map: map_of(&(0..n).collect::<Vec<_>>(), 1), quorum: RankSet::EMPTY, joined: true }
    }

    /// Returns the call's effects and the ids of the choices that it took.
    fn call(&mut self, call: impl FnOnce(&mut Elector, &ElectorContext<'_>, &mut Out<'_>)) -> CallResult {
        let (mut effects, mut path) = (Vec::new(), Path::default());
        let view = ElectorContext {
            me: Rank(self.me),
            monmap: &self.map,
            quorum: self.quorum,
            has_ever_joined: self.joined,
            supported: ALL_FEATURES,
            required: ALL_FEATURES,
            rules_off: RulesOff::NONE,
            election_timeout: TIMEOUT,
            watch: PingContext::default(),
        };
        call(&mut self.elector, &view, &mut Out { effects: &mut effects, path: &mut path });
        record_path(&path);
        (effects, path.choices().map(Branch::id).collect())
    }

    fn receive(&mut self, from: u8, op: ElectionOp, epoch: u32) -> CallResult {
        self.receive_with_features(from, op, epoch, ALL_FEATURES)
    }

    fn receive_with_features(&mut self, from: u8, op: ElectionOp, epoch: u32, features: Features) -> CallResult {
        let election = self.election(op, epoch, features.mon);
        let arrival = Arrival { from: Rank(from), addr: Addr(from), con_features: features.con, election: &election };
        self.call(|elector, view, out| elector.dispatch(view, &arrival, out))
    }

    fn send_effect(&self, to: u8, op: ElectionOp, epoch: u32) -> ElectorEffect {
        ElectorEffect::Send { to: Rank(to), election: self.election(op, epoch, ALL_FEATURES.mon) }
    }

    fn election(&self, op: ElectionOp, epoch: u32, mon_features: u64) -> Election {
        Election { op, epoch, mon_features, monmap: Arc::clone(&self.map), scoring: None }
    }
}

fn victory(quorum: &[u8]) -> ElectionOp {
    ElectionOp::Victory { quorum: rank_set(quorum), quorum_features: ALL_FEATURES.con, commands: true }
}

fn an_old_proposal_from_outside_the_quorum_starts_a_round_and_is_acked_at_once() {
    let mut mon = ElectorHarness::new(2, 3, 8);
    mon.quorum = rank_set(&[1, 2]);
    let (effects, path) = mon.receive(0, ElectionOp::Propose, 3);
    let expected = [
        ElectorEffect::StartElection,
        ElectorEffect::PersistEpoch(9),
        ElectorEffect::JoinElection,
        mon.send_effect(0, ElectionOp::Propose, 9),
        mon.send_effect(1, ElectionOp::Propose, 9),
        ElectorEffect::ArmTimer(TIMEOUT),
        mon.send_effect(0, ElectionOp::Ack, 9),
        ElectorEffect::ArmTimer(Span::from_secs(6)),
    ];
    assert_eq!(effects, expected);
    assert_eq!(path, ["PROPOSE-5a", "PROPOSE-7a"]);
    assert!(!mon.elector.electing_me, "the monitor should drop its candidacy in the same step");
}

fn an_old_proposal_from_a_member_is_ignored() {
    let mut mon = ElectorHarness::new(2, 3, 8);
    mon.quorum = rank_set(&[0, 1, 2]);
    assert_eq!(mon.receive(0, ElectionOp::Propose, 3), (vec![], vec!["PROPOSE-5b"]));
}

fn a_newer_proposal_from_a_higher_rank_is_countered_two_epochs_later() {
    let mut mon = ElectorHarness::new(0, 3, 4);
    let (effects, path) = mon.receive(2, ElectionOp::Propose, 7);
    assert_eq!(path, ["PROPOSE-4", "PROPOSE-6b"]);
    let persisted = effects.iter().filter_map(|effect| match effect {
        ElectorEffect::PersistEpoch(epoch) => Some(*epoch),
        _ => None,
    });
    assert_eq!(persisted.collect::<Vec<_>>(), [7, 8, 9]);
    assert!(effects.contains(&mon.send_effect(1, ElectionOp::Propose, 9)));
}

fn a_deferral_of_an_older_round_keeps_a_monitor_silent_in_a_newer_one() {
    let mut mon = ElectorHarness::new(2, 3, 5);
    mon.elector.leader_acked = Some(Rank(0));
    let (effects, path) = mon.receive(1, ElectionOp::Propose, 7);
    assert_eq!(effects, [ElectorEffect::PersistEpoch(7), ElectorEffect::JoinElection]);
    assert_eq!(path, ["PROPOSE-4", "PROPOSE-7b"]);
}

fn a_proposal_missing_a_monitor_feature_gets_a_nak_but_is_still_processed() {
    let mut mon = ElectorHarness::new(2, 3, 5);
    let old = Features { con: 0xff, mon: 1 };
    let (effects, path) = mon.receive_with_features(1, ElectionOp::Propose, 5, old);
    assert_eq!(path, ["PROPOSE-3", "PROPOSE-7a"]);
    let required_con = ALL_FEATURES.con;
    let expected = [
        mon.send_effect(1, ElectionOp::Nak { required_con }, 5),
        mon.send_effect(1, ElectionOp::Ack, 5),
        ElectorEffect::ArmTimer(Span::from_secs(6)),
    ];
    assert_eq!(effects, expected);
}

fn a_proposal_missing_a_connection_feature_only_gets_a_nak() {
    let mut mon = ElectorHarness::new(2, 3, 5);
    let (effects, path) = mon.receive_with_features(1, ElectionOp::Propose, 7, Features { con: 1, mon: 7 });
    assert_eq!((effects.len(), path), (1, vec!["PROPOSE-2"]));
    assert_eq!(mon.elector.epoch, 5);
}

fn a_nak_ends_the_process() {
    let mut mon = ElectorHarness::new(2, 3, 5);
    let required_con = 0xffff;
    let nak = ElectionOp::Nak { required_con };
    let exits = (vec![ElectorEffect::Exit], vec!["HANDLE-NAK-3"]);
    assert_eq!(mon.receive(0, nak.clone(), 5), exits);
    let old = mon.receive(0, nak, 3);
    assert_eq!(old, (vec![], vec!["DISPATCH-9"]), "a NAK from an old epoch should be dropped");
}

fn a_unanimous_vote_wins_at_once_and_a_majority_wins_on_timeout() {
    let mut mon = ElectorHarness::new(0, 5, 4);
    mon.call(Elector::start);
    for peer in 1..4 {
        assert_eq!(mon.receive(peer, ElectionOp::Ack, 5).0, [], "a majority should wait for the timeout");
    }
    let mut other = ElectorHarness::new(0, 5, 4);
    other.elector = mon.elector.clone();
    let unanimous = (mon.receive(4, ElectionOp::Ack, 5), "HACK-6", 5);
    let majority = (other.call(Elector::expire), "EXPIRE-1", 4);
    for ((effects, path), branch, votes) in [unanimous, majority] {
        assert_eq!(path, [branch]);
        let won = ElectorEffect::Win { epoch: 6, quorum: RankSet::below(votes), features: ALL_FEATURES };
        assert_eq!(effects.last(), Some(&won));
    }
}

fn a_timeout_without_a_majority_restarts_the_election_or_bootstraps() {
    let mut mon = ElectorHarness::new(0, 3, 4);
    mon.call(Elector::start);
    let (effects, path) = mon.call(Elector::expire);
    assert_eq!((path, effects.first()), (vec!["EXPIRE-2a"], Some(&ElectorEffect::PersistEpoch(6))));
    assert_eq!(mon.elector.epoch, 7, "a restart should advance an odd epoch by two");
    mon.joined = false;
    let (effects, path) = mon.call(Elector::expire);
    assert_eq!((effects, path), (vec![ElectorEffect::Bootstrap], vec!["EXPIRE-2b"]));
}

fn a_victory_is_accepted_only_for_the_next_epoch() {
    let mut mon = ElectorHarness::new(2, 3, 5);
    mon.elector.timer_armed = true;
    let (effects, path) = mon.receive(0, victory(&[0, 2]), 6);
    assert_eq!(path, ["HVIC-5"]);
    let expected = [
        ElectorEffect::PersistEpoch(6),
        ElectorEffect::JoinElection,
        ElectorEffect::Lose { epoch: 6, leader: Rank(0), quorum: rank_set(&[0, 2]), features: ALL_FEATURES },
        ElectorEffect::CancelTimer,
        ElectorEffect::SetLeaderCommands,
    ];
    assert_eq!(effects, expected);
    let (effects, path) = mon.receive(0, victory(&[0, 2]), 6);
    assert_eq!(path, ["HVIC-4"], "a repeated victory should be rejected for its epoch");
    assert!(effects.contains(&mon.send_effect(1, ElectionOp::Propose, 7)));
}

fn a_failed_assertion_emits_an_abort_effect() {
    let mut mon = ElectorHarness::new(1, 3, 5);
    for (op, epoch, assertion) in [
        (victory(&[1, 2]), 6, Branch::Hvic1),
        (ElectionOp::Propose, 6, Branch::Propose1),
        (ElectionOp::Ack, 5, Branch::Hack7),
    ] {
        let (effects, _) = mon.receive(2, op, epoch);
        assert_eq!(effects, [ElectorEffect::Abort(assertion)]);
    }
}

fn a_non_participating_elector_neither_votes_nor_proposes() {
    let mut mon = ElectorHarness::new(1, 3, 4);
    mon.elector.stop_participating();
    assert_eq!(mon.receive(2, ElectionOp::Propose, 7), (vec![], vec!["DISPATCH-1"]));
    assert_eq!(mon.call(Elector::start).0, []);
}

fn a_first_round_is_not_stored_and_repeats_its_epoch() {
    let mut mon = ElectorHarness::new(0, 3, 0);
    let (effects, _) = mon.call(Elector::start);
    assert_eq!(effects.first(), Some(&ElectorEffect::ValidateStore));
    assert_eq!((mon.elector.epoch, mon.elector.stored_epoch), (1, 0));
    mon.call(Elector::start);
    assert_eq!(mon.elector.epoch, 1);
}

// -- the whole monitor

/// A monitor of rank `me` among three that has just booted.
fn booted(me: u8) -> Harness {
    Harness::new(me, joined_store(3, 1))
}

fn a_probing_monitor_drops_election_messages() {
    let mut mon = booted(1);
    assert_eq!(mon.mon.state, State::Probing);
    let result = mon.receive_election(0, ElectionOp::Propose, 3);
    assert_eq!((result.path(), result.effects), (vec!["GATE-3"], vec![]));
}

fn messages_from_a_session_without_the_capability_are_dropped() {
    let mut mon = booted(1);
    let election = Election {
        op: ElectionOp::Propose,
        epoch: 3,
        mon_features: ALL_FEATURES.mon,
        monmap: map_of(&[0, 1, 2], 1),
        scoring: None,
    };
    let message = Message {
        from: MonId(0),
        source: Some(Rank(0)),
        addr: Addr(0),
        con_features: ALL_FEATURES.con,
        from_monitor: true,
        capable: false,
        body: Body::Election(election),
    };
    let result = mon.step(Input::Message(&message));
    assert_eq!((result.path(), result.effects), (vec!["GATE-2"], vec![]));
}

fn a_majority_out_of_quorum_starts_an_election() {
    let mut mon = booted(1);
    let result = mon.receive_reply(2, DEFAULT_REPLY);
    assert_eq!(result.path(), ["REPLY-11c"]);
    assert_eq!(result.sent(), [(0, Kind::Propose), (2, Kind::Propose)]);
    let persisted = Effect::Persist(Write::ElectionEpoch(3));
    assert!(result.effects.contains(&persisted));
    assert!(result.effects.contains(&Effect::Cancel(Timer::Probe)));
    let epoch = mon.mon.elector.epoch();
    assert_eq!((mon.mon.state, epoch), (State::Electing, 3));
    assert_eq!(mon.receive_reply(0, DEFAULT_REPLY).path(), ["REPLY-5"]);
}

fn one_probe_reply_from_a_quorum_starts_an_election() {
    let mut mon = booted(2);
    let quorum = &[0, 1];
    let result = mon.receive_reply(1, ProbeReply { quorum, ..DEFAULT_REPLY });
    assert_eq!(result.path(), ["REPLY-10a"]);
    assert_eq!(mon.mon.state, State::Electing);
}

fn a_stale_election_timer_fires_while_probing() {
    let mut mon = booted(1);
    mon.receive_reply(2, DEFAULT_REPLY);
    // A Paxos message of a newer epoch sends it back to probing; the elector's timer stays armed.
    let collect = Paxos { op: PaxosOp::Collect, epoch: 8, first_committed: 1, last_committed: 1, pn: 100, share: None };
    let result = mon.receive(0, Body::Paxos(collect));
    assert_eq!(result.path(), ["PAXOS-GATE-1"]);
    assert_eq!(result.sent(), [(0, Kind::Probe), (2, Kind::Probe)]);
    assert!(mon.mon.armed(Timer::Election).is_some());
    let result = mon.step(Input::Timer(Timer::Election));
    assert_eq!(result.path(), ["EXPIRE-2a"]);
    assert_eq!(mon.mon.state, State::Electing);
}

fn a_new_leader_collects_from_all_peons_before_granting_leases() {
    let mut leader = booted(0);
    leader.receive_reply(1, DEFAULT_REPLY);
    leader.receive_election(1, ElectionOp::Ack, 3);
    let result = leader.receive_election(2, ElectionOp::Ack, 3);
    let expected = [(1, Kind::Victory), (2, Kind::Victory), (1, Kind::Collect), (2, Kind::Collect)];
    assert_eq!(result.sent(), expected);
    assert!(result.effects.contains(&Effect::Persist(Write::LastPn(100))));
    assert_eq!(leader.receive_paxos(1, LAST, 1, 100).path(), ["HANDLE-LAST-7"]);
    let result = leader.receive_paxos(2, LAST, 1, 100);
    assert_eq!(result.sent(), [(1, Kind::Lease), (2, Kind::Lease)]);
    for (timer, seconds) in [(Timer::LeaseAck, 10), (Timer::LeaseRenew, 3)] {
        let armed = Effect::Arm(timer, Span::from_secs(seconds));
        assert!(result.effects.contains(&armed));
    }
    // Renewal does not reset the ack timeout, which counts from the first lease that is not fully acked.
    let result = leader.step(Input::Timer(Timer::LeaseRenew));
    let arms_lease_ack = |effect: &Effect| matches!(effect, Effect::Arm(Timer::LeaseAck, _));
    assert!(!result.effects.iter().any(arms_lease_ack));
    for path in ["HANDLE-LEASE-ACK-2", "HANDLE-LEASE-ACK-3"] {
        assert_eq!(leader.receive_paxos(1, PaxosOp::LeaseAck, 1, 0).path(), [path]);
    }
    let result = leader.receive_paxos(2, PaxosOp::LeaseAck, 1, 0);
    assert_eq!(result.effects, [Effect::Cancel(Timer::LeaseAck)]);
}

fn a_higher_promise_makes_the_leader_collect_again() {
    let mut leader = collecting_leader(joined_store(3, 1));
    let result = leader.receive_paxos(1, LAST, 1, 302);
    assert_eq!(result.path(), ["HANDLE-LAST-6"]);
    assert_eq!(leader.mon.paxos.accepted_pn, 400);
    assert_eq!(result.sent(), [(1, Kind::Collect), (2, Kind::Collect)]);
    assert_eq!(leader.receive_paxos(2, LAST, 1, 100).path(), ["HANDLE-LAST-8"]);
}

fn quorum_exit_proposes_once_and_stops_participating() {
    let mut mon = booted(0);
    let proposes = [(1, Kind::Propose), (2, Kind::Propose)];
    let result = mon.step(Input::QuorumExit);
    assert_eq!(result.sent(), proposes);
    assert_eq!(result.path(), ["EXIT-1"]);
    assert_eq!(mon.receive_election(1, ElectionOp::Ack, 3).path(), ["DISPATCH-1"]);
    let result = mon.step(Input::Timer(Timer::Election));
    assert_eq!(result.effects, [], "the election timer should have no effect");
    assert_eq!(mon.mon.state, State::Electing);
    assert_eq!(mon.step(Input::QuorumEnter).sent(), proposes);
}

tests![
    an_old_proposal_from_outside_the_quorum_starts_a_round_and_is_acked_at_once,
    an_old_proposal_from_a_member_is_ignored,
    a_newer_proposal_from_a_higher_rank_is_countered_two_epochs_later,
    a_deferral_of_an_older_round_keeps_a_monitor_silent_in_a_newer_one,
    a_proposal_missing_a_monitor_feature_gets_a_nak_but_is_still_processed,
    a_proposal_missing_a_connection_feature_only_gets_a_nak,
    a_nak_ends_the_process,
    a_unanimous_vote_wins_at_once_and_a_majority_wins_on_timeout,
    a_timeout_without_a_majority_restarts_the_election_or_bootstraps,
    a_victory_is_accepted_only_for_the_next_epoch,
    a_failed_assertion_emits_an_abort_effect,
    a_non_participating_elector_neither_votes_nor_proposes,
    a_first_round_is_not_stored_and_repeats_its_epoch,
    a_probing_monitor_drops_election_messages,
    messages_from_a_session_without_the_capability_are_dropped,
    a_majority_out_of_quorum_starts_an_election,
    one_probe_reply_from_a_quorum_starts_an_election,
    a_stale_election_timer_fires_while_probing,
    a_new_leader_collects_from_all_peons_before_granting_leases,
    a_higher_promise_makes_the_leader_collect_again,
    quorum_exit_proposes_once_and_stops_participating,
];
