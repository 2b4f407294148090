//! The Inspect view: a monitor's beliefs compared with the actual state, and its simulated Ceph output.

use std::collections::BTreeSet;
use std::fs;

use monscope_core::input;
use monscope_core::mon::{Branch, MonId, Time};
use monscope_core::player::Player;
use monscope_core::scenario::gallery;
use monscope_core::text::Lang;
use monscope_view::panels::inspect::ceph_output::{Command, print};
use monscope_view::panels::inspect::{FieldRow, FieldSnapshot, Inspect, inspect, latest};
use serde_json::Value;

fn player_at(slug: &str, until_ms: u64) -> Player {
    let entry = gallery::find(slug).expect("a scenario of the gallery");
    let mut scenario = input::read(entry.text).expect("a valid scenario");
    if slug == "leader-dies" {
        scenario.seed = 21;
    }
    let mut player = Player::new(scenario);
    player.advance_to(Time::from_ms(until_ms));
    player
}

fn inspect_monitor(player: &Player, mon: u8) -> Inspect {
    let latest = latest(player, MonId(mon));
    let before = latest.and_then(|latest| FieldSnapshot::of(player, latest, Lang::En));
    inspect(player, MonId(mon), before.as_ref(), Lang::En)
}

fn field<'i>(fields: &'i [FieldRow], name: &str) -> &'i FieldRow {
    let found = fields.iter().find(|field| field.name == name);
    found.unwrap_or_else(|| panic!("no field {name}"))
}

fn belief<'i>(view: &'i Inspect, what: &str) -> (&'i str, String) {
    let found = view.beliefs.iter().find(|belief| belief.label == what);
    let belief = found.unwrap_or_else(|| panic!("no belief about {what}"));
    (&belief.believed, belief.actual.text())
}

#[test]
fn a_peon_still_reports_a_dead_leader_before_its_lease_timeout() {
    let player = player_at("leader-dies", 15_000);
    let view = inspect_monitor(&player, 3);
    assert_eq!(view.summary.text(), "rank 3 · 10.0.0.4:6789 · peon");
    assert_eq!(belief(&view, "leader"), ("mon.a", "none".into()));
    assert_eq!(belief(&view, "quorum"), ("a b c d e", "none".into()));
    let lease = view.timers.iter().find(|timer| timer.name == "lease timer");
    let lease = lease.expect("a lease timer");
    assert!(lease.remaining.is_some_and(|left| left < 700));
    assert!(lease.text.ends_with("of 10 s"));
}

#[test]
fn a_candidate_shows_its_received_and_incoming_votes() {
    let player = player_at("leader-dies", 19_500);
    // mon.b has its own vote and those of mon.c and mon.e. The ack from mon.d is still in flight.
    let view = inspect_monitor(&player, 1);
    assert_eq!(belief(&view, "votes held").0, "3 received, 3 needed");
    assert_eq!(field(&view.memory, "acked_me").value, "{1 2 4}");
    assert_eq!(view.memory.iter().filter(|known| known.changed).count(), 1);
    let acked = field(&view.memory, "acked_me");
    assert!(
        acked.changed && acked.note.starts_with("changed ") && acked.note.ends_with(" ago (previously {1 4})"),
        "{}",
        acked.note
    );
    let incoming = &view.messages[0];
    assert_eq!(incoming.text, "ack 5 from mon.d");
    assert_eq!(incoming.branch, Some(Branch::Hack6));
    assert_eq!(view.message_count, "mon.b: 1 incoming, 0 outgoing");
}

#[test]
fn a_killed_monitor_still_shows_its_state_on_disk() {
    let player = player_at("leader-dies", 15_000);
    let view = inspect_monitor(&player, 0);
    assert!(view.beliefs.is_empty());
    assert_eq!(field(&view.disk, "election_epoch").value, "4");
    assert_eq!(view.rank, "0");
    assert_eq!(print(&player, MonId(0), Command::MonStatus), None);
}

#[test]
fn the_scores_show_a_cut_link() {
    let player = player_at("broken-link-connectivity", 60_000);
    let scores = inspect_monitor(&player, 0).scores.expect("the modern edition keeps scores");
    let alive = |from: usize, to: usize| scores.cells[from][to].map(|cell| cell.alive);
    assert_eq!(alive(0, 1), Some(false));
    assert_eq!(alive(1, 0), Some(false));
    assert_eq!(alive(2, 0), Some(true));
    assert_eq!(alive(0, 0), None);
    assert!(scores.live[0] < scores.live[2], "{:?}", scores.live);
    assert!(inspect_monitor(&player_at("leader-dies", 1_000), 0).scores.is_none());
}

fn json_output(player: &Player, mon: u8, command: Command) -> Value {
    let lines = print(player, MonId(mon), command).expect("the monitor is running");
    let text: Vec<&str> = lines.iter().map(|line| line.text.as_str()).collect();
    serde_json::from_str(&text.join("\n")).unwrap_or_else(|e| panic!("{e}\n{}", text.join("\n")))
}

/// Collects the path of every key, such as `.monmap.mons.rank`.
fn collect_keys(value: &Value, prefix: &str, paths: &mut BTreeSet<String>) {
    match value {
        Value::Object(members) => {
            for (key, value) in members {
                let path = format!("{prefix}.{key}");
                collect_keys(value, &path, paths);
                paths.insert(path);
            }
        }
        Value::Array(items) => items.iter().for_each(|item| collect_keys(item, prefix, paths)),
        _ => {}
    }
}

