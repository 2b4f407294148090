//! Tests with full logs of real five-monitor clusters (Ceph 16.2.15). Each recording's `interventions.json` lists the
//! faults and repairs, with timestamps.

use std::fs;
use std::io::Read;

use flate2::read::GzDecoder;
use monscope_diagnosis::evidence::logs::{Run, StatePeriod};
use serde_json::Value;

use super::truth::{DetectionCounts, Intervention, Victory, compare};
use super::{fixtures_dir, read};

/// Under the `connectivity` strategy, restoring the link triggers no election, so the logs do not show it.
const EXPECTED_MISSES: [&str; 1] = ["S13: not found: heal"];

struct Cluster {
    name: String,
    /// The file name, gzip data and decompressed text of each monitor's log.
    logs: Vec<(String, Vec<u8>, String)>,
    interventions: Vec<Intervention>,
}

fn load_clusters() -> Vec<Cluster> {
    let folders = fs::read_dir(fixtures_dir().join("field")).expect("the folder of field logs");
    let mut names: Vec<String> =
        folders.map(|folder| folder.expect("an entry").file_name().to_string_lossy().into_owned()).collect();
    names.sort();
    let cluster = |name: String| {
        let logs = ["a", "b", "c", "d", "e"].map(|mon| {
            let file = format!("mon.{mon}.log.gz");
            let compressed = super::load(&format!("field/{name}/{file}"));
            let mut text = Vec::new();
            GzDecoder::new(&compressed[..]).read_to_end(&mut text).expect("gzip");
            (file, compressed, String::from_utf8_lossy(&text).into_owned())
        });
        let metadata: Value =
            serde_json::from_slice(&super::load(&format!("field/{name}/interventions.json"))).expect("JSON");
        let segments = metadata["segments"].as_array().expect("segments").iter();
        let interventions =
            segments.flat_map(|segment| segment["interventions"].as_array().expect("a list of interventions"));
        Cluster {
            name,
            logs: logs.into(),
            interventions: interventions.filter_map(|intervention| Intervention::parse(intervention, 0.0)).collect(),
        }
    };
    names.into_iter().map(cluster).collect()
}

impl Cluster {
    /// Extracts every victory from the `win_election` lines, which the winner logs at debug level 10.
    fn victories(&self) -> Vec<Victory> {
        let mut victories = Vec::new();
        for (file, _, text) in &self.logs {
            for line in text.lines() {
                let Some((before, after)) = line.split_once(" win_election epoch ") else { continue };
                let mut words = after.split(' ');
                let epoch = words.next().and_then(|epoch| epoch.parse().ok()).expect("an epoch");
                let ranks = words.nth(1).expect("a quorum");
                // Names and ranks are in the same order.
                let quorum: Vec<String> = ranks
                    .split(',')
                    .map(|rank| super::truth::monitor_name(&rank.parse::<u64>().expect("a rank").into()))
                    .collect();
                let at = parse_timestamp(before);
                victories.push(Victory { at, winner: file[4..5].to_owned(), quorum: quorum.join(","), epoch });
            }
        }
        victories.sort_by_key(|victory| victory.at);
        victories
    }

    /// Filters the logs to the default debug levels: `debug_mon 1`, `debug_paxos 1`, `debug_ms 0`.
    fn at_default_levels(&self) -> Vec<(String, String)> {
        let is_default = |line: &&str| {
            let mut words = line.split_ascii_whitespace().skip(2);
            words.next().is_some_and(|level| matches!(level, "-1" | "0" | "1"))
                && !words.next().unwrap_or("").starts_with("--")
        };
        let log = |(file, _, text): &(String, Vec<u8>, String)| {
            let lines: Vec<&str> = text.lines().filter(is_default).collect();
            (file.replace(".gz", ""), lines.join("\n"))
        };
        self.logs.iter().map(log).collect()
    }
}

/// Converts a leading timestamp such as `2026-11-23T03:24:09.375429` to Unix microseconds. All recordings are from
/// November 2026, which begins on day 20,758.
fn parse_timestamp(line: &str) -> i64 {
    let number = |from: usize, to: usize| line[from..to].parse::<i64>().expect("a number");
    assert!(line.starts_with("2026-11-"), "{line}");
    let days = 20_758 + number(8, 10) - 1;
    (days * 86_400 + number(11, 13) * 3_600 + number(14, 16) * 60 + number(17, 19)) * 1_000_000 + number(20, 26)
}

