//! Every output format renders the same report.

use monscope_core::text::Lang;
use monscope_diagnosis::evidence::Reading;
use monscope_diagnosis::findings::{Options, QuorumState};
use monscope_diagnosis::report::render::text::ReportLine;
use monscope_diagnosis::report::{Report, full_reports};
use monscope_diagnosis::shell::Method;
use monscope_test_support::cases::sample;
use serde_json::Value;

use super::page::build_case;
use super::{File, fixture_path, load, read};

pub(crate) fn full_report(input: &Reading) -> Report {
    let [report] = full_reports(input, &Options::new(&input.evidence, Lang::En), [input.evidence.install.method]);
    report
}

fn render_lines(report: &Report) -> Vec<String> {
    let plain = |ReportLine { label, margin, text, .. }| format!("{label:margin$}{text}");
    report.text_lines(Lang::En).into_iter().map(plain).collect()
}

/// The lines that `monscope why` prints into a pipe.
pub(crate) fn text_report(files: &[File]) -> Vec<String> {
    render_lines(&full_report(&read(files)))
}

/// The `finding` lines of `run --log`.
pub(crate) fn json_findings(input: &Reading) -> Vec<Value> {
    let (report, options) = (full_report(input), Options::default());
    let parse = |line: String| serde_json::from_str::<Value>(&line).expect("JSON").get("finding").cloned();
    report.log_lines(&input.run, &options).filter_map(parse).collect()
}

fn only_logs(files: &[File]) -> Vec<File> {
    files.iter().filter(|(name, _)| name.contains(".log")).cloned().collect()
}

fn assert_agreement(files: &[File], name: &str) {
    let input = read(files);
    if input.evidence.is_empty() {
        return;
    }
    let (report, case, json) = (full_report(&input), build_case(files), json_findings(&input));
    let (verdict, text, page) = (&report.quorum.text, render_lines(&report), case.named.report(case.method));
    assert_eq!(page.markdown, report.to_markdown(Lang::En), "{name}");
    let markdown = page.markdown.replace('\\', "");
    assert!(format!("{} {}", page.verdict, page.detail.clone().unwrap_or_default()).starts_with(verdict), "{name}");
    assert!(markdown.contains(verdict) && json[0]["text"].as_str().is_some_and(|it| it.ends_with(verdict)), "{name}");

    let is_verdict_first = !page.findings_come_first;
    let count = report.findings.len();
    assert!(!is_verdict_first || report.quorum.state != QuorumState::Unknown || count == 0, "{name}");
    assert_eq!(&text[if is_verdict_first { 0 } else { count }], verdict, "{name}");
    assert_eq!(markdown.starts_with("**"), is_verdict_first, "{name}");
    assert_eq!(page.findings.len(), count, "{name}");
    for finding in &report.findings {
        assert!(text.iter().take(count + 3).any(|line| line.ends_with(&finding.title)), "{name}: {text:#?}");
        assert!(json.iter().any(|line| line["cause"] == finding.cause), "{name}: {json:#?}");
    }
    let events: Vec<&str> = text.iter().filter_map(|line| line.strip_prefix("  - ")).collect();
    assert_eq!(events, page.events.iter().map(|event| &event.title).collect::<Vec<_>>(), "{name}");
}

#[test]
fn all_formats_agree_on_every_fixture() {
    for folder in ["faults", "faults-20.2.4", "cases", "../logs/fragments", "../logs/field"] {
        for entry in sample(fixture_path(folder).read_dir().expect("a folder").flatten()) {
            let name = format!("{folder}/{}", entry.file_name().to_string_lossy());
            let files = load(&name);
            let mut inputs = vec![only_logs(&files), files];
            inputs.dedup();
            inputs.iter().for_each(|it| assert_agreement(it, &name));
        }
    }
}

#[test]
fn a_fault_is_reported_once() {
    for (fault, cause) in [("partition", "partition"), ("port-blocked", "unreachable"), ("link-cut", "broken_link")] {
        let files = load(&format!("faults/{fault}"));
        let json = json_findings(&read(&files));
        assert!(json.len() > 1 && json[1..].iter().all(|line| line["cause"] == cause), "{json:#?}");
        let text = text_report(&files).join("\n");
        assert!(text.matches("error: ").count() == 1 && !text.contains("\n  - "), "{text}");
    }
}

#[test]
fn json_lines_keep_their_released_kinds() {
    for (name, expected) in [
        ("faults/frozen", &["elections", "hung", "lost"][..]),
        ("faults/partition", &["elections", "partition", "cut_off"]),
        ("faults/other-fsid", &["elections", "other_cluster", "shutdown", "restart"]),
        ("../logs/field/S9", &["elections", "cut_off", "back"]),
    ] {
        assert_eq!(
            json_findings(&read(&load(name))).iter().map(|line| line["kind"].clone()).collect::<Vec<_>>(),
            expected
        );
    }
}

#[test]
fn reports_for_all_install_methods_match_separate_diagnoses() {
    for name in ["faults/healthy", "faults/wrong-key", "faults/healthy/ceph.log.gz"] {
        let input = read(&load(name));
        let mut options = Options::new(&input.evidence, Lang::En);
        for report in full_reports(&input, &options, Method::ALL) {
            options.install.method = report.install;
            assert_eq!(full_reports(&input, &options, [report.install]), [report], "{name}");
        }
    }
}

#[test]
fn every_format_labels_guesses_and_simulated_times() {
    for (name, guess) in [
        ("healthy/ceph-s.txt.gz", "In the simulation, restarting mon.b"),
        ("majority-killed", "In the simulation, starting"),
        ("wrong-key/ceph-s.txt.gz", "the leader would be"),
    ] {
        let report = full_report(&read(&load(&format!("faults/{name}"))));
        let json = serde_json::to_string(&report).expect("JSON");
        for text in [json, render_lines(&report).concat(), report.to_markdown(Lang::En)] {
            assert!(text.contains(guess), "{name}: {text}");
        }
    }
}

#[test]
fn a_report_on_an_osd_problem_omits_monitor_advice() {
    for (name, start) in
        [("healthy-monitors-slow-osd.txt", "note: "), ("healthy-monitors-no-osds.txt", "Quorum: 3 of 3")]
    {
        let text = text_report(&load(&format!("cases/{name}"))).join("\n");
        let unwanted = ["Monitors", "mon_status", "systemctl"];
        assert!(text.starts_with(start) && !unwanted.iter().any(|it| text.contains(it)), "{text}");
    }
}

#[test]
fn a_state_at_the_start_of_an_excerpt_is_reported_as_since_at_least() {
    let text = text_report(&load("cases/two-running-monitors-probe.txt")).join("\n");
    assert!(text.contains("probing since at least 2025"), "{text}");
}
