//! The time range that an embedded figure plays, divided into election phases for its scrubber (seek bar).

use monscope_core::mon::{Span, Time};
use monscope_core::player::Player;
use monscope_core::player::phases::time_lapse::TimeLapse;
use monscope_core::player::phases::{Phase, PhaseKind, Phases};
use monscope_core::scenario::{By, ConceptSet};
use monscope_core::sim::{Event, EventKind};
use monscope_core::text::{Lang, Line};

use super::calls::FunctionCall;
use super::ending::Ending;
use super::spec::{FigureSpec, last_scripted_time};
use crate::episodes::{captions, result_caption};
use crate::phrase;
use crate::wording::note;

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
        let screen_time_us = self.kind.and_then(PhaseKind::default_screen_time_us).unwrap_or(0);
        screen_time_us.clamp(MIN_WEIGHT_US, MAX_WEIGHT_US)
    }

    /// Returns how long the segment's phase lasted, unless it is steady.
    pub fn phase_duration(&self) -> Option<Span> {
        if self.kind?.is_steady() { None } else { Some(self.end.since(self.phase_start)) }
    }

    const fn duration(&self) -> Span {
        self.end.since(self.start)
    }

    /// Returns how much of the segment has been played at `at`, from 0 to 1.
    fn fraction_played(&self, at: Time) -> f64 {
        if at >= self.end {
            1.0
        } else if at <= self.start {
            0.0
        } else {
            at.since(self.start).as_micros() as f64 / self.duration().as_micros() as f64
        }
    }
}

/// Which phase of a kind a link plays, if the run has several.
#[derive(Clone, Copy)]
pub(super) enum PhaseChoice {
    First(PhaseKind),
    /// The first one in a round that produced a leader, if there is such a round.
    Successful(PhaseKind),
}

/// The time range that a figure plays, as one or more consecutive segments.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Clip {
    segments: Vec<ClipSegment>,
    /// How many of the run's user actions are the author's steps, which the notes describe.
    pub(super) step_action_count: usize,
    /// The call that the clip's link names, which has its own caption.
    pub(super) call: Option<FunctionCall>,
    pub(super) has_code_view: bool,
}

impl Clip {
    /// Creates a clip of the time range in `spec`. If the reader has applied an action, the clip instead runs from the
    /// last such action to its conclusion. `phases` are those of the same run, at any position.
    pub fn new(spec: &FigureSpec, player: &Player, phases: &Phases) -> Self {
        let (start, ending) = bounds(spec, player, phases);
        let Some((kind, concluded_at)) = ending.steady_phase else {
            return Self::from_range(player, phases, start, ending.at);
        };

        // Monitors outside a quorum keep probing and proposing, but the scrubber should end on the outcome.
        let mut segments = Self::from_range(player, phases, start, concluded_at).segments;
        if let Some(last) = segments.pop() {
            // The steady segment replaces the last one if that is of the same kind, or is empty.
            let steady_start = if last.kind == Some(kind) { last.start } else { concluded_at };
            if last.start < steady_start {
                segments.push(last);
            }
            segments.push(ClipSegment { kind: Some(kind), start: steady_start, end: ending.at, ..last });
        }
        Self { segments, ..Self::default() }
    }

    /// Like [`Self::new`], but extended to include `at`.
    pub(super) fn including(spec: &FigureSpec, player: &Player, phases: &Phases, at: Time) -> Self {
        let (start, ending) = bounds(spec, player, phases);
        // The clip usually starts at the reader's last action, if any. If `at` is not after that start, go back to the
        // figure's start, or to `at` if that is earlier.
        let start = if at > start { start } else { spec.from.min(at) };
        Self::from_range(player, phases, start, ending.at.max(at))
    }

    /// Like [`Self::new`], but extended to include a phase. Also returns that phase, and the time of its final frame.
    /// The search extends at least to `until`.
    pub(super) fn with_phase(
        spec: &FigureSpec,
        player: &Player,
        phases: &Phases,
        choice: PhaseChoice,
        until: Time,
    ) -> Option<(Self, ClipSegment, Time)> {
        let (start, ending) = bounds(spec, player, phases);
        let clip = Self::from_range(player, phases, start, ending.search_limit.max(until));
        let segment = clip.find_phase(choice)?;
        let stop = clip.final_frame_time(segment);
        Some((clip.ending_at(ending.at.max(segment.end)), segment, stop))
    }

    /// Returns a clip with the same end and another start.
    pub fn starting_at(&self, player: &Player, phases: &Phases, start: Time) -> Self {
        Self { segments: Self::from_range(player, phases, start, self.end()).segments, ..*self }
    }

