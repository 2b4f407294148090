//! The released summary and forecast, which are adapters over episodes, and the effects of an event.

use monscope_core::mon::{MonId, Time};
use monscope_core::player::Player;
use monscope_core::scenario::gallery::{GALLERY, find};
use monscope_core::scenario::{Action, Scenario};
use monscope_core::sim::EventKind;
use monscope_core::view::why::{Ahead, answer, effects};
use monscope_core::view::wording::Lang;

fn scenario(slug: &str) -> Scenario {
    find(slug).expect("a scenario of the gallery").scenario()
}

fn player_at(slug: &str, ms: u64) -> Player {
    let mut player = Player::new(scenario(slug));
    player.advance_to(Time::from_ms(ms));
    player
}

fn monitor_name(player: &Player, mon: MonId) -> String {
    format!("mon.{}", player.scenario().monitors[mon.index()].name)
}

/// Extracts the numbers of seconds from a text such as `7.3 s until …, 5 s of …`.
fn parse_seconds(text: &str) -> Vec<f64> {
    let words: Vec<&str> = text.split(' ').collect();
    let pairs = words.iter().zip(words.iter().skip(1));
    let seconds = pairs.filter(|(_, unit)| unit.trim_end_matches(['.', ',', ':']) == "s");
    seconds.filter_map(|(number, _)| number.parse().ok()).collect()
}

#[test]
fn the_summary_is_the_latest_step_or_the_conclusion() {
    let summary = |slug, ms| {
        let short = answer(&player_at(slug, ms), Lang::En);
        [short.sentence, short.more]
    };
    assert_eq!(summary("leader-dies", 11_000)[0], "mon.a leads, because it has the lowest rank.");
    let [step, action] = summary("leader-dies", 22_000);
    assert!(
        step.starts_with("With 4 of 5 votes, mon.b waited") && action == "The scenario killed mon.a.",
        "{step} {action}"
    );
    assert_eq!(
        summary("leader-dies", 36_000),
        [
            "mon.b leads, because it has the lowest rank in the quorum.",
            "mon.a is down. Map updates were blocked for 12.4 s."
        ]
    );
    assert!(
        summary("even-split", 59_000)[1]
            .starts_with("The network is partitioned: a b | c d. A leader needs 3 of 4 votes")
    );
}

#[test]
fn a_forecast_of_a_leader_comes_true() {
    let mut checked_count = 0;
    for entry in GALLERY {
        for mon in (0..entry.scenario().monitors.len().min(3) as u8).map(MonId) {
            for action in [Action::Kill(vec![mon]), Action::QuorumExit(mon), Action::Restart(vec![mon])] {
                let mut player = player_at(entry.slug, 8_000);
                player.apply(action).expect("a valid action");
                let forecast = Ahead::of(&player, Lang::En).expect("a recent action");
                let text = forecast.say(player.now(), Lang::En).unwrap_or_default();
                let Some(&seconds) = parse_seconds(&text).last() else { continue };
                while forecast.say(player.now(), Lang::En).is_some() {
                    player.advance_to(player.next_at().expect("the run continues"));
                }
                let leader = player.world().serving().expect("a leader");
                assert!(text.starts_with(&monitor_name(&player, leader)), "{}: {text}", entry.slug);
                assert!((player.now().0 as f64 / 1e6 - seconds).abs() < 0.06, "{}: {text}", entry.slug);
                checked_count += 1;
            }
        }
    }
    assert!(checked_count > 40, "{checked_count}");
}

#[test]
fn the_effects_of_killing_the_leader_end_with_a_victory() {
    let player = player_at("leader-dies", 30_000);
    let mut events = player.known().iter().rev();
    let killed = events.find(|event| event.kind == EventKind::User).expect("mon.a was killed");
    let kill_effects = effects(&player, killed.id, Lang::En);
    let words: Vec<&str> = kill_effects.iter().map(|effect| effect.words.as_str()).collect();
    assert!(words.iter().any(|words| words.contains("no lease for 10 s")), "{words:?}");
    assert!(words.last().is_some_and(|last| last.starts_with("mon.b: victory 6")), "{words:?}");
    assert!(kill_effects.iter().all(|effect| effect.event > killed.id));
}
