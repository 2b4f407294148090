//! Share links: opening one restores the run, and a corrupt one loads as much as possible.

use std::io::Write;

use flate2::Compression;
use flate2::write::ZlibEncoder;
use monscope_core::input::read;
use monscope_core::mon::{MonId, Time};
use monscope_core::player::api::json_lines::line;
use monscope_core::player::{Player, Target};
use monscope_core::scenario::links::page_options::{MonRef, Panel, Theme};
use monscope_core::scenario::links::share_link::read_valid_lines;
use monscope_core::scenario::syntax::DocError;
use monscope_core::scenario::{ENGINE, gallery};
use monscope_core::sim::Action;
use monscope_view::page_url::{AddressBar, PageUrl};

/// Uses the same format as the browser: zlib.
fn compress(text: &str) -> Vec<u8> {
    let mut encoder = ZlibEncoder::new(Vec::new(), Compression::default());
    encoder.write_all(text.as_bytes()).expect("writing to memory succeeds");
    encoder.finish().expect("writing to memory succeeds")
}

/// Returns the URL fragment for the player's current position.
pub(super) fn share_link(player: &Player) -> String {
    let (at, events) = player.moment();
    let text = player.document().to_text();
    let compressed = compress(&text);
    let options = PageUrl { text: Some(text), at: Some(at), events, ..PageUrl::default() };
    options.to_fragment(Some(&compressed))
}

/// Parses `?query#fragment` as the page does.
pub(super) fn read_link(link: &str) -> (PageUrl, Vec<DocError>) {
    let (query, fragment) = link.split_once('#').unwrap_or((link, ""));
    AddressBar { query, fragment, exported_page: None }.read()
}

/// Opens a link as the page does. Returns the player and any warnings.
pub(super) fn open_link(link: &str) -> (Player, Vec<String>) {
    let (options, mut problems) = read_link(link);
    let mut scenario = options.text.as_deref().map_or_else(
        || {
            let entry = options.scenario.and_then(gallery::find);
            entry.and_then(|entry| read(entry.text).ok())
        },
        |text| {
            let (scenario, parse_problems) = read_valid_lines(text);
            problems.extend(parse_problems);
            scenario
        },
    );
    if let (Some(scenario), Some(seed)) = (&mut scenario, options.seed) {
        scenario.seed = seed;
    }
    let mut player = Player::new(scenario.unwrap_or_else(gallery::first));
    if let Some(at) = options.at {
        player.go_to_moment(at, options.events);
    }
    (player, problems.iter().map(ToString::to_string).collect())
}

/// A run in which the user kills a monitor after the leader has died.
fn sample_run() -> Player {
    let mut player = Player::new(gallery::first());
    player.advance_to(Time::from_ms(19_470));
    let _result = player.apply(Action::Kill(vec![MonId(3)]));
    player.advance_to(Time::from_ms(25_482));
    player
}

#[test]
fn a_link_restores_the_same_state() {
    for entry in gallery::GALLERY {
        let mut player = Player::new(read(entry.text).expect("a valid scenario"));
        player.advance_to(Time::from_ms(21_000));
        let _result = player.apply(Action::Kill(vec![MonId(1)]));
        for _ in 0..8 {
            let (reopened, problems) = open_link(&share_link(&player));
            assert_eq!(problems, [""; 0], "{}", entry.slug);
            assert_eq!(line(&reopened.snapshot()), line(&player.snapshot()), "{}", entry.slug);
            assert_eq!(reopened.world().hash(), player.world().hash(), "{}", entry.slug);
            player.go_to_next(Target::Election);
        }
    }
}

#[test]
fn a_link_can_point_between_two_simultaneous_events() {
    let mut player = Player::new(gallery::first());
    let mut between = 0;
    for _ in 0..40 {
        let (reopened, _) = open_link(&share_link(&player));
        assert_eq!(line(&reopened.snapshot()), line(&player.snapshot()));
        between += u32::from(player.moment().1.is_some());
        player.step();
    }
    assert!(between > 0, "expected a position between the simultaneous boots");
}

#[test]
fn page_options_round_trip_through_the_url() {
    let options = PageUrl {
        scenario: Some("leader-dies"),
        text: None,
        seed: Some(7),
        at: Some(Time(12_000_500)),
        events: Some(3),
        autoplay: Some(false),
        speed_milli: Some(50),
        show: Some(vec![Panel::Stage, Panel::Why]),
        panel: Some(Panel::Inspect),
        mon: Some(MonRef::Rank(2)),
        event: Some(417),
        theme: Theme::Dark,
        embed: true,
        waits_at_notes: Some(true),
        is_presentation: true,
        ..PageUrl::default()
    };
    let fragment = options.to_fragment(None);
    assert_eq!(read_link(&fragment), (options, vec![]), "{fragment}");
    let with_text = PageUrl { text: Some("title 100 % & more + 一#\nmonitors 3".to_owned()), ..PageUrl::default() };
    for compressed in [None, Some(compress(with_text.text.as_deref().unwrap_or_default()))] {
        let fragment = with_text.to_fragment(compressed.as_deref());
        let is_url_safe = |b: u8| b.is_ascii_alphanumeric() || b"-_=%&".contains(&b);
        assert!(fragment.strip_prefix('#').expect("a fragment").bytes().all(is_url_safe), "{fragment}");
        assert_eq!(read_link(&fragment), (with_text.clone(), vec![]));
    }
}

