//! Logs that invite a wrong timeline.

use monscope_core::logs::{Assumed, Kind, Reader, Reason, Run, State};

use super::{all, findings, load, read, read_path, remarks, sentences};

fn input(name: &str) -> Run {
    read_path(&format!("inputs/{name}"))
}

fn text(name: &str) -> String {
    String::from_utf8(load(&format!("inputs/{name}"))).expect("UTF-8")
}

/// A line of a monitor's own log at so many seconds past 10:00.
fn line(second: u32, message: &str) -> String {
    let message = message.replace("LOG ", "log_channel(cluster) log [INF] : ");
    format!("2026-05-30T10:{:02}:{:02}.000+0000 7f3ac1cd1700  0 {message}\n", second / 60, second % 60)
}

const START: &str = "ceph version 19.2.1 (58a7fab8be0a) squid (stable), process ceph-mon, pid 7";
const CALL: &str = "LOG mon.a calling monitor election";
const VICTORY: &str = "LOG mon.a is new leader, mons a,b,c in quorum (ranks 0,1,2)";

fn log_of_a(lines: &[(u32, &str)]) -> Run {
    let log: String = lines.iter().map(|(second, message)| line(*second, message)).collect();
    read([("ceph-mon.a.log", log.as_bytes())])
}

#[test]
fn restarts_after_equal_delays_are_not_skew() {
    let run = input("three-restarts");
    assert_eq!(findings(&run), ["stop a", "restart a"]);
    assert_eq!((run.outage_ms() / 1_000, run.last_quorum().map(|(leader, _)| run.name(leader))), (34, Some("a")));
}

#[test]
fn a_restarted_monitor_does_not_resume_its_role() {
    let stop = "mon.a@0(leader) e1 *** Got Signal Terminated ***";
    let run = log_of_a(&[(0, CALL), (1, VICTORY), (20, stop), (22, START), (40, CALL), (41, VICTORY)]);
    let states: Vec<State> = run.states[0].iter().map(|stretch| stretch.state).collect();
    assert_eq!(states[..5], [State::Electing, State::Leader, State::Down, State::Unknown, State::Electing]);
}

#[test]
fn journals_give_the_same_findings_in_every_format() {
    for name in ["journal-precise.txt", "journal-seconds.txt", "journal.json"] {
        let run = input(name);
        assert_eq!(findings(&run), ["lost e", "back e"], "{name}");
        assert_eq!((run.elections.len(), run.outage_ms() / 1_000), (3, 19), "{name}");
    }
}

#[test]
fn archives_new_year_and_summer_time_do_not_change_the_story() {
    for name in ["rotated.tar.gz", "new-year", "summer-time-ends"] {
        let run = input(name);
        assert_eq!(findings(&run), ["stop a", "restart a"], "{name}");
        assert_eq!((run.elections.len(), run.outage_ms() / 1_000), (2, 11), "{name}");
    }
    assert_eq!(remarks(&input("rotated.tar.gz")), "");
    assert!(remarks(&input("summer-time-ends")).contains("daylight saving time ended"));
    assert_eq!(input("new-year").from.map(|from| from.year()), Some(2025));
}

#[test]
fn years_do_not_depend_on_the_order_of_the_files() {
    let (old, new) = (text("new-year/b.syslog.1"), text("new-year/b.syslog"));
    let joined = old.clone() + &new;
    for files in [vec![&old, &new], vec![&new, &old], vec![&joined]] {
        let run = read(files.iter().map(|log| ("", log.as_bytes())));
        assert_eq!([run.from, run.to].map(|at| at.map(|at| at.year())), [Some(2025), Some(2026)]);
    }
}

#[test]
fn a_line_without_a_name_in_merged_logs_blames_no_monitor() {
    assert_eq!(findings(&input("merged-by-sort.log")), ["lost d,e", "back d,e"]);
}

#[test]
fn a_wrapped_victory_is_found_and_an_old_call_is_no_outage() {
    let wrapped = text("wrapped-victory.log");
    for log in [wrapped.replace("with \n", "with "), wrapped] {
        let run = read([("-", log.as_bytes())]);
        assert_eq!(all(&run)[1], "r: unknown; q wins with q,r in 10684 ms");
        assert_eq!(findings(&run), ["lost 0"]);
        assert!(run.outage_ms() < 30_000, "{:?}", run.outages);
    }
}

#[test]
fn skew_that_is_measured_by_rank_gets_the_name() {
    let run = input("skew-by-rank.log");
    assert_eq!(findings(&run), ["clock_skew stork"]);
    assert!(
        sentences(&run).contains("mon.stork is off by 0.3 s relative to the time on mon.heron"),
        "{}",
        sentences(&run)
    );
}

#[test]
fn a_call_stamped_just_after_its_victory_is_no_new_election() {
    let a = [line(0, CALL), line(0, "paxos.0).electionLogic(8) init, last seen epoch 8"), line(0, VICTORY)].concat();
    let c =
        line(0, "LOG mon.c calling monitor election") + &line(0, "paxos.2).electionLogic(8) init, last seen epoch 8");
    let run = read([("a", a.as_bytes()), ("c", c.replace(".000+", ".030+").as_bytes())]);
    assert!(run.elections.len() == 1 && run.last_quorum().is_some(), "{:?}", all(&run));
}

