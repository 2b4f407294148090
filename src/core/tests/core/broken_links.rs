//! Election safety in random clusters with broken links.
//!
//! The harness models Ceph's election unit test. Each link among three to five monitors is broken with probability 1/4,
//! in one or both directions, and elections start at random. An epoch can have two victories (FAIL-2); their frequency
//! is pinned to detect changes in the electors. It must never have two fully accepted quorums or a monitor that follows
//! two leaders, and no Ceph assertion may fail (SAFE-6).

use std::collections::BTreeMap;

use monscope_core::mon::tracker::Real;
use monscope_core::mon::{Rank, RankSet, Strategy};
use monscope_mon_test_support::conformance::world::{World, WorldConfig};
use monscope_test_support::cases::scaled;
use monscope_test_support::dice::Dice;

const RUNS: u32 = 3_000;
const STEPS: u32 = 30;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum CutDirection {
    BothWays,
    OneWay,
}

/// The number of runs in which each anomaly occurred.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct AnomalyCounts {
    two_victories: u32,
    two_quorums: u32,
    two_leaders_followed: u32,
    failed_assertions: u32,
}

#[derive(Default)]
struct LeadersByEpoch(BTreeMap<u32, Vec<String>>);

impl LeadersByEpoch {
    fn record(&mut self, epoch: u32, name: &str) {
        let names = self.0.entry(epoch).or_default();
        if !names.iter().any(|known| known == name) {
            names.push(name.to_owned());
        }
    }

    fn has_conflict(&self) -> bool {
        self.0.values().any(|names| names.len() > 1)
    }
}

fn random_cluster(strategy: Strategy, dice: &mut Dice, direction: CutDirection) -> World {
    let n = 3 + dice.below(3) as usize;
    let mut world = World::new(WorldConfig { monitors: n, strategy, ping_interval: 1, half_life: Real::of(5.0) });
    if strategy != Strategy::Classic && dice.once_in(2) {
        world.disallowed = RankSet::one(Rank(dice.below(n as u64) as u8));
    }
    for a in 0..n as u8 {
        for b in a + 1..n as u8 {
            if dice.once_in(4) {
                let is_reversed = direction == CutDirection::OneWay && dice.once_in(2);
                let (from, to) = if is_reversed { (b, a) } else { (a, b) };
                world.block(Rank(from), Rank(to), true);
                world.block(Rank(to), Rank(from), direction == CutDirection::BothWays);
            }
        }
    }
    world
}

fn play(strategy: Strategy, seed: u64, direction: CutDirection, first_boot: bool) -> AnomalyCounts {
    let mut dice = Dice::new(seed);
    let mut world = random_cluster(strategy, &mut dice, direction);
    if !first_boot {
        for owner in &mut world.owners {
            owner.logic.store.epoch = 2;
            owner.logic.epoch = 2;
            owner.ever_joined = true;
        }
    }
    for _ in 0..STEPS {
        for rank in RankSet::below(world.owners.len()).iter() {
            if dice.once_in(16) {
                world.start(rank);
            }
        }
        world.step();
    }
    count_anomalies(&world.log, world.aborted)
}

fn count_anomalies(log: &[String], aborted: bool) -> AnomalyCounts {
    let (mut won, mut formed) = (LeadersByEpoch::default(), LeadersByEpoch::default());
    let mut followed: BTreeMap<String, LeadersByEpoch> = BTreeMap::new();
    for line in log {
        let (rank, events) = line.split_once(' ').expect("the line starts with a rank");
        for event in events.split(", ") {
            let words: Vec<&str> = event.split(' ').collect();
            let epoch = |word: usize| words[word].parse().expect("an epoch");
            match words[0] {
                "victory" => won.record(epoch(1), rank),
                "quorum" => formed.record(epoch(1), rank),
                "peon" => followed.entry(rank.to_owned()).or_default().record(epoch(2), words[1]),
                _ => {}
            }
        }
    }
    AnomalyCounts {
        two_victories: u32::from(won.has_conflict()),
        two_quorums: u32::from(formed.has_conflict()),
        two_leaders_followed: u32::from(followed.values().any(LeadersByEpoch::has_conflict)),
        failed_assertions: u32::from(aborted),
    }
}

fn count_over_all_seeds(strategy: Strategy, direction: CutDirection, first_boot: bool) -> AnomalyCounts {
    let mut total = AnomalyCounts::default();
    for seed in 0..scaled(RUNS).into() {
        let run = play(strategy, seed, direction, first_boot);
        total.two_victories += run.two_victories;
        total.two_quorums += run.two_quorums;
        total.two_leaders_followed += run.two_leaders_followed;
        total.failed_assertions += run.failed_assertions;
    }
    total
}

#[test]
fn double_victories_are_the_only_anomaly_in_a_settled_cluster() {
    let victories =
        [(Strategy::Classic, [119, 37]), (Strategy::Disallow, [106, 40]), (Strategy::Connectivity, [15, 0])];
    assert_anomaly_counts(&victories, false);
}

#[test]
fn double_victories_are_the_only_anomaly_at_first_boot() {
    let victories =
        [(Strategy::Classic, [120, 35]), (Strategy::Disallow, [107, 41]), (Strategy::Connectivity, [31, 5])];
    assert_anomaly_counts(&victories, true);
}

fn assert_anomaly_counts(victories: &[(Strategy, [u32; 2])], first_boot: bool) {
    for (strategy, counts) in victories {
        for (direction, expected_count) in [CutDirection::BothWays, CutDirection::OneWay].into_iter().zip(counts) {
            let actual = count_over_all_seeds(*strategy, direction, first_boot);
            // The pinned counts are for all seeds, so they are an upper limit for fewer.
            let two_victories =
                if scaled(RUNS) == RUNS { *expected_count } else { actual.two_victories.min(*expected_count) };
            let expected = AnomalyCounts { two_victories, ..AnomalyCounts::default() };
            assert_eq!(actual, expected, "{strategy:?}, {direction:?}");
        }
    }
}

#[test]
fn every_anomaly_is_detected_in_a_synthetic_log() {
    let log = [
        "0 bump 2, victory 2 {0 2}",
        "2 bump 2, peon 0 2",
        "0 quorum 2 {0 2}",
        "1 bump 2, victory 2 {1 2}",
        "2 bump 2, peon 1 2",
        "1 quorum 2 {1 2}",
        // A rejected victory does not count as following a leader.
        "3 bump 2, bump 3, start 3 = reject 0 2",
        "3 bump 4, peon 0 4",
    ];
    let all = AnomalyCounts { two_victories: 1, two_quorums: 1, two_leaders_followed: 1, failed_assertions: 1 };
    assert_eq!(count_anomalies(&log.map(str::to_owned), true), all);
    assert_eq!(count_anomalies(&[], false), AnomalyCounts::default());
}
