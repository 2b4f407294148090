//! LIVE-1 and 4: all monitors are running and can reach each other.

use monscope_core::mon::Rank;
use monscope_core::mon::tracker::Real;
use monscope_core::sim::Starts;

use super::*;
use monscope_mon_test_support::conformance::world::{World, WorldConfig};

fn apply_random_action(player: &mut Player, n: usize, dice: &mut Dice) {
    let mon = MonId(dice.below(n as u64) as u8);
    let step = 1 + dice.below(n as u64 - 1) as u8;
    let (from, to, both) = (mon, MonId((mon.0 + step) % n as u8), dice.once_in(2));
    let how = How::Drop;
    let action = match dice.below(9) {
        0 | 1 => Action::Kill(vec![mon]),
        2 => Action::Restart(vec![mon]),
        3 => Action::Pause(vec![mon]),
        4 => Action::Resume(vec![mon]),
        5 => Action::QuorumExit(mon),
        6 => Action::QuorumEnter(mon),
        7 => Action::Cut { from, to, both, how },
        _ => Action::Heal(Some(HealLink { from, to, both })),
    };
    apply(player, action);
}

fn repair_all_faults(player: &mut Player, n: usize) {
    apply(player, Action::Heal(None));
    for mon in mon_ids(n) {
        apply(player, Action::Resume(vec![mon]));
        if !player.world().process(mon).up {
            apply(player, Action::Boot(vec![mon]));
        }
        if !player.world().monitor(mon).elector.participating() {
            apply(player, Action::QuorumEnter(mon));
        }
    }
}

/// Returns the expected leader under the rank-based strategies.
fn first_allowed(scenario: &Scenario) -> MonId {
    let is_disallowed = |mon: &MonId| scenario.strategy != Strategy::Classic && scenario.disallowed.contains(mon);
    let all = mon_ids(scenario.monitors.len()).into_iter();
    all.filter(|mon| !is_disallowed(mon)).min().expect("an allowed leader")
}

/// Asserts that the best score wins the next election, with ties going to the lowest rank. All monitors have the same
/// scores, except for the most recent reports.
///
/// Two monitors that consider each other dead stop pinging each other, even after the link recovers. Only an election
/// message restarts the pings, so every monitor first calls an election.
fn assert_best_score_wins(player: &mut Player, n: usize, dice: &mut Dice) {
    for mon in mon_ids(n) {
        apply(player, Action::QuorumEnter(mon));
        wait(player, Span::from_secs(20));
    }
    apply(player, Action::QuorumEnter(MonId(dice.below(n as u64) as u8)));
    let before = player.world().clone();
    wait(player, Span::from_secs(30));
    let (leader, quorum) = leader_and_quorum(player).expect("a leader");
    assert_eq!(quorum, RankSet::below(n));
    let monitor = before.monitor(leader);
    let logic = &monitor.elector.modern().expect("only modern monitors keep scores").logic;
    let total = |rank| logic.peer_tracker.total(Some(rank)).0;
    let leader_rank = monitor.rank.expect("the leader is in the monmap");
    let disallowed = monitor.monmap.disallowed_leaders();
    assert!(!disallowed.contains(leader_rank));
    let some_differ = RankSet::below(n).iter().any(|rank| total(rank) != total(leader_rank));
    for rank in RankSet::below(n).iter().filter(|rank| !disallowed.contains(*rank)) {
        let advantage = total(rank) - total(leader_rank);
        assert!(advantage <= logic.ignore_propose_margin, "{rank} is better by {advantage:?}");
        // A ping report that arrived during the election may have broken the tie.
        let is_near_tie = some_differ && advantage <= Real::parts(1, 10_000_000);
        assert!(rank >= leader_rank || advantage < Real::ZERO || is_near_tie, "{rank} is as good as {leader_rank}");
    }
}

/// The time limit is one round of timeouts (13 s), plus another for each wasted round.
#[test]
#[ignore = "slow; `make test-long` runs it"]
fn live_1_the_preferred_leader_has_a_full_quorum_soon_after_the_last_fault() {
    for variant in VARIANTS {
        for seed in 0..250 {
            let mut dice = Dice::new(seed);
            let n = 2 + dice.below(6) as usize;
            let mut scenario = cluster(variant, n, seed);
            if variant.1 != Strategy::Classic && dice.once_in(2) {
                scenario.disallowed = vec![MonId(dice.below(n as u64) as u8)];
            }
            let mut player = Player::new(scenario);
            wait(&mut player, Span::from_secs(10));
            for _ in 0..dice.below(12) {
                apply_random_action(&mut player, n, &mut dice);
                wait(&mut player, Span::from_ms(dice.below(6_000)));
            }
            repair_all_faults(&mut player, n);
            let repaired_at = player.now();
            wait(&mut player, Span::from_secs(90));
            let context = format!("{variant:?} seed {seed}: {}", player.document().to_text());
            let Some((leader, quorum)) = leader_and_quorum(&player) else {
                panic!("expected a leader: {context}");
            };
            assert_eq!(quorum, RankSet::below(n), "{context}");
            if variant.1 != Strategy::Connectivity {
                assert_eq!(leader, first_allowed(player.scenario()), "{context}");
            }
            let round = PROBE_TIMEOUT.0 + DEFERRAL_TIMEOUT.0 + CANDIDATE_TIMEOUT.0;
            let wasted_rounds = count_wasted_rounds(&player, repaired_at);
            let elapsed = settled_at(&player).since(repaired_at);
            assert!(
                elapsed.0 <= round * (1 + wasted_rounds) + LATENCY_ALLOWANCE.0,
                "too slow: {elapsed} s with {wasted_rounds} wasted rounds: {context}"
            );
            if wasted_rounds == 0 && variant.1 != Strategy::Connectivity {
                assert!(elapsed <= DEFERRAL_TIMEOUT + LATENCY_ALLOWANCE, "{elapsed} s: {context}");
            }
            if variant.1 == Strategy::Connectivity {
                assert_best_score_wins(&mut player, n, &mut dice);
            }
            assert_no_violations(&player);
        }
    }
}

