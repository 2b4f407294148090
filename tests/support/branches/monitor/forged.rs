//! Single-step tests with messages that a correct monitor never sends.

use std::sync::Arc;

use super::harness::*;
use super::taken::tests;
use monscope_core::mon::message::{Body, Election, ElectionOp, Features, Message, PaxosOp};
use monscope_core::mon::monmap::Addr;
use monscope_core::mon::paxos::Share;
use monscope_core::mon::{Branch, Input, MonId, Rank};

fn election_messages_from_clients_are_ignored() {
    let mut harness = active_leader();
    let election = Election {
        op: ElectionOp::Propose,
        epoch: 9,
        mon_features: Features::ALL.mon,
        monmap: Arc::clone(&harness.mon.monmap),
        scoring: None,
    };
    let message = Message {
        from: MonId(1),
        source: Some(Rank(1)),
        addr: Addr(1),
        con_features: Features::ALL.con,
        from_monitor: false,
        capable: true,
        body: Body::Election(election),
    };
    let result = harness.step(Input::Message(&message));
    assert!(result.took(Branch::Gate1) && result.effects.is_empty());
}

fn a_peon_ignores_collect_replies() {
    let mut peon = new_peon(joined_store(3, 1));
    let result = peon.receive_paxos(0, LAST, 1, 100);
    assert!(result.took(Branch::HandleLast1) && result.effects.is_empty());
}

fn versions_after_a_gap_are_not_stored() {
    let mut peon = new_peon(joined_store(3, 1));
    let share = Share { from: 4, to: 6, maps: Vec::new(), first_committed: 1 };
    let result = peon.receive_paxos_with(0, PaxosOp::Commit, (1, 6), 100, Some(share));
    assert!(result.took(Branch::StoreGap) && result.effects.is_empty());
    assert_eq!(peon.mon.store.paxos.last_committed, 1);
}

tests![election_messages_from_clients_are_ignored, a_peon_ignores_collect_replies, versions_after_a_gap_are_not_stored];
