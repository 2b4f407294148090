//! A cluster of Ceph monitors on a simulated network.
//!
//! With `monscope-mon`, this is the whole election core. That crate models one monitor as a state machine. This one is
//! a discrete-event simulator, which owns the monitors, the network, virtual time and all randomness. The crates above
//! it only describe, play and show its runs. Its API is unstable; `monscope-core` has the supported one.
//!
//! Start reading at [`World::step`], which delivers one message or fires one timer, and at [`World::act`], which
//! applies a fault.
//!
//! * `world`: the simulation state, advanced one queue entry at a time.
//! * `queue`: scheduled work, in a deterministic order.
//! * `random`: a seeded generator, split into one stream per link and purpose.
//! * `network`: links, cuts and messages in flight.
//! * `cluster`: the initial configuration.
//! * `action`: faults and operator commands; `fault` applies them, and `possible` tells if they would have an effect.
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
pub use network::{Flight, HELD_MAX, How, Link, LinkState, Network, Session, Share, Wire, all_links};
pub use queue::{Queue, Task};
pub use random::{Purpose, RandomStream};
pub use trace::{EVENTS_KEPT, Event, EventId, EventKind, Loss, MARKS_KEPT, Payload, Trace};
pub use world::{EventDetail, EventFilter, Skew, SyncSetback, World};
