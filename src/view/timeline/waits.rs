//! Finds and draws the timeouts that a cluster waited for during an outage, by following the chain of causes back from
//! the outage's end.

use std::cmp::Reverse;

use monscope_core::mon::{Kind, MonId, Monitor, Span, State, Time, Timer};
use monscope_core::player::Player;
use monscope_core::scenario::Concept;
use monscope_core::sim::{Event, EventKind, World};
use monscope_core::text::Phrase;

use super::picture::{LabelStyle, Layer, Picture};
use super::{FOOTER_HEIGHT, Facts, Style, TWO_LINE_FOOTER_HEIGHT, TimelineView, XRange};
use crate::draw::Anchor;
use crate::draw::text_width::text_width;
use crate::phrase;
use crate::wording::reword;

/// The minimum duration of a wait that is shown on the timeline.
const MIN_SHOWN_WAIT: Span = Span::from_secs(1);

/// The maximum number of causes followed for one outage.
const MAX_CAUSE_DEPTH: usize = 200;

/// A period of an outage that was spent waiting for a timer to fire.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Wait {
    from: Time,
    /// The time at which the timer fires, which may be in the future.
    pub to: Time,
    timer: Timer,
    /// The peers that have not replied.
    missing: Vec<MonId>,
}

/// A monitor's timer, with the times at which it was armed and at which it fires.
#[derive(Clone, Copy)]
struct Timeout {
    mon: MonId,
    timer: Timer,
    armed_at: Time,
    fires_at: Time,
}

