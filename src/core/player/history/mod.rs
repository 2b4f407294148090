//! Seeking within a run, and the keyframes that make it fast.

mod fork;
pub(super) mod keyframes;
pub(crate) mod seek;
