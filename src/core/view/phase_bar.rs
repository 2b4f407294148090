//! The phase bar, which shows the phases of one election round and serves as the timeline's axis.

use std::ops::Range;

use crate::mon::{MonId, Span, Time};
use crate::player::Player;
use crate::player::lead_in::SETTLE_TIME;
use crate::player::phases::{PhaseKind, Phases};

/// The playback time assumed for a steady phase (Quorum or Blocked). Segment widths are proportional to playback time.
const STEADY_PHASE_PLAYBACK_US: u64 = 800_000;

/// The duration first assumed for a phase whose end is unknown. The duration doubles whenever the phase outlasts it, so
/// that the timeline rarely needs rescaling.
const INITIAL_ASSUMED_DURATION: Span = Span::from_secs(8);

/// The maximum number of election rounds for which the bar is shown without an overview of the whole run.
const MAX_ROUNDS_WITHOUT_OVERVIEW: usize = 3;

/// One phase in the bar.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PhaseSegment {
    /// The index in [`Phases::all`].
    pub index: usize,
    pub kind: PhaseKind,
    pub start: Time,
    pub end: Time,
    /// The segment's fraction of the bar's width, from 0 to 1.
    pub width_fraction: f32,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct PhaseBar {
    pub segments: Vec<PhaseSegment>,
    /// The index of the current phase in [`Phases::all`].
    pub current_index: usize,
    /// The monitor whose proposals and acks the timeline draws.
    pub candidate: Option<MonId>,
    /// The monitors on the side of the partition that the bar describes. Empty if there is no partition.
    pub side: Vec<MonId>,
    /// Whether the run so far has so many rounds that it needs an overview.
    pub is_long_run: bool,
}

impl PhaseBar {
    /// Builds the bar for the current election round and the steady phases (Quorum or Blocked) around it. During a
    /// steady phase, the bar shows the preceding round. Phases after the next unanswered question are left out.
    pub fn new(player: &Player, phases: &Phases) -> Self {
        let (all_phases, current_index) = (phases.all(), phases.current_index(player));
        let question_time = player.question_time();
        let is_hidden =
            |index: usize| index > current_index && question_time.is_some_and(|at| all_phases[index].start >= at);
        let visible_indices = visible_phase_range(player, phases).filter(|index| !is_hidden(*index));
        let is_question_open = question_time == Some(player.now());
        // While a question is open, show Detect and Wait as Quorum or Blocked, because their names reveal an upcoming
        // timeout.
        let displayed_kind_of = |index: usize| match all_phases[index].kind {
            PhaseKind::Detect | PhaseKind::Wait if is_question_open && index == current_index => {
                if player.world().serving().is_some() { PhaseKind::Quorum } else { PhaseKind::Blocked }
            }
            kind => kind,
        };
        let width_weight_of =
            |index: usize| all_phases[index].kind.default_screen_time_us().unwrap_or(STEADY_PHASE_PLAYBACK_US) as f32;
        let total_weight: f32 = visible_indices.clone().map(width_weight_of).sum();
        let build_segment = |index: usize| {
            let phase = all_phases[index];
            let min_duration_multiple = player.now().since(phase.start).0 / INITIAL_ASSUMED_DURATION.0 + 1;
            let assumed_end =
                phase.start + Span(INITIAL_ASSUMED_DURATION.0 * min_duration_multiple.next_power_of_two());
            // Hide the future end of a steady phase, which would reveal the time of the script's next fault.
            let end = phase
                .end
                .filter(|end| !displayed_kind_of(index).is_steady() || *end <= player.known_until())
                .unwrap_or(assumed_end);
            PhaseSegment {
                index,
                kind: displayed_kind_of(index),
                start: phase.start,
                end,
                width_fraction: width_weight_of(index) / total_weight,
            }
        };
        let known_phases = all_phases.iter().take_while(|phase| phase.start <= player.known_until());
        let mut round_numbers: Vec<u32> =
            known_phases.filter(|phase| !phase.kind.is_steady()).map(|phase| phase.round).collect();
        round_numbers.dedup();
        // Hide the candidate during a question asked before the first ack, because it would reveal the answer.
        let hides_candidate = is_question_open && all_phases[current_index].kind == PhaseKind::Propose;
        Self {
            candidate: visible_indices
                .clone()
                .find_map(|index| all_phases[index].candidate)
                .filter(|_| !hides_candidate),
            segments: visible_indices.map(build_segment).collect(),
            current_index,
            side: phases.followed_side(player.world()).to_vec(),
            is_long_run: round_numbers.len() > MAX_ROUNDS_WITHOUT_OVERVIEW,
        }
    }

    /// Returns the simulated duration to show in a segment, or `None` if its phase is steady or has not ended.
    pub fn duration(&self, segment: &PhaseSegment) -> Option<Span> {
        (segment.index < self.current_index && !segment.kind.is_steady()).then(|| segment.end.since(segment.start))
    }
}

/// Returns the indices of the phases to show: one election round and the steady phases on either side of it.
fn visible_phase_range(player: &Player, phases: &Phases) -> Range<usize> {
    let (all_phases, current_index) = (phases.all(), phases.current_index(player));
    let is_steady = |index: usize| all_phases.get(index).is_some_and(|phase| phase.kind.is_steady());
    let mut round_range = phases.round_indices(current_index);
    if is_steady(current_index) {
        let previous_index = current_index.checked_sub(1).filter(|index| !is_steady(*index));
        let is_settled = player.now().since(all_phases[current_index].start) >= SETTLE_TIME;
        match previous_index.map(|index| phases.round_indices(index)) {
            Some(previous_round) if !(is_settled && all_phases[previous_round.start].start == Time::ZERO) => {
                round_range = previous_round
            }
            _ => return round_range,
        }
    }
    // Include the preceding steady phase, unless the round starts at time 0, which leaves that phase empty.
    let has_preceding_steady_phase =
        round_range.start > 0 && is_steady(round_range.start - 1) && all_phases[round_range.start].start > Time::ZERO;
    round_range.start - usize::from(has_preceding_steady_phase)
        ..round_range.end + usize::from(is_steady(round_range.end))
}
