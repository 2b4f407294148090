//! Parses the cluster log, which names the quorum after each election.

use super::super::facts::new_observation;
use super::super::summary::{ListedMon, Summary};
use super::{LineCursor, ParseResult, ParsedOutput};
use crate::status_import::observation::Fact;
use crate::text::phrase;

#[derive(Clone, Copy)]
struct RankedName<'a> {
    rank: usize,
    name: &'a str,
}

impl RankedName<'_> {
    fn to_listed_mon(self, is_up: bool) -> ListedMon {
        ListedMon { rank: Some(self.rank), ..ListedMon::new(self.name, Some(is_up)) }
    }
}

/// Parses `mon.a is new leader, mons a,c in quorum (ranks 0,2)`.
pub(super) fn parse_text(lines: &LineCursor<'_>) -> Option<ParseResult> {
    const MAX_LINES_BEFORE: usize = 400;
    let members = parse_quorum(lines.current_line())?;
    let mut mons: Vec<ListedMon> = members.iter().map(|member| member.to_listed_mon(true)).collect();

    // Add the monitors that are out of quorum. This line omits their names, so look them up in earlier quorums.
    let missing_ranks = missing_ranks(lines, &members)?;
    let mut former_members = Vec::new();
    if !missing_ranks.is_empty() {
        let earlier_members = lines.lines_above(MAX_LINES_BEFORE).filter_map(parse_quorum).flatten();
        former_members.extend(earlier_members);
    }
    let is_absent = |name: &str| members.iter().all(|member| member.name != name);
    let mut has_unnamed_mon = false;
    for rank in missing_ranks {
        if let Some(former) = former_members.iter().find(|former| former.rank == rank && is_absent(former.name)) {
            mons.push(former.to_listed_mon(false));
        } else {
            let unnamed = RankedName { rank, name: &format!("rank-{rank}") }.to_listed_mon(false);
            mons.push(ListedMon { has_placeholder_name: true, ..unnamed });
            has_unnamed_mon = true;
        }
    }

    let mut result =
        Summary { command: "ceph log last", mons, is_quorum_assumed: true, ..Summary::default() }.finish()?;
    if let Ok(ParsedOutput { listing: Some(listing), observations, .. }) = &mut result {
        let names = members.iter().map(|member| member.name.to_owned()).collect();
        observations.push(new_observation(Fact::UndatedVictory, names));
        listing.remarks.push(phrase::GivenPastQuorum.into());
        if has_unnamed_mon {
            listing.remarks.push(phrase::GivenUnnamed.into());
        }
    }
    Some(result)
}

/// Returns the ranks that are not in the quorum. The highest rank, or a later health check, shows how many there are.
fn missing_ranks(lines: &LineCursor<'_>, members: &[RankedName<'_>]) -> Option<Vec<usize>> {
    const MAX_LINES_AFTER: usize = 20;
    /// Bounds the work on damaged input, which can claim any rank or count.
    const MAX_MONITORS: usize = 64;

    let highest_rank = members.iter().map(|member| member.rank).max()?;
    let reported_count = lines.lines_ahead(MAX_LINES_AFTER).iter().find_map(|line| parse_mon_count(line)).unwrap_or(0);
    let mon_count = highest_rank.saturating_add(1).max(reported_count).min(MAX_MONITORS);
    Some((0..mon_count).filter(|rank| members.iter().all(|member| member.rank != *rank)).collect())
}

/// Parses the total number of monitors from `1/3 mons down`.
fn parse_mon_count(line: &str) -> Option<usize> {
    let (before, _) = line.split_once(" mons down")?;
    let (_, total) = before.rsplit_once('/')?;
    total.parse().ok()
}

fn parse_quorum(line: &str) -> Option<Vec<RankedName<'_>>> {
    let (_, rest) = line.split_once(", mons ")?;
    let (names, rest) = rest.split_once(" in quorum (ranks ")?;
    let rank_list = rest.split(')').next()?;
    let ranks: Vec<usize> = rank_list.split(',').map(|rank| rank.parse().ok()).collect::<Option<_>>()?;
    Some(ranks.into_iter().zip(names.split(',')).map(|(rank, name)| RankedName { rank, name }).collect())
}
