//! The liveness properties LIVE-1 to 5, each tested under its own preconditions.

mod connected;
mod majority;
mod patterns;

use std::collections::BTreeSet;

use monscope_core::mon::{Branch, Edition, MonId, RankSet, Span, State, Strategy, Time, Timer};
use monscope_core::player::Player;
use monscope_core::scenario::{By, Scenario, Scripted};
use monscope_core::sim::{Action, Event, EventKind, HealLink, How};
use monscope_test_support::cluster;
use monscope_test_support::dice::Dice;

type Variant = (Edition, Strategy);

const VARIANTS: [Variant; 4] = [
    (Edition::Luminous, Strategy::Classic),
    (Edition::Modern, Strategy::Classic),
    (Edition::Modern, Strategy::Disallow),
    (Edition::Modern, Strategy::Connectivity),
];

const CANDIDATE_TIMEOUT: Span = Span::from_secs(5);
const DEFERRAL_TIMEOUT: Span = Span::from_secs(6);
const PROBE_TIMEOUT: Span = Span::from_secs(2);
/// Time for a few round trips, at up to 60 ms per message.
const LATENCY_ALLOWANCE: Span = Span::from_ms(600);

/// `n` monitors that boot at 0 s.
fn cluster((edition, strategy): Variant, n: usize, seed: u64) -> Scenario {
    let mut scenario = cluster::scenario(n, seed);
    scenario.edition = edition;
    scenario.strategy = strategy;
    scenario.rank_order = scenario.default_rank_order();
    scenario
}

fn apply(player: &mut Player, action: Action) {
    let result = player.apply(action);
    result.expect("a valid action");
}

fn wait(player: &mut Player, span: Span) {
    player.advance_to(player.now() + span);
}

fn mon_ids(n: usize) -> Vec<MonId> {
    (0..n as u8).map(MonId).collect()
}

fn events_since(player: &Player, start: Time) -> impl Iterator<Item = &Event> {
    player.events().iter().filter(move |event| event.at >= start)
}

fn leader_and_quorum(player: &Player) -> Option<(MonId, RankSet)> {
    let world = player.world();
    world.leader().map(|leader| (leader, world.monitor(leader).quorum))
}

/// Returns the time of the last state change.
fn settled_at(player: &Player) -> Time {
    let events = player.events().iter().rev();
    let last = events.filter(|event| event.kind == EventKind::State).map(|event| event.at);
    last.max().unwrap_or(Time::ZERO)
}

/// Counts the rounds since `start` in which a proposal was dropped: by a probing monitor (proposals are not resent), or
/// by a peon whose connectivity scores did not justify an election.
fn count_wasted_rounds(player: &Player, start: Time) -> u64 {
    let drops_proposal =
        |event: &&Event| event.branches().any(|branch| matches!(branch, Branch::Gate3 | Branch::AConn2));
    let rounds: BTreeSet<u32> = events_since(player, start).filter(drops_proposal).map(|e| e.message_epoch).collect();
    rounds.len() as u64
}

fn assert_no_violations(player: &Player) {
    assert_eq!(player.world().violations(), [], "{}", player.document().to_text());
}

fn cut_at(scenario: &mut Scenario, at: Time, links: &[(u8, u8)]) {
    for (a, b) in links {
        let (from, to, both, how) = (MonId(*a), MonId(*b), true, How::Drop);
        scenario.script.push(Scripted { at, action: Action::Cut { from, to, both, how }, by: By::Author });
    }
}
