//! Notes, questions, the headline and the Why view agree with the scene that they describe.

use std::fs;

use monscope_core::input;
use monscope_core::mon::{Kind, MonId, State, Time};
use monscope_core::player::Player;
use monscope_core::scenario::Scenario;
use monscope_core::scenario::gallery::{GALLERY, find};
use monscope_core::sim::{Event, EventKind};
use monscope_core::text::Lang;
use monscope_test_support::repository_path;
use monscope_view::panels::log;
use monscope_view::panels::why::explain;
use monscope_view::stage::display::StagePicture;
use monscope_view::stage::layout::{Layout, StageViewport};
use monscope_view::stage::narration::icon_state;
use monscope_view::stage::scene::Scene;
use monscope_view::stage::scene_of_player::gather;
use monscope_view::stage::verdict::verdict;

const LANGS: [Lang; 2] = [Lang::En, Lang::Zh];

fn play(scenario: Scenario, ms: u64) -> Player {
    let mut player = Player::new(scenario);
    player.advance_to(Time::from_ms(ms));
    player
}

fn story(slug: &str, ms: u64) -> Player {
    play(find(slug).expect("a built-in story").scenario(), ms)
}

fn lesson(name: &str) -> Scenario {
    let path = repository_path("www/course").join(name).join("lesson.txt");
    input::read(&fs::read_to_string(path).expect("a lesson")).expect("a valid lesson")
}

fn last_victory(player: &Player) -> &Event {
    player.events().iter().rfind(|event| event.kind == EventKind::Victory).expect("a victory")
}

#[test]
fn the_first_story_stops_on_each_message_that_it_names() {
    let stops = [
        (19_378, Kind::Propose, "propose", [(1, 2), (1, 3), (1, 4)]),
        (19_425, Kind::Ack, "ack", [(2, 1), (3, 1), (4, 1)]),
        (24_380, Kind::Victory, "victory", [(1, 2), (1, 3), (1, 4)]),
    ];
    for (ms, kind, word, expected) in stops {
        let player = story("leader-dies", ms);
        assert!(player.steps().any(|at| at == player.now()), "there is a note at {ms} ms");
        let flights = gather(&player).flights;
        let mut links: Vec<_> = flights.iter().filter(|it| it.kind == kind).map(|it| (it.from.0, it.to.0)).collect();
        links.sort_unstable();
        assert_eq!(links, expected, "{word}");
        for lang in LANGS {
            assert!(player.note_in(lang).is_some_and(|note| note.contains(word)), "{word}");
        }
    }
    let player = story("leader-dies", 25_000);
    assert!(player.world().monitors()[2..].iter().all(|m| m.state == State::Peon));
    assert!(LANGS.iter().all(|lang| player.note_in(*lang).is_some_and(|note| note.contains("peon"))));
}

#[test]
fn a_victory_lists_its_acks() {
    let player = story("leader-dies", 24_380);
    let why = |lang| explain(&player, last_victory(&player).id, lang).expect("a known event");
    assert_eq!(why(Lang::En).head.before, "mon.b won the election in epoch 6");
    assert_eq!(why(Lang::Zh).head.before, "mon.b 在 epoch 6 当选");
    let causes: Vec<String> = why(Lang::En).causes.into_iter().map(|cause| cause.text).collect();
    assert_eq!(causes[..3], ["e", "d", "c"].map(|mon| format!("mon.b received ack 5 from mon.{mon}")));
    assert_eq!(causes.last().map(String::as_str), Some("the scenario killed mon.a"));
}

#[test]
fn the_headline_names_both_winners_of_an_epoch() {
    // The first winner already has its quorum when the second one wins.
    let mut player = play(input::read(TWO_WINNERS).expect("a scenario"), 0);
    let winners = |player: &Player| player.world().monitors().iter().filter(|m| m.state == State::Leader).count();
    while winners(&player) < 2 && player.now() < Time::from_ms(20_000) {
        player.step().expect("the run continues");
    }
    let verdict_in = |lang| verdict(&gather(&player), player.now(), lang);
    assert_eq!(verdict_in(Lang::En).headline.text(), "mon.a and mon.b both won epoch 4");
    assert_eq!(verdict_in(Lang::En).line.text(), "Only mon.b has its whole quorum: b c.");
    assert_eq!(verdict_in(Lang::Zh).line.text(), "只有 mon.b 的 quorum 是完整的：b c。");
}

