//! Detects how Ceph was installed, from prompts, paths and unit names.

use monscope_core::scenario::is_uuid;

use crate::shell::{Install, Method};

/// Strings that indicate each installation method. The first match wins: a Rook toolbox, for example, also shows paths
/// that look like cephadm's.
const MARKERS: &[(Method, &[&str])] = &[
    (Method::Rook, &["rook-ceph", "/var/lib/rook", "op-mon:", "openshift-storage"]),
    (Method::MicroCeph, &["microceph", "MicroCeph"]),
    (Method::Cephadm, &["cephadm", "[ceph: root@", "ceph orch", "CONTAINER ID", "\"daemon_type\"", "@mon."]),
    (Method::Proxmox, &["pveceph", "pvesh ", "/etc/pve", "root@pve", "pvestatd", "pvedaemon"]),
];

/// Updates the installation method and Kubernetes namespace from the markers in `text`.
pub(crate) fn detect(text: &str, install: &mut Install) {
    // Only a method that precedes the current one in the table can replace it.
    for &(method, markers) in MARKERS {
        if method == install.method || markers.iter().any(|marker| has_marker(text, marker)) {
            install.method = method;
            break;
        }
    }

    // Kubernetes does not imply Rook, but the namespace is needed if the user then chooses Rook.
    if install.namespace.is_none() && (install.method == Method::Rook || text.contains("kubectl")) {
        install.namespace = find_namespace(text).map(str::to_owned);
    }
}

fn has_marker(text: &str, marker: &str) -> bool {
    if marker != "cephadm" {
        return text.contains(marker);
    }

    // Installations of any kind have users and hosts with names such as `cephadm` and `cephadmin`.
    let is_part_of_name = |c: char| c.is_ascii_alphanumeric() || c == '@';
    text.match_indices(marker).any(|(offset, _)| {
        let before = &text[..offset];
        let after = &text[offset + marker.len()..];
        !before.ends_with(is_part_of_name) && !after.starts_with(is_part_of_name)
    })
}

/// Whether the line has the `debug` prefix of a containerized monitor (Rook or cephadm), optionally after a timestamp
/// from `kubectl logs`.
pub(super) fn is_container_line(line: &str) -> bool {
    let line = match line.split_once("Z ") {
        Some((time, rest)) if !time.contains(' ') => rest,
        _ => line,
    };
    line.strip_prefix("debug ")
        .is_some_and(|rest| rest.trim_start().starts_with(|c: char| c.is_ascii_digit() || c == '-'))
}

/// Adds the fsid in a unit name such as `ceph-FSID@mon.a.service`. Two are enough to show that it is ambiguous.
pub(super) fn detect_unit_fsid(line: &str, fsids: &mut Vec<String>) {
    let Some((unit, _)) = line.split_once("@mon.") else { return };
    let Some((_, fsid)) = unit.rsplit_once("ceph-") else { return };
    if is_uuid(fsid) && fsids.len() < 2 && fsids.iter().all(|known| known != fsid) {
        fsids.push(fsid.to_owned());
    }
}

fn find_namespace(text: &str) -> Option<&str> {
    if let Some(namespace) = text.lines().find_map(namespace_argument) {
        return Some(namespace);
    }
    text.contains("openshift-storage").then_some("openshift-storage")
}

/// Returns the value of `-n` or `--namespace` in a `kubectl` or `oc` command.
fn namespace_argument(line: &str) -> Option<&str> {
    let command = line
        .split([' ', '='])
        .skip_while(|word| !["kubectl", "oc"].contains(word))
        .take_while(|word| !["--", "|"].contains(word));
    command.skip_while(|word| !["-n", "--namespace"].contains(word)).nth(1)
}
