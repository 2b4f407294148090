//! Draws the time axis below the lanes. Active periods get ticks. Compressed idle periods (folds) get a zigzag that is
//! labeled with their duration.

use monscope_core::mon::{Span, Time};
use monscope_core::text::push_fixed;

use super::picture::{LabelStyle, Layer, Picture};
use super::scale::{Part, SUB};
use super::{TimelineView, XRange};
use crate::draw::Anchor;
use crate::draw::text_width::text_width;
use crate::phrase;

/// The minimum distance between labeled ticks, in pixels.
const MIN_LABEL_SPACING: f32 = 84.0;

/// The distance in pixels between ticks when the axis is too crowded to show each period separately.
const UNIFORM_TICK_SPACING: i64 = 120;

/// The average width per active period, in pixels, below which the axis is too crowded.
const MIN_WIDTH_PER_PERIOD: f32 = 16.0;

/// The minimum visible width of an axis segment that gets ticks, in pixels.
const MIN_WIDTH_FOR_TICKS: f32 = 2.0;

const MINOR_TICKS_PER_MAJOR: u64 = 5;

/// How far a tick label may extend beyond the start or the end of the run, in pixels.
const MAX_OVERHANG_AT_ENDS: f32 = 40.0;

const ZIGZAG_TOOTH_WIDTH: f32 = 7.0;

/// An active or idle period, and its horizontal range in the viewport.
struct AxisSegment {
    part: Part,
    start_x: f32,
    end_x: f32,
}

