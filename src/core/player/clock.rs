//! Maps real time to virtual time, with adjustable speed and slow motion while messages are in flight.

use super::{Player, earliest};
use crate::mon::{Kind, Span, Time};

/// The real time for which slow motion shows a message in flight, at 1× playback speed.
const FLIGHT_DISPLAY_US: u64 = 2_000_000;

/// The lower bound on the message latency from which the slow motion factor is computed. It keeps a link with no
/// latency from nearly freezing playback.
const MIN_LATENCY_US: u64 = 100;

/// The real time that the transition from slow motion back to full speed takes.
const EASE_DURATION_US: u64 = 200_000;

/// The real time, at normal speed, after which continuous slow motion fades out. Long enough for one election.
const MAX_SLOW_MOTION_US: u64 = 20_000_000;

/// The interval at which the slowdown halves once slow motion has lasted for [`MAX_SLOW_MOTION_US`].
const SLOWDOWN_HALF_LIFE_US: u64 = 250_000;

/// The virtual time without message traffic that ends a period of continuous slow motion. Leases and pings do not count
/// as traffic.
const QUIET_PERIOD: Span = Span::from_secs(1);

/// The maximum number of simulation steps per call to [`Clock::play`]. On a slow device, playback then lags instead of
/// freezing the page.
const MAX_STEPS_PER_CALL: usize = 20_000;

/// How long each frame is shown at 1× speed when playback advances in steps, for reduced motion.
const FRAME_DURATION_US: u64 = 1_000_000;

/// The minimum frame duration at any speed. More than three changes per second would flicker.
const MIN_FRAME_DURATION_US: u64 = 400_000;
const MAX_FRAME_DURATION_US: u64 = 8_000_000;

/// The factor by which fast-forwarding speeds up idle periods.
const FAST_FORWARD_FACTOR: u64 = 5;

/// The minimum speed, in thousandths of real time.
const SPEED_MIN: u32 = 10;
const SPEED_MAX: u32 = 100_000;

/// The playback clock, which converts elapsed real time to virtual time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Clock {
    /// Virtual time per real time, in thousandths: 1000 is real time.
    speed_milli: u32,
    /// Whether to use slow motion while election messages are in flight.
    pub uses_slow_motion: bool,
    /// Whether to fast-forward idle periods, such as the wait for a story's next note.
    pub skips_idle_time: bool,
    /// The factor by which slow motion currently divides the speed, or 1 at full speed.
    slowdown: u64,
    /// The slowdown from which the transition back to full speed starts.
    peak_slowdown: u64,
    /// The real time spent on the transition back to full speed, up to [`EASE_DURATION_US`].
    ease_elapsed_us: u64,
    /// The real time spent in continuous slow motion, scaled to normal speed.
    slow_motion_elapsed_us: u64,
    /// The last time at which a message in flight caused slow motion.
    last_flight_at: Time,
    /// The virtual time that rounding left over, which the next call adds back. The unit is `1 / (1000 * slowdown)`
    /// microseconds.
    virtual_remainder: u64,
    /// How long the current frame has been shown in stepped playback.
    frame_elapsed_us: u64,
}

impl Default for Clock {
    fn default() -> Self {
        Self {
            speed_milli: 1_000,
            uses_slow_motion: true,
            skips_idle_time: false,
            slowdown: 1,
            peak_slowdown: 1,
            ease_elapsed_us: EASE_DURATION_US,
            slow_motion_elapsed_us: 0,
            last_flight_at: Time::ZERO,
            virtual_remainder: 0,
            frame_elapsed_us: 0,
        }
    }
}

impl Clock {
    pub const fn speed_milli(&self) -> u32 {
        self.speed_milli
    }

    /// Sets the speed, in thousandths of real time; kept within [`SPEED_MIN`] and [`SPEED_MAX`].
    pub fn set_speed_milli(&mut self, speed_milli: u32) {
        self.speed_milli = speed_milli.clamp(SPEED_MIN, SPEED_MAX);
    }

