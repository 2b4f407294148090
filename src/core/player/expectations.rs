//! Evaluates a scenario's `expect` lines during a run.

use super::conditions::{all_conditions_hold, needs_full_period};
use crate::mon::Time;
use crate::scenario::{Condition, Expect, Scenario, When};
use crate::sim::{Trace, World};

/// The status of an expectation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExpectationStatus {
    /// Not yet due or decided.
    Pending,
    Passed,
    Failed,
    /// No longer applicable, because the user acted before the expectation was due.
    Void,
}

/// A scenario's expectations, each with its status.
#[derive(Clone, Debug, Default)]
pub struct Expectations {
    rows: Vec<(Expect, ExpectationStatus)>,
    undecided_count: usize,
    first_fault_at: Time,
    /// The rows that were met before the first fault, and must be evaluated again at their later deadlines.
    rows_to_recheck: Vec<usize>,
    /// Those of them that were false at their deadlines.
    misleading_rows: Vec<usize>,
}

impl Expectations {
    pub(crate) fn new(expects: &[Expect]) -> Self {
        Self {
            rows: expects.iter().map(|expect| (expect.clone(), ExpectationStatus::Pending)).collect(),
            undecided_count: expects.len(),
            ..Self::default()
        }
    }

    pub(super) fn for_scenario(scenario: &Scenario) -> Self {
        if scenario.expects.is_empty() {
            return Self::default();
        }

        // An action at 0 s only sets up the cluster.
        let first_fault = scenario.faults().find(|fault| fault.at > Time::ZERO);
        Self { first_fault_at: first_fault.map_or(Time::ZERO, |fault| fault.at), ..Self::new(&scenario.expects) }
    }

    /// Whether the `expect by` line at `index` was met before the first fault, but is false at its deadline. Such a
    /// line passes, although its author meant it to test the recovery.
    pub(crate) fn is_misleading(&self, index: usize) -> bool {
        self.misleading_rows.contains(&index)
    }

    /// Whether a line can still turn out to be misleading after `now`.
    pub(crate) fn may_mislead(&self, now: Time) -> bool {
        let is_due_after_fault = |(expect, _): &(Expect, ExpectationStatus)| {
            !expect.never && matches!(expect.when, When::By(deadline) if deadline > self.first_fault_at)
        };
        !self.rows_to_recheck.is_empty() || (now < self.first_fault_at && self.rows.iter().any(is_due_after_fault))
    }

    /// Whether every expectation has its result, and none can still turn out to be misleading.
    pub(crate) const fn is_final(&self) -> bool {
        self.undecided_count == 0 && self.rows_to_recheck.is_empty()
    }

    pub fn rows(&self) -> &[(Expect, ExpectationStatus)] {
        &self.rows
    }

    /// Marks the expectations due at or after `action_time` as void, because a user's action has changed the run. An
    /// `expect by` line that was already decided keeps its status.
    pub(super) fn invalidate_from(&mut self, action_time: Time) {
        for (expect, status) in &mut self.rows {
            let status_if_decided_early =
                if expect.never { ExpectationStatus::Failed } else { ExpectationStatus::Passed };
            let was_decided_early = matches!(expect.when, When::By(_)) && *status == status_if_decided_early;
            if expect.when.time() >= action_time && !was_decided_early {
                *status = ExpectationStatus::Void;
            }
        }

        self.undecided_count = self.rows.iter().filter(|(_, status)| *status == ExpectationStatus::Pending).count();
        self.rows_to_recheck.clear();
    }

    /// Resolves the expectations that are due, using the world's current state.
    pub(super) fn resolve_due(&mut self, is_due: impl Fn(Time) -> bool, world: &World, trace: &Trace) {
        if self.is_final() {
            return;
        }

        let is_row_due = |index: &mut usize| {
            let (expect, _) = &self.rows[*index];
            is_due(expect.when.time())
        };
        for index in self.rows_to_recheck.extract_if(.., is_row_due) {
            let (expect, _) = &self.rows[index];
            if !all_conditions_hold(&expect.conditions, expect.when.time(), world, trace) {
                self.misleading_rows.push(index);
            }
        }

        for (expect, status) in &mut self.rows {
            if *status == ExpectationStatus::Pending && is_due(expect.when.time()) {
                let conditions_hold = all_conditions_hold(&expect.conditions, expect.when.time(), world, trace);
                *status =
                    if conditions_hold == expect.never { ExpectationStatus::Failed } else { ExpectationStatus::Passed };
                self.undecided_count -= 1;
            }
        }
    }

