//! LIVE-5: the connectivity strategy with permanently broken links.

use monscope_core::mon::Rank;
use monscope_core::mon::tracker::Real;

use super::*;
use monscope_mon_test_support::conformance::world::{World, WorldConfig};

const CONNECTIVITY: Variant = (Edition::Modern, Strategy::Connectivity);

/// Yields every subset of links to cut, with the number of monitors that each monitor can still reach, including
/// itself.
fn cut_patterns(n: usize) -> impl Iterator<Item = (Vec<(u8, u8)>, Vec<usize>)> {
    let ranks = 0..n as u8;
    let links: Vec<(u8, u8)> =
        ranks.clone().flat_map(|a| ranks.clone().map(move |b| (a, b))).filter(|(a, b)| a < b).collect();
    (0..1_u32 << links.len()).map(move |mask| {
        let broken = |i: usize| mask >> i & 1 == 1;
        let cut: Vec<_> = links.iter().enumerate().filter(|(i, _)| broken(*i)).map(|(_, link)| *link).collect();
        let cut_count = |rank: u8| cut.iter().filter(|(a, b)| *a == rank || *b == rank).count();
        let reach_counts = (0..n as u8).map(|rank| n - cut_count(rank)).collect();
        (cut, reach_counts)
    })
}

/// Returns whether the electors alone form a quorum that is stable for 40 steps.
fn settles(n: usize, cut: &[(u8, u8)]) -> bool {
    let mut world = World::new(WorldConfig {
        monitors: n,
        strategy: Strategy::Connectivity,
        ping_interval: 1,
        half_life: Real::of(5.0),
    });
    for (a, b) in cut {
        world.block(Rank(*a), Rank(*b), true);
        world.block(Rank(*b), Rank(*a), true);
    }
    world.start_all();
    for _ in 0..400 {
        world.step();
    }
    assert!(!world.aborted);
    world.is_quorum_stable(40)
}

/// LIVE-5 claims a stable quorum if any monitor can reach a majority. That always holds for three and four monitors.
/// For five, it depends on the ranks in one topology: a ring of four, with the fifth connected to one of them.
#[test]
#[ignore = "slow; `make test-long` runs it"]
fn live_5_electors_alone_settle_in_almost_every_cut_pattern() {
    for (n, settled, unsettled) in [(3, 7, 0), (4, 54, 0), (5, 983, 15)] {
        let mut count = [0; 2];
        for (cut, mut reach_counts) in cut_patterns(n) {
            let settles = settles(n, &cut);
            if !reach_counts.iter().any(|reached| reached * 2 > n) {
                assert!(!settles, "{cut:?}");
                continue;
            }
            count[usize::from(!settles)] += 1;
            reach_counts.sort_unstable();
            assert!(settles || reach_counts == [2, 3, 3, 3, 4] && cut.len() == 5, "{cut:?}");
        }
        assert_eq!(count, [settled, unsettled], "{n} monitors");
    }
}

/// Cuts the links at 12 s. Returns the victory counts at 60 s and 120 s, and the final leader and quorum.
fn run_with_cuts(n: usize, cut: &[(u8, u8)]) -> ([u32; 2], Option<(MonId, RankSet)>) {
    let mut scenario = cluster(CONNECTIVITY, n, 1);
    cut_at(&mut scenario, Time::from_ms(12_000), cut);
    let mut player = Player::new(scenario);
    wait(&mut player, Span::from_secs(60));
    let before = player.world().victories();
    wait(&mut player, Span::from_secs(60));
    assert_no_violations(&player);
    ([before, player.world().victories()], leader_and_quorum(&player))
}

/// Full monitors need a stronger precondition than electors: one that cannot reach a majority keeps probing and never
/// votes.
#[test]
#[ignore = "slow; `make test-long` runs it"]
fn live_5_full_monitors_settle_if_all_can_reach_a_majority() {
    for n in 3..=5 {
        for (cut, reach_counts) in cut_patterns(n) {
            let all_reach_majority = reach_counts.iter().all(|reached| reached * 2 > n);
            if all_reach_majority {
                let ([before, after], leadership) = run_with_cuts(n, &cut);
                assert!(before == after && leadership.is_some(), "{cut:?}: {before} {after} {leadership:?}");
            }
        }
    }
}

#[test]
#[ignore = "slow; `make test-long` runs it"]
fn live_5_full_monitors_settle_in_the_patterns_that_ceph_tests() {
    let from_0 = |to: &[u8]| to.iter().map(|to| (0, *to)).collect::<Vec<_>>();
    let split = vec![(0, 2), (0, 3), (1, 2), (1, 3)];
    // One cut link; two sites that both reach a fifth monitor; rank 0 reaching no peer, only rank 1, or only rank 4.
    for (cut, members) in
        [(from_0(&[1]), 5), (split, 3), (from_0(&[1, 2, 3, 4]), 4), (from_0(&[2, 3, 4]), 4), (from_0(&[1, 2, 3]), 4)]
    {
        let ([before, after], leadership) = run_with_cuts(5, &cut);
        let quorum = leadership.map_or(0, |(_, quorum)| quorum.len());
        assert!(before == after && quorum >= members, "{cut:?}: {before} {after} {leadership:?}");
    }
}
