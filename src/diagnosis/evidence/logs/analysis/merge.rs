//! Merges the events of all files into one sequence, resolving ranks to monitors and removing duplicates.

use std::collections::{BTreeMap, BTreeSet};

use monscope_core::input::instant::Instant;
use monscope_core::scenario::addr_key;

use crate::evidence::logs::parse::event::{Event, EventKind, MonitorRef, Precision, Provenance};
use crate::evidence::logs::parse::names::NameInterner;

/// The largest difference between the timestamps of two lines about the same event.
const DUPLICATE_TOLERANCE_US: i64 = 60_000;
/// Maximum difference between the journal's and the daemon's timestamp for one line. The journal's can be later, or
/// earlier if truncated to seconds.
const JOURNAL_TOLERANCE_US: i64 = 1_100_000;
/// The longest time that an entry takes to reach the cluster log.
const MAX_CLUSTER_LOG_DELAY_US: i64 = 60_000_000;
/// Maximum delay between a victory and the new leader logging the monmap.
const MAX_MONMAP_DELAY_US: i64 = 2_000_000;

/// An upper bound on the number of monitors in a cluster.
const MAX_RANKS: u8 = 31;
/// How many neighboring events are searched for duplicates or for a monmap.
const MAX_NEARBY_EVENTS: usize = 200;

/// An event whose monitor references are resolved to indexes.
#[derive(Clone, Copy, Debug)]
pub(crate) struct MergedEvent {
    pub(crate) at: Instant,
    pub(crate) kind: EventKind,
    /// An index into [`MergedLog::mons`], or `usize::MAX` for a cluster-wide event with an unknown writer.
    pub(crate) mon: usize,
    pub(crate) peer: Option<usize>,
    pub(crate) provenance: Provenance,
    precision: Precision,
    pub(crate) is_writing: bool,
    /// An epoch, count or other value from the line, depending on `kind`.
    pub(crate) number: u32,
    /// The index in [`MergedLog::mon_lists`] of the monitors that the line lists.
    list_index: usize,
    pub(crate) line: u32,
}

/// A monitor that appears in the logs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Mon {
    /// The name without the `mon.` prefix, or the rank if no line names the monitor.
    pub name: String,
    /// The last known rank.
    pub rank: Option<u8>,
    /// For a member whose rank the input does not show, a rank that fits the status output.
    pub(crate) guessed_rank: Option<u8>,
    /// Whether this entry is only a rank, and status output names monitors that may have had that rank.
    pub(crate) is_unidentified: bool,
    /// The first known rank. Ranks can change with the monmap.
    pub(crate) first_rank: Option<u8>,
    /// When a line first shows the monitor with a rank, which proves that it is in the monmap.
    pub(crate) first_ranked_at: Option<Instant>,
    pub(crate) address: Option<String>,
    /// The period that the monitor's own log covers, if that log was read.
    pub(crate) log: Option<(Instant, Instant)>,
}

impl Mon {
    /// Whether the monitor is in a monmap. Commands and file names can also mention nonmembers. An
    /// unidentified rank does not count, because it repeats a named member.
    pub(crate) const fn is_member(&self) -> bool {
        !self.is_unidentified && (self.rank.is_some() || self.guessed_rank.is_some() || self.address.is_some())
    }
}

/// The events of all log files in chronological order, and the monitors that they mention.
#[derive(Debug, Default)]
pub(crate) struct MergedLog {
    pub(crate) mons: Vec<Mon>,
    pub(crate) events: Vec<MergedEvent>,
    /// The distinct lists of monitors, such as quorums and monmaps, that the events refer to.
    mon_lists: Vec<Vec<usize>>,
    /// The sorted times of process starts, exits and `quorum exit` commands whose monitor is unknown.
    unattributed_event_times: Vec<Instant>,
}

impl MergedLog {
    /// Whether an unidentified monitor started, exited or ran `quorum exit` in `from..=to`.
    pub(crate) fn has_unattributed_event(&self, from: Instant, to: Instant) -> bool {
        let next_index = self.unattributed_event_times.partition_point(|at| *at < from);
        self.unattributed_event_times.get(next_index).is_some_and(|at| *at <= to)
    }

    /// Returns the events in `from..=to`.
    pub(super) fn between(&self, from: Instant, to: Instant) -> &[MergedEvent] {
        let events_until_end = &self.events[..self.events.partition_point(|event| event.at <= to)];
        &events_until_end[events_until_end.partition_point(|event| event.at < from)..]
    }

    pub(super) fn events_before(&self, at: Instant) -> &[MergedEvent] {
        &self.events[..self.events.partition_point(|event| event.at < at)]
    }

