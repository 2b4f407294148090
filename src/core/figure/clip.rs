//! The time range that an embedded figure plays, divided into election phases for its scrubber (seek bar).

use super::ending::Ending;
use super::spec::{FigureSpec, last_scripted_time};
use crate::mon::{Span, Time};
use crate::player::Player;
use crate::player::phases::time_lapse::TimeLapse;
use crate::player::phases::{Phase, PhaseKind, Phases};
use crate::scenario::By;
use crate::sim::{Event, EventKind};
use crate::text::{Lang, Phrase};
use crate::view::note;
use crate::view::wording::Line;

/// Maximum number of phases that get their own segment. The rest of a longer clip is one segment.
const MAX_SEGMENTS: usize = 96;
/// Maximum number of events to simulate while dividing a clip into phases.
const MAX_EVENTS: u32 = 200_000;

/// The longest that a link or button plays, including the pauses for notes.
const MAX_PLAYBACK_MS: u32 = 19_000;

/// Minimum playback duration used to size a segment in the scrubber, so that a short phase has room for its label.
const MIN_WEIGHT_US: u64 = 1_400_000;
/// Maximum playback duration used to size a segment in the scrubber.
const MAX_WEIGHT_US: u64 = 2_000_000;

/// One section of the scrubber, normally covering one election phase.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClipSegment {
    /// The segment's phase, or `None` for the remainder of a clip that has too many phases.
    pub kind: Option<PhaseKind>,
    pub start: Time,
    pub end: Time,
    /// When the phase began, which is before `start` if the clip begins in the middle of the phase.
    phase_start: Time,
    round_index: usize,
}

impl ClipSegment {
    /// Returns the segment's relative width in the scrubber.
    pub fn weight(&self) -> u64 {
        self.kind.and_then(PhaseKind::default_screen_time_us).unwrap_or(0).clamp(MIN_WEIGHT_US, MAX_WEIGHT_US)
    }
}

/// The time range that a figure plays, as one or more consecutive segments.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Clip {
    segments: Vec<ClipSegment>,
    /// How many of the run's user actions are the author's steps, which the notes describe.
    pub(super) step_action_count: usize,
}

impl Clip {
    /// Creates a clip of the time range in `spec`. If the reader has applied an action, the clip instead runs from the
    /// last such action to its conclusion.
    pub fn new(spec: &FigureSpec, player: &Player) -> Self {
        let (start, ending) = bounds(spec, player);
        let Some((kind, concluded_at)) = ending.steady_phase else { return Self::from_range(player, start, ending.at) };
        // Monitors outside a quorum keep probing and proposing, but the scrubber should end on the outcome.
        let mut segments = Self::from_range(player, start, concluded_at).segments;
        if let Some(last) = segments.pop() {
            let start = if last.kind == Some(kind) { last.start } else { concluded_at };
            segments.extend((last.start < start).then_some(last));
            segments.push(ClipSegment { kind: Some(kind), start, end: ending.at, ..last });
        }
        Self { segments, ..Self::default() }
    }

    /// Like [`Self::new`], but extended to include `at`.
    pub(super) fn including(spec: &FigureSpec, player: &Player, at: Time) -> Self {
        let (start, ending) = bounds(spec, player);
        Self::from_range(player, if at > start { start } else { spec.from.min(at) }, ending.at.max(at))
    }

    /// Like [`Self::new`], but extended to include a phase. Also returns that phase, and the time of its final frame.
    /// The search extends at least to `until`.
    pub(super) fn with_phase(
        spec: &FigureSpec,
        player: &Player,
        kind: PhaseKind,
        until: Time,
    ) -> Option<(Self, ClipSegment, Time)> {
        let (start, ending) = bounds(spec, player);
        let clip = Self::from_range(player, start, ending.search_limit.max(until));
        let segment = clip.find_phase(kind)?;
        let stop = clip.final_frame_time(segment);
        Some((clip.ending_at(ending.at.max(segment.end)), segment, stop))
    }

    /// Returns a clip with the same end and another start.
    pub fn starting_at(&self, player: &Player, start: Time) -> Self {
        Self { step_action_count: self.step_action_count, ..Self::from_range(player, start, self.end()) }
    }