impl TimelineView<'_> {
    pub(super) fn draw_axis(&self, picture: &mut Picture, from_x: f32, to_x: f32) {
        let y = self.heights.axis();
        if self.is_crowded() {
            self.draw_uniform_axis(picture, (from_x, to_x), y);
            return;
        }

        for (part, start, end) in self.scale.parts(self.time(from_x), self.time(to_x)) {
            let segment = AxisSegment { part, start_x: self.viewport_x(start), end_x: self.viewport_x(end) };
            if part.is_skipped() {
                self.draw_zigzag(picture, &segment, y);
                continue;
            }

            let (left, right) = (segment.start_x.max(from_x), segment.end_x.min(to_x));
            let is_enlarged = self.scale.is_compressed() && !part.waits;
            let layer = if is_enlarged { Layer::Enlarged } else { Layer::Axis };
            picture.add_stroke(layer, [left, y, right, y]);
            if right - left < MIN_WIDTH_FOR_TICKS {
                continue;
            }

            let major_step_us = self.major_step_us(&segment);
            self.draw_minor_ticks(picture, part, major_step_us.div_ceil(MINOR_TICKS_PER_MAJOR), (left, right));
            self.draw_labeled_ticks(picture, &segment, major_step_us, (left, right));
        }
    }

    /// Whether too many periods of activity are visible to give each its own axis segment.
    fn is_crowded(&self) -> bool {
        if !self.scale.is_compressed() {
            return false;
        }

        let count_before = |at| self.facts.active_periods().partition_point(|period| period.from < at);
        let visible_count = count_before(self.time(self.viewport.width)) - count_before(self.time(0.0));
        visible_count as f32 > self.viewport.width / MIN_WIDTH_PER_PERIOD
    }

    /// Draws an axis with evenly spaced ticks, each labeled with its time in whole seconds.
    fn draw_uniform_axis(&self, picture: &mut Picture, (from_x, to_x): XRange, y: f32) {
        let right = to_x.min(self.x(self.facts.until));
        picture.add_stroke(Layer::Axis, [from_x, y, right, y]);

        let tick_spacing = UNIFORM_TICK_SPACING * SUB;
        let first_tick = (self.scroll_offset + (from_x.max(0.0) * SUB as f32) as i64) / tick_spacing;
        for tick_index in first_tick.max(1).. {
            let x = self.viewport_x(tick_index * tick_spacing);
            if x > right {
                return;
            }
            picture.add_stroke(Layer::Axis, [x, y, x, y + 5.0]);

            let seconds = self.scale.time(tick_index * tick_spacing).as_micros() / 1_000_000;
            let label = phrase::Seconds.with("n", seconds).text(self.lang);
            let half_width = text_width(&label, 11.0, false, self.viewport.text_scale) / 2.0;
            if self.is_visible(x - half_width, x + half_width) {
                picture.add_text((x, y + 15.0), Anchor::Middle, LabelStyle::Tick, label);
            }
        }
    }

    fn draw_zigzag(&self, picture: &mut Picture, segment: &AxisSegment, y: f32) {
        let width = segment.end_x - segment.start_x;
        if width < ZIGZAG_TOOTH_WIDTH {
            picture.add_stroke(Layer::Axis, [segment.start_x, y, segment.end_x, y]);
            return;
        }

        // Each tooth is two strokes. The teeth point up and down in turn.
        let tooth_count = (width / ZIGZAG_TOOTH_WIDTH).max(1.0) as u16;
        let half_tooth_width = width / f32::from(tooth_count) / 2.0;
        let (mut pen_x, mut pen_y) = (segment.start_x, y);
        for stroke_index in 0..tooth_count * 2 {
            let next_x = pen_x + half_tooth_width;
            let next_y = match stroke_index % 4 {
                0 => y - 3.0,
                2 => y + 3.0,
                _ => y,
            };
            picture.add_stroke(Layer::Axis, [pen_x, pen_y, next_x, next_y]);
            (pen_x, pen_y) = (next_x, next_y);
        }

        let Some((label, label_width)) = self.fold_label(segment.part, width) else { return };
        let center_x = (segment.start_x + segment.end_x) / 2.0;
        if self.is_visible(center_x - label_width / 2.0, center_x + label_width / 2.0) {
            picture.add_text((center_x, y + 15.0), Anchor::Middle, LabelStyle::Fold, label);
        }
    }

    /// Returns the shortest round interval between ticks that leaves room for their labels, in microseconds.
    fn major_step_us(&self, segment: &AxisSegment) -> u64 {
        let part = segment.part;
        let us_per_pixel = if part.waits {
            part.to.since(part.from).as_micros() as f32 / (segment.end_x - segment.start_x)
        } else {
            self.scale.per_pixel().as_micros().max(1) as f32
        };
        round_up_step((MIN_LABEL_SPACING * us_per_pixel) as u64)
    }

    fn draw_minor_ticks(&self, picture: &mut Picture, part: Part, step_us: u64, (from_x, to_x): XRange) {
        let y = self.heights.axis();
        let start_us = self.time(from_x).max(part.from).as_micros();
        for tick_index in start_us.div_ceil(step_us).. {
            let at = Time(tick_index * step_us);
            let x = self.x(at);
            if at > part.to || x > to_x {
                break;
            }
            picture.add_stroke(Layer::Axis, [x, y, x, y + 3.0]);
        }
    }

    /// Labels the multiples of the major step. A segment that contains none gets one label, at a smaller step.
    fn draw_labeled_ticks(
        &self,
        picture: &mut Picture,
        segment: &AxisSegment,
        major_step_us: u64,
        (from_x, to_x): XRange,
    ) {
        let part = segment.part;
        let step_us = largest_step_within(part, major_step_us);
        let has_single_label = step_us != major_step_us;
        let first_time =
            if has_single_label { part.from } else { part.from.max(self.time(from_x - MIN_LABEL_SPACING)) };
        let min_label_x = segment.start_x - self.max_label_overhang(part.from);
        let max_label_x = segment.end_x + self.max_label_overhang(part.to.just_after());

        for tick_index in first_time.as_micros().div_ceil(step_us).. {
            let at = Time(tick_index * step_us);
            if at > part.to || self.x(at) > to_x + MIN_LABEL_SPACING {
                break;
            }
            self.draw_labeled_tick(picture, at, Span(step_us), (min_label_x, max_label_x));
            if has_single_label {
                break;
            }
        }
    }

    /// Draws a tick and its label, unless the label would extend beyond `min_x..max_x`.
    fn draw_labeled_tick(&self, picture: &mut Picture, at: Time, step: Span, (min_x, max_x): XRange) {
        let (x, y) = (self.x(at), self.heights.axis());
        let label = phrase::Seconds.with("n", format_seconds(at, step)).text(self.lang);
        let half_width = text_width(&label, 11.0, false, self.viewport.text_scale) / 2.0 + 3.0;
        // Shift the label at time zero to the right, so that the left edge does not cut it off.
        let center_x = if at == Time::ZERO { x + half_width } else { x };
        let (left, right) = (center_x - half_width, center_x + half_width);

        if left >= min_x && right <= max_x {
            picture.add_stroke(Layer::Axis, [x, y, x, y + 5.0]);
            if self.is_visible(left, right) {
                picture.add_text((center_x, y + 15.0), Anchor::Middle, LabelStyle::Tick, label);
            }
        }
    }

    /// Returns how many pixels a tick label may extend into the idle period at `at` without overlapping that period's
    /// own label.
    fn max_label_overhang(&self, at: Time) -> f32 {
        if at > self.facts.until || at == Time::ZERO {
            return MAX_OVERHANG_AT_ENDS;
        }
        let (part, start, end) = self.scale.part_at(at);
        if !part.is_skipped() {
            return 0.0;
        }

        let width = self.viewport_x(end) - self.viewport_x(start);
        match self.fold_label(part, width) {
            Some((_, label_width)) => (width - label_width) / 2.0 - 1.0,
            None => width / 2.0 - 1.0,
        }
    }

    /// Returns the duration label of a compressed idle period and the label's width, or `None` if it does not fit in
    /// `width`.
    fn fold_label(&self, part: Part, width: f32) -> Option<(String, f32)> {
        if width < 20.0 {
            return None;
        }

        let duration_text = self.lang.span_left(part.to.since(part.from));
        let label = phrase::StripLater.with("span", &duration_text).text(self.lang);
        let label_width = text_width(&label, 11.0, false, self.viewport.text_scale) + 6.0;
        (label_width < width).then_some((label, label_width))
    }
}

