//! The timeline reconstructed from logs. Monitors are identified by their index in [`Run::monitors`], and log lines by
//! an index that [`Run::line`] resolves.

use monscope_core::input::instant::Instant;
use monscope_core::mon::Release;
use monscope_core::status_import::cluster::Ranking;
use monscope_core::text::{LocalizedText, Phrase};

use super::analysis::clocks::Clock;
use super::analysis::episodes::Episode;
use super::analysis::incidents::Incident;
use super::analysis::merge::{MergedLog, Mon};
use super::analysis::times::TimeCorrections;
use super::analysis::votes::Vote;
use super::analysis::{changes, clocks, elections, incidents, merge, outages, skew, stalls, states, victories, votes};
use super::model::{Certainty, Election, File, Kind, Outage, State, StatePeriod, TimeBounds};
use super::parse::event::{Event, EventKind, MonitorRef};
use super::parse::event_store::EventStore;
use super::parse::line_store::{Line, LineStore};
use super::parse::names::NameInterner;
use super::parse::timebase::enclosing_range;
use super::reader::Window;
use super::remarks::{RemarkContext, build_remarks};
use crate::evidence::timeline::ChangeRecord;
use crate::phrase;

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
    pub states: Vec<Vec<StatePeriod>>,
    /// The votes in chronological order.
    pub(crate) votes: Vec<Vote>,
    /// The incidents in chronological order.
    incidents: Vec<Incident>,
    pub clocks: Vec<Clock>,
    /// The release that was logged at the latest start of a monitor, such as `16.2.15`.
    pub release: Option<String>,
    /// Remarks on assumptions and unreadable files.
    pub remarks: Vec<LocalizedText>,
    lines: LineStore,
    pub(crate) changes: Vec<ChangeRecord>,
    /// Like `incidents`, but the repeated incidents of a crash loop or a flapping monitor are merged into one entry.
    pub(super) episodes: Vec<Incident>,
    pub(super) time_corrections: TimeCorrections,
    /// Minutes east of UTC, for displaying times.
    pub(crate) zone: i64,
}

impl Run {
    pub(super) fn new(
        mut store: EventStore,
        mut files: Vec<File>,
        unsupported_files: Vec<(usize, LocalizedText)>,
        zone: i64,
    ) -> Self {
        let (time_corrections, log_periods) = TimeCorrections::apply(&mut store);
        for (index, file) in files.iter_mut().enumerate() {
            (file.from, file.to) = time_corrections.file_period(index).unzip();
        }

        let EventStore { mut events, names, lines, latest_version, mut window, dropped_until, .. } = store;
        // Keep rank assignments from outside the window, because they map the ranks in other lines to names.
        events.retain(|event| event.kind == EventKind::RankAssigned || window.contains(event.at));
        let hit_event_limit = dropped_until.is_some();
        if hit_event_limit {
            // The oldest events were dropped, so the analysis starts at the first one that remains.
            window.since = window.since.max(first_event_time(&events));
        }
        let log_periods: Vec<_> =
            log_periods.into_iter().filter_map(|(mon, from, to)| Some((mon, window.clip(from, to)?))).collect();

        let mut merged_log = merge::merge(events, &names, &log_periods);
        let clocks = clocks::align(&mut merged_log);
        let mut victories = victories::find(&merged_log);
        let was_reordered = clocks::order_by_epochs(&mut merged_log, &victories);
        if was_reordered {
            victories = victories::find(&merged_log);
        }
        let initial_quorum = victories::initial_quorum(&merged_log, &victories);
        let mut elections = elections::find(&merged_log, initial_quorum.as_ref(), &victories);
        drop(victories);

        let clocks_disagree = !time_corrections.zone_offsets.is_empty() || clocks.iter().any(Clock::has_large_offset);
        let (from, to) = covered_period(&merged_log, &files, window, clocks_disagree).unzip();
        let period = TimeBounds { from: from.unwrap_or_default(), to: to.unwrap_or_default() };

        let stalls = stalls::find(&merged_log, &elections);
        let ongoing_stall = stalls.last().filter(|stall| stall.until.is_none());
        let mut incidents = incidents::find(&merged_log, &elections, skew::find(&merged_log), ongoing_stall, period.to);
        incidents.sort_by_key(|incident| incident.when.from);

        let outages = outages::find(&elections, &incidents, &stalls);
        let changes = changes::find(&merged_log, &elections, &incidents, &stalls, &outages);
        let votes = votes::find(&merged_log);
        let episodes = incidents::summarize(&merged_log, &incidents);
        let monitors = merged_log.mons.clone();
        let states = states::find(merged_log, &elections, &incidents, &stalls, period);

        // The placeholder for the initial quorum serves only the steps above.
        if initial_quorum.is_some() {
            elections.remove(0);
        }

        let zone_offsets = zone_offsets_by_name(&time_corrections, &names);
        let mut run = Self {
            from,
            to,
            outages,
            changes,
            states,
            votes,
            episodes,
            incidents,
            release: latest_version.map(|(_, release)| release),
            monitors,
            files,
            elections,
            clocks,
            lines,
            time_corrections,
            zone,
            ..Self::default()
        };
        run.remarks = build_remarks(&run, RemarkContext { unsupported_files, zone_offsets, hit_event_limit });
        run
    }

