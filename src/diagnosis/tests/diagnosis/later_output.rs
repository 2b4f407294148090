//! Several command outputs in one paste: which of them describes the cluster now.

use monscope_diagnosis::findings::QuorumState;
use monscope_diagnosis::report::Report;

use super::page::build_case;
use super::{diagnose_files, faults_in, load, load_text, pasted};

const HEALTHY: &str = "$ ceph -s\n    health: HEALTH_OK\n    mon: 3 daemons, quorum a,b,c (age 6d)\n";
const DEGRADED: &str = "$ ceph -s\n    mon: 3 daemons, quorum a,b (age 4m), out of quorum: c\n";
const FOUR_MONITORS: &str = "$ ceph -s\n    mon: 4 daemons, quorum a,b,c,d (age 6d)\n";
const HEALTH_OK: &str = "$ ceph health\nHEALTH_OK\n";
const JSON_HEALTH: &str = r#"{"checks": {"MON_DOWN": {"summary": {"message": "1/3 mons down, quorum a,b"}}},
"status": "HEALTH_WARN"}"#;

fn health(counts: &str, members: &str) -> String {
    format!("$ ceph health\nHEALTH_WARN {counts} mons down, quorum {members}\n")
}

fn summary(report: &Report) -> String {
    let size = report.quorum.monitors.unwrap_or_default();
    format!("{} of {size}: {}", report.quorum.members.join(","), faults_in(report).join("; "))
}

#[test]
fn later_health_output_reports_a_failure_but_never_a_recovery() {
    let three_of_five = |age| format!("    mon: 5 daemons, quorum a,b,c (age {age}), out of quorum: d, e\n");
    let text = |parts: &[&str]| pasted(&parts.concat());
    for (files, expected) in [
        (load("cases/health-after-status.txt"), "holm1,holm2 of 3: absent holm3"),
        (text(&[HEALTHY, &health("1/3", "a,b")]), "a,b of 3: absent c"),
        (text(&[DEGRADED, &health("1/3", "a,c")]), "a,c of 3: absent b"),
        (text(&[HEALTHY, &health("1/4", "a,b,c")]), "a,b,c of 4: absent_unnamed"),
        (text(&[&three_of_five("2h"), &health("1/5", "a,b,c,d")]), "a,b,c,d of 5: absent e"),
        // Just after an election, a check may be stale, so only a failure is believed.
        (text(&[&three_of_five("3s"), &health("1/5", "a,b,c,d")]), "a,b,c of 5: absent d,e"),
        (text(&[&health("1/3", "a,b"), &HEALTHY.replace("6d", "2s"), &health("1/3", "a,b")]), "a,b of 3: absent c"),
        (text(&[HEALTHY, &health("1/3", "a,b"), "HEALTH_WARN noout flag(s) set\n"]), "a,b,c of 3: disagreement"),
        (text(&[HEALTHY, JSON_HEALTH]), "a,b of 3: absent c"),
        (text(&[DEGRADED, HEALTH_OK]), "a,b of 3: absent c"),
        (text(&[HEALTHY, &health("1/3", "a,b"), HEALTH_OK]), "a,b,c of 3: disagreement"),
    ] {
        let report = diagnose_files(&files);
        assert_eq!(summary(&report), expected);
        assert!(!report.shows_no_fault, "{expected}");
    }
}

#[test]
fn a_status_that_a_health_summary_replaces_is_not_simulated() {
    let files = pasted(&[HEALTHY, &health("1/3", "a,b")].concat());
    assert!(build_case(&files).named.simulations.is_empty());
}

#[test]
fn a_last_healthy_status_shows_no_fault() {
    for text in [[HEALTHY, HEALTH_OK].concat(), [HEALTHY, &health("1/3", "a,b"), HEALTHY].concat()] {
        assert!(diagnose_files(&pasted(&text)).shows_no_fault, "{text}");
    }
}

#[test]
fn a_later_status_replaces_the_monmap() {
    let removal = load_text("cases/status-after-a-removal.txt");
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
        assert!(faults_in(&report).is_empty(), "{status}");
    }
    for parts in [[HEALTHY, &dump], [&dump, FOUR_MONITORS], [FOUR_MONITORS, &file]] {
        assert_eq!(diagnose_files(&pasted(&parts.concat())).quorum.state, QuorumState::Shown, "{parts:?}");
    }
}

