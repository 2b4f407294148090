//! Which of two quorums is the newer one: in `ceph -w`, and in input that does not show the order.
//!
//! `watch/` has the unedited output of `ceph -w` from three Ceph 16.2.15 monitors, set up by `tests/ceph/cluster.py`.
//! One monitor was killed with SIGKILL, and started again 45 s after the others had formed a quorum.

use monscope_diagnosis::findings::QuorumState;
use monscope_diagnosis::shell::Method;
use monscope_diagnosis::troubleshoot::SimulationKind;

use super::page::build_case;
use super::{File, diagnose_files, faults_in, load, load_text, pasted};

const HEALTHY: &str = "    health: HEALTH_OK\n\n  services:\n    mon: 3 daemons, quorum a,b,c (age 6d)\n\n";
const DEGRADED: &str = "    health: HEALTH_WARN\n            1 osds down\n            1/3 mons down, quorum a,b\n\n  \
    services:\n    mon: 3 daemons, quorum a,b (age 4m), out of quorum: c\n\n";

fn entry(second: u32, message: &str) -> String {
    format!("2026-03-02T10:00:{second:02}.100000+0000 mon.a {message}\n")
}

/// An election that mon.a wins with the first `count` of mon.a, mon.b and mon.c.
fn election(second: u32, count: usize) -> String {
    let [names, ranks] = ["a,b,c", "0,1,2"].map(|list| &list[..2 * count - 1]);
    entry(second, "[INF] mon.a calling monitor election")
        + &entry(second + 5, &format!("[INF] mon.a is new leader, mons {names} in quorum (ranks {ranks})"))
}

fn as_ceph_log(entries: &str) -> String {
    entries.replace("mon.a [", "mon.a (mon.0) 41 : cluster [")
}

#[track_caller]
fn assert_has_fault(files: &[File], absent: &str) {
    let (report, page) = (diagnose_files(files), build_case(files).named);
    let text = &page.report(Method::Packages).markdown;
    assert!(!report.shows_no_fault, "{text}");
    for claim in ["can tolerate", "are healthy", &format!("mon.{absent} dropped out of the quorum but")] {
        assert!(!text.contains(claim), "{claim}: {text}");
    }
}

#[test]
fn a_real_watch_is_diagnosed_by_its_last_election_wherever_it_is_cut() {
    for (name, mut members, expected_victories) in
        [("peon-fails-and-returns", "a,b,c", 4), ("leader-fails-and-returns", "a,b,c", 4), ("peon-returns", "a,b", 1)]
    {
        let text = load_text(&format!("watch/{name}.txt"));
        let lines: Vec<&str> = text.split_inclusive('\n').collect();
        let (mut is_electing, mut victories) = (false, 0);
        for (index, line) in lines.iter().enumerate().skip_while(|(_, line)| !line.contains("mon: ")) {
            is_electing |= line.contains("calling monitor election");
            if let Some((_, rest)) = line.split_once("is new leader, mons ") {
                (members, is_electing, victories) = (rest.split(' ').next().expect("names"), false, victories + 1);
            }
            let files = pasted(&lines[..=index].concat());
            let (report, context) = (diagnose_files(&files), format!("{name}, line {}", index + 1));
            let absent = ["a", "b", "c"].into_iter().find(|name| !members.contains(name));
            if is_electing || absent.is_some() {
                assert_has_fault(&files, absent.unwrap_or_default());
            }
            if !is_electing {
                assert_eq!(report.quorum.members.join(","), members, "{context}");
                assert_eq!((report.quorum.state, report.quorum.monitors), (QuorumState::Shown, Some(3)), "{context}");
                let fault = faults_in(&report).into_iter().find(|fault| fault.starts_with("absent"));
                assert_eq!(fault, absent.map(|name| format!("absent {name}")), "{context}");
            }
        }
        assert_eq!((members, victories), ("a,b,c", expected_victories), "{name}");
    }
}

#[test]
fn a_healthy_watch_shows_no_fault() {
    // This one starts with the entries of an election that precedes the status.
    let report = diagnose_files(&load("watch/healthy.txt"));
    assert!(report.shows_no_fault, "{report:#?}");
}

#[test]
fn a_failure_below_the_status_is_current_however_it_is_pasted() {
    let text = load_text("cases/ceph-w-monitor-goes-down.txt");
    let (without_prompt, quoted) = (text.replace("root@tarn1:~# ceph -w\n", ""), text.replace('\n', "\r\n> "));
    for text in [text.replace("1 [", "1 (mon.0) 41 : cluster ["), without_prompt, quoted, text] {
        assert_eq!(faults_in(&diagnose_files(&pasted(&text))), ["absent tarn3"], "{text}");
        let simulations = build_case(&pasted(&text)).named.simulations;
        assert!(simulations.iter().all(|it| it.kind == SimulationKind::Logs), "the old status must not be simulated");
    }
}

