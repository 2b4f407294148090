//! Simulates the loss of each monitor and each pair, to find the resulting quorum, leader and outage.
//!
//! Each run waits for a stable quorum, kills the monitors, and waits for a stable quorum again. Each case is run
//! several times, because the outage depends on when the lease was last renewed. The caller simulates a few events at a
//! time, so that the page stays responsive.

use super::settle::{RecoveryRun, SettlingRun, running_monitors, without_script};
use super::simulation::Simulation;
use crate::mon::{MonId, RankSet, Span, Time};
use crate::player::Player;
use crate::scenario::{By, Scenario, Scripted};
use crate::sim::Action;

/// The number of runs for each case.
pub const RUNS: usize = 3;

/// The offset between the failure times of consecutive runs. It spreads the runs over the 3 s lease renewal interval.
const FAILURE_TIME_STEP: Span = Span::from_ms(1_100);

/// The result of simulating one case once.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Run {
    /// When the monitors were lost.
    pub at: Time,
    /// The final leader and its quorum. `None` if there is no quorum, or if elections keep repeating.
    pub final_quorum: Option<(MonId, RankSet)>,
    /// How long map updates were blocked after the loss.
    pub outage: Span,
}

/// The loss of one monitor or one pair of monitors, and the results so far.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Case {
    pub lost: Vec<MonId>,
    /// How many members of the quorum remain.
    pub survivor_count: usize,
    /// The finished runs. Empty if too few monitors remain for a majority, because such a case is not simulated.
    pub runs: Vec<Run>,
    pub done: bool,
}

/// A summary of the outages in the runs of one case.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OutageSummary {
    /// The run with the median outage.
    pub run: Run,
    /// The shortest outage.
    pub shortest: Span,
    /// The longest outage.
    pub longest: Span,
}

impl Case {
    /// Summarizes the case's runs. Returns `None` until the case is done, and for a case without runs.
    pub fn summary(&self) -> Option<OutageSummary> {
        if !self.done {
            return None;
        }

        let mut runs = self.runs.clone();
        runs.sort_by_cached_key(|run| run.outage.as_micros());
        Some(OutageSummary {
            run: *runs.get(runs.len() / 2)?,
            shortest: runs.first()?.outage,
            longest: runs.last()?.outage,
        })
    }

    /// Whether every run ends with a leader. Returns `None` until the case is done.
    pub fn survives(&self) -> Option<bool> {
        self.done.then(|| !self.runs.is_empty() && self.runs.iter().all(|run| run.final_quorum.is_some()))
    }
}

#[derive(Clone, Debug)]
enum Job {
    /// Finds whether and when the cluster recovers from the faults that it already has.
    Check(Box<RecoveryRun>),
    /// Produces the next entry of `baselines`.
    Baseline(Box<SettlingRun>),
    /// Produces a result for the first unfinished case.
    Loss(Box<RecoveryRun>),
}

impl Job {
    /// Takes one step. Returns `false` once the job is finished.
    fn step(&mut self) -> bool {
        match self {
            Self::Check(run) | Self::Loss(run) => run.step(),
            Self::Baseline(run) => run.step(),
        }
    }
}

#[derive(Clone, Debug)]
pub struct WhatIf {
    scenario: Scenario,
    /// The state that every run continues from.
    initial_state: Simulation,
    /// The members of the settled quorum.
    quorum_members: Vec<MonId>,
    /// The starting points for the failures: run `n` of every case starts from entry `n`.
    baselines: Vec<Simulation>,
    cases: Vec<Case>,
    job: Option<Job>,
    failed_to_settle: bool,
}

impl WhatIf {
    /// Examines the cluster at the player's current time. Scripted actions after that time are ignored.
    pub fn at(player: &Player) -> Self {
        // Always include the actions at 0 s, even if they have not been played yet, because they set up the cluster.
        let setup_action_count = player.script().partition_point(|entry| entry.at == Time::ZERO);
        let script_end = player.applied_action_count().max(setup_action_count);
        let scenario = Scenario { script: player.script()[..script_end].to_vec(), ..without_script(player.scenario()) };

        let mut initial_state = Simulation::fork(player, script_end);
        // A forecast has no script, so apply the actions at 0 s first.
        initial_state.advance_to(initial_state.now());
        Self {
            scenario,
            initial_state,
            quorum_members: Vec::new(),
            baselines: Vec::new(),
            cases: Vec::new(),
            job: None,
            failed_to_settle: false,
        }
    }

    /// Returns a cache key for the results of [`Self::at`]. The key changes whenever an action is applied or an
    /// election is won.
    pub const fn revision(player: &Player) -> (usize, u32) {
        (player.applied_action_count(), player.world().victories())
    }

    /// Returns the cases: each monitor, then each pair, in the scenario's order. Empty until the cluster has settled.
    pub fn cases(&self) -> &[Case] {
        &self.cases
    }

    /// Whether the cluster fails to reach a stable quorum even when no monitor is killed.
    pub const fn never_settles(&self) -> bool {
        self.failed_to_settle
    }

    /// Returns the number of monitors in the settled quorum, which excludes running monitors that are out of quorum.
    pub fn quorum_size(&self) -> usize {
        self.quorum_members.len()
    }

    /// Returns the leader before any monitor is lost, or `None` until the cluster has settled.
    pub fn leader(&self) -> Option<MonId> {
        self.baselines.first()?.world.leader()
    }

