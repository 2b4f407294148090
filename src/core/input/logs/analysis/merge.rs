//! Merges the events of all files into one sequence, resolving ranks to monitors and removing duplicates.

use std::collections::BTreeMap;

use crate::input::logs::parse::event::{Event, EventKind, MonitorRef, Precision, Seen};
use crate::input::logs::parse::instant::Instant;
use crate::input::logs::parse::names::Names;
use crate::scenario::addr_key;

/// The largest difference between the timestamps of two lines about the same event.
const SAME: i64 = 60_000;
/// A journal timestamp can be this much later than the daemon's, or this much earlier if it has whole seconds.
const RELAY_TOLERANCE: i64 = 1_100_000;
/// The longest time that an entry takes to reach the cluster log.
const LATE: i64 = 60_000_000;
/// A new leader logs the monmap within this time.
const MAX_MONMAP_DELAY: i64 = 2_000_000;

/// An upper bound on the number of monitors in a cluster.
const RANKS_MAX: u8 = 31;
/// How many neighboring events are searched for duplicates or for a monmap.
const NEAR: usize = 200;

/// An event whose monitor references are resolved to indexes.
#[derive(Clone, Copy, Debug)]
pub(in crate::input) struct Act {
    pub(in crate::input) at: Instant,
    pub(in crate::input) what: EventKind,
    /// An index into [`MergedLog::mons`], or `usize::MAX` for a cluster-wide event with an unknown writer.
    pub(in crate::input) mon: usize,
    pub(in crate::input) peer: Option<usize>,
    pub(in crate::input) seen: Seen,
    precision: Precision,
    pub(in crate::input) is_writing: bool,
    pub(in crate::input) number: u32,
    /// An index into [`MergedLog::lists`].
    pub(in crate::input) list: usize,
    pub(in crate::input) line: u32,
}

/// A monitor that appears in the logs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Mon {
    /// The name without the `mon.` prefix, or the rank if no line names the monitor.
    pub name: String,
    /// The last known rank.
    pub rank: Option<u8>,
    /// The first known rank. Ranks can change with the monmap.
    pub(in crate::input) first_rank: Option<u8>,
    /// When a line first shows the monitor with a rank, and so in the monmap.
    pub(in crate::input) ranked_at: Option<Instant>,
    pub address: Option<String>,
    /// The period that the monitor's own log covers, if that log was read.
    pub log: Option<(Instant, Instant)>,
}

impl Mon {
    /// Whether the monitor is in a monmap. Commands and file names can also mention nonmembers.
    pub(in crate::input) const fn is_member(&self) -> bool {
        self.rank.is_some() || self.address.is_some()
    }
}

#[derive(Debug, Default)]
pub(in crate::input) struct Merged {
    pub(in crate::input) mons: Vec<Mon>,
    pub(in crate::input) acts: Vec<Act>,
    pub(in crate::input) lists: Vec<Vec<usize>>,
    /// Starts, ends and `quorum exit` commands that could be any monitor's, in order of time.
    anonymous_events: Vec<Instant>,
}

impl Merged {
    pub(in crate::input) fn has_anonymous_event(&self, from: Instant, to: Instant) -> bool {
        let next = self.anonymous_events.partition_point(|at| *at < from);
        self.anonymous_events.get(next).is_some_and(|at| *at <= to)
    }

    /// The events in a period, both ends included.
    pub(super) fn between(&self, from: Instant, to: Instant) -> &[Act] {
        let until = &self.acts[..self.acts.partition_point(|act| act.at <= to)];
        &until[until.partition_point(|act| act.at < from)..]
    }

    /// The monmap that the leader logs right after a victory.
    pub(super) fn monmap_after(&self, won_at: Instant) -> Option<&Act> {
        self.between(won_at, won_at.plus(MAX_MONMAP_DELAY)).iter().take(NEAR).find(|act| act.what == EventKind::Map)
    }

    pub(in crate::input) fn list(&self, act: &Act) -> &[usize] {
        &self.lists[act.list]
    }
}

/// Resolves names and ranks to monitors as the events are replayed in order.
struct Roster<'a> {
    names: &'a Names,
    mons: Vec<Mon>,
    known: BTreeMap<MonitorRef, usize>,
    /// The current holder of each rank.
    ranks: BTreeMap<u8, MonitorRef>,
}

