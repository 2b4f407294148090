//! Tests of diagnosis from log files or journals alone: the verdict, past outages and monmap changes.

use std::fs;
use std::io::read_to_string;

use flate2::read::GzDecoder;
use monscope_core::input::instant::Instant;
use monscope_core::text::Lang;
use monscope_diagnosis::evidence::Reading;
use monscope_diagnosis::findings::{Options, QuorumState};
use monscope_diagnosis::report::{Report, diagnose};
use serde_json::Value;

use super::{File, diagnose_files, faults_in, fixture_path, load, pasted, read};

fn list_fixtures(folders: &[&str]) -> Vec<String> {
    let list = |folder: &&str| -> Vec<String> {
        let entries = fs::read_dir(fixture_path(folder)).expect("a folder");
        entries.map(|entry| format!("{folder}/{}", entry.expect("an entry").file_name().to_string_lossy())).collect()
    };
    folders.iter().flat_map(list).collect()
}

fn load_logs(recording: &str) -> Vec<File> {
    load(recording).into_iter().filter(|(name, _)| name.contains(".log")).collect()
}

fn titles(report: &Report) -> Vec<&str> {
    report.findings.iter().map(|finding| finding.title.as_str()).collect()
}

/// Formats a monitor's log from `(seconds after 10:00, message)` pairs.
fn format_log(lines: &[(u32, &str)]) -> String {
    let line = |(second, text): &(u32, &str)| {
        let text = text.replace("LOG ", "log_channel(cluster) log [INF] : ");
        format!("2026-05-30T10:{:02}:{:02}.000+0000 7f3ac1cd1700  0 {text}\n", second / 60, second % 60)
    };
    lines.iter().map(line).collect()
}

#[test]
fn a_survivor_does_not_rule_out_a_quorum_among_the_others() {
    let quorum = diagnose_files(&load_logs("faults/majority-killed")).quorum;
    assert_eq!(quorum.state, QuorumState::Unknown);
    let expected = "mon.a had no quorum for at least the last 49 s of the logs, since 2026-12-25 00:27:46 UTC.";
    assert!(quorum.text.starts_with(expected), "{}", quorum.text);
}

#[test]
fn a_timeout_on_the_last_line_ends_the_quorum() {
    let timeout = (30, "mon.a@0(leader).paxos(paxos updating c 1..6) accept timeout, calling fresh election");
    let victory = (0, "LOG mon.a is new leader, mons a,b,c in quorum (ranks 0,1,2)");
    for lines in [&[timeout][..], &[victory, timeout]] {
        assert_eq!(diagnose_files(&pasted(&format_log(lines))).quorum.state, QuorumState::Unknown);
    }
}

#[test]
fn the_quorum_is_lost_if_the_logs_of_a_majority_show_none() {
    for recording in ["faults/wrong-mtu-no-quorum", "faults-20.2.4/key-and-killed", "faults-20.2.4/two-killed-and-cut"]
    {
        assert_eq!(diagnose_files(&load_logs(recording)).quorum.state, QuorumState::Lost, "{recording}");
    }
}

#[test]
fn a_leader_that_waits_for_a_stopped_peon_is_not_slow() {
    assert_eq!(faults_in(&diagnose_files(&load_logs("faults-20.2.4/syncing")[..2])), ["absent c"]);
}

