//! Suggests faults to add to a scenario that has none, so that the Compare and Sweep experiments have a recovery to
//! measure.

use super::settle::{STARTUP_TIMEOUT, SettlingRun, running_monitors};
use super::simulation::Simulation;
use super::sweep::{Sweep, estimate_time_to_quorum};
use crate::mon::{MonId, Span, Time};
use crate::scenario::{By, Scenario, Scripted};
use crate::sim::{Action, How, Share};
use crate::text::{LocalizedText, phrase};

/// An added fault occurs at a multiple of this interval.
const FAULT_TIME_GRANULARITY: Span = Span::from_secs(10);

/// How many times as long a startup can take if the network loses messages.
const LOSSY_STARTUP_FACTOR: u64 = 4;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultQuestionKind {
    LeaderCrash,
    BrokenLink,
    /// Just enough monitors crash that the rest cannot form a majority.
    LostMajority,
}

/// A question about how a cluster handles a failure, and the fault to simulate for the answer.
#[derive(Clone, Debug, PartialEq)]
pub struct FaultQuestion {
    pub topic: FaultQuestionKind,
    pub text: LocalizedText,
    pub fault: Scripted,
}

impl FaultQuestion {
    /// Returns the questions to offer: none if the scenario already has a fault, or does not reach a stable quorum.
    pub fn offered_for(scenario: &Scenario) -> Vec<Self> {
        let last_action_at = last_action_time(scenario);
        if scenario.first_fault().is_some() || last_action_at > Time::ZERO + STARTUP_TIMEOUT {
            return Vec::new();
        }

        let mut simulation = Simulation::from_scenario(&scenario.plain());
        simulation.advance_to(last_action_at);
        let settled_run = SettlingRun::new(simulation).finish();
        let Some(leader) = settled_run.stable_quorum().map(|quorum| quorum.leader) else { return Vec::new() };

        let world = &settled_run.simulation.world;
        let at = world.now().max(latest_startup_end(scenario)).round_up(FAULT_TIME_GRANULARITY);
        let members: Vec<MonId> = running_monitors(world).filter(|mon| world.monitor(*mon).state.in_quorum()).collect();

        let make_question = |topic, text, action| Self { topic, text, fault: Scripted { at, action, by: By::Author } };
        let crash = Action::Kill(vec![leader]);
        let mut questions = vec![make_question(FaultQuestionKind::LeaderCrash, phrase::AskLeaderCrash.into(), crash)];

        if let Some(&peon) = members.iter().find(|mon| **mon != leader) {
            let cut = Action::Cut { from: leader, to: peon, both: true, how: How::Drop };
            questions.push(make_question(FaultQuestionKind::BrokenLink, phrase::AskBrokenLink.into(), cut));
        }

        let max_without_majority = world.monitor(leader).monmap.len() / 2;
        let crash_count = members.len().saturating_sub(max_without_majority);
        // A single crash would repeat the first question.
        if crash_count > 1 {
            let text = phrase::AskCrashes.with("n", crash_count as u64);
            let crashes = Action::Kill(members[..crash_count].to_vec());
            questions.push(make_question(FaultQuestionKind::LostMajority, text, crashes));
        }
        questions
    }

    /// Delays the fault until every variant of `sweep` has had time to start up. `sweep` must not have the fault yet.
    pub fn postpone_for(&mut self, sweep: &Sweep) {
        for variant in sweep.variants() {
            let earliest_time = latest_startup_end(&variant.scenario).round_up(FAULT_TIME_GRANULARITY);
            self.fault.at = self.fault.at.max(earliest_time);
        }
    }
}

fn last_action_time(scenario: &Scenario) -> Time {
    scenario.timeline().last().map_or(Time::ZERO, |entry| entry.at)
}

/// Estimates when the slowest startup ends. With another seed or strategy, it can need more elections than in this run.
fn latest_startup_end(scenario: &Scenario) -> Time {
    let factor = if scenario.network.loss > Share::NONE { LOSSY_STARTUP_FACTOR } else { 1 };
    last_action_time(scenario) + estimate_time_to_quorum(scenario) * factor
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::experiment::SweepSpec;
    use crate::experiment::opening::sandbox_scenario;
    use crate::scenario::parse;

    /// Returns the number of runs in which the fault comes before the end of the startup.
    fn early_fault_count(question: &FaultQuestion, spec: &SweepSpec) -> u32 {
        let mut scenario = sandbox_scenario();
        scenario.script.push(question.fault.clone());
        let sweep = Sweep::new(&scenario, spec).expect("a valid sweep");
        sweep.measure(0, 0..spec.runs).expect("small runs").early_faults
    }

    fn spec_of(setting: &str, runs: u32) -> SweepSpec {
        SweepSpec { vary: vec![setting.to_owned()], runs, until: None }
    }

    #[test]
    fn the_fault_follows_the_startup_under_another_strategy() {
        let question = FaultQuestion::offered_for(&sandbox_scenario()).remove(0);
        assert_eq!(early_fault_count(&question, &spec_of("strategy=connectivity", 100)), 0);
    }

    #[test]
    fn the_fault_is_postponed_only_for_settings_that_slow_the_startup() {
        for (setting, expected_secs) in [("mon_lease=60s", 20), ("loss=10%", 60), ("latency=2s", 50)] {
            let spec = spec_of(setting, 20);
            let mut question = FaultQuestion::offered_for(&sandbox_scenario()).remove(0);
            question.postpone_for(&Sweep::new(&sandbox_scenario(), &spec).expect("a valid sweep"));
            assert_eq!(question.fault.at, Time::ZERO + Span::from_secs(expected_secs), "{setting}");
            assert_eq!(early_fault_count(&question, &spec), 0, "{setting}");
        }
    }

    #[test]
    fn a_majority_is_counted_in_the_current_monmap() {
        let scenario = parse("monitors 3\nat 5s boot d\nat 25s boot e").expect("a valid scenario");
        let question = FaultQuestion::offered_for(&scenario).pop().expect("a question");
        assert!(matches!(&question.fault.action, Action::Kill(mons) if mons.len() == 3), "{question:?}");
    }

    #[test]
    fn only_applicable_faults_are_offered() {
        for (text, expected_count) in [
            ("monitors 1", 1),
            ("monitors 2", 2),
            ("monitors 5", 3),
            ("monitors 5\nat 12s kill 4", 0),
            ("monitors 5\nat 0s cut 3 - 4", 0),
            ("monitors 5\nat 0s boot 0 1", 0),
        ] {
            assert_eq!(FaultQuestion::offered_for(&parse(text).expect(text)).len(), expected_count, "{text}");
        }
    }
}
