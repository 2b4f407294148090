//! The formats that contain a run: scenarios, links, exported web pages and recordings of real monitors.

use std::fs;
use std::path::Path;

use monscope_core::experiment::Comparison;
use monscope_core::input::exported_page::exported_scenario;
use monscope_core::lesson::LessonPath;
use monscope_core::player::ExpectationStatus;
use monscope_core::{Player, Scenario, Span, Time, input};
use monscope_site::localize_lesson;
use monscope_view::page_url::{AddressBar, PageUrl};
use serde_json::{Value, json};

use crate::fixture::{self, Fixture};

/// Returns what an expectation can say about a run at the player's position.
fn run_facts(player: &Player) -> Value {
    let snapshot = player.snapshot();
    let leader = snapshot.monitors.iter().find(|monitor| Some(monitor.mon) == snapshot.leader_mon);
    let down: Vec<_> = snapshot.monitors.iter().filter(|monitor| monitor.state == "down").collect();

    json!({
        "title": player.scenario().title,
        "at_ms": snapshot.at_ms,
        "monitors": snapshot.monitors.len(),
        "leader": leader.map(|monitor| &monitor.name),
        "leader_rank": snapshot.leader,
        "quorum": snapshot.quorum,
        "epoch": snapshot.epoch,
        "down": down.iter().map(|monitor| &monitor.name).collect::<Vec<_>>(),
    })
}

/// Returns a character for each `expect` line that is due: `+` if it is met, `-` if it failed, and `0` if it is void.
fn expectation_results(player: &mut Player) -> String {
    let end = player.now();
    // The player decides an expectation once its time has passed.
    player.advance_to(end + Span(1));

    let due_rows = player.expectations().rows().iter().filter(|(expect, _)| expect.when.time() <= end);
    let character = |result: &ExpectationStatus| match result {
        ExpectationStatus::Passed => '+',
        ExpectationStatus::Failed => '-',
        ExpectationStatus::Void => '0',
        ExpectationStatus::Pending => '?',
    };
    due_rows.map(|(_, result)| character(result)).collect()
}

/// Plays a scenario up to the time that the fixture's expectation names.
fn play(fixture: &Fixture, scenario: &Scenario) -> Value {
    let mut player = Player::new(scenario.clone());
    player.advance_to(Time::from_ms(fixture.expected["at_ms"].as_u64().expect("whole milliseconds")));

    let mut facts = run_facts(&player);
    facts["met"] = expectation_results(&mut player).into();
    facts
}

fn assert_expected(fixture: &Fixture, scenario: &Scenario, facts: &Value) {
    let name = &fixture.name;
    for (field, expected) in fixture.expected.as_object().expect("an object") {
        let actual = facts.get(field);
        match field.as_str() {
            "contains" => {
                let text = scenario.to_text();
                for part in expected.as_array().expect("a list") {
                    assert!(text.contains(part.as_str().expect("a string")), "{name}: {part} is not in\n{text}");
                }
            }
            // As JSON values, 1 and 1.0 differ.
            "at_ms" => assert_eq!(actual.and_then(Value::as_f64), expected.as_f64(), "{name}: {field}"),
            _ => assert_eq!(actual, Some(expected), "{name}: {field}"),
        }
    }
}

fn read_scenario(fixture: &Fixture, text: &str) -> Scenario {
    input::read(text).unwrap_or_else(|error| panic!("{}: {error}", fixture.name))
}

#[test]
fn scenarios_end_as_they_did() {
    for fixture in fixture::load("scenario-1") {
        if fixture.expected["error"] == true {
            assert!(input::read(&fixture.text).is_err(), "{} is invalid", fixture.name);
            continue;
        }

        let scenario = read_scenario(&fixture, &fixture.text);
        assert_expected(&fixture, &scenario, &play(&fixture, &scenario));
    }
}

#[test]
fn exported_web_pages_have_their_scenario() {
    for fixture in fixture::load("web-page-1") {
        let text = exported_scenario(&fixture.text).expect("an exported page").expect("a known version");
        let scenario = read_scenario(&fixture, &text);
        assert_expected(&fixture, &scenario, &play(&fixture, &scenario));
    }
}

/// A recording has a hash of `Scenario::to_text()`, so it looks outdated if that output changes.
#[test]
fn recordings_still_match_their_scenario() {
    for fixture in fixture::load("real-run-1") {
        let scenario = read_scenario(&fixture, &fixture.text);
        let comparison = Comparison::of(&Player::new(scenario.clone())).expect("a comparison");
        assert!(comparison.warnings().is_empty(), "{} looks outdated", fixture.name);

        let recording = comparison.real_run().expect("a recording");
        let mut facts = play(&fixture, &scenario);
        facts["ceph_version"] = recording.version.as_str().into();
        facts["real_outage_ms"] = (recording.outcome(recording.end).longest_blocked.0 / 1000).into();
        assert_expected(&fixture, &scenario, &facts);

        let mut edited = scenario;
        edited.script.pop();
        let comparison = Comparison::of(&Player::new(edited)).expect("a comparison");
        assert!(!comparison.warnings().is_empty(), "{} matches another scenario", fixture.name);
    }
}

/// Returns the scenario that a URL opens. Its `src` can only be a lesson of the course.
pub(crate) fn open(url: &PageUrl) -> Scenario {
    let mut url = url.clone();
    if let Some(src) = &url.src {
        let lesson = LessonPath::parse(src).expect("a lesson of the course");
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("www/course").join(lesson.name).join("lesson.txt");
        let script = fs::read_to_string(path).expect("a lesson");
        url.text = Some(localize_lesson(&script, "en").expect("a valid lesson"));
    }
    url.load_scenario().unwrap_or_else(|error| panic!("{url:?}: {error}"))
}

#[test]
fn links_open_the_same_run_at_the_same_moment() {
    for mut fixture in fixture::load("link-1") {
        let (query, fragment) = fixture.text.split_once('#').unwrap_or((&fixture.text, ""));
        let (url, errors) = AddressBar { query, fragment, exported_page: None }.read();
        assert_eq!(!errors.is_empty(), fixture.expected["error"] == true, "{}: {errors:?}", fixture.name);

        let scenario = open(&url);
        let mut player = Player::new(scenario.clone());
        player.go_to_moment(url.at.unwrap_or_default(), url.events);

        let selected = url.mon.as_ref().map(|mon| mon.find(&scenario).expect("a monitor of the scenario"));
        let mut facts = run_facts(&player);
        facts["error"] = (!errors.is_empty()).into();
        facts["plays"] = url.should_autoplay(true).into();
        facts["speed_milli"] = url.speed_milli.into();
        facts["mon"] = selected.map(|mon| scenario.monitors[mon.index()].name.as_str()).into();

        // The browser test checks the open panel and the hidden parts of the page.
        let expected = fixture.expected.as_object_mut().expect("an object");
        expected.retain(|field, _| field != "panel" && field != "hidden");
        assert_expected(&fixture, &scenario, &facts);
    }
}
