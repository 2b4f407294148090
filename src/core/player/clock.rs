//! How virtual time follows the time of the person who watches: faster or slower, and stretched while messages fly.

use super::Player;
use crate::mon::{Kind, Span, Time};

/// What a message's flight should take for the one who watches at speed 1, in microseconds.
const FLIGHT_SHOWN_US: u64 = 2_000_000;

/// The shortest flight that gets so long: without it a latency of 0 would stretch time two million times.
const FLIGHT_SHORTEST_US: u64 = 100;

/// How long the return to full speed takes, in microseconds of the one who watches.
const EASE_US: u64 = 200_000;

/// Time is stretched for so long in a row, in microseconds of the one who watches at speed 1: an election fits in. What
/// goes on for longer has been seen by then.
const SLOWED_MOST_US: u64 = 20_000_000;

/// From then on it is stretched half as much every so many of them, until it isn't any more.
const SLOWED_HALVES_US: u64 = 250_000;

/// When nothing to see has flown for so long, the next flight is slow again.
const QUIET: Span = Span::from_secs(1);

/// The most entries handled in one call: a page that can't keep up slows down instead of freezing.
const STEPS_MAX: usize = 20_000;

/// How long a picture stands at speed 1 where time goes in steps, in microseconds of the one who watches.
const STANDS_US: u64 = 1_000_000;

/// No speed makes it stand shorter, or longer: what changes more than three times a second flickers.
const STANDS_LEAST_US: u64 = 400_000;
const STANDS_MOST_US: u64 = 8_000_000;

/// So much faster passes the time in which nothing is to be seen, for who hurries.
const HASTE: u64 = 5;

/// Speeds, in thousandths of real time.
pub const SPEED_MIN: u32 = 10;
pub const SPEED_MAX: u32 = 100_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Clock {
    /// Virtual time per real time, in thousandths: 1000 is real time.
    speed_milli: u32,
    /// Is time stretched while messages of an election fly?
    pub slow_down: bool,
    /// Does time pass faster while none do? For somebody who waits for the next note of a story.
    pub hurries: bool,
    stretch: u64,
    full: u64,
    /// How far the return to full speed is, in microseconds of [`EASE_US`].
    eased_us: u64,
    /// How long it has been stretched in a row, in microseconds of the one who watches at speed 1.
    slowed_us: u64,
    flown: Time,
    /// What of the time that passed was no whole microsecond of virtual time yet: a thousandth of a microsecond,
    /// divided by the stretch, is its unit.
    rest: u64,
    /// How long the present picture has stood, where time goes in steps, in microseconds.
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

    /// By how much time is stretched at present: the chip says "slowed 1 : 50". 1: not at all.
    pub const fn stretch(&self) -> u64 {
        self.stretch
    }

    /// How many times faster time passes at present, as there is nothing to see.
    pub const fn haste(&self) -> u64 {
        if self.hurries && self.stretch == 1 { HASTE } else { 1 }
    }

    fn speed(&self) -> u64 {
        u64::from(self.speed_milli) * self.haste()
    }

    /// Lets `real_us` microseconds pass for the one who watches, and the player go on accordingly.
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
            // The rest keeps its length when its unit changes.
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
            // When messages start to fly midway, the rest of this call's time is stretched.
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

    /// The same for somebody who prefers less motion: the player goes from event to event of an election, and by a
    /// second where there is none, and each picture stands long enough to be read. True: there is another picture.
    ///
    /// When no time has passed, somebody has just begun to play: they see at once that it goes.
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

    /// How many steps to take after `real_us` more microseconds, when playing in steps.
    pub(crate) fn steps_due(&mut self, real_us: u64) -> u64 {
        self.stretch = 1;
        self.stood_us += real_us;
        let stands = STANDS_US * 1_000 / u64::from(self.speed_milli);
        let shown = stands.clamp(STANDS_LEAST_US, STANDS_MOST_US);
        if real_us > 0 && self.stood_us < shown {
            return 0;
        }
        self.stood_us = 0;
        // At a high speed, one picture stands for several steps.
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

    /// How much real time this span takes; what of that isn't needed goes to the rest.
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

    /// Slowing down is immediate (a flight lasts milliseconds and would be over); the way back is eased.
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

/// How long the flights take that people want to see, the quickest of those under way; `None`: there is none. Leases
/// and pings come and go all the time and never slow it.
fn shortest_watched(player: &Player) -> Option<u64> {
    let now = player.now();
    let wire = player.world().wire();
    let watched = wire.flying().filter_map(|flight| {
        let due = flight.due.filter(|due| *due > now)?;
        if matches!(flight.message.body.kind(), Kind::Lease | Kind::LeaseAck | Kind::Ping) {
            return None;
        }
        // Middling for its link, so that time doesn't jump from flight to flight; its own if it takes longer than any.
        let (shortest, longest) = wire.latency_of(flight.message.from, flight.to);
        let own = due.since(flight.left);
        Some(if own > longest { own.0 } else { u64::midpoint(shortest.0, longest.0) })
    });
    watched.min()
}
