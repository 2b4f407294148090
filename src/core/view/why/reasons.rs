//! Fills `{reason}` in the story of a branch that a monitor can take for several reasons.

use super::values::{EventValues, format_score};
use crate::mon::decision::Step;
use crate::mon::tracker::ConnectionTracker;
use crate::mon::{Branch, Rank, Strategy};
use crate::text::{Phrase, Said};
use crate::view::code::variables::{format_scores, sender_rank};

struct Candidate {
    name: String,
    rank: Rank,
}

/// Returns the one reason that applied in `step`, with its numbers.
pub(super) fn find_reason(values: &EventValues<'_>, step: &Step) -> Option<Said> {
    use Branch::*;
    let monitor = &values.transition.before;
    let number = |name| values.find_value(name, Some(step)).map(|(_, value)| value);
    Some(match step.branch {
        Propose5b | APrefix2b | AConn4b if number("epoch")? % 2 == 1 => Phrase::ReasonElecting.into(),
        Propose5b | APrefix2b | AConn4b => Phrase::ReasonInQuorum.with("mon", values.resolve_monitor("peer")?),
        ProbeTimeout if monitor.rank.is_none() => Phrase::ReasonNotMember.with("mon", values.resolve_monitor("me")?),
        ProbeTimeout => Phrase::ReasonFoundTooFew
            .with("mon", values.resolve_monitor("me")?)
            .with("needed", number("needed")? as u64)
            .with("count", number("alive")? as u64),
        Hack6 | Hack6Off | AAck3 => match number("acked_me")?.count_ones() as usize {
            votes if votes == monitor.monmap.len() => Phrase::ReasonAllVotes.into(),
            votes if votes >= monitor.monmap.majority() && step.branch == Hack6Off => Phrase::ReasonMajorityWins.into(),
            votes if votes >= monitor.monmap.majority() => Phrase::ReasonMajority.into(),
            votes if votes >= monitor.votes_needed() => Phrase::ReasonAnyVotes.into(),
            _ if step.branch == Hack6Off => Phrase::ReasonTooFewVotes.with("n", monitor.monmap.majority() as u64),
            _ => Phrase::ReasonMinority.with("n", monitor.monmap.majority() as u64),
        },
        AConn2 if number("best_scorer") == number("last_voted_for") => {
            Phrase::ReasonBestScore.with("mon", values.name_of_rank(number("best_scorer")?))
        }
        AConn2 => {
            let margin = monitor.elector.modern()?.logic.ignore_propose_margin;
            Phrase::ReasonSmallLead
                .with("lead", format_score(number("ahead")?))
                .with("margin", format_score((margin.get() * 1e9) as i64))
        }
        branch => {
            let me = Candidate { name: values.resolve_monitor("me")?, rank: monitor.rank? };
            let sender = Candidate { name: values.resolve_monitor("peer")?, rank: sender_rank(*values)? };
            let vote = u8::try_from(number("leader_acked")?).ok();
            let vote = vote.map(|rank| Candidate { name: values.name_of_rank(rank.into()), rank: Rank(rank) });
            let (winner, loser) = match branch {
                ADisallow2 | AConn7a | AConn7b1 | AConn7b2 => (sender, vote.unwrap_or(me)),
                ADisallow3 | AConn7b3 | AConn8 => (vote.unwrap_or(me), sender),
                _ => (me, sender),
            };
            compare(values, branch, winner, loser)?
        }
    })
}

/// Says why the monitor prefers `winner`.
fn compare(values: &EventValues<'_>, branch: Branch, winner: Candidate, loser: Candidate) -> Option<Said> {
    let elector = values.transition.before.elector.modern()?;
    if elector.disallowed.contains(loser.rank) {
        return Some(Phrase::ReasonDisallowed.with("mon", loser.name));
    }
    if winner.rank == loser.rank {
        return Some(Phrase::ReasonSameVote.with("mon", winner.name));
    }
    let about = |phrase: Phrase, texts: &[String]| {
        phrase.with("mon", &winner.name).with("other", &loser.name).with("a", &texts[0]).with("b", &texts[1])
    };
    let ranks = [winner.rank, loser.rank];
    let rank_texts = ranks.map(|rank| rank.0.to_string());
    if elector.logic.strategy != Strategy::Connectivity {
        return Some(about(Phrase::ReasonLowerRank, &rank_texts));
    }
    let tracker = deciding_tracker(values, branch)?;
    let scores = ranks.map(|rank| tracker.total(Some(rank)).0);
    let score_texts = format_scores(&scores);
    Some(if scores[0] == scores[1] {
        about(Phrase::ReasonTie, &rank_texts).with("score", &score_texts[0])
    } else {
        about(Phrase::ReasonHigherScore, &score_texts)
    })
}

/// Returns the scores that `branch` compared. A step's own values are rounded, so they can show a false tie.
fn deciding_tracker<'a>(values: &EventValues<'a>, branch: Branch) -> Option<&'a ConnectionTracker> {
    let logic = &values.transition.before.elector.modern()?.logic;
    // `dispatch` merges the sender's scores before any handler reads them.
    let live = &values.transition.after.elector.modern()?.logic.peer_tracker;
    match branch {
        Branch::AConn7b1 => logic.leader_tracker.as_ref(),
        Branch::AConn7b2 | Branch::AConn7b3 => Some(live),
        _ if values.event.branches().any(|taken| taken == Branch::AConn3) => Some(live),
        _ => logic.stable_tracker.as_ref().or(Some(live)),
    }
}
