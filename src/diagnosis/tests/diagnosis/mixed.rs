//! Files that do not belong together: from different times, from different clusters, or written by monscope.

use std::io;

use flate2::read::GzDecoder;
use monscope_core::text::Lang;
use monscope_diagnosis::evidence::warnings::file_warnings;
use monscope_diagnosis::findings::{Options, QuorumState};
use monscope_diagnosis::report::diagnose;
use monscope_test_support::dice::Dice;
use serde_json::Value;

use super::page::build_case;
use super::{File, commands, diagnose_files, faults_in, load, read};

const CONNECTION_REFUSED: &str =
    "admin_socket: exception getting command descriptions: [Errno 111] Connection refused\n";
const SOCKET_MISSING: &str =
    "admin_socket: exception getting command descriptions: [Errno 2] No such file or directory\n";

fn file(name: &str, text: &str) -> File {
    (name.to_owned(), text.into())
}

/// The files of a recording whose names contain `part`, in a folder named after the recording.
fn load_matching(fault: &str, part: &str) -> Vec<File> {
    let files = load(&format!("faults/{fault}")).into_iter().filter(|(name, _)| name.contains(part));
    files.map(|(name, bytes)| (format!("{fault}/{name}"), bytes)).collect()
}

/// Like `load_matching`, but substitutes the fsid of the `healthy` recording, so that both appear to be one cluster.
fn load_as_same_cluster(fault: &str, part: &str) -> Vec<File> {
    let decompress = |bytes: &[u8]| io::read_to_string(GzDecoder::new(bytes)).expect("compressed text");
    let fsid = |fault: &str| {
        let status: Value =
            serde_json::from_str(&decompress(&load_matching(fault, "mon_status.a")[0].1)).expect("JSON");
        status["monmap"]["fsid"].as_str().expect("an fsid").to_owned()
    };
    let (own, healthy) = (fsid(fault), fsid("healthy"));
    load_matching(fault, part)
        .iter()
        .map(|(name, bytes)| file(name, &decompress(bytes).replace(&own, &healthy)))
        .collect()
}

fn assert_conflict(older: &[File], newer: &[File]) {
    for files in [[older, newer].concat(), [newer, older].concat()] {
        let report = diagnose_files(&files);
        let names: Vec<&String> = files.iter().map(|(name, _)| name).collect();
        let is_named = |files: &[File]| files.iter().any(|(name, _)| report.quorum.text.contains(name));
        assert_eq!(report.quorum.state, QuorumState::Unknown, "{names:?}");
        assert!(is_named(older) && is_named(newer), "{names:?}: {}", report.quorum.text);
    }
}

#[test]
fn healthy_output_combined_with_a_failure_is_a_conflict() {
    for healthy in
        ["mon_status", "mon_status.a", "ceph-s", "quorum_status", ".txt"].map(|part| load_matching("healthy", part))
    {
        for text in [CONNECTION_REFUSED, SOCKET_MISSING, ""] {
            let failures = ["a", "b", "c"].map(|name| file(&format!("now/mon_status.{name}.txt"), text));
            assert_conflict(&healthy, &failures);
            assert_conflict(&healthy, &failures[2..]);
            assert_conflict(&healthy, &[file("mon_status.b.txt.old", text)]);
        }
        assert_conflict(&healthy, &["x", "y"].map(|host| file(&format!("mon_status.host-{host}.txt"), "")));
        assert_conflict(&healthy, &[file("ceph-s.new.txt", "")]);
        assert_conflict(&healthy, &[file("host2/mon_status.txt", CONNECTION_REFUSED)]);
        assert_conflict(&healthy, &load_as_same_cluster("majority-killed", "mon_status"));
        assert_conflict(&healthy, &load_as_same_cluster("majority-killed", "ceph-s"));
        assert_conflict(&healthy, &load_as_same_cluster("partition", "ceph-s"));
    }
}

#[test]
fn other_outputs_that_cannot_both_be_current_are_a_conflict() {
    assert_conflict(
        &load_matching("healthy", "health-detail"),
        &load_as_same_cluster("majority-killed", "mon_status.a"),
    );
    assert_conflict(&load_matching("healthy", "ceph-s"), &load_as_same_cluster("link-cut", ".log"));
    let other_leader = file("now.txt", "mon: 3 daemons, quorum a,b,c (age 18s) [leader: c]");
    assert_conflict(&load_matching("healthy", "quorum_status"), &[other_leader]);
}

