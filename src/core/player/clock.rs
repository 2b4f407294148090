//! Maps real time to virtual time, with adjustable speed and slow motion while messages are in flight.

use super::Player;
use crate::mon::{Kind, Span, Time};

/// The real time that a message's flight should take at normal speed.
const FLIGHT_SHOWN_US: u64 = 2_000_000;

/// The minimum latency used to compute the slowdown. Without it, zero latency would give a factor of two million.
const FLIGHT_SHORTEST_US: u64 = 100;

/// The real time taken to ease back to full speed.
const EASE_US: u64 = 200_000;

/// The real time, at normal speed, after which continuous slow motion fades out. Long enough for one election.
const SLOWED_MOST_US: u64 = 20_000_000;

/// After [`MAX_SLOW_MOTION_US`], the slowdown halves at this interval.
const SLOWED_HALVES_US: u64 = 250_000;

/// The virtual time without notable messages after which the slow motion budget resets.
const QUIET: Span = Span::from_secs(1);

/// The maximum steps per call, so that a page that cannot keep up slows down instead of freezing.
const STEPS_MAX: usize = 20_000;

/// How long each frame is shown in stepped playback, at normal speed.
const STANDS_US: u64 = 1_000_000;

/// The minimum frame duration at any speed. More than three changes per second would flicker.
const STANDS_LEAST_US: u64 = 400_000;
const STANDS_MOST_US: u64 = 8_000_000;

/// The speedup of idle periods when [`Clock::hurries`] is set.
const HASTE: u64 = 5;

/// The minimum speed, in thousandths of real time.
pub const SPEED_MIN: u32 = 10;
pub const SPEED_MAX: u32 = 100_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Clock {
    /// Virtual time per real time, in thousandths: 1000 is real time.
    speed_milli: u32,
    /// Whether to use slow motion while election messages are in flight.
    pub slow_down: bool,
    /// Whether to fast-forward idle periods, such as the wait for a story's next note.
    pub hurries: bool,
    stretch: u64,
    full: u64,
    /// The progress of easing back to full speed, up to [`EASE_DURATION_US`].
    eased_us: u64,
    /// The real time spent in continuous slow motion, scaled to normal speed.
    slowed_us: u64,
    flown: Time,
    /// The virtual time carried over between calls, in units of `1 / (1000 * slowdown)` microseconds.
    rest: u64,
    /// How long the current frame has been shown in stepped playback.
    stood_us: u64,
}

impl Default for Clock {
    fn default() -> Self {
        Self {
            speed_milli: 1_000,
            slow_down: true,
            hurries: false,
            stretch: 1,
            full: 1,
            eased_us: EASE_US,
            slowed_us: 0,
            flown: Time::ZERO,
            rest: 0,
            stood_us: 0,
        }
    }
}

impl Clock {
    pub const fn speed_milli(&self) -> u32 {
        self.speed_milli
    }

    /// Sets the speed, in thousandths of real time; kept within [`SPEED_MIN`] and [`SPEED_MAX`].
    pub fn set_speed_milli(&mut self, speed: u32) {
        self.speed_milli = speed.clamp(SPEED_MIN, SPEED_MAX);
    }

    /// Returns the current slow motion factor, or 1 at full speed.
    pub const fn stretch(&self) -> u64 {
        self.stretch
    }

    /// Returns the current fast-forward factor, or 1 if the clock is not fast-forwarding.
    pub const fn haste(&self) -> u64 {
        if self.hurries && self.stretch == 1 { HASTE } else { 1 }
    }

    fn speed(&self) -> u64 {
        u64::from(self.speed_milli) * self.haste()
    }

    /// Advances the player by `real_us` microseconds of real time.
    pub fn play(&mut self, real_us: u64, player: &mut Player) {
        self.play_beside(real_us, player, None);
    }

    /// Like [`Self::play`], with a second run at the same time. Messages in either run slow the clock down.
    pub fn play_beside(&mut self, real_us: u64, player: &mut Player, mut second: Option<&mut Player>) {
        self.play_events(real_us, player, second.as_deref_mut());
        if let Some(second) = second {
            second.advance_to(player.now());
        }
    }

