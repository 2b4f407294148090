//! Detection of netsplits: pairs of running monitors that cannot reach each other. Netsplits raise a health warning,
//! but do not affect elections.

use super::ConnectionTracker;
use crate::mon::{Rank, RankSet, Span, Time};

/// Two monitors, the lower rank first.
pub type Pair = (Rank, Rank);

impl ConnectionTracker {
    /// Returns the split pairs in `up`, in ascending order. A pair is split if, according to the reports, neither
    /// monitor can reach the other, but each is reachable from some other monitor.
    pub fn splits(&self, up: RankSet) -> Vec<Pair> {
        // Collect each rank's live peers, and a bit mask of the ranks that at least one other monitor can reach.
        let mut live_peers = [RankSet::EMPTY; 64];
        let mut reachable = 0;
        for (from, report) in self.peer_reports.iter() {
            if up.contains(from) && from.index() < live_peers.len() {
                let alive = RankSet(report.alive.0 & up.0);
                live_peers[from.index()] = alive;
                reachable |= alive.0 & !RankSet::one(from).0;
            }
        }
        let mut splits = Vec::new();
        for low in RankSet(up.0 & reachable).iter() {
            for high in RankSet(up.0 & reachable).iter().filter(|high| *high > low) {
                let linked = live_peers[low.index()].contains(high) || live_peers[high.index()].contains(low);
                if !linked {
                    splits.push((low, high));
                }
            }
        }
        splits
    }
}

/// The current netsplits and their start times.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Netsplits {
    start_times: Vec<(Pair, Time)>,
}

impl Netsplits {
    /// Replaces the current splits. Pairs that were already split keep their start times.
    pub fn look(&mut self, now: Time, splits: &[Pair]) {
        self.start_times.retain(|(pair, _)| splits.contains(pair));
        for pair in splits {
            if !self.start_times.iter().any(|(known, _)| known == pair) {
                self.start_times.push((*pair, now));
            }
        }
    }

    /// Returns the pairs that have been split for at least `grace`.
    pub fn reported(&self, now: Time, grace: Span) -> impl Iterator<Item = Pair> {
        self.start_times.iter().filter(move |(_, since)| now.since(*since) >= grace).map(|(pair, _)| *pair)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::mon::tracker::{ConnectionReport, Real};
    use std::sync::Arc;

    /// Builds a tracker from each rank's list of live peers.
    fn tracker(links: &[(u8, &[u8])]) -> ConnectionTracker {
        let mut tracker = ConnectionTracker::new(None, Real::of(5.0), 0);
        let state = Arc::make_mut(&mut tracker.0);
        for (from, alive) in links {
            let mut report = ConnectionReport::of_rank(Some(Rank(*from)));
            for peer in 0..5 {
                report.set_alive(Rank(peer), alive.contains(&peer));
            }
            state.peer_reports.insert(Rank(*from), Arc::new(report));
        }
        tracker
    }

    const ALL_RANKS: RankSet = RankSet::below(4);

    fn find_splits(links: &[(u8, &[u8])], up: RankSet) -> Vec<(u8, u8)> {
        tracker(links).splits(up).into_iter().map(|(a, b)| (a.0, b.0)).collect()
    }

    #[test]
    fn a_split_needs_two_reachable_monitors_with_no_link() {
        assert_eq!(find_splits(&[(0, &[1, 2, 3]), (1, &[0, 2, 3]), (2, &[0, 1, 3]), (3, &[0, 1, 2])], ALL_RANKS), []);
        let cut: [(u8, &[u8]); 4] = [(0, &[2, 3]), (1, &[2, 3]), (2, &[0, 1, 3]), (3, &[0, 1, 2])];
        assert_eq!(find_splits(&cut, ALL_RANKS), [(0, 1)]);
        assert_eq!(find_splits(&[(0, &[1, 2, 3]), (1, &[2, 3]), (2, &[0, 1, 3]), (3, &[0, 1, 2])], ALL_RANKS), []);
        assert_eq!(
            find_splits(&[(0, &[1]), (1, &[0]), (2, &[3]), (3, &[2])], ALL_RANKS),
            [(0, 2), (0, 3), (1, 2), (1, 3)]
        );
        // No monitor can reach rank 1, so it is isolated or down rather than split.
        assert_eq!(find_splits(&[(0, &[2, 3]), (1, &[]), (2, &[0, 3]), (3, &[0, 2])], ALL_RANKS), []);
        // A monitor that is not up is never part of a split.
        assert_eq!(find_splits(&cut, [Rank(0), Rank(2), Rank(3)].into_iter().collect()), []);
    }

    #[test]
    fn a_split_is_reported_after_the_grace_period() {
        let (first, second) = ((Rank(0), Rank(1)), (Rank(2), Rank(3)));
        let grace = Span::from_secs(9);
        let at = |secs: u64| Time::from_ms(secs * 1_000);
        let mut splits = Netsplits::default();
        splits.look(at(1), &[first]);
        splits.look(at(5), &[first, second]);
        assert_eq!(splits.reported(at(9), grace).count(), 0);
        assert!(splits.reported(at(10), grace).eq([first]));
        assert!(splits.reported(at(14), grace).eq([first, second]));
        splits.look(at(15), &[second]);
        splits.look(at(16), &[first, second]);
        assert!(splits.reported(at(17), grace).eq([second]), "it begins anew");
    }
}
