//! State and messages for synchronization, in which a lagging monitor copies a peer's Paxos data before it joins.

use std::sync::Arc;

use super::{PaxosStore, Share};
use crate::{Addr, Time};

/// A sync session id, made of the provider's election epoch and a counter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Cookie(pub u64);

/// How much of the provider's store a sync copies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Extent {
    /// Wipes the local store, and copies the provider's.
    Full,
    /// Copies only the missing versions.
    Recent,
}

/// The state of a sync session on the monitor that is catching up.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Requester {
    pub provider: Addr,
    pub cookie: Option<Cookie>,
    pub(crate) extent: Extent,
    /// In a full sync, the snapshot of the provider's store, once it has fully arrived.
    pub(crate) content: Option<Arc<PaxosStore>>,
    /// In a full sync, the versions committed after the snapshot, buffered until the last chunk.
    pub(crate) buffered_versions: Option<Share>,
}

/// The state of a sync session on the monitor that provides the data.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Client {
    pub cookie: Cookie,
    pub addr: Addr,
    /// The Paxos version after which the next chunk starts.
    pub position: u64,
    /// In a full sync, the snapshot that is still being sent.
    pub(crate) scan: Option<Scan>,
    /// The time at which the cookie expires, unless another chunk is requested.
    pub expires: Time,
}

/// The progress of sending a store snapshot, which the provider took when the sync session began.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Scan {
    /// The number of keys that remain to be sent.
    pub(crate) remaining_keys: u64,
    /// The store snapshot. The simulator delivers all of it in the chunk that completes the scan.
    pub(crate) content: Arc<PaxosStore>,
}

/// The on-disk markers of a full sync in progress (store prefix `mon_sync`).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SyncStore {
    /// Whether a full sync is unfinished, which means that the store is incomplete.
    pub in_sync: bool,
    /// The last version this monitor had before it wiped its store.
    pub last_committed_floor: u64,
}

/// A message between a requester and its provider. (`MMonSync`)
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SyncOp {
    /// Requests a sync session. An incremental sync ("recent" in Ceph) starts after `last_committed`.
    GetCookie { extent: Extent, last_committed: u64 },
    /// Grants a sync session with the given id.
    Cookie(Cookie),
    /// Requests the next chunk.
    GetChunk(Cookie),
    /// A chunk of data. `last` marks the final chunk.
    Chunk {
        cookie: Cookie,
        share: Option<Box<Share>>,
        /// In a full sync, the store snapshot, if this chunk completes it.
        content: Option<Arc<PaxosStore>>,
        last: bool,
    },
    /// Reports that the provider has no session for the requester.
    NoCookie,
}
