//! A random search for faults that make a condition true.

mod faults;
mod goal;
mod shrink;

use std::ops::Range;

use serde::{Deserialize, Serialize};

pub use faults::FaultKind;

use super::limits::{self, MAX_FAULTS};
use super::simulation::Simulation;
use crate::mon::{Span, Time};
use crate::player::conditions::holds;
use crate::scenario::syntax::shorten;
use crate::scenario::{Condition, Scenario, Scripted};
use crate::sim::{Action, Network, RandomStream, Session, Trace};
use crate::text::{Lang, LocalizedText, phrase};
use faults::FaultGenerator;
use goal::Goal;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SearchSpec {
    /// The conditions to search for, in the syntax of an `expect` line.
    pub goal: String,
    /// Whether to look for a run in which the conditions do not hold.
    pub violate: bool,
    pub faults: Vec<FaultKind>,
    pub max_faults: u32,
    pub until: Time,
    pub runs: u32,
    /// The seed for generating fault sequences. Latencies come from the scenario's own seed.
    pub seed: u64,
}

impl SearchSpec {
    pub const DEFAULT_MAX_FAULTS: u32 = 3;
    pub const DEFAULT_UNTIL: Time = Time::from_ms(120_000);
    pub const DEFAULT_RUNS: u32 = 10_000;

    /// A search with all kinds of fault and the default limits.
    pub fn new(goal: &str) -> Self {
        Self {
            goal: goal.to_owned(),
            violate: false,
            faults: FaultKind::ALL.to_vec(),
            max_faults: Self::DEFAULT_MAX_FAULTS,
            until: Self::DEFAULT_UNTIL,
            runs: Self::DEFAULT_RUNS,
            seed: 0,
        }
    }
}

/// The result of searching a range of consecutive runs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Scan {
    /// The number of runs tried, up to and including the first that reaches the goal.
    pub runs: u32,
    /// The number of runs that were stopped for having too many events or messages in flight.
    incomplete: u32,
    /// The index of the first run in which the goal holds.
    pub hit: Option<u32>,
}

impl Scan {
    /// Combines this scan with the scan of the following runs. `next` is ignored if this scan has reached the goal.
    #[must_use]
    pub const fn then(self, next: Self) -> Self {
        match self.hit {
            Some(_) => self,
            None => Self { runs: self.runs + next.runs, incomplete: self.incomplete + next.incomplete, hit: next.hit },
        }
    }
}

/// A minimal run that reaches the goal: removing any one fault would make it miss the goal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Found {
    /// A scenario with the faults, and an expectation for the goal.
    pub scenario: Scenario,
    pub faults: Vec<Scripted>,
    /// A time at which the goal holds.
    pub at: Time,
}

/// A search for faults that reach a goal, validated and ready to run.
#[derive(Clone, Debug)]
pub struct Search {
    spec: SearchSpec,
    goal: Goal,
    /// The scenario with only the actions up to the first full quorum.
    base_scenario: Scenario,
    ignored_action_count: usize,
    /// The simulation at its first full quorum. Each run starts from a copy.
    initial_state: Simulation,
    /// The same with `session messenger`, if the scenario has the default session. That session passes messages one
    /// way across a one-way cut, which TCP cannot do, so a run with such a cut must reach the goal with both.
    messenger_state: Option<Simulation>,
    generator: FaultGenerator,
}

impl Search {
    /// Validates a search, and simulates the cluster's startup.
    ///
    /// # Errors
    /// Fails if the goal is invalid, the cluster forms no quorum, or the search exceeds a limit.
    pub fn new(scenario: &Scenario, spec: &SearchSpec) -> Result<Self, LocalizedText> {
        limits::check(spec.runs.into(), spec.until)?;
        if !(1..=MAX_FAULTS).contains(&spec.max_faults) {
            return Err(phrase::FindMaxFaults.with("most", u64::from(MAX_FAULTS)));
        }
        let goal = Goal::parse(spec, scenario)?;

        let mut base_scenario = scenario.plain();
        let script = base_scenario.timeline();
        let quorum_formed_at = first_full_quorum_time(&base_scenario, spec.until).ok_or(phrase::FindNoQuorum)?;
        let startup_action_count = script.partition_point(|entry| entry.at <= quorum_formed_at);
        base_scenario.script = script[..startup_action_count].to_vec();
        base_scenario.every.clear();

        let start_with = |session| {
            let network = Network { session, ..base_scenario.network };
            let mut simulation = Simulation::from_scenario(&Scenario { network, ..base_scenario.clone() });
            goal.prepare(&mut simulation.world);
            simulation.advance_to(quorum_formed_at);
            simulation
        };
        let session = base_scenario.network.session;
        let initial_state = start_with(session);
        let messenger_state = (session == Session::Lossless).then(|| start_with(Session::Messenger));

        let generator = FaultGenerator::new(&initial_state.world, &base_scenario, spec)?;
        Ok(Self {
            spec: spec.clone(),
            goal,
            base_scenario,
            ignored_action_count: script.len() - startup_action_count,
            initial_state,
            messenger_state,
            generator,
        })
    }

    pub const fn spec(&self) -> &SearchSpec {
        &self.spec
    }

    /// The number of actions in the scenario that come after the first full quorum, and are not played.
    pub const fn ignored_actions(&self) -> usize {
        self.ignored_action_count
    }

