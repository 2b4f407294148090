//! Identifies Ceph output that lists no monitors, and suggests what to paste instead.

use crate::scenario::syntax::{Node, quoted};
use crate::text::{LocalizedText, phrase};

/// Adds advice to `message` on which command's output to paste instead.
pub fn with_advice(message: LocalizedText) -> LocalizedText {
    message.with("instead", phrase::PrintedInstead)
}

/// Returns a message that identifies JSON output without monitors, and suggests another command.
pub(crate) fn for_json(doc: &Node<'_>) -> LocalizedText {
    let has_field = |name: &str| doc.get(name).is_some();
    if has_field("num_mons") {
        return with_advice(phrase::PrintedMonStat.into());
    }
    let description = if has_field("monmap") || has_field("pgmap") || has_field("servicemap") {
        phrase::PrintedStatusJson.into()
    } else if has_field("checks") && has_field("status") {
        quoted("ceph health -f json")
    } else if has_field("nodes") || has_field("osds") || has_field("pools") {
        phrase::PrintedOsds.into()
    } else if has_field("half_life") || has_field("reports") {
        quoted("connection scores dump")
    } else {
        return with_advice(phrase::PrintedNeither.into());
    };
    no_monitors_hint(description)
}

/// Returns whether `text` is monitor JSON that is cut off, or has parts replaced by an ellipsis.
pub(crate) fn is_truncated(text: &str) -> bool {
    let has_monitor_field = ["\"monmap\"", "\"election_epoch\"", "\"mons\""].iter().any(|field| text.contains(field));
    if !has_monitor_field {
        return false;
    }
    let has_unclosed_brace = text.matches('{').count() > text.matches('}').count();
    has_unclosed_brace || text.lines().any(|line| matches!(line.trim(), "..." | "…" | "[...]"))
}

/// Returns a hint for text output without usable monitors, or `None` if it does not look like Ceph output.
pub(crate) fn for_text(text: &str) -> Option<LocalizedText> {
    let contains = |part: &str| text.contains(part);
    if contains("\"monmap\"") || contains("\"mons\"") {
        return Some(phrase::PrintedBetween.into());
    }

    let description = if (contains("cluster:") && contains("health:")) || (contains("services:") && contains("mon:")) {
        phrase::PrintedStatus.into()
    } else if contains("HEALTH_OK") || contains("HEALTH_WARN") || contains("HEALTH_ERR") {
        quoted("ceph health")
    } else if (contains("WEIGHT") && contains("TYPE NAME")) || contains("osdmap e") || contains("osds: ") {
        phrase::PrintedOsds.into()
    } else if contains("ceph version ") {
        quoted("ceph version")
    } else {
        return None;
    };
    Some(no_monitors_hint(description))
}

fn no_monitors_hint(description: LocalizedText) -> LocalizedText {
    with_advice(phrase::PrintedNoMons.with("what", description))
}
