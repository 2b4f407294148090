//! Six laws that hold for every report. `diagnose_files` checks the first five, so they cover every fixture of the
//! other tests. The last compares two reports, and is tested here.
//!
//! 1. Anonymizing changes no quorum, cause or severity.
//! 2. To say that no fault was recognized, a report needs the size of the monmap, and a quorum of that size.
//! 3. A report lists no more monitors than the cluster has, and one without faults lists none as out of quorum.
//! 4. No error says that a member of a stable quorum is down, probing or cut off.
//! 5. No report certifies the cluster. One without faults states its limits, and suggests no change.
//! 6. If some output gives an error about a monitor, then a healthy status above that output still gives a fault, and
//!    the report does not say that the monitor has rejoined.

use std::{fs, io};

use flate2::read::GzDecoder;
use monscope_core::text::Lang;
use monscope_diagnosis::evidence::anonymize::format_name_mapping;
use monscope_diagnosis::evidence::observation::Evidence;
use monscope_diagnosis::findings::{Options, QuorumState, Severity};
use monscope_diagnosis::report::{Report, diagnose};
use monscope_test_support::cases::sample;

use super::{File, causes, diagnose_files, fixture_path, load};

/// The causes which say that a monitor is down, probing or cut off.
const ABSENCE_CAUSES: [&str; 12] = [
    "absent",
    "host_down",
    "hung",
    "isolated",
    "left_election",
    "mtu",
    "no_leader",
    "partition",
    "site_down",
    "stopped",
    "unreachable",
    "unresponsive",
];

/// Claims about the cluster's present safety, which no input can support.
const CERTIFICATIONS: [&str; 6] =
    ["can tolerate", "are healthy", "is healthy", "is safe", "safely", "no current fault"];

/// Returns the monitors that an error calls down, probing or cut off.
pub(crate) fn accused_monitors(report: &Report) -> impl Iterator<Item = &String> {
    let errors = report.findings.iter().filter(|it| it.severity == Severity::Error);
    errors.filter(|error| ABSENCE_CAUSES.contains(&error.cause)).flat_map(|error| &error.monitors)
}

/// Describes what a report concludes, with each monitor's name passed through `rename`.
fn conclusions(report: &Report, rename: &dyn Fn(&String) -> String) -> Vec<String> {
    let names = |names: &[String]| names.iter().map(rename).collect::<Vec<_>>();
    let describe_finding = |finding: &monscope_diagnosis::findings::Finding| {
        let mut monitors = names(&finding.monitors);
        monitors.sort();
        let steps: Vec<usize> = finding.next.iter().map(|step| step.commands.len()).collect();
        format!(
            "{:?}",
            (finding.cause, finding.severity, finding.confidence, monitors, finding.likely.is_some(), steps)
        )
    };
    let mut lines: Vec<String> = report.findings.iter().map(describe_finding).collect();
    lines.sort();
    let quorum = &report.quorum;
    lines.push(format!(
        "{:?}",
        (quorum.state, names(&quorum.members), quorum.leader.as_ref().map(rename), quorum.monitors)
    ));
    lines.push(format!("{:?}", report.shows_no_fault));
    lines
}

pub(crate) fn check(evidence: &Evidence, report: &Report) {
    let text = || report.to_markdown(Lang::En);
    let mut anonymized = evidence.clone();
    let mapping = format_name_mapping(&anonymized.anonymize());
    let real_name = |name: &String| {
        let mut pairs = mapping.split(", ").filter_map(|pair| pair.split_once(" = "));
        pairs.find(|(placeholder, _)| placeholder == name).map_or(name.clone(), |(_, real)| real.to_owned())
    };
    let anonymized_report = diagnose(&anonymized, &Options::new(&anonymized, Lang::En));
    assert_eq!(conclusions(&anonymized_report, &real_name), conclusions(report, &String::clone), "law 1: {}", text());

    let quorum = &report.quorum;
    if report.shows_no_fault {
        assert_eq!(quorum.monitors, Some(quorum.members.len()), "law 2: {}", text());
        assert!(report.monitors.iter().all(|monitor| monitor.in_quorum != Some(false)), "law 3: {}", text());
    }
    // A monitor that is joining, or was removed, is listed with its fault. Without a quorum, the size may be outdated.
    let has_fault = |name| report.findings.iter().any(|finding| finding.monitors.contains(name));
    let members = report.monitors.iter().filter(|it| !has_fault(&it.name) && it.text != "not in the monmap");
    assert!(
        quorum.monitors.is_none_or(|size| quorum.members.is_empty() || members.count() <= size),
        "law 3: {}",
        text()
    );
    let is_stable = quorum.state == QuorumState::Shown;
    assert!(!is_stable || accused_monitors(report).all(|name| !quorum.members.contains(name)), "law 4: {}", text());
    check_no_certification(report);
}

