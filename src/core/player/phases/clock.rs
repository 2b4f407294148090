//! Playback that gives each phase a fixed time on screen, however long it lasts in the simulation.
//!
//! A phase gets longer if its messages need more time, and a brief Detect or Wait gets less. A round without a victory
//! plays faster, and playback after an episode's conclusion is in real time. A held step, such as a Wait or a proposal
//! in a new epoch, gets enough time for its caption.

use std::num::NonZeroU32;

use super::time_lapse::TimeLapse;
use super::{Phase, PhaseKind, Phases};
use crate::mon::{Span, Time};
use crate::player::Player;
use crate::player::episodes::step::Step;
use crate::sim::EventId;

/// The maximum number of simulation steps per call to `PhaseClock::play`. On a slow device, playback then lags instead
/// of freezing the page.
const MAX_STEPS_PER_CALL: usize = 20_000;

/// The minimum screen time of a Detect or Wait phase, so that even a short one is visible.
const MIN_WAIT_SCREEN_US: u64 = 400_000;

/// The minimum screen time of a held step.
const HOLD_US: u64 = 1_800_000;
/// The same for a turning point, whose caption also gives a reason.
const LONG_HOLD_US: u64 = 2_400_000;

/// The maximum time between Commit phases that belong to the same series of updates.
const MAX_COMMIT_SERIES_GAP: Span = Span::from_secs(1);

/// The speedup of steady phases (Quorum and Blocked) when fast-forwarding to a story's next note.
pub(super) const FAST_FORWARD_FACTOR: u64 = 5;

/// How long playback runs in real time before a steady phase ends or a stop is reached.
const REAL_TIME_LEAD_IN: Span = Span::from_secs(2);

/// How far to advance at a time during a phase whose end is not yet known.
const OPEN_ENDED_PHASE_STEP: Span = Span::from_secs(60);

/// The interval between frames when the user prefers reduced motion.
const FRAME_DURATION_US: u64 = 1_000_000;

impl PhaseKind {
    /// Returns the default time on screen in microseconds, or `None` for steady phases, which play in real time.
    pub const fn default_screen_time_us(self) -> Option<u64> {
        match self {
            Self::Quorum | Self::Blocked => None,
            Self::Recover => Some(1_000_000),
            Self::Probe => Some(1_100_000),
            Self::Detect | Self::Wait | Self::Victory => Some(1_200_000),
            Self::Vote => Some(1_700_000),
            Self::Propose => Some(1_800_000),
            Self::Commit => Some(2_400_000),
        }
    }
}

/// A phase or a part of one, which plays at one rate.
#[derive(Clone, Copy, Debug)]
pub struct PacedPeriod {
    pub(in crate::player) first_event: u32,
    pub start: Time,
    pub end: Time,
    pub screen_us: u64,
}

impl PacedPeriod {
    pub const fn duration(self) -> Span {
        self.end.since(self.start)
    }

    /// Returns the screen time of `span` within the period. A period of zero duration takes its whole screen time.
    pub fn screen_us_for(self, span: Span) -> u64 {
        self.rate().screen_us_for(span)
    }

    const fn rate(self) -> PlaybackRate {
        PlaybackRate { simulated_us: self.duration().as_micros(), screen_us: self.screen_us }
    }
}

/// A playback rate, expressed as a span of simulated time and the screen time that it takes.
#[derive(Clone, Copy)]
struct PlaybackRate {
    simulated_us: u64,
    screen_us: u64,
}

impl PlaybackRate {
    const fn is_slower_than(self, other: Self) -> bool {
        (self.simulated_us as u128) * (other.screen_us as u128)
            < (other.simulated_us as u128) * (self.screen_us as u128)
    }

    /// Returns the screen time that `span` takes. A phase of zero duration always takes its whole screen time.
    fn screen_us_for(self, span: Span) -> u64 {
        if self.simulated_us == 0 {
            return self.screen_us;
        }
        mul_div(span.as_micros(), self.screen_us, self.simulated_us)
    }
}

/// A playback rate, and the time at which it stops applying.
#[derive(Clone, Copy)]
struct Pace {
    rate: PlaybackRate,
    /// The end of the phase or period, if that is known.
    end: Option<Time>,
}

impl Pace {
    /// Combines the paces of two runs: the slower rate applies, until either phase ends.
    fn with_second_run(self, second: Self) -> Self {
        // Ignore the second run's phase if it has zero duration, because that run advances by time and so skips such
        // phases.
        if second.rate.simulated_us == 0 {
            return self;
        }
        Self {
            rate: if second.rate.is_slower_than(self.rate) { second.rate } else { self.rate },
            end: [self.end, second.end].into_iter().flatten().min(),
        }
    }
}

