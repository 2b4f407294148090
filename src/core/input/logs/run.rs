//! The timeline of the logs, as data. A monitor is an index into [`Run::monitors`], and a log line is an argument of
//! [`Run::line`].

use super::analysis::clocks::{self, Clock};
use super::analysis::episodes::Episode;
use super::analysis::incidents::{self, Incident};
use super::analysis::merge::{self, Mon};
use super::analysis::times::TimeCorrections;
use super::analysis::votes::{self, Vote};
use super::analysis::{changes, elections, outages, skew, stalls, states, victories};
use super::parse::event::{EventKind, MonitorRef};
use super::parse::event_store::EventStore;
use super::parse::instant::Instant;
use super::parse::line_store::{Line, LineStore};
use super::parse::timebase::extent;
use super::reader::Window;
use super::remarks::{RemarkContext, remarks};
use crate::input::timeline::ChangeRecord;
use crate::mon::named;
use crate::text::{Phrase, Said};

/// A summary of one input file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct File {
    pub name: String,
    pub lines: u64,
    /// The number of lines with a timestamp.
    pub entries: u64,
    pub from: Option<Instant>,
    pub to: Option<Instant>,
    /// Whether a time zone had to be assumed.
    pub lacks_zone: bool,
    /// Whether a year had to be assumed.
    pub lacks_year: bool,
    /// The highest `debug_mon` or `debug_paxos` level that any line requires. The default level is 1.
    pub level: i8,
    /// The oldest release that can have written these lines, such as `12.2.3`. Empty if any release can.
    pub since: &'static str,
    pub trouble: Option<Trouble>,
}

/// Why a file could not be fully read as a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trouble {
    /// No line has a timestamp.
    NoLog,
    /// The compressed file or archive is truncated.
    Cut,
    /// The compressed file or archive is corrupt.
    Damaged,
}

/// The certainty of a fact.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Sure {
    /// Stated by a log line.
    InLog,
    /// Inferred from other log lines.
    Concluded,
    #[default]
    Unknown,
}

/// An exact instant, or the interval that must contain it.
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
        /// The peons stopped receiving leases from the leader.
        Lease => "lease",
        /// A peon stopped acknowledging the leader's leases.
        PeonLost => "peon_lost",
        /// The leader was blocked on a write for so long that all leases timed out.
        SlowStore => "slow_store",
        /// A peon didn't accept a write in time.
        AcceptTimeout => "accept_timeout",
        /// The new leader didn't get the state of all peons in time.
        CollectTimeout => "collect_timeout",
        /// A monitor tried to rejoin the quorum after being cut off, paused, or left out by the last election.
        Outsider => "outsider",
        QuorumExit => "quorum_exit",
        QuorumEnter => "quorum_enter",
        /// The monmap changed: a monitor was added or removed, or an election setting was changed.
        Monmap => "monmap",
        #[default]
        Unknown => "unknown",
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Election {
    /// The time of the first call, or of the victory if no call was logged.
    pub at: Instant,
    /// The monitors that called the election independently, in order. Excludes those that only reacted to a call.
    pub called_by: Vec<usize>,
    pub reason: Reason,
    pub reason_is: Sure,
    pub won_by: Option<usize>,
    /// The members of the resulting quorum, in order of rank.
    pub quorum: Option<Vec<usize>>,
    /// The epoch of the victory, or of the last round if there was no winner.
    pub epoch: Option<u32>,
    pub won_at: Option<Instant>,
    /// The time of the last call. The election lasted at least until then.
    pub tried_at: Instant,
    /// The number of rounds. A round that gets too few votes is followed by another.
    pub rounds: u32,
    /// The log lines of the first call and the victory.
    pub lines: Vec<u32>,
}

impl Election {
    /// Whether this entry is a placeholder for the quorum before the first logged election.
    pub(in crate::input) const fn is_initial_quorum(&self) -> bool {
        self.won_at.is_none() && self.rounds == 0
    }

    /// Whether the epoch is even, which indicates a victory.
    pub(in crate::input) fn has_victory_epoch(&self) -> bool {
        self.epoch.is_some_and(|epoch| epoch.is_multiple_of(2))
    }

    /// Milliseconds from the first call to the victory.
    pub fn took_ms(&self) -> Option<u64> {
        let duration = self.won_at.filter(|_| !self.called_by.is_empty())?.since(self.at);
        u64::try_from(duration / 1_000).ok()
    }
}

/// A period in which map updates were blocked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Outage {
    /// The latest time at which the outage can have begun.
    pub from: Instant,
    /// The end of the outage, or `None` if it outlasts the logs.
    pub to: Option<Instant>,
}

