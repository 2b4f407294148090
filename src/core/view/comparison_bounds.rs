//! The outcomes of a comparison that are not final: an outage continues, or a run has stopped.

use super::comparison::Row;
use crate::mon::{Span, Time};
use crate::player::Player;
use crate::text::{Lang, Phrase, Strings};

/// When a limit on events or messages stopped the run, if that was before its current time.
pub fn stopped_at(player: &Player) -> Option<Time> {
    player.events().last().map(|event| event.at).filter(|at| player.is_full() && *at < player.now())
}

/// A row's time blocked, with `≥` if the outage has not ended or the run has stopped.
pub fn blocked_text(row: &Row, lang: Lang) -> String {
    let is_open = [Phrase::CompareNoLeader, Strings::CompareUnknown].iter().any(|it| row.leader == lang.say(*it));
    format!("{}{}", if is_open && row.blocked > Span::ZERO { "≥" } else { "" }, lang.span_left(row.blocked))
}