    fn from_range(player: &Player, phases: &Phases, start: Time, until: Time) -> Self {
        let mut player = player.copy_with_recent_events();
        player.seek(start);
        let mut phases = phases.clone();
        phases.look_ahead_fully(&player);
        let event_limit = player.world().last_event().saturating_add(MAX_EVENTS);

        let mut clip = Self::default();
        while clip.segments.len() < MAX_SEGMENTS && player.world().last_event() < event_limit {
            phases.update(&player);
            let phase_index = phases.current_index(&player);
            let phase = phases.all()[phase_index];
            let end = phases.known_end(&player);
            let starts_round = phases.round_indices(phase_index).start == phase_index;
            clip.push_segment(Some(phase), player.now(), end, starts_round);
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
        let kind = phase.map(|phase| phase.kind);
        if let Some(last) = self.segments.last_mut()
            && last.kind == kind
            && kind.is_some_and(PhaseKind::is_steady)
        {
            last.end = end;
            return;
        }

        let phase_start = phase.map_or(start, |phase| phase.start);
        let round_index = match self.segments.last() {
            Some(last) if starts_round => last.round_index + 1,
            Some(last) => last.round_index,
            None => 0,
        };
        self.segments.push(ClipSegment { kind, start, end, phase_start, round_index });
    }

    fn ending_at(mut self, end: Time) -> Self {
        let last_index = self.index_at(end);
        self.segments.truncate(last_index + 1);
        let last = &mut self.segments[last_index];
        last.end = end.max(last.start);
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

    fn find_phase(&self, choice: PhaseChoice) -> Option<ClipSegment> {
        let segments_of = |kind| self.segments.iter().filter(move |segment| segment.kind == Some(kind)).copied();
        let has_victory = |segment: &ClipSegment| {
            segments_of(PhaseKind::Victory).any(|victory| victory.round_index == segment.round_index)
        };
        match choice {
            PhaseChoice::First(kind) => segments_of(kind).next(),
            PhaseChoice::Successful(kind) => segments_of(kind).find(has_victory).or_else(|| segments_of(kind).next()),
        }
    }

    /// Returns the time at which to stop after playing one phase: usually just before its end, while its messages are
    /// still visible. A phase whose result appears only at its end, such as a timeout or the last vote, is played in
    /// full.
    fn final_frame_time(&self, segment: ClipSegment) -> Time {
        let next_kind = self.segments[self.index_at(segment.end)].kind;
        let has_result_at_end = match segment.kind {
            Some(PhaseKind::Detect | PhaseKind::Commit) => true,
            Some(PhaseKind::Vote) => next_kind == Some(PhaseKind::Wait),
            _ => false,
        };
        if has_result_at_end { segment.end } else { segment.start + segment.duration() * 4 / 5 }
    }

    /// The position of `at` on the scrubber, from 0 to 1.
    pub fn position(&self, at: Time) -> f64 {
        let played_weight: f64 =
            self.segments.iter().map(|segment| segment.fraction_played(at) * segment.weight() as f64).sum();
        played_weight / self.total_weight()
    }

    /// Returns the simulated time at a scrubber position from 0 to 1.
    pub fn time_at(&self, position: f64) -> Time {
        let mut remaining_weight = position.max(0.0) * self.total_weight();
        for segment in &self.segments {
            let weight = segment.weight() as f64;
            if remaining_weight < weight {
                let offset_us = segment.duration().as_micros() as f64 * remaining_weight / weight;
                return segment.start + Span(offset_us as u64);
            }
            remaining_weight -= weight;
        }
        self.end()
    }

    fn total_weight(&self) -> f64 {
        self.segments.iter().map(ClipSegment::weight).sum::<u64>() as f64
    }

    /// Returns the author's current note, or else the caption of the linked call, or the current episode's caption
    /// or result.
    pub fn caption(&self, player: &Player, phases: &Phases, lang: Lang) -> Line {
        self.caption_without(player.hidden(), player, phases, lang)
    }

    /// Like [`Self::caption`], but avoids the concepts in `hidden` instead of those that the scenario hides.
    pub fn caption_without(&self, hidden: ConceptSet, player: &Player, phases: &Phases, lang: Lang) -> Line {
        if let Some(text) = self.note(player, lang) {
            return note::line(text);
        }
        // The episode's caption may be about another monitor.
        if let Some(call) = self.call.filter(|call| call.is_current(player)) {
            // A code view has the explanation already.
            let explanation = if self.has_code_view { None } else { call.explanation_without(hidden, player, lang) };
            return explanation.unwrap_or_else(|| call.summary(player, lang));
        }

        let conclusion = phases.episodes.current(player).and_then(|episode| episode.conclusion);
        // A figure that opens after a conclusion has not shown what led to it.
        let shows_episode = conclusion.is_some_and(|conclusion| conclusion.at >= self.start());
        let result = if shows_episode { result_caption(phases, player, lang) } else { None };
        let mut caption = result.unwrap_or_else(|| captions::caption_without(phases, hidden, player, lang));

        // A figure has no Why panel, which would explain that the reader's command has had no effect.
        if conclusion.is_some_and(|conclusion| conclusion.has_uncommitted_request) {
            caption.append(&Line::plain([" ", lang.text(phrase::EndUncommitted)].concat()));
        }
        caption
    }

    /// Like [`Self::caption`], for the periods that a [`TimeLapse`] hurries through.
    pub fn hurried_caption(&self, player: &Player, phases: &Phases, lang: Lang) -> Line {
        match captions::held_caption(phases, player, lang) {
            Some(held_caption) if self.note(player, lang).is_none() => held_caption,
            _ => self.caption(player, phases, lang),
        }
    }

    /// Returns the times of the notes that describe this run. After the reader's own action, they may be false.
    pub fn note_times(&self, player: &Player) -> Vec<Time> {
        if player.user_action_count() == self.step_action_count { player.steps().collect() } else { Vec::new() }
    }

    /// Returns how long playback pauses for the current note.
    pub fn reading_time_ms(&self, player: &Player, lang: Lang) -> u32 {
        self.note(player, lang).map_or(0, reading_time_ms)
    }

    /// Plans the pace of a link or button, from the position of `player` to `stop`.
    pub fn time_lapse(&self, player: &Player, phases: &Phases, stop: Time, lang: Lang) -> TimeLapse {
        let mut stops = Vec::new();
        let mut limit_ms = MAX_PLAYBACK_MS;
        for (index, at) in self.note_times(player).into_iter().enumerate() {
            if player.now() < at && at < stop {
                stops.push(at);
                let pause_ms = reading_time_ms(player.scenario().note_in(index, lang));
                limit_ms = limit_ms.saturating_sub(pause_ms);
            }
        }
        stops.push(stop);

        TimeLapse::new(player, phases, &stops, u64::from(limit_ms) * 1_000)
    }

    /// Returns the author's note to show now. A note is hidden once its phase ends, or a link or button acts.
    pub(crate) fn note<'a>(&self, player: &'a Player, lang: Lang) -> Option<&'a str> {
        let note_index = player.current_step()?;
        let note_time = *self.note_times(player).get(note_index)?;
        let now = player.now();
        if player.script().iter().any(|entry| entry.by == By::User && (note_time..=now).contains(&entry.at)) {
            return None;
        }

        // Also show the first note in the opening segment: an introduction is often timed during startup, which the
        // figure skips.
        let segment_index = self.index_at(now);
        let segment = &self.segments[segment_index];
        let is_introduction = note_index == 0 && segment_index == 0 && is_before_first_action(player);
        if note_time < segment.phase_start && !is_introduction {
            return None;
        }

        // The phases follow one side of a partition, but the other side may detect it first.
        let is_reaction = |mark: &Event| mark.kind == EventKind::State && note_time < mark.at && mark.at <= now;
        if segment.kind == Some(PhaseKind::Detect) && player.known_marks().iter().any(is_reaction) {
            return None;
        }

        Some(player.scenario().note_in(note_index, lang))
    }
}

/// Whether all actions, except those at 0 s, are still in the future.
fn is_before_first_action(player: &Player) -> bool {
    player.script().iter().all(|entry| entry.at == Time::ZERO || entry.at > player.now())
}

fn reading_time_ms(text: &str) -> u32 {
    note::reading_ms(text) * 2 / 3
}

/// Returns the start of the clip that [`Clip::new`] describes.
pub(super) fn clip_start(spec: &FigureSpec, player: &Player) -> Time {
    player.last_user_action().map_or(spec.from, |action| action.at)
}

/// Returns the start and the end of the clip that [`Clip::new`] describes.
fn bounds(spec: &FigureSpec, player: &Player, phases: &Phases) -> (Time, Ending) {
    let start = clip_start(spec, player);
    let until = match (player.last_user_action(), spec.to) {
        (Some(_), _) => start,
        (None, Some(to)) => return (start, Ending { at: to, search_limit: to, steady_phase: None }),
        (None, None) => last_scripted_time(player).max(start),
    };
    (start, Ending::new(player, &phases.episodes, start, until, spec.offers_commands))
}
