//! Parses Rook's monitor pods, deployments and services from `kubectl get`.

use std::net::Ipv4Addr;

use super::super::age::parse_age_secs;
use super::super::summary::{ListedMon, ProcessState, Summary};
use super::{LineCursor, ParseResult, ParsedOutput, item_row, quote_field, text_field};
use crate::scenario::syntax::Node;
use crate::status_import::observation::{Fact, Observation, Uptime};

const COMMAND: &str = "kubectl get";
/// The statuses of a pod whose containers have run, or may have. The reasons for not starting one are open-ended.
const STOPPED_STATUSES: [&str; 15] = [
    "Completed",
    "ContainerStatusUnknown",
    "CrashLoopBackOff",
    "Error",
    "Evicted",
    "ExitCode",
    "Failed",
    "NodeLost",
    "NodeShutdown",
    "OOMKilled",
    "Signal",
    "Succeeded",
    "Terminated",
    "Terminating",
    "Unknown",
];

/// Parses a table of pods, deployments or services, whose rows look like these:
///
/// - `rook-ceph-mon-a-6f5c7d8b9-x2x4z  2/2  Running  0  5d`
/// - `rook-ceph-mon-a  1/1  1  1  5d`
/// - `rook-ceph-mon-a  ClusterIP  10.96.11.231  <none>  6789/TCP,3300/TCP  5d`
pub(super) fn parse_text(lines: &LineCursor<'_>) -> Option<ParseResult> {
    summarize(lines.parse_rows(parse_row)?, Vec::new())
}

/// Combines rows, of which a monitor has several if its pod was replaced, or in the output of `kubectl get --watch`.
fn summarize(mut rows: Vec<ListedMon>, faults: Vec<Observation>) -> Option<ParseResult> {
    ignore_replaced_pods(&mut rows);
    let uptimes = rows.iter().filter_map(ListedMon::uptime_observation);
    let observations = rows.iter().map(ListedMon::to_observation).chain(uptimes).chain(faults).collect();

    let mut mons: Vec<ListedMon> = Vec::new();
    for row in rows {
        let Some(mon) = mons.iter_mut().find(|mon| mon.name == row.name) else {
            mons.push(row);
            continue;
        };
        mon.row = row.row;
        mon.is_up = row.is_up.or(mon.is_up);
        if row.addr.is_some() {
            mon.addr = row.addr;
        }
    }

    let result = Summary { command: COMMAND, mons, is_quorum_assumed: true, ..Summary::default() }.finish()?;
    Some(result.map(|output| ParsedOutput { observations, ..output }))
}

/// Clears the state of each stopped pod that has a successor, because an evicted or terminating pod stays in the list.
fn ignore_replaced_pods(rows: &mut [ListedMon]) {
    let is_stopped = |row: &ListedMon| row.process == Some(ProcessState::Stopped);
    let mut live_pods: Vec<ListedMon> = Vec::new();
    for row in rows.iter().filter(|row| row.pod.is_some()) {
        live_pods.retain(|earlier| earlier.pod != row.pod);
        if !is_stopped(row) {
            live_pods.push(row.clone());
        }
    }

    for row in rows.iter_mut().filter(|row| row.pod.is_some() && is_stopped(row)) {
        if live_pods.iter().any(|live| live.name == row.name && live.pod != row.pod) {
            *row = ListedMon { row: row.row.clone(), ..ListedMon::new(&row.name, None) };
        }
    }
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
    let state = if total_count == "0" {
        ProcessState::Stopped
    } else if ready_count == total_count {
        ProcessState::Running
    } else {
        ProcessState::PodNotReady
    };
    Some(listed_mon(name, state))
}

fn parse_pod_row(pod_name: &str, is_ready: bool, status: &str, columns: &[&str]) -> Option<ListedMon> {
    let name = mon_name_from_pod(pod_name)?;
    let state = match parse_status(status) {
        ProcessState::Running if !is_ready => ProcessState::PodNotReady,
        state => state,
    };
    let addr = columns.iter().copied().find(|word| word.parse::<Ipv4Addr>().is_ok()).unwrap_or_default();
    let uptime = parse_uptime(columns);
    Some(ListedMon { pod: Some(pod_name.to_owned()), uptime, ..listed_mon(name, state).with_addr(addr) })
}

/// Reads the columns `RESTARTS` and `AGE`, as in `2/2  Running  96 (28s ago)  41d`. Before version 1.22, kubectl does
/// not say when the last restart was, so the pod's age is the only bound.
fn parse_uptime(columns: &[&str]) -> Option<Uptime> {
    let [_ready, _status, _restart_count, age, ..] = columns else { return None };
    let max_secs = parse_age_secs(age.trim_start_matches('('))?.end;
    Some(Uptime { max_secs, follows_exit: age.starts_with('(') })
}

fn listed_mon(name: &str, state: ProcessState) -> ListedMon {
    ListedMon { process: Some(state), ..ListedMon::new(name, Some(state == ProcessState::Running)) }
}

