//! Tests with problem reports as users post them. Names, addresses and dates are invented.

use monscope_core::input::instant::Instant;
use monscope_diagnosis::evidence::logs::Window;
use monscope_diagnosis::findings::QuorumState;
use monscope_diagnosis::report::Report;
use monscope_diagnosis::shell::Method;
use monscope_test_support::repository_path;

use super::page::build_case;
use super::{commands, diagnose_files, faults_in, load, pasted, read_in_window};

fn to_json(report: &Report) -> String {
    serde_json::to_string(report).expect("JSON")
}

#[test]
fn each_file_in_cases_is_named_by_a_test() {
    let mut sources = String::from(include_str!("../../../cli/tests/cli/evidence.rs"));
    for entry in repository_path("src/diagnosis/tests/diagnosis").read_dir().expect("a folder").flatten() {
        if entry.path().is_file() {
            sources += &std::fs::read_to_string(entry.path()).expect("a source file");
        }
    }

    for (name, _) in load("cases") {
        let is_named = sources.contains(&format!("\"{name}\"")) || sources.contains(&format!("\"cases/{name}\""));
        assert!(is_named, "no test has the expected result of cases/{name}");
    }
}

#[test]
fn each_case_gets_its_cause_and_next_step() {
    // The file, its faults, and the words that its report must and must not have.
    let cases: &[(&str, &str, &[&str], &[&str])] = &[
        (
            "status-clock-skew.txt",
            "clock_skew f",
            &["time-sync-status", "NTP", "kubectl -n rook-ceph", "14-clock-skew"],
            &[],
        ),
        (
            "status-low-on-space.txt",
            "disk_low dock1,dock2,dock3",
            &["df -h /var/snap/microceph", "not about the OSDs"],
            &["systemctl"],
        ),
        (
            "two-statuses-one-leads-alone.txt",
            "own_cluster fig",
            &["systemctl stop ceph-mon@fig", "--mkfs -i fig"],
            &["not running"],
        ),
        (
            "mon-status-behind-a-firewall.txt",
            "isolated gate1",
            &["mon.gate2 and mon.gate3", "10.53.4.22 3300", "10.53.4.23 6789", "cephadm enter"],
            &["--mkfs"],
        ),
        ("status-and-log-cephx.txt", "wrong_key cleo", &["is running", "sha256sum", "releases"], &["not running"]),
        (
            "mon-status-of-a-newcomer.txt",
            "joining second",
            &["joins automatically", "does not show whether there is a quorum"],
            &["mon add", "the leader, "],
        ),
        (
            "store-missing.log",
            "store_missing d",
            &["recreate the monitor", "Do not delete anything unless"],
            &["--replicas=0"],
        ),
        (
            "cannot-bind.log",
            "address_missing hut3",
            &["10.55.8.23", "ip addr", "systemctl reset-failed ceph-mon@hut3"],
            &[],
        ),
        ("listens-on-loopback.log", "loopback lab1", &["127.0.0.1", "public_addr", "public_network"], &[]),
        ("journal-disk-full-at-start.log", "disk_full shed2", &["4%", "df -h", "12:14:22 UTC"], &[]),
        ("leader-stalled.log", "slow otter", &["65 s", "slow operations", "iostat"], &["normal"]),
        (
            "ceph-w-victory-wrapped.log",
            "absent rank 0",
            &["the leader, mon.q, plus mon.r", "14:41:40", "leader at 2012-08-02 14:41:03"],
            &[],
        ),
        (
            "rook-operator-in-and-out.log",
            "flapping h",
            &["2 times", "left and rejoined", "logs deploy/rook-ceph-mon-h"],
            &[],
        ),
        ("cluster-log-clock-skew.log", "clock_skew stork", &["0.34 s", "NTP"], &[]),
    ];
    for &(name, finding, present, absent) in cases {
        let report = diagnose_files(&load(&format!("cases/{name}")));
        let text = to_json(&report);
        assert_eq!(faults_in(&report), [finding], "{name}");
        assert!(!report.shows_no_fault && !commands(&report).is_empty(), "{name}");
        present.iter().for_each(|words| assert!(text.contains(words), "{name} lacks {words}: {text}"));
        absent.iter().for_each(|words| assert!(!text.contains(words), "{name} has {words}: {text}"));
    }
}

#[test]
fn the_leader_comes_from_the_output_or_is_noted_as_an_assumption() {
    assert_eq!(diagnose_files(&load("inputs/status-leader-b.txt")).quorum.leader.as_deref(), Some("b"));
    let unnamed = diagnose_files(&pasted("    mon: 3 daemons, quorum a,b,c (age 5m)"));
    assert!(unnamed.quorum.leader.is_none() && unnamed.notes[0].contains("`classic`"), "{unnamed:?}");
}

#[test]
fn the_later_of_two_outputs_takes_precedence() {
    let (healthy, timeout) = ("$ ceph -s\n    mon: 3 daemons, quorum a,b,c (age 5m)\n", "$ ceph -s\ntimed out\n");
    assert_eq!(diagnose_files(&pasted(&[healthy, timeout].concat())).quorum.state, QuorumState::Unknown);
    let recovered = diagnose_files(&pasted(&[timeout, healthy].concat()));
    assert_eq!((recovered.quorum.state, recovered.findings.len()), (QuorumState::Shown, 0));
}

