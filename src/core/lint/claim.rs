//! An author's statement about the cluster, and what happened instead if it is false.

use crate::mon::Time;
use crate::player::Player;
use crate::player::culprit::{describe_culprit, seconds};
use crate::scenario::syntax::DocError;
use crate::scenario::{Condition, Scenario, read_conditions};
use crate::text::{LocalizedText, phrase};

/// The conditions of `data-expect`, or of an `expect` line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Claim {
    pub(crate) text: String,
    pub(crate) is_negated: bool,
    pub(crate) conditions: Vec<Condition>,
}

impl Claim {
    pub fn parse(text: &str, scenario: &Scenario) -> Result<Self, DocError> {
        let (is_negated, conditions) = read_conditions(text, scenario)?;
        Ok(Self { text: text.to_owned(), is_negated, conditions })
    }

    /// Evaluates the claim at the position of `player`.
    pub fn check(&self, player: &Player) -> Result<(), LocalizedText> {
        let all_hold = player.satisfies_all(&self.conditions);
        let is_true = if self.is_negated { !all_hold } else { all_hold };
        if is_true { Ok(()) } else { Err(self.refutation(player)) }
    }

    /// Says what the cluster is doing instead.
    pub(crate) fn refutation(&self, player: &Player) -> LocalizedText {
        phrase::ClaimFalse
            .with("claim", self.text.as_str())
            .with("time", seconds(player.now().since(Time::ZERO)))
            .with("actual", describe_culprit(&self.conditions, self.is_negated, player))
    }
}
