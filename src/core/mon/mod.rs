//! One monitor: the protocol as a function from input to effects and a decision.

pub mod branches;
mod clock;
pub mod decision;
pub mod effect;
pub mod elector;
pub mod message;
pub mod monitor;
pub mod monmap;
pub(crate) mod named;
pub mod paxos;
pub mod rank;
pub mod release;
pub mod state;
pub mod time;
pub mod tracker;

pub use crate::compat::mon::*;
pub use branches::Branch;
pub use clock::{ClockOffset, LeaseState};
pub use elector::modern::Strategy;
pub use message::Features;
pub use message::kind::{Kind, Timer};
pub use monitor::{Input, Monitor};
pub use monmap::{Addr, MonMap, Name};
pub(crate) use named::named;
pub use rank::{MonId, Rank, RankSet};
pub use release::edition::Edition;
pub use release::feature::Release;
pub use release::options::Options;
pub use state::State;
pub use time::{Span, Time};
