//! The one choice of monmap and quorum among the observations, and the scenario that simulates that choice.

mod monmap;
mod quorum;
mod scenario;

pub(crate) use monmap::{choose_monmap, is_own_cluster, is_unrelated};
pub(crate) use quorum::{Claim, StatusClaims};
pub(super) use scenario::derive_scenario;
