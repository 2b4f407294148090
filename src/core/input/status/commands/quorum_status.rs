//! Parses `ceph quorum_status`, and `ceph report`, which includes the same fields.

use super::{Found, map_of};
use crate::scenario::syntax::Node;

pub(super) fn json(node: &Node<'_>) -> Option<Found> {
    node.get("monmap")?.get("mons")?;
    Some(map_of(node))
}