/// Rounds up to 1, 2 or 5 times a power of ten.
fn round_up_step(min_step: u64) -> u64 {
    let mut power_of_ten = 1;
    loop {
        for factor in [1, 2, 5] {
            if power_of_ten * factor >= min_step {
                return power_of_ten * factor;
            }
        }
        power_of_ten *= 10;
    }
}

/// Returns the largest round step, up to `max_step_us`, of which `part` contains a multiple.
fn largest_step_within(part: Part, max_step_us: u64) -> u64 {
    let mut step_us = max_step_us;
    while step_us > 1 && part.from.round_up(Span(step_us)) > part.to {
        step_us = next_smaller_step(step_us);
    }
    step_us
}

/// Returns the value before `step` in the series 1, 2, 5, 10, 20, 50 and so on.
fn next_smaller_step(step: u64) -> u64 {
    let mut leading_digit = step;
    while leading_digit >= 10 {
        leading_digit /= 10;
    }
    if leading_digit == 5 { step * 2 / 5 } else { step / 2 }
}

/// Formats a tick's time in seconds, with the decimal places that ticks `step` apart need: up to three, or else six.
fn format_seconds(at: Time, step: Span) -> String {
    const UNIT_US_BY_DECIMAL_PLACES: [u64; 4] = [1_000_000, 100_000, 10_000, 1_000];

    if at == Time::ZERO {
        return String::from("0");
    }

    let divides_step = |unit_us: &u64| step.as_micros().is_multiple_of(*unit_us);
    let decimal_places = UNIT_US_BY_DECIMAL_PLACES.iter().position(divides_step).unwrap_or(6) as u32;
    let units = at.as_micros() / 10_u64.pow(6 - decimal_places);
    if decimal_places == 0 {
        return units.to_string();
    }

    let mut out = String::new();
    push_fixed(&mut out, units, decimal_places);
    out
}
