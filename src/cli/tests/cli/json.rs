//! Tests of the JSON fields that the manual documents for `run`, `why` and `check`. The transcripts in
//! `tests/snapshots` cover those of `sweep`.

use serde_json::{Value, json};

use crate::{STATUS_PATH, parse_json_lines, run, run_with_stdin, stdout_of};

const FAULTS_DIR: &str = "../../../../tests/diagnosis/faults";

// In an expected value, these match any value of their type.
const TEXT: &str = "<any text>";
const NUMBER: &str = "<any number>";
const LIST: &str = "<any list>";

/// Whether `actual` has every field of `expected`, at any depth. Lists must have the same length.
fn has_fields(actual: &Value, expected: &Value) -> bool {
    match (actual, expected) {
        (Value::String(text), _) if expected == TEXT => !text.is_empty(),
        (Value::Number(_), _) if expected == NUMBER => true,
        (Value::Array(_), _) if expected == LIST => true,
        (Value::Array(items), Value::Array(expected_items)) => {
            items.len() == expected_items.len()
                && items.iter().zip(expected_items).all(|(item, expected)| has_fields(item, expected))
        }
        (Value::Object(fields), Value::Object(expected_fields)) => expected_fields
            .iter()
            .all(|(name, expected)| fields.get(name).is_some_and(|field| has_fields(field, expected))),
        _ => actual == expected,
    }
}

#[track_caller]
fn assert_fields(actual: &Value, expected: Value) {
    assert!(has_fields(actual, &expected), "expected {expected}\nfound {actual}");
}

/// Returns the value of the field `name` in each line that has it.
fn values_of(name: &str, stdout: &str) -> Vec<Value> {
    parse_json_lines(stdout).iter().filter_map(|line| line.get(name).cloned()).collect()
}

fn last_line(stdout: &str) -> Value {
    parse_json_lines(stdout).pop().expect("a line")
}

/// Returns the exit status and the report of `monscope why` for a recorded fault.
fn diagnose(fault: &str) -> (i32, Value) {
    let output = run(&format!("why --format json {FAULTS_DIR}/{fault}"));
    (output.status, serde_json::from_str(&output.stdout).expect("JSON"))
}

#[test]
fn run_prints_events_then_expectations_then_a_snapshot() {
    let scenario = "monitors ash birch cedar\nat 12s kill ash\nexpect at 35s leader birch";
    let output = run_with_stdin("run - --until 40s", scenario);
    assert_eq!(output.status, 0, "{}", output.stderr);

    let lines = parse_json_lines(&output.stdout);
    let [events @ .., expectation, snapshot] = &lines[..] else { panic!("too few lines: {lines:?}") };
    assert_fields(
        events.iter().rfind(|event| event["kind"] == "victory").expect("a victory"),
        json!({
            "id": NUMBER, "at_ms": NUMBER, "mon": 1, "epoch": NUMBER, "quorum": [1, 2], "cause": NUMBER, "path": LIST,
        }),
    );
    assert_fields(expectation, json!({ "expect": TEXT, "met": true }));
    assert_fields(
        snapshot,
        json!({
            "at_ms": 40_000.0,
            "leader_mon": 1,
            "quorum_mons": [1, 2],
            "monitors": [{ "mon": 0, "name": "ash", "state": "down" }, { "mon": 1 }, { "mon": 2 }],
        }),
    );
}

#[test]
fn only_a_failed_expectation_gives_exit_status_1() {
    let failed = run("run wrong-guess.txt");
    assert_eq!((failed.status, values_of("met", &failed.stdout)), (1, vec![true.into(), false.into()]));
    assert_eq!(values_of("met", &stdout_of("run wrong-guess.txt --until 29s")), [true]);
}

