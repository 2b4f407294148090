//! Incidents: faults and commands that the logs state, or that the elections imply.

use std::collections::BTreeMap;

use crate::input::logs::analysis::elections::is_call;
use crate::input::logs::analysis::links;
use crate::input::logs::analysis::losses;
use crate::input::logs::analysis::merge::{Act, Merged};
use crate::input::logs::analysis::outside;
use crate::input::logs::analysis::skew::Skew;
use crate::input::logs::analysis::stalls::{MIN_STALL, Stall};
use crate::input::logs::parse::commands::REMOVE;
use crate::input::logs::parse::event::{EventKind, Seen};
use crate::input::logs::parse::instant::Instant;
use crate::input::logs::run::{Election, Kind, Reason, Sure, When};

pub(in crate::input) const SECOND: i64 = 1_000_000;

/// Values of `Incident::number` for monmap changes without a command.
pub(in crate::input) const JOINS: u32 = u32::MAX;
pub(in crate::input) const REMOVED: u32 = u32::MAX - 1;
pub(in crate::input) const NOT_IN_MAP: u32 = u32::MAX - 2;

/// This many starts, at most `MAX_LOOP_GAP_US` apart, are a crash loop.
const MIN_LOOP_STARTS: usize = 4;
const MAX_LOOP_GAP: i64 = 600 * SECOND;
/// Lines about one command are at most this far apart.
const MAX_COMMAND_SPREAD: i64 = 2 * SECOND;
/// The first log line follows systemd's start within this time.
const MAX_LAUNCH_DELAY: i64 = 20 * SECOND;
const LAUNCHED: u32 = u32::MAX;
/// A process exits within this time after it logs the reason.
const MAX_EXIT_DELAY: i64 = 120 * SECOND;
const ENDS: [Kind; 6] = [Kind::Shutdown, Kind::Crash, Kind::DiskFull, Kind::OutOfMemory, Kind::Stop, Kind::Monmap];
/// Peers may refuse a monitor's connections for this long after it starts.
const MAX_CONNECT_DELAY: i64 = 30 * SECOND;
/// The smallest burst of write commands that is reported.
const MIN_WRITE_BURST: u32 = 30;
/// Signs of one problem that are further apart belong to separate incidents.
const MAX_INCIDENT_GAP: i64 = 600 * SECOND;
/// A round times out after 5 s. An election that has not been retried twice may still be in progress.
pub(super) const MIN_FAILED_ELECTION: i64 = 9 * SECOND;
/// The new monmap is logged after the election that its change causes.
const MAP_CHANGE_DELAY: i64 = 30 * SECOND;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::input) struct Incident {
    pub(in crate::input) kind: Kind,
    pub(in crate::input) monitors: Vec<usize>,
    pub(in crate::input) when: When,
    pub(in crate::input) is: Sure,
    pub(in crate::input) lines: Vec<u32>,
    /// A count, or the index of a command, depending on `kind`.
    pub(in crate::input) number: u32,
    /// When the incident's effect ended.
    pub(in crate::input) until: Option<Instant>,
    pub(in crate::input) skew: Option<Skew>,
}

/// A subset of the incidents, sorted by end time.
pub(in crate::input) struct Timeline<'a>(Vec<&'a Incident>);

impl<'a> Timeline<'a> {
    pub(in crate::input) fn of(incidents: &'a [Incident], filter: impl Fn(&Incident) -> bool) -> Self {
        let mut selected: Vec<&Incident> = incidents.iter().filter(|incident| filter(incident)).collect();
        selected.sort_by_key(|incident| incident.when.to);
        Self(selected)
    }

    /// Returns the incidents that end in `from..=to`.
    pub(in crate::input) fn ending(&self, from: Instant, to: Instant) -> &[&'a Incident] {
        let until = &self.0[..self.0.partition_point(|incident| incident.when.to <= to)];
        &until[until.partition_point(|incident| incident.when.to < from)..]
    }

    /// Returns the latest incidents that end by `at`, newest first. Few can follow one that is still in effect.
    pub(in crate::input) fn recent(&self, at: Instant) -> impl Iterator<Item = &'a Incident> {
        self.ending(Instant(i64::MIN), at).iter().rev().take(200).copied()
    }
}

impl Incident {
    pub(in crate::input) fn new(kind: Kind, monitors: Vec<usize>, when: When, is: Sure) -> Self {
        Self { kind, monitors, when, is, lines: Vec::new(), number: 0, until: None, skew: None }
    }

    pub(in crate::input) fn is_removal(&self) -> bool {
        let is_command = REMOVE.contains(&self.number) && self.is != Sure::Unknown;
        self.kind == Kind::Monmap && (is_command || matches!(self.number, REMOVED | NOT_IN_MAP))
    }

