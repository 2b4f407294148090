//! Simulates a chain of recorded runs, and measures those that reach the recorded initial state.

use monscope_core::mon::{MonId, RankSet, Span, Time};
use monscope_core::scenario::{By, Scenario, Scripted};
use monscope_core::sim::{Trace, World};

use super::measure::outcome;
use super::outcome::Outcome;
use super::recording::Run;
use super::script::{Jitter, TimedAction, set_up, timed_actions};

/// How long to wait for the simulated cluster to reach a run's initial state.
const MAX_WAIT_SECS: u32 = 40;

/// The result of playing a chain with one seed.
#[derive(Clone, Debug)]
pub struct Playback {
    /// For each run, the outcome of each phase; `None` if its initial state differed from the recording.
    pub outcomes: Vec<Option<Vec<Outcome>>>,
    /// The start time of each run.
    pub origins: Vec<Time>,
    /// The number of property violations.
    pub(crate) violations: usize,
    /// The scenario, including every applied action.
    pub scenario: Scenario,
}

struct Simulation {
    world: World,
    trace: Trace,
    scenario: Scenario,
    /// Pending actions, with the next one last.
    plan: Vec<TimedAction>,
}

/// Plays these runs one after the other.
pub fn play(chain: &[&Run], seed: u64) -> Playback {
    let mut jitter = Jitter::of(seed);
    let (scenario, plan, mut origin) = set_up(chain[0], seed, &mut jitter);
    let mut simulation = Simulation::new(scenario);
    simulation.schedule(plan);
    let (mut outcomes, mut origins) = (Vec::new(), Vec::new());
    for run in chain {
        if !run.is_new_cluster() {
            origin = simulation.wait_for(run, origin + jitter.lease_offset());
        }
        origins.push(origin);
        let is_comparable = matches_initial_state(run, &simulation.world);
        simulation.schedule(timed_actions(run, origin, &mut jitter));
        let mut phase_outcomes = Vec::with_capacity(run.phases.len());
        for phase in &run.phases {
            let from = origin + phase.at;
            simulation.advance(from + phase.length);
            phase_outcomes.push(outcome(&simulation.world, simulation.trace.events(), from));
        }
        outcomes.push(is_comparable.then_some(phase_outcomes));
        origin = (origin + run.duration).max(simulation.world.now());
        simulation.advance(origin);
    }
    Playback { outcomes, origins, violations: simulation.world.violations().len(), scenario: simulation.scenario }
}

impl Simulation {
    fn new(scenario: Scenario) -> Self {
        Self { world: World::new(&scenario.cluster()), trace: Trace::default(), scenario, plan: Vec::new() }
    }

    fn schedule(&mut self, actions: Vec<TimedAction>) {
        // The sort is stable, so actions with equal times pop in the order in which they were scheduled.
        self.plan.splice(..0, actions.into_iter().rev());
        self.plan.sort_by_key(|(at, _)| std::cmp::Reverse(*at));
    }

    /// Runs until `until`. Actions at exactly that time belong to the next phase.
    fn advance(&mut self, until: Time) {
        while let Some((at, action)) = self.plan.pop_if(|(at, _)| *at < until) {
            self.world.run_until(at, &mut self.trace);
            let index = self.scenario.script.len() as u32;
            // Every action comes from a recording in which it was possible.
            let result = self.world.act(&action, index, &mut self.trace);
            debug_assert!(result.is_ok(), "{result:?}");
            let by = By::Author;
            self.scenario.script.push(Scripted { at, action, by });
        }
        self.world.run_until(until, &mut self.trace);
    }

    /// Runs until the cluster matches the run's initial state or the wait times out. Returns the time reached.
    fn wait_for(&mut self, run: &Run, from: Time) -> Time {
        self.advance(from);
        for _ in 0..MAX_WAIT_SECS {
            if matches_initial_state(run, &self.world) {
                break;
            }
            self.advance(self.world.now() + Span::from_secs(1));
        }
        self.world.now()
    }
}

/// Whether the same monitors are up and, if the real cluster had settled, the leader and quorum match.
fn matches_initial_state(run: &Run, world: &World) -> bool {
    let monitors = run.initial.iter().zip(0..);
    let up = monitors.clone().all(|(mon, index)| mon.up == world.process(MonId(index)).up);
    let quorum = |leader: Option<MonId>| leader.map(|leader| (leader, digits(world.monitor(leader).quorum)));
    let real = run.initial_leader();
    let real = real.map(|leader| (leader, run.initial[leader.index()].quorum.clone()));
    up && (!run.settled || quorum(world.leader()) == real)
}

/// Concatenates the ranks, such as `012`.
pub(crate) fn digits(ranks: RankSet) -> String {
    ranks.iter().map(|rank| rank.to_string()).collect()
}

#[cfg(test)]
mod tests {
    use monscope_core::sim::Action;

    use super::*;

    #[test]
    fn simultaneous_actions_are_applied_in_the_order_scheduled() {
        let boots = [0, 1, 2, 3].map(|mon| (Time::ZERO, Action::Boot(vec![MonId(mon)])));
        let mut simulation = Simulation::new(Scenario { script: Vec::new(), ..Scenario::of(4) });
        simulation.schedule(boots[..2].to_vec());
        simulation.schedule(boots[2..].to_vec());
        simulation.advance(Time::from_ms(1));
        let applied: Vec<_> = simulation.scenario.script.into_iter().map(|entry| (entry.at, entry.action)).collect();
        assert_eq!(applied, boots);
    }
}
