//! Parses `ceph quorum_status`, and `ceph report`, which includes the same fields.

use super::{ParseResult, parse_monmap};
use crate::scenario::syntax::Node;

pub(super) fn parse_json(node: &Node<'_>) -> Option<ParseResult> {
    let has_mons_field = node.get("monmap")?.get("mons").is_some();
    has_mons_field.then(|| parse_monmap(node))
}
