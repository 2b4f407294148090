//! Clusters for tests.

use monscope_core::input;
use monscope_core::mon::{Span, Time};
use monscope_core::scenario::{By, Scenario, Scripted};
use monscope_core::sim::Action;

/// A cluster of `n` monitors that all boot at 0 s, with a latency of 20 to 60 ms.
pub fn scenario(n: usize, seed: u64) -> Scenario {
    let mut scenario = Scenario { seed, ..Scenario::of(n) };
    scenario.network.latency = (Span::from_ms(20), Span::from_ms(60));
    scenario.script.push(Scripted { at: Time::ZERO, action: Action::Boot(Vec::new()), by: By::Author });
    scenario
}

/// Parses a scenario that must be valid.
pub fn read(document: &str) -> Scenario {
    match input::read(document) {
        Ok(scenario) => scenario,
        Err(error) => panic!("{error}\n{document}"),
    }
}
