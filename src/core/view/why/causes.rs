//! Traces an event back through its causes to an action, and forward to its effects.

use crate::mon::branches::VOTE;
use crate::mon::{Branch, Timer};
use crate::player::Player;
use crate::sim::{Event, EventId, EventKind};
use crate::view::draw::glyph::Glyph;
use crate::view::inspect::fields::Names;
use crate::view::log;
use crate::view::wording::{Lang, Phrase, thousandths};

use super::subject;

/// The maximum length of a chain of causes.
const MAX_CAUSES: usize = 200;

/// The number of subsequent events that are searched for effects.
const MAX_SCANNED_EVENTS: u32 = 20_000;
const MAX_EFFECTS: usize = 6;

/// An entry in the Why panel's list of causes or effects.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cause {
    pub event: EventId,
    /// The time in seconds, with three decimals.
    pub at: String,
    pub icon: Option<Glyph>,
    /// The description of the event.
    pub words: String,
    pub branch: Option<Branch>,
    /// Whether this event caused a timeout by preventing an expected message.
    pub missing: bool,
    /// Whether the event is an action by the user or the script.
    pub by_hand: bool,
    /// The number of similar events that were merged into this entry, including this one.
    pub times: u32,
}

/// Returns the causes of an event, latest first. Repeated events, such as lease renewals, are merged into one entry.
pub(super) fn trace_causes(names: Names<'_>, event: &Event) -> Vec<Cause> {
    let mut causes: Vec<Cause> = Vec::new();
    let mut previous: Option<&Event> = None;
    let mut effect = event;
    for _ in 0..MAX_CAUSES {
        let Some((cause, is_missing)) = direct_cause(names, effect) else {
            break;
        };
        match causes.last_mut() {
            Some(last) if previous.is_some_and(|previous| is_repeated_timer(previous, cause)) => last.times += 1,
            _ => causes.push(cause_entry(names, cause, is_missing)),
        }
        (previous, effect) = (Some(cause), cause);
    }
    // If the candidate won when its election timer fired, also list the acks that formed its majority. The chain of
    // causes follows only the timer, so it omits them.
    for ack in counted_acks(names.player, event) {
        let index = causes.partition_point(|cause| cause.event > ack.id);
        if causes.get(index).is_none_or(|cause| cause.event != ack.id) {
            causes.insert(index, cause_entry(names, ack, false));
        }
    }
    causes
}

/// Whether a candidate's election timer fired while it had a majority.
pub(super) fn is_timeout_victory(event: &Event) -> bool {
    event.kind == EventKind::Timer && matches!(event.branch(), Some(Branch::Expire1 | Branch::AEnd1))
}

/// Returns the acks that a candidate received while its election timer ran. Empty unless `event` is a victory by
/// timeout.
fn counted_acks<'p>(player: &'p Player, event: &'p Event) -> impl Iterator<Item = &'p Event> {
    let arm_event = event.cause.filter(|_| is_timeout_victory(event));
    let events = arm_event.map(|arm_event| player.known_between(arm_event.get(), event.id.get())).unwrap_or_default();
    events
        .iter()
        .filter(|earlier| earlier.mon == event.mon && earlier.branch().is_some_and(|branch| branch.outcome() == VOTE))
}

