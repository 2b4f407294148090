//! Evaluates a scenario's `expect` lines during a run.

pub use super::conditions::holds;
use super::conditions::{all_conditions_hold, needs_full_period};
use crate::mon::Time;
use crate::scenario::{Condition, Expect, When};
use crate::sim::{Trace, World};

/// The status of an expectation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Met {
    /// Not yet due or decided.
    Open,
    Yes,
    No,
    /// No longer applicable, because the user acted before the expectation was due.
    Void,
}

/// A scenario's expectations, each with its status.
#[derive(Clone, Debug, Default)]
pub struct Score {
    rows: Vec<(Expect, Met)>,
    undecided_count: usize,
}

impl Score {
    pub fn new(expects: &[Expect]) -> Self {
        Self {
            rows: expects.iter().map(|expect| (expect.clone(), Met::Open)).collect(),
            undecided_count: expects.len(),
        }
    }

    pub fn rows(&self) -> &[(Expect, Met)] {
        &self.rows
    }

    /// Marks the expectations due at or after `action_time` as void, because a user's action has changed the run. An
    /// `expect by` line that was already decided keeps its status.
    pub(super) fn invalidate_from(&mut self, action_time: Time) {
        for (expect, status) in &mut self.rows {
            let status_if_decided_early = if expect.never { Met::No } else { Met::Yes };
            let was_decided_early = matches!(expect.when, When::By(_)) && *status == status_if_decided_early;
            if expect.when.time() >= action_time && !was_decided_early {
                *status = Met::Void;
            }
        }
        self.undecided_count = self.rows.iter().filter(|(_, status)| *status == Met::Open).count();
    }

    /// Resolves the expectations that are due, using the world's current state.
    pub(super) fn resolve_due(&mut self, is_due: impl Fn(Time) -> bool, world: &World, trace: &Trace) {
        if self.undecided_count == 0 {
            return;
        }
        for (expect, status) in &mut self.rows {
            if *status == Met::Open && is_due(expect.when.time()) {
                let conditions_hold = all_conditions_hold(&expect.what, expect.when.time(), world, trace);
                *status = if conditions_hold == expect.never { Met::No } else { Met::Yes };
                self.undecided_count -= 1;
            }
        }
    }

    /// Checks the `expect by … lease` lines just before `next_event_at`. Checking after each step is not enough,
    /// because a lease expires without an event.
    pub(super) fn check_leases_before(&mut self, next_event_at: Time, world: &World, trace: &Trace) {
        if self.undecided_count == 0 {
            return;
        }
        let check_time = Time(next_event_at.0.saturating_sub(1)).max(world.now());
        for (expect, status) in &mut self.rows {
            let can_resolve =
                *status == Met::Open && matches!(expect.when, When::By(deadline) if check_time <= deadline);
            if can_resolve
                && expect.what.iter().any(|condition| matches!(condition, Condition::Lease(..)))
                && !needs_full_period(&expect.what)
                && all_conditions_hold(&expect.what, check_time, world, trace)
            {
                *status = if expect.never { Met::No } else { Met::Yes };
                self.undecided_count -= 1;
            }
        }
    }

    /// Resolves the `expect by` lines whose conditions hold after the latest step.
    pub(super) fn check_after_step(&mut self, world: &World, trace: &Trace) {
        if self.undecided_count == 0 {
            return;
        }
        for (expect, status) in &mut self.rows {
            let When::By(deadline) = expect.when else { continue };
            let can_resolve = *status == Met::Open && world.now() <= deadline && !needs_full_period(&expect.what);
            if can_resolve && all_conditions_hold(&expect.what, world.now(), world, trace) {
                *status = if expect.never { Met::No } else { Met::Yes };
                self.undecided_count -= 1;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::mon::Kind;
    use crate::player::Player;
    use crate::scenario::read;
    use crate::sim::EventKind;

    /// Returns the status of each `expect` line in a run whose leader dies at 12 s.
    fn evaluate_expectations(expect_lines: &str) -> Vec<Met> {
        let document = format!("monitors 5\nat 12s kill 0\n{expect_lines}");
        let mut player = Player::new(read(&document).expect("a valid scenario"));
        player.advance_to(Time::from_ms(31_000));
        player.score().rows().iter().map(|(_, status)| *status).collect()
    }

    #[test]
    fn messages_in_a_period_are_counted() {
        let mut player = Player::new(read("monitors 5\nat 12s kill 0").expect("a valid scenario"));
        player.advance_to(Time::from_ms(31_000));
        let period = Time::from_ms(12_000)..=Time::from_ms(30_000);
        let is_counted = |event: &&crate::sim::Event| {
            event.kind == EventKind::Send && event.message == Some(Kind::Propose) && period.contains(&event.at)
        };
        let sent_count = player.trace.events().iter().filter(is_counted).count();
        assert!(sent_count > 0, "the others elect");
        let format_condition = |max: usize| format!("messages propose <= {max} from 12s to 30s");
        let expect_lines = format!(
            "expect at 30s {}\nexpect at 30s {}\nexpect at 30s never {}\nexpect by 30s never {}",
            format_condition(sent_count),
            format_condition(sent_count - 1),
            format_condition(sent_count - 1),
            format_condition(sent_count),
        );
        assert_eq!(evaluate_expectations(&expect_lines), [Met::Yes, Met::No, Met::Yes, Met::No]);
    }

    #[test]
    fn evicted_events_are_still_counted() {
        let text = "monitors 5\n\
            expect at 50000s never messages propose <= 3 from 0s to 9s elections == 1 from 0s to 9s\n\
            expect at 50000s elections == 1 from 0s to 9s\n";
        let mut player = Player::new(read(text).expect("a valid scenario"));
        player.advance_to(Time::from_ms(50_000_000));
        assert!(player.events()[0].at > Time::from_ms(9_000), "long enough");
        assert_eq!(player.score().rows().iter().map(|(_, status)| *status).collect::<Vec<Met>>(), [Met::Yes, Met::Yes]);
    }

    #[test]
    fn invalid_conditions_have_clear_errors() {
        for (condition, expected_message) in [
            ("messages proposal <= 4 from 1s to 2s", "did you mean `propose`?"),
            ("messages propose 4 from 1s to 2s", "expected `<=`, found `4`"),
            ("messages propose <= 4", "expected `from`, found the end of the line"),
            ("messages propose <= 4 from 2s to 1s", "the end time (1 s) is before the start time (2 s)"),
        ] {
            let error = read(&format!("monitors 3\nexpect at 5s {condition}")).expect_err("a mistake");
            assert!(error.to_string().contains(expected_message), "{condition}: {error}");
        }
    }
}