/// Classifies a pod's phase, or the reason for a container's state. The `STATUS` column shows either.
fn parse_status(status: &str) -> ProcessState {
    // Drop the details in `ExitCode:1` or `Init:0/2`.
    match status.split(':').next().unwrap_or(status) {
        "Running" => ProcessState::Running,
        "NotReady" => ProcessState::PodNotReady,
        reason if STOPPED_STATUSES.contains(&reason) => ProcessState::Stopped,
        _ => ProcessState::NotStarted,
    }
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
    let mut rows = Vec::new();
    let mut faults = Vec::new();
    let items = node.get("items");
    for item in items.as_ref().unwrap_or(node).items_or_self() {
        let full_name = text_field(&item.get("metadata")?, "name").unwrap_or_default();
        let Some(item_name) = full_name.strip_prefix("rook-ceph-mon-") else { continue };

        if let Some(addr) = item.get("spec").and_then(|spec| text_field(&spec, "clusterIP")) {
            rows.push(ListedMon::new(item_name, None).with_addr(&addr));
        } else if let Some(name) = mon_name_from_pod(item_name)
            && let Some(status) = item.get("status")
        {
            let mut mon = match pod_state(&item, &status) {
                Some((state, field)) => {
                    ListedMon { row: item_row(node, &item, &full_name, &field), ..listed_mon(name, state) }
                }
                None => ListedMon::new(name, Some(text_field(&status, "phase").as_deref() == Some("Running"))),
            };
            mon.pod = Some(item_name.to_owned());
            if let Some(fault) = container_fault(&status) {
                faults.push(Observation::new(fault, vec![name.to_owned()], mon.row.clone()));
            }
            rows.push(mon.with_addr(&text_field(&status, "podIP").unwrap_or_default()));
        }
    }
    summarize(rows, faults)
}

/// Returns the monitor's state, and the field that shows it. The phase alone never shows that the monitor is running,
/// because it stays `Running` in a crash loop.
fn pod_state(pod: &Node<'_>, status: &Node<'_>) -> Option<(ProcessState, String)> {
    if let Some(field) = quote_field(&pod.get("metadata")?, "deletionTimestamp") {
        return Some((ProcessState::Stopped, field));
    }

    let container_state = mon_container(status).and_then(|container| container_state(&container));
    let phase_state = text_field(status, "phase").map(|phase| parse_status(&phase)).zip(quote_field(status, "phase"));
    let is_not_running = |(state, _): &(ProcessState, String)| *state != ProcessState::Running;
    if let Some(state) = container_state.clone().or(phase_state).filter(is_not_running) {
        return Some(state);
    }

    match unready_field(status) {
        Some(field) => Some((ProcessState::PodNotReady, field)),
        None => container_state,
    }
}

fn mon_container<'a>(status: &Node<'a>) -> Option<Node<'a>> {
    let containers = status.value.fields().iter().find(|field| field.name == "containerStatuses")?;
    containers.value.items().iter().map(Node::root).find(|item| text_field(item, "name").as_deref() == Some("mon"))
}

fn container_state(container: &Node<'_>) -> Option<(ProcessState, String)> {
    let state = container.get("state")?;
    let process = if state.get("running").is_some() {
        ProcessState::Running
    } else if let Some(waiting) = state.get("waiting") {
        parse_status(&text_field(&waiting, "reason").unwrap_or_default())
    } else {
        // A container that the runtime could not start is also reported as terminated.
        match state_reason(container, "state", "terminated").as_deref() {
            Some("StartError" | "ContainerCannotRun") => ProcessState::NotStarted,
            _ => ProcessState::Stopped,
        }
    };
    Some((process, quote_field(container, "state")?))
}

/// Returns the field which shows that the pod, or one of its containers, is not ready.
fn unready_field(status: &Node<'_>) -> Option<String> {
    if let Some(containers) = status.get("containerStatuses") {
        for container in containers.items_or_self() {
            if container.get("ready").is_some_and(|ready| matches!(ready.bool(), Ok(false))) {
                return Some(format!("{}, \"ready\": false", quote_field(&container, "name")?));
            }
        }
    }

    // If the node is lost, only the condition changes.
    let conditions = status.get("conditions")?;
    let ready = conditions.items_or_self().find(|item| text_field(item, "type").as_deref() == Some("Ready"))?;
    if text_field(&ready, "status")? == "True" {
        return None;
    }
    Some(format!("\"type\": \"Ready\", {}", quote_field(&ready, "status")?))
}

fn container_fault(status: &Node<'_>) -> Option<Fact> {
    let container = mon_container(status)?;
    if state_reason(&container, "lastState", "terminated").as_deref() == Some("OOMKilled") {
        Some(Fact::OutOfMemory)
    } else if state_reason(&container, "state", "waiting").as_deref() == Some("CrashLoopBackOff") {
        Some(Fact::RestartLoop)
    } else {
        None
    }
}

fn state_reason(container: &Node<'_>, field: &str, state: &str) -> Option<String> {
    text_field(&container.get(field)?.get(state)?, "reason")
}
