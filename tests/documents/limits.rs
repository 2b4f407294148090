//! How much a document may ask for: what the manual says is what the reader does, each refusal names its limit, and
//! what a run is saved as is read again, however close to the limits it was.

use std::io::Write;

use flate2::Compression;
use flate2::write::ZlibEncoder;
use monscope_core::mon::{MonId, Time};
use monscope_core::paste::FILE_MAX;
use monscope_core::player::{FLIGHTS_MAX, Player};
use monscope_core::scenario::limits::*;
use monscope_core::scenario::links::page_options::{PageOptions, read_url};
use monscope_core::scenario::links::share_link::read_in_part;
use monscope_core::scenario::syntax::value::DEPTH_MAX;
use monscope_core::scenario::{Action, read};

/// A number as people read it: `10,000`.
fn grouped(n: u64) -> String {
    let digits = n.to_string();
    let parts: Vec<&str> =
        digits.as_bytes().rchunks(3).rev().map(|part| std::str::from_utf8(part).expect("digits")).collect();
    parts.join(",")
}

/// The table of the manual.
fn table() -> Vec<(&'static str, String)> {
    let characters = |n: usize| format!("{} characters", grouped(n as u64));
    let most = |n: usize| grouped(n as u64);
    let range = |(from, to): (u64, u64), unit: u64| format!("{} to {}", from as f64 / unit as f64, grouped(to / unit));
    vec![
        ("monitors", grouped(MONS_MAX)),
        ("monitor or site name", characters(NAME_MAX)),
        ("title", characters(TITLE_MAX)),
        ("note, question or answer", characters(NOTE_MAX)),
        ("notes, expectations, questions and loops", format!("{} of each", most(LINES_MAX))),
        ("`compare` lines", most(CHANGES_MAX)),
        ("actions, after expanding `every`", most(SCRIPT_MAX)),
        ("commits in one action", grouped(COMMITS_MAX)),
        ("scenario size", format!("{} MB", DOCUMENT_MAX >> 20)),
        ("size of a file of Ceph output", format!("{} MB", FILE_MAX >> 20)),
        ("JSON nesting depth", most(DEPTH_MAX)),
        ("time in a scenario, or start time of a run", format!("{} days", TIME_MAX / 86_400_000_000)),
        ("interval of `every`", format!("at least {} ms", PERIOD_MIN / 1_000)),
        ("message latency", format!("{} hour", LATENCY_MAX / 3_600_000_000)),
        ("messages in flight (the run stops at this limit)", most(FLIGHTS_MAX)),
        ("message number on a link", grouped(ORDINAL_MAX)),
        ("initial epoch", grouped(EPOCH_MAX)),
        ("initial Paxos version", grouped(VERSION_MAX)),
        ("time option", format!("{} s", range(OPTION_SPAN, 1_000_000))),
        ("factor option", range(OPTION_FACTOR, 1_000)),
        ("integer option", range(OPTION_COUNT, 1)),
        ("margin option", range(OPTION_MARGIN, 1_000_000)),
    ]
}

#[test]
fn the_manual_names_every_limit() {
    let rows = table();
    let mut wanted = String::from("| item | limit |\n|---|---|\n");
    for (what, most) in &rows {
        wanted.extend(["| ", what, " | ", most, " |\n"]);
    }
    let manual = include_str!("../../docs/scenarios.md");
    assert!(manual.contains(&wanted), "docs/scenarios.md needs\n{wanted}");
    // One that is added has to be told there, too.
    let source = include_str!("../../src/core/scenario/limits.rs");
    let limits = source.matches("\npub const ").count();
    // Those of messages, depth and files stand where they are needed.
    assert_eq!(limits + 3, rows.len(), "a row for each limit");
}

