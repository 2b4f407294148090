//! The text of episodes. The headline, captions, Why, announcements, exports and the CLI all render it.

mod caption;
mod conclusion;
mod faults;
pub(crate) mod row;
mod steps;
mod title;
mod votes;

use serde::Serialize;

use super::inspect::fields::Names;
use super::wording::{Lang, Line, Phrase, Said};
use crate::mon::{ElectionRule, MonId, Time};
use crate::player::Player;
use crate::player::episodes::conclusion::Outcome;
use crate::player::episodes::votes::VoteResult;
use crate::player::episodes::{Episode, Episodes, MonSet};
use crate::sim::EventId;
pub use conclusion::ConclusionText;
pub(super) use faults::describe_faults;
pub use votes::VoteRow;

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

impl Episode<'_> {
    pub fn text(&self, player: &Player, lang: Lang) -> EpisodeText {
        let (names, mut recap) = (Names { player, lang }, steps::Recap::default());
        let steps = self.steps().map(|step| {
            let round = step.round.as_ref().filter(|_| step.explains_votes);
            let votes = round.map(|round| round.rows(player, lang)).unwrap_or_default();
            let text = names.step_sentences(step, &votes, &mut recap).line(lang);
            StepText { event: step.event, at: step.at, moment: self.moment_of(step), text, votes }
        });
        EpisodeText {
            start: self.start,
            title: names.episode_title(self),
            steps: steps.collect(),
            conclusion: self.conclusion.map(|conclusion| names.conclusion_text(self, conclusion)),
        }
    }
}

impl EpisodeText {
    /// Returns the action and its result in one line.
    pub fn summary(&self, lang: Lang) -> String {
        let result = self.conclusion.as_ref().and_then(|conclusion| conclusion.label.as_ref());
        result.map_or_else(
            || self.title.clone(),
            |result| Phrase::EpisodeChipResult.with("episode", &self.title).with("result", result).text(lang),
        )
    }

    /// Returns the latest statement: the conclusion, or else the last step, or else the action.
    pub fn latest(&self, lang: Lang) -> String {
        let conclusion = self.conclusion.as_ref().map(ConclusionText::text);
        let step = || self.steps.last().map(|step| step.text.text());
        conclusion.or_else(step).unwrap_or_else(|| sentence(&self.title, lang))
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

impl Episodes {
    /// Returns the episodes that have begun, for the JavaScript API.
    pub fn views(&self, player: &Player, lang: Lang) -> Vec<EpisodeView> {
        let to_ms = |at: Time| at.min(player.now()).0 as f64 / 1e3;
        let rank_of = |mon| player.starting_rank(mon).0;
        let sorted_ranks = |mons: MonSet| {
            let ranks: MonSet = mons.iter().map(|mon| MonId(rank_of(mon))).collect();
            ranks.iter().map(|rank| rank.0).collect()
        };
        let to_vote_view = |row: &VoteRow| VoteView {
            mons: sorted_ranks(row.mons),
            counted: row.result == VoteResult::Counted,
            event: row.event.get(),
            text: row.sentence.clone(),
        };
        let to_view = |episode: Episode<'_>| {
            let text = episode.text(player, lang);
            let quorum = episode.conclusion.and_then(|conclusion| conclusion.quorum());
            let steps = text.steps.iter().map(|step| StepView {
                at_ms: to_ms(step.moment),
                text: step.text.text(),
                votes: step.votes.iter().map(to_vote_view).collect(),
            });
            EpisodeView {
                from_ms: to_ms(episode.start),
                steps: steps.collect(),
                title: text.title,
                outcome: episode.outcome(),
                leader_mon: quorum.map(|quorum| rank_of(quorum.leader)),
                quorum_mons: sorted_ranks(quorum.map_or(MonSet::EMPTY, |quorum| quorum.members)),
                conclusion: text.conclusion.as_ref().map(ConclusionText::text),
            }
        };
        self.begun(player).map(to_view).collect()
    }
}

impl Names<'_> {
    fn mons(&self, mons: MonSet) -> String {
        list_monitors(mons, &|mon| super::inspect::fields::name(self.player, mon), self.lang)
    }

    fn leader_caption(&self, leader: MonId, quorum_size: usize, monmap_size: usize) -> Said {
        let phrase = if monmap_size == 1 { Phrase::CaptionLeadingAlone } else { Phrase::CaptionLeading };
        phrase.with("mon", self.mon(leader)).with("count", quorum_size as u64).with("total", monmap_size as u64)
    }
}

/// Says how the monitors behave while `rule` is off.
fn rule_effect(rule: ElectionRule) -> Said {
    let effect = match rule {
        ElectionRule::Majority => Phrase::EffectMajority,
        ElectionRule::WaitForAll => Phrase::EffectWaitForAll,
        ElectionRule::VoterGrace => Phrase::EffectVoterGrace,
        ElectionRule::AdmitOutsider => Phrase::EffectAdmitOutsider,
    };
    effect.with("rule", Phrase::RuleName.with("rule", rule.name()))
}

/// Returns a monitor's name without the `mon.` prefix.
type NameLookup<'a> = &'a dyn Fn(MonId) -> &'a str;

fn list_monitors(mons: MonSet, name_of: NameLookup<'_>, lang: Lang) -> String {
    if mons.len() > MAX_LISTED_ITEMS {
        return Phrase::EpisodeManyMonitors.with("n", mons.len() as u64).text(lang);
    }
    lang.list(&mons.iter().map(|mon| Phrase::Mon.with("mon", name_of(mon)).text(lang)).collect::<Vec<_>>())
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
    Phrase::AloudSentence.with("what", clause).text(lang)
}

/// Joins sentences. A Chinese period is not followed by a space.
pub(super) fn join_sentences(sentences: &[String]) -> String {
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
    if let Some(first_letter) = text.get_mut(..1).filter(|_| lang == Lang::En) {
        first_letter.make_ascii_uppercase();
    }
    text
}
