//! Finds incidents (faults, restarts and operator commands), either logged directly or inferred from the elections.

use std::collections::BTreeMap;

use monscope_core::input::instant::Instant;

use super::elections::is_call;
use super::merge::{MergedEvent, MergedLog};
use super::skew::Skew;
use super::stalls::{MIN_STALL_US, Stall};
use super::{links, losses, probing};
use crate::evidence::logs::model::{Certainty, Election, Kind, Reason, TimeBounds};
use crate::evidence::logs::parse::commands::REMOVAL_COMMAND_INDEXES;
use crate::evidence::logs::parse::event::{EventKind, Provenance};

pub(crate) const SECOND: i64 = 1_000_000;

/// The `Incident::number` of a monitor joining the monmap without a logged command.
pub(crate) const JOINED_MONMAP: u32 = u32::MAX;
/// The `Incident::number` of a removal from the monmap without a logged command.
pub(crate) const REMOVED_FROM_MONMAP: u32 = u32::MAX - 1;
/// The `Incident::number` of a monitor that starts after it was removed from the monmap.
pub(crate) const STARTED_AFTER_REMOVAL: u32 = u32::MAX - 2;

/// Minimum number of starts, at most `MAX_CRASH_LOOP_GAP_US` apart, that make a crash loop.
const MIN_CRASH_LOOP_STARTS: usize = 4;
const MAX_CRASH_LOOP_GAP_US: i64 = 600 * SECOND;
/// Maximum time between log lines that are attributed to the same command.
const MAX_COMMAND_SPREAD_US: i64 = 2 * SECOND;
/// Maximum delay between systemd starting the unit and the monitor's first log line.
const MAX_LAUNCH_DELAY_US: i64 = 20 * SECOND;
/// The `Incident::number` of a start that only systemd has logged.
const STARTED_BY_SYSTEMD: u32 = u32::MAX;
/// Maximum delay between a process logging why it stops and its exit.
const MAX_EXIT_DELAY_US: i64 = 120 * SECOND;
/// Maximum time after a monitor starts during which its peers may refuse its connections.
const MAX_CONNECT_DELAY_US: i64 = 30 * SECOND;
/// The smallest burst of write commands that is reported.
const MIN_WRITE_BURST: u32 = 30;
/// Maximum gap between two symptoms that belong to the same incident.
const MAX_INCIDENT_GAP_US: i64 = 600 * SECOND;
/// Minimum duration of an undecided election that is reported as failed: about two retries, with a 5 s round timeout.
pub(super) const MIN_FAILED_ELECTION_US: i64 = 9 * SECOND;
/// Maximum delay before a changed monmap is logged, which happens after the resulting election.
const MAX_MONMAP_DELAY_US: i64 = 30 * SECOND;

/// A fault, restart or operator command found in the logs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Incident {
    pub(crate) kind: Kind,
    pub(crate) monitors: Vec<usize>,
    pub(crate) when: TimeBounds,
    pub(crate) certainty: Certainty,
    pub(crate) lines: Vec<u32>,
    /// A count, an index into `MONMAP_COMMANDS`, or a marker such as `JOINED_MONMAP`, depending on `kind`.
    pub(crate) number: u32,
    /// When the incident's effect ended.
    pub(crate) resolved_at: Option<Instant>,
    pub(crate) skew: Option<Skew>,
}

/// A subset of the incidents, sorted by `when.to`, the latest time at which each can have occurred.
pub(crate) struct IncidentIndex<'a> {
    incidents: Vec<&'a Incident>,
}

impl<'a> IncidentIndex<'a> {
    pub(crate) fn new(incidents: &'a [Incident], filter: impl Fn(&Incident) -> bool) -> Self {
        let mut matching_incidents: Vec<&Incident> = incidents.iter().filter(|incident| filter(incident)).collect();
        matching_incidents.sort_by_key(|incident| incident.when.to);
        Self { incidents: matching_incidents }
    }

