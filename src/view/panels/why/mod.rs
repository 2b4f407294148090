//! The Why panel, which explains an event: the conditions that its handler tested, the state changes, and its causes.
//!
//! * `values` fills template placeholders. `{epoch}` is a value, `{@leader_acked}` the monitor with that rank, and
//!   `{#acked_me}` the size of a set. `{me}` and `{peer}` are the two monitors. `{leader_acked?}` counts as missing if
//!   it is unset, and `{?acked_me}one{:}other{.}` is a conditional.
//! * `reasons` fills `{reason}`, for a branch that can be taken for several reasons.
//! * `decision_list` lists the branches that were tested, taken and not reached.
//! * `causes` traces an event back to an action, and forward to its effects.
//! * `clocks` explains the effect of clock skew or a clock jump.

mod causes;
mod clocks;
mod decision_list;
mod reasons;
pub(crate) mod scores;
pub(crate) mod values;

pub use causes::{Cause, effects};
pub use decision_list::{Answer, List, Reached, Row, ids_of};
pub(crate) use decision_list::{build_list_of, build_lists};

use monscope_core::mon::Branch;
use monscope_core::mon::branches::Level;
use monscope_core::mon::decision::Step;
use monscope_core::player::Player;
use monscope_core::sim::{Event, EventDetail, EventId, EventKind, Loss};
use monscope_core::text::{Lang, Line, Phrase, Role, thousandths};

use super::inspect::fields::{FieldChange, changes};
use super::log;
use crate::draw::glyph::{self, Glyph};
use crate::phrase;
use crate::wording::branch_texts;
use crate::wording::names::Names;
use values::EventValues;

/// The explanation of one event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Why {
    /// The event that is explained. If the requested event is a side effect, such as a send, this is its cause.
    pub event: EventId,
    /// A one-line summary of the event.
    pub head: Head,
    /// The event's time, and the delay since the message was sent or the timer was armed.
    pub when: String,
    /// A description of the event in one or two sentences.
    pub description: Line,
    /// The decision list of each handler that made a decision, in order.
    pub lists: Vec<List>,
    pub steps: Vec<StepLine>,
    /// The monitor's name and its changed fields, or `None` if no monitor handled the event.
    pub changes: Option<(String, Vec<FieldChange>)>,
    /// The chain of causes, latest first.
    pub causes: Vec<Cause>,
}

/// The headline of an event.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Head {
    /// The text before the message label, or the whole headline if there is no message.
    pub before: String,
    pub message: Option<(Glyph, String)>,
    pub after: String,
}

/// One branch that a handler took, with its description and the values involved.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepLine {
    pub branch: Branch,
    pub sentence: String,
    pub values: String,
}

/// Returns the event to explain in place of `event`. A side effect, such as a send or a state change, is explained by
/// the event that caused it.
pub fn subject<'p>(player: &'p Player, event: &'p Event) -> &'p Event {
    match event.kind {
        EventKind::Send
        | EventKind::State
        | EventKind::Epoch
        | EventKind::Victory
        | EventKind::Exit
        | EventKind::Abort
        | EventKind::Violation => {
            let cause = event.cause.and_then(|cause| player.known_event(cause));
            let is_explainable = |cause: &&Event| cause.kind.is_handled() || cause.kind == EventKind::User;
            cause.filter(is_explainable).unwrap_or(event)
        }
        _ => event,
    }
}

/// Explains an event, or returns `None` if it does not exist.
pub fn explain(player: &Player, id: EventId, lang: Lang) -> Option<Why> {
    let event = subject(player, player.known_event(id)?);
    let names = Names { player, lang };
    let transition = player.replay_event(event.id);
    let values = transition.as_ref().map(|transition| EventValues { names, event, transition });
    let (lists, steps) = match &values {
        Some(values) => (build_lists(values), step_lines(values)),
        None => (Vec::new(), Vec::new()),
    };

    Some(Why {
        event: event.id,
        head: headline(names, event),
        when: describe_time(names, event),
        description: describe(names, event, values.as_ref()),
        lists,
        steps,
        changes: transition.as_ref().map(|transition| describe_changes(names, event, transition)),
        causes: causes::trace_causes(names, event),
    })
}

/// Returns the icon and label of an event's message, such as `propose 9`.
fn message_label(lang: Lang, event: &Event) -> Option<(Glyph, String)> {
    let kind = event.message?;
    Some((glyph::of(kind), log::message(lang, event)))
}

pub(crate) fn headline(names: Names<'_>, event: &Event) -> Head {
    let Names { player, lang } = names;
    let mon_name = event.mon.map(|mon| names.mon(mon)).unwrap_or_default();
    let peer_name = event.peer.map(|peer| names.mon(peer)).unwrap_or_default();
    let phrase = match event.kind {
        EventKind::Deliver => phrase::WhyGot,
        EventKind::Drop => phrase::WhyLost,
        EventKind::Send => phrase::WhySent,
        EventKind::User => {
            return Head { before: names.describe_action_event(event), ..Head::default() };
        }
        EventKind::Timer if causes::is_timeout_victory(event) => {
            let before = phrase::WhyWon.with("mon", &mon_name).with("epoch", u64::from(event.epoch)).text(lang);
            return Head { before, ..Head::default() };
        }
        _ => {
            let description = log::summary(player, event, lang);
            let before = phrase::WhyDid.with("mon", &mon_name).with("what", &description).text(lang);
            return Head { before, ..Head::default() };
        }
    };

    let (before, after) = phrase.with("mon", mon_name).with("peer", peer_name).text_around("message", lang);
    Head { before, message: message_label(lang, event), after }
}

