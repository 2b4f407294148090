//! Single-step tests of one monitor, for edge cases that cluster runs rarely or never reach.

use super::taken;

pub(super) mod editions;
pub(super) mod forged;
mod harness;
pub(super) mod learning;
pub(super) mod steps;
pub(super) mod values;