    pub(super) fn events_after(&self, at: Instant) -> &[MergedEvent] {
        &self.events[self.events.partition_point(|event| event.at <= at)..]
    }

    /// The monmap that the leader logs right after a victory.
    pub(super) fn monmap_after(&self, won_at: Instant) -> Option<&MergedEvent> {
        self.between(won_at, won_at.plus(MAX_MONMAP_DELAY_US))
            .iter()
            .take(MAX_NEARBY_EVENTS)
            .find(|event| event.kind == EventKind::Monmap)
    }

    /// Returns the monitors that the event's line lists, such as a quorum or a monmap's members.
    pub(crate) fn listed_mons(&self, event: &MergedEvent) -> &[usize] {
        &self.mon_lists[event.list_index]
    }
}

/// Resolves names and ranks to monitors as the events are replayed in order.
struct MonitorResolver<'a> {
    names: &'a NameInterner,
    mons: Vec<Mon>,
    index_by_ref: BTreeMap<MonitorRef, usize>,
    /// The current holder of each rank.
    mon_by_rank: BTreeMap<u8, MonitorRef>,
}

impl<'a> MonitorResolver<'a> {
    /// Creates a resolver in which each rank belongs to its first known holder.
    fn new(events: &[Event], names: &'a NameInterner) -> Self {
        let mut mon_by_rank: BTreeMap<u8, MonitorRef> = BTreeMap::new();
        for event in events.iter().filter(|event| event.kind == EventKind::RankAssigned) {
            if let (MonitorRef::Name(_), MonitorRef::Rank(rank)) = (event.mon, event.peer) {
                mon_by_rank.entry(rank).or_insert(event.mon);
            }
        }
        guess_ranks(events, names, &mut mon_by_rank);

        let mut resolver = Self { names, mons: Vec::new(), index_by_ref: BTreeMap::new(), mon_by_rank };
        for mon_ref in resolver.mon_by_rank.clone().into_values() {
            resolver.resolve(mon_ref);
        }
        resolver
    }

    /// Returns the monitor's index in `mons`, and adds the monitor if it is new.
    fn resolve(&mut self, mon_ref: MonitorRef) -> Option<usize> {
        let mon_ref = match mon_ref {
            MonitorRef::Rank(rank) => self.mon_by_rank.get(&rank).copied().unwrap_or(mon_ref),
            mon_ref => mon_ref,
        };
        let name = match mon_ref {
            MonitorRef::Name(name) => self.names.name_at(name).to_owned(),
            MonitorRef::Rank(rank) => rank.to_string(),
            MonitorRef::Unknown | MonitorRef::LogOwner => return None,
        };

        let index = *self.index_by_ref.entry(mon_ref).or_insert(self.mons.len());
        if index == self.mons.len() {
            let rank = if let MonitorRef::Rank(rank) = mon_ref { Some(rank) } else { None };
            let address = self.names.addresses.get(&mon_ref).cloned();
            self.mons.push(Mon { name, rank, address, ..Mon::default() });
        }
        Some(index)
    }

    /// Returns the event's monitor, or `usize::MAX` for a cluster-wide event with an unknown writer.
    fn resolve_writer(&mut self, event: &Event) -> Option<usize> {
        if let Some(mon) = self.resolve(event.mon) {
            return Some(mon);
        }
        let is_cluster_wide = matches!(
            event.kind,
            EventKind::Monmap
                | EventKind::ClockSkew
                | EventKind::FutureMessage
                | EventKind::MonDownCleared
                | EventKind::MonDown
                | EventKind::WriteBurst
        );
        is_cluster_wide.then_some(usize::MAX)
    }

    fn resolve_list(&mut self, event: &Event) -> Vec<usize> {
        // A write burst's list holds its command, not monitors.
        if event.kind == EventKind::WriteBurst {
            return Vec::new();
        }
        self.names.members(event.list).iter().filter_map(|mon_ref| self.resolve(*mon_ref)).collect()
    }

    fn assign_rank(&mut self, event: &Event, rank: u8) {
        // A line that has only the rank must not replace the name.
        if event.mon != MonitorRef::Rank(rank) {
            self.mon_by_rank.insert(rank, event.mon);
        }

        let Some(index) = self.resolve(event.mon) else { return };
        let mon = &mut self.mons[index];
        mon.rank = Some(rank);
        mon.first_rank.get_or_insert(rank);
        mon.first_ranked_at.get_or_insert(event.at);
    }

