//! The rows of `kubectl get` and `ceph orch`, in each state other than a healthy one.

use monscope_core::text::Lang;
use monscope_diagnosis::findings::Severity;
use monscope_diagnosis::report::Report;
use serde_json::{Value, json};

use super::{commands, diagnose_files, faults_in, pasted};

const HEALTHY: &str = "    health: HEALTH_OK\n    mon: 3 daemons, quorum a,b,c (age 2m)\n";
const C_IS_OUT: &str = "    mon: 3 daemons, quorum a,b (age 4h), out of quorum: c\n";
const C_IS_NO_MEMBER: &str = "    mon: 2 daemons, quorum a,b (age 4h)\n";
const POD: &str = "rook-ceph-mon-c-5b9c8d7f66-h3n6t";
const DESCRIBE: &str = "kubectl -n rook-ceph describe pods -l mon=c";
const WAITING_REASONS: [&str; 8] = [
    "ContainerCreating",
    "PodInitializing",
    "CreateContainerConfigError",
    "CreateContainerError",
    "ErrImagePull",
    "ImagePullBackOff",
    "ErrImageNeverPull",
    "InvalidImageName",
];

fn row(columns: &str) -> String {
    format!("{POD}   {columns}   0   11m\n")
}

fn pod_json(status: Value) -> String {
    let pod = json!({"kind": "Pod", "metadata": {"name": POD}, "status": status});
    format!("{:#}\n", json!({"kind": "List", "metadata": {}, "items": [pod]}))
}

fn running_pod_json(is_sidecar_ready: bool, ready_condition: &str) -> String {
    pod_json(json!({
        "phase": "Running",
        "conditions": [{"type": "Ready", "status": ready_condition}],
        "containerStatuses": [
            {"name": "log-collector", "ready": is_sidecar_ready, "state": {"running": {}}},
            {"name": "mon", "ready": true, "state": {"running": {}}},
        ],
    }))
}

fn orch_json(status: &str) -> String {
    format!("{}\n", json!([{"daemon_type": "mon", "daemon_id": "c", "status_desc": status}]))
}

/// Diagnoses a list below a status, and in a file of its own.
fn reports(status: &str, list: &str) -> Vec<Report> {
    let mut reports = vec![diagnose_files(&pasted(&[status, list].concat()))];
    if !status.is_empty() {
        reports.push(diagnose_files(&[("status".into(), status.into()), ("list".into(), list.into())]));
    }
    reports
}

fn unstarted_pods() -> Vec<String> {
    let statuses = ["Pending", "SchedulingGated", "Init:0/2", "Init:Error", "Init:CrashLoopBackOff", "Init:OOMKilled"];
    let mut lists: Vec<_> = statuses.iter().chain(&WAITING_REASONS).map(|it| row(&format!("0/2   {it}"))).collect();
    for reason in WAITING_REASONS {
        let container = json!({"name": "mon", "ready": false, "state": {"waiting": {"reason": reason}}});
        lists.push(pod_json(json!({"phase": "Pending", "containerStatuses": [container]})));
    }
    lists.push(pod_json(json!({"phase": "Pending"})));
    lists.push(pod_json(json!({
        "phase": "Pending",
        "initContainerStatuses": [{"name": "init-mon-fs", "state": {"waiting": {"reason": "CrashLoopBackOff"}}}],
        "containerStatuses": [{"name": "mon", "state": {"waiting": {"reason": "PodInitializing"}}}],
    })));

    let old_pod = row("2/2   Terminating").replace("h3n6t", "old22");
    lists.push(row("0/2   Pending") + &old_pod);
    lists.push(old_pod + &row("0/2   Pending"));
    lists
}

