//! Finds and draws the timeouts that a cluster waited for during an outage, by following the chain of causes back from
//! the outage's end.

use std::cmp::Reverse;

use super::picture::{Layer, Picture, TextLook};
use super::{COMPACT_FOOTER_HEIGHTS, FOOTER_HEIGHT, Facts, Strip, Style};
use crate::mon::{Kind, MonId, Monitor, Span, State, Time, Timer};
use crate::player::Player;
use crate::sim::{Event, EventKind};
use crate::view::draw::Anchor;
use crate::view::draw::text_width::text_width;
use crate::view::wording::Phrase;

/// The minimum duration of a wait that is shown on the timeline.
const MIN_SHOWN_WAIT: Span = Span::from_secs(1);

/// The maximum number of causes followed for one outage.
const MAX_CAUSE_DEPTH: usize = 200;

/// A period of an outage that was spent waiting for a timer to fire.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Wait {
    pub from: Time,
    /// The time at which the timer fires, which may be in the future.
    pub to: Time,
    pub timer: Timer,
    /// The peers that have not replied.
    pub missing: Vec<MonId>,
}

impl Facts {
    /// Updates the list of timeouts that prolonged each outage. Finished outages are not recomputed.
    pub(super) fn update_waits(&mut self, player: &Player) {
        let (finished_count, finished_at) = self.waits_checkpoint;
        self.waits.truncate(finished_count);
        let outage_boundaries = self.writable();
        let transitions = &outage_boundaries[outage_boundaries.partition_point(|(at, _)| *at < finished_at)..];
        let end_times = transitions.iter().skip(1).map(|(at, _)| Some(*at));
        let outages = transitions.iter().zip(end_times.chain([None]));
        let outages = outages.filter(|((_, is_writable), _)| !is_writable);
        let outages: Vec<_> = outages.map(|((from, _), to)| (*from, to)).collect();
        for (from, to) in outages {
            if let Some(to) = to {
                let events = player.known();
                let end_index = events.partition_point(|event| event.at <= to);
                self.waits.extend(waits_before(player, from, events[..end_index].last()));
                self.waits_checkpoint = (self.waits.len(), to);
            } else {
                self.waits.extend(ongoing_waits(player, from));
            }
        }
    }
}

/// Returns the timeouts that led to `last_event` since the start of an outage, in time order.
fn waits_before(player: &Player, outage_start: Time, last_event: Option<&Event>) -> Vec<Wait> {
    let mut waits = Vec::new();
    let mut next_cause = last_event;
    for _ in 0..MAX_CAUSE_DEPTH {
        let Some(event) = next_cause.filter(|event| event.at > outage_start) else {
            break;
        };
        next_cause = event.cause.and_then(|cause| player.known_event(cause));
        if let (EventKind::Timer, Some(timer), Some(mon), Some(arming_event)) =
            (event.kind, event.timer, event.mon, next_cause)
        {
            waits.extend(timer_wait(player, outage_start, (mon, timer), (arming_event.at, event.at)));
        }
    }
    waits.reverse();
    waits
}

/// Returns the waits of an ongoing outage, including the pending timer that determines the next step.
fn ongoing_waits(player: &Player, outage_start: Time) -> Vec<Wait> {
    let world = player.world();
    let is_running = |monitor: &&Monitor| {
        let process = world.process(monitor.id);
        process.up && process.paused_by.is_none()
    };
    let timers = world.monitors().iter().filter(is_running).filter_map(|monitor| {
        let (ack_count, timers): (_, &[Timer]) = match monitor.state {
            State::Electing if monitor.elector.electing_me() => (monitor.elector.acked_me().len(), &[Timer::Election]),
            State::Peon => (0, &[Timer::LeaseTimeout]),
            State::Leader => (0, &[Timer::Collect, Timer::Accept, Timer::LeaseAck]),
            State::Probing => (0, &[Timer::Probe]),
            _ => return None,
        };
        let (timer, armed) = timers.iter().find_map(|timer| Some((*timer, monitor.armed(*timer)?)))?;
        Some((Reverse(ack_count), armed.at, armed.length, monitor.id, timer))
    });
    let deciding_timer = timers.min_by_key(|(ack_count, at, ..)| (*ack_count, *at));
    let Some((_, fires_at, timeout, mon, timer)) = deciding_timer else {
        return Vec::new();
    };
    let armed_at = Time(fires_at.0.saturating_sub(timeout.0));
    let events = player.known();
    let earlier_events = &events[..events.partition_point(|event| event.at <= armed_at)];
    let arming_event = earlier_events.iter().rfind(|event| event.mon == Some(mon) && event.kind.is_handled());
    let mut waits = waits_before(player, outage_start, arming_event);
    waits.extend(timer_wait(player, outage_start, (mon, timer), (armed_at, fires_at)));
    waits
}

/// Returns the wait for a monitor's timer, or `None` if it is too short to show.
fn timer_wait(
    player: &Player,
    outage_start: Time,
    (mon, timer): (MonId, Timer),
    (armed_at, fires_at): (Time, Time),
) -> Option<Wait> {
    let from = armed_at.max(outage_start);
    (fires_at.since(from) >= MIN_SHOWN_WAIT).then(|| Wait {
        from,
        to: fires_at,
        timer,
        missing: unresponsive_peers(player, (mon, timer), (armed_at, fires_at)),
    })
}

