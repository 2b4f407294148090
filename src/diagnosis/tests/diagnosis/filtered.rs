//! Logs that were filtered with `grep`, so that a missing line proves nothing.

use std::io::read_to_string;

use flate2::read::MultiGzDecoder;
use monscope_diagnosis::findings::QuorumState;
use monscope_test_support::cases::scaled;
use serde_json::Value;

use super::laws::accused_monitors;
use super::{File, commands, diagnose_files, faults_in, fixture_path, load, load_text, pasted};

/// The patterns of `grep -iE`. None has a wildcard.
const FILTERS: [&str; 20] = [
    "election|leader",
    "lease_timeout",
    "calling monitor election|is new leader",
    "quorum",
    "probing",
    "log_channel",
    "mon.a",
    "mon.b",
    "mon.c",
    "election",
    "leader",
    "monmap|leader",
    "lease",
    "timeout",
    "probing|electing",
    "paxos",
    "wrn|err",
    "error|fail",
    "health",
    "clock|skew",
];

/// Returns what `grep` prints for each log, and for the monitors' logs together: as files, with names and without.
fn grep(logs: &[(String, String)], filter: &str) -> Vec<Vec<File>> {
    let is_match = |line: &&str| filter.split('|').any(|word| line.to_ascii_lowercase().contains(word));
    let matches: Vec<(&String, Vec<&str>)> =
        logs.iter().map(|(name, text)| (name, text.split_inclusive('\n').filter(is_match).collect())).collect();
    let monitor_logs = || matches.iter().filter(|(name, _)| name.starts_with("ceph-mon."));
    let with_names = monitor_logs().flat_map(|(name, lines)| lines.iter().map(move |line| format!("{name}:{line}")));
    let together = [
        monitor_logs().map(|(name, lines)| ((*name).clone(), lines.concat().into())).collect(),
        pasted(&with_names.collect::<String>()),
        pasted(&monitor_logs().map(|(_, lines)| lines.concat()).collect::<String>()),
    ];
    matches.iter().map(|(_, lines)| pasted(&lines.concat())).chain(together).collect()
}

/// Whether a line after the fault shows that `monitor` is out of quorum.
fn shows_absence(files: &[File], fault_time: &str, monitor: &str) -> bool {
    let text: String = files.iter().map(|(_, bytes)| String::from_utf8_lossy(bytes)).collect();
    let is_after_fault = |line: &&str| line.find("2026-").is_some_and(|start| line[start..] > fault_time[..19]);
    text.lines().filter(is_after_fault).any(|line| {
        let quorum = line.split_once(" is new leader, mons ").and_then(|(_, rest)| rest.split(' ').next());
        quorum.is_some_and(|quorum| !quorum.contains(monitor))
            || line.contains(" mons down")
            || line.contains(&format!("mon.{monitor} (rank"))
    })
}

fn check_recording(folder: &str) {
    let files = load(folder);
    let truth = files.iter().find(|(name, _)| name == "truth.json").expect("the truth");
    let truth: Value = serde_json::from_slice(&truth.1).expect("JSON");
    let states = truth["states_after_collection"].as_object().expect("states");
    let is_member = |name: &String| states.get(name).is_some_and(|state| state == "leader" || state == "peon");
    let is_stable = states.values().any(|state| state == "leader") && !truth["fault"].to_string().contains("link-cut");
    let decompress = |(name, bytes): &File| {
        let name = name.strip_suffix(".gz").filter(|name| name.ends_with(".log"))?;
        Some((name.to_owned(), read_to_string(MultiGzDecoder::new(&bytes[..])).expect("text")))
    };
    let logs: Vec<_> = files.iter().filter_map(decompress).collect();
    for filter in &FILTERS[..scaled(FILTERS.len() as u32) as usize] {
        for (index, files) in grep(&logs, filter).iter().enumerate() {
            let (report, context) = (diagnose_files(files), format!("{folder}, `{filter}`, input {index}"));
            // After a removal, the quorum is complete without the monitor.
            let mut absent = states.keys().filter(|name| !is_member(name) && truth["fault"] != "removed");
            let is_absence_shown = absent.any(|name| shows_absence(files, truth["at"].as_str().expect("a time"), name));
            assert!(!is_absence_shown || !report.shows_no_fault, "law 2: {context}");
            assert!(report.monitors.len() <= states.len(), "law 3: {context}: {:#?}", report.monitors);
            assert!(
                !is_stable || !accused_monitors(&report).any(is_member),
                "law 4: {context}: {:#?}",
                report.findings
            );
        }
    }
}

