//! The text of a question: the input, and everything that the monitor reads to handle it.

use monscope_core::mon::elector::modern::ElectionLogic;
use monscope_core::mon::message::Body;
use monscope_core::mon::tracker::ConnectionTracker;
use monscope_core::mon::{Branch, Kind, MonId, Monitor, Rank, RankSet, State, Strategy};
use monscope_core::player::Player;
use monscope_core::sim::{Event, EventDetail};
use monscope_core::text::{Lang, Line, LocalizedText, Phrase, push_fixed};

use super::AskedQuestion;
use crate::episodes::join_sentences;
use crate::panels::code::{CodeFunction, Listings};
use crate::panels::inspect::fields::{FieldChange, fields};
use crate::panels::why::scores::format_scores;
use crate::panels::why::values::{EventValues, sender_rank};
use crate::panels::why::{self, Head};
use crate::phrase;
use crate::wording::names::Names;

/// A larger set of monitors is given by its size, so that the state fits beside the choices.
const MAX_NAMES: usize = 7;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PracticeQuestion {
    /// For example, "You are mon.c, rank 2."
    pub role: String,
    /// For example, "You are a candidate in epoch 5, with votes from mon.a and mon.c (2 of 5)."
    pub state: String,
    pub variables: Vec<FieldChange>,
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
    pub(super) fn new(question: &AskedQuestion, player: &Player, lang: Lang) -> Self {
        let AskedQuestion { decision, transition, choices, .. } = question;
        let names = Names { player, lang };
        let event = &decision.event;
        let monitor = &transition.before;

        let variables = list_variables(names, event.message, transition);
        let remarks = list_remarks(&variables, event, lang);
        let omits_names = monitor.quorum.len().max(monitor.elector.voters().len()) > MAX_NAMES;
        let needs_variables = omits_names || has_row(&variables, "strategy") || has_row(&variables, "msg.monmap.epoch");

        let strategy = monitor.elector.modern().map(|elector| elector.logic.strategy);
        let handler = handler_name(event.message, strategy);
        Self {
            role: with_monitor(phrase::PracticeRole, event.mon, monitor.rank, names).text(lang),
            state: describe_state(names, monitor, event.message),
            needs_variables,
            variables,
            remarks,
            prompt: describe_input(EventValues { names, event, transition }),
            choices: choices.iter().map(|choice| choice.label(event, player, lang)).collect(),
            rules: Listings::embedded().function(monitor.edition, monitor.rules_off, handler),
        }
    }

    /// Returns the role and the prompt as plain text.
    pub fn text(&self) -> String {
        let Head { before, message, after } = &self.prompt;
        [self.role.as_str(), " ", before, message.as_ref().map_or("", |(_, label)| label), after].concat()
    }
}

/// Binds `{mon}` and `{rank}`. A missing rank is -1, as in Ceph.
fn with_monitor(phrase: Phrase, mon: Option<MonId>, rank: Option<Rank>, names: Names<'_>) -> LocalizedText {
    let name = mon.map(|mon| names.mon(mon)).unwrap_or_default();
    let rank = rank.map_or_else(|| "-1".to_owned(), |rank| rank.0.to_string());
    phrase.with("mon", name).with("rank", rank)
}

/// Describes the message or the timeout that the monitor is about to handle.
fn describe_input(values: EventValues<'_>) -> Head {
    let EventValues { names, event, .. } = values;
    let (before, after) = if event.message.is_some() {
        with_monitor(phrase::PracticeMessage, event.peer, sender_rank(values), names).text_around("message", names.lang)
    } else {
        (names.lang.owned(phrase::PracticeTimeout), String::new())
    };
    Head { before, after, ..why::headline(names, event) }
}

fn has_row(variables: &[FieldChange], name: &str) -> bool {
    variables.iter().any(|row| row.name == name)
}

fn list_remarks(variables: &[FieldChange], event: &Event, lang: Lang) -> Vec<&'static str> {
    let mut remarks = Vec::new();
    if has_row(variables, "peer_tracker") {
        remarks.push(lang.text(phrase::PracticeScores));
    }
    if has_row(variables, "stable_peer_tracker") {
        remarks.push(lang.text(phrase::PracticeSnapshot));
    }
    remarks.extend(event.branches().filter_map(sender_remark).map(|phrase| lang.text(phrase)));
    remarks
}

