//! Detects input that mixes two clusters in a way that cannot be separated again.

use std::collections::BTreeMap;

use super::observation::{Evidence, Fact, Message, Observation};
use crate::shell::is_uuid;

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
    evidence.observations.iter().find_map(|observation| {
        let file = observation.source.file;
        let mut folders = evidence.files[file].split(['/', '\\']).rev().skip(1).skip_while(|part| !is_uuid(part));
        let (fsid, is_cephadm) = (folders.next()?, folders.next() == Some("ceph"));
        let key = if is_cephadm { &[] } else { Some(&observation.monitors[..]).filter(|names| !names.is_empty())? };
        let (first_fsid, first_file) = *first_fsid_by_monitors.entry(key).or_insert((fsid, file));
        (first_fsid != fsid).then_some([first_file, file])
    })
}

/// Finds two files with different fsids whose contents cannot be kept apart: either they use the same monitor name, or
/// one is a log and their monitors are unrelated.
fn find_mixed_fsids(evidence: &Evidence) -> Option<[usize; 2]> {
    let claims = collect_claims(evidence);
    let claims_conflict = |a: &FsidClaim<'_>, b: &FsidClaim<'_>| {
        a.file < b.file
            && a.fsid != b.fsid
            && (a.monitor == b.monitor
                || (a.is_from_log || b.is_from_log) && are_unrelated(evidence, [a.monitor, b.monitor]))
    };
    claims.iter().find_map(|a| Some([a.file, claims.iter().find(|b| claims_conflict(a, b))?.file]))
}

fn collect_claims(evidence: &Evidence) -> Vec<FsidClaim<'_>> {
    // Use only a monitor's latest fsid in each folder: a recreated monitor has its former fsid in its older logs.
    let mut latest_fsid_lines: BTreeMap<(&str, &[String]), &Observation> = BTreeMap::new();
    for fsid_line in evidence.observations.iter().filter(|observation| observation.is_message(Message::Fsid)) {
        let folder = evidence.files[fsid_line.source.file].rsplit_once(['/', '\\']).map_or("", |(folder, _)| folder);
        let latest_line = latest_fsid_lines.entry((folder, &fsid_line.monitors)).or_insert(fsid_line);
        if fsid_line.is_after(latest_line) {
            *latest_line = fsid_line;
        }
    }
    let status_observations = evidence
        .observations
        .iter()
        .filter(|observation| matches!(observation.fact, Fact::Answer(_) | Fact::Quorum(_)));
    let mut claims = BTreeMap::new();
    for observation in status_observations.chain(latest_fsid_lines.into_values()) {
        let fsid = observation.value().or_else(|| observation.monmap()?.fsid.as_deref());
        // Skip redacted and placeholder fsids, which would appear to conflict with the real one.
        let Some(fsid) = fsid.filter(|fsid| is_uuid(fsid) && !fsid.starts_with("00000000-")) else { continue };
        let (file, is_from_log) = (observation.source.file, observation.is_message(Message::Fsid));
        for monitor in observation.monitors.iter().filter(|name| !name.is_empty()) {
            claims.entry((monitor, fsid, is_from_log)).or_insert(FsidClaim { file, monitor, fsid, is_from_log });
        }
    }
    claims.into_values().take(MAX_CLAIMS).collect()
}

/// Whether both monitors have peers, but never appear in the same monmap or election. This excludes a monitor created
/// with the wrong fsid, which shares a monmap with its intended cluster or has no peers.
fn are_unrelated(evidence: &Evidence, monitors: [&str; 2]) -> bool {
    let memberships = evidence.observations.iter().filter_map(|observation| match observation.monmap() {
        Some(monmap) if monmap.members.len() > 1 => Some(monitors.map(|name| monmap.member(name).is_some())),
        _ if observation.monitors.len() > 1 && matches!(observation.fact, Fact::Election(_)) => {
            Some(monitors.map(|name| observation.is_about(name)))
        }
        _ => None,
    });
    let memberships: Vec<[bool; 2]> = memberships.collect();
    memberships.contains(&[true, false]) && memberships.contains(&[false, true]) && !memberships.contains(&[true, true])
}