const TWO_WINNERS: &str = "monitors 3\nlatency 40ms\nat 0s cut 0 - 1\nat 1s boot 1 2\nat 2s boot 0";

#[test]
fn why_attributes_the_leader_to_the_scores_that_the_overlay_shows() {
    let player = play(lesson("11-the-best-heard"), 60_000);
    let scores: Vec<_> =
        gather(&player).monitors.iter().map(|mon| mon.overlay.score.expect("the overlay is on")).collect();
    assert!(scores[0].max(scores[1]) < scores[2]);
    assert_eq!(
        super::answers::current_episode(&player).conclusion.expect("a conclusion").summary,
        "mon.c leads, because it tied with mon.d and mon.e on connection score, and has the lower rank."
    );
}

#[test]
fn the_log_names_each_quorum_even_after_ranks_have_changed() {
    for entry in GALLERY {
        let mut player = Player::new(entry.scenario());
        let mut quorums = Vec::new();
        while player.now() < Time::from_ms(70_000) && player.step().is_some() {
            let is_new = |it: &&Event| it.kind == EventKind::Victory && quorums.iter().all(|(id, _)| *id < it.id);
            let Some(victory) = player.known_marks().iter().rev().take(8).find(is_new) else { continue };
            let map = &player.world().monitor(victory.mon.expect("a winner")).monmap;
            let owners = victory.quorum.iter().filter_map(|rank| player.world().owner(map.addr(rank)?));
            let names: Vec<&str> = owners.map(|mon| player.scenario().monitors[mon.index()].name.as_str()).collect();
            quorums.push((victory.id, format!("quorum {}", names.join(" "))));
        }
        for (id, quorum) in quorums {
            for lang in LANGS {
                let logged = log::line(&player, player.known_event(id).expect("a mark"), lang).text.text();
                assert!(logged.ends_with(&quorum), "{}: {logged}, not {quorum}", entry.slug);
            }
        }
    }
}

/// The scene and the labels while a question is open.
fn at_question(scenario: Scenario, ms: u64, lang: Lang) -> (Scene, String) {
    let mut scene = gather(&play(scenario, ms));
    scene.conceal_answer();
    let layout = Layout::new(
        &StageViewport { width: 900.0, height: 560.0, text_scale: 1.0, reserved_areas: Vec::new() },
        &scene,
        lang,
    );
    let mut picture = StagePicture::new(&scene, &layout, lang);
    picture.conceal_for_question(&scene, &layout, lang);
    let lines = picture.monitors.iter().flat_map(|monitor| &monitor.label.lines);
    (scene, lines.map(|line| line.line.text()).collect::<Vec<_>>().join("|"))
}

#[test]
fn a_question_shows_votes_and_messages_but_no_timers() {
    let (scene, labels) = at_question(lesson("01-who-leads"), 1_170, Lang::En);
    assert!(labels.contains("2 of 3 votes") && labels.contains("acked mon.b"), "{labels}");
    assert!(scene.monitors.iter().all(|mon| mon.timer.is_none()) && !labels.contains("timeout"), "{labels}");
    let (scene, _) = at_question(lesson("01-who-leads"), 1_100, Lang::En);
    assert_eq!(scene.flights.iter().filter(|flight| flight.kind == Kind::Propose).count(), 2);
    // "How long are map updates blocked?" The proposals would show that there is an election.
    let (scene, _) = at_question(lesson("06-leaving-politely"), 55_000, Lang::En);
    assert!(scene.flights.iter().all(|flight| flight.kind != Kind::Propose));
    // "When will mon.a call an election?"
    let (_, labels) = at_question(lesson("04-the-waiting-room"), 5_000, Lang::En);
    assert!(!labels.contains("needed"), "{labels}");
}

#[test]
fn an_icon_shows_no_state_if_compared_runs_differ() {
    let split = |text: &str| gather(&play(input::read(text).expect("a scenario"), 46_000));
    let (four, three) =
        (split("monitors 4\nat 20s partition 0 1 | 2 3"), split("monitors 3\nat 20s partition 0 1 | 2"));
    assert_eq!(icon_state(MonId(0), &four, None), Some(State::Electing));
    assert_eq!(icon_state(MonId(0), &four, Some(&three)), None);
    assert_eq!(icon_state(MonId(3), &four, Some(&three)), four.monitors[3].state);
}
