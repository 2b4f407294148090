//! Several command outputs in one paste: which of them describes the cluster now.

use monscope_core::diagnosis::{QuorumState, Report};

use super::page::build_case;
use super::{diagnose_files, faults_in, load, pasted};

const HEALTHY: &str = "$ ceph -s\n    health: HEALTH_OK\n    mon: 3 daemons, quorum a,b,c (age 6d)\n";
const DEGRADED: &str = "$ ceph -s\n    mon: 3 daemons, quorum a,b (age 4m), out of quorum: c\n";
const FOUR_MONITORS: &str = "$ ceph -s\n    mon: 4 daemons, quorum a,b,c,d (age 6d)\n";
const HEALTH_OK: &str = "$ ceph health\nHEALTH_OK\n";

fn health(counts: &str, members: &str) -> String {
    format!("$ ceph health\nHEALTH_WARN {counts} mons down, quorum {members}\n")
}

fn summary(report: &Report) -> String {
    let size = report.quorum.monitors.unwrap_or_default();
    format!("{} of {size}: {}", report.quorum.members.join(","), faults_in(report).join("; "))
}

#[test]
fn later_health_output_reports_a_failure_but_never_an_all_clear() {
    let three_of_five = |age| format!("    mon: 5 daemons, quorum a,b,c (age {age}), out of quorum: d, e\n");
    let text = |parts: &[&str]| pasted(&parts.concat());
    for (files, expected) in [
        (load("cases-5/01-health-after-status.txt"), "holm1,holm2 of 3: absent holm3"),
        (text(&[HEALTHY, &health("1/3", "a,b")]), "a,b of 3: absent c"),
        (text(&[DEGRADED, &health("1/3", "a,c")]), "a,c of 3: absent b"),
        (text(&[HEALTHY, &health("1/4", "a,b,c")]), "a,b,c of 4: absent_unnamed"),
        (text(&[&three_of_five("2h"), &health("1/5", "a,b,c,d")]), "a,b,c,d of 5: absent e"),
        // Just after an election, a check may be stale, so only a failure is believed.
        (text(&[&three_of_five("3s"), &health("1/5", "a,b,c,d")]), "a,b,c of 5: absent d,e"),
        (text(&[&health("1/3", "a,b"), &HEALTHY.replace("6d", "2s"), &health("1/3", "a,b")]), "a,b of 3: absent c"),
        (text(&[HEALTHY, &health("1/3", "a,b"), "HEALTH_WARN noout flag(s) set\n"]), "a,b,c of 3: disagreement"),
        (text(&[DEGRADED, HEALTH_OK]), "a,b of 3: absent c"),
        (text(&[HEALTHY, &health("1/3", "a,b"), HEALTH_OK]), "a,b,c of 3: disagreement"),
    ] {
        let report = diagnose_files(&files);
        assert_eq!(summary(&report), expected);
        assert!(!report.has_no_fault() && report.restart_plan.is_none(), "{expected}");
    }
}

#[test]
fn a_status_that_a_health_summary_replaces_is_not_simulated() {
    let files = pasted(&[HEALTHY, &health("1/3", "a,b")].concat());
    assert!(build_case(&files).named.simulations.is_empty());
}

#[test]
fn a_last_healthy_status_keeps_its_restart_plan() {
    for text in [[HEALTHY, HEALTH_OK].concat(), [HEALTHY, &health("1/3", "a,b"), HEALTHY].concat()] {
        assert!(diagnose_files(&pasted(&text)).restart_plan.is_some(), "{text}");
    }
}

#[test]
fn a_later_status_replaces_the_monmap() {
    let removal = String::from_utf8(load("cases-5/02-status-after-a-removal.txt").remove(0).1).expect("UTF-8");
    let replacement = removal.replace("3 daemons", "4 daemons").replace("2m)", "2m), out of quorum: holm5");
    for (text, expected, removed) in [
        (removal, "holm1,holm2,holm3 of 3: ", "holm4"),
        (replacement, "holm1,holm2,holm3 of 4: absent holm5", "holm4"),
        ([FOUR_MONITORS, DEGRADED].concat(), "a,b of 3: absent c", "d"),
        ([FOUR_MONITORS, &health("1/3", "a,b")].concat(), "a,b of 3: absent_unnamed", "d"),
    ] {
        let report = diagnose_files(&pasted(&text));
        assert_eq!(summary(&report), expected);
        assert!(report.findings.iter().all(|finding| !finding.monitors.contains(&removed.to_owned())));
    }
}

#[test]
fn a_removal_in_a_later_mon_dump_outdates_the_status() {
    let monmap = "epoch 5\nfsid 5e0c7a14-2b9d-4f63-8a10-7d3e9c41b6f2\n\
        0: 192.0.2.1:6789/0 mon.a\n1: 192.0.2.2:6789/0 mon.b\n2: 192.0.2.3:6789/0 mon.c\n";
    let dump = format!("$ ceph mon dump\n{monmap}");
    let file = format!("$ monmaptool --print map\nmonmaptool: monmap file map\n{monmap}");
    for status in [FOUR_MONITORS, "    mon: 4 daemons, quorum a,b,c (age 6d), out of quorum: d\n"] {
        let report = diagnose_files(&pasted(&[status, &dump].concat()));
        assert_eq!(report.quorum.state, QuorumState::Unknown, "{status}");
        assert!(faults_in(&report).is_empty() && report.restart_plan.is_none(), "{status}");
    }
    for parts in [[HEALTHY, &dump], [&dump, FOUR_MONITORS], [FOUR_MONITORS, &file]] {
        assert_eq!(diagnose_files(&pasted(&parts.concat())).quorum.state, QuorumState::Shown, "{parts:?}");
    }
}