    /// Returns the current slow motion factor, or 1 at full speed.
    pub const fn slow_motion_factor(&self) -> u64 {
        self.slowdown
    }

    /// Returns the current fast-forward factor, or 1 if the clock is not fast-forwarding.
    pub const fn fast_forward_factor(&self) -> u64 {
        if self.skips_idle_time && self.slowdown == 1 { FAST_FORWARD_FACTOR } else { 1 }
    }

    fn effective_speed_milli(&self) -> u64 {
        u64::from(self.speed_milli) * self.fast_forward_factor()
    }

    /// Advances the player by `real_us` microseconds of real time.
    pub fn play(&mut self, real_us: u64, player: &mut Player) {
        self.play_beside(real_us, player, None);
    }

    /// Like [`Self::play`], but also keeps `second_player` at the same virtual time. Messages in either run cause slow
    /// motion.
    pub fn play_beside(&mut self, real_us: u64, player: &mut Player, mut second_player: Option<&mut Player>) {
        self.play_events(real_us, player, second_player.as_deref_mut());
        if let Some(second_player) = second_player {
            second_player.advance_to(player.now());
        }
    }

    fn play_events(&mut self, real_us: u64, player: &mut Player, mut second_player: Option<&mut Player>) {
        let mut remaining_us = real_us;
        for _ in 0..MAX_STEPS_PER_CALL {
            let slowdown = self.compute_slowdown(player, second_player.as_deref());
            // The remainder's unit depends on the slowdown, so rescale it.
            self.virtual_remainder = self.virtual_remainder * slowdown / self.slowdown;
            self.slowdown = slowdown;

            let target_time = player.now() + self.virtual_span(remaining_us);
            let first_run_next_at = player.next_at();
            let second_run_next_at = second_player.as_deref().and_then(Player::next_at);
            let next_event_at = earliest(first_run_next_at, second_run_next_at).filter(|at| *at <= target_time);
            if player.advance_to_stop(next_event_at.unwrap_or(target_time)) {
                return;
            }
            let Some(event_at) = next_event_at else {
                self.advance_without_events(remaining_us, target_time, player);
                return;
            };

            // Consume time only up to this event, because it may change the slowdown.
            let used_real_us = self.consume_virtual_span(event_at.since(player.now())).min(remaining_us);
            remaining_us -= used_real_us;
            self.advance_easing(used_real_us);

            if first_run_next_at == Some(event_at) {
                player.process_next();
                if player.triggered_breakpoint().is_some() {
                    return;
                }
            } else if let Some(second_player) = &mut second_player {
                player.advance_to(event_at);
                // If the first run has stopped at an unanswered question, the second must not get ahead of it.
                if player.now() < event_at {
                    return;
                }
                second_player.process_next();
            }
        }
    }

    /// Plays without animation, for users who prefer reduced motion. Jumps to the next election event or whole second,
    /// and holds each frame long enough to read. Returns whether there is a new frame.
    ///
    /// A `real_us` of zero means that playback has just started, and takes a step immediately.
    pub fn play_in_steps(&mut self, real_us: u64, player: &mut Player) -> bool {
        let step_count = self.steps_due(real_us);
        for _ in 0..step_count {
            player.advance_frame(self.uses_slow_motion);
            if player.triggered_breakpoint().is_some() {
                break;
            }
        }
        step_count > 0
    }

    /// Returns the number of steps due after another `real_us` of stepped playback.
    pub fn steps_due(&mut self, real_us: u64) -> u64 {
        self.slowdown = 1;
        self.frame_elapsed_us += real_us;

        let step_duration_us = FRAME_DURATION_US * 1_000 / u64::from(self.speed_milli);
        let frame_duration_us = step_duration_us.clamp(MIN_FRAME_DURATION_US, MAX_FRAME_DURATION_US);
        if real_us > 0 && self.frame_elapsed_us < frame_duration_us {
            return 0;
        }

        self.frame_elapsed_us = 0;
        // At high speeds, one frame covers several steps.
        (frame_duration_us / step_duration_us).max(1)
    }

