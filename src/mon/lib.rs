//! A model of one Ceph monitor, structured like Ceph's `src/mon`.
//!
//! A [`Monitor`] is a state machine that does no I/O. [`Monitor::handle`] takes one [`Input`], such as a message or an
//! expired timer, and fills in an [`Outcome`](effect::Outcome): the effects for the simulator to apply, and the
//! branches that the code took.
//!
//! **This crate's API is unstable.** To simulate a cluster, use `monscope-core`, which adds the network, the clock and
//! scenarios.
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
//! # Example
//!
//! Three new monitors probe each other, and elect the one with the lowest rank. No message is lost, and a candidate
//! that has every vote wins at once, so this example can ignore the timers.
//!
//! ```
//! # use std::collections::VecDeque;
//! # use std::sync::Arc;
//! # use monscope_mon::effect::{Effect, Outcome};
//! # use monscope_mon::message::Message;
//! # use monscope_mon::monitor::Store;
//! # use monscope_mon::monmap::Member;
//! # use monscope_mon::{Addr, Edition, Input, MonId, MonMap, Monitor, Name, Options, Rank, State, Time};
//! type Network = VecDeque<(Addr, Message)>;
//!
//! /// Lets `monitor` handle `input`, and queues the messages that it sends.
//! fn handle(monitor: &mut Monitor, input: Input<'_>, network: &mut Network) {
//!     let mut outcome = Outcome::default();
//!     monitor.handle(Time::ZERO, input, &mut outcome);
//!     for effect in outcome.effects {
//!         if let Effect::Send { to, body } = effect {
//!             network.push_back((to, monitor.message(body)));
//!         }
//!     }
//! }
//!
//! // Ids, names and addresses are small numbers. A rank is a position in the monmap.
//! let members = (0..3).map(|index| Member::new(Name(index), Addr(index))).collect();
//! let monmap = Arc::new(MonMap { members, ..MonMap::default() });
//! let store = Store { monmap, ..Store::default() };
//!
//! // Each monitor supports the features of Luminous, and requires them of its peers.
//! let features = (Edition::Luminous.features(), Edition::Luminous.features());
//! let config = (Edition::Luminous, Options::default());
//! let mut monitors = [0, 1, 2].map(|index| {
//!     Monitor::new(MonId(index), Addr(index), features, config, store.clone())
//! });
//!
//! let mut network = Network::new();
//! for monitor in &mut monitors {
//!     handle(monitor, Input::Boot, &mut network);
//! }
//! while let Some((Addr(to), message)) = network.pop_front() {
//!     handle(&mut monitors[usize::from(to)], Input::Message(&message), &mut network);
//! }
//!
//! let [a, b, c] = &monitors;
//! assert_eq!([a.state, b.state, c.state], [State::Leader, State::Peon, State::Peon]);
//! assert_eq!([a.leader, b.leader, c.leader], [Some(Rank(0)); 3]);
//! assert_eq!(a.quorum.len(), 3);
//! ```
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
//! A call such as `out.path.take3(Branch::Propose5a, ..)` records the branch and the values that it compared, so that
//! monscope can explain each decision. These calls do not affect the protocol, so you can skip them on a first reading.

pub mod branches;
mod clock;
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
mod state;
mod time;
pub mod tracker;

pub use branches::Branch;
pub use clock::{ClockOffset, LeaseState};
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
