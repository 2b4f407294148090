//! Tests with short logs in the style of forum posts, each of which is easy to misinterpret.

use monscope_diagnosis::evidence::logs::is_log;

use super::{election_summaries, episode_summaries, episodes, findings_text, read, read_all};

/// Returns the summaries of a post's elections and findings.
fn analyze_post(post: &str) -> (Vec<String>, Vec<String>) {
    assert!(is_log(post.as_bytes()), "{post}");
    let run = read([("-", post.as_bytes())]);
    (election_summaries(&run), episode_summaries(&run))
}

/// Expands `LOG` to the thread, level and channel that precede a cluster log message in a monitor's own log.
fn expand_log_prefix(post: &str) -> String {
    post.replace(" LOG ", " 7f5994c52700  0 log_channel(cluster) log [INF] : ")
}

#[test]
fn numeric_cluster_log_levels_of_reef_are_parsed() {
    let (elections, findings) = analyze_post(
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
fn a_health_check_reveals_an_unnamed_missing_monitor() {
    let (elections, findings) = analyze_post(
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
fn the_monmap_supplies_the_names_of_missing_monitors() {
    for (a, b) in [
        ("10.1.0.1:6789/0", "10.1.0.2:6789/0"),
        ("[2001:db8::1]:6789/0", "[2001:db8::2]:6789/0"),
        ("[v2:[2001:db8::1]:3300/0,v1:[2001:db8::1]:6789/0]", "[v2:[2001:db8::2]:3300/0,v1:[2001:db8::2]:6789/0]"),
    ] {
        let (_, findings) = analyze_post(&expand_log_prefix(&format!(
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

/// At debug level 10, a probe reply gives the sender's name and rank, and the previous quorum.
#[test]
fn probe_replies_supply_monitor_names() {
    let (elections, findings) = analyze_post(&expand_log_prefix(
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

/// Text copied from a terminal can contain `grep`'s color codes, or lack the start of its first line.
#[test]
fn color_codes_or_a_truncated_call_do_not_change_the_election() {
    let colored = expand_log_prefix(
        "\
\x1b[0;1;39m2022-03-30T12:00:10.441+0000 LOG mon.b \x1b[01;31m\x1b[Kcalling monitor election\x1b[m\x1b[K
2022-03-30T12:00:10.441+0000 7f8c8d5f9700  1 paxos.1).electionLogic(8) init, last seen epoch 8
2022-03-30T12:00:15.460+0000 LOG mon.b \x1b[01;31m\x1b[Kis new leader\x1b[m\x1b[K, mons b,c in quorum (ranks 1,2)
",
    );
    let truncated = colored.replace("\x1b[0;1;39m2022-03", "");
    for post in [colored, truncated] {
        assert_eq!(analyze_post(&post).0, ["b: unknown; b wins [10] with b,c in 5019 ms"], "{post}");
    }
}

#[test]
fn an_exit_on_a_full_disk_is_not_reported_as_a_requested_shutdown() {
    let (_, findings) = analyze_post(
        "\
2017-01-29 02:12:44.521733 7f93a1c2d700 -1 mon.b@1(peon).data_health(58) reached critical levels of available space \
on local monitor storage -- shutdown!
2017-01-29 02:12:44.521766 7f93a042a700 -1 mon.b@1(peon) e3 *** Got Signal Interrupt ***
",
    );
    assert_eq!(findings, ["disk_full b"]);
}

/// Under the classic strategy the lowest rank leads, so rank 0 was already out of quorum before this timeout.
#[test]
fn a_leaders_timeout_is_not_attributed_to_a_lower_rank() {
    let (elections, findings) = analyze_post(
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
fn a_journal_header_supplies_the_year_but_not_the_start_time() {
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
fn a_removal_detected_at_startup_is_reported_as_an_earlier_event() {
    let input = read_all([(
        "-",
        &b"\
2024-01-09T16:40:10.201+0000 7f8a2f1f8d40  0 ceph version 17.2.7 (b1229) quincy (stable), process ceph-mon, pid 7
2024-01-09T16:40:10.480+0000 7f8a2f1f8d40 -1 mon.d@-1(???) e14 not in monmap and have been in a quorum before; must \
have been removed
"[..],
    )]);
    assert_eq!(episode_summaries(&input.run), ["restart d", "monmap d"]);
    let text = findings_text(&input);
    assert!(text.contains("had already been removed"), "{text}");
}

/// At default debug levels, a peon's log does not name the winner.
#[test]
fn an_election_without_a_logged_winner_is_not_a_fault_if_the_monitor_becomes_a_peon() {
    let (elections, findings) = analyze_post(&expand_log_prefix(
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
fn a_log_without_elections_is_recognized_as_a_monitor_log() {
    for line in [
        "2022-08-01T10:00:00.000171+0000 mon.a (mon.0) 71120 : cluster [INF] overall HEALTH_OK",
        "2013-08-01 10:00:00.000171 mon.0 10.0.0.1:6789/0 71120 : [INF] pgmap v4410221: 2048 pgs: 2048 active+clean",
    ] {
        let run = read([("-", line.as_bytes())]);
        assert!(!run.is_empty() && run.elections.is_empty(), "{line}");
    }
}

#[test]
fn an_out_of_memory_kill_is_detected_from_the_kernel_message() {
    let post = "\
Jan 18 03:40:07 hv4 bash[2210]: debug 2022-01-18T02:40:07.551+0000 7f9d1a5bf700  0 mon.d@3(peon) e3 handle_command
Jan 18 03:41:55 hv4 kernel: Out of memory: Killed process 2342 (ceph-mon) total-vm:11820400kB, anon-rss:9911204kB
Jan 18 03:41:57 hv4 systemd[1]: ceph-2f1ae4f0@mon.d.service: Main process exited, code=exited, status=137/n/a
Jan 18 03:42:07 hv4 systemd[1]: Started Ceph mon.d for 2f1ae4f0.
Jan 18 03:42:09 hv4 bash[90411]: debug 2022-01-18T02:42:09.020+0000 7fa3c0be2880  0 ceph version 16.2.7 (dd06) \
pacific (stable), process ceph-mon, pid 7
";
    let run = read([("-", post.as_bytes())]);
    assert_eq!(episode_summaries(&run), ["out_of_memory d", "restart d"]);
    let killed_at = episodes(&run)[0].when.from.to_string();
    assert_eq!(killed_at, "2022-01-18T02:41:55.000000Z", "the time zone should be inferred from double timestamps");
    let post: String =
        post.lines().filter(|line| !line.contains(" kernel: ")).map(|line| format!("{line}\n")).collect();
    assert_eq!(analyze_post(&post).1, ["stop d", "restart d"]);
}

#[test]
fn a_crash_and_a_failed_start_on_a_full_disk_are_one_finding() {
    let post = "\
2022-12-24T06:30:02.771+0000 7f3311bfd700 -1 rocksdb: submit_common error: IO error: No space left on device: While \
appending to file: /var/lib/ceph/mon/ceph-h7/store.db/281044.log: No space left on device code = 5 Rocksdb transaction:
2022-12-24T06:30:02.779+0000 7f3311bfd700 -1 *** Caught signal (Aborted) **
2022-12-24T06:30:13.101+0000 7f0c99fd8540  0 ceph version 16.2.10 (45fa) pacific (stable), process ceph-mon, pid 401
2022-12-24T06:30:13.104+0000 7f0c99fd8540 -1 error: monitor data filesystem reached concerning levels of available \
storage space (available: 0% 0 B)
";
    let (_, findings) = analyze_post(post);
    assert_eq!(findings, ["disk_full h7", "restart h7"]);
    assert_eq!(episodes(&read([("-", post.as_bytes())]))[0].occurrences, 2);
}

#[test]
fn faults_are_reported_in_a_log_without_elections() {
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
        let input = read_all([("-", post.as_bytes())]);
        assert_eq!(episode_summaries(&input.run), [finding]);
        let text = findings_text(&input);
        let first = text.lines().next().expect("a summary");
        assert!(first.starts_with("No elections in these logs.") && !first.contains("normal"), "{first}");
    }
}

/// The systemd lines have no year or time zone. Both are inferred from lines that also have Ceph's timestamp.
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
    assert_eq!(episode_summaries(&run)[0], "crash_loop c");
    assert_eq!(episodes(&run)[0].when.from.to_string(), "2024-09-02T05:10:01.000000Z");
    assert!(run.remarks.is_empty(), "{:?}", run.remarks);
}

/// The leader and mon.c both time out, and mon.c calls no election until it can reach the others again.
#[test]
fn timeouts_on_both_sides_are_reported_as_a_network_fault() {
    let (elections, findings) = analyze_post(&expand_log_prefix(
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
fn clock_skew_health_checks_identify_the_monitors() {
    for line in [
        "Health detail: HEALTH_WARN clock skew detected on mon.b, mon.c",
        "[WRN] MON_CLOCK_SKEW: clock skew detected on mon.b, mon.c",
        "Health check failed: clock skew detected on mon.b, mon.c (MON_CLOCK_SKEW)",
    ] {
        let post = format!("2022-02-20T01:00:00.000110+0000 mon.a (mon.0) 55010 : cluster [WRN] {line}");
        assert_eq!(analyze_post(&post).1, ["clock_skew b,c"], "{line}");
    }
}

#[test]
fn election_calls_alone_do_not_imply_an_outage() {
    let run = read([(
        "-",
        &b"\
2023-06-10T01:00:11.102011+0000 mon.a (mon.0) 7701 : cluster [INF] mon.a calling monitor election
2023-06-10T01:00:11.104023+0000 mon.c (mon.2) 201 : cluster [INF] mon.c calling monitor election
2023-06-10T01:30:40.551201+0000 mon.b (mon.1) 12 : cluster [INF] mon.b calling monitor election
"[..],
    )]);
    assert_eq!(election_summaries(&run), ["a: unknown; nobody wins with ?", "b: unknown; nobody wins with ?"]);
    assert!(run.outages.is_empty(), "{:?}", run.outages);
}

/// The later monmap includes mon.d, which was not a member during the first election.
#[test]
fn a_monitor_is_not_reported_lost_before_it_is_added() {
    let (_, findings) = analyze_post(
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
fn the_downtime_of_a_sole_monitor_counts_as_an_outage() {
    let run = read([(
        "-",
        expand_log_prefix(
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

/// An isolated monitor's election calls reach the cluster log only after it rejoins.
#[test]
fn an_isolated_monitors_call_does_not_count_as_an_election() {
    let (elections, _) = analyze_post(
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
