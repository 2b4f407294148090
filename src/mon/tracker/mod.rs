//! The connection scores that the connectivity strategy uses. Mirrors `src/mon/ConnectionTracker.cc`.
//!
//! Each monitor scores its own links, and relays the newest report that it has from every other monitor. The
//! floating-point operations are in the same order as Ceph's, so that the scores match bit for bit.

mod netsplit;
mod real;
mod report;

use crate::{Branch, Rank, RankSet};
use std::ops::Deref;
use std::sync::Arc;

pub(crate) use netsplit::{Netsplits, Pair};
pub use real::Real;
pub use report::ConnectionReport;

/// A tracker's reports, by rank. Trackers that hold the same report share its allocation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct PeerReports {
    /// The reports, indexed by rank. The last entry is never `None`.
    slots: Vec<Option<Arc<ConnectionReport>>>,
}

impl PeerReports {
    pub fn get(&self, rank: Rank) -> Option<&Arc<ConnectionReport>> {
        self.slots.get(rank.index())?.as_ref()
    }

    pub fn insert(&mut self, rank: Rank, report: Arc<ConnectionReport>) {
        if self.slots.len() <= rank.index() {
            self.slots.resize(rank.index() + 1, None);
        }
        self.slots[rank.index()] = Some(report);
    }

    pub fn iter(&self) -> impl Iterator<Item = (Rank, &Arc<ConnectionReport>)> {
        self.slots.iter().zip(0..).filter_map(|(report, rank)| Some((Rank(rank), report.as_ref()?)))
    }

    fn clear_report(&mut self, rank: Rank) {
        if let Some(report) = self.slots.get_mut(rank.index()) {
            *report = None;
            self.trim_empty_slots();
        }
    }

    /// Removes a rank's report, and shifts higher ranks down by one.
    fn remove_rank(&mut self, removed_rank: Rank) {
        if removed_rank.index() < self.slots.len() {
            self.slots.remove(removed_rank.index());
            self.trim_empty_slots();
        }
    }

    fn trim_empty_slots(&mut self) {
        while let Some(None) = self.slots.last() {
            self.slots.pop();
        }
    }
}

/// The state of a [`ConnectionTracker`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct TrackerState {
    /// This monitor's rank, or `None` if it is unknown (Ceph's -1).
    pub rank: Option<Rank>,
    pub epoch: u32,
    /// The number of updates to this monitor's report in the current epoch.
    pub version: u64,
    /// `mon_con_tracker_score_halflife`, in the same unit as the reported durations.
    pub half_life: Real,
    /// The number of versions between writes to disk (`mon_con_tracker_persist_interval`). Ceph does not serialize this
    /// field.
    pub persist_interval: u64,
    pub my_report: Arc<ConnectionReport>,
    /// The newest known report from each monitor, including this one.
    pub peer_reports: PeerReports,
}

/// The changes made by merging another monitor's reports.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Merge {
    /// The ranks whose report was replaced by a newer one.
    pub(crate) replaced: RankSet,
    /// The ranks for which an empty report was added, because the incoming report was empty too.
    pub(crate) created: RankSet,
}

/// A monitor's view of the connectivity between all monitors.
///
/// Cloning is cheap, because the state is copy-on-write, so elections and messages keep clones as snapshots. Updating a
/// shared tracker copies only this monitor's report and the pointers to the other reports.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ConnectionTracker(Arc<TrackerState>);

impl Deref for ConnectionTracker {
    type Target = TrackerState;

    fn deref(&self) -> &TrackerState {
        &self.0
    }
}

impl From<TrackerState> for ConnectionTracker {
    fn from(state: TrackerState) -> Self {
        Self(Arc::new(state))
    }
}

impl ConnectionTracker {
    /// Creates an empty tracker. `half_life` has the same unit as the durations passed to [`Self::report_live`].
    pub fn new(rank: Option<Rank>, half_life: Real, persist_interval: u64) -> Self {
        Self::from(TrackerState {
            rank,
            epoch: 0,
            version: 0,
            half_life,
            persist_interval,
            my_report: Arc::new(ConnectionReport::of_rank(rank)),
            peer_reports: PeerReports::default(),
        })
    }

