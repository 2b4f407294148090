//! The text of episodes. The headline, captions, Why, announcements, exports and the CLI all render it.

pub mod captions;
mod conclusion;
mod faults;
mod result;
pub mod row;
mod steps;
mod title;
mod votes;

use monscope_core::mon::{ElectionRule, MonId, RankSet, Time};
use monscope_core::player::Player;
use monscope_core::player::episodes::conclusion::Outcome;
use monscope_core::player::episodes::votes::VoteResult;
use monscope_core::player::episodes::{Episode, Episodes};
use monscope_core::sim::{EventId, MonSet};
use monscope_core::text::{Lang, Line, LocalizedText, Phrase};
use serde::Serialize;

use crate::phrase;
use crate::wording::names::Names;
pub use conclusion::ConclusionText;
pub(crate) use conclusion::MIN_REPORTED_OUTAGE;
pub(crate) use faults::describe_faults;
pub(crate) use result::result_caption;
pub(crate) use title::commands_label;
pub use title::repair_label;
pub use votes::{VoteRow, round_title, vote_rows};

/// The maximum number of monitors, links or actions that a sentence lists.
const MAX_LISTED_ITEMS: usize = 5;

/// An episode as far as the player has seen it, in one language.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EpisodeText {
    pub start: Time,
    /// The actions, as a sentence without a period.
    pub title: String,
    pub steps: Vec<StepText>,
    pub conclusion: Option<ConclusionText>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepText {
    pub event: EventId,
    pub at: Time,
    /// The time at which the step's messages are visible.
    pub moment: Time,
    pub text: Line,
    /// What became of each vote, if the step explains that.
    pub votes: Vec<VoteRow>,
}

impl EpisodeText {
    pub fn new(episode: &Episode<'_>, player: &Player, lang: Lang) -> Self {
        let names = Names { player, lang };
        let mut recap = steps::Recap::default();
        let steps = episode.steps().map(|step| {
            let votes = match &step.round {
                Some(round) if step.explains_votes => vote_rows(round, player, lang),
                _ => Vec::new(),
            };
            let text = names.step_sentences(step, &votes, &mut recap).line(lang);
            StepText { event: step.event, at: step.at, moment: episode.moment_of(step), text, votes }
        });

        Self {
            start: episode.start,
            title: names.episode_title(episode),
            steps: steps.collect(),
            conclusion: episode.conclusion.map(|conclusion| names.conclusion_text(episode, conclusion)),
        }
    }

    /// Returns the action and its result in one line.
    pub fn summary(&self, lang: Lang) -> String {
        match self.conclusion.as_ref().and_then(|conclusion| conclusion.label.as_ref()) {
            Some(result) => phrase::EpisodeChipResult.with("episode", &self.title).with("result", result).text(lang),
            None => self.title.clone(),
        }
    }

    /// Returns the latest statement: the conclusion, or else the last step, or else the action.
    pub fn latest(&self, lang: Lang) -> String {
        if let Some(conclusion) = &self.conclusion {
            return conclusion.text();
        }
        match self.steps.last() {
            Some(step) => step.text.text(),
            None => sentence(&self.title, lang),
        }
    }
}

/// An episode in the form that `cluster.episodes()` returns.
#[derive(Clone, Debug, Serialize)]
pub struct EpisodeView {
    from_ms: f64,
    title: String,
    steps: Vec<StepView>,
    outcome: Outcome,
    leader_mon: Option<u8>,
    quorum_mons: Vec<u8>,
    conclusion: Option<String>,
}

#[derive(Clone, Debug, Serialize)]
struct StepView {
    at_ms: f64,
    text: String,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    votes: Vec<VoteView>,
}

#[derive(Clone, Debug, Serialize)]
struct VoteView {
    mons: Vec<u8>,
    counted: bool,
    event: u32,
    text: String,
}

/// Returns the episodes that have begun, for the JavaScript API.
pub fn episode_views(episodes: &Episodes, player: &Player, lang: Lang) -> Vec<EpisodeView> {
    episodes.started(player).map(|episode| EpisodeView::new(&episode, player, lang)).collect()
}

