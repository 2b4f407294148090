//! Forecasts the result of the user's latest action by simulating ahead.

use crate::mon::{MonId, Span, State, Time, Timer};
use crate::player::Player;
use crate::sim::EventKind;
use crate::view::inspect::fields::Names;
use crate::view::wording::{Lang, Phrase, tenths};

use super::answer::{Explainer, MIN_NOTABLE_WAIT};

/// How far ahead to simulate: enough for a lease timeout and two failed elections.
const FORECAST_HORIZON: Span = Span::from_secs(40);

/// The maximum age of an action for which a forecast is made.
const MAX_ACTION_AGE: Span = Span::from_ms(500);

/// How long to show a forecast that predicts no new leader.
const NO_CHANGE_DISPLAY_TIME: Span = Span::from_secs(8);

/// A forecast of how the cluster will react to the user's latest action.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ahead {
    /// The time at which the fault is detected, and the phrase to show until then.
    fault_detection: Option<(Time, Phrase)>,
    /// The time at which the forecast is no longer shown.
    expires_at: Time,
    outcome_phrase: Phrase,
    old_leader: String,
    new_leader: String,
    blocked_reason: String,
}

impl Ahead {
    /// Forecasts the result of the user's latest action. Returns `None` if there is no recent action, or if a leader
    /// resumes without an election.
    pub fn of(player: &Player, lang: Lang) -> Option<Self> {
        let now = player.now();
        let action_time = player.last_by_user()?.at;
        if now.since(action_time) > MAX_ACTION_AGE {
            return None;
        }
        let mut leader_history = player.reigns().iter().rev();
        let old_leader = leader_history.find(|term| term.at < action_time)?.leader;
        let future_run = player.ahead(now + FORECAST_HORIZON);
        let mut current_leader = player.world().serving();
        let mut leader_changes = future_run.reigns().iter().filter(|term| term.at > now);
        let takeover = leader_changes.find_map(|term| {
            let has_leader_changed = std::mem::replace(&mut current_leader, term.leader) != term.leader;
            Some((term.at, term.leader.filter(|_| has_leader_changed)?))
        });
        let final_leader = future_run.world().serving();
        let is_reelected = takeover.is_some_and(|(_, winner)| old_leader == Some(winner));
        let (expires_at, outcome_phrase) = match takeover {
            Some((quorum_formed_at, winner)) => {
                // Use the time of the victory, because the cluster view shows the winner as leader from then on, even
                // before the peons follow it.
                let mut victories = future_run.known_marks().iter().filter(|event| event.kind == EventKind::Victory);
                let won_at = victories.find(|event| event.mon == Some(winner) && event.at <= quorum_formed_at)?.at;
                let was_already_leader = is_reelected || player.world().monitor(winner).state == State::Leader;
                let phrase = match (was_already_leader, won_at.since(now) < MIN_NOTABLE_WAIT) {
                    (true, true) => Phrase::AheadAgainSoon,
                    (true, false) => Phrase::AheadAgain,
                    (false, true) => Phrase::AheadLeadsSoon,
                    (false, false) => Phrase::AheadLeads,
                };
                (won_at, phrase)
            }
            None if final_leader.is_some() => (now + NO_CHANGE_DISPLAY_TIME, Phrase::AheadSame),
            None => (now + NO_CHANGE_DISPLAY_TIME, Phrase::AheadNone),
        };
        let detects_fault = |timer| match timer {
            Timer::LeaseTimeout => true,
            // These timers fire when a leader detects a failed peon, so they apply only if the same leader is
            // reelected.
            Timer::LeaseAck | Timer::Accept | Timer::Collect => is_reelected,
            _ => false,
        };
        let mut timer_events = future_run.known().iter().filter(|event| event.kind == EventKind::Timer);
        let first_timeout = timer_events.find(|event| event.timer.is_some_and(detects_fault) && event.at < expires_at);
        let detection_phrase = if is_reelected { Phrase::AheadNoticed } else { Phrase::AheadMissed };
        let names = Names { player, lang };
        let name_of = |mon: Option<MonId>| mon.map(|mon| names.mon(mon)).unwrap_or_default();
        let world = future_run.world();
        Some(Self {
            fault_detection: first_timeout
                .filter(|_| takeover.is_some() && old_leader.is_some())
                .map(|event| (event.at, detection_phrase)),
            expires_at,
            outcome_phrase,
            old_leader: name_of(old_leader),
            new_leader: name_of(takeover.map(|(_, winner)| winner).or(final_leader)),
            blocked_reason: if final_leader.is_none() {
                Explainer { names, world }.blocked_reason()
            } else {
                String::new()
            },
        })
    }

    /// Describes the part of the forecast after `now`. The text gives simulated timestamps, because playback speed
    /// varies and a duration would not match how long the user waits.
    pub fn say(&self, now: Time, lang: Lang) -> Option<String> {
        let detection = self.fault_detection.filter(|(at, _)| *at > now);
        let (at, phrase) = detection.unwrap_or((self.expires_at, self.outcome_phrase));
        (now < self.expires_at).then(|| {
            phrase
                .with("mon", self.old_leader.as_str())
                .with("next", &self.new_leader)
                .with("at", tenths(at.0))
                .with("end", tenths(self.expires_at.0))
                .with("why", &self.blocked_reason)
                .text(lang)
        })
    }
}
