//! A finding's `when` is the time of its fault.

use monscope_core::input::instant::{Instant, SECOND};
use monscope_diagnosis::findings::Finding;
use serde_json::Value;

use super::agreement::full_report;
use super::{File, fixture_path, load, pasted, read};

/// A recording notes the time just after it has injected the fault.
const MAX_INJECTION_US: i64 = SECOND;
/// The time in which monitors log a fault: a lease timeout of 10 s, a renewal of 3 s and an election of 5 s.
const MAX_DETECTION_US: i64 = 19 * SECOND;
/// Collecting the output can take this long, and the logs are copied last.
const MAX_COLLECTION_US: i64 = 22 * SECOND;

/// The faults that began after the `at` of their recording: the cause or finding, and the delay in seconds.
const LATER_FAULTS: [(&str, &str, i64); 8] = [
    ("faults/disk-critical", "maintenance c", 82),
    ("faults-20.2.4/key-and-killed", "stopped a", 25),
    ("faults-20.2.4/rolling-restart", "maintenance b", 19),
    ("faults-20.2.4/rolling-restart", "absent a", 38),
    ("faults-20.2.4/rolling-restart", "stopped a", 38),
    ("faults-20.2.4/two-killed-and-cut", "isolated", 25),
    ("faults-20.2.4/upgraded", "maintenance b", 19),
    ("faults-20.2.4/upgraded", "maintenance a", 46),
];

fn findings(files: &[File]) -> Vec<Finding> {
    full_report(&read(files)).findings
}

fn parse_time(value: &Value) -> Instant {
    Instant::parse(value.as_str().expect("a string"), 0).expect("a time")
}

/// Returns the whole recording, each file, and each log with each status.
fn subsets(files: &[File]) -> Vec<Vec<File>> {
    let mut subsets = vec![files.to_vec()];
    subsets.extend(files.chunks(1).map(<[File]>::to_vec));

    let (logs, statuses): (Vec<_>, Vec<_>) = files.iter().partition(|(name, _)| name.contains(".log"));
    for status in statuses {
        subsets.extend(logs.iter().map(|log| vec![status.clone(), File::clone(log)]));
    }
    subsets
}

/// Whether the finding's time fits a fault that was injected at `fault_at`.
fn fits_truth(finding: &Finding, fault_at: Instant, truth: &Value) -> bool {
    let when = serde_json::to_value(&finding.when).expect("JSON");
    let first = parse_time(&when["first"]);
    let last = parse_time(&when["last"]);
    let earliest = fault_at.plus(-MAX_INJECTION_US);

    // "Between" gives the interval in which the fault began.
    if when["text"].as_str().is_some_and(|text| text.starts_with("between")) {
        return last >= earliest && first <= fault_at.plus(MAX_DETECTION_US);
    }

    // A log from a host with a slow clock has earlier timestamps.
    let clock_lag_us = truth["clock_ahead_s"].as_i64().unwrap_or_default().min(0) * SECOND;
    let is_start_right = (earliest.plus(clock_lag_us)..=fault_at.plus(MAX_DETECTION_US)).contains(&first);
    is_start_right && last <= parse_time(&truth["collected"]).plus(MAX_COLLECTION_US)
}

#[test]
fn each_time_is_that_of_the_injected_fault() {
    let mut recordings = Vec::new();
    for folder in ["faults", "faults-20.2.4"] {
        let entries = fixture_path(folder).read_dir().expect("a folder").flatten();
        recordings.extend(entries.map(|entry| format!("{folder}/{}", entry.file_name().display())));
    }

    let mut dated_count = 0;
    let mut errors = Vec::new();
    for recording in recordings {
        let (truth, files): (Vec<File>, Vec<File>) = load(&recording).into_iter().partition(|it| it.0 == "truth.json");
        let truth: Value = serde_json::from_slice(&truth[0].1).expect("JSON");
        for subset in subsets(&files) {
            for finding in findings(&subset).iter().filter(|finding| finding.when.is_some()) {
                let label = format!("{} {}", finding.cause, finding.monitors.join(","));
                let is_this_fault = |fault: &str| fault == label || fault == finding.cause;
                let later_fault =
                    LATER_FAULTS.iter().find(|(name, fault, _)| *name == recording && is_this_fault(fault));
                let delay_secs = later_fault.map_or(0, |(_, _, delay_secs)| *delay_secs);
                let fault_at = parse_time(&truth["at"]).plus(delay_secs * SECOND);

                dated_count += 1;
                if !fits_truth(finding, fault_at, &truth) {
                    let names: Vec<&String> = subset.iter().map(|(name, _)| name).collect();
                    errors.push(format!("{recording} {names:?}: {label} at {fault_at}: {}", when_text(finding)));
                }
            }
        }
    }
    assert!(errors.is_empty(), "{}", errors.join("\n"));
    assert!(dated_count > 500, "{dated_count}");
}

