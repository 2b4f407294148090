//! Builds the status line of a monitor's label, which says what the monitor has or is waiting for.

use monscope_core::mon::{State, Time};
use monscope_core::text::{Lang, Line, Phrase, thousandths};

use super::label::{Detail, LabelContext, state_tone};
use super::scene::{MonScene, Scene};
use crate::phrase;
use crate::wording::reword;

/// The leader's label lists its quorum by name only if all monitor names total at most this many characters. Otherwise
/// it shows the quorum size.
const MAX_QUORUM_CHARS: usize = 20;

/// Returns the last line of a label, such as the monitor's votes, quorum or pending timeout.
pub(super) fn status_line(mon: &MonScene, detail: Detail, context: LabelContext<'_>) -> Line {
    let Some(state) = mon.state else {
        return Line::default();
    };
    if mon.paused {
        return format_status(phrase::LabelPaused, mon, context);
    }

    let has_timer = mon.timer.is_some_and(|timer| timer.at.is_some());
    let phrase = match (state, detail) {
        (State::Down, Detail::Full) => return down_reason_line(mon, context.lang),
        (State::Probing, _) if detail != Detail::Tiny => return probing_line(mon, context),
        (State::Synchronizing, Detail::Full) => Some(phrase::LabelCopies),
        (State::Leader, _) => leader_phrase(mon, detail, context.scene),
        (State::Peon, Detail::Full) if has_timer => Some(phrase::LabelLease),
        (State::Peon, Detail::Short) if has_timer => Some(phrase::ShortLease),
        (State::Electing, _) => electing_phrase(mon, detail, has_timer, context),
        _ => None,
    };
    phrase.map_or_else(Line::default, |phrase| format_status(phrase, mon, context))
}

fn leader_phrase(mon: &MonScene, detail: Detail, scene: &Scene) -> Option<Phrase> {
    let is_stale = scene.annotations.is_outdated(mon.id) || (mon.active && !scene.is_working_leader(mon.id));
    if is_stale {
        return Some(phrase::LabelStale);
    }
    if detail == Detail::Tiny {
        return None;
    }

    // Measure all names rather than only the quorum's, so that the widest label is known in advance.
    let names_length: usize = scene.monitors.iter().map(|monitor| monitor.name.len() + 1).sum();
    Some(if names_length <= MAX_QUORUM_CHARS { phrase::LabelQuorum } else { phrase::LabelQuorumOf })
}

fn electing_phrase(mon: &MonScene, detail: Detail, has_timer: bool, context: LabelContext<'_>) -> Option<Phrase> {
    if !mon.participating {
        return Some(phrase::LabelNoPart);
    }
    if mon.electing_me {
        return match detail {
            Detail::Tiny if context.is_small_cluster() => None,
            Detail::Tiny => Some(phrase::TinyVotes),
            Detail::Full if has_timer => Some(phrase::LabelVotes),
            _ => Some(phrase::LabelVotesAlone),
        };
    }
    if mon.leader_acked.is_some() {
        return Some(voter_phrase(detail, has_timer));
    }
    has_timer.then_some(phrase::LabelWaits)
}

/// Fills in the placeholders of any status phrase.
fn format_status(phrase: Phrase, mon: &MonScene, context: LabelContext<'_>) -> Line {
    let time_left = time_left(mon, context).unwrap_or_default();
    let quorum_names =
        if mon.state == Some(State::Leader) { context.scene.names_of(mon.quorum) } else { String::new() };
    let acked_name = mon.leader_acked.map_or("", |rank| context.scene.name_of_rank(rank));
    reword(phrase, context.hidden)
        .with("left", time_left.as_str())
        .with("votes", mon.acked_me.len() as u64)
        .with("need", context.votes_needed() as u64)
        .with("all", context.monmap_size() as u64)
        .with("n", mon.quorum.len() as u64)
        .with("quorum", &quorum_names)
        .with("mon", acked_name)
        .toned_line(state_tone(mon), context.lang)
}

pub(super) fn time_left(mon: &MonScene, context: LabelContext<'_>) -> Option<String> {
    let deadline = mon.timer?.at?;
    Some(context.lang.span_left(deadline.since(context.scene.now)))
}

/// Chooses a voter's status line. If only one fits, the time left matters more than the vote, which an arrow shows.
const fn voter_phrase(detail: Detail, has_timer: bool) -> Phrase {
    match (detail, has_timer) {
        (Detail::Full, true) => phrase::LabelAcked,
        (Detail::Short, true) => phrase::ShortAcked,
        (Detail::Full | Detail::Short, false) => phrase::LabelAckedAlone,
        (_, true) => phrase::TinyTimeLeft,
        (_, false) => phrase::TinyAcked,
    }
}

/// Says how many more monitors must answer a probe before this one can call an election.
fn probing_line(mon: &MonScene, context: LabelContext<'_>) -> Line {
    let count = context.votes_needed().saturating_sub(mon.outside_quorum);
    let phrase = match count {
        0 => return Line::default(),
        1 => phrase::LabelNeedsReply,
        _ => phrase::LabelNeedsReplies,
    };
    reword(phrase, context.hidden).with("count", count as u64).line(context.lang)
}

fn down_reason_line(mon: &MonScene, lang: Lang) -> Line {
    let Some(down) = mon.down else {
        return Line::default();
    };

    let phrase = if down.killed {
        phrase::LabelKilled
    } else if down.since == Time::ZERO {
        phrase::LabelNotBooted
    } else {
        phrase::LabelStopped
    };
    phrase.with("at", thousandths(down.since.as_micros())).line(lang)
}
