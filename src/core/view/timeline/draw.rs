//! Draws the outages, lanes and messages in a horizontal range of the timeline.

use super::facts::{Fate, Flight, Step};
use super::picture::{Layer, Picture, TextLook};
use super::scale::SUB;
use super::{FOOT, Family, Strip, Style};
use crate::mon::{MonId, Span, State, Time};
use crate::view::draw::text_width::text_width;
use crate::view::draw::{Anchor, Point};
use crate::view::wording::Phrase;

/// The width in pixels of the columns in which dense messages are counted. A column with more than one message per
/// pixel is drawn as a bar.
const COLUMN: i64 = 3;
const CROWD: usize = COLUMN as usize;

/// The width in pixels of the tiles in which message density is measured. Only dense tiles use bars, because elsewhere
/// arrows that start together fan out and stay readable. Tiles are aligned to time zero, so scrolling does not change
/// the result.
const STRETCH: i64 = 1_023;
const ARROWS: usize = 1_000;

/// A message's arrow: one line, or two if the message was held, with a cross where it was held or lost.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Arrow {
    first: Option<(Point, Point)>,
    second: Option<(Point, Point)>,
    cross: Option<Point>,
}

impl Arrow {
    pub(super) fn lines(self) -> impl Iterator<Item = (Point, Point)> {
        [self.first, self.second].into_iter().flatten()
    }
}

/// How far to the left of the requested range lanes are drawn, in pixels.
const BEFORE: f32 = 30.0;

/// Caches the time at the right edge of each pixel, for use by all lanes.
struct Pixels {
    first: f32,
    ends: Vec<Time>,
}

impl Pixels {
    /// Returns the time and the position of the right edge of the pixel that contains `x`.
    fn end_of(&mut self, strip: &Strip<'_>, x: f32) -> (Time, f32) {
        let place = (x - self.first).max(0.0) as usize;
        let end = |place: usize| self.first + (place + 1) as f32;
        for next in self.ends.len()..=place {
            self.ends.push(strip.time(end(next)));
        }
        (self.ends[place], end(place))
    }
}

