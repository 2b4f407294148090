//! Faults injected into real monitors (Ceph 16.2.15 and 20.2.4). Each folder's `truth.json` says what was done.

use monscope_diagnosis::findings::{Confidence, QuorumState, Severity};
use monscope_diagnosis::report::Report;
use monscope_test_support::cases::sample;
use serde_json::Value;

use super::agreement::text_report;
use super::{File, commands, diagnose_files, faults_in, fixture_path, load};

/// Each recording of Ceph 16.2.15, its finding given all files, and other causes that are acceptable given a subset.
const PACIFIC_FAULTS: [(&str, &str, &[&str]); 21] = [
    ("healthy", "", &[]),
    ("changed-address", "address_missing c", &["stopped"]),
    ("clock-leader-behind", "leader_clock_skew a", &[]),
    ("clock-peon-ahead", "clock_skew c", &[]),
    ("clock-slight", "clock_skew c", &[]),
    ("disk-critical", "disk_critical c", &[]),
    ("disk-full", "disk_full c", &["stopped"]),
    ("frozen", "hung a", &[]),
    ("leader-killed", "stopped a", &[]),
    ("link-cut", "broken_link a,b", &["repeated_elections"]),
    ("link-cut-of-five", "broken_link a,e", &["repeated_elections"]),
    ("majority-killed", "stopped b,c", &["client_timeout"]),
    ("majority-killed-of-five", "stopped c,d,e", &["client_timeout"]),
    ("other-fsid", "wrong_fsid c", &["other_errors"]),
    ("partition", "partition a,b", &[]),
    ("port-blocked", "unreachable c", &[]),
    ("quorum-exit", "quorum_exit c", &[]),
    ("removed", "removed c", &[]),
    ("wrong-key", "wrong_key c", &["other_errors"]),
    ("wrong-mtu", "mtu c", &[]),
    ("wrong-mtu-no-quorum", "mtu b", &["client_timeout"]),
];

/// Each recording of Ceph 20.2.4, and all its faults.
const TENTACLE_FAULTS: [(&str, &[&str]); 14] = [
    ("connectivity-cut", &["netsplit a,b"]),
    ("connectivity-isolated", &["unreachable a"]),
    ("fourth-added", &[]),
    ("key-and-killed", &["stopped a", "wrong_key c"]),
    ("leader-killed", &["stopped a"]),
    ("one-allowed-leader", &["one_eligible_leader c"]),
    ("one-way-storm", &["broken_link a,c"]),
    ("past-outage", &["earlier_outage a,b"]),
    ("quorum-exit", &["quorum_exit a"]),
    ("rolling-restart", &["stopped a"]),
    ("syncing", &["synchronizing c"]),
    ("two-killed-and-cut", &["stopped d,e", "broken_link a,b"]),
    ("upgraded", &[]),
    ("wrong-key", &["wrong_key b"]),
];

fn load_recording(name: &str) -> (Vec<File>, Value) {
    let (truth, files): (Vec<File>, Vec<File>) =
        load(&format!("faults/{name}")).into_iter().partition(|it| it.0 == "truth.json");
    (files, serde_json::from_slice(&truth[0].1).expect("JSON"))
}

fn contains(list: &Value, name: &str) -> bool {
    list.as_array().expect("a list").iter().any(|item| item == name)
}

#[test]
fn each_recording_gives_only_its_injected_fault_and_the_correct_verdict() {
    for (name, expected, _) in PACIFIC_FAULTS {
        let (files, truth) = load_recording(name);
        let report = diagnose_files(&files);
        assert_eq!(faults_in(&report).join("; "), expected, "{name}");
        assert_eq!(report.shows_no_fault, name == "healthy", "{name}");
        let states = truth["states_after_collection"].as_object().expect("states");
        let leaders: Vec<&String> =
            states.iter().filter(|(_, state)| *state == "leader").map(|(name, _)| name).collect();
        match leaders[..] {
            [leader] => assert_eq!(
                (report.quorum.state, report.quorum.leader.as_ref()),
                (QuorumState::Shown, Some(leader)),
                "{name}"
            ),
            _ => assert!(matches!(report.quorum.state, QuorumState::Lost | QuorumState::Unstable), "{name}"),
        }
    }
}

