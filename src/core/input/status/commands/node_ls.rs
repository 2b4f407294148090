//! `ceph node ls`: which daemons run on which host.

use super::super::summary::{Mon, Summary};
use super::ParseResult;
use crate::scenario::syntax::Node;

pub(super) fn parse_json(node: &Node<'_>) -> Option<ParseResult> {
    let mut summary = Summary { command: "ceph node ls", ..Summary::default() };
    for host in node.get("mon")?.fields().ok()? {
        // `ceph versions` has the same keys, but with counts instead of lists of names.
        let host_mons: Option<Vec<Mon>> = host.value.items().iter().map(|name| parse_mon(&Node::root(name))).collect();
        summary.mons.extend(host_mons?);
    }
    summary.finish()
}

fn parse_mon(node: &Node<'_>) -> Option<Mon> {
    Some(Mon::new(node.as_text()?, None))
}
