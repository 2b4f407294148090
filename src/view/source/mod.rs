//! The interface through which the cluster view, timeline, playback controls and exports read a simulation or a
//! recording.

pub mod recording;

use monscope_core::mon::{MonId, Time};
use monscope_core::player::{Clock, Player, Target, is_mark};
use monscope_core::scenario::ConceptSet;
use monscope_core::sim::Event;
use monscope_core::text::{Lang, thousandths};
use serde::{Deserialize, Serialize};

use crate::panels::log;
use crate::phrase;
use crate::stage::headline::stage_verdict;
use crate::stage::provenance::{EvidenceLevel, Provenance};
use crate::stage::release_caveat::release_caveat;
use crate::stage::scene::Scene;
use crate::stage::scene_of_player::gather;
use crate::stage::verdict::Verdict;
use crate::timeline::{Facts, Notes, facts_of};
use crate::wording::caption;
use crate::wording::comparison::labels;

/// One row of the event log: an event's description, causes and supporting log lines.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EventRow {
    /// Milliseconds from the start.
    pub at_ms: u64,
    pub clock: String,
    pub level: EvidenceLevel,
    pub text: String,
    /// The chain of causes, starting with the direct cause.
    pub causes: Vec<String>,
    pub lines: Vec<QuotedLine>,
}

/// A line quoted from a log file as evidence for an event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct QuotedLine {
    pub file: String,
    pub number: u64,
    pub text: String,
}

/// The unit by which [`Source::skip`] moves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SkipUnit {
    Event,
    Election,
    /// Moves to a fault, a victory or another event that is marked on the timeline.
    Mark,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    Forward,
    Back,
}

/// A playable history of a cluster, either simulated or recorded, with a current playback position.
pub trait Source: Notes {
    fn now(&self) -> Time;

    /// The last known instant. Time starts at zero.
    fn end(&self) -> Time;

    fn seek(&mut self, to: Time);

    /// Plays for `real_us` microseconds of wall-clock time.
    fn advance(&mut self, clock: &mut Clock, real_us: u64);

    /// Like [`Self::advance`], but jumps from event to event, for reduced motion. Returns whether the position changed.
    fn advance_in_steps(&mut self, clock: &mut Clock, real_us: u64) -> bool;

    /// Whether playback must pause at the current instant.
    fn is_stopped(&self) -> bool;

    fn skip(&mut self, stride: SkipUnit, direction: Direction);

    /// Returns a value that changes whenever anything in the scene changes, except for the time.
    fn version(&self) -> u64;

    fn scene(&self) -> Scene;

    /// Returns the concepts that the scene hides now. They can change between events.
    fn hidden(&self) -> ConceptSet {
        ConceptSet::EMPTY
    }

    /// Returns how each monitor's state is known, indexed by monitor id. Empty for a simulation.
    fn provenance(&self) -> Vec<Provenance>;

    /// Returns the headline for `scene`, which must be the scene at the current instant.
    fn verdict(&self, scene: &Scene, lang: Lang) -> Verdict;

    /// Formats the current time for the playback controls.
    fn clock_text(&self, lang: Lang) -> String;

    /// Creates the timeline's data. Keep it up to date with [`Self::update_facts`].
    fn new_facts(&self) -> Facts;

    fn update_facts(&self, facts: &mut Facts);

    /// Returns up to `count` notable events around the current time, and how many of them have already happened.
    fn log_rows(&self, mon: Option<MonId>, count: usize, lang: Lang) -> (Vec<EventRow>, usize);

    /// The title of an exported image, and a line of details.
    fn caption(&self, lang: Lang) -> (String, String);

    /// Returns the file name for an export of the current instant.
    fn file_name(&self, extension: &str, lang: Lang) -> String;
}

/// Returns up to `count` items from the end of `past` and the start of `future`, and the number taken from `past`.
pub(crate) fn window_around_now<T>(
    past: impl DoubleEndedIterator<Item = T>,
    future: impl Iterator<Item = T>,
    count: usize,
) -> (Vec<T>, usize) {
    let mut items: Vec<T> = past.rev().take(count / 2).collect();
    items.reverse();
    let past_count = items.len();
    items.extend(future.take(count - past_count));
    (items, past_count)
}

