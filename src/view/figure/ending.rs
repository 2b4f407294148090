//! Finds where a figure stops if its author has not set a time: at the conclusion of an episode.

use monscope_core::mon::{Span, Time};
use monscope_core::player::Player;
use monscope_core::player::episodes::Episodes;
use monscope_core::player::episodes::conclusion::Outcome;
use monscope_core::player::phases::PhaseKind;

/// How long a new quorum stays in view, so that the first leases have arrived.
const TAIL_DURATION: Span = Span::from_secs(1);
/// The length of a clip in which nothing new happens. It includes two lease renewals.
const IDLE_DURATION: Span = Span::from_secs(6);
/// Long enough for a stuck cluster to repeat all its phases, at the default timeouts.
const REPETITION_DURATION: Span = Span::from_secs(30);
/// How long repeated elections may play on until one of their quorums works.
const MAX_STORM_WAIT: Span = Span::from_secs(120);
/// How many scripted actions may postpone a conclusion. Each needs an analysis, which blocks the page.
const MAX_INTERRUPTIONS: usize = 32;

#[derive(Clone, Copy)]
pub(super) struct Ending {
    pub(crate) at: Time,
    /// How far a link may look for its phase. A stuck cluster keeps going through phases after the conclusion.
    pub(crate) search_limit: Time,
    /// The state that lasts from the conclusion on, and the time from which the clip shows it.
    pub(crate) steady_phase: Option<(PhaseKind, Time)>,
}

impl Ending {
    /// Finds the end of a clip that begins at `start`, and includes `until` and the episode in progress at that time.
    /// `episodes` has what is already known about the run. `offers_commands` says whether the reader may request a
    /// monmap change next.
    pub(crate) fn new(player: &Player, episodes: &Episodes, start: Time, until: Time, offers_commands: bool) -> Self {
        let mut player = player.copy_with_recent_events();
        player.seek(until);
        let outcome = seek_conclusion(&mut player, episodes.clone());
        let concluded_at = player.now();

        // Stop before the next scripted action.
        let latest_end = next_action_at(&player).unwrap_or(Time::MAX).just_before();
        let after = |duration| (concluded_at + duration).min(latest_end);

        // If the clip opens on the conclusion, play on for a while so that there is something to see.
        let mut at = if concluded_at == start {
            match outcome {
                Outcome::RepeatedElections => after(REPETITION_DURATION),
                _ => after(IDLE_DURATION),
            }
        } else {
            match outcome {
                Outcome::Quorum | Outcome::SeveralLeaders => after(TAIL_DURATION),
                _ => concluded_at,
            }
        };
        if outcome == Outcome::RepeatedElections && offers_commands {
            player.seek(at);
            at = working_moment(&mut player, after(MAX_STORM_WAIT)).unwrap_or(at);
        }

        if outcome != Outcome::Quorum {
            let steady_phase = (outcome == Outcome::NoQuorum).then_some((PhaseKind::Blocked, concluded_at));
            return Self { at, search_limit: after(REPETITION_DURATION).max(at), steady_phase };
        }

        // Under random loss, the quorum can fail again at any time.
        player.seek(at);
        if let Some(change) = player.leader_terms().iter().find(|period| period.at > concluded_at) {
            at = at.min(change.at.just_before());
        }
        Self { at, search_limit: at, steady_phase: Some((PhaseKind::Quorum, concluded_at)) }
    }
}

/// Advances to the conclusion of the current episode, or of the one that interrupts it.
fn seek_conclusion(player: &mut Player, mut episodes: Episodes) -> Outcome {
    for _ in 0..MAX_INTERRUPTIONS {
        episodes.complete(player, 0);
        let Some(outlook) = episodes.outlook(player) else { break };
        let conclusion = outlook.conclusion;
        if conclusion.at <= player.now() {
            return conclusion.outcome();
        }

        let interruption = episodes.scheduled(player).map(|(actions, _)| actions[0].at).find(|at| *at > player.now());
        player.seek(interruption.map_or(conclusion.at, |at| at.min(conclusion.at)));
    }
    Outcome::Undecided
}

/// Finds a moment between repeated elections at which a quorum is working. At other moments, a command could be queued
/// forever on a monitor that never gets to commit it.
fn working_moment(player: &mut Player, limit: Time) -> Option<Time> {
    let search_start = player.now();
    while player.now() + TAIL_DURATION <= limit {
        player.seek(player.now() + TAIL_DURATION);
        let period = player.leader_terms().iter().rfind(|period| period.at <= player.now())?;
        // A quorum counts as working once it has lasted for `TAIL_DURATION` of the search.
        let moment = period.at.max(search_start) + TAIL_DURATION;
        if period.leader.is_some() && moment <= player.now() {
            return Some(moment);
        }
    }
    None
}

fn next_action_at(player: &Player) -> Option<Time> {
    player.script().iter().map(|entry| entry.at).find(|at| *at > player.now())
}
