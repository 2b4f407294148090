//! The phase bar, which shows the phases of the current episode and serves as the timeline's axis.

use std::ops::Range;

use monscope_core::mon::{MonId, Span, Time};
use monscope_core::player::Player;
use monscope_core::player::episodes::Outlook;
use monscope_core::player::episodes::conclusion::Outcome;
use monscope_core::player::lead_in::SETTLE_TIME;
use monscope_core::player::phases::{Phase, PhaseKind, Phases};
use monscope_core::scenario::ConceptSet;
use monscope_core::text::Lang;

use crate::episodes::capitalize;
use crate::phrase;
use crate::wording::reword;

/// The duration first assumed for a segment whose end is unknown. The duration doubles whenever the segment outlasts
/// it, so that the timeline rarely needs rescaling.
const INITIAL_ASSUMED_DURATION: Span = Span::from_secs(8);
/// The number of phases above which rounds are folded.
const MAX_PHASES: usize = 9;
/// The duration from which a phase is emphasized. Playback would otherwise hide where the time goes.
pub const MIN_LONG_PHASE: Span = Span::SECOND;
/// The width of the outcome relative to that of a phase.
const OUTCOME_WIDTH: f32 = 2.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SegmentKind {
    Phase(PhaseKind),
    /// This many rounds, folded into one segment.
    Rounds(usize),
    /// The rest of the episode, from its conclusion on.
    Rest(Outcome),
}

impl SegmentKind {
    pub fn label(self, hidden: ConceptSet, lang: Lang) -> String {
        let text = |phrase| lang.owned(reword(phrase, hidden));
        match self {
            Self::Phase(kind) => text(kind.label()),
            Self::Rounds(1) => text(phrase::EpisodeOneRound),
            Self::Rounds(count) => phrase::EpisodeRounds.with("n", count as u64).text(lang),
            Self::Rest(Outcome::Quorum) => text(phrase::PhaseQuorum),
            Self::Rest(Outcome::SeveralLeaders) => text(phrase::PhaseSeveralLeaders),
            Self::Rest(Outcome::NoQuorum) => capitalize(text(phrase::EpisodeNoQuorum), lang),
            Self::Rest(Outcome::RepeatedElections) => capitalize(text(phrase::EpisodeRepeated), lang),
            Self::Rest(Outcome::Undecided) => String::new(),
        }
    }

