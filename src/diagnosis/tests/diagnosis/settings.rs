//! An import simulates the election strategy and the release that the input shows.

use monscope_core::input;
use monscope_core::mon::Strategy;
use monscope_core::scenario::Scenario;
use monscope_core::text::{Lang, phrase};
use monscope_diagnosis::evidence::logs::TimeDefaults;
use monscope_diagnosis::troubleshoot::{Outcome, Session, SimulationKind};

use super::{diagnose_files, pasted, read};

const STATUS: &str = "$ ceph -s\n  cluster:\n    id:     0a1b2c3d-0000-4000-8000-000000000001\n    \
    health: HEALTH_OK\n\n  services:\n    mon: 3 daemons, quorum a,b,c (age 2h)\n    mgr: a(active)\n";
const PACIFIC: &str = "ceph version 16.2.15 (618f440892089921c3e944a991122ddc44e60516) pacific (stable)";
const QUINCY: &str = "ceph version 17.2.7 (b12291d110049b2f35e32e0de30d70e9a4c060d2) quincy (stable)";
const DUMP: &str = "epoch 3\nmin_mon_release 16 (pacific)\nelection_strategy: 3\n\
    0: 10.1.0.1:6789/0 mon.a\n1: 10.1.0.2:6789/0 mon.b\n";

/// Imports two outputs in both orders: as one scenario file, as one paste, and as two files.
fn import_all_ways(status: &str, other: &str) -> Vec<Scenario> {
    let mut scenarios = Vec::new();
    for [first, second] in [[status, other], [other, status]] {
        let text = format!("{first}\n{second}\n");
        scenarios.push(input::read(&text).unwrap_or_else(|error| panic!("{error}\n{text}")));
        for files in [pasted(&text), vec![("1.txt".into(), first.into()), ("2.txt".into(), second.into())]] {
            diagnose_files(&files);
            scenarios.push(read(&files).cluster.unwrap_or_else(|error| panic!("{error}\n{text}")).scenario);
        }
    }
    scenarios
}

/// Returns the simulated release, with a `?` if a warning says that it is assumed.
fn describe_release(scenario: &Scenario) -> String {
    let warnings = [phrase::PrintedReleaseAssumed, phrase::PrintedReleasesMixed];
    let is_assumed =
        scenario.import_remarks.iter().any(|remark| warnings.iter().any(|phrase| remark.contains(*phrase)));
    scenario.release_name() + if is_assumed { "?" } else { "" }
}

fn log_line(time: &str, message: &str) -> String {
    format!("2024-03-01T{time}.000+0000 mon.a (mon.0) 1 : cluster [INF] {message}\n")
}

fn counts(versions: &[&str]) -> String {
    let lines: Vec<String> = versions.iter().map(|version| format!("    \"{version}\": 1")).collect();
    format!("{{\n{}\n}}", lines.join(",\n"))
}

fn versions(mons: &[&str], osds: &[&str]) -> String {
    format!("{{\n\"mon\": {},\n\"osd\": {},\n\"overall\": {}\n}}\n", counts(mons), counts(osds), counts(osds))
}

