//! Property tests of safety and recovery under random faults.

use monscope_test_support::cases::scaled;
use monscope_test_support::cluster;

use cluster::scenario;
use monscope_core::mon::elector::modern::Strategy as ElectionStrategy;
use monscope_core::mon::{Branch, Edition, MonId, RankSet, Span, State, Time};
use monscope_core::player::Player;
use monscope_core::scenario::{By, Scenario, Scripted};
use monscope_core::sim::{Action, Event, EventKind, HealLink, How, MonSpec};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

/// The time allowed for recovery. Detecting a lost leader takes 10 s, a failed round costs a 6 s deferral and a 5 s
/// election timeout, and several rounds may fail in a row.
const SETTLE_TIME_MS: u64 = 120_000;

fn mon(n: usize) -> impl Strategy<Value = MonId> {
    (0..n).prop_map(|i| MonId(i as u8))
}

/// Process faults that do not delay messages.
fn non_delaying_fault(n: usize) -> impl Strategy<Value = Action> {
    prop_oneof![
        3 => mon(n).prop_map(|m| Action::Kill(vec![m])),
        3 => mon(n).prop_map(|m| Action::Restart(vec![m])),
        1 => mon(n).prop_map(Action::QuorumExit),
        1 => mon(n).prop_map(Action::QuorumEnter),
    ]
}

fn process_fault(n: usize) -> impl Strategy<Value = Action> {
    prop_oneof![
        4 => non_delaying_fault(n),
        1 => mon(n).prop_map(|m| Action::Pause(vec![m])),
        1 => mon(n).prop_map(|m| Action::Resume(vec![m])),
    ]
}

fn link_fault(n: usize) -> impl Strategy<Value = Action> {
    let link = || (mon(n), mon(n), any::<bool>());
    prop_oneof![
        3 => link().prop_map(|(from, to, both)| Action::Cut { from, to, both, how: How::Drop }),
        2 => link().prop_map(|(from, to, both)| Action::Heal(Some(HealLink { from, to, both }))),
        1 => Just(Action::Heal(None)),
        2 => prop::collection::vec(any::<bool>(), n).prop_map(|sides| {
            let side = |wanted| {
                let ids = sides.iter().enumerate().filter(move |(_, side)| **side == wanted);
                ids.map(|(i, _)| MonId(i as u8)).collect::<Vec<_>>()
            };
            Action::Partition { groups: vec![side(true), side(false)], how: How::Drop }
        }),
    ]
}

/// The number of monitors that start outside the monmap in [`with_newcomers`].
const NEWCOMER_COUNT: usize = 2;

/// Commits, membership changes and shutdowns. Monitors 1 and 2 are never removed, so that a majority of the previous
/// monmap remains: a monitor that knows it was removed never starts again.
fn cluster_change(members: usize) -> impl Strategy<Value = Action> {
    let newcomer = move || (members..members + NEWCOMER_COUNT).prop_map(|i| MonId(i as u8));
    let removable = (2..members).prop_map(|i| MonId(if i == 2 { 0 } else { i as u8 }));
    let recipient = prop::option::of(mon(members + NEWCOMER_COUNT));
    prop_oneof![
        4 => (1..4_u32, recipient).prop_map(|(count, mon)| Action::Commit { count, mon }),
        2 => newcomer().prop_map(|m| Action::Boot(vec![m])),
        1 => newcomer().prop_map(Action::Add),
        1 => removable.prop_map(Action::Remove),
        1 => mon(members + NEWCOMER_COUNT).prop_map(|m| Action::Terminate(vec![m])),
    ]
}

/// A cluster with spare monitors that can join. Its Paxos limits are low, so that trimming starts early.
fn with_newcomers(members: usize, seed: u64, faults: &[(u64, Action)]) -> (Scenario, Time) {
    let (mut scenario, end) = with_script(members, seed, faults);
    for index in members..members + NEWCOMER_COUNT {
        scenario.monitors.push(MonSpec { is_member: false, ..MonSpec::nth(index) });
    }
    scenario.options.paxos_min = 4;
    scenario.options.paxos_trim_min = 3;
    scenario.options.paxos_trim_max = 5;
    scenario.options.paxos_max_join_drift = 2;
    scenario.options.mon_sync_max_payload_size = 8_192;
    (scenario, end)
}

