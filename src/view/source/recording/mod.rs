//! The observed history of a real cluster, as plain data. The worker builds it from logs or status output, and the page
//! plays it with a [`Replay`].
//!
//! Times are microseconds from the start of the recording. A monitor is identified by its index in `Recording::names`.

mod marks;
mod of_real_run;
mod replay;
mod scene;
mod verdict;

pub use marks::TimedMark;
pub use replay::Replay;

use std::cmp::Reverse;

use monscope_core::experiment::real_run::RealRun;
use monscope_core::mon::{MonId, State, Time};
use serde::{Deserialize, Serialize};

use super::{EventRow, QuotedLine, window_around_now};
use crate::stage::provenance::EvidenceLevel;
use crate::timeline::WallClock;

/// The maximum number of causes listed in one row of the log.
const MAX_CAUSES_PER_ROW: usize = 8;

/// How long the report's final state lasts in the recording. It directly follows the logs, because status output has no
/// timestamp.
pub const LATEST_STATE_DURATION_US: u64 = 1_000;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recording {
    pub origin: Origin,
    /// The start of the recording, in microseconds since the Unix epoch.
    pub start_us: i64,
    pub end_us: u64,
    pub names: Vec<String>,
    pub monitors: Vec<Monitor>,
    pub elections: Vec<Election>,
    /// The logged votes, as `(time, voter, candidate)`.
    pub votes: Vec<(u64, u8, u8)>,
    /// The start and end of each period with map updates blocked. The last outage may have no end.
    pub outages: Vec<(u64, Option<u64>)>,
    /// The connectivity changes, as `(time, pairs of monitors that cannot reach each other from then on)`.
    pub cuts: Vec<(u64, Vec<(u8, u8)>)>,
    /// Groups of out-of-quorum monitors that are known to be able to reach each other.
    pub groups: Vec<Vec<u8>>,
    pub events: Vec<Event>,
    /// The final state from the diagnosis report, shown after the logs end. It uses the same monitor ids as this
    /// recording.
    pub latest: Option<Box<Self>>,
    /// Whether the evidence for the final state (`latest`) includes status output, rather than only logs.
    pub has_status: bool,
    pub marks: Vec<TimedMark>,
    /// The `monscope lab` run behind this recording, which adds each monitor's own epoch, vote and leader. Not
    /// serialized, because the worker never produces one.
    #[serde(skip)]
    pub real: Option<RealRun>,
}

/// The kind of input that a recording was built from.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Origin {
    #[default]
    Logs,
    /// A diagnosis report, which describes the cluster at a single instant.
    Status(QuorumStatus),
}

/// Whether the cluster has a quorum, according to a diagnosis report.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum QuorumStatus {
    Present,
    Unstable,
    Lost,
    Unknown,
}

/// The observed history of one monitor.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Monitor {
    /// The monitor's rank, or `None` if it is not in the monmap.
    pub rank: Option<u8>,
    /// Whether `rank` is the real rank. If not, the value only positions the monitor in the cluster view, and must not
    /// be shown.
    pub is_rank_known: bool,
    /// The epoch from the monitor's own status output.
    pub epoch: Option<u32>,
    /// The monitor's states in time order. Each period lasts until the next one starts.
    pub periods: Vec<Period>,
    /// The times at which the monitor left with `quorum exit` (`true`) or took part again (`false`).
    pub exits: Vec<(u64, bool)>,
    /// The times at which the monitor's process started.
    pub starts: Vec<u64>,
    /// The times at which the monitor stopped or went silent.
    pub stops: Vec<u64>,
}

/// A period that a monitor spent in one state.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Period {
    pub start_us: u64,
    pub status: Status,
    pub certainty: EvidenceLevel,
}

/// A monitor's state, as far as the evidence shows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Status {
    Leader,
    Peon,
    Electing,
    Probing,
    Synchronizing,
    Down,
    /// Running, in an unknown state out of quorum.
    Outside,
    /// Out of quorum. Whether it is running is unknown.
    Missing,
    /// Running, in an unknown state.
    Running,
    /// In quorum, in an unknown role.
    InQuorum,
    Unknown,
}

impl Status {
    pub const fn is_in_quorum(self) -> bool {
        matches!(self, Self::Leader | Self::Peon)
    }