    /// Returns the incidents whose `when` ends in `from..=to`.
    pub(crate) fn ending_between(&self, from: Instant, to: Instant) -> &[&'a Incident] {
        let ended_incidents = &self.incidents[..self.incidents.partition_point(|incident| incident.when.to <= to)];
        &ended_incidents[ended_incidents.partition_point(|incident| incident.when.to < from)..]
    }

    /// Returns the last 200 incidents that had occurred by `at`, resolved or not, newest first. Older ones are unlikely
    /// to be still in effect.
    pub(crate) fn latest_by(&self, at: Instant) -> impl Iterator<Item = &'a Incident> {
        self.ending_between(Instant(i64::MIN), at).iter().rev().take(200).copied()
    }
}

impl Incident {
    pub(crate) fn new(kind: Kind, monitors: Vec<usize>, when: TimeBounds, certainty: Certainty) -> Self {
        Self { kind, monitors, when, certainty, lines: Vec::new(), number: 0, resolved_at: None, skew: None }
    }

    pub(crate) fn is_removal(&self) -> bool {
        let is_command = REMOVAL_COMMAND_INDEXES.contains(&self.number) && self.certainty != Certainty::Unknown;
        self.kind == Kind::Monmap && (is_command || matches!(self.number, REMOVED_FROM_MONMAP | STARTED_AFTER_REMOVAL))
    }

    fn from_event(kind: Kind, event: &MergedEvent) -> Self {
        let lines = vec![event.line];
        Self {
            lines,
            number: event.number,
            ..Self::new(kind, vec![event.mon], TimeBounds::at(event.at), Certainty::Observed)
        }
    }
}

pub(crate) fn find(
    merged_log: &MergedLog,
    elections: &[Election],
    skew_incidents: Vec<Incident>,
    last_stall: Option<&Stall>,
    logs_end: Instant,
) -> Vec<Incident> {
    let mut incidents = logged_incidents(merged_log);
    incidents.extend(membership_changes(merged_log, &incidents));
    // Ignore late leases around a period of clock skew, because skew makes punctual leases look late.
    incidents.retain(|incident| {
        incident.kind != Kind::LateLease || !skew_incidents.iter().any(|skew| are_near(incident.when, skew.when))
    });
    incidents.extend(skew_incidents);

    let broken_links = links::find(merged_log, elections);
    incidents.extend(losses::find(merged_log, elections, &broken_links, logs_end));
    incidents.extend(broken_links);

    // Drop a `LeftOut` incident that another fault or a recent restart explains.
    let cause_kinds = [Kind::BrokenLink, Kind::CutOff, Kind::Lost, Kind::Restart, Kind::Freeze];
    let causes = IncidentIndex::new(&incidents, |incident| cause_kinds.contains(&incident.kind));
    let mut inferred_incidents = infer_from_elections(elections);
    inferred_incidents.retain(|incident| incident.kind != Kind::LeftOut || !is_exclusion_explained(incident, &causes));
    incidents.extend(inferred_incidents);

    if let Some(stall) = last_stall
        && logs_end.since(stall.from) >= MIN_STALL_US
    {
        let incident =
            Incident::new(Kind::NoMajority, vec![stall.monitor], TimeBounds::at(stall.from), Certainty::Inferred);
        incidents.push(Incident { lines: vec![stall.line], ..incident });
    }
    incidents.extend(probing::find(merged_log, &incidents));
    incidents
}

fn are_near(a: TimeBounds, b: TimeBounds) -> bool {
    a.from <= b.to.plus(MAX_INCIDENT_GAP_US) && b.from <= a.to.plus(MAX_INCIDENT_GAP_US)
}