fn script(fault: impl Strategy<Value = Action>) -> impl Strategy<Value = Vec<(u64, Action)>> {
    // Favor short gaps, so that faults interrupt elections (under 1 s) and lease renewal intervals (3 s).
    let gap_ms = prop_oneof![0..200_u64, 0..4_000_u64, 0..15_000_u64];
    prop::collection::vec((gap_ms, fault), 1..24)
}

fn with_script(n: usize, seed: u64, faults: &[(u64, Action)]) -> (Scenario, Time) {
    let mut scenario = scenario(n, seed);
    let mut at = Time::ZERO;
    for (gap_ms, action) in faults {
        at += Span::from_ms(*gap_ms);
        scenario.script.push(Scripted { at, action: action.clone(), by: By::Author });
    }
    (scenario, at)
}

/// See [`promises_to_a_removed_monitor_can_bring_down_a_peon`].
fn is_stale_promise_abort(event: &Event) -> bool {
    event.kind == EventKind::Abort && event.branch() == Some(Branch::HandleBegin2)
}

fn check_safety(player: &Player) -> Result<(), TestCaseError> {
    for (event, property) in player.world().violations() {
        let event = player.event(*event).and_then(|event| event.cause).and_then(|id| player.event(id));
        prop_assert!(false, "{} broken by {event:?}", property.id());
    }
    let mut script = player.scenario().script.iter();
    let removed = script.any(|step| matches!(step.action, Action::Remove(_)));
    let aborted = player
        .events()
        .iter()
        .find(|event| event.kind == EventKind::Abort && !(removed && is_stale_promise_abort(event)));
    prop_assert!(aborted.is_none(), "a Ceph assertion failed: {aborted:?}");
    Ok(())
}

/// Reverts all faults, waits for the cluster to settle, and checks safety.
fn undo_faults(player: &mut Player, n: usize) -> Result<(), TestCaseError> {
    apply(player, Action::Heal(None))?;
    for i in 0..n {
        let mon = MonId(i as u8);
        apply(player, Action::Resume(vec![mon]))?;
        if !player.world().process(mon).up {
            apply(player, Action::Restart(vec![mon]))?;
        }
        if !player.world().monitor(mon).elector.participating() {
            apply(player, Action::QuorumEnter(mon))?;
        }
    }
    player.advance_to(player.now() + Span::from_ms(SETTLE_TIME_MS));
    check_safety(player)
}

/// After recovery, rank 0 must lead a full quorum.
fn check_settles(player: &mut Player, n: usize) -> Result<(), TestCaseError> {
    undo_faults(player, n)?;
    prop_assert_eq!(player.world().leader(), Some(MonId(0)), "at {} s", player.now());
    prop_assert_eq!(player.world().monitor(MonId(0)).quorum, RankSet::below(n));
    Ok(())
}

fn apply(player: &mut Player, action: Action) -> Result<(), TestCaseError> {
    player.apply(action).map(|_| ()).map_err(|error| TestCaseError::fail(error.to_string()))
}

/// A monitor that was not participating when the monmap changed keeps electing forever, because an electing monitor
/// does not probe. Its peers drop messages from an unknown rank (DISPATCH-2), or mistake the sender for the current
/// holder of that rank and ack themselves. As in Ceph, only a restart fixes this.
fn is_electing_with_stale_monmap(player: &Player, mon: MonId) -> bool {
    let world = player.world();
    let m = world.monitor(mon);
    let newest = world.newest_map().map_or(0, |map| map.epoch);
    m.state == State::Electing && m.monmap.epoch < newest
}

