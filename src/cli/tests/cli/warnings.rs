//! Warnings about scenarios that are valid but probably mistaken. They change no exit status and no finding.

use std::fs;

use serde_json::Value;

use crate::{Output, capture, monscope};

const MET_EARLY: &str = "already met before the first fault";
const DECIMAL_POINT: &str = "read as a decimal point";

fn run_on(args: &str, file_name: &str, text: &str) -> Output {
    let folder = tempfile::tempdir().expect("a temporary folder");
    fs::write(folder.path().join(file_name), text).expect("writable");
    let output = capture(monscope(args).arg(file_name).current_dir(&folder));
    assert_eq!(output.status, 0, "{text}\n{}", output.stderr);
    output
}

#[test]
fn run_and_check_give_the_same_warnings() {
    for (lines, warning) in [
        ("at 10s kill a b\nexpect by 60s leader a serving", Some(MET_EARLY)),
        ("at 0s latency 5ms\nat 10s kill a\nexpect by 60s leader a", Some(MET_EARLY)),
        ("every 90s from 10s to 20s kill a\nexpect by 60s lease b valid leader a", Some(MET_EARLY)),
        ("at 10s kill a\nat 61s restart a\nexpect by 60s leader a", Some(MET_EARLY)),
        ("at 10s kill a\nat 30s restart a\nexpect by 60s leader a", None),
        ("at 10s kill a\nat 40s restart a\nexpect by 60s leader b", None),
        ("at 10s kill a\nexpect by 10s leader a", None),
        ("at 10s kill a\nexpect by 60s never two_leaders", None),
        ("at 10s commit 1\nexpect by 60s state a probing", None),
        ("at 12.000ms kill a", Some(DECIMAL_POINT)),
        ("at 10s commit 1.000", Some(DECIMAL_POINT)),
        ("latency 0.125ms..1.5ms\nat 19.378s kill a\nnote 12.000s \"1.000\"", None),
    ] {
        let scenario = format!("monitors 3\n{lines}\n");
        let run = run_on("run", "scenario.txt", &scenario);
        let check =
            run_on("check --format json", "page.html", &format!("<mon-figure><pre>{scenario}</pre></mon-figure>"));
        for stderr in [&run.stderr, &check.stderr] {
            assert!(warning.map_or(stderr.is_empty(), |text| stderr.contains(text)), "{lines}\n{stderr}");
        }
        assert_eq!(run.stdout.contains(r#""met":true,"warning":"#), warning == Some(MET_EARLY), "{lines}");
        let page: Value = serde_json::from_str(&check.stdout).expect("JSON");
        let count = |field: &str| page["figures"][0][field].as_array().expect("a list").len();
        assert_eq!((count("findings"), count("warnings")), (0, warning.iter().count()), "{lines}");
    }
}

#[test]
fn a_run_that_ends_at_the_deadline_gets_the_warning() {
    let scenario = "monitors 3\nat 10s kill a\nat 60s kill b\nexpect by 60s leader a";
    assert!(run_on("run --format text --until 60s", "scenario.txt", scenario).stderr.contains(MET_EARLY));
}

#[test]
fn a_mistake_in_a_valid_line_is_reported_with_its_correction() {
    let folder = tempfile::tempdir().expect("a temporary folder");
    for (line, correction, status) in [
        (r#"ask 5s "Which?" a *b c"#, "`a b* c`", 2),
        (r#"ask 5s "Which?" "Yes*" "No""#, "`Yes* No`", 2),
        (r#"ask 5s "Which monitor?" 1 2* 3"#, r#"`"1 monitor" "2 monitors"* "3 monitors"`"#, 0),
        (r#"ask 5s "How many monitors?" 1 2* 3"#, r#"`"1 monitor" "2 monitors"* "3 monitors"`"#, 2),
        ("expect by 60s never leader a; two_leaders", "`expect by 60s never two_leaders`", 2),
    ] {
        let lesson = format!("monitors 3\n{line}\n");
        fs::write(folder.path().join("lesson.txt"), &lesson).expect("writable");
        fs::write(folder.path().join("page.html"), format!("<mon-scope><pre>{lesson}</pre></mon-scope>"))
            .expect("writable");

        for command in ["run lesson.txt", "check page.html"] {
            let output = capture(monscope(command).current_dir(&folder));
            let report = output.stdout + &output.stderr;
            assert_eq!(output.status, status, "{command}: {report}");
            assert!(report.contains(correction), "{command}: {report}");
        }
    }
}