/// Describes an event's time: `at 25.479 s, 36 ms after it was sent`.
pub(crate) fn describe_time(names: Names<'_>, event: &Event) -> String {
    let lang = names.lang;
    let format_with_delay = |phrase: Phrase, cause: &Event| {
        let delay_text = lang.span_fine(event.at.since(cause.at));
        phrase.with("at", thousandths(event.at.as_micros())).with("span", &delay_text).text(lang)
    };

    let cause = event.cause.and_then(|cause| names.player.known_event(cause));
    match (event.kind, cause) {
        (EventKind::Deliver, Some(send_event)) => format_with_delay(phrase::WhyAfterSent, send_event),
        (EventKind::Timer, Some(arming_event)) => format_with_delay(phrase::WhyAfterSet, arming_event),
        _ => phrase::WhyAt.with("at", thousandths(event.at.as_micros())).text(lang),
    }
}

/// Describes an event, and any effect that a clock had on it.
pub(crate) fn describe(names: Names<'_>, event: &Event, values: Option<&EventValues<'_>>) -> Line {
    let mut description = describe_event(names, event, values);
    if let Some(clock_note) = clocks::explain_clock_effect(names, event, values.map(|values| values.transition)) {
        // Chinese does not separate sentences with spaces.
        if description.text().ends_with(|last_char: char| last_char.is_ascii()) {
            description.push(Role::Plain, " ");
        }
        description.append(&clock_note.line(names.lang));
    }
    description
}

/// Describes an event by joining the texts of the branches that it took.
fn describe_event(names: Names<'_>, event: &Event, values: Option<&EventValues<'_>>) -> Line {
    let Some(values) = values else {
        return describe_loss(names, event);
    };
    if let Some(phrase) = exceptional_description(event, values) {
        return phrase.with("mon", names.mon(values.transition.before.id)).line(names.lang);
    }

    let mut description = Line::default();
    let mut seen_branches: Vec<Branch> = Vec::new();
    for step in &values.transition.steps {
        let branch = step.branch;
        if branch.level() != Level::Choice || seen_branches.contains(&branch) {
            continue;
        }
        seen_branches.push(branch);

        let texts = branch_texts(branch, names.lang);
        // Add a space only before an ASCII sentence, because Chinese does not separate sentences with spaces.
        if !description.is_empty() && texts.sentence.is_ascii() {
            description.push(Role::Plain, " ");
        }
        if texts.story.is_empty() {
            description.push(Role::Plain, texts.sentence);
        } else {
            description.append(&values.fill(texts.story, Some(step), Role::Plain));
        }
    }
    description
}

/// Returns the description of an event for which the texts of the chosen branches would be false or missing.
fn exceptional_description(event: &Event, values: &EventValues<'_>) -> Option<Phrase> {
    if values.failed_assertion().is_some() {
        return Some(phrase::CodeAborted);
    }
    if values.transition.steps.iter().any(|step| step.branch.cancels_election()) {
        return Some(phrase::CodeNotParticipating);
    }
    if event.kind == EventKind::Boot && event.branch().is_none() {
        return Some(phrase::CodeStarted);
    }
    None
}

fn describe_loss(names: Names<'_>, event: &Event) -> Line {
    let phrase = match event.loss {
        Some(Loss::PeerDown) => phrase::WhyPeerDown,
        Some(Loss::EndDied) => phrase::WhyEndDied,
        Some(Loss::SessionDropped) => phrase::WhySessionDropped,
        Some(Loss::Network) => phrase::WhyLostByChance,
        Some(Loss::Cut) => phrase::WhyLostToCut,
        Some(Loss::StaleSession) => phrase::WhyStaleSession,
        Some(Loss::Action) => phrase::WhyTakenAway,
        None => return Line::default(),
    };
    let peer_name = event.peer.map(|peer| names.mon(peer)).unwrap_or_default();
    phrase.with("peer", &peer_name).line(names.lang)
}

fn step_lines(values: &EventValues<'_>) -> Vec<StepLine> {
    let describe_step = |step: &Step| StepLine {
        branch: step.branch,
        sentence: branch_texts(step.branch, values.names.lang).sentence.to_owned(),
        values: values.format_step_values(step),
    };
    values.transition.steps.iter().map(describe_step).collect()
}

fn describe_changes(names: Names<'_>, event: &Event, transition: &EventDetail) -> (String, Vec<FieldChange>) {
    let mon_name = names.mon(transition.after.id);
    (mon_name, changes(names, &transition.before, &transition.after, event.at))
}