    /// Returns how many monitors a quorum needs: a majority of the monmap, unless that rule is off.
    pub fn needed(&self) -> usize {
        self.scenario.rules_off.votes_needed(self.monmap_size())
    }

    pub fn monmap_size(&self) -> usize {
        let monmap = self.baselines.first().and_then(|baseline| baseline.world.newest_map());
        monmap.map_or(self.scenario.monmap_size(), |monmap| monmap.len())
    }

    /// Returns how many more monitor failures the cluster tolerates. With broken links, quorum can be lost even though
    /// a majority is still running.
    pub fn tolerated_failures(&self) -> usize {
        let above_majority = self.quorum_size().saturating_sub(self.needed());
        let quorum_loss_cases = self.cases.iter().filter(|case| case.survives() == Some(false));
        quorum_loss_cases.map(|case| case.lost.len() - 1).fold(above_majority, usize::min)
    }

    /// Returns the number of cases that are done.
    pub fn finished_count(&self) -> usize {
        self.cases.iter().filter(|case| case.done).count()
    }

    /// Returns a placeholder run for a case that leaves no majority and is therefore not simulated. Returns `None`
    /// until the cluster has settled.
    pub fn placeholder_run(&self) -> Option<Run> {
        let baseline = self.baselines.first()?;
        Some(Run { at: baseline.now(), final_quorum: None, outage: Span::ZERO })
    }

    /// The scenario that replays a run.
    pub fn document(&self, case: &Case, run: &Run) -> Scenario {
        let mut scenario = self.scenario.clone();
        scenario.script.push(Scripted { at: run.at, action: Action::Kill(case.lost.clone()), by: By::Author });
        scenario
    }

    /// Simulates up to `events` events. Returns `false` once all cases are done.
    pub fn work(&mut self, events: u32) -> bool {
        for _ in 0..events {
            let Some(mut job) = self.job.take().or_else(|| self.next_job()) else { return false };
            let is_running = job.step();
            if is_running {
                self.job = Some(job);
            } else {
                self.finish_job(job);
            }
        }
        true
    }

    fn finish_job(&mut self, job: Job) {
        match job {
            Job::Check(check) if check.quorum.is_none() => self.failed_to_settle = true,
            Job::Check(check) => {
                // The cluster recovers. Run it again from the same state, until its final quorum has settled.
                let run = SettlingRun::new(self.initial_state.clone()).not_before(check.quorum_changed_at);
                self.job = Some(Job::Baseline(Box::new(run)));
            }
            Job::Baseline(run) => self.add_baselines(*run),
            Job::Loss(run) => self.record_run_result(&run),
        }
    }

    fn next_job(&self) -> Option<Job> {
        if self.failed_to_settle {
            return None;
        }
        if self.baselines.is_empty() {
            return Some(Job::Check(Box::new(RecoveryRun::new(self.initial_state.world.clone()))));
        }

        let case = self.cases.iter().find(|case| !case.done)?;
        let mut simulation = self.baselines[case.runs.len()].clone();
        simulation.advance_to(simulation.now());
        simulation.apply(&Action::Kill(case.lost.clone())).ok()?;
        Some(Job::Loss(Box::new(RecoveryRun::new(simulation.world))))
    }

    fn add_baselines(&mut self, finished_run: SettlingRun) {
        let Some(quorum) = finished_run.stable_quorum() else {
            self.failed_to_settle = true;
            return;
        };

        let mut simulation = finished_run.simulation;
        simulation.advance_to(simulation.now());
        let is_member =
            |mon: &MonId| simulation.world.monmap_rank(*mon).is_some_and(|rank| quorum.members.contains(rank));
        self.quorum_members = running_monitors(&simulation.world).filter(is_member).collect();

        // The runs are identical up to here, so the cluster is checked and settled only once.
        for _ in 1..RUNS {
            self.baselines.push(simulation.clone());
            simulation.advance_to(simulation.now() + FAILURE_TIME_STEP);
        }
        self.baselines.push(simulation);
        self.create_cases();
    }

    fn record_run_result(&mut self, finished_run: &RecoveryRun) {
        let Some(case) = self.cases.iter_mut().find(|case| !case.done) else { return };
        let baseline = &self.baselines[case.runs.len()];
        case.runs.push(Run {
            at: baseline.now(),
            final_quorum: finished_run.quorum.map(|quorum| (quorum.leader, quorum.members)),
            outage: finished_run.world().unwritable() - baseline.world.unwritable(),
        });
        case.done = case.runs.len() == RUNS;
    }

    fn create_cases(&mut self) {
        let members = &self.quorum_members;
        let majority = self.needed();
        // Count all running monitors, because one that is out of quorum may join the next quorum.
        let running_count = running_monitors(&self.baselines[0].world).count();
        let new_case = |lost: Vec<MonId>| {
            let lacks_majority = running_count - lost.len() < majority;
            Case { survivor_count: members.len() - lost.len(), lost, runs: Vec::new(), done: lacks_majority }
        };

        let singles = members.iter().map(|mon| vec![*mon]);
        let pairs = members.iter().enumerate().flat_map(|(i, a)| members[i + 1..].iter().map(|b| vec![*a, *b]));
        self.cases = singles.chain(pairs).map(new_case).collect();
    }
}
