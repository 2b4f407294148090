//! Parses `ceph node ls`, which lists the daemons on each host.

use super::super::summary::{ListedMon, Summary};
use super::ParseResult;
use crate::scenario::syntax::Node;

pub(super) fn parse_json(node: &Node<'_>) -> Option<ParseResult> {
    let mut summary = Summary { command: "ceph node ls", ..Summary::default() };
    for host in node.get("mon")?.fields().ok()? {
        // Accept only lists of names, because `ceph versions` has the same keys with counts as values.
        let host_mons: Option<Vec<ListedMon>> =
            host.value.items().iter().map(|name| parse_mon(&Node::root(name))).collect();
        summary.mons.extend(host_mons?);
    }
    summary.finish()
}

fn parse_mon(node: &Node<'_>) -> Option<ListedMon> {
    Some(ListedMon::new(node.as_text()?, None))
}
