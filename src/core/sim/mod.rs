//! The discrete-event simulator, which owns the monitors, the network, virtual time and all randomness.
//!
//! * `world`: the simulation state, advanced one queue entry at a time.
//! * `queue`: scheduled work, in a deterministic order.
//! * `random`: a seeded generator, split into one stream per link and purpose.
//! * `network`: links, cuts and messages in flight.
//! * `cluster`: the initial configuration.
//! * `action`: faults and operator commands; `fault` applies them.
//! * `trace`: the event log, with the cause of each event.
//! * `timeout_cause`: finds the event that explains a timeout.
//! * `invariants`: safety properties, checked during the run.
//! * `limits`: the limits at which a run stops.

mod action;
mod cluster;
mod fault;
mod invariants;
pub mod limits;
mod network;
mod possible;
mod queue;
mod random;
mod timeout_cause;
mod trace;
mod world;

pub use action::{Action, BadAction, HealLink, MessageOp, MessageRef};
pub use cluster::{Cluster, MonSet, MonSpec, Starts, default_addr, default_name};
pub use invariants::Property;
pub(crate) use network::all_links;
pub use network::{Flight, HELD_MAX, How, Link, LinkState, Network, Session, Share, Wire};
pub(crate) use queue::{Queue, Task};
pub use random::{Purpose, RandomStream};
pub use trace::{EVENTS_KEPT, Event, EventId, EventKind, Loss, MARKS_KEPT, Payload, Trace};
pub use world::{EventDetail, SyncSetback, World};
pub(crate) use world::{EventFilter, Skew};
