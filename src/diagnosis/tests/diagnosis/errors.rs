//! Tests that findings quote the details of Ceph's errors, such as the errno or signal, and suggest matching steps.

use monscope_diagnosis::findings::Options;
use monscope_diagnosis::report::diagnose;

use super::agreement::text_report;
use super::{File, commands, diagnose_files, faults_in, load, load_text, pasted, read};

const PREFIX: &str = "2026-03-01T10:00:00.000+0000 7f1c2a7fc640";
const C_IS_OUT: &str = "mon: 3 daemons, quorum a,b (age 4h), out of quorum: c";

/// Asserts that the text report has the `present` phrases in this order, and none of the `absent` ones.
pub(super) fn assert_report(files: &[File], present: &[&str], absent: &[&str]) {
    let text = text_report(files).join("\n");
    present
        .iter()
        .fold(text.as_str(), |rest, words| rest.split_once(words).unwrap_or_else(|| panic!("no {words}:\n{text}")).1);
    absent.iter().for_each(|words| assert!(!text.contains(words), "{words}:\n{text}"));
}

#[test]
fn each_case_gets_its_expected_faults_and_advice() {
    // The file, its faults, and the words that its report must and must not have.
    let cases: &[(&str, &str, &[&str], &[&str])] = &[
        (
            "microceph-unit-failed.txt",
            "stopped",
            &["exited with an error", "snap logs"],
            &["systemctl", "each monitor"],
        ),
        (
            "container-cannot-set-permissions.txt",
            "store_permissions loft",
            &["cannot set permissions", "store.db", "owns", "file system"],
            &["monmaptool"],
        ),
        (
            "assertion-duplicate-address.txt",
            "crashed",
            &["`MonMap::add`", "one address twice", "`mon_host`"],
            &["tail ", "start", "each monitor's host"],
        ),
        (
            "one-operation-stuck-for-weeks.txt",
            "slow k",
            &["one operation", "17 days", "mon.k ops", "start ceph-mon@k"],
            &["iostat"],
        ),
        (
            "stretch-site-down.txt",
            "site_down east1,east2",
            &["data center", "degraded stretch", "power and network"],
            &["classic", "systemctl"],
        ),
        ("healthy-monitors-slow-osd.txt", "", &["health checks about OSDs", "are on osd.14"], &["mon_status"]),
        (
            "client-errors-beside-a-failed-unit.txt",
            "crash_loop barn2; client_setup",
            &["no keyring", "no response", "journalctl", "admin.keyring"],
            &["mon.0"],
        ),
        (
            "two-running-monitors-probe.txt",
            "isolated a,b",
            &["15 h", "3.0 h", "mon.b has no committed monmap", "not found each other", "nc "],
            &["NAME"],
        ),
        (
            "five-large-stores.txt",
            "store_large p,q,r,s,t",
            &["pg stat", "one store at a time", "mon.p compact", "mon.t compact"],
            &["free up"],
        ),
        (
            "healthy-monitors-no-osds.txt",
            "",
            &["no monitor fault", "OSDs, which monscope does not diagnose"],
            &["systemctl"],
        ),
    ];
    for &(name, faults, present, absent) in cases {
        let files = load(&format!("cases/{name}"));
        assert_eq!(faults_in(&diagnose_files(&files)).join("; "), faults, "{name}");
        assert_report(&files, present, absent);
    }
}

#[test]
fn a_crash_is_described_by_its_reason_and_first_meaningful_frame() {
    for (reason, frame, present) in [
        ("*** Caught signal (Illegal instruction) **", "Monitor::preinit", ["SIGILL in", "lscpu"]),
        ("terminate called after throwing an instance of 'std::bad_alloc'", "Paxos::begin", ["bad_alloc", "free -h"]),
        ("x.cc: 7: FAILED ceph_assert(f(a) ==\nb)", "OSDMonitor::prepare_command", ["`f(a) == b`", "stop the client"]),
        ("x.cc: 7: ceph_abort_msg(\"no\")", "LogMonitor::update_from_paxos", ["with `no`", "Do not restart"]),
    ] {
        let text = format!("{reason}\n 1: (ceph::__ceph_abort(int)+0x1) [0x1]\n 2: ({frame}(int)+0x2) [0x2]\n");
        assert_report(&pasted(&text), &[present[0], frame, present[1]], &["systemctl start", "__ceph_abort"]);
    }
}

