//! The pure core of monscope.
//!
//! It contains no networking, reads no clock, draws no random number of its own and names no web crate: inputs go
//! in, effects and the *decision* that was taken come out. Arrows point one way:
//!
//! ```text
//! mon  <-  sim  <-  scenario  <-  player  <-  view          (and the page, outside this crate)
//! ```
//!
//! * [`mon`]: one monitor, readable beside Ceph's `src/mon`.
//! * [`sim`]: virtual time, the network between monitors, faults, the trace, invariants.
//! * [`scenario`]: the documents people write or paste, as text, JSON or what Ceph printed.
//! * [`paste`]: whatever people bring along: the same documents, with other things around them.
//! * [`logs`]: what monitors wrote into their logs, as the run that it was.
//! * [`player`]: plays a scenario without a page: steps, goes back, keeps score.
//! * [`view`]: what eyes and ears get at an instant.
//! * [`text`]: every sentence for people, in tables.

mod compat;
pub mod logs;
pub mod mon;
pub mod paste;
pub mod player;
pub mod scenario;
mod shell;
pub mod sim;
pub mod text;
pub mod view;

#[doc(hidden)]
#[allow(deprecated, reason = "released paths")]
pub use compat::{frame, order, phrase, play, words};