#[test]
fn a_pod_that_has_not_started_is_described_first() {
    for list in unstarted_pods() {
        for report in ["", C_IS_OUT, C_IS_NO_MEMBER, HEALTHY].iter().flat_map(|status| reports(status, &list)) {
            let text = format!("{list}{}", report.to_markdown(Lang::En));
            assert_eq!(faults_in(&report).len(), 1, "{text}");
            assert_eq!(commands(&report)[0], DESCRIBE, "{text}");
            let advice = format!("{:?}", report.findings);
            for words in ["-c mon", " scale ", "rollout"] {
                assert!(!advice.contains(words), "{text}");
            }
        }
    }
}

#[test]
fn a_pod_that_has_run_keeps_the_advice_to_read_its_log() {
    for list in [row("1/2   Error"), row("1/2   CrashLoopBackOff"), row("0/2   Pending") + &row("1/2   Error")] {
        assert!(commands(&diagnose_files(&pasted(&list)))[0].contains(" logs "), "{list}");
    }
}

#[test]
fn a_row_that_is_neither_healthy_nor_stopped_is_a_warning() {
    for (list, quote) in [
        (row("1/2   Running"), "1/2"),
        (row("0/1   Running"), "0/1"),
        (row("1/2   NotReady"), "NotReady"),
        ("rook-ceph-mon-c   0/1   1   0   9d\n".to_owned(), "0/1"),
        (running_pod_json(false, "False"), "log-collector"),
        (running_pod_json(true, "False"), "False"),
        ("mon.c   h3   unknown   3m ago   5d\n".to_owned(), "unknown"),
        ("mon.c   h3   host is offline   3m ago   5d\n".to_owned(), "offline"),
        ("mon.c   h3   starting   -   -   -   2048M   <unknown>   <unknown>\n".to_owned(), "starting"),
        (orch_json("starting"), "starting"),
    ] {
        for report in ["", HEALTHY].iter().flat_map(|status| reports(status, &list)) {
            let text = report.to_markdown(Lang::En);
            assert_eq!(faults_in(&report), ["not_ready c"], "{text}");
            assert_eq!(report.findings[0].severity, Severity::Warning);
            assert!(report.findings[0].evidence[0].text.contains(quote), "{text}");
            assert!(!report.shows_no_fault && !text.contains("not running"), "{text}");
        }
        assert!(diagnose_files(&pasted(&(list + HEALTHY))).shows_no_fault);
    }
}

#[test]
fn only_a_healthy_list_below_a_healthy_status_shows_no_fault() {
    let service_json = |running_count: u8| {
        let placement = json!({"hosts": ["a", "b", "c"]});
        let status = json!({"running": running_count, "size": 3});
        json!([{"service_type": "mon", "service_name": "mon", "placement": placement, "status": status}]).to_string()
    };
    for (list, is_healthy) in [
        (row("2/2   Running"), true),
        (row("2/2   Running") + &row("0/2   Evicted").replace("h3n6t", "old22"), true),
        (row("1/2   Running") + &row("2/2   Running"), true),
        (row("2/2   Running") + &row("1/2   Running"), false),
        (row("2/2   Running") + &row("2/2   Terminating"), false),
        (running_pod_json(true, "True"), true),
        (pod_json(json!({"phase": "Failed", "reason": "Evicted"})), false),
        (orch_json("running"), true),
        ("mon   3/3   3m ago   5d   a;b;c\n".to_owned(), true),
        ("mon   2/3   3m ago   5d   a;b;c\n".to_owned(), false),
        (service_json(3), true),
        (service_json(2), false),
    ] {
        assert_eq!(diagnose_files(&pasted(&[HEALTHY, &list].concat())).shows_no_fault, is_healthy, "{list}");
    }
}

#[test]
fn a_monitor_can_have_a_name_that_resembles_a_placeholder() {
    let commands_for = |name: &str| {
        let list = orch_json("stopped").replace("\"c\"", &format!("\"{name}\""));
        commands(&diagnose_files(&pasted(&list))).join("\n")
    };
    assert!(commands_for("node-c").contains("mon.node-c"));
    assert_eq!(commands_for("rank-c"), commands_for("node-c").replace("node-c", "rank-c"));
}
