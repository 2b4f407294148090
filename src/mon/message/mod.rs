//! The messages that monitors exchange.

pub(crate) mod kind;

use std::sync::Arc;

use super::monmap::Site;
use super::paxos::sync::SyncOp;
use super::paxos::{Accepted, Share, Value};
use super::tracker::ConnectionTracker;
use crate::{Addr, MonId, MonMap, Name, Rank, RankSet, Release, Strategy, Time};
use kind::Kind;

/// The feature bits that a monitor supports or requires.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Features {
    /// Connection feature bits, which peers exchange when they connect.
    pub con: u64,
    /// Monitor feature bits, which are stored in the monmap.
    pub mon: u64,
}

/// A message body, with information about its sender and session.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    pub from: MonId,
    /// The sender's rank at the time of sending, if it had one.
    pub source: Option<Rank>,
    pub addr: Addr,
    pub con_features: u64,
    /// Whether the sender is a monitor. Election messages from clients are dropped.
    pub from_monitor: bool,
    /// Whether the sender is authorized to send election messages, which requires the `mon` execute capability.
    pub capable: bool,
    pub body: Body,
}

/// A message's payload. Each variant corresponds to a Ceph message class.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Body {
    /// `MMonProbe`: discovers peers and their state.
    Probe(Probe),
    /// `MMonElection`: a proposal, ack, victory or rejection.
    Election(Election),
    /// `MMonPaxos`: recovers state, commits a value, or renews a lease.
    Paxos(Paxos),
    /// `MMonSync`: copies a store to a monitor that has fallen behind.
    Sync(SyncOp),
    /// `MMonJoin`: asks to be added to the monmap.
    Request(Request),
    /// `MForward`: a client's command, forwarded from a peon to the leader.
    Forward(Forward),
    /// `MRoute`: reports that the forwarded command with this transaction id, or one of its commits, has completed.
    Route(u64),
    /// `MMonPing`: measures connectivity to a peer.
    Ping(Ping),
}

impl Body {
    pub const fn kind(&self) -> Kind {
        match self {
            Self::Probe(probe) => match probe.op {
                ProbeOp::Probe { .. } => Kind::Probe,
                ProbeOp::Reply { .. } | ProbeOp::MissingFeatures => Kind::ProbeReply,
            },
            Self::Election(election) => match election.op {
                ElectionOp::Propose => Kind::Propose,
                ElectionOp::Ack => Kind::Ack,
                ElectionOp::Victory { .. } => Kind::Victory,
                ElectionOp::Nak { .. } => Kind::Nak,
            },
            Self::Paxos(paxos) => match paxos.op {
                PaxosOp::Collect => Kind::Collect,
                PaxosOp::Last { .. } => Kind::Last,
                PaxosOp::Begin { .. } => Kind::Begin,
                PaxosOp::Accept => Kind::Accept,
                PaxosOp::Commit => Kind::Commit,
                PaxosOp::Lease { .. } => Kind::Lease,
                PaxosOp::LeaseAck => Kind::LeaseAck,
            },
            Self::Sync(_) => Kind::Sync,
            Self::Ping(_) => Kind::Ping,
            Self::Request(_) => Kind::Join,
            Self::Forward(_) => Kind::Forward,
            Self::Route(_) => Kind::Route,
        }
    }

