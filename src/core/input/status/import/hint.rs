//! What to paste instead: most of what Ceph prints lists no monitors.

use crate::scenario::syntax::{Node, quoted};
use crate::text::{Phrase, Said};

pub(crate) fn instead(said: Said) -> Said {
    said.with("instead", Phrase::PrintedInstead)
}

/// What an object of JSON without monitors is, in a sentence that says what to do.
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

/// Is this JSON about monitors of which parts are missing: the end, or what somebody replaced by dots?
pub(crate) fn is_cut_off(text: &str) -> bool {
    let has_field = ["\"monmap\"", "\"election_epoch\"", "\"mons\""].iter().any(|field| text.contains(field));
    let count = |sign: char| text.matches(sign).count();
    has_field && (count('{') > count('}') || text.lines().any(|line| matches!(line.trim(), "..." | "…" | "[...]")))
}

/// The same for a text, when it looks like something of Ceph's.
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