#[test]
fn two_crashes_are_not_merged() {
    let text = "x.cc: 7: FAILED ceph_assert(a)\n 1: (Paxos::begin()+0x1) [0x1]\n\
        *** Caught signal (Segmentation fault) **\n 2: (Elector::tick()+0x1) [0x1]\n";
    assert_eq!(
        diagnose_files(&pasted(text)).findings[0].title,
        "the monitor crashed: signal SIGSEGV in `Elector::tick`"
    );
}

#[test]
fn the_errno_decides_whether_a_store_is_rebuilt() {
    for (errno, step) in [("Too many open files", "LimitNOFILE"), ("Read-only file system", "journalctl -k")] {
        let text = format!(
            "{C_IS_OUT}\n{PREFIX} -1 rocksdb: IO error: While open a file: /var/lib/ceph/mon/ceph-c/store.db/1.sst: \
             {errno}\n{PREFIX} -1 error opening mon data directory at '/var/lib/ceph/mon/ceph-c': (22) Invalid argument"
        );
        assert_report(&pasted(&text), &[&format!("mon.c cannot use its store: {errno}"), step], &["--mkfs"]);
    }
}

#[test]
fn stuck_operation_advice_does_not_restart_a_monitor_that_the_quorum_needs() {
    let text = format!("HEALTH_WARN 2 slow ops, oldest one blocked for 90000 sec, mon.a has slow ops\n{C_IS_OUT}");
    assert_report(&pasted(&text), &["2 slow operations", "25 h", "mon.a ops"], &["stop ceph-mon@a"]);
}

#[test]
fn monitors_are_not_called_healthy_if_a_check_may_concern_them() {
    for check in ["2 daemons have recently crashed", "Failed to apply 1 service(s): mon"] {
        let text = format!("health: HEALTH_WARN\n 1 osds down\n {check}\nmon: 3 daemons, quorum a,b,c (age 4h)");
        assert_report(&pasted(&text), &[check, "health detail"], &["healthy"]);
    }
}

#[test]
fn a_step_is_omitted_if_its_result_is_in_the_input() {
    let mut files = load("faults/leader-killed");
    files.retain(|(name, _)| !name.contains(".log"));
    assert!(commands(&diagnose_files(&files)).concat().contains("tail "));
    let log =
        ["00", "05"].map(|second| format!("2026-03-01T10:00:{second}.000+0000 7f1c2a7fc640 1 mon.a@0(leader) e1 x\n"));
    files.push(("ceph-mon.a.log".to_owned(), log.concat().into()));
    assert_report(&files, &["mon.a is not running", "systemctl status"], &["tail "]);
}

#[test]
fn anonymizing_removes_paths_hosts_and_sites() {
    for text in [
        "what():  filesystem error: cannot set permissions: Permission denied [/var/lib/ceph/mon/ceph-acme/store.db]",
        "./src/mon/Monitor.cc: 7: ceph_abort_msg(\"acme\")",
        "Netsplit detected between acme1 and acme2",
        "host acme (root=default) (2 osds) is down\nmon: 3 daemons, quorum a,b (age 4h), out of quorum: acme",
    ] {
        let mut evidence = read(&pasted(text)).evidence;
        let before = diagnose(&evidence, &Options::default());
        evidence.anonymize();
        let after = diagnose(&evidence, &Options::default());
        assert!(before.findings[0].title.contains("acme") && !format!("{after:?}").contains("acme"), "{after:?}");
        assert_eq!(after.findings[0].cause, before.findings[0].cause);
    }
}

#[test]
fn a_finding_quotes_the_row_of_its_own_pod() {
    let pods = "rook-ceph-mon-a-6f5c7-x2x4z 2/2 Running 0 5d\nrook-ceph-mon-b-6f5c8-x2x4y 0/2 Pending 0 5d\n";
    assert_report(&pasted(pods), &["mon.b is not running", "paste:2", "Pending"], &["2/2"]);
}

#[test]
fn the_cluster_log_gives_a_lower_bound_for_an_outage() {
    assert_report(&load("faults-20.2.4/past-outage/ceph.log.gz"), &["blocked for at least 5.1 s"], &[]);
}

