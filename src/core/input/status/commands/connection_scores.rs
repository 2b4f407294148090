//! `connection scores dump`: each monitor's report of which peers answer its pings.

use super::super::facts::observed;
use super::{Found, Parsed, whole_of};
use crate::input::observation::{Fact, Observation, unnamed};
use crate::scenario::syntax::{Node, Value};

pub(super) fn json(node: &Node<'_>) -> Option<Found> {
    let own_rank = whole_of(node, "rank");
    let mut facts = Vec::new();
    for report in entries(node.get("reports")?.value) {
        let report = Node::root(report);
        let (Some(rank), Some(peers)) = (whole_of(&report, "rank"), report.get("peer_scores")) else { continue };
        for peer in entries(peers.value).map(Node::root) {
            let is_alive = peer.get("peer_alive")?.bool().ok()?;
            let fact = Fact::Ping { is_alive, is_firsthand: own_rank == Some(rank) };
            let ping = observed(fact, vec![unnamed(whole_of(&peer, "peer_rank")?)]);
            facts.push(Observation { reporter: Some(unnamed(rank)), ..ping });
        }
    }
    Some(Ok(Parsed { facts, ..Parsed::default() }))
}

/// Older releases repeat one key in an object, and newer ones print a list.
fn entries(value: &Value) -> impl Iterator<Item = &Value> {
    value.fields().iter().map(|field| &field.value).chain(value.items())
}
