//! The first sentence of Why: who leads and why, what took so long, and what will come of an act. It has to be true.

use monscope_core::mon::{MonId, Monitor, Span, State, Time};
use monscope_core::player::Player;
use monscope_core::scenario::gallery::{GALLERY, find};
use monscope_core::scenario::{Action, Scenario};
use monscope_core::sim::EventKind;
use monscope_core::view::why::{Ahead, answer, effects};
use monscope_core::view::wording::Lang;

fn scenario(slug: &str) -> Scenario {
    find(slug).expect("a scenario of the gallery").scenario()
}

fn at(slug: &str, ms: u64) -> Player {
    let mut player = Player::new(scenario(slug));
    player.advance_to(Time::from_ms(ms));
    player
}

fn name(player: &Player, mon: MonId) -> String {
    format!("mon.{}", player.scenario().monitors[mon.index()].name)
}

/// The lengths in a text, in seconds: `7.3 s until …, 5 s of …`.
fn lengths(text: &str) -> Vec<f64> {
    let words: Vec<&str> = text.split(' ').collect();
    let pairs = words.iter().zip(words.iter().skip(1));
    let seconds = pairs.filter(|(_, unit)| unit.trim_end_matches(['.', ',', ':']) == "s");
    seconds.filter_map(|(number, _)| number.parse().ok()).collect()
}

/// Says a sentence about somebody who leads what is so?
fn check_leader(player: &Player, leader: &Monitor, sentence: &str, more: &str) {
    let who = name(player, leader.id);
    assert!(sentence.starts_with(&format!("{who} is the leader because ")));
    let world = player.world();
    let lower = |m: &&Monitor| world.seat_of(m.id) < leader.rank && world.seat_of(m.id).is_some();
    let passed: Vec<&Monitor> = world.monitors().iter().filter(lower).collect();
    match sentence.split_once("the lowest rank").map(|(_, rest)| rest) {
        Some(".") if !sentence.contains("best connection score") => assert!(passed.is_empty()),
        Some(" among the running monitors.") => {
            assert!(!passed.is_empty() && passed.iter().all(|m| m.state == State::Down));
        }
        Some(rest) if rest.starts_with(" in its quorum: ") => {
            assert!(passed.iter().all(|m| sentence.contains(&name(player, m.id))));
        }
        _ => {}
    }
    let mut marks = player.known_marks().iter().rev();
    let won = marks.find(|mark| mark.kind == EventKind::Victory && mark.mon == Some(leader.id));
    let won = won.expect("it has won").at.0 as f64 / 1e6;
    let said = lengths(more);
    assert!((said[0] - won).abs() < 0.06, "it won at {won}");
    if let [_, all, waits @ ..] = &said[..] {
        let told: f64 = waits.iter().sum();
        assert!(told <= all + 0.3 && told >= all - 2.0, "{told} of {all} s");
    }
}

#[test]
fn all_through_the_gallery_the_answer_is_true() {
    for entry in GALLERY {
        let mut player = Player::new(entry.scenario());
        for half_second in 1..300 {
            player.advance_to(Time::from_ms(500 * half_second));
            let short = answer(&player, Lang::En);
            let said = format!("{} {}", short.sentence, short.more);
            let place = format!("{} at {}: {said}", entry.slug, player.now());
            for slip in ["  ", " ,", " .", " :", "{", "?", "because ."] {
                assert!(!said.trim_end().contains(slip), "{place}");
            }
            let serving = player.world().serving();
            let checked = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| match serving {
                Some(leader) => {
                    let leader = player.world().monitor(leader);
                    check_leader(&player, leader, &short.sentence, &short.more);
                }
                None if short.sentence.starts_with("Map updates are blocked because ") => {}
                None => {
                    assert_eq!(player.world().unwritable_since(), Some(Time::ZERO), "only the first election is calm");
                    let calm = ["There is no leader yet because ", "The monitors have not started yet."];
                    assert!(calm.iter().any(|start| short.sentence.starts_with(start)));
                }
            }));
            assert!(checked.is_ok(), "{place}");
        }
    }
}

