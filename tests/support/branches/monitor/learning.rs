//! Single-step tests of probing and store synchronization.

use std::sync::Arc;

use super::harness::*;
use super::taken::tests;
use monscope_core::mon::effect::Effect;
use monscope_core::mon::message::{Body, ElectionOp, Features, PaxosOp, Probe, ProbeOp};
use monscope_core::mon::monitor::Store;
use monscope_core::mon::monmap::{Addr, MonMap, Name};
use monscope_core::mon::paxos::PaxosStore;
use monscope_core::mon::paxos::sync::{Cookie, Extent, SyncOp, SyncStore};
use monscope_core::mon::release::feature::Release;
use monscope_core::mon::{Branch, Edition, Input, Kind, Options, Rank, State, Time, Timer};

fn sync_ops(result: &StepResult) -> Vec<&SyncOp> {
    let ops = result.effects.iter().filter_map(|effect| match effect {
        Effect::Send { body: Body::Sync(op), .. } => Some(op),
        _ => None,
    });
    ops.collect()
}

fn empty_store(map: MonMap) -> Store {
    Store {
        election_epoch: 0,
        joined: false,
        monmap: Arc::new(map),
        paxos: PaxosStore::default(),
        sync: SyncStore::default(),
        scores: None,
    }
}

// -- probing

fn a_seed_map_learns_a_name_that_it_lacks() {
    let mut map = MonMap::clone(&map_of(&[0, 1, 2], 0));
    map.members[1].name = Name(Name::PLACEHOLDERS + 1);
    let mut harness = Harness::new(0, empty_store(map.clone()));
    let newcomer = ProbeReply { first: 0, last: 0, joined: false, ..DEFAULT_REPLY };
    let result = harness.receive_reply(1, newcomer.clone());
    assert!(result.took(Branch::Reply3) && result.took(Branch::Reply11c), "the peer should count immediately");
    assert_eq!(harness.mon.monmap.members[1].name, Name(1));
    // Learning the name during an election restarts probing.
    let mut harness = Harness::new(0, empty_store(map));
    harness.receive_reply(2, newcomer.clone());
    assert_eq!(harness.mon.state, State::Electing);
    harness.receive_reply(1, newcomer);
    assert_eq!(harness.mon.state, State::Probing);
}

fn a_seed_map_learns_an_address_that_it_lacks() {
    let mut map = MonMap::clone(&map_of(&[0, 1, 2], 0));
    map.members[2].addr = Addr::BLANK;
    map.sort(Default::default());
    assert_eq!(map.rank_of_addr(Addr(0)), Some(Rank(1)), "an unknown address comes first");
    let mut harness = Harness::new(0, empty_store(map));
    let result = harness.receive_reply(2, ProbeReply { first: 0, last: 0, joined: false, ..DEFAULT_REPLY });
    assert!(result.took(Branch::Reply4) && result.took(Branch::Boot5c));
    assert_eq!(harness.mon.monmap, map_of(&[0, 1, 2], 0));
    assert_eq!(result.sent(), [(1, Kind::Probe), (2, Kind::Probe)]);
}

fn a_new_monitor_adopts_monmaps_only_from_peers_that_have_joined() {
    let mut harness = Harness::new(3, empty_store(MonMap::clone(&map_of(&[0, 1, 2], 0))));
    let other = Some(map_of(&[0, 1, 2, 3], 7));
    let result = harness.receive_reply(1, ProbeReply { map: other.clone(), joined: false, ..DEFAULT_REPLY });
    assert!(!result.took(Branch::Reply2));
    let result = harness.receive_reply(1, ProbeReply { map: other, ..DEFAULT_REPLY });
    assert!(result.took(Branch::Reply2) && result.effects.contains(&Effect::DropSessions));
    assert_eq!((harness.mon.rank, harness.mon.monmap.epoch), (Some(Rank(3)), 7));
    assert_eq!(harness.mon.store.monmap.epoch, 0, "the adopted monmap should not be stored");
    let older = Some(map_of(&[0, 1, 3], 6));
    assert!(harness.receive_reply(1, ProbeReply { map: older, ..DEFAULT_REPLY }).took(Branch::Reply2));
}

