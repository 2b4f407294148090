//! Traces an event back through its causes to an action, and forward to its effects.

use monscope_core::mon::branches::VOTE;
use monscope_core::mon::{Branch, Timer};
use monscope_core::player::Player;
use monscope_core::sim::{Event, EventId, EventKind};
use monscope_core::text::{Lang, thousandths};

use super::subject;
use crate::draw::glyph::Glyph;
use crate::panels::log;
use crate::phrase;
use crate::wording::names::Names;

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
    pub text: String,
    pub branch: Option<Branch>,
    /// Whether this event caused a timeout by preventing an expected message.
    pub missing: bool,
    /// Whether the event is an action by the user or the script.
    pub is_action: bool,
    /// The number of similar events that were merged into this entry, including this one.
    pub times: u32,
}

/// Returns the causes of an event, latest first. Repeated events, such as lease renewals, are merged into one entry.
pub(super) fn trace_causes(names: Names<'_>, event: &Event) -> Vec<Cause> {
    let mut causes: Vec<Cause> = Vec::new();
    let mut previous_cause: Option<&Event> = None;
    let mut effect = event;
    for _ in 0..MAX_CAUSES {
        let Some((cause, prevented_message)) = direct_cause(names, effect) else {
            break;
        };
        match causes.last_mut() {
            Some(last) if previous_cause.is_some_and(|previous| is_repeated_timer(previous, cause)) => last.times += 1,
            _ => causes.push(cause_entry(names, cause, prevented_message)),
        }
        previous_cause = Some(cause);
        effect = cause;
    }

    // If the candidate won when its election timer fired, also list the acks that formed its majority. The chain of
    // causes follows only the timer, so it omits them.
    for ack in winning_acks(names.player, event) {
        let index = causes.partition_point(|cause| cause.event > ack.id);
        if causes.get(index).is_none_or(|cause| cause.event != ack.id) {
            causes.insert(index, cause_entry(names, ack, false));
        }
    }
    causes
}

/// Whether a candidate won when its election timer fired.
pub(super) fn is_timeout_victory(event: &Event) -> bool {
    event.kind == EventKind::Timer
        && matches!(event.branch(), Some(Branch::Expire1 | Branch::Expire1Off | Branch::AEnd1))
}

/// Returns the acks that a candidate counted as votes while its election timer ran. Empty unless `event` is a victory
/// by timeout.
fn winning_acks<'p>(player: &'p Player, event: &'p Event) -> impl Iterator<Item = &'p Event> {
    let events = match event.cause {
        Some(arming_event) if is_timeout_victory(event) => player.known_between(arming_event.get(), event.id.get()),
        _ => &[],
    };
    events.iter().filter(|earlier_event| {
        earlier_event.mon == event.mon && earlier_event.branch().is_some_and(|branch| branch.outcome() == VOTE)
    })
}

/// Tracks which events descend from a root event, directly or indirectly.
struct Descendants {
    root: EventId,
    /// Indexed by the offset of an event's ID from the root's. The root counts as its own descendant.
    is_descendant_by_offset: Vec<bool>,
}

impl Descendants {
    fn of(root: EventId) -> Self {
        Self { root, is_descendant_by_offset: vec![true] }
    }

    /// Records the event with the next ID, and returns whether it descends from the root.
    fn record(&mut self, event: &Event) -> bool {
        let cause = blocking_event(event).or(event.cause);
        let is_descendant = cause.is_some_and(|cause| self.contains(cause));
        self.is_descendant_by_offset.push(is_descendant);
        is_descendant
    }

    fn contains(&self, id: EventId) -> bool {
        let Some(offset) = id.get().checked_sub(self.root.get()) else { return false };
        self.is_descendant_by_offset.get(offset as usize) == Some(&true)
    }
}

