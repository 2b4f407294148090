//! Parses Rook's monitor pods, deployments and services from `kubectl get`.

use std::net::Ipv4Addr;

use super::super::facts::new_observation;
use super::super::summary::{ListedMon, Summary};
use super::{LineCursor, ParseResult, text_field};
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
    let (_, name) = words[name_index].rsplit_once("rook-ceph-mon-")?;
    let columns = &words[name_index + 1..];
    let [first_column, second_column, ..] = columns else { return None };

    let Some((ready_count, total_count)) = first_column.split_once('/') else {
        return parse_service_row(name, columns);
    };
    // After the ready count, a deployment has another number, and a pod has its status.
    if second_column.parse::<u8>().is_ok() {
        parse_deployment_row(name, ready_count, total_count)
    } else {
        parse_pod_row(name, ready_count == total_count, second_column, columns)
    }
}

fn parse_service_row(name: &str, columns: &[&str]) -> Option<ListedMon> {
    let [service_type, addr, _external_addr, ports, ..] = columns else { return None };
    if !service_type.ends_with("IP") {
        return None;
    }
    let port = ports.split(['/', ':', ',']).next()?;
    Some(ListedMon::new(name, None).with_addr(&format!("{addr}:{port}")))
}

fn parse_deployment_row(name: &str, ready_count: &str, total_count: &str) -> Option<ListedMon> {
    // Skip helper deployments, such as `rook-ceph-mon-a-canary`.
    if name.contains('-') {
        return None;
    }
    let is_running = if total_count == "0" {
        Some(false)
    } else if ready_count == total_count {
        Some(true)
    } else {
        None
    };
    Some(ListedMon { is_running, ..ListedMon::new(name, Some(is_running == Some(true))) })
}

fn parse_pod_row(pod_name: &str, is_ready: bool, status: &str, columns: &[&str]) -> Option<ListedMon> {
    let name = mon_name_from_pod(pod_name)?;
    let is_running = match status {
        "Running" if is_ready => Some(true),
        // If the pod is running but not ready, the monitor's state is unknown: the failing container may be a sidecar.
        "Running" => None,
        _ => Some(false),
    };
    let addr = columns.iter().copied().find(|word| word.parse::<Ipv4Addr>().is_ok()).unwrap_or_default();
    Some(ListedMon { is_running, ..ListedMon::new(name, Some(is_running == Some(true))).with_addr(addr) })
}

/// Extracts the monitor name `a` from `a-6f5c7d8b9-x2x4z`. Returns `None` for the pods that Rook uses to test
/// scheduling or to repair a monitor.
fn mon_name_from_pod(name: &str) -> Option<&str> {
    let is_helper = name.split('-').any(|part| ["canary", "debug", "maintenance"].contains(&part));
    if is_helper {
        return None;
    }
    name.rsplitn(3, '-').nth(2)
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

        if let Some(addr) = item.get("spec").and_then(|spec| text_field(&spec, "clusterIP")) {
            summary.mons.push(ListedMon::new(name, None).with_addr(&addr));
        } else if let Some(name) = mon_name_from_pod(name)
            && let Some(status) = item.get("status")
        {
            let (is_running, fault) = container_state(&status);
            let is_up = is_running.unwrap_or_else(|| text_field(&status, "phase").as_deref() == Some("Running"));
            let addr = text_field(&status, "podIP").unwrap_or_default();
            summary.mons.push(ListedMon { is_running, ..ListedMon::new(name, Some(is_up)).with_addr(&addr) });
            if let Some(fault) = fault {
                faults.push(new_observation(Fact::Message(fault, None), vec![name.to_owned()]));
            }
        }
    }

    let mut result = summary.finish()?;
    if let Ok(output) = &mut result {
        output.observations.extend(faults);
    }
    Some(result)
}

/// Returns whether the `mon` container is running, and its fault. The pod's phase cannot show either, because it stays
/// `Running` in a crash loop.
fn container_state(status: &Node<'_>) -> (Option<bool>, Option<Message>) {
    let Some(containers) = status.get("containerStatuses") else { return (None, None) };
    let is_mon = |container: &Node<'_>| text_field(container, "name").as_deref() == Some("mon");
    let Some(container) = containers.items_or_self().find(is_mon) else { return (None, None) };

    let is_running = container.get("state").map(|state| state.get("running").is_some());
    let reason_for = |state: &str, kind: &str| text_field(&container.get(state)?.get(kind)?, "reason");
    let fault = if reason_for("lastState", "terminated").as_deref() == Some("OOMKilled") {
        Some(Message::OutOfMemory)
    } else if reason_for("state", "waiting").as_deref() == Some("CrashLoopBackOff") {
        Some(Message::RestartLoop)
    } else {
        None
    };
    (is_running, fault)
}