/// Reverts all faults. Rank 0 of the newest monmap must then lead a full quorum, with one committed version.
fn check_settles_on_the_newest_map(player: &mut Player, members: usize) -> Result<(), TestCaseError> {
    apply(player, Action::Heal(None))?;
    // Two rounds, because pending commands may change the monmap once the quorum is restored.
    for _ in 0..2 {
        for i in 0..members + NEWCOMER_COUNT {
            let mon = MonId(i as u8);
            apply(player, Action::Resume(vec![mon]))?;
            let is_member = player.world().monmap_rank(mon).is_some();
            let down = !player.world().process(mon).up;
            if down && (i < members || is_member) || is_electing_with_stale_monmap(player, mon) {
                apply(player, Action::Restart(vec![mon]))?;
            }
            if !player.world().monitor(mon).elector.participating() {
                apply(player, Action::QuorumEnter(mon))?;
            }
        }
        player.advance_to(player.now() + Span::from_ms(SETTLE_TIME_MS));
    }
    check_safety(player)?;
    let world = player.world();
    let map = world.newest_map().expect("there are monitors");
    let owner = |rank: usize| world.owner(map.members[rank].addr);
    prop_assert_eq!(world.leader(), owner(0), "at {} s, of {:?}", player.now(), map);
    let leader = world.monitor(owner(0).expect("a leader"));
    prop_assert_eq!(leader.quorum, RankSet::below(map.len()));
    let version = leader.store.paxos.last_committed;
    for mon in (0..map.len()).filter_map(owner) {
        prop_assert_eq!(world.monitor(mon).store.paxos.last_committed, version);
    }
    for m in world.monitors().iter().filter(|m| world.process(m.id).up) {
        prop_assert!(m.rank.is_some(), "{:?} is running but is not in the monmap", m.id);
    }
    Ok(())
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: scaled(2_000),
        max_shrink_iters: 4_000,
        failure_persistence: None,
        rng_seed: RngSeed::Fixed(1),
        ..ProptestConfig::default()
    })]

    #[test]
    fn safety_holds_under_any_faults_and_the_cluster_settles_after_them(
        (n, faults) in (2..=6_usize).prop_flat_map(|n| {
            (Just(n), script(prop_oneof![process_fault(n), link_fault(n)]))
        }),
        seed in any::<u64>(),
    ) {
        let (scenario, end) = with_script(n, seed, &faults);
        let mut player = Player::new(scenario);
        player.advance_to(end);
        check_safety(&player)?;
        check_settles(&mut player, n)?;
    }

    #[test]
    fn safety_holds_while_the_cluster_changes_and_it_settles_on_the_newest_map(
        (members, faults) in (3..=5_usize).prop_flat_map(|members| {
            let all = members + NEWCOMER_COUNT;
            let fault = prop_oneof![3 => cluster_change(members), 2 => process_fault(all), 1 => link_fault(all)];
            (Just(members), script(fault))
        }),
        seed in any::<u64>(),
    ) {
        let (scenario, end) = with_newcomers(members, seed, &faults);
        let mut player = Player::new(scenario);
        player.advance_to(end);
        check_safety(&player)?;
        check_settles_on_the_newest_map(&mut player, members)?;
    }

    // SAFE-6c. A probing monitor ignores proposals, which has the same effect as a broken link.
    #[test]
    fn two_victories_in_an_epoch_need_an_election_message_that_was_lost(
        (n, faults) in (2..=6_usize).prop_flat_map(|n| (Just(n), script(non_delaying_fault(n)))),
        seed in any::<u64>(),
    ) {
        let (scenario, end) = with_script(n, seed, &faults);
        let mut player = Player::new(scenario);
        player.advance_to(end + Span::from_ms(20_000));
        let events_of = |kind| player.events().iter().filter(move |event| event.kind == kind);
        for victory in events_of(EventKind::Victory) {
            let same = |other: &&Event| other.epoch == victory.epoch && other.id != victory.id;
            if events_of(EventKind::Victory).any(|other| same(&other)) {
                let round = victory.epoch - 1;
                let is_ignored = |event: &Event| {
                    event.branches().any(|branch| matches!(branch, Branch::Gate3 | Branch::Dispatch1))
                };
                let lost = player.events().iter().any(|event| {
                    event.message_epoch == round && (event.kind == EventKind::Drop || is_ignored(event))
                });
                prop_assert!(lost, "two victories in epoch {} without a lost message", victory.epoch);
            }
        }
    }

    #[test]
    fn seeking_back_matches_a_direct_run(
        faults in script(prop_oneof![process_fault(4), link_fault(4)]),
        seed in any::<u64>(),
        back_ms in 0..60_000_u64,
    ) {
        let (scenario, end) = with_script(4, seed, &faults);
        let at = Time::from_ms(back_ms);
        let mut direct = Player::new(scenario.clone());
        direct.advance_to(at);
        let mut rewound = Player::new(scenario);
        rewound.advance_to(end.max(at) + Span::from_ms(10_000));
        rewound.seek(at);
        prop_assert_eq!(direct.world().hash(), rewound.world().hash());
        prop_assert_eq!(direct.world().last_event(), rewound.world().last_event());
    }
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: scaled(300),
        max_shrink_iters: 4_000,
        failure_persistence: None,
        rng_seed: RngSeed::Fixed(1),
        ..ProptestConfig::default()
    })]

    #[test]
    fn safety_holds_in_the_modern_edition_whatever_the_strategy(
        (n, faults) in (2..=6_usize).prop_flat_map(|n| {
            (Just(n), script(prop_oneof![process_fault(n), link_fault(n)]))
        }),
        seed in any::<u64>(),
        disallowed in prop::option::of(0..2_u8),
    ) {
        for strategy in ElectionStrategy::ALL {
            let (mut scenario, end) = with_script(n, seed, &faults);
            scenario.edition = Edition::Modern;
            scenario.rank_order = scenario.default_rank_order();
            scenario.strategy = strategy;
            scenario.disallowed = disallowed.into_iter().map(MonId).collect();
            let mut player = Player::new(scenario);
            player.advance_to(end);
            check_safety(&player)?;
            undo_faults(&mut player, n)?;
            let leader = player.world().leader();
            prop_assert!(leader.is_some(), "{strategy:?}: expected a leader");
            let expected_leader = match (strategy, disallowed) {
                (ElectionStrategy::Classic, _) | (_, None | Some(1)) => MonId(0),
                (_, Some(_)) => MonId(1),
            };
            let quorum = leader.map(|leader| player.world().monitor(leader).quorum);
            prop_assert_eq!(quorum, Some(RankSet::below(n)), "{:?}", strategy);
            if strategy != ElectionStrategy::Connectivity {
                prop_assert_eq!(leader, Some(expected_leader), "{:?}", strategy);
            }
        }
    }
}

