//! Detection of netsplits: pairs of running monitors that cannot reach each other. Netsplits raise a health warning,
//! but do not affect elections.

use super::ConnectionTracker;
use crate::{Rank, RankSet, Span, Time};

/// Two monitors, the lower rank first.
pub(crate) type Pair = (Rank, Rank);

impl ConnectionTracker {
    /// Returns the split pairs among `up_ranks`, in ascending order. A pair is split if, according to the reports,
    /// neither monitor can reach the other, but each is reachable from some other monitor.
    pub fn splits(&self, up_ranks: RankSet) -> Vec<Pair> {
        // Collect each rank's live peers, and the ranks that at least one other monitor can reach.
        let mut live_peers_by_rank = [RankSet::EMPTY; 64];
        let mut reachable_ranks = RankSet::EMPTY;
        for (reporter, report) in self.peer_reports.iter() {
            if up_ranks.contains(reporter) && reporter.index() < live_peers_by_rank.len() {
                let live_peers = report.alive.intersection(up_ranks).difference(RankSet::one(reporter));
                live_peers_by_rank[reporter.index()] = live_peers;
                reachable_ranks = reachable_ranks.union(live_peers);
            }
        }

        let mut splits = Vec::new();
        for lower_rank in reachable_ranks.iter() {
            for higher_rank in reachable_ranks.iter().filter(|rank| *rank > lower_rank) {
                let is_linked = live_peers_by_rank[lower_rank.index()].contains(higher_rank)
                    || live_peers_by_rank[higher_rank.index()].contains(lower_rank);
                if !is_linked {
                    splits.push((lower_rank, higher_rank));
                }
            }
        }
        splits
    }
}

/// The current netsplits and their start times.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Netsplits {
    start_times: Vec<(Pair, Time)>,
}

impl Netsplits {
    /// Replaces the current splits. Pairs that were already split keep their start times.
    pub(crate) fn update(&mut self, now: Time, splits: &[Pair]) {
        self.start_times.retain(|(pair, _)| splits.contains(pair));
        for pair in splits {
            if !self.start_times.iter().any(|(known_pair, _)| known_pair == pair) {
                self.start_times.push((*pair, now));
            }
        }
    }

    /// Returns the pairs that have been split for at least `grace_period`.
    pub(crate) fn reported(&self, now: Time, grace_period: Span) -> impl Iterator<Item = Pair> {
        self.start_times
            .iter()
            .filter(move |(_, start_time)| now.since(*start_time) >= grace_period)
            .map(|(pair, _)| *pair)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tracker::{ConnectionReport, Real};
    use std::sync::Arc;

    /// Builds a tracker from each rank's list of live peers.
    fn tracker_with_links(links: &[(u8, &[u8])]) -> ConnectionTracker {
        let mut tracker = ConnectionTracker::new(None, Real::of(5.0), 0);
        let state = Arc::make_mut(&mut tracker.0);
        for (reporter, live_peers) in links {
            let mut report = ConnectionReport::of_rank(Some(Rank(*reporter)));
            for peer in 0..5 {
                report.set_alive(Rank(peer), live_peers.contains(&peer));
            }
            state.peer_reports.insert(Rank(*reporter), Arc::new(report));
        }
        tracker
    }

    const ALL_RANKS: RankSet = RankSet::below(4);

    fn find_splits(links: &[(u8, &[u8])], up_ranks: RankSet) -> Vec<(u8, u8)> {
        tracker_with_links(links).splits(up_ranks).into_iter().map(|(a, b)| (a.0, b.0)).collect()
    }

    #[test]
    fn a_split_needs_two_reachable_monitors_with_no_link() {
        assert_eq!(find_splits(&[(0, &[1, 2, 3]), (1, &[0, 2, 3]), (2, &[0, 1, 3]), (3, &[0, 1, 2])], ALL_RANKS), []);
        let links_with_cut: [(u8, &[u8]); 4] = [(0, &[2, 3]), (1, &[2, 3]), (2, &[0, 1, 3]), (3, &[0, 1, 2])];
        assert_eq!(find_splits(&links_with_cut, ALL_RANKS), [(0, 1)]);
        assert_eq!(find_splits(&[(0, &[1, 2, 3]), (1, &[2, 3]), (2, &[0, 1, 3]), (3, &[0, 1, 2])], ALL_RANKS), []);
        assert_eq!(
            find_splits(&[(0, &[1]), (1, &[0]), (2, &[3]), (3, &[2])], ALL_RANKS),
            [(0, 2), (0, 3), (1, 2), (1, 3)]
        );
        // No monitor can reach rank 1, so it is isolated or down rather than split.
        assert_eq!(find_splits(&[(0, &[2, 3]), (1, &[]), (2, &[0, 3]), (3, &[0, 2])], ALL_RANKS), []);
        // A monitor that is not up is never part of a split.
        assert_eq!(find_splits(&links_with_cut, [Rank(0), Rank(2), Rank(3)].into_iter().collect()), []);
    }

    #[test]
    fn a_split_is_reported_after_the_grace_period() {
        let (first_pair, second_pair) = ((Rank(0), Rank(1)), (Rank(2), Rank(3)));
        let grace_period = Span::from_secs(9);
        let at_secs = |secs: u64| Time::from_ms(secs * 1_000);
        let mut splits = Netsplits::default();
        splits.update(at_secs(1), &[first_pair]);
        splits.update(at_secs(5), &[first_pair, second_pair]);
        assert_eq!(splits.reported(at_secs(9), grace_period).count(), 0);
        assert!(splits.reported(at_secs(10), grace_period).eq([first_pair]));
        assert!(splits.reported(at_secs(14), grace_period).eq([first_pair, second_pair]));
        splits.update(at_secs(15), &[second_pair]);
        splits.update(at_secs(16), &[first_pair, second_pair]);
        assert!(splits.reported(at_secs(17), grace_period).eq([second_pair]), "the grace period should restart");
    }
}
