//! Draws the outages, lanes and messages in a horizontal range of the timeline.

use super::facts::{Fate, Flight, Step};
use super::picture::{Layer, Picture, TextLook};
use super::scale::SUB;
use super::{FOOTER_HEIGHT, Family, Strip, Style};
use crate::mon::{MonId, Span, State, Time};
use crate::view::draw::text_width::text_width;
use crate::view::draw::{Anchor, Point};
use crate::view::wording::Phrase;

/// The width in pixels of the columns in which dense messages are counted. A column with more than one message per
/// pixel is drawn as a bar.
const COLUMN_WIDTH: i64 = 3;
const MAX_ARROWS_PER_COLUMN: usize = COLUMN_WIDTH as usize;

/// The width in pixels of the tiles in which message density is measured. Only dense tiles use bars, because elsewhere
/// arrows that start together fan out and stay readable. Tiles are aligned to time zero, so scrolling does not change
/// the result.
const TILE_WIDTH: i64 = 1_023;
const MAX_ARROWS_PER_TILE: usize = 1_000;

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
const LANE_OVERSCAN: f32 = 30.0;

/// Caches the time at the right edge of each pixel, for use by all lanes.
struct PixelTimes {
    start_x: f32,
    ends: Vec<Time>,
}

impl PixelTimes {
    /// Returns the time and the position of the right edge of the pixel that contains `x`.
    fn end_of(&mut self, strip: &Strip<'_>, x: f32) -> (Time, f32) {
        let index = (x - self.start_x).max(0.0) as usize;
        let end = |index: usize| self.start_x + (index + 1) as f32;
        for next in self.ends.len()..=index {
            self.ends.push(strip.time(end(next)));
        }
        (self.ends[index], end(index))
    }
}

