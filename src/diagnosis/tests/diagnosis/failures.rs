//! A monitor's failure beside a healthy status: which of them describes the monitor now.

use monscope_core::text::Lang;
use monscope_diagnosis::findings::{Confidence, Options, QuorumState, Severity};
use monscope_diagnosis::report::{Report, diagnose};
use monscope_diagnosis::shell::Method;

use super::{File, commands, diagnose_files, faults_in, load, pasted, read};

const HEALTHY: &str = "$ ceph -s\n    health: HEALTH_OK\n    mon: 3 daemons, quorum a,b,c (age 4d)\n";
const DEGRADED: &str = "$ ceph -s\n    mon: 3 daemons, quorum a,b (age 4m), out of quorum: c\n";
const QUERY: &str = "$ ceph daemon mon.c mon_status\n";
const SOCKET_ERROR: &str = "admin_socket: exception getting command descriptions: ";

const SHUTDOWN: &str = "-1 mon.c@2(peon) e3 *** Got Signal Terminated ***";
const SERVICE_FAILED: &str = "ceph-mon@c.service: Failed with result 'exit-code'.";
const START: &str = "0 starting mon.c rank 2 at public addrs v2:192.0.2.3:3300/0";
const PEON: &str = "1 mon.c@2(peon).osd e7 _set_new_cache_sizes cache_size:1020054731";

/// Formats the end of mon.c's log, with ten seconds between the messages.
fn log(messages: &[&str]) -> String {
    let mut text = "$ tail /var/log/ceph/ceph-mon.c.log\n".to_owned();
    for (index, message) in messages.iter().enumerate() {
        text += &format!("2026-05-12T09:14:{index}0.210+0000 7f3a5c7fe640 {message}\n");
    }
    text
}