    fn advance_without_events(&mut self, remaining_us: u64, target_time: Time, player: &mut Player) {
        let scaled_us = remaining_us * self.effective_speed_milli();
        let units_per_us = 1_000 * self.slowdown;
        self.virtual_remainder = (self.virtual_remainder + scaled_us % units_per_us) % units_per_us;
        self.advance_easing(remaining_us);
        player.advance_to(target_time);
    }

    fn virtual_span(&self, real_us: u64) -> Span {
        Span((real_us * self.effective_speed_milli() + self.virtual_remainder) / (1_000 * self.slowdown))
    }

    /// Returns the real microseconds needed to play `span`, rounded up. Saves the rounding excess in
    /// `virtual_remainder`.
    fn consume_virtual_span(&mut self, span: Span) -> u64 {
        let scaled_span = span.as_micros().saturating_mul(1_000 * self.slowdown);
        let speed_milli = self.effective_speed_milli();
        let used_real_us = scaled_span.saturating_sub(self.virtual_remainder).div_ceil(speed_milli);
        self.virtual_remainder = (self.virtual_remainder + used_real_us * speed_milli).saturating_sub(scaled_span);
        used_real_us
    }

    fn advance_easing(&mut self, real_us: u64) {
        self.ease_elapsed_us = (self.ease_elapsed_us + real_us).min(EASE_DURATION_US);
        if self.slowdown > 1 {
            self.slow_motion_elapsed_us += real_us * u64::from(self.speed_milli) / 1_000;
        }
    }

    /// Computes the slow motion factor. The factor rises at once, because a message is in flight for only milliseconds,
    /// and then falls gradually.
    fn compute_slowdown(&mut self, player: &Player, second_player: Option<&Player>) -> u64 {
        if !self.uses_slow_motion {
            return 1;
        }

        let players = std::iter::once(player).chain(second_player);
        let latency_us = players.filter_map(shortest_latency_us).min();
        let now = player.now();
        let has_rewound = now < self.last_flight_at;
        if has_rewound || now.since(self.last_flight_at) >= QUIET_PERIOD {
            self.slow_motion_elapsed_us = 0;
        }
        if let Some(latency_us) = latency_us {
            self.last_flight_at = now;
            self.ease_elapsed_us = 0;
            self.peak_slowdown = (FLIGHT_DISPLAY_US / latency_us.max(MIN_LATENCY_US)).max(1);
        }

        // Ease out: the slowdown falls with the square of the remaining fraction of the transition.
        let ease_remaining_us = EASE_DURATION_US - self.ease_elapsed_us;
        let slowdown =
            1 + (self.peak_slowdown - 1) * ease_remaining_us / EASE_DURATION_US * ease_remaining_us / EASE_DURATION_US;

        // Fade out slow motion that has lasted too long, as it would during repeated elections.
        let halvings = self.slow_motion_elapsed_us.saturating_sub(MAX_SLOW_MOTION_US) / SLOWDOWN_HALF_LIFE_US;
        (slowdown >> halvings.min(63)).max(1)
    }
}

/// Returns the shortest latency among messages in flight. Ignores leases and pings, because their constant traffic
/// would cause permanent slow motion.
fn shortest_latency_us(player: &Player) -> Option<u64> {
    let now = player.now();
    let network = player.world().wire();
    let latencies = network.scheduled_flights().filter_map(|flight| {
        let arrival_time = flight.due.filter(|arrival_time| *arrival_time > now)?;
        if matches!(flight.message.body.kind(), Kind::Lease | Kind::LeaseAck | Kind::Ping) {
            return None;
        }

        // Use the link's mean latency to keep the speed steady, unless this message exceeds the link's maximum.
        let (min_latency, max_latency) = network.latency_of(flight.message.from, flight.to);
        let latency = arrival_time.since(flight.departure);
        if latency > max_latency {
            Some(latency.as_micros())
        } else {
            Some(u64::midpoint(min_latency.as_micros(), max_latency.as_micros()))
        }
    });
    latencies.min()
}
