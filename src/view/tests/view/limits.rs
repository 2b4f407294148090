//! Document limits: the manual lists them, each error names its limit, and runs at the limits can be saved and
//! reopened.

use std::io::Write;

use flate2::Compression;
use flate2::write::ZlibEncoder;
use monscope_core::input::{FILE_MAX, read};
use monscope_core::mon::{MonId, Time};
use monscope_core::player::Player;
use monscope_core::scenario::limits::*;
use monscope_core::scenario::links::share_link::read_valid_lines;
use monscope_core::scenario::syntax::DEPTH_MAX;
use monscope_core::sim::Action;
use monscope_core::sim::limits::{FLIGHTS_MAX, MAX_EVENTS_PER_SECOND};
use monscope_view::page_url::PageUrl;

use super::links::read_link;

/// Formats a number with thousands separators: `10,000`.
fn format_count(n: u64) -> String {
    let digits = n.to_string();
    let parts: Vec<&str> =
        digits.as_bytes().rchunks(3).rev().map(|part| std::str::from_utf8(part).expect("digits")).collect();
    parts.join(",")
}

/// The expected rows of the manual's table of limits.
fn limit_rows() -> Vec<(&'static str, String)> {
    let characters = |n: usize| format!("{} characters", format_count(n as u64));
    let count = |n: usize| format_count(n as u64);
    let range =
        |(from, to): (u64, u64), unit: u64| format!("{} to {}", from as f64 / unit as f64, format_count(to / unit));
    vec![
        ("monitors", format_count(MONS_MAX)),
        ("monitor or site name", characters(NAME_MAX)),
        ("title", characters(TITLE_MAX)),
        ("note, question or answer", characters(NOTE_MAX)),
        ("notes, expectations, questions and loops", format!("{} of each", count(LINES_MAX))),
        ("`compare` lines", count(CHANGES_MAX)),
        ("actions, after expanding `every`", count(SCRIPT_MAX)),
        ("commits in one action", format_count(COMMITS_MAX)),
        ("scenario size", format!("{} MB", DOCUMENT_MAX >> 20)),
        ("size of a file of Ceph output", format!("{} MB", FILE_MAX >> 20)),
        ("JSON nesting depth", count(DEPTH_MAX)),
        ("time in a scenario, or start time of a run", format!("{} days", TIME_MAX / 86_400_000_000)),
        ("interval of `every`", format!("at least {} ms", PERIOD_MIN / 1_000)),
        ("message latency", format!("{} hour", LATENCY_MAX / 3_600_000_000)),
        ("messages in flight (the run stops at this limit)", count(FLIGHTS_MAX)),
        ("events in one simulated second (the run stops at this limit)", format_count(MAX_EVENTS_PER_SECOND.into())),
        ("message number on a link", format_count(ORDINAL_MAX)),
        ("initial epoch", format_count(EPOCH_MAX)),
        ("initial Paxos version", format_count(VERSION_MAX)),
        ("time option", format!("{} s", range(OPTION_SPAN, 1_000_000))),
        ("factor option", range(OPTION_FACTOR, 1_000)),
        ("integer option", range(OPTION_COUNT, 1)),
        ("margin option", range(OPTION_MARGIN, 1_000_000)),
    ]
}

#[test]
fn the_manual_names_every_limit() {
    let rows = limit_rows();
    let mut expected = String::from("| item | limit |\n|---|---|\n");
    for (item, limit) in &rows {
        expected.extend(["| ", item, " | ", limit, " |\n"]);
    }
    let manual = include_str!("../../../../docs/scenarios.md");
    assert!(manual.contains(&expected), "docs/scenarios.md needs\n{expected}");
    // Catches a new limit that is missing from the table.
    let source = include_str!("../../../core/scenario/limits.rs");
    let limits = source.lines().filter(|line| line.starts_with("pub const ") && !line.contains(" fn ")).count();
    // `FLIGHTS_MAX`, `MAX_EVENTS_PER_SECOND`, `DEPTH_MAX` and `FILE_MAX` are defined in other modules.
    assert_eq!(limits + 4, rows.len(), "a row for each limit");
}

#[test]
fn each_error_names_the_exceeded_limit() {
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
            Ok(_) => panic!("expected a limit error: {start}"),
            Err(error) => assert!(error.to_string().contains(limit), "{error}\n{start}"),
        }
    }
}

/// Uses the same format as the browser: zlib.
fn compress(text: &str) -> Vec<u8> {
    let mut encoder = ZlibEncoder::new(Vec::new(), Compression::fast());
    encoder.write_all(text.as_bytes()).expect("writing to memory succeeds");
    encoder.finish().expect("writing to memory succeeds")
}

#[test]
fn a_saved_run_at_the_limits_round_trips() {
    let names: Vec<String> = (0..31).map(|i| format!("{:x<64}", format!("m{i}"))).collect();
    let latencies: String = (1..=10_000).map(|s| format!("at {s}s latency 2ms\n")).collect();
    let notes = format!("note 1s \"{}\"\n", "一".repeat(2_000)).repeat(170);
    for (label, document) in [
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
        let mut player = Player::new(read(&document).expect(label));
        player.advance_to(Time::from_ms(500));
        for mon in [0, 0] {
            let result = player.apply(Action::Restart(vec![MonId(mon)]));
            result.expect("a valid action");
        }
        assert_round_trips(label, &player);
    }
}

#[test]
fn a_run_past_the_scenario_time_limit_round_trips() {
    let quiet = read("monitors 1\nat 0s boot\nat 1s kill 0").expect("a scenario");
    let mut player = Player::new(quiet);
    player.advance_to(Time(TIME_MAX + 5));
    let result = player.apply(Action::Restart(vec![MonId(0)]));
    result.expect("a valid action");
    assert_round_trips("an action after ten days", &player);
}

/// Checks that the saved run round-trips as text, as JSON and as a share link.
fn assert_round_trips(label: &str, player: &Player) {
    let document = player.document();
    let text = document.to_text();
    for saved in [&text, &document.to_json()] {
        let read = read(saved).unwrap_or_else(|error| panic!("{label}: {error}"));
        assert!(read == document, "{label}");
    }
    let compressed = compress(&text);
    let options = PageUrl { text: Some(text), at: Some(player.now()), ..PageUrl::default() };
    let (opened, problems) = read_link(&options.to_fragment(Some(&compressed)));
    assert_eq!(problems, [], "{label}");
    assert_eq!(opened.at, options.at, "{label}");
    let (scenario, problems) = read_valid_lines(opened.text.as_deref().unwrap_or_default());
    assert_eq!(problems, [], "{label}");
    assert!(scenario == Some(document), "{label}");
}
