//! A run of real monitors, as `monscope lab` records it: what they logged, and the faults that were applied.

mod format;
mod state;

pub use state::RealState;

use super::Outcome;
use crate::mon::{MonId, Span, State, Time};
use crate::scenario::Scenario;
use crate::text::stable_hash;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RealRun {
    /// Ceph's version, such as `20.2.4`.
    pub version: String,
    /// The [`fingerprint`](Self::fingerprint) of the scenario that was run.
    pub scenario_hash: u32,
    pub end: Time,
    /// The events, in chronological order.
    pub events: Vec<(Time, MonId, RealEvent)>,
}

/// An event of a real monitor. `Role` and `Victory` come from its log; the others are actions applied to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RealEvent {
    /// A state change. `epoch` is 0 if unknown, and `leader` is the monitor that this one votes for or follows.
    Role {
        state: State,
        epoch: u32,
        leader: Option<MonId>,
    },
    /// An election victory, with the quorum in rank order.
    Victory {
        epoch: u32,
        quorum: Vec<MonId>,
    },
    Start,
    Stop,
    Pause,
    Resume,
    QuorumExit,
    QuorumEnter,
    Cut(MonId),
    Heal(MonId),
}

impl RealRun {
    /// Hashes the monitor count, options, election strategy and actions. Ignores everything else, including notes, the
    /// seed and the network.
    pub fn fingerprint(scenario: &Scenario) -> u32 {
        let essentials = Scenario {
            script: scenario.plain().timeline(),
            options: scenario.options,
            strategy: scenario.strategy,
            ..Scenario::of(scenario.monitors.len())
        };
        stable_hash(&essentials.to_text())
    }

    /// Calls `visit` with each event up to `until` and the state after it. Returns the last state.
    pub fn replay(&self, until: Time, mut visit: impl FnMut(Time, &RealEvent, &RealState)) -> RealState {
        let mut state = RealState::default();
        for (at, mon, event) in self.events.iter().take_while(|(at, ..)| *at <= until) {
            state.apply(*mon, event);
            visit(*at, event, &state);
        }
        state
    }

    pub fn state_at(&self, at: Time) -> RealState {
        self.replay(at, |_, _, _| {})
    }

    /// Returns the start and end of each period in which `predicate` is true. The last period may have no end.
    pub fn periods(&self, predicate: impl Fn(Time, &RealState) -> bool) -> Vec<(Time, Option<Time>)> {
        let mut periods = Vec::new();
        let mut open_since = None;
        let mut update = |at: Time, state: &RealState| {
            if predicate(at, state) {
                open_since.get_or_insert(at);
            } else if let Some(start) = open_since.take() {
                periods.push((start, Some(at)));
            }
        };
        update(Time::ZERO, &RealState::default());
        self.replay(self.end, |at, _, state| update(at, state));

        if let Some(start) = open_since {
            periods.push((start, None));
        }
        periods
    }

    /// Computes the same metrics as [`Outcome::of`], also excluding startup. Startup ends with the last quorum before a
    /// fault is applied or a member is lost.
    pub fn outcome(&self, now: Time) -> Outcome {
        let mut startup = Startup::default();
        let final_state = self.replay(now, |at, event, state| startup.update(at, event, state));
        let (startup_end, startup_victory_count) = match startup.last_quorum {
            Some(quorum) => (quorum.at, quorum.victory_count),
            None => (Time::ZERO, final_state.victory_count),
        };

        let outages = self.periods(|_, state| state.serving_leader().is_none());
        let outages = outages.iter().filter(|(from, _)| (startup_end..=now).contains(from));
        let outage_durations = outages.map(|(from, to)| to.unwrap_or(now).min(now).since(*from));
        Outcome {
            leader: final_state.serving_leader(),
            elections: final_state.victory_count - startup_victory_count,
            blocked: outage_durations.clone().fold(Span::ZERO, |sum, duration| sum + duration),
            longest_blocked: outage_durations.max().unwrap_or_default(),
        }
    }
}

/// Follows the events of a run to find the end of its startup.
#[derive(Default)]
struct Startup {
    last_quorum: Option<StartupQuorum>,
    is_over: bool,
}

struct StartupQuorum {
    at: Time,
    victory_count: u32,
    members: Vec<MonId>,
}

impl Startup {
    fn update(&mut self, at: Time, event: &RealEvent, state: &RealState) {
        let quorum = state.serving_leader().map(|leader| state.quorum_of(leader));
        if let Some(last_quorum) = &self.last_quorum {
            let is_fault = !matches!(event, RealEvent::Role { .. } | RealEvent::Victory { .. });
            let has_lost_member =
                quorum.is_some_and(|quorum| last_quorum.members.iter().any(|mon| !quorum.contains(mon)));
            self.is_over |= is_fault || has_lost_member;
        }

        if !self.is_over
            && let Some(quorum) = quorum
        {
            self.last_quorum = Some(StartupQuorum { at, victory_count: state.victory_count, members: quorum.to_vec() });
        }
    }
}