#[test]
fn the_release_is_that_of_the_monitors() {
    let answer = |version: &str, name: &str| {
        format!(
            "{{\n    \"version\": \"{version}\",\n    \"release\": \"{name}\",\n    \"release_type\": \"stable\"\n}}\n"
        )
    };
    let old = answer("16.2.15", "pacific");
    let new = answer("17.2.7", "quincy");
    let row =
        |name: &str, version: &str| format!("{name}  h  running (5d)  3m ago  5d  1.2G  2048M  {version}  cc65afd6\n");
    let json_status = r#"{"health":{},"quorum":[0,1,2],"quorum_names":["a","b","c"],
        "monmap":{"epoch":3,"min_mon_release_name":"reef","num_mons":3}}"#;

    for (output, expected) in [
        (versions(&[PACIFIC], &[PACIFIC]), "Pacific"),
        (versions(&[QUINCY], &[PACIFIC]), "Quincy"),
        (versions(&[QUINCY], &[PACIFIC]).replace('\n', ""), "Quincy"),
        (versions(&[PACIFIC, QUINCY], &[PACIFIC]), "Pacific?"),
        (versions(&[PACIFIC, QUINCY], &[PACIFIC]) + &versions(&[QUINCY], &[PACIFIC]), "Quincy"),
        (format!("# ceph mon versions\n{}", counts(&[QUINCY])), "Quincy"),
        (format!("# ceph mon versions\n{}", counts(&[PACIFIC, QUINCY])), "Pacific?"),
        (format!("root@a:~# ceph version\n{PACIFIC}"), "Pacific"),
        (format!("$ ceph version -f json\n\n{{\"version\":\"{PACIFIC}\"}}"), "Pacific"),
        (format!("$ ceph daemon mon.a version\n{old}"), "Pacific"),
        (format!("$ ceph tell mon.\\* version\nmon.a: {old}mon.b: {new}mon.c: {new}"), "Pacific + Quincy"),
        (format!("mon.a: {QUINCY}\nmon.b: {QUINCY}\nmon.c: {QUINCY}"), "Quincy"),
        (row("mon.a", "18.2.1-194.el9cp") + &row("mon.b", "<unknown>") + &row("osd.0", "16.2.15"), "Reef"),
        (row("mon.a", "18.2.4") + &row("mon.b", "19.2.1") + &row("mon.c", "18.2.4"), "Reef + Squid"),
        (r#"[{"daemon_type":"mon","daemon_id":"a","status_desc":"running","version":"18.2.4"}]"#.into(), "Reef"),
        (format!(r#"{{"name":"a","addrs":"v2:10.1.0.1:3300/0","ceph_version":"{QUINCY}"}}"#), "Quincy"),
        (format!("2024-03-01T10:00:00.000+0000 7f3c2a1b2d00  0 {PACIFIC}, process ceph-mon, pid 7"), "Pacific"),
        (json_status.into(), "Reef"),
        (DUMP.into(), "Pacific"),
        (format!("{DUMP}2: 10.1.0.3:6789/0 mon.c\n{}", versions(&[QUINCY], &[PACIFIC])), "Quincy"),
        // Without its command, a version is only a hint.
        (PACIFIC.into(), "Pacific?"),
        (counts(&[QUINCY]), "Quincy?"),
        // These are not about monitors.
        (format!("$ ceph -v\n{PACIFIC}"), "Tentacle?"),
        (format!("$ ceph osd versions\n{}", counts(&[PACIFIC])), "Tentacle?"),
        (format!("$ ceph tell osd.* version\nosd.0: {old}osd.1: {old}"), "Tentacle?"),
        (format!("2024-03-01T10:00:00.000+0000 7f3c2a1b2d00  0 {PACIFIC}, process ceph-osd, pid 7"), "Tentacle?"),
    ] {
        for scenario in import_all_ways(STATUS, &output) {
            assert_eq!(describe_release(&scenario), expected, "{output}");
        }
    }
}

#[test]
fn versions_are_read_beside_a_status_but_are_not_enough_for_a_report() {
    for output in [versions(&[PACIFIC], &[PACIFIC]), format!("$ ceph version\n{PACIFIC}\n")] {
        let alone = read(&pasted(&output));
        assert!(alone.evidence.is_empty() && alone.cluster.is_err() && alone.problems.len() == 1, "{output}");
        assert_eq!(read(&[pasted(STATUS), pasted(&output)].concat()).problems, [], "{output}");
    }
}

#[test]
fn the_strategy_is_not_classic_if_the_input_rules_that_out() {
    let stretched = STATUS.replace("    health", "    stretch_mode: ENABLED\n    health");
    let led_by = |name: &str| STATUS.replace("2h)", &format!("2h) [leader: {name}]"));
    for (status, other, expected) in [
        (STATUS, "", Strategy::Classic),
        (&led_by("a"), "", Strategy::Classic),
        (&led_by("c"), "", Strategy::Connectivity),
        (&stretched, "", Strategy::Connectivity),
        (&stretched, &versions(&[QUINCY], &[QUINCY]), Strategy::Connectivity),
        (STATUS, DUMP, Strategy::Connectivity),
    ] {
        for scenario in import_all_ways(status, other) {
            assert_eq!(scenario.strategy, expected, "{status}{other}");
        }
    }

    let log = log_line("10:00:00", "mon.c is new leader, mons a,b,c in quorum (ranks 0,1,2)");
    let cluster = read(&[pasted(STATUS), pasted(&log)].concat()).cluster.expect("a cluster");
    assert_eq!(cluster.scenario.strategy, Strategy::Connectivity);

    let assumes_leader = |status| diagnose_files(&pasted(status)).notes.concat().contains("`classic`");
    assert!(assumes_leader(STATUS) && !assumes_leader(&stretched));
}

#[test]
fn the_replay_of_a_log_has_the_settings_of_the_status() {
    let log = log_line("10:00:00", "mon.a is new leader, mons a,b,c in quorum (ranks 0,1,2)")
        + &log_line("11:00:00", "mon.a calling monitor election")
        + &log_line("11:00:05", "mon.a is new leader, mons a,b in quorum (ranks 0,1)");
    let mut session = Session::new(TimeDefaults::at_end_of(2026), Lang::En);
    for (name, text) in [("ceph.log", &log), ("dump.txt", &format!("{DUMP}2: 10.1.0.3:6789/0 mon.c\n"))] {
        session.reader().begin(name);
        session.reader().feed(text.as_bytes());
    }

    let Outcome::Case(case) = session.finish(|_| Vec::new()) else { panic!("not a case") };
    let replay = case.named.simulations.iter().find(|simulation| simulation.kind == SimulationKind::Logs);
    let scenario = input::read(&replay.expect("a replay").scenario).expect("a valid scenario");
    assert_eq!((scenario.strategy, scenario.release_name().as_str()), (Strategy::Connectivity, "Pacific"));
}
