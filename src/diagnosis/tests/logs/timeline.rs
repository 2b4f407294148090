//! Tests with logs in which the order, time or cause of events is easy to misinterpret.

use monscope_diagnosis::evidence::logs::{Kind, Reason, Run, State, TimeDefaults, Window};
use monscope_diagnosis::evidence::{Reader, Reading};

use super::recorded::event_log;
use super::{
    election_summaries, episode_summaries, episodes, findings, findings_text, fixtures_dir, load, read, read_all,
    read_path, remarks,
};

fn read_input(name: &str) -> Run {
    read_path(&format!("inputs/{name}")).run
}

fn load_text(name: &str) -> String {
    String::from_utf8(load(&format!("inputs/{name}"))).expect("UTF-8")
}

/// Formats a line of a monitor's own log, `second` seconds after 10:00.
fn format_line(second: u32, message: &str) -> String {
    let message = message.replace("LOG ", "log_channel(cluster) log [INF] : ");
    format!("2026-05-30T10:{:02}:{:02}.000+0000 7f3ac1cd1700  0 {message}\n", second / 60, second % 60)
}

const START: &str = "ceph version 19.2.1 (58a7fab8be0a) squid (stable), process ceph-mon, pid 7";
const CALL: &str = "LOG mon.a calling monitor election";
const VICTORY: &str = "LOG mon.a is new leader, mons a,b,c in quorum (ranks 0,1,2)";

fn read_mon_a_log(lines: &[(u32, &str)]) -> Reading {
    let log: String = lines.iter().map(|(second, message)| format_line(*second, message)).collect();
    read_all([("ceph-mon.a.log", log.as_bytes())])
}

#[test]
fn restarts_after_equal_delays_are_not_skew() {
    let run = read_input("three-restarts");
    assert_eq!(episode_summaries(&run), ["stop a", "restart a"]);
    assert_eq!((run.outage_ms() / 1_000, run.last_quorum().map(|(leader, _)| run.name(leader))), (34, Some("a")));
}

#[test]
fn a_restarted_monitor_does_not_resume_its_role() {
    let stop = "mon.a@0(leader) e1 *** Got Signal Terminated ***";
    let run = read_mon_a_log(&[(0, CALL), (1, VICTORY), (20, stop), (22, START), (40, CALL), (41, VICTORY)]).run;
    let states: Vec<State> = run.states[0].iter().map(|period| period.state).collect();
    assert_eq!(states[..5], [State::Electing, State::Leader, State::Down, State::Unknown, State::Electing]);
}

#[test]
fn journals_give_the_same_findings_in_every_format() {
    for name in ["journal-precise.txt", "journal-seconds.txt", "journal.json"] {
        let run = read_input(name);
        assert_eq!(episode_summaries(&run), ["lost e", "back e"], "{name}");
        assert_eq!((run.elections.len(), run.outage_ms() / 1_000), (3, 19), "{name}");
    }
}

#[test]
fn archives_year_changes_and_daylight_saving_time_give_the_same_results() {
    for name in ["rotated.tar.gz", "new-year", "summer-time-ends"] {
        let run = read_input(name);
        assert_eq!(episode_summaries(&run), ["stop a", "restart a"], "{name}");
        assert_eq!((run.elections.len(), run.outage_ms() / 1_000), (2, 11), "{name}");
    }
    assert_eq!(remarks(&read_input("rotated.tar.gz")), "");
    assert!(remarks(&read_input("summer-time-ends")).contains("daylight saving time ended"));
    assert_eq!(read_input("new-year").from.map(|from| from.year()), Some(2025));
}

#[test]
fn years_do_not_depend_on_the_order_of_the_files() {
    let (old, new) = (load_text("new-year/b.syslog.1"), load_text("new-year/b.syslog"));
    let joined = old.clone() + &new;
    for files in [vec![&old, &new], vec![&new, &old], vec![&joined]] {
        let run = read(files.iter().map(|log| ("", log.as_bytes())));
        assert_eq!([run.from, run.to].map(|at| at.map(|at| at.year())), [Some(2025), Some(2026)]);
    }
}

