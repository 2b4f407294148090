//! Outages, during which map updates are blocked: how they are measured, and their use in expectations and stops.

use cluster::scenario;
use monscope_core::experiment::{Outcome, Sweep, SweepSpec, shorter_lease};
use monscope_core::input::read;
use monscope_core::mon::{MonId, Span, Time};
use monscope_core::player::episodes::Episodes;
use monscope_core::player::{Clock, ExpectationStatus, Player};
use monscope_core::scenario::gallery::GALLERY;
use monscope_core::sim::{Action, How};
use monscope_core::text::Lang;
use monscope_test_support::cases::scaled;
use monscope_test_support::cluster;
use monscope_view::episodes::EpisodeText;

const A: MonId = MonId(0);
const B: MonId = MonId(1);
const C: MonId = MonId(2);

/// Plays a cluster of `n` monitors until `ms`.
fn player_at(n: usize, seed: u64, ms: u64) -> Player {
    let mut player = Player::new(scenario(n, seed));
    player.advance_to(Time::from_ms(ms));
    player
}

fn act(player: &mut Player, action: Action) {
    player.apply(action).expect("the action names monitors of the cluster");
}

fn new_player(document: &str) -> Player {
    Player::new(read(document).expect("a valid scenario"))
}

fn advance_by(player: &mut Player, ms: u64) {
    player.advance_to(player.now() + Span::from_ms(ms));
}

/// Map updates are blocked as soon as the quorum is broken, even before a monitor detects the fault.
#[test]
fn a_kill_a_cut_or_a_pause_starts_an_outage_immediately() {
    let at = Time::from_ms(12_000);
    let cut = |from, to, both| Action::Cut { from, to, both, how: How::default() };
    for action in [
        Action::Kill(vec![A]),
        Action::Kill(vec![C]),
        Action::KillHost(vec![C]),
        Action::Pause(vec![A]),
        Action::Pause(vec![C]),
        cut(A, C, true),
        cut(A, C, false),
        cut(C, A, false),
    ] {
        let mut player = player_at(3, 1, 12_000);
        assert_eq!(player.world().serving(), Some(A));
        let before = player.world().unwritable();
        act(&mut player, action.clone());
        assert_eq!(player.world().unwritable_since(), Some(at), "{action:?}");
        advance_by(&mut player, 1_000);
        assert_eq!(player.world().unwritable() - before, Span::from_secs(1), "{action:?}");
        // `leaderless_since` depends only on the monitors' states, so only a kill affects it immediately.
        let is_kill = matches!(action, Action::Kill(_) | Action::KillHost(_));
        assert_eq!(player.world().leaderless_since(), is_kill.then_some(at), "{action:?}");
    }
    // A cut between peons causes no outage. Healing a cut to the leader ends its outage immediately.
    let mut player = player_at(3, 1, 12_000);
    act(&mut player, cut(B, C, true));
    assert_eq!(player.world().unwritable_since(), None);
    act(&mut player, cut(A, C, false));
    advance_by(&mut player, 1_000);
    act(&mut player, Action::Heal(None));
    assert_eq!(player.world().serving(), Some(A));
    assert_eq!(player.world().longest_unwritable_by(player.now()), Span::from_secs(1));
}

#[test]
fn serving_and_unwritable_expectations_are_evaluated() {
    let mut player = new_player(
        "monitors 3\nseed 1\nat 0s boot\nat 10s pause 0\nat 13s resume 0\n\
         expect at 9s serving\nexpect at 10s never serving\nexpect at 12s never serving\n\
         expect by 14s serving unwritable <= 3s\nexpect at 14s unwritable <= 3s\n\
         expect at 14s never unwritable <= 2.9s\nexpect at 14s outage <= 1s\nexpect at 12s serving",
    );
    player.advance_to(Time::from_ms(15_000));
    let met: Vec<ExpectationStatus> = player.expectations().rows().iter().map(|(_, met)| *met).collect();
    // Rows are sorted by time. Only `expect at 12s serving` fails.
    let expected = |index| if index == 3 { ExpectationStatus::Failed } else { ExpectationStatus::Passed };
    assert_eq!(met, (0..8).map(expected).collect::<Vec<_>>());
}