    /// Checks the `expect by … lease` lines just before `next_event_at`. Checking after each step is not enough,
    /// because a lease expires without an event.
    pub(super) fn check_leases_before(&mut self, next_event_at: Time, world: &World, trace: &Trace) {
        let check_time = next_event_at.just_before().max(world.now());
        let has_lease =
            |expect: &Expect| expect.conditions.iter().any(|condition| matches!(condition, Condition::Lease(..)));
        self.resolve_early(has_lease, check_time, world, trace);
    }

    pub(super) fn check_after_step(&mut self, world: &World, trace: &Trace) {
        self.resolve_early(|_| true, world.now(), world, trace);
    }

    /// Resolves the selected `expect by` lines whose conditions hold at `now`.
    fn resolve_early(&mut self, is_selected: fn(&Expect) -> bool, now: Time, world: &World, trace: &Trace) {
        if self.undecided_count == 0 {
            return;
        }
        for (index, (expect, status)) in self.rows.iter_mut().enumerate() {
            let When::By(deadline) = expect.when else { continue };
            let can_resolve = *status == ExpectationStatus::Pending
                && now <= deadline
                && is_selected(expect)
                && !needs_full_period(&expect.conditions);
            if can_resolve && all_conditions_hold(&expect.conditions, now, world, trace) {
                *status = if expect.never { ExpectationStatus::Failed } else { ExpectationStatus::Passed };
                self.undecided_count -= 1;

                // A later fault can make the conditions false again. See `is_misleading`.
                let is_fault_pending = now < self.first_fault_at && self.first_fault_at < deadline;
                if !expect.never && is_fault_pending {
                    self.rows_to_recheck.push(index);
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::mon::Kind;
    use crate::player::Player;
    use crate::scenario::parse;
    use crate::sim::EventKind;

    /// Returns the status of each `expect` line in a run whose leader dies at 12 s.
    fn evaluate_expectations(expect_lines: &str) -> Vec<ExpectationStatus> {
        let document = format!("monitors 5\nat 12s kill 0\n{expect_lines}");
        let mut player = Player::new(parse(&document).expect("a valid scenario"));
        player.advance_to(Time::from_ms(31_000));
        player.expectations().rows().iter().map(|(_, status)| *status).collect()
    }

    #[test]
    fn messages_in_a_period_are_counted() {
        let mut player = Player::new(parse("monitors 5\nat 12s kill 0").expect("a valid scenario"));
        player.advance_to(Time::from_ms(31_000));
        let period = Time::from_ms(12_000)..=Time::from_ms(30_000);
        let is_counted = |event: &&crate::sim::Event| {
            event.kind == EventKind::Send && event.message == Some(Kind::Propose) && period.contains(&event.at)
        };
        let sent_count = player.trace.events().iter().filter(is_counted).count();
        assert!(sent_count > 0, "the election should send messages");
        let format_condition = |max: usize| format!("messages propose <= {max} from 12s to 30s");
        let expect_lines = format!(
            "expect at 30s {}\nexpect at 30s {}\nexpect at 30s never {}\nexpect by 30s never {}",
            format_condition(sent_count),
            format_condition(sent_count - 1),
            format_condition(sent_count - 1),
            format_condition(sent_count),
        );
        assert_eq!(
            evaluate_expectations(&expect_lines),
            [
                ExpectationStatus::Passed,
                ExpectationStatus::Failed,
                ExpectationStatus::Passed,
                ExpectationStatus::Failed
            ]
        );
    }

    #[test]
    fn evicted_events_are_still_counted() {
        let text = "monitors 5\n\
            expect at 50000s never messages propose <= 3 from 0s to 9s elections == 1 from 0s to 9s\n\
            expect at 50000s elections == 1 from 0s to 9s\n";
        let mut player = Player::new(parse(text).expect("a valid scenario"));
        player.advance_to(Time::from_ms(50_000_000));
        assert!(player.events()[0].at > Time::from_ms(9_000), "the oldest events should have been evicted");
        assert_eq!(
            player.expectations().rows().iter().map(|(_, status)| *status).collect::<Vec<ExpectationStatus>>(),
            [ExpectationStatus::Passed, ExpectationStatus::Passed]
        );
    }

    #[test]
    fn invalid_conditions_have_clear_errors() {
        for (condition, expected_message) in [
            ("messages proposal <= 4 from 1s to 2s", "did you mean `propose`?"),
            ("messages propose 4 from 1s to 2s", "expected `<=`, found `4`"),
            ("messages propose <= 4", "expected `from`, found the end of the line"),
            ("messages propose <= 4 from 2s to 1s", "the end time (1 s) is before the start time (2 s)"),
        ] {
            let error = parse(&format!("monitors 3\nexpect at 5s {condition}")).expect_err("an invalid condition");
            assert!(error.to_string().contains(expected_message), "{condition}: {error}");
        }
    }
}
