//! What `run --format text` says about syncs that never end, duplicated messages, and long runs.

use crate::run_with_stdin;

const SLOW_LINKS: &str = "at 0s latency a - d 500ms\nat 0s latency b - d 500ms\nat 0s latency c - d 500ms";

/// Returns the timeline and the summary of a run.
fn explain(scenario: &str, until: &str) -> (String, String) {
    let output = run_with_stdin(&format!("run - --format text --until {until}"), scenario);
    assert_eq!(output.status, 0, "{scenario}: {}", output.stderr);
    let (timeline, summary) = output.stdout.rsplit_once("\n\n").expect("a summary");
    (timeline.to_owned(), summary.to_owned())
}

#[test]
fn a_monitor_that_keeps_synchronizing_is_named_with_the_reason() {
    let updates = "every 1s from 5s to 400s commit 12";
    for (lines, reason) in [
        (format!("monitors 3\n{updates}\n{SLOW_LINKS}\nat 10s boot d"), "paxos_max_join_drift"),
        (format!("monitors 4\n{updates}\nat 2s kill d\n{SLOW_LINKS}\nat 40s restart d"), "paxos_max_join_drift"),
        (
            format!("monitors 3\noption paxos_min 2\noption paxos_trim_min 2\n{updates}\n{SLOW_LINKS}\nat 10s boot d"),
            "paxos_min",
        ),
        (
            "monitors 3\nat 2s kill c\nat 20s commit 20\nat 25s filter a - c sync\nat 25s filter b - c sync\n\
             at 30s restart c"
                .to_owned(),
            "mon_sync_timeout",
        ),
    ] {
        let (timeline, summary) = explain(&lines, "200s");
        for text in [timeline, summary] {
            let sentences = text.lines().filter_map(|line| line.split_once(" keeps synchronizing, and has not joined"));
            assert!(sentences.into_iter().any(|(_, rest)| rest.contains(reason)), "{lines}\n{text}");
        }
    }
}

#[test]
fn a_monitor_that_catches_up_or_fails_is_not_said_to_keep_synchronizing() {
    let cluster = format!("monitors 3\n{SLOW_LINKS}\nat 10s boot d");
    for lines in [
        "every 1s from 5s to 200s commit 12\noption paxos_max_join_drift 100",
        "every 1s from 5s to 50s commit 12",
        "every 1s from 5s to 200s commit 12\nat 40s kill d",
        "every 1s from 5s to 200s commit 12\nat 40s partition a b c | d",
        "every 1s from 5s to 200s commit 12\nat 40s kill a b c",
    ] {
        let (_, summary) = explain(&format!("{cluster}\n{lines}"), "70s");
        assert!(!summary.contains("synchronizing"), "{lines}\n{summary}");
    }
}

#[test]
fn a_violation_names_a_duplicated_message_only_if_that_caused_it() {
    let duplicates = "monitors 2\nsession lossy\nduplicate 0.3\nseed 2\nat 5s commit 2";
    let (_, summary) = explain(duplicates, "30s");
    assert!(summary.contains("SAFE-8 was violated by mon.a at 5.007 s: it counted a duplicated accept"), "{summary}");

    let split_brain = "monitors 4\nsession lossy\nduplicate 0.01\nrule majority off\nat 10s partition a b | c d\n\
        at 50s commit 1 mon a\nat 55s commit 1 mon c";
    let (_, summary) = explain(split_brain, "90s");
    assert!(summary.contains("SAFE-8") && !summary.contains("duplicate"), "{summary}");
}

#[test]
fn a_long_run_explains_its_first_and_last_episodes() {
    let mut scenario = "monitors 3\n".to_owned();
    for index in 0..150 {
        let second = 10 + 100 * index + index * index % 7;
        scenario += &format!("at {second}s kill a\nat {}s restart a\n", second + 40);
    }
    let (timeline, _) = explain(&scenario, "15100s");
    let (start, end) = timeline.split_once("the middle of the run is omitted").expect("a placeholder");
    for part in [start, end] {
        let conclusion_count = part.matches("leads, because").count();
        assert!(
            conclusion_count >= 5 && conclusion_count.abs_diff(part.matches("The scenario").count()) <= 1,
            "{part}"
        );
    }
}