#[test]
fn an_empty_stderr_file_is_not_a_failure() {
    let empty = vec![file("mon_status.a.err", ""), file("ceph-s.stderr.txt", "")];
    assert!(diagnose_files(&[load_matching("healthy", ".txt"), empty].concat()).shows_no_fault);
}

#[test]
fn healthy_output_does_not_prove_a_quorum_if_logs_show_its_loss() {
    for part in ["mon_status", "ceph-s"] {
        for fault in ["majority-killed", "wrong-mtu-no-quorum"] {
            let report =
                diagnose_files(&[load_matching("healthy", part), load_as_same_cluster(fault, ".log")].concat());
            assert!(report.quorum.state != QuorumState::Shown && report.monitors.len() == 3, "{part}, {fault}");
        }
    }
}

#[test]
fn the_page_neither_draws_nor_simulates_one_side_of_a_conflict() {
    let failures = ["a", "b", "c"].map(|name| file(&format!("mon_status.{name}.txt"), CONNECTION_REFUSED));
    let case = build_case(&[&load_matching("healthy", "mon_status")[..], &failures].concat());
    let report = case.named.report(case.method);
    assert!(report.monitors.iter().all(|it| it.in_quorum.is_none() && it.text.contains("conflict")), "{report:#?}");
    assert!(case.named.simulations.is_empty() && case.named.scenario.is_none());
}

#[test]
fn successive_outputs_in_one_file_do_not_conflict() {
    let status = "mon: 3 daemons, quorum a,b,c (age 5s)\n";
    let text = format!("$ ceph daemon mon.c mon_status\n{CONNECTION_REFUSED}$ ceph -s\n{status}");
    assert_eq!(
        diagnose_files(&[file("session.txt", &text), file("ceph-s.txt", status)]).quorum.state,
        QuorumState::Shown
    );
}

#[test]
fn input_from_two_clusters_is_rejected_with_a_warning_that_names_both() {
    let log = |fsid: char| {
        let fsid = "11111111-2222-3333-4444-555555555555".replace('1', &fsid.to_string());
        format!("2026-03-01T10:00:00.000+0000 7f1c2a7fc640  1 mon.a@-1(???) e1 preinit fsid {fsid}\n")
    };
    let logs = vec![file("prod/ceph-mon.a.log", &log('7')), file("test/ceph-mon.a.log", &log('8'))];
    let elected = |name: &str, peer: &str, fsid: char| {
        let victory = format!(
            "log_channel(cluster) log [INF] : mon.{name} is new leader, mons {name},{peer} in quorum (ranks 0,1)"
        );
        let text = log(fsid).replace("mon.a", &format!("mon.{name}")) + "2026-03-01T10:00:09.000+0000 7f1c2a7fc640  0 ";
        file(&format!("ceph-mon.{name}.log"), &(text + &victory))
    };
    let statuses =
        [load_matching("healthy", "mon_status.a"), load("faults-20.2.4/past-outage/mon_status.a.txt.gz")].concat();
    for (files, names) in [
        (load("inputs/two-clusters.tar.gz"), ["3b536aab", "b73cdb92"]),
        (logs, ["prod/", "test/"]),
        (vec![elected("oak", "elm", '7'), elected("ash", "fir", '8')], ["oak", "ash"]),
        (statuses, ["healthy/", "mon_status.a"]),
    ] {
        let input = read(&files);
        let warnings = file_warnings(&input.problems, Lang::En).concat();
        assert!(input.evidence.is_empty() && input.run.is_empty(), "{names:?}");
        assert!(warnings.contains("different clusters") && names.iter().all(|it| warnings.contains(it)), "{warnings}");
    }
    let recreated = [file("ceph-mon.a.log.1", &log('7')), file("ceph-mon.a.log", &log('8').replace("T10", "T11"))];
    let in_pod = |(mon, uid): (&str, char)| {
        let folder = "pods/11111111-2222-3333-4444-555555555555".replace('1', &uid.to_string());
        file(&format!("{folder}/0.log"), &log('7').replace("mon.a", mon))
    };
    for files in [recreated, [("mon.a", '8'), ("mon.b", '9')].map(in_pod)] {
        assert!(!read(&files).evidence.is_empty(), "{}", files[0].0);
    }
}