    fn of(kind: Kind, act: &Act) -> Self {
        let lines = vec![act.line];
        Self { lines, number: act.number, ..Self::new(kind, vec![act.mon], When::at(act.at), Sure::InLog) }
    }
}

pub(in crate::input) fn find(
    merged: &Merged,
    elections: &[Election],
    skews: Vec<Incident>,
    last_stall: Option<&Stall>,
    end: Instant,
) -> Vec<Incident> {
    let mut found = from_lines(merged);
    found.extend(membership_changes(merged, &found));
    // With skew, leases look late although the leader is not slow.
    let near = |one: &Incident, other: &Incident| one.when.from <= other.when.to.plus(MAX_INCIDENT_GAP);
    found.retain(|it| it.kind != Kind::LateLease || !skews.iter().any(|skew| near(it, skew) && near(skew, it)));
    found.extend(skews);
    let broken = links::find(merged, elections);
    found.extend(losses::find(merged, elections, &broken, end));
    found.extend(broken);
    let causes = [Kind::BrokenLink, Kind::CutOff, Kind::Lost, Kind::Restart, Kind::Freeze];
    let causes = Timeline::of(&found, |incident| causes.contains(&incident.kind));
    let mut more = from_elections(elections);
    more.retain(|incident| {
        // A monitor is also left out if it is unreachable or has just started.
        let explains = |other: &Incident| {
            let is_over = match other.kind {
                Kind::Restart => incident.when.from.since(other.when.to) > MAX_CONNECT_DELAY,
                _ => other.until.is_some_and(|until| until < incident.when.from),
            };
            // The elections that a broken link causes also leave out healthy monitors.
            let is_about =
                other.kind == Kind::BrokenLink || incident.monitors.iter().all(|mon| other.monitors.contains(mon));
            is_about && !is_over && other.when.from <= incident.when.to
        };
        incident.kind != Kind::LeftOut || !causes.recent(incident.when.to.plus(MAX_CONNECT_DELAY)).any(explains)
    });
    found.extend(more);
    if let Some(stall) = last_stall.filter(|stall| end.since(stall.from) >= MIN_STALL) {
        let incident = Incident::new(Kind::NoMajority, vec![stall.monitor], When::at(stall.from), Sure::Concluded);
        found.push(Incident { lines: vec![stall.line], ..incident });
    }
    found.extend(outside::find(merged, &found));
    found
}

/// Replaces the parts of each crash loop, and of each monitor's flapping, by one incident.
pub(in crate::input) fn sum_up(merged: &Merged, incidents: &[Incident]) -> Vec<Incident> {
    let mut found = crash_loops(incidents);
    merge_flapping(merged, &mut found);
    found.sort_by_key(|incident| incident.when.from);
    found
}

fn last_monmap(merged: &Merged, index: usize) -> Option<&Act> {
    merged.acts[..index].iter().rev().take(1_000).find(|act| act.what == EventKind::Map)
}

/// Ceph logs a command before it checks it, so only a newer monmap shows that it succeeded. A peon does not log the
/// monmap, but calls an election at once.
fn changes_map(merged: &Merged, index: usize) -> bool {
    let after = &merged.acts[index..];
    let epoch = last_monmap(merged, index).map(|act| act.number);
    let mut soon = after.iter().take_while(|act| act.at.since(after[0].at) <= MAP_CHANGE_DELAY).take(1_000);
    let has_monmap = soon.clone().any(|act| act.what == EventKind::Map);
    soon.any(|act| match act.what {
        EventKind::Removed => true,
        EventKind::Map => Some(act.number) > epoch,
        EventKind::Calls => !has_monmap && act.mon == after[0].mon && act.at.since(after[0].at) <= SECOND,
        _ => false,
    })
}

/// Additions and removals that only the difference between two consecutive monmaps shows.
fn membership_changes(merged: &Merged, known: &[Incident]) -> Vec<Incident> {
    let known = Timeline::of(known, |incident| incident.kind == Kind::Monmap && incident.is != Sure::Unknown);
    // A new cluster replaces the placeholders from `mon_host` by names.
    let has_names = |act: &&Act| {
        !merged.list(act).is_empty()
            && merged.list(act).iter().all(|mon| !merged.mons[*mon].name.starts_with("noname-"))
    };
    let monmaps = merged.acts.iter().filter(|act| act.what == EventKind::Map && act.number > 0).filter(has_names);
    let mut found = Vec::new();
    for (old, new) in monmaps.clone().zip(monmaps.skip(1)).filter(|(old, new)| new.number - 1 == old.number) {
        let logged = known.ending(old.at.plus(-MAP_CHANGE_DELAY), new.at.plus(MAP_CHANGE_DELAY));
        for (number, with, without) in [(JOINS, new, old), (REMOVED, old, new)] {
            let changed: Vec<usize> =
                merged.list(with).iter().copied().filter(|mon| !merged.list(without).contains(mon)).collect();
            // One epoch adds or removes one monitor. A larger difference may be a truncated line.
            if changed.len() == 1 && !logged.iter().any(|incident| incident.monitors == changed) {
                let when = When { from: old.at, to: new.at };
                let incident = Incident::new(Kind::Monmap, changed, when, Sure::Concluded);
                found.push(Incident { number, lines: vec![new.line], ..incident });
            }
        }
    }
    found
}

