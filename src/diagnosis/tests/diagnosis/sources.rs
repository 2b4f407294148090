//! Pastes that mix the output of monitors, clients, services, containers and the shell.

use monscope_diagnosis::report::Report;

use super::{diagnose_files, faults_in, load, pasted, read};

const LOG_PREFIX: &str = "2026-03-01T10:00:00.000+0000 7f1c2a7fc640 ";
const FSID: &str = "11111111-2222-3333-4444-555555555555";

fn expand_placeholders(text: &str) -> String {
    text.replace("AT ", LOG_PREFIX).replace("FSID", FSID)
}

fn diagnose_paste(text: &str) -> Report {
    diagnose_files(&pasted(&expand_placeholders(text)))
}

fn assert_faults(cases: &[(&str, &str)]) {
    let failures = cases.iter().filter_map(|(expected, text)| {
        let found = faults_in(&diagnose_paste(text)).join("; ");
        (found != *expected).then(|| format!("expected `{expected}`, found `{found}` in:\n{text}\n"))
    });
    let failures: String = failures.collect();
    assert!(failures.is_empty(), "{failures}");
}

#[test]
fn faults_are_detected_without_a_monitor_name() {
    assert_faults(&[
        ("stopped", "microceph.mon  enabled  inactive  -\nmicroceph.osd  enabled  active  -"),
        ("", "microceph.mon  disabled  inactive  -"),
        ("crash_loop", "Mar 01 10:00:00 h systemd[1]: snap.microceph.mon.service: Start request repeated too quickly."),
        ("crashed", "2026-03-01T10:00:00Z microceph.mon[7]: *** Caught signal (Aborted) **"),
        ("crashed", "AT -1 *** Caught signal (Aborted) **\n in thread 7f1c2a7fc640 thread_name:ceph-mon"),
        ("store_corrupt", "$ docker logs mon\nAT -1 rocksdb: Corruption: bad block"),
        ("", "AT -1 rocksdb: Corruption: bad block"),
    ]);
}

#[test]
fn messages_are_attributed_to_their_own_container() {
    assert_faults(&[
        (
            "crashed b",
            "mon2 | AT 0 starting mon.b rank 1 at public addrs\nmon1 | AT 0 starting mon.a rank 0 at public addrs\n\
             osd1 | AT -1 rocksdb: Corruption: bad block\nmon2 | *** Caught signal (Aborted) **",
        ),
        ("crashed b", "[pod/rook-ceph-mon-b-6f5c7d8b9-x2x4z/mon] *** Caught signal (Aborted) **"),
        ("crash_loop b", "Name:  rook-ceph-mon-b-6f5c7d8b9-x2x4z\n  Name:  config\n  Reason:  CrashLoopBackOff"),
        ("", "Name:  rook-ceph-osd-1-6f5c7d8b9-x2x4z\n  Reason:  CrashLoopBackOff"),
        ("container_failed b", "rook-ceph-mon-b-6f5c-x2x4z  0/1  ErrImagePull  0  5m\ncsi-x  0/1  OOMKilled  0  5m"),
        ("container_failed b", "# journalctl -u ceph-FSID@mon.b\nMar 01 10:00:00 h bash[7]: Error: OCI runtime error"),
        ("stopped b", "Error: unable to find container \"ceph-FSID-mon-b\""),
    ]);
}

#[test]
fn errors_from_other_programs_are_not_attributed_to_a_monitor() {
    let monitor = "AT 1 mon.a@0(leader).osd e1 _set_new_cache_sizes\n";
    for other in [
        "● chrony.service - NTP\n   Active: failed (Result: exit-code)",
        "x ceph-osd@1.service - OSD\n   Active: failed (Result: exit-code)",
        "$ cp big /mnt\ncp: error writing '/mnt/big': No space left on device",
        "$ ceph daemon osd.1 ops\nadmin_socket: exception getting command descriptions: [Errno 111] refused",
        "$ tail ceph-osd.1.log\nAT -1 rocksdb: Corruption: bad block",
        "AT -1 osd.1 7 no reply\nAT -1 received  signal: Terminated\nAT -1 *** Caught signal (Aborted)",
        "\n*** Caught signal (Aborted) **\n 1: (BlueStore::_kv_sync_thread()+0x78) [0x7f41ba2a5ed8]",
        "# is this No space left on device?\n# expected: mon: 3 daemons, quorum b,c",
        "root@n1:~# journalctl --since '2026-03-01 09:00:00' | grep 'error opening mon data directory'",
        "$ timeout 10 df\n[exit status 124]",
    ] {
        assert_faults(&[("", &[monitor, other].concat()), ("", &[other, "\n", monitor].concat())]);
    }
}