/// Whether one of `causes` was in effect when the monitors were left out of the quorum.
fn is_exclusion_explained(left_out: &Incident, causes: &IncidentIndex<'_>) -> bool {
    causes.latest_by(left_out.when.to.plus(MAX_CONNECT_DELAY_US)).any(|cause| {
        let is_over = match cause.kind {
            Kind::Restart => left_out.when.from.since(cause.when.to) > MAX_CONNECT_DELAY_US,
            _ => cause.resolved_at.is_some_and(|until| until < left_out.when.from),
        };
        // A broken link is relevant to every monitor, because the elections that it causes can exclude healthy ones.
        let is_relevant =
            cause.kind == Kind::BrokenLink || left_out.monitors.iter().all(|mon| cause.monitors.contains(mon));
        is_relevant && !is_over && cause.when.from <= left_out.when.to
    })
}

/// Merges the incidents that make up a crash loop, or a monitor's flapping, into a single incident.
pub(crate) fn summarize(merged_log: &MergedLog, incidents: &[Incident]) -> Vec<Incident> {
    let mut summarized = merge_crash_loops(incidents);
    merge_flapping(merged_log, &mut summarized);
    summarized.sort_by_key(|incident| incident.when.from);
    summarized
}

fn last_monmap(merged_log: &MergedLog, index: usize) -> Option<&MergedEvent> {
    merged_log.events[..index].iter().rev().take(1_000).find(|event| event.kind == EventKind::Monmap)
}

/// Whether the command at `index` changed the monmap. Ceph logs commands before validating them, so this looks for a
/// newer monmap or, on a peon, an immediate election call.
fn changes_monmap(merged_log: &MergedLog, index: usize) -> bool {
    let command = &merged_log.events[index];
    let previous_epoch = last_monmap(merged_log, index).map(|event| event.number);
    let mut following_events = merged_log.events[index..]
        .iter()
        .take_while(|event| event.at.since(command.at) <= MAX_MONMAP_DELAY_US)
        .take(1_000);
    let has_monmap = following_events.clone().any(|event| event.kind == EventKind::Monmap);

    following_events.any(|event| match event.kind {
        EventKind::Removed => true,
        EventKind::Monmap => previous_epoch.is_none_or(|previous| event.number > previous),
        EventKind::ElectionCall => !has_monmap && event.mon == command.mon && event.at.since(command.at) <= SECOND,
        _ => false,
    })
}

/// Infers unlogged additions and removals of monitors by comparing consecutive monmaps.
fn membership_changes(merged_log: &MergedLog, known_changes: &[Incident]) -> Vec<Incident> {
    let known_changes = IncidentIndex::new(known_changes, |incident| {
        incident.kind == Kind::Monmap && incident.certainty != Certainty::Unknown
    });
    // Skip monmaps with `mon_host` placeholders: replacing those by names is not a membership change.
    let has_real_names = |event: &&MergedEvent| {
        let members = merged_log.listed_mons(event);
        !members.is_empty() && members.iter().all(|mon| !merged_log.mons[*mon].name.starts_with("noname-"))
    };
    let monmaps = merged_log
        .events
        .iter()
        .filter(|event| event.kind == EventKind::Monmap && event.number > 0)
        .filter(has_real_names);
    let consecutive_monmaps = monmaps.clone().zip(monmaps.skip(1)).filter(|(old, new)| new.number - 1 == old.number);

    let mut incidents = Vec::new();
    for (old, new) in consecutive_monmaps {
        let logged_changes =
            known_changes.ending_between(old.at.plus(-MAX_MONMAP_DELAY_US), new.at.plus(MAX_MONMAP_DELAY_US));
        let added_mons = difference(merged_log.listed_mons(new), merged_log.listed_mons(old));
        let removed_mons = difference(merged_log.listed_mons(old), merged_log.listed_mons(new));
        for (number, changed_mons) in [(JOINED_MONMAP, added_mons), (REMOVED_FROM_MONMAP, removed_mons)] {
            // Accept a difference of exactly one monitor, as one epoch allows. A larger one may come from a truncated
            // line.
            if changed_mons.len() == 1 && !logged_changes.iter().any(|incident| incident.monitors == changed_mons) {
                let when = TimeBounds { from: old.at, to: new.at };
                let incident = Incident::new(Kind::Monmap, changed_mons, when, Certainty::Inferred);
                incidents.push(Incident { number, lines: vec![new.line], ..incident });
            }
        }
    }
    incidents
}

