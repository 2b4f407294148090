//! `ceph node ls`: which daemons run on which host.

use super::super::named::{Mon, Named};
use super::Found;
use crate::scenario::syntax::Node;

pub(super) fn json(node: &Node<'_>) -> Option<Found> {
    let mut named = Named { command: "ceph node ls", ..Named::default() };
    for host in node.get("mon")?.fields().ok()? {
        // `ceph versions` has the same keys, but with counts instead of lists of names.
        let names: Option<Vec<Mon>> = host.value.items().iter().map(|name| mon(&Node::root(name))).collect();
        named.mons.extend(names?);
    }
    named.finish()
}

fn mon(node: &Node<'_>) -> Option<Mon> {
    Some(Mon::new(node.as_text()?, None))
}
