//! One monitor's report on its links to its peers.

use super::Real;
use crate::{Rank, RankSet};

/// A monitor's report of whether each known peer is alive, and how reliable the link has been recently.
///
/// The default is Ceph's empty report, which has no rank. Peer ranks must be below 64.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct ConnectionReport {
    /// The reporting monitor's rank, or `None` if it is unknown (Ceph's -1).
    pub rank: Option<Rank>,
    pub epoch: u32,
    /// The number of updates in the current epoch (Ceph's `epoch_version`).
    pub version: u64,
    /// The peers whose liveness is known: the keys of Ceph's `current` map.
    current: RankSet,
    /// The peers whose link is alive.
    pub(crate) alive: RankSet,
    /// The peers that have a score: the keys of Ceph's `history` map.
    history: RankSet,
    /// The scores, indexed by rank up to the highest scored peer. Peers without a score have 0.
    scores: Vec<Real>,
}

impl ConnectionReport {
    pub fn of_rank(rank: Option<Rank>) -> Self {
        Self { rank, ..Self::default() }
    }

    pub const fn peers(&self) -> RankSet {
        self.current.union(self.history)
    }

    /// Returns whether the link to `peer` is alive, or `None` if that is unknown.
    pub fn alive(&self, peer: Rank) -> Option<bool> {
        self.current.contains(peer).then(|| self.alive.contains(peer))
    }

    /// Returns the score of the link to `peer`, if it has one.
    pub fn score(&self, peer: Rank) -> Option<Real> {
        self.history.contains(peer).then(|| self.scores[peer.index()])
    }

    /// Returns this report's contribution to the total score of `peer`: the link's score, if the link is alive.
    pub fn share(&self, peer: Rank) -> Option<Real> {
        if self.alive.contains(peer) { self.score(peer) } else { None }
    }

    pub const fn set_alive(&mut self, peer: Rank, is_alive: bool) {
        self.current.insert(peer);
        if is_alive {
            self.alive.insert(peer);
        } else {
            self.alive.remove(peer);
        }
    }

    pub fn set_score(&mut self, peer: Rank, score: Real) {
        self.history.insert(peer);
        if self.scores.len() <= peer.index() {
            self.scores.resize(peer.index() + 1, Real::ZERO);
        }
        self.scores[peer.index()] = score;
    }

    /// Removes a rank's entry, and shifts higher ranks down by one.
    pub(crate) fn remove_rank(&mut self, removed_rank: Rank) {
        self.current = self.current.without_and_shifted(removed_rank);
        self.alive = self.alive.without_and_shifted(removed_rank);
        self.history = self.history.without_and_shifted(removed_rank);

        if removed_rank.index() < self.scores.len() {
            self.scores.remove(removed_rank.index());
        }
        let highest_rank = self.history.iter().last();
        self.scores.truncate(highest_rank.map_or(0, |highest_rank| highest_rank.index() + 1));
    }
}