/// Returns the known direct effects of an event in chronological order, followed by the victory that it led to.
pub fn effects(player: &Player, id: EventId, lang: Lang) -> Vec<Cause> {
    let Some(event) = player.known_event(id) else {
        return Vec::new();
    };
    let names = Names { player, lang };
    let later_events = player.known_between(id.get(), id.get().saturating_add(MAX_SCANNED_EVENTS));
    // List routine traffic, such as lease renewals, only if the selected event is itself routine.
    let is_relevant = |candidate: &Event| log::is_essential(candidate) || !log::is_essential(event);
    let mut effects: Vec<(&Event, Cause)> = Vec::new();
    let mut is_descendant = vec![true];
    if later_events.first().is_none_or(|next| next.id.get() != id.get() + 1) {
        return Vec::new();
    }
    for candidate in later_events {
        let missing_event = candidate.missing.filter(|_| candidate.kind != EventKind::User);
        let offset = missing_event.or(candidate.cause).and_then(|cause| cause.get().checked_sub(id.get()));
        let is_effect = offset.is_some_and(|offset| is_descendant.get(offset as usize) == Some(&true));
        is_descendant.push(is_effect);
        if !is_effect {
            continue;
        }
        let is_loss = |candidate: &Event| candidate.kind == EventKind::Drop;
        let is_direct = direct_cause(names, candidate).is_some_and(|(cause, _)| cause.id == id);
        if candidate.kind == EventKind::Victory && !is_direct {
            effects.truncate(MAX_EFFECTS - 1);
            effects.push((candidate, cause_entry(names, candidate, false)));
            break;
        }
        let is_listable = candidate.kind.is_handled() || is_loss(candidate) || candidate.kind == EventKind::Victory;
        if !is_direct || !is_listable || !is_relevant(candidate) {
            continue;
        }
        let can_merge = |other: &Event| is_repeated_timer(candidate, other) || is_loss(candidate) && is_loss(other);
        match effects.iter_mut().find(|(other, _)| can_merge(other)) {
            Some((_, entry)) => entry.times += 1,
            None => effects.push((candidate, cause_entry(names, candidate, false))),
        }
    }
    effects.truncate(MAX_EFFECTS);
    effects.into_iter().map(|(_, entry)| entry).collect()
}

/// Returns an event's immediate cause, and whether that cause led to a timeout by preventing an expected message.
fn direct_cause<'p>(names: Names<'p>, event: &Event) -> Option<(&'p Event, bool)> {
    let player = names.player;
    let missing_event = event.missing.filter(|_| event.kind != EventKind::User);
    let id = missing_event.or(event.cause)?;
    let origin = player.known_event(id)?;
    let cause = match origin.kind {
        // A dropped message is listed as a cause itself, with its send as the next cause.
        EventKind::Drop => origin,
        _ => subject(player, origin),
    };
    // Reject a cause that is not earlier than its effect, so that the chain cannot loop.
    (cause.id < event.id).then_some((cause, missing_event.is_some() && event.kind == EventKind::Timer))
}

fn is_repeated_timer(a: &Event, b: &Event) -> bool {
    a.kind == EventKind::Timer
        && b.kind == EventKind::Timer
        && a.mon == b.mon
        && a.timer == b.timer
        && a.branch() == b.branch()
}

pub(super) fn cause_entry(names: Names<'_>, event: &Event, is_missing: bool) -> Cause {
    let lang = names.lang;
    Cause {
        event: event.id,
        at: Phrase::LogAt.with("at", thousandths(event.at.0)).text(lang),
        icon: log::icon(event),
        words: describe_cause(names, event, is_missing),
        branch: event.branch(),
        missing: is_missing,
        by_hand: event.kind == EventKind::User,
        times: 1,
    }
}

fn describe_cause(names: Names<'_>, event: &Event, is_missing: bool) -> String {
    let lang = names.lang;
    let mon = event.mon.map(|mon| names.mon(mon)).unwrap_or_default();
    let peer = event.peer.map(|peer| names.mon(peer)).unwrap_or_default();
    let phrase = match (event.kind, event.timer) {
        (EventKind::User, _) => return names.deed(event),
        (EventKind::Deliver, _) if is_missing => Phrase::WhyThrewAway,
        (EventKind::Deliver, _) => Phrase::WhyGot,
        (EventKind::Drop, _) => Phrase::WhyWasLost,
        _ if is_timeout_victory(event) => Phrase::WhyWaitedVotes,
        (EventKind::Timer, Some(Timer::Election)) => Phrase::WhyWaited,
        _ => Phrase::WhyDid,
    };
    let arm_event = event.cause.and_then(|cause| names.player.known_event(cause));
    let timer_duration = arm_event.map(|arm_event| lang.span_whole(event.at.since(arm_event.at)));
    let log_text = match phrase {
        Phrase::WhyDid => log::line(names.player, event, lang).words.text(),
        _ => String::new(),
    };
    phrase
        .with("mon", &mon)
        .with("peer", &peer)
        .with("message", log::message(lang, event))
        .with("length", timer_duration.unwrap_or_default())
        .with("what", &log_text)
        .text(lang)
}
