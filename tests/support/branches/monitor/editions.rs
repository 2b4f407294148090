//! Single-step tests of behavior that differs between the modern edition and Luminous.

use std::sync::Arc;

use super::taken::tests;
use monscope_core::mon::effect::Effect;
use monscope_core::mon::message::{Body, Request};
use monscope_core::mon::monitor::DaemonSettings;
use monscope_core::mon::monmap::{Addr, MonMap, Name, Protocols, Site};
use monscope_core::mon::{Branch, Edition, Input, Kind, Rank, State, Strategy};

use super::harness::{DEFAULT_REPLY, Harness, ProbeReply, joined_store, map_of};

fn map(epoch: u32, change: impl Fn(&mut MonMap)) -> Arc<MonMap> {
    let mut map = MonMap::clone(&map_of(&[0, 1, 2], epoch));
    change(&mut map);
    Arc::new(map)
}

fn settings() -> DaemonSettings {
    DaemonSettings::of(Edition::Modern)
}

/// The monitor leaves INIT within the boot step, so only the branches taken reveal that state.
fn only_a_modern_monitor_boots_through_init() {
    let mut harness = Harness::modern(2, joined_store(3, 1), settings());
    assert_eq!(harness.mon.state, State::Probing);
    harness.mon.end();
    let booted = harness.step(Input::Boot);
    assert_eq!(booted.branches[0], Branch::MonInit);
    let mut luminous = Harness::new(2, joined_store(3, 1));
    luminous.mon.end();
    let booted = luminous.step(Input::Boot);
    assert!(!booted.took(Branch::MonInit));
}

/// The new monmap changes only the protocols of the monitor's address.
fn a_changed_address_restarts_the_process() {
    let mut harness = Harness::modern(2, joined_store(3, 1), settings());
    let newer = map(2, |map| map.members[2].protocols = Protocols::V2);
    let result = harness.receive_reply(0, ProbeReply { map: Some(Arc::clone(&newer)), ..DEFAULT_REPLY });
    assert!(result.took(Branch::Reply2) && result.took(Branch::Boot5b));
    assert_eq!(result.effects.last(), Some(&Effect::Respawn));
    assert_eq!(result.sent(), []);
    harness.mon.end();
    assert_eq!(harness.mon.monmap, newer, "the new monmap should survive the restart");
    let booted = harness.step(Input::Boot);
    assert!(!booted.took(Branch::Boot5b));
    assert_eq!((harness.mon.state, harness.mon.rank), (State::Probing, Some(Rank(2))));
    // No restart when a peer's address changes, or in Luminous, which has only one protocol.
    let mut other = Harness::modern(1, joined_store(3, 1), settings());
    let reply = || ProbeReply { map: Some(Arc::clone(&newer)), ..DEFAULT_REPLY };
    assert!(!other.receive_reply(0, reply()).took(Branch::Boot5b));
    let mut luminous = Harness::new(2, joined_store(3, 1));
    assert!(!luminous.receive_reply(0, reply()).took(Branch::Boot5b));
}

/// The configured location differs from the monmap's, so the monitor joins instead of electing. (REPLY-10b)
fn a_changed_location_triggers_a_join_request() {
    let mut store = joined_store(3, 1);
    store.monmap = map(1, |map| map.members[2].site = Some(Site(0)));
    store.paxos.maps = vec![(1, Arc::clone(&store.monmap))];
    let moved = DaemonSettings { site: Some(Site(1)), ..settings() };
    let reply = || ProbeReply { quorum: &[0, 1], ..DEFAULT_REPLY };
    let mut harness = Harness::modern(2, store.clone(), moved);
    let asked = harness.receive_reply(0, reply());
    assert!(asked.took(Branch::Reply10b) && asked.sent() == [(0, Kind::Join)]);
    let join = asked.effects.iter().find_map(|effect| match effect {
        Effect::Send { body: Body::Request(request), .. } => Some(*request),
        _ => None,
    });
    let expected = Request::Join { name: Name(2), addr: Addr(2), site: Some(Site(1)) };
    assert_eq!(join, Some(expected));
    // With no location, or a matching one, it calls an election.
    for site in [None, Some(Site(0))] {
        let same = DaemonSettings { site, ..settings() };
        let mut harness = Harness::modern(2, store.clone(), same);
        assert!(harness.receive_reply(0, reply()).took(Branch::Reply10a), "{site:?}");
    }
}

/// The first bootstrap also sets them. (C4)
fn every_monmap_updates_the_disallowed_leaders() {
    let mut store = joined_store(3, 1);
    store.monmap = map(1, |map| {
        map.rules.strategy = Strategy::Disallow;
        map.rules.disallowed.insert(Name(0));
    });
    store.paxos.maps = vec![(1, Arc::clone(&store.monmap))];
    let mut harness = Harness::modern(2, store, settings());
    let disallowed = |harness: &Harness| harness.mon.elector.modern().map(|owner| owner.disallowed.to_string());
    assert_eq!(disallowed(&harness).as_deref(), Some("0"));
    let newer = map(2, |map| {
        map.rules.strategy = Strategy::Disallow;
        map.rules.disallowed.insert(Name(1));
    });
    let reply = ProbeReply { map: Some(newer), ..DEFAULT_REPLY };
    let result = harness.receive_reply(0, reply);
    assert!(result.took(Branch::C4) && !result.took(Branch::C4Start), "a probe reply should not start an election");
    assert_eq!(disallowed(&harness).as_deref(), Some("1"));
    // Without a tiebreaker there is no stretch mode, so `marked_down` is ignored.
    let marked = map(3, |map| map.rules.marked_down.insert(Name(0)));
    assert!(marked.disallowed_leaders().is_empty());
    let stretched = map(3, |map| {
        map.rules.marked_down.insert(Name(0));
        map.rules.tiebreaker = Some(Name(2));
    });
    assert_eq!(stretched.disallowed_leaders().to_string(), "0 2");
}

tests![
    only_a_modern_monitor_boots_through_init,
    a_changed_address_restarts_the_process,
    a_changed_location_triggers_a_join_request,
    every_monmap_updates_the_disallowed_leaders,
];
