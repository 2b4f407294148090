//! Playback that gives each phase a fixed time on screen, however long it lasts in the simulation.

use super::time_lapse::TimeLapse;
use super::{Phase, PhaseKind, Phases};
use crate::mon::{Span, Time};
use crate::player::Player;
use crate::sim::EventId;

/// The maximum number of simulation steps per call to `PhaseClock::play`. On a slow device, playback then lags instead
/// of freezing the page.
const MAX_STEPS_PER_CALL: usize = 20_000;

/// The minimum screen time of a Detect or Wait phase, so that even a short one is visible.
const MIN_WAIT_SCREEN_US: u64 = 400_000;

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
    pub(crate) const fn default_screen_time_us(self) -> Option<u64> {
        match self {
            Self::Quorum | Self::Blocked => None,
            Self::Probe | Self::Recover => Some(1_000_000),
            Self::Detect | Self::Wait | Self::Victory => Some(1_200_000),
            Self::Propose => Some(1_800_000),
            Self::Vote | Self::Commit => Some(2_400_000),
        }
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
}

pub(crate) fn mul_div(value: u64, numerator: u64, denominator: u64) -> u64 {
    (u128::from(value) * u128::from(numerator) / u128::from(denominator.max(1))).try_into().unwrap_or(u64::MAX)
}

/// Returns whether a Commit phase closely follows another one. Such a phase plays in real time rather than in slow
/// motion.
fn follows_recent_commit(commit: &Phase, earlier_phases: &[Phase]) -> bool {
    let mut recent_phases =
        earlier_phases.iter().rev().take_while(|phase| commit.start.since(phase.start) <= MAX_COMMIT_SERIES_GAP);
    recent_phases.any(|phase| phase.kind == PhaseKind::Commit)
}

/// Returns how long a phase stays on screen, in microseconds, or `None` if it plays in real time.
pub(crate) fn screen_time_us(phases: &[Phase], index: usize) -> Option<u64> {
    let phase = phases.get(index)?;
    let (default_screen_us, duration) = (phase.kind.default_screen_time_us()?, phase.end?.since(phase.start));
    let (earlier_phases, later_phases) = phases.split_at(phases.partition_point(|other| other.round < phase.round));
    let mut round_phases = later_phases.iter().take_while(|other| other.round == phase.round);
    let has_round_failed = round_phases.all(|phase| phase.kind != PhaseKind::Victory);
    let screen_us = match phase.kind {
        PhaseKind::Commit if follows_recent_commit(phase, earlier_phases) => return None,
        PhaseKind::Detect | PhaseKind::Commit => default_screen_us,
        _ if has_round_failed => default_screen_us / 2,
        _ => default_screen_us,
    };
    match phase.kind {
        PhaseKind::Detect | PhaseKind::Wait => Some(screen_us.min(duration.0.max(MIN_WAIT_SCREEN_US))),
        // Play a long message phase in real time. Shortening it would make its messages too fast to follow.
        _ => (duration.0 <= default_screen_us).then_some(screen_us),
    }
}

impl Phases {
    /// Returns whether nothing new is happening, so that playback may fast-forward.
    pub fn is_idle(&self, player: &Player) -> bool {
        self.all()[self.current_index(player)].kind.is_steady() || self.episodes.is_settled(player)
    }

    /// Returns how long the current phase stays on screen, in microseconds, or `None` if it plays in real time.
    pub fn screen_time_us(&self, player: &Player) -> Option<u64> {
        screen_time_us(self.all(), self.current_index(player)).filter(|_| !self.episodes.is_settled(player))
    }

    /// Returns the time until which the current phase may be fast-forwarded, if playback stops at `stop`.
    pub fn fast_forward_end(&self, player: &Player, stop: Time) -> Time {
        let end = match self.episodes.is_settled(player) {
            true => self.episodes.next_stop(player),
            false => self.all()[self.current_index(player)].end,
        };
        Time(end.map_or(stop, |end| end.min(stop)).0.saturating_sub(REAL_TIME_LEAD_IN.0))
    }

    /// Returns the end of the current phase or, if that is unknown, a time at which to look again. That is no later
    /// than the next action, which the lookahead of a large cluster may not have reached.
    pub(crate) fn known_end(&self, player: &Player) -> Time {
        let action_times = player.script().iter().map(|entry| entry.at).filter(|at| *at > player.now());
        let end = self.all()[self.current_index(player)].end;
        end.unwrap_or_else(|| action_times.fold(player.now() + OPEN_ENDED_PHASE_STEP, Time::min))
    }