    // -- This monitor's links

    /// Sets the epoch and resets the version, if `epoch` is newer and the rank is known. Returns whether the epoch
    /// changed.
    pub fn increase_epoch(&mut self, epoch: u32) -> bool {
        let Some(rank) = self.rank else {
            return false;
        };
        if epoch <= self.epoch {
            return false;
        }

        let state = Arc::make_mut(&mut self.0);
        state.epoch = epoch;
        state.version = 0;
        let report = state.own_report_mut();
        report.epoch = epoch;
        report.version = 0;
        state.publish_own_report(rank);
        true
    }

    /// Publishes a new version of this monitor's report. Returns whether the scores should be persisted.
    pub fn increase_version(&mut self) -> bool {
        if self.rank.is_none() {
            return false;
        }
        Arc::make_mut(&mut self.0).increase_version()
    }

    /// Records that the link to `peer` was alive for `duration_secs`. Returns whether the scores should be persisted.
    pub fn report_live(&mut self, peer: Option<Rank>, duration_secs: Real) -> bool {
        self.report_connection(peer, duration_secs, true)
    }

    /// Records that the link to `peer` was dead for `duration_secs`. Returns whether the scores should be persisted.
    pub fn report_dead(&mut self, peer: Option<Rank>, duration_secs: Real) -> bool {
        self.report_connection(peer, duration_secs, false)
    }

    fn report_connection(&mut self, peer: Option<Rank>, duration_secs: Real, is_alive: bool) -> bool {
        // Ignore this monitor's own rank, and ranks that do not fit in a `RankSet`.
        let Some(peer) = peer.filter(|peer| Some(*peer) != self.rank && peer.index() < 64) else {
            return false;
        };

        let state = Arc::make_mut(&mut self.0);
        let weight = duration_secs.get() / (2.0 * state.half_life.get());
        let report = state.own_report_mut();
        let old_score = report.score(peer).unwrap_or(Real::ONE).get();
        let decayed_score = old_score * (1.0 - weight);
        let new_score = if is_alive { (decayed_score + weight).min(1.0) } else { (decayed_score - weight).max(0.0) };

        report.set_score(peer, Real::of(new_score));
        report.set_alive(peer, is_alive);
        state.increase_version()
    }

    // -- Peers' reports

    /// Adopts each report in `other` that is newer than the local copy (branch D3).
    pub fn receive_peer_report(&mut self, other: &Self) -> Merge {
        let merge = self.plan_merge(other);
        if merge.replaced.is_empty() && merge.created.is_empty() {
            return merge;
        }

        let state = Arc::make_mut(&mut self.0);
        // Ceph inserts an empty report when it looks up a missing one to compare versions. That report remains if the
        // incoming one is no newer.
        for rank in merge.created.iter() {
            state.peer_reports.insert(rank, Arc::default());
        }
        for rank in merge.replaced.iter() {
            let newer_report = other.peer_reports.get(rank).cloned().unwrap_or_default();
            state.peer_reports.insert(rank, newer_report);
        }
        merge
    }

    /// Returns the changes that merging the reports in `other` would make, without applying them.
    fn plan_merge(&self, other: &Self) -> Merge {
        let mut merge = Merge::default();
        for (rank, incoming_report) in other.peer_reports.iter() {
            if self.rank == Some(rank) {
                continue;
            }
            let local_report = self.peer_reports.get(rank);
            if local_report.is_some_and(|report| Arc::ptr_eq(report, incoming_report)) {
                continue;
            }

            let incoming_version = (incoming_report.epoch, incoming_report.version);
            let local_version = local_report.map_or((0, 0), |report| (report.epoch, report.version));
            if incoming_version > local_version {
                merge.replaced.insert(rank);
            } else if local_report.is_none() {
                merge.created.insert(rank);
            }
        }
        merge
    }