/// The incidents that a log line states.
fn from_lines(merged: &Merged) -> Vec<Incident> {
    let mut found: Vec<Incident> = Vec::new();
    for (index, act) in merged.acts.iter().enumerate() {
        let kind = match act.what {
            EventKind::Starts | EventKind::Launched => Kind::Restart,
            EventKind::Terminated => Kind::Shutdown,
            EventKind::Crashed => Kind::Crash,
            EventKind::DiskFull => Kind::DiskFull,
            EventKind::Exits => Kind::QuorumExit,
            EventKind::Enters => Kind::QuorumEnter,
            // The leader logs the same line when a member only updates its address or location.
            EventKind::Joins if last_monmap(merged, index).is_some_and(|map| merged.list(map).contains(&act.mon)) => {
                continue;
            }
            EventKind::Commands | EventKind::Joins | EventKind::Removed | EventKind::NotInMap => Kind::Monmap,
            EventKind::Writes if act.number >= MIN_WRITE_BURST => Kind::Writes,
            EventKind::OutOfMemory => Kind::OutOfMemory,
            EventKind::Ended => Kind::Stop,
            EventKind::Foreign => Kind::OtherCluster,
            EventKind::LateLease => Kind::LateLease,
            _ => continue,
        };
        let mut incident = Incident::of(kind, act);
        match act.what {
            EventKind::Commands => {
                incident.monitors = act.peer.into_iter().collect();
                incident.is = if changes_map(merged, index) { Sure::InLog } else { Sure::Unknown };
            }
            EventKind::Writes => incident.monitors.clear(),
            EventKind::LateLease => incident.monitors = act.peer.into_iter().collect(),
            EventKind::Launched => incident.number = LAUNCHED,
            EventKind::Joins => incident.number = JOINS,
            EventKind::Removed => incident.number = REMOVED,
            EventKind::NotInMap => incident.number = NOT_IN_MAP,
            _ => {}
        }
        // A forwarded command is logged by the peon and the leader, and an exit is logged twice.
        let is_recurring = matches!(kind, Kind::LateLease | Kind::OtherCluster);
        let reach = match act.what {
            _ if is_recurring => MAX_INCIDENT_GAP,
            // A container exits some time after its process.
            EventKind::Ended => MAX_EXIT_DELAY,
            EventKind::Starts => MAX_LAUNCH_DELAY,
            _ => MAX_COMMAND_SPREAD,
        };
        // The journal has whole seconds, so its record of an exit can sort before the monitor's last line.
        let is_early_exit = |last: &Incident| {
            last.kind == Kind::Stop && last.monitors == incident.monitors && act.at.since(last.when.to) < 1_000_000
        };
        if matches!(kind, Kind::Crash | Kind::DiskFull | Kind::Shutdown) && found.last().is_some_and(is_early_exit) {
            found.pop();
        }
        let is_same = |other: &&mut Incident| {
            let is_about_it = other.monitors == incident.monitors;
            match kind {
                Kind::Restart => is_about_it && other.kind == kind && other.number == LAUNCHED,
                Kind::Writes => other.kind == kind,
                Kind::Shutdown | Kind::Crash => is_about_it && (other.kind == kind || other.kind == Kind::DiskFull),
                Kind::Stop => is_about_it && ENDS.contains(&other.kind),
                _ => is_about_it && other.kind == kind && (is_recurring || other.number == incident.number),
            }
        };
        let mut near = found.iter_mut().rev().take(100).filter(|other| act.at.since(other.when.to) <= reach);
        match near.find(is_same) {
            Some(other) if kind == Kind::Restart => *other = incident,
            Some(other) => {
                other.lines.push(act.line);
                if is_recurring {
                    other.when.to = act.at;
                }
            }
            None => found.push(incident),
        }
    }
    found
}

