//! Tests that converting recorded logs to other formats does not change the elections or findings.

use std::io::read_to_string;

use flate2::read::GzDecoder;
use monscope_core::input::instant::Instant;
use monscope_diagnosis::evidence::logs::{Kind, Run};

use super::{episode_summaries, join_names, load, read, remarks};

const RECORDINGS: [&str; 9] = ["S1", "S2-S3", "S4-S5", "S6", "S8", "S9", "S11", "S14", "S19"];
const MICROS_PER_HOUR: i64 = 3_600_000_000;

/// A line that Ceph logs at default debug levels.
pub(crate) struct Record {
    pub at: Instant,
    /// Thread, level and message.
    pub rest: String,
}

/// The log of each monitor, with its file name.
pub(crate) fn load_recording(name: &str) -> [(String, Vec<Record>); 5] {
    ["a", "b", "c", "d", "e"].map(|monitor| {
        let text = read_to_string(GzDecoder::new(&load(&format!("field/{name}/mon.{monitor}.log.gz"))[..]));
        let record = |line: &str| {
            let (time, rest) = line.split_once(' ')?;
            let mut words = rest.split_ascii_whitespace().skip(1);
            let is_default = matches!(words.next()?, "-1" | "0" | "1") && !words.next()?.starts_with("--");
            Some(Record { at: Instant::parse(time, 0).filter(|_| is_default)?, rest: rest.to_owned() })
        };
        (format!("ceph-mon.{monitor}.log"), text.expect("UTF-8").lines().filter_map(record).collect())
    })
}

fn format_native(record: &Record) -> String {
    format!("{} {}\n", record.at, record.rest)
}

/// Formats a record as in cephadm's journal, without Ceph's own timestamp.
fn format_journal(time: &str, record: &Record) -> String {
    format!("{time} host ceph-mon[7]: {}\n", &record.rest[16..])
}

fn read_rewritten(name: &str, rewrite: impl Fn(&str, &[Record]) -> Vec<String>) -> Run {
    let logs = load_recording(name);
    let files = logs.iter().flat_map(|(name, log)| rewrite(name, log).into_iter().map(move |text| (name, text)));
    let files: Vec<(&String, String)> = files.collect();
    read(files.iter().map(|(name, text)| (name.as_str(), text.as_bytes())))
}

/// Winners, quorums and findings, sorted: whole seconds do not show the order of events in different files.
fn summarize(run: &Run) -> Vec<String> {
    let winners = run.elections.iter().map(|election| {
        let quorum = election.quorum.as_deref().unwrap_or_default();
        format!("{} with {}", join_names(run, election.won_by.as_slice()), join_names(run, quorum))
    });
    let mut summary: Vec<String> = winners.chain(episode_summaries(run)).collect();
    summary.sort();
    summary
}

fn assert_same_results(rewrite: impl Fn(&str, &[Record]) -> Vec<String>) {
    let differences = RECORDINGS.iter().filter_map(|name| {
        let expected = summarize(&read_rewritten(name, |_, log| vec![log.iter().map(format_native).collect()]));
        let found = summarize(&read_rewritten(name, &rewrite));
        (found != expected).then(|| format!("{name}: {found:?}\ninstead of {expected:?}\n"))
    });
    let differences: String = differences.collect();
    assert!(differences.is_empty(), "{differences}");
}

fn format_syslog(month: &str, record: &Record, zone_hours: i64) -> String {
    format_journal(&format!("{month} 23 {}", record.at.plus(zone_hours * MICROS_PER_HOUR).time_of_day()), record)
}

#[test]
fn whole_second_timestamps_give_the_same_results() {
    assert_same_results(|_, log| vec![log.iter().map(|record| format_syslog("Nov", record, 0)).collect()]);
}

/// Recorded with `monscope lab` on 16.2.15. The leader is paused three times, and last resumes 0.6 s after mon.b wins.
#[test]
fn a_hang_is_detected_wherever_the_second_boundaries_fall() {
    let name = "../inputs/hung-leader";
    let exact = read_rewritten(name, |_, log| vec![log.iter().map(format_native).collect()]);
    assert!(episode_summaries(&exact).contains(&"freeze a".to_owned()));
    for boundary in load_recording(name).iter().flat_map(|(_, log)| log) {
        let time = |record: &Record| record.at.plus(-boundary.at.0 % 1_000_000).time_of_day();
        let line = |record: &Record| format_journal(&format!("Dec 29 {}", time(record)), record);
        let coarse = read_rewritten(name, |_, log| vec![log.iter().map(line).collect()]);
        assert_eq!(summarize(&coarse), summarize(&exact), "{}", boundary.at);
        assert!(coarse.outage_ms().abs_diff(exact.outage_ms()) <= 3_000, "{}", boundary.at);
    }
}

