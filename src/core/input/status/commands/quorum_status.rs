//! `ceph quorum_status`, and `ceph report`, which has the same fields among many others.

use super::{Found, map_of};
use crate::scenario::syntax::Node;

pub(super) fn json(node: &Node<'_>) -> Option<Found> {
    node.get("monmap")?.get("mons")?;
    Some(map_of(node))
}
