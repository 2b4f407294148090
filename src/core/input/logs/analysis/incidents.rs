//! What happened to the monitors, or was done to them: as lines say it, or as elections betray it.

use crate::input::logs::analysis::elections::is_call;
use crate::input::logs::analysis::links;
use crate::input::logs::analysis::losses;
use crate::input::logs::analysis::merge::{Act, Merged};
use crate::input::logs::analysis::outside;
use crate::input::logs::parse::event::{Seen, What};
use crate::input::logs::parse::instant::Instant;
use crate::input::logs::run::{Election, Kind, Reason, Sure, When};

pub(in crate::input) const SECOND: i64 = 1_000_000;

/// Changes of the monmap that are no commands.
pub(in crate::input) const JOINS: u32 = u32::MAX;
pub(in crate::input) const REMOVED: u32 = u32::MAX - 1;
pub(in crate::input) const NOT_IN_MAP: u32 = u32::MAX - 2;

/// A process that starts so often within so short a time doesn't do so on purpose.
const LOOP: usize = 4;
const LOOP_PAUSE: i64 = 600 * SECOND;
/// What several monitors write about one command.
const SAME_COMMAND: i64 = 2 * SECOND;
/// The process begins to write that long after systemd started it.
const LAUNCH: i64 = 20 * SECOND;
const LAUNCHED: u32 = u32::MAX;
/// A process may take so long to end after it said why.
const LAST_WORDS: i64 = 120 * SECOND;
const ENDS: [Kind; 6] = [Kind::Shutdown, Kind::Crash, Kind::DiskFull, Kind::OutOfMemory, Kind::Stop, Kind::Monmap];
/// Some of its peers may refuse a monitor for so long after its start.
const DEAF: i64 = 30 * SECOND;
/// So many writes at once are worth a word.
const MANY_WRITES: u32 = 30;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::input) struct Incident {
    pub(in crate::input) kind: Kind,
    pub(in crate::input) monitors: Vec<usize>,
    pub(in crate::input) when: When,
    pub(in crate::input) is: Sure,
    pub(in crate::input) lines: Vec<u32>,
    /// How often, or what a command was: by kind.
    pub(in crate::input) number: u32,
    /// What it led to is not over before this.
    pub(in crate::input) until: Option<Instant>,
}

impl Incident {
    pub(in crate::input) fn new(kind: Kind, monitors: Vec<usize>, when: When, is: Sure) -> Self {
        Self { kind, monitors, when, is, lines: Vec::new(), number: 0, until: None }
    }

    fn of(kind: Kind, act: &Act) -> Self {
        let lines = vec![act.line];
        Self { lines, number: act.number, ..Self::new(kind, vec![act.mon], When::at(act.at), Sure::InLog) }
    }
}

pub(in crate::input) fn find(merged: &Merged, elections: &[Election], end: Instant) -> Vec<Incident> {
    let mut found = told(merged);
    let broken = links::find(merged, elections);
    found.extend(losses::find(merged, elections, &broken, end));
    found.extend(broken);
    let why = [Kind::BrokenLink, Kind::CutOff, Kind::Lost, Kind::Restart, Kind::Freeze];
    let why: Vec<Incident> = found.iter().filter(|incident| why.contains(&incident.kind)).cloned().collect();
    found.extend(of_elections(elections).into_iter().filter(|incident| {
        // Who can't be heard is left out, and who has just started may not be heard yet.
        let explains = |other: &Incident| {
            let is_over = match other.kind {
                Kind::Restart => incident.when.from.since(other.when.to) > DEAF,
                _ => other.until.is_some_and(|until| until < incident.when.from),
            };
            // While two take turns, others are left out now and then.
            let is_about =
                other.kind == Kind::BrokenLink || incident.monitors.iter().all(|mon| other.monitors.contains(mon));
            is_about && !is_over && other.when.from <= incident.when.to
        };
        incident.kind != Kind::LeftOut || !why.iter().any(explains)
    }));
    found.extend(outside::find(merged, &found));
    found
}

/// What happens again and again becomes one incident.
pub(in crate::input) fn sum_up(merged: &Merged, found: &mut Vec<Incident>) {
    crash_loops(found);
    come_and_go(merged, found);
    found.sort_by_key(|incident| incident.when.from);
}

