//! Seeking within a run, and the keyframes that make it fast.

pub(crate) mod abandoned_run;
pub(super) mod keyframes;
pub(crate) mod seek;