pub(crate) fn mul_div(value: u64, numerator: u64, denominator: u64) -> u64 {
    let product = u128::from(value) * u128::from(numerator);
    let quotient = product / u128::from(denominator.max(1));
    quotient.try_into().unwrap_or(u64::MAX)
}

/// Returns whether a Commit phase closely follows another one. Such a phase plays in real time rather than in slow
/// motion.
fn follows_recent_commit(commit: &Phase, earlier_phases: &[Phase]) -> bool {
    let mut recent_phases =
        earlier_phases.iter().rev().take_while(|phase| commit.start.since(phase.start) <= MAX_COMMIT_SERIES_GAP);
    recent_phases.any(|phase| phase.kind == PhaseKind::Commit)
}

/// Returns how long a phase without held steps stays on screen, in microseconds, or `None` if it plays in real time.
fn screen_time_us(phases: &[Phase], index: usize) -> Option<u64> {
    let phase = phases.get(index)?;
    let default_screen_us = phase.kind.default_screen_time_us()?;
    let duration_us = phase.end?.since(phase.start).as_micros();

    let round_start = phases.partition_point(|other| other.round < phase.round);
    let (earlier_phases, later_phases) = phases.split_at(round_start);
    if phase.kind == PhaseKind::Commit && follows_recent_commit(phase, earlier_phases) {
        return None;
    }

    let mut round_phases = later_phases.iter().take_while(|other| other.round == phase.round);
    let has_round_failed = round_phases.all(|other| other.kind != PhaseKind::Victory);
    let is_shortened = has_round_failed && matches!(phase.kind, PhaseKind::Propose | PhaseKind::Vote | PhaseKind::Wait);
    let screen_us = if is_shortened { default_screen_us / 2 } else { default_screen_us };

    if matches!(phase.kind, PhaseKind::Detect | PhaseKind::Wait) {
        // Nothing moves in these phases, so slow one down only as far as is needed to make it visible.
        return Some(screen_us.min(duration_us.max(MIN_WAIT_SCREEN_US)));
    }
    // Play a long message phase in real time. Shortening it would make its messages too fast to follow.
    (duration_us <= default_screen_us).then_some(screen_us)
}

/// Divides a phase at its held `steps`, and gives each part its screen time. Empty if the phase plays in real time.
pub(in crate::player) fn paced_periods(phases: &[Phase], index: usize, steps: &[Step]) -> Vec<PacedPeriod> {
    let Phase { kind, first_event, start, end: Some(end), .. } = phases[index] else { return Vec::new() };
    let usual_us = screen_time_us(phases, index);
    let mut held_steps = steps.iter().filter(|step| step.is_held && (start..end).contains(&step.at)).peekable();
    if kind.is_steady() || (usual_us.is_none() && held_steps.peek().is_none()) {
        return Vec::new();
    }

    let mut periods = Vec::new();
    let mut period = PacedPeriod { first_event, start, end, screen_us: 0 };
    for step in held_steps {
        if step.at > period.start {
            periods.push(PacedPeriod { end: step.at, ..period });
            period = PacedPeriod { first_event: step.event.get(), start: step.at, end, screen_us: 0 };
        }
        period.screen_us += if step.kind.is_turning_point() { LONG_HOLD_US } else { HOLD_US };
    }
    periods.push(period);

    // A hold never speeds playback up.
    let simulated_us = end.since(start).as_micros();
    let usual_rate = PlaybackRate { simulated_us, screen_us: usual_us.unwrap_or(simulated_us) };
    for period in &mut periods {
        period.screen_us = period.screen_us.max(usual_rate.screen_us_for(period.duration()));
    }
    periods
}

impl Phases {
    /// Returns whether nothing new is happening, so that playback may fast-forward.
    pub fn is_idle(&self, player: &Player) -> bool {
        self.current_phase(player).kind.is_steady() || self.episodes.is_settled(player)
    }

    /// Returns the period that `player` is in, or `None` if it plays in real time.
    pub fn paced_period(&self, player: &Player) -> Option<PacedPeriod> {
        if self.episodes.is_settled(player) {
            return None;
        }
        let steps = self.episodes.outlook(player).map_or(&[][..], |outlook| outlook.steps);
        let periods = paced_periods(self.all(), self.current_index(player), steps);
        periods.into_iter().rfind(|period| period.start <= player.now())
    }