fn check_no_certification(report: &Report) {
    let findings = report.findings.iter().map(|finding| finding.sentences(Lang::En));
    let text = findings.chain(report.notes.clone()).chain([report.quorum.text.clone()]).collect::<String>();
    assert!(!CERTIFICATIONS.iter().any(|claim| text.contains(claim)), "law 5: {text}");

    for step in report.findings.iter().flat_map(|finding| &finding.next) {
        let relies_on_ok_to_stop = step.commands.iter().any(|command| command.contains("ok-to-stop"));
        assert!(!relies_on_ok_to_stop || step.text.contains("check in the troubleshooting guide"), "law 5: {step:?}");
    }

    let says_no_fault = text.contains("recognized no fault") || text.contains("recognized no monitor fault");
    assert_eq!(says_no_fault, report.shows_no_fault, "law 5: {text}");
    if report.shows_no_fault {
        assert!(text.contains("only the lines that it recognized, and cannot know what has happened"), "law 5: {text}");
        let mut steps = report.findings.iter().flat_map(|finding| &finding.next).chain(&report.next);
        assert!(steps.all(|step| !step.changes_cluster), "law 5: {report:#?}");
    }
}

/// Returns the files of each folder of fixtures.
fn fixture_folders() -> Vec<Vec<File>> {
    let mut paths = ["../diagnosis", "../pasted", "../logs"].map(String::from).to_vec();
    let mut folders = Vec::new();
    while let Some(folder) = paths.pop() {
        let mut files = Vec::new();
        for entry in fs::read_dir(fixture_path(&folder)).expect("a folder").flatten() {
            let path = format!("{folder}/{}", entry.file_name().to_string_lossy());
            if entry.path().is_dir() {
                paths.push(path);
            } else {
                files.extend(load(&path));
            }
        }
        files.sort();
        folders.push(files);
    }
    folders
}

#[test]
fn each_fixture_and_each_folder_of_fixtures_follows_the_laws() {
    let mut file_count = 0;
    for files in fixture_folders() {
        for input in sample(files.chunks(1)).chain([&files[..]]) {
            diagnose_files(input);
        }
        file_count += files.len();
    }
    assert!(file_count > 500, "{file_count}");
}

/// Returns a file's text, unless it is empty or binary and so cannot be pasted.
fn pasteable_text((name, bytes): &File) -> Option<String> {
    let text = if name.ends_with(".gz") {
        io::read_to_string(GzDecoder::new(&bytes[..]))
    } else {
        io::read_to_string(&bytes[..])
    };
    text.ok().filter(|text| !text.is_empty() && !text.contains('\0'))
}

/// Returns `ceph -s` output in which every member that `report` names is in quorum.
fn healthy_status(report: &Report) -> String {
    let names = report.monitors.iter().map(|monitor| monitor.name.as_str());
    // A monitor that is refused for lack of a location has never been a member.
    let is_refused = |name: &str| report.findings.iter().any(|it| it.cause == "no_location" && it.monitors == [name]);
    let mut names: Vec<&str> = names.filter(|name| !name.starts_with("rank ") && !is_refused(name)).collect();
    let missing_count = report.monitors.len().max(3) - names.len();
    names.extend(["x1", "x2", "x3", "x4", "x5"].into_iter().take(missing_count));
    let (count, names) = (names.len(), names.join(","));
    format!("$ ceph -s\n    health: HEALTH_OK\n    mon: {count} daemons, quorum {names} (age 4d)\n$ cat output\n")
}

#[test]
fn a_healthy_status_above_an_error_does_not_hide_it() {
    let files = fixture_folders().into_iter().chain(causes::fixtures().map(|(_, files)| files)).flatten();
    let mut error_count = 0;
    let mut violations = Vec::new();
    for file in files {
        let Some(text) = pasteable_text(&file) else { continue };
        let diagnose_text = |text: &str| diagnose_files(&[(file.0.clone(), text.into())]);
        let alone = diagnose_text(&text);
        let errors = alone.findings.iter().filter(|finding| finding.severity == Severity::Error);
        let failed: Vec<&String> = errors.flat_map(|error| &error.monitors).collect();
        if failed.is_empty() {
            continue;
        }
        error_count += 1;

        let report = diagnose_text(&(healthy_status(&alone) + &text));
        let mut rejoins = report.findings.iter().filter(|finding| finding.title.contains("has rejoined"));
        if report.shows_no_fault || rejoins.any(|rejoin| rejoin.monitors.iter().any(|name| failed.contains(&name))) {
            violations.push(format!("{}:\n{}", file.0, alone.to_markdown(Lang::En)));
        }
    }
    assert!(violations.is_empty(), "law 6:\n{}", violations.join("\n"));
    assert!(error_count > 200, "{error_count}");
}