impl Roster<'_> {
    fn mon(&mut self, who: MonitorRef) -> Option<usize> {
        let who = match who {
            MonitorRef::Rank(rank) => self.ranks.get(&rank).copied().unwrap_or(who),
            who => who,
        };
        let name = match who {
            MonitorRef::Name(name) => self.names.text(name).to_owned(),
            MonitorRef::Rank(rank) => rank.to_string(),
            MonitorRef::Nobody | MonitorRef::Owner => return None,
        };
        let place = *self.known.entry(who).or_insert(self.mons.len());
        if place == self.mons.len() {
            let rank = if let MonitorRef::Rank(rank) = who { Some(rank) } else { None };
            self.mons.push(Mon {
                name,
                rank,
                first_rank: None,
                ranked_at: None,
                address: self.names.addresses.get(&who).cloned(),
                log: None,
            });
        }
        Some(place)
    }

    /// Adds the monitors that no line names, but that the highest rank or a health check's count implies.
    fn add_nameless(&mut self, events: &[Event]) {
        let highest = self.mons.iter().filter_map(|mon| mon.rank).max().map_or(0, |rank| u32::from(rank) + 1);
        let counted = events.iter().filter(|event| matches!(event.what, EventKind::Lacked | EventKind::Lacks));
        let all = counted.map(|event| event.number).max().unwrap_or_default().max(highest);
        for rank in 0..RANKS_MAX {
            let members = self.mons.iter().filter(|mon| mon.is_member()).count();
            if members < all as usize && !self.ranks.contains_key(&rank) {
                self.mon(MonitorRef::Rank(rank));
            }
        }
    }
}

pub(in crate::input) fn merge(
    mut events: Vec<Event>,
    names: &Names,
    logs: &[(MonitorRef, (Instant, Instant))],
) -> Merged {
    events.sort_by_key(|event| event.at);
    let mut ranks: BTreeMap<u8, MonitorRef> = BTreeMap::new();
    for event in events.iter().filter(|event| event.what == EventKind::Ranked) {
        if let MonitorRef::Rank(rank) = event.peer {
            ranks.entry(rank).or_insert(event.who);
        }
    }
    guess_ranks(&events, names, &mut ranks);
    let mut roster = Roster { names, mons: Vec::new(), known: BTreeMap::new(), ranks };
    for who in roster.ranks.clone().into_values() {
        roster.mon(who);
    }
    let mut merged = Merged { lists: vec![Vec::new()], acts: Vec::with_capacity(events.len()), ..Merged::default() };
    let mut places: BTreeMap<Vec<usize>, usize> = BTreeMap::new();
    for event in &events {
        if let (EventKind::Ranked, MonitorRef::Rank(rank)) = (event.what, event.peer) {
            roster.ranks.insert(rank, event.who);
            if let Some(mon) = roster.mon(event.who) {
                roster.mons[mon].rank = Some(rank);
                roster.mons[mon].first_rank.get_or_insert(rank);
                roster.mons[mon].ranked_at.get_or_insert(event.at);
            }
            continue;
        }
        if event.who == MonitorRef::Nobody
            && (event.what.ends() || matches!(event.what, EventKind::Starts | EventKind::Exits))
        {
            merged.anonymous_events.push(event.at);
        }
        let is_of_all = matches!(
            event.what,
            EventKind::Map
                | EventKind::Skewed
                | EventKind::Future
                | EventKind::Lacked
                | EventKind::Lacks
                | EventKind::Writes
        );
        let Some(mon) = roster.mon(event.who).or(is_of_all.then_some(usize::MAX)) else { continue };
        let list: Vec<usize> = match event.what {
            EventKind::Writes => Vec::new(),
            _ => names.members(event.list).iter().filter_map(|who| roster.mon(*who)).collect(),
        };
        let list = if list.is_empty() {
            0
        } else {
            *places.entry(list).or_insert_with_key(|list| {
                merged.lists.push(list.clone());
                merged.lists.len() - 1
            })
        };
        merged.acts.push(Act {
            at: event.at,
            what: event.what,
            mon,
            peer: roster.mon(event.peer),
            seen: event.seen,
            precision: event.precision,
            is_writing: event.is_writing,
            number: event.number,
            list,
            line: event.line,
        });
    }
    for (who, (from, to)) in logs {
        if let Some(mon) = roster.mon(*who) {
            let log = roster.mons[mon].log.get_or_insert((*from, *to));
            *log = (log.0.min(*from), log.1.max(*to));
        }
    }
    roster.add_nameless(&events);
    for (rank, who) in roster.ranks.clone() {
        if let Some(mon) = roster.mon(who) {
            roster.mons[mon].rank.get_or_insert(rank);
        }
    }
    drop(events);
    merged.mons = roster.mons;
    without_copies(&mut merged.acts);
    retime_late(&mut merged);
    merged
}

/// If one rank and one name are left over, they belong together.
fn pair_up(list: &[MonitorRef], names: &[MonitorRef], ranks: &mut BTreeMap<u8, MonitorRef>) {
    let unnamed = |who: &&MonitorRef| matches!(who, MonitorRef::Rank(rank) if !ranks.contains_key(rank));
    let unranked = |who: &&MonitorRef| !ranks.values().any(|known| known == *who);
    let left: Vec<MonitorRef> = list.iter().filter(unnamed).copied().collect();
    let names: Vec<MonitorRef> = names.iter().filter(unranked).copied().collect();
    if let ([MonitorRef::Rank(rank)], [name]) = (&left[..], &names[..]) {
        ranks.insert(*rank, *name);
    }
}

