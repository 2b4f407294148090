//! Evidence against a monitor that a healthy status lists in its quorum.

use monscope_core::text::Lang;

use super::page::build_case;
use super::{File, diagnose_files, faults_in, pasted};

const STATUS: &str = "$ ceph -s\n    health: HEALTH_OK\n    mon: 3 daemons, quorum a,b,c (age 76s)\n";
const VICTORY: &str = "0 log_channel(cluster) log [INF] : mon.a is new leader, mons a,b,c in quorum (ranks 0,1,2)";
const CALL: &str = "0 log_channel(cluster) log [INF] : mon.a calling monitor election";
const BUMP: &str = "1 paxos.0).electionLogic(9) init, last seen epoch 9, mid-election, bumping";
const ELECTING: &str = "1 mon.a@0(electing) e1 handle_auth_request failed to assign global_id";
const PROBING: &str = "1 mon.a@0(probing) e1 handle_auth_request failed to assign global_id";

/// Formats log entries, each with its time in seconds.
fn log(entries: &[(u32, &str)]) -> String {
    let format_entry = |(secs, message): &(u32, &str)| {
        let time = format!("{:02}:{:02}:{:02}", 10 + secs / 3_600, secs / 60 % 60, secs % 60);
        format!("2026-12-30T{time}.123+0000 7f4c67fff6c0 {message}\n")
    };
    entries.iter().map(format_entry).collect()
}

/// Returns `text` above and below the status, both in one paste and in a file of its own.
fn beside_status(text: &str) -> [Vec<File>; 4] {
    let status: File = ("status.txt".into(), STATUS.into());
    let other: File = ("output.txt".into(), text.into());
    [
        pasted(&[STATUS, text].concat()),
        pasted(&[text, STATUS].concat()),
        vec![status.clone(), other.clone()],
        vec![other, status],
    ]
}

#[test]
fn a_log_that_ends_out_of_quorum_is_a_finding_that_names_the_state() {
    let timeout = "1 mon.a@0(peon).paxos(paxos active c 1..3) lease_timeout -- calling new election";
    let synchronizing = PROBING.replace("probing", "synchronizing");
    for (entries, title) in [
        (&[(0, ELECTING), (3_810, ELECTING)][..], "in a long election"),
        (&[(0, CALL), (0, BUMP)], "in repeated election rounds"),
        (&[(0, CALL), (0, BUMP), (0, ELECTING)], "in repeated election rounds"),
        (&[(0, VICTORY), (1_800, CALL), (1_805, CALL)], "in a long election"),
        (&[(0, VICTORY), (1_800, CALL), (1_830, CALL)], "in a long election"),
        (&[(0, VICTORY), (1_800, PROBING)], "while the monitor is probing"),
        (&[(0, timeout)], "while the monitor is probing"),
        (&[(0, &synchronizing)], "while the monitor is synchronizing"),
    ] {
        for files in beside_status(&log(entries)) {
            let report = diagnose_files(&files);
            assert_eq!(faults_in(&report), ["log_ends_out_of_quorum a"], "{entries:?}");
            assert_eq!(report.findings[0].title, format!("the log of mon.a ends {title}"));

            let first_absence = entries.iter().find(|(_, message)| *message != VICTORY).expect("an entry");
            let when = serde_json::to_value(&report.findings[0].when).expect("JSON");
            assert!(
                when["first"].as_str().is_some_and(|first| log(&[*first_absence]).starts_with(&first[..19])),
                "{when}"
            );
        }
    }
}

#[test]
fn a_monitor_that_was_electing_is_not_called_probing() {
    let case = build_case(&pasted(&log(&[(0, ELECTING), (3_810, ELECTING), (3_815, VICTORY)])));
    let text = &case.named.report(case.method).markdown;
    assert!(text.contains("out of quorum") && !text.contains("probing"), "{text}");
}

