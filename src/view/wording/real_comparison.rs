//! Compares the outcome of a simulation with a recorded run of real Ceph monitors.

use monscope_core::experiment::Outcome;
use monscope_core::experiment::real_run::RealRun;
use monscope_core::mon::{Span, Time};
use monscope_core::player::Player;
use monscope_core::scenario::Scenario;
use monscope_core::text::{Lang, Phrase};

use super::comparison::{ComparisonSummary, Leader, MIN_BLOCKED_DIFFERENCE, RunResult, labels};
use crate::phrase;

impl ComparisonSummary {
    /// Compares the simulation with the real run, up to the player's current time.
    pub fn with_real_run(player: &Player, real_run: &RealRun, lang: Lang) -> Self {
        let [simulated_label, real_label] = labels(player.scenario(), lang);
        let simulated_row = RunResult::new(player, simulated_label);
        if real_run.events.is_empty() {
            let unknown_row =
                RunResult { label: real_label, leader: Leader::Unknown, elections: 0, blocked: Span::ZERO };
            return Self { sentence: lang.owned(phrase::RealUnreadable), rows: [simulated_row, unknown_row] };
        }

        let real = real_run.outcome(player.now());
        let blocked_time_gap = Span(real.blocked.as_micros().abs_diff(simulated_row.blocked.as_micros()));
        let sentence = if !has_had_leader(real_run, player.now()) {
            phrase::RealStarting
        } else if blocked_time_gap < MIN_BLOCKED_DIFFERENCE {
            compare_elections(player, &simulated_row, real_run, &real)
        } else if real.blocked > simulated_row.blocked {
            phrase::RealBlockedLonger
        } else {
            phrase::RealBlockedShorter
        };

        let real_row = RunResult {
            label: real_label,
            leader: Leader::new(player.scenario(), real.leader),
            elections: real.elections,
            blocked: real.blocked,
        };
        let sentence = sentence.with("span", lang.span_left(blocked_time_gap)).text(lang);
        Self { sentence, rows: [simulated_row, real_row] }
    }
}

fn has_had_leader(real_run: &RealRun, now: Time) -> bool {
    real_run.periods(|_, state| state.serving_leader().is_some()).iter().any(|(from, _)| *from <= now)
}

/// Names the first difference, in this order: the leader, the number of elections, and the monitors' states.
fn compare_elections(player: &Player, simulated: &RunResult, real_run: &RealRun, real: &Outcome) -> Phrase {
    match (player.world().serving(), real.leader) {
        (Some(_), None) => return phrase::RealOnlySimulatedLeader,
        (None, Some(_)) => return phrase::RealOnlyRealLeader,
        (simulated_leader, real_leader) if simulated_leader != real_leader => return phrase::RealLeadersDiffer,
        _ => {}
    }
    if real.elections != simulated.elections {
        return phrase::RealElectionsDiffer;
    }

    let real_state = real_run.state_at(player.now());
    let states_differ =
        player.world().monitors().iter().any(|monitor| monitor.state != real_state.monitor(monitor.id).state);
    if states_differ { phrase::RealStatesDiffer } else { phrase::CompareSame }
}

/// Returns a caption prefix that labels an exported image as simulated. Returns `None` unless the scenario is compared
/// with a real run, for which the image could be mistaken.
pub(crate) fn simulated_caption_prefix(scenario: &Scenario, lang: Lang) -> Option<String> {
    scenario.has_real_run().then(|| [lang.text(phrase::RealSimulated), " · "].concat())
}