impl Facts {
    /// Updates the list of timeouts that prolonged each outage. Finished outages are not recomputed.
    pub(super) fn update_waits(&mut self, player: &Player) {
        let (finished_count, finished_at) = self.waits_checkpoint;
        self.waits.truncate(finished_count);

        for (from, to) in self.outages_since(finished_at) {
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

    /// Returns the start and end of each outage that started at or after `since`. An ongoing outage has no end.
    fn outages_since(&self, since: Time) -> Vec<(Time, Option<Time>)> {
        let boundaries = self.writable();
        let first_index = boundaries.partition_point(|(at, _)| *at < since);

        let mut outages = Vec::new();
        for (index, &(from, is_writable)) in boundaries.iter().enumerate().skip(first_index) {
            if !is_writable {
                outages.push((from, boundaries.get(index + 1).map(|(to, _)| *to)));
            }
        }
        outages
    }
}

/// Returns the timeouts that led to `last_event` since the start of an outage, in time order.
fn waits_before(player: &Player, outage_start: Time, last_event: Option<&Event>) -> Vec<Wait> {
    let mut waits = Vec::new();
    let mut next_cause = last_event;
    for _ in 0..MAX_CAUSE_DEPTH {
        let Some(event) = next_cause else { break };
        if event.at <= outage_start {
            break;
        }

        next_cause = event.cause.and_then(|cause| player.known_event(cause));
        // The cause of a timer event is the event that armed the timer.
        if event.kind == EventKind::Timer
            && let (Some(mon), Some(timer)) = (event.mon, event.timer)
            && let Some(arming_event) = next_cause
        {
            let timeout = Timeout { mon, timer, armed_at: arming_event.at, fires_at: event.at };
            waits.extend(timer_wait(player, outage_start, timeout));
        }
    }
    waits.reverse();
    waits
}

/// Returns the waits of an ongoing outage, including the pending timer that determines the next step.
fn ongoing_waits(player: &Player, outage_start: Time) -> Vec<Wait> {
    let Some(timeout) = deciding_timeout(player.world()) else {
        return Vec::new();
    };

    let events = player.known();
    let earlier_events = &events[..events.partition_point(|event| event.at <= timeout.armed_at)];
    let arming_event = earlier_events.iter().rfind(|event| event.mon == Some(timeout.mon) && event.kind.is_handled());

    let mut waits = waits_before(player, outage_start, arming_event);
    waits.extend(timer_wait(player, outage_start, timeout));
    waits
}

/// Returns the pending timeout of the candidate with the most acks or, without one, the timeout that fires first.
fn deciding_timeout(world: &World) -> Option<Timeout> {
    let is_running = |monitor: &&Monitor| {
        let process = world.process(monitor.id);
        process.up && process.paused_by.is_none()
    };
    let timeouts = world.monitors().iter().filter(is_running).filter_map(pending_timeout);
    let (_, timeout) = timeouts.min_by_key(|(ack_count, timeout)| (Reverse(*ack_count), timeout.fires_at))?;
    Some(timeout)
}

/// Returns the number of acks that a monitor holds as a candidate, and the timeout that would end its current state.
fn pending_timeout(monitor: &Monitor) -> Option<(usize, Timeout)> {
    let (ack_count, timers): (usize, &[Timer]) = match monitor.state {
        State::Electing if monitor.elector.electing_me() => (monitor.elector.acked_me().len(), &[Timer::Election]),
        State::Peon => (0, &[Timer::LeaseTimeout]),
        State::Leader => (0, &[Timer::Collect, Timer::Accept, Timer::LeaseAck]),
        State::Probing => (0, &[Timer::Probe]),
        _ => return None,
    };
    let (timer, armed) = timers.iter().find_map(|timer| Some((*timer, monitor.armed(*timer)?)))?;
    Some((ack_count, Timeout { mon: monitor.id, timer, armed_at: armed.at - armed.length, fires_at: armed.at }))
}

/// Returns the wait for a monitor's timer, or `None` if it is too short to show.
fn timer_wait(player: &Player, outage_start: Time, timeout: Timeout) -> Option<Wait> {
    let from = timeout.armed_at.max(outage_start);
    if timeout.fires_at.since(from) < MIN_SHOWN_WAIT {
        return None;
    }
    Some(Wait { from, to: timeout.fires_at, timer: timeout.timer, missing: unresponsive_peers(player, timeout) })
}

/// Returns the peers that were sent a request by `mon` and did not reply while its timer was running.
fn unresponsive_peers(player: &Player, Timeout { mon, timer, armed_at, fires_at }: Timeout) -> Vec<MonId> {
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
        events[count_before(armed_at)..count_before(fires_at)]
            .iter()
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

impl TimelineView<'_> {
    /// Returns the waits that overlap the range `from..to`.
    pub(super) fn waits_in(&self, from: Time, to: Time) -> impl Iterator<Item = &Wait> {
        let waits = if self.facts.hidden.contains(Concept::Timers) { &[] } else { self.facts.waits() };
        let first_index = waits.partition_point(|wait| wait.to <= from);
        let until = self.facts.until;
        // Skip a wait that has only just begun, because it may end early.
        let is_shown = move |wait: &&Wait| wait.to.min(until).since(wait.from) >= MIN_SHOWN_WAIT;
        waits[first_index..].iter().take_while(move |wait| wait.from < to).filter(is_shown)
    }

    /// Draws a bracket below each wait, with its duration and reason. The part in the future is dashed.
    pub(super) fn draw_waits(&self, picture: &mut Picture, from_x: f32, to_x: f32) {
        let gap_below_lanes =
            if self.style == Style::Full { self.heights.footer_height - FOOTER_HEIGHT + 5.0 } else { 6.0 };
        let y = self.heights.bottom + gap_below_lanes;

        for wait in self.waits_in(self.time(from_x), self.time(to_x).just_after()) {
            let (start_x, end_x) = (self.x(wait.from), self.x(wait.to));
            let now_x = self.x(wait.to.min(self.facts.until));
            picture.add_stroke(Layer::Wait, [start_x, y, now_x, y]);
            picture.add_stroke(Layer::Wait, [start_x, y - 4.0, start_x, y + 0.6]);
            if now_x < end_x {
                picture.add_stroke(Layer::RemainingWait, [now_x, y, end_x, y]);
            }
            picture.add_stroke(Layer::Wait, [end_x, y - 4.0, end_x, y + 0.6]);

            self.draw_wait_label(picture, wait, (start_x, end_x), y);
        }
    }

    /// Writes a wait's duration and the longest reason that fits below its bracket, which is at `y`.
    fn draw_wait_label(&self, picture: &mut Picture, wait: &Wait, x_range: XRange, y: f32) {
        let (left, right) = self.clip_to_viewport(x_range);
        let center_x = (left + right) / 2.0;
        let fits = |label: &String| text_width(label, 12.0, false, self.viewport.text_scale) + 8.0 < right - left;
        let duration_text = self.lang.span_whole(wait.to.since(wait.from));
        let reasons = self.wait_reasons(wait);

        let has_two_lines = self.style != Style::Full && self.heights.footer_height >= TWO_LINE_FOOTER_HEIGHT;
        if has_two_lines {
            if fits(&duration_text) {
                picture.add_text((center_x, y + 14.0), Anchor::Middle, LabelStyle::Wait, duration_text);
            }
            if let Some(reason) = reasons.into_iter().find(fits) {
                picture.add_text((center_x, y + 29.0), Anchor::Middle, LabelStyle::Wait, reason);
            }
            return;
        }

        let prefix_duration =
            |reason: &String| phrase::WaitLabel.with("span", &duration_text).with("reason", reason).text(self.lang);
        if let Some(label) = reasons.iter().map(prefix_duration).chain([duration_text.clone()]).find(fits) {
            picture.add_text((center_x, y + 14.0), Anchor::Middle, LabelStyle::Wait, label);
        }
    }

    /// Returns alternative descriptions of a wait, from the longest to the shortest.
    fn wait_reasons(&self, wait: &Wait) -> Vec<String> {
        let format_name = |mon: &MonId| {
            let name = self.facts.names.get(mon.index()).map_or("?", String::as_str);
            phrase::Mon.with("mon", name).text(self.lang)
        };
        let missing_names: Vec<String> = wait.missing.iter().map(format_name).collect();

        let phrases: &[Phrase] = match (wait.timer, missing_names.len()) {
            (Timer::LeaseTimeout, _) => &[phrase::WaitLease, phrase::WaitLeaseShort, phrase::WaitLeaseWord],
            (Timer::Election, 0) => &[phrase::WaitElection, phrase::WaitElectionShort, phrase::WaitElectionWord],
            (Timer::Election, 1) => &[phrase::WaitVote, phrase::WaitElectionShort, phrase::WaitElectionWord],
            (Timer::Election, _) => &[phrase::WaitVotes, phrase::WaitElectionShort, phrase::WaitElectionWord],
            (Timer::Probe, _) => &[phrase::WaitProbe, phrase::WaitProbeShort],
            (_, 0) => return Vec::new(),
            _ => &[phrase::WaitAnswer, phrase::WaitAnswerShort],
        };
        let name_list = self.lang.list(&missing_names);
        phrases
            .iter()
            .map(|phrase| reword(*phrase, self.facts.hidden).with("mons", &name_list).text(self.lang))
            .collect()
    }
}
