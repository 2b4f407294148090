//! The text of a question: the input, and everything that the monitor reads to handle it.

use super::AskedQuestion;
use crate::mon::elector::modern::ElectionLogic;
use crate::mon::message::Body;
use crate::mon::tracker::ConnectionTracker;
use crate::mon::{Branch, Kind, Monitor, Rank, RankSet, State, Strategy};
use crate::player::Player;
use crate::sim::world::Watched;
use crate::view::code::variables::{format_scores, sender_rank};
use crate::view::code::{CodeFunction, Listings};
use crate::view::episodes::join_sentences;
use crate::view::inspect::fields::{Names, Story, fields};
use crate::view::why::values::EventValues;
use crate::view::why::{self, Head};
use crate::view::wording::template::push_fixed;
use crate::view::wording::{Lang, Line, Phrase};

/// A larger set of monitors is given by its size, so that the state fits beside the choices.
const MAX_NAMES: usize = 7;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PracticeQuestion {
    /// For example, "You are mon.c, rank 2."
    pub role: String,
    /// For example, "You are a candidate in epoch 5, with votes from mon.a and mon.c (2 of 5)."
    pub state: String,
    pub variables: Vec<Story>,
    /// Whether the answer can depend on a variable that `state` omits.
    pub needs_variables: bool,
    /// How to read the scores, and what is unusual about the sender.
    pub remarks: Vec<&'static str>,
    pub prompt: Head,
    pub choices: Vec<String>,
    /// The unmarked function that handles the input.
    pub rules: Option<CodeFunction>,
}

impl PracticeQuestion {
    pub(super) fn new(
        AskedQuestion { decision, transition, choices, .. }: &AskedQuestion,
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
        let has_row = |name: &str| variables.iter().any(|row| row.name == name);
        let score_remarks =
            [("peer_tracker", Phrase::PracticeScores), ("stable_peer_tracker", Phrase::PracticeSnapshot)]
                .map(|(name, remark)| has_row(name).then_some(remark));
        let remarks = score_remarks.into_iter().flatten().chain(event.branches().filter_map(sender_remark));
        let omits_names = monitor.quorum.len().max(monitor.elector.voters().len()) > MAX_NAMES;
        Self {
            role: about(Phrase::PracticeRole, event.mon, monitor.rank).text(lang),
            state: describe_state(names, monitor, event.message),
            needs_variables: omits_names || has_row("strategy") || has_row("msg.monmap.epoch"),
            variables,
            remarks: remarks.map(|phrase| lang.say(phrase)).collect(),
            prompt: Head { before, after, ..why::headline(names, event) },
            choices: choices.iter().map(|choice| choice.label(event, player, lang)).collect(),
            rules: Listings::embedded().function(
                monitor.edition,
                monitor.rules_off,
                handler_name(event.message, strategy),
            ),
        }
    }

    /// Returns the role and the prompt as plain text.
    pub fn text(&self) -> String {
        let Head { before, message, after } = &self.prompt;
        [self.role.as_str(), " ", before, message.as_ref().map_or("", |(_, label)| label), after].concat()
    }
}

fn describe_state(names: Names<'_>, monitor: &Monitor, message: Option<Kind>) -> String {
    let (lang, elector) = (names.lang, &monitor.elector);
    let name = |rank| names.rank(&monitor.monmap, rank).unwrap_or_else(|| "?".to_owned());
    let list = |ranks: RankSet| match ranks.len() {
        0..=MAX_NAMES => lang.list(&ranks.iter().map(name).collect::<Vec<_>>()),
        count => Phrase::PracticeManyMonitors.with("n", count as u64).text(lang),
    };
    let state = match (monitor.state, elector.leader_acked()) {
        // A probing monitor drops messages, but its election timer can still fire.
        (State::Probing, _) if message.is_some() => Phrase::PracticeProbing.into(),
        (State::Synchronizing, _) if message.is_some() => Phrase::PracticeSynchronizing.into(),
        (State::Leader, _) => Phrase::PracticeLeader.with("mons", list(monitor.quorum)),
        (State::Peon, _) => Phrase::PracticePeon.with("mons", list(monitor.quorum)),
        _ if elector.electing_me() => Phrase::PracticeCandidate
            .with("mons", list(elector.voters()))
            .with("n", elector.voters().len() as u64)
            .with("total", monitor.monmap.len() as u64),
        (_, Some(rank)) => Phrase::PracticeVoter.with("mon", name(rank)).with("rank", u64::from(rank.0)),
        (_, None) => Phrase::PracticeUndecided.into(),
    };
    let mut sentences = vec![state.with("epoch", u64::from(elector.epoch())).text(lang)];
    sentences.extend((!elector.participating()).then(|| lang.owned(Phrase::PracticeNotParticipating)));
    sentences.extend((message.is_none() && !monitor.has_ever_joined).then(|| lang.owned(Phrase::PracticeNeverJoined)));
    join_sentences(&sentences)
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
