//! Fills `{reason}` in the story of a branch that a monitor can take for several reasons.

use monscope_core::mon::decision::Step;
use monscope_core::mon::tracker::ConnectionTracker;
use monscope_core::mon::{Branch, Monitor, Rank, Strategy};
use monscope_core::text::{LocalizedText, Phrase};

use super::values::{EventValues, format_score};
use crate::panels::why::scores::format_scores;
use crate::panels::why::values::sender_rank;
use crate::phrase;

struct Candidate {
    name: String,
    rank: Rank,
}

/// Returns the one reason that applied in `step`, with its numbers.
pub(super) fn find_reason(values: &EventValues<'_>, step: &Step) -> Option<LocalizedText> {
    use Branch::*;

    let monitor = &values.transition.before;
    let number = |name| find_number(values, step, name);
    Some(match step.branch {
        Propose5b | APrefix2b | AConn4b if number("epoch")? % 2 == 1 => phrase::ReasonElecting.into(),
        Propose5b | APrefix2b | AConn4b => phrase::ReasonInQuorum.with("mon", values.resolve_monitor("peer")?),
        ProbeTimeout if monitor.rank.is_none() => phrase::ReasonNotMember.with("mon", values.resolve_monitor("me")?),
        ProbeTimeout => phrase::ReasonFoundTooFew
            .with("mon", values.resolve_monitor("me")?)
            .with("needed", number("needed")? as u64)
            .with("count", number("alive")? as u64),
        Hack6 | Hack6Off | AAck3 => judge_votes(monitor, step.branch, number("acked_me")?.count_ones() as usize),
        AConn2 if number("best_scorer") == number("last_voted_for") => {
            phrase::ReasonBestScore.with("mon", values.name_of_rank(number("best_scorer")?))
        }
        AConn2 => {
            let margin = monitor.elector.modern()?.logic.ignore_propose_margin;
            phrase::ReasonSmallLead
                .with("lead", format_score(number("ahead")?))
                .with("margin", format_score((margin.get() * 1e9) as i64))
        }
        _ => explain_preference(values, step)?,
    })
}

fn find_number(values: &EventValues<'_>, step: &Step, name: &str) -> Option<i64> {
    values.find_value(name, Some(step)).map(|(_, value)| value)
}

/// Says what a candidate's number of votes means, after it has counted an ack.
fn judge_votes(candidate: &Monitor, branch: Branch, votes: usize) -> LocalizedText {
    let majority = candidate.monmap.majority();
    let waits_for_all = branch != Branch::Hack6Off;

    if votes == candidate.monmap.len() {
        phrase::ReasonAllVotes.into()
    } else if votes >= majority {
        LocalizedText::from(if waits_for_all { phrase::ReasonMajority } else { phrase::ReasonMajorityWins })
    } else if votes >= candidate.votes_needed() {
        phrase::ReasonAnyVotes.into()
    } else {
        let phrase = if waits_for_all { phrase::ReasonMinority } else { phrase::ReasonTooFewVotes };
        phrase.with("n", majority as u64)
    }
}

/// Explains a branch that compares the sender of a proposal with the monitor, or with the candidate that it has acked.
fn explain_preference(values: &EventValues<'_>, step: &Step) -> Option<LocalizedText> {
    use Branch::*;

    let me = Candidate { name: values.resolve_monitor("me")?, rank: values.transition.before.rank? };
    let sender = Candidate { name: values.resolve_monitor("peer")?, rank: sender_rank(*values)? };
    // `leader_acked` is -1 if the monitor has not voted.
    let acked_rank = u8::try_from(find_number(values, step, "leader_acked")?).ok();
    let acked = acked_rank.map(|rank| Candidate { name: values.name_of_rank(rank.into()), rank: Rank(rank) });

    let (winner, loser) = match step.branch {
        ADisallow2 | AConn7a | AConn7b1 | AConn7b2 => (sender, acked.unwrap_or(me)),
        ADisallow3 | AConn7b3 | AConn8 => (acked.unwrap_or(me), sender),
        _ => (me, sender),
    };
    compare(values, step.branch, winner, loser)
}

/// Says why the monitor prefers `winner`.
fn compare(values: &EventValues<'_>, branch: Branch, winner: Candidate, loser: Candidate) -> Option<LocalizedText> {
    let elector = values.transition.before.elector.modern()?;
    if elector.disallowed.contains(loser.rank) {
        return Some(phrase::ReasonDisallowed.with("mon", loser.name));
    }
    if winner.rank == loser.rank {
        return Some(phrase::ReasonSameVote.with("mon", winner.name));
    }

    let about = |phrase: Phrase, texts: &[String]| {
        phrase.with("mon", &winner.name).with("other", &loser.name).with("a", &texts[0]).with("b", &texts[1])
    };
    let ranks = [winner.rank, loser.rank];
    let rank_texts = ranks.map(|rank| rank.0.to_string());
    if elector.logic.strategy != Strategy::Connectivity {
        return Some(about(phrase::ReasonLowerRank, &rank_texts));
    }

    let tracker = deciding_tracker(values, branch)?;
    let scores = ranks.map(|rank| {
        let (score, _) = tracker.total(Some(rank));
        score
    });
    let score_texts = format_scores(&scores);
    if scores[0] == scores[1] {
        Some(about(phrase::ReasonTie, &rank_texts).with("score", &score_texts[0]))
    } else {
        Some(about(phrase::ReasonHigherScore, &score_texts))
    }
}

/// Returns the scores that `branch` compared. A step's own values are rounded, so they can show a false tie.
fn deciding_tracker<'a>(values: &EventValues<'a>, branch: Branch) -> Option<&'a ConnectionTracker> {
    let logic = &values.transition.before.elector.modern()?.logic;
    // `dispatch` merges the sender's scores before any handler reads them.
    let live = &values.transition.after.elector.modern()?.logic.peer_tracker;

    let joins_newer_epoch = || values.event.branches().any(|taken| taken == Branch::AConn3);
    match branch {
        Branch::AConn7b1 => logic.leader_tracker.as_ref(),
        Branch::AConn7b2 | Branch::AConn7b3 => Some(live),
        // Joining a newer epoch replaces the frozen scores with the live ones.
        _ if joins_newer_epoch() => Some(live),
        _ => Some(logic.stable_tracker.as_ref().unwrap_or(live)),
    }
}
