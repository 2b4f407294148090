//! The text of a question: the input, and everything that the monitor reads to handle it.

use super::OpenQuestion;
use crate::mon::elector::modern::ElectionLogic;
use crate::mon::message::Body;
use crate::mon::tracker::ConnectionTracker;
use crate::mon::{Branch, Kind, Rank, Strategy};
use crate::player::Player;
use crate::sim::world::Watched;
use crate::view::code::variables::{format_scores, sender_rank};
use crate::view::code::{CodeFunction, Listings};
use crate::view::inspect::fields::{Names, Story, fields};
use crate::view::why::values::EventValues;
use crate::view::why::{self, Head};
use crate::view::wording::template::push_fixed;
use crate::view::wording::{Lang, Line, Phrase};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PracticeQuestion {
    /// For example, "You are mon.c, rank 2."
    pub role: String,
    pub variables: Vec<Story>,
    /// How to read the scores, and what is unusual about the sender.
    pub remarks: Vec<&'static str>,
    pub prompt: Head,
    pub choices: Vec<String>,
    /// The unmarked function that handles the input.
    pub rules: Option<CodeFunction>,
}

impl PracticeQuestion {
    pub(super) fn new(
        OpenQuestion { decision, transition, choices, .. }: &OpenQuestion,
        player: &Player,
        lang: Lang,
    ) -> Self {
        let (names, event, monitor) = (Names { player, lang }, &decision.event, &transition.before);
        let about = |phrase: Phrase, mon: Option<_>, rank: Option<Rank>| {
            let rank = rank.map_or_else(|| "-1".to_owned(), |rank| rank.0.to_string());
            phrase.with("mon", mon.map(|mon| names.mon(mon)).unwrap_or_default()).with("rank", rank)
        };
        let from = sender_rank(EventValues { names, event, transition });
        let (before, after) = match event.message {
            Some(_) => about(Phrase::PracticeMessage, event.peer, from).text_around("message", lang),
            None => (lang.owned(Phrase::PracticeTimeout), String::new()),
        };
        let strategy = monitor.elector.modern().map(|elector| elector.logic.strategy);
        let variables = list_variables(names, event.message, transition);
        let score_remark = variables.iter().any(|row| row.name == "peer_tracker").then_some(Phrase::PracticeScores);
        let remarks = score_remark.into_iter().chain(event.branches().filter_map(sender_remark));
        Self {
            role: about(Phrase::PracticeRole, event.mon, monitor.rank).text(lang),
            variables,
            remarks: remarks.map(|phrase| lang.say(phrase)).collect(),
            prompt: Head { before, after, ..why::headline(names, event) },
            choices: choices.iter().map(|choice| choice.label(event, player, lang)).collect(),
            rules: Listings::embedded().function(monitor.edition, handler_name(event.message, strategy)),
        }
    }

    /// Returns the role and the prompt as plain text.
    pub fn text(&self) -> String {
        let Head { before, message, after } = &self.prompt;
        [self.role.as_str(), " ", before, message.as_ref().map_or("", |(_, label)| label), after].concat()
    }
}

/// `strategy` is `None` in the luminous edition.
const fn handler_name(message: Option<Kind>, strategy: Option<Strategy>) -> &'static str {
    match (message, strategy) {
        (Some(Kind::Propose), None) => "handle_propose",
        (Some(Kind::Propose), Some(Strategy::Classic)) => "propose_classic_handler",
        (Some(Kind::Propose), Some(Strategy::Disallow)) => "propose_disallow_handler",
        (Some(Kind::Propose), Some(Strategy::Connectivity)) => "propose_connectivity_handler",
        (Some(Kind::Ack), None) => "handle_ack",
        (Some(Kind::Ack), Some(_)) => "receive_ack",
        (Some(Kind::Victory), None) => "handle_victory",
        (Some(Kind::Victory), Some(_)) => "receive_victory_claim",
        (Some(_), _) => "handle_nak",
        (None, None) => "expire",
        (None, Some(_)) => "end_election_period",
    }
}

