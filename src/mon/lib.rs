//! A model of one Ceph monitor, structured like Ceph's `src/mon`.
//!
//! A [`Monitor`] is a state machine that does no I/O. [`Monitor::handle`] takes one [`Input`], such as a message or an
//! expired timer, and fills in an [`Outcome`](effect::Outcome): the effects for the simulator to apply, and the
//! branches that the code took.
//!
//! # Mapping to Ceph
//!
//! | Ceph class | Purpose | Here |
//! |---|---|---|
//! | `Monitor` | probes, synchronizes, and enters or leaves a quorum | [`Monitor`] |
//! | `Elector` (luminous) | runs the whole election | [`elector::luminous::Elector`] |
//! | `Elector` (modern) | handles election messages, timers and pings | [`elector::modern::Owner`] |
//! | `ElectionLogic` | decides how to vote, under each [`Strategy`] | [`elector::modern::ElectionLogic`] |
//! | `ConnectionTracker` | scores the links between monitors | [`tracker::ConnectionTracker`] |
//! | `Paxos` | recovers, commits, and grants leases | state in [`paxos`], handlers in [`monitor`] |
//!
//! Ceph split `Elector` in two after luminous (v12), and later added strategies and scores. The [`Edition`] selects
//! which design is simulated.
//!
//! # Where to start
//!
//! 1. `elector/luminous.rs` is a complete election in one file: propose, ack, victory.
//! 2. `monitor/mod.rs` has `handle`. From there, follow a monitor into a quorum through `bootstrap.rs`, `probe.rs`,
//!    `election.rs`, `recovery.rs` and `lease.rs`.
//! 3. `elector/modern/logic.rs` is the election in current releases. `connectivity.rs` and `ping.rs` add the scores.
//!
//! # Branch ids
//!
//! An id such as `PROPOSE-5a` names one branch of a Ceph function: here, case `a` of step 5 in
//! `Elector::handle_propose`, where a stale proposal from outside the quorum starts a new election. The ids are
//! monscope's own, and do not appear in Ceph. [`branches`] defines them. In comments, a name without a step number,
//! such as `BUMP`, means the whole procedure. A branch whose id ends in `-OFF` is not Ceph's: a monitor takes it only
//! while an [`ElectionRule`] is turned off.
//!
//! A call such as `out.path.take3(Branch::Propose5a, ..)` records the branch and the values that it compared, for the
//! trace and the Why panel. These calls do not affect the protocol, so you can skip them on a first reading.

pub mod branches;
mod clock;
mod compat;
pub mod decision;
pub mod effect;
mod election_rule;
pub mod elector;
pub mod message;
pub mod monitor;
pub mod monmap;
mod named;
pub mod paxos;
pub mod rank;
pub mod release;
pub mod state;
pub mod time;
pub mod tracker;

pub use branches::Branch;
pub use clock::{ClockOffset, LeaseState};
pub use compat::*;
pub use election_rule::{ElectionRule, RulesOff};
pub use elector::modern::Strategy;
pub use message::Features;
pub use message::kind::{Kind, Timer};
pub use monitor::{Input, Monitor};
pub use monmap::{Addr, MonMap, Name};
pub use rank::{MonId, Rank, RankSet};
pub use release::edition::Edition;
pub use release::feature::Release;
pub use release::options::Options;
pub use state::State;
pub use time::{Span, Time};
