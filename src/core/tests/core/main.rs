//! Tests of whole simulated clusters: safety, liveness, and the claims of stories.

mod broken_links;
mod comparisons;
mod field;
mod gallery;
mod liveness;
mod mistakes;
mod phases;
mod remarks;
mod soak;
mod stories;
mod stretch;
mod traces;
mod two_victories;
