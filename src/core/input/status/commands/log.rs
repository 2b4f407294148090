//! Parses the cluster log, which names the quorum after each election.

use super::super::facts::new_observation;
use super::super::summary::{ListedMon, Summary};
use super::{LineCursor, ParseResult, ParsedOutput};
use crate::input::observation::Fact;
use crate::text::Phrase;

/// Parses `mon.a is new leader, mons a,c in quorum (ranks 0,2)`.
pub(super) fn parse_text(lines: &LineCursor<'_>) -> Option<ParseResult> {
    const MAX_LINES_BEFORE: usize = 400;
    const MAX_LINES_AFTER: usize = 20;
    let members = parse_quorum(lines.current_line())?;
    let to_mon =
        |(rank, name): &(usize, &str), is_up| ListedMon { rank: Some(*rank), ..ListedMon::new(name, Some(is_up)) };
    let mut summary = Summary { command: "ceph log last", is_quorum_assumed: true, ..Summary::default() };
    summary.mons = members.iter().map(|member| to_mon(member, true)).collect();
    // Add the monitors that are out of quorum. This line omits their names, so look them up in earlier quorums.
    let mon_count =
        lines.lines_ahead(MAX_LINES_AFTER).iter().find_map(|line| parse_mon_count(line)).unwrap_or_default();
    let rank_limit = members.iter().map(|(rank, _)| *rank).max()?.max(mon_count).min(64);
    let missing_ranks: Vec<usize> =
        (0..rank_limit).filter(|rank| members.iter().all(|(member_rank, _)| member_rank != rank)).collect();
    let earlier_members: Vec<(usize, &str)> = match missing_ranks[..] {
        [] => Vec::new(),
        _ => lines.lines_above(MAX_LINES_BEFORE).filter_map(parse_quorum).flatten().collect(),
    };
    let mut has_unnamed_mon = false;
    for rank in missing_ranks {
        let earlier_member = earlier_members.iter().find(|(earlier_rank, name)| {
            *earlier_rank == rank && members.iter().all(|(_, member_name)| member_name != name)
        });
        let placeholder = format!("rank-{rank}");
        has_unnamed_mon |= earlier_member.is_none();
        summary.mons.push(to_mon(earlier_member.unwrap_or(&(rank, &placeholder)), false));
    }
    let mut result = summary.finish()?;
    if let Ok(ParsedOutput { listing: Some(listing), observations, .. }) = &mut result {
        let names = members.iter().map(|(_, name)| (*name).to_owned()).collect();
        observations.push(new_observation(Fact::UndatedVictory, names));
        listing.remarks.push(Phrase::GivenPastQuorum.into());
        listing.remarks.extend(has_unnamed_mon.then(|| Phrase::GivenUnnamed.into()));
    }
    Some(result)
}

/// Parses the total number of monitors from `1/3 mons down`.
fn parse_mon_count(line: &str) -> Option<usize> {
    line.split_once(" mons down")?.0.rsplit_once('/')?.1.parse().ok()
}

fn parse_quorum(line: &str) -> Option<Vec<(usize, &str)>> {
    let (names, rest) = line.split_once(", mons ")?.1.split_once(" in quorum (ranks ")?;
    let ranks: Option<Vec<usize>> = rest.split(')').next()?.split(',').map(|rank| rank.parse().ok()).collect();
    Some(ranks?.into_iter().zip(names.split(',')).collect())
}