    /// Returns the remarks that are not about one file, such as an assumed year or time zone.
    pub(crate) fn assumptions(&self) -> impl Iterator<Item = &LocalizedText> {
        self.remarks.iter().filter(|remark| remark.value("file").is_none())
    }

    /// Returns the major version of [`Self::release`].
    pub(crate) fn logged_release(&self) -> Option<Release> {
        Release::find(self.release.as_ref()?.split('.').next()?)
    }

    /// Returns the start of the outage that is still ongoing at the end of the logs, if any.
    pub(crate) fn quorum_lost_at(&self) -> Option<Instant> {
        self.outages.last().filter(|outage| outage.to.is_none()).map(|outage| outage.from)
    }

    /// Returns the indexes of the monmap's members in order of rank, with unknown ranks last.
    pub(crate) fn members(&self) -> Vec<usize> {
        let mut members: Vec<usize> = (0..self.monitors.len()).filter(|mon| self.monitors[*mon].is_member()).collect();
        members.sort_by_key(|mon| {
            let Mon { name, rank, guessed_rank, .. } = &self.monitors[*mon];
            (rank.or(*guessed_rank).unwrap_or(u8::MAX), name)
        });
        members
    }

    /// Makes each monitor of `ranking` a member, in place of the entries that are known only by a rank.
    pub(crate) fn complete_members(&mut self, ranking: &Ranking) {
        for monitor in &mut self.monitors {
            let Some(rank) = monitor.rank else { continue };
            let is_only_rank =
                monitor.name == rank.to_string() && ranking.members.iter().all(|member| member.name != monitor.name);
            monitor.is_unidentified = is_only_rank && ranking.may_name(rank);
        }

        for member in &ranking.members {
            let index = self.find_or_add_monitor(&member.name);
            let monitor = &mut self.monitors[index];
            if member.is_known {
                monitor.rank = Some(member.rank);
            } else {
                // If the logs show a rank, it is outdated.
                monitor.rank = None;
                monitor.guessed_rank = Some(member.rank);
            }
        }
    }

    /// Returns the index of the monitor with this name, and adds it in an unknown state if the logs do not mention it.
    fn find_or_add_monitor(&mut self, name: &str) -> usize {
        // Prefer a rank that has been given this name to another entry with it, because the rank has the history.
        let entries = self.monitors.iter().enumerate().filter(|(_, monitor)| monitor.name == name);
        if let Some((index, _)) = entries.max_by_key(|(_, monitor)| monitor.is_member()) {
            return index;
        }

        let from = self.from.unwrap_or_default();
        let to = self.to.unwrap_or_default();
        self.states.push(vec![StatePeriod { from, to, state: State::Unknown, certainty: Certainty::Unknown }]);
        self.monitors.push(Mon { name: name.to_owned(), ..Mon::default() });
        self.monitors.len() - 1
    }

