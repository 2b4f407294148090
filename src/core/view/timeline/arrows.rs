//! Draws messages as arrows between the timeline's lanes.

use super::Strip;
use super::facts::{Fate, Flight};
use super::picture::{Layer, Picture};
use super::scale::SUB;
use crate::mon::{Span, Time};
use crate::view::draw::Point;

/// The width in pixels of the columns in which dense messages are counted. A column with more than one message per
/// pixel is drawn as a bar.
const COLUMN_WIDTH: i64 = 3;
const MAX_ARROWS_PER_COLUMN: usize = COLUMN_WIDTH as usize;
/// The width in pixels of a tile: a section of the timeline in which message density is measured.
///
/// Only dense tiles replace arrows with bars. In other tiles, arrows that start together fan out and stay readable.
/// Tiles are aligned to time zero, so scrolling does not change their density.
const TILE_WIDTH: i64 = 1_023;
const MAX_ARROWS_PER_TILE: usize = 1_000;

/// The arrow for one message. A cross marks where the message was blocked or lost. A message that was blocked and later
/// delivered has a second line for its arrival.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Arrow {
    departure_line: Option<(Point, Point)>,
    arrival_line: Option<(Point, Point)>,
    cross_center: Option<Point>,
}

impl Arrow {
    pub(super) fn lines(self) -> impl Iterator<Item = (Point, Point)> {
        [self.departure_line, self.arrival_line].into_iter().flatten()
    }
}

