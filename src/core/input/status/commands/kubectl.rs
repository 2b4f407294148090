//! Parses Rook's monitor pods, deployments and services from `kubectl get`.

use super::super::facts::new_observation;
use super::super::summary::{ListedMon, Summary};
use super::{LineCursor, ParseResult, ParsedOutput, text_field};
use crate::input::observation::{Fact, Message};
use crate::scenario::syntax::Node;

const COMMAND: &str = "kubectl get";

/// Parses a table of pods, deployments or services, whose rows look like these:
///
/// - `rook-ceph-mon-a-6f5c7d8b9-x2x4z  2/2  Running  0  5d`
/// - `rook-ceph-mon-a  1/1  1  1  5d`
/// - `rook-ceph-mon-a  ClusterIP  10.96.11.231  <none>  6789/TCP,3300/TCP  5d`
pub(super) fn parse_text(lines: &LineCursor<'_>) -> Option<ParseResult> {
    let mons = lines.parse_rows(parse_row)?;
    Summary { command: COMMAND, mons, is_quorum_assumed: true, ..Summary::default() }.finish()
}

fn parse_row(line: &str) -> Option<ListedMon> {
    let words: Vec<&str> = line.split_whitespace().collect();
    let name_index = words.iter().position(|word| word.contains("rook-ceph-mon-"))?;
    let name = words[name_index].rsplit_once("rook-ceph-mon-")?.1;
    let columns = &words[name_index + 1..];
    let first_column = columns.first()?;
    if let Some((ready_count, total_count)) = first_column.split_once('/') {
        if columns.get(1)?.parse::<u8>().is_ok() {
            let is_up = ready_count == total_count && total_count != "0";
            let is_running = (is_up || total_count == "0").then_some(is_up);
            return (!name.contains('-')).then(|| ListedMon { is_running, ..ListedMon::new(name, Some(is_up)) });
        }
        let is_up = ready_count == total_count && columns.get(1) == Some(&"Running");
        let is_addr = |word: &&&str| word.split('.').count() == 4 && word.parse::<std::net::Ipv4Addr>().is_ok();
        let addr = columns.iter().find(is_addr).copied().unwrap_or_default();
        // If the pod is running but not ready, the monitor's state is unknown: the failing container may be a sidecar.
        let is_running = (is_up || columns.get(1) != Some(&"Running")).then_some(is_up);
        return Some(ListedMon { is_running, ..ListedMon::new(mon_name_from_pod(name)?, Some(is_up)).with_addr(addr) });
    }
    let port = columns.get(3)?.split(['/', ':', ',']).next()?;
    let addr = columns.get(1).filter(|_| first_column.ends_with("IP"))?;
    Some(ListedMon::new(name, None).with_addr(&format!("{addr}:{port}")))
}

/// Extracts the monitor name `a` from `a-6f5c7d8b9-x2x4z`. Returns `None` for the pods that Rook uses to test
/// scheduling or to repair a monitor.
fn mon_name_from_pod(name: &str) -> Option<&str> {
    let is_helper = name.split('-').any(|part| ["canary", "debug", "maintenance"].contains(&part));
    name.rsplitn(3, '-').nth(2).filter(|_| !is_helper)
}

/// Parses a pod or service, or a list of them, from JSON or YAML.
pub(super) fn parse_json(node: &Node<'_>) -> Option<ParseResult> {
    let mut summary = Summary { command: COMMAND, is_quorum_assumed: true, ..Summary::default() };
    let mut faults = Vec::new();
    let items = node.get("items");
    for item in items.as_ref().unwrap_or(node).items_or_self() {
        let metadata = item.get("metadata")?;
        let name = text_field(&metadata, "name").unwrap_or_default();
        let Some(name) = name.strip_prefix("rook-ceph-mon-") else { continue };
        let (spec, status) = (item.get("spec"), item.get("status"));
        if let Some(addr) = spec.as_ref().and_then(|spec| text_field(spec, "clusterIP")) {
            summary.mons.push(ListedMon::new(name, None).with_addr(&addr));
        } else if let (Some(name), Some(status)) = (mon_name_from_pod(name), status) {
            let (is_running, fault) = container_state(&status);
            let is_up = is_running.unwrap_or_else(|| text_field(&status, "phase").as_deref() == Some("Running"));
            let mon = ListedMon::new(name, Some(is_up)).with_addr(&text_field(&status, "podIP").unwrap_or_default());
            summary.mons.push(ListedMon { is_running, ..mon });
            faults.extend(fault.map(|fault| new_observation(Fact::Message(fault, None), vec![name.to_owned()])));
        }
    }
    Some(
        summary.finish()?.map(|parsed| ParsedOutput { observations: [parsed.observations, faults].concat(), ..parsed }),
    )
}

/// Returns whether the `mon` container is running, and its fault. The pod's phase cannot show either, because it stays
/// `Running` in a crash loop.
fn container_state(status: &Node<'_>) -> (Option<bool>, Option<Message>) {
    let Some(containers) = status.get("containerStatuses") else { return (None, None) };
    let Some(mon_container) =
        containers.items_or_self().find(|container| text_field(container, "name").as_deref() == Some("mon"))
    else {
        return (None, None);
    };
    let reason_for = |state: &str, kind: &str| text_field(&mon_container.get(state)?.get(kind)?, "reason");
    let fault = if reason_for("lastState", "terminated").as_deref() == Some("OOMKilled") {
        Some(Message::OutOfMemory)
    } else {
        (reason_for("state", "waiting").as_deref() == Some("CrashLoopBackOff")).then_some(Message::RestartLoop)
    };
    (mon_container.get("state").map(|state| state.get("running").is_some()), fault)
}
