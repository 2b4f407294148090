//! How much of an animation each step of a run gets. Phases have the same time on screen as on the page.

use crate::mon::Span;
use crate::player::Player;
use crate::player::phases::Phases;

/// Unless the animation has to keep the page's time, a steady period takes at most this many microseconds.
const LONGEST_STEADY_US: u64 = 1_600_000;

/// The time on screen between one recorded step and the next.
#[derive(Clone, Copy)]
struct Interval {
    us: u64,
    is_steady: bool,
}

#[derive(Default)]
pub(super) struct Pace(Vec<Interval>);

impl Pace {
    /// Adds `span` of simulated time, which starts at the player's position.
    pub fn pass(&mut self, span: Span, player: &Player, phases: &Phases) {
        let index = phases.current(player);
        let phase = phases.all()[index];
        self.0.push(match phase.end.zip(phases.screen_us(index)) {
            Some((end, screen_us)) => {
                let us = u128::from(span.0) * u128::from(screen_us) / u128::from(end.since(phase.start).0.max(1));
                Interval { us: (us as u64).min(screen_us), is_steady: false }
            }
            None => Interval { us: span.0, is_steady: true },
        });
    }

    pub fn hold(&mut self, ms: u32) {
        self.0.push(Interval { us: u64::from(ms) * 1_000, is_steady: false });
    }

    /// When each step is shown, in milliseconds from the start.
    pub fn times(&self, shortens_steady: bool) -> Vec<u32> {
        let mut at_us = 0;
        let mut times = vec![0];
        for period in self.0.chunk_by(|one, other| one.is_steady == other.is_steady) {
            let total = period.iter().map(|interval| interval.us).sum::<u64>().max(1);
            let is_shortened = shortens_steady && period[0].is_steady && total > LONGEST_STEADY_US;
            for interval in period {
                at_us += if is_shortened { interval.us * LONGEST_STEADY_US / total } else { interval.us };
                times.push((at_us / 1_000) as u32);
            }
        }
        times
    }
}