    const fn state(self) -> Option<State> {
        Some(match self {
            Self::Leader => State::Leader,
            Self::Peon => State::Peon,
            Self::Electing => State::Electing,
            Self::Probing | Self::Outside => State::Probing,
            Self::Synchronizing => State::Synchronizing,
            Self::Down => State::Down,
            Self::Missing | Self::Running | Self::InQuorum | Self::Unknown => return None,
        })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Election {
    pub at: u64,
    pub won_at: Option<u64>,
    pub winner: Option<u8>,
    /// The members of the resulting quorum. Empty if they are unknown.
    pub quorum: Vec<u8>,
    pub epoch: Option<u32>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Event {
    pub at: u64,
    /// Whether the event was logged or inferred.
    pub known: EvidenceLevel,
    pub text: String,
    /// The kind of incident. `None` for the call and the result of an election.
    pub incident: Option<String>,
    pub monitors: Vec<u8>,
    /// The index of the event that caused this one.
    pub cause: Option<usize>,
    /// The log lines quoted as evidence.
    pub lines: Vec<QuotedLine>,
}

/// Returns the items that start at or before `now`. `items` must be sorted by start time.
fn items_up_to<T>(items: &[T], now: Time, start_us_of: impl Fn(&T) -> u64) -> &[T] {
    &items[..items.partition_point(|item| start_us_of(item) <= now.as_micros())]
}

impl Recording {
    pub const fn end(&self) -> Time {
        Time(self.end_us)
    }

    /// Returns whether the recording spans any time. A recording of status output shows only one instant.
    pub const fn has_duration(&self) -> bool {
        self.end_us > 0
    }

    /// The monitors' names without `mon.`, by id.
    pub fn names(&self) -> &[String] {
        &self.names
    }

    /// Returns the final state from the diagnosis report, if `now` is past the end of the logs.
    pub(crate) fn latest_state_at(&self, now: Time) -> Option<&Self> {
        let start_us = self.latest_state_start_us()?;
        if now.as_micros() >= start_us { self.latest.as_deref() } else { None }
    }

    /// Returns the time at which the report's final state takes over from the logs, or `None` if there is no such
    /// state.
    pub fn latest_state_start_us(&self) -> Option<u64> {
        self.latest.as_ref().map(|_| self.end_us.saturating_sub(LATEST_STATE_DURATION_US) + 1)
    }

    /// Formats a time in UTC as `09:14:23`, preceded by the month and day if the recording is longer than a day.
    pub fn clock(&self, at: Time) -> String {
        self.wall_clock().format_time(at)
    }

    const fn wall_clock(&self) -> WallClock {
        WallClock::new(self.start_us, self.end())
    }

    /// Renames the monitors, and drops all text that is quoted from the logs.
    pub fn anonymize(&mut self, rename: impl Fn(&str) -> String) {
        let new_names: Vec<String> = self.names.iter().map(|name| rename(name)).collect();
        let mut renames: Vec<(&String, &String)> = self.names.iter().zip(&new_names).collect();
        renames.sort_by_key(|(old_name, _)| Reverse(old_name.len()));

        for event in &mut self.events {
            event.lines.clear();
            event.text = match &event.incident {
                // Replace the whole text of an incident, because it may quote commands and addresses.
                Some(kind) => anonymous_incident_text(kind, &event.monitors, &new_names),
                None => replace_mon_names(&event.text, &renames),
            };
        }

        if let Some(latest) = &mut self.latest {
            latest.names.clone_from(&new_names);
        }
        self.names = new_names;
    }

    /// Returns up to `count` log rows around `now`, optionally only for `mon`, and the number of those rows that are
    /// not in the future.
    pub fn log_rows(&self, now: Time, mon: Option<MonId>, count: usize) -> (Vec<EventRow>, usize) {
        // Compare whole milliseconds, so that seeking to a row's `at_ms` puts that row in the past.
        let now_ms = now.as_micros() / 1_000;
        let first_future_index = self.events.partition_point(|event| event.at / 1_000 <= now_ms);
        let (past_events, future_events) = self.events.split_at(first_future_index);

        let matches_mon = |event: &&Event| mon.is_none_or(|mon| event.monitors.contains(&mon.0));
        let (events, past_count) =
            window_around_now(past_events.iter().filter(matches_mon), future_events.iter().filter(matches_mon), count);
        (events.into_iter().map(|event| self.log_row(event)).collect(), past_count)
    }

    fn log_row(&self, event: &Event) -> EventRow {
        let cause_of = |event: &Event| self.events.get(event.cause?);
        let causes = std::iter::successors(cause_of(event), |event| cause_of(event));
        EventRow {
            at_ms: event.at / 1_000,
            clock: self.clock(Time(event.at)),
            level: event.known,
            text: event.text.clone(),
            causes: causes.take(MAX_CAUSES_PER_ROW).map(|cause| cause.text.clone()).collect(),
            lines: event.lines.clone(),
        }
    }
}

/// Describes an incident by only its monitors and its kind, as in `mon.a, mon.b: broken link`.
fn anonymous_incident_text(kind: &str, monitors: &[u8], new_names: &[String]) -> String {
    let names: Vec<String> =
        monitors.iter().filter_map(|mon| new_names.get(usize::from(*mon))).map(|name| format!("mon.{name}")).collect();
    let separator = if names.is_empty() { "" } else { ": " };
    [&names.join(", "), separator, &kind.replace('_', " ")].concat()
}

/// Replaces each `mon.NAME` in `text`, using the `(old, new)` pairs in `renames`. Longer names must come first, because
/// names are matched by prefix.
fn replace_mon_names(text: &str, renames: &[(&String, &String)]) -> String {
    let mut output = String::new();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once("mon.") {
        let matching_rename = renames.iter().find(|(old_name, _)| after.starts_with(old_name.as_str()));
        let (old_name_len, new_name) = match matching_rename {
            Some((old_name, new_name)) => (old_name.len(), new_name.as_str()),
            // Replace an unlisted name with `?`. This happens for monitors that have left the monmap.
            None => (after.find(|c: char| !c.is_ascii_graphic()).unwrap_or(after.len()), "?"),
        };
        output.extend([before, "mon.", new_name]);
        rest = &after[old_name_len..];
    }
    output + rest
}
