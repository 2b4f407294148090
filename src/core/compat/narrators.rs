//! The released summaries, forecasts and announcements, as adapters over episodes.

use crate::mon::{Span, Time};
use crate::player::Player;
use crate::player::episodes::Episodes;
use crate::player::episodes::conclusion::EndState;
use crate::scenario::Scenario;
use crate::view::Scene;
use crate::view::announcements::Announcer;
use crate::view::episodes::sentence;
use crate::view::inspect::fields::Names;
use crate::view::wording::{Lang, Phrase, Said, tenths};

/// The maximum age of an action for which a forecast is made.
const MAX_ACTION_AGE: Span = Span::from_ms(500);
/// How long a forecast lasts if it predicts no new leader.
const NO_CHANGE_DISPLAY_TIME: Span = Span::from_secs(8);

fn analyze_current(player: &Player) -> Episodes {
    let mut episodes = Episodes::default();
    episodes.complete(player, 0);
    episodes
}

/// A brief explanation of the cluster's current state.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct InShort {
    /// The outcome of the current episode, or else its latest step.
    pub sentence: String,
    /// The explanation of the outcome, or else the episode's action.
    pub more: String,
}

/// Summarizes the cluster's state at the player's current time.
pub fn answer(player: &Player, lang: Lang) -> InShort {
    let Some(text) = analyze_current(player).current(player).map(|episode| episode.text(player, lang)) else {
        return InShort { sentence: lang.owned(Phrase::AnswerNotStarted), more: String::new() };
    };
    match text.conclusion {
        Some(conclusion) => InShort { sentence: conclusion.summary, more: conclusion.explanation },
        None if text.steps.is_empty() => InShort { sentence: text.latest(lang), more: String::new() },
        None => InShort { sentence: text.latest(lang), more: sentence(&text.title, lang) },
    }
}

/// A forecast of how the cluster will react to the user's latest action.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ahead {
    message: Said,
    expires_at: Time,
}

impl Ahead {
    /// Forecasts the result of the user's latest action. Returns `None` if there is no recent action.
    pub fn of(player: &Player, lang: Lang) -> Option<Self> {
        player.last_by_user().filter(|action| player.now().since(action.at) <= MAX_ACTION_AGE)?;
        let episodes = analyze_current(player);
        let conclusion = episodes.outlook(player)?.conclusion;
        let next_action = player.script().get(player.applied_action_count());
        let message = match &conclusion.result {
            _ if next_action.is_some_and(|next| next.at < conclusion.at) => Phrase::EndUndecided.into(),
            EndState::Quorum(quorum) => {
                let leader = Names { player, lang }.mon(quorum.leader);
                if conclusion.had_election {
                    let message = Phrase::AheadLeads.with("next", leader).with("end", tenths(conclusion.at.0));
                    return Some(Self { message, expires_at: conclusion.at });
                }
                Phrase::EndUnchanged.with("mon", leader)
            }
            EndState::SeveralLeaders(_) => Phrase::EndSeparateQuorums.into(),
            EndState::NoQuorum(_) => Phrase::EndNoQuorum.into(),
            EndState::RepeatedElections { .. } => Phrase::EndRepeated.into(),
            EndState::Undecided => Phrase::EndUndecided.into(),
        };
        Some(Self { message, expires_at: player.now() + NO_CHANGE_DISPLAY_TIME })
    }

    /// Describes the forecast, or returns `None` if it has expired by `now`.
    pub fn say(&self, now: Time, lang: Lang) -> Option<String> {
        (now < self.expires_at).then(|| self.message.text(lang))
    }
}

/// Generates screen reader announcements, omitting what has already been announced.
#[derive(Clone, Debug, Default)]
pub struct Aloud {
    announcer: Announcer,
    episodes: Episodes,
    /// The scenario and the number of actions that `episodes` belong to. Callers may switch players.
    run: Option<(Scenario, usize)>,
}

impl Aloud {
    /// Returns the announcement for the current time during playback, if any.
    pub fn passes(&mut self, player: &Player, _scene: &Scene, lang: Lang) -> Option<String> {
        self.follow(player);
        self.announcer.announce_progress(player, &self.episodes, lang)
    }

    /// Returns the announcement after a pause, seek or user action.
    pub fn arrives(&mut self, player: &Player, _scene: &Scene, lang: Lang) -> String {
        self.follow(player);
        self.announcer.announce_position(player, &self.episodes, lang)
    }

    fn follow(&mut self, player: &Player) {
        let action_count = player.script().len();
        if self.run.as_ref().is_none_or(|(scenario, count)| scenario != player.scenario() || *count != action_count) {
            (self.run, self.episodes) = (Some((player.scenario().clone(), action_count)), Episodes::default());
        }
        self.episodes.complete(player, 0);
    }
}