fn assert_detection(label: &str, analyze: impl Fn(&Cluster) -> Run) {
    let (mut counts, mut mismatches) = (DetectionCounts::default(), Vec::new());
    for cluster in load_clusters() {
        let mut report_mismatch = |mismatch: String| mismatches.push(format!("{}: {mismatch}", cluster.name));
        counts.add(compare(&analyze(&cluster), &cluster.victories(), &cluster.interventions, &mut report_mismatch));
    }
    counts.print(label);
    assert_eq!(mismatches, EXPECTED_MISSES, "{label}");
    assert_eq!(
        (counts.victories_found, counts.false_victories, counts.false_findings),
        (counts.victories, 0, 0),
        "{label}"
    );
    assert!(counts.victories > 40 && counts.interventions_found > 30, "{counts:?}");
}

#[test]
fn elections_and_interventions_are_detected_in_compressed_debug_logs() {
    assert_detection("debug 10", |cluster| {
        read(cluster.logs.iter().map(|(file, compressed, _)| (file.as_str(), &compressed[..])))
    });
}

#[test]
fn elections_and_interventions_are_detected_at_default_debug_levels() {
    assert_detection("default levels", |cluster| {
        let logs = cluster.at_default_levels();
        read(logs.iter().map(|(file, text)| (file.as_str(), text.as_bytes())))
    });
}

/// In this recording, the leader mon.a is killed, detected as down, and restarted.
#[test]
fn monitor_states_are_marked_as_logged_inferred_or_unknown() {
    let cluster = load_clusters().into_iter().find(|cluster| cluster.name == "S2-S3").expect("the S2-S3 recording");
    let logs = cluster.at_default_levels();
    let run = read(logs.iter().map(|(file, text)| (file.as_str(), text.as_bytes())));
    let states_of = |name: &str| {
        let mon = run.monitors.iter().position(|mon| mon.name == name).expect("a monitor");
        let state = |period: &StatePeriod| format!("{} {:?}", period.state.name(), period.certainty);
        run.states[mon].iter().map(state).collect::<Vec<_>>().join(", ")
    };
    let after_restart = "unknown Unknown, electing Observed, leader Observed";
    assert!(states_of("a").ends_with(&format!("down Inferred, {after_restart}")), "{}", states_of("a"));
    assert!(
        states_of("b").ends_with("electing Observed, leader Observed, electing Observed, peon Observed"),
        "{}",
        states_of("b")
    );
}

#[test]
fn elections_and_interventions_are_detected_in_one_unnamed_concatenated_file() {
    assert_detection("one file", |cluster| {
        let logs: Vec<String> = cluster.at_default_levels().into_iter().map(|(_, text)| text).collect();
        read([("-", logs.join("\n").as_bytes())])
    });
}

/// The cluster log has callers and winners, but no reasons or epochs. A quorum exit or a partition therefore looks the
/// same as a killed monitor.
#[test]
fn every_election_is_detected_in_the_cluster_log() {
    let (mut counts, mut mismatches) = (DetectionCounts::default(), Vec::new());
    for mut cluster in load_clusters() {
        let mut lines: Vec<String> = Vec::new();
        for (rank, (file, _, text)) in cluster.logs.iter().enumerate() {
            let name = &file[4..5];
            for (number, line) in text.lines().enumerate() {
                let Some((head, message)) = line.split_once(" log_channel(cluster) log ") else { continue };
                let (time, message) = (head.split(' ').next().expect("a time"), message.replacen(" : ", " ", 1));
                lines.push(format!("{time} mon.{name} (mon.{rank}) {number} : cluster {message}"));
            }
        }
        lines.sort();
        for intervention in &mut cluster.interventions {
            let apparent_kind = match intervention.kind.as_str() {
                "quorum_exit" | "partition" => "kill",
                "quorum_enter" => "start",
                other => other,
            };
            intervention.kind = apparent_kind.to_owned();
        }
        let run = read([("ceph.log", lines.join("\n").as_bytes())]);
        counts.add(compare(&run, &cluster.victories(), &cluster.interventions, &mut |mismatch| {
            mismatches.push(format!("{}: {mismatch}", cluster.name));
        }));
    }
    counts.print("ceph.log");
    let found = (counts.victories_found, counts.false_victories, counts.false_findings);
    assert_eq!(found, (counts.victories, 0, 0), "{mismatches:#?}");
    assert!(counts.interventions_found > 15, "{mismatches:#?}");
}
