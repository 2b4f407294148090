//! Tests that the scenario that `replay_scenario` derives from logs reproduces their pattern of elections.

use monscope_core::input::read as read_scenario;
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_diagnosis::evidence::logs::replay_scenario;

use super::{load, read};

/// Returns the election winners in the recording, the winners in its simulation, and the scenario's text.
fn recorded_and_simulated_winners(cluster: &str) -> (Vec<String>, Vec<String>, String) {
    let files = ["a", "b", "c", "d", "e"].map(|mon| format!("mon.{mon}.log.gz"));
    let logs = files.clone().map(|file| load(&format!("field/{cluster}/{file}")));
    let run = read(files.iter().map(String::as_str).zip(logs.iter().map(|log| &log[..])));
    let recorded = run.elections.iter().filter_map(|election| Some(run.name(election.won_by?).to_owned())).collect();

    let scenario = replay_scenario(&run).expect("the logs show a fault");
    let text = scenario.to_text();
    assert_eq!(read_scenario(&text).expect("a valid scenario").to_text(), text);
    let last_action_at = scenario.timeline().last().map_or(Time::ZERO, |scripted| scripted.at);
    let names: Vec<String> = scenario.monitors.iter().map(|mon| mon.name.clone()).collect();
    let mut player = Player::new(scenario);
    player.advance_to(Time(last_action_at.0 + 30_000_000));
    let victories = player.events().iter().map(|event| player.event_view(event)).filter(|view| view.kind == "victory");
    // Skip the simulation's startup election.
    let simulated = victories.skip(1).filter_map(|view| names.get(usize::from(view.mon?)).cloned()).collect();
    (recorded, simulated, text)
}

#[test]
fn the_simulation_has_the_recorded_sequence_of_leaders() {
    for cluster in ["S2-S3", "S4-S5", "S8"] {
        let (mut recorded, mut simulated, text) = recorded_and_simulated_winners(cluster);
        recorded.dedup();
        simulated.dedup();
        assert_eq!(recorded, simulated, "{cluster}\n{text}");
    }
}

#[test]
fn the_simulation_reproduces_the_election_storm_of_a_broken_link() {
    let (recorded, simulated, text) = recorded_and_simulated_winners("S11");
    assert!(recorded.len() > 10 && simulated.len() > 10, "{simulated:?}\n{text}");
}