fn difference(mons: &[usize], excluded: &[usize]) -> Vec<usize> {
    mons.iter().copied().filter(|mon| !excluded.contains(mon)).collect()
}

/// Returns the incidents that log lines report directly.
fn logged_incidents(merged_log: &MergedLog) -> Vec<Incident> {
    let mut incidents: Vec<Incident> = Vec::new();
    for (index, event) in merged_log.events.iter().enumerate() {
        let Some(incident) = logged_incident(merged_log, index) else { continue };
        if incidents.last().is_some_and(|last| is_misordered_exit(last, &incident)) {
            incidents.pop();
        }
        add_or_merge(&mut incidents, incident, event);
    }
    incidents
}

/// Returns the incident that the event at `index` reports.
fn logged_incident(merged_log: &MergedLog, index: usize) -> Option<Incident> {
    let event = &merged_log.events[index];
    let of_kind = |kind| Incident::from_event(kind, event);
    let incident = match event.kind {
        EventKind::Started => of_kind(Kind::Restart),
        EventKind::UnitStarted => Incident { number: STARTED_BY_SYSTEMD, ..of_kind(Kind::Restart) },
        EventKind::Terminated => of_kind(Kind::Shutdown),
        EventKind::Crashed => of_kind(Kind::Crash),
        EventKind::DiskFull => of_kind(Kind::DiskFull),
        EventKind::OutOfMemory => of_kind(Kind::OutOfMemory),
        EventKind::Exited => of_kind(Kind::Stop),
        EventKind::QuorumExit => of_kind(Kind::QuorumExit),
        EventKind::QuorumEnter => of_kind(Kind::QuorumEnter),
        EventKind::Command => Incident {
            monitors: event.peer.into_iter().collect(),
            certainty: if changes_monmap(merged_log, index) { Certainty::Observed } else { Certainty::Unknown },
            ..of_kind(Kind::Monmap)
        },
        EventKind::Joined => {
            // Skip existing members, because the leader also logs a join when one updates its address or location.
            if last_monmap(merged_log, index).is_some_and(|map| merged_log.listed_mons(map).contains(&event.mon)) {
                return None;
            }
            Incident { number: JOINED_MONMAP, ..of_kind(Kind::Monmap) }
        }
        EventKind::Removed => Incident { number: REMOVED_FROM_MONMAP, ..of_kind(Kind::Monmap) },
        EventKind::NotInMap => Incident { number: STARTED_AFTER_REMOVAL, ..of_kind(Kind::Monmap) },
        EventKind::WriteBurst if event.number >= MIN_WRITE_BURST => {
            Incident { monitors: Vec::new(), ..of_kind(Kind::Writes) }
        }
        EventKind::ForeignFsid => of_kind(Kind::OtherCluster),
        EventKind::LateLease => Incident { monitors: event.peer.into_iter().collect(), ..of_kind(Kind::LateLease) },
        _ => return None,
    };
    Some(incident)
}

/// Whether `last` is systemd's record of an exit, and `next` is the monitor's own explanation of it. The two can be out
/// of order, because journal timestamps are in whole seconds.
fn is_misordered_exit(last: &Incident, next: &Incident) -> bool {
    let is_explanation = next.kind.is_exit() && next.kind != Kind::Stop;
    is_explanation
        && last.kind == Kind::Stop
        && last.monitors == next.monitors
        && next.when.from.since(last.when.to) < SECOND
}

