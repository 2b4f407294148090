//! The timeline of the logs, as data. A monitor is an index into [`Run::monitors`], and a log line is an argument of
//! [`Run::line`].

use super::analysis::clocks::{self, Clock};
use super::analysis::episodes::Episode;
use super::analysis::incidents::{self, Incident};
use super::analysis::merge::{self, Mon};
use super::analysis::times::Times;
use super::analysis::votes::{self, Vote};
use super::analysis::{changes, elections, outages, skew, stalls, states, victories};
use super::parse::event::{EventKind, MonitorRef};
use super::parse::found::EventStore;
use super::parse::instant::Instant;
use super::parse::kept::{Kept, Line};
use super::parse::timebase::extent;
use super::reader::Window;
use super::remarks::{Notes, remarks};
use crate::input::timeline::ChangeRecord;
use crate::mon::named;
use crate::text::{Phrase, Said};

/// A file as it was read.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct File {
    pub name: String,
    pub lines: u64,
    /// Lines that begin with a time.
    pub entries: u64,
    pub from: Option<Instant>,
    pub to: Option<Instant>,
    /// Its times name no zone, or no year: they were assumed.
    pub lacks_zone: bool,
    pub lacks_year: bool,
    /// The highest `debug_mon` or `debug_paxos` that a line of it needs: 1 and less are the default.
    pub level: i8,
    /// The first release that writes such lines: `12.2.3`; empty: all do.
    pub since: &'static str,
    pub trouble: Option<Trouble>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trouble {
    /// No line of it begins with a time.
    NoLog,
    /// It is packed, and stops in the middle.
    Cut,
    /// It is packed, and can't be unpacked from some place on.
    Damaged,
}

/// How something is known.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Sure {
    /// A line says so.
    InLog,
    /// It follows from lines about something else.
    Concluded,
    #[default]
    Unknown,
}

/// An instant, or the time in which it must lie.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct When {
    pub from: Instant,
    pub to: Instant,
}

impl When {
    pub const fn at(instant: Instant) -> Self {
        Self { from: instant, to: instant }
    }
}

named! {
    /// Why an election began.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
    pub enum Reason by name {
        /// A monitor's process started.
        Restart => "restart",
        /// Peons had no lease from their leader any more.
        Lease => "lease",
        /// A peon didn't answer its leader any more.
        PeonLost => "peon_lost",
        /// The leader was there, but busy with a write for so long that all leases ran out.
        SlowStore => "slow_store",
        /// A peon didn't accept a write in time.
        AcceptTimeout => "accept_timeout",
        /// The new leader didn't get the state of all peons in time.
        CollectTimeout => "collect_timeout",
        /// A monitor outside the quorum wanted in: after it was cut off, paused, or left out by the last election.
        Outsider => "outsider",
        QuorumExit => "quorum_exit",
        QuorumEnter => "quorum_enter",
        /// The monmap changed: a monitor joined or left, or somebody set how to elect.
        Monmap => "monmap",
        #[default]
        Unknown => "unknown",
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Election {
    /// When the first monitor called it; of one that nobody called in the log, when it was won.
    pub at: Instant,
    /// Who called it by itself, the first one first. Who only joined is left out.
    pub called_by: Vec<usize>,
    pub reason: Reason,
    pub reason_is: Sure,
    pub won_by: Option<usize>,
    /// In order of rank.
    pub quorum: Option<Vec<usize>>,
    /// Of the victory; of the last round, if nobody won.
    pub epoch: Option<u32>,
    pub won_at: Option<Instant>,
    /// The last call: it wasn't over before.
    pub tried_at: Instant,
    /// How often somebody began anew because votes were missing.
    pub rounds: u32,
    /// Its first call and its victory.
    pub lines: Vec<u32>,
}

impl Election {
    /// No election: who led before the first one.
    pub(in crate::input) const fn is_reign(&self) -> bool {
        self.won_at.is_none() && self.rounds == 0
    }

    /// Victories have even epochs, rounds odd ones.
    pub(in crate::input) fn is_settled(&self) -> bool {
        self.epoch.is_some_and(|epoch| epoch.is_multiple_of(2))
    }

    /// Milliseconds from the first call to the victory.
    pub fn took_ms(&self) -> Option<u64> {
        let took = self.won_at.filter(|_| !self.called_by.is_empty())?.since(self.at);
        u64::try_from(took / 1_000).ok()
    }
}

/// A time in which no map could be updated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Outage {
    /// From when on at the latest.
    pub from: Instant,
    /// `None`: it hadn't ended when the logs did.
    pub to: Option<Instant>,
}

/// What a monitor was for a while.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stretch {
    pub from: Instant,
    pub to: Instant,
    pub state: State,
    pub is: Sure,
}

named! {
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
    pub enum State by name {
        Leader => "leader",
        Peon => "peon",
        Electing => "electing",
        /// It runs, but is in no quorum.
        Outside => "outside",
        Down => "down",
        #[default]
        Unknown => "unknown",
    }
}

