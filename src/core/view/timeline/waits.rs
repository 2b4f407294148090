//! Finds and draws the timeouts that a cluster waited for during an outage, by following the chain of causes back from
//! the outage's end.

use std::cmp::Reverse;

use super::picture::{Layer, Picture, TextLook};
use super::{COMPACT_FOOT, FOOT, Facts, Strip, Style};
use crate::mon::{Kind, MonId, Monitor, Span, State, Time, Timer};
use crate::player::Player;
use crate::sim::{Event, EventKind};
use crate::view::draw::Anchor;
use crate::view::draw::text_width::text_width;
use crate::view::wording::Phrase;

/// Shorter waits need no explanation.
const WORTH: Span = Span::from_secs(1);

/// The maximum number of causes followed for one outage.
const CAUSES_MAX: usize = 200;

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
    /// Updates the waits. Those of a finished outage are computed only once.
    pub(super) fn find_waits(&mut self, player: &Player) {
        let (settled, over) = self.over;
        self.waits.truncate(settled);
        let writable = self.writable();
        let new = &writable[writable.partition_point(|(at, _)| *at < over)..];
        let ends = new.iter().skip(1).map(|(at, _)| Some(*at));
        let outages = new.iter().zip(ends.chain([None]));
        let outages = outages.filter(|((_, writable), _)| !writable);
        let outages: Vec<_> = outages.map(|((from, _), to)| (*from, to)).collect();
        for (from, to) in outages {
            if let Some(to) = to {
                let known = player.known();
                let end = known.partition_point(|event| event.at <= to);
                self.waits.extend(waits(player, from, known[..end].last()));
                self.over = (self.waits.len(), to);
            } else {
                self.waits.extend(waits_so_far(player, from));
            }
        }
    }
}

/// Returns the waits between the start of an outage and the event `end`, in time order.
fn waits(player: &Player, begin: Time, end: Option<&Event>) -> Vec<Wait> {
    let mut waits = Vec::new();
    let mut next = end;
    for _ in 0..CAUSES_MAX {
        let Some(event) = next.filter(|event| event.at > begin) else {
            break;
        };
        next = event.cause.and_then(|cause| player.known_event(cause));
        if let (EventKind::Timer, Some(timer), Some(mon), Some(armed)) = (event.kind, event.timer, event.mon, next) {
            waits.extend(wait(player, begin, (mon, timer), (armed.at, event.at)));
        }
    }
    waits.reverse();
    waits
}

/// Returns the waits of an ongoing outage, including the pending timer that determines the next step.
fn waits_so_far(player: &Player, begin: Time) -> Vec<Wait> {
    let world = player.world();
    let running = |m: &&Monitor| {
        let process = world.process(m.id);
        process.up && process.paused_by.is_none()
    };
    let timers = world.monitors().iter().filter(running).filter_map(|m| {
        let (votes, timers): (_, &[Timer]) = match m.state {
            State::Electing if m.elector.electing_me() => (m.elector.acked_me().len(), &[Timer::Election]),
            State::Peon => (0, &[Timer::LeaseTimeout]),
            State::Leader => (0, &[Timer::Collect, Timer::Accept, Timer::LeaseAck]),
            State::Probing => (0, &[Timer::Probe]),
            _ => return None,
        };
        let (timer, armed) = timers.iter().find_map(|t| Some((*t, m.armed(*t)?)))?;
        Some((Reverse(votes), armed.at, armed.length, m.id, timer))
    });
    let deciding = timers.min_by_key(|(votes, at, ..)| (*votes, *at));
    let Some((_, due, length, mon, timer)) = deciding else {
        return Vec::new();
    };
    let armed = Time(due.0.saturating_sub(length.0));
    let known = player.known();
    let before = &known[..known.partition_point(|event| event.at <= armed)];
    let armed_by = before.iter().rfind(|event| event.mon == Some(mon) && event.kind.is_handled());
    let mut waits = waits(player, begin, armed_by);
    waits.extend(wait(player, begin, (mon, timer), (armed, due)));
    waits
}

/// Returns the wait for a monitor's timer, or `None` if it is too short to show.
fn wait(player: &Player, begin: Time, (mon, timer): (MonId, Timer), (armed, to): (Time, Time)) -> Option<Wait> {
    let from = armed.max(begin);
    (to.since(from) >= WORTH).then(|| Wait { from, to, timer, missing: missing(player, (mon, timer), (armed, to)) })
}

