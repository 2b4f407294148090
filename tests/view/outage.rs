//! For how long no map can be updated: one rule for a death, a cut and a pause, which scenarios can expect.

use monscope_test_support::cluster;

use cluster::scenario;
use monscope_core::mon::{MonId, Span, Time};
use monscope_core::player::{Clock, Met, Player};
use monscope_core::scenario::gallery::GALLERY;
use monscope_core::scenario::{Action, How, read};

const A: MonId = MonId(0);
const B: MonId = MonId(1);
const C: MonId = MonId(2);

/// A player of a cluster of `n` that has come to `ms`.
fn player_at(n: usize, seed: u64, ms: u64) -> Player {
    let mut player = Player::new(scenario(n, seed));
    player.advance_to(Time::from_ms(ms));
    player
}

fn act(player: &mut Player, action: Action) {
    player.apply(action).expect("the action names monitors of the cluster");
}

/// A player of a document.
fn play(document: &str) -> Player {
    Player::new(read(document).expect("a document without mistakes"))
}

/// Goes on for this long.
fn wait(player: &mut Player, ms: u64) {
    player.advance_to(player.now() + Span::from_ms(ms));
}

/// No map can be updated from the very instant at which a quorum is not whole any more, whoever has noticed.
#[test]
fn a_death_a_cut_and_a_pause_are_counted_by_one_rule() {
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
        wait(&mut player, 1_000);
        assert_eq!(player.world().unwritable() - before, Span::from_secs(1), "{action:?}");
        // The old measure goes by what the monitors know, and by who is dead.
        let noticed = matches!(action, Action::Kill(_) | Action::KillHost(_));
        assert_eq!(player.world().leaderless_since(), noticed.then_some(at), "{action:?}");
    }
    // Two peons that don't hear each other do no harm; what is over ends at once.
    let mut player = player_at(3, 1, 12_000);
    act(&mut player, cut(B, C, true));
    assert_eq!(player.world().unwritable_since(), None);
    act(&mut player, cut(A, C, false));
    wait(&mut player, 1_000);
    act(&mut player, Action::Heal(None));
    assert_eq!(player.world().serving(), Some(A));
    assert_eq!(player.world().longest_unwritable_by(player.now()), Span::from_secs(1));
}

#[test]
fn whether_something_can_be_written_can_be_expected() {
    let mut player = play(
        "monitors 3\nseed 1\nat 0s boot\nat 10s pause 0\nat 13s resume 0\n\
         expect at 9s serving\nexpect at 10s never serving\nexpect at 12s never serving\n\
         expect by 14s serving unwritable <= 3s\nexpect at 14s unwritable <= 3s\n\
         expect at 14s never unwritable <= 2.9s\nexpect at 14s outage <= 1s\nexpect at 12s serving",
    );
    player.advance_to(Time::from_ms(15_000));
    let met: Vec<Met> = player.score().rows().iter().map(|(_, met)| *met).collect();
    // In the order of time; something was expected at 12 s that is not so.
    let wanted = |place| if place == 3 { Met::No } else { Met::Yes };
    assert_eq!(met, (0..8).map(wanted).collect::<Vec<_>>());
}

/// Whoever goes through time is told the same as somebody who plays.
#[test]
fn an_outage_is_the_same_from_whichever_side_one_comes() {
    for entry in GALLERY {
        let scenario = read(entry.text).expect("it is built in");
        let look = |player: &Player| {
            let world = player.world();
            let because = player.unwritable_because();
            let because = because.map(|(deed, span)| (deed.clone(), span));
            let longest = world.longest_unwritable_by(world.now());
            (world.unwritable_since(), world.unwritable(), longest, because)
        };
        let mut player = Player::new(scenario);
        let seconds = || (0..100_u32).map(|s| Time::from_ms(u64::from(s) * 1_000));
        let played: Vec<_> = seconds()
            .map(|at| {
                player.advance_to(at);
                look(&player)
            })
            .collect();
        for (at, played) in seconds().zip(played).rev() {
            player.seek(at);
            assert_eq!(look(&player), played, "{} at {at}", entry.slug);
        }
    }
}

#[test]
fn what_cannot_be_expected_of_an_outage_is_explained() {
    let refused = |document: &str| match read(document) {
        Ok(_) => panic!("{document} was taken"),
        Err(error) => error.to_string(),
    };
    assert!(refused("monitors 3\nexpect at 5s unwriteable <= 3s").contains("`unwritable`"));
    assert!(refused("monitors 3\nexpect at 5s servin").contains("`serving`"));
    let json = r#"{"monscope": 1, "monitors": 3, "expect": [{"at_ms": 5, "serving": false}]}"#;
    assert!(refused(json).contains("use `never` instead of `false`"), "{}", refused(json));
    let mut player = player_at(3, 1, 0);
    let wrong = player.stop_when("unwritable <= 3s").map_err(|error| error.to_string());
    assert_eq!(wrong.map_err(|said| said.contains("`unwritable >= 10s`")), Err(true));
}

#[test]
fn an_unwritable_cluster_stops_the_run_to_the_microsecond() {
    let mut player = play("monitors 3\nseed 1\nat 0s boot\nat 12s pause 2");
    player.advance_to(Time::from_ms(11_000));
    for stop in ["never serving", "unwritable >= 2.5s"] {
        assert!(player.stop_when(stop).is_ok(), "{stop}");
    }
    let mut clock = Clock::default();
    clock.slow_down = false;
    let mut stopped = Vec::new();
    while stopped.len() < 2 && player.now() < Time::from_ms(20_000) {
        clock.play(16_667, &mut player);
        let hit = player.stopped();
        let hit = hit.map(|stop| (stop.words.clone(), player.now().0 / 1_000));
        stopped.extend(hit.filter(|hit| stopped.last().is_none_or(|last: &(String, u64)| last.0 != hit.0)));
    }
    let wanted = [("never serving", 12_000), ("unwritable >= 2.5s", 14_500)];
    assert_eq!(stopped, wanted.map(|(stop, ms)| (stop.to_owned(), ms)));
}