    /// Returns the time until which the current phase may be fast-forwarded, if playback stops at `stop`.
    pub fn fast_forward_end(&self, player: &Player, stop: Time) -> Time {
        let idle_end = if self.episodes.is_settled(player) {
            self.episodes.next_stop(player)
        } else {
            self.current_phase(player).end
        };
        let end = idle_end.map_or(stop, |idle_end| idle_end.min(stop));
        end - REAL_TIME_LEAD_IN
    }

    /// Returns the end of the current phase or, if that is unknown, a time at which to look again. That is no later
    /// than the next action, which the lookahead of a large cluster may not have reached.
    pub fn known_end(&self, player: &Player) -> Time {
        if let Some(end) = self.current_phase(player).end {
            return end;
        }

        let look_again_at = player.now() + OPEN_ENDED_PHASE_STEP;
        let next_action_at = player.script().iter().map(|entry| entry.at).filter(|at| *at > player.now()).min();
        next_action_at.map_or(look_again_at, |at| at.min(look_again_at))
    }

    /// Moves `player` forward within the current phase. At its end, the next phase begins, even one without duration.
    pub fn seek_within(&self, player: &mut Player, at: Time) {
        if self.current_phase(player).end == Some(at) {
            self.seek_next(player);
        } else {
            player.advance_to(at);
        }
    }

    /// Moves `player` to the start of the next phase. Does nothing if no later phase is known.
    pub fn seek_next(&self, player: &mut Player) {
        if let Some(phase) = self.all().get(self.current_index(player) + 1) {
            player.seek_phase(phase.first_event, phase.start);
        }
    }
}

impl Player {
    /// Moves to the start of the phase that begins with `first_event` at `start`.
    #[doc(hidden)]
    pub fn seek_phase(&mut self, first_event: u32, start: Time) {
        let Some(event_id) = NonZeroU32::new(first_event).map(EventId) else {
            // Only the phase at the start of the run begins before any event.
            self.restart();
            return;
        };

        // Seek by event, because seeking by time would skip over phases that start at the same instant.
        let has_reached_event = self.go_to_event(event_id);
        if !has_reached_event {
            // Only the lookahead has simulated the event so far.
            while self.world.last_event() < first_event {
                if self.process_next().is_none() {
                    break;
                }
            }
            self.finish_seek();
        }

        if self.now() < start {
            // The phase began before its episode, or an unanswered question lies before it.
            self.seek(start);
        }
    }
}

/// A run with its phases.
type PhasedRun<'a> = (&'a mut Player, &'a mut Phases);

/// Plays a run phase by phase. Time is linear within each [`PacedPeriod`].
#[derive(Clone, Debug, Default)]
pub struct PhaseClock {
    /// Whether to fast-forward steady phases instead of playing them in real time.
    pub fast_forward: bool,
    /// Overrides the pace of a single run in some periods.
    pub time_lapse: TimeLapse,
    /// The screen time that the previous call did not use. It carries over only within the same phase.
    unused_screen_us: u64,
    /// The `first_event` of the phase in which `unused_screen_us` was left over.
    unused_in_phase: u32,
    /// How long the current frame has been shown. Used only for reduced motion.
    frame_elapsed_us: u64,
}

impl PhaseClock {
    /// Plays for `real_us` microseconds at `speed_milli` thousandths of the usual pace. With a second run, the slower
    /// of their two phases sets the pace.
    pub fn play(
        &mut self,
        real_us: u64,
        speed_milli: u32,
        first_run: PhasedRun<'_>,
        second_run: Option<PhasedRun<'_>>,
    ) {
        let screen_us = real_us * u64::from(speed_milli) / 1_000;
        self.play_phases(screen_us, usize::MAX, first_run, second_run);
    }

    /// Plays without animation, for users who prefer reduced motion. Shows one frame per second, and skips no phase at
    /// normal speed.
    ///
    /// A `real_us` of zero means that playback has just started, and takes a step immediately. Returns whether there is
    /// a new frame.
    pub fn play_in_steps(
        &mut self,
        real_us: u64,
        speed_milli: u32,
        first_run: PhasedRun<'_>,
        second_run: Option<PhasedRun<'_>>,
    ) -> bool {
        self.frame_elapsed_us += real_us;
        let is_frame_due = real_us == 0 || self.frame_elapsed_us >= FRAME_DURATION_US;
        if !is_frame_due {
            return false;
        }

        self.frame_elapsed_us = 0;
        let screen_us = FRAME_DURATION_US * u64::from(speed_milli) / 1_000;
        let max_phases = speed_milli.div_ceil(1_000) as usize;
        self.play_phases(screen_us, max_phases, first_run, second_run);
        true
    }