fn the_version_gap_selects_no_sync_recent_sync_or_full_sync() {
    let behind = |last_committed: u64, reply: ProbeReply| {
        let mut harness = Harness::new(2, joined_store(3, last_committed));
        harness.receive_reply(0, reply)
    };
    let within = behind(5, ProbeReply { last: 15, ..DEFAULT_REPLY });
    assert!(within.took(Branch::Reply11c));
    let recent = behind(5, ProbeReply { last: 16, ..DEFAULT_REPLY });
    assert!(recent.took(Branch::Reply8) && !recent.took(Branch::SyncStartFull));
    assert!(recent.effects.contains(&Effect::Cancel(Timer::Probe)));
    let get = SyncOp::GetCookie { extent: Extent::Recent, last_committed: 5 };
    assert_eq!(sync_ops(&recent), [&get]);
    let full = behind(5, ProbeReply { first: 6, last: 9, ..DEFAULT_REPLY });
    assert!(full.took(Branch::Reply7) && full.took(Branch::SyncStartFull));
    let get = SyncOp::GetCookie { extent: Extent::Full, last_committed: 0 };
    assert_eq!(sync_ops(&full), [&get]);
    // A peer below the floor of an earlier sync does not trigger a new sync.
    let mut store = joined_store(3, 0);
    store.sync = SyncStore { in_sync: true, last_committed_floor: 50 };
    let mut harness = Harness::new(2, store);
    let result = harness.receive_reply(0, ProbeReply { first: 6, last: 40, ..DEFAULT_REPLY });
    assert!(result.took(Branch::Reply6) && result.took(Branch::Reply11c));
}

fn a_probe_from_a_peer_far_ahead_makes_a_quorum_member_bootstrap() {
    let ahead = ProbeOp::Probe { first_committed: 9 };
    let mut harness = active_leader();
    let result = harness.receive_probe(1, ahead.clone(), true);
    assert!(result.took(Branch::Probe3) && !result.took(Branch::Probe4));
    assert_eq!(harness.mon.state, State::Probing);
    assert!(harness.receive_probe(1, ahead, true).took(Branch::Probe4), "a probing monitor should reply");
    let result = harness.receive_probe(3, ProbeOp::Probe { first_committed: 0 }, false);
    assert!(result.took(Branch::Probe5) && harness.mon.extra_probe_peers.iter().eq([Addr(3)]));
    let result = harness.receive_from(
        3,
        None,
        1,
        Body::Probe(Probe {
            fsid: 1,
            name: Name(3),
            has_ever_joined: false,
            release: Release::LUMINOUS,
            op: ProbeOp::Probe { first_committed: 0 },
        }),
    );
    assert!(result.took(Branch::Probe1));
    let result = harness.receive(
        3,
        Body::Probe(Probe {
            fsid: 2,
            name: Name(3),
            has_ever_joined: false,
            release: Release::LUMINOUS,
            op: ProbeOp::MissingFeatures,
        }),
    );
    assert!(result.took(Branch::ProbeFsid));
    assert!(harness.receive_probe(1, ProbeOp::MissingFeatures, true).took(Branch::ProbeMissing));
}

fn a_monitor_listed_under_another_name_sends_a_join_request() {
    let mut store = joined_store(3, 1);
    let mut map = MonMap::clone(&store.monmap);
    map.members[2].name = Name(9);
    store.monmap = Arc::new(map);
    store.joined = false;
    store.paxos = PaxosStore::default();
    let mut harness = Harness::new(2, store);
    assert_eq!(harness.mon.rank, Some(Rank(2)));
    let asked = harness.receive_reply(0, ProbeReply { quorum: &[0, 1], ..DEFAULT_REPLY });
    assert!(asked.took(Branch::Reply10b) && asked.sent() == [(0, Kind::Join)]);
    harness.step(Input::QuorumEnter);
    let victory =
        ElectionOp::Victory { quorum: rank_set(&[0, 1, 2]), quorum_features: Features::ALL.con, commands: true };
    let epoch = harness.mon.elector.epoch() + 1;
    let followed = harness.receive_election(0, victory, epoch);
    assert!(followed.took(Branch::FinishElection7));
    assert_eq!(followed.sent().last(), Some(&(0, Kind::Join)));
}

// -- synchronizing

/// Rank 2, synchronizing from rank 0.
fn sync_requester(extent: Extent) -> Harness {
    let mut harness = Harness::new(2, joined_store(3, 5));
    let first = if extent == Extent::Full { 300 } else { 1 };
    harness.receive_reply(0, ProbeReply { first, last: 900, ..DEFAULT_REPLY });
    assert_eq!(harness.mon.state, State::Synchronizing);
    harness
}

