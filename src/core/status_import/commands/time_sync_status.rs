//! Parses `ceph time-sync-status`, which shows each monitor's clock skew relative to the leader.

use super::super::facts::new_observation;
use super::{ParseResult, ParsedOutput, text_field};
use crate::scenario::syntax::Node;
use crate::status_import::observation::{Fact, Quorum};

pub(super) fn parse_json(node: &Node<'_>) -> Option<ParseResult> {
    let mut observations = Vec::new();
    let mut members = Vec::new();
    for field in node.get("time_skew_status")?.fields().ok()? {
        let monitor = Node::root(&field.value);
        members.push(field.name.clone());
        if text_field(&monitor, "health").is_some_and(|health| health != "HEALTH_OK") {
            let fact = Fact::ClockSkew(read_skew_secs(&monitor));
            observations.push(new_observation(fact, vec![field.name.clone()]));
        }
    }

    // Record the listed monitors as the quorum, because the leader measures every member, including itself.
    observations.push(new_observation(Fact::Quorum(Quorum { is_from_health: true, ..Quorum::default() }), members));
    Some(Ok(ParsedOutput { observations, ..ParsedOutput::default() }))
}

/// Returns the number in a `details` field such as `clock skew 0.2s > max 0.05s`.
fn read_skew_secs(monitor: &Node<'_>) -> Option<String> {
    let details = text_field(monitor, "details")?;
    let skew_secs = details.strip_prefix("clock skew ")?.split('s').next()?;
    // The page already has this parser. That of `f64` would add 13 kB.
    skew_secs.parse::<serde_json::Number>().is_ok().then(|| skew_secs.to_owned())
}
