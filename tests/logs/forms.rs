//! One story in the forms of many releases and tools: the same is told of each.

use monscope_core::logs::is_log;

use super::{all, findings, read, remarks};

const STORY: &str = "a: peon_lost; a wins with a,b in 5000 ms";

/// `mon.a` misses `mon.c`, and wins without it.
fn lines(form: impl Fn(&str, &str, &str) -> String, calls: &str, wins: &str) -> String {
    let lines = [
        ("10:00:00.000", "1", "mon.a@0(leader).paxos(paxos active c 1..9) lease_ack_timeout -- calling new election"),
        ("10:00:00.000", "0", calls),
        ("10:00:05.000", "0", wins),
        (
            "10:00:05.000",
            "0",
            "log_channel(cluster) log [INF] : monmap e1: 3 mons at {a=10.0.0.1:6789/0,b=10.0.0.2:6789/0,\
             c=10.0.0.3:6789/0}",
        ),
        ("10:01:05.000", "0", "log_channel(cluster) log [INF] : Cluster is now healthy"),
    ];
    lines.map(|(time, level, text)| form(time, level, text)).join("\n")
}

const OLD: [&str; 2] =
    ["log [INF] : mon.a calling new monitor election", "log [INF] : mon.a@0 won leader election with quorum 0,1"];
const LUMINOUS: [&str; 2] = [
    "log_channel(cluster) log [INF] : mon.a calling new monitor election",
    "log_channel(cluster) log [INF] : mon.a@0 won leader election with quorum 0,1",
];
const TODAY: [&str; 2] = [
    "log_channel(cluster) log [INF] : mon.a calling monitor election",
    "log_channel(cluster) log [INF] : mon.a is new leader, mons a,b in quorum (ranks 0,1)",
];

/// `LOG` stands for what is in front of the cluster's lines in a monitor's own log.
fn written(log: &str) -> String {
    log.replace(" LOG ", " 7f3ac1cd1700  0 log_channel(cluster) log [INF] : ")
}

#[test]
fn every_release_tells_the_same_story() {
    for (release, front, [calls, wins]) in [
        ("dumpling", "2013-09-12 {time}000 7f3ac1cd1700 {level:>2} ", OLD),
        ("jewel", "2017-09-02 {time}000 7f3ac1cd1700 {level:>2} ", LUMINOUS),
        ("mimic", "2019-03-27 {time} 7f3ac1cd1700 {level:>2} ", TODAY),
        ("squid", "2025-05-30T{time}+0200 7f3ac1cd1700 {level:>2} ", TODAY),
        ("in a container", "debug 2025-05-30T{time}+0000 7f3ac1cd1700 {level:>2} ", TODAY),
        (
            "kubectl --timestamps",
            "2025-05-30T10:00:09.920138021+08:00 debug 2025-05-30T{time}+0000 7f3ac1cd1700 {level:>2} ",
            TODAY,
        ),
        ("grep", "/var/log/ceph/ceph-mon.a.log:2025-05-30T{time}+0000 7f3ac1cd1700 {level:>2} ", TODAY),
        ("a mail's reply", "> > 2025-05-30T{time}+0000 7f3ac1cd1700 {level:>2} ", TODAY),
        (
            "a packaged journal",
            "May 30 10:00:09 box7 ceph-mon[815]: 2025-05-30T{time}+0000 7f3ac1cd1700 {level:>2} ",
            TODAY,
        ),
        ("cephadm's journal", "May 30 {second} box7 ceph-mon[815]: ", TODAY),
    ] {
        let form = |time: &str, level: &str, text: &str| {
            let front = front.replace("{time}", time).replace("{second}", &time[..8]);
            front.replace("{level:>2}", &format!("{level:>2}")) + text
        };
        let log = lines(form, calls, wins);
        for log in [log.clone(), log.replace('\n', "\r\n")] {
            let run = read([("log", log.as_bytes())]);
            assert_eq!(all(&run), [STORY], "{release}\n{log}");
            assert_eq!(findings(&run), ["lost c"], "{release}\n{log}");
        }
    }
}

/// PowerShell writes two bytes for each letter.
#[test]
fn wide_letters_are_read() {
    let log =
        lines(|time, level, text| format!("2025-05-30T{time}+0000 7f3ac1cd1700 {level:>2} {text}"), TODAY[0], TODAY[1]);
    let wide: Vec<u8> = [0xff, 0xfe].into_iter().chain(log.bytes().flat_map(|letter| [letter, 0])).collect();
    assert_eq!(all(&read([("log", &wide[..])])), [STORY]);
}