#[test]
fn a_line_without_a_name_in_merged_logs_blames_no_monitor() {
    assert_eq!(episode_summaries(&read_input("merged-by-sort.log")), ["lost d,e", "back d,e"]);
}

#[test]
fn a_wrapped_victory_is_detected_and_an_old_call_does_not_start_an_outage() {
    let wrapped = load_text("wrapped-victory.log");
    for log in [wrapped.replace("with \n", "with "), wrapped] {
        let run = read([("-", log.as_bytes())]);
        assert_eq!(election_summaries(&run)[1], "r: unknown; q wins with q,r in 10684 ms");
        assert_eq!(episode_summaries(&run), ["lost 0"]);
        assert!(run.outage_ms() < 30_000, "{:?}", run.outages);
    }
}

#[test]
fn skew_logged_by_rank_is_reported_by_name() {
    assert_eq!(episode_summaries(&read_input("skew-by-rank.log")), ["clock_skew stork"]);
    let text = event_log(&[fixtures_dir().join("inputs/skew-by-rank.log")]);
    assert!(text.contains("mon.stork is off by 0.3 s relative to the time on mon.heron"), "{text}");
}

#[test]
fn a_call_logged_just_after_its_victory_is_not_a_new_election() {
    let a = [
        format_line(0, CALL),
        format_line(0, "paxos.0).electionLogic(8) init, last seen epoch 8"),
        format_line(0, VICTORY),
    ]
    .concat();
    let c = format_line(0, "LOG mon.c calling monitor election")
        + &format_line(0, "paxos.2).electionLogic(8) init, last seen epoch 8");
    let run = read([("a", a.as_bytes()), ("c", c.replace(".000+", ".030+").as_bytes())]);
    assert!(run.elections.len() == 1 && run.last_quorum().is_some(), "{:?}", election_summaries(&run));
}

#[test]
fn elections_count_as_maintenance_after_clean_restarts_but_not_after_crashes() {
    // The report assesses the elections only if it finds no fault, so leave out the warnings about disk space.
    let log = load_text("orderly-stop.log");
    let log: String = log.split_inclusive('\n').filter(|line| !line.contains("space")).collect();
    let input = read_all([("orderly-stop.log", log.as_bytes())]);
    assert_eq!(input.run.elections[0].reason, Reason::PeonLost);
    assert!(findings_text(&input).contains("Each election followed"), "{}", findings_text(&input));

    let restarts = |exit_message: &'static str, count: u32| {
        let restart = |at: u32| [(at, exit_message), (at + 3, START), (at + 4, CALL), (at + 5, VICTORY)];
        read_mon_a_log(&(0..count).flat_map(|index| restart(index * 610)).collect::<Vec<_>>())
    };
    let orderly = restarts("mon.a@0(leader) e1 *** Got Signal Terminated ***", 6);
    assert!(findings_text(&orderly).contains("Each election followed"), "{}", findings_text(&orderly));
    let crashes = restarts("*** Caught signal (Aborted) **", 2);
    assert!(findings(&crashes).iter().any(|finding| finding["kind"] == "crash"), "{}", findings_text(&crashes));
    assert!(!findings_text(&crashes).contains("Each election followed"), "{}", findings_text(&crashes));
}

#[test]
fn the_summary_names_a_monitor_that_is_missing_from_the_last_quorum() {
    let victory = "LOG mon.a is new leader, mons a,c in quorum (ranks 0,2)";
    let text = findings_text(&read_mon_a_log(&[(0, START), (1, CALL), (6, victory)]));
    assert!(text.contains("the last quorum does not include mon.1"), "{text}");
}

