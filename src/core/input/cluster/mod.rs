//! The one choice of monmap and quorum among the observations.

mod monmap;
mod quorum;

pub(crate) use monmap::{choose_monmap, is_own_cluster, is_unrelated};
pub(crate) use quorum::{Claim, StatusClaims};