impl Strip<'_> {
    pub(super) fn draw_arrows(&self, picture: &mut Picture, from_x: f32, to_x: f32) {
        let scroll_px = self.scroll_offset / SUB;
        let (from_px, to_px) = (scroll_px + from_x as i64, scroll_px + to_x as i64);
        // Start 30 pixels early, to include arrows that enter from the left. Arrows in dense tiles are short, so that
        // is enough.
        let first_tile = (from_px - 30).max(0) / TILE_WIDTH;
        let first_tile_time = self.time_at_pixel(first_tile * TILE_WIDTH);
        let (start, end) = (self.time(from_x - 8.0), self.time(to_x + 8.0));
        let is_in_range = |flight: &&Flight| flight.sent <= end && self.facts.visible_until(flight) >= start;
        for flight in self.facts.flights_in(start.min(first_tile_time), first_tile_time) {
            if flight.sent < first_tile_time && is_in_range(&flight) && !self.is_dense_at(flight.sent) {
                self.draw_message(picture, flight);
            }
        }
        for tile_index in first_tile..=(to_px.max(0) + 8) / TILE_WIDTH {
            let (tile_start, tile_end) = (tile_index * TILE_WIDTH, (tile_index + 1) * TILE_WIDTH);
            if !self.is_tile_dense(tile_index) {
                let flights = self.sent_between(tile_start, tile_end).iter();
                flights.filter(is_in_range).for_each(|flight| self.draw_message(picture, flight));
                continue;
            }
            let first_column_px = (from_px - 30).max(tile_start) / COLUMN_WIDTH * COLUMN_WIDTH;
            let mut column_start = self.time_at_pixel(first_column_px);
            for column_px in (first_column_px..tile_end.min(to_px + 1)).step_by(MAX_ARROWS_PER_COLUMN) {
                let column_end = self.time_at_pixel(column_px + COLUMN_WIDTH);
                self.draw_column(picture, self.facts.sent_in(column_start, column_end), column_px);
                column_start = column_end;
            }
        }
    }

    /// Whether a tile has too many messages to draw as individual arrows.
    fn is_tile_dense(&self, tile_index: i64) -> bool {
        let (tile_start, tile_end) = (tile_index * TILE_WIDTH, (tile_index + 1) * TILE_WIDTH);
        self.sent_between(tile_start, tile_end).len() > MAX_ARROWS_PER_TILE
    }

    pub(super) fn is_dense_at(&self, at: Time) -> bool {
        self.is_tile_dense(self.scale.x(at) / SUB / TILE_WIDTH)
    }

    /// Whether the end of the timeline has too many messages for arrows. When this becomes true, the arrows already
    /// painted there must be repainted as bars.
    pub fn ends_dense(&self) -> bool {
        self.scale.phase_axis.is_none() && self.is_dense_at(self.facts.until)
    }

    /// Returns the messages sent between two positions, given in pixels from time zero.
    fn sent_between(&self, from_px: i64, to_px: i64) -> &[Flight] {
        self.facts.sent_in(self.time_at_pixel(from_px), self.time_at_pixel(to_px))
    }

    /// Returns the time at `px` pixels from time zero, or the maximum time if that is past the end of the run.
    fn time_at_pixel(&self, px: i64) -> Time {
        if px * SUB > self.scale.x(self.facts.until) {
            return Time(u64::MAX);
        }
        self.scale.time(px * SUB)
    }

    /// Draws a column's messages as arrows, or as a stacked bar if there are too many.
    fn draw_column(&self, picture: &mut Picture, flights: &[Flight], column_px: i64) {
        if flights.len() <= MAX_ARROWS_PER_COLUMN {
            flights.iter().for_each(|flight| self.draw_message(picture, flight));
            return;
        }
        let x = self.viewport_x(column_px * SUB);
        let mut bottom = self.heights.bottom;
        for layer in [Layer::ManyElection, Layer::ManyProbes, Layer::ManyPaxos] {
            let count = flights.iter().filter(|flight| Layer::of_many(flight.kind) == layer).count();
            if count > 0 {
                let max_height = (self.heights.bottom - self.heights.top) / 3.0;
                let height = (count as f32).sqrt().min(max_height).max(1.0);
                bottom -= height;
                picture.add_stroke(layer, [x, bottom, COLUMN_WIDTH as f32 - 0.5, height]);
            }
        }
    }

    pub(super) fn draw_message(&self, picture: &mut Picture, flight: &Flight) {
        let arrow = self.arrow(flight);
        for ((ax, ay), (bx, by)) in arrow.lines() {
            picture.add_stroke(Layer::of_kind(flight.kind), [ax, ay, bx, by]);
        }
        if let Some(center) = arrow.cross_center {
            picture.add_cross(Layer::Cross, center, 2.5);
        }
    }

    pub(super) fn arrow(&self, flight: &Flight) -> Arrow {
        let (sender_y, receiver_y) = (self.heights.lane(flight.from), self.heights.lane(flight.to));
        let y_at = |progress: f32| sender_y + (receiver_y - sender_y) * progress;
        let sent_x = self.x(flight.sent);
        let is_held = self.facts.is_held(flight)
            || flight.fate == Fate::Flying && self.facts.newly_blocked.binary_search(&flight.send).is_ok();
        // Draw an interrupted message as a short stub, as wide as a third of the typical latency.
        let stub_width = (self.x(flight.sent + Span(self.facts.folding().usual().0 / 3)) - sent_x).max(5.0);
        if is_held {
            let stub_end = (sent_x + stub_width, y_at(0.34));
            let arrival_x = (flight.fate == Fate::Landed).then(|| self.x(flight.end));
            return Arrow {
                departure_line: Some(((sent_x, sender_y), stub_end)),
                arrival_line: arrival_x.map(|end_x| ((end_x - stub_width, y_at(0.66)), (end_x, receiver_y))),
                cross_center: Some(stub_end),
            };
        }
        let (end, has_cross) = match flight.fate {
            Fate::Unknown => ((sent_x + stub_width, y_at(0.34)), false),
            Fate::Landed => ((self.x(flight.end), receiver_y), false),
            Fate::Lost if flight.end == flight.sent => ((sent_x + stub_width, y_at(0.34)), true),
            Fate::Lost => ((self.x(flight.end).max(sent_x + stub_width), y_at(0.62)), true),
            Fate::Flying => {
                let now = self.facts.until;
                let duration_us = flight.end.since(flight.sent).0.max(1);
                let progress = now.since(flight.sent).0 as f32 / duration_us as f32;
                ((self.x(now), y_at(progress.min(0.95))), false)
            }
        };
        Arrow {
            departure_line: Some(((sent_x, sender_y), end)),
            arrival_line: None,
            cross_center: has_cross.then_some(end),
        }
    }
}