/// Times with a zone that are an hour apart prove skew, by the messages. Without a zone, the host is in another one.
#[test]
fn clocks_are_brought_together() {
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
    let (a, b) = (&written(a), &written(b));
    let zoned = |log: &str| log.replace(" 7f3a", "+0000 7f3a");
    let run = read([("ceph-mon.a.log", zoned(a).as_bytes()), ("ceph-mon.b.log", zoned(b).as_bytes())]);
    assert_eq!(all(&run), ["a: unknown; a wins [10] with a,b in 10 ms"]);
    let ahead = run.clocks.last().and_then(|clock| clock.ahead).expect("a known clock");
    assert!((ahead - 3_600_000_000).abs() < 5_000, "{ahead}");
    assert!(findings(&run).contains(&"clock_skew b".to_owned()), "{:?}", findings(&run));
    // Without the messages, rounds tell as much of another zone.
    let plain = |log: &str| {
        log.lines().filter(|line| !line.contains("cd 10") && !line.contains("cd  5")).collect::<Vec<_>>().join("\n")
    };
    for (a, b) in [(a.clone(), b.clone()), (plain(a), plain(b))] {
        let run = read([("ceph-mon.a.log", a.as_bytes()), ("ceph-mon.b.log", b.as_bytes())]);
        assert_eq!(all(&run), ["a: unknown; a wins [10] with a,b in 10 ms"]);
        assert_eq!(findings(&run), [""; 0]);
        assert!(remarks(&run).contains("mon.b are 1 h ahead of those in the other logs"), "{}", remarks(&run));
    }
}

/// A process that is started again and again, as its own log and the others' show it.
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
    assert_eq!(run.elections.len(), 14, "{:?}", all(&run));
    assert!(all(&run).iter().all(|told| told.starts_with("c: restart; nobody wins")), "{:?}", all(&run));
    assert_eq!(findings(&run), ["crash_loop c"]);
    assert_eq!(run.release.as_deref(), Some("19.2.1"));
}

#[test]
fn what_a_monitor_says_of_its_end_is_told() {
    let log = "\
2025-05-30T10:00:00.000+0000 LOG mon.a calling monitor election
2025-05-30T10:00:00.100+0000 LOG mon.a is new leader, mons a,b in quorum (ranks 0,1)
2025-05-30T10:03:00.000+0000 7f3ac1cd1700 -1 received  signal: Terminated from /sbin/init  (PID: 1) UID: 0
2025-05-30T10:03:00.000+0000 7f3ac1cd1700 -1 mon.a@0(leader) e1 *** Got Signal Terminated ***
2025-05-30T10:03:30.000+0000 7f3ac1cd1700  0 ceph version 19.2.1 (58a7fab8be0a) squid (stable), process ceph-mon, pid 7
2025-05-30T10:03:31.000+0000 LOG mon.a calling monitor election
2025-05-30T10:03:31.100+0000 LOG mon.a is new leader, mons a,b in quorum (ranks 0,1)
";
    let run = read([("-", written(log).as_bytes())]);
    assert_eq!(findings(&run), ["shutdown a", "restart a"]);
    assert_eq!(all(&run)[1], "a: restart; a wins with a,b in 100 ms");
}

#[test]
fn one_that_is_alone_needs_no_votes() {
    let log = "\
2026-11-23T03:24:00.000+0000 7f3ac1cd  0 ceph version 16.2.15 (618f44) pacific (stable), process ceph-mon, pid 7
2026-11-23T03:24:00.050+0000 7f3ac1cd  1 mon.a@0(probing) e1 win_standalone_election
2026-11-23T03:24:00.051+0000 7f3ac1cd  1 paxos.0).electionLogic(3) init, last seen epoch 3, mid-election, bumping
2026-11-23T03:24:00.052+0000 7f3ac1cd 10 mon.a@0(electing) e1 win_election epoch 5 quorum 0 features 1
2026-11-23T03:24:00.053+0000 LOG mon.a is new leader, mons a in quorum (ranks 0)
";
    for log in [log.to_owned(), log.replace("win_election", "")] {
        let told = all(&read([("-", written(&log).as_bytes())]));
        assert!(told.len() == 1 && told[0].starts_with("a: restart; a wins [5] with a in "), "{told:?}");
    }
}

/// As mails of 2012 have it: only ranks in front, lines broken by the mail program.
#[test]
fn mails_encode_the_ends_of_lines() {
    let log = "\
> 2012-06-15 10:56:17.483877 mon.2 [INF] mon.gull =
calling new monitor election
> 2012-06-15 10:56:22.451578 mon.1 [INF] mon.tern calling new monitor election
> 2012-06-15 10:56:28.335367 mon.1 [INF] mon.tern@1 won leader election with=20
quorum 1,2
> 2012-06-15 10:56:29.335367 mon.1 [WRN] mon.2 10.0.0.3:6789/0 clock skew 3.0706s > max 2s
";
    assert!(is_log(log.as_bytes()));
    let run = read([("-", log.as_bytes())]);
    assert_eq!(all(&run), ["gull: unknown; tern wins with tern,gull in 10851 ms"]);
    assert_eq!(findings(&run), ["lost 0", "clock_skew gull"]);
}

/// `ceph -w` prints the cluster's status first.
#[test]
fn a_status_may_come_before_the_log() {
    let status = "  cluster:\n    health: HEALTH_OK\n  services:\n    mon: 1 daemons, quorum oak (age 10m)\n\n";
    let line = "2021-01-11T14:49:03.762707+0000 mon.oak [INF] mon.oak calling monitor election\n";
    assert!(is_log([status, &line.repeat(9)].concat().as_bytes()));
    assert!(!is_log([status, line].concat().as_bytes()));
}