fn mon_status(state: &str, epoch: u32, quorum: &str) -> String {
    let mons = [("a", 1), ("b", 2), ("c", 3)]
        .map(|(name, host)| format!(r#"{{"name": "{name}", "addr": "192.0.2.{host}:6789/0"}}"#))
        .join(", ");
    let monmap = format!(r#""monmap": {{"epoch": 3, "mons": [{mons}]}}"#);
    let fields = format!(r#""state": "{state}", "election_epoch": {epoch}, "quorum": [{quorum}]"#);
    format!("{QUERY}{{\"name\": \"c\", \"rank\": 2, {fields}, {monmap}}}\n")
}

/// Outputs that end with a failure of mon.c, and the finding that each gets below a healthy status.
fn failures() -> Vec<(String, &'static str)> {
    vec![
        (format!("{QUERY}{SOCKET_ERROR}[Errno 111] Connection refused\n"), "disagreement c"),
        (format!("{QUERY}{SOCKET_ERROR}[Errno 2] No such file or directory\n"), "disagreement c"),
        (format!("{QUERY}[exit status 124]\n"), "hung c"),
        ("$ systemctl status ceph-mon@c\n     Active: inactive (dead)\n".to_owned(), "disagreement c"),
        (format!("May 12 09:14:10 c systemd[1]: {SERVICE_FAILED}\n"), "disagreement c"),
        (log(&[SHUTDOWN]), "disagreement c"),
        (log(&[SHUTDOWN, START]), "disagreement c"),
        (log(&[SHUTDOWN, START, PEON, SHUTDOWN]), "disagreement c"),
        (log(&[PEON, "0 paxos.2).electionLogic(9) not starting new election -- not participating"]), "unrecognized"),
    ]
}

fn says_rejoined(report: &Report) -> bool {
    report.findings.iter().any(|finding| finding.title.contains("rejoined"))
}

#[test]
fn a_hung_quorum_member_does_not_hide_the_error_of_a_hung_outsider() {
    let text = format!("{DEGRADED}$ ceph daemon mon.b mon_status\n[exit status 124]\n{QUERY}[exit status 124]\n");
    let report = diagnose_files(&pasted(&text));
    assert_eq!(faults_in(&report), ["hung c", "hung b"]);
    assert_eq!(report.findings[0].severity, Severity::Error);
}

#[test]
fn a_pasted_terminal_that_ends_with_a_stop_gets_a_warning() {
    for file in ["socket-missing-below-status.txt", "shutdown-below-status.txt"] {
        let report = diagnose_files(&load(&format!("inputs/{file}")));
        assert_eq!(faults_in(&report), ["disagreement tarn3"], "{file}");
        assert!(!report.shows_no_fault && !says_rejoined(&report), "{report:#?}");
    }
}

#[test]
fn a_failure_below_a_healthy_status_is_a_warning() {
    for status in [HEALTHY.to_owned(), mon_status("peon", 8, "0, 1, 2")] {
        for (failure, finding) in failures() {
            let report = diagnose_files(&pasted(&[&status[..], &failure].concat()));
            assert_eq!(faults_in(&report), [finding], "{status}{failure}");
            assert_eq!((report.quorum.state, report.findings[0].severity), (QuorumState::Shown, Severity::Warning));
            assert!(!report.shows_no_fault && !says_rejoined(&report), "{report:#?}");
        }
    }
}

#[test]
fn a_healthy_status_below_a_failure_ends_it() {
    // `members.rs` covers a journal that ends with a kill, which only a later start ends.
    for (failure, _) in failures().into_iter().filter(|(failure, _)| !failure.contains(SERVICE_FAILED)) {
        let health = "$ ceph health detail\nHEALTH_OK\n";
        for parts in [["", &failure, HEALTHY], [HEALTHY, &failure, HEALTHY], [HEALTHY, &failure, health]] {
            let text = parts.concat();
            assert!(diagnose_files(&pasted(&text)).shows_no_fault, "{text}");
        }
    }
}

#[test]
fn a_log_that_shows_the_return_keeps_its_note() {
    let report = diagnose_files(&pasted(&[HEALTHY, &log(&[SHUTDOWN, START, PEON])].concat()));
    assert!(report.shows_no_fault && says_rejoined(&report), "{report:#?}");
}

#[test]
fn a_return_is_observed_only_if_a_quoted_line_shows_it() {
    let answer = mon_status("peon", 8, "0, 1, 2");
    for (parts, return_line) in [
        ([&log(&[SHUTDOWN]), HEALTHY], None),
        ([&log(&[SHUTDOWN, START]), HEALTHY], None),
        ([&log(&[SHUTDOWN, START, PEON]), HEALTHY], Some("(peon)")),
        ([&log(&[SHUTDOWN]), &answer], Some("\"peon\"")),
    ] {
        let report = diagnose_files(&pasted(&parts.concat()));
        let [finding] = &report.findings[..] else { panic!("{report:#?}") };
        assert_eq!(says_rejoined(&report), return_line.is_some(), "{finding:#?}");
        assert_eq!(finding.confidence == Confidence::Observed, return_line.is_some(), "{finding:#?}");
        assert!(return_line.is_none_or(|line| finding.evidence[1].text.contains(line)), "{finding:#?}");
    }
}

#[test]
fn a_log_below_an_undated_failure_may_be_older() {
    let election = "$ tail ceph.log\n2026-05-01T08:00:00.000000+0000 mon.a (mon.0) 7 : cluster [INF] \
        mon.a is new leader, mons a,b,c in quorum (ranks 0,1,2)\n";
    for failure in [
        format!("{HEALTHY}$ journalctl -o cat -u ceph-mon@c\n{SERVICE_FAILED}\n"),
        mon_status("peon", 8, "0, 1, 2") + &mon_status("probing", 0, ""),
    ] {
        assert!(!diagnose_files(&pasted(&[&failure, election].concat())).shows_no_fault, "{failure}");
    }
}

#[test]
fn a_restarted_monitor_with_a_lower_epoch_is_a_fault() {
    let text = mon_status("peon", 8, "0, 1, 2") + &mon_status("probing", 0, "");
    assert!(!diagnose_files(&pasted(&text)).shows_no_fault);
}

#[test]
fn a_status_in_another_file_is_assumed_to_follow_a_restart_but_not_a_final_stop() {
    let files = |messages| -> Vec<File> {
        vec![("status.txt".into(), HEALTHY.into()), ("ceph-mon.c.log".into(), log(messages).into())]
    };
    let stopped = diagnose_files(&files(&[SHUTDOWN]));
    assert_eq!((stopped.quorum.state, faults_in(&stopped)), (QuorumState::Shown, vec!["disagreement c".to_owned()]));
    assert!(diagnose_files(&files(&[SHUTDOWN, START])).shows_no_fault);
}

#[test]
fn a_running_process_does_not_show_that_a_stopped_monitor_has_rejoined() {
    let restart_of_c = log(&[SHUTDOWN]) + "$ systemctl status ceph-mon@c\n     Active: active (running)\n";
    let restart_of_b = restart_of_c.replace("mon.c@2", "mon.b@1").replace("mon.c", "mon.b").replace("mon@c", "mon@b");
    let beside_status =
        |text: String| diagnose_files(&[("status.txt".into(), HEALTHY.into()), ("logs.txt".into(), text.into())]);

    let one = beside_status(restart_of_c.clone());
    assert_eq!((one.quorum.state, faults_in(&one)), (QuorumState::Shown, vec!["disagreement c".to_owned()]));
    let majority = beside_status(restart_of_b + &restart_of_c);
    assert_eq!(majority.quorum.state, QuorumState::Unknown);
    for report in [one, majority] {
        assert!(!report.shows_no_fault && !says_rejoined(&report), "{report:#?}");
    }
}

#[test]
fn a_timeout_is_an_error_if_only_the_monitors_own_log_shows_it_in_quorum() {
    let report = diagnose_files(&load("collected/no-quorum/monscope-c.txt"));
    assert_eq!((report.findings[0].cause, report.findings[0].severity), ("hung", Severity::Error));
}

#[test]
fn no_store_is_recreated_while_a_member_may_have_stopped() {
    let store_missing = "monitor data directory at '/var/lib/ceph/mon/ceph-c' is empty: have you run 'mkfs'?\n";
    let socket_missing = format!("$ ceph daemon mon.b mon_status\n{SOCKET_ERROR}[Errno 2] No such file or directory\n");
    let recreates = |text: &str| commands(&diagnose_files(&pasted(text))).concat().contains("--mkfs");
    assert!(recreates(&[DEGRADED, store_missing].concat()));
    assert!(!recreates(&[DEGRADED, store_missing, &socket_missing].concat()));
}

#[test]
fn a_suggested_query_that_times_out_changes_the_next_report() {
    let suggested_commands = |status: &str, method: Method| -> Vec<String> {
        let evidence = read(&pasted(status)).evidence;
        let mut options = Options::new(&evidence, Lang::En);
        options.install.method = method;
        commands(&diagnose(&evidence, &options)).into_iter().map(str::to_owned).collect()
    };
    let time_out = |status: &str, command: &str| {
        assert!(command.ends_with(r#" || echo "[exit status $?]""#), "{command}");
        diagnose_files(&pasted(&format!("{status}root@c:~# {command}\n[exit status 124]\nroot@c:~#\n")))
    };

    for method in Method::ALL {
        let query = &suggested_commands(DEGRADED, method)[0];
        assert_eq!(faults_in(&time_out(DEGRADED, query)), ["hung c"], "{query}");
    }
}