#[test]
fn a_truncated_link_loads_partially_with_a_warning() {
    let full_link = share_link(&sample_run());
    let (player, _) = open_link(&full_link);
    let (mut opened, mut failed) = (0, 0);
    for end in full_link.find("s=").map_or(0, |at| at + 3)..full_link.len() {
        let (partial, problems) = open_link(&full_link[..end]);
        assert!(problems[0].contains("corrupt or incomplete"), "{end}: {problems:?}");
        if partial.scenario().monitors.len() == 5 && problems[0].contains("only part of") {
            opened += 1;
            assert_eq!(partial.now(), player.now());
        } else {
            failed += 1;
        }
    }
    assert!(opened > failed, "most truncated links should open: {opened} opened, {failed} failed");
}

#[test]
fn a_corrupted_link_is_reported() {
    let full_link = share_link(&sample_run());
    let start = full_link.find("s=").map_or(0, |at| at + 2);
    for index in (start..full_link.len() - 1).step_by(7) {
        let mut bytes = full_link.clone().into_bytes();
        bytes[index] = if bytes[index] == b'A' { b'B' } else { b'A' };
        let damaged = String::from_utf8(bytes).expect("ASCII");
        let (_, problems) = open_link(&damaged);
        assert!(!problems.is_empty(), "{index}: {damaged}");
    }
    let (_, problems) = open_link("#s=title%20Three%0Amonitors%203%0Aat%205s%20kil%2");
    assert!(problems[0].contains("only part of its scenario was loaded"), "{problems:?}");
}

#[test]
fn a_link_from_a_newer_version_loads_the_supported_lines() {
    let text = "title Later\nmonscope 2\nmonitors 3\nweather rain\nat 5s kill 2\nat 9s teleport 1\n";
    let (scenario, problems) = read_valid_lines(text);
    let scenario = scenario.expect("a partial scenario");
    assert_eq!((scenario.monitors.len(), scenario.script.len()), (3, 1));
    let messages: Vec<String> = problems.iter().map(ToString::to_string).collect();
    assert_eq!(messages.len(), 4, "{messages:?}");
    assert!(messages[0].contains("version 1") && messages[1].contains("`weather`"), "{messages:?}");
    assert!(messages[3].contains("newer version"), "{messages:?}");
    assert_eq!(read_valid_lines("gibberish\nand more").0, None);
}

/// Links from every release are still in use, so never remove an entry from `tests/links`.
#[test]
fn old_links_keep_opening() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/links");
    let (mut links, mut mismatches) = (0, String::new());
    for file in std::fs::read_dir(folder).expect("a readable folder") {
        let path = file.expect("a directory entry").path();
        let text = std::fs::read_to_string(&path).expect("a readable file");
        let lines = text.lines().filter(|line| !line.is_empty() && !line.starts_with("# "));
        let lines: Vec<&str> = lines.collect();
        for pair in lines.chunks(2) {
            let (player, problems) = open_link(pair[0]);
            assert_eq!(problems, [""; 0], "{}", pair[0]);
            let snapshot = player.snapshot();
            let engine = player.scenario().engine.unwrap_or(ENGINE);
            let scenario = player.scenario();
            let summary = format!(
                "=> {}, {} monitors, {} by hand, at {} us, engine {engine}: leader {:?} in epoch {}",
                scenario.title,
                scenario.monitors.len(),
                player.user_action_count(),
                player.now().0,
                snapshot.leader,
                snapshot.epoch,
            );
            // Another engine may elect another leader.
            let compared_len = if engine == ENGINE { summary.len() } else { summary.rfind(':').unwrap_or(0) };
            if !pair[1].starts_with(&summary[..compared_len]) {
                mismatches.extend([pair[0], "\n", &summary, "\n"]);
            }
            links += 1;
        }
    }
    assert!(links > 4 && mismatches.is_empty(), "checked {links} links; mismatches:\n{mismatches}");
}

#[test]
#[ignore = "prints links for tests/links, when a version is released"]
fn print_links() {
    println!("{}", share_link(&sample_run()));
}

#[test]
fn the_file_token_of_the_cli_is_not_reported_as_an_unknown_option() {
    let (_, problems) = read_link("?lang=zh#open=0123456789abcdef0123456789abcdef");
    assert!(problems.is_empty(), "{problems:?}");
}
