//! Selects the rounds that a diagram shows.

use super::rows::Sequence;
use crate::mon::{Span, Time};
use crate::player::Player;
use crate::player::phases::{Phase, PhaseKind, Phases};
use crate::scenario::{Action, Scenario};

/// The maximum number of rounds in one diagram.
pub(super) const MAX_ROUNDS: usize = 6;

/// How much time to simulate in search of an election if no end time is given.
const SEARCH_SPAN: Span = Span::from_secs(600);
const SEARCH_STEP: Span = Span::from_secs(5);

/// The part of a run that a diagram shows. Within one run, equal selections give equal diagrams.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SequenceRounds {
    pub(super) phases: Vec<Phase>,
    /// The first event after the last round, if that round is known to end.
    pub(super) last_event: Option<u32>,
    pub(super) from: Time,
    pub(super) to: Option<Time>,
    /// The time of an unanswered question, if it falls within these rounds.
    pub(super) question: Option<Time>,
    pub(super) omits_earlier: bool,
    pub(super) omits_later: bool,
}

fn is_election(round: &[Phase]) -> bool {
    round.iter().any(|phase| !phase.kind.is_steady() && phase.kind != PhaseKind::Commit)
}

fn split_rounds(phases: &[Phase]) -> Vec<&[Phase]> {
    phases.chunk_by(|a, b| a.round == b.round).collect()
}

impl SequenceRounds {
    /// Selects the election in progress, or else the latest one. A long election is split into pages of `MAX_ROUNDS`
    /// rounds, and only the current page is selected.
    pub fn current(phases: &Phases, player: &Player) -> Self {
        let (now, question) = (player.world().last_event(), player.question_time());
        let all_phases = phases.all();
        let rounds = split_rounds(
            &all_phases[..all_phases.partition_point(|phase| question.is_none_or(|at| phase.start <= at))],
        );
        let Some(current) = rounds.iter().rposition(|round| is_election(round) && round[0].first_event <= now) else {
            return Self::default();
        };
        let first = rounds[..current].iter().rposition(|round| !is_election(round)).map_or(0, |index| index + 1);
        let length = rounds[first..].iter().take_while(|round| is_election(round)).count();
        let skipped = (current - first) / MAX_ROUNDS * MAX_ROUNDS;
        let mut selection = Self::from_rounds(&rounds[first + skipped..first + length], all_phases);
        let end = selection.phases.last().and_then(|phase| phase.end);
        selection.question = question.filter(|at| end.is_none_or(|end| *at < end));
        Self { omits_earlier: skipped > 0, ..selection }
    }

    /// Selects the election rounds that overlap a period. Without an end time, selects only the first election.
    fn between(phases: &Phases, from: Time, to: Option<Time>) -> Self {
        let is_over = |round: &[Phase]| round.last().and_then(|phase| phase.end).is_some_and(|end| end < from);
        let rounds = split_rounds(phases.all()).into_iter().skip_while(|round| is_over(round) || !is_election(round));
        let rounds: Vec<_> = match to {
            Some(to) => rounds.filter(|round| is_election(round) && round[0].start <= to).collect(),
            None => rounds.take_while(|round| is_election(round)).collect(),
        };
        Self { to, ..Self::from_rounds(&rounds, phases.all()) }
    }

    fn from_rounds(rounds: &[&[Phase]], all_phases: &[Phase]) -> Self {
        let phases = rounds[..rounds.len().min(MAX_ROUNDS)].concat();
        let next = phases.last().and_then(|last| all_phases.iter().find(|phase| phase.first_event > last.first_event));
        let last_event = next.map(|phase| phase.first_event);
        Self { phases, last_event, omits_later: rounds.len() > MAX_ROUNDS, ..Self::default() }
    }

    /// Returns the last selected phase that starts at or before `event`.
    pub(super) fn phase_at(&self, event: u32) -> Option<&Phase> {
        self.phases[..self.phases.partition_point(|phase| phase.first_event <= event)].last()
    }
}

impl Sequence {
    /// Builds the diagram for a period of a scenario. By default, the diagram shows the first election after the first
    /// fault, or else the startup election.
    pub fn of_scenario(scenario: &Scenario, from: Option<Time>, to: Option<Time>) -> Self {
        if let Some(from) = from {
            return Self::search(scenario, from, to, from);
        }
        let start = Player::new(scenario.clone());
        let fault = start.script().iter().find(|entry| !matches!(entry.action, Action::Boot(_)));
        let fault = fault.map(|entry| entry.at).filter(|at| to.is_none_or(|to| *at < to));
        let after_fault = fault.map(|at| Self::search(scenario, at, to, Time::ZERO)).filter(|it| !it.is_empty());
        after_fault.unwrap_or_else(|| Self::search(scenario, Time::ZERO, to, Time::ZERO))
    }

    fn search(scenario: &Scenario, start: Time, to: Option<Time>, first_row: Time) -> Self {
        let mut player = Player::new(scenario.clone());
        player.advance_to(start);
        let mut phases = Phases::new(&player);
        loop {
            let rounds = SequenceRounds { from: first_row, ..SequenceRounds::between(&phases, start, to) };
            let is_complete = rounds.omits_later || to.is_none() && rounds.last_event.is_some();
            if is_complete || player.now() >= to.unwrap_or(start + SEARCH_SPAN) || player.is_full() {
                return Self::new(&player, &phases, &rounds);
            }
            player.advance_to(player.now() + SEARCH_STEP);
            phases.update(&player);
        }
    }
}
