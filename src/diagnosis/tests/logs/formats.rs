//! Tests with synthetic logs in the formats of different Ceph releases and tools.

use monscope_diagnosis::evidence::logs::is_log;

use super::{election_summaries, episode_summaries, read, remarks};

const EXPECTED_ELECTION: &str = "a: peon_lost; a wins with a,b in 5000 ms";

/// Builds a log in which mon.a detects that mon.c is down, and wins an election without it.
fn build_log(format_line: impl Fn(&str, &str, &str) -> String, call_message: &str, victory_message: &str) -> String {
    let lines = [
        ("10:00:00.000", "1", "mon.a@0(leader).paxos(paxos active c 1..9) lease_ack_timeout -- calling new election"),
        ("10:00:00.000", "0", call_message),
        ("10:00:05.000", "0", victory_message),
        (
            "10:00:05.000",
            "0",
            "log_channel(cluster) log [INF] : monmap e1: 3 mons at {a=10.0.0.1:6789/0,b=10.0.0.2:6789/0,\
             c=10.0.0.3:6789/0}",
        ),
        ("10:01:05.000", "0", "log_channel(cluster) log [INF] : Cluster is now healthy"),
    ];
    lines.map(|(time, level, text)| format_line(time, level, text)).join("\n")
}

const DUMPLING_MESSAGES: [&str; 2] =
    ["log [INF] : mon.a calling new monitor election", "log [INF] : mon.a@0 won leader election with quorum 0,1"];
const LUMINOUS_MESSAGES: [&str; 2] = [
    "log_channel(cluster) log [INF] : mon.a calling new monitor election",
    "log_channel(cluster) log [INF] : mon.a@0 won leader election with quorum 0,1",
];
const MODERN_MESSAGES: [&str; 2] = [
    "log_channel(cluster) log [INF] : mon.a calling monitor election",
    "log_channel(cluster) log [INF] : mon.a is new leader, mons a,b in quorum (ranks 0,1)",
];

/// Expands `LOG` to the thread, level and channel that precede a cluster log message in a monitor's own log.
fn expand_log_prefix(log: &str) -> String {
    log.replace(" LOG ", " 7f3ac1cd1700  0 log_channel(cluster) log [INF] : ")
}

#[test]
fn every_log_format_gives_the_same_election_and_finding() {
    for (release, prefix, [call_message, victory_message]) in [
        ("dumpling", "2013-09-12 {time}000 7f3ac1cd1700 {level:>2} ", DUMPLING_MESSAGES),
        ("jewel", "2017-09-02 {time}000 7f3ac1cd1700 {level:>2} ", LUMINOUS_MESSAGES),
        ("mimic", "2019-03-27 {time} 7f3ac1cd1700 {level:>2} ", MODERN_MESSAGES),
        ("squid", "2025-05-30T{time}+0200 7f3ac1cd1700 {level:>2} ", MODERN_MESSAGES),
        ("in a container", "debug 2025-05-30T{time}+0000 7f3ac1cd1700 {level:>2} ", MODERN_MESSAGES),
        (
            "kubectl --timestamps",
            "2025-05-30T10:00:09.920138021+08:00 debug 2025-05-30T{time}+0000 7f3ac1cd1700 {level:>2} ",
            MODERN_MESSAGES,
        ),
        ("grep", "/var/log/ceph/ceph-mon.a.log:2025-05-30T{time}+0000 7f3ac1cd1700 {level:>2} ", MODERN_MESSAGES),
        ("a mail's reply", "> > 2025-05-30T{time}+0000 7f3ac1cd1700 {level:>2} ", MODERN_MESSAGES),
        (
            "a packaged journal",
            "May 30 10:00:09 box7 ceph-mon[815]: 2025-05-30T{time}+0000 7f3ac1cd1700 {level:>2} ",
            MODERN_MESSAGES,
        ),
        ("cephadm's journal", "May 30 {second} box7 ceph-mon[815]: ", MODERN_MESSAGES),
    ] {
        let format_line = |time: &str, level: &str, text: &str| {
            let prefix = prefix.replace("{time}", time).replace("{second}", &time[..8]);
            prefix.replace("{level:>2}", &format!("{level:>2}")) + text
        };
        let log = build_log(format_line, call_message, victory_message);
        for log in [log.clone(), log.replace('\n', "\r\n")] {
            let run = read([("log", log.as_bytes())]);
            assert_eq!(election_summaries(&run), [EXPECTED_ELECTION], "{release}\n{log}");
            assert_eq!(episode_summaries(&run), ["lost c"], "{release}\n{log}");
        }
    }
}