#[test]
fn the_diagnosis_of_a_quorum_lists_the_missing_monitor_and_the_loss_of_each_member() {
    let stdout = stdout_of(&format!("run {STATUS_PATH} --until 1s"));
    let diagnosis = &values_of("diagnosis", &stdout)[0];
    let show = json!({ "label": TEXT, "scenario": TEXT, "at_ms": NUMBER });
    let loss = |mon| {
        json!({
            "mon": mon, "fatal": false, "text": TEXT, "show": show,
            "restart_range_ms": [NUMBER, NUMBER], "stop_range_ms": [NUMBER, NUMBER],
        })
    };

    assert_fields(
        diagnosis,
        json!({
            "quorum": true, "leader": "b", "monitors": 5, "alive": 4, "needed": 3,
            "says": LIST, "notes": LIST, "findings": [{ "cause": TEXT }], "cures": [], "clinic": [TEXT, TEXT, TEXT],
            "outside": [{ "mon": "a", "addr": TEXT, "reason": "not_running", "text": TEXT, "show": show }],
            "losses": (["c", "d", "e", "b"].map(loss)),
        }),
    );
    assert_fields(&diagnosis["says"][0], TEXT.into());
    assert_fields(&diagnosis["checks"][0], json!({ "text": TEXT, "packages": TEXT, "cephadm": TEXT, "rook": TEXT }));
    assert_fields(&last_line(&stdout), json!({ "at_ms": 1_000.0 }));
}

#[test]
fn the_diagnosis_without_a_quorum_has_a_scenario_that_restores_it() {
    let stdout = stdout_of(&format!("run {} --until 1s", STATUS_PATH.replace("leader_down", "probing")));
    let diagnosis = &values_of("diagnosis", &stdout)[0];
    assert_fields(diagnosis, json!({ "quorum": false, "leader": null, "losses": [] }));

    let fix = &diagnosis["cures"][0];
    assert_fields(fix, json!({ "start": [TEXT], "takes_range_ms": [NUMBER, NUMBER], "text": TEXT }));
    let replay = run_with_stdin("run - --until 120s", fix["show"]["scenario"].as_str().expect("a scenario"));
    assert_fields(&last_line(&replay.stdout), json!({ "leader": NUMBER }));
}

#[test]
fn the_diagnosis_tells_a_monitor_that_is_not_in_the_monmap_from_one_that_is_down() {
    let stdout = stdout_of("run ../../../../tests/diagnosis/cases/mon-status-of-a-newcomer.txt --until 1s");
    let outside = &values_of("diagnosis", &stdout)[0]["outside"];
    assert!(outside.as_array().expect("a list").iter().any(|monitor| monitor["reason"] == "not_in_map"), "{outside}");
}

#[test]
fn run_log_prints_the_election_and_the_outage_that_the_manual_shows() {
    let logs = ["a", "b", "c"].map(|mon| format!("{FAULTS_DIR}/leader-killed/ceph-mon.{mon}.log.gz"));
    let stdout = stdout_of(&format!("run --log {}", logs.join(" ")));

    let manual_lines = include_str!("../../../../docs/logs.md").lines().map(str::trim);
    let is_example =
        |line: &&str| ["election", "outage", "summary"].iter().any(|kind| line.starts_with(&format!("{{\"{kind}\"")));
    let expected: Vec<_> = manual_lines.filter(is_example).collect();
    assert_eq!(stdout.lines().filter(|line| !line.starts_with("{\"finding\"")).collect::<Vec<_>>(), expected);
}

#[test]
fn a_finding_of_run_log_has_the_cause_that_why_reports() {
    let findings = values_of("finding", &stdout_of(&format!("run --log {FAULTS_DIR}-20.2.4/past-outage")));
    for finding in &findings {
        assert_fields(finding, json!({ "kind": TEXT, "monitors": LIST, "text": TEXT, "from": TEXT, "to": TEXT }));
        assert!(finding.get("cause").is_some(), "{finding}");
    }
    let stop = findings.iter().find(|finding| finding["kind"] == "stop").expect("a stop");
    assert_fields(stop, json!({ "cause": "earlier_outage" }));
}