    /// Formats a list of monitors as `mon.c, mon.d and mon.e`.
    pub fn names(&self, monitors: &[usize]) -> LocalizedText {
        let label_of = |mon: &usize| format!("mon.{}", self.name(*mon));
        match monitors {
            [] => Phrase::verbatim("").into(),
            [mon] => Phrase::verbatim("{name}").with("name", label_of(mon)),
            [all_but_last @ .., last] => {
                let all_but_last: Vec<String> = all_but_last.iter().map(label_of).collect();
                phrase::LogsAnd.with("names", all_but_last.join(", ")).with("last", label_of(last))
            }
        }
    }

    /// Returns the incidents that the episodes summarize, in chronological order. Elections are not included.
    pub fn incidents(&self) -> impl Iterator<Item = (Kind, &[usize], TimeBounds)> {
        self.incidents.iter().map(|incident| (incident.kind, &incident.monitors[..], incident.when))
    }

    /// Returns the incident at `index` in [`Run::incidents`] as an `Episode`.
    pub fn episode(&self, index: usize) -> Option<Episode> {
        self.incidents.get(index).map(Episode::new)
    }

    /// Corrects the year and zone of `at`, a provisional time from `LogReader::parse_line`. `file` is an index into
    /// `files`, and `line_number` counts from 1.
    pub(crate) fn corrected_time(&self, file: usize, line_number: u64, at: Instant) -> Instant {
        self.time_corrections.line_time(file, line_number, at)
    }

    /// Whether a line has its host's local time, which was read as UTC only because a daemon logs in UTC.
    pub(crate) fn has_daemon_utc(&self, file: usize, line_number: u64) -> bool {
        let timebase = &self.time_corrections.timebase;
        timebase
            .segment_index_of(file, line_number)
            .is_some_and(|index| timebase.segments[index as usize].has_daemon_utc)
    }

    /// Whether the year or zone of any line was corrected after it was read.
    pub fn has_corrected_times(&self) -> bool {
        self.time_corrections.timebase.has_corrections() || !self.time_corrections.zone_offsets.is_empty()
    }

    /// Returns the log line that an election or episode refers to.
    pub fn line(&self, index: u32) -> Line {
        self.lines.line(index)
    }

    /// Whether the logs mention no monitors.
    pub fn is_empty(&self) -> bool {
        self.monitors.is_empty()
    }

    pub fn outage_ms(&self) -> u64 {
        let duration_us = |outage: &Outage| {
            let end = outage.to.or(self.to)?;
            Some(end.since(outage.from))
        };
        let total_us: i64 = self.outages.iter().filter_map(duration_us).sum();
        u64::try_from(total_us / 1_000).unwrap_or_default()
    }

    /// Returns the leader and quorum at the end of the logs, or `None` if there is no quorum or it is unknown.
    pub fn last_quorum(&self) -> Option<(usize, &[usize])> {
        if self.quorum_lost_at().is_some() {
            return None;
        }
        let last_election = self.elections.last()?;
        Some((last_election.won_by?, last_election.quorum.as_deref()?))
    }

    pub fn name(&self, monitor: usize) -> &str {
        self.monitors.get(monitor).map_or("", |monitor| monitor.name.as_str())
    }
}

/// Returns the time of the earliest event, ignoring rank assignments, which are kept regardless of their age.
fn first_event_time(events: &[Event]) -> Option<Instant> {
    events.iter().filter(|event| event.kind != EventKind::RankAssigned).map(|event| event.at).min()
}

/// Returns the part of the window that the logs cover.
fn covered_period(
    merged_log: &MergedLog,
    files: &[File],
    window: Window,
    clocks_disagree: bool,
) -> Option<(Instant, Instant)> {
    // Take the period from the clock-corrected events if the hosts' clocks disagree.
    if clocks_disagree && let (Some(first), Some(last)) = (merged_log.events.first(), merged_log.events.last()) {
        return Some((first.at, last.at));
    }
    enclosing_range(files.iter().filter_map(|file| window.clip(file.from?, file.to?)))
}

/// Returns the zone offsets of the monitors whose names are known.
fn zone_offsets_by_name(time_corrections: &TimeCorrections, names: &NameInterner) -> Vec<(String, i64)> {
    time_corrections
        .zone_offsets
        .iter()
        .filter_map(|(mon, offset_us)| match mon {
            MonitorRef::Name(index) => Some((names.name_at(*index).to_owned(), *offset_us)),
            _ => None,
        })
        .collect()
}