    fn extend_log_period(&mut self, mon_ref: MonitorRef, from: Instant, to: Instant) {
        let Some(index) = self.resolve(mon_ref) else { return };
        let (log_start, log_end) = self.mons[index].log.get_or_insert((from, to));
        *log_start = from.min(*log_start);
        *log_end = to.max(*log_end);
    }

    /// Returns the monitors. Those whose rank was never logged get the rank that was inferred for them.
    fn into_mons(mut self) -> Vec<Mon> {
        for (rank, mon_ref) in self.mon_by_rank.clone() {
            if let Some(index) = self.resolve(mon_ref) {
                self.mons[index].rank.get_or_insert(rank);
            }
        }
        self.mons
    }

    /// Adds placeholders for monitors that no line names. The highest rank, or the total in a health check, shows how
    /// many monitors exist. Adds none if the monitors that are known only by name could have all the missing ranks.
    fn add_unnamed_monitors(&mut self, events: &[Event]) {
        let rank_count = self.mons.iter().filter_map(|mon| mon.rank).max().map_or(0, |rank| u32::from(rank) + 1);
        let health_checks =
            events.iter().filter(|event| matches!(event.kind, EventKind::MonDownCleared | EventKind::MonDown));
        let reported_count = health_checks.map(|event| event.number).max().unwrap_or(0);
        let member_count = reported_count.max(rank_count) as usize;

        let has_placeholder = self.index_by_ref.keys().any(|mon_ref| matches!(mon_ref, MonitorRef::Rank(_)));
        if !has_placeholder && self.possible_member_count(events) >= member_count {
            return;
        }

        for rank in 0..MAX_RANKS {
            let known_count = self.mons.iter().filter(|mon| mon.is_member()).count();
            if known_count < member_count && !self.mon_by_rank.contains_key(&rank) {
                self.resolve(MonitorRef::Rank(rank));
            }
        }
    }

    /// Counts the monitors that are in a monmap, have a log, or called an election.
    fn possible_member_count(&self, events: &[Event]) -> usize {
        let calls = events.iter().filter(|event| event.kind == EventKind::ElectionCall);
        let callers: BTreeSet<usize> = calls.filter_map(|call| self.index_by_ref.get(&call.mon).copied()).collect();
        let mons = self.mons.iter().enumerate();
        mons.filter(|(index, mon)| mon.is_member() || mon.log.is_some() || callers.contains(index)).count()
    }
}

pub(crate) fn merge(
    mut events: Vec<Event>,
    names: &NameInterner,
    log_periods: &[(MonitorRef, (Instant, Instant))],
) -> MergedLog {
    events.sort_by_key(|event| event.at);
    let mut resolver = MonitorResolver::new(&events, names);
    let mut merged_log = resolve_events(&events, &mut resolver);

    for &(mon_ref, (from, to)) in log_periods {
        resolver.extend_log_period(mon_ref, from, to);
    }
    resolver.add_unnamed_monitors(&events);
    merged_log.mons = resolver.into_mons();
    drop(events);

    remove_duplicates(&mut merged_log.events);
    backdate_late_calls(&mut merged_log);
    merged_log
}

/// Returns a log with the resolved events. Its monitors remain in `resolver`.
fn resolve_events(events: &[Event], resolver: &mut MonitorResolver<'_>) -> MergedLog {
    let mut merged_log =
        MergedLog { mon_lists: vec![Vec::new()], events: Vec::with_capacity(events.len()), ..MergedLog::default() };
    let mut list_indexes: BTreeMap<Vec<usize>, usize> = BTreeMap::new();
    for event in events {
        if let (EventKind::RankAssigned, MonitorRef::Rank(rank)) = (event.kind, event.peer) {
            resolver.assign_rank(event, rank);
            continue;
        }
        if event.mon == MonitorRef::Unknown
            && (event.kind.ends_process() || matches!(event.kind, EventKind::Started | EventKind::QuorumExit))
        {
            merged_log.unattributed_event_times.push(event.at);
        }

        let Some(mon) = resolver.resolve_writer(event) else { continue };
        let list_index = intern_list(resolver.resolve_list(event), &mut merged_log.mon_lists, &mut list_indexes);
        merged_log.events.push(MergedEvent {
            at: event.at,
            kind: event.kind,
            mon,
            peer: resolver.resolve(event.peer),
            provenance: event.provenance,
            precision: event.precision,
            is_writing: event.is_writing,
            number: event.number,
            list_index,
            line: event.line,
        });
    }
    merged_log
}

