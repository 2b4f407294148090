//! Tests of whole clusters.

use super::taken;

pub(super) mod joining;
pub(super) mod modern;
