//! Reconstructs elections, outages and incidents from the events of all logs.

pub(super) mod changes;
pub(super) mod clocks;
pub(super) mod elections;
pub(super) mod episodes;
pub(super) mod incidents;
pub(super) mod links;
mod losses;
pub(super) mod merge;
pub(super) mod outages;
mod probing;
pub(super) mod skew;
pub(super) mod stalls;
pub(super) mod states;
pub(super) mod times;
pub(super) mod victories;
pub(super) mod votes;
pub(super) mod zones;
