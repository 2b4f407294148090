//! Finds the rules with which a run would have gone better, by playing it again from the start with them turned on.

use super::conclusion::Outcome;
use super::forecast::{Forecast, longest_timeout};
use crate::mon::{ElectionRule, RulesOff, Span};
use crate::player::Player;
use crate::player::script::Timeline;
use crate::scenario::Scenario;
use crate::sim::{Cluster, World};

/// The number of simulation steps after which the search keeps the result that it has.
const MAX_STEPS: usize = 400_000;

/// The rules that the conclusion of an episode names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RuleBlame {
    pub rules: RulesOff,
    pub improvement: Improvement,
}

/// How the same run is better with the blamed rules on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Improvement {
    NoSecondLeader {
        has_quorum: bool,
    },
    /// It ends in a lasting quorum of this size, instead of a smaller one or none.
    Quorum(usize),
    /// Its lasting quorum forms this much sooner.
    Sooner(Span),
    NoConflict,
}

impl Improvement {
    /// Returns whether both are the same improvement. Times may differ by `margin`.
    fn matches(self, other: Self, margin: Span) -> bool {
        match (self, other) {
            (Self::NoSecondLeader { .. }, Self::NoSecondLeader { .. }) => true,
            (Self::Sooner(gain), Self::Sooner(other_gain)) => gain + margin >= other_gain,
            _ => self == other,
        }
    }
}

/// A forecast that has found its outcome.
#[derive(Clone, Copy)]
struct Ending<'a>(&'a Forecast, Outcome);

impl Ending<'_> {
    fn quorum_size(self) -> usize {
        let world = &self.0.run.world;
        world.serving().filter(|_| self.1 == Outcome::Quorum).map_or(0, |leader| world.monitor(leader).quorum.len())
    }

    /// A fault is detected up to this much sooner by chance, depending on the last lease renewal.
    fn margin(self) -> Span {
        Span(longest_timeout(&self.0.run.world).0 / 3)
    }

    /// Compares two endings. A conflict in `other` counts only if it is not before `first_event`.
    fn improvement_over(self, other: Self, first_event: u32) -> Option<Improvement> {
        let has_conflict = other.0.run.world.conflicting_commit().is_some_and(|(_, event)| event.get() >= first_event);
        let (size, other_size) = (self.quorum_size(), other.quorum_size());
        let gain = other.0.settled_at().since(self.0.settled_at());
        match (self.1, other.1) {
            (Outcome::Undecided | Outcome::SeveralLeaders, _) | (_, Outcome::Undecided) => None,
            (_, Outcome::SeveralLeaders) => {
                Some(Improvement::NoSecondLeader { has_quorum: self.1 != Outcome::NoQuorum })
            }
            _ if size > other_size => Some(Improvement::Quorum(size)),
            _ if size > 0 && size == other_size && gain > self.margin() => Some(Improvement::Sooner(gain)),
            _ => (has_conflict && self.0.run.world.overwritten_commit().is_none()).then_some(Improvement::NoConflict),
        }
    }
}

/// The first trial turns every rule on. Each later trial leaves one more off, which is dropped from the result if the
/// run is as good without it.
#[derive(Clone, Debug)]
pub(super) struct RuleSearch {
    cluster: Cluster,
    timeline: Timeline,
    /// The number of actions after which a forecast starts.
    action_count: usize,
    untested: Vec<ElectionRule>,
    /// The rules that the trial turns on.
    tested: RulesOff,
    trial: Option<Trial>,
    /// The improvement with every rule on.
    best: Option<Improvement>,
    steps_left: usize,
    pub result: Option<RuleBlame>,
}

#[derive(Clone, Debug)]
enum Trial {
    Replay(Box<Player>),
    Forecast(Box<Forecast>),
}

impl RuleSearch {
    /// Starts a search for a run of `scenario` with the actions in `timeline`. Returns `None` if every rule is on.
    pub fn new(scenario: &Scenario, timeline: &Timeline, action_count: usize) -> Option<Self> {
        let rules_off = Some(scenario.rules_off).filter(|rules| !rules.is_empty())?;
        let mut search = Self {
            cluster: scenario.cluster(),
            timeline: timeline.clone(),
            action_count,
            untested: rules_off.iter().collect(),
            tested: rules_off,
            trial: None,
            best: None,
            steps_left: MAX_STEPS,
            result: None,
        };
        search.timeline.applied_count = 0;
        search.start_trial(rules_off);
        Some(search)
    }

    fn start_trial(&mut self, rules_on: RulesOff) {
        let rules_off = self.cluster.rules_off.iter().filter(|rule| !rules_on.contains(*rule)).collect();
        let world = World::new(&Cluster { rules_off, ..self.cluster.clone() });
        let run = Player::without_history(Scenario::of(0), world, self.timeline.clone());
        (self.tested, self.trial) = (rules_on, Some(Trial::Replay(Box::new(run))));
    }

    /// Takes one simulation step for the episode that starts at `first_event`. Returns `false` when it is finished.
    pub fn step(&mut self, actual: &Forecast, actual_outcome: Outcome, first_event: u32) -> bool {
        let Some(trial) = self.trial.as_mut().filter(|_| self.steps_left > 0) else { return false };
        self.steps_left -= 1;
        match trial {
            Trial::Replay(run) if run.applied_action_count() < self.action_count => run.step_without_history(),
            Trial::Replay(run) => *trial = Trial::Forecast(Box::new(Forecast::new((**run).clone()))),
            Trial::Forecast(forecast) => {
                let Some(outcome) = forecast.step() else { return true };
                let ending = Ending(forecast, outcome);
                if let Some(improvement) = ending.improvement_over(Ending(actual, actual_outcome), first_event)
                    && improvement.matches(*self.best.get_or_insert(improvement), ending.margin())
                {
                    self.result = Some(RuleBlame { rules: self.tested, improvement });
                }
                let fewer_rules = self.result.zip(self.untested.pop()).map(|(it, rule)| it.rules.with(rule, false));
                self.trial = None;
                fewer_rules.filter(|rules| !rules.is_empty()).into_iter().for_each(|rules| self.start_trial(rules));
            }
        }
        true
    }
}