#[test]
fn a_watch_raises_and_clears_health_checks() {
    let disk_fills = load_text("cases/ceph-w-disk-fills.txt");
    let fail = |check| HEALTHY.to_owned() + &entry(0, &format!("[WRN] Health check failed: {check}"));
    let cleared = entry(6, "[INF] Health check cleared: MON_DOWN (was: 1/3 mons down, quorum a,b)");
    for (text, expected) in [
        (disk_fills, "disk_critical tarn2"),
        (fail("clock skew detected on mon.b (MON_CLOCK_SKEW)"), "clock_skew b"),
        (fail("1/3 mons down, quorum a,b (MON_DOWN)"), "absent c"),
        (fail("1 daemons have recently crashed (RECENT_CRASH)"), ""),
        ([DEGRADED, &election(0, 3), &cleared].concat(), ""),
        // An excerpt may be older than the status above it.
        ([DEGRADED, &as_ceph_log(&(election(0, 3) + &cleared))].concat(), "absent c"),
        ([DEGRADED, "Yesterday, the log had:\n", &election(0, 3), &cleared].concat(), "absent c"),
        (["$ ceph -s\n", DEGRADED, &election(0, 3), &cleared].concat(), "absent c"),
        (
            [DEGRADED, &election(0, 3), &cleared, "$ ceph health\nHEALTH_WARN 1/3 mons down, quorum a,b"].concat(),
            "absent c",
        ),
    ] {
        let report = diagnose_files(&pasted(&text));
        assert_eq!(faults_in(&report).join("; "), expected, "{text}");
    }
}

#[test]
fn a_watch_outdates_the_size_and_age_of_the_quorum() {
    let growth = ["mon: 1 daemons, quorum a (age 6d)\n", &election(0, 2), &election(50, 3)].concat();
    let quorum = diagnose_files(&pasted(&growth)).quorum;
    assert_eq!((quorum.members.len(), quorum.monitors), (3, None));
    let storm = (0..6).fold(HEALTHY.to_owned(), |text, index| text + &election(10 * index, 3));
    assert_eq!(diagnose_files(&pasted(&storm)).quorum.state, QuorumState::Unstable);
}

#[test]
fn two_quorums_in_an_unknown_order_are_a_fault() {
    let mon_down = entry(30, "[WRN] Health check failed: 1/3 mons down, quorum a,b (MON_DOWN)");
    for log in [
        as_ceph_log(&election(0, 2)),
        election(0, 3) + &election(20, 2) + &mon_down,
        election(0, 3) + &mon_down,
        election(0, 2).replace("mon.a [INF]", "7f1c2a7fc640  0 log_channel(cluster) log [INF] :"),
        "mon.a is new leader, mons a,b in quorum (ranks 0,1)\n".to_owned(),
    ] {
        let [status, log_file] = [("status", HEALTHY), ("log", &log)].map(|(name, text)| (name.into(), text.into()));
        let files: Vec<File> = vec![status, log_file];
        let reversed = files.iter().rev().cloned().collect();
        for files in [files, reversed, pasted(&format!("{HEALTHY}$ tail ceph.log\n{log}"))] {
            assert_eq!(faults_in(&diagnose_files(&files)), ["disagreement"], "{log}");
            assert_has_fault(&files, "c");
        }
    }
}

#[test]
fn a_clock_that_steps_back_during_a_watch_hides_no_failure() {
    assert_has_fault(&pasted(&[HEALTHY, &election(40, 3), &election(0, 2)].concat()), "c");
}

#[test]
fn a_later_status_in_the_same_file_takes_precedence() {
    let recovered = [HEALTHY, &election(0, 2), "^C\n$ ceph -s\n", HEALTHY].concat();
    assert!(diagnose_files(&pasted(&recovered)).shows_no_fault);
    let with_epoch = "e3: 3 mons at {a=10.0.0.1:6789/0,b=10.0.0.2:6789/0,c=10.0.0.3:6789/0}, election epoch 8, \
                      quorum 0,1,2 a,b,c\n";
    assert_eq!(faults_in(&diagnose_files(&pasted(&[with_epoch, DEGRADED].concat()))), ["absent c"]);
}

#[test]
fn only_a_watch_clears_the_overall_health() {
    let excerpt = as_ceph_log(&entry(0, "[INF] overall HEALTH_OK"));
    assert_has_fault(&pasted(&(HEALTHY.replace("HEALTH_OK", "HEALTH_WARN") + &excerpt)), "c");
    assert!(diagnose_files(&load("watch/peon-returns.txt")).shows_no_fault);
}
