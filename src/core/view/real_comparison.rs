//! How the outcome of a simulation differs from that of a real run.

use super::comparison::{Difference, MIN_BLOCKED_DIFFERENCE, Row, labels, leader_name, row, sentence};
use crate::experiment::Outcome;
use crate::experiment::real_run::RealRun;
use crate::mon::Span;
use crate::player::Player;
use crate::text::{Lang, Strings};

/// The outcomes of both up to the player's current time.
pub fn real_difference(player: &Player, real: &RealRun, lang: Lang) -> Difference {
    let [simulated_label, label] = labels(player.scenario(), lang);
    let simulated = row(player, simulated_label, lang);
    if real.events.is_empty() {
        let unknown = Row { label, leader: lang.owned(Strings::CompareUnknown), elections: 0, blocked: Span::ZERO };
        return Difference { sentence: lang.owned(Strings::RealUnreadable), rows: [simulated, unknown] };
    }
    let Outcome { leader, elections, blocked, .. } = real.outcome(player.now());
    let gap = Span(blocked.0.abs_diff(simulated.blocked.0));
    let longer = if blocked > simulated.blocked { Strings::RealBlockedLonger } else { Strings::RealBlockedShorter };
    let rows = [simulated, Row { label, leader: leader_name(player.scenario(), leader, lang), elections, blocked }];
    let blocked = (gap >= MIN_BLOCKED_DIFFERENCE).then(|| longer.with("span", lang.span_left(gap)).text(lang));
    Difference { sentence: blocked.unwrap_or_else(|| sentence(&rows, lang)), rows }
}
