//! A lightweight simulation for experiments. It behaves like a [`Player`], but is faster because it skips the history,
//! the trace and invariant checks.

use super::limits::MAX_EVENTS_PER_RUN;
use crate::mon::Time;
use crate::player::Player;
use crate::scenario::{Scenario, Scripted};
use crate::sim::{Action, BadAction, Cluster, Trace, World};

#[derive(Clone, Debug)]
pub struct Simulation {
    pub world: World,
    /// The scripted actions not yet applied, latest first, so that `pop` returns the next one.
    pending_actions: Vec<Scripted>,
    /// The event number at which the run is stopped.
    event_limit: u32,
    trace: Trace,
}

impl Simulation {
    pub fn new(cluster: &Cluster, script: Vec<Scripted>) -> Self {
        Self::resume(World::new(cluster), script)
    }

    pub fn from_scenario(scenario: &Scenario) -> Self {
        Self::new(&scenario.cluster(), scenario.timeline())
    }

    /// Copies the player's current state, and its remaining actions before the script index `script_end`.
    pub(crate) fn fork(player: &Player, script_end: usize) -> Self {
        Self::resume(player.world().clone(), player.script()[player.applied_action_count()..script_end].to_vec())
    }

    fn resume(mut world: World, script: Vec<Scripted>) -> Self {
        world.set_checked(false);
        let event_limit = world.last_event().saturating_add(MAX_EVENTS_PER_RUN);
        Self { world, pending_actions: Vec::new(), event_limit, trace: Trace::off() }.with_script(script)
    }

    /// Replaces the remaining actions. They must be in order of time.
    pub fn with_script(mut self, script: Vec<Scripted>) -> Self {
        self.pending_actions = script;
        self.pending_actions.reverse();
        self
    }

    pub(crate) const fn with_event_limit(mut self, event_limit: u32) -> Self {
        self.event_limit = event_limit;
        self
    }

    pub(crate) const fn now(&self) -> Time {
        self.world.now()
    }

    /// Whether the run was stopped because it had too many events or messages in flight.
    pub fn has_reached_limit(&self) -> bool {
        self.world.last_event() >= self.event_limit || self.world.reached_limit().is_some()
    }

    /// The time of the next event or action, if there is one.
    pub(crate) fn next_at(&self) -> Option<Time> {
        if self.has_reached_limit() {
            return None;
        }

        match (self.world.next_at(), self.pending_actions.last()) {
            (Some(event_time), Some(action)) => Some(event_time.min(action.at)),
            (None, Some(action)) => Some(action.at),
            (event_time, None) => event_time,
        }
    }

    /// Runs the next event or action, unless it is later than `until`. Returns whether one was run.
    pub fn step_if_due(&mut self, until: Time) -> bool {
        let Some(at) = self.next_at().filter(|at| *at <= until) else {
            return false;
        };

        // If a simulator event and a scripted action are due at the same time, run the event first.
        if self.world.next_at() == Some(at) {
            self.world.step(&mut self.trace);
        } else if let Some(scripted) = self.pending_actions.pop() {
            self.world.wait_until(at);
            // The error can be ignored: a script is validated when it is parsed or generated.
            let _ = self.apply(&scripted.action);
        }
        true
    }

    /// Runs every event and action that is due by `until`, and sets the clock to that time.
    pub fn advance_to(&mut self, until: Time) {
        while self.step_if_due(until) {}
        self.world.wait_until(until);
    }

    pub fn apply(&mut self, action: &Action) -> Result<(), BadAction> {
        self.world.act(action, 0, &mut self.trace).map(drop)
    }
}
