//! A program written against the documented API of `monscope-core` at 9464ffa1. `library.out` is its output.

use monscope_core::{Action, BadAction, DocError, How, MonId, Player, Scenario, Snapshot, Span, Time, parse_scenario};

const SCENARIO: &str = "title The night shift\nmonitors ash birch cedar dogwood elm\nat 12s kill ash\n";

fn print(label: &str, snapshot: &Snapshot) {
    let states: Vec<String> = snapshot.monitors.iter().map(|mon| format!("{}={}", mon.name, mon.state)).collect();
    println!("{label} at {} ms: leader {:?}, quorum {:?}", snapshot.at_ms, snapshot.leader_mon, snapshot.quorum_mons);
    println!("  {}", states.join(" "));
}

fn wait(player: &mut Player, seconds: u64) {
    player.advance_to(player.now() + Span::from_secs(seconds));
}

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let scenario: Scenario = parse_scenario(SCENARIO)?;
    let mut player = Player::new(scenario);
    player.advance_to(Time::from_ms(10_000));
    print("started", &player.snapshot());
    wait(&mut player, 50);
    print("after the crash", &player.snapshot());

    player.apply(Action::Restart(vec![MonId(0)]))?;
    player.apply(Action::Kill(vec![MonId(4)]))?;
    wait(&mut player, 60);
    print("after the restart", &player.snapshot());

    let groups = vec![vec![MonId(0), MonId(4)], vec![MonId(1), MonId(2), MonId(3)]];
    player.apply(Action::Partition { groups, how: How::Drop })?;
    wait(&mut player, 60);
    let end = player.snapshot();
    println!("partitioned: leader {:?}, quorum {:?}", end.leader, end.quorum);
    println!("  cut links: {}, violations: {}", end.links.iter().filter(|link| link.cut).count(), end.violations.len());

    let refused: Option<BadAction> = player.apply(Action::Kill(vec![MonId(9)])).err();
    println!("an unknown monitor is refused: {}", refused.is_some());

    let mut replay = Player::new(parse_scenario(&player.document().to_text())?);
    replay.advance_to(player.now());
    let again = replay.snapshot();
    println!(
        "the recorded run replays: {}",
        (again.epoch, again.leader, again.quorum) == (end.epoch, end.leader, end.quorum)
    );

    let error: DocError = parse_scenario("monitors 3\nat 12s kil 0").unwrap_err();
    println!("a mistake at line {}, column {}", error.line, error.column);
    Ok(())
}