/// Windows PowerShell writes redirected output as UTF-16.
#[test]
fn utf16_logs_are_decoded() {
    let log = build_log(
        |time, level, text| format!("2025-05-30T{time}+0000 7f3ac1cd1700 {level:>2} {text}"),
        MODERN_MESSAGES[0],
        MODERN_MESSAGES[1],
    );
    let utf16: Vec<u8> = [0xff, 0xfe].into_iter().chain(log.bytes().flat_map(|byte| [byte, 0])).collect();
    assert_eq!(election_summaries(&read([("log", &utf16[..])])), [EXPECTED_ELECTION]);
}

/// With explicit time zones, an offset of one hour is clock skew. Without them, it is a time zone difference.
#[test]
fn logs_are_aligned_despite_clock_skew_or_different_time_zones() {
    let a = "\
2019-03-27 10:00:00.000 LOG mon.a calling monitor election
2019-03-27 10:00:00.000 7f3ac1cd  1 mon.a@0(electing).elector(8) init, last seen epoch 8
2019-03-27 10:00:00.004 7f3ac1cd  5 mon.a@0(electing).elector(9) handle_ack from mon.1
2019-03-27 10:00:00.010 7f3ac1cd 10 mon.a@0(electing) e1 win_election epoch 10 quorum 0,1 features 1
2019-03-27 10:00:00.010 LOG mon.a is new leader, mons a,b in quorum (ranks 0,1)
";
    let b = "\
2019-03-27 11:00:00.001 LOG mon.b calling monitor election
2019-03-27 11:00:00.001 7f3ac1cd  1 mon.b@1(electing).elector(8) init, last seen epoch 8
2019-03-27 11:00:00.002 7f3ac1cd  5 mon.b@1(electing).elector(9) defer to 0
2019-03-27 11:00:00.012 7f3ac1cd 10 mon.b@1(electing) e1 lose_election, epoch 10 leader is mon0 quorum is 0,1 features
";
    let (a, b) = (&expand_log_prefix(a), &expand_log_prefix(b));
    let add_zone = |log: &str| log.replace(" 7f3a", "+0000 7f3a");
    let run = read([("ceph-mon.a.log", add_zone(a).as_bytes()), ("ceph-mon.b.log", add_zone(b).as_bytes())]);
    assert_eq!(election_summaries(&run), ["a: unknown; a wins [10] with a,b in 10 ms"]);
    let ahead = run.clocks.last().and_then(|clock| clock.ahead).expect("a known clock");
    assert!((ahead - 3_600_000_000).abs() < 5_000, "{ahead}");
    assert!(episode_summaries(&run).contains(&"clock_skew b".to_owned()), "{:?}", episode_summaries(&run));
    // At default debug levels, the election epochs are enough to detect the time zone difference.
    let remove_debug_lines = |log: &str| {
        log.lines().filter(|line| !line.contains("cd 10") && !line.contains("cd  5")).collect::<Vec<_>>().join("\n")
    };
    for (a, b) in [(a.clone(), b.clone()), (remove_debug_lines(a), remove_debug_lines(b))] {
        let run = read([("ceph-mon.a.log", a.as_bytes()), ("ceph-mon.b.log", b.as_bytes())]);
        assert_eq!(election_summaries(&run), ["a: unknown; a wins [10] with a,b in 10 ms"]);
        assert_eq!(episode_summaries(&run), [""; 0]);
        assert!(remarks(&run).contains("mon.b are 1 h ahead of those in the other logs"), "{}", remarks(&run));
    }
}

#[test]
fn a_crash_loop_is_one_finding() {
    let mut log = String::new();
    for start in 0..14 {
        let time = |second: u32, ms: u32| {
            format!("2025-05-30T10:{:02}:{:02}.{ms:03}+0000 7f3ac1cd1700", second / 60, second % 60)
        };
        let second = start * 25;
        log += &format!(
            "{}  0 ceph version 19.2.1 (58a7fab8be0a) squid (stable), process ceph-mon, pid {start}\n",
            time(second, 100)
        );
        log += &format!("{}  0 log_channel(cluster) log [INF] : mon.c calling monitor election\n", time(second, 200));
        log += &format!(
            "{}  1 paxos.2).electionLogic({}) init, last seen epoch {}\n",
            time(second, 201),
            start * 4 + 2,
            start * 4 + 2
        );
    }
    let run = read([("ceph-mon.c.log", log.as_bytes())]);
    assert_eq!(run.elections.len(), 14, "{:?}", election_summaries(&run));
    assert!(
        election_summaries(&run).iter().all(|summary| summary.starts_with("c: restart; nobody wins")),
        "{:?}",
        election_summaries(&run)
    );
    assert_eq!(episode_summaries(&run), ["crash_loop c"]);
    assert_eq!(run.release.as_deref(), Some("19.2.1"));
}