/// Rank 0, with versions 300 to 900 and a new monmap. A chunk holds 300 versions.
fn provider() -> Harness {
    let mut store = joined_store(3, 900);
    store.paxos.first_committed = 300;
    store.paxos.last_pn = 700;
    store.paxos.accepted_pn = 701;
    store.paxos.maps.push((400, map_of(&[0, 1, 2], 2)));
    let options = Options { mon_sync_max_payload_size: 300 * 4_096, ..Options::default() };
    Harness::with_options(0, store, options)
}

fn receive_sync(harness: &mut Harness, from: u8, op: SyncOp) -> StepResult {
    harness.receive(from, Body::Sync(op))
}

fn a_full_sync_takes_effect_after_the_last_chunk() {
    let (mut from, mut to) = (provider(), sync_requester(Extent::Full));
    assert_eq!(to.mon.store.paxos, PaxosStore::default());
    assert_eq!(to.mon.store.sync, SyncStore { in_sync: true, last_committed_floor: 5 });
    let get = SyncOp::GetCookie { extent: Extent::Full, last_committed: 0 };
    let cookie_reply = receive_sync(&mut from, 2, get);
    let cookie = Cookie(1);
    assert_eq!(sync_ops(&cookie_reply), [&SyncOp::Cookie(cookie)], "expected the first cookie of epoch 0");
    let mut reply = receive_sync(&mut to, 0, SyncOp::Cookie(cookie));
    assert!(receive_sync(&mut to, 0, SyncOp::Cookie(Cookie(9))).took(Branch::Cookie1));
    assert!(receive_sync(&mut to, 1, SyncOp::Cookie(Cookie(9))).took(Branch::Cookie1));
    let mut chunks = 0;
    loop {
        assert_eq!(sync_ops(&reply), [&SyncOp::GetChunk(cookie)]);
        let sent = receive_sync(&mut from, 2, SyncOp::GetChunk(cookie));
        chunks += 1;
        let chunk = sync_ops(&sent)[0].clone();
        assert!(
            receive_sync(&mut to, 1, chunk.clone()).took(Branch::Chunk1),
            "a chunk from another provider should be ignored"
        );
        reply = receive_sync(&mut to, 0, chunk);
        if reply.took(Branch::Chunk5) {
            break;
        }
        assert_eq!(to.mon.store.paxos.last_committed, 0, "nothing should be applied before the last chunk");
    }
    assert_eq!(chunks, 3, "601 versions at 300 a chunk");
    assert_eq!(to.mon.store.paxos, from.mon.store.paxos, "the whole Paxos state should be copied");
    assert_eq!((to.mon.store.sync, to.mon.sync_floor), (SyncStore::default(), 5));
    assert_eq!((to.mon.state, to.mon.monmap.epoch), (State::Probing, 2));
    let again = receive_sync(&mut from, 2, SyncOp::GetChunk(cookie));
    assert_eq!(sync_ops(&again), [&SyncOp::NoCookie], "the last chunk should invalidate the cookie");
}

fn a_recent_sync_takes_effect_chunk_by_chunk() {
    let (mut from, mut to) = (provider(), sync_requester(Extent::Recent));
    from.mon.store.paxos.first_committed = 1;
    let cookie_reply = receive_sync(&mut from, 2, SyncOp::GetCookie { extent: Extent::Recent, last_committed: 5 });
    receive_sync(&mut to, 0, sync_ops(&cookie_reply)[0].clone());
    for last in [305, 605, 900] {
        let sent = receive_sync(&mut from, 2, SyncOp::GetChunk(Cookie(1)));
        let received = receive_sync(&mut to, 0, sync_ops(&sent)[0].clone());
        assert_eq!(to.mon.store.paxos.last_committed, last);
        assert_eq!(received.took(Branch::Chunk5), last == 900);
    }
    assert_eq!(to.mon.monmap.epoch, 2);
}

