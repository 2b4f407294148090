//! Parses `connection scores dump`, in which each monitor reports which peers answer its pings.

use super::super::facts::new_observation;
use super::{ParseResult, ParsedOutput, integer_field};
use crate::scenario::syntax::{Node, Value};
use crate::status_import::observation::{Fact, Observation, rank_placeholder};

pub(super) fn parse_json(node: &Node<'_>) -> Option<ParseResult> {
    let own_rank = integer_field(node, "rank");
    let mut observations = Vec::new();
    for report in child_values(node.get("reports")?.value).map(Node::root) {
        let Some(rank) = integer_field(&report, "rank") else { continue };
        let Some(peers) = report.get("peer_scores") else { continue };
        for peer in child_values(peers.value).map(Node::root) {
            let is_alive = peer.get("peer_alive")?.bool().ok()?;
            let peer_rank = integer_field(&peer, "peer_rank")?;
            let fact = Fact::Ping { is_alive, is_firsthand: own_rank == Some(rank) };
            let ping = new_observation(fact, vec![rank_placeholder(peer_rank)]);
            observations.push(Observation { reporter: Some(rank_placeholder(rank)), ..ping });
        }
    }
    Some(Ok(ParsedOutput { observations, ..ParsedOutput::default() }))
}

/// Iterates over the values of an object or list. Older releases repeat one key in an object, and newer ones print a
/// list.
fn child_values(value: &Value) -> impl Iterator<Item = &Value> {
    value.fields().iter().map(|field| &field.value).chain(value.items())
}