#[test]
fn client_errors_name_no_monitor() {
    for client in [
        "AT -1 auth: unable to find a keyring on /etc/ceph/ceph.client.admin.keyring: (2) No such file or directory",
        "AT -1 monclient(hunting): handle_auth_bad_method server allowed_methods [2]\nAT -1 something else failed",
        "$ ceph -s\nserver name not found: mons (Name or service not known)\nunable to parse addrs in 'mons'",
        "Error initializing cluster client: ObjectNotFound('RADOS object not found (error calling conf_read_file)')",
    ] {
        let faults = faults_in(&diagnose_paste(&["AT 1 mon.a@0(peon).osd e1 _set_new_cache_sizes\n", client].concat()));
        let is_client_fault = |fault: &String| fault.starts_with("client_") && !fault.contains(' ');
        assert!(!faults.is_empty() && faults.iter().all(is_client_fault), "{client}: {faults:?}");
    }
    let report = diagnose_files(&load("cases/client-errors-beside-a-failed-unit.txt"));
    assert_eq!(report.monitors.iter().map(|it| it.name.as_str()).collect::<Vec<_>>(), ["barn2"]);
    assert!(!format!("{:?}", report.findings[0].evidence).contains("keyring"));
}

#[test]
fn an_empty_output_of_a_cluster_command_is_evidence() {
    let input = read(&[("ceph-s.txt".to_owned(), Vec::new())]);
    assert!(!input.evidence.is_empty() && input.problems.is_empty());
}

#[test]
fn an_excerpt_starts_with_a_whole_word() {
    let report = diagnose_paste(&format!("{}/src/mon/Paxos.cc: 9: FAILED ceph_assert(x)", "/workspace".repeat(20)));
    assert!(report.findings[0].evidence[0].text.starts_with("... workspace/"), "{report:?}");
}

#[test]
fn a_monmap_on_several_lines_counts_only_if_it_is_complete() {
    let lines = ["monmap epoch 2", "0: v2:10.0.0.1:3300/0 mon.a", "1: v2:10.0.0.2:3300/0 mon.b", "fsmap"]
        .map(|line| format!("AT 0 log_channel(cluster) log [DBG] : {line}\n"));
    assert_eq!(diagnose_paste(&lines.concat()).monitors.len(), 2);
    assert_eq!(diagnose_paste(&lines[..2].concat()).monitors.len(), 0);
}

#[test]
fn rook_operator_logs_are_parsed_with_and_without_a_namespace() {
    for prefix in ["op-mon:", "op-mon: [rook-ceph]"] {
        let line = |text| format!("2026-03-01 10:00:05.104311 I | {prefix} {text}");
        assert_faults(&[
            ("removed h", &line("removed monitor h")),
            ("absent h", &line("mon \"h\" NOT found in quorum and timeout exceeded, mon will be failed over")),
        ]);
    }
}

#[test]
fn rare_messages_are_recognized() {
    for message in include_str!("../../../../tests/diagnosis/inputs/rare-messages.txt").lines() {
        let has_message = read(&[("ceph-mon.a.log".to_owned(), message.into())]).evidence.has_log_messages();
        let faults = faults_in(&diagnose_paste(&format!("AT -1 mon.a@0(probing) e3 {message}")));
        assert!(has_message && !faults.concat().contains("unrecognized"), "{message}: {faults:?}");
    }
}
