//! When no map could be updated.

use crate::input::logs::analysis::incidents::{Incident, Timeline};
use crate::input::logs::analysis::stalls::Stall;
use crate::input::logs::parse::instant::Instant;
use crate::input::logs::run::{Election, Kind, Outage, Reason};

const SECOND: i64 = 1_000_000;
/// The leader waits that long for the answers to a write.
const ACCEPT: i64 = 10_000_000;
/// Peons wait as long for their leader.
const LEASE: i64 = 10_000_000;
const ENDS: [Kind; 5] = [Kind::Stop, Kind::Shutdown, Kind::Crash, Kind::DiskFull, Kind::OutOfMemory];
const LOSSES: [Kind; 7] =
    [Kind::Stop, Kind::Lost, Kind::CutOff, Kind::Freeze, Kind::BrokenLink, Kind::Shutdown, Kind::OutOfMemory];

pub(in crate::input) fn find(elections: &[Election], incidents: &[Incident], stalls: &[Stall]) -> Vec<Outage> {
    let losses = Timeline::of(incidents, |incident| LOSSES.contains(&incident.kind));
    let ends = Timeline::of(incidents, |incident| ENDS.contains(&incident.kind));
    let mut found: Vec<Outage> = Vec::new();
    let (mut before, mut leader) = (Instant(i64::MIN), None);
    for election in elections.iter().filter(|election| !election.called_by.is_empty()) {
        let from = match election.reason {
            // Whoever led before never had the answers of its whole quorum.
            Reason::CollectTimeout if before > Instant(i64::MIN) => before,
            Reason::CollectTimeout | Reason::AcceptTimeout => election.at.plus(-ACCEPT),
            Reason::Lease | Reason::PeonLost | Reason::Unknown => lost(&losses, election).unwrap_or(election.at),
            Reason::Restart => ended(&ends, election, leader).unwrap_or(election.at),
            _ => election.at,
        };
        // Another monitor's stall may only mean that it was cut off from a quorum whose logs are missing.
        let stall = stalls[..stalls.partition_point(|stall| stall.from < election.at)].last();
        let stall = stall.filter(|stall| stall.until >= Some(election.at) && election.won_by == Some(stall.monitor));
        let from = stall.map_or(from, |stall| stall.from.min(from));
        leader = election.won_by;
        let from = from.max(before).min(election.at);
        // A peon's log may not say when somebody won: after the last call. Who goes on trying has no leader.
        let is_open = election.won_by.is_none() && election.rounds > 1 && !election.is_settled();
        let to = election.won_at.or((!is_open).then_some(election.tried_at));
        before = to.unwrap_or(election.tried_at);
        // Calls alone don't tell how long it took.
        if !is_open && election.won_at.is_none() && election.tried_at.since(from) < SECOND {
            continue;
        }
        match found.last_mut().filter(|last| last.to.is_none_or(|to| to >= from)) {
            Some(last) => last.to = to.map(|to| last.to.map_or(to, |known| known.max(to))),
            None => found.push(Outage { from, to }),
        }
    }
    if let Some(stall) = stalls.last().filter(|stall| stall.until.is_none())
        && found.last().is_none_or(|last| last.to.is_some())
    {
        found.push(Outage { from: stall.from, to: None });
    }
    found
}

/// When the leader's process ended that called after its start, if nobody else can have led meanwhile.
fn ended(ends: &Timeline<'_>, election: &Election, leader: Option<usize>) -> Option<Instant> {
    let leader = leader.or(election.won_by).filter(|leader| election.called_by.contains(leader))?;
    let is_alone = election.quorum.as_ref().is_some_and(|quorum| quorum.len() == 1);
    let since = if is_alone { Instant(i64::MIN) } else { election.at.plus(-LEASE) };
    Some(ends.ending(since, election.at).iter().rfind(|incident| incident.monitors == [leader])?.when.to)
}

/// When whoever was missed was gone at the latest.
fn lost(losses: &Timeline<'_>, election: &Election) -> Option<Instant> {
    Some(losses.ending(election.at.plus(-15 * SECOND), election.at).first()?.when.to)
}
