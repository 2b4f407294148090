//! Parses monitors from the Rook operator's log and from the `rook-ceph-mon-endpoints` ConfigMap.

use super::super::summary::{ListedMon, Summary};
use super::{LineCursor, ParseResult};

/// Parses a logged Go struct: `{Quorum:[0 2] MonMap:{Mons:[{Name:a Rank:0 Address:10.0.0.1:6790/0} …]}}`.
pub(super) fn parse_go_struct(lines: &LineCursor<'_>) -> Option<ParseResult> {
    let line = lines.current_line();
    let quorum = line.split_once("Quorum:[").and_then(|(_, rest)| rest.split(']').next())?;
    let quorum_ranks: Vec<usize> = quorum.split(' ').filter_map(|rank| rank.parse().ok()).collect();

    let mut summary = Summary { command: "rook-ceph-operator", ..Summary::default() };
    for entry in line.split("{Name:").skip(1) {
        let (name, rest) = entry.split_once(" Rank:")?;
        let (rank, rest) = rest.split_once(" Address:")?;
        let rank: usize = rank.parse().ok()?;
        let addr = rest.split(['}', ' ']).next()?;
        let mon = ListedMon::new(name, Some(quorum_ranks.contains(&rank))).with_addr(addr);
        summary.mons.push(ListedMon { rank: Some(rank), ..mon });
    }
    summary.finish()
}

/// Parses an endpoint list such as `d=10.96.11.203:6789,a=10.96.11.231:6789`.
pub(super) fn parse_endpoints(lines: &LineCursor<'_>) -> Option<ParseResult> {
    let line = lines.current_line();
    // Outside the ConfigMap's `data:` field, require two endpoints, because a single `name=address` may be unrelated
    // text.
    let min_endpoints = if line.contains("data:") { 1 } else { 2 };
    let mut mons =
        line.split([' ', '"', '\'']).filter_map(parse_endpoint_list).find(|mons| mons.len() >= min_endpoints)?;

    // Mark a monitor as down if a later line says that it is out of quorum.
    const MAX_LINES: usize = 400;
    let missing_names: Vec<&str> =
        lines.lines_ahead(MAX_LINES).iter().filter_map(|line| parse_missing_mon(line)).collect();
    if !missing_names.is_empty() {
        for mon in &mut mons {
            mon.is_up = Some(!missing_names.contains(&mon.name.as_str()));
        }
    }
    Summary { command: "rook-ceph-mon-endpoints", mons, is_quorum_assumed: true, ..Summary::default() }.finish()
}

fn parse_endpoint_list(word: &str) -> Option<Vec<ListedMon>> {
    let list = word.strip_prefix("map[data:").or_else(|| word.strip_prefix("data:")).unwrap_or(word);
    list.split(',').map(parse_endpoint).collect()
}

fn parse_endpoint(entry: &str) -> Option<ListedMon> {
    let (name, addr) = entry.split_once('=')?;
    let (host, port) = addr.rsplit_once(':')?;
    let is_host = host.contains(['.', ':']) && host.chars().all(|c| c.is_ascii_hexdigit() || ".:[]xX*".contains(c));
    if name.is_empty() || !is_host || port.parse::<u16>().is_err() {
        return None;
    }
    Some(ListedMon::new(name, None).with_addr(addr))
}

/// Parses the monitor's name from `op-mon: mon "c" not found in quorum`.
fn parse_missing_mon(line: &str) -> Option<&str> {
    if !line.to_ascii_lowercase().contains("not found in quorum") {
        return None;
    }
    let (_, rest) = line.split_once(" mon ")?;
    rest.split([' ', '"']).find(|name| !name.is_empty())
}
