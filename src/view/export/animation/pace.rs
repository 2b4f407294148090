//! Computes how long each step of an animation is shown, based on the page's duration for each election phase.

use monscope_core::mon::Span;
use monscope_core::player::Player;
use monscope_core::player::episodes::conclusion::Outcome;
use monscope_core::player::phases::Phases;

use crate::timeline::phase_bar::{PhaseBar, SegmentKind};

/// The maximum screen time of a period without elections. Does not apply if the animation keeps the page's speed.
const MAX_STEADY_PERIOD_US: u64 = 1_600_000;

/// The factor by which folded rounds and election storms are sped up. At normal speed, their messages would make
/// the file much larger.
const STORM_SPEEDUP: u64 = 8;

#[derive(Clone, Copy, PartialEq, Eq)]
enum IntervalKind {
    Election,
    Storm,
    Steady,
    /// A pause that gives the viewer time to read a note.
    NotePause,
}

/// The time on screen between one recorded step and the next.
#[derive(Clone, Copy)]
struct Interval {
    duration_us: u64,
    kind: IntervalKind,
}

/// The speed at which a run plays at one position.
#[derive(Clone, Copy)]
pub(super) struct Pace {
    kind: IntervalKind,
    /// The simulated duration of the paced period and its screen time in microseconds, unless it plays in real time.
    phase_durations: Option<(Span, u64)>,
}

impl Pace {
    pub(super) fn new(player: &Player, phases: &Phases) -> Self {
        let phase_durations = phases.paced_period(player).map(|period| (period.duration(), period.screen_us));

        let bar = PhaseBar::new(player, phases);
        let kind = match bar.segments[bar.current_index].kind {
            SegmentKind::Rounds(2..) | SegmentKind::Rest(Outcome::RepeatedElections) => IntervalKind::Storm,
            _ if phase_durations.is_some() => IntervalKind::Election,
            _ => IntervalKind::Steady,
        };
        Self { kind, phase_durations }
    }

    /// Returns the pace at which both runs of a comparison can be followed.
    pub(super) fn slower(self, other: Self) -> Self {
        let slowness = |pace: Self| {
            let is_election = pace.kind == IntervalKind::Election;
            let is_storm = pace.kind == IntervalKind::Storm;
            (is_election, is_storm, pace.screen_time_us(Span::from_ms(1)))
        };
        if slowness(other) > slowness(self) { other } else { self }
    }

    fn screen_time_us(self, sim_duration: Span) -> u64 {
        let Some((phase_duration, screen_us)) = self.phase_durations else { return sim_duration.as_micros() };

        // A step gets the same share of the phase's screen time as it has of the phase's simulated time.
        let phase_us = phase_duration.as_micros().max(1);
        let scaled_us = u128::from(sim_duration.as_micros()) * u128::from(screen_us) / u128::from(phase_us);
        (scaled_us as u64).min(screen_us)
    }
}

/// The playback duration of each recorded step.
#[derive(Default)]
pub(super) struct PlaybackTiming(Vec<Interval>);

impl PlaybackTiming {
    /// Appends a step that covers `sim_duration` of simulated time.
    pub(crate) fn add_step(&mut self, sim_duration: Span, pace: Pace) {
        self.0.push(Interval { duration_us: pace.screen_time_us(sim_duration), kind: pace.kind });
    }

    pub(crate) fn add_pause(&mut self, duration_ms: u32) {
        self.0.push(Interval { duration_us: u64::from(duration_ms) * 1_000, kind: IntervalKind::NotePause });
    }

    /// Returns the time at which each step is shown, in milliseconds from the start of the animation.
    pub(crate) fn step_times_ms(&self, shorten_waits: bool) -> Vec<u32> {
        let mut elapsed_us = 0;
        let mut times_ms = vec![0];
        for period in self.0.chunk_by(|a, b| a.kind == b.kind) {
            let period_us = period.iter().map(|interval| interval.duration_us).sum::<u64>().max(1);
            for &Interval { duration_us, kind } in period {
                elapsed_us += match kind {
                    IntervalKind::Steady if shorten_waits => {
                        duration_us * period_us.min(MAX_STEADY_PERIOD_US) / period_us
                    }
                    IntervalKind::Storm if shorten_waits => duration_us / STORM_SPEEDUP,
                    _ => duration_us,
                };
                times_ms.push((elapsed_us / 1_000) as u32);
            }
        }
        times_ms
    }
}