    fn play_phases(
        &mut self,
        screen_us: u64,
        max_phases: usize,
        first_run: PhasedRun<'_>,
        mut second_run: Option<PhasedRun<'_>>,
    ) {
        let (player, phases) = first_run;
        phases.update(player);
        phases.work_slice(player);

        let mut remaining_us = screen_us;
        let mut step_budget = MAX_STEPS_PER_CALL;
        for _ in 0..max_phases {
            if let Some(until) = self.time_lapse.advance(player.now(), remaining_us) {
                play_to(player, until, None, &mut step_budget);
                return;
            }

            phases.update(player);
            let mut pace = self.current_pace(phases, player);
            if let Some((second_player, second_phases)) = &mut second_run {
                second_phases.update(second_player);
                pace = pace.with_second_run(self.current_pace(second_phases, second_player));
            }

            let has_reached_end = self.play_phase(player, phases, pace, &mut remaining_us, &mut step_budget);
            if let Some((second_player, _)) = &mut second_run {
                second_player.advance_to(player.now());
            }
            if !has_reached_end {
                return;
            }
        }
    }

    /// Plays the current phase for at most `remaining_us` of screen time. Returns whether playback reached the end of
    /// `pace`, in which case `remaining_us` is what is left for later phases.
    fn play_phase(
        &mut self,
        player: &mut Player,
        phases: &Phases,
        pace: Pace,
        remaining_us: &mut u64,
        step_budget: &mut usize,
    ) -> bool {
        let index = phases.current_index(player);
        let phase = phases.all()[index];
        if self.unused_in_phase == phase.first_event {
            *remaining_us += self.unused_screen_us;
        }

        if let Some(end) = pace.end {
            let needed_us = pace.rate.screen_us_for(end.since(player.now()));
            if *remaining_us >= needed_us {
                *remaining_us -= needed_us;
                self.unused_screen_us = 0;
                // With a second run, the pace can end before this run's next phase starts.
                let next_phase = phases.all().get(index + 1).copied().filter(|next| next.start == end);
                return play_to(player, end, next_phase, step_budget);
            }
        }

        // Simulated time advances in whole microseconds, which is coarse in slow motion, so carry the remainder over.
        let simulated_us = mul_div(*remaining_us, pace.rate.simulated_us, pace.rate.screen_us);
        let spent_us = mul_div(simulated_us, pace.rate.screen_us, pace.rate.simulated_us);
        self.unused_screen_us = *remaining_us - spent_us;
        self.unused_in_phase = phase.first_event;
        if simulated_us > 0 {
            play_to(player, player.now() + Span(simulated_us), None, step_budget);
        }
        false
    }

    fn current_pace(&self, phases: &Phases, player: &Player) -> Pace {
        if let Some(period) = phases.paced_period(player) {
            return Pace { rate: period.rate(), end: Some(period.end) };
        }

        let real_time_factor = if self.fast_forward { FAST_FORWARD_FACTOR } else { 1 };
        let rate = PlaybackRate { simulated_us: real_time_factor, screen_us: 1 };
        Pace { rate, end: phases.current_phase(player).end }
    }
}

/// Plays up to `until`, or only up to the first event of `next_phase`. Returns `false` if a note, question, breakpoint
/// or the step budget stopped playback earlier.
fn play_to(player: &mut Player, until: Time, next_phase: Option<Phase>, step_budget: &mut usize) -> bool {
    while *step_budget > 0 {
        *step_budget -= 1;

        // At a note, keep going into the next phase, because playback must pause after all events at the note's time.
        let is_at_note = player.stop_conditions.note_at.is_some_and(|note_at| note_at <= player.now());
        if !is_at_note && next_phase.is_some_and(|next| player.world.last_event() >= next.first_event) {
            return true;
        }

        let next_event_at = player.next_at().filter(|next_event_at| *next_event_at <= until);
        let has_stopped = player.advance_to_stop(next_event_at.unwrap_or(until));
        if has_stopped {
            return false;
        }
        if next_event_at.is_none() {
            player.advance_to(until);
            // If the goal is `next_phase`, only its first event counts as reaching it. A question can stop the clock
            // before `until`.
            return next_phase.is_none() && player.now() == until;
        }

        player.process_next();
        if player.triggered_breakpoint().is_some() {
            return false;
        }
    }
    false
}
