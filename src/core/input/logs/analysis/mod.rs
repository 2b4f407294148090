//! What happened, from what many lines say.

pub(super) mod clocks;
pub(super) mod elections;
pub(super) mod findings;
pub(super) mod incidents;
pub(super) mod links;
pub(super) mod losses;
pub(super) mod merge;
pub(super) mod outages;
pub(super) mod outside;
pub(super) mod skew;
pub(super) mod stalls;
pub(super) mod states;
pub(super) mod times;
pub(super) mod verdict;
pub(super) mod victories;
pub(super) mod votes;
