//! "Be a monitor": a run with every basic election rule, and one question about each.

use std::collections::BTreeSet;

use monscope_core::mon::Branch;
use monscope_core::scenario::{Scenario, parse};
use monscope_core::text::Lang;

use super::Practice;
use super::choice::Choice;
use super::search::{Case, Decision};
use crate::phrase;

/// The number of different scripts: three peons that can fail, times three pairs of survivors.
const SCRIPT_COUNT: u64 = 9;
/// Lets [`select`] choose among the proposals of all four peers.
pub(super) const MAX_REPEATS: usize = 4;

/// The first branches, the answer and the case of each rule. Those that few monitors meet come first, so that the
/// others can be asked of a monitor that the learner already plays.
const SITUATIONS: [(&[Branch], Choice, Case); 10] = [
    (&[Branch::Propose7a], Choice::Ack, Case::ChangedVote),
    (&[Branch::Expire1], Choice::Win, Case::Ordinary),
    (&[Branch::Propose4, Branch::Propose6b], Choice::Elect, Case::Ordinary),
    (&[Branch::Hack6], Choice::Win, Case::Ordinary),
    (&[Branch::Hack6], Choice::Count, Case::Majority),
    (&[Branch::Propose5a], Choice::Elect, Case::Ordinary),
    (&[Branch::Propose7a], Choice::Ack, Case::Ordinary),
    (&[Branch::Propose7b], Choice::Nothing, Case::Ordinary),
    (&[Branch::Propose6c], Choice::Nothing, Case::Ordinary),
    (&[Branch::Expire2a], Choice::Elect, Case::Ordinary),
];

impl Practice {
    /// Returns the exercise's run. A peon fails and returns with an old epoch, and later three monitors fail.
    pub fn exercise(seed: u64) -> Scenario {
        // The peon is never the last monitor, so that a higher rank acks it and then changes its vote.
        let failing_peon = 1 + seed / 3 % 3;
        build_scenario(seed, failing_peon)
    }

    /// Returns whether `scenario` is the exercise for its seed, with any overlays.
    ///
    /// Also recognizes the run that release `74ba0a94` saved for the seed.
    pub fn is_exercise(scenario: &Scenario) -> bool {
        let Scenario { seed, overlays, .. } = *scenario;
        let versions = [Self::exercise(seed), build_scenario(seed, 1 + seed % 4)];
        versions.into_iter().any(|version| *scenario == Scenario { overlays, ..version })
    }
}

fn build_scenario(seed: u64, peon: u64) -> Scenario {
    let (failed, survivor) = [("a b d", "e"), ("a c e", "d"), ("b d e", "c")][(seed % 3) as usize];
    // A fixed latency keeps the order of the messages, so that every seed has every situation.
    let text = format!(
        "monitors 5\nlatency 40ms\nat 10s kill {peon}\nat 40s restart {peon}\n\
         at 60s kill {failed}\nat 61s quorum enter {survivor}"
    );
    Scenario { title: Lang::En.owned(phrase::PracticeExercise), seed, ..parse(&text).unwrap_or_default() }
}

/// Picks one decision for each situation, with few changes of role.
pub(super) fn select(decisions: &[Decision], seed: u64) -> Vec<Decision> {
    let mut picked = BTreeSet::<usize>::new();
    // Each pick uses one digit of this number, so that seeds with the same script get different questions.
    let mut variant = seed / SCRIPT_COUNT;
    for (branches, answer, case) in SITUATIONS {
        let is_match = |index: &usize| {
            let rule = &decisions[*index].rule;
            rule.branches.starts_with(branches) && (rule.answer, rule.case) == (answer, case)
        };
        let cost = |index: &usize| role_cost(decisions, &picked, *index);
        let mut candidates: Vec<_> = (0..decisions.len()).filter(is_match).collect();
        let Some(lowest_cost) = candidates.iter().map(cost).min() else { continue };
        candidates.retain(|index| cost(index) == lowest_cost);

        let count = candidates.len() as u64;
        let position = (variant + seed % SCRIPT_COUNT) % count;
        picked.insert(candidates[position as usize]);
        variant /= count;
    }
    picked.into_iter().map(|index| decisions[index].clone()).collect()
}

/// Returns the cost of also picking the decision at `candidate`: the number of roles that the learner then plays in
/// turn, and to break a tie, whether its monitor is a new role.
fn role_cost(decisions: &[Decision], picked: &BTreeSet<usize>, candidate: usize) -> (usize, bool) {
    let role_in = |index: &usize| decisions[*index].event.mon;
    let mut roles: Vec<_> = picked.union(&BTreeSet::from([candidate])).map(role_in).collect();
    roles.dedup();

    let is_new_role = picked.iter().all(|index| role_in(index) != role_in(&candidate));
    (roles.len(), is_new_role)
}
