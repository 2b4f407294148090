//! Keeps the result of each value of `vary` that has been played, and turns the results into bars.

use std::rc::Rc;

use monscope_core::mon::{Span, Time};
use monscope_core::player::Player;
use monscope_core::player::episodes::conclusion::{Conclusion, EndState};
use monscope_core::player::phases::Phases;
use monscope_core::scenario::{Concept, ConceptSet};
use monscope_core::text::{Lang, LocalizedText};

use super::cue::FigurePosition;
use super::reader_actions::ReaderActions;
use super::spec::FigureSpec;
use super::variants::Variants;
use crate::episodes::MIN_REPORTED_OUTAGE;
use crate::phrase;

/// How many trials keep their results. The oldest is dropped.
const MAX_TRIALS: usize = 64;
/// How much more the outages must differ than the times to join, to be shown instead.
const MIN_OUTAGE_DIFFERENCE: Span = Span::SECOND;

/// How an episode ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum RunResult {
    /// The first quorum formed after this time.
    Started(Span),
    /// An earlier outage ended after this time. Its whole length would include the reader's own wait.
    Recovered(Span),
    Quorum {
        outage: Span,
        join_time: Option<Span>,
    },
    NoQuorum,
    RepeatedElections,
    SeveralLeaders(usize),
    Conflict,
    NotCommitted,
    Undecided,
}

impl RunResult {
    /// Returns `None` if the episode concluded before the figure's start.
    fn new(spec: &FigureSpec, conclusion: &Conclusion) -> Option<Self> {
        if conclusion.at < spec.from {
            return None;
        }
        if conclusion.conflicting_version.is_some() {
            return Some(Self::Conflict);
        }

        Some(match conclusion.result {
            EndState::Quorum(_) if conclusion.has_uncommitted_request => Self::NotCommitted,
            EndState::Quorum(_) if conclusion.prior_victories == 0 => Self::Started(conclusion.recovery_time),
            EndState::Quorum(_) if conclusion.blocked_since.is_some() => Self::Recovered(conclusion.recovery_time),
            EndState::Quorum(_) => {
                let has_joiner = !conclusion.joined.is_empty();
                Self::Quorum { outage: conclusion.blocked, join_time: has_joiner.then_some(conclusion.recovery_time) }
            }
            EndState::NoQuorum(_) => Self::NoQuorum,
            EndState::RepeatedElections { .. } => Self::RepeatedElections,
            EndState::SeveralLeaders(leaders) => Self::SeveralLeaders(leaders.len()),
            EndState::Undecided => Self::Undecided,
        })
    }

    /// Returns the time that the bar shows, or `None` if the run has failed.
    fn duration(self, prefers_join_time: bool) -> Option<Span> {
        match self {
            Self::Quorum { join_time: Some(duration), .. } if prefers_join_time => Some(duration),
            Self::Started(duration) | Self::Recovered(duration) | Self::Quorum { outage: duration, .. } => {
                Some(duration)
            }
            _ => None,
        }
    }

    fn text(self, prefers_join_time: bool, hidden: ConceptSet, lang: Lang) -> String {
        let text: LocalizedText = match self {
            Self::Started(time) => phrase::VaryReady.with("span", lang.span(time)),
            Self::Recovered(time) => phrase::VaryRecovered.with("span", lang.span(time)),
            Self::Quorum { join_time: Some(time), .. } if prefers_join_time => {
                phrase::VaryJoined.with("span", lang.span(time))
            }
            Self::Quorum { outage, .. } if outage < MIN_REPORTED_OUTAGE => phrase::VaryNotBlocked.into(),
            Self::Quorum { outage, .. } => phrase::VaryBlocked.with("span", lang.span(outage)),
            Self::NoQuorum if hidden.contains(Concept::Quorum) => phrase::VaryStaysBlocked.into(),
            Self::NoQuorum => phrase::EpisodeNoQuorum.into(),
            Self::RepeatedElections => phrase::EpisodeRepeated.into(),
            Self::SeveralLeaders(count) => phrase::VaryLeaders.with("count", count as u64),
            Self::Conflict => phrase::VaryConflict.into(),
            Self::NotCommitted => phrase::VaryNotCommitted.into(),
            Self::Undecided => phrase::VaryUndecided.into(),
        };
        text.text(lang)
    }
}

