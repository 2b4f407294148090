//! Forecasts the result of the user's latest action by simulating ahead.

use crate::mon::{MonId, Span, State, Time, Timer};
use crate::player::Player;
use crate::sim::EventKind;
use crate::text::Strings;
use crate::view::inspect::fields::Names;
use crate::view::wording::{Lang, Phrase, tenths};

use super::answer::{LONG, Look};

/// How far ahead to simulate: enough for a lease timeout and two failed elections.
const FAR: Span = Span::from_secs(40);

/// An action older than this gets no forecast.
const AT_ONCE: Span = Span::from_ms(500);

/// How long to show a forecast that predicts no new leader.
const CALM: Span = Span::from_secs(8);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ahead {
    /// The time at which the fault is detected, and the phrase to show until then.
    noticed: Option<(Time, Phrase)>,
    /// The time at which the forecast expires. `phrase` is shown until then.
    end: Time,
    phrase: Phrase,
    led: String,
    next: String,
    why: String,
}

impl Ahead {
    /// Forecasts the result of the user's latest action. Returns `None` if there is no recent action, or if a leader
    /// resumes without an election.
    pub fn of(player: &Player, lang: Lang) -> Option<Self> {
        let now = player.now();
        let done_at = player.last_by_user()?.at;
        if now.since(done_at) > AT_ONCE {
            return None;
        }
        let mut reigns = player.reigns().iter().rev();
        let led = reigns.find(|reign| reign.at < done_at)?.leader;
        let future = player.ahead(now + FAR);
        let mut leads = player.world().serving();
        let mut changes = future.reigns().iter().filter(|reign| reign.at > now);
        let next = changes.find_map(|reign| {
            let is_new = std::mem::replace(&mut leads, reign.leader) != reign.leader;
            Some((reign.at, reign.leader.filter(|_| is_new)?))
        });
        let last = future.world().serving();
        let again = next.is_some_and(|(_, next)| led == Some(next));
        let (end, phrase) = match next {
            Some((serves_at, winner)) => {
                // The cluster view shows the winner as the leader from its victory on, before the peons follow it.
                let mut victories = future.known_marks().iter().filter(|it| it.kind == EventKind::Victory);
                let won_at = victories.find(|it| it.mon == Some(winner) && it.at <= serves_at)?.at;
                let has_led = again || player.world().monitor(winner).state == State::Leader;
                let phrase = match (has_led, won_at.since(now) < LONG) {
                    (true, true) => Strings::AheadAgainSoon,
                    (true, false) => Phrase::AheadAgain,
                    (false, true) => Strings::AheadLeadsSoon,
                    (false, false) => Phrase::AheadLeads,
                };
                (won_at, phrase)
            }
            None if last.is_some() => (now + CALM, Phrase::AheadSame),
            None => (now + CALM, Phrase::AheadNone),
        };
        let notices = |timer| match timer {
            Timer::LeaseTimeout => true,
            // A leader that times out on its peons is reelected without them.
            Timer::LeaseAck | Timer::Accept | Timer::Collect => again,
            _ => false,
        };
        let mut timers = future.known().iter().filter(|it| it.kind == EventKind::Timer);
        let first = timers.find(|it| it.timer.is_some_and(notices) && it.at < end);
        let how = if again { Phrase::AheadNoticed } else { Phrase::AheadMissed };
        let names = Names { player, lang };
        let name = |mon: Option<MonId>| mon.map(|mon| names.mon(mon)).unwrap_or_default();
        let world = future.world();
        Some(Self {
            noticed: first.filter(|_| next.is_some() && led.is_some()).map(|it| (it.at, how)),
            end,
            phrase,
            led: name(led),
            next: name(next.map(|(_, next)| next).or(last)),
            why: if last.is_none() { Look { names, world }.why_none() } else { String::new() },
        })
    }

    /// The part of the forecast that is still to come. It names clock times, not durations, because playback skips
    /// waits and slows down elections.
    pub fn say(&self, now: Time, lang: Lang) -> Option<String> {
        let noticed = self.noticed.filter(|(at, _)| *at > now);
        let (at, phrase) = noticed.unwrap_or((self.end, self.phrase));
        (now < self.end).then(|| {
            phrase
                .with("mon", self.led.as_str())
                .with("next", &self.next)
                .with("at", tenths(at.0))
                .with("end", tenths(self.end.0))
                .with("why", &self.why)
                .text(lang)
        })
    }
}
