//! Short logs as people post them, each with a trap.

use monscope_core::logs::is_log;

use super::{all, findings, read};

/// What is told of a post: its elections, and its findings.
fn told(post: &str) -> (Vec<String>, Vec<String>) {
    assert!(is_log(post.as_bytes()), "{post}");
    let run = read([("-", post.as_bytes())]);
    (all(&run), findings(&run))
}

/// `LOG` stands for thread, level, and the channel of the cluster's log.
fn written(post: &str) -> String {
    post.replace(" LOG ", " 7f5994c52700  0 log_channel(cluster) log [INF] : ")
}

#[test]
fn reef_has_numbers_for_levels() {
    let (elections, findings) = told(
        "\
2023-11-21T15:06:33.711920+0000 mon.b (mon.1) 80112 : cluster 1 mon.b calling monitor election
2023-11-21T15:06:38.731177+0000 mon.b (mon.1) 80113 : cluster 1 mon.b is new leader, mons b,c in quorum (ranks 1,2)
2023-11-21T15:06:38.802733+0000 mon.b (mon.1) 80118 : cluster 3 Health check failed: 1/3 mons down, quorum b,c \
(MON_DOWN)
2023-11-21T15:06:38.830941+0000 mon.b (mon.1) 80121 : cluster 3     mon.a (rank 0) addr v1:10.2.8.1:6789/0 is down \
(out of quorum)
",
    );
    assert_eq!(elections, ["b: lease; b wins with b,c in 5019 ms"]);
    assert_eq!(findings, ["lost a"]);
}

#[test]
fn health_counts_monitors_that_no_line_names() {
    let (elections, findings) = told(
        "\
2018-11-20 07:30:02.114038 mon.a mon.0 10.10.10.1:6789/0 5501 : cluster [INF] mon.a calling monitor election
2018-11-20 07:30:07.140028 mon.a mon.0 10.10.10.1:6789/0 5502 : cluster [INF] mon.a is new leader, mons a,b,c,d in \
quorum (ranks 0,1,2,3)
2018-11-20 07:30:07.190881 mon.a mon.0 10.10.10.1:6789/0 5507 : cluster [WRN] Health check failed: 1/5 mons down, \
quorum a,b,c,d (MON_DOWN)
",
    );
    assert_eq!(elections, ["a: peon_lost; a wins with a,b,c,d in 5025 ms"]);
    assert_eq!(findings, ["lost 4"]);
}

#[test]
fn a_map_names_those_that_are_missing() {
    for (a, b) in [
        ("10.1.0.1:6789/0", "10.1.0.2:6789/0"),
        ("[2001:db8::1]:6789/0", "[2001:db8::2]:6789/0"),
        ("[v2:[2001:db8::1]:3300/0,v1:[2001:db8::1]:6789/0]", "[v2:[2001:db8::2]:3300/0,v1:[2001:db8::2]:6789/0]"),
    ] {
        let (_, findings) = told(&written(&format!(
            "\
2024-05-07T21:14:02.012+0000 LOG mon.c calling monitor election
2024-05-07T21:14:07.031+0000 LOG mon.c is new leader, mons c,d,e in quorum (ranks 2,3,4)
2024-05-07T21:14:07.060+0000 LOG monmap e22: 5 mons at {{a={a},b={b},c=10.2.0.1:6789/0,d=10.2.0.2:6789/0,\
e=10.3.0.9:6789/0}} removed_ranks: {{}}
"
        )));
        assert_eq!(findings, ["lost a,b"], "{a}");
    }
}

/// At debug 10 the others' answers tell who is who, and who was in the quorum.
#[test]
fn answers_name_who_answers() {
    let (elections, findings) = told(&written(
        "\
2025-04-04T10:10:04.377+0200 7f5994c52700  1 mon.k1@0(leader).paxos(paxos active c 1..9) lease_ack_timeout -- calling \
new election
2025-04-04T10:10:04.378+0200 7f5994c52700 10 mon.k1@0(probing) e3 handle_probe_reply mon.1 v2:10.7.0.2:3300/0 \
mon_probe(reply 3c0fbb18 name k2 quorum 0,1,2 leader 0 paxos( fc 9 lc 9 ) mon_release squid) v8
2025-04-04T10:10:04.378+0200 LOG mon.k1 calling monitor election
2025-04-04T10:10:09.385+0200 7f5994c52700 10 mon.k1@0(electing) e3 win_election epoch 92 quorum 0,1 features 4
",
    ));
    assert_eq!(elections, ["k1: peon_lost; k1 wins [92] with k1,k2 in 5007 ms"]);
    assert_eq!(findings, ["lost 2"]);
}