#[test]
fn an_election_that_has_ended_or_may_have_is_not_a_finding() {
    let peon = "1 mon.a@0(peon).osd e7 _set_new_cache_sizes cache_size:1020054731";
    let flush = "4 rocksdb: [db/flush_job.cc:916] Level-0 flush table #31: started";
    for entries in [
        &[(0, VICTORY), (1_800, CALL)][..],
        &[(0, CALL), (0, BUMP), (5, VICTORY)],
        &[(0, CALL), (0, BUMP), (5, peon)],
        &[(0, CALL), (0, BUMP), (60, flush)],
        &[(0, PROBING), (2, CALL), (3, VICTORY)],
    ] {
        for files in beside_status(&log(entries)) {
            let report = diagnose_files(&files);
            assert!(report.shows_no_fault, "{}", report.to_markdown(Lang::En));
        }
    }
}

#[test]
fn a_start_since_the_quorum_formed_is_a_finding_that_quotes_the_row() {
    let pod = |columns: &str| format!("rook-ceph-mon-b-58c9d6f7b4-t7mqz   2/2   Running   {columns}\n");
    let daemon =
        |uptime: &str| format!("mon.b  b  running ({uptime})  3s ago  41d  500M  2048M  17.2.5  cc65afd6173a\n");
    for (quorum_age, row, has_restarted) in [
        ("76s", pod("47 (20s ago)   41d"), true),
        ("17s", pod("96 (28s ago)   41d"), true),
        ("9d", pod("1 (3d4h ago)   41d"), true),
        ("9d", pod("0   5m30s"), true),
        ("9d", daemon("20s"), true),
        ("unknown", pod("96 (50s ago)   41d"), true),
        ("unknown", pod("96 (3h ago)   41d"), false),
        ("76s", pod("1 (5m2s ago)   41d"), false),
        ("9d", pod("3 (9d ago)   41d"), false),
        ("30m", pod("3 (30m ago)   41d"), false),
        ("9d", pod("47   41d"), false),
        ("30s", pod("0   40s"), false),
        ("9d", daemon("9d"), false),
    ] {
        for mut files in beside_status(&row) {
            for (_, bytes) in &mut files {
                *bytes = String::from_utf8_lossy(bytes).replace("age 76s", &format!("age {quorum_age}")).into();
            }
            let report = diagnose_files(&files);
            assert_eq!(faults_in(&report), Vec::from_iter(has_restarted.then_some("restarted b")), "{row}");
            assert!(
                report
                    .findings
                    .iter()
                    .all(|finding| finding.evidence.iter().any(|quote| quote.text.contains("unning")))
            );
        }
    }
}

#[test]
fn a_store_error_that_names_no_monitor_is_a_finding_that_accuses_none() {
    let prefix = "3 rocksdb: [db/db_impl/db_impl_compaction_flush.cc:2808] Waiting after background compaction error:";
    for error in [
        format!("{prefix} Corruption: block checksum mismatch"),
        format!("{prefix} IO error: No space left on device"),
        format!("{prefix} IO error: While appending to file: 000123.sst: Input/output error"),
        "-1 rocksdb: Background error: compaction failed".to_owned(),
    ] {
        for files in beside_status(&log(&[(0, &error)])) {
            assert_eq!(faults_in(&diagnose_files(&files)), ["store_error"], "{error}");
        }
        for files in beside_status(&log(&[(0, "1 osd.3 91 state: booting -> active"), (1, &error)])) {
            assert!(diagnose_files(&files).shows_no_fault, "{error}");
        }
    }
}

