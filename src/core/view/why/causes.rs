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
const CAUSES_MAX: usize = 200;

/// The number of subsequent events that are searched for effects.
const LATER: u32 = 20_000;
const EFFECTS_MAX: usize = 6;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cause {
    pub event: EventId,
    /// The time in seconds, with three decimals.
    pub at: String,
    pub icon: Option<Glyph>,
    pub words: String,
    pub branch: Option<Branch>,
    /// Whether this event caused a timeout by preventing an expected message.
    pub missing: bool,
    /// Whether the event is an action by the user or the script.
    pub by_hand: bool,
    /// The number of similar events that this entry stands for, including this one.
    pub times: u32,
}

/// Returns the causes of an event, latest first. Repeated events, such as lease renewals, are merged into one entry.
pub(super) fn causes(names: Names<'_>, event: &Event) -> Vec<Cause> {
    let mut causes: Vec<Cause> = Vec::new();
    let mut like: Option<&Event> = None;
    let mut effect = event;
    for _ in 0..CAUSES_MAX {
        let Some((cause, missing)) = behind(names, effect) else {
            break;
        };
        match causes.last_mut() {
            Some(last) if like.is_some_and(|like| is_alike(like, cause)) => last.times += 1,
            _ => causes.push(told(names, cause, missing)),
        }
        (like, effect) = (Some(cause), cause);
    }
    // The chain says why the winner had to wait. The acks say why it won.
    for ack in counted_acks(names.player, event) {
        let place = causes.partition_point(|cause| cause.event > ack.id);
        if causes.get(place).is_none_or(|cause| cause.event != ack.id) {
            causes.insert(place, told(names, ack, false));
        }
    }
    causes
}

/// Whether a candidate's election timer fired while it had a majority.
pub(super) fn is_timeout_victory(event: &Event) -> bool {
    event.kind == EventKind::Timer && matches!(event.branch(), Some(Branch::Expire1 | Branch::AEnd1))
}

/// The acks that a candidate counted between setting its election timer and winning when that fired.
fn counted_acks<'p>(player: &'p Player, event: &'p Event) -> impl Iterator<Item = &'p Event> {
    let armed = event.cause.filter(|_| is_timeout_victory(event));
    let since = armed.map(|armed| player.known_between(armed.get(), event.id.get())).unwrap_or_default();
    since.iter().filter(|it| it.mon == event.mon && it.branch().is_some_and(|branch| branch.outcome() == VOTE))
}

/// Returns the known direct effects of an event in chronological order, followed by the victory that it led to.
pub fn effects(player: &Player, id: EventId, lang: Lang) -> Vec<Cause> {
    let Some(event) = player.known_event(id) else {
        return Vec::new();
    };
    let names = Names { player, lang };
    let later = player.known_between(id.get(), id.get().saturating_add(LATER));
    // Routine traffic is listed only as an effect of other routine traffic.
    let tells = |it: &Event| log::is_essential(it) || !log::is_essential(event);
    let mut effects: Vec<(&Event, Cause)> = Vec::new();
    let mut follows = vec![true];
    if later.first().is_none_or(|next| next.id.get() != id.get() + 1) {
        return Vec::new();
    }
    for it in later {
        let missing = it.missing.filter(|_| it.kind != EventKind::User);
        let place = missing.or(it.cause).and_then(|by| by.get().checked_sub(id.get()));
        let is_effect = place.is_some_and(|place| follows.get(place as usize) == Some(&true));
        follows.push(is_effect);
        if !is_effect {
            continue;
        }
        let is_loss = |it: &Event| it.kind == EventKind::Drop;
        let at_once = behind(names, it).is_some_and(|(by, _)| by.id == id);
        if it.kind == EventKind::Victory && !at_once {
            effects.truncate(EFFECTS_MAX - 1);
            effects.push((it, told(names, it, false)));
            break;
        }
        let is_told = it.kind.is_handled() || is_loss(it) || it.kind == EventKind::Victory;
        if !at_once || !is_told || !tells(it) {
            continue;
        }
        let alike = |other: &Event| is_alike(it, other) || is_loss(it) && is_loss(other);
        match effects.iter_mut().find(|(other, _)| alike(other)) {
            Some((_, told)) => told.times += 1,
            None => effects.push((it, told(names, it, false))),
        }
    }
    effects.truncate(EFFECTS_MAX);
    effects.into_iter().map(|(_, told)| told).collect()
}

fn behind<'p>(names: Names<'p>, event: &Event) -> Option<(&'p Event, bool)> {
    let player = names.player;
    let missing = event.missing.filter(|_| event.kind != EventKind::User);
    let id = missing.or(event.cause)?;
    let found = player.known_event(id)?;
    let cause = match found.kind {
        // A dropped message is listed as a cause itself, with its send as the next cause.
        EventKind::Drop => found,
        _ => subject(player, found),
    };
    // A cause must precede its effect.
    (cause.id < event.id).then_some((cause, missing.is_some() && event.kind == EventKind::Timer))
}

fn is_alike(a: &Event, b: &Event) -> bool {
    a.kind == EventKind::Timer
        && b.kind == EventKind::Timer
        && a.mon == b.mon
        && a.timer == b.timer
        && a.branch() == b.branch()
}

pub(super) fn told(names: Names<'_>, event: &Event, missing: bool) -> Cause {
    let lang = names.lang;
    Cause {
        event: event.id,
        at: Phrase::LogAt.with("at", thousandths(event.at.0)).text(lang),
        icon: log::icon(event),
        words: words(names, event, missing),
        branch: event.branch(),
        missing,
        by_hand: event.kind == EventKind::User,
        times: 1,
    }
}

fn words(names: Names<'_>, event: &Event, missing: bool) -> String {
    let lang = names.lang;
    let mon = event.mon.map(|mon| names.mon(mon)).unwrap_or_default();
    let peer = event.peer.map(|peer| names.mon(peer)).unwrap_or_default();
    let phrase = match (event.kind, event.timer) {
        (EventKind::User, _) => return names.deed(event),
        (EventKind::Deliver, _) if missing => Phrase::WhyThrewAway,
        (EventKind::Deliver, _) => Phrase::WhyGot,
        (EventKind::Drop, _) => Phrase::WhyWasLost,
        _ if is_timeout_victory(event) => Phrase::WhyWaitedVotes,
        (EventKind::Timer, Some(Timer::Election)) => Phrase::WhyWaited,
        _ => Phrase::WhyDid,
    };
    let armed = event.cause.and_then(|cause| names.player.known_event(cause));
    let length = armed.map(|armed| lang.span_whole(event.at.since(armed.at)));
    let what = match phrase {
        Phrase::WhyDid => log::line(names.player, event, lang).words.text(),
        _ => String::new(),
    };
    phrase
        .with("mon", &mon)
        .with("peer", &peer)
        .with("message", log::message(lang, event))
        .with("length", length.unwrap_or_default())
        .with("what", &what)
        .text(lang)
}