#[test]
fn a_logged_shutdown_and_restart_are_reported() {
    let log = "\
2025-05-30T10:00:00.000+0000 LOG mon.a calling monitor election
2025-05-30T10:00:00.100+0000 LOG mon.a is new leader, mons a,b in quorum (ranks 0,1)
2025-05-30T10:03:00.000+0000 7f3ac1cd1700 -1 received  signal: Terminated from /sbin/init  (PID: 1) UID: 0
2025-05-30T10:03:00.000+0000 7f3ac1cd1700 -1 mon.a@0(leader) e1 *** Got Signal Terminated ***
2025-05-30T10:03:30.000+0000 7f3ac1cd1700  0 ceph version 19.2.1 (58a7fab8be0a) squid (stable), process ceph-mon, pid 7
2025-05-30T10:03:31.000+0000 LOG mon.a calling monitor election
2025-05-30T10:03:31.100+0000 LOG mon.a is new leader, mons a,b in quorum (ranks 0,1)
";
    let run = read([("-", expand_log_prefix(log).as_bytes())]);
    assert_eq!(episode_summaries(&run), ["shutdown a", "restart a"]);
    assert_eq!(election_summaries(&run)[1], "a: restart; a wins with a,b in 100 ms");
}

#[test]
fn a_standalone_election_is_detected() {
    let log = "\
2026-11-23T03:24:00.000+0000 7f3ac1cd  0 ceph version 16.2.15 (618f44) pacific (stable), process ceph-mon, pid 7
2026-11-23T03:24:00.050+0000 7f3ac1cd  1 mon.a@0(probing) e1 win_standalone_election
2026-11-23T03:24:00.051+0000 7f3ac1cd  1 paxos.0).electionLogic(3) init, last seen epoch 3, mid-election, bumping
2026-11-23T03:24:00.052+0000 7f3ac1cd 10 mon.a@0(electing) e1 win_election epoch 5 quorum 0 features 1
2026-11-23T03:24:00.053+0000 LOG mon.a is new leader, mons a in quorum (ranks 0)
";
    for log in [log.to_owned(), log.replace("win_election", "")] {
        let elections = election_summaries(&read([("-", expand_log_prefix(&log).as_bytes())]));
        assert!(elections.len() == 1 && elections[0].starts_with("a: restart; a wins [5] with a in "), "{elections:?}");
    }
}

/// Mailing list posts from 2012 identify the sender only by rank, and have wrapped lines.
#[test]
fn wrapped_lines_of_an_old_post_are_joined() {
    let log = "\
> 2012-06-15 10:56:17.483877 mon.2 [INF] mon.gull
calling new monitor election
> 2012-06-15 10:56:22.451578 mon.1 [INF] mon.tern calling new monitor election
> 2012-06-15 10:56:28.335367 mon.1 [INF] mon.tern@1 won leader election with
quorum 1,2
> 2012-06-15 10:56:29.335367 mon.1 [WRN] mon.2 10.0.0.3:6789/0 clock skew 3.0706s > max 2s
";
    assert!(is_log(log.as_bytes()));
    let run = read([("-", log.as_bytes())]);
    assert_eq!(election_summaries(&run), ["gull: unknown; tern wins with tern,gull in 10851 ms"]);
    assert_eq!(episode_summaries(&run), ["lost 0", "clock_skew gull"]);
}

/// `ceph -w` prints the cluster's status first.
#[test]
fn status_output_followed_by_enough_log_lines_is_a_log() {
    let status = "  cluster:\n    health: HEALTH_OK\n  services:\n    mon: 1 daemons, quorum oak (age 10m)\n\n";
    let line = "2021-01-11T14:49:03.762707+0000 mon.oak [INF] mon.oak calling monitor election\n";
    assert!(is_log([status, &line.repeat(9)].concat().as_bytes()));
    assert!(!is_log([status, line].concat().as_bytes()));
}