    /// Moves `player` forward within the current phase. At its end, the next phase begins, even one without duration.
    pub(crate) fn seek_within(&self, player: &mut Player, at: Time) {
        if self.all()[self.current_index(player)].end == Some(at) {
            self.seek_next(player)
        } else {
            player.advance_to(at)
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
        let Ok(event_id) = first_event.try_into() else { return self.restart() };
        // Seek by event, because seeking by time would skip over phases that start at the same instant.
        if !self.go_to_event(EventId(event_id)) {
            while self.world.last_event() < first_event && self.go_on().is_some() {}
            self.finish_seek();
        }
        if self.now() < start {
            // The phase began before its episode, or an unanswered question lies before it.
            self.seek(start);
        }
    }
}

/// A run with its phases.
pub type PhasedRun<'a> = (&'a mut Player, &'a mut Phases);

/// Plays a run phase by phase. Time is linear within a phase.
#[derive(Clone, Debug, Default)]
pub struct PhaseClock {
    /// Whether to fast-forward steady phases instead of playing them in real time.
    pub fast_forward: bool,
    /// Overrides the pace of a single run in some periods.
    pub time_lapse: TimeLapse,
    /// The screen time in microseconds that the previous call did not use, and the `first_event` of the phase that was
    /// playing. The time carries over only within the same phase.
    unused_screen_time: (u64, u32),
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
        self.play_phases(real_us * u64::from(speed_milli) / 1_000, usize::MAX, first_run, second_run);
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
        if is_frame_due {
            self.frame_elapsed_us = 0;
            let max_phases = speed_milli.div_ceil(1_000) as usize;
            self.play_phases(FRAME_DURATION_US * u64::from(speed_milli) / 1_000, max_phases, first_run, second_run);
        }
        is_frame_due
    }

    fn play_phases(
        &mut self,
        screen_us: u64,
        max_phases: usize,
        first_run: PhasedRun<'_>,
        mut second_run: Option<PhasedRun<'_>>,
    ) {
        let ((player, phases), mut remaining_us, mut step_budget) = (first_run, screen_us, MAX_STEPS_PER_CALL);
        phases.update(player);
        phases.work_slice(player);
        for _ in 0..max_phases {
            if let Some(until) = self.time_lapse.advance(player.now(), remaining_us) {
                play_to(player, until, None, &mut step_budget);
                return;
            }
            phases.update(player);
            let index = phases.current_index(player);
            let (phase, next_phase) = (phases.all()[index], phases.all().get(index + 1).copied());
            let (mut rate, mut phase_end) = (self.playback_rate(phases, player), phase.end);
            if let Some((player, phases)) = &mut second_run {
                phases.update(player);
                let index = phases.current_index(player);
                // Ignore the second run's phase if it has zero duration, because that run advances by time and so skips
                // such phases.
                if let second_rate @ PlaybackRate { simulated_us: 1.., .. } = self.playback_rate(phases, player) {
                    rate = if second_rate.is_slower_than(rate) { second_rate } else { rate };
                    phase_end = phase_end.into_iter().chain(phases.all()[index].end).min();
                }
            }
            if self.unused_screen_time.1 == phase.first_event {
                remaining_us += self.unused_screen_time.0;
            }
            let us_to_phase_end = phase_end.map_or(u64::MAX, |phase_end| match rate.simulated_us {
                0 => rate.screen_us,
                _ => mul_div(phase_end.since(player.now()).0, rate.screen_us, rate.simulated_us),
            });
            let should_continue = match phase_end.filter(|_| remaining_us >= us_to_phase_end) {
                Some(phase_end) => {
                    (remaining_us, self.unused_screen_time.0) = (remaining_us - us_to_phase_end, 0);
                    play_to(
                        player,
                        phase_end,
                        next_phase.filter(|next_phase| next_phase.start == phase_end),
                        &mut step_budget,
                    )
                }
                None => {
                    let simulated_us = mul_div(remaining_us, rate.simulated_us, rate.screen_us);
                    let spent_us = mul_div(simulated_us, rate.screen_us, rate.simulated_us);
                    self.unused_screen_time = (remaining_us - spent_us, phase.first_event);
                    if simulated_us > 0 {
                        play_to(player, player.now() + Span(simulated_us), None, &mut step_budget);
                    }
                    false
                }
            };
            if let Some((second_player, _)) = &mut second_run {
                second_player.advance_to(player.now());
            }
            if !should_continue {
                return;
            }
        }
    }

    fn playback_rate(&self, phases: &Phases, player: &Player) -> PlaybackRate {
        let phase = phases.all()[phases.current_index(player)];
        match (phase.end, phases.screen_time_us(player)) {
            (Some(end), Some(screen_us)) => PlaybackRate { simulated_us: end.since(phase.start).0, screen_us },
            _ => PlaybackRate { simulated_us: if self.fast_forward { FAST_FORWARD_FACTOR } else { 1 }, screen_us: 1 },
        }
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
        if player.advance_to_stop(next_event_at.unwrap_or(until)) {
            return false;
        }
        if next_event_at.is_none() {
            player.advance_to(until);
            return next_phase.is_none() && player.now() == until;
        }
        player.go_on();
        if player.stopped().is_some() {
            return false;
        }
    }
    false
}
