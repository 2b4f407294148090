//! Files that do not belong together: from different times, from different clusters, or written by monscope.

use std::io;

use flate2::read::GzDecoder;
use monscope_core::diagnosis::{Options, QuorumState, diagnose};
use monscope_core::internal::file_warnings;
use monscope_core::text::Lang;
use monscope_test_support::dice::Dice;
use serde_json::Value;

use super::page::case;
use super::{File, commands, faults_in, load, read, report};

const REFUSED: &str = "admin_socket: exception getting command descriptions: [Errno 111] Connection refused\n";
const MISSING: &str = "admin_socket: exception getting command descriptions: [Errno 2] No such file or directory\n";

fn file(name: &str, text: &str) -> File {
    (name.to_owned(), text.into())
}

/// The files of a recording whose names contain `part`, in a folder named after the recording.
fn recorded(fault: &str, part: &str) -> Vec<File> {
    let files = load(&format!("faults/{fault}")).into_iter().filter(|(name, _)| name.contains(part));
    files.map(|(name, bytes)| (format!("{fault}/{name}"), bytes)).collect()
}

/// The same, as if it had been recorded on the cluster `healthy`.
fn later(fault: &str, part: &str) -> Vec<File> {
    let unpack = |bytes: &[u8]| io::read_to_string(GzDecoder::new(bytes)).expect("compressed text");
    let fsid = |fault: &str| {
        let status: Value = serde_json::from_str(&unpack(&recorded(fault, "mon_status.a")[0].1)).expect("JSON");
        status["monmap"]["fsid"].as_str().expect("an fsid").to_owned()
    };
    let (own, healthy) = (fsid(fault), fsid("healthy"));
    recorded(fault, part).iter().map(|(name, bytes)| file(name, &unpack(bytes).replace(&own, &healthy))).collect()
}

fn assert_conflict(older: &[File], newer: &[File]) {
    for files in [[older, newer].concat(), [newer, older].concat()] {
        let report = report(&files);
        let names: Vec<&String> = files.iter().map(|(name, _)| name).collect();
        let is_named = |files: &[File]| files.iter().any(|(name, _)| report.quorum.text.contains(name));
        assert_eq!((report.quorum.state, &report.restart_plan), (QuorumState::Unknown, &None), "{names:?}");
        assert!(is_named(older) && is_named(newer), "{names:?}: {}", report.quorum.text);
    }
}

#[test]
fn healthy_output_beside_a_failure_is_a_conflict() {
    for healthy in
        ["mon_status", "mon_status.a", "ceph-s", "quorum_status", ".txt"].map(|part| recorded("healthy", part))
    {
        for text in [REFUSED, MISSING, ""] {
            let failures = ["a", "b", "c"].map(|name| file(&format!("now/mon_status.{name}.txt"), text));
            assert_conflict(&healthy, &failures);
            assert_conflict(&healthy, &failures[2..]);
            assert_conflict(&healthy, &[file("mon_status.b.txt.old", text)]);
        }
        assert_conflict(&healthy, &["x", "y"].map(|host| file(&format!("mon_status.host-{host}.txt"), "")));
        assert_conflict(&healthy, &[file("ceph-s.new.txt", "")]);
        assert_conflict(&healthy, &[file("host2/mon_status.txt", REFUSED)]);
        assert_conflict(&healthy, &later("majority-killed", "mon_status"));
        assert_conflict(&healthy, &later("majority-killed", "ceph-s"));
        assert_conflict(&healthy, &later("partition", "ceph-s"));
    }
}

#[test]
fn other_outputs_that_cannot_both_be_current_are_a_conflict() {
    assert_conflict(&recorded("healthy", "health-detail"), &later("majority-killed", "mon_status.a"));
    assert_conflict(&recorded("healthy", "ceph-s"), &later("link-cut", ".log"));
    let other_leader = file("now.txt", "mon: 3 daemons, quorum a,b,c (age 18s) [leader: c]");
    assert_conflict(&recorded("healthy", "quorum_status"), &[other_leader]);
}

#[test]
fn an_empty_standard_error_is_no_failure() {
    let empty = vec![file("mon_status.a.err", ""), file("ceph-s.stderr.txt", "")];
    assert!(report(&[recorded("healthy", ".txt"), empty].concat()).restart_plan.is_some());
}

#[test]
fn healthy_output_beside_the_logs_of_a_lost_quorum_shows_no_quorum() {
    for part in ["mon_status", "ceph-s"] {
        for fault in ["majority-killed", "wrong-mtu-no-quorum"] {
            let report = report(&[recorded("healthy", part), later(fault, ".log")].concat());
            assert!(report.quorum.state != QuorumState::Shown && report.monitors.len() == 3, "{part}, {fault}");
        }
    }
}

#[test]
fn the_page_neither_draws_nor_simulates_one_side_of_a_conflict() {
    let failures = ["a", "b", "c"].map(|name| file(&format!("mon_status.{name}.txt"), REFUSED));
    let case = case(&[&recorded("healthy", "mon_status")[..], &failures].concat());
    let report = case.named.report(case.method);
    assert!(report.monitors.iter().all(|it| it.in_quorum.is_none() && it.text.contains("conflict")), "{report:#?}");
    assert!(case.named.simulations.is_empty() && case.named.scenario.is_none());
}