#[test]
fn no_log_gives_a_false_verdict_or_history() {
    for recording in list_fixtures(&["faults", "faults-20.2.4"]) {
        let truth: Value = serde_json::from_slice(&load(&format!("{recording}/truth.json"))[0].1).expect("JSON");
        let states = truth["states_after_collection"].as_object().expect("states");
        let members = || states.iter().filter(|(_, state)| *state == "leader" || *state == "peon");
        let logs = load_logs(&recording);
        for files in logs.chunks(1).chain([&logs[..]]) {
            let report = diagnose_files(files);
            let context = format!("{recording}, {}: {} {:?}", files[0].0, report.quorum.text, titles(&report));
            let (out_of_quorum, _) = report.quorum.text.split_once(" had no quorum").unwrap_or_default();
            assert!(members().all(|(name, _)| !out_of_quorum.contains(&format!("mon.{name}"))), "{context}");
            assert!(report.quorum.state != QuorumState::Lost || members().count() == 0, "{context}");
            for finding in &report.findings {
                let expected_recording = match finding.cause {
                    "earlier_outage" | "interruption" => "past-outage",
                    "monitor_added" => "fourth-added",
                    "monitor_removed" => "removed",
                    "flapping" | "election_settings" => panic!("{context}"),
                    _ => continue,
                };
                assert!(recording.ends_with(expected_recording), "{context}");
            }
        }
    }
}

#[test]
fn a_past_outage_is_reported_as_far_as_the_logs_prove_it() {
    let logs = load_logs("faults-20.2.4/past-outage");
    assert_eq!(
        titles(&diagnose_files(&logs)),
        ["earlier, there was no quorum for about 48 s; mon.a and mon.b restarted"]
    );
    assert_eq!(read(&logs).run.outage_ms() / 1_000, 47);
    assert_eq!(titles(&diagnose_files(&logs[2..3])), ["earlier, mon.c had no quorum for about 43 s"]);
    assert_eq!(faults_in(&diagnose_files(&logs[..1])), ["interruption a"]);
}

#[test]
fn the_minority_of_a_partition_does_not_prove_an_outage() {
    let report = diagnose_files(&load_logs("../logs/field/S9")[..2]);
    assert!(titles(&report).iter().all(|title| !title.contains("there was no quorum")), "{:?}", titles(&report));
}

#[test]
fn a_monitor_is_not_absent_before_it_is_added() {
    let logs = load_logs("faults-20.2.4/fourth-added");
    assert_eq!(titles(&diagnose_files(&logs)), ["mon.d was added to the monmap and joined the quorum"]);
    for file in logs.chunks(1) {
        assert_eq!(faults_in(&diagnose_files(file)), [""; 0], "{}", file[0].0);
    }
}

#[test]
fn consecutive_monmaps_show_a_removal() {
    let files = pasted(&format_log(&[
        (0, "LOG mon.a is new leader, mons a,b,c in quorum (ranks 0,1,2)"),
        (0, "LOG monmap e3: 3 mons at {a=10.0.0.1:6789/0,b=10.0.0.2:6789/0,c=10.0.0.3:6789/0}"),
        (60, "LOG mon.a calling monitor election"),
        (61, "LOG mon.a is new leader, mons a,b in quorum (ranks 0,1)"),
        (61, "LOG monmap e4: 2 mons at {a=10.0.0.1:6789/0,b=10.0.0.2:6789/0}"),
    ]));
    assert_eq!(titles(&diagnose_files(&files)), ["mon.c was removed from the monmap"]);
    assert_eq!(read(&files).run.incidents().map(|(kind, ..)| kind.name()).collect::<Vec<_>>(), ["monmap"]);
}

