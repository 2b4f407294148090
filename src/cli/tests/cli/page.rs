//! Tests that the page and `monscope run --log` show the same report as `monscope why`.

use std::fs;
use std::path::Path;

use monscope_core::text::Lang;
use monscope_diagnosis::evidence::logs::TimeDefaults;
use monscope_diagnosis::shell::Method;
use monscope_diagnosis::troubleshoot::{Outcome, Session};
use monscope_test_support::cases::sample;
use serde_json::{Value, json};

use super::{capture, monscope};

#[test]
fn run_log_report_matches_the_why_command() {
    let fixtures_dir = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/diagnosis");
    let recordings =
        ["faults", "faults-20.2.4"].map(|folder| fs::read_dir(fixtures_dir.join(folder)).expect("a folder"));
    for folder in
        sample(recordings.into_iter().flatten().flatten().map(|entry| entry.path()).filter(|path| path.is_dir()))
    {
        let [why_output, run_output] =
            ["why", "run --log --format text"].map(|args| capture(monscope(args).arg(&folder)).stdout);
        assert!(!why_output.is_empty() && why_output == run_output, "{why_output}\n{run_output}");
    }
}

#[test]
fn page_report_matches_the_why_command() {
    let faults_dir = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/diagnosis/faults");
    for fault in ["healthy", "majority-killed", "wrong-key", "link-cut"] {
        let folder = faults_dir.join(fault);
        let mut paths: Vec<_> = fs::read_dir(&folder).expect("a folder").flatten().map(|entry| entry.path()).collect();
        paths.sort();
        let mut session = Session::new(TimeDefaults::at_end_of(2026), Lang::En);
        for path in &paths {
            session.reader().begin(&path.file_name().expect("a name").to_string_lossy());
            session.reader().feed(&fs::read(path).expect("a file"));
        }
        let Outcome::Case(case) = session.finish(|_| Vec::new()) else { panic!("{fault} is not a case") };
        for (options, report) in [
            ("", case.named.report(case.method)),
            ("--install rook", case.named.report(Method::Rook)),
            ("--anonymize", case.anonymous.report(case.method)),
        ] {
            let run_why = |format| capture(monscope(&format!("why --format {format} {options}")).args(&paths)).stdout;
            let markdown = run_why("markdown");
            assert!(markdown.starts_with("**") && report.markdown == markdown, "{fault} {options}");

            let cli_json: Value = serde_json::from_str(&run_why("json")).expect("JSON");
            assert!(cli_json["quorum"]["text"].as_str().is_some_and(|text| text.starts_with(&report.verdict)));
            let page_json = json!(report);
            for field in ["next", "monitors", "notes"] {
                assert_eq!(page_json[field], cli_json[field], "{fault} {options}: {field}");
            }
            let extract_findings = |report: &Value| -> Vec<Value> {
                let select_fields = |finding: &Value| {
                    json!(["severity", "confidence", "likely", "evidence", "next"].map(|key| &finding[key]))
                };
                report["findings"].as_array().into_iter().flatten().map(select_fields).collect()
            };
            assert_eq!(extract_findings(&page_json), extract_findings(&cli_json), "{fault} {options}");
        }
    }
}