    /// Tries these runs in order, and stops at the first one in which the goal holds.
    pub fn scan(&self, runs: Range<u32>) -> Scan {
        let mut scan = Scan::default();
        for run_index in runs {
            let faults = self.generate_faults(run_index);
            let mut simulation = self.initial_state.clone().with_script(faults.clone());
            scan.runs += 1;
            if self.goal.run_until_reached(&mut simulation).is_some() && self.confirm(faults).is_some() {
                return Scan { hit: Some(run_index), ..scan };
            }
            scan.incomplete += u32::from(simulation.has_reached_limit());
        }
        scan
    }

    /// Simplifies a run that [`Self::scan`] has found. Returns `None` for any other run.
    pub fn shrink(&self, run: u32, lang: Lang) -> Option<Found> {
        let faults = self.confirm(self.generate_faults(run))?;
        let faults = shrink::shrink(faults, self.initial_state.now(), &|faults| self.reach_time(faults).is_some());
        let holds_at = |at| self.simulations_with(&faults).iter_mut().all(|run| self.goal.holds_at(run, at));
        let at = shrink::round_up(self.reach_time(&faults)?, &holds_at);

        let mut scenario = self.base_scenario.clone();
        scenario.script.extend(faults.iter().cloned());
        scenario.expects.push(self.goal.expectation(at));
        scenario.title = phrase::FindTitle.with("goal", shorten(&self.goal_text())).text(lang);
        scenario.title_translations.clear();
        Some(Found { scenario, faults, at })
    }

    /// Returns the message for a scan in which no run reached the goal.
    pub fn not_found(&self, scan: Scan, lang: Lang) -> String {
        let kinds: Vec<&str> = self.generator.kinds().iter().map(|kind| kind.name()).collect();
        let summary = phrase::FindNotFound
            .with("goal", self.goal_text())
            .with("runs", u64::from(scan.runs))
            .with("until", self.spec.until.to_string().trim_end_matches(".000"))
            .with("faults", u64::from(self.spec.max_faults))
            .with("kinds", kinds.join(", "))
            .with("seed", self.spec.seed);

        let incomplete_notice = phrase::FindIncomplete.with("runs", u64::from(scan.incomplete));
        let text = if scan.incomplete > 0 { incomplete_notice.with("searched", summary) } else { summary };
        text.text(lang)
    }

    /// Returns the goal as an `expect` line, without the leading `expect at TIME`.
    fn goal_text(&self) -> String {
        let line = self.base_scenario.expect_line(&self.goal.expectation(Time::ZERO));
        line.splitn(4, ' ').last().unwrap_or_default().to_owned()
    }

    /// Returns a simpler form of `faults`, if that reaches the goal in all of its simulations.
    fn confirm(&self, mut faults: Vec<Scripted>) -> Option<Vec<Scripted>> {
        // Use only the scenario's own session at first, because the goal may not need its one-way cuts.
        let reaches_goal = |faults: &[Scripted]| {
            let mut simulation = self.initial_state.clone().with_script(faults.to_vec());
            self.goal.run_until_reached(&mut simulation).is_some()
        };
        if !reaches_goal(&faults) {
            return None;
        }

        shrink::simplify_actions(&mut faults, &reaches_goal);
        self.reach_time(&faults).map(|_| faults)
    }

    fn reach_time(&self, faults: &[Scripted]) -> Option<Time> {
        self.goal.run_until_reached_in_all(&mut self.simulations_with(faults))
    }

    /// Returns the simulations in which these faults must reach the goal.
    fn simulations_with(&self, faults: &[Scripted]) -> Vec<Simulation> {
        let mut states = vec![&self.initial_state];
        if faults.iter().any(|fault| matches!(fault.action, Action::Cut { both: false, .. })) {
            states.extend(&self.messenger_state);
        }
        states.into_iter().map(|state| state.clone().with_script(faults.to_vec())).collect()
    }

    fn generate_faults(&self, run_index: u32) -> Vec<Scripted> {
        self.generator.generate(&mut RandomStream::for_run(self.spec.seed, run_index))
    }
}

/// Returns the time of the first quorum of all running monitors, or else of the first quorum of any size.
fn first_full_quorum_time(scenario: &Scenario, until: Time) -> Option<Time> {
    /// How long a quorum must last to count as formed, since a late message from the initial election can still end it.
    const ELECTION_RACE_WINDOW: Span = Span::from_secs(1);

    let script = scenario.timeline();
    let mut simulation = Simulation::from_scenario(scenario);
    let mut quorum_formed_at = None;
    let mut deadline = until;
    while simulation.step_if_due(deadline) {
        let now = simulation.now();
        let world = &simulation.world;
        let has_quorum = world.startup().is_some() && world.serving().is_some();
        if !has_quorum {
            quorum_formed_at = None;
            deadline = until;
        } else if quorum_formed_at.is_none() && !holds(&Condition::LeftOut, now, world, &Trace::off()) {
            // Run on for a moment to see whether the quorum lasts, but stop before an action can end it.
            let next_action = script.iter().find(|entry| entry.at > now);
            let before_next_action = next_action.map_or(until, |entry| entry.at.just_before());
            quorum_formed_at = Some(now);
            deadline = (now + ELECTION_RACE_WINDOW).min(before_next_action).min(until);
        }
    }
    quorum_formed_at.or_else(|| simulation.world.startup().map(|startup| startup.ended_at))
}