#[test]
fn localized_month_names_give_the_same_results() {
    for month in ["Dez", "déc.", "dic", "12月"] {
        assert_same_results(|_, log| vec![log.iter().map(|record| format_syslog(month, record, 0)).collect()]);
    }
}

#[test]
fn unix_timestamps_give_the_same_results() {
    let line = |it: &Record| format_journal(&format!("{}.{:06}", it.at.0 / 1_000_000, it.at.0 % 1_000_000), it);
    assert_same_results(|_, log| vec![log.iter().map(line).collect()]);
}

#[test]
fn events_in_both_a_journal_and_a_log_file_count_once() {
    let precise = |record: &Record| format_journal(&record.at.plus(300).to_string(), record);
    assert_same_results(|_, log| vec![log.iter().map(format_native).collect(), log.iter().map(precise).collect()]);
    assert_same_results(|_, log| {
        vec![
            log.iter().map(|record| format_syslog("Nov", record, 0)).collect(),
            log.iter().map(format_native).collect(),
        ]
    });
}

#[test]
fn a_journal_in_local_time_is_aligned_with_the_log_file() {
    assert_same_results(|_, log| {
        vec![
            log.iter().map(|record| format_syslog("Nov", record, 2)).collect(),
            log.iter().map(format_native).collect(),
        ]
    });
}

#[test]
fn reversed_line_order_gives_the_same_results() {
    assert_same_results(|_, log| vec![log.iter().rev().map(format_native).collect()]);
}

#[test]
fn carriage_returns_and_non_breaking_spaces_give_the_same_results() {
    assert_same_results(|_, log| vec![log.iter().map(format_native).collect::<String>().replace('\n', "\r")]);
    assert_same_results(|_, log| vec![log.iter().map(format_native).collect::<String>().replace(' ', "\u{a0}")]);
}

#[test]
fn missing_line_breaks_give_the_same_results() {
    for separator in ["", " "] {
        assert_same_results(|_, log| vec![log.iter().map(format_native).collect::<String>().replace('\n', separator)]);
    }
    assert_same_results(|_, log| vec![log.iter().map(|it| format_syslog("Nov", it, 0).replace('\n', " ")).collect()]);
}

#[test]
fn a_host_in_another_time_zone_is_aligned_and_reported() {
    for host in ["mon.a", "mon.c"] {
        let rewrite = |name: &str, log: &[Record]| {
            let offset = if name.contains(host) { 8 * MICROS_PER_HOUR } else { 0 };
            let line = |it: &Record| format!("{} {}\n", it.at.plus(offset).to_string().replace('Z', ""), it.rest);
            vec![log.iter().map(line).collect()]
        };
        assert_same_results(rewrite);
        let remarks = remarks(&read_rewritten("S11", rewrite));
        assert!(remarks.contains(&format!("{host} are 8 h ahead")) && !remarks.contains("behind"), "{remarks}");
    }
}

/// Lines that name no monitor cannot be attributed, so findings may be less specific, but must not be false.
#[test]
fn logs_merged_by_sort_give_the_same_elections_and_no_false_causes() {
    for name in RECORDINGS {
        let mut lines: Vec<String> =
            load_recording(name).iter().flat_map(|(_, log)| log.iter().map(format_native)).collect();
        lines.sort();
        let merged = read([("all.log", lines.concat().as_bytes())]);
        let separate = read_rewritten(name, |_, log| vec![log.iter().map(format_native).collect()]);
        let (expected, is_vague) =
            (summarize(&separate), |it: &str| ["lost", "back", "comes"].iter().any(|k| it.starts_with(k)));
        assert_eq!(merged.elections.len(), separate.elections.len(), "{name}");
        assert!(
            summarize(&merged).iter().all(|it| expected.contains(it) || is_vague(it)),
            "{name}: {:?}",
            summarize(&merged)
        );
    }
}

/// In S1 the monitors form a quorum. In S2 mon.a is killed, and in S3 it is started again.
#[test]
fn logs_that_end_before_a_restarted_monitor_rejoins_show_one_stop() {
    let first_election = load_recording("S1");
    let failover = load_recording("S2-S3");
    let (_, mon_a_log) = &failover[0];
    let restart = mon_a_log.iter().find(|record| record.rest.contains("process ceph-mon")).expect("a start");

    let mut logs = Vec::new();
    for ((name, earlier), (_, later)) in first_election.iter().zip(&failover) {
        let records = earlier.iter().chain(later).filter(|record| record.at <= restart.at);
        logs.push((name.as_str(), records.map(format_native).collect::<String>()));
    }
    let run = read(logs.iter().map(|(name, text)| (*name, text.as_bytes())));

    let stops = run.incidents().filter(|(kind, ..)| *kind == Kind::Stop);
    let stopped_mons: Vec<String> = stops.map(|(_, monitors, _)| join_names(&run, monitors)).collect();
    assert_eq!(stopped_mons, ["a"]);
}
