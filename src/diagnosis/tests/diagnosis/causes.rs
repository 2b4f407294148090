//! Runs the fixtures in `causes.txt`.

use std::collections::BTreeSet;

use monscope_core::text::Lang;
use monscope_diagnosis::findings::{Cause, Finding, Options, Severity};
use monscope_diagnosis::report::diagnose;

use super::{File, diagnose_files, load, read};

const FIXTURES: &str = include_str!("../../../../tests/diagnosis/causes.txt");
const ABBREVIATIONS: [(&str, &str); 4] = [
    ("MONMAP", r#""monmap": {"epoch": 3, "fsid": "11111111-2222-3333-4444-555555555555", "mons": MONS}"#),
    (
        "MONS",
        concat!(
            r#"[{"name": "a", "addr": "10.1.0.1:6789/0"}, {"name": "b", "addr": "10.1.0.2:6789/0"}, "#,
            r#"{"name": "c", "addr": "10.1.0.3:6789/0"}]"#
        ),
    ),
    ("AT ", "2026-03-01T10:"),
    ("; ", ".000+0000 7f1c2a7fc640 "),
];

/// Each fixture's expected findings, and its files.
pub(super) fn fixtures() -> impl Iterator<Item = (Vec<&'static str>, Vec<File>)> {
    FIXTURES.split("\n=== ").skip(1).map(|fixture| {
        let (heading, body) = fixture.split_once('\n').expect("a body");
        let expand = |line: &str| {
            let count = if line.starts_with("AT ") { ABBREVIATIONS.len() } else { 2 };
            ABBREVIATIONS[..count].iter().fold(line.to_owned(), |line, (short, long)| line.replacen(short, long, 1))
                + "\n"
        };
        let file = |text: &str| {
            let (name, text) = text.split_once('\n').unwrap_or((text, ""));
            if name.starts_with("../") {
                return load(name).into_iter().filter(|(name, _)| name.contains(".log")).collect();
            }
            vec![(
                name.to_owned(),
                text.lines().filter(|line| !line.is_empty()).map(expand).collect::<String>().into_bytes(),
            )]
        };
        let body = if body.starts_with("--- ") { format!("\n{body}") } else { format!("\n--- paste\n{body}") };
        let expected = heading.split(" # ").next().unwrap_or_default().split("; ").filter(|it| *it != "none");
        (expected.collect(), body.split("\n--- ").skip(1).flat_map(file).collect())
    })
}

#[test]
fn each_fixture_gives_exactly_its_findings() {
    let mut failures = Vec::new();
    for (expected, files) in fixtures() {
        let report = diagnose_files(&files);
        let describe = |it: &Finding| format!("{} {}", it.cause, it.monitors.join(",")).trim().to_owned();
        let found: Vec<String> = report.findings.iter().map(describe).collect();
        if found != expected {
            failures.push(format!("expected {expected:?}, found {found:?} in {}", files[0].0));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn every_cause_has_a_fixture_and_is_documented() {
    let tested: BTreeSet<&str> =
        fixtures().flat_map(|(expected, _)| expected).filter_map(|it| it.split(' ').next()).collect();
    let ids = Cause::ALL.map(Cause::id);
    assert_eq!(tested, ids.into());
    let manual = include_str!("../../../../docs/diagnosis.md");
    let missing: Vec<&str> = ids.into_iter().filter(|cause| !manual.contains(&format!("`{cause}`"))).collect();
    assert_eq!(missing, [""; 0]);
}

#[test]
fn findings_are_complete_and_read_only_steps_come_first() {
    for (_, files) in fixtures() {
        let evidence = read(&files).evidence;
        for lang in Lang::ALL {
            for finding in diagnose(&evidence, &Options::new(&evidence, *lang)).findings {
                assert!(!finding.evidence.is_empty() && !finding.title.contains("  "), "{finding:?}");
                assert!(finding.monitors.iter().all(|name| finding.title.contains(name.as_str())), "{finding:?}");
                assert!(finding.next.is_sorted_by_key(|step| step.changes_cluster), "{finding:?}");
                let starts_read_only = finding.next.first().is_some_and(|step| !step.changes_cluster);
                assert!(starts_read_only || finding.severity == Severity::Note, "{finding:?}");
            }
        }
    }
}