impl Source for Player {
    fn now(&self) -> Time {
        Self::now(self)
    }

    fn end(&self) -> Time {
        self.known_until()
    }

    fn seek(&mut self, to: Time) {
        Self::seek(self, to);
    }

    fn advance(&mut self, clock: &mut Clock, real_us: u64) {
        clock.play(real_us, self);
    }

    fn advance_in_steps(&mut self, clock: &mut Clock, real_us: u64) -> bool {
        clock.play_in_steps(real_us, self)
    }

    fn is_stopped(&self) -> bool {
        self.triggered_breakpoint().is_some()
    }

    fn skip(&mut self, stride: SkipUnit, direction: Direction) {
        match (stride, direction) {
            (SkipUnit::Event, Direction::Forward) => _ = self.step(),
            (SkipUnit::Event, Direction::Back) => _ = self.step_back(),
            (SkipUnit::Election, Direction::Forward) => _ = self.go_to_next(Target::Election),
            (SkipUnit::Election, Direction::Back) => _ = self.go_to_previous(Target::Election),
            (SkipUnit::Mark, Direction::Forward) => _ = self.go_to_next(Target::Mark),
            (SkipUnit::Mark, Direction::Back) => _ = self.go_to_previous(Target::Mark),
        }
    }

    fn version(&self) -> u64 {
        Self::version(self)
    }

    fn scene(&self) -> Scene {
        gather(self)
    }

    fn hidden(&self) -> ConceptSet {
        Self::hidden(self)
    }

    fn provenance(&self) -> Vec<Provenance> {
        Vec::new()
    }

    fn verdict(&self, scene: &Scene, lang: Lang) -> Verdict {
        let mut verdict = stage_verdict(scene, Self::now(self), lang);
        if let Some(caveat) = release_caveat(self, lang) {
            verdict.add_sentence(&caveat, lang);
        }
        verdict
    }

    fn clock_text(&self, lang: Lang) -> String {
        phrase::Seconds.with("n", thousandths(Self::now(self).as_micros())).text(lang)
    }

    fn new_facts(&self) -> Facts {
        facts_of(self)
    }

    fn update_facts(&self, facts: &mut Facts) {
        facts.read(self);
    }

    fn log_rows(&self, mon: Option<MonId>, count: usize, lang: Lang) -> (Vec<EventRow>, usize) {
        let known_events = self.known();
        let first_future_index = known_events.partition_point(|event| event.id.get() <= self.world().last_event());
        let (past, future) = known_events.split_at(first_future_index);

        let matches_filter = |event: &&Event| is_mark(event) && mon.is_none_or(|mon| event.mon == Some(mon));
        let (events, past_count) =
            window_around_now(past.iter().filter(matches_filter), future.iter().filter(matches_filter), count);
        let rows = events.into_iter().map(|event| simulated_log_row(self, event, lang)).collect();
        (rows, past_count)
    }

    fn caption(&self, lang: Lang) -> (String, String) {
        let mut details = caption::facts(self.scenario(), lang).to_vec();
        // The image shows only the first run of a comparison, so say which one that is.
        if !self.scenario().compare.is_empty() {
            let [label, _] = labels(self.scenario(), lang);
            if !details.contains(&label) {
                details.insert(0, label);
            }
        }
        (caption::title(self.scenario(), lang).to_owned(), details.join(" · "))
    }

    fn file_name(&self, extension: &str, lang: Lang) -> String {
        caption::file_name(self, extension, lang)
    }
}

fn simulated_log_row(player: &Player, event: &Event, lang: Lang) -> EventRow {
    let log_line = log::line(player, event, lang);
    EventRow {
        at_ms: event.at.as_micros() / 1_000,
        clock: phrase::Seconds.with("n", log_line.at).text(lang),
        level: EvidenceLevel::Observed,
        text: log_line.text.text(),
        causes: Vec::new(),
        lines: Vec::new(),
    }
}