named! {
    /// What a finding is about.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
    pub enum Kind by name {
        /// How many elections there were, and whether that is normal.
        Elections => "elections",
        /// The last election has no winner.
        NoMajority => "no_majority",
        /// A process starts again and again.
        CrashLoop => "crash_loop",
        /// A monitor hears those of another cluster only.
        OtherCluster => "other_cluster",
        /// Two monitors run, but don't hear each other.
        BrokenLink => "broken_link",
        /// Monitors run, but the majority doesn't hear them.
        CutOff => "cut_off",
        /// A monitor runs, and looks for a quorum.
        Outside => "outside",
        /// A monitor leaves the quorum and comes back, again and again.
        ComesAndGoes => "comes_and_goes",
        /// A monitor runs, starts elections, and is left out of their quorum.
        LeftOut => "left_out",
        /// A process ended without a word.
        Stop => "stop",
        /// A process ended by itself.
        Crash => "crash",
        DiskFull => "disk_full",
        /// The kernel ended a process to get memory.
        OutOfMemory => "out_of_memory",
        /// Somebody ended a process.
        Shutdown => "shutdown",
        /// A process stood still, and went on.
        Freeze => "freeze",
        /// A monitor is missing; nothing says why.
        Lost => "lost",
        /// The leader was busy with a write for too long.
        SlowStore => "slow_store",
        /// Leases came too late: a slow leader, or a wrong clock.
        LateLease => "late_lease",
        ClockSkew => "clock_skew",
        /// A process started.
        Restart => "restart",
        /// A monitor that was missing is there again.
        Back => "back",
        QuorumExit => "quorum_exit",
        QuorumEnter => "quorum_enter",
        /// Somebody changed the monmap, or what it says of elections.
        Monmap => "monmap",
        /// Many commands that write, at once.
        Writes => "writes",
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    pub kind: Kind,
    /// Whom it is about.
    pub monitors: Vec<usize>,
    pub when: When,
    pub is: Sure,
    /// How often, where it happened again and again.
    pub count: u32,
    pub text: Said,
    /// What to check next.
    pub next: Option<Said>,
    /// The lines that prove it, the first ones of many.
    pub lines: Vec<u32>,
}

/// All that the logs say.
#[derive(Debug, Default)]
pub struct Run {
    pub files: Vec<File>,
    pub monitors: Vec<Mon>,
    pub from: Option<Instant>,
    pub to: Option<Instant>,
    pub elections: Vec<Election>,
    pub outages: Vec<Outage>,
    /// Of each monitor, in order of time, without a gap.
    pub states: Vec<Vec<Stretch>>,
    /// In order of time.
    pub votes: Vec<Vote>,
    /// The most serious first. Only the public `finish` methods of the readers fill this in.
    pub findings: Vec<Finding>,
    /// In order of time.
    incidents: Vec<Incident>,
    pub clocks: Vec<Clock>,
    /// The newest release that a monitor named when it started: `16.2.15`.
    pub release: Option<String>,
    /// What was assumed, and what couldn't be read.
    pub remarks: Vec<Said>,
    kept: Kept,
    pub(in crate::input) changes: Vec<ChangeRecord>,
    /// The incidents with crash loops and flapping summed up, in order of time.
    pub(super) episodes: Vec<Incident>,
    pub(super) times: Times,
    /// Minutes east of UTC, for times in sentences.
    pub(crate) zone: i64,
    window: Window,
}

impl Run {
    pub(super) fn of(mut found: EventStore, mut files: Vec<File>, unsupported: Vec<(usize, Said)>, zone: i64) -> Self {
        let (times, logs) = Times::apply(&mut found);
        for (index, file) in files.iter_mut().enumerate() {
            (file.from, file.to) = times.of_file(index).unzip();
        }
        let EventStore { mut events, names, kept, release, mut window, dropped_until, .. } = found;
        events.retain(|event| event.what == EventKind::Ranked || window.contains(event.at));
        if dropped_until.is_some() {
            let first = events.iter().filter(|event| event.what != EventKind::Ranked).map(|event| event.at).min();
            window.since = window.since.max(first);
        }
        let logs: Vec<_> = logs.into_iter().filter_map(|(who, from, to)| Some((who, window.clip(from, to)?))).collect();
        let mut merged = merge::merge(events, &names, &logs);
        let clocks = clocks::align(&mut merged);
        let mut victories = victories::find(&merged);
        if clocks::order_by_epochs(&mut merged, &victories) {
            victories = victories::find(&merged);
        }
        let reign = victories::before(&merged, &victories);
        let mut elections = elections::find(&merged, reign.as_ref(), &victories);
        drop(victories);

        let is_moved = !times.zone_offsets.is_empty() || clocks.iter().any(Clock::is_far_off);
        let periods = files.iter().filter_map(|file| window.clip(file.from?, file.to?));
        let (from, to) = match (merged.acts.first(), merged.acts.last()) {
            // The files' own times are those of several clocks.
            (Some(first), Some(last)) if is_moved => (Some(first.at), Some(last.at)),
            _ => extent(periods).unzip(),
        };
        let (begin, end) = (from.unwrap_or_default(), to.unwrap_or_default());
        let stalls = stalls::find(&merged, &elections);
        let last_stall = stalls.last().filter(|stall| stall.until.is_none());
        let mut incidents = incidents::find(&merged, &elections, skew::find(&merged), last_stall, end);
        incidents.sort_by_key(|incident| incident.when.from);
        let outages = outages::find(&elections, &incidents, &stalls);
        let changes = changes::find(&merged, &elections, &incidents, &stalls, &outages);
        let (votes, episodes) = (votes::find(&merged), incidents::sum_up(&merged, &incidents));
        let monitors = merged.mons.clone();
        let states = states::find(merged, &elections, &incidents, &stalls, When { from: begin, to: end });
        elections.drain(..usize::from(reign.is_some()));
        let name =
            |who: &MonitorRef| if let MonitorRef::Name(name) = who { Some(names.text(*name).to_owned()) } else { None };
        let zone_offsets = times.zone_offsets.iter().filter_map(|(who, offset)| Some((name(who)?, *offset))).collect();
        let mut run = Self {
            from,
            to,
            outages,
            changes,
            states,
            votes,
            episodes,
            incidents,
            release: release.map(|(_, release)| release),
            monitors,
            files,
            elections,
            clocks,
            kept,
            times,
            zone,
            window,
            ..Self::default()
        };
        run.remarks = remarks(&run, Notes { unsupported, zone_offsets, is_over_limit: dropped_until.is_some() });
        run
    }

    /// The period that was analyzed: the one requested, less what was dropped at the event limit.
    pub const fn window(&self) -> Window {
        self.window
    }

    /// What was assumed about the times in the logs, and which period was kept.
    pub(crate) fn assumptions(&self) -> impl Iterator<Item = &Said> {
        self.remarks.iter().filter(|remark| !self.is_empty() && remark.value("file").is_none())
    }

    /// The start of an outage that has not ended when the logs do.
    pub(crate) fn quorum_lost_at(&self) -> Option<Instant> {
        self.outages.last().filter(|outage| outage.to.is_none()).map(|outage| outage.from)
    }

    /// The places of those that a map has, in order of rank; those without a known one last.
    pub fn members(&self) -> Vec<usize> {
        let mut members: Vec<usize> = (0..self.monitors.len()).filter(|mon| self.monitors[*mon].is_member()).collect();
        members.sort_by_key(|mon| (self.monitors[*mon].rank.unwrap_or(u8::MAX), self.name(*mon)));
        members
    }

    /// `mon.c, mon.d and mon.e`
    pub fn names(&self, monitors: &[usize]) -> Said {
        let name = |mon: &usize| format!("mon.{}", self.name(*mon));
        match monitors {
            [] => Phrase::verbatim("").into(),
            [one] => Phrase::verbatim("{name}").with("name", name(one)),
            [first @ .., last] => {
                let first: Vec<String> = first.iter().map(name).collect();
                Phrase::LogsAnd.with("names", first.join(", ")).with("last", name(last))
            }
        }
    }

    /// All that happened besides elections, in order of time: what the findings sum up.
    pub fn incidents(&self) -> impl Iterator<Item = (Kind, &[usize], When)> {
        self.incidents.iter().map(|incident| (incident.kind, &incident.monitors[..], incident.when))
    }

    /// One of [`Run::incidents`], by its index.
    pub(crate) fn episode(&self, index: usize) -> Option<Episode> {
        self.incidents.get(index).map(Episode::new)
    }

    /// Applies what later lines revealed about a file's year and zone to the time that `LogReader::line` returned.
    /// `file` is an index into `files`, and `line` counts from 1.
    pub(in crate::input) fn corrected_time(&self, file: usize, line: u64, at: Instant) -> Instant {
        self.times.of_line(file, line, at)
    }

    /// A line that proves something.
    pub fn line(&self, place: u32) -> Line {
        self.kept.line(place)
    }

    /// Was there anything about monitors in it?
    pub fn is_empty(&self) -> bool {
        self.monitors.is_empty()
    }

    pub fn outage_ms(&self) -> u64 {
        let ended = self.outages.iter().filter_map(|outage| Some(outage.to.or(self.to)?.since(outage.from)));
        u64::try_from(ended.sum::<i64>() / 1_000).unwrap_or_default()
    }

    /// Who leads at the end, with which quorum; `None`: nobody, or the log doesn't say.
    pub fn last_quorum(&self) -> Option<(usize, &[usize])> {
        let last = self.elections.last().filter(|_| self.quorum_lost_at().is_none())?;
        Some((last.won_by?, last.quorum.as_deref()?))
    }

    pub fn name(&self, monitor: usize) -> &str {
        self.monitors.get(monitor).map_or("", |monitor| monitor.name.as_str())
    }
}