impl Strip<'_> {
    /// Draws the range `from..to`, given in pixels from the left edge.
    pub fn picture(&self, from: f32, to: f32) -> Picture {
        let mut picture = Picture::default();
        self.draw_outages(&mut picture, from, to);
        let mut pixels = PixelTimes { start_x: from - LANE_OVERSCAN, ends: Vec::new() };
        if self.style == Style::Bar {
            self.draw_leaders(&mut picture, from, to);
        } else {
            for lane in 0..self.facts.monitors() {
                self.draw_lane(&mut picture, &mut pixels, MonId(lane as u8), (from, to));
            }
        }
        match self.style {
            Style::Compact | Style::Bar => self.draw_waits(&mut picture, from, to),
            Style::Aligned { has_axis: true } => self.draw_axis(&mut picture, from, to),
            Style::Aligned { has_axis: false } | Style::Full => {}
        }
        if !self.is_detailed() {
            return picture;
        }
        if let Some(axis) = self.scale.phases {
            let flights = self.facts.flights_in(self.time(0.0), self.time(to));
            flights.filter(|flight| axis.shows(flight)).for_each(|flight| self.draw_message(&mut picture, flight));
            self.draw_marks(&mut picture, from, to);
            return picture;
        }
        self.draw_arrows(&mut picture, from, to);
        self.draw_marks(&mut picture, from, to);
        self.draw_waits(&mut picture, from, to);
        self.draw_axis(&mut picture, from, to);
        picture
    }

    /// Draws only the messages of a causal [`Family`].
    pub fn family(&self, family: &Family, from: f32, to: f32) -> Picture {
        let mut picture = Picture::default();
        let (start, end) = (self.time(from), self.time(to));
        for flight in self.facts.flights_in(start, end) {
            if family.has(flight.send) && family.has(flight.last) {
                self.draw_message(&mut picture, flight);
            }
        }
        picture
    }

    /// Clips a horizontal range to the viewport. Labels must stay inside it, because a truncated label can mislead.
    pub(super) fn clip_to_viewport(&self, (x, end): Point) -> Point {
        (x.max(0.0), end.min(self.viewport.width))
    }

    /// Whether the whole range `x..end` is inside the viewport.
    pub(super) fn is_visible(&self, x: f32, end: f32) -> bool {
        self.clip_to_viewport((x, end)) == (x, end)
    }

    fn draw_outages(&self, picture: &mut Picture, from: f32, to: f32) {
        let writable = self.facts.writable();
        let start = self.time(from);
        let first = writable.partition_point(|(at, _)| *at <= start);
        for index in first.saturating_sub(1)..writable.len() {
            let (at, is_writable) = writable[index];
            let x = self.x(at);
            if x > to {
                break;
            }
            if is_writable {
                continue;
            }
            let until = writable.get(index + 1).map(|(next, _)| *next);
            let end = until.unwrap_or(self.facts.until);
            // An undisturbed first election does not count as an outage.
            let start = if index == 0 { self.facts.startup_limit.max(at) } else { at };
            if end <= start && start > at {
                continue;
            }
            let x_range = (self.x(start), self.x(end));
            self.draw_outage(picture, x_range, (from, to));
            // If the waits have no row of their own, their labels replace the outage's.
            let has_wait_label = self.heights.footer_height <= FOOTER_HEIGHT && self.waits_in(at, end).next().is_some();
            let has_room =
                !self.viewport.bare && !matches!(self.style, Style::Aligned { .. }) && self.scale.phases.is_none();
            if has_room && !self.facts.is_recorded() && !has_wait_label {
                self.draw_outage_label(picture, x_range, until.map(|until| until.since(start)));
            }
        }
    }

    /// Draws the single bar of [`Style::Bar`], which shows each leader's term.
    fn draw_leaders(&self, picture: &mut Picture, from: f32, to: f32) {
        let (writable, heights) = (self.facts.writable(), self.heights);
        let first = writable.partition_point(|(at, _)| *at <= self.time(from)).saturating_sub(1);
        for (index, (at, _)) in writable.iter().enumerate().skip(first).filter(|(_, (_, is_writable))| *is_writable) {
            let until = writable.get(index + 1).map_or(self.facts.until, |(next, _)| *next);
            let (left, right) = self.clip_to_viewport((self.x(*at), self.x(until)));
            if left > to {
                break;
            }
            picture.add_stroke(Layer::Leader, [left, heights.top, (right - left).max(0.0), heights.pitch]);
            let step = |id: u8| {
                let lane = self.facts.lane(MonId(id));
                lane[..lane.partition_point(|step| step.at <= *at)].last()
            };
            let steps = (0..).zip(&self.facts.names).filter_map(|(id, name)| Some((step(id)?, name)));
            let leader = steps.filter(|(step, _)| step.state == Some(State::Leader)).max_by_key(|(step, _)| step.epoch);
            let label = leader.map(|(_, name)| Phrase::RecordedLeader.with("mon", name).text(self.lang));
            if let Some(label) =
                label.filter(|text| text_width(text, 11.0, true, self.viewport.text) + 10.0 < right - left)
            {
                picture.add_text(
                    (left + 5.0, heights.lane(MonId(0)) + 4.0),
                    Anchor::Start,
                    TextLook::EpochLeader,
                    label,
                );
            }
        }
    }

    fn draw_outage(&self, picture: &mut Picture, (x, end): Point, (from, to): Point) {
        let heights = self.heights;
        let (left, right) = (x.max(from - 1.0), end.min(to + 1.0));
        if right > left {
            picture.add_stroke(Layer::Outage, [left, heights.top, right - left, heights.bottom - heights.top]);
        }
        if !self.is_detailed() || self.scale.phases.is_some() || end - x < 2.0 {
            return;
        }
        let y = heights.bottom + 5.0;
        picture.add_stroke(Layer::Bracket, [left, y, right.max(left), y]);
        for edge in [x, end] {
            if edge >= from && edge <= to {
                picture.add_stroke(Layer::Bracket, [edge, y - 0.7, edge, y + 4.0]);
            }
        }
    }

    /// Labels an outage, with its duration once it has ended. Until then, the headline shows the elapsed time.
    fn draw_outage_label(&self, picture: &mut Picture, x_range: Point, length: Option<Span>) {
        let (left, right) = self.clip_to_viewport(x_range);
        let finished_labels = |span: Span| {
            let span = self.lang.span(span);
            let full = Phrase::StripOutage.with("span", &span).text(self.lang);
            [full, span]
        };
        let ongoing_labels = || [self.lang.owned(Phrase::StripOutageNow), String::new()];
        let labels = length.map_or_else(ongoing_labels, finished_labels);
        let fits = |label: &String| {
            !label.is_empty() && text_width(label, 12.0, true, self.viewport.text) + 8.0 < right - left
        };
        if let Some(label) = labels.into_iter().find(fits) {
            let position = ((left + right) / 2.0, self.heights.bottom + 19.0);
            picture.add_text(position, Anchor::Middle, TextLook::Outage, label);
        }
    }

    fn draw_lane(&self, picture: &mut Picture, pixels: &mut PixelTimes, mon: MonId, (from, to): Point) {
        let steps = self.facts.lane(mon);
        let start = self.time(from - LANE_OVERSCAN);
        let first = steps.partition_point(|step| step.at <= start);
        let end = self.facts.until;
        let mut index = first.saturating_sub(1);
        while let Some(step) = steps.get(index) {
            let x = self.x(step.at);
            if x > to {
                break;
            }
            index += 1;
            let mut right = self.x(steps.get(index).map_or(end, |next| next.at));
            if right - x < 1.0 {
                // Skip the other state changes within the same pixel.
                let (pixel_end, end_x) = pixels.end_of(self, x);
                let skipped = steps.partition_point(|step| step.at <= pixel_end);
                // Keep the last of them, which may extend beyond the pixel.
                index = index.max(skipped.saturating_sub(1));
                right = self.x(steps.get(index).map_or(end, |next| next.at)).min(end_x);
            }
            self.draw_bar(picture, mon, step.state, (x, right), (from, to));
            self.draw_epoch(picture, mon, step, x, right);
        }
        // The monitor is down until its first boot.
        let start = steps.first().map_or(end, |step| step.at);
        let existed = !self.facts.created_later.contains(&mon);
        if existed && self.x(start) > from && steps.first().is_none_or(|step| step.boots) {
            let origin_x = self.x(Time::ZERO);
            self.draw_bar(picture, mon, Some(State::Down), (origin_x, self.x(start)), (from, to));
        }
    }

    fn draw_bar(&self, picture: &mut Picture, mon: MonId, state: Option<State>, (x, end): Point, (from, to): Point) {
        let (heights, y) = (self.heights, self.heights.lane(mon));
        let mut left = x;
        if x < from {
            // Skip whole dash periods, so that the pattern does not depend on the painted range.
            left += ((from - x) / 24.0).floor() * 24.0;
        }
        let right = end.min(to + 24.0);
        if right <= left {
            return;
        }
        let mut layer = Layer::of_state(state);
        let block = |height: f32| [left, y - height / 2.0, right - left, height];
        let coordinates = match state {
            Some(State::Leader) => block(heights.bar),
            Some(State::Peon) => block(heights.thin),
            Some(State::Synchronizing) => block((heights.bar * 0.6).max(2.0)),
            Some(State::Electing) if right - left < 3.0 => {
                layer = Layer::ElectingThin;
                block(heights.bar)
            }
            Some(State::Electing) => {
                // Inset by half a pixel, because the outline is centered on the edge.
                let width = (right - left - 1.0).max(0.5);
                [left + 0.5, y - heights.bar / 2.0 + 0.5, width, (heights.bar - 1.0).max(1.0)]
            }
            None | Some(State::Down | State::Probing) => [left + 1.0, y, (right - 1.0).max(left + 1.1), y],
        };
        picture.add_stroke(layer, coordinates);
    }

    /// Draws the epoch at the visible start of a state's bar, if it fits.
    fn draw_epoch(&self, picture: &mut Picture, mon: MonId, step: &Step, x: f32, end: f32) {
        let (style, epoch) = match (step.state, step.epoch) {
            (Some(State::Leader), Some(epoch)) => (TextLook::EpochLeader, epoch.to_string()),
            (Some(State::Peon), Some(epoch)) => (TextLook::EpochPeon, epoch.to_string()),
            (Some(State::Electing), Some(epoch)) => (TextLook::EpochElecting, epoch.to_string()),
            (None, _) => (TextLook::Note, String::from("?")),
            _ => return,
        };
        if !self.is_detailed() || self.heights.bar < 12.0 {
            return;
        }
        let (left, end) = self.clip_to_viewport((x, end));
        let (width, height) = (text_width(&epoch, 11.0, true, self.viewport.text) + 8.0, self.heights.bar);
        if left + width <= end + 1.0 {
            let badge = [left, self.heights.lane(mon) - height / 2.0, width, height];
            match style {
                TextLook::EpochPeon => picture.add_stroke(Layer::Peon, badge),
                TextLook::EpochElecting => picture.add_stroke(Layer::ElectingThin, badge),
                _ => {}
            }
            let position = (left + 4.0, self.heights.lane(mon) + 4.0);
            picture.add_text(position, Anchor::Start, style, epoch);
        }
    }

    fn draw_arrows(&self, picture: &mut Picture, from: f32, to: f32) {
        let left = self.left / SUB;
        let (from_px, to_px) = (left + from as i64, left + to as i64);
        // Dense arrows are short, so a small margin covers those that enter from the left.
        let first_tile = (from_px - 30).max(0) / TILE_WIDTH;
        let begin = self.time_at_pixel(first_tile * TILE_WIDTH);
        let (start, end) = (self.time(from - 8.0), self.time(to + 8.0));
        let is_in_range = |flight: &&Flight| flight.sent <= end && self.facts.visible_until(flight) >= start;
        for flight in self.facts.flights_in(start.min(begin), begin) {
            let tile = self.scale.x(flight.sent) / SUB / TILE_WIDTH;
            if flight.sent < begin && is_in_range(&flight) && !self.is_dense(tile) {
                self.draw_message(picture, flight);
            }
        }
        for tile in first_tile..=(to_px.max(0) + 8) / TILE_WIDTH {
            let (begin, end) = (tile * TILE_WIDTH, (tile + 1) * TILE_WIDTH);
            if !self.is_dense(tile) {
                let flights = self.sent_between(begin, end).iter();
                flights.filter(is_in_range).for_each(|flight| self.draw_message(picture, flight));
                continue;
            }
            let column = (from_px - 30).max(begin) / COLUMN_WIDTH * COLUMN_WIDTH;
            let mut at = self.time_at_pixel(column);
            for px in (column..end.min(to_px + 1)).step_by(MAX_ARROWS_PER_COLUMN) {
                let next = self.time_at_pixel(px + COLUMN_WIDTH);
                self.draw_column(picture, self.facts.sent_in(at, next), px);
                at = next;
            }
        }
    }

    /// Whether a tile has too many messages to draw as individual arrows.
    fn is_dense(&self, tile: i64) -> bool {
        let (begin, end) = (tile * TILE_WIDTH, (tile + 1) * TILE_WIDTH);
        self.sent_between(begin, end).len() > MAX_ARROWS_PER_TILE
    }

    /// Whether the end of the timeline has too many messages for arrows. When this becomes true, the arrows already
    /// painted there must be repainted as bars.
    pub fn ends_dense(&self) -> bool {
        self.scale.phases.is_none() && self.is_dense(self.scale.x(self.facts.until) / SUB / TILE_WIDTH)
    }

    /// Returns the messages sent between two positions, given in pixels from time zero.
    fn sent_between(&self, from: i64, to: i64) -> &[Flight] {
        self.facts.sent_in(self.time_at_pixel(from), self.time_at_pixel(to))
    }

    /// Returns the time at `px` pixels from time zero, or the maximum time if that is past the end of the run.
    fn time_at_pixel(&self, px: i64) -> Time {
        if px * SUB > self.scale.x(self.facts.until) {
            return Time(u64::MAX);
        }
        self.scale.time(px * SUB)
    }

    /// Draws a column's messages as arrows, or as a stacked bar if there are too many.
    fn draw_column(&self, picture: &mut Picture, flights: &[Flight], px: i64) {
        if flights.len() <= MAX_ARROWS_PER_COLUMN {
            flights.iter().for_each(|flight| self.draw_message(picture, flight));
            return;
        }
        let x = self.viewport_x(px * SUB);
        let mut bottom = self.heights.bottom;
        for layer in [Layer::ManyElection, Layer::ManyProbes, Layer::ManyPaxos] {
            let count = flights.iter().filter(|f| Layer::of_many(f.kind) == layer).count();
            if count > 0 {
                let max_height = (self.heights.bottom - self.heights.top) / 3.0;
                let height = (count as f32).sqrt().min(max_height).max(1.0);
                bottom -= height;
                picture.add_stroke(layer, [x, bottom, COLUMN_WIDTH as f32 - 0.5, height]);
            }
        }
    }

    fn draw_message(&self, picture: &mut Picture, flight: &Flight) {
        let arrow = self.arrow(flight);
        for ((ax, ay), (bx, by)) in arrow.lines() {
            picture.add_stroke(Layer::of_kind(flight.kind), [ax, ay, bx, by]);
        }
        if let Some(center) = arrow.cross {
            picture.add_cross(Layer::Cross, center, 2.5);
        }
    }

    pub(super) fn arrow(&self, flight: &Flight) -> Arrow {
        let (y, target_y) = (self.heights.lane(flight.from), self.heights.lane(flight.to));
        let y_at = |progress: f32| y + (target_y - y) * progress;
        let x = self.x(flight.sent);
        let is_held = self.facts.is_held(flight);
        // An interrupted arrow spans a third of the typical latency.
        let stub_width = (self.x(flight.sent + Span(self.facts.folding().usual().0 / 3)) - x).max(5.0);
        if is_held {
            let stop = (x + stub_width, y_at(0.34));
            let arrival_x = (flight.fate == Fate::Landed).then(|| self.x(flight.end));
            return Arrow {
                first: Some(((x, y), stop)),
                second: arrival_x.map(|end| ((end - stub_width, y_at(0.66)), (end, target_y))),
                cross: Some(stop),
            };
        }
        let (end, cross) = match flight.fate {
            Fate::Unknown => ((x + stub_width, y_at(0.34)), false),
            Fate::Landed => ((self.x(flight.end), target_y), false),
            Fate::Lost if flight.end == flight.sent => ((x + stub_width, y_at(0.34)), true),
            Fate::Lost => ((self.x(flight.end).max(x + stub_width), y_at(0.62)), true),
            Fate::Flying => {
                let now = self.facts.until;
                let length = flight.end.since(flight.sent).0.max(1);
                let progress = now.since(flight.sent).0 as f32 / length as f32;
                ((self.x(now), y_at(progress.min(0.95))), false)
            }
        };
        Arrow { first: Some(((x, y), end)), second: None, cross: cross.then_some(end) }
    }
}