#[test]
fn maintenance_explains_its_elections_however_many_it_takes() {
    let run = input("orderly-stop.log");
    assert_eq!(run.elections[0].reason, Reason::PeonLost);
    assert!(sentences(&run).contains("Each election followed"), "{}", sentences(&run));

    let restarts = |end: &'static str, count: u32| {
        let restart = |at: u32| [(at, end), (at + 3, START), (at + 4, CALL), (at + 5, VICTORY)];
        log_of_a(&(0..count).flat_map(|index| restart(index * 610)).collect::<Vec<_>>())
    };
    let orderly = restarts("mon.a@0(leader) e1 *** Got Signal Terminated ***", 6);
    assert!(sentences(&orderly).contains("Each election followed"), "{}", sentences(&orderly));
    let crashes = restarts("*** Caught signal (Aborted) **", 2);
    assert!(!sentences(&crashes).contains("Each election followed"), "{}", sentences(&crashes));
}

#[test]
fn a_command_is_only_a_request_until_a_newer_monmap_appears() {
    let run = input("command-denied.log");
    assert!(sentences(&run).contains("do not confirm that the monmap changed"), "{}", sentences(&run));
    let command = r#"mon.a@0(leader) e3 handle_command mon_command({"prefix": "mon remove", "name": "c"} v 0) v1"#;
    let map = |epoch: u32| format!("LOG monmap e{epoch}: 1 mons at {{a=10.0.0.1:6789/0}}");
    for (epoch, is_changed) in [(3, false), (4, true)] {
        let run = log_of_a(&[(0, &map(3)), (60, command), (61, &map(epoch))]);
        assert_eq!(sentences(&run).contains("The monmap was changed with"), is_changed, "{}", sentences(&run));
    }
}

#[test]
fn an_election_that_is_under_way_has_not_failed() {
    let bump = "paxos.0).electionLogic(9) init, last seen epoch 9, mid-election, bumping";
    let run = log_of_a(&[(0, CALL), (0, "paxos.0).electionLogic(8) init, last seen epoch 8"), (5, bump)]);
    assert!(run.findings.iter().all(|finding| finding.kind != Kind::NoMajority), "{}", sentences(&run));
}

#[test]
fn a_survivor_has_no_quorum_until_the_next_victory() {
    let timeout = "mon.a@0(leader).paxos(paxos active c 1..7) lease_ack_timeout -- calling new election";
    let lines = [(0, CALL), (0, VICTORY), (100, timeout), (400, CALL), (401, VICTORY)];
    assert_eq!(log_of_a(&lines[..3]).last_quorum(), None);
    assert_eq!(log_of_a(&lines).outage_ms(), 301_000);
}

#[test]
fn repeated_incidents_are_one_finding_with_dates_in_the_assumed_zone() {
    let mut reader = Reader::new(Assumed { year: 2026, zone: 120 });
    for monitor in ["a", "b", "c", "d", "e"] {
        let name = format!("ceph-mon.{monitor}.log.gz");
        reader.begin(&name);
        reader.feed(&load(&format!("inputs/stops-every-day/{name}")));
    }
    let run = reader.finish();
    assert_eq!(findings(&run), ["stop e", "restart e"]);
    assert_eq!((run.findings[1].count, run.incidents().count()), (30, 60));
    let text = sentences(&run);
    assert!(text.contains("between 2026-12-22 05:24:42 and 05:24:47 +02:00"), "{text}");
    assert!(text.contains("30 times since 2026-11-23 05:24:42 +02:00, about once every 24 h"), "{text}");
}

#[test]
fn unreadable_files_name_the_way_out() {
    let run = read([("a.zst", &b"\x28\xb5\x2f\xfd\x04\0\0"[..]), ("b", b"[ 12.5] host ceph-mon[7]: text")]);
    let remarks = remarks(&run);
    assert!(remarks.contains("`zstd -d FILE`") && remarks.contains("`journalctl -o short-iso-precise`"), "{remarks}");
    let pretty = "[\n    {\n        \"stamp\": \"2026-05-30T10:00:00.000000+0000\",\n        \"seq\": 4,\n";
    assert!(super::remarks(&read([("c", pretty.as_bytes())])).contains("as plain text with `ceph log last`"));
}

#[test]
fn the_cluster_log_is_read_as_json() {
    let record = |second: u32, message: &str| {
        let stamp = format!("2026-05-30T10:00:0{second}.000000+0000");
        let (name, rank, channel, priority) = ("mon.a", "mon.0", "cluster", "[INF]");
        serde_json::json!({
            "name": name, "rank": rank, "addrs": {"addrvec": []}, "stamp": stamp, "seq": second, "channel": channel,
            "priority": priority, "message": message.trim_start_matches("LOG "),
        })
    };
    let log = format!("\n[{},{}]\n", record(0, CALL), record(5, VICTORY));
    assert_eq!(all(&read([("-", log.as_bytes())])), ["a: unknown; a wins with a,b,c in 5000 ms"]);
}