#[test]
fn a_newer_monmap_with_another_monitor_outdates_the_status() {
    let paste = load_text("cases/monitor-added.txt");
    let (mon_stat, dump) = paste.split_once("$ ceph mon add holm4 192.0.2.4\n").expect("two outputs");
    let status = HEALTHY.replace("a,b,c", "holm1,holm2,holm3");
    let log = "2026-03-04T09:15:25.418+0000 7f51c27fc640  0 log_channel(cluster) log [DBG] : monmap e4: 4 mons at \
        {holm1=192.0.2.1:6789/0,holm2=192.0.2.2:6789/0,holm3=192.0.2.3:6789/0,holm4=192.0.2.4:6789/0}\n";
    let files =
        |texts: [&str; 2]| (0..).zip(texts).map(|(index, text)| (format!("{index}.txt"), text.into())).collect();
    for files in [
        pasted(&paste),
        pasted(&[dump, mon_stat].concat()),
        pasted(&[&status, dump].concat()),
        files([mon_stat, dump]),
        files([dump, mon_stat]),
        files([dump, &status]),
        files([mon_stat, log]),
        pasted(&[&status, log].concat()),
    ] {
        let report = diagnose_files(&files);
        assert_eq!((report.quorum.state, faults_in(&report)), (QuorumState::Unknown, Vec::new()), "{report:#?}");
        assert!(!report.shows_no_fault && !report.next.is_empty());
    }
    let older_dump = dump.replace("epoch 4", "epoch 2");
    let five_monitors = status.replace("3 daemons, quorum ", "5 daemons, quorum holm0,holm4,");
    for files in [files([mon_stat, &older_dump]), pasted(&[dump, &status].concat()), files([dump, &five_monitors])] {
        assert!(diagnose_files(&files).shows_no_fault);
    }
    for line in [
        "Health check failed: 1/4 mons down, quorum holm1,holm2,holm3 (MON_DOWN)",
        "mon.holm4 (rank 3) addr 192.0.2.4:6789/0 is down (out of quorum)",
    ] {
        for prefix in ["", "2026-03-04T09:15:25.418+0000 7f51c27fc640  0 log_channel(cluster) log [WRN] : "] {
            assert!(!diagnose_files(&pasted(&[&status, prefix, line].concat())).shows_no_fault, "{prefix}{line}");
        }
    }
}

#[test]
fn a_log_line_without_a_readable_time_does_not_replace_the_status() {
    let report = diagnose_files(&load("cases/cleared-check-below-status.txt"));
    assert_eq!(summary(&report), "holm1,holm2,holm3 of 3: disagreement");
    for line in [
        "Health check update: 1/3 mons down, quorum a,b (MON_DOWN)",
        "overall HEALTH_WARN 1/3 mons down, quorum a,b",
        "Health detail: HEALTH_WARN 1/3 mons down, quorum a,b",
        "3/4/26 9:15:25 AM [WRN] [WRN] MON_DOWN: 1/3 mons down, quorum a,b",
    ] {
        assert_eq!(summary(&diagnose_files(&pasted(&[HEALTHY, line].concat()))), "a,b,c of 3: disagreement", "{line}");
        assert_eq!(summary(&diagnose_files(&pasted(line))), "a,b of 3: absent_unnamed", "{line}");
        let after_command = [HEALTHY, &health("1/3", "a,b"), line].concat();
        assert_eq!(summary(&diagnose_files(&pasted(&after_command))), "a,b of 3: absent c", "{line}");
        let cleared = format!("Health check cleared: MON_DOWN (was: 1/3 mons down, quorum a,b)\n{line}");
        assert_eq!(diagnose_files(&pasted(&cleared)).quorum.state, QuorumState::Unknown, "{line}");
    }
    let detail = [HEALTHY, "[WRN] MON_DOWN: 1/3 mons down, quorum a,b"].concat();
    assert_eq!(summary(&diagnose_files(&pasted(&detail))), "a,b of 3: absent c");
    let cleared = "\n3/4/26 9:16:02 AM\n[INF]\nHealth check cleared: MON_DOWN (was: 1/3 mons down, quorum a,b)\n";
    assert_eq!(summary(&diagnose_files(&pasted(&(detail + cleared)))), "a,b,c of 3: disagreement");
    let failed_again = [HEALTHY, cleared, &health("1/3", "a,b")].concat();
    assert_eq!(summary(&diagnose_files(&pasted(&failed_again))), "a,b of 3: absent c");
}
