//! Handles comparison results that are only lower bounds, because an outage continues or a run stopped early.

use super::comparison::Row;
use crate::mon::{Span, Time};
use crate::player::Player;
use crate::text::{Lang, Phrase};

/// Formats a row's blocked time, prefixed with `≥` if the outage has not ended or the run has stopped.
pub fn blocked_text(row: &Row, lang: Lang) -> String {
    let is_lower_bound =
        [Phrase::CompareNoLeader, Phrase::CompareUnknown].iter().any(|phrase| row.leader == lang.say(*phrase));
    format!("{}{}", if is_lower_bound && row.blocked > Span::ZERO { "≥" } else { "" }, lang.span_left(row.blocked))
}