/// What is shown beside a value that has been played.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ResultBar {
    pub text: String,
    /// The bar's length, relative to the longest. It is `None` if the run has failed, so there is no time.
    pub percent: Option<u64>,
}

/// The actions that lead to a result, with their timing. Only the results of the same trial can be compared.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trial {
    scripted_count: usize,
    reader_actions: Rc<ReaderActions>,
}

impl Trial {
    /// Combines the reader's actions with those that the scenario has up to `until`.
    pub fn new(spec: &FigureSpec, reader_actions: Rc<ReaderActions>, until: Time) -> Self {
        Self { scripted_count: spec.scenario.script.iter().filter(|entry| entry.at <= until).count(), reader_actions }
    }
}

/// The results that the reader has seen: for each trial, one for each value.
#[derive(Debug, Default)]
pub struct Results(Vec<(Trial, Vec<Option<RunResult>>)>);

impl Results {
    /// Keeps the result of the current episode, if it has concluded. `player` is running `trial` under `value`.
    pub fn record(&mut self, trial: Trial, variants: &Variants, value: usize, player: &Player, phases: &Phases) {
        // After a step back, the conclusion is that of an earlier action.
        if player.last_user_action().is_some_and(|action| action.at > player.now()) {
            return;
        }
        let Some(conclusion) = phases.episodes.current(player).and_then(|episode| episode.conclusion) else { return };
        let Some(result) = RunResult::new(&variants.specs()[value], conclusion) else { return };

        let mut results = self.results_of(&trial, variants);
        results[value] = Some(result);
        self.0.retain(|(known_trial, _)| *known_trial != trial);
        self.0.push((trial, results));
        if self.0.len() > MAX_TRIALS {
            self.0.remove(0);
        }
    }

    /// Returns the bar of each value that has been played in `trial`.
    pub fn bars(&self, trial: &Trial, variants: &Variants, hidden: ConceptSet, lang: Lang) -> Vec<Option<ResultBar>> {
        to_bars(&self.results_of(trial, variants), hidden, lang)
    }

    fn results_of(&self, trial: &Trial, variants: &Variants) -> Vec<Option<RunResult>> {
        match self.0.iter().find(|(known_trial, _)| known_trial == trial) {
            Some((_, results)) => results.clone(),
            None => vec![None; variants.specs().len()],
        }
    }
}

/// Simulates the actions of `player` under every value, for a reader who cannot click. It is running under `value`.
pub fn simulate_bars(variants: &Variants, value: usize, player: &Player, lang: Lang) -> Vec<Option<ResultBar>> {
    let actions = ReaderActions::new(&variants.specs()[value], player, &Phases::new(player));
    let simulate = |spec: &FigureSpec| {
        let mut position = FigurePosition::opening(spec);
        match actions.plan(spec, &position).ok()? {
            Some(plan) => position = (*plan.end).clone(),
            None => position.player.seek(player.now()),
        }
        position.phases.complete(&position.player);
        RunResult::new(spec, position.phases.episodes.outlook(&position.player)?.conclusion)
    };

    let results: Vec<_> = variants.specs().iter().map(simulate).collect();
    to_bars(&results, player.hidden(), lang)
}

fn to_bars(results: &[Option<RunResult>], hidden: ConceptSet, lang: Lang) -> Vec<Option<ResultBar>> {
    let durations = |prefers_join_time| results.iter().flatten().filter_map(move |it| it.duration(prefers_join_time));
    let spread = |prefers_join_time| {
        let longest = durations(prefers_join_time).max().unwrap_or_default();
        longest - durations(prefers_join_time).min().unwrap_or_default()
    };
    // A monitor that joins is the subject, unless the outages differ more.
    let prefers_join_time = spread(false) < spread(true) + MIN_OUTAGE_DIFFERENCE;

    let longest_us = durations(prefers_join_time).max().unwrap_or_default().as_micros().max(1);
    let to_bar = |result: RunResult| ResultBar {
        text: result.text(prefers_join_time, hidden, lang),
        percent: result.duration(prefers_join_time).map(|duration| (100 * duration.as_micros()).div_ceil(longest_us)),
    };
    results.iter().map(|result| result.map(to_bar)).collect()
}
