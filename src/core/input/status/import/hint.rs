//! Identifies Ceph output that lists no monitors, and suggests what to paste instead.

use crate::scenario::syntax::{Node, quoted};
use crate::text::{Phrase, Said};

pub(crate) fn instead(said: Said) -> Said {
    said.with("instead", Phrase::PrintedInstead)
}

/// Returns a message that identifies JSON output without monitors, and suggests another command.
pub(crate) fn of_json(doc: &Node<'_>) -> Said {
    let has = |name: &str| doc.get(name).is_some();
    if has("num_mons") {
        return instead(Phrase::PrintedMonStat.into());
    }
    let what = if has("monmap") || has("pgmap") || has("servicemap") {
        Phrase::PrintedStatusJson.into()
    } else if has("checks") && has("status") {
        quoted("ceph health -f json")
    } else if has("nodes") || has("osds") || has("pools") {
        Phrase::PrintedOsds.into()
    } else if has("half_life") || has("reports") {
        quoted("connection scores dump")
    } else {
        return instead(Phrase::PrintedNeither.into());
    };
    no_monitors(what)
}

/// Returns whether `text` is monitor JSON that is cut off, or has parts replaced by an ellipsis.
pub(crate) fn is_cut_off(text: &str) -> bool {
    let has_field = ["\"monmap\"", "\"election_epoch\"", "\"mons\""].iter().any(|field| text.contains(field));
    let count = |sign: char| text.matches(sign).count();
    has_field && (count('{') > count('}') || text.lines().any(|line| matches!(line.trim(), "..." | "…" | "[...]")))
}

/// Returns a hint for text output without usable monitors, or `None` if it does not look like Ceph output.
pub(crate) fn of_text(text: &str) -> Option<Said> {
    let has = |part: &str| text.contains(part);
    if has("\"monmap\"") || has("\"mons\"") {
        return Some(Phrase::PrintedBetween.into());
    }
    let what = if has("cluster:") && has("health:") || has("services:") && has("mon:") {
        Phrase::PrintedStatus.into()
    } else if has("HEALTH_OK") || has("HEALTH_WARN") || has("HEALTH_ERR") {
        quoted("ceph health")
    } else if has("WEIGHT") && has("TYPE NAME") || has("osdmap e") || has("osds: ") {
        Phrase::PrintedOsds.into()
    } else if has("ceph version ") {
        quoted("ceph version")
    } else {
        return None;
    };
    Some(no_monitors(what))
}

fn no_monitors(what: Said) -> Said {
    instead(Phrase::PrintedNoMons.with("what", what))
}
