//! Parses `ceph node ls`, which lists the daemons on each host.

use super::super::summary::{ListedMon, Summary};
use super::ParseResult;
use crate::scenario::syntax::Node;

pub(super) fn parse_json(node: &Node<'_>) -> Option<ParseResult> {
    let mut summary = Summary { command: "ceph node ls", ..Summary::default() };
    for host in node.get("mon")?.fields().ok()? {
        // Accept only lists of names, because `ceph versions` has the same keys with counts as values.
        for name in host.value.items() {
            summary.mons.push(parse_mon(&Node::root(name))?);
        }
    }
    summary.finish()
}

fn parse_mon(node: &Node<'_>) -> Option<ListedMon> {
    Some(ListedMon::new(node.as_text()?, None))
}