/// A proposal number ends in the proposer's rank. After rank 0 is removed, its successor can reuse its numbers and
/// mistake the old promises for its own. A lagging peon then aborts, as in Ceph, and recovers after a restart.
#[test]
fn promises_to_a_removed_monitor_can_bring_down_a_peon() {
    let commit_via = |mon| Action::Commit { count: 1, mon: Some(MonId(mon)) };
    let faults = [
        (263, Action::QuorumExit(MonId(1))),
        (0, commit_via(1)),
        (980, Action::Boot(vec![MonId(4)])),
        (0, commit_via(4)),
        (6_493, Action::Remove(MonId(0))),
        (2_886, Action::Pause(vec![MonId(2)])),
        (3_349, Action::QuorumEnter(MonId(1))),
        (280, Action::Terminate(vec![MonId(1)])),
        (12_411, Action::Heal(None)),
    ];
    let (scenario, end) = with_newcomers(4, 1_226_929_715_449_225_306, &faults);
    let mut player = Player::new(scenario);
    player.advance_to(end);
    let settled = check_settles_on_the_newest_map(&mut player, 4);
    assert!(settled.is_ok(), "{settled:?}");
    assert!(player.events().iter().any(is_stale_promise_abort));
}

/// The others commit the same version, and many more, before the paused leader finishes its write.
#[test]
fn a_write_that_ends_long_after_a_pause_is_no_violation() {
    let commit = |count| Action::Commit { count, mon: None };
    let (scenario, end) = with_newcomers(3, 1, &[(5_000, commit(1))]);
    let mut player = Player::new(scenario);
    player.advance_to(end);
    while !player.world().monitor(MonId(0)).paxos.phase.is_writing() {
        player.step();
    }
    for action in [Action::Pause(vec![MonId(0)]), commit(40), Action::Resume(vec![MonId(0)])] {
        player.apply(action).expect("a valid action");
        player.advance_to(player.now() + Span::from_secs(30));
    }
    assert!(player.world().monitor(MonId(1)).store.paxos.last_committed > 40);
    assert_eq!(player.world().violations(), []);
}
