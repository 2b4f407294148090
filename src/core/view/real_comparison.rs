//! Compares the outcome of a simulation with a recorded run of real Ceph monitors.

use super::comparison::{Difference, MIN_BLOCKED_DIFFERENCE, Row, build_row, labels, leader_name};
use crate::experiment::Outcome;
use crate::experiment::real_run::RealRun;
use crate::mon::Span;
use crate::player::Player;
use crate::scenario::Scenario;
use crate::text::{Lang, Phrase};

/// Compares the simulation with the real run, up to the player's current time.
pub fn compare_with_real_run(player: &Player, real_run: &RealRun, lang: Lang) -> Difference {
    let [simulated_label, real_label] = labels(player.scenario(), lang);
    let simulated_row = build_row(player, simulated_label, lang);
    if real_run.events.is_empty() {
        let unknown_row =
            Row { label: real_label, leader: lang.owned(Phrase::CompareUnknown), elections: 0, blocked: Span::ZERO };
        return Difference { sentence: lang.owned(Phrase::RealUnreadable), rows: [simulated_row, unknown_row] };
    }
    let Outcome { leader, elections, blocked, .. } = real_run.outcome(player.now());
    let blocked_time_gap = Span(blocked.0.abs_diff(simulated_row.blocked.0));
    let has_had_real_leader =
        real_run.periods(|_, state| state.serving_leader().is_some()).iter().any(|(from, _)| *from <= player.now());
    let sentence = match (player.world().serving(), leader) {
        _ if !has_had_real_leader => Phrase::RealStarting,
        _ if blocked_time_gap >= MIN_BLOCKED_DIFFERENCE && blocked > simulated_row.blocked => Phrase::RealBlockedLonger,
        _ if blocked_time_gap >= MIN_BLOCKED_DIFFERENCE => Phrase::RealBlockedShorter,
        (Some(_), None) => Phrase::RealOnlySimulatedLeader,
        (None, Some(_)) => Phrase::RealOnlyRealLeader,
        (simulated_leader, real_leader) if simulated_leader != real_leader => Phrase::RealLeadersDiffer,
        _ if elections != simulated_row.elections => Phrase::RealElectionsDiffer,
        _ => Phrase::CompareSame,
    };
    let rows = [
        simulated_row,
        Row { label: real_label, leader: leader_name(player.scenario(), leader, lang), elections, blocked },
    ];
    Difference { sentence: sentence.with("span", lang.span_left(blocked_time_gap)).text(lang), rows }
}

/// Returns a caption prefix that labels an exported image as simulated. Returns `None` unless the scenario is compared
/// with a real run, for which the image could be mistaken.
pub(super) fn simulated_caption_prefix(scenario: &Scenario, lang: Lang) -> Option<String> {
    scenario.has_real_run().then(|| [lang.say(Phrase::RealSimulated), " · "].concat())
}