    /// Returns the election epoch, if this kind of message has one.
    pub const fn epoch(&self) -> Option<u32> {
        match self {
            Self::Probe(_) | Self::Sync(_) | Self::Request(_) | Self::Forward(_) | Self::Route(_) | Self::Ping(_) => {
                None
            }
            Self::Election(election) => Some(election.epoch),
            Self::Paxos(paxos) => Some(paxos.epoch),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Probe {
    pub fsid: u32,
    pub name: Name,
    pub has_ever_joined: bool,
    /// The sender's release. Real luminous probes omit this field; here it is set to luminous.
    pub release: Release,
    pub op: ProbeOp,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProbeOp {
    Probe {
        /// The sender's oldest Paxos version. A receiver that is too far behind this version bootstraps (PROBE-3), but
        /// real monitors always send 0.
        first_committed: u64,
    },
    Reply {
        quorum: RankSet,
        leader: Option<Rank>,
        monmap: Arc<MonMap>,
        first_committed: u64,
        last_committed: u64,
    },
    MissingFeatures,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Election {
    pub op: ElectionOp,
    pub epoch: u32,
    /// The monitor features: the sender's in a proposal or ack, the quorum's in a victory, the required ones in a nak.
    pub mon_features: u64,
    pub monmap: Arc<MonMap>,
    /// The sender's release, strategy and scores. `None` from a luminous monitor, which implies the classic strategy.
    pub scoring: Option<Scoring>,
}

/// The additional fields of a modern election message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scoring {
    /// The sender's release in a proposal or ack, the quorum's oldest in a victory, or the required one in a nak.
    /// (`mon_release`)
    pub release: Release,
    pub strategy: Strategy,
    /// The sender's live scores. (`scoring_bl`)
    pub(crate) live: ConnectionTracker,
    /// The sender's snapshot of its scores for this election round. Sent only in proposals under the connectivity
    /// strategy. (`sharing_bl`)
    pub(crate) stable: Option<ConnectionTracker>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ping {
    /// Whether this message answers a ping.
    pub(crate) reply: bool,
    /// The time at which the ping was sent. The reply echoes it.
    pub(crate) stamp: Time,
    pub(crate) scores: ConnectionTracker,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ElectionOp {
    Propose,
    Ack,
    Victory {
        quorum: RankSet,
        quorum_features: u64,
        /// Whether the leader's command table is included. The receiver asserts that it is.
        commands: bool,
    },
    Nak {
        /// The connection features that the rejected monitor must support.
        required_con: u64,
    },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Paxos {
    pub op: PaxosOp,
    pub epoch: u32,
    pub first_committed: u64,
    pub last_committed: u64,
    /// The proposal number, or 0 if the operation has none.
    pub pn: u64,
    /// Committed versions that the receiver lacks. Boxed to keep messages small, because most messages have none.
    pub share: Option<Box<Share>>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PaxosOp {
    Collect,
    Last {
        /// A value that the sender accepted but has not seen committed.
        uncommitted: Option<Box<Accepted>>,
    },
    Begin {
        value: Value,
    },
    Accept,
    /// Announces that all versions up to `last_committed` are committed.
    Commit,
    /// Allows a peon to serve reads until the lease expires.
    Lease {
        /// The end of the lease in virtual time.
        until: Time,
        /// The leader's clock offset. Needed because Ceph sends the expiry as a time on the leader's wall clock.
        clock: crate::ClockOffset,
    },
    LeaseAck,
}

/// A client's request that a peon forwards to the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Forward {
    /// The transaction id, which the reply repeats.
    pub(crate) tid: u64,
    pub request: Request,
}

/// A client's command, or a monitor's request to join.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Request {
    /// Commits `count` values.
    Commit {
        /// The id of the first value. Later values have consecutive ids.
        first: u32,
        count: u32,
    },
    /// A monitor's request to be added to the monmap. (`MMonJoin`)
    Join {
        name: Name,
        addr: Addr,
        /// The monitor's site. `None` keeps the site that the monmap has for this address.
        site: Option<Site>,
    },
    /// Adds a monitor to the monmap. (`ceph mon add`)
    Add { name: Name, addr: Addr, site: Option<Site> },
    /// Removes a monitor from the monmap. (`ceph mon remove`)
    Remove { name: Name },
    /// Changes the election strategy. (`ceph mon set election_strategy`)
    SetStrategy(Strategy),
    /// Forbids a monitor to lead, or permits it again if `allow` is set. (`ceph mon add disallowed_leader`,
    /// `ceph mon rm disallowed_leader`)
    Disallow { name: Name, allow: bool },
    /// Replaces a stretch cluster's tiebreaker. (`ceph mon set_new_tiebreaker`)
    SetTiebreaker(Name),
    /// Assigns a monitor to a site. (`ceph mon set_location`)
    SetLocation { name: Name, site: Site },
    /// Turns stretch mode off. (`ceph mon disable_stretch_mode`)
    DisableStretch,
}
