//! A status together with one log: which monitors are drawn, their ranks, and the leader.

use std::collections::BTreeSet;
use std::{fs, io};

use flate2::read::GzDecoder;
use monscope_core::input;
use monscope_core::mon::Time;
use monscope_core::scenario::Scenario;
use monscope_diagnosis::shell::Method;
use monscope_diagnosis::troubleshoot::Variant;
use monscope_test_support::cases::sample;
use monscope_view::source::recording::Recording;
use serde_json::Value;

use super::page::build_case;
use super::{File, diagnose_files, fixture_path, load, pasted};

/// The monitors of the recordings, in order of rank.
const RECORDED_NAMES: [&str; 5] = ["a", "b", "c", "d", "e"];
/// Replacements for them whose alphabetical order is not the order of rank.
const UNSORTED_NAMES: [&str; 5] = ["zeta", "kilo", "mike", "alfa", "echo"];

/// Replaces the names of the recorded monitors with `names`.
fn rename(text: &str, names: [&str; 5]) -> String {
    let mut renamed = String::new();
    for part in text.split_inclusive(|c: char| !c.is_alphanumeric() && c != '_') {
        let word = part.trim_end_matches(|c: char| !c.is_alphanumeric() && c != '_');
        let is_article = part == "a " && !renamed.ends_with(['.', ',']) && !renamed.ends_with("mon ");
        match RECORDED_NAMES.iter().position(|name| *name == word) {
            Some(rank) if !is_article => renamed.extend([names[rank], &part[word.len()..]]),
            _ => renamed.push_str(part),
        }
    }
    renamed
}

fn load_renamed(folder: &str, file: &str, names: [&str; 5]) -> File {
    let text = io::read_to_string(GzDecoder::new(&load(&format!("{folder}/{file}.gz"))[0].1[..])).expect("text");
    (rename(file, names), rename(&text, names).into())
}

/// The output of `ceph -s` and one log from the same recording, and the truth about that cluster.
struct Pair {
    label: String,
    status: File,
    log: File,
    /// The members of the monmap, in order of rank.
    members: Vec<&'static str>,
    /// A monitor that was removed during the recording.
    former_member: Option<&'static str>,
    leader: Option<&'static str>,
}

impl Pair {
    /// Returns the two files in either order, and pasted into one text in either order.
    fn inputs(&self) -> Vec<Vec<File>> {
        let orders = [[&self.status, &self.log], [&self.log, &self.status]];
        let as_files = orders.map(|files| files.map(File::clone).to_vec());
        let as_text = orders.map(|[first, second]| vec![("paste".to_owned(), [&first.1[..], &second.1].concat())]);
        [as_files, as_text].concat()
    }
}

fn entries(folder: &str) -> Vec<String> {
    let entries = fs::read_dir(fixture_path(folder)).expect("a folder");
    entries.map(|entry| entry.expect("an entry").file_name().to_string_lossy().into_owned()).collect()
}