    fn play_events(&mut self, real_us: u64, player: &mut Player, mut second: Option<&mut Player>) {
        let mut left_us = real_us;
        for _ in 0..STEPS_MAX {
            let stretch = self.stretch_for(player, second.as_deref());
            // Convert the remainder to the new unit.
            self.rest = self.rest * stretch / self.stretch;
            self.stretch = stretch;
            let target = player.now() + self.virtual_span(left_us);
            let (own, other) = (player.next_at(), second.as_deref().and_then(Player::next_at));
            let next = own.into_iter().chain(other).min().filter(|at| *at <= target);
            if player.stop_by(next.unwrap_or(target)) {
                return;
            }
            let Some(at) = next else {
                return self.pass(left_us, target, player);
            };
            // Consume time only up to this event, because it may change the slowdown.
            let used = self.use_up(at.since(player.now())).min(left_us);
            left_us -= used;
            self.ease(used);
            match second.as_deref_mut().filter(|_| own != next) {
                Some(second) => {
                    player.advance_to(at);
                    // The first run waits at a question.
                    if player.now() < at {
                        return;
                    }
                    second.go_on();
                }
                None => {
                    player.go_on();
                    if player.stopped().is_some() {
                        return;
                    }
                }
            }
        }
    }

    /// Plays for reduced motion: jumps to the next election event or whole second, and holds each frame long enough to
    /// read. Returns whether there is a new frame.
    ///
    /// A `real_us` of zero means that playback has just started, and takes a step immediately.
    pub fn play_in_steps(&mut self, real_us: u64, player: &mut Player) -> bool {
        let steps = self.steps_due(real_us);
        for _ in 0..steps {
            player.leap(self.slow_down);
            if player.stopped().is_some() {
                break;
            }
        }
        steps > 0
    }

    /// Returns the number of steps due after another `real_us` of stepped playback.
    pub(crate) fn steps_due(&mut self, real_us: u64) -> u64 {
        self.stretch = 1;
        self.stood_us += real_us;
        let stands = STANDS_US * 1_000 / u64::from(self.speed_milli);
        let shown = stands.clamp(STANDS_LEAST_US, STANDS_MOST_US);
        if real_us > 0 && self.stood_us < shown {
            return 0;
        }
        self.stood_us = 0;
        // At high speeds, one frame covers several steps.
        (shown / stands).max(1)
    }

    fn pass(&mut self, left_us: u64, target: Time, player: &mut Player) {
        let exact = left_us * self.speed();
        self.rest = (self.rest + exact % (1_000 * self.stretch)) % (1_000 * self.stretch);
        self.ease(left_us);
        player.advance_to(target);
    }

    fn virtual_span(&self, real_us: u64) -> Span {
        Span((real_us * self.speed() + self.rest) / (1_000 * self.stretch))
    }

    /// Returns the real microseconds needed to play `span`, rounded up, and carries the excess over.
    fn use_up(&mut self, span: Span) -> u64 {
        let (needed, speed) = (span.0.saturating_mul(1_000 * self.stretch), self.speed());
        let used = needed.saturating_sub(self.rest).div_ceil(speed);
        self.rest = (self.rest + used * speed).saturating_sub(needed);
        used
    }

    fn ease(&mut self, us: u64) {
        self.eased_us = (self.eased_us + us).min(EASE_US);
        if self.stretch > 1 {
            self.slowed_us += us * u64::from(self.speed_milli) / 1_000;
        }
    }

    /// Computes the slow motion factor. Slowing down is immediate, because a flight lasts only milliseconds; speeding
    /// up is eased.
    fn stretch_for(&mut self, player: &Player, second: Option<&Player>) -> u64 {
        if !self.slow_down {
            return 1;
        }
        let flight_us = shortest_watched(player).into_iter().chain(second.and_then(shortest_watched)).min();
        let now = player.now();
        if now < self.flown || now.since(self.flown) >= QUIET {
            self.slowed_us = 0;
        }
        if let Some(flight_us) = flight_us {
            self.flown = now;
            self.eased_us = 0;
            self.full = (FLIGHT_SHOWN_US / flight_us.max(FLIGHT_SHORTEST_US)).max(1);
        }
        let to_go = EASE_US - self.eased_us;
        let stretch = 1 + (self.full - 1) * to_go / EASE_US * to_go / EASE_US;
        let halved = self.slowed_us.saturating_sub(SLOWED_MOST_US) / SLOWED_HALVES_US;
        (stretch >> halved.min(63)).max(1)
    }
}

/// Returns the shortest latency among messages in flight. Leases and pings are ignored, because they never stop.
fn shortest_watched(player: &Player) -> Option<u64> {
    let now = player.now();
    let wire = player.world().wire();
    let watched = wire.flying().filter_map(|flight| {
        let due = flight.due.filter(|due| *due > now)?;
        if matches!(flight.message.body.kind(), Kind::Lease | Kind::LeaseAck | Kind::Ping) {
            return None;
        }
        // Use the link's mean latency to keep the speed steady, unless this message exceeds the link's maximum.
        let (shortest, longest) = wire.latency_of(flight.message.from, flight.to);
        let own = due.since(flight.left);
        Some(if own > longest { own.0 } else { u64::midpoint(shortest.0, longest.0) })
    });
    watched.min()
}