/// A period that a monitor spent in one state.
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
        /// Running, but out of quorum.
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
        /// A process restarts repeatedly.
        CrashLoop => "crash_loop",
        /// A monitor receives probes from another cluster.
        OtherCluster => "other_cluster",
        /// Two monitors are running, but cannot reach each other.
        BrokenLink => "broken_link",
        /// Monitors are running, but cannot reach the majority.
        CutOff => "cut_off",
        /// A monitor is running and searching for a quorum.
        Outside => "outside",
        /// A monitor flaps: it repeatedly leaves and rejoins the quorum.
        ComesAndGoes => "comes_and_goes",
        /// A monitor calls elections, but is left out of the resulting quorum.
        LeftOut => "left_out",
        /// A process ended without logging a reason.
        Stop => "stop",
        /// A process crashed.
        Crash => "crash",
        DiskFull => "disk_full",
        /// The kernel's OOM killer ended a process.
        OutOfMemory => "out_of_memory",
        /// A process was shut down on request.
        Shutdown => "shutdown",
        /// A process hung, and later resumed.
        Freeze => "freeze",
        /// A monitor left the quorum for an unknown reason.
        Lost => "lost",
        /// The leader was busy with a write for too long.
        SlowStore => "slow_store",
        /// Leases came too late: a slow leader, or a wrong clock.
        LateLease => "late_lease",
        ClockSkew => "clock_skew",
        /// A process started.
        Restart => "restart",
        /// A missing monitor rejoined the quorum.
        Back => "back",
        QuorumExit => "quorum_exit",
        QuorumEnter => "quorum_enter",
        /// The monmap's members or election settings changed.
        Monmap => "monmap",
        /// A burst of write commands.
        Writes => "writes",
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    pub kind: Kind,
    /// The affected monitors.
    pub monitors: Vec<usize>,
    pub when: When,
    pub is: Sure,
    /// The number of occurrences, for a repeated incident.
    pub count: u32,
    pub text: Said,
    /// What to check next.
    pub next: Option<Said>,
    /// The log lines that are evidence for the finding. A long list is truncated.
    pub lines: Vec<u32>,
}

/// The timeline that was reconstructed from a set of logs.
#[derive(Debug, Default)]
pub struct Run {
    pub files: Vec<File>,
    pub monitors: Vec<Mon>,
    pub from: Option<Instant>,
    pub to: Option<Instant>,
    pub elections: Vec<Election>,
    pub outages: Vec<Outage>,
    /// Each monitor's states, in chronological order and without gaps.
    pub states: Vec<Vec<Stretch>>,
    /// The votes in chronological order.
    pub votes: Vec<Vote>,
    /// The findings, most serious first. Only the public `finish` methods of the readers fill this in.
    pub findings: Vec<Finding>,
    /// The incidents in chronological order.
    incidents: Vec<Incident>,
    pub clocks: Vec<Clock>,
    /// The release that was logged at the latest start of a monitor, such as `16.2.15`.
    pub release: Option<String>,
    /// Remarks on assumptions and unreadable files.
    pub remarks: Vec<Said>,
    lines: LineStore,
    pub(in crate::input) changes: Vec<ChangeRecord>,
    /// The incidents in chronological order, with each crash loop and each flapping monitor merged into one.
    pub(super) episodes: Vec<Incident>,
    pub(super) times: TimeCorrections,
    /// Minutes east of UTC, for displaying times.
    pub(crate) zone: i64,
    window: Window,
}