fn missing(player: &Player, (mon, timer): (MonId, Timer), (armed, to): (Time, Time)) -> Vec<MonId> {
    let (question, answer) = match timer {
        Timer::Election => (Kind::Propose, Kind::Ack),
        Timer::Collect => (Kind::Collect, Kind::Last),
        Timer::Accept => (Kind::Begin, Kind::Accept),
        Timer::LeaseAck => (Kind::Lease, Kind::LeaseAck),
        _ => return Vec::new(),
    };
    let known = player.known();
    let before = |at| known.partition_point(|event| event.at < at);
    let peers = |kind: EventKind, message: Kind| {
        let events = known[before(armed)..before(to)].iter();
        events
            .filter(move |e| e.kind == kind && e.mon == Some(mon) && e.message == Some(message))
            .filter_map(|event| event.peer)
    };
    let mut missing: Vec<MonId> = peers(EventKind::Send, question).collect();
    missing.sort_by_cached_key(|mon| u64::from(mon.0));
    missing.dedup();
    for answered in peers(EventKind::Deliver, answer) {
        missing.retain(|peer| *peer != answered);
    }
    missing
}

impl Strip<'_> {
    /// Returns the waits that overlap the range `from..to`.
    pub(super) fn waits_in(&self, from: Time, to: Time) -> impl Iterator<Item = &Wait> {
        let waits = self.facts.waits();
        let first = waits.partition_point(|wait| wait.to <= from);
        let until = self.facts.until;
        let latest = if self.hides_forecast { self.facts.now } else { Time(u64::MAX) };
        // Skip a wait that has only just begun, because it may end early.
        let counts = move |wait: &&Wait| wait.to.min(until).since(wait.from) >= WORTH && wait.to <= latest;
        waits[first..].iter().take_while(move |wait| wait.from < to).filter(counts)
    }

    /// Draws a bracket below each wait, with its duration and reason. The part in the future is dashed.
    pub(super) fn waits(&self, picture: &mut Picture, from: f32, to: f32) {
        let h = self.heights;
        let y = h.bottom + if self.style == Style::Full { h.foot - FOOT + 5.0 } else { 6.0 };
        for wait in self.waits_in(self.time(from), self.time(to) + Span(1)) {
            let (x, end) = (self.x(wait.from), self.x(wait.to));
            let now = self.x(wait.to.min(self.facts.until));
            picture.stroke(Layer::Wait, [x, y, now, y]);
            picture.stroke(Layer::Wait, [x, y - 4.0, x, y + 0.6]);
            if now < end {
                picture.stroke(Layer::WaitToCome, [now, y, end, y]);
            }
            picture.stroke(Layer::Wait, [end, y - 4.0, end, y + 0.6]);
            let span = self.lang.span_whole(wait.to.since(wait.from));
            let (left, right) = self.in_sight((x, end));
            let fits = |words: &String| text_width(words, 12.0, false, self.room.text) + 8.0 < right - left;
            let middle = (left + right) / 2.0;
            let reasons = self.reasons(wait);
            if self.style != Style::Full && h.foot >= COMPACT_FOOT.1 {
                for (words, y) in [(Some(span).filter(fits), y + 14.0), (reasons.into_iter().find(fits), y + 29.0)] {
                    words
                        .into_iter()
                        .for_each(|words| picture.text((middle, y), Anchor::Middle, TextLook::Wait, words));
                }
                continue;
            }
            let with_span =
                |reason: &String| Phrase::WaitLabel.with("span", &span).with("reason", reason).text(self.lang);
            if let Some(words) = reasons.iter().map(with_span).chain([span.clone()]).find(fits) {
                picture.text((middle, y + 14.0), Anchor::Middle, TextLook::Wait, words);
            }
        }
    }

    /// Returns alternative descriptions of a wait, from the longest to the shortest.
    fn reasons(&self, wait: &Wait) -> Vec<String> {
        let name = |mon: &MonId| {
            let name = self.facts.names.get(mon.index());
            let name = name.map_or("?", String::as_str);
            Phrase::Mon.with("mon", name).text(self.lang)
        };
        let missing: Vec<String> = wait.missing.iter().map(name).collect();
        let phrases: &[Phrase] = match (wait.timer, missing.len()) {
            (Timer::LeaseTimeout, _) => &[Phrase::WaitLease, Phrase::WaitLeaseShort, Phrase::WaitLeaseWord],
            (Timer::Election, 0) => &[Phrase::WaitElection, Phrase::WaitElectionShort, Phrase::WaitElectionWord],
            (Timer::Election, 1) => &[Phrase::WaitVote, Phrase::WaitElectionShort, Phrase::WaitElectionWord],
            (Timer::Election, _) => &[Phrase::WaitVotes, Phrase::WaitElectionShort, Phrase::WaitElectionWord],
            (Timer::Probe, _) => &[Phrase::WaitProbe, Phrase::WaitProbeShort],
            (_, 0) => return Vec::new(),
            _ => &[Phrase::WaitAnswer, Phrase::WaitAnswerShort],
        };
        let mons = self.lang.list(&missing);
        phrases.iter().map(|phrase| phrase.with("mons", &mons).text(self.lang)).collect()
    }
}