/// Returns the finding's time without dates and zones, or an empty string if it has none.
fn when_text(finding: &Finding) -> String {
    let text = finding.when.as_ref().map_or("", |when| &when.text);
    text.split(' ').filter(|word| !word.starts_with("202")).collect::<Vec<_>>().join(" ").replace(" UTC", "")
}

/// Checks the time of one finding. Each line of `log` begins with a time of day.
fn assert_time(status: &str, log: &[&str], cause: &str, expected: &str) {
    let add_header = |line: &&str| format!("2026-03-01T{}.000+0000 7f1c2a7fc640 {}\n", &line[..8], &line[9..]);
    let log: String = log.iter().map(add_header).collect();
    let findings = findings(&[pasted(status), vec![("ceph-mon.c.log".into(), log.into())]].concat());
    let finding = findings.iter().find(|finding| finding.cause == cause).unwrap_or_else(|| panic!("{findings:#?}"));
    assert_eq!(when_text(finding), expected, "{finding:#?}");
}

const C_IS_OUT: &str = "mon: 3 daemons, quorum a,b (age 5m), out of quorum: c";
const PEON: &str = "1 mon.c@2(peon).osd e9 _set_new_cache_sizes";
const STOP: &str = "-1 mon.c@2(peon) e1 *** Got Signal Terminated ***";
const START: &str = "0 ceph version 18.2.4 (e7ad) reef (stable), process ceph-mon, pid 7";
const CORRUPT: &str = "-1 rocksdb: Corruption: bad block in /var/lib/ceph/mon/ceph-c/store.db/7.sst";

#[test]
fn a_healthy_state_is_not_the_time_of_an_absence() {
    assert_time(C_IS_OUT, &[&format!("07:00:00 {PEON}"), &format!("10:00:00 {PEON}")], "absent", "");
}

#[test]
fn an_earlier_error_is_not_the_time_of_a_kill() {
    let status = "$ ceph daemon mon.c mon_status\n\
                  admin_socket: exception getting command descriptions: [Errno 111] Connection refused";
    assert_time(status, &["07:00:00 -1 mon.c@2(peon) e1 something unusual happened"], "stopped", "");
}

#[test]
fn a_fault_starts_at_the_shutdown_before_a_failed_start() {
    let findings = findings(&load("inputs/disk-fills"));
    assert_eq!(when_text(&findings[0]), "first seen at 09:12:40, last seen at 09:12:52");
    assert!(findings[0].evidence.iter().any(|quote| quote.text.contains("shutdown!")), "{findings:#?}");

    let log = [&format!("09:00:00 {STOP}")[..], &format!("11:00:00 {START}"), &format!("11:00:01 {CORRUPT}")];
    assert_time(C_IS_OUT, &log, "store_corrupt", "first seen at 09:00:00, last seen at 11:00:01");
}

#[test]
fn a_fault_does_not_start_before_the_last_recovery() {
    let restart = [&format!("07:00:00 {STOP}")[..], &format!("07:00:05 {START}")];
    assert_time(C_IS_OUT, &[&restart[..], &[&format!("10:00:00 {STOP}")]].concat(), "stopped", "10:00:00");
    assert_time(C_IS_OUT, &[&restart[..], &[&format!("10:00:00 {CORRUPT}")]].concat(), "store_corrupt", "10:00:00");

    let log = [
        "07:00:00 0 log_channel(cluster) log [WRN] : Health check failed: mon c is low on available space \
         (MON_DISK_LOW)",
        "07:05:00 0 log_channel(cluster) log [INF] : Health check cleared: MON_DISK_LOW (was: mon c is low on space)",
        "10:00:00 0 log_channel(cluster) log [WRN] : Health check failed: mon c is low on available space \
         (MON_DISK_LOW)",
    ];
    assert_time("", &log, "disk_low", "10:00:00");
}
