//! Decides whether a run of a sweep has recovered, by continuing its last episode beyond the end of the run.

use crate::experiment::settle::RecoveryRun;
use crate::experiment::simulation::Simulation;
use crate::mon::{MonId, Time};
use crate::player::episodes::boundaries::folded_range;
use crate::scenario::Scripted;
use crate::sim::World;

/// The most elections that one failover takes. A run that has had more, and loses its quorum again, is in an election
/// storm. Following it to the episode's conclusion would take several times as long as the run itself.
const MAX_FAILOVER_ELECTIONS: u32 = 3;

/// What follows the end of a run.
#[derive(Clone, Copy, Debug)]
pub(super) struct Verdict {
    /// The leader of the quorum that lasts, or `None` if the run has not recovered.
    pub(super) leader: Option<MonId>,
    /// Whether an outage was in progress at the end, or came after it.
    pub(super) has_later_outage: bool,
}

/// The episode that is in progress at the end of a run.
pub(super) struct LastEpisode {
    start: Time,
    /// Its periodic actions that come after the end. Other late actions are ignored.
    repetitions: Vec<Scripted>,
    /// The number of victories before it.
    prior_victories: u32,
    /// The time of its last victory, or of the last change of the working leader.
    changed_at: Time,
}

impl LastEpisode {
    pub(super) fn new(script: &[Scripted], until: Time) -> Self {
        let mut episode =
            Self { start: Time::ZERO, repetitions: Vec::new(), prior_victories: 0, changed_at: Time::ZERO };
        let due_count = script.partition_point(|entry| entry.at <= until);
        if let Some(last_index) = due_count.checked_sub(1) {
            let actions = folded_range(script, last_index);
            episode.start = script[actions.start].at;
            episode.repetitions = script[due_count..actions.end].to_vec();
        }
        episode
    }

    /// Advances `simulation` to the end of the run.
    pub(super) fn simulate(&mut self, simulation: &mut Simulation, until: Time) {
        simulation.advance_to(self.start);
        self.prior_victories = simulation.world.victories();
        self.changed_at = self.start;

        let leadership = |world: &World| (world.victories(), world.serving());
        let mut previous = leadership(&simulation.world);
        while simulation.step_if_due(until) {
            let current = leadership(&simulation.world);
            if current != previous {
                previous = current;
                self.changed_at = simulation.now();
            }
        }
        simulation.advance_to(until);
    }

    /// Simulates on from `world`, the state at the end of the run, until it is known whether a quorum lasts.
    pub(super) fn judge(self, world: World) -> Verdict {
        let leader_count = world.serving_leaders().count();
        if leader_count != 1 {
            return Verdict { leader: None, has_later_outage: leader_count == 0 };
        }

        let mut run = RecoveryRun::resume(world, self.repetitions, self.start, self.changed_at);
        let mut has_later_outage = false;
        while run.step() {
            if run.quorum.is_some() {
                continue;
            }

            has_later_outage = true;
            let election_count = run.world().victories() - self.prior_victories;
            if election_count > MAX_FAILOVER_ELECTIONS || run.has_recurring_faults() {
                break;
            }
        }
        Verdict { leader: run.quorum.map(|quorum| quorum.leader), has_later_outage }
    }
}
