//! Detects input that mixes two clusters in a way that cannot be separated again.

use std::collections::BTreeMap;

use monscope_core::scenario::is_uuid;
use monscope_core::status_import::cluster::ClusterView;

use super::observation::{Evidence, Fact, Message, Observation};

/// Maximum number of (monitor, fsid) pairs to compare. This bounds the work on corrupt input that names many monitors.
const MAX_CLAIMS: usize = 256;

/// A monitor's fsid, according to one file.
struct FsidClaim<'a> {
    file: usize,
    monitor: &'a str,
    fsid: &'a str,
    is_from_log: bool,
}

/// Returns the indexes of two files that belong to different clusters.
pub(super) fn find_conflicting_files(evidence: &Evidence) -> Option<[usize; 2]> {
    find_mixed_folders(evidence).or_else(|| find_mixed_fsids(evidence))
}

/// Finds two files in folders named after different fsids, as in cephadm's `/var/log/ceph/FSID`.
///
/// Outside a `ceph` folder, a UUID might name a pod or an attachment instead, so the files conflict only if they also
/// mention the same monitor.
fn find_mixed_folders(evidence: &Evidence) -> Option<[usize; 2]> {
    let mut first_fsid_by_monitors: BTreeMap<&[String], (&str, usize)> = BTreeMap::new();
    for observation in &evidence.observations {
        let file = observation.source.file;
        let mut folders = evidence.files[file].split(['/', '\\']).rev().skip(1);
        let Some(fsid) = folders.find(|folder| is_uuid(folder)) else { continue };
        let is_cephadm = folders.next() == Some("ceph");
        if !is_cephadm && observation.monitors.is_empty() {
            continue;
        }

        // All of cephadm's folders share one key, so that any two of them are compared.
        let key: &[String] = if is_cephadm { &[] } else { &observation.monitors };
        let (first_fsid, first_file) = *first_fsid_by_monitors.entry(key).or_insert((fsid, file));
        if first_fsid != fsid {
            return Some([first_file, file]);
        }
    }
    None
}

/// Finds two files with different fsids whose contents cannot be kept apart: either they use the same monitor name, or
/// one is a log and their monitors are unrelated.
fn find_mixed_fsids(evidence: &Evidence) -> Option<[usize; 2]> {
    let are_inseparable = |a: &FsidClaim<'_>, b: &FsidClaim<'_>| {
        let involves_log = a.is_from_log || b.is_from_log;
        a.monitor == b.monitor || (involves_log && are_unrelated(evidence, [a.monitor, b.monitor]))
    };

    let claims = collect_claims(evidence);
    for a in &claims {
        for b in &claims {
            if a.file < b.file && a.fsid != b.fsid && are_inseparable(a, b) {
                return Some([a.file, b.file]);
            }
        }
    }
    None
}

fn collect_claims(evidence: &Evidence) -> Vec<FsidClaim<'_>> {
    let status_observations = evidence
        .observations
        .iter()
        .filter(|observation| matches!(observation.fact, Fact::Answer(_) | Fact::Quorum(_)));

    let mut claims = BTreeMap::new();
    for observation in status_observations.chain(latest_fsid_lines(evidence)) {
        let Some(fsid) = observation.value().or_else(|| observation.monmap()?.fsid.as_deref()) else { continue };
        // Skip redacted and placeholder fsids, which would appear to conflict with the real one.
        if !is_uuid(fsid) || fsid.starts_with("00000000-") {
            continue;
        }

        let file = observation.source.file;
        let is_from_log = observation.is_message(Message::Fsid);
        for monitor in observation.monitors.iter().filter(|name| !name.is_empty()) {
            claims.entry((monitor, fsid, is_from_log)).or_insert(FsidClaim { file, monitor, fsid, is_from_log });
        }
    }
    claims.into_values().take(MAX_CLAIMS).collect()
}

/// Returns only a monitor's latest fsid in each folder: a recreated monitor has its former fsid in its older logs.
fn latest_fsid_lines(evidence: &Evidence) -> impl Iterator<Item = &Observation> {
    let mut latest_lines: BTreeMap<(&str, &[String]), &Observation> = BTreeMap::new();
    for line in evidence.observations.iter().filter(|observation| observation.is_message(Message::Fsid)) {
        let folder = evidence.files[line.source.file].rsplit_once(['/', '\\']).map_or("", |(folder, _)| folder);
        let latest_line = latest_lines.entry((folder, &line.monitors)).or_insert(line);
        if line.is_after(latest_line) {
            *latest_line = line;
        }
    }
    latest_lines.into_values()
}

/// Whether both monitors have peers, but never appear in the same monmap or election. This excludes a monitor created
/// with the wrong fsid, which shares a monmap with its intended cluster or has no peers.
fn are_unrelated(evidence: &Evidence, monitors: [&str; 2]) -> bool {
    // For each monmap or election with several monitors, whether it includes each of the two.
    let mut memberships: Vec<[bool; 2]> = Vec::new();
    for observation in &evidence.observations {
        if let Some(monmap) = observation.monmap()
            && monmap.members.len() > 1
        {
            memberships.push(monitors.map(|name| monmap.member(name).is_some()));
        } else if matches!(observation.fact, Fact::Election(_)) && observation.monitors.len() > 1 {
            memberships.push(monitors.map(|name| observation.is_about(name)));
        }
    }

    memberships.contains(&[true, false]) && memberships.contains(&[false, true]) && !memberships.contains(&[true, true])
}