#[test]
fn the_later_output_in_one_file_is_no_conflict() {
    let status = "mon: 3 daemons, quorum a,b,c (age 5s)\n";
    let text = format!("$ ceph daemon mon.c mon_status\n{REFUSED}$ ceph -s\n{status}");
    assert_eq!(report(&[file("session.txt", &text), file("ceph-s.txt", status)]).quorum.state, QuorumState::Shown);
}

#[test]
fn two_clusters_are_refused_with_a_file_of_each() {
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
    let answers = [recorded("healthy", "mon_status.a"), load("faults-20.2.4/past-outage/mon_status.a.txt.gz")].concat();
    for (files, names) in [
        (load("inputs/two-clusters.tar.gz"), ["3b536aab", "b73cdb92"]),
        (logs, ["prod/", "test/"]),
        (vec![elected("oak", "elm", '7'), elected("ash", "fir", '8')], ["oak", "ash"]),
        (answers, ["healthy/", "mon_status.a"]),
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
fn saved_reports_add_nothing() {
    let healthy = recorded("healthy", "quorum_status");
    let mut reports = load("inputs/reports-9464ffa1");
    for fault in ["disk-critical", "link-cut", "majority-killed", "wrong-key"] {
        for files in [recorded(fault, "."), recorded(fault, "ceph-mon.c")] {
            let evidence = read(&files).evidence;
            for lang in Lang::ALL {
                let report = diagnose(&evidence, &Options::new(&evidence, *lang));
                reports.push(file("ticket.md", &format!("Hello,\n\n{}", report.to_markdown(*lang))));
                reports.push(file("report.json", &serde_json::to_string(&report).expect("JSON")));
            }
        }
    }
    let saved = report(&recorded("disk-critical", ".")).to_markdown(Lang::En);
    reports.push(file("excerpt.md", saved.split_once('\n').expect("a headline").1));
    reports.push(file("session.txt", &("\n".repeat(2_000) + &saved)));
    for saved in reports {
        let files = [&healthy[..], &[saved]].concat();
        assert_eq!(report(&files), report(&healthy), "{}", String::from_utf8_lossy(&files[1].1));
        assert!(file_warnings(&read(&files).problems, Lang::En).concat().contains("monscope report"));
    }
}

#[test]
fn output_after_a_saved_report_is_read() {
    let saved = report(&recorded("disk-critical", ".")).to_markdown(Lang::En);
    for prompt in ["$ ceph -s", "bash-4.4$ ceph -s", "host:~ # ceph -s", "[ceph: root@oak /]# ceph -s", "  cluster:"] {
        let text = format!("{saved}\n{prompt}\nmon: 3 daemons, quorum a,b (age 5s), out of quorum: c\n");
        assert_eq!(faults_in(&report(&[file("paste", &text)])), ["absent c"], "{prompt}");
    }
}

#[test]
fn file_names_are_matched_against_the_monmap() {
    let probing = recorded("majority-killed", "mon_status.a");
    for pattern in ["mon_status.#.20260301.txt", "mon_status.#.example.com.txt", "mon_status-#_old.json", "#.txt.1"] {
        let failures = ["b", "c"].map(|name| file(&pattern.replace('#', name), REFUSED));
        let report = report(&[&probing[..], &failures].concat());
        assert_eq!((report.quorum.state, faults_in(&report)), (QuorumState::Lost, vec!["stopped b,c".into()]));
    }
    for text in ["", REFUSED] {
        let files = [probing.clone(), vec![file("mon_status.stale.txt", text)]].concat();
        let report = report(&files);
        assert!(!commands(&report).concat().contains("stale") && report.monitors.len() == 3, "{report:#?}");
        assert!(file_warnings(&read(&files).problems, Lang::En).concat().contains("not in the monmap"));
    }
}

#[test]
fn status_output_is_found_anywhere_in_a_long_text() {
    let filler = "Nothing in this line is about Ceph, and it is repeated very often.\n".repeat(40_000);
    let status = "mon: 3 daemons, quorum a,b (age 5s), out of quorum: c\n";
    let report = report(&[file("session.txt", &[&filler, status, &filler].concat())]);
    assert_eq!(report.findings[0].evidence[0].line, Some(40_001));
    let problems = read(&[file("novel.txt", &filler)]).problems;
    assert!(file_warnings(&problems, Lang::En).concat().contains("no status output"));
}

#[test]
fn many_unrelated_files_get_few_warnings() {
    let mut dice = Dice::new(1);
    let texts = ["hello", "\u{1}\u{2}\u{3}", "", "monitors many"];
    let files: Vec<File> = (0..300).map(|n| file(&format!("{n}.dat"), &format!("{}{n}", dice.one(&texts)))).collect();
    let warnings = file_warnings(&read(&files).problems, Lang::En);
    assert!(warnings.len() <= 11 && warnings.concat().contains("more files"), "{warnings:#?}");
}

/// During an election storm, even output that is collected in one go conflicts.
#[test]
fn a_conflict_does_not_hide_a_majority_without_a_leader() {
    let electing = later("healthy", "mon_status").into_iter().map(|(name, bytes)| {
        let mut status: Value = serde_json::from_slice(&bytes).expect("JSON");
        status["state"] = "electing".into();
        status["quorum"] = Value::Array(Vec::new());
        file(&name, &status.to_string())
    });
    let report = report(&[recorded("healthy", "ceph-s"), electing.collect()].concat());
    let findings: Vec<_> = report.findings.iter().map(|it| (it.cause, it.monitors.join(" "))).collect();
    assert_eq!(report.quorum.state, QuorumState::Unknown);
    assert_eq!(findings, [("no_leader", "a b c".to_owned())]);
}
