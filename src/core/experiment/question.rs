//! Suggests faults to add to a scenario that has none, so that the Compare and Sweep experiments have a recovery to
//! measure.

use super::settle::{STARTUP_TIMEOUT, SettlingRun, running_monitors};
use super::simulation::Simulation;
use crate::mon::{MonId, Span, Time};
use crate::scenario::{By, Scenario, Scripted};
use crate::sim::{Action, How};
use crate::text::{LocalizedText, Phrase};

/// An added fault occurs at a multiple of this interval.
const FAULT_TIME_GRANULARITY: Span = Span::from_secs(10);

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
        let last_action_at = scenario.timeline().last().map_or(Time::ZERO, |entry| entry.at);
        if scenario.first_fault().is_some() || last_action_at > Time::ZERO + STARTUP_TIMEOUT {
            return Vec::new();
        }

        let mut simulation = Simulation::from_scenario(&scenario.plain());
        simulation.advance_to(last_action_at);
        let settled_run = SettlingRun::new(simulation).finish();
        let Some(leader) = settled_run.stable_quorum().map(|quorum| quorum.leader) else { return Vec::new() };

        let world = &settled_run.simulation.world;
        let at = world.now().round_up(FAULT_TIME_GRANULARITY);
        let members: Vec<MonId> = running_monitors(world).filter(|mon| world.monitor(*mon).state.in_quorum()).collect();

        let make_question = |topic, text, action| Self { topic, text, fault: Scripted { at, action, by: By::Author } };
        let crash = Action::Kill(vec![leader]);
        let mut questions = vec![make_question(FaultQuestionKind::LeaderCrash, Phrase::AskLeaderCrash.into(), crash)];

        if let Some(&peon) = members.iter().find(|mon| **mon != leader) {
            let cut = Action::Cut { from: leader, to: peon, both: true, how: How::Drop };
            questions.push(make_question(FaultQuestionKind::BrokenLink, Phrase::AskBrokenLink.into(), cut));
        }

        let max_without_majority = world.monitor(leader).monmap.len() / 2;
        let crash_count = members.len().saturating_sub(max_without_majority);
        // A single crash would repeat the first question.
        if crash_count > 1 {
            let text = Phrase::AskCrashes.with("n", crash_count as u64);
            let crashes = Action::Kill(members[..crash_count].to_vec());
            questions.push(make_question(FaultQuestionKind::LostMajority, text, crashes));
        }
        questions
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::parse;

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
