//! Tests with logs of faults injected into real monitors. No finding may contradict a recording's `truth.json`.

use std::fs;
use std::path::PathBuf;

use monscope_core::input::instant::Instant;
use monscope_diagnosis::evidence::Reading;
use monscope_diagnosis::evidence::logs::{Kind, State};
use serde_json::{Value, json};

use super::recorded::event_log;
use super::{episode_summaries, episodes, findings, findings_text, fixtures_dir, join_names, read_paths};

fn log_paths(fault: &str) -> Vec<PathBuf> {
    let entries = fs::read_dir(fixtures_dir().join("../diagnosis/faults").join(fault)).expect("a recording");
    let paths = entries.map(|entry| entry.expect("an entry").path());
    let mut logs: Vec<PathBuf> = paths.filter(|path| path.to_string_lossy().ends_with(".log.gz")).collect();
    logs.sort();
    logs
}

fn read_fault(fault: &str) -> Reading {
    read_paths(&log_paths(fault))
}

/// Returns the finding kinds that are correct only for the fault's victims, and those that are correct for any monitor.
fn allowed_kinds(fault: &str) -> (&'static [Kind], &'static [Kind]) {
    use Kind::*;
    match fault {
        "healthy" => (&[], &[]),
        "changed-address" | "wrong-key" => (&[Shutdown, Restart, Lost], &[]),
        "clock-leader-behind" | "clock-peon-ahead" | "clock-slight" => (&[Shutdown, Restart, ClockSkew], &[LateLease]),
        "disk-critical" => (&[Shutdown, Restart], &[]),
        "disk-full" => (&[Shutdown, Restart, DiskFull, Lost], &[]),
        "frozen" => (&[Freeze, Lost], &[]),
        "leader-killed" => (&[Stop, Lost], &[]),
        "link-cut" => (&[BrokenLink, Lost], &[]),
        // Alone, the log of mon.e shows one endless election.
        "link-cut-of-five" => (&[BrokenLink, Lost, NoMajority], &[]),
        "majority-killed" | "majority-killed-of-five" => (&[Stop, Lost], &[NoMajority]),
        "other-fsid" => (&[Shutdown, Restart, Lost], &[OtherCluster]),
        "partition" | "port-blocked" => (&[CutOff, Lost, NoMajority], &[]),
        "quorum-exit" => (&[QuorumExit, Lost], &[]),
        "removed" => (&[Monmap], &[]),
        "wrong-mtu" => (&[Shutdown, Restart, Lost, NoMajority], &[]),
        "wrong-mtu-no-quorum" => (&[Shutdown, Restart, Lost], &[NoMajority]),
        _ => panic!("no expectation for {fault}"),
    }
}

#[test]
fn no_finding_contradicts_the_injected_fault() {
    let folders = fs::read_dir(fixtures_dir().join("../diagnosis/faults")).expect("the recordings");
    for path in folders.map(|entry| entry.expect("an entry").path()).filter(|path| path.is_dir()) {
        let fault = path.file_name().expect("a name").to_string_lossy();
        let truth: Value = serde_json::from_slice(&fs::read(path.join("truth.json")).expect("a file")).expect("JSON");
        let victims = truth["victims"].as_array().expect("a list");
        let injected_at = Instant::parse(truth["at"].as_str().expect("a time"), 0).expect("a time");
        let (victim_kinds, general_kinds) = allowed_kinds(&fault);
        let logs = log_paths(&fault);
        for files in logs.chunks(1).chain([&logs[..]]) {
            let run = read_paths(files).run;
            // A monitor whose name is not in the log is identified by its rank.
            let name = |mon: &usize| match run.name(*mon).parse::<usize>() {
                Ok(rank) => truth["monitors"][rank].clone(),
                Err(_) => run.name(*mon).into(),
            };
            let episodes = episodes(&run);
            let grouped = episodes.iter().map(|episode| (episode.kind, &episode.monitors[..], episode.when));
            for (kind, monitors, when) in run.incidents().chain(grouped) {
                let names_only_victims = monitors.iter().all(|mon| victims.contains(&name(mon)));
                let context = format!("{kind:?} in {files:?}: {:?}", episode_summaries(&run));
                assert!(
                    general_kinds.contains(&kind) || victim_kinds.contains(&kind) && names_only_victims,
                    "{context}"
                );
                // `at` was noted up to a second after the fault was injected.
                assert!(injected_at.since(when.to) < 1_000_000, "ends before the fault: {context}");
            }
        }
    }
}

#[test]
fn a_broken_link_finding_names_both_endpoints() {
    assert_eq!(episode_summaries(&read_fault("link-cut").run), ["broken_link a,b"]);
    assert_eq!(episode_summaries(&read_fault("link-cut-of-five").run), ["broken_link a,e"]);
    let logs = log_paths("link-cut-of-five");
    assert_eq!(episode_summaries(&read_paths(&[logs[0].clone(), logs[4].clone()]).run), ["broken_link a,e"]);
}

#[test]
fn outage_time_before_the_first_election_is_reported_separately() {
    let summary = findings_text(&read_fault("link-cut"));
    let expected = "13 elections in 84 s. Map updates were blocked for 83 s during this period, and had already \
        been blocked for about 6.3 s when it began.";
    assert!(summary.starts_with(expected), "{summary}");
}

#[test]
fn a_lone_survivor_has_no_quorum_after_its_timeout() {
    let input = read_fault("majority-killed");
    let (run, text) = (&input.run, findings_text(&input));
    let outages: Vec<_> = run.outages.iter().map(|outage| (outage.from.time_of_day(), outage.to)).collect();
    assert_eq!(outages, [("00:27:46".to_owned(), None)]);
    assert!(text.contains("record no quorum after 2026-12-25 00:27:46 UTC"), "{text}");
    assert_eq!(run.last_quorum(), None);
    assert_eq!(run.states[0].last().map(|period| period.state), Some(State::Outside));
}

#[test]
fn measured_skew_identifies_the_monitor_and_corrects_the_event_order() {
    for (fault, sentence) in [
        ("clock-leader-behind", "The clock on mon.a is 60 s behind the time on the other monitors."),
        ("clock-peon-ahead", "The clock on mon.c is 8.0 s ahead of the time on mon.a."),
        ("clock-slight", "The clock on mon.c is 0.2 s ahead of the time on mon.a."),
    ] {
        let (run, text) = (read_fault(fault).run, event_log(&log_paths(fault)));
        assert!(text.contains(sentence), "{text}");
        assert_eq!((run.elections.len(), run.last_quorum().map(|(_, quorum)| quorum.len())), (1, Some(3)), "{fault}");
        let kinds: Vec<Kind> = run.incidents().map(|(kind, ..)| kind).collect();
        assert_eq!(kinds, [Kind::Shutdown, Kind::Restart, Kind::ClockSkew], "{fault}");
    }
}

#[test]
fn a_monitor_missing_from_the_last_quorum_is_reported() {
    for fault in ["changed-address", "wrong-key", "wrong-mtu", "quorum-exit"] {
        let input = read_fault(fault);
        let (_, quorum) = input.run.last_quorum().expect("a quorum");
        assert_eq!(join_names(&input.run, quorum), "a,b", "{fault}");
        let is_cause_of_c = |finding: &Value| finding["cause"].is_string() && finding["monitors"] == json!(["c"]);
        assert!(findings(&input).iter().any(is_cause_of_c), "{fault}: {}", findings_text(&input));
    }
}
