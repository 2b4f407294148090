//! Tests of the supported Rust API. They import only from the root of `monscope_core`, as a user's program does.

use std::error::Error;

use monscope_core::{Action, BadAction, DocError, How, MonId, Player, Scenario, Snapshot, Span, Time, parse_scenario};

const SCENARIO: &str = "title The night shift\nmonitors ash birch cedar dogwood elm\nat 12s kill ash\n";

fn states(snapshot: &Snapshot) -> String {
    let states: Vec<_> = snapshot.monitors.iter().map(|mon| format!("{}={}", mon.name, mon.state)).collect();
    states.join(" ")
}

fn wait(player: &mut Player, seconds: u64) {
    player.advance_to(player.now() + Span::from_secs(seconds));
}

#[test]
fn a_player_runs_the_script_and_seeks_back() -> Result<(), DocError> {
    let scenario: Scenario = parse_scenario(SCENARIO)?;
    let mut player = Player::new(scenario);

    player.advance_to(Time::from_ms(10_000));
    let started = player.snapshot();
    assert_eq!((started.at_ms, started.leader_mon), (10_000.0, Some(0)));
    assert_eq!(started.quorum_mons, [0, 1, 2, 3, 4]);
    assert_eq!(states(&started), "ash=leader birch=peon cedar=peon dogwood=peon elm=peon");

    wait(&mut player, 50);
    let crashed = player.snapshot();
    assert_eq!((crashed.at_ms, crashed.leader_mon), (60_000.0, Some(1)));
    assert_eq!(crashed.quorum_mons, [1, 2, 3, 4]);
    assert_eq!(states(&crashed), "ash=down birch=leader cedar=peon dogwood=peon elm=peon");

    player.seek(Time::from_ms(10_000));
    assert_eq!(states(&player.snapshot()), states(&started));
    assert!(!player.is_full());
    Ok(())
}

#[test]
fn applied_actions_take_effect_and_the_document_replays_them() -> Result<(), Box<dyn Error>> {
    let mut player = Player::new(parse_scenario(SCENARIO)?);
    wait(&mut player, 60);

    player.apply(Action::Restart(vec![MonId(0)]))?;
    player.apply(Action::Kill(vec![MonId(4)]))?;
    wait(&mut player, 60);
    let restarted = player.snapshot();
    assert_eq!((restarted.leader_mon, &restarted.quorum_mons[..]), (Some(0), &[0, 1, 2, 3][..]));
    assert_eq!(states(&restarted), "ash=leader birch=peon cedar=peon dogwood=peon elm=down");

    let groups = vec![vec![MonId(0), MonId(4)], vec![MonId(1), MonId(2), MonId(3)]];
    player.apply(Action::Partition { groups, how: How::Drop })?;
    wait(&mut player, 60);
    let end = player.snapshot();
    assert_eq!((end.leader, &end.quorum[..]), (Some(1), &[1, 2, 3][..]));
    assert_eq!(end.links.iter().filter(|link| link.cut).count(), 12);
    assert!(end.violations.is_empty());

    let mut replay = Player::new(parse_scenario(&player.document().to_text())?);
    replay.advance_to(player.now());
    let replayed = replay.snapshot();
    assert_eq!((replayed.epoch, replayed.leader, replayed.quorum), (end.epoch, end.leader, end.quorum));
    Ok(())
}

#[test]
fn an_action_on_an_unknown_monitor_is_refused() -> Result<(), DocError> {
    let mut player = Player::new(parse_scenario(SCENARIO)?);
    let error: Option<BadAction> = player.apply(Action::Kill(vec![MonId(9)])).err();
    assert!(error.is_some());
    Ok(())
}

#[test]
fn a_parse_error_has_its_line_and_column() {
    let error: DocError = parse_scenario("monitors 3\nat 12s kil 0").expect_err("`kil` is not an action");
    assert_eq!((error.line, error.column), (2, 8));
}
