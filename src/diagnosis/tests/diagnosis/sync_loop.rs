//! A monitor that finishes each sync and starts another.

use super::errors::assert_report;
use super::{diagnose_files, faults_in, load_text, pasted};

const OPTION: &str = "paxos_max_join_drift";
const C_IS_OUT: &str = "mon: 3 daemons, quorum a,b (age 4h), out of quorum: tarn4\n";

fn log() -> String {
    load_text("inputs/sync-repeats.log")
}

fn join<'a>(lines: impl Iterator<Item = &'a str>) -> String {
    lines.flat_map(|line| [line, "\n"]).collect()
}

fn later_line(state: &str, message: &str) -> String {
    format!("2026-03-04T10:11:22.100+0000 7f1c2a3b4c40 10 mon.tarn4@-1({state}) e7 {message}\n")
}

#[test]
fn repeated_syncs_get_the_option_and_no_advice_to_wait() {
    let log = log();
    for text in [
        log.clone(),
        format!("{C_IS_OUT}{log}"),
        join(log.lines().take(7)),
        join(log.lines().rev()),
        join(log.lines().filter(|line| line.contains("too far ahead"))),
        join(log.lines().filter(|line| line.contains("sync_finish"))),
        join(log.lines().map(|line| &line[line.find("mon.").expect("a prefix")..])),
        // The wording of old releases.
        log.replace("paxos last version", "paxos version"),
    ] {
        assert_eq!(faults_in(&diagnose_files(&pasted(&text))), ["endless_sync tarn4"], "{text}");
        let command = format!("ceph daemon mon.tarn4 config set {OPTION} 100");
        assert_report(&pasted(&text), &["finishes each sync", OPTION, &command], &["Wait", "will join"]);
    }
}

#[test]
fn repeated_full_syncs_do_not_get_the_option_as_their_fix() {
    let text = log().replace("last version 1", "first versions [1300,1").replace(" vs my", "] vs my");
    assert_report(&pasted(&text), &["finishes each sync", "trims", "does not help"], &["config set", "Wait"]);
}

#[test]
fn a_sync_and_one_catch_up_are_no_loop() {
    let log = log();
    for line_count in [3, 6] {
        assert_report(&pasted(&join(log.lines().take(line_count))), &["is synchronizing", "Wait a while"], &[OPTION]);
    }
}

#[test]
fn failed_unrelated_or_ended_syncs_are_no_loop() {
    let log = log();
    let first_line = log.lines().next().expect("a line");
    let finishes = log.lines().filter(|line| line.contains("sync_finish"));
    for text in [
        join([first_line; 5].into_iter()),
        log.replace("sync_finish lc", "sync_timeout"),
        finishes.zip(10..).map(|(line, day)| line.replace("03-04", &format!("03-{day}")) + "\n").collect(),
        log.clone() + &later_line("probing", " peer paxos version 1286 vs my version 1284 (ok)"),
        log.clone() + &later_line("peon", "tick"),
        format!("{log}mon: 3 daemons, quorum a,b,tarn4 (age 2m)\n"),
    ] {
        assert_report(&pasted(&text), &["tarn4"], &[OPTION]);
    }
}