/// `message` is `None` if the input is the election timer.
fn describe_state(names: Names<'_>, monitor: &Monitor, message: Option<Kind>) -> String {
    let lang = names.lang;
    let elector = &monitor.elector;
    let name = |rank| names.rank(&monitor.monmap, rank).unwrap_or_else(|| "?".to_owned());
    let list = |ranks: RankSet| match ranks.len() {
        0..=MAX_NAMES => lang.list(&ranks.iter().map(name).collect::<Vec<_>>()),
        count => phrase::PracticeManyMonitors.with("n", count as u64).text(lang),
    };

    let state = match monitor.state {
        // A probing monitor drops messages, but its election timer can still fire.
        State::Probing if message.is_some() => phrase::PracticeProbing.into(),
        State::Synchronizing if message.is_some() => phrase::PracticeSynchronizing.into(),
        State::Leader => phrase::PracticeLeader.with("mons", list(monitor.quorum)),
        State::Peon => phrase::PracticePeon.with("mons", list(monitor.quorum)),
        _ if elector.electing_me() => phrase::PracticeCandidate
            .with("mons", list(elector.voters()))
            .with("n", elector.voters().len() as u64)
            .with("total", monitor.monmap.len() as u64),
        _ => match elector.leader_acked() {
            Some(rank) => phrase::PracticeVoter.with("mon", name(rank)).with("rank", u64::from(rank.0)),
            None => phrase::PracticeUndecided.into(),
        },
    };

    let mut sentences = vec![state.with("epoch", u64::from(elector.epoch())).text(lang)];
    if !elector.participating() {
        sentences.push(lang.owned(phrase::PracticeNotParticipating));
    }
    // After a failed election, a monitor that has never been in a quorum probes instead of proposing.
    if message.is_none() && !monitor.has_ever_joined {
        sentences.push(lang.owned(phrase::PracticeNeverJoined));
    }
    join_sentences(&sentences)
}

/// Returns the name of the listing that handles an input. `strategy` is `None` in the luminous edition.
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
        Gate2 => phrase::PracticeNoCapability,
        Dispatch2 | Dispatch5 => phrase::PracticeUnknownSender,
        Dispatch3 => phrase::PracticeOtherFsid,
        B2Strategy => phrase::PracticeOtherStrategy,
        Propose2 | Hack4 | B3Con | B5Con => phrase::PracticeNoConnectionFeature,
        Propose3 | Hack5 | B3Mon | B5Mon => phrase::PracticeNoMonFeature,
        B3Release => phrase::PracticeOldRelease,
        AConn1 => phrase::PracticeMarkedDown,
        _ => return None,
    })
}

fn row(name: &'static str, value: impl ToString) -> FieldChange {
    FieldChange { name, text: Line::plain(value.to_string()) }
}

/// Lists the variables on which the answer can depend. `message` is `None` if the input is a timer.
fn list_variables(names: Names<'_>, message: Option<Kind>, transition: &EventDetail) -> Vec<FieldChange> {
    let EventDetail { before, after, message: body, .. } = transition;
    let is_proposal = message == Some(Kind::Propose);
    let is_vote_count = matches!(message, None | Some(Kind::Ack));

    // The elector, if its strategy matters: counting votes works the same way under every strategy.
    let strategy_elector =
        before.elector.modern().filter(|elector| !is_vote_count && elector.logic.strategy != Strategy::Classic);
    let scoring_logic =
        strategy_elector.map(|elector| &elector.logic).filter(|logic| logic.strategy == Strategy::Connectivity);
    // `ignore_propose_margin` applies only to a proposal between elections, which is when the epoch is even.
    let uses_margin = is_proposal && scoring_logic.is_some() && before.elector.epoch().is_multiple_of(2);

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

    if is_vote_count {
        rows.push(row("monmap.size", before.monmap.len()));
    }
    if let Some(Body::Election(election)) = body
        && election.monmap.epoch != before.monmap.epoch
    {
        rows.extend([row("monmap.epoch", before.monmap.epoch), row("msg.monmap.epoch", election.monmap.epoch)]);
    }
    if let Some(elector) = strategy_elector {
        rows.push(row("strategy", elector.logic.strategy.name()));
        rows.push(row("disallowed", format!("{{{}}}", elector.disallowed)));
    }
    // The live scores include the message's, which are merged before any rule reads them.
    if let Some(logic) = scoring_logic
        && let Some(merged) = after.elector.modern()
    {
        rows.extend(score_rows(logic, &merged.logic.peer_tracker, before.monmap.len(), uses_margin));
    }
    rows
}

/// Lists each tracker's total scores by rank, with enough digits to decide every comparison.
fn score_rows(logic: &ElectionLogic, live: &ConnectionTracker, count: usize, uses_margin: bool) -> Vec<FieldChange> {
    let trackers = [
        ("stable_peer_tracker", logic.stable_tracker.as_ref()),
        ("peer_tracker", Some(live)),
        ("leader_peer_tracker", logic.leader_tracker.as_ref()),
    ];
    let margin = logic.ignore_propose_margin;

    let mut rows = Vec::new();
    for (name, tracker) in trackers {
        let Some(tracker) = tracker else { continue };
        let total = |rank| {
            let (score, _) = tracker.total(rank);
            score
        };
        let mut scores: Vec<_> = (0..count).map(|rank| total(Some(Rank(rank as u8)))).collect();
        if uses_margin {
            // This threshold is not listed, but the digits must show which scores exceed it.
            scores.push(total(logic.last_voted_for) + margin);
        }

        let texts = format_scores(&scores).into_iter().take(count);
        let entries: Vec<String> = texts.enumerate().map(|(rank, text)| format!("{rank}:\u{a0}{text}")).collect();
        rows.push(row(name, entries.join(", ")));
    }

    if uses_margin {
        let mut margin_text = String::new();
        push_fixed(&mut margin_text, (margin.get() * 1e6).round() as u64, 6);
        rows.push(row("ignore_propose_margin", margin_text));
    }
    rows
}