/// What a line says outright.
fn told(merged: &Merged) -> Vec<Incident> {
    let mut found: Vec<Incident> = Vec::new();
    for act in &merged.acts {
        let kind = match act.what {
            What::Starts | What::Launched => Kind::Restart,
            What::Terminated => Kind::Shutdown,
            What::Crashed => Kind::Crash,
            What::DiskFull => Kind::DiskFull,
            What::Exits => Kind::QuorumExit,
            What::Enters => Kind::QuorumEnter,
            What::Commands | What::Joins | What::Removed | What::NotInMap => Kind::Monmap,
            What::Writes if act.number >= MANY_WRITES => Kind::Writes,
            What::Skewed | What::Future => Kind::ClockSkew,
            What::OutOfMemory => Kind::OutOfMemory,
            What::Ended => Kind::Stop,
            What::Foreign => Kind::OtherCluster,
            What::LateLease => Kind::LateLease,
            _ => continue,
        };
        let mut incident = Incident::of(kind, act);
        match act.what {
            What::Commands => incident.monitors = act.peer.into_iter().collect(),
            What::Writes => incident.monitors.clear(),
            What::Skewed => {
                incident.monitors = merged.list(act).to_vec();
                incident.monitors.extend(act.peer);
            }
            What::Future => {
                incident.monitors.extend(act.peer);
                incident.monitors.retain(|mon| *mon < merged.mons.len());
            }
            What::LateLease => incident.monitors = act.peer.into_iter().collect(),
            What::Launched => incident.number = LAUNCHED,
            What::Joins => incident.number = JOINS,
            What::Removed => incident.number = REMOVED,
            What::NotInMap => incident.number = NOT_IN_MAP,
            _ => {}
        }
        // The leader writes of a command that a peon handed on, and a process of its end twice.
        let goes_on = matches!(kind, Kind::ClockSkew | Kind::LateLease | Kind::OtherCluster);
        let reach = match act.what {
            _ if goes_on => i64::MAX,
            // Containers end some time after what is in them.
            What::Ended => LAST_WORDS,
            What::Starts => LAUNCH,
            _ => SAME_COMMAND,
        };
        let is_same = |other: &&mut Incident| {
            let is_about_it = other.monitors == incident.monitors;
            match kind {
                Kind::Restart => is_about_it && other.kind == kind && other.number == LAUNCHED,
                Kind::Writes => other.kind == kind,
                Kind::ClockSkew => {
                    other.kind == kind && incident.monitors.iter().all(|mon| other.monitors.contains(mon))
                }
                Kind::Shutdown | Kind::Crash => is_about_it && (other.kind == kind || other.kind == Kind::DiskFull),
                Kind::Stop => is_about_it && ENDS.contains(&other.kind),
                _ => is_about_it && other.kind == kind && (goes_on || other.number == incident.number),
            }
        };
        let mut near = found.iter_mut().rev().take(100).filter(|other| act.at.since(other.when.to) <= reach);
        match near.find(is_same) {
            Some(other) if kind == Kind::Restart => *other = incident,
            Some(other) => other.lines.push(act.line),
            None => found.push(incident),
        }
    }
    found
}

fn of_elections(elections: &[Election]) -> Vec<Incident> {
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
        let known = found.iter_mut().find(|other| other.kind == kind && other.monitors == monitors);
        if let Some(known) = known {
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
        && last.rounds > 1
    {
        let when = When::at(last.at);
        let incident = Incident::new(Kind::NoMajority, last.called_by.clone(), when, Sure::InLog);
        found.push(Incident { lines: last.lines.clone(), number: last.rounds, ..incident });
    }
    found
}

/// Many starts of one monitor are one finding.
fn crash_loops(found: &mut Vec<Incident>) {
    let starts = |mon: usize, found: &[Incident]| -> Vec<Instant> {
        let own = found.iter().filter(|incident| incident.kind == Kind::Restart && incident.monitors == [mon]);
        own.map(|incident| incident.when.from).collect()
    };
    let mut mons: Vec<usize> = found.iter().filter_map(|incident| incident.monitors.first().copied()).collect();
    mons.sort_unstable();
    mons.dedup();
    for mon in mons {
        let mut times = starts(mon, found);
        times.sort_unstable();
        let runs = times.chunk_by(|one, next| next.since(*one) <= LOOP_PAUSE);
        let runs: Vec<When> =
            runs.filter(|run| run.len() >= LOOP).map(|run| When { from: run[0], to: run[run.len() - 1] }).collect();
        for when in runs {
            let is_part = |incident: &Incident| {
                let kinds = [Kind::Restart, Kind::Stop, Kind::Crash, Kind::Shutdown, Kind::Lost, Kind::Back];
                incident.monitors == [mon]
                    && kinds.contains(&incident.kind)
                    && incident.when.to >= when.from.plus(-LOOP_PAUSE)
                    && incident.when.from <= when.to
            };
            let (parts, rest): (Vec<Incident>, Vec<Incident>) = found.drain(..).partition(is_part);
            let starts = parts.iter().filter(|incident| incident.kind == Kind::Restart);
            let number = starts.clone().count() as u32;
            let lines = starts.flat_map(|incident| incident.lines.iter().copied()).collect();
            *found = rest;
            found.push(Incident { lines, number, ..Incident::new(Kind::CrashLoop, vec![mon], when, Sure::InLog) });
        }
    }
}

/// A monitor that leaves the quorum again and again, for a reason that no log of its own tells, is one finding.
fn come_and_go(merged: &Merged, found: &mut Vec<Incident>) {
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

/// What a monitor's own log says of itself: signs that it runs.
pub(in crate::input) fn is_alive(act: &Act) -> bool {
    let of_others = [What::Silent, What::Map, What::Skewed, What::Lacked, What::Lacks, What::OutOfMemory, What::Ended];
    let says = !of_others.contains(&act.what);
    act.seen == Seen::Own && says || is_call(act) || act.what == What::Wins
}