#[test]
fn the_laws_hold_for_each_filtered_log_of_the_recorded_faults() {
    for release in ["faults", "faults-20.2.4"] {
        for entry in fixture_path(release).read_dir().expect("a folder").flatten().filter(|it| it.path().is_dir()) {
            check_recording(&format!("{release}/{}", entry.file_name().to_string_lossy()));
        }
    }
}

#[test]
fn a_quorum_of_an_unknown_number_of_monitors_is_inconclusive() {
    let report = diagnose_files(&load("cases/filtered-log-last-rank-missing.log"));
    assert_eq!((report.quorum.state, report.shows_no_fault), (QuorumState::Shown, false));
    assert!(commands(&report)[0].contains("mon_status") && report.notes[0].contains("how many monitors"));
}

#[test]
fn complete_logs_of_a_healthy_cluster_show_no_fault() {
    for folder in ["faults-20.2.4/upgraded", "faults-20.2.4/fourth-added"] {
        let logs: Vec<File> = load(folder).into_iter().filter(|(name, _)| name.contains(".log")).collect();
        assert!(diagnose_files(&logs).shows_no_fault, "{folder}");
    }
}

#[test]
fn lease_timeouts_alone_do_not_show_that_monitors_are_still_probing() {
    let log = load_text("cases/filtered-log-lease-timeouts-only.log");
    let two_failovers = log.clone() + &log.replace("T09:", "T10:");
    let probing = "ceph-mon.holm2.log:2026-03-04T09:15:55.000+0000 7f51c27fc640  1 mon.holm2@1(probing) e3 tick\n";
    let first_probe = log.clone() + &probing.replace("55.000", "20.411");
    for text in [&log, &two_failovers, &first_probe] {
        let report = diagnose_files(&pasted(text));
        assert_eq!((report.quorum.state, faults_in(&report)), (QuorumState::Unknown, Vec::new()), "{text}");
        assert!(commands(&report)[0].contains("mon_status"));
    }
    assert_eq!(faults_in(&diagnose_files(&pasted(&(log + probing)))), ["isolated holm2"]);
}

#[test]
fn a_monitor_without_a_rank_is_not_counted_twice() {
    let log = load_text("cases/election-counted-twice.log");
    let report = diagnose_files(&pasted(&log));
    assert_eq!((faults_in(&report), report.monitors.len()), (vec!["absent holm2".to_owned()], 3));

    let ranked = "2026-03-04T09:15:18.200+0000 7fa0d17fa640  1 mon.holm2@4(electing) e3 tick\n";
    let five_monitors = log.replace("holm3 in quorum (ranks 0,2)", "holm3,holm4 in quorum (ranks 0,2,3)") + ranked;
    assert_eq!(faults_in(&diagnose_files(&pasted(&five_monitors))), ["absent holm2", "absent rank 1"]);

    let two_missing = log.replace("holm3 in quorum (ranks 0,2)", "holm3,holm5 in quorum (ranks 0,2,4)");
    let ranks_only = log.replace(
        "mon.holm1 is new leader, mons holm1,holm3 in quorum (ranks 0,2)",
        "mon.holm1@0 won leader election with quorum 0,2",
    );
    for (text, absent_count, size) in [(two_missing, 2, 5), (ranks_only, 1, 3)] {
        let report = diagnose_files(&pasted(&text));
        assert_eq!((accused_monitors(&report).count(), report.monitors.len()), (absent_count, size), "{report:#?}");
    }
}
