//! Collects the events of log files, line by line.

use crate::input::decode::Problem;
use crate::input::logs::parse::instant::Instant;
use crate::input::logs::parse::source::{Found, Source};
use crate::input::logs::run::{File, Run, Trouble};

/// Defaults for timestamps that omit the year or the time zone.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Assumed {
    /// The year in which a file without years ends.
    pub year: i64,
    /// Minutes east of UTC, for times without a zone.
    pub zone: i64,
}

impl Default for Assumed {
    fn default() -> Self {
        Self { year: 1970, zone: 0 }
    }
}

/// The period of the logs to analyze. Both ends are inclusive.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Window {
    pub since: Option<Instant>,
    pub until: Option<Instant>,
}

impl Window {
    pub fn contains(self, at: Instant) -> bool {
        self.since.is_none_or(|since| since <= at) && self.until.is_none_or(|until| at <= until)
    }
}

/// The parts of a line that has a timestamp.
#[derive(Clone, Copy, Debug)]
pub(in crate::input) struct LogLine<'a> {
    pub at: Instant,
    /// The debug level of a line in a daemon's own log; -1 is an error.
    pub level: Option<i8>,
    /// Whether it is in the format of a Ceph log, and not that of another tool.
    pub is_ceph: bool,
    /// What follows the timestamps, the thread and the level.
    pub message: &'a [u8],
}

#[derive(Default)]
pub(in crate::input) struct LogReader {
    assumed: Assumed,
    window: Window,
    found: Found,
    files: Vec<File>,
    source: Option<Source>,
}

impl LogReader {
    pub fn new(assumed: Assumed, window: Window) -> Self {
        Self { assumed, window, ..Self::default() }
    }

    /// Starts the next file. Its name may identify the monitor that wrote it.
    pub fn begin(&mut self, name: &str) {
        let file = u16::try_from(self.files.len()).unwrap_or(u16::MAX);
        self.source = Some(Source::new(file, name, self.assumed, &mut self.found));
        self.files.push(File { name: name.to_owned(), ..File::default() });
    }

    /// Returns `None` for a line without a timestamp.
    pub fn line<'a>(&mut self, line: &'a [u8]) -> Option<LogLine<'a>> {
        self.source.as_mut()?.line(line, &mut self.found)
    }

    pub fn end(&mut self, problem: Option<&Problem>) {
        let (Some(mut source), Some(file)) = (self.source.take(), self.files.last_mut()) else { return };
        source.end(&mut self.found);
        (file.lines, file.entries) = (source.lines, source.entries);
        (file.level, file.since) = (source.level, source.since);
        (file.from, file.to) = (source.from, source.to);
        (file.lacks_zone, file.lacks_year) = (source.lacks_zone, source.lacks_year);
        file.trouble = match problem {
            Some(Problem::Truncated) => Some(Trouble::Cut),
            Some(Problem::Damaged) => Some(Trouble::Damaged),
            _ => (source.entries == 0).then_some(Trouble::NoLog),
        };
    }

    pub fn event_count(&self) -> u64 {
        self.found.events.len() as u64
    }

    pub fn finish(self) -> Run {
        Run::of(self.found, self.files, self.assumed)
    }
}
