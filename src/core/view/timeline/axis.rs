//! Draws the time axis below the lanes. Active periods get ticks. Compressed idle periods (folds) get a zigzag that is
//! labeled with their duration.

use super::Strip;
use super::picture::{Layer, Picture, TextLook};
use super::scale::{Part, SUB};
use crate::mon::{Span, Time};
use crate::view::draw::Anchor;
use crate::view::draw::text_width::text_width;
use crate::view::wording::Phrase;
use crate::view::wording::template::push_fixed;

/// The minimum distance between labeled ticks, in pixels.
const MIN_LABEL_SPACING: f32 = 84.0;

/// The distance in pixels between ticks when the axis is too crowded to show each period separately.
const UNIFORM_TICK_SPACING: i64 = 120;

const ZIGZAG_TOOTH_WIDTH: f32 = 7.0;

/// An active or idle period, and its horizontal range in the viewport.
struct AxisSegment {
    part: Part,
    start_x: f32,
    end_x: f32,
}

impl Strip<'_> {
    pub(super) fn draw_axis(&self, picture: &mut Picture, from_x: f32, to_x: f32) {
        let y = self.heights.axis();
        if self.is_crowded() {
            return self.draw_uniform_axis(picture, (from_x, to_x), y);
        }
        for (part, start, end) in self.scale.parts(self.time(from_x), self.time(to_x)) {
            let segment = AxisSegment { part, start_x: self.viewport_x(start), end_x: self.viewport_x(end) };
            if part.is_skipped() {
                self.draw_zigzag(picture, &segment, y);
            } else {
                let (left, right) = (segment.start_x.max(from_x), segment.end_x.min(to_x));
                let is_enlarged = self.scale.is_squeezed() && !part.waits;
                let layer = if is_enlarged { Layer::Enlarged } else { Layer::Axis };
                picture.add_stroke(layer, [left, y, right, y]);
                if right - left < 2.0 {
                    continue;
                }
                self.draw_ticks(picture, &segment, (left, right));
            }
        }
    }

    /// Whether too many periods of activity are visible to give each its own axis segment.
    fn is_crowded(&self) -> bool {
        let (start_time, end_time) = (self.time(0.0), self.time(self.viewport.width));
        let count_before = |at| self.facts.stretches().partition_point(|stretch| stretch.from < at);
        self.scale.is_squeezed()
            && (count_before(end_time) - count_before(start_time)) as f32 > self.viewport.width / 16.0
    }

    /// Draws an axis with evenly spaced ticks, each labeled with its time in whole seconds.
    fn draw_uniform_axis(&self, picture: &mut Picture, (from_x, to_x): (f32, f32), y: f32) {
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
            let seconds = self.scale.time(tick_index * tick_spacing).0 / 1_000_000;
            let label = Phrase::Seconds.with("n", seconds).text(self.lang);
            let half_width = text_width(&label, 11.0, false, self.viewport.text) / 2.0;
            if self.is_visible(x - half_width, x + half_width) {
                picture.add_text((x, y + 15.0), Anchor::Middle, TextLook::Tick, label);
            }
        }
    }

    fn draw_zigzag(&self, picture: &mut Picture, segment: &AxisSegment, y: f32) {
        let width = segment.end_x - segment.start_x;
        if width < ZIGZAG_TOOTH_WIDTH {
            return picture.add_stroke(Layer::Axis, [segment.start_x, y, segment.end_x, y]);
        }
        let tooth_count = (width / ZIGZAG_TOOTH_WIDTH).max(1.0) as u16;
        let half_tooth_width = width / f32::from(tooth_count) / 2.0;
        let mut point = (segment.start_x, y);
        for stroke_index in 0..tooth_count * 2 {
            let next_y = match stroke_index % 4 {
                0 => y - 3.0,
                2 => y + 3.0,
                _ => y,
            };
            let next_point = (point.0 + half_tooth_width, next_y);
            picture.add_stroke(Layer::Axis, [point.0, point.1, next_point.0, next_point.1]);
            point = next_point;
        }
        if let Some((label, label_width)) = self.fold_label(segment.part, width) {
            let center_x = (segment.start_x + segment.end_x) / 2.0;
            if !self.is_visible(center_x - label_width / 2.0, center_x + label_width / 2.0) {
                return;
            }
            picture.add_text((center_x, y + 15.0), Anchor::Middle, TextLook::Fold, label);
        }
    }

    fn draw_ticks(&self, picture: &mut Picture, segment: &AxisSegment, (from_x, to_x): (f32, f32)) {
        let y = self.heights.axis();
        let us_per_pixel = if segment.part.waits {
            segment.part.to.since(segment.part.from).0 as f32 / (segment.end_x - segment.start_x)
        } else {
            self.scale.per_pixel().0.max(1) as f32
        };
        let major_step_us = round_up_step((MIN_LABEL_SPACING * us_per_pixel) as u64);
        let minor_step_us = major_step_us.div_ceil(5);
        let start_us = self.time(from_x).max(segment.part.from).0;
        for tick_index in start_us.div_ceil(minor_step_us).. {
            let at = Time(tick_index * minor_step_us);
            let x = self.x(at);
            if at > segment.part.to || x > to_x {
                break;
            }
            picture.add_stroke(Layer::Axis, [x, y, x, y + 3.0]);
        }
        // Labels normally go on multiples of the major step. If this segment contains none, reduce the step until it
        // does.
        let part = segment.part;
        let first_multiple = |step: u64| part.from.0.div_ceil(step) * step;
        let mut label_step_us = major_step_us;
        while label_step_us > 1 && first_multiple(label_step_us) > part.to.0 {
            label_step_us = next_smaller_step(label_step_us);
        }
        let (min_label_x, max_label_x) = (
            segment.start_x - self.max_label_overhang(part.from),
            segment.end_x + self.max_label_overhang(part.to + Span(1)),
        );
        let visible_start_us = self.time(from_x - MIN_LABEL_SPACING).0;
        let first_label_us = if label_step_us == major_step_us {
            first_multiple(label_step_us).max(visible_start_us.div_ceil(label_step_us) * label_step_us)
        } else {
            first_multiple(label_step_us)
        };
        for tick_index in first_label_us / label_step_us.. {
            let at = Time(tick_index * label_step_us);
            let x = self.x(at);
            if at > part.to || x > to_x + MIN_LABEL_SPACING {
                return;
            }
            let seconds_text = format_seconds(at, Span(label_step_us));
            let label = Phrase::Seconds.with("n", &seconds_text).text(self.lang);
            let half_width = text_width(&label, 11.0, false, self.viewport.text) / 2.0 + 3.0;
            // Shift the label at time zero to the right, so that the left edge does not cut it off.
            let center_x = if at == Time::ZERO { x + half_width } else { x };
            let label_fits = center_x - half_width >= min_label_x && center_x + half_width <= max_label_x;
            if label_fits {
                picture.add_stroke(Layer::Axis, [x, y, x, y + 5.0]);
            }
            if label_fits && self.is_visible(center_x - half_width, center_x + half_width) {
                picture.add_text((center_x, y + 15.0), Anchor::Middle, TextLook::Tick, label);
            }
            if label_step_us != major_step_us {
                return;
            }
        }
    }

    /// Returns how many pixels a tick label may extend into the idle period at `at` without overlapping that period's
    /// own label.
    fn max_label_overhang(&self, at: Time) -> f32 {
        if at > self.facts.until || at == Time::ZERO {
            return 40.0;
        }
        let (part, start, end) = self.scale.part_at(at);
        let width = self.viewport_x(end) - self.viewport_x(start);
        match self.fold_label(part, width) {
            _ if !part.is_skipped() => 0.0,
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
        let label = self.lang.span_left(part.to.since(part.from));
        let label = Phrase::StripLater.with("span", &label).text(self.lang);
        let label_width = text_width(&label, 11.0, false, self.viewport.text) + 6.0;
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

/// Returns the value before `step` in the series 1, 2, 5, 10, 20, 50 and so on.
fn next_smaller_step(step: u64) -> u64 {
    let mut leading_digit = step;
    while leading_digit >= 10 {
        leading_digit /= 10;
    }
    if leading_digit == 5 { step * 2 / 5 } else { step / 2 }
}

fn format_seconds(at: Time, step: Span) -> String {
    if at == Time::ZERO {
        return String::from("0");
    }
    let units_us = [1_000_000, 100_000, 10_000, 1_000];
    let decimal_places = units_us.iter().position(|unit| step.0.is_multiple_of(*unit));
    let (decimal_places, unit) = match decimal_places {
        Some(0) => return (at.0 / 1_000_000).to_string(),
        Some(decimal_places) => (decimal_places as u32, 10_u64.pow(6 - decimal_places as u32)),
        None => (6, 1),
    };
    let mut out = String::new();
    push_fixed(&mut out, at.0 / unit, decimal_places);
    out
}