fn from_elections(elections: &[Election]) -> Vec<Incident> {
    let mut found: Vec<Incident> = Vec::new();
    for election in elections {
        let won_at = election.won_at.unwrap_or(election.at);
        let until = if election.reason == Reason::SlowStore { election.at } else { won_at };
        let when = When { from: election.at, to: until };
        let (kind, monitors) = match election.reason {
            Reason::SlowStore => (Kind::SlowStore, election.won_by.into_iter().collect()),
            Reason::Outsider => {
                let quorum = election.quorum.as_deref().unwrap_or_default();
                let outside = election.called_by.iter().filter(|mon| !quorum.contains(mon));
                (Kind::LeftOut, outside.copied().collect::<Vec<_>>())
            }
            _ => continue,
        };
        if monitors.is_empty() || kind == Kind::LeftOut && election.quorum.is_none() {
            continue;
        }
        let known = found.iter_mut().rfind(|other| other.kind == kind && other.monitors == monitors);
        if let Some(known) = known.filter(|known| when.from.since(known.when.to) <= MAX_INCIDENT_GAP) {
            known.number += 1;
            known.when.to = when.to;
            known.lines.extend(&election.lines);
        } else {
            let lines = election.lines.clone();
            found.push(Incident { lines, number: 1, ..Incident::new(kind, monitors, when, Sure::Concluded) });
        }
    }
    if let Some(last) =
        elections.last().filter(|last| last.won_by.is_none() && last.quorum.is_none() && !last.is_settled())
        && last.rounds > 2
        && last.tried_at.since(last.at) >= MIN_FAILED_ELECTION
    {
        let when = When::at(last.at);
        let incident = Incident::new(Kind::NoMajority, last.called_by.clone(), when, Sure::InLog);
        found.push(Incident { lines: last.lines.clone(), number: last.rounds, ..incident });
    }
    found
}

/// Many starts of one monitor are one finding. `incidents` are in order of time.
fn crash_loops(incidents: &[Incident]) -> Vec<Incident> {
    const PARTS: [Kind; 6] = [Kind::Restart, Kind::Stop, Kind::Crash, Kind::Shutdown, Kind::Lost, Kind::Back];
    let mut starts: BTreeMap<&[usize], Vec<&Incident>> = BTreeMap::new();
    for start in incidents.iter().filter(|incident| incident.kind == Kind::Restart) {
        starts.entry(&start.monitors).or_default().push(start);
    }
    let mut loops: BTreeMap<(&[usize], Instant), Incident> = BTreeMap::new();
    for (monitors, starts) in &starts {
        let runs = starts.chunk_by(|one, next| next.when.from.since(one.when.from) <= MAX_LOOP_GAP);
        for run in runs.filter(|run| run.len() >= MIN_LOOP_STARTS) {
            let when = When { from: run[0].when.from, to: run[run.len() - 1].when.from };
            let lines = run.iter().flat_map(|start| start.lines.iter().copied()).collect();
            let incident = Incident::new(Kind::CrashLoop, monitors.to_vec(), when, Sure::InLog);
            loops.insert((monitors, when.to), Incident { lines, number: run.len() as u32, ..incident });
        }
    }
    let is_part = |incident: &Incident| {
        let next = loops.range((&incident.monitors[..], incident.when.from)..).next();
        PARTS.contains(&incident.kind)
            && next.is_some_and(|(_, next)| {
                next.monitors == incident.monitors && incident.when.to >= next.when.from.plus(-MAX_LOOP_GAP)
            })
    };
    incidents.iter().filter(|incident| !is_part(incident)).chain(loops.values()).cloned().collect()
}

/// Merges the repeated departures of a monitor whose own log is missing.
fn merge_flapping(merged: &Merged, found: &mut Vec<Incident>) {
    for mon in (0..merged.mons.len()).filter(|mon| merged.mons[*mon].log.is_none()) {
        let is_part =
            |incident: &Incident| incident.monitors == [mon] && matches!(incident.kind, Kind::Lost | Kind::Back);
        let lost = found.iter().filter(|incident| is_part(incident) && incident.kind == Kind::Lost).count();
        if lost < 2 {
            continue;
        }
        let (parts, rest): (Vec<Incident>, Vec<Incident>) = found.drain(..).partition(is_part);
        *found = rest;
        let (from, to) = (parts.iter().map(|part| part.when.from).min(), parts.iter().map(|part| part.when.to).max());
        let when = When { from: from.unwrap_or_default(), to: to.unwrap_or_default() };
        let lines = parts.into_iter().flat_map(|part| part.lines).collect();
        let incident = Incident::new(Kind::ComesAndGoes, vec![mon], when, Sure::Concluded);
        found.push(Incident { lines, number: lost as u32, ..incident });
    }
}

/// Whether the event shows that its monitor is running.
pub(in crate::input) fn is_alive(act: &Act) -> bool {
    let of_others = [
        EventKind::Silent,
        EventKind::Map,
        EventKind::Skewed,
        EventKind::Lacked,
        EventKind::Lacks,
        EventKind::OutOfMemory,
        EventKind::Ended,
    ];
    let says = !of_others.contains(&act.what);
    act.seen == Seen::Own && says || is_call(act) || act.what == EventKind::Wins
}
