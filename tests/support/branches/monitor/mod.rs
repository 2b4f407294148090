//! A monitor's single steps, with the exact effects they have: the corners that no story comes to, or not often.

use super::taken;

mod bench;
pub(super) mod editions;
pub(super) mod forged;
pub(super) mod learning;
pub(super) mod steps;
pub(super) mod values;