    /// Returns the total score and the count of the live links to `peer`. Both are 0 if `peer` is `None`.
    pub fn total(&self, peer: Option<Rank>) -> (Real, usize) {
        let Some(peer) = peer else {
            return (Real::ZERO, 0);
        };

        let mut total_score = 0.0;
        let mut live_count = 0;
        for (rank, report) in self.peer_reports.iter() {
            if rank == peer {
                continue;
            }
            if let Some(score) = report.share(peer) {
                total_score += score.get();
                live_count += 1;
            }
        }
        (Real::of(total_score), live_count)
    }

    // -- Rank changes

    pub fn set_rank(&mut self, rank: Option<Rank>) {
        Arc::make_mut(&mut self.0).set_rank(rank);
    }

    /// Changes this monitor's rank (branch C2). Returns whether the scores should be persisted.
    pub fn notify_rank_changed(&mut self, rank: Option<Rank>) -> bool {
        if rank == self.rank {
            return false;
        }
        let state = Arc::make_mut(&mut self.0);
        for stale_rank in [state.rank, rank].into_iter().flatten() {
            state.peer_reports.clear_report(stale_rank);
        }
        state.set_rank(rank);
        state.increase_version()
    }

    /// Removes a rank, and shifts higher ranks down (branch C3). Returns whether the scores should be persisted.
    ///
    /// # Errors
    /// Returns the id of Ceph's failed assertion if this monitor's resulting rank is not `new_rank`.
    pub fn notify_rank_removed(&mut self, removed_rank: Rank, new_rank: Option<Rank>) -> Result<bool, Branch> {
        let state = Arc::make_mut(&mut self.0);
        state.own_report_mut().remove_rank(removed_rank);
        state.peer_reports.remove_rank(removed_rank);
        if let Some(rank) = state.rank
            && removed_rank < rank
        {
            state.set_rank(Some(Rank(rank.0 - 1)));
        }

        if state.rank != new_rank {
            return Err(Branch::C3);
        }
        Ok(state.increase_version())
    }

    /// Removes a rank as Ceph does since 20.2.4. Unlike [`Self::notify_rank_removed`], adopts `new_rank` from the
    /// monmap without asserting on it. Returns whether the scores should be persisted.
    pub(crate) fn adopt_rank_after_removal(&mut self, removed_rank: Rank, new_rank: Rank) -> bool {
        let state = Arc::make_mut(&mut self.0);
        state.own_report_mut().remove_rank(removed_rank);
        state.peer_reports.remove_rank(removed_rank);
        state.set_rank(Some(new_rank));
        state.increase_version()
    }

    // -- Encoding and persistence

    /// Returns the tracker as it would be after Ceph encodes and decodes it: `my_report` is replaced by this rank's
    /// entry in `peer_reports`, or by an empty report if there is none. If the rank is known, that empty report is also
    /// inserted into `peer_reports`.
    pub fn decoded(&self) -> Self {
        let own_report = self.rank.and_then(|rank| self.peer_reports.get(rank));
        // Avoid copying the state if decoding would change nothing.
        if own_report.is_some_and(|own_report| Arc::ptr_eq(own_report, &self.my_report)) {
            return self.clone();
        }

        let own_report = own_report.cloned().unwrap_or_default();
        let mut state = (*self.0).clone();
        if let Some(rank) = state.rank {
            state.peer_reports.insert(rank, Arc::clone(&own_report));
        }
        state.my_report = own_report;
        Self::from(state)
    }

    /// Returns the tracker as a new process would load it from the store, with that process's `persist_interval`.
    pub(crate) fn restored(&self, persist_interval: u64) -> Self {
        let mut tracker = self.decoded();
        if tracker.persist_interval != persist_interval {
            Arc::make_mut(&mut tracker.0).persist_interval = persist_interval;
        }
        tracker
    }

    /// Returns whether the tracker is consistent with `rank` and with a monmap of `monitor_count` monitors.
    pub fn is_clean(&self, rank: Option<Rank>, monitor_count: usize) -> bool {
        self.rank == rank && self.my_report.rank == rank && self.peer_reports.slots.len() <= monitor_count
    }