#[test]
fn the_first_eight_lines_name_every_affected_monitor_and_cause() {
    let older = PACIFIC_FAULTS.map(|(name, fault, _)| (name.to_owned(), fault.to_owned()));
    let newer = TENTACLE_FAULTS.map(|(name, faults)| (format!("../faults-20.2.4/{name}"), faults.join("; ")));
    let count =
        |folder| fixture_path(folder).read_dir().expect("a folder").flatten().filter(|it| it.path().is_dir()).count();
    assert_eq!(["faults", "faults-20.2.4"].map(count), [older.len(), newer.len()]);
    for (name, expected) in older.into_iter().chain(newer) {
        let (files, truth) = load_recording(&name);
        let (report, first_lines) = (diagnose_files(&files), text_report(&files)[..8].join("\n"));
        assert_eq!(faults_in(&report).join("; "), expected, "{name}");
        assert!(report.findings.iter().all(|finding| first_lines.contains(&finding.title)), "{name}: {first_lines}");
        for victim in truth["victims"].as_array().expect("a list").iter().filter_map(Value::as_str) {
            assert!(
                report.findings.iter().any(|it| it.title.contains(&format!("mon.{victim}"))),
                "{name}: {first_lines}"
            );
        }
    }
}

#[test]
fn the_order_of_the_files_does_not_matter() {
    for (name, expected, _) in PACIFIC_FAULTS {
        let mut files = load_recording(name).0;
        files.reverse();
        assert_eq!(faults_in(&diagnose_files(&files)).join("; "), expected, "{name}");
    }
}

fn assert_matches_truth(report: &Report, truth: &Value, causes: &[&str], context: &str) {
    for finding in report.findings.iter().filter(|it| it.severity != Severity::Note) {
        let blames_victims = finding.monitors.iter().all(|name| contains(&truth["victims"], name));
        if finding.confidence != Confidence::Possible {
            assert!(causes.contains(&finding.cause), "{context}: {finding:#?}");
            assert!(blames_victims || finding.cause == "other_errors", "{context}: {finding:#?}");
        }
        if finding.cause == "stopped" {
            assert!(!finding.monitors.iter().any(|name| contains(&truth["running"], name)), "{context}: {finding:#?}");
        }
    }
    let states = truth["states_after_collection"].as_object().expect("states");
    let leaders = states.values().filter(|state| *state == "leader").count();
    assert!(report.quorum.state != QuorumState::Lost || leaders != 1, "{context}: {}", report.quorum.text);
    if report.quorum.state == QuorumState::Shown && truth["fault"] != "link-cut" {
        let is_member = |name: &String| states[name] == "leader" || states[name] == "peon";
        assert!(leaders == 1 && report.quorum.members.iter().all(is_member), "{context}: {}", report.quorum.text);
    }
    let recreates = commands(report).iter().any(|command| command.contains("--mkfs"));
    assert!(!recreates || report.quorum.state == QuorumState::Shown, "{context}");
}

#[test]
fn no_file_or_pair_of_files_gives_a_false_statement() {
    for (name, expected, other_causes) in sample(PACIFIC_FAULTS) {
        let (files, truth) = load_recording(name);
        let causes = [&[expected.split(' ').next().unwrap_or_default()], other_causes].concat();
        for (index, file) in files.iter().enumerate() {
            for other in &files[index..] {
                let context = format!("{name}: {} and {}", file.0, other.0);
                let subset = if file == other { vec![file.clone()] } else { vec![file.clone(), other.clone()] };
                assert_matches_truth(&diagnose_files(&subset), &truth, &causes, &context);
            }
        }
    }
}