/// Asserts that `simulated` has the same keys as Ceph's output in `file`. Keys that match `omitted` may be missing.
fn assert_same_keys(simulated: &Value, file: &str, omitted: &[&str]) {
    let text = fs::read_to_string(format!("{}/../../tests/pasted/{file}", env!("CARGO_MANIFEST_DIR")));
    let text = text.expect("a recording");
    let json = &text[text.find('{').expect("JSON")..=text.rfind('}').expect("JSON")];
    let ceph: Value = serde_json::from_str(json).expect("JSON");
    let (mut simulated_keys, mut ceph_keys) = (BTreeSet::new(), BTreeSet::new());
    collect_keys(simulated, "", &mut simulated_keys);
    collect_keys(&ceph, "", &mut ceph_keys);
    let unknown: Vec<_> = simulated_keys.difference(&ceph_keys).collect();
    assert!(unknown.is_empty(), "{file} has no {unknown:?}");
    let missing = ceph_keys.difference(&simulated_keys);
    let missing: Vec<_> = missing.filter(|key| !omitted.iter().any(|part| key.contains(part))).collect();
    assert!(missing.is_empty(), "{missing:?} of {file} is missing");
}

const UNMODELED_KEYS: [&str; 9] = [
    "modified",
    "created",
    "feature_map",
    "monmap.features",
    "min_mon_release",
    "public_addrs",
    "quorum_age",
    "removed_ranks",
    "quorum_con",
];

#[test]
fn status_output_matches_the_format_of_ceph() {
    let player = player_at("leader-dies", 10_000);
    let status = json_output(&player, 3, Command::MonStatus);
    assert_same_keys(&status, "luminous.mon_status.json", &UNMODELED_KEYS);
    assert_eq!(status["name"], "d");
    assert_eq!(status["state"], "peon");
    assert_eq!(status["election_epoch"], 4);
    assert_eq!(status["quorum"], serde_json::json!([0, 1, 2, 3, 4]));
    assert_eq!(status["monmap"]["mons"][4]["addr"], "10.0.0.5:6789/0");

    // The recordings are from Pacific.
    let pacific = input::read("monitors 5\nedition modern\nstrategy connectivity").expect("a valid scenario");
    let mut modern = Player::new(pacific);
    modern.advance_to(Time::from_ms(10_000));
    let status = json_output(&modern, 0, Command::MonStatus);
    assert_same_keys(&status, "mon_status.a.json", &UNMODELED_KEYS);
    let quorum = json_output(&modern, 2, Command::QuorumStatus);
    assert_same_keys(&quorum, "quorum_status.peon_down.json", &UNMODELED_KEYS);
    assert_eq!(quorum["quorum_leader_name"], "a");
}

#[test]
fn simulated_quorum_status_can_be_imported() {
    let player = player_at("leader-dies", 40_000);
    let lines = print(&player, MonId(1), Command::QuorumStatus).expect("the monitor is running");
    let text: Vec<&str> = lines.iter().map(|line| line.text.as_str()).collect();
    let imported = input::read(&text.join("\n")).expect("valid Ceph output");
    assert_eq!(imported.monitors.len(), 5);
    assert_eq!(imported.monitors[0].name, "a");
}

#[test]
fn every_monitor_of_the_gallery_can_be_inspected() {
    for entry in gallery::GALLERY {
        for until_ms in [0, 50, 3_000, 20_000, 45_000] {
            let player = player_at(entry.slug, until_ms);
            for mon in 0..player.world().monitors().len() as u8 {
                let view = inspect_monitor(&player, mon);
                assert!(!view.disk.is_empty());
                if print(&player, MonId(mon), Command::MonStatus).is_some() {
                    json_output(&player, mon, Command::MonStatus);
                    if player.world().monitor(MonId(mon)).state.in_quorum() {
                        json_output(&player, mon, Command::QuorumStatus);
                    } else {
                        let output = print(&player, MonId(mon), Command::QuorumStatus).expect("the monitor is running");
                        assert!(output[0].text.contains("timed out"));
                    }
                }
            }
        }
    }
}

#[test]
fn mon_down_waits_for_the_grace_periods_of_the_release() {
    let health = |release: &str, script: &str, seconds: u64| {
        let edition =
            if release == "luminous" { String::new() } else { format!("edition modern\nmin_mon_release {release}") };
        let mut player = Player::new(input::read(&format!("monitors 5\n{edition}\n{script}")).expect("a scenario"));
        player.advance_to(Time::from_ms(seconds * 1_000));
        let lines = print(&player, MonId(1), Command::HealthDetail).expect("the monitor is running");
        lines.into_iter().map(|line| line.text).collect::<Vec<_>>()
    };
    let (existing, new) = ("at 5s kill 4", "cluster new\nat 5s kill 4");
    let (new_leader, new_peon) = ("at 5s kill 4\nat 100s restart 0", "at 5s kill 4\nat 100s restart 1");
    for (release, script, quiet_at, warns_at) in [
        ("luminous", new, None, 50),
        ("pacific", existing, None, 50),
        ("pacific", new, Some(59), 61),
        ("quincy", new_leader, None, 150),
        ("reef", existing, Some(59), 61),
        ("reef", new_leader, Some(159), 161),
        ("reef", new_peon, None, 150),
        ("squid", "at 100s add f", None, 130),
        ("tentacle", "at 100s add f", Some(279), 281),
        ("tentacle", "at 100s boot f\nat 150s kill f", Some(279), 281),
        ("tentacle", new, Some(179), 181),
    ] {
        quiet_at
            .into_iter()
            .for_each(|at| assert_eq!(health(release, script, at), ["HEALTH_OK"], "{release} {script}"));
        assert!(health(release, script, warns_at)[0].contains("mons down"), "{release} {script}");
    }
    let both = health("tentacle", "at 5s kill 4\nat 100s add f", 130);
    assert!(both[0].contains("2/6 mons down") && both.len() == 3 && both[2].contains("mon.e"), "{both:?}");
}
