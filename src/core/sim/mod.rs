//! The discrete-event simulator, which owns the monitors, the network, virtual time and all randomness.
//!
//! * [`world`]: the simulation state, advanced one queue entry at a time.
//! * [`queue`]: scheduled work, in a deterministic order.
//! * [`random`]: a seeded generator, split into one stream per link and purpose.
//! * [`network`]: links, cuts and messages in flight.
//! * [`cluster`]: the initial configuration.
//! * [`action`]: faults and operator commands; [`fault`] applies them.
//! * [`trace`]: the event log, with the cause of each event.
//! * [`timeout_cause`]: finds the event that explains a timeout.
//! * [`invariants`]: safety properties, checked during the run.
//! * `limits`: the limits at which a run stops.

pub mod action;
pub mod cluster;
pub mod fault;
pub mod invariants;
pub(crate) mod limits;
pub mod network;
pub mod queue;
pub mod random;
pub mod timeout_cause;
pub mod trace;
pub mod world;

pub use action::{Action, Address, BadAction, Deed, HealLink};
pub use cluster::{Cluster, MonSpec, Starts};
pub use invariants::Property;
pub use network::{How, Network, Session, Share};
pub use queue::{Due, Queue};
pub use random::{Chance, Purpose};
pub use trace::{Event, EventId, EventKind, Loss, Trace};
pub use world::World;