/// Simulates only the electors. Every message takes one step, and no timer needs to fire.
#[test]
#[ignore = "slow; `make test-long` runs it"]
fn live_1_one_round_is_enough() {
    for strategy in Strategy::ALL {
        for n in 2..=7_usize {
            for disallowed_case in 0..n {
                assert_one_round_suffices(strategy, n, disallowed_case);
            }
        }
    }
}

fn assert_one_round_suffices(strategy: Strategy, n: usize, disallowed_case: usize) {
    let mut world = World::new(WorldConfig { monitors: n, strategy, ping_interval: 1, half_life: Real::of(5.0) });
    // Case 0 disallows no monitor, and the classic strategy ignores the setting.
    if strategy != Strategy::Classic && disallowed_case > 0 {
        world.disallowed = RankSet::one(Rank(disallowed_case as u8 - 1));
    }
    world.start_all();
    let steps = (0..100).take_while(|_| world.step()).count();
    let leader = RankSet::below(n).iter().find(|rank| !world.disallowed.contains(*rank));
    assert_eq!(world.last_leader, leader);
    assert!(steps <= 4 && world.all_agree_on_leader() && world.all_agree_on_epoch());
    // An election takes one more step if the monitor that starts it is not the winner.
    for starter in RankSet::below(n).iter() {
        world.start(starter);
        let steps = (0..100).take_while(|_| world.step()).count();
        assert!(steps <= 5, "{strategy:?} {n} {starter}: {steps} steps");
        assert_eq!((world.last_leader, world.last_quorum_reported), (leader, RankSet::below(n)));
    }
}

#[test]
#[ignore = "slow; `make test-long` runs it"]
fn live_4_a_returning_monitor_joins_the_quorum_with_any_stored_epoch() {
    let join_paths =
        [[Branch::Propose4, Branch::APrefix1, Branch::AConn3], [Branch::Propose5a, Branch::APrefix2a, Branch::AConn4a]];
    for variant in VARIANTS {
        let mut path_counts = [0; 2];
        for seed in 0..200 {
            let mut dice = Dice::new(seed);
            let n = 3 + dice.below(5) as usize;
            let mut scenario = cluster(variant, n, seed);
            let late = dice.below(n as u64) as usize;
            for mon in &mut scenario.monitors {
                mon.epoch = Some(8);
            }
            scenario.monitors[late].epoch = Some(dice.pick(&[0, 2, 7, 8, 9, 10, 11, 20, 21]));
            scenario.monitors[late].starts = Starts::Down;
            let mut player = Player::new(scenario);
            wait(&mut player, Span::from_secs(20) + Span::from_ms(dice.below(3_000)));
            let before = leader_and_quorum(&player).expect("the others are a majority");
            assert_eq!(before.1.len(), n - 1);
            apply(&mut player, Action::Boot(vec![MonId(late as u8)]));
            let booted_at = player.now();
            wait(&mut player, Span::from_secs(60));
            let quorum = leader_and_quorum(&player).map(|(_, quorum)| quorum);
            assert_eq!(quorum, Some(RankSet::below(n)), "{variant:?} seed {seed}");
            let wasted_rounds = count_wasted_rounds(&player, booted_at);
            let elapsed = settled_at(&player).since(booted_at);
            let round = PROBE_TIMEOUT.0 + DEFERRAL_TIMEOUT.0 + CANDIDATE_TIMEOUT.0;
            assert!(
                elapsed.0 <= round * (1 + wasted_rounds) + LATENCY_ALLOWANCE.0,
                "{variant:?} seed {seed}: {elapsed} s"
            );
            let is_from_late_monitor =
                |event: &&Event| event.kind == EventKind::Deliver && event.peer == Some(MonId(late as u8));
            let taken: BTreeSet<Branch> = events_since(&player, booted_at)
                .filter(is_from_late_monitor)
                .flat_map(|e| e.branches().collect::<Vec<_>>())
                .collect();
            let mut is_any_taken = false;
            for (path, branches) in join_paths.iter().enumerate() {
                let is_taken = branches.iter().any(|branch| taken.contains(branch));
                path_counts[path] += u32::from(is_taken);
                is_any_taken |= is_taken;
            }
            assert!(is_any_taken, "{variant:?} seed {seed}: expected a join path in {taken:?}");
            assert_no_violations(&player);
        }
        assert!(path_counts.iter().all(|count| *count > 10), "{variant:?}: a join path is too rare: {path_counts:?}");
    }
}
