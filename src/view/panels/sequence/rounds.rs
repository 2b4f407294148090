//! Selects the election rounds that a sequence diagram shows.

use monscope_core::mon::{Span, Time};
use monscope_core::player::Player;
use monscope_core::player::episodes::Episodes;
use monscope_core::player::phases::{Phase, PhaseKind, Phases};
use monscope_core::scenario::Scenario;
use monscope_core::sim::Action;

use super::rows::Sequence;

/// The maximum number of rounds in one diagram.
pub(super) const MAX_ROUNDS: usize = 6;

/// How much time to simulate in search of an election if no end time is given.
const MAX_SEARCH_DURATION: Span = Span::from_secs(600);
const SEARCH_STEP: Span = Span::from_secs(5);

/// The part of a run that a diagram shows. Usable as a cache key: within one run, equal values produce the same
/// diagram.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SequenceRounds {
    pub(super) phases: Vec<Phase>,
    /// The first event after the last round, if that round is known to end.
    pub(super) end_event: Option<u32>,
    pub(super) from: Time,
    pub(super) to: Option<Time>,
    /// The time of an unanswered question, if it falls within these rounds.
    pub(super) question_time: Option<Time>,
    /// Whether earlier rounds were left out to stay within `MAX_ROUNDS`.
    pub(super) omits_earlier_rounds: bool,
    /// Whether later rounds were left out to stay within `MAX_ROUNDS`.
    pub(super) omits_later_rounds: bool,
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
        let question_time = player.question_time();
        let all_phases = phases.all();
        let revealed_count = all_phases.partition_point(|phase| question_time.is_none_or(|at| phase.start <= at));
        let rounds = split_rounds(&all_phases[..revealed_count]);

        let current_event = player.world().last_event();
        let Some(current_index) =
            rounds.iter().rposition(|round| is_election(round) && round[0].first_event <= current_event)
        else {
            return Self::default();
        };

        // The election consists of the consecutive election rounds around the current one.
        let first_index =
            rounds[..current_index].iter().rposition(|round| !is_election(round)).map_or(0, |index| index + 1);
        let end_index = first_index + rounds[first_index..].iter().take_while(|round| is_election(round)).count();
        let page_start = first_index + (current_index - first_index) / MAX_ROUNDS * MAX_ROUNDS;
        let selection = Self::from_rounds(&rounds[page_start..end_index], all_phases);

        let end = selection.phases.last().and_then(|phase| phase.end);
        Self {
            question_time: question_time.filter(|at| end.is_none_or(|end| *at < end)),
            omits_earlier_rounds: page_start > first_index,
            ..selection
        }
    }

    /// Selects the election rounds that overlap a period. Without an end time, selects only the first election.
    fn between(phases: &Phases, from: Time, to: Option<Time>) -> Self {
        let ends_before_period =
            |round: &[Phase]| round.last().and_then(|phase| phase.end).is_some_and(|end| end < from);
        let rounds =
            split_rounds(phases.all()).into_iter().skip_while(|round| ends_before_period(round) || !is_election(round));
        let rounds: Vec<_> = match to {
            Some(to) => rounds.filter(|round| is_election(round) && round[0].start <= to).collect(),
            None => rounds.take_while(|round| is_election(round)).collect(),
        };
        Self { to, ..Self::from_rounds(&rounds, phases.all()) }
    }

    fn from_rounds(rounds: &[&[Phase]], all_phases: &[Phase]) -> Self {
        let phases = rounds[..rounds.len().min(MAX_ROUNDS)].concat();
        let next_phase = phases
            .last()
            .and_then(|last_phase| all_phases.iter().find(|phase| phase.first_event > last_phase.first_event));
        let end_event = next_phase.map(|phase| phase.first_event);
        Self { phases, end_event, omits_later_rounds: rounds.len() > MAX_ROUNDS, ..Self::default() }
    }

    /// Returns the last selected phase that starts at or before `event`.
    pub(super) fn phase_at(&self, event: u32) -> Option<&Phase> {
        self.phases[..self.phases.partition_point(|phase| phase.first_event <= event)].last()
    }
}

impl Sequence {
    /// Builds the diagram for a period of a scenario. By default, the diagram shows the first election after the first
    /// fault, or else the startup election.
    pub fn from_scenario(scenario: &Scenario, from: Option<Time>, to: Option<Time>) -> Self {
        if let Some(from) = from {
            return Self::simulate_period(scenario, from, to, from);
        }

        let player = Player::new(scenario.clone());
        let first_fault = player.script().iter().find(|entry| !matches!(entry.action, Action::Boot(_)));
        if let Some(fault) = first_fault
            && to.is_none_or(|to| fault.at < to)
        {
            let sequence = Self::simulate_period(scenario, fault.at, to, Time::ZERO);
            if !sequence.is_empty() {
                return sequence;
            }
        }
        Self::simulate_period(scenario, Time::ZERO, to, Time::ZERO)
    }

    /// Simulates `scenario` and builds the diagram for the elections from `start` on, omitting rows before `rows_from`.
    fn simulate_period(scenario: &Scenario, start: Time, to: Option<Time>, rows_from: Time) -> Self {
        let mut player = Player::new(scenario.clone());
        player.advance_to(start);
        let mut phases = Phases::new(&player);
        let search_end = to.unwrap_or(start + MAX_SEARCH_DURATION);

        loop {
            let rounds = SequenceRounds { from: rows_from, ..SequenceRounds::between(&phases, start, to) };
            let is_complete = rounds.omits_later_rounds || (to.is_none() && rounds.end_event.is_some());
            if is_complete || player.now() >= search_end || player.is_full() {
                return Self::new(&player, &phases, &rounds);
            }
            if to.is_none() && rounds.phases.is_empty() && has_settled_for_good(&player, &mut phases.episodes) {
                return Self::new(&player, &phases, &rounds);
            }
            player.advance_to(player.now() + SEARCH_STEP);
            phases.update(&player);
        }
    }
}

/// Returns whether the cluster has a lasting quorum, which no later action or random fault can disturb.
fn has_settled_for_good(player: &Player, episodes: &mut Episodes) -> bool {
    if player.applied_action_count() < player.script().len() {
        return false;
    }
    episodes.complete(player, 0);
    let conclusion = episodes.current(player).and_then(|episode| episode.conclusion);
    conclusion.is_some_and(|conclusion| conclusion.quorum().is_some() && !conclusion.is_provisional)
}