#[test]
fn saved_reports_are_ignored_with_a_warning() {
    let healthy = load_matching("healthy", "quorum_status");
    let mut reports = load("inputs/reports-9464ffa1");
    for fault in ["disk-critical", "link-cut", "majority-killed", "wrong-key"] {
        for files in [load_matching(fault, "."), load_matching(fault, "ceph-mon.c")] {
            let evidence = read(&files).evidence;
            for lang in Lang::ALL {
                let report = diagnose(&evidence, &Options::new(&evidence, *lang));
                reports.push(file("ticket.md", &format!("Hello,\n\n{}", report.to_markdown(*lang))));
                reports.push(file("report.json", &serde_json::to_string(&report).expect("JSON")));
            }
        }
    }
    let saved = diagnose_files(&load_matching("disk-critical", ".")).to_markdown(Lang::En);
    reports.push(file("excerpt.md", saved.split_once('\n').expect("a headline").1));
    reports.push(file("session.txt", &("\n".repeat(2_000) + &saved)));
    for saved in reports {
        let files = [&healthy[..], &[saved]].concat();
        assert_eq!(diagnose_files(&files), diagnose_files(&healthy), "{}", String::from_utf8_lossy(&files[1].1));
        assert!(file_warnings(&read(&files).problems, Lang::En).concat().contains("monscope report"));
    }
}

#[test]
fn output_after_a_saved_report_is_read() {
    let saved = diagnose_files(&load_matching("disk-critical", ".")).to_markdown(Lang::En);
    for prompt in ["$ ceph -s", "bash-4.4$ ceph -s", "host:~ # ceph -s", "[ceph: root@oak /]# ceph -s", "  cluster:"] {
        let text = format!("{saved}\n{prompt}\nmon: 3 daemons, quorum a,b (age 5s), out of quorum: c\n");
        assert_eq!(faults_in(&diagnose_files(&[file("paste", &text)])), ["absent c"], "{prompt}");
    }
}

#[test]
fn file_names_are_matched_against_the_monmap() {
    let probing = load_matching("majority-killed", "mon_status.a");
    for pattern in ["mon_status.#.20260301.txt", "mon_status.#.example.com.txt", "mon_status-#_old.json", "#.txt.1"] {
        let failures = ["b", "c"].map(|name| file(&pattern.replace('#', name), CONNECTION_REFUSED));
        let report = diagnose_files(&[&probing[..], &failures].concat());
        assert_eq!((report.quorum.state, faults_in(&report)), (QuorumState::Lost, vec!["stopped b,c".into()]));
    }
    for text in ["", CONNECTION_REFUSED] {
        let files = [probing.clone(), vec![file("mon_status.stale.txt", text)]].concat();
        let report = diagnose_files(&files);
        assert!(!commands(&report).concat().contains("stale") && report.monitors.len() == 3, "{report:#?}");
        assert!(file_warnings(&read(&files).problems, Lang::En).concat().contains("not in the monmap"));
    }
}

#[test]
fn status_output_is_found_anywhere_in_a_long_text() {
    let filler = "Nothing in this line is about Ceph, and it is repeated very often.\n".repeat(40_000);
    let status = "mon: 3 daemons, quorum a,b (age 5s), out of quorum: c\n";
    let report = diagnose_files(&[file("session.txt", &[&filler, status, &filler].concat())]);
    assert_eq!(report.findings[0].evidence[0].line, Some(40_001));
    let problems = read(&[file("novel.txt", &filler)]).problems;
    assert!(file_warnings(&problems, Lang::En).concat().contains("no status output"));
}

#[test]
fn many_unrelated_files_get_few_warnings() {
    let mut dice = Dice::new(1);
    let texts = ["hello", "\u{1}\u{2}\u{3}", "", "monitors many"];
    let files: Vec<File> = (0..300).map(|n| file(&format!("{n}.dat"), &format!("{}{n}", dice.pick(&texts)))).collect();
    let warnings = file_warnings(&read(&files).problems, Lang::En);
    assert!(warnings.len() <= 11 && warnings.concat().contains("more files"), "{warnings:#?}");
}

/// During an election storm, even outputs that were collected together conflict.
#[test]
fn a_conflict_does_not_hide_a_majority_without_a_leader() {
    let electing = load_as_same_cluster("healthy", "mon_status").into_iter().map(|(name, bytes)| {
        let mut status: Value = serde_json::from_slice(&bytes).expect("JSON");
        status["state"] = "electing".into();
        status["quorum"] = Value::Array(Vec::new());
        file(&name, &status.to_string())
    });
    let report = diagnose_files(&[load_matching("healthy", "ceph-s"), electing.collect()].concat());
    let findings: Vec<_> = report.findings.iter().map(|it| (it.cause, it.monitors.join(" "))).collect();
    assert_eq!(report.quorum.state, QuorumState::Unknown);
    assert_eq!(findings, [("no_leader", "a b c".to_owned())]);
}