/// Returns the index of `list` in `lists`, and adds it if it is new. The empty list has index 0.
fn intern_list(list: Vec<usize>, lists: &mut Vec<Vec<usize>>, indexes: &mut BTreeMap<Vec<usize>, usize>) -> usize {
    if list.is_empty() {
        return 0;
    }
    if let Some(index) = indexes.get(&list) {
        return *index;
    }

    let index = lists.len();
    lists.push(list.clone());
    indexes.insert(list, index);
    index
}

/// Pairs the only unnamed rank in `rank_refs` with the only unranked monitor in `name_refs`, if there is exactly one of
/// each.
fn match_remaining_rank(
    rank_refs: &[MonitorRef],
    name_refs: &[MonitorRef],
    mon_by_rank: &mut BTreeMap<u8, MonitorRef>,
) {
    let is_unnamed =
        |mon_ref: &&MonitorRef| matches!(mon_ref, MonitorRef::Rank(rank) if !mon_by_rank.contains_key(rank));
    let is_unranked = |mon_ref: &&MonitorRef| !mon_by_rank.values().any(|ranked_mon| ranked_mon == *mon_ref);
    let unnamed_ranks: Vec<MonitorRef> = rank_refs.iter().filter(is_unnamed).copied().collect();
    let unranked_names: Vec<MonitorRef> = name_refs.iter().filter(is_unranked).copied().collect();
    if let ([MonitorRef::Rank(rank)], [name]) = (&unnamed_ranks[..], &unranked_names[..]) {
        mon_by_rank.insert(*rank, *name);
    }
}

/// Infers ranks by matching a quorum's ranks with the monitors found by probing, and from monmaps.
fn guess_ranks(events: &[Event], names: &NameInterner, mon_by_rank: &mut BTreeMap<u8, MonitorRef>) {
    let mut probed_mons: &[MonitorRef] = &[];
    let mut skewed_mon = MonitorRef::Unknown;
    for event in events {
        let listed_mons = names.members(event.list);
        match event.kind {
            EventKind::OutsideQuorum => probed_mons = listed_mons,
            // Pair the rank in a clock skew measurement with the name in the health check that follows it.
            EventKind::ClockSkew if listed_mons.is_empty() => skewed_mon = event.peer,
            EventKind::ClockSkew if listed_mons.len() == 1 => {
                match_remaining_rank(&[skewed_mon], listed_mons, mon_by_rank)
            }
            EventKind::NewLeader | EventKind::WinElection if listed_mons.len() == probed_mons.len() => {
                match_remaining_rank(listed_mons, probed_mons, mon_by_rank)
            }
            EventKind::Monmap if names.has_ranks_by_address => rank_by_address(listed_mons, names, mon_by_rank),
            EventKind::Monmap => {
                let all_ranks: Vec<MonitorRef> =
                    (0..listed_mons.len().min(MAX_RANKS.into())).map(|rank| MonitorRef::Rank(rank as u8)).collect();
                match_remaining_rank(&all_ranks, listed_mons, mon_by_rank);
            }
            _ => {}
        }
    }
}

/// Gives each unranked member of a monmap its position in address order, unless that rank is taken.
fn rank_by_address(members: &[MonitorRef], names: &NameInterner, mon_by_rank: &mut BTreeMap<u8, MonitorRef>) {
    let mut mons_by_address = members.to_vec();
    mons_by_address.sort_by_cached_key(|mon_ref| names.addresses.get(mon_ref).map(|address| addr_key(address)));
    for (rank, mon_ref) in (0..MAX_RANKS).zip(mons_by_address) {
        if !mon_by_rank.values().any(|ranked_mon| *ranked_mon == mon_ref) {
            mon_by_rank.entry(rank).or_insert(mon_ref);
        }
    }
}

/// Removes duplicates: an event can be in a monitor's own log and in several copies of the cluster log.
fn remove_duplicates(events: &mut Vec<MergedEvent>) {
    let is_duplicate: Vec<bool> =
        (0..events.len()).map(|index| Neighborhood::of(events, index).is_duplicate()).collect();
    let mut index = 0;
    events.retain(|_| {
        let keep = !is_duplicate[index];
        index += 1;
        keep
    });
}

/// An event, and the events around it that are searched for another copy of it.
struct Neighborhood<'a> {
    event: &'a MergedEvent,
    earlier: &'a [MergedEvent],
    later: &'a [MergedEvent],
}

impl<'a> Neighborhood<'a> {
    fn of(events: &'a [MergedEvent], index: usize) -> Self {
        let start = index.saturating_sub(MAX_NEARBY_EVENTS);
        let end = events.len().min(index + 1 + MAX_NEARBY_EVENTS);
        Self { event: &events[index], earlier: &events[start..index], later: &events[index + 1..end] }
    }