    fn from_range(player: &Player, start: Time, until: Time) -> Self {
        let mut player = player.clone();
        player.seek(start);
        let mut phases = Phases::new(&player);
        let event_limit = player.world().last_event().saturating_add(MAX_EVENTS);
        let mut clip = Self::default();
        while clip.segments.len() < MAX_SEGMENTS && player.world().last_event() < event_limit {
            phases.update(&player);
            let phase_index = phases.current_index(&player);
            let (phase, now, end) = (phases.all()[phase_index], player.now(), phases.known_end(&player));
            let starts_round = phases.round_indices(phase_index).start == phase_index;
            clip.push_segment(Some(phase), now, end, starts_round);
            if end > until {
                break;
            }
            phases.seek_within(&mut player, end);
        }
        if clip.end() < until {
            clip.push_segment(None, clip.end(), until, true);
        }
        clip.ending_at(until)
    }

    fn push_segment(&mut self, phase: Option<Phase>, start: Time, end: Time, starts_round: bool) {
        let (kind, phase_start) = phase.map_or((None, start), |phase| (Some(phase.kind), phase.start));
        match self.segments.last_mut() {
            Some(last_segment) if last_segment.kind == kind && kind.is_some_and(PhaseKind::is_steady) => {
                last_segment.end = end
            }
            last_segment => {
                let round_index =
                    last_segment.map_or(0, |last_segment| last_segment.round_index + usize::from(starts_round));
                self.segments.push(ClipSegment { kind, start, end, phase_start, round_index });
            }
        }
    }

    fn ending_at(mut self, end: Time) -> Self {
        let last_index = self.index_at(end);
        self.segments.truncate(last_index + 1);
        self.segments[last_index].end = end.max(self.segments[last_index].start);
        self
    }

    pub fn segments(&self) -> &[ClipSegment] {
        &self.segments
    }

    pub fn start(&self) -> Time {
        self.segments.first().map_or(Time::ZERO, |segment| segment.start)
    }

    pub fn end(&self) -> Time {
        self.segments.last().map_or(Time::ZERO, |segment| segment.end)
    }

    /// The index of the segment that contains `at`, or of the nearest one.
    pub fn index_at(&self, at: Time) -> usize {
        self.segments.partition_point(|segment| segment.start <= at).saturating_sub(1)
    }

    /// Returns the first segment of this kind, preferring election rounds that produced a leader.
    fn find_phase(&self, kind: PhaseKind) -> Option<ClipSegment> {
        let has_victory = |round_index| {
            self.segments
                .iter()
                .any(|segment| segment.round_index == round_index && segment.kind == Some(PhaseKind::Victory))
        };
        self.segments
            .iter()
            .filter(|segment| segment.kind == Some(kind))
            .min_by_key(|segment| !has_victory(segment.round_index))
            .copied()
    }

    /// Returns the time at which to stop after playing one phase: usually just before its end, while its messages are
    /// still visible. A phase whose result appears only at its end, such as a timeout or the last vote, is played in
    /// full.
    fn final_frame_time(&self, segment: ClipSegment) -> Time {
        match (segment.kind, self.segments[self.index_at(segment.end)].kind) {
            (Some(PhaseKind::Detect | PhaseKind::Commit), _) | (Some(PhaseKind::Vote), Some(PhaseKind::Wait)) => {
                segment.end
            }
            _ => segment.start + Span(segment.end.since(segment.start).0 * 4 / 5),
        }
    }

    /// The position of `at` on the scrubber, from 0 to 1.
    pub fn position(&self, at: Time) -> f64 {
        let fraction_played = |segment: &ClipSegment| match at {
            at if at >= segment.end => 1.0,
            at if at <= segment.start => 0.0,
            at => at.since(segment.start).0 as f64 / segment.end.since(segment.start).0 as f64,
        };
        self.segments.iter().map(|segment| fraction_played(segment) * segment.weight() as f64).sum::<f64>()
            / self.total_weight()
    }

    /// Returns the simulated time at a scrubber position from 0 to 1.
    pub fn time_at(&self, position: f64) -> Time {
        let mut remaining_weight = position.max(0.0) * self.total_weight();
        for segment in &self.segments {
            let weight = segment.weight() as f64;
            if remaining_weight < weight {
                return segment.start
                    + Span((segment.end.since(segment.start).0 as f64 * remaining_weight / weight) as u64);
            }
            remaining_weight -= weight;
        }
        self.end()
    }