/// Adds the incident that `event` reports. Merges lines about the same incident: both peon and leader log a forwarded
/// command, and an exit is logged twice.
fn add_or_merge(incidents: &mut Vec<Incident>, incident: Incident, event: &MergedEvent) {
    let max_gap_us = match event.kind {
        EventKind::LateLease | EventKind::ForeignFsid => MAX_INCIDENT_GAP_US,
        // Allow a longer gap, because a container exits some time after its process.
        EventKind::Exited => MAX_EXIT_DELAY_US,
        EventKind::Started => MAX_LAUNCH_DELAY_US,
        _ => MAX_COMMAND_SPREAD_US,
    };
    let mut recent_incidents =
        incidents.iter_mut().rev().take(100).filter(|earlier| event.at.since(earlier.when.to) <= max_gap_us);
    let Some(earlier) = recent_incidents.find(|earlier| is_same_incident(earlier, &incident)) else {
        incidents.push(incident);
        return;
    };

    match incident.kind {
        // Replace systemd's record of the start with the later one.
        Kind::Restart => *earlier = incident,
        Kind::LateLease | Kind::OtherCluster => {
            earlier.lines.push(event.line);
            earlier.when.to = event.at;
        }
        _ => earlier.lines.push(event.line),
    }
}

/// Whether `later`, which closely follows `earlier`, is another log line about the same incident.
fn is_same_incident(earlier: &Incident, later: &Incident) -> bool {
    let has_same_monitors = earlier.monitors == later.monitors;
    let has_same_kind = earlier.kind == later.kind;
    match later.kind {
        // systemd logs a start before the monitor does. Two starts that the monitor logged are separate.
        Kind::Restart => has_same_monitors && has_same_kind && earlier.number == STARTED_BY_SYSTEMD,
        Kind::Writes => has_same_kind,
        // A monitor with a full disk shuts itself down or crashes.
        Kind::Shutdown | Kind::Crash => has_same_monitors && (has_same_kind || earlier.kind == Kind::DiskFull),
        // systemd also reports an exit that the monitor has explained, or that follows its removal from the monmap.
        Kind::Stop => has_same_monitors && (earlier.kind.is_exit() || earlier.kind == Kind::Monmap),
        Kind::LateLease | Kind::OtherCluster => has_same_monitors && has_same_kind,
        _ => has_same_monitors && has_same_kind && earlier.number == later.number,
    }
}

fn infer_from_elections(elections: &[Election]) -> Vec<Incident> {
    let mut incidents: Vec<Incident> = Vec::new();
    for incident in elections.iter().filter_map(incident_from_reason) {
        if let Some(earlier) =
            incidents.iter_mut().rfind(|other| other.kind == incident.kind && other.monitors == incident.monitors)
            && incident.when.from.since(earlier.when.to) <= MAX_INCIDENT_GAP_US
        {
            earlier.number += 1;
            earlier.when.to = incident.when.to;
            earlier.lines.extend(incident.lines);
        } else {
            incidents.push(incident);
        }
    }

    if let Some(election) = elections.last()
        && has_failed(election)
    {
        let incident = Incident::new(
            Kind::NoMajority,
            election.called_by.clone(),
            TimeBounds::at(election.at),
            Certainty::Observed,
        );
        incidents.push(Incident { lines: election.lines.clone(), number: election.rounds, ..incident });
    }
    incidents
}

/// Returns the incident that the election's reason implies: a slow leader, or callers that were left out of the quorum.
fn incident_from_reason(election: &Election) -> Option<Incident> {
    let incident = match election.reason {
        Reason::SlowStore => {
            Incident::new(Kind::SlowStore, vec![election.won_by?], TimeBounds::at(election.at), Certainty::Inferred)
        }
        Reason::Outsider => {
            let excluded_callers = difference(&election.called_by, election.quorum.as_ref()?);
            if excluded_callers.is_empty() {
                return None;
            }
            let when = TimeBounds { from: election.at, to: election.victory_or_start() };
            Incident::new(Kind::LeftOut, excluded_callers, when, Certainty::Inferred)
        }
        _ => return None,
    };
    Some(Incident { lines: election.lines.clone(), number: 1, ..incident })
}

/// Whether the election has no result after several rounds.
fn has_failed(election: &Election) -> bool {
    !election.is_decided()
        && election.quorum.is_none()
        && election.rounds > 2
        && election.last_called_at.since(election.at) >= MIN_FAILED_ELECTION_US
}