#[test]
fn a_truncated_list_is_not_a_smaller_quorum() {
    for text in ["HEALTH_WARN 1/5 mons down, quorum a,b", "HEALTH_WARN 1 mons down, quorum 0,1,2,3 a,b"] {
        assert_eq!(diagnose_files(&pasted(text)).quorum.members, [""; 0], "{text}");
    }
}

#[test]
fn a_journal_without_elections_asks_for_the_log_file() {
    let report = diagnose_files(&load("inputs/journal-of-packages.log"));
    assert_eq!(report.quorum.state, QuorumState::Unknown);
    assert!(report.notes.iter().any(|note| note.contains("/var/log/ceph/ceph-mon.NAME.log")), "{report:?}");
}

#[test]
fn logs_that_name_a_fault_get_a_finding() {
    for (file, finding) in
        [("mon-down.log", "absent c"), ("netsplit.log", "netsplit a,b"), ("too-old.log", "too_old c")]
    {
        assert_eq!(faults_in(&diagnose_files(&load(&format!("inputs/{file}")))), [finding]);
    }
}

#[test]
fn daily_stops_are_one_finding_with_count_period_and_dates() {
    let files = load("../logs/inputs/stops-every-day");
    let report = diagnose_files(&files);
    assert_eq!(faults_in(&report), ["flapping e"]);
    let when = report.findings[0].when.as_ref().expect("dates");
    assert_eq!((when.count, when.period_ms), (30, Some(86_400_000)));
    assert!(
        when.text.starts_with("30 times from 2026-") && when.text.ends_with("UTC, on average every 24 h"),
        "{when:?}"
    );

    let window = Window { since: Instant::parse(&when.last[..10], 0), until: None };
    let evidence = read_in_window(&files, window).evidence;
    let last_day = monscope_diagnosis::report::diagnose(&evidence, &Default::default());
    assert_eq!(faults_in(&last_day), ["interruption e"]);
}

#[test]
fn the_installation_is_detected() {
    let status = "\n    mon: 3 daemons, quorum a,b (age 5m), out of quorum: c";
    for (prompt, method, command) in [
        ("# ceph -s", Method::Packages, "systemctl status ceph-mon@c"),
        ("cephadmin@a:~$ ceph -s", Method::Packages, "systemctl status ceph-mon@c"),
        ("cephadm@cephadm:~$ ceph -s", Method::Packages, "systemctl status ceph-mon@c"),
        ("cephadmin@a:~$ sudo cephadm shell -- ceph -s", Method::Cephadm, "systemctl status ceph-FSID@mon.c"),
        ("[ceph: root@a /]# ceph -s", Method::Cephadm, "systemctl status ceph-FSID@mon.c"),
        ("$ kubectl -n storage exec rook-ceph-tools -- ceph -s", Method::Rook, "kubectl -n storage get pods -l mon=c"),
        ("$ oc rsh -n openshift-storage tools ceph -s", Method::Rook, "kubectl -n openshift-storage get pods -l mon=c"),
        ("$ sudo microceph.ceph -s", Method::MicroCeph, "snap services microceph.mon"),
        ("root@pve1:~# pveceph status", Method::Proxmox, "systemctl status ceph-mon@c"),
    ] {
        let report = diagnose_files(&pasted(&[prompt, status].concat()));
        assert!(report.install == method && commands(&report).contains(&command), "{prompt}: {:?}", commands(&report));
    }
}

#[test]
fn an_assumed_year_is_noted_even_if_no_line_is_an_event() {
    let page = build_case(&load("cases/unit-lines-without-a-year.txt")).named;
    assert!(page.report(Method::Packages).markdown.contains("Some timestamps have no year, so 2026 is assumed."));
}

#[test]
fn kubectl_alone_does_not_select_rook() {
    let files = load("cases/kubernetes-without-rook.txt");
    assert_eq!(super::read(&files).evidence.install.namespace.as_deref(), Some("storage"), "for `--install rook`");
    let report = diagnose_files(&files);
    assert_eq!(report.install, Method::Packages);
    assert!(commands(&report).contains(&"systemctl status ceph-mon@holm2"));
}

#[test]
fn an_ignored_mon_addr_option_is_a_note_that_explains_no_failure() {
    let warning = "2026-03-02T10:00:00.200+0000 7f1c2a7fc640 -1 WARNING: 'mon addr' config option \
        v1:192.0.2.99:6789/0 does not match monmap file\n         continuing with monmap configuration\n";
    for (status, faults) in [
        ("", ""),
        ("mon: 3 daemons, quorum a,b,c (age 2h)", ""),
        ("mon: 3 daemons, quorum a,c (age 2h), out of quorum: b", "absent b"),
    ] {
        let report = diagnose_files(&[("ceph-mon.b.log".into(), warning.into()), ("status".into(), status.into())]);
        assert_eq!(faults_in(&report).join("; "), faults);
        let note = report.findings.last().expect("a finding");
        assert!(note.cause == "address_changed" && note.monitors == ["b"], "{note:?}");
        assert!(!commands(&report).contains(&"ip addr"));
    }
}
