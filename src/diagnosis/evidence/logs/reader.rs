//! Reads log files line by line, and collects their events and observations.

use std::collections::BTreeMap;

use monscope_core::input::instant::{HOUR, Instant};
use monscope_core::text::LocalizedText;

use super::analysis::zones;
use super::model::{File, ReadProblem};
use super::parse::event::Event;
use super::parse::event_store::EventStore;
use super::parse::parser::{FileParser, ParsedFile};
use super::run::Run;
use crate::files::Problem;

/// How far the easternmost time zone is ahead of UTC.
const MAX_ZONE_US: i64 = 14 * HOUR;

/// Defaults for timestamps that omit the year or the time zone.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimeDefaults {
    /// The current time. A date without a year is the latest such date that is not in the future.
    pub now: Instant,
    /// Minutes east of UTC, for times without a zone. If `None`, the zone is taken from other timestamps, or is UTC.
    pub zone: Option<i64>,
}

impl TimeDefaults {
    /// The defaults on the last day of `year`, when every date without a year falls in that year.
    pub fn at_end_of(year: i64) -> Self {
        let next_year = Instant::from_date(year.saturating_add(1), 1, 1).unwrap_or_default();
        Self { now: next_year.plus(-MAX_ZONE_US - 1), zone: None }
    }

    /// The latest time that a clock in any time zone shows now.
    pub(crate) const fn latest_local_time(self) -> Instant {
        self.now.plus(MAX_ZONE_US)
    }
}

impl Default for TimeDefaults {
    fn default() -> Self {
        Self::at_end_of(1970)
    }
}

/// The period of the logs to analyze. Both ends are inclusive.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Window {
    pub since: Option<Instant>,
    pub until: Option<Instant>,
}

impl Window {
    pub(crate) fn contains(self, at: Instant) -> bool {
        self.since.is_none_or(|since| since <= at) && self.until.is_none_or(|until| at <= until)
    }

    /// The part of a period that is inside the window.
    pub(super) fn clip(self, from: Instant, to: Instant) -> Option<(Instant, Instant)> {
        let from = self.since.map_or(from, |since| since.max(from));
        let to = self.until.map_or(to, |until| until.min(to));
        (from <= to).then_some((from, to))
    }
}

/// The parts of a line that has a timestamp.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LogLine<'a> {
    pub(crate) is_in_window: bool,
    /// Whether the line is in the format of a Ceph log, and not that of another tool.
    pub(crate) is_ceph_format: bool,
    /// The text after the timestamps, the thread and the level.
    pub(crate) message: &'a [u8],
}

/// Parses a series of log files and combines them into one `Run`.
#[derive(Default)]
pub(crate) struct LogReader {
    time_defaults: TimeDefaults,
    store: EventStore,
    files: Vec<File>,
    /// Indices of the files that have their newest line first.
    reversed_files: Vec<usize>,
    /// The index of each file in an unsupported format, and the message that names the format.
    unsupported_files: Vec<(usize, LocalizedText)>,
    /// The host that wrote each journal, by file index. Monitors are often named after their hosts.
    hosts: BTreeMap<usize, String>,
    parser: Option<FileParser>,
}

impl LogReader {
    pub(crate) fn new(time_defaults: TimeDefaults, window: Window) -> Self {
        Self { time_defaults, store: EventStore { window, ..EventStore::default() }, ..Self::default() }
    }

    /// Applies the window to the times as `first_pass`, a run from the same input, corrected them.
    pub(crate) fn use_corrections_of(&mut self, first_pass: Run) {
        self.store.known_corrections = Some(first_pass.time_corrections);
    }

    /// Starts the next file. Its name may identify the monitor that wrote it.
    pub(crate) fn begin_file(&mut self, name: &str) {
        self.end_file(None);
        self.parser = Some(FileParser::new(self.files.len(), name, self.time_defaults, &mut self.store));
        self.files.push(File { name: name.to_owned(), ..File::default() });
    }

