//! Step-by-step reference traces of small elections, in a model of Ceph's election unit test.
//!
//! A line is `(step) rank event, event; rank event`, with one group for each message, timer or start that has an
//! effect. `bump`: increases the epoch. `start`: sends proposals. `ack w e`: defers to w in epoch e. `victory`: wins.
//! `peon l e`: follows l. `reject l e`: rejects l's victory and starts a new election. `quorum`: all peons accepted.

use monscope_core::mon::Rank;
use monscope_core::mon::Strategy;
use monscope_core::mon::tracker::Real;
use monscope_mon_test_support::conformance::world::{World, WorldConfig};

fn world(monitors: usize, strategy: Strategy) -> World {
    World::new(WorldConfig { monitors, strategy, ping_interval: 1, half_life: Real::of(5.0) })
}

fn set_blocked(world: &mut World, one: u8, other: u8, blocked: bool) {
    world.block(Rank(one), Rank(other), blocked);
    world.block(Rank(other), Rank(one), blocked);
}

/// Runs at most `max` steps, and returns the number of steps taken.
fn run(world: &mut World, max: u32) -> u32 {
    (0..max).take_while(|_| world.step()).count() as u32
}

/// Returns the pending log and the log of the next `steps` steps, numbered relative to `since`.
fn trace(world: &mut World, since: i64, steps: u32) -> Vec<String> {
    let mut lines = Vec::new();
    let mut drain_log = |world: &mut World| {
        if !world.log.is_empty() {
            let events = std::mem::take(&mut world.log).join("; ");
            lines.push(format!("({}) {events}", world.now - since));
        }
    };
    drain_log(world);
    for _ in 0..steps {
        world.step();
        drain_log(world);
    }
    assert!(!world.aborted, "an assertion failed: {lines:#?}");
    lines
}

fn epochs(world: &World) -> Vec<u32> {
    world.owners.iter().map(|owner| owner.logic.epoch).collect()
}

/// Ranks 0 and 1 cannot reach each other, so they compete for rank 2 forever.
#[test]
fn a_cut_link_to_rank_0_causes_repeated_elections() {
    let mut world = world(3, Strategy::Classic);
    set_blocked(&mut world, 0, 1, true);
    world.start_all();
    let expected = [
        "(0) 0 start 1; 1 start 1; 2 start 1",
        "(1) 2 ack 0 1",
        "(3) 0 bump 2, victory 2 {0 2}; 1 start 1; 2 start 1",
        "(4) 2 bump 2, peon 0 2; 2 bump 3, start 3",
        "(5) 0 quorum 2 {0 2}; 0 bump 3, bump 5, start 5; 1 bump 3, bump 5, start 5",
        "(6) 2 bump 5, ack 0 5",
        "(7) 0 bump 6, victory 6 {0 2}; 1 bump 7, start 7",
        "(8) 2 bump 6, peon 0 6; 2 bump 7, ack 1 7",
        "(9) 0 quorum 6 {0 2}",
        "(10) 1 bump 8, victory 8 {1 2}; 2 bump 9, start 9",
        "(11) 0 bump 9, bump 11, start 11; 1 bump 9, bump 11, start 11",
        "(12) 2 bump 11, ack 0 11",
        "(13) 0 bump 12, victory 12 {0 2}; 1 bump 13, start 13",
    ];
    assert_eq!(trace(&mut world, 0, 13), expected);
    run(&mut world, 87);
    assert_eq!(epochs(&world), [96, 98, 99]);
}

/// Rank 2 wins because it is the lowest rank that can reach all monitors.
#[test]
fn connectivity_elects_around_a_cut_link() {
    let mut world = world(5, Strategy::Connectivity);
    set_blocked(&mut world, 0, 1, true);
    world.start_all();
    let expected = [
        "(0) 0 start 1; 1 start 1; 2 start 1; 3 start 1; 4 start 1",
        "(1) 2 ack 0 1; 3 ack 0 1; 4 ack 0 1",
        "(3) 0 bump 2, victory 2 {0 2 3 4}; 1 start 1; 2 start 1; 3 start 1; 4 start 1",
        "(4) 2 bump 2, bump 3, start 3 = reject 0 2; 3 bump 2, bump 3, start 3 = reject 0 2; \
         4 bump 2, bump 3, start 3 = reject 0 2",
        "(5) 0 bump 3, ack 2 3; 1 bump 3, ack 2 3; 3 ack 2 3; 4 ack 2 3",
        "(6) 2 bump 4, victory 4 {0 1 2 3 4}",
        "(7) 0 bump 4, peon 2 4; 1 bump 4, peon 2 4; 3 bump 4, peon 2 4; 4 bump 4, peon 2 4",
        "(8) 2 quorum 4 {0 1 2 3 4}",
    ];
    assert_eq!(trace(&mut world, 0, 100), expected);
    assert_eq!(world.now, 8, "there should be no activity after step 8");
    let totals = [3.0, 3.0, 4.0, 4.0, 4.0].map(Real::of);
    for owner in &world.owners {
        for (rank, total) in (0..).zip(totals) {
            let tracker = &owner.logic.peer_tracker;
            assert_eq!(tracker.total(Some(Rank(rank))).0, total);
        }
    }
}

