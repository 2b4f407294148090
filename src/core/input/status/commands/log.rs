//! Parses the cluster log, which names the quorum after each election.

use super::super::named::{Mon, Named};
use super::{Found, Lines, Parsed};
use crate::text::Phrase;

/// Parses `mon.a is new leader, mons a,c in quorum (ranks 0,2)`.
pub(super) fn text(lines: &Lines<'_>) -> Option<Found> {
    const LENGTH: usize = 400;
    const SOON: usize = 20;
    let members = quorum(lines.this())?;
    let mon = |(rank, name): &(usize, &str), is_up| Mon { rank: Some(*rank), ..Mon::new(name, Some(is_up)) };
    let mut named = Named { command: "ceph log last", is_quorum_assumed: true, ..Named::default() };
    named.mons = members.iter().map(|member| mon(member, true)).collect();
    // Add the ranks that are out of quorum. An earlier quorum may provide their names.
    let all = lines.on(SOON).iter().find_map(|line| count(line)).unwrap_or_default();
    let most = members.iter().map(|(rank, _)| *rank).max()?.max(all).min(64);
    let missing: Vec<usize> = (0..most).filter(|rank| members.iter().all(|(known, _)| known != rank)).collect();
    let earlier: Vec<(usize, &str)> = match missing[..] {
        [] => Vec::new(),
        _ => lines.above(LENGTH).filter_map(quorum).flatten().collect(),
    };
    let mut is_unnamed = false;
    for rank in missing {
        let known = earlier.iter().find(|(other, name)| *other == rank && members.iter().all(|(_, one)| one != name));
        let unnamed = format!("rank-{rank}");
        is_unnamed |= known.is_none();
        named.mons.push(mon(known.unwrap_or(&(rank, &unnamed)), false));
    }
    let mut found = named.finish()?;
    if let Ok(Parsed { listing: Some(listing), .. }) = &mut found {
        listing.remarks.push(Phrase::GivenPastQuorum.into());
        listing.remarks.extend(is_unnamed.then(|| Phrase::GivenUnnamed.into()));
    }
    Some(found)
}

/// Parses the total number of monitors from `1/3 mons down`.
fn count(line: &str) -> Option<usize> {
    line.split_once(" mons down")?.0.rsplit_once('/')?.1.parse().ok()
}

fn quorum(line: &str) -> Option<Vec<(usize, &str)>> {
    let (names, rest) = line.split_once(", mons ")?.1.split_once(" in quorum (ranks ")?;
    let ranks: Option<Vec<usize>> = rest.split(')').next()?.split(',').map(|rank| rank.parse().ok()).collect();
    Some(ranks?.into_iter().zip(names.split(',')).collect())
}