fn pairs_in(folder: &str, names: [&'static str; 5]) -> Vec<Pair> {
    let status = load_renamed(folder, "ceph-s.txt", names);
    // Without a quorum, `ceph -s` only times out, and names no monitor.
    if !String::from_utf8_lossy(&status.1).contains("mon: ") {
        return Vec::new();
    }

    let truth: Value = serde_json::from_slice(&load(&format!("{folder}/truth.json"))[0].1).expect("JSON");
    let mut members = names[..truth["monitors"].as_array().expect("a list").len()].to_vec();
    let former_member = if truth["fault"] == "removed" { members.pop() } else { None };
    let leader_rank = RECORDED_NAMES.iter().position(|name| truth["states_after_collection"][name] == "leader");

    let logs = entries(folder).into_iter().filter(|file| file.ends_with(".log.gz"));
    logs.map(|log| Pair {
        label: format!("{folder}/{log}"),
        status: status.clone(),
        log: load_renamed(folder, log.trim_end_matches(".gz"), names),
        members: members.clone(),
        former_member,
        leader: leader_rank.map(|rank| names[rank]),
    })
    .collect()
}

fn imported_scenario(page: &Variant) -> Option<Scenario> {
    Some(input::read(page.scenario.as_ref()?).expect("a valid scenario"))
}

fn names_by_rank(scenario: &Scenario) -> Vec<&str> {
    scenario.by_rank().iter().map(|id| scenario.monitors[id.index()].name.as_str()).collect()
}

fn admits_guessed_ranks(page: &Variant) -> bool {
    page.assumptions.iter().any(|assumption| assumption.contains("guessed the missing ones"))
}

/// Returns the monitors that are drawn at `now` in order of position, each with its rank if that is shown.
fn drawn_monitors(page: &Variant, now: Time) -> Vec<(String, Option<u8>)> {
    let recording = page.recording.as_ref().expect("a recording");
    let mut monitors: Vec<_> = recording.scene(now).monitors.into_iter().zip(recording.provenance(now)).collect();
    monitors.sort_by_key(|(monitor, _)| monitor.rank);
    monitors
        .into_iter()
        .map(|(monitor, provenance)| {
            let shown_rank = if provenance.is_rank_known { monitor.rank } else { None };
            (monitor.name, shown_rank.map(|rank| rank.0))
        })
        .collect()
}

fn check_pair(pair: &Pair, files: &[File]) {
    let label = format!("{} as {:?}", pair.label, files.iter().map(|file| &file.0).collect::<Vec<_>>());
    let assert_real = |mut names: Vec<&str>| {
        names.retain(|name| Some(*name) != pair.former_member);
        names.sort_by_key(|name| pair.members.iter().position(|member| member == name));
        assert_eq!(names, pair.members, "{label}");
    };

    let page = build_case(files).named;
    assert_real(page.report(Method::Packages).monitors.iter().map(|monitor| monitor.name.as_str()).collect());
    for now in [Time(0), page.recording.as_ref().expect("a recording").end()] {
        let monitors = drawn_monitors(&page, now);
        assert_real(monitors.iter().map(|(name, _)| name.as_str()).collect());
        for (name, rank) in &monitors {
            let Some(rank) = rank else { continue };
            let holder = pair.members.get(usize::from(*rank)).copied().or(pair.former_member);
            assert_eq!(holder, Some(name.as_str()), "{label}");
        }
    }

    for simulation in &page.simulations {
        assert_real(names_by_rank(&input::read(&simulation.scenario).expect("a valid scenario")));
    }
    if let Some(scenario) = imported_scenario(&page)
        && !page.assumptions.is_empty()
    {
        assert!(names_by_rank(&scenario) == pair.members || admits_guessed_ranks(&page), "{label}");
    }

    // During an election storm, the leader changes between the commands.
    let is_storm = ["link-cut", "storm"].iter().any(|name| pair.label.contains(name));
    if !is_storm {
        let leader = diagnose_files(files).quorum.leader;
        assert!(leader.is_none() || leader.as_deref() == pair.leader, "{label}: {leader:?}");
        if String::from_utf8_lossy(&pair.log.1).contains("is new leader") && !pair.label.contains("rolling") {
            assert_eq!(leader.as_deref(), pair.leader, "{label}");
        }
    }
}

fn check_all_pairs(release_folder: &str, names: [&'static str; 5], expected_count: usize) {
    let folders = entries(release_folder).into_iter().map(|name| format!("{release_folder}/{name}"));
    let pairs: Vec<Pair> = folders.flat_map(|folder| pairs_in(&folder, names)).collect();
    assert_eq!(pairs.len(), expected_count);
    for pair in sample(&pairs) {
        for files in pair.inputs() {
            check_pair(pair, &files);
        }
    }
}

#[test]
fn each_status_with_any_one_log_shows_exactly_the_real_monitors() {
    check_all_pairs("faults", RECORDED_NAMES, 76);
    check_all_pairs("faults-20.2.4", RECORDED_NAMES, 51);
}

#[test]
fn the_order_of_the_names_does_not_matter() {
    check_all_pairs("faults", UNSORTED_NAMES, 76);
    check_all_pairs("faults-20.2.4", UNSORTED_NAMES, 51);
}

#[test]
fn a_timeout_with_any_one_log_invents_no_monitor() {
    for (folder, size) in [
        ("faults/majority-killed", 3),
        ("faults/majority-killed-of-five", 5),
        ("faults/wrong-mtu-no-quorum", 3),
        ("faults-20.2.4/key-and-killed", 3),
        ("faults-20.2.4/two-killed-and-cut", 5),
    ] {
        for log in entries(folder).iter().filter(|file| file.ends_with(".log.gz")) {
            let page = build_case(&["ceph-s.txt.gz", log].map(|file| load(&format!("{folder}/{file}"))).concat()).named;
            let names = page.recording.as_ref().map(Recording::names).unwrap_or_default();
            let rank_of = |name: &String| name.parse().ok().or(RECORDED_NAMES.iter().position(|real| real == name));
            let ranks: BTreeSet<usize> = names.iter().filter_map(rank_of).filter(|rank| *rank < size).collect();
            assert_eq!(ranks.len(), names.len(), "{folder}/{log}: {names:?}");
        }
    }
}

/// Loads files of the recording in which mon.zeta (rank 0) was killed, and mon.kilo leads mon.mike.
fn leader_killed(files: &[&str]) -> Vec<File> {
    files.iter().map(|file| load_renamed("faults/leader-killed", file, UNSORTED_NAMES)).collect()
}

#[test]
fn a_simulation_uses_the_ranks_that_the_input_shows_and_admits_a_guess() {
    for other_file in ["ceph-mon.b.log", "ceph.log", "health-detail.txt"] {
        for files in [["ceph-s.txt", other_file], [other_file, "ceph-s.txt"]] {
            let page = build_case(&leader_killed(&files)).named;
            for simulation in &page.simulations {
                let scenario = input::read(&simulation.scenario).expect("a valid scenario");
                assert_eq!(names_by_rank(&scenario), ["zeta", "kilo", "mike"], "{files:?}");
            }
            assert!(!page.simulations.is_empty() && !admits_guessed_ranks(&page), "{files:?}");
        }
    }

    for files in [&["ceph-s.txt"][..], &["ceph-s.txt", "ceph-mon.c.log"]] {
        assert!(admits_guessed_ranks(&build_case(&leader_killed(files)).named), "{files:?}");
    }
}

fn log_entry(second: u32, message: &str) -> String {
    format!("2026-03-02T10:00:{second:02}.100+0000 7f00 0 {message}\n")
}

fn state(second: u32, monitor: &str) -> String {
    log_entry(second, &format!("mon.{monitor} e1 handle_command mon_command({{\"prefix\": \"status\"}} v 0) v1"))
}

fn victory(second: u32, leader: &str, names: &str, ranks: &str) -> String {
    let message = format!("mon.{leader} is new leader, mons {names} in quorum (ranks {ranks})");
    log_entry(second, &format!("log_channel(cluster) log [INF] : {message}"))
}

fn status_and_log(status: &str, log: &str) -> Vec<File> {
    [pasted(status), vec![("log".to_owned(), log.into())]].concat()
}

#[test]
fn a_log_names_the_leader_only_if_it_ends_with_the_same_quorum() {
    let status = "mon: 3 daemons, quorum z,k,m (age 2h)";
    let won_by_m = victory(1, "m", "z,k,m", "0,1,2");
    for (log, expected) in [
        (won_by_m.clone(), Some("m")),
        (state(1, "z@0(leader)"), Some("z")),
        // mon.k may have led only while mon.z was down.
        (state(1, "k@1(leader)"), None),
        (state(1, "z@0(leader)") + &state(9, "z@0(electing)"), None),
        (victory(1, "z", "z,k", "0,1") + &state(9, "z@0(leader)"), None),
        (victory(1, "z", "z,k,m", "0,1,2") + &victory(30, "z", "z,m", "0,2"), None),
        (won_by_m.clone() + &state(30, "m@2(peon)"), None),
        (won_by_m + &log_entry(30, "log_channel(cluster) log [INF] : mon.m calling monitor election"), None),
    ] {
        assert_eq!(diagnose_files(&status_and_log(status, &log)).quorum.leader.as_deref(), expected, "{log}");
    }
}

#[test]
fn a_rank_is_shown_only_if_no_other_rank_fits() {
    let three = "mon: 3 daemons, quorum z,k (age 2h), out of quorum: m";
    let five = "mon: 5 daemons, quorum z,k,m (age 2h), out of quorum: x, y";
    let json = r#"{"health":{},"quorum":[1,2],"quorum_names":["z","k"],"monmap":{"epoch":1,"num_mons":3}}"#;
    let call = |monitor: &str| {
        let message = format!("log_channel(cluster) log [INF] : mon.{} calling monitor election", &monitor[..1]);
        let timeout = format!("mon.{monitor}(peon).paxos(paxos active c 1..7) lease_timeout -- calling new election");
        log_entry(1, &timeout) + &log_entry(1, &message) + &state(9, &format!("{monitor}(peon)"))
    };
    for (status, log, expected) in [
        (three, call("k@1"), "z=0 k=1 m=2"),
        (three, call("z@1"), "m=0 z=1 k=2"),
        (three, call("k@2"), "m z k=2"),
        (three, call("m@1"), "z=0 m=1 k=2"),
        (five, call("m@2"), "z=0 k=1 m=2 x y"),
        (five, call("z@2"), "x y z=2 k=3 m=4"),
        (five, call("k@2"), "z x k=2 m y"),
        (json, call("k@2"), "0=0 z=1 k=2"),
        ("HEALTH_WARN 1/3 mons down, quorum z,k", call("k@2"), "z k=2"),
        // These ranks are from before a change of the monmap.
        (three, call("k@0"), "z k m"),
        (three, call("k@4"), "z k m"),
    ] {
        let page = build_case(&status_and_log(status, &log)).named;
        let end = page.recording.as_ref().expect("a recording").end();
        let describe = |(name, rank): (String, Option<u8>)| rank.map_or(name.clone(), |rank| format!("{name}={rank}"));
        let monitors: Vec<String> = drawn_monitors(&page, end).into_iter().map(describe).collect();
        assert_eq!(monitors.join(" "), expected, "{status}\n{log}");
    }
}
