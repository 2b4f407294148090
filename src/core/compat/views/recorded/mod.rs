//! The former API for drawing analyzed logs, kept for compatibility. The page uses a [`Recording`] instead.

mod overview;
mod scene;
mod timeline;

pub use crate::view::{Known, Told};
pub use overview::Overview;
pub use timeline::{RecordedStrip, Window};

use crate::diagnosis;
use crate::input::logs::{Instant, Run};
use crate::input::{Evidence, Input};
use crate::mon::{MonId, Time};
use crate::text::Lang;
use crate::view::{Direction, Recording};

impl Recording {
    /// Creates a recording from analyzed logs, with event descriptions in `lang`.
    pub fn of_logs(recorded: &Recorded, lang: Lang) -> Self {
        Self::from_log_run(&recorded.log_run, lang)
    }
}

/// A cluster's history, reconstructed from its logs. Times are measured from the first log line.
#[derive(Debug)]
pub struct Recorded {
    log_run: Run,
    /// The monitors' states over time. Events are omitted, because their text depends on the language.
    state_history: Recording,
    evidence: Evidence,
}

impl Recorded {
    /// Like [`Self::new`], but keeps the input's evidence, so that the overview includes the diagnosis.
    pub fn of_input(Input { mut run, evidence, .. }: Input) -> Self {
        diagnosis::add_next_steps(&mut run, &evidence.install);
        Self { evidence, ..Self::new(run) }
    }

    pub fn new(log_run: Run) -> Self {
        Self { state_history: Recording::from_log_run_without_events(&log_run), log_run, evidence: Evidence::default() }
    }

    pub const fn run(&self) -> &Run {
        &self.log_run
    }

    pub const fn end(&self) -> Time {
        self.state_history.end()
    }

    fn time_of(&self, timestamp: Instant) -> Time {
        self.state_history.time_of(timestamp)
    }

    /// Formats `at` as a wall-clock time. See [`Recording::clock`].
    pub fn clock(&self, at: Time) -> String {
        self.state_history.clock(at)
    }

    /// Returns the event log's rows. Each call builds a new [`Recording`]; for repeated use, build one and call
    /// [`Recording::log_rows`].
    pub fn told(&self, now: Time, mon: Option<usize>, max_rows: usize, lang: Lang) -> (Vec<Told>, usize) {
        let mon = mon.map(|mon| MonId(mon.try_into().unwrap_or(u8::MAX)));
        Recording::of_logs(self, lang).log_rows(now, mon, max_rows)
    }

    /// Returns the time of the next event, or of the previous one if `forward` is false.
    pub fn beside(&self, now: Time, forward: bool) -> Option<Time> {
        let direction = if forward { Direction::Forward } else { Direction::Back };
        Recording::of_logs(self, Lang::En).adjacent_event_time(now, direction, false)
    }
}