/// Returns the known direct effects of an event in chronological order, followed by the victory that it led to.
pub fn effects(player: &Player, id: EventId, lang: Lang) -> Vec<Cause> {
    let Some(event) = player.known_event(id) else {
        return Vec::new();
    };
    let later_events = player.known_between(id.get(), id.get().saturating_add(MAX_SCANNED_EVENTS));
    // `Descendants` needs every event, starting directly after this one.
    if later_events.first().is_none_or(|next| next.id.get() != id.get() + 1) {
        return Vec::new();
    }

    let names = Names { player, lang };
    let mut effects: Vec<(&Event, Cause)> = Vec::new();
    let mut descendants = Descendants::of(id);
    for later_event in later_events {
        let is_descendant = descendants.record(later_event);
        if !is_descendant {
            continue;
        }

        let is_direct = direct_cause(names, later_event).is_some_and(|(cause, _)| cause.id == id);
        if later_event.kind == EventKind::Victory && !is_direct {
            // Leave room for the victory.
            effects.truncate(MAX_EFFECTS - 1);
            effects.push((later_event, cause_entry(names, later_event, false)));
            break;
        }
        if is_direct && is_listed_effect(later_event, event) {
            match effects.iter_mut().find(|(other, _)| can_merge_effects(later_event, other)) {
                Some((_, entry)) => entry.times += 1,
                None => effects.push((later_event, cause_entry(names, later_event, false))),
            }
        }
    }

    effects.truncate(MAX_EFFECTS);
    effects.into_iter().map(|(_, entry)| entry).collect()
}

fn is_listed_effect(effect: &Event, cause: &Event) -> bool {
    let is_listable = effect.kind.is_handled() || matches!(effect.kind, EventKind::Drop | EventKind::Victory);
    // List routine traffic, such as lease renewals, only if the selected event is itself routine.
    is_listable && (log::is_essential(effect) || !log::is_essential(cause))
}

fn can_merge_effects(a: &Event, b: &Event) -> bool {
    is_repeated_timer(a, b) || (a.kind == EventKind::Drop && b.kind == EventKind::Drop)
}

/// Returns the fault behind a timeout or a lost message, or the event that a violation conflicts with. It takes
/// precedence over the event's ordinary cause.
fn blocking_event(event: &Event) -> Option<EventId> {
    if event.kind == EventKind::User { None } else { event.related }
}

/// Returns an event's immediate cause, and whether that cause led to a timeout by preventing an expected message.
fn direct_cause<'p>(names: Names<'p>, event: &Event) -> Option<(&'p Event, bool)> {
    let player = names.player;
    let blocking_event = blocking_event(event);
    let recorded_cause = player.known_event(blocking_event.or(event.cause)?)?;
    let cause = match recorded_cause.kind {
        // A dropped message is listed as a cause itself, with its send as the next cause.
        EventKind::Drop => recorded_cause,
        _ => subject(player, recorded_cause),
    };

    // Reject a cause that is not earlier than its effect, so that the chain cannot loop.
    if cause.id >= event.id {
        return None;
    }
    let prevented_message = blocking_event.is_some() && event.kind == EventKind::Timer;
    Some((cause, prevented_message))
}

fn is_repeated_timer(a: &Event, b: &Event) -> bool {
    a.kind == EventKind::Timer
        && b.kind == EventKind::Timer
        && a.mon == b.mon
        && a.timer == b.timer
        && a.branch() == b.branch()
}

fn cause_entry(names: Names<'_>, event: &Event, prevented_message: bool) -> Cause {
    let lang = names.lang;
    Cause {
        event: event.id,
        at: phrase::LogAt.with("at", thousandths(event.at.as_micros())).text(lang),
        icon: log::icon(event),
        text: describe_cause(names, event, prevented_message),
        branch: event.branch(),
        missing: prevented_message,
        is_action: event.kind == EventKind::User,
        times: 1,
    }
}

fn describe_cause(names: Names<'_>, event: &Event, prevented_message: bool) -> String {
    let lang = names.lang;
    let phrase = match (event.kind, event.timer) {
        (EventKind::User, _) => return names.describe_action_event(event),
        (EventKind::Deliver, _) if prevented_message => phrase::WhyThrewAway,
        (EventKind::Deliver, _) => phrase::WhyGot,
        (EventKind::Drop, _) => phrase::WhyWasLost,
        _ if is_timeout_victory(event) => phrase::WhyWaitedVotes,
        (EventKind::Timer, Some(Timer::Election)) => phrase::WhyWaited,
        _ => phrase::WhyDid,
    };

    let mon_name = event.mon.map(|mon| names.mon(mon)).unwrap_or_default();
    let peer_name = event.peer.map(|peer| names.mon(peer)).unwrap_or_default();
    let arming_event = event.cause.and_then(|cause| names.player.known_event(cause));
    let timer_duration = arming_event.map(|arming_event| lang.span_whole(event.at.since(arming_event.at)));
    let log_text = match phrase {
        phrase::WhyDid => log::summary(names.player, event, lang),
        _ => String::new(),
    };

    phrase
        .with("mon", &mon_name)
        .with("peer", &peer_name)
        .with("message", log::message(lang, event))
        .with("length", timer_duration.unwrap_or_default())
        .with("what", &log_text)
        .text(lang)
}