    fn total_weight(&self) -> f64 {
        self.segments.iter().map(ClipSegment::weight).sum::<u64>() as f64
    }

    /// Returns the author's current note, or else the caption of the current episode.
    pub fn caption(&self, player: &Player, phases: &Phases, lang: Lang) -> Line {
        if let Some(text) = self.note(player, lang) {
            return note::line(text);
        }
        let mut caption = phases.caption(player, lang);
        // A figure has no Why panel, which would explain that the reader's command has had no effect.
        let conclusion = phases.episodes.current(player).and_then(|episode| episode.conclusion);
        if conclusion.is_some_and(|conclusion| conclusion.has_uncommitted_request) {
            caption.append(&Line::plain([" ", lang.say(Phrase::EndUncommitted)].concat()));
        }
        caption
    }

    /// Like [`Self::caption`], for the periods that a [`TimeLapse`] hurries through.
    pub fn hurried_caption(&self, player: &Player, phases: &Phases, lang: Lang) -> Line {
        let held = phases.held_caption(player, lang).filter(|_| self.note(player, lang).is_none());
        held.unwrap_or_else(|| self.caption(player, phases, lang))
    }

    /// Returns the times of the notes that describe this run. After the reader's own action, they may be false.
    pub fn note_times(&self, player: &Player) -> Vec<Time> {
        if player.by_hand() == self.step_action_count { player.steps().collect() } else { Vec::new() }
    }

    /// Returns how long playback pauses for the current note.
    pub fn reading_time_ms(&self, player: &Player, lang: Lang) -> u32 {
        self.note(player, lang).map_or(0, reading_time_ms)
    }

    /// Plans the pace of a link or button, from the position of `player` to `stop`.
    pub fn time_lapse(&self, player: &Player, stop: Time, lang: Lang) -> TimeLapse {
        let (mut stops, mut limit_ms) = (Vec::new(), MAX_PLAYBACK_MS);
        for (index, at) in self.note_times(player).into_iter().enumerate() {
            if player.now() < at && at < stop {
                stops.push(at);
                limit_ms = limit_ms.saturating_sub(reading_time_ms(player.scenario().note_in(index, lang)));
            }
        }
        stops.push(stop);
        TimeLapse::new(player, &stops, u64::from(limit_ms) * 1_000)
    }

    /// Returns the author's note to show now. A note is hidden once its phase ends, or a link or button acts.
    pub fn note<'a>(&self, player: &'a Player, lang: Lang) -> Option<&'a str> {
        let note_index = player.step_told()?;
        let (note_time, segment_index) = (*self.note_times(player).get(note_index)?, self.index_at(player.now()));
        if player.script().iter().any(|entry| entry.by == By::User && (note_time..=player.now()).contains(&entry.at)) {
            return None;
        }
        // Also show the first note in the opening segment: an introduction is often timed during startup, which the
        // figure skips.
        let is_before_first_action =
            || player.script().iter().all(|entry| entry.at == Time::ZERO || entry.at > player.now());
        let is_current = note_time >= self.segments[segment_index].phase_start
            || note_index == 0 && segment_index == 0 && is_before_first_action();
        // The phases follow one side of a partition, but the other side may detect it first.
        let is_reaction =
            |mark: &Event| mark.kind == EventKind::State && note_time < mark.at && mark.at <= player.now();
        let is_detected = self.segments[segment_index].kind == Some(PhaseKind::Detect)
            && player.known_marks().iter().any(is_reaction);
        (is_current && !is_detected).then(|| player.scenario().note_in(note_index, lang))
    }
}

fn reading_time_ms(text: &str) -> u32 {
    note::reading_ms(text) * 2 / 3
}

fn bounds(spec: &FigureSpec, player: &Player) -> (Time, Ending) {
    let ending = |start, until| Ending::new(player, start, until, spec.offers_commands);
    match (player.script().iter().rfind(|entry| entry.by == By::User), spec.to) {
        (Some(action), _) => (action.at, ending(action.at, action.at)),
        (None, Some(to)) => (spec.from, Ending { at: to, search_limit: to, steady_phase: None }),
        (None, None) => (spec.from, ending(spec.from, last_scripted_time(player).max(spec.from))),
    }
}
