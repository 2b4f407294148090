//! The simulated network in virtual time: it owns the monitors, the clock and all that is left to chance.
//!
//! * [`world`]: the whole of it; takes one entry from the queue at a time.
//! * [`queue`]: what is to happen, in one explicit order.
//! * [`random`]: one seeded generator, split into a stream for each link and purpose.
//! * [`network`]: links, cuts, and the messages on their way.
//! * [`cluster`]: what a cluster is made of when it starts.
//! * [`action`]: what people can do to cluster and network; [`fault`] carries it out.
//! * [`trace`]: every fact, typed, with its cause.
//! * [`timeout_cause`]: what a timer waited for in vain, and what explains it.
//! * [`invariants`]: the properties that must hold in every reachable state, checked as it runs.

pub mod action;
pub mod cluster;
pub mod fault;
pub mod invariants;
pub mod network;
pub mod queue;
pub mod random;
pub mod timeout_cause;
pub mod trace;
pub mod world;

pub use crate::compat::sim::*;
pub use action::{Action, Address, BadAction, Deed, HealLink};
pub use cluster::{Cluster, MonSpec, Starts};
pub use invariants::Property;
pub use network::{How, Network, Session, Share};
pub use queue::{Due, Queue};
pub use random::{Chance, Purpose};
pub use trace::{Event, EventId, EventKind, Loss, Trace};
pub use world::World;