#[test]
fn the_death_of_a_leader_is_told_with_its_waits() {
    let said = |ms| {
        let short = answer(&at("leader-dies", ms), Lang::En);
        [short.sentence, short.more]
    };
    assert_eq!(said(11_000)[0], "mon.a is the leader because it has the lowest rank.");
    assert_eq!(
        said(13_000),
        [
            "Map updates are blocked because mon.a is unavailable. Its last lease is valid until 14.2 s, and the lease \
             timeout fires at 19.3 s.",
            "The outage began at 12.0 s because the scenario killed mon.a."
        ]
    );
    assert_eq!(
        said(36_000),
        [
            "mon.b is the leader because it has the lowest rank among the running monitors.",
            "It has been the leader since 24.4 s. Before that, map updates were blocked for 12.4 s: 7.3 s until the \
             lease timeout fired and 5 s waiting for mon.a to vote."
        ]
    );
    let split = answer(&at("even-split", 59_000), Lang::En).sentence;
    assert!(split.ends_with("because the monitors that can reach each other do not form a majority (3 of 4)."));
}

/// The forecast after an action, and the next leader with the time of its victory.
fn foretold(mut player: Player, action: Action) -> (String, Option<(MonId, Time)>) {
    player.apply(action).expect("it can be done");
    let begun = player.now();
    let ahead = Ahead::of(&player, Lang::En).expect("somebody has acted");
    let said = ahead.say(begun, Lang::En).expect("it is to come");
    while player.now().since(begun) < Span::from_secs(40) {
        let before = player.world().serving();
        // Nothing will ever happen in a cluster that is dead.
        if player.step().is_none() {
            break;
        }
        let now = player.world().serving();
        if let Some(leader) = now.filter(|_| before != now) {
            let mut victories = player.known_marks().iter().filter(|mark| mark.kind == EventKind::Victory);
            let won = victories.find(|mark| mark.mon == Some(leader) && mark.at >= begun).expect("it has won");
            assert_eq!(ahead.say(won.at, Lang::En), None, "the forecast ends when the winner is crowned");
            return (said, Some((leader, won.at)));
        }
    }
    (said, None)
}

#[test]
fn what_will_come_of_an_act_does() {
    let kill = |mon| Action::Kill(vec![MonId(mon)]);
    let (said, _) = foretold(at("leader-dies", 11_900), kill(0));
    assert_eq!(
        said,
        "The other monitors will detect the loss of mon.a at 19.3 s, and mon.b will become the leader at 24.4 s."
    );
    let mut told = 0;
    for entry in GALLERY {
        for mon in 0..entry.scenario().monitors.len().min(3) as u8 {
            for action in [kill(mon), Action::QuorumExit(MonId(mon)), Action::Restart(vec![MonId(mon)])] {
                let player = at(entry.slug, 8_000);
                let names = player.clone();
                let (said, comes) = foretold(player, action);
                let Some((leader, won_at)) = comes else {
                    assert!(said.contains("for now") || said.contains("For now"), "{}: {said}", entry.slug);
                    continue;
                };
                let seconds = won_at.0 as f64 / 1e6;
                assert!(said.contains(&name(&names, leader)), "{}: {said}", entry.slug);
                let is_true = match lengths(&said).last() {
                    Some(at) => (at - seconds).abs() < 0.06,
                    None => said.contains("short election") && seconds < 9.0,
                };
                assert!(is_true, "{}: {said}, not {seconds}", entry.slug);
                told += 1;
            }
        }
    }
    assert!(told > 40, "{told}");
}

#[test]
fn what_came_of_an_event_leads_on_to_who_won() {
    let player = at("leader-dies", 30_000);
    let mut events = player.known().iter().rev();
    let killed = events.find(|event| event.kind == EventKind::User).expect("mon.a was killed");
    let told = effects(&player, killed.id, Lang::En);
    let words: Vec<&str> = told.iter().map(|effect| effect.words.as_str()).collect();
    assert!(words.iter().any(|words| words.contains("no lease for 10 s")), "{words:?}");
    assert!(words.last().is_some_and(|last| last.starts_with("mon.b: victory 6")), "{words:?}");
    assert!(told.iter().all(|effect| effect.event > killed.id));
}