#[test]
fn a_kill_that_ends_the_journal_is_not_ended_by_a_containers_utc() {
    let unit = "ceph-6c2d9e40-1b7a-4c55-8e13-90af47d2b6c1@mon.a.service";
    // If the host is at UTC-5, this is 90 minutes after the victory.
    let kill = format!("Dec 30 06:30:00 a systemd[1]: {unit}: Main process exited, code=exited, status=137/n/a\n");
    let start = format!("Dec 30 06:30:10 a systemd[1]: Started {unit} - Ceph mon.a.\n");
    let container_log = log(&[(0, CALL), (1, VICTORY)]);

    let separate = |journal: &str, log: &str| -> Vec<File> {
        vec![("journal.txt".into(), journal.into()), ("ceph-mon.a.log".into(), log.into())]
    };
    for files in [
        separate(&kill, &container_log),
        [separate(&kill, &container_log), pasted(STATUS)].concat(),
        pasted(&format!("{kill}{container_log}")),
        pasted(&format!("{container_log}{kill}")),
    ] {
        let (report, case) = (diagnose_files(&files), build_case(&files));
        let text = &case.named.report(case.method).markdown;
        assert!(matches!(&faults_in(&report).join("; ")[..], "stopped a" | "disagreement a"), "{text}");
        assert!(!text.contains("rejoined"), "{text}");
    }

    let next_day = container_log.replace("12-30", "12-31");
    for files in [separate(&(kill.clone() + &start), &container_log), separate(&kill, &next_day)] {
        assert!(diagnose_files(&files).findings.iter().all(|finding| finding.cause == "interruption"), "{files:?}");
    }
}

#[test]
fn a_kill_that_ends_the_journal_is_a_finding_wherever_the_status_is() {
    let start = "Dec 30 06:30:10 b systemd[1]: Started Ceph cluster monitor daemon.\n";
    for message in [
        "systemd[1]: ceph-mon@b.service: Main process exited, code=killed, status=9/KILL",
        "systemd: ceph-mon@b.service: main process exited, code=killed, status=9/KILL",
        "systemd[1]: ceph-mon@b.service: Failed with result 'exit-code'.",
    ] {
        let kill = format!("Dec 30 06:30:00 b {message}\n");
        for files in beside_status(&kill) {
            assert_eq!(faults_in(&diagnose_files(&files)), ["disagreement b"], "{files:?}");
        }

        let report = diagnose_files(&pasted(&[&kill, start, STATUS].concat()));
        assert!(report.findings.iter().all(|finding| finding.cause == "interruption"), "{report:#?}");
    }
}

#[test]
fn a_journal_that_ends_with_a_clean_stop_is_a_finding() {
    let fsid = "6c2d9e40-1b7a-4c55-8e13-90af47d2b6c1";
    for unit in [format!("Ceph mon.b for {fsid}"), format!("ceph-{fsid}@mon.b.service"), "ceph-mon@b.service".into()] {
        let stop = format!("Dec 30 06:30:00 b systemd[1]: Stopping {unit}...\n");
        assert_eq!(faults_in(&diagnose_files(&pasted(&[STATUS, &stop].concat()))), ["disagreement b"], "{stop}");
        assert!(diagnose_files(&pasted(&[STATUS, &stop.replace("mon", "mgr")].concat())).findings.is_empty(), "{stop}");
    }
}

#[test]
fn a_cluster_log_that_ends_in_a_long_election_is_a_finding() {
    let entry = |secs: u32, message: &str| {
        format!("2026-12-30T10:00:{secs:02}.000000+0000 mon.b (mon.1) {secs} : cluster [INF] {message}\n")
    };
    let calls: String = (0..8).map(|round| entry(5 * round, "mon.b calling monitor election")).collect();
    for files in beside_status(&calls) {
        let report = diagnose_files(&files);
        assert_eq!(faults_in(&report), ["log_ends_out_of_quorum"], "{report:#?}");
        assert!(report.findings[0].when.as_ref().is_some_and(|when| when.text.contains("10:00:00")), "{report:#?}");
    }

    let victory = entry(40, "mon.a is new leader, mons a,b,c in quorum (ranks 0,1,2)");
    for files in beside_status(&(calls + &victory)) {
        assert!(diagnose_files(&files).findings.iter().all(|finding| finding.cause != "log_ends_out_of_quorum"));
    }
}

#[test]
fn a_full_disk_that_another_program_reports_is_not_a_store_error() {
    for files in beside_status("E: Write error - write (28: No space left on device)\n") {
        assert_eq!(faults_in(&diagnose_files(&files)), [""; 0]);
    }
}