/// States the fact that a routine check found, without its consequence.
const fn sender_remark(branch: Branch) -> Option<Phrase> {
    use Branch::*;
    Some(match branch {
        Gate2 => Phrase::PracticeNoCapability,
        Dispatch2 | Dispatch5 => Phrase::PracticeUnknownSender,
        Dispatch3 => Phrase::PracticeOtherFsid,
        B2Strategy => Phrase::PracticeOtherStrategy,
        Propose2 | Hack4 | B3Con | B5Con => Phrase::PracticeNoConnectionFeature,
        Propose3 | Hack5 | B3Mon | B5Mon => Phrase::PracticeNoMonFeature,
        B3Release => Phrase::PracticeOldRelease,
        AConn1 => Phrase::PracticeMarkedDown,
        _ => return None,
    })
}

fn row(name: &'static str, value: impl ToString) -> Story {
    Story { name, words: Line::plain(value.to_string()) }
}

fn list_variables(
    names: Names<'_>,
    message: Option<Kind>,
    Watched { before, after, said, .. }: &Watched,
) -> Vec<Story> {
    let (is_proposal, is_vote_count) = (message == Some(Kind::Propose), matches!(message, None | Some(Kind::Ack)));
    let modern = before.elector.modern().filter(|it| !is_vote_count && it.logic.strategy != Strategy::Classic);
    let scoring = modern.map(|elector| &elector.logic).filter(|logic| logic.strategy == Strategy::Connectivity);
    let uses_margin = is_proposal && scoring.is_some() && before.elector.epoch().is_multiple_of(2);
    let is_shown = |name| match name {
        "state" | "epoch" | "electing_me" | "leader_acked" | "acked_me" => true,
        "participating" => !before.elector.participating(),
        "quorum" => is_proposal,
        "has_ever_joined" => message.is_none(),
        "last_election_winner" | "last_voted_for" => uses_margin,
        _ => false,
    };
    let shown_fields = fields(names, before).into_iter().filter(|field| is_shown(field.name));
    let mut rows: Vec<_> = shown_fields.map(|field| row(field.name, field.text())).collect();
    rows.extend(is_vote_count.then(|| row("monmap.size", before.monmap.len())));
    if let Some(Body::Election(election)) = said
        && election.monmap.epoch != before.monmap.epoch
    {
        rows.extend([row("monmap.epoch", before.monmap.epoch), row("msg.monmap.epoch", election.monmap.epoch)]);
    }
    if let Some(elector) = modern {
        rows.push(row("strategy", elector.logic.strategy.name()));
        rows.push(row("disallowed", format!("{{{}}}", elector.disallowed)));
    }
    // The live scores include the message's, which are merged before any rule reads them.
    if let Some((logic, merged)) = scoring.zip(after.elector.modern()) {
        rows.extend(score_rows(logic, &merged.logic.peer_tracker, before.monmap.len(), uses_margin));
    }
    rows
}

/// Lists each tracker's total scores by rank, with enough digits to decide every comparison.
fn score_rows(logic: &ElectionLogic, live: &ConnectionTracker, count: usize, uses_margin: bool) -> Vec<Story> {
    let trackers = [
        ("stable_peer_tracker", logic.stable_tracker.as_ref()),
        ("peer_tracker", Some(live)),
        ("leader_peer_tracker", logic.leader_tracker.as_ref()),
    ];
    let (mut rows, margin) = (Vec::new(), logic.ignore_propose_margin);
    for (name, tracker) in trackers {
        let Some(tracker) = tracker else { continue };
        let mut scores: Vec<_> = (0..count).map(|rank| tracker.total(Some(Rank(rank as u8))).0).collect();
        scores.extend(uses_margin.then(|| tracker.total(logic.last_voted_for).0 + margin));
        let texts = format_scores(&scores).into_iter().take(count).enumerate();
        rows.push(row(name, texts.map(|(rank, text)| format!("{rank}:\u{a0}{text}")).collect::<Vec<_>>().join(", ")));
    }
    let mut margin_text = String::new();
    push_fixed(&mut margin_text, (margin.get() * 1e6).round() as u64, 6);
    rows.extend(uses_margin.then(|| row("ignore_propose_margin", margin_text)));
    rows
}
