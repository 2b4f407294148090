//! A store error that comes with an error of its disk.

use super::errors::assert_report;
use super::{diagnose_files, faults_in, pasted};

const C_IS_OUT: &str = "mon: 3 daemons, quorum a,b (age 4h), out of quorum: c\n$ ceph-mon -f -i c\n";
const STORE: &str = "/var/lib/ceph/mon/ceph-c/store.db";
const DISK_FAILED: &str = "The disk or its file system has failed";

fn errors_that_suggest_a_rebuild() -> [String; 6] {
    [
        format!("Invalid argument: {STORE}: does not exist (create_if_missing is false)"),
        "unable to read magic from mon data".to_owned(),
        format!("Corruption: block checksum mismatch in {STORE}/000012.sst"),
        "error opening mon data directory at '/var/lib/ceph/mon/ceph-c': (22) Invalid argument".to_owned(),
        "failed to create leveldb db back storage in /var/lib/ceph/mon/ceph-c".to_owned(),
        "mon.c@-1(???) e14 not in monmap and have been in a quorum before; must have been removed".to_owned(),
    ]
}

#[test]
fn no_monitor_is_recreated_on_a_failing_disk() {
    let disk_errors = [
        format!("IO error: {STORE}/000001.dbtmp: Input/output error"),
        format!("IO error: {STORE}/LOCK: Read-only file system"),
        format!("IO error: {STORE}/CURRENT: Structure needs cleaning"),
        format!("$ ls -l {STORE}\nls: cannot access '{STORE}': Input/output error\n$ ceph-mon -f -i c"),
    ];
    for store_error in errors_that_suggest_a_rebuild() {
        assert_report(&pasted(&format!("{C_IS_OUT}{store_error}")), &["--mkfs"], &[DISK_FAILED]);
        for disk_error in &disk_errors {
            for lines in [format!("{store_error}\n{disk_error}"), format!("{disk_error}\n{store_error}")] {
                let files = pasted(&[C_IS_OUT, &lines].concat());
                assert_eq!(faults_in(&diagnose_files(&files)), ["store_unreadable c"], "{lines}");
                assert_report(&files, &[DISK_FAILED], &["--mkfs", "recreate", "never created"]);
            }
        }
    }
}

#[test]
fn the_disk_error_of_an_earlier_run_counts_unless_it_is_old() {
    let run = |time: &str, error: &str| {
        let prefix = format!("2026-03-01T{time}:00.000+0000 7f1c2a7fc640");
        format!(
            "{prefix}  0 ceph version 18.2.1 (7fe91d) reef (stable), process ceph-mon, pid 7\n{prefix} -1 {error}\n"
        )
    };
    let disk_error = format!("rocksdb: IO error: {STORE}/000012.log: Input/output error");
    let last_run = run("10:01", &errors_that_suggest_a_rebuild()[0]);
    let files = |time: &str| pasted(&[C_IS_OUT, &run(time, &disk_error), &last_run].concat());
    assert_report(&files("10:00"), &[DISK_FAILED], &["--mkfs"]);
    assert_report(&files("02:00"), &["the store is missing", "--mkfs"], &[DISK_FAILED]);
}
