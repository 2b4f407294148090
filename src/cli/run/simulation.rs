//! Plays a scenario to its end and checks its expectations.

use std::convert::Infallible;

use monscope_core::mon::Time;
use monscope_core::player::conditions::all_conditions_hold;
use monscope_core::player::{ExpectationStatus, Player};
use monscope_core::scenario::{Expect, Scenario};
use monscope_core::sim::limits::Limit;
use monscope_core::sim::{Event, Trace};
use monscope_core::text::{Lang, Phrase};

use super::violations::Violations;
use crate::progress::Progress;
use crate::{output, phrase};

/// The result of checking one `expect` line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Status {
    Met,
    Failed,
    /// The expectation no longer applies, because a recorded user action changed the run before it was due.
    Void,
    /// The expectation is due after the requested end.
    NotDue,
    /// The simulation hit its event or message limit before the expectation was due.
    NotReached,
}

/// The expectation results and warnings of a finished simulation.
pub(super) struct Outcome {
    /// Each expectation in scenario syntax, with its status.
    pub(crate) expectations: Vec<(String, Status)>,
    end: Time,
    pub(crate) warnings: Vec<String>,
    /// A message for each run that a limit stopped. A comparison has two runs.
    pub(crate) limit_errors: Vec<String>,
}

/// Simulates up to `until`. Calls `on_events` after every step, because the player discards old events in a long run.
pub(super) fn play<E>(
    player: &mut Player,
    until: Time,
    lang: Lang,
    progress: &Progress,
    mut on_events: impl FnMut(&Player, &[Event]) -> Result<(), E>,
) -> Result<Outcome, E> {
    while player.next_at().is_some_and(|at| at <= until) {
        let previous_event_id = player.world().last_event();
        player.process_next();
        on_events(player, player.known_between(previous_event_id, player.world().last_event()))?;
        progress.advance_to(player.now().as_micros());
    }
    // Do not advance the clock if a limit stopped the simulation, because later expectations would be checked against
    // stale state.
    if !player.is_full() {
        player.advance_to(until);
    }
    Ok(Outcome::new(player, until, lang))
}

/// Continues a run without output, until it has checked every expectation that is due by `until`.
pub(super) fn play_to_last_expectation(player: &mut Player, until: Time, lang: Lang, progress: &Progress) -> Outcome {
    let deadlines = player.scenario().expects.iter().map(|expect| expect.when.time());
    let end = deadlines.fold(player.now(), Time::max).min(until);
    let Ok(outcome) = play(player, end, lang, progress, |_, _| Ok::<(), Infallible>(()));
    outcome
}

/// Plays a scenario up to `until`, or to the time at which a limit stops it.
pub(super) fn replay(scenario: Scenario, until: Time, lang: Lang) -> (Player, Violations) {
    let mut player = Player::new(scenario);
    let mut violations = Violations::default();
    let Ok(_) = play(&mut player, until, lang, &Progress::hidden(), |_, events| {
        violations.record(events);
        Ok::<(), Infallible>(())
    });
    (player, violations)
}

fn expectation_status(player: &Player, expect: &Expect, met: ExpectationStatus, until: Time) -> Status {
    if expect.when.time() > until {
        return Status::NotDue;
    }

    match met {
        ExpectationStatus::Passed => Status::Met,
        ExpectationStatus::Failed => Status::Failed,
        ExpectationStatus::Void => Status::Void,
        ExpectationStatus::Pending if player.is_full() => Status::NotReached,
        // Evaluate the expectation here. The player does so only when its clock advances, which does not happen if the
        // last event is exactly at `until`.
        ExpectationStatus::Pending => {
            let conditions_hold = all_conditions_hold(&expect.conditions, until, player.world(), &Trace::off());
            let should_hold = !expect.never;
            if conditions_hold == should_hold { Status::Met } else { Status::Failed }
        }
    }
}

/// Returns a message that names the limit that stopped the simulation, if any.
pub(crate) fn limit_warning(player: &Player, lang: Lang) -> Option<String> {
    let limit = player.world().reached_limit()?;
    let phrase = match limit {
        Limit::MessagesInFlight => phrase::CliMessageLimit,
        Limit::EventsPerSecond => phrase::CliEventRateLimit,
        Limit::Events => phrase::CliEventLimit,
    };
    let stopped_at = player.limit_reached_at().unwrap_or(player.now());
    Some(phrase.with("at", stopped_at.to_string()).with("limit", limit.value()).text(lang))
}

impl Outcome {
    fn new(player: &Player, until: Time, lang: Lang) -> Self {
        let mut expectations = Vec::new();
        for (expect, met) in player.expectations().rows() {
            let status = expectation_status(player, expect, *met, until);
            expectations.push((player.scenario().expect_line(expect), status));
        }
        let limit_errors = Vec::from_iter(limit_warning(player, lang));
        Self { expectations, end: player.now(), warnings: Vec::new(), limit_errors }
    }

    pub(crate) fn passed(&self) -> bool {
        self.limit_errors.is_empty() && self.expectations.iter().all(|(_, status)| *status != Status::Failed)
    }

    pub(crate) fn report_problems(&self, lang: Lang) {
        for warning in &self.warnings {
            output::warn(warning);
        }
        for error in &self.limit_errors {
            output::error(error);
        }

        for (expect_line, status) in &self.expectations {
            let build_message = |phrase: Phrase| phrase.with("expect", expect_line.as_str());
            let skipped_message =
                || build_message(phrase::CliExpectSkipped).with("at", self.end.to_string()).text(lang);
            match status {
                Status::Met => {}
                Status::Failed => output::error(build_message(phrase::CliExpectFailed).text(lang)),
                Status::Void => output::warn(build_message(phrase::CliExpectVoid).text(lang)),
                Status::NotDue => output::warn(skipped_message()),
                Status::NotReached => output::error(skipped_message()),
            }
        }
    }
}