fn a_provider_refuses_requests_that_it_cannot_serve() {
    let mut requester = sync_requester(Extent::Recent);
    let get = || SyncOp::GetCookie { extent: Extent::Recent, last_committed: 5 };
    let refused = receive_sync(&mut requester, 1, get());
    assert!(refused.took(Branch::GetCookie1));
    assert_eq!(sync_ops(&refused), [&SyncOp::NoCookie]);
    let mut from = provider();
    let missing_features = from.receive_from(2, Some(Rank(2)), 1, Body::Sync(get()));
    assert!(missing_features.took(Branch::GetCookie2) && missing_features.effects.is_empty());
    // Versions after 5 were trimmed.
    receive_sync(&mut from, 2, get());
    let trimmed = receive_sync(&mut from, 2, SyncOp::GetChunk(Cookie(1)));
    assert!(trimmed.took(Branch::GetChunk2) && from.mon.sync_clients.is_empty());
    assert!(receive_sync(&mut from, 2, SyncOp::GetChunk(Cookie(1))).took(Branch::GetChunk1));
    // The requester starts over.
    let restarted = receive_sync(&mut requester, 0, SyncOp::NoCookie);
    assert!(restarted.took(Branch::NoCookie) && requester.mon.state == State::Probing);
    assert!(restarted.effects.contains(&Effect::Cancel(Timer::Sync)));
    assert!(receive_sync(&mut requester, 0, SyncOp::Cookie(Cookie(3))).took(Branch::Cookie1));
}

/// Cookies last two minutes. Expiry is checked every 5 s, counted from the boot at 1 s.
fn an_idle_cookie_expires_on_a_tick() {
    let mut from = provider();
    from.now = Time::from_ms(3_000);
    let get = SyncOp::GetCookie { extent: Extent::Full, last_committed: 0 };
    receive_sync(&mut from, 2, get);
    from.now = Time::from_ms(125_999);
    let mut late = Harness { mon: from.mon.clone(), now: Time::from_ms(126_000) };
    assert!(receive_sync(&mut from, 2, SyncOp::GetChunk(Cookie(1))).took(Branch::GetChunk3));
    assert!(receive_sync(&mut late, 2, SyncOp::GetChunk(Cookie(1))).took(Branch::GetChunk1));
    // Each request renews the cookie.
    from.now = Time::from_ms(200_000);
    assert!(receive_sync(&mut from, 2, SyncOp::GetChunk(Cookie(1))).took(Branch::GetChunk3));
}

fn a_synchronizing_monitor_ignores_election_and_paxos_messages() {
    let mut harness = sync_requester(Extent::Recent);
    assert!(harness.receive_election(0, ElectionOp::Propose, 9).took(Branch::Gate3));
    assert!(harness.receive_paxos(0, PaxosOp::Collect, 900, 100).took(Branch::PaxosGate5));
    let result = harness.receive_probe(1, ProbeOp::Probe { first_committed: 0 }, true);
    assert!(result.took(Branch::Probe4), "a synchronizing monitor should answer probes");
    assert!(harness.receive_reply(1, DEFAULT_REPLY).took(Branch::Reply1));
    let restarted = harness.step(Input::Timer(Timer::Sync));
    assert!(restarted.took(Branch::SyncTimeout) && harness.mon.state == State::Probing);
}

/// Luminous counts bytes only.
fn max_payload_keys_limits_the_chunk_size() {
    for (edition, keys, position) in
        [(Edition::Modern, 7, 407), (Edition::Modern, 2_000, 700), (Edition::Luminous, 7, 700)]
    {
        let mut from = provider();
        from.mon.edition = edition;
        from.mon.options.mon_sync_max_payload_keys = keys;
        let get = SyncOp::GetCookie { extent: Extent::Recent, last_committed: 400 };
        receive_sync(&mut from, 2, get);
        receive_sync(&mut from, 2, SyncOp::GetChunk(Cookie(1)));
        assert_eq!(from.mon.sync_clients[0].position, position);
    }
}

tests![
    a_seed_map_learns_a_name_that_it_lacks,
    a_seed_map_learns_an_address_that_it_lacks,
    a_new_monitor_adopts_monmaps_only_from_peers_that_have_joined,
    the_version_gap_selects_no_sync_recent_sync_or_full_sync,
    a_probe_from_a_peer_far_ahead_makes_a_quorum_member_bootstrap,
    a_monitor_listed_under_another_name_sends_a_join_request,
    a_full_sync_takes_effect_after_the_last_chunk,
    a_recent_sync_takes_effect_chunk_by_chunk,
    max_payload_keys_limits_the_chunk_size,
    a_provider_refuses_requests_that_it_cannot_serve,
    an_idle_cookie_expires_on_a_tick,
    a_synchronizing_monitor_ignores_election_and_paxos_messages,
];
