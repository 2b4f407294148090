//! Faults between two monitors: keys, fsids and links. The recordings are of Ceph 20.2.4.

use monscope_diagnosis::findings::Finding;
use monscope_diagnosis::report::Report;

use super::{commands, diagnose_files, faults_in, load, pasted};

/// The report for the files whose names contain any of `parts`.
fn diagnose_subset(recording: &str, parts: &[&str]) -> Report {
    let mut files = load(&format!("faults-20.2.4/{recording}"));
    files.retain(|(name, _)| parts.iter().any(|part| name.contains(part)));
    diagnose_files(&files)
}

fn single_finding<'a>(report: &'a Report, cause: &str) -> &'a Finding {
    let found: Vec<&Finding> = report.findings.iter().filter(|it| it.cause == cause).collect();
    assert_eq!(found.len(), 1, "{cause}: {:?}", faults_in(report));
    found[0]
}

#[test]
fn the_key_that_a_quorum_rejected_is_blamed() {
    assert_eq!(faults_in(&diagnose_subset("key-and-killed", &[".gz"])), ["stopped a", "wrong_key c"]);
    assert_eq!(single_finding(&diagnose_subset("key-and-killed", &[".log"]), "wrong_key").monitors, ["c"]);
}

#[test]
fn without_a_quorum_neither_key_is_blamed() {
    let both = diagnose_subset("key-and-killed", &["mon.b.log", "mon.c.log", "mon_status"]);
    assert_eq!(single_finding(&both, "wrong_key").title, "the `mon.` keys of mon.b and mon.c differ");
    for report in [both, diagnose_subset("key-and-killed", &["mon.b.log"])] {
        let likely = single_finding(&report, "wrong_key").likely.as_deref().unwrap_or_default();
        assert!(likely.contains("does not show which key is correct"), "{likely}");
    }
}

fn probing_status(name: &str, fsid: u8, epoch: u8) -> String {
    let mons = r#"[{"name": "a", "addr": "10.1.0.1:6789/0"}, {"name": "b", "addr": "10.1.0.2:6789/0"},
        {"name": "c", "addr": "10.1.0.3:6789/0"}]"#;
    let rank = "abc".find(name).expect("a member");
    let monmap = format!(r#"{{"epoch": {epoch}, "fsid": "{fsid:08}-2222-3333-4444-555555555555", "mons": {mons}}}"#);
    format!(r#"{{"name": "{name}", "rank": {rank}, "state": "probing", "quorum": [], "monmap": {monmap}}}"#) + "\n"
}

#[test]
fn an_fsid_is_blamed_only_if_the_input_singles_it_out() {
    let tie = diagnose_files(&pasted(&(probing_status("b", 1, 3) + &probing_status("c", 2, 3))));
    assert_eq!(single_finding(&tie, "wrong_fsid").title, "the fsids of mon.b and mon.c differ");
    assert!(!commands(&tie).iter().any(|command| command.contains("--mkfs")));
    let new_store = diagnose_files(&pasted(&(probing_status("b", 1, 0) + &probing_status("c", 2, 3))));
    assert_eq!(single_finding(&new_store, "wrong_fsid").monitors, ["b"]);
}

#[test]
fn a_broken_link_is_named_without_connection_scores() {
    for parts in [&["mon_status"][..], &["status", ".log"], &[".gz"]] {
        assert_eq!(
            faults_in(&diagnose_subset("two-killed-and-cut", parts)),
            ["stopped d,e", "broken_link a,b"],
            "{parts:?}"
        );
    }
    assert_eq!(faults_in(&diagnose_subset("one-way-storm", &["status"])), ["broken_link a,c"]);
}

#[test]
fn a_link_is_not_reported_as_repaired_during_a_netsplit() {
    let report = diagnose_subset("connectivity-cut", &[".log"]);
    assert!(report.findings.iter().all(|it| it.cause != "earlier_broken_link"));
    assert_eq!(single_finding(&report, "broken_link").monitors, ["a", "b"]);
}

#[test]
fn a_log_that_ends_after_startup_does_not_rule_out_synchronization() {
    assert!(single_finding(&diagnose_subset("syncing", &[".log"]), "unreachable").title.contains("or synchronizing"));
}