    /// Discards all reports, but keeps the rank, epoch and version.
    pub fn notify_reset(&mut self) {
        let state = Arc::make_mut(&mut self.0);
        state.peer_reports = PeerReports::default();
        state.my_report = Arc::new(ConnectionReport::of_rank(state.rank));
    }
}

impl TrackerState {
    /// Returns this monitor's report for modification. Drops the reference in `peer_reports` first to avoid cloning the
    /// report, so the caller must call `publish_own_report` afterward.
    fn own_report_mut(&mut self) -> &mut ConnectionReport {
        if let Some(rank) = self.rank
            && let Some(own_report) = self.peer_reports.slots.get_mut(rank.index())
        {
            *own_report = None;
        }
        Arc::make_mut(&mut self.my_report)
    }

    /// Stores this monitor's report in `peer_reports`, which is what its peers merge.
    fn publish_own_report(&mut self, rank: Rank) {
        self.peer_reports.insert(rank, Arc::clone(&self.my_report));
    }

    fn increase_version(&mut self) -> bool {
        let Some(rank) = self.rank else {
            return false;
        };

        self.version += 1;
        let version = self.version;
        self.own_report_mut().version = version;
        self.publish_own_report(rank);
        version.is_multiple_of(self.persist_interval)
    }

    fn set_rank(&mut self, rank: Option<Rank>) {
        self.rank = rank;
        Arc::make_mut(&mut self.my_report).rank = rank;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn tracker_with_rank(rank: u8) -> ConnectionTracker {
        ConnectionTracker::new(Some(Rank(rank)), Real::of(5.0), 2)
    }

    #[test]
    fn a_clone_is_unaffected_by_later_updates() {
        let mut tracker = tracker_with_rank(0);
        assert!(!tracker.report_live(Some(Rank(1)), Real::ONE));
        let snapshot = tracker.clone();
        assert!(tracker.report_dead(Some(Rank(1)), Real::ONE), "every second report should request a save");
        tracker.increase_epoch(3);
        assert_eq!(snapshot.total(Some(Rank(1))), (Real::ONE, 1));
        assert_eq!((snapshot.epoch, snapshot.version), (0, 1));
        assert_eq!(tracker.total(Some(Rank(1))), (Real::ZERO, 0));
        assert_eq!((tracker.epoch, tracker.version), (3, 0));
    }

    #[test]
    fn merged_reports_share_their_allocation() {
        let (mut sender, mut receiver) = (tracker_with_rank(0), tracker_with_rank(1));
        assert!(!sender.report_live(Some(Rank(1)), Real::ONE));
        let sent_tracker = sender.decoded();
        receiver.receive_peer_report(&sent_tracker);
        let report = receiver.peer_reports.get(Rank(0));
        assert!(report.is_some_and(|report| Arc::ptr_eq(report, &sender.my_report)));
        assert_eq!(receiver.receive_peer_report(&sent_tracker), Merge::default());
    }

    #[test]
    fn decoding_a_new_tracker_yields_an_empty_report() {
        let decoded_tracker = tracker_with_rank(1).decoded();
        assert_eq!(*decoded_tracker.my_report, ConnectionReport::default());
        assert_eq!(decoded_tracker.restored(7).persist_interval, 7);
        let mut receiver = tracker_with_rank(0);
        let merge = receiver.receive_peer_report(&decoded_tracker);
        assert_eq!((merge.replaced, merge.created), (RankSet::EMPTY, RankSet::one(Rank(1))));
        assert_eq!(ConnectionTracker::new(None, Real::of(5.0), 2).decoded().peer_reports, PeerReports::default());
    }

    #[test]
    fn a_zero_persist_interval_disables_persistence() {
        let mut tracker = ConnectionTracker::new(Some(Rank(0)), Real::of(5.0), 0);
        assert!(!tracker.increase_version());
        assert_eq!(tracker.version, 1);
    }

    #[test]
    fn out_of_range_ranks_are_ignored() {
        let mut tracker = tracker_with_rank(0);
        let original_tracker = tracker.clone();
        assert!(!tracker.report_live(Some(Rank(64)), Real::ONE));
        assert_eq!(tracker, original_tracker);
    }
}
