//! A model checker: explores every reachable state of a few electors, in both editions. Probing and Paxos are not
//! modeled.
//!
//! Each link delivers messages in order, with arbitrary delay. Election timers can fire at any moment, as can the
//! election calls, losses and restarts that the configuration allows. Every transition is checked against SAFE-1 to 5,
//! 6a, 7 and Ceph's assertions.
//!
//! A single monitor has few states, so this custom search memoizes its reaction to each input, which makes a transition
//! about 20 times cheaper.

mod adapter;
mod cluster;
mod interner;
mod node;
mod search;

pub use adapter::{Message, Rules};
pub use cluster::SearchConfig;
pub use search::{GOALS, Goal, SearchResult, TraceStep, search};