#[test]
fn a_setting_is_reported_only_if_it_took_effect() {
    for (arguments, title) in [
        (r#""mon set election_strategy", "strategy": "disallow""#, "the election strategy was changed"),
        (r#""mon add disallowed_leader", "name": "a""#, "mon.a was added to the disallowed leaders"),
        (r#""mon enable_stretch_mode", "tiebreaker_mon": "e""#, "stretch mode was enabled"),
    ] {
        let command = format!(r#"mon.b@1(peon) e3 handle_command mon_command({{"prefix": {arguments}}} v 0) v1"#);
        let lines = [(0, command.as_str()), (0, "LOG mon.b calling monitor election")];
        assert_eq!(titles(&diagnose_files(&pasted(&format_log(&lines)))), [title]);
        assert_eq!(titles(&diagnose_files(&pasted(&format_log(&lines[..1])))), [""; 0]);
    }
}

/// A line at default debug levels: unchanged, and as `journalctl` prints it with and without Ceph's timestamp.
fn format_variants(line: &str) -> Option<[String; 3]> {
    const MONTHS: [&str; 12] = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];
    let line = line.trim_start_matches(['>', ' ']).trim_start_matches("debug ");
    let (_thread, rest) = line.get(19..)?.split_once(' ')?.1.split_once(' ')?;
    let (level, message) = rest.trim_start().split_once(' ')?;
    if !matches!(level, "-1" | "0" | "1") || message.starts_with("--") {
        return None;
    }
    let time = Instant::parse(&line[..19], 0)?.time_of_day();
    let month = MONTHS[line[5..7].parse::<usize>().ok()? - 1];
    let prefix = format!("{month} {} {time} host ceph-mon[7]:", &line[8..10]);
    Some([format!("{line}\n"), format!("{prefix} {line}\n"), format!("{prefix} {message}\n")])
}

/// The verdict, the findings and the incidents, without their times.
fn summarize(input: &Reading) -> Vec<String> {
    let report = diagnose(&input.evidence, &Options::new(&input.evidence, Lang::En));
    // Only the level marks an unknown message as an error, and the journal does not print it.
    let findings = report.findings.iter().filter(|finding| finding.cause != "unrecognized");
    let mut summary: Vec<String> = findings.map(|it| format!("{} {:?}", it.cause, it.monitors)).collect();
    let run = &input.run;
    summary.extend(run.incidents().map(|(kind, mons, _)| format!("{kind:?} {}", run.names(mons).text(Lang::En))));
    summary.sort();
    summary.push(format!("{:?} {:?}, {} elections", report.quorum.state, report.quorum.members, run.elections.len()));
    summary
}

#[test]
fn journals_give_the_same_answer_as_log_files() {
    let mut differences = Vec::new();
    for recording in list_fixtures(&["faults", "faults-20.2.4", "../logs/field", "../logs/fragments"]) {
        let mut variants: [Vec<File>; 3] = Default::default();
        for (name, bytes) in load_logs(&recording) {
            let text = read_to_string(GzDecoder::new(&bytes[..])).or_else(|_| String::from_utf8(bytes)).expect("text");
            let lines: Vec<[String; 3]> = text.lines().filter_map(format_variants).collect();
            for (index, files) in variants.iter_mut().enumerate() {
                files.push((name.replace(".gz", ""), lines.iter().flat_map(|line| line[index].bytes()).collect()));
            }
        }
        let [file, stamped, bare] = variants.map(|files| read(&files));
        let has_note = super::agreement::full_report(&bare).notes.iter().any(|note| note.contains("whole seconds"));
        assert!(has_note || bare.run.outage_ms() == 0 || bare.run.elections.is_empty(), "{recording}");
        for (journal, tolerance_ms) in [(stamped, 0), (bare, 1_000 * file.run.outages.len().min(2) as u64)] {
            let [expected, found] = [&file, &journal].map(|input| (summarize(input), input.run.outage_ms()));
            if found.0 != expected.0 || found.1.abs_diff(expected.1) > tolerance_ms {
                differences.push(format!("{recording}: {found:?}\n  instead of {expected:?}"));
            }
        }
    }
    assert!(differences.is_empty(), "{}", differences.join("\n"));
}

#[test]
fn truncated_evidence_is_labeled_with_its_total_count() {
    let enter = "log_channel(audit) log [INF] : from='admin socket' entity='admin socket' \
        cmd='quorum enter' args=[]: dispatch";
    let lines = (0..55).flat_map(|it| [(60 * it, enter), (60 * it + 1, "mon.a@0(leader) e1 tick")]);
    let case = super::page::build_case(&pasted(&format_log(&lines.collect::<Vec<_>>())));
    let labels: Vec<_> = case.named.report(case.method).events.iter().map(|it| it.evidence_label(Lang::En)).collect();
    assert!(labels.iter().any(|label| label == "Evidence (50 of 55)"), "{labels:?}");
}