#[test]
fn why_reports_a_lost_quorum_with_evidence_and_next_steps() {
    let (status, report) = diagnose("majority-killed");
    assert_eq!(status, 1);
    let monitor = |name| json!({ "name": name, "label": format!("mon.{name}"), "in_quorum": false, "text": TEXT });
    assert_fields(
        &report,
        json!({
            "quorum": { "state": "lost", "text": TEXT, "members": [], "leader": null, "monitors": 3 },
            "install": "packages",
            "monitors": (["a", "b", "c"].map(monitor)),
            "next": LIST, "predictions": LIST, "notes": LIST,
        }),
    );
    assert!(report["monitors"][0]["source"].is_object(), "{report}");

    let finding = &report["findings"][0];
    assert_fields(
        finding,
        json!({
            "cause": "stopped", "severity": "error", "confidence": "observed", "monitors": [TEXT, TEXT],
            "title": TEXT, "likely": TEXT,
        }),
    );
    assert_fields(&finding["evidence"][0], json!({ "file": TEXT, "line": NUMBER, "text": TEXT, "count": NUMBER }));
    assert_fields(&finding["next"][0], json!({ "text": TEXT, "commands": LIST, "changes_cluster": false }));
}

#[test]
fn why_describes_healthy_input_and_suggests_nothing() {
    let (status, report) = diagnose("../collected/healthy");
    assert_eq!(status, 0);
    assert_fields(
        &report,
        json!({
            "quorum": { "state": "shown", "leader": "a", "members": ["a", "b", "c"] },
            "findings": [], "next": [],
        }),
    );
    assert!(report.get("restart_plan").is_none(), "{report}");
    assert_fields(&report["predictions"][0], json!({ "text": TEXT, "range_ms": [NUMBER, NUMBER] }));
}

#[test]
fn a_finding_says_when_it_occurred_and_where_to_learn_more() {
    assert_fields(
        &diagnose("wrong-key").1["findings"][0],
        json!({
            "cause": "wrong_key",
            "when": { "first": TEXT, "last": TEXT, "count": NUMBER, "period_ms": NUMBER, "text": TEXT },
        }),
    );
    assert_fields(
        &diagnose("clock-peon-ahead").1["findings"][0],
        json!({ "cause": "clock_skew", "learn_more": { "story": "clock-skew", "lesson": "14-clock-skew" } }),
    );
}

#[test]
fn check_reports_each_figure_with_its_links_and_findings() {
    let check = |attributes: &str| {
        let figure = "<mon-figure id=ours steps from=9s><pre>monitors 3</pre></mon-figure>";
        let output = run_with_stdin("check - --format json", &format!("<a href=#ours {attributes}>Go</a>\n{figure}"));
        (output.status, last_line(&output.stdout))
    };

    let (status, page) = check("data-do='kill a'");
    assert_eq!(status, 0);
    assert_fields(
        &page,
        json!({
            "file": TEXT, "unchecked": null, "findings": [], "warnings": [],
            "figures": [{
                "element": "mon-figure", "id": "ours", "line": 2, "start_ms": 9_000.0, "findings": [], "warnings": [],
                "links": [{ "text": "Go", "line": 1, "caption": TEXT }],
            }],
        }),
    );

    for (attributes, expected_status, kind, path) in [
        ("data-do='resume a'", 2, "invalid", "data-do"),
        ("data-do='kill a' data-expect='leader c'", 1, "false_claim", "data-expect"),
        ("data-do='kill z'", 2, "invalid", "data-do"),
    ] {
        let (status, page) = check(attributes);
        assert_eq!(status, expected_status, "{attributes}");
        let finding = &page["figures"][0]["findings"][0];
        assert_fields(finding, json!({ "kind": kind, "link": 0, "path": path, "message": TEXT }));
        assert!(finding.get("help").is_some() && finding.get("line").is_some(), "{finding}");
    }
}
