//! The verdict on a run that stops at a limit.

use monscope_core::experiment::simulation::Simulation;
use monscope_core::input;
use monscope_core::mon::{MonId, Time};
use monscope_core::player::Player;
use monscope_core::sim::Action;
use monscope_core::sim::limits::{Limit, MAX_EVENTS_PER_SECOND};
use monscope_core::text::Lang;
use monscope_view::source::Source;
use monscope_view::stage::headline::stage_verdict;

const PROBE_LOOP: &str = "monitors 3\nlatency 0ms\nat 5s quorum exit c\nat 15s boot d";

const ELECTION_LOOP: &str = "monitors 3\nlatency 0ms\nat 0s filter a - c victory";

const MAX_QUEUE_LEN: usize = 1_000;

fn secs(seconds: u64) -> Time {
    Time::from_ms(seconds * 1_000)
}

/// Plays a scenario, and checks the size of the queue after every step.
fn play(text: &str, until: Time) -> Player {
    let mut player = Player::new(input::read(text).expect("a valid scenario"));
    while player.next_at().is_some_and(|at| at <= until) {
        player.process_next();
        assert!(player.world().queue_len() <= MAX_QUEUE_LEN, "{text}");
    }
    player.advance_to(until);
    player
}

#[test]
fn a_loop_without_latency_stops_at_the_limit_and_says_so() {
    for text in [PROBE_LOOP, ELECTION_LOOP] {
        let player = play(text, secs(20));
        assert_eq!(player.world().reached_limit(), Some(Limit::EventsPerSecond), "{text}");
        assert!(player.world().last_event() < MAX_EVENTS_PER_SECOND + 10_000, "{text}");

        let verdict = stage_verdict(&player.scene(), player.now(), Lang::En);
        assert!(verdict.headline.text().starts_with("Simulation stopped at"), "{verdict:?}");
        assert!(verdict.line.text().contains("events in one simulated second"), "{verdict:?}");

        let mut simulation = Simulation::from_scenario(player.scenario());
        simulation.advance_to(secs(20));
        assert_eq!(simulation.world.hash(), player.world().hash(), "an experiment stops at the same event");
        simulation.apply(&Action::Kill(vec![MonId(0)])).expect("a valid action");
        assert!(simulation.has_reached_limit(), "a later action does not resume the run");
    }
}