/// Replaces each series of rapid restarts by one crash loop incident. `incidents` must be in chronological order.
fn merge_crash_loops(incidents: &[Incident]) -> Vec<Incident> {
    const LOOP_KINDS: [Kind; 6] = [Kind::Restart, Kind::Stop, Kind::Crash, Kind::Shutdown, Kind::Lost, Kind::Back];
    let crash_loops = find_crash_loops(incidents);
    let is_in_crash_loop = |incident: &Incident| {
        let key = (incident.monitors.as_slice(), incident.when.from);
        let Some((_, next_loop)) = crash_loops.range(key..).next() else { return false };
        LOOP_KINDS.contains(&incident.kind)
            && next_loop.monitors == incident.monitors
            && incident.when.to >= next_loop.when.from.plus(-MAX_CRASH_LOOP_GAP_US)
    };
    incidents.iter().filter(|incident| !is_in_crash_loop(incident)).chain(crash_loops.values()).cloned().collect()
}

/// Returns the crash loops, keyed by their monitors and the time of their last start.
fn find_crash_loops(incidents: &[Incident]) -> BTreeMap<(&[usize], Instant), Incident> {
    let mut starts_by_monitor: BTreeMap<&[usize], Vec<&Incident>> = BTreeMap::new();
    for start in incidents.iter().filter(|incident| incident.kind == Kind::Restart) {
        starts_by_monitor.entry(&start.monitors).or_default().push(start);
    }

    let mut crash_loops = BTreeMap::new();
    for (monitors, starts) in starts_by_monitor {
        let bursts = starts.chunk_by(|start, next| next.when.from.since(start.when.from) <= MAX_CRASH_LOOP_GAP_US);
        for burst in bursts.filter(|burst| burst.len() >= MIN_CRASH_LOOP_STARTS) {
            let when = TimeBounds { from: burst[0].when.from, to: burst[burst.len() - 1].when.from };
            let lines = burst.iter().flat_map(|start| start.lines.iter().copied()).collect();
            let incident = Incident::new(Kind::CrashLoop, monitors.to_vec(), when, Certainty::Observed);
            crash_loops.insert((monitors, when.to), Incident { lines, number: burst.len() as u32, ..incident });
        }
    }
    crash_loops
}

/// For each monitor whose log is missing, merges repeated losses and returns into one flapping incident.
fn merge_flapping(merged_log: &MergedLog, incidents: &mut Vec<Incident>) {
    for mon in (0..merged_log.mons.len()).filter(|mon| merged_log.mons[*mon].log.is_none()) {
        let is_loss_or_return =
            |incident: &Incident| incident.monitors == [mon] && matches!(incident.kind, Kind::Lost | Kind::Back);
        let loss_count =
            incidents.iter().filter(|incident| is_loss_or_return(incident) && incident.kind == Kind::Lost).count();
        if loss_count < 2 {
            continue;
        }

        let flaps: Vec<Incident> = incidents.extract_if(.., |incident| is_loss_or_return(incident)).collect();
        let when = TimeBounds {
            from: flaps.iter().map(|flap| flap.when.from).min().unwrap_or_default(),
            to: flaps.iter().map(|flap| flap.when.to).max().unwrap_or_default(),
        };
        let lines = flaps.into_iter().flat_map(|flap| flap.lines).collect();
        let incident = Incident::new(Kind::ComesAndGoes, vec![mon], when, Certainty::Inferred);
        incidents.push(Incident { lines, number: loss_count as u32, ..incident });
    }
}

/// Whether the event shows that its monitor is running.
pub(crate) fn shows_mon_running(event: &MergedEvent) -> bool {
    let indirect_kinds = [
        EventKind::LogGap,
        EventKind::Monmap,
        EventKind::ClockSkew,
        EventKind::MonDownCleared,
        EventKind::MonDown,
        EventKind::OutOfMemory,
        EventKind::Exited,
    ];
    let is_direct = !indirect_kinds.contains(&event.kind);
    (event.provenance == Provenance::Own && is_direct) || is_call(event) || event.kind == EventKind::NewLeader
}