    /// Parses one line, or returns `None` if it has no timestamp.
    pub(crate) fn parse_line<'a>(&mut self, line: &'a [u8]) -> Option<LogLine<'a>> {
        self.parser.as_mut()?.parse_line(line, &mut self.store)
    }

    pub(crate) fn end_file(&mut self, problem: Option<&Problem>) -> ParsedFile {
        let Some(parser) = self.parser.take() else { return ParsedFile::default() };
        let index = self.files.len() - 1;
        let file = &mut self.files[index];
        let parsed_file = parser.finish(file, &mut self.store);

        if let Some(host) = &parsed_file.host {
            self.hosts.insert(index, host.clone());
        }
        if parsed_file.is_reversed {
            self.reversed_files.push(index);
        }
        if let Some(Problem::Unsupported(message)) = problem {
            self.unsupported_files.push((index, message.clone()));
        }
        file.problem = match problem {
            Some(Problem::Truncated) => Some(ReadProblem::Truncated),
            Some(Problem::Damaged) => Some(ReadProblem::Damaged),
            _ => (file.entries == 0).then_some(ReadProblem::NoTimestamps),
        };
        parsed_file
    }

    pub(crate) fn event_count(&self) -> u64 {
        self.store.events.len() as u64
    }

    pub(crate) fn finish(mut self) -> Run {
        self.end_file(None);
        self.store.timebase.finish(self.time_defaults);
        if self.time_defaults.zone.is_none() {
            zones::infer(&mut self.store, &self.hosts);
        }
        self.reorder_reversed_files();

        for segment in &self.store.timebase.segments {
            let file = &mut self.files[segment.file];
            file.lacks_year |= segment.lacks_year;
            file.lacks_zone |= segment.lacks_zone;
        }
        Run::new(self.store, self.files, self.unsupported_files, self.time_defaults.zone.unwrap_or_default())
    }

    /// Reverses the events of each file that has its newest line first.
    fn reorder_reversed_files(&mut self) {
        let EventStore { events, timebase, .. } = &mut self.store;
        let file_index_of = |event: &Event| timebase.segments[event.segment as usize].file;
        for file_events in events.chunk_by_mut(|event, next| file_index_of(event) == file_index_of(next)) {
            if self.reversed_files.contains(&file_index_of(&file_events[0])) {
                file_events.reverse();
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse_time(text: &str) -> Instant {
        Instant::parse(text, 0).expect("a time")
    }

    /// Reads one file for each list of timestamps. Returns the run and the corrected time of each line.
    fn read_timestamps(window: Window, files: &[&[&str]]) -> (Run, Vec<Instant>) {
        let mut reader = LogReader::new(TimeDefaults::at_end_of(2026), window);
        let mut provisional_times = Vec::new();
        for (file_index, timestamps) in files.iter().enumerate() {
            reader.begin_file("");
            for (line_number, timestamp) in (1..).zip(*timestamps) {
                let text = format!("{timestamp} mon.a [INF] mon.a is new leader, mons a in quorum (ranks 0)");
                reader.parse_line(text.as_bytes()).expect("a log line");
                // The lines of each segment are in chronological order.
                let (_, at) = reader.store.timebase.segments.last().expect("a segment").range;
                provisional_times.push((file_index, line_number, at));
            }
        }
        let log_run = reader.finish();
        let times = provisional_times
            .into_iter()
            .map(|(file_index, line_number, at)| log_run.corrected_time(file_index, line_number, at))
            .collect();
        (log_run, times)
    }

    #[test]
    fn later_lines_correct_the_year() {
        let (_, times) = read_timestamps(Window::default(), &[&["Dec 31 23:59:00"], &["Jan 01 00:01:00"]]);
        assert_eq!(times, [parse_time("2025-12-31 23:59"), parse_time("2026-01-01 00:01")]);
        let (_, times) = read_timestamps(Window::default(), &[&["Mar 01 10:00:00"], &["2019-03-01T10:05:00Z"]]);
        assert_eq!(times[0], parse_time("2019-03-01 10:00"));
    }

    #[test]
    fn later_lines_correct_the_zone() {
        let timestamps = ["2026-10-25 02:50:00", "2026-10-25 02:55:00", "2026-10-25 02:05:00"];
        let (_, times) = read_timestamps(Window::default(), &[&timestamps, &["2026-10-25 02:06:00"]]);
        assert_eq!(times, ["01:50", "01:55", "02:05", "02:06"].map(|time| parse_time(&format!("2026-10-25 {time}"))));
        let timestamps = ["Mar 01 12:00:00", "Mar 01 12:05:00 host bash[7]: debug 2026-03-01T10:05:00Z"];
        assert_eq!(read_timestamps(Window::default(), &[&timestamps]).1[0], parse_time("2026-03-01 10:00"));
    }

    #[test]
    fn the_window_applies_to_corrected_times() {
        let window =
            Window { since: Some(parse_time("2025-12-31 23:00")), until: Some(parse_time("2026-01-01 00:01")) };
        let syslog_timestamps = ["Dec 31 22:00:00", "Dec 31 23:59:00", "Jan 01 00:01:00", "Jan 01 00:02:00"];
        let utc_timestamps =
            ["2025-12-31T22:00:00Z", "2025-12-31T23:59:00Z", "2026-01-01T00:01:00Z", "2026-01-01T00:02:00Z"];
        for timestamps in [syslog_timestamps, utc_timestamps] {
            let (log_run, times) = read_timestamps(window, &[&timestamps]);
            assert_eq!(log_run.elections.iter().map(|election| election.at).collect::<Vec<_>>(), times[1..3]);
            assert_eq!((log_run.from, log_run.to), (window.since, window.until));
        }
    }
}
