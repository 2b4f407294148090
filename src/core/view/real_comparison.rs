//! How the outcome of a simulation differs from that of a real run.

use super::comparison::{Difference, MIN_BLOCKED_DIFFERENCE, Row, labels, leader_name, row};
use crate::experiment::Outcome;
use crate::experiment::real_run::RealRun;
use crate::mon::Span;
use crate::player::Player;
use crate::scenario::{Change, Scenario};
use crate::text::{Lang, Phrase, Strings};

/// Compares the simulation with the real run, up to the player's current time.
pub fn real_difference(player: &Player, real: &RealRun, lang: Lang) -> Difference {
    let [simulated_label, label] = labels(player.scenario(), lang);
    let simulated = row(player, simulated_label, lang);
    if real.events.is_empty() {
        let unknown = Row { label, leader: lang.owned(Strings::CompareUnknown), elections: 0, blocked: Span::ZERO };
        return Difference { sentence: lang.owned(Strings::RealUnreadable), rows: [simulated, unknown] };
    }
    let Outcome { leader, elections, blocked, .. } = real.outcome(player.now());
    let gap = Span(blocked.0.abs_diff(simulated.blocked.0));
    let has_started =
        real.periods(|_, state| state.serving_leader().is_some()).iter().any(|(from, _)| *from <= player.now());
    let sentence = match (player.world().serving(), leader) {
        _ if !has_started => Strings::RealStarting,
        _ if gap >= MIN_BLOCKED_DIFFERENCE && blocked > simulated.blocked => Strings::RealBlockedLonger,
        _ if gap >= MIN_BLOCKED_DIFFERENCE => Strings::RealBlockedShorter,
        (Some(_), None) => Strings::RealOnlySimulatedLeader,
        (None, Some(_)) => Strings::RealOnlyRealLeader,
        (simulated_leader, real_leader) if simulated_leader != real_leader => Strings::RealLeadersDiffer,
        _ if elections != simulated.elections => Strings::RealElectionsDiffer,
        _ => Phrase::CompareSame,
    };
    let rows = [simulated, Row { label, leader: leader_name(player.scenario(), leader, lang), elections, blocked }];
    Difference { sentence: sentence.with("span", lang.span_left(gap)).text(lang), rows }
}

pub fn has_real_run(scenario: &Scenario) -> bool {
    scenario.compare.iter().any(|change| matches!(change, Change::Real(_)))
}

/// Returns a caption prefix that marks an exported image as simulated, if its title and notes also describe a real run.
pub(super) fn image_label(scenario: &Scenario, lang: Lang) -> Option<String> {
    has_real_run(scenario).then(|| [lang.say(Strings::RealSimulated), " · "].concat())
}