    fn earlier_within(&self, span_us: i64) -> impl Iterator<Item = &MergedEvent> {
        self.earlier.iter().rev().take_while(move |other| self.event.at.since(other.at) <= span_us)
    }

    fn later_within(&self, span_us: i64) -> impl Iterator<Item = &MergedEvent> {
        self.later.iter().take_while(move |other| other.at.since(self.event.at) <= span_us)
    }

    fn is_duplicate(&self) -> bool {
        self.has_exact_copy() || self.has_more_precise_copy() || self.has_original()
    }

    /// Detects an exact copy of a line, from a second file or from the recent events in a crash report.
    fn has_exact_copy(&self) -> bool {
        let event = self.event;
        // A late entry has only its arrival time, which different entries can share.
        if event.provenance == Provenance::Late {
            return false;
        }
        self.earlier_within(0).any(|other| {
            is_same_event(event, other) && event.provenance == other.provenance && event.number == other.number
        })
    }

    /// Detects a line that is in both the journal and the log file, if the other copy has the more precise timestamp.
    fn has_more_precise_copy(&self) -> bool {
        let event = self.event;
        if event.provenance != Provenance::Own || event.precision == Precision::Daemon {
            return false;
        }
        self.earlier_within(JOURNAL_TOLERANCE_US).chain(self.later_within(JOURNAL_TOLERANCE_US)).any(|other| {
            let is_more_precise = other.provenance == Provenance::Own && other.precision < event.precision;
            is_more_precise && is_same_event(event, other) && event.number == other.number
        })
    }

    /// Detects a cluster log entry or a command that repeats a line of the monitor's own log.
    fn has_original(&self) -> bool {
        let event = self.event;
        let is_original = |other: &MergedEvent| other.provenance == Provenance::Own && is_same_event(event, other);
        if event.provenance == Provenance::Own {
            return event.kind == EventKind::Command && self.earlier_within(DUPLICATE_TOLERANCE_US).any(is_original);
        }

        let max_lag_us =
            if event.provenance == Provenance::Late { MAX_CLUSTER_LOG_DELAY_US } else { DUPLICATE_TOLERANCE_US };
        let max_lead_us =
            if event.precision == Precision::WholeSeconds { JOURNAL_TOLERANCE_US } else { DUPLICATE_TOLERANCE_US };
        self.earlier_within(max_lag_us).any(is_original) || self.later_within(max_lead_us).any(is_original)
    }
}

fn is_same_event(a: &MergedEvent, b: &MergedEvent) -> bool {
    // Comparing list indexes is enough, because names and ranks are already resolved to the same monitors.
    (a.kind, a.mon, a.list_index) == (b.kind, b.mon, b.list_index)
        && (a.kind != EventKind::Command || (a.number, a.peer) == (b.number, b.peer))
}

/// Moves late election calls back in time. A call can reach the cluster log after the victory that it led to.
fn backdate_late_calls(merged_log: &mut MergedLog) {
    // Track the last two victories that the winners logged, and the time of each election's first call.
    let mut last_victory: Option<MergedEvent> = None;
    let mut previous_victory: Option<MergedEvent> = None;
    let mut won_election_start = None;
    let mut next_election_start = None;
    let mut needs_sort = false;

    for index in 0..merged_log.events.len() {
        let event = merged_log.events[index];
        match (event.kind, event.provenance) {
            (EventKind::NewLeader, Provenance::Own) => {
                previous_victory = last_victory;
                last_victory = Some(event);
                won_election_start = next_election_start.take();
            }
            (EventKind::ElectionCall, Provenance::Own) => {
                next_election_start.get_or_insert(event.at);
            }
            (EventKind::ElectionCall, Provenance::Late) => {
                let Some(victory) = last_victory else { continue };
                if event.at.since(victory.at) > MAX_CLUSTER_LOG_DELAY_US {
                    continue;
                }
                // A monitor that was out of quorum probably started the election. Any other call only has to precede
                // the victory.
                let was_out_of_quorum =
                    previous_victory.is_some_and(|previous| !merged_log.listed_mons(&previous).contains(&event.mon));
                merged_log.events[index].at = match won_election_start {
                    Some(called_at) if was_out_of_quorum => called_at,
                    _ => victory.at,
                };
                needs_sort = true;
            }
            _ => {}
        }
    }

    if needs_sort {
        // Put each moved call before the event whose time it took.
        merged_log.events.sort_by_key(|event| (event.at, event.provenance != Provenance::Late));
    }
}
