//! The on-disk and in-memory state of Paxos.
//!
//! The handlers are in [`monitor`](super::monitor), in `paxos.rs`, `recovery.rs`, `commit.rs` and `lease.rs`. A
//! version's content is modeled only if the monitors act on it, as they do for a monmap or a trim.

pub mod sync;

use crate::{ClockOffset, MonMap, Rank, RankSet, Time};
use std::collections::VecDeque;
use std::sync::Arc;

/// The content of one Paxos version.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Value {
    /// An opaque client update, identified by a number.
    Plain(u32),
    Monmap(Arc<MonMap>),
    /// Discards all versions before the given version.
    Trim(u64),
}

/// A value accepted under a proposal number, not known to be committed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Accepted {
    pub version: u64,
    /// The proposal number under which the value was accepted. (`pending_pn`)
    pub pn: u64,
    pub value: Value,
}

/// The on-disk state of Paxos (store prefix `paxos`).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PaxosStore {
    pub first_committed: u64,
    pub last_committed: u64,
    /// The last proposal number that this monitor generated.
    pub last_pn: u64,
    /// The highest proposal number that this monitor has promised.
    pub accepted_pn: u64,
    /// The value that has been accepted but not yet committed.
    pub accepted: Option<Accepted>,
    /// The committed monmaps, in version order.
    pub maps: Maps,
}

/// Monmaps, each with the Paxos version that committed it, in ascending order.
type Maps = Vec<(u64, Arc<MonMap>)>;

/// The committed versions `from..=to`, as sent to another monitor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Share {
    pub from: u64,
    pub to: u64,
    pub maps: Maps,
    /// The sender's oldest version. The receiver discards any older versions.
    pub first_committed: u64,
}

impl Share {
    /// Appends the versions in `next`, which must directly follow these.
    pub(crate) fn extend(&mut self, next: &Self) {
        self.to = next.to;
        self.first_committed = self.first_committed.max(next.first_committed);
        self.maps.extend(next.maps.iter().cloned());
    }
}

impl PaxosStore {
    /// Returns the committed versions after `peer_last_version`, or `None` if there are none.
    pub(crate) fn share_beyond(&self, peer_last_version: u64) -> Option<Share> {
        self.share_between(peer_last_version, self.last_committed)
    }

    /// Returns the versions after `peer_last_version`, up to and including `to`, or `None` if there are none.
    pub(crate) fn share_between(&self, peer_last_version: u64, to: u64) -> Option<Share> {
        if peer_last_version >= to {
            return None;
        }

        let from = peer_last_version + 1;
        let maps = self.maps.iter().filter(|(version, _)| (from..=to).contains(version)).cloned().collect();
        Some(Share { from, to, maps, first_committed: self.first_committed })
    }

    /// STORE: appends the new versions in `share`, unless that would leave a gap. Returns whether the store changed.
    ///
    /// Also adopts the sender's `first_committed`, because `share` does not list the trims among its versions.
    pub(crate) fn apply(&mut self, share: &Share) -> bool {
        if share.from > self.last_committed + 1 || share.to <= self.last_committed {
            return false;
        }

        self.maps.extend(share.maps.iter().filter(|(version, _)| *version > self.last_committed).cloned());
        self.last_committed = share.to;
        self.first_committed = self.first_committed.max(share.first_committed).max(1);
        self.clear_stale_accepted();
        true
    }

    pub(crate) fn commit(&mut self, value: &Value) {
        self.last_committed += 1;
        match value {
            Value::Plain(_) => {}
            Value::Monmap(map) => self.maps.push((self.last_committed, Arc::clone(map))),
            Value::Trim(first_kept_version) => self.first_committed = self.first_committed.max(*first_kept_version),
        }
        self.first_committed = self.first_committed.max(1);
        self.clear_stale_accepted();
    }

    pub(crate) fn latest_map(&self) -> Option<&Arc<MonMap>> {
        self.maps.last().map(|(_, map)| map)
    }

    /// Returns the value accepted for version `last_committed + 1`, if any.
    pub fn uncommitted(&self) -> Option<&Accepted> {
        self.accepted.as_ref().filter(|accepted| accepted.version == self.last_committed + 1)
    }

    /// Discards the accepted value if its version has already been committed.
    fn clear_stale_accepted(&mut self) {
        if self.accepted.as_ref().is_some_and(|accepted| accepted.version <= self.last_committed) {
            self.accepted = None;
        }
    }
}

/// The state of the Paxos state machine.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Phase {
    /// The latest committed state has not been confirmed with the quorum.
    #[default]
    Recovering,
    /// Recovery is complete, and no update is in progress.
    Active,
    /// A proposed value is waiting to be accepted by the quorum.
    Updating,
    /// Like `Updating`, for a value that a previous leader left uncommitted.
    UpdatingPrevious,
    /// An accepted value is being written to disk.
    Writing,
    /// Like `Writing`, for a value that a previous leader left uncommitted.
    WritingPrevious,
    /// The monitor's services are reloading the committed state.
    Refresh,
}

impl Phase {
    pub const fn is_writing(self) -> bool {
        matches!(self, Self::Writing | Self::WritingPrevious)
    }

    pub(crate) const fn is_updating(self) -> bool {
        matches!(self, Self::Updating | Self::UpdatingPrevious)
    }
}

/// A peon's last committed version, as reported to the leader during recovery.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PeerVersions {
    pub peer: Rank,
    pub(crate) last: u64,
}

impl Paxos {
    /// Creates the initial in-memory state from the on-disk state.
    pub(crate) fn of(store: &PaxosStore) -> Self {
        Self { accepted_pn: store.accepted_pn, ..Self::default() }
    }
}

/// The in-memory state of Paxos.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Paxos {
    pub phase: Phase,
    /// The highest proposal number that this monitor has promised. May exceed the value on disk, because a leader does
    /// not persist its promise to itself (COLLECT-4).
    pub accepted_pn: u64,
    /// The number of monitors that have answered the leader's current collect message, including the leader itself.
    pub num_last: usize,
    /// The versions of the peons that have replied, in rank order.
    pub peers: Vec<PeerVersions>,
    /// The uncommitted value with the highest proposal number found during recovery.
    pub uncommitted: Option<Accepted>,
    /// The value that is being proposed or written.
    pub new_value: Option<Value>,
    /// The ranks that have accepted `new_value`.
    pub accepted: RankSet,
    /// The expiry time of the current lease, or zero if there is none.
    pub lease_expire: Time,
    /// The leader's clock offset when it granted the latest lease. Needed to model clock skew, because Ceph expresses a
    /// lease's expiry in the leader's wall-clock time.
    pub lease_clock: ClockOffset,
    /// The ranks that have acknowledged the latest lease.
    pub acked_lease: RankSet,
    /// The values that the leader has yet to propose, oldest first.
    pub proposals: VecDeque<Value>,
}