/// Terminals colour what `grep` found, and cut lines at the left.
#[test]
fn a_round_without_its_call_is_nobodys_fault() {
    let coloured = written(
        "\
\x1b[0;1;39m2022-03-30T12:00:10.441+0000 LOG mon.b \x1b[01;31m\x1b[Kcalling monitor election\x1b[m\x1b[K
2022-03-30T12:00:10.441+0000 7f8c8d5f9700  1 paxos.1).electionLogic(8) init, last seen epoch 8
2022-03-30T12:00:15.460+0000 LOG mon.b \x1b[01;31m\x1b[Kis new leader\x1b[m\x1b[K, mons b,c in quorum (ranks 1,2)
",
    );
    let cut = coloured.replace("\x1b[0;1;39m2022-03", "");
    for post in [coloured, cut] {
        assert_eq!(told(&post).0, ["b: unknown; b wins [10] with b,c in 5019 ms"], "{post}");
    }
}

#[test]
fn a_full_disk_is_no_order_to_stop() {
    let (_, findings) = told(
        "\
2017-01-29 02:12:44.521733 7f93a1c2d700 -1 mon.b@1(peon).data_health(58) reached critical levels of available space \
on local monitor storage -- shutdown!
2017-01-29 02:12:44.521766 7f93a042a700 -1 mon.b@1(peon) e3 *** Got Signal Interrupt ***
",
    );
    assert_eq!(findings, ["disk_full b"]);
}

/// With the usual strategy the lowest rank leads: mon.0 was gone before.
#[test]
fn who_leads_misses_nobody_of_a_lower_rank() {
    let (elections, findings) = told(
        "\
Jul 21 11:48:30.220114 st2 ceph-mon[991]: mon.b@1(leader).paxos(paxos active c 1..9) lease_ack_timeout -- calling new \
election
Jul 21 11:48:30.224910 st2 ceph-mon[991]: log_channel(cluster) log [INF] : mon.b calling monitor election
Jul 21 11:48:35.240771 st2 ceph-mon[991]: log_channel(cluster) log [INF] : mon.b is new leader, mons b,c,d in quorum \
(ranks 1,2,3)
",
    );
    assert_eq!(elections, ["b: peon_lost; b wins with b,c,d in 5015 ms"]);
    assert_eq!(findings, [""; 0]);
}

#[test]
fn the_head_of_a_journal_is_no_entry() {
    let run = read([(
        "-",
        &b"\
-- Logs begin at Mon 2022-10-03 06:11:01 CEST, end at Thu 2022-12-08 10:31:00 CET. --
Dec 08 10:29:44 st3 ceph-mon[1880]: log_channel(cluster) log [INF] : mon.c calling monitor election
Dec 08 10:29:44 st3 ceph-mon[1880]: mon.a is new leader, mons a,b,c in quorum (ranks 0,1,2)
"[..],
    )]);
    assert_eq!(run.from.map(|from| from.to_string()).as_deref(), Some("2022-12-08T10:29:44.000000Z"));
}

#[test]
fn who_was_removed_was_removed_before() {
    let run = read([(
        "-",
        &b"\
2024-01-09T16:40:10.201+0000 7f8a2f1f8d40  0 ceph version 17.2.7 (b1229) quincy (stable), process ceph-mon, pid 7
2024-01-09T16:40:10.480+0000 7f8a2f1f8d40 -1 mon.d@-1(???) e14 not in monmap and have been in a quorum before; must \
have been removed
"[..],
    )]);
    assert_eq!(findings(&run), ["restart d", "monmap d"]);
    let last = run.findings.last().expect("a finding").text.text(monscope_core::text::Lang::En);
    assert!(last.contains("had already been removed"), "{last}");
}

/// Its own log at default levels never names who won.
#[test]
fn a_peon_that_writes_on_has_a_leader() {
    let (elections, findings) = told(&written(
        "\
2020-11-02 04:17:09.214 7f2d4b7f1700  1 mon.c@2(peon).paxos(paxos active c 5..9) lease_timeout -- calling new election
2020-11-02 04:17:09.222 LOG mon.c calling monitor election
2020-11-02 04:17:09.222 7f2d48fec700  1 mon.c@2(electing).elector(90) init, last seen epoch 90
2020-11-02 04:17:14.222 7f2d48fec700  1 mon.c@2(electing).elector(91) init, last seen epoch 91, mid-election, bumping
2020-11-02 04:17:19.301 7f2d48fec700  1 mon.c@2(peon) e7 handle_auth_request failed to assign global_id
2020-11-02 04:17:39.301 7f2d48fec700  1 mon.c@2(peon).osd e9921 e9921: 60 total, 60 up, 60 in
",
    ));
    assert_eq!(elections, ["c: lease; nobody wins [94] with ?"]);
    assert_eq!(findings, [""; 0]);
}

#[test]
fn a_quiet_log_is_a_monitors_all_the_same() {
    for line in [
        "2022-08-01T10:00:00.000171+0000 mon.a (mon.0) 71120 : cluster [INF] overall HEALTH_OK",
        "2013-08-01 10:00:00.000171 mon.0 10.0.0.1:6789/0 71120 : [INF] pgmap v4410221: 2048 pgs: 2048 active+clean",
    ] {
        let run = read([("-", line.as_bytes())]);
        assert!(!run.is_empty() && run.elections.is_empty(), "{line}");
    }
}

#[test]
fn the_journal_says_why_a_process_ended() {
    let post = "\
Jan 18 03:40:07 hv4 bash[2210]: debug 2022-01-18T02:40:07.551+0000 7f9d1a5bf700  0 mon.d@3(peon) e3 handle_command
Jan 18 03:41:55 hv4 kernel: Out of memory: Killed process 2342 (ceph-mon) total-vm:11820400kB, anon-rss:9911204kB
Jan 18 03:41:57 hv4 systemd[1]: ceph-2f1ae4f0@mon.d.service: Main process exited, code=exited, status=137/n/a
Jan 18 03:42:07 hv4 systemd[1]: Started Ceph mon.d for 2f1ae4f0.
Jan 18 03:42:09 hv4 bash[90411]: debug 2022-01-18T02:42:09.020+0000 7fa3c0be2880  0 ceph version 16.2.7 (dd06) \
pacific (stable), process ceph-mon, pid 7
";
    let run = read([("-", post.as_bytes())]);
    assert_eq!(findings(&run), ["out_of_memory d", "restart d"]);
    let killed = run.findings[1].when.from.to_string();
    assert_eq!(killed, "2022-01-18T02:41:55.000000Z", "the zone follows from the lines with two times");
    let post: String =
        post.lines().filter(|line| !line.contains(" kernel: ")).map(|line| format!("{line}\n")).collect();
    assert_eq!(told(&post).1, ["stop d", "restart d"]);
}

#[test]
fn a_full_store_ends_a_process_and_its_next_start() {
    let post = "\
2022-12-24T06:30:02.771+0000 7f3311bfd700 -1 rocksdb: submit_common error: IO error: No space left on device: While \
appending to file: /var/lib/ceph/mon/ceph-h7/store.db/281044.log: No space left on device code = 5 Rocksdb transaction:
2022-12-24T06:30:02.779+0000 7f3311bfd700 -1 *** Caught signal (Aborted) **
2022-12-24T06:30:13.101+0000 7f0c99fd8540  0 ceph version 16.2.10 (45fa) pacific (stable), process ceph-mon, pid 401
2022-12-24T06:30:13.104+0000 7f0c99fd8540 -1 error: monitor data filesystem reached concerning levels of available \
storage space (available: 0% 0 B)
";
    let (_, findings) = told(post);
    assert_eq!(findings, ["disk_full h7", "restart h7"]);
    assert_eq!(read([("-", post.as_bytes())]).findings[1].count, 2);
}

#[test]
fn what_keeps_a_monitor_outside_is_told() {
    for (text, finding) in [
        ("0 mon.e@4(probing) e0 handle_probe ignoring fsid 5b1c7c02 != 9c6f0f86", "other_cluster e"),
        ("1 mon.e@4(probing) e8 handle_auth_request failed to assign global_id", "outside e"),
        (
            "-1 mon.e@4(peon).paxos(paxos active c 5..9) lease_expire from mon.0 v2:10.9.1.20:3300/0 is 0.6 seconds \
             in the past; mons are probably laggy",
            "late_lease 0",
        ),
        (
            "0 log_channel(cluster) log [WRN] : message from mon.0 was stamped 3.7s in the future, clocks not \
             synchronized",
            "clock_skew 0",
        ),
    ] {
        let line = |second: u32| format!("2021-09-30T09:11:{second}.610+0000 7fb0f1c12700 {text}\n");
        let post: String = [10, 25, 40].map(line).concat();
        let run = read([("-", post.as_bytes())]);
        assert_eq!(findings(&run), [finding]);
        let first = run.findings[0].text.text(monscope_core::text::Lang::En);
        assert!(first.starts_with("No elections in these logs.") && !first.contains("normal"), "{first}");
    }
}

/// The first lines have neither year nor zone: those with two times tell.
#[test]
fn a_journal_shows_a_crash_loop_without_any_election() {
    let start = |minute: u32| {
        format!(
            "\
Sep 02 07:{minute}:01 pve3 systemd[1]: Started ceph-mon@c.service - Ceph cluster monitor daemon.
Sep 02 07:{minute}:03 pve3 ceph-mon[1201]: 2024-09-02T07:{minute}:03.001+0200 7f1c21a8cd40 -1 *** Caught \
signal (Aborted) **
Sep 02 07:{minute}:04 pve3 systemd[1]: ceph-mon@c.service: Main process exited, code=killed, status=6/ABRT
"
        )
    };
    let run = read([("-", (10..14).map(start).collect::<String>().as_bytes())]);
    assert_eq!(findings(&run)[0], "crash_loop c");
    assert_eq!(run.findings[1].when.from.to_string(), "2024-09-02T05:10:01.000000Z");
    assert!(run.remarks.is_empty(), "{:?}", run.remarks);
}

/// Leader and peon miss each other for a moment, and the peon finds nobody else.
#[test]
fn a_short_cut_shows_on_both_sides() {
    let (elections, findings) = told(&written(
        "\
2024-11-11T10:00:10.001+0000 7f1c9affd6c0  1 mon.a@0(leader).paxos(paxos active c 1..9) lease_ack_timeout -- \
calling new election
2024-11-11T10:00:10.009+0000 LOG mon.a calling monitor election
2024-11-11T10:00:10.009+0000 7f1c987fa6c0  1 paxos.0).electionLogic(400) init, last seen epoch 400
2024-11-11T10:00:15.030+0000 LOG mon.a is new leader, mons a,b in quorum (ranks 0,1)
2024-11-11T10:00:20.201+0000 LOG mon.a calling monitor election
2024-11-11T10:00:20.201+0000 7f1c987fa6c0  1 paxos.0).electionLogic(402) init, last seen epoch 402
2024-11-11T10:00:20.390+0000 LOG mon.a is new leader, mons a,b,c in quorum (ranks 0,1,2)
2024-11-11T10:00:09.101+0000 7f90b17fa6c0  1 mon.c@2(peon).paxos(paxos active c 1..9) lease_timeout -- \
calling new election
2024-11-11T10:00:20.190+0000 LOG mon.c calling monitor election
",
    ));
    assert_eq!(elections.len(), 2);
    assert_eq!(findings, ["cut_off c", "back c"]);
}

#[test]
fn health_names_wrong_clocks() {
    for line in [
        "Health detail: HEALTH_WARN clock skew detected on mon.b, mon.c",
        "[WRN] MON_CLOCK_SKEW: clock skew detected on mon.b, mon.c",
        "Health check failed: clock skew detected on mon.b, mon.c (MON_CLOCK_SKEW)",
    ] {
        let post = format!("2022-02-20T01:00:00.000110+0000 mon.a (mon.0) 55010 : cluster [WRN] {line}");
        assert_eq!(told(&post).1, ["clock_skew b,c"], "{line}");
    }
}

#[test]
fn calls_alone_are_no_outage_of_half_an_hour() {
    let run = read([(
        "-",
        &b"\
2023-06-10T01:00:11.102011+0000 mon.a (mon.0) 7701 : cluster [INF] mon.a calling monitor election
2023-06-10T01:00:11.104023+0000 mon.c (mon.2) 201 : cluster [INF] mon.c calling monitor election
2023-06-10T01:30:40.551201+0000 mon.b (mon.1) 12 : cluster [INF] mon.b calling monitor election
"[..],
    )]);
    assert_eq!(all(&run), ["a: unknown; nobody wins with ?", "b: unknown; nobody wins with ?"]);
    assert!(run.outages.is_empty(), "{:?}", run.outages);
}

/// A map that is written later has monitors that weren't there yet.
#[test]
fn nobody_is_missed_before_it_joins() {
    let (_, findings) = told(
        "\
2023-01-11T03:00:10.000110+0000 mon.a (mon.0) 4001 : cluster [INF] mon.a calling monitor election
2023-01-11T03:00:15.020110+0000 mon.a (mon.0) 4002 : cluster [INF] mon.a is new leader, mons a,c in quorum (ranks 0,2)
2023-01-11T03:00:15.080110+0000 mon.a (mon.0) 4007 : cluster [WRN] Health check failed: 1/3 mons down, quorum a,c \
(MON_DOWN)
2023-01-11T03:10:25.130110+0000 mon.a (mon.0) 4103 : cluster [DBG] monmap e4: 4 mons at {a=10.1.1.1:6789/0,\
b=10.1.1.2:6789/0,c=10.1.1.3:6789/0,d=10.1.1.4:6789/0}
2023-01-11T03:10:27.100110+0000 mon.a (mon.0) 4110 : cluster [INF] mon.a calling monitor election
2023-01-11T03:10:32.120110+0000 mon.a (mon.0) 4112 : cluster [INF] mon.a is new leader, mons a,c,d in quorum (ranks \
0,2,3)
",
    );
    assert_eq!(findings, ["lost b"]);
}

#[test]
fn a_leader_that_starts_anew_was_missed_meanwhile() {
    let run = read([(
        "-",
        written(
            "\
2023-12-24T18:00:00.100+0000 7f10caffd700 -1 mon.a@0(leader) e1 *** Got Signal Terminated ***
2023-12-24T18:05:01.100+0000 7f9a11d4f8c0  0 ceph version 18.2.1 (7fe9) reef (stable), process ceph-mon, pid 1
2023-12-24T18:05:02.001+0000 LOG mon.a calling monitor election
2023-12-24T18:05:02.020+0000 LOG mon.a is new leader, mons a in quorum (ranks 0)
",
        )
        .as_bytes(),
    )]);
    assert_eq!(run.outage_ms(), 301_920);
}

/// Its calls arrive in the cluster's log once it is back.
#[test]
fn who_calls_for_nothing_holds_no_election() {
    let (elections, _) = told(
        "\
2023-01-11T03:00:10.000110+0000 mon.a (mon.0) 401 : cluster [INF] mon.a calling monitor election
2023-01-11T03:00:15.020110+0000 mon.a (mon.0) 402 : cluster [INF] mon.a is new leader, mons a,b in quorum (ranks 0,1)
2023-01-11T03:02:10.000110+0000 mon.c (mon.2) 11 : cluster [INF] mon.c calling monitor election
2023-01-11T03:04:20.000110+0000 mon.c (mon.2) 12 : cluster [INF] mon.c calling monitor election
2023-01-11T03:04:20.100110+0000 mon.a (mon.0) 440 : cluster [INF] mon.a is new leader, mons a,b,c in quorum (ranks \
0,1,2)
",
    );
    assert_eq!(elections.len(), 2, "{elections:?}");
}
