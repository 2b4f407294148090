//! Former paths and methods of `mon`, kept for compatibility with release `432a30c`.
#![allow(deprecated, reason = "the adapters use each other")]

use crate::RankSet;
use crate::elector::modern::actions::{Owner, Peer};
use crate::tracker::ConnectionReport;

#[doc(hidden)]
#[deprecated(note = "use `mon::branches`")]
pub mod branch {
    pub use crate::Branch;
    pub use crate::branches::{BRANCHES, Level, Procedure, ValueInfo, ValueKind};
}

#[doc(hidden)]
#[deprecated(note = "use `mon::Edition`")]
pub mod edition {
    pub use crate::release::edition::Edition;
}

#[doc(hidden)]
#[deprecated(note = "use `mon::release::feature`")]
pub mod feature {
    pub use crate::release::feature::{FEATURES, Named, PINGING, RELEASES, Release};
}

#[doc(hidden)]
#[deprecated(note = "use `mon::message::kind`")]
pub mod kind {
    pub use crate::message::kind::{Kind, Timer};
}

#[doc(hidden)]
#[deprecated(note = "use `mon::release::options`")]
pub mod options {
    pub use crate::release::options::{OPTIONS, OptionInfo, Options, Unit};
}

#[doc(hidden)]
#[deprecated(note = "use `mon::paxos::sync`")]
pub mod sync {
    pub use crate::paxos::sync::{Client, Cookie, Extent, Requester, Scan, SyncOp, SyncStore};
}

pub(crate) mod in_elector {
    pub use crate::elector::{ElectorEffect as Effect, Surroundings as View};
}

pub(crate) mod in_modern {
    pub use crate::elector::modern::{LogicEffect as Effect, LogicView as View};
}

pub(crate) mod in_monitor {
    pub use crate::monitor::DaemonSettings as Settings;
}

#[doc(hidden)]
impl Owner {
    #[deprecated(note = "use the field `peer_info`")]
    pub fn peer_info(&self) -> &[Peer] {
        &self.peer_info
    }

    #[deprecated(note = "use the field `disallowed`")]
    pub fn set_disallowed(&mut self, ranks: RankSet) -> bool {
        std::mem::replace(&mut self.disallowed, ranks) != ranks
    }
}

#[doc(hidden)]
impl ConnectionReport {
    #[deprecated]
    pub const fn reached(&self) -> RankSet {
        self.alive
    }
}
