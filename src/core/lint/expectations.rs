//! Plays a scenario, and reports the `expect` lines that are false, misleading or unchecked.

use super::claim::Claim;
use crate::mon::Time;
use crate::player::{ExpectationStatus, Player};
use crate::scenario::mistakes::positions::items_by_time;
use crate::scenario::mistakes::{AuthorMistake, Severity};
use crate::scenario::syntax::{Position, Value};
use crate::scenario::{Expect, Scenario, When};
use crate::text::{LocalizedText, Phrase, phrase};

/// The most `expect` lines whose failure is explained. Each explanation replays a part of the run.
const MAX_EXPLAINED_FAILURES: usize = 50;

pub(super) struct ExpectationCheck {
    player: Player,
    /// The position of each `expect` line, in the order of the scenario.
    positions: Vec<Position>,
    /// The time of the last expectation.
    end: Time,
    /// If false, only the lines that hold for the wrong reason are reported.
    checks_claims: bool,
}

impl ExpectationCheck {
    pub(super) fn new(scenario: &Scenario, tree: &Value) -> Self {
        Self {
            player: Player::new(scenario.clone()),
            positions: items_by_time(tree, "expect").iter().map(|item| item.at).collect(),
            end: scenario.expects.last().map_or(Time::ZERO, |expect| expect.when.time()),
            checks_claims: true,
        }
    }

    pub(super) const fn skip_claims(&mut self) {
        self.checks_claims = false;
    }

    /// Simulates at most `steps` steps. Returns whether the check is over.
    pub(super) fn advance(&mut self, steps: usize) -> bool {
        let expectations = self.player.expectations();
        if expectations.is_final() || !(self.checks_claims || expectations.may_mislead(self.player.now())) {
            return true;
        }

        for _ in 0..steps {
            if self.player.is_full() {
                return true;
            }
            if self.player.next_at().is_none_or(|next_event_at| next_event_at > self.end) {
                // An expectation gets its result only after its time has passed.
                self.player.advance_to(self.end.just_after());
                return true;
            }
            self.player.process_next();
        }
        false
    }

    pub(super) fn results(&self) -> Vec<(u32, ExpectationStatus)> {
        let expectations = self.player.expectations();
        let mut results = Vec::new();
        for (index, (_, status)) in expectations.rows().iter().enumerate() {
            let status = if expectations.is_misleading(index) { ExpectationStatus::Failed } else { *status };
            results.push((self.position(index).line, status));
        }
        results
    }

    pub(super) fn mistakes(&self) -> Vec<AuthorMistake> {
        let scenario = self.player.scenario();
        let expectations = self.player.expectations();
        let limit_reached_at = self.player.limit_reached_at();

        let mut mistakes = Vec::new();
        let mut failure_count = 0;
        for (index, (expect, status)) in expectations.rows().iter().enumerate() {
            let at = self.position(index);
            let deadline = expect.when.time();
            let quote_line = |phrase: Phrase| phrase.with("expect", scenario.named_expect_line(expect));
            if expectations.is_misleading(index) {
                let message = quote_line(phrase::MistakeMetBeforeFault).with("at", deadline.to_string());
                mistakes.push(AuthorMistake::error(at, message));
            }
            if !self.checks_claims {
                continue;
            }

            if *status == ExpectationStatus::Void {
                mistakes.push(AuthorMistake::warning(at, quote_line(phrase::CliExpectVoid)));
            } else if *status == ExpectationStatus::Pending || limit_reached_at.is_some_and(|at| at <= deadline) {
                mistakes.push(AuthorMistake::new(Severity::Unchecked, at, phrase::ClaimUnchecked));
            } else if *status == ExpectationStatus::Failed {
                failure_count += 1;
                let message = if failure_count <= MAX_EXPLAINED_FAILURES {
                    self.explain_failure(index, expect)
                } else {
                    quote_line(phrase::CliExpectFailed)
                };
                mistakes.push(AuthorMistake::new(Severity::FalseClaim, at, message));
            }
        }
        mistakes
    }

    fn position(&self, index: usize) -> Position {
        self.positions.get(index).copied().unwrap_or(Position::NOWHERE)
    }

    /// Says what the cluster does instead of meeting the expectation at `index`.
    fn explain_failure(&self, index: usize, expect: &Expect) -> LocalizedText {
        let mut player = self.player.clone();
        seek_failure(&mut player, index, expect);

        let text = player.scenario().named_expect_line(expect);
        Claim { text, is_negated: expect.never, conditions: expect.conditions.clone() }.refutation(&player)
    }
}

/// Moves to the moment at which the expectation at `index` fails. Only `by … never` fails before its time.
fn seek_failure(player: &mut Player, index: usize, expect: &Expect) {
    if let When::By(deadline) = expect.when
        && expect.never
    {
        player.restart();
        while player.next_at().is_some_and(|at| at <= deadline) {
            player.process_next();
            let (_, status) = player.expectations().rows()[index];
            if status == ExpectationStatus::Failed {
                return;
            }
        }
    }
    player.seek(expect.when.time());
}