#[test]
fn a_command_is_only_a_request_until_a_newer_monmap_appears() {
    let input = read_path("inputs/command-denied.log");
    assert!(findings_text(&input).contains("do not confirm that the monmap changed"), "{}", findings_text(&input));
    let command = r#"mon.a@0(leader) e3 handle_command mon_command({"prefix": "mon remove", "name": "c"} v 0) v1"#;
    let monmap_message = |epoch: u32| format!("LOG monmap e{epoch}: 1 mons at {{a=10.0.0.1:6789/0}}");
    for (epoch, is_changed) in [(3, false), (4, true)] {
        let input = read_mon_a_log(&[(0, &monmap_message(3)), (60, command), (61, &monmap_message(epoch))]);
        assert_eq!(
            findings_text(&input).contains("The monmap was changed with"),
            is_changed,
            "{}",
            findings_text(&input)
        );
    }
}

#[test]
fn an_election_that_is_under_way_has_not_failed() {
    let bump = "paxos.0).electionLogic(9) init, last seen epoch 9, mid-election, bumping";
    let run = read_mon_a_log(&[(0, CALL), (0, "paxos.0).electionLogic(8) init, last seen epoch 8"), (5, bump)]).run;
    assert!(episodes(&run).iter().all(|episode| episode.kind != Kind::NoMajority), "{:?}", episode_summaries(&run));
}

#[test]
fn a_survivor_has_no_quorum_until_the_next_victory() {
    let timeout = "mon.a@0(leader).paxos(paxos active c 1..7) lease_ack_timeout -- calling new election";
    let lines = [(0, CALL), (0, VICTORY), (100, timeout), (400, CALL), (401, VICTORY)];
    assert_eq!(read_mon_a_log(&lines[..3]).run.last_quorum(), None);
    assert_eq!(read_mon_a_log(&lines).run.outage_ms(), 301_000);
}

#[test]
fn repeated_incidents_are_one_finding_with_dates_in_the_assumed_zone() {
    let mut reader = Reader::new(TimeDefaults { zone: Some(120), ..TimeDefaults::at_end_of(2026) }, Window::default());
    for monitor in ["a", "b", "c", "d", "e"] {
        let name = format!("ceph-mon.{monitor}.log.gz");
        reader.begin(&name);
        reader.feed(&load(&format!("inputs/stops-every-day/{name}")));
    }
    let input = reader.into_reading();
    assert_eq!(episode_summaries(&input.run), ["stop e", "restart e"]);
    assert_eq!((episodes(&input.run)[0].occurrences, input.run.incidents().count()), (30, 60));
    let text = findings_text(&input);
    assert!(text.contains("between 2026-12-22 05:24:42 and 05:24:47 +02:00"), "{text}");
    assert!(text.contains("30 times since 2026-11-23 05:24:42 +02:00, about once every 24 h"), "{text}");
}

#[test]
fn remarks_on_unsupported_formats_suggest_a_command() {
    let run = read([("a.zst", &b"\x28\xb5\x2f\xfd\x04\0\0"[..]), ("b", b"[ 12.5] host ceph-mon[7]: text")]);
    let remarks = remarks(&run);
    assert!(remarks.contains("`zstd -d FILE`") && remarks.contains("`journalctl -o short-iso-precise`"), "{remarks}");
    let pretty = "[\n    {\n        \"stamp\": \"2026-05-30T10:00:00.000000+0000\",\n        \"seq\": 4,\n";
    assert!(super::remarks(&read([("c", pretty.as_bytes())])).contains("as plain text with `ceph log last`"));
}

#[test]
fn a_cluster_log_in_json_format_is_parsed() {
    let record = |second: u32, message: &str| {
        let stamp = format!("2026-05-30T10:00:0{second}.000000+0000");
        let (name, rank, channel, priority) = ("mon.a", "mon.0", "cluster", "[INF]");
        serde_json::json!({
            "name": name, "rank": rank, "addrs": {"addrvec": []}, "stamp": stamp, "seq": second, "channel": channel,
            "priority": priority, "message": message.trim_start_matches("LOG "),
        })
    };
    let log = format!("\n[{},{}]\n", record(0, CALL), record(5, VICTORY));
    assert_eq!(election_summaries(&read([("-", log.as_bytes())])), ["a: unknown; a wins with a,b,c in 5000 ms"]);
}
