//! Lists the main events of the current election, which the Why panel shows during playback.

use super::causes::{Cause, cause_entry};
use crate::mon::Kind;
use crate::mon::branches::VOTE;
use crate::player::Player;
use crate::player::phases::Phases;
use crate::sim::{Event, EventKind};
use crate::text::{Lang, Strings};
use crate::view::inspect::fields::Names;
use crate::view::log;
use crate::view::phase_bar::PhaseBar;

/// Returns the main events so far of the election that the phase bar shows, in time order. These are the triggering
/// action, the first timeout, and the leading candidate's proposal, acks and victory.
pub fn milestones(player: &Player, phases: &Phases, lang: Lang) -> Vec<Cause> {
    let bar = PhaseBar::new(player, phases);
    let Some(first) = bar.segments.iter().find(|segment| !segment.kind.is_steady()) else { return Vec::new() };
    let (all_phases, round, last_event) = (phases.all(), phases.round_at(first.index), player.world().last_event());
    let end = all_phases.get(round.end).map_or(last_event, |next| next.first_event.min(last_event));
    let events = player.known_between(all_phases[round.start].first_event.saturating_sub(1), end);
    let candidate_events = || events.iter().filter(|event| event.mon == bar.candidate);
    let last_send =
        |kind| candidate_events().rfind(|event| event.kind == EventKind::Send && event.message == Some(kind));
    let is_on_side = |event: &Event| bar.side.is_empty() || event.mon.is_some_and(|mon| bar.side.contains(&mon));

    let action = events.iter().find(|event| event.kind == EventKind::User);
    let timeout = events.iter().find(|it| it.kind == EventKind::Timer && it.state != it.state_before && is_on_side(it));
    let acks = candidate_events().filter(|event| event.branches().any(|branch| branch.outcome() == VOTE));
    let key_events =
        [action, timeout, last_send(Kind::Propose), last_send(Kind::Victory)].into_iter().flatten().chain(acks);

    let names = Names { player, lang };
    let describe = |event: &Event| {
        let mut line = cause_entry(names, event, false);
        if let (EventKind::Send, Some(mon)) = (event.kind, event.mon) {
            let message = log::message(lang, event);
            line.words = Strings::MilestoneSent.with("mon", names.mon(mon)).with("message", message).text(lang);
        }
        line
    };
    let mut lines: Vec<Cause> = key_events.map(describe).collect();
    lines.sort_by_cached_key(|line| u64::from(line.event.get()));
    lines
}
