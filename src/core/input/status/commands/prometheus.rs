//! Parses the monitors and their quorum status from Ceph's Prometheus metrics.

use super::super::named::{Mon, Named};
use super::{Found, Lines};

const METADATA: &str = "ceph_mon_metadata{";

/// Parses `ceph_mon_metadata{ceph_daemon="mon.a",hostname="a",public_addr="10.0.0.1",rank="0",…} 1.0` and
/// `ceph_mon_quorum_status{ceph_daemon="mon.a"} 1.0`.
pub(super) fn text(lines: &Lines<'_>) -> Option<Found> {
    const LENGTH: usize = 200;
    if lines.above(LENGTH).any(|line| line.contains(METADATA)) {
        return None;
    }
    let mut named = Named { command: "ceph_mon_metadata", is_modern: true, ..Named::default() };
    let quorum: Vec<(String, bool)> = lines.near(LENGTH).filter_map(is_in).collect();
    for line in lines.on(LENGTH).iter().filter(|line| line.contains(METADATA)) {
        let name = name_of(line)?;
        let is_up = quorum.iter().find(|(other, _)| *other == name).map(|(_, is_up)| *is_up);
        let mon = Mon::new(&name, is_up).at(label(line, "public_addr").unwrap_or_default());
        named.mons.push(Mon { rank: label(line, "rank").and_then(|rank| rank.parse().ok()), ..mon });
    }
    named.finish()
}

fn is_in(line: &str) -> Option<(String, bool)> {
    let (_, value) = line.split_once("ceph_mon_quorum_status{")?.1.rsplit_once('}')?;
    Some((name_of(line)?, value.trim().starts_with('1')))
}

fn name_of(line: &str) -> Option<String> {
    Some(label(line, "ceph_daemon")?.trim_start_matches("mon.").to_owned())
}

fn label<'a>(line: &'a str, name: &str) -> Option<&'a str> {
    line.split_once(&[name, "=\""].concat())?.1.split('"').next()
}