#[test]
fn a_pasted_result_is_not_requested_again() {
    let large = "[WRN] MON_DISK_BIG: mon a is using a lot of disk space\n";
    let critical = "[ERR] MON_DISK_CRIT: mon a is very low on available space\n";
    let failed = "Aug 07 10:02:16 a systemd[1]: ceph-mon@a.service: Start request repeated too quickly.\n";
    let df = "Filesystem Size Used Avail Use% Mounted on\n/dev/sda1 20G 20G 0 100% /";
    for (text, command, is_requested) in [
        (format!("{large}$ ceph pg stat\n33 pgs: 33 active+clean; 1 GiB data"), "pg stat", false),
        (format!("{large}$ ceph pg stat\n33 pgs: 1 peering, 32 active+clean; 1 GiB data"), "pg stat", true),
        (format!("{large}\n pools: 2 pools, 33 pgs\n    pgs:     33 active+clean\n\n  io:"), "pg stat", false),
        (format!("{large}\n    pgs:     32 active+clean\n             1  peering"), "pg stat", true),
        (format!("{critical}$ df -h /var/lib/ceph/mon/ceph-a\n{df}"), "df -h", false),
        (format!("{critical}$ df -h /home\n{df}"), "df -h", true),
        (format!("$ journalctl -u ceph-mon@a\n{failed}"), "journalctl -u", false),
        (format!("$ journalctl -u ceph-mon@a | grep Start\n{failed}"), "journalctl -u", true),
        (format!("{failed}$ journalctl -u ceph-mon@a"), "journalctl -u", true),
    ] {
        let report = diagnose_files(&pasted(&text));
        assert!(!report.findings[0].next.is_empty(), "{text}");
        assert_eq!(commands(&report).concat().contains(command), is_requested, "{text}");
    }
    assert!(read(&pasted("$ journalctl -u ceph-mon@a\n33 pgs: 33 active+clean; 1 GiB data")).evidence.is_empty());
}

#[test]
fn an_unknown_health_check_is_quoted() {
    for check in ["2 monitors (a,b) share the same ip", "Dashboard debug mode is enabled"] {
        let checks = format!("    health: HEALTH_WARN\n            1 osds down\n            {check}");
        let status = format!("{checks}\n\n  services:\n    mon: 3 daemons, quorum a,b,c (age 4h)");
        assert_report(&pasted(&status), &[check, "health detail"], &["healthy"]);
    }
}

#[test]
fn an_old_log_is_not_reported_as_the_current_state() {
    let logs = load_text("cases/two-running-monitors-probe.txt");
    let healthy = format!("{logs}$ ceph -s\n    health: HEALTH_OK\n\n  services:\n    mon: 3 daemons, quorum a,b,c");
    assert_report(&pasted(&healthy), &["Quorum: 3 of 3"], &["has 11040 slow"]);
    let months_apart = logs.replacen("debug 2025-09-03", "debug 2025-07-03", 3);
    assert_report(
        &pasted(&months_apart),
        &["error: mon.b is probing, and has not formed a quorum with mon.a", "was probing"],
        &["mon.b are running"],
    );
}

#[test]
fn monitors_that_left_before_an_outage_have_a_finding() {
    let mut logs = load("faults-20.2.4/two-killed-and-cut");
    logs.retain(|(name, _)| name.starts_with("ceph-mon"));
    assert_eq!(faults_in(&diagnose_files(&logs)), ["no_leader a,b,c", "absent d,e"]);
}

#[test]
fn a_crash_in_shared_code_belongs_to_the_program_that_it_names() {
    let crash = load_text("cases/assertion-duplicate-address.txt");
    for (program, faults) in [("ceph-mon", "crashed"), ("rbd", "client_error"), ("ceph-osd", "")] {
        let files = pasted(&crash.replace("thread_name:ceph-mon", &format!("thread_name:{program}")));
        assert_eq!(faults_in(&diagnose_files(&files)).concat(), faults);
    }
}

#[test]
fn failures_outside_the_log_are_read() {
    for (text, faults) in [
        ("/start.sh: line 9:    41 Segmentation fault      (core dumped) ceph-mon -i b -f", "crashed b"),
        ("could not run ceph-mon: signal: bus error (core dumped)", "crashed"),
        ("/start.sh: line 9:    41 Segmentation fault      (core dumped) ceph-osd -i 3 -f", ""),
        ("ceph-mon: error parsing the seed: end of buffer", "unrecognized"),
        ("{\n\"assert_msg\": \"a.cc: 1: FAILED ceph_assert(ok)\",\n\"entity_name\": \"mon.b\",\n}", "crashed b"),
    ] {
        assert_eq!(faults_in(&diagnose_files(&pasted(text))).concat(), faults, "{text}");
    }
    let denied = read(&pasted("admin_socket: exception getting command descriptions: [Errno 13] Permission denied"));
    assert!(denied.problems[0].1.to_string().contains("sudo"), "{:?}", denied.problems);
}
