//! Chooses one monmap and one quorum from the observations, and derives the scenario that simulates them.

mod monmap;
mod quorum;
mod ranks;
mod scenario;
mod view;

pub use monmap::{choose_monmap, is_monmap_outdated, is_stray_solo_monmap, is_unrelated};
pub use quorum::{MAX_HEALTH_LAG_SECS, QuorumClaim, StatusClaims};
pub(super) use ranks::natural_sort_key;
pub use ranks::{Ranking, rank_members};
pub(super) use scenario::derive_scenario;
pub use view::ClusterView;

/// Whether both values are present and unequal.
pub fn known_to_differ<T: PartialEq>(a: &Option<T>, b: &Option<T>) -> bool {
    a.is_some() && b.is_some() && a != b
}
