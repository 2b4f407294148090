//! Lists the main events of the current election, which the Why panel shows during playback.

use super::causes::{Cause, cause_entry};
use crate::mon::Kind;
use crate::mon::branches::VOTE;
use crate::player::Player;
use crate::player::phases::Phases;
use crate::sim::{Event, EventKind};
use crate::text::{Lang, Phrase};
use crate::view::inspect::fields::Names;
use crate::view::log;
use crate::view::phase_bar::PhaseBar;

/// Returns the main events so far of the election that the phase bar shows, in time order. These are the triggering
/// action, the first timeout, and the leading candidate's proposal, acks and victory.
pub fn milestones(player: &Player, phases: &Phases, lang: Lang) -> Vec<Cause> {
    let phase_bar = PhaseBar::new(player, phases);
    let Some(first_unsteady_segment) = phase_bar.segments.iter().find(|segment| !segment.kind.is_steady()) else {
        return Vec::new();
    };
    let (all_phases, phase_range, last_event_id) =
        (phases.all(), phases.round_indices(first_unsteady_segment.index), player.world().last_event());
    let end_event_id =
        all_phases.get(phase_range.end).map_or(last_event_id, |next| next.first_event.min(last_event_id));
    let events = player.known_between(all_phases[phase_range.start].first_event.saturating_sub(1), end_event_id);
    let candidate_events = || events.iter().filter(|event| event.mon == phase_bar.candidate);
    let find_last_send =
        |kind| candidate_events().rfind(|event| event.kind == EventKind::Send && event.message == Some(kind));
    let is_in_shown_partition =
        |event: &Event| phase_bar.side.is_empty() || event.mon.is_some_and(|mon| phase_bar.side.contains(&mon));

    let action = events.iter().find(|event| event.kind == EventKind::User);
    let timeout = events.iter().find(|event| {
        event.kind == EventKind::Timer && event.state != event.state_before && is_in_shown_partition(event)
    });
    let acks = candidate_events().filter(|event| event.branches().any(|branch| branch.outcome() == VOTE));
    let key_events = [action, timeout, find_last_send(Kind::Propose), find_last_send(Kind::Victory)]
        .into_iter()
        .flatten()
        .chain(acks);

    let names = Names { player, lang };
    let describe = |event: &Event| {
        let mut entry = cause_entry(names, event, false);
        if let (EventKind::Send, Some(mon)) = (event.kind, event.mon) {
            let message = log::message(lang, event);
            entry.words = Phrase::MilestoneSent.with("mon", names.mon(mon)).with("message", message).text(lang);
        }
        entry
    };
    let mut entries: Vec<Cause> = key_events.map(describe).collect();
    entries.sort_by_cached_key(|entry| u64::from(entry.event.get()));
    entries
}
