//! Draws messages as arrows between the timeline's lanes.

use monscope_core::mon::Time;

use super::TimelineView;
use super::facts::{Delivery, Flight};
use super::picture::{Layer, Picture};
use super::scale::SUB;
use crate::draw::Point;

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

/// How many pixels before the painted range the drawing of tiles starts, to include arrows that enter from the left.
/// Arrows in dense tiles are short, so this is enough.
const LEFT_OVERSCAN: i64 = 30;
/// How many pixels outside the painted range a message may be, and still be drawn.
const ARROW_MARGIN: i64 = 8;

/// Where a message that was interrupted ends, as a fraction of the way from the sender's lane to the receiver's.
const STUB_PROGRESS: f32 = 0.34;
/// Where the arrow of a blocked message resumes when the message is delivered.
const RESUMED_PROGRESS: f32 = 0.66;
/// Where a message that was lost in flight ends.
const LOST_PROGRESS: f32 = 0.62;
/// The farthest that a message gets while it is in flight.
const MAX_FLYING_PROGRESS: f32 = 0.95;

/// The arrow for one message. A cross marks where the message was blocked or lost. A message that was blocked and later
/// delivered has a second line for its arrival.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Arrow {
    departure_line: Option<(Point, Point)>,
    arrival_line: Option<(Point, Point)>,
    cross_center: Option<Point>,
}

impl Arrow {
    pub(super) fn lines(self) -> impl Iterator<Item = (Point, Point)> {
        [self.departure_line, self.arrival_line].into_iter().flatten()
    }
}

impl TimelineView<'_> {
    pub(super) fn draw_arrows(&self, picture: &mut Picture, from_x: f32, to_x: f32) {
        let start = self.time(from_x - ARROW_MARGIN as f32);
        let end = self.time(to_x + ARROW_MARGIN as f32);
        let is_in_range = |flight: &Flight| flight.sent <= end && self.facts.visible_until(flight) >= start;

        let scroll_px = self.scroll_offset / SUB;
        let from_px = scroll_px + from_x as i64 - LEFT_OVERSCAN;
        let to_px = scroll_px + to_x as i64;
        let first_tile = from_px.max(0) / TILE_WIDTH;
        let last_tile = (to_px.max(0) + ARROW_MARGIN) / TILE_WIDTH;

        // Draw the arrows that reach into the range from earlier tiles.
        let first_tile_time = self.time_at_pixel(first_tile * TILE_WIDTH);
        for flight in self.facts.flights_in(start.min(first_tile_time), first_tile_time) {
            if flight.sent < first_tile_time && is_in_range(flight) && !self.is_dense_at(flight.sent) {
                self.draw_message(picture, flight);
            }
        }

        for tile_index in first_tile..=last_tile {
            let (tile_start, tile_end) = (tile_index * TILE_WIDTH, (tile_index + 1) * TILE_WIDTH);
            if self.is_tile_dense(tile_index) {
                self.draw_columns(picture, from_px.max(tile_start), tile_end.min(to_px + 1));
            } else {
                for flight in self.sent_between(tile_start, tile_end).iter().filter(|flight| is_in_range(flight)) {
                    self.draw_message(picture, flight);
                }
            }
        }
    }

    /// Draws the columns of a dense tile that cover `from_px..to_px`, given in pixels from time zero.
    fn draw_columns(&self, picture: &mut Picture, from_px: i64, to_px: i64) {
        let first_column_px = from_px / COLUMN_WIDTH * COLUMN_WIDTH;
        let mut column_start = self.time_at_pixel(first_column_px);
        for column_px in (first_column_px..to_px).step_by(COLUMN_WIDTH as usize) {
            let column_end = self.time_at_pixel(column_px + COLUMN_WIDTH);
            self.draw_column(picture, self.facts.sent_in(column_start, column_end), column_px);
            column_start = column_end;
        }
    }

    /// Whether a tile has too many messages to draw as individual arrows.
    fn is_tile_dense(&self, tile_index: i64) -> bool {
        let (tile_start, tile_end) = (tile_index * TILE_WIDTH, (tile_index + 1) * TILE_WIDTH);
        self.sent_between(tile_start, tile_end).len() > MAX_ARROWS_PER_TILE
    }

    fn is_dense_at(&self, at: Time) -> bool {
        self.is_tile_dense(self.scale.x(at) / SUB / TILE_WIDTH)
    }

    /// Whether the messages that were sent at `at` are drawn as a bar instead of arrows.
    pub(super) fn is_bar_at(&self, at: Time) -> bool {
        let column_px = self.scale.x(at) / SUB / COLUMN_WIDTH * COLUMN_WIDTH;
        self.is_dense_at(at) && self.sent_between(column_px, column_px + COLUMN_WIDTH).len() > MAX_ARROWS_PER_COLUMN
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
            return Time::MAX;
        }
        self.scale.time(px * SUB)
    }

    /// Draws a column's messages as arrows, or as a stacked bar if there are too many.
    fn draw_column(&self, picture: &mut Picture, flights: &[Flight], column_px: i64) {
        if flights.len() <= MAX_ARROWS_PER_COLUMN {
            for flight in flights {
                self.draw_message(picture, flight);
            }
            return;
        }

        let x = self.viewport_x(column_px * SUB);
        let mut bottom = self.heights.bottom;
        for layer in [Layer::ManyElection, Layer::ManyProbes, Layer::ManyPaxos] {
            let count = flights.iter().filter(|flight| Layer::for_dense_arrows(flight.kind) == layer).count();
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
        // Draw an interrupted message as a short stub, as wide as a third of the typical latency.
        let stub_width = (self.x(flight.sent + self.facts.folding().typical_latency() / 3) - sent_x).max(5.0);
        let stub_end = (sent_x + stub_width, y_at(STUB_PROGRESS));

        let is_newly_blocked =
            flight.delivery == Delivery::InFlight && self.facts.newly_blocked.binary_search(&flight.send).is_ok();
        if self.facts.is_held(flight) || is_newly_blocked {
            let arrival_line = (flight.delivery == Delivery::Delivered).then(|| {
                let end_x = self.x(flight.end);
                ((end_x - stub_width, y_at(RESUMED_PROGRESS)), (end_x, receiver_y))
            });
            return Arrow {
                departure_line: Some(((sent_x, sender_y), stub_end)),
                arrival_line,
                cross_center: Some(stub_end),
            };
        }

        let end = match flight.delivery {
            Delivery::Unknown => stub_end,
            Delivery::Delivered => (self.x(flight.end), receiver_y),
            Delivery::Lost if flight.end == flight.sent => stub_end,
            Delivery::Lost => (self.x(flight.end).max(sent_x + stub_width), y_at(LOST_PROGRESS)),
            Delivery::InFlight => {
                let now = self.facts.until;
                let duration_us = flight.end.since(flight.sent).as_micros().max(1);
                let progress = now.since(flight.sent).as_micros() as f32 / duration_us as f32;
                (self.x(now), y_at(progress.min(MAX_FLYING_PROGRESS)))
            }
        };
        Arrow {
            departure_line: Some(((sent_x, sender_y), end)),
            arrival_line: None,
            cross_center: (flight.delivery == Delivery::Lost).then_some(end),
        }
    }
}