impl Strip<'_> {
    /// Draws the range `from..to`, given in pixels from the left edge.
    pub fn picture(&self, from: f32, to: f32) -> Picture {
        let mut picture = Picture::default();
        self.outages(&mut picture, from, to);
        let mut pixels = Pixels { first: from - BEFORE, ends: Vec::new() };
        if self.style == Style::Bar {
            self.leaders(&mut picture, from, to);
        } else {
            for lane in 0..self.facts.monitors() {
                self.lane(&mut picture, &mut pixels, MonId(lane as u8), (from, to));
            }
        }
        match self.style {
            Style::Compact | Style::Bar => self.waits(&mut picture, from, to),
            Style::Aligned { has_axis: true } => self.axis(&mut picture, from, to),
            Style::Aligned { has_axis: false } | Style::Full => {}
        }
        if !self.is_detailed() {
            return picture;
        }
        if let Some(axis) = self.scale.phases {
            let flights = self.facts.flights_in(self.time(0.0), self.time(to));
            flights.filter(|flight| axis.shows(flight)).for_each(|flight| self.message(&mut picture, flight));
            self.marks(&mut picture, from, to);
            return picture;
        }
        self.arrows(&mut picture, from, to);
        self.marks(&mut picture, from, to);
        self.waits(&mut picture, from, to);
        self.axis(&mut picture, from, to);
        picture
    }

    /// Draws only the messages of a causal [`Family`].
    pub fn family(&self, family: &Family, from: f32, to: f32) -> Picture {
        let mut picture = Picture::default();
        let (start, end) = (self.time(from), self.time(to));
        for flight in self.facts.flights_in(start, end) {
            if family.has(flight.send) && family.has(flight.last) {
                self.message(&mut picture, flight);
            }
        }
        picture
    }

    /// Clips a horizontal range to the viewport. Labels must stay inside it, because a truncated label can mislead.
    pub(super) fn in_sight(&self, (x, end): Point) -> Point {
        (x.max(0.0), end.min(self.room.width))
    }

    /// Whether the whole range `x..end` is inside the viewport.
    pub(super) fn is_in_sight(&self, x: f32, end: f32) -> bool {
        self.in_sight((x, end)) == (x, end)
    }


    fn outages(&self, picture: &mut Picture, from: f32, to: f32) {
        let writable = self.facts.writable();
        let start = self.time(from);
        let first = writable.partition_point(|(at, _)| *at <= start);
        for place in first.saturating_sub(1)..writable.len() {
            let (at, is_writable) = writable[place];
            let x = self.x(at);
            if x > to {
                break;
            }
            if is_writable {
                continue;
            }
            let until = writable.get(place + 1).map(|(next, _)| *next);
            let end = until.unwrap_or(self.facts.until);
            // An undisturbed first election does not count as an outage.
            let start = if place == 0 { self.facts.startup_limit.max(at) } else { at };
            if end <= start && start > at {
                continue;
            }
            let stretch = (self.x(start), self.x(end));
            self.outage(picture, stretch, (from, to));
            // If the waits have no row of their own, their labels replace the outage's.
            let is_told = self.heights.foot <= FOOT && self.waits_in(at, end).next().is_some();
            let has_room =
                !self.room.bare && !matches!(self.style, Style::Aligned { .. }) && self.scale.phases.is_none();
            if has_room && !self.facts.is_recorded() && !is_told {
                self.outage_words(picture, stretch, until.map(|until| until.since(start)));
            }
        }
    }

    /// Draws the single bar of [`Style::Bar`], which shows each leader's term.
    fn leaders(&self, picture: &mut Picture, from: f32, to: f32) {
        let (writable, h) = (self.facts.writable(), self.heights);
        let first = writable.partition_point(|(at, _)| *at <= self.time(from)).saturating_sub(1);
        for (index, (at, _)) in writable.iter().enumerate().skip(first).filter(|(_, (_, is_writable))| *is_writable) {
            let until = writable.get(index + 1).map_or(self.facts.until, |(next, _)| *next);
            let (left, right) = self.in_sight((self.x(*at), self.x(until)));
            if left > to {
                break;
            }
            picture.stroke(Layer::Leader, [left, h.top, (right - left).max(0.0), h.pitch]);
            let step = |id: u8| {
                let lane = self.facts.lane(MonId(id));
                lane[..lane.partition_point(|step| step.at <= *at)].last()
            };
            let steps = (0..).zip(&self.facts.names).filter_map(|(id, name)| Some((step(id)?, name)));
            let leader = steps.filter(|(step, _)| step.state == Some(State::Leader)).max_by_key(|(step, _)| step.epoch);
            let words = leader.map(|(_, name)| Phrase::RecordedLeader.with("mon", name).text(self.lang));
            if let Some(words) = words.filter(|it| text_width(it, 11.0, true, self.room.text) + 10.0 < right - left) {
                picture.text((left + 5.0, h.lane(MonId(0)) + 4.0), Anchor::Start, TextLook::EpochLeader, words);
            }
        }
    }

    fn outage(&self, picture: &mut Picture, (x, end): Point, (from, to): Point) {
        let h = self.heights;
        let (left, right) = (x.max(from - 1.0), end.min(to + 1.0));
        if right > left {
            picture.stroke(Layer::Outage, [left, h.top, right - left, h.bottom - h.top]);
        }
        if !self.is_detailed() || self.scale.phases.is_some() || end - x < 2.0 {
            return;
        }
        let y = h.bottom + 5.0;
        picture.stroke(Layer::Bracket, [left, y, right.max(left), y]);
        for foot in [x, end] {
            if foot >= from && foot <= to {
                picture.stroke(Layer::Bracket, [foot, y - 0.7, foot, y + 4.0]);
            }
        }
    }

    /// Labels an outage, with its duration once it has ended. Until then, the headline shows the elapsed time.
    fn outage_words(&self, picture: &mut Picture, stretch: Point, length: Option<Span>) {
        let (left, right) = self.in_sight(stretch);
        let say = |span: Span| {
            let span = self.lang.span(span);
            let full = Phrase::StripOutage.with("span", &span).text(self.lang);
            [full, span]
        };
        let running = || [self.lang.owned(Phrase::StripOutageNow), String::new()];
        let words = length.map_or_else(running, say);
        let fits =
            |words: &String| !words.is_empty() && text_width(words, 12.0, true, self.room.text) + 8.0 < right - left;
        if let Some(words) = words.into_iter().find(fits) {
            let at = ((left + right) / 2.0, self.heights.bottom + 19.0);
            picture.text(at, Anchor::Middle, TextLook::Outage, words);
        }
    }


    fn lane(&self, picture: &mut Picture, pixels: &mut Pixels, mon: MonId, (from, to): Point) {
        let steps = self.facts.lane(mon);
        let start = self.time(from - BEFORE);
        let first = steps.partition_point(|step| step.at <= start);
        let end = self.facts.until;
        let mut place = first.saturating_sub(1);
        while let Some(step) = steps.get(place) {
            let x = self.x(step.at);
            if x > to {
                break;
            }
            place += 1;
            let mut until = self.x(steps.get(place).map_or(end, |next| next.at));
            if until - x < 1.0 {
                // Skip the other state changes within the same pixel.
                let (pixel, end_x) = pixels.end_of(self, x);
                let skipped = steps.partition_point(|step| step.at <= pixel);
                // Keep the last of them, which may extend beyond the pixel.
                place = place.max(skipped.saturating_sub(1));
                until = self.x(steps.get(place).map_or(end, |next| next.at)).min(end_x);
            }
            self.bar(picture, mon, step.state, (x, until), (from, to));
            self.epoch(picture, mon, step, x, until);
        }
        // The monitor is down until its first boot.
        let start = steps.first().map_or(end, |step| step.at);
        let existed = !self.facts.created_later.contains(&mon);
        if existed && self.x(start) > from && steps.first().is_none_or(|step| step.boots) {
            let from_start = self.x(Time::ZERO);
            self.bar(picture, mon, Some(State::Down), (from_start, self.x(start)), (from, to));
        }
    }

    fn bar(&self, picture: &mut Picture, mon: MonId, state: Option<State>, (x, end): Point, (from, to): Point) {
        let (h, y) = (self.heights, self.heights.lane(mon));
        let mut left = x;
        if x < from {
            // Skip whole dash periods, so that the pattern does not depend on the painted range.
            left += ((from - x) / 24.0).floor() * 24.0;
        }
        let right = end.min(to + 24.0);
        if right <= left {
            return;
        }
        let mut pen = Layer::of_state(state);
        let block = |height: f32| [left, y - height / 2.0, right - left, height];
        let numbers = match state {
            Some(State::Leader) => block(h.bar),
            Some(State::Peon) => block(h.thin),
            Some(State::Synchronizing) => block((h.bar * 0.6).max(2.0)),
            Some(State::Electing) if right - left < 3.0 => {
                pen = Layer::ElectingThin;
                block(h.bar)
            }
            Some(State::Electing) => {
                // Inset by half a pixel, because the outline is centered on the edge.
                let wide = (right - left - 1.0).max(0.5);
                [left + 0.5, y - h.bar / 2.0 + 0.5, wide, (h.bar - 1.0).max(1.0)]
            }
            None | Some(State::Down | State::Probing) => [left + 1.0, y, (right - 1.0).max(left + 1.1), y],
        };
        picture.stroke(pen, numbers);
    }

    /// Draws the epoch at the visible start of a state's bar, if it fits.
    fn epoch(&self, picture: &mut Picture, mon: MonId, step: &Step, x: f32, end: f32) {
        let (look, epoch) = match (step.state, step.epoch) {
            (Some(State::Leader), Some(epoch)) => (TextLook::EpochLeader, epoch.to_string()),
            (Some(State::Peon), Some(epoch)) => (TextLook::EpochPeon, epoch.to_string()),
            (Some(State::Electing), Some(epoch)) => (TextLook::EpochElecting, epoch.to_string()),
            (None, _) => (TextLook::Note, String::from("?")),
            _ => return,
        };
        if !self.is_detailed() || self.heights.bar < 12.0 {
            return;
        }
        let (left, end) = self.in_sight((x, end));
        let (width, height) = (text_width(&epoch, 11.0, true, self.room.text) + 8.0, self.heights.bar);
        if left + width <= end + 1.0 {
            let badge = [left, self.heights.lane(mon) - height / 2.0, width, height];
            match look {
                TextLook::EpochPeon => picture.stroke(Layer::Peon, badge),
                TextLook::EpochElecting => picture.stroke(Layer::ElectingThin, badge),
                _ => {}
            }
            let at = (left + 4.0, self.heights.lane(mon) + 4.0);
            picture.text(at, Anchor::Start, look, epoch);
        }
    }


    fn arrows(&self, picture: &mut Picture, from: f32, to: f32) {
        let left = self.left / SUB;
        let (from_px, to_px) = (left + from as i64, left + to as i64);
        // Dense arrows are short, so a small margin covers those that enter from the left.
        let first = (from_px - 30).max(0) / STRETCH;
        let begin = self.instant(first * STRETCH);
        let (start, end) = (self.time(from - 8.0), self.time(to + 8.0));
        let in_sight = |flight: &&Flight| flight.sent <= end && self.facts.seen_until(flight) >= start;
        for flight in self.facts.flights_in(start.min(begin), begin) {
            let stretch = self.scale.x(flight.sent) / SUB / STRETCH;
            if flight.sent < begin && in_sight(&flight) && !self.is_dense(stretch) {
                self.message(picture, flight);
            }
        }
        for stretch in first..=(to_px.max(0) + 8) / STRETCH {
            let (begin, end) = (stretch * STRETCH, (stretch + 1) * STRETCH);
            if !self.is_dense(stretch) {
                let flights = self.sent_from(begin, end).iter();
                flights.filter(in_sight).for_each(|flight| self.message(picture, flight));
                continue;
            }
            let column = (from_px - 30).max(begin) / COLUMN * COLUMN;
            let mut at = self.instant(column);
            for px in (column..end.min(to_px + 1)).step_by(CROWD) {
                let next = self.instant(px + COLUMN);
                self.messages(picture, self.facts.sent_in(at, next), px);
                at = next;
            }
        }
    }

    /// Whether a tile has too many messages to draw as individual arrows.
    fn is_dense(&self, stretch: i64) -> bool {
        let (begin, end) = (stretch * STRETCH, (stretch + 1) * STRETCH);
        self.sent_from(begin, end).len() > ARROWS
    }

    /// Whether the end of the timeline has too many messages for arrows. When this becomes true, the arrows already
    /// painted there must be repainted as bars.
    pub fn ends_dense(&self) -> bool {
        self.scale.phases.is_none() && self.is_dense(self.scale.x(self.facts.until) / SUB / STRETCH)
    }

    /// Returns the messages sent between two positions, given in pixels from time zero.
    fn sent_from(&self, from: i64, to: i64) -> &[Flight] {
        self.facts.sent_in(self.instant(from), self.instant(to))
    }

    /// Returns the time at `px` pixels from time zero, or the maximum time if that is past the end of the run.
    fn instant(&self, px: i64) -> Time {
        if px * SUB > self.scale.x(self.facts.until) {
            return Time(u64::MAX);
        }
        self.scale.time(px * SUB)
    }

    /// Draws a column's messages as arrows, or as a stacked bar if there are too many.
    fn messages(&self, picture: &mut Picture, flights: &[Flight], px: i64) {
        if flights.len() <= CROWD {
            flights.iter().for_each(|flight| self.message(picture, flight));
            return;
        }
        let x = self.px(px * SUB);
        let mut bottom = self.heights.bottom;
        for pen in [Layer::ManyElection, Layer::ManyProbes, Layer::ManyPaxos] {
            let many = flights.iter().filter(|f| Layer::of_many(f.kind) == pen).count();
            if many > 0 {
                let most = (self.heights.bottom - self.heights.top) / 3.0;
                let high = (many as f32).sqrt().min(most).max(1.0);
                bottom -= high;
                picture.stroke(pen, [x, bottom, COLUMN as f32 - 0.5, high]);
            }
        }
    }

    fn message(&self, picture: &mut Picture, flight: &Flight) {
        let arrow = self.arrow(flight);
        for ((ax, ay), (bx, by)) in arrow.lines() {
            picture.stroke(Layer::of_kind(flight.kind), [ax, ay, bx, by]);
        }
        if let Some(at) = arrow.cross {
            picture.cross(Layer::Cross, at, 2.5);
        }
    }

    pub(super) fn arrow(&self, flight: &Flight) -> Arrow {
        let (y, far_y) = (self.heights.lane(flight.from), self.heights.lane(flight.to));
        let way = |part: f32| y + (far_y - y) * part;
        let x = self.x(flight.sent);
        let held = self.facts.is_held(flight);
        // An interrupted arrow spans a third of the typical latency.
        let stub = (self.x(flight.sent + Span(self.facts.folding().usual().0 / 3)) - x).max(5.0);
        if held {
            let stop = (x + stub, way(0.34));
            let landed = (flight.fate == Fate::Landed).then(|| self.x(flight.end));
            return Arrow {
                first: Some(((x, y), stop)),
                second: landed.map(|end| ((end - stub, way(0.66)), (end, far_y))),
                cross: Some(stop),
            };
        }
        let (end, cross) = match flight.fate {
            Fate::Unknown => ((x + stub, way(0.34)), false),
            Fate::Landed => ((self.x(flight.end), far_y), false),
            Fate::Lost if flight.end == flight.sent => ((x + stub, way(0.34)), true),
            Fate::Lost => ((self.x(flight.end).max(x + stub), way(0.62)), true),
            Fate::Flying => {
                let now = self.facts.until;
                let length = flight.end.since(flight.sent).0.max(1);
                let part = now.since(flight.sent).0 as f32 / length as f32;
                ((self.x(now), way(part.min(0.95))), false)
            }
        };
        Arrow { first: Some(((x, y), end)), second: None, cross: cross.then_some(end) }
    }
}
