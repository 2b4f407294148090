//! The current episode's text and forecast, and the effects of an event.

use monscope_core::mon::{MonId, Time};
use monscope_core::player::Player;
use monscope_core::player::episodes::Episodes;
use monscope_core::player::phases::Phases;
use monscope_core::scenario::gallery::{GALLERY, find};
use monscope_core::scenario::{By, Scenario};
use monscope_core::sim::{Action, EventKind};
use monscope_core::text::Lang;
use monscope_view::episodes::{EpisodeText, captions};
use monscope_view::panels::why::effects;

fn scenario(slug: &str) -> Scenario {
    find(slug).expect("a scenario of the gallery").scenario()
}

fn player_at(slug: &str, ms: u64) -> Player {
    let mut player = Player::new(scenario(slug));
    player.advance_to(Time::from_ms(ms));
    player
}

pub(super) fn current_episode(player: &Player) -> EpisodeText {
    let mut episodes = Episodes::default();
    episodes.complete(player, 0);
    EpisodeText::new(&episodes.current(player).expect("an episode"), player, Lang::En)
}

#[test]
fn an_episode_ends_with_its_latest_step_or_its_conclusion() {
    let conclusion = |slug, ms| current_episode(&player_at(slug, ms)).conclusion.expect("a conclusion");
    assert_eq!(conclusion("leader-dies", 11_000).summary, "mon.a leads, because it has the lowest rank.");

    let election = current_episode(&player_at("leader-dies", 22_000));
    assert_eq!((election.title.as_str(), &election.conclusion), ("The scenario killed mon.a", &None));
    assert!(election.latest(Lang::En).starts_with("With 4 of 5 votes, mon.b waited"), "{election:?}");

    let failover = conclusion("leader-dies", 36_000);
    assert_eq!(failover.summary, "mon.b leads, because it has the lowest rank in the quorum.");
    assert_eq!(failover.explanation, "mon.a is down. Map updates were blocked for 12.4 s.");

    let split = conclusion("even-split", 59_000).explanation;
    assert!(split.starts_with("The network is partitioned: a b | c d. A leader needs 3 of 4 votes"), "{split}");
}

#[test]
fn the_caption_says_when_the_monitors_have_not_started() {
    let player = Player::new(Scenario::of(5));
    let caption = captions::caption(&Phases::new(&player), &player, Lang::En);
    assert_eq!(caption.text(), "The monitors have not started yet.");
}

#[test]
fn a_forecast_of_a_leader_comes_true() {
    let mut checked_count = 0;
    for entry in GALLERY {
        for mon in (0..entry.scenario().monitors.len().min(3) as u8).map(MonId) {
            for action in [Action::Kill(vec![mon]), Action::QuorumExit(mon), Action::Restart(vec![mon])] {
                let mut player = player_at(entry.slug, 8_000);
                player.apply(action).expect("a valid action");
                let mut episodes = Episodes::default();
                episodes.complete(&player, 0);
                let forecast_at = episodes.conclusion_time(&player).expect("a forecast");
                if player
                    .script()
                    .iter()
                    .any(|entry| (player.now()..=forecast_at).contains(&entry.at) && entry.by != By::User)
                {
                    continue;
                }

                // The episodes are not analyzed again, so the conclusion is the one that was forecast.
                player.advance_to(forecast_at);
                let conclusion = episodes.current(&player).and_then(|episode| episode.conclusion);
                let Some(quorum) = conclusion.expect("a conclusion").quorum() else { continue };
                assert_eq!(player.world().serving(), Some(quorum.leader), "{}", entry.slug);

                let mut played_episodes = Episodes::default();
                played_episodes.complete(&player, 0);
                assert_eq!(played_episodes.conclusion_time(&player), Some(forecast_at), "{}", entry.slug);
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
    let texts: Vec<&str> = kill_effects.iter().map(|effect| effect.text.as_str()).collect();
    assert!(texts.iter().any(|text| text.contains("no lease for 10 s")), "{texts:?}");
    assert!(texts.last().is_some_and(|last| last.starts_with("mon.b: victory 6")), "{texts:?}");
    assert!(kill_effects.iter().all(|effect| effect.event > killed.id));
}
