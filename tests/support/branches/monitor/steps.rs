//! Single steps and the exact effects they have: the cases that are easy to get wrong.

use std::sync::Arc;

use super::bench::{self, LAST, TOLD, Told, collecting, joined, map_of, set};
use super::taken::{note, tests};
use monscope_core::mon::decision::Path;
use monscope_core::mon::effect::{Effect, Write};
use monscope_core::mon::elector::luminous::Elector;
use monscope_core::mon::elector::modern::Watch;
use monscope_core::mon::elector::{Arrival, ElectorEffect, Out, Surroundings};
use monscope_core::mon::message::{Body, Election, ElectionOp, Features, Message, Paxos, PaxosOp};
use monscope_core::mon::monmap::{Addr, MonMap};
use monscope_core::mon::{Branch, Input, Kind, MonId, Rank, RankSet, Span, State, Timer};

const ALL: Features = Features { con: 0xff, mon: 7 };
const TIMEOUT: Span = Span::from_secs(5);

type Done = (Vec<ElectorEffect>, Vec<&'static str>);

/// An elector of rank `me` among `n`, settled in `epoch` with this quorum.
struct Bench {
    elector: Elector,
    me: u8,
    map: Arc<MonMap>,
    quorum: RankSet,
    joined: bool,
}

impl Bench {
    fn new(me: u8, n: u8, epoch: u32) -> Self {
        let mut elector = Elector::new(epoch);
        elector.epoch = epoch;
        Self { elector, me, map: map_of(&(0..n).collect::<Vec<_>>(), 1), quorum: RankSet::EMPTY, joined: true }
    }

    /// What a call asked for, and the ids it took.
    fn call(&mut self, call: impl FnOnce(&mut Elector, &Surroundings<'_>, &mut Out<'_>)) -> Done {
        let (mut effects, mut path) = (Vec::new(), Path::default());
        let view = Surroundings {
            me: Rank(self.me),
            monmap: &self.map,
            quorum: self.quorum,
            has_ever_joined: self.joined,
            supported: ALL,
            required: ALL,
            election_timeout: TIMEOUT,
            watch: Watch::default(),
        };
        call(&mut self.elector, &view, &mut Out { effects: &mut effects, path: &mut path });
        note(&path);
        (effects, path.choices().map(Branch::id).collect())
    }

    fn hear(&mut self, from: u8, op: ElectionOp, epoch: u32) -> Done {
        self.hear_with(from, op, epoch, ALL)
    }

    fn hear_with(&mut self, from: u8, op: ElectionOp, epoch: u32, has: Features) -> Done {
        let election = self.election(op, epoch, has.mon);
        let arrival = Arrival { from: Rank(from), addr: Addr(from), con_features: has.con, election: &election };
        self.call(|elector, view, out| elector.dispatch(view, &arrival, out))
    }

    fn sent(&self, to: u8, op: ElectionOp, epoch: u32) -> ElectorEffect {
        ElectorEffect::Send { to: Rank(to), election: self.election(op, epoch, ALL.mon) }
    }

    fn election(&self, op: ElectionOp, epoch: u32, mon_features: u64) -> Election {
        Election { op, epoch, mon_features, monmap: Arc::clone(&self.map), scoring: None }
    }
}

fn claim(quorum: &[u8]) -> ElectionOp {
    ElectionOp::Victory { quorum: set(quorum), quorum_features: ALL.con, commands: true }
}

fn an_old_proposal_from_outside_the_quorum_starts_a_round_and_is_acked_at_once() {
    let mut mon = Bench::new(2, 3, 8);
    mon.quorum = set(&[1, 2]);
    let (effects, path) = mon.hear(0, ElectionOp::Propose, 3);
    let wanted = [
        ElectorEffect::StartElection,
        ElectorEffect::PersistEpoch(9),
        ElectorEffect::JoinElection,
        mon.sent(0, ElectionOp::Propose, 9),
        mon.sent(1, ElectionOp::Propose, 9),
        ElectorEffect::ArmTimer(TIMEOUT),
        mon.sent(0, ElectionOp::Ack, 9),
        ElectorEffect::ArmTimer(Span::from_secs(6)),
    ];
    assert_eq!(effects, wanted);
    assert_eq!(path, ["PROPOSE-5a", "PROPOSE-7a"]);
    assert!(!mon.elector.electing_me, "the candidacy is dropped in the same breath");
}

fn an_old_proposal_from_a_member_is_ignored() {
    let mut mon = Bench::new(2, 3, 8);
    mon.quorum = set(&[0, 1, 2]);
    assert_eq!(mon.hear(0, ElectionOp::Propose, 3), (vec![], vec!["PROPOSE-5b"]));
}

fn a_newer_proposal_from_a_higher_rank_is_answered_two_epochs_on() {
    let mut mon = Bench::new(0, 3, 4);
    let (effects, path) = mon.hear(2, ElectionOp::Propose, 7);
    assert_eq!(path, ["PROPOSE-4", "PROPOSE-6b"]);
    let persisted = effects.iter().filter_map(|effect| match effect {
        ElectorEffect::PersistEpoch(epoch) => Some(*epoch),
        _ => None,
    });
    assert_eq!(persisted.collect::<Vec<_>>(), [7, 8, 9]);
    assert!(effects.contains(&mon.sent(1, ElectionOp::Propose, 9)));
}

fn a_deferral_of_an_older_round_keeps_a_monitor_silent_in_a_newer_one() {
    let mut mon = Bench::new(2, 3, 5);
    mon.elector.leader_acked = Some(Rank(0));
    let (effects, path) = mon.hear(1, ElectionOp::Propose, 7);
    assert_eq!(effects, [ElectorEffect::PersistEpoch(7), ElectorEffect::JoinElection]);
    assert_eq!(path, ["PROPOSE-4", "PROPOSE-7b"]);
}

fn a_proposal_without_a_monitor_feature_is_refused_and_compared_all_the_same() {
    let mut mon = Bench::new(2, 3, 5);
    let old = Features { con: 0xff, mon: 1 };
    let (effects, path) = mon.hear_with(1, ElectionOp::Propose, 5, old);
    assert_eq!(path, ["PROPOSE-3", "PROPOSE-7a"]);
    let required_con = ALL.con;
    let wanted = [
        mon.sent(1, ElectionOp::Nak { required_con }, 5),
        mon.sent(1, ElectionOp::Ack, 5),
        ElectorEffect::ArmTimer(Span::from_secs(6)),
    ];
    assert_eq!(effects, wanted);
}

fn a_proposal_without_a_connection_feature_is_refused_and_that_is_all() {
    let mut mon = Bench::new(2, 3, 5);
    let (effects, path) = mon.hear_with(1, ElectionOp::Propose, 7, Features { con: 1, mon: 7 });
    assert_eq!((effects.len(), path), (1, vec!["PROPOSE-2"]));
    assert_eq!(mon.elector.epoch, 5);
}

fn a_nak_ends_the_process() {
    let mut mon = Bench::new(2, 3, 5);
    let required_con = 0xffff;
    let nak = ElectionOp::Nak { required_con };
    let exits = (vec![ElectorEffect::Exit], vec!["HANDLE-NAK-3"]);
    assert_eq!(mon.hear(0, nak.clone(), 5), exits);
    let old = mon.hear(0, nak, 3);
    assert_eq!(old, (vec![], vec!["DISPATCH-9"]), "an old one is dropped");
}

fn everybody_is_not_waited_out_and_a_majority_is() {
    let mut mon = Bench::new(0, 5, 4);
    mon.call(Elector::start);
    for peer in 1..4 {
        assert_eq!(mon.hear(peer, ElectionOp::Ack, 5).0, [], "four of five wait for the timer");
    }
    let mut other = Bench::new(0, 5, 4);
    other.elector = mon.elector.clone();
    let everybody = (mon.hear(4, ElectionOp::Ack, 5), "HACK-6", 5);
    let majority = (other.call(Elector::expire), "EXPIRE-1", 4);
    for ((effects, path), branch, votes) in [everybody, majority] {
        assert_eq!(path, [branch]);
        let won = ElectorEffect::Win { epoch: 6, quorum: RankSet::below(votes), features: ALL };
        assert_eq!(effects.last(), Some(&won));
    }
}

fn a_timer_without_a_majority_starts_anew_or_goes_back_to_probing() {
    let mut mon = Bench::new(0, 3, 4);
    mon.call(Elector::start);
    let (effects, path) = mon.call(Elector::expire);
    assert_eq!((path, effects.first()), (vec!["EXPIRE-2a"], Some(&ElectorEffect::PersistEpoch(6))));
    assert_eq!(mon.elector.epoch, 7, "from an odd epoch a restart is two further");
    mon.joined = false;
    let (effects, path) = mon.call(Elector::expire);
    assert_eq!((effects, path), (vec![ElectorEffect::Bootstrap], vec!["EXPIRE-2b"]));
}

fn a_claim_of_the_next_epoch_is_followed_and_any_other_starts_anew() {
    let mut mon = Bench::new(2, 3, 5);
    mon.elector.timer_armed = true;
    let (effects, path) = mon.hear(0, claim(&[0, 2]), 6);
    assert_eq!(path, ["HVIC-5"]);
    let wanted = [
        ElectorEffect::PersistEpoch(6),
        ElectorEffect::JoinElection,
        ElectorEffect::Lose { epoch: 6, leader: Rank(0), quorum: set(&[0, 2]), features: ALL },
        ElectorEffect::CancelTimer,
        ElectorEffect::SetLeaderCommands,
    ];
    assert_eq!(effects, wanted);
    let (effects, path) = mon.hear(0, claim(&[0, 2]), 6);
    assert_eq!(path, ["HVIC-4"], "the same claim once more is a funny epoch");
    assert!(effects.contains(&mon.sent(1, ElectionOp::Propose, 7)));
}

fn a_failed_assertion_is_an_effect() {
    let mut mon = Bench::new(1, 3, 5);
    for (op, epoch, assertion) in [
        (claim(&[1, 2]), 6, Branch::Hvic1),
        (ElectionOp::Propose, 6, Branch::Propose1),
        (ElectionOp::Ack, 5, Branch::Hack7),
    ] {
        let (effects, _) = mon.hear(2, op, epoch);
        assert_eq!(effects, [ElectorEffect::Abort(assertion)]);
    }
}

fn one_who_left_hears_nothing_and_starts_nothing() {
    let mut mon = Bench::new(1, 3, 4);
    mon.elector.stop_participating();
    assert_eq!(mon.hear(2, ElectionOp::Propose, 7), (vec![], vec!["DISPATCH-1"]));
    assert_eq!(mon.call(Elector::start).0, []);
}

fn a_first_round_is_not_stored_and_repeats_its_epoch() {
    let mut mon = Bench::new(0, 3, 0);
    let (effects, _) = mon.call(Elector::start);
    assert_eq!(effects.first(), Some(&ElectorEffect::ValidateStore));
    assert_eq!((mon.elector.epoch, mon.elector.stored_epoch), (1, 0));
    mon.call(Elector::start);
    assert_eq!(mon.elector.epoch, 1);
}

// -- the monitor around it

/// A monitor of rank `me` among three that has just booted.
fn booted(me: u8) -> bench::Bench {
    bench::Bench::new(me, joined(3, 1))
}

fn a_probing_monitor_swallows_election_messages() {
    let mut mon = booted(1);
    assert_eq!(mon.mon.state, State::Probing);
    let done = mon.elects(0, ElectionOp::Propose, 3);
    assert_eq!((done.path(), done.effects), (vec!["GATE-3"], vec![]));
}

fn a_session_without_the_capability_is_not_heard() {
    let mut mon = booted(1);
    let election = Election {
        op: ElectionOp::Propose,
        epoch: 3,
        mon_features: ALL.mon,
        monmap: map_of(&[0, 1, 2], 1),
        scoring: None,
    };
    let message = Message {
        from: MonId(0),
        source: Some(Rank(0)),
        addr: Addr(0),
        con_features: ALL.con,
        from_monitor: true,
        capable: false,
        body: Body::Election(election),
    };
    let done = mon.step(Input::Message(&message));
    assert_eq!((done.path(), done.effects), (vec!["GATE-2"], vec![]));
}

fn a_majority_outside_any_quorum_elects() {
    let mut mon = booted(1);
    let done = mon.replies(2, TOLD);
    assert_eq!(done.path(), ["REPLY-11c"]);
    assert_eq!(done.sent(), [(0, Kind::Propose), (2, Kind::Propose)]);
    let persisted = Effect::Persist(Write::ElectionEpoch(3));
    assert!(done.effects.contains(&persisted));
    assert!(done.effects.contains(&Effect::Cancel(Timer::Probe)));
    let epoch = mon.mon.elector.epoch();
    assert_eq!((mon.mon.state, epoch), (State::Electing, 3));
    assert_eq!(mon.replies(0, TOLD).path(), ["REPLY-5"]);
}

fn one_answer_from_a_quorum_is_enough() {
    let mut mon = booted(2);
    let quorum = &[0, 1];
    let done = mon.replies(1, Told { quorum, ..TOLD });
    assert_eq!(done.path(), ["REPLY-10a"]);
    assert_eq!(mon.mon.state, State::Electing);
}

fn a_stale_election_timer_fires_while_probing() {
    let mut mon = booted(1);
    mon.replies(2, TOLD);
    // A Paxos message of a newer epoch sends it back to probing; the elector's timer goes on.
    let collect = Paxos { op: PaxosOp::Collect, epoch: 8, first_committed: 1, last_committed: 1, pn: 100, share: None };
    let done = mon.hear(0, Body::Paxos(collect));
    assert_eq!(done.path(), ["PAXOS-GATE-1"]);
    assert_eq!(done.sent(), [(0, Kind::Probe), (2, Kind::Probe)]);
    assert!(mon.mon.armed(Timer::Election).is_some());
    let done = mon.step(Input::Timer(Timer::Election));
    assert_eq!(done.path(), ["EXPIRE-2a"]);
    assert_eq!(mon.mon.state, State::Electing);
}

fn collect_last_and_the_first_lease() {
    let mut leader = booted(0);
    leader.replies(1, TOLD);
    leader.elects(1, ElectionOp::Ack, 3);
    let done = leader.elects(2, ElectionOp::Ack, 3);
    let wanted = [(1, Kind::Victory), (2, Kind::Victory), (1, Kind::Collect), (2, Kind::Collect)];
    assert_eq!(done.sent(), wanted);
    assert!(done.effects.contains(&Effect::Persist(Write::LastPn(100))));
    assert_eq!(leader.says(1, LAST, 1, 100).path(), ["HANDLE-LAST-7"]);
    let done = leader.says(2, LAST, 1, 100);
    assert_eq!(done.sent(), [(1, Kind::Lease), (2, Kind::Lease)]);
    for (timer, seconds) in [(Timer::LeaseAck, 10), (Timer::LeaseRenew, 3)] {
        let armed = Effect::Arm(timer, Span::from_secs(seconds));
        assert!(done.effects.contains(&armed));
    }
    // The renewal leaves the running wait for acks alone: it counts from the first lease not acked by all.
    let done = leader.step(Input::Timer(Timer::LeaseRenew));
    let waits = |effect: &Effect| matches!(effect, Effect::Arm(Timer::LeaseAck, _));
    assert!(!done.effects.iter().any(waits));
    for path in ["HANDLE-LEASE-ACK-2", "HANDLE-LEASE-ACK-3"] {
        assert_eq!(leader.says(1, PaxosOp::LeaseAck, 1, 0).path(), [path]);
    }
    let done = leader.says(2, PaxosOp::LeaseAck, 1, 0);
    assert_eq!(done.effects, [Effect::Cancel(Timer::LeaseAck)]);
}

fn a_higher_promise_makes_the_leader_collect_again() {
    let mut leader = collecting(joined(3, 1));
    let done = leader.says(1, LAST, 1, 302);
    assert_eq!(done.path(), ["HANDLE-LAST-6"]);
    assert_eq!(leader.mon.paxos.accepted_pn, 400);
    assert_eq!(done.sent(), [(1, Kind::Collect), (2, Kind::Collect)]);
    assert_eq!(leader.says(2, LAST, 1, 100).path(), ["HANDLE-LAST-8"]);
}

fn quorum_exit_proposes_once_more_and_falls_silent() {
    let mut mon = booted(0);
    let proposes = [(1, Kind::Propose), (2, Kind::Propose)];
    let done = mon.step(Input::QuorumExit);
    assert_eq!(done.sent(), proposes);
    assert_eq!(done.path(), ["EXIT-1"]);
    assert_eq!(mon.elects(1, ElectionOp::Ack, 3).path(), ["DISPATCH-1"]);
    let done = mon.step(Input::Timer(Timer::Election));
    assert_eq!(done.effects, [], "its timer starts nothing");
    assert_eq!(mon.mon.state, State::Electing);
    assert_eq!(mon.step(Input::QuorumEnter).sent(), proposes);
}

tests![
    an_old_proposal_from_outside_the_quorum_starts_a_round_and_is_acked_at_once,
    an_old_proposal_from_a_member_is_ignored,
    a_newer_proposal_from_a_higher_rank_is_answered_two_epochs_on,
    a_deferral_of_an_older_round_keeps_a_monitor_silent_in_a_newer_one,
    a_proposal_without_a_monitor_feature_is_refused_and_compared_all_the_same,
    a_proposal_without_a_connection_feature_is_refused_and_that_is_all,
    a_nak_ends_the_process,
    everybody_is_not_waited_out_and_a_majority_is,
    a_timer_without_a_majority_starts_anew_or_goes_back_to_probing,
    a_claim_of_the_next_epoch_is_followed_and_any_other_starts_anew,
    a_failed_assertion_is_an_effect,
    one_who_left_hears_nothing_and_starts_nothing,
    a_first_round_is_not_stored_and_repeats_its_epoch,
    a_probing_monitor_swallows_election_messages,
    a_session_without_the_capability_is_not_heard,
    a_majority_outside_any_quorum_elects,
    one_answer_from_a_quorum_is_enough,
    a_stale_election_timer_fires_while_probing,
    collect_last_and_the_first_lease,
    a_higher_promise_makes_the_leader_collect_again,
    quorum_exit_proposes_once_more_and_falls_silent,
];