#[test]
fn each_refusal_names_its_limit() {
    let long = |n: usize| "x".repeat(n);
    let lines = |n: usize, line: &str| format!("monitors 3\n{}", format!("{line}\n").repeat(n));
    for (document, limit) in [
        ("monitors 32".to_owned(), "from 1 to 31"),
        ("monitors 100000000000000000000".to_owned(), "from 1 to 31"),
        (r#"{ "monscope": 1, "monitors": 100000000000000000000 }"#.to_owned(), "from 1 to 31"),
        (format!("monitors {}", long(65)), "longer than 64 characters"),
        (format!("monitors 3\nmon 0 location {}", long(65)), "longer than 64 characters"),
        (format!("title {}\nmonitors 3", long(201)), "longer than 200 characters"),
        (format!("monitors 3\nnote 1s \"{}\"", long(2_001)), "longer than 2000 characters"),
        (lines(2_001, "note 1s \"x\""), "more than 2000 items"),
        (lines(10_001, "at 1s heal"), "has 10001 actions, but the limit is 10000"),
        (lines(1, "every 1ms from 1s to 20s heal"), "has 19001 actions, but the limit is 10000"),
        (lines(1, "at 1s commit 10001"), "from 1 to 10000"),
        (lines(1 << 17, "at 1s heal"), "exceeds the size limit of 1 MB"),
        (format!("{{\"a\": {}", "[".repeat(100)), "more than 64 levels deep"),
        (lines(1, "at 864001s heal"), "at most 10 days, found `864001s`"),
        (lines(1, "every 1us from 0s to 1s heal"), "at least 1 ms, found `1us`"),
        (lines(1, "latency 5ms..2x"), "a latency such as"),
        (lines(1, "latency 5ms..2h"), "at most 1 hour, found `2h`"),
        (lines(1, "latency 5ms..3601s"), "at most 1 hour, found `3601s`"),
        (lines(1, "at 1s drop propose 0 -> 1 #1000000001"), "from 1 to 1000000000"),
        (lines(1, "mon 0 epoch 1000000001"), "from 0 to 1000000000"),
        (lines(1, "mon 0 last_committed 1000000001"), "from 0 to 1000000000"),
        (lines(1, "option mon_lease 86401s"), "(0.01 to 86400 seconds), found `86401s`"),
        (lines(1, "option mon_lease_ack_timeout_factor 1001"), "from 0.01 to 1000"),
        (lines(1, "option paxos_min 1000000001"), "up to 1000000000"),
        (lines(1, "option mon_elector_ignore_propose_margin 101"), "from 0 to 100"),
    ] {
        let start: String = document.chars().take(60).collect();
        match read(&document) {
            Ok(_) => panic!("it is read: {start}"),
            Err(error) => assert!(error.to_string().contains(limit), "{error}\n{start}"),
        }
    }
}

/// As a browser packs it.
fn pack(text: &str) -> Vec<u8> {
    let mut encoder = ZlibEncoder::new(Vec::new(), Compression::fast());
    encoder.write_all(text.as_bytes()).expect("into memory");
    encoder.finish().expect("into memory")
}

#[test]
fn what_a_run_is_saved_as_is_read_again() {
    let names: Vec<String> = (0..31).map(|i| format!("{:x<64}", format!("m{i}"))).collect();
    let latencies: String = (1..=10_000).map(|s| format!("at {s}s latency 2ms\n")).collect();
    let notes = format!("note 1s \"{}\"\n", "一".repeat(2_000)).repeat(170);
    for (what, document) in [
        ("every action that there may be", format!("monitors 5\n{latencies}")),
        (
            "long names, written out again and again",
            format!(
                "monitors {}\nevery 1s from 1s to 2500s partition {} | {}",
                names.join(" "),
                names[..15].join(" "),
                names[15..].join(" ")
            ),
        ),
        ("a document as long as can be", format!("monitors 3\n{notes}")),
        (
            "what follows after the last day",
            "monitors 1\nevery 1s from 864000s to 864000s kill 0 then restart 0 after 864000s".to_owned(),
        ),
    ] {
        let mut player = Player::new(read(&document).expect(what));
        player.advance_to(Time::from_ms(500));
        for mon in [0, 0] {
            let done = player.apply(Action::Restart(vec![MonId(mon)]));
            done.expect("a deed by hand");
        }
        again(what, &player);
    }
}

#[test]
fn a_run_may_go_on_for_longer_than_a_scenario() {
    let quiet = read("monitors 1\nat 0s boot\nat 1s kill 0").expect("a scenario");
    let mut player = Player::new(quiet);
    player.advance_to(Time(TIME_MAX + 5));
    let done = player.apply(Action::Restart(vec![MonId(0)]));
    done.expect("a deed by hand");
    again("a deed after ten days", &player);
}

/// The document of a run and the link to it are read as they were written.
fn again(what: &str, player: &Player) {
    let document = player.document();
    let text = document.to_text();
    for written in [&text, &document.to_json()] {
        let read = read(written).unwrap_or_else(|error| panic!("{what}: {error}"));
        assert!(read == document, "{what}");
    }
    let packed = pack(&text);
    let options = PageOptions { text: Some(text), at: Some(player.now()), ..PageOptions::default() };
    let (opened, problems) = read_url("", &options.to_fragment(Some(&packed)));
    assert_eq!(problems, [], "{what}");
    assert_eq!(opened.at, options.at, "{what}");
    let (scenario, problems) = read_in_part(opened.text.as_deref().unwrap_or_default());
    assert_eq!(problems, [], "{what}");
    assert!(scenario == Some(document), "{what}");
}
