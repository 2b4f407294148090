//! Tests with more kinds of interventions on real clusters: paused processes, one-way cuts, resets, rolling restarts,
//! packet loss and latency. These recordings have logs at default debug levels only.

use std::io::{BufRead, BufReader};

use flate2::read::GzDecoder;
use serde_json::Value;

use super::truth::{DetectionCounts, Intervention, Victory, compare, monitor_name, seconds_to_micros};
use super::{load, read};

/// Interventions that the logs do not reveal, as a prefix of the recording's name and a part of the mismatch message.
const EXPECTED_MISSES: [(&str, &str); 11] = [
    // The pause is shorter than the lease.
    ("S7-pause-leader-0-for-3-s", "not found: SIG"),
    // Under the `connectivity` strategy, restoring a link or cutting an unused one triggers no election.
    ("S13-", "not found: heal"),
    ("S13-connectivity-cut-0-to-1", "not found: cut"),
    // These logs begin when the monitors start, after the kill.
    ("S5r-", "not found: kill mon.4"),
    ("S6c-", "not found: kill"),
    ("S14e-", "not found: kill"),
    ("S15-single-monitor-restart", "not found: kill"),
    ("S15-single-monitor-first-start", "not found: kill"),
    // Too few monitors remain for an election, so no new quorum shows which one is missing.
    ("S16c-", "not found: kill"),
    // The monitor had already exited, because it was removed from the monmap.
    ("S19a-", "not found: kill"),
    // These recordings do not include client commands.
    ("S19c-", "config-key set"),
];

#[test]
fn every_observable_intervention_is_detected_without_false_findings() {
    let compressed = load("kinds.jsonl.gz");
    let (mut counts, mut mismatches) = (DetectionCounts::default(), Vec::new());
    for line in BufReader::new(GzDecoder::new(&compressed[..])).lines() {
        let case: Value = serde_json::from_str(&line.expect("text")).expect("JSON");
        let (title, start_seconds) = (case["name"].as_str().expect("a name"), case["began"].as_f64().expect("a time"));
        let list = |field: &str| case[field].as_array().expect("a list").clone();
        let parse_victory = |victory: Value| {
            let quorum = victory["quorum"].as_array().expect("a quorum").iter().map(monitor_name);
            Victory {
                at: seconds_to_micros(start_seconds + victory["t"].as_f64().expect("a time")),
                winner: monitor_name(&victory["mon"]),
                quorum: quorum.collect::<Vec<_>>().join(","),
                epoch: victory["epoch"].as_u64().expect("an epoch"),
            }
        };
        let victories: Vec<Victory> = list("wins").into_iter().map(parse_victory).collect();
        let interventions: Vec<Intervention> =
            list("deeds").iter().filter_map(|intervention| Intervention::parse(intervention, start_seconds)).collect();
        let logs = case["logs"].as_object().expect("logs");
        let logs = logs.iter().map(|(mon, log)| (format!("mon.{mon}.log"), log.as_str().expect("a log").as_bytes()));
        let logs: Vec<(String, &[u8])> = logs.collect();
        let run = read(logs.iter().map(|(file, log)| (file.as_str(), *log)));
        counts.add(compare(&run, &victories, &interventions, &mut |mismatch| {
            let is_expected =
                |(prefix, message): &(&str, &str)| title.starts_with(prefix) && mismatch.contains(message);
            if !EXPECTED_MISSES.iter().any(is_expected) {
                mismatches.push(format!("{title}: {mismatch}"));
            }
        }));
    }
    counts.print("other kinds");
    assert_eq!(mismatches, [""; 0]);
    assert_eq!((counts.victories_found, counts.false_victories, counts.false_findings), (counts.victories, 0, 0));
    assert!(counts.victories > 250 && counts.interventions_found > 180, "{counts:?}");
}