    const fn weight(self) -> f32 {
        if matches!(self, Self::Rest(_)) { OUTCOME_WIDTH } else { 1.0 }
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PhaseSegment {
    pub kind: SegmentKind,
    pub first_event: u32,
    pub start: Time,
    pub end: Time,
    /// The monitor whose proposals and acks the timeline draws.
    pub(crate) candidate: Option<MonId>,
    /// The segment's fraction of the bar's width, from 0 to 1.
    pub width_fraction: f32,
}

impl PhaseSegment {
    const fn new(kind: SegmentKind, first_event: u32, start: Time) -> Self {
        Self { kind, first_event, start, end: start, candidate: None, width_fraction: 0.0 }
    }

    const fn from_phase(phase: &Phase) -> Self {
        Self { candidate: phase.candidate, ..Self::new(SegmentKind::Phase(phase.kind), phase.first_event, phase.start) }
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct PhaseBar {
    pub segments: Vec<PhaseSegment>,
    pub current_index: usize,
    /// The monitors on the side of the partition that the bar describes. Empty if there is no partition.
    pub(crate) side: Vec<MonId>,
    /// The concepts that the labels leave out.
    pub hidden: ConceptSet,
}

impl PhaseBar {
    /// Builds the bar for the current episode, up to the next action or unanswered question.
    pub fn new(player: &Player, phases: &Phases) -> Self {
        let now = player.now();
        let episode = phases.episodes.current(player);
        let start = episode.map_or(Time::ZERO, |episode| episode.start);
        let mut segments = match phases.episodes.outlook(player) {
            Some(outlook) => outlook_segments(outlook, start, now),
            None => vec![PhaseSegment::new(SegmentKind::Rest(Outcome::Undecided), 0, start)],
        };

        let position = player.world().last_event();
        let current_index = segments.iter().rposition(|segment| segment.first_event <= position).unwrap_or(0);
        if player.question_time() == Some(now) {
            conceal_answer(&mut segments[current_index], player);
        }
        set_end_times(&mut segments, episode.and_then(|episode| episode.end), player);

        // The bar stops at the next action, unless the episode is periodic and so includes its own repetitions.
        let next_action_at = if episode.is_some_and(|episode| episode.is_periodic) {
            None
        } else {
            player.script().get(player.applied_action_count()).map(|entry| entry.at)
        };
        let limit = next_action_at.into_iter().chain(player.question_time()).min();
        let count_before_limit = segments.partition_point(|segment| limit.is_none_or(|limit| segment.start < limit));
        segments.truncate(count_before_limit.max(current_index + 1));

        let total_weight: f32 = segments.iter().map(|segment| segment.kind.weight()).sum();
        for segment in &mut segments {
            segment.width_fraction = segment.kind.weight() / total_weight;
        }
        Self { segments, current_index, side: phases.followed_side(player.world()).to_vec(), hidden: player.hidden() }
    }

    /// Returns the simulated duration to show in a segment, or `None` if it has not ended.
    pub fn duration(&self, index: usize) -> Option<Span> {
        self.segments[..self.current_index].get(index).map(|segment| segment.end.since(segment.start))
    }
}

/// Ends each segment at the start of the next, and the last one at `episode_end`. An end that is unknown, or that must
/// not be revealed yet, is assumed.
fn set_end_times(segments: &mut [PhaseSegment], episode_end: Option<Time>, player: &Player) {
    let mut known_end = episode_end;
    for segment in segments.iter_mut().rev() {
        // The end of a steady phase would reveal when the next timeout fires.
        let is_steady = matches!(segment.kind, SegmentKind::Phase(kind) if kind.is_steady());
        let reveals_answer = |end: Time| is_steady && player.question_time().is_some_and(|at| end > at);
        segment.end = match known_end {
            Some(end) if !reveals_answer(end) => end,
            _ => assumed_end(segment.start, player.now()),
        };
        known_end = Some(segment.start);
    }
}

/// Returns an end after `now` for a segment, by doubling [`INITIAL_ASSUMED_DURATION`] as often as necessary.
fn assumed_end(start: Time, now: Time) -> Time {
    let min_multiple = now.since(start).as_micros() / INITIAL_ASSUMED_DURATION.as_micros() + 1;
    start + INITIAL_ASSUMED_DURATION * min_multiple.next_power_of_two()
}

fn outlook_segments(Outlook { phases, conclusion, .. }: Outlook<'_>, start: Time, now: Time) -> Vec<PhaseSegment> {
    let outcome = conclusion.outcome();
    // An uneventful startup is not what the reader came to see.
    let hides_phases = start == Time::ZERO && outcome == Outcome::Quorum && now.since(conclusion.at) >= SETTLE_TIME;
    let mut segments = if hides_phases { Vec::new() } else { fold_rounds(phases, outcome) };

    match &mut segments[..] {
        // A quorum that was never interrupted needs only one segment.
        [only] if only.kind == SegmentKind::Phase(PhaseKind::Quorum) && outcome == Outcome::Quorum => {
            only.kind = SegmentKind::Rest(outcome);
        }
        _ => segments.push(PhaseSegment::new(SegmentKind::Rest(outcome), conclusion.event, conclusion.at)),
    }
    segments[0].start = segments[0].start.max(start);
    segments
}

/// Returns a segment for each phase. If they are too many, keeps the round that ends in a quorum, or else the first
/// round, and folds the others.
fn fold_rounds(phases: &[Phase], outcome: Outcome) -> Vec<PhaseSegment> {
    let mut segments: Vec<_> = phases.iter().map(PhaseSegment::from_phase).collect();
    if phases.len() <= MAX_PHASES {
        return segments;
    }

    let folded = folded_range(phases, outcome);
    let rounds = phases[folded.clone()].chunk_by(|a, b| a.round == b.round);
    let kind = SegmentKind::Rounds(rounds.filter(|round| !round[0].kind.is_steady()).count());
    segments[folded.start] = PhaseSegment { kind, candidate: None, ..segments[folded.start] };
    segments.drain(folded.start + 1..folded.end);
    segments
}

/// Returns the phases to fold into one segment, so that at most [`MAX_PHASES`] segments remain.
fn folded_range(phases: &[Phase], outcome: Outcome) -> Range<usize> {
    let starts_round = |index: &usize| phases[*index].round != phases[index - 1].round;
    if outcome == Outcome::Quorum {
        // Keep the detection of the fault, and as many of the last rounds as fit.
        let start = if phases[0].kind == PhaseKind::Detect { 1 } else { 0 };
        let max_kept_at_end = MAX_PHASES - start - 1;
        let end = (phases.len() - max_kept_at_end..phases.len()).find(starts_round).unwrap_or(phases.len());
        start..end
    } else {
        // Keep as many of the first rounds as fit.
        let start = (1..MAX_PHASES).rfind(starts_round).unwrap_or(0);
        start..phases.len()
    }
}

/// Removes what the current segment would reveal during a question: a coming timeout, the winner or the outcome.
fn conceal_answer(segment: &mut PhaseSegment, player: &Player) {
    match segment.kind {
        SegmentKind::Phase(PhaseKind::Propose) => segment.candidate = None,
        SegmentKind::Phase(PhaseKind::Detect | PhaseKind::Wait) | SegmentKind::Rounds(_) | SegmentKind::Rest(_) => {
            let has_leader = player.world().serving().is_some();
            segment.kind = SegmentKind::Phase(if has_leader { PhaseKind::Quorum } else { PhaseKind::Blocked });
        }
        SegmentKind::Phase(_) => {}
    }
}
