//! What monitors say to each other.

pub mod kind;

use std::sync::Arc;

use super::monmap::Site;
use super::paxos::sync::SyncOp;
use super::paxos::{Accepted, Share, Value};
use super::tracker::ConnectionTracker;
use crate::mon::{Addr, MonId, MonMap, Name, Rank, RankSet, Release, Strategy, Time};
use kind::Kind;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Features {
    /// Connection features (bits of the messenger's handshake).
    pub con: u64,
    /// Monitor features (kept in the monmap).
    pub mon: u64,
}

/// A message on its way, with what the wire adds to it: who sent it and what its session may do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    pub from: MonId,
    /// The sender's rank when it sent; `None`: it had none.
    pub source: Option<Rank>,
    pub addr: Addr,
    pub con_features: u64,
    /// Is the sender a monitor? A client has no part in elections.
    pub from_monitor: bool,
    /// May its session command this monitor (the execute capability on "mon")?
    pub capable: bool,
    pub body: Body,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Body {
    /// `MMonProbe`
    Probe(Probe),
    /// `MMonElection`
    Election(Election),
    /// `MMonPaxos`
    Paxos(Paxos),
    /// `MMonSync`
    Sync(SyncOp),
    /// `MMonJoin`
    Request(Request),
    /// `MForward`: a client's command on its way from a peon to its leader
    Forward(Forward),
    /// `MRoute`: the command that was forwarded under this number is done, or one of those commits is
    Route(u64),
    /// `MMonPing`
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

    /// The election epoch it carries; `None`: this kind carries none.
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
    /// The sender's release. (Luminous doesn't say; there it is luminous.)
    pub release: Release,
    pub op: ProbeOp,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProbeOp {
    Probe {
        /// The prober's first Paxos version. Monitors leave it at 0, so that PROBE-3 is never taken by one of theirs.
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
    /// The monitor features it names: supported, agreed on or required, as the kind has it.
    pub mon_features: u64,
    pub monmap: Arc<MonMap>,
    /// What modern monitors add; without it the strategy counts as classic.
    pub scoring: Option<Scoring>,
}

/// What a modern election message carries besides.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scoring {
    /// `mon_release`: of a proposal or an ack, the sender's; of a victory, the lowest in its quorum; of a NAK, the one
    /// that is required.
    pub release: Release,
    pub strategy: Strategy,
    /// The sender's live scores. (`scoring_bl`)
    pub live: ConnectionTracker,
    /// Of a connectivity proposal: the scores that its sender goes by in this round. (`sharing_bl`)
    pub stable: Option<ConnectionTracker>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ping {
    pub reply: bool,
    /// When the ping was sent, in its sender's time; the answer repeats it.
    pub stamp: Time,
    pub scores: ConnectionTracker,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ElectionOp {
    Propose,
    Ack,
    Victory {
        quorum: RankSet,
        quorum_features: u64,
        /// Is the leader's command table in it? (It always is; a claim without one fails an assertion.)
        commands: bool,
    },
    Nak {
        required_con: u64,
    },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Paxos {
    pub op: PaxosOp,
    pub epoch: u32,
    pub first_committed: u64,
    pub last_committed: u64,
    /// The proposal number it speaks of; 0 where the kind has none.
    pub pn: u64,
    /// Committed versions that come with it. (Boxed, as few messages have any and all would be larger for it.)
    pub share: Option<Box<Share>>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PaxosOp {
    Collect,
    Last {
        /// The value I accepted and never saw committed.
        uncommitted: Option<Box<Accepted>>,
    },
    Begin {
        value: Value,
    },
    Accept,
    /// These versions are committed: everything up to `last_committed`.
    Commit,
    /// You may answer reads until then.
    Lease {
        /// The end of the lease in virtual time.
        until: Time,
        /// The leader's clock. Ceph sends what that clock will show at `until`.
        clock: crate::mon::ClockOffset,
    },
    LeaseAck,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Forward {
    pub tid: u64,
    pub request: Request,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Request {
    Commit {
        /// The number of the first one; each has its own.
        first: u32,
        count: u32,
    },
    /// Take me into the map. (`MMonJoin`)
    Join {
        name: Name,
        addr: Addr,
        /// At this site; `None`: at the one that the map has for this address.
        site: Option<Site>,
    },
    /// `ceph mon add`: a seat in the map.
    Add { name: Name, addr: Addr, site: Option<Site> },
    /// `ceph mon remove`.
    Remove { name: Name },
    /// `ceph mon set election_strategy`
    SetStrategy(Strategy),
    /// `ceph mon add disallowed_leader`, or `rm`.
    Disallow { name: Name, allow: bool },
    /// `ceph mon set_new_tiebreaker`
    SetTiebreaker(Name),
    /// `ceph mon set_location`
    SetLocation { name: Name, site: Site },
    /// `ceph mon disable_stretch_mode`
    DisableStretch,
}