/// Returns the peers that were sent a request by `mon` and did not reply while its timer was running.
fn unresponsive_peers(player: &Player, (mon, timer): (MonId, Timer), (armed_at, fires_at): (Time, Time)) -> Vec<MonId> {
    let (request, reply) = match timer {
        Timer::Election => (Kind::Propose, Kind::Ack),
        Timer::Collect => (Kind::Collect, Kind::Last),
        Timer::Accept => (Kind::Begin, Kind::Accept),
        Timer::LeaseAck => (Kind::Lease, Kind::LeaseAck),
        _ => return Vec::new(),
    };
    let events = player.known();
    let count_before = |at| events.partition_point(|event| event.at < at);
    let peers_with_event = |kind: EventKind, message: Kind| {
        let events = events[count_before(armed_at)..count_before(fires_at)].iter();
        events
            .filter(move |event| event.kind == kind && event.mon == Some(mon) && event.message == Some(message))
            .filter_map(|event| event.peer)
    };
    let mut pending_peers: Vec<MonId> = peers_with_event(EventKind::Send, request).collect();
    pending_peers.sort_by_cached_key(|mon| u64::from(mon.0));
    pending_peers.dedup();
    for responder in peers_with_event(EventKind::Deliver, reply) {
        pending_peers.retain(|peer| *peer != responder);
    }
    pending_peers
}

impl Strip<'_> {
    /// Returns the waits that overlap the range `from..to`.
    pub(super) fn waits_in(&self, from: Time, to: Time) -> impl Iterator<Item = &Wait> {
        let waits = self.facts.waits();
        let first_index = waits.partition_point(|wait| wait.to <= from);
        let until = self.facts.until;
        let latest_shown_end = if self.hides_unfinished_waits { self.facts.now } else { Time(u64::MAX) };
        // Skip a wait that has only just begun, because it may end early.
        let is_shown =
            move |wait: &&Wait| wait.to.min(until).since(wait.from) >= MIN_SHOWN_WAIT && wait.to <= latest_shown_end;
        waits[first_index..].iter().take_while(move |wait| wait.from < to).filter(is_shown)
    }

    /// Draws a bracket below each wait, with its duration and reason. The part in the future is dashed.
    pub(super) fn draw_waits(&self, picture: &mut Picture, from_x: f32, to_x: f32) {
        let heights = self.heights;
        let y =
            heights.bottom + if self.style == Style::Full { heights.footer_height - FOOTER_HEIGHT + 5.0 } else { 6.0 };
        for wait in self.waits_in(self.time(from_x), self.time(to_x) + Span(1)) {
            let (start_x, end_x) = (self.x(wait.from), self.x(wait.to));
            let now_x = self.x(wait.to.min(self.facts.until));
            picture.add_stroke(Layer::Wait, [start_x, y, now_x, y]);
            picture.add_stroke(Layer::Wait, [start_x, y - 4.0, start_x, y + 0.6]);
            if now_x < end_x {
                picture.add_stroke(Layer::WaitToCome, [now_x, y, end_x, y]);
            }
            picture.add_stroke(Layer::Wait, [end_x, y - 4.0, end_x, y + 0.6]);
            let duration_text = self.lang.span_whole(wait.to.since(wait.from));
            let (left, right) = self.clip_to_viewport((start_x, end_x));
            let fits = |label: &String| text_width(label, 12.0, false, self.viewport.text) + 8.0 < right - left;
            let center_x = (left + right) / 2.0;
            let wait_reasons = self.wait_reasons(wait);
            if self.style != Style::Full && heights.footer_height >= COMPACT_FOOTER_HEIGHTS.1 {
                for (label, y) in
                    [(Some(duration_text).filter(fits), y + 14.0), (wait_reasons.into_iter().find(fits), y + 29.0)]
                {
                    label
                        .into_iter()
                        .for_each(|label| picture.add_text((center_x, y), Anchor::Middle, TextLook::Wait, label));
                }
                continue;
            }
            let prefix_duration =
                |reason: &String| Phrase::WaitLabel.with("span", &duration_text).with("reason", reason).text(self.lang);
            if let Some(label) = wait_reasons.iter().map(prefix_duration).chain([duration_text.clone()]).find(fits) {
                picture.add_text((center_x, y + 14.0), Anchor::Middle, TextLook::Wait, label);
            }
        }
    }

    /// Returns alternative descriptions of a wait, from the longest to the shortest.
    fn wait_reasons(&self, wait: &Wait) -> Vec<String> {
        let format_name = |mon: &MonId| {
            let name = self.facts.names.get(mon.index());
            let name = name.map_or("?", String::as_str);
            Phrase::Mon.with("mon", name).text(self.lang)
        };
        let missing_names: Vec<String> = wait.missing.iter().map(format_name).collect();
        let phrases: &[Phrase] = match (wait.timer, missing_names.len()) {
            (Timer::LeaseTimeout, _) => &[Phrase::WaitLease, Phrase::WaitLeaseShort, Phrase::WaitLeaseWord],
            (Timer::Election, 0) => &[Phrase::WaitElection, Phrase::WaitElectionShort, Phrase::WaitElectionWord],
            (Timer::Election, 1) => &[Phrase::WaitVote, Phrase::WaitElectionShort, Phrase::WaitElectionWord],
            (Timer::Election, _) => &[Phrase::WaitVotes, Phrase::WaitElectionShort, Phrase::WaitElectionWord],
            (Timer::Probe, _) => &[Phrase::WaitProbe, Phrase::WaitProbeShort],
            (_, 0) => return Vec::new(),
            _ => &[Phrase::WaitAnswer, Phrase::WaitAnswerShort],
        };
        let name_list = self.lang.list(&missing_names);
        phrases.iter().map(|phrase| phrase.with("mons", &name_list).text(self.lang)).collect()
    }
}
