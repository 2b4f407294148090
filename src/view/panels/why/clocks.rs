//! Explains how clock skew or a clock jump affected an event.

use std::cmp::Ordering;

use monscope_core::mon::message::{Body, Paxos, PaxosOp};
use monscope_core::mon::{Branch, Span, State};
use monscope_core::sim::{Action, Event, EventDetail, EventKind};
use monscope_core::text::LocalizedText;

use crate::phrase;
use crate::wording::names::Names;

/// Returns a sentence or two to append to the event's description, or `None` if clocks had no effect.
pub(super) fn explain_clock_effect(
    names: Names<'_>,
    event: &Event,
    transition: Option<&EventDetail>,
) -> Option<LocalizedText> {
    match event.kind {
        EventKind::Timecheck => Some(explain_timecheck(names, event)),
        EventKind::Timer => explain_clock_jump(names, event),
        EventKind::Deliver => explain_lease_skew(names, event, transition?),
        EventKind::Command => {
            let EventDetail { before, after, .. } = transition?;
            let is_command_queued = after.state == State::Peon && after.waiting.len() > before.waiting.len();
            is_command_queued.then(|| phrase::WhyCommandHeld.with("mon", names.mon(after.id)))
        }
        _ => None,
    }
}

fn explain_timecheck(names: Names<'_>, event: &Event) -> LocalizedText {
    let skewed_names: Vec<String> = event.skewed().map(|mon| names.mon(mon)).collect();
    let allowed_drift = names.player.scenario().options.mon_clock_drift_allowed;
    let phrase = if skewed_names.is_empty() { phrase::WhySkewNone } else { phrase::WhySkewFound };
    phrase.with("mons", names.lang.list(&skewed_names)).with("limit", names.lang.span_fine(allowed_drift))
}

fn explain_clock_jump(names: Names<'_>, event: &Event) -> Option<LocalizedText> {
    let cause = names.player.known_event(event.related?)?;
    let Action::Clock { mon, .. } = names.player.action(cause)?.action else { return None };
    let phrase = if event.mon == Some(mon) { phrase::WhyJumpForward } else { phrase::WhyJumpBack };
    Some(phrase.with("mon", names.mon(mon)))
}

fn explain_lease_skew(names: Names<'_>, event: &Event, transition: &EventDetail) -> Option<LocalizedText> {
    let Some(Body::Paxos(Paxos { op: PaxosOp::Lease { until: lease_end, clock: leader_clock }, .. })) =
        transition.message
    else {
        return None;
    };
    let has_accepted_lease = event.branches().any(|branch| branch == Branch::HandleLease2);
    if !has_accepted_lease {
        return None;
    }

    let peon = &transition.after;
    // The leader sets the lease's end by its own clock, and the peon reads it by another.
    let lease_time_left = peon.clock.time_of(leader_clock.reading(lease_end)).since(event.at);
    let phrase = match peon.clock.cmp(&leader_clock) {
        Ordering::Equal => return None,
        Ordering::Less => phrase::WhyLeaseLong,
        Ordering::Greater if lease_time_left == Span::ZERO => phrase::WhyLeaseExpired,
        Ordering::Greater => phrase::WhyLeaseShort,
    };

    let skew_text = names.lang.span_fine(peon.clock.distance(leader_clock));
    let time_left_text = names.lang.span_fine(lease_time_left);
    Some(phrase.with("mon", names.mon(peon.id)).with("span", skew_text).with("left", time_left_text))
}