#[test]
fn seeking_back_reports_the_same_outages_as_playing() {
    for entry in GALLERY {
        let scenario = read(entry.text).expect("a valid scenario");
        let outage_state = |player: &Player| {
            let world = player.world();
            let cause = player.outage_cause();
            let cause = cause.map(|(action, span)| (action.clone(), span));
            let longest = world.longest_unwritable_by(world.now());
            (world.unwritable_since(), world.unwritable(), longest, cause)
        };
        let mut player = Player::new(scenario);
        let seconds = || (0..100_u32).map(|s| Time::from_ms(u64::from(s) * 1_000));
        let played: Vec<_> = seconds()
            .map(|at| {
                player.advance_to(at);
                outage_state(&player)
            })
            .collect();
        for (at, played) in seconds().zip(played).rev() {
            player.seek(at);
            assert_eq!(outage_state(&player), played, "{} at {at}", entry.slug);
        }
    }
}

#[test]
fn an_invalid_outage_condition_suggests_a_correction() {
    let parse_error = |document: &str| match read(document) {
        Ok(_) => panic!("expected an error for {document}"),
        Err(error) => error.to_string(),
    };
    assert!(parse_error("monitors 3\nexpect at 5s unwriteable <= 3s").contains("`unwritable`"));
    assert!(parse_error("monitors 3\nexpect at 5s servin").contains("`serving`"));
    let json = r#"{"monscope": 1, "monitors": 3, "expect": [{"at_ms": 5, "serving": false}]}"#;
    assert!(parse_error(json).contains("use `never` instead of `false`"), "{}", parse_error(json));
    let mut player = player_at(3, 1, 0);
    let result = player.add_breakpoint("unwritable <= 3s").map_err(|error| error.to_string());
    assert_eq!(result.map_err(|message| message.contains("`unwritable >= 10s`")), Err(true));
}

#[test]
fn outage_conditions_stop_the_run_as_soon_as_they_hold() {
    let mut player = new_player("monitors 3\nseed 1\nat 0s boot\nat 12s pause 2");
    player.advance_to(Time::from_ms(11_000));
    for stop in ["never serving", "unwritable >= 2.5s"] {
        assert!(player.add_breakpoint(stop).is_ok(), "{stop}");
    }
    let mut clock = Clock::default();
    clock.uses_slow_motion = false;
    let mut stopped = Vec::new();
    while stopped.len() < 2 && player.now() < Time::from_ms(20_000) {
        clock.play(16_667, &mut player);
        let hit = player.triggered_breakpoint();
        let hit = hit.map(|stop| (stop.text.clone(), player.now().0 / 1_000));
        stopped.extend(hit.filter(|hit| stopped.last().is_none_or(|last: &(String, u64)| last.0 != hit.0)));
    }
    let expected = [("never serving", 12_000), ("unwritable >= 2.5s", 14_500)];
    assert_eq!(stopped, expected.map(|(stop, ms)| (stop.to_owned(), ms)));
}

/// A sweep's bar shows the longest outage of a run, so a conclusion in that run must state the same duration.
#[test]
fn a_conclusion_states_the_outage_that_a_sweep_measures() {
    let (example, example_spec) = shorter_lease(Lang::En);
    let mut sweeps = vec![(Sweep::new(&example, &example_spec).expect("a valid sweep"), scaled(400))];
    for entry in GALLERY.iter().filter(|entry| ["leader-dies", "peon-dies", "paused-leader"].contains(&entry.slug)) {
        let spec = SweepSpec { vary: Vec::new(), runs: 1_000, until: None };
        sweeps.push((Sweep::new(&entry.scenario(), &spec).expect("a valid sweep"), scaled(200)));
    }

    let mut split_count = 0;
    for (sweep, run_count) in sweeps {
        for variant in 0..sweep.variants().len() {
            for run in 0..run_count {
                let mut player = Player::new(sweep.scenario(variant, run));
                player.advance_to(sweep.until());
                let longest = Lang::En.span(Outcome::of(player.world()).longest_blocked);

                let text = conclusions(&player);
                let is_split = text.contains(&format!("the longest outage lasted {longest}"));
                let is_whole = text.contains(&format!("blocked for {longest}"));
                assert!(is_split || is_whole, "{longest} in\n{}\n{text}", player.document().to_text());
                split_count += usize::from(is_split);
            }
        }
    }
    assert!(split_count > 0, "no run had an episode with two outages");
}

fn conclusions(player: &Player) -> String {
    let mut episodes = Episodes::default();
    episodes.complete(player, usize::MAX);
    let conclusions =
        episodes.started(player).filter_map(|episode| EpisodeText::new(&episode, player, Lang::En).conclusion);
    conclusions.map(|conclusion| conclusion.text()).collect::<Vec<_>>().join("\n")
}
