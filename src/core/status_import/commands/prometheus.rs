//! Parses the monitors and their quorum status from Ceph's Prometheus metrics.

use super::super::summary::{ListedMon, Summary};
use super::versions::parse_release;
use super::{LineCursor, ParseResult};

const METADATA_METRIC: &str = "ceph_mon_metadata{";

/// Parses `ceph_mon_metadata{ceph_daemon="mon.a",hostname="a",public_addr="10.0.0.1",rank="0",…} 1.0` and
/// `ceph_mon_quorum_status{ceph_daemon="mon.a"} 1.0`.
pub(super) fn parse_text(lines: &LineCursor<'_>) -> Option<ParseResult> {
    const MAX_LINES: usize = 200;
    // Each monitor has a metadata line. Parse all of them once, at the first.
    if lines.lines_above(MAX_LINES).any(|line| line.contains(METADATA_METRIC)) {
        return None;
    }

    let mut summary = Summary { command: "ceph_mon_metadata", is_modern: true, ..Summary::default() };
    let quorum_statuses: Vec<(String, bool)> = lines.lines_around(MAX_LINES).filter_map(parse_quorum_status).collect();
    for line in lines.lines_ahead(MAX_LINES).iter().filter(|line| line.contains(METADATA_METRIC)) {
        let name = parse_mon_name(line)?;
        let is_up = quorum_statuses.iter().find(|(other_name, _)| *other_name == name).map(|(_, is_up)| *is_up);
        let addr = label_value(line, "public_addr").unwrap_or_default();
        let rank = label_value(line, "rank").and_then(|rank| rank.parse().ok());
        let release = label_value(line, "ceph_version").and_then(parse_release);
        summary.mons.push(ListedMon { rank, release, ..ListedMon::new(&name, is_up).with_addr(addr) });
    }
    summary.finish()
}

fn parse_quorum_status(line: &str) -> Option<(String, bool)> {
    let (_, labels_and_value) = line.split_once("ceph_mon_quorum_status{")?;
    let (_, value) = labels_and_value.rsplit_once('}')?;
    Some((parse_mon_name(line)?, value.trim().starts_with('1')))
}

fn parse_mon_name(line: &str) -> Option<String> {
    Some(label_value(line, "ceph_daemon")?.trim_start_matches("mon.").to_owned())
}

fn label_value<'a>(line: &'a str, name: &str) -> Option<&'a str> {
    let (_, rest) = line.split_once(&[name, "=\""].concat())?;
    rest.split('"').next()
}
