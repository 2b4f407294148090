//! "Be a monitor": a run with every basic election rule, and one question about each.

use super::Practice;
use super::choice::Choice;
use super::search::Decision;
use crate::mon::Branch;
use crate::scenario::{Scenario, parse};
use crate::text::hash::stable_hash;
use crate::text::{Lang, Phrase};

const SITUATIONS: [(Branch, Choice); 10] = [
    (Branch::Propose7a, Choice::Ack),
    (Branch::Propose6c, Choice::Nothing),
    (Branch::Propose7b, Choice::Nothing),
    (Branch::Propose6b, Choice::Elect),
    (Branch::Propose5a, Choice::Elect),
    (Branch::Hack6, Choice::Count),
    (Branch::Hack6, Choice::Win),
    (Branch::Hvic5, Choice::Follow),
    (Branch::Expire1, Choice::Win),
    (Branch::Expire2a, Choice::Elect),
];

impl Practice {
    /// Returns the exercise's run. A peon fails and returns with an old epoch, and later three monitors fail.
    pub fn exercise(seed: u64) -> Scenario {
        let peon = 1 + seed % 4;
        let (failed, survivor) = [("a b d", "e"), ("a c e", "d"), ("b d e", "c")][(seed % 3) as usize];
        // A fixed latency keeps the order of the messages, so that every seed has every situation.
        let text = format!(
            "monitors 5\nlatency 40ms\nat 10s kill {peon}\nat 40s restart {peon}\n\
             at 60s kill {failed}\nat 61s quorum enter {survivor}"
        );
        Scenario { title: Lang::En.owned(Phrase::PracticeExercise), seed, ..parse(&text).unwrap_or_default() }
    }

    pub fn is_exercise(scenario: &Scenario) -> bool {
        *scenario == Scenario { overlays: scenario.overlays, ..Self::exercise(scenario.seed) }
    }
}

/// Picks one decision for each situation.
pub(super) fn select(decisions: &[Decision], seed: u64) -> Vec<Decision> {
    let pick = |(branch, answer)| {
        let matching = decisions.iter().filter(|it| it.rule.answer == answer && it.rule.branches.contains(&branch));
        matching.map(|it| it.event.id).min_by_key(|id| stable_hash(&format!("{} {seed} {}", id.get(), branch.id())))
    };
    let picked = SITUATIONS.map(pick);
    decisions.iter().filter(|decision| picked.contains(&Some(decision.event.id))).cloned().collect()
}
