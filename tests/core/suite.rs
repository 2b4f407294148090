//! Tests of whole simulated clusters: safety, liveness, and the claims of stories, lessons and explanations.
#![cfg(not(target_arch = "wasm32"))]

mod broken_links;
mod comparisons;
mod course;
mod episodes;
mod field;
mod gallery;
mod hand_in;
mod liveness;
mod phases;
mod rules;
mod share;
mod soak;
mod stories;
mod stretch;
mod takeover;
mod traces;
mod two_victories;