impl Run {
    pub(super) fn new(mut store: EventStore, mut files: Vec<File>, unsupported: Vec<(usize, Said)>, zone: i64) -> Self {
        let (times, logs) = TimeCorrections::apply(&mut store);
        for (index, file) in files.iter_mut().enumerate() {
            (file.from, file.to) = times.file_period(index).unzip();
        }
        let EventStore { mut events, names, lines, release, mut window, dropped_until, .. } = store;
        events.retain(|event| event.kind == EventKind::RankAssigned || window.contains(event.at));
        if dropped_until.is_some() {
            let first = events.iter().filter(|event| event.kind != EventKind::RankAssigned).map(|event| event.at).min();
            window.since = window.since.max(first);
        }
        let logs: Vec<_> = logs.into_iter().filter_map(|(mon, from, to)| Some((mon, window.clip(from, to)?))).collect();
        let mut merged = merge::merge(events, &names, &logs);
        let clocks = clocks::align(&mut merged);
        let mut victories = victories::find(&merged);
        if clocks::order_by_epochs(&mut merged, &victories) {
            victories = victories::find(&merged);
        }
        let initial = victories::initial_quorum(&merged, &victories);
        let mut elections = elections::find(&merged, initial.as_ref(), &victories);
        drop(victories);

        let is_shifted = !times.zone_offsets.is_empty() || clocks.iter().any(Clock::has_large_offset);
        let periods = files.iter().filter_map(|file| window.clip(file.from?, file.to?));
        let (from, to) = match (merged.events.first(), merged.events.last()) {
            // The files' periods come from clocks that disagree, so use the aligned events.
            (Some(first), Some(last)) if is_shifted => (Some(first.at), Some(last.at)),
            _ => extent(periods).unzip(),
        };
        let (begin, end) = (from.unwrap_or_default(), to.unwrap_or_default());
        let stalls = stalls::find(&merged, &elections);
        let last_stall = stalls.last().filter(|stall| stall.until.is_none());
        let mut incidents = incidents::find(&merged, &elections, skew::find(&merged), last_stall, end);
        incidents.sort_by_key(|incident| incident.when.from);
        let outages = outages::find(&elections, &incidents, &stalls);
        let changes = changes::find(&merged, &elections, &incidents, &stalls, &outages);
        let (votes, episodes) = (votes::find(&merged), incidents::summarize(&merged, &incidents));
        let monitors = merged.mons.clone();
        let states = states::find(merged, &elections, &incidents, &stalls, When { from: begin, to: end });
        elections.drain(..usize::from(initial.is_some()));
        let name =
            |mon: &MonitorRef| if let MonitorRef::Name(name) = mon { Some(names.text(*name).to_owned()) } else { None };
        let zone_offsets = times.zone_offsets.iter().filter_map(|(mon, offset)| Some((name(mon)?, *offset))).collect();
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
            lines,
            times,
            zone,
            window,
            ..Self::default()
        };
        run.remarks =
            remarks(&run, RemarkContext { unsupported, zone_offsets, is_over_limit: dropped_until.is_some() });
        run
    }

    /// The period that was analyzed: the one requested, less what was dropped at the event limit.
    pub const fn window(&self) -> Window {
        self.window
    }

    /// Returns the remarks about assumed times and about the period that was kept.
    pub(crate) fn assumptions(&self) -> impl Iterator<Item = &Said> {
        self.remarks.iter().filter(|remark| !self.is_empty() && remark.value("file").is_none())
    }

    /// The start of an outage that has not ended when the logs do.
    pub(crate) fn quorum_lost_at(&self) -> Option<Instant> {
        self.outages.last().filter(|outage| outage.to.is_none()).map(|outage| outage.from)
    }

    /// Returns the indexes of the monmap's members in order of rank, with unknown ranks last.
    pub fn members(&self) -> Vec<usize> {
        let mut members: Vec<usize> = (0..self.monitors.len()).filter(|mon| self.monitors[*mon].is_member()).collect();
        members.sort_by_key(|mon| (self.monitors[*mon].rank.unwrap_or(u8::MAX), self.name(*mon)));
        members
    }

    /// Formats a list of monitors as `mon.c, mon.d and mon.e`.
    pub fn names(&self, monitors: &[usize]) -> Said {
        let name = |mon: &usize| format!("mon.{}", self.name(*mon));
        match monitors {
            [] => Phrase::verbatim("").into(),
            [mon] => Phrase::verbatim("{name}").with("name", name(mon)),
            [first @ .., last] => {
                let first: Vec<String> = first.iter().map(name).collect();
                Phrase::LogsAnd.with("names", first.join(", ")).with("last", name(last))
            }
        }
    }

    /// Returns the incidents that the findings summarize, in chronological order. Elections are not included.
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
        self.times.line_time(file, line, at)
    }

    /// Returns the log line that an election or finding refers to.
    pub fn line(&self, index: u32) -> Line {
        self.lines.line(index)
    }

    /// Whether the logs mention no monitors.
    pub fn is_empty(&self) -> bool {
        self.monitors.is_empty()
    }

    pub fn outage_ms(&self) -> u64 {
        let durations = self.outages.iter().filter_map(|outage| Some(outage.to.or(self.to)?.since(outage.from)));
        u64::try_from(durations.sum::<i64>() / 1_000).unwrap_or_default()
    }

    /// Returns the leader and quorum at the end of the logs, or `None` if there is no quorum or it is unknown.
    pub fn last_quorum(&self) -> Option<(usize, &[usize])> {
        let last = self.elections.last().filter(|_| self.quorum_lost_at().is_none())?;
        Some((last.won_by?, last.quorum.as_deref()?))
    }

    pub fn name(&self, monitor: usize) -> &str {
        self.monitors.get(monitor).map_or("", |monitor| monitor.name.as_str())
    }
}
