//! Plays a task as a student who does nothing. If that reaches the goal, the task has nothing to solve.

use super::task::{Advance, advance_to_goal};
use crate::mon::{Span, Time};
use crate::player::Player;

/// How long to wait after the last scripted action. Long enough for the monitors to have reacted to it.
const SETTLING_TIME: Span = Span::from_secs(60);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum IdleOutcome {
    MetAtStart,
    MetAt(Time),
    NotMet,
}

pub(crate) struct IdleAttempt {
    player: Player,
    is_met_at_start: bool,
    end: Time,
}

impl IdleAttempt {
    /// `player` must be at the start of the task, and have no breakpoints. An invalid `goal` is never met.
    pub(crate) fn new(mut player: Player, goal: &str) -> Self {
        let is_met_at_start = player.add_breakpoint(goal).is_ok() && player.find_met_breakpoint(goal).is_some();
        let last_action_at = player.script().last().map_or(Time::ZERO, |entry| entry.at);
        let end = last_action_at.max(player.now()) + SETTLING_TIME;
        Self { player, is_met_at_start, end }
    }

    /// Makes the attempt wait at least until `end`.
    pub(super) fn lasting_until(self, end: Time) -> Self {
        Self { end: self.end.max(end), ..self }
    }

    /// Simulates at most `steps` steps. Returns the outcome once it is known.
    pub(crate) fn advance(&mut self, steps: usize) -> Option<IdleOutcome> {
        if self.is_met_at_start {
            return Some(IdleOutcome::MetAtStart);
        }
        match advance_to_goal(&mut self.player, self.end, steps) {
            Advance::Stopped => Some(IdleOutcome::MetAt(self.player.now())),
            Advance::ReachedDeadline => Some(IdleOutcome::NotMet),
            Advance::OutOfSteps => None,
        }
    }
}