/// Infers ranks by matching a quorum's ranks with the monitors found by probing, and from monmaps.
fn guess_ranks(events: &[Event], names: &Names, ranks: &mut BTreeMap<u8, MonitorRef>) {
    let (mut outside, mut skewed): (&[MonitorRef], MonitorRef) = (&[], MonitorRef::Nobody);
    for event in events {
        let list = names.members(event.list);
        match event.what {
            EventKind::Outside => outside = list,
            // The measurement names a rank, and the health check that follows names the monitor.
            EventKind::Skewed if list.is_empty() => skewed = event.peer,
            EventKind::Skewed if list.len() == 1 => pair_up(&[skewed], list, ranks),
            EventKind::Wins | EventKind::WinsEpoch if list.len() == outside.len() => pair_up(list, outside, ranks),
            EventKind::Map if names.are_ranks_old => {
                let mut by_address = list.to_vec();
                by_address.sort_by_cached_key(|who| names.addresses.get(who).map(|address| addr_key(address)));
                for (rank, who) in (0..RANKS_MAX).zip(by_address) {
                    if !ranks.values().any(|known| *known == who) {
                        ranks.entry(rank).or_insert(who);
                    }
                }
            }
            EventKind::Map => {
                let all: Vec<MonitorRef> =
                    (0..list.len().min(RANKS_MAX.into())).map(|rank| MonitorRef::Rank(rank as u8)).collect();
                pair_up(&all, list, ranks);
            }
            _ => {}
        }
    }
}

/// Removes duplicates: an event can be in a monitor's own log and in several copies of the cluster log.
fn without_copies(acts: &mut Vec<Act>) {
    let is_same = |one: &Act, other: &Act| {
        // Quorums by name and by rank are the same lists here.
        (one.what, one.mon, one.list) == (other.what, other.mon, other.list)
            && (one.what != EventKind::Commands || (one.number, one.peer) == (other.number, other.peer))
    };
    let mut drop = vec![false; acts.len()];
    for (place, act) in acts.iter().enumerate() {
        let earlier = acts[..place].iter().enumerate().rev().take(NEAR);
        // The same line, in two files or in a crash report.
        let same_time = earlier.clone().take_while(|(_, other)| other.at == act.at);
        drop[place] = same_time.into_iter().any(|(_, other)| {
            is_same(act, other) && act.seen == other.seen && act.number == other.number && act.seen != Seen::Late
        });
        if act.seen == Seen::Own && act.precision != Precision::Daemon {
            // The same line in the journal and in the log file.
            let is_near = |other: &&Act| other.at.since(act.at).abs() <= RELAY_TOLERANCE;
            let before = acts[..place].iter().rev().take(NEAR).take_while(is_near);
            drop[place] |= before.chain(acts[place + 1..].iter().take(NEAR).take_while(is_near)).any(|other| {
                let is_better = other.seen == Seen::Own && other.precision < act.precision;
                is_better && is_same(act, other) && act.number == other.number
            });
        }
        if act.seen == Seen::Own && act.what != EventKind::Commands {
            continue;
        }
        let reach = if act.seen == Seen::Late { LATE } else { SAME };
        let ahead = if act.precision == Precision::Seconds { RELAY_TOLERANCE } else { SAME };
        let near = |(_, other): &(usize, &Act)| act.at.since(other.at) <= reach;
        let is_own = |(_, other): (usize, &Act)| other.seen == Seen::Own && is_same(act, other);
        let mut later =
            acts[place + 1..].iter().enumerate().take(NEAR).take_while(|(_, other)| other.at.since(act.at) <= ahead);
        drop[place] |= earlier.take_while(near).any(is_own) || act.seen != Seen::Own && later.any(is_own);
    }
    let mut place = 0;
    acts.retain(|_| {
        place += 1;
        !drop[place - 1]
    });
}

/// Backdates calls that reached the cluster log only after the victory that they led to.
fn retime_late(merged: &mut Merged) {
    // The last two victories in the winners' own logs, and the first call of the latest election.
    let (mut won, mut previous): (Option<Act>, Option<Act>) = (None, None);
    let (mut first, mut next_first) = (None, None);
    let mut moved = false;
    for place in 0..merged.acts.len() {
        let act = merged.acts[place];
        match (act.what, act.seen) {
            (EventKind::Wins, Seen::Own) => {
                (previous, won) = (won, Some(act));
                (first, next_first) = (next_first, None);
            }
            (EventKind::Calls, Seen::Own) => next_first = next_first.or(Some(act.at)),
            (EventKind::Calls, Seen::Late) => {
                let Some(won) = won.filter(|won| act.at.since(won.at) <= LATE) else { continue };
                let was_out = previous.is_some_and(|previous| !merged.list(&previous).contains(&act.mon));
                merged.acts[place].at = first.filter(|_| was_out).unwrap_or(won.at);
                moved = true;
            }
            _ => {}
        }
    }
    if moved {
        merged.acts.sort_by_key(|act| (act.at, act.seen != Seen::Late));
    }
}