impl EpisodeView {
    fn new(episode: &Episode<'_>, player: &Player, lang: Lang) -> Self {
        let text = EpisodeText::new(episode, player, lang);
        let quorum = episode.conclusion.and_then(|conclusion| conclusion.quorum());
        Self {
            from_ms: clamped_ms(episode.start, player),
            steps: text.steps.iter().map(|step| StepView::new(step, player)).collect(),
            title: text.title,
            outcome: episode.outcome(),
            leader_mon: quorum.map(|quorum| player.starting_rank(quorum.leader).0),
            quorum_mons: sorted_starting_ranks(quorum.map_or(MonSet::EMPTY, |quorum| quorum.members), player),
            conclusion: text.conclusion.as_ref().map(ConclusionText::text),
        }
    }
}

impl StepView {
    fn new(step: &StepText, player: &Player) -> Self {
        let to_vote_view = |row: &VoteRow| VoteView {
            mons: sorted_starting_ranks(row.mons, player),
            counted: row.result == VoteResult::Counted,
            event: row.event.get(),
            text: row.sentence.clone(),
        };
        Self {
            at_ms: clamped_ms(step.moment, player),
            text: step.text.text(),
            votes: step.votes.iter().map(to_vote_view).collect(),
        }
    }
}

/// Converts a time to milliseconds, but to no more than the player's time.
fn clamped_ms(at: Time, player: &Player) -> f64 {
    at.min(player.now()).as_micros() as f64 / 1e3
}

fn sorted_starting_ranks(mons: MonSet, player: &Player) -> Vec<u8> {
    let ranks: RankSet = mons.iter().map(|mon| player.starting_rank(mon)).collect();
    ranks.iter().map(|rank| rank.0).collect()
}

impl Names<'_> {
    fn mons(&self, mons: MonSet) -> String {
        list_monitors(mons, &|mon| crate::wording::names::name(self.player, mon), self.lang)
    }

    fn leader_caption(&self, leader: MonId, quorum_size: usize, monmap_size: usize) -> LocalizedText {
        let phrase = if monmap_size == 1 { phrase::CaptionLeadingAlone } else { phrase::CaptionLeading };
        phrase.with("mon", self.mon(leader)).with("count", quorum_size as u64).with("total", monmap_size as u64)
    }
}

/// Says how the monitors behave while `rule` is off.
fn rule_effect(rule: ElectionRule) -> LocalizedText {
    let effect = match rule {
        ElectionRule::Majority => phrase::EffectMajority,
        ElectionRule::WaitForAll => phrase::EffectWaitForAll,
        ElectionRule::VoterGrace => phrase::EffectVoterGrace,
        ElectionRule::AdmitOutsider => phrase::EffectAdmitOutsider,
    };
    effect.with("rule", phrase::RuleName.with("rule", rule.name()))
}

/// Returns a monitor's name without the `mon.` prefix.
type NameLookup<'a> = &'a dyn Fn(MonId) -> &'a str;

fn list_monitors(mons: MonSet, name_of: NameLookup<'_>, lang: Lang) -> String {
    if mons.len() > MAX_LISTED_ITEMS {
        return phrase::EpisodeManyMonitors.with("n", mons.len() as u64).text(lang);
    }
    lang.list(&mons.iter().map(|mon| phrase::Mon.with("mon", name_of(mon)).text(lang)).collect::<Vec<_>>())
}

/// Replaces the end of a long list with a count.
fn abbreviate(mut items: Vec<String>, max_count: usize, remainder: Phrase, lang: Lang) -> Vec<String> {
    if items.len() > max_count {
        let omitted_count = items.drain(max_count - 1..).count();
        items.push(remainder.with("n", omitted_count as u64).text(lang));
    }
    items
}

pub(crate) fn sentence(clause: &str, lang: Lang) -> String {
    phrase::AloudSentence.with("what", clause).text(lang)
}

/// Joins sentences. A Chinese period is not followed by a space.
pub(crate) fn join_sentences(sentences: &[String]) -> String {
    let mut text = String::new();
    for sentence in sentences.iter().filter(|sentence| !sentence.is_empty()) {
        if text.ends_with('.') {
            text.push(' ');
        }
        text.push_str(sentence);
    }
    text
}

/// Capitalizes an English clause. Chinese clauses can begin with a name, which must not change.
pub(crate) fn capitalize(mut text: String, lang: Lang) -> String {
    if lang == Lang::En
        && let Some(first_letter) = text.get_mut(..1)
    {
        first_letter.make_ascii_uppercase();
    }
    text
}