/// Rank 2 acks both candidates in epoch 1, so both win epoch 2.
#[test]
fn two_monitors_can_win_the_same_epoch_with_the_classic_strategy() {
    let mut world = world(3, Strategy::Classic);
    set_blocked(&mut world, 0, 1, true);
    world.start(Rank(1));
    assert_eq!(trace(&mut world, 0, 1), ["(0) 1 start 1", "(1) 2 bump 1, ack 1 1"]);
    world.start(Rank(0));
    let expected = [
        "(1) 0 start 1",
        "(2) 2 ack 0 1",
        "(3) 1 bump 2, victory 2 {1 2}",
        "(4) 2 bump 2, peon 1 2; 0 bump 2, victory 2 {0 2}",
        "(5) 1 quorum 2 {1 2}; 2 bump 2, bump 3, start 3 = reject 0 2",
        "(6) 0 bump 3, bump 5, start 5; 1 bump 3, bump 5, start 5",
    ];
    assert_eq!(trace(&mut world, 0, 5), expected);
}

/// Rank 2 rejects the second victory, and then wins because it can reach both peers.
#[test]
fn two_monitors_can_win_the_same_epoch_with_the_connectivity_strategy() {
    let mut world = world(3, Strategy::Connectivity);
    set_blocked(&mut world, 0, 1, true);
    world.start(Rank(0));
    assert_eq!(trace(&mut world, 0, 1), ["(0) 0 start 1"]);
    world.start(Rank(1));
    let expected = [
        "(1) 1 start 1",
        "(2) 2 bump 1, ack 1 1",
        "(3) 0 start 1",
        "(4) 2 ack 0 1; 1 bump 2, victory 2 {1 2}",
        "(5) 2 bump 2, peon 1 2",
        "(6) 1 quorum 2 {1 2}; 0 bump 2, victory 2 {0 2}",
        "(7) 2 bump 2, bump 3, start 3 = reject 0 2",
        "(8) 0 bump 3, ack 2 3; 1 bump 3, ack 2 3",
        "(9) 2 bump 4, victory 4 {0 1 2}",
    ];
    assert_eq!(trace(&mut world, 0, 8), expected);
}

/// The quorum members start a new round instead of acking the stale proposal.
#[test]
fn an_old_proposal_from_outside_starts_an_election() {
    let mut world = world(3, Strategy::Classic);
    world.start_all();
    run(&mut world, 100);
    for other in [1, 2] {
        set_blocked(&mut world, 0, other, true);
    }
    world.start(Rank(1));
    run(&mut world, 12);
    assert_eq!(epochs(&world), [2, 8, 8]);
    for other in [1, 2] {
        set_blocked(&mut world, 0, other, false);
    }
    world.log.clear();
    world.start(Rank(0));
    let expected = [
        "(0) 0 bump 3, start 3",
        "(1) 1 bump 9, start 9; 2 bump 9, start 9",
        "(2) 0 bump 9, bump 11, start 11; 2 ack 1 9",
        "(3) 1 bump 11, ack 0 11; 2 bump 11, ack 0 11",
        "(4) 0 bump 12, victory 12 {0 1 2}",
        "(5) 1 bump 12, peon 0 12; 2 bump 12, peon 0 12",
        "(6) 0 quorum 12 {0 1 2}",
    ];
    let since = world.now;
    assert_eq!(trace(&mut world, since, 100), expected);
}

#[test]
fn five_monitors_settle_within_five_steps_unless_a_link_to_rank_0_is_cut() {
    for strategy in [Strategy::Classic, Strategy::Disallow, Strategy::Connectivity] {
        let mut all_start = world(5, strategy);
        all_start.start_all();
        assert_eq!((run(&mut all_start, 100), all_start.last_leader), (4, Some(Rank(0))));
        assert_eq!(epochs(&all_start), [2; 5]);
    }
    for strategy in [Strategy::Classic, Strategy::Disallow] {
        for starter in 0..5 {
            let mut one_starts = world(5, strategy);
            one_starts.start(Rank(starter));
            let (steps, epoch) = if starter == 0 { (4, 2) } else { (5, 4) };
            assert_eq!(run(&mut one_starts, 100), steps);
            assert_eq!(epochs(&one_starts), [epoch; 5]);
        }
        let mut flapping = world(5, strategy);
        set_blocked(&mut flapping, 0, 1, true);
        flapping.start_all();
        assert_eq!(run(&mut flapping, 100), 100);
        assert_eq!(epochs(&flapping), [96, 98, 99, 99, 99]);
        let count_lines = |word: &str| flapping.log.iter().filter(|line| line.contains(word)).count();
        assert_eq!((count_lines("victory"), count_lines("quorum")), (33, 17));
        set_blocked(&mut flapping, 0, 1, false);
        assert_eq!(run(&mut flapping, 100), 5);
        assert_eq!(epochs(&flapping), [102; 5]);
    }
}
