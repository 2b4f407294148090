//! Draws the timeline elements specific to recordings: inferred and unknown periods, numbered elections, restarts, and
//! the time of day.

use monscope_core::mon::{MonId, State, Time};
use monscope_core::text::Line;

use super::{Style, TimelineView, WallClock};
use crate::draw::text_width::text_width;
use crate::draw::{Anchor, Form, Pen, Shape, TextStyle};

/// The distance between hatch lines, in pixels.
const HATCH_SPACING: f32 = 5.0;
/// How far beyond each edge of the viewport annotations are drawn, in pixels.
const OVERSCAN: f32 = 6.0;
/// The minimum size of an unknown period that gets a question mark, in pixels.
const MIN_QUESTION_MARK_WIDTH: f32 = 12.0;
const MIN_QUESTION_MARK_HEIGHT: f32 = 10.0;
const MIN_TICK_SPACING: f32 = 110.0;
const MIN_ELECTION_LABEL_GAP: f32 = 6.0;
const MIN_ELECTION_SPACING: f32 = 4.0;

/// The extra timeline data for a run that was reconstructed from logs.
#[derive(Clone, Debug)]
pub(crate) struct Annotations {
    pub(crate) clock: WallClock,
    pub(crate) election_times: Vec<Time>,
    pub(crate) lanes: Vec<LaneAnnotations>,
}

/// The starts, stops and unobserved periods of one monitor.
#[derive(Clone, Debug)]
pub(crate) struct LaneAnnotations {
    /// The start, end and inferred state of each period that was not observed. The state is `None` if it is unknown.
    pub(crate) uncertain_periods: Vec<(Time, Time, Option<State>)>,
    pub(crate) start_times: Vec<Time>,
    pub(crate) stop_times: Vec<Time>,
}

impl TimelineView<'_> {
    pub(super) fn draw_annotations(&self, annotations: &Annotations, out: &mut Vec<Shape>) {
        for (id, lane) in (0..).zip(&annotations.lanes) {
            self.draw_uncertain_periods(lane, self.heights.lane(MonId(id)), out);
        }
        self.draw_elections(&annotations.election_times, out);
        for (id, lane) in (0..).zip(&annotations.lanes) {
            self.draw_stops_and_starts(lane, self.heights.lane(MonId(id)), out);
        }

        // Omit the time of day when the recording is compared with a simulation, because their shared axis is in
        // seconds.
        if !matches!(self.style, Style::Aligned { .. }) {
            self.draw_time_of_day(annotations.clock, out);
        }
        out.retain(|shape| !shape.at.is_empty());
    }

    /// Draws a cross at each stop and a dot at each start.
    fn draw_stops_and_starts(&self, lane: &LaneAnnotations, y: f32, out: &mut Vec<Shape>) {
        let radius = (self.heights.pitch / 2.0).clamp(2.0, 4.0);
        let cross_at = |x: f32| {
            [[x - radius, y - radius, x + radius, y + radius], [x + radius, y - radius, x - radius, y + radius]]
        };
        let crosses = self.spaced_positions(&lane.stop_times, radius).flat_map(|(_, x)| cross_at(x)).collect();
        out.push(Shape::new(Form::Lines, Pen::line("fault", 2.0), crosses));

        let dots = self.spaced_positions(&lane.start_times, radius).map(|(_, x)| [x, y, radius + 0.5, 1.0]).collect();
        out.push(Shape::new(Form::Circles, Pen::fill("ink").outlined("panel", 1.0), dots));
    }

    fn visible_range(&self) -> (Time, Time) {
        (self.time(-OVERSCAN), self.time(self.viewport.width + OVERSCAN))
    }

    /// Returns the index and x coordinate of each visible time, skipping any within `min_spacing` pixels of the
    /// previous result.
    fn spaced_positions(&self, times: &[Time], min_spacing: f32) -> impl Iterator<Item = (usize, f32)> {
        let (from, to) = self.visible_range();
        let mut next_index = times.partition_point(|at| *at < from);
        std::iter::from_fn(move || {
            let index = next_index;
            let time = *times.get(index)?;
            if time > to {
                return None;
            }

            let x = self.x(time);
            let next_time = self.time(x + min_spacing);
            next_index = times.partition_point(|at| *at < next_time).max(index + 1);
            Some((index, x))
        })
    }

    /// Hatches the periods whose state is inferred, and draws a question mark on those whose state is unknown.
    fn draw_uncertain_periods(&self, lane: &LaneAnnotations, y: f32, out: &mut Vec<Shape>) {
        let (from, to) = self.visible_range();
        let first_index = lane.uncertain_periods.partition_point(|(_, end, _)| *end < from);
        let visible_periods = lane.uncertain_periods[first_index..].iter().take_while(|(start, ..)| *start <= to);

        let mut hatch_lines = Vec::new();
        let mut hatch_x = 0.0_f32;
        for (start, end, state) in visible_periods {
            let (left, right) = self.clip_to_viewport((self.x(*start), self.x(*end)));
            let height = match state {
                Some(State::Peon) => self.heights.thin,
                Some(State::Leader | State::Electing) => self.heights.bar,
                Some(_) => continue,
                None => {
                    if right - left >= MIN_QUESTION_MARK_WIDTH && self.heights.pitch >= MIN_QUESTION_MARK_HEIGHT {
                        out.push(question_mark((left + right) / 2.0, y));
                    }
                    continue;
                }
            };

            let half_height = height / 2.0 + 1.0;
            let slant = half_height / 2.0;
            hatch_x = hatch_x.max((left / HATCH_SPACING).ceil() * HATCH_SPACING);
            while hatch_x < right {
                hatch_lines.push([hatch_x - slant, y + half_height, hatch_x + slant, y - half_height]);
                hatch_x += HATCH_SPACING;
            }
        }
        out.push(Shape::new(Form::Lines, Pen::line("panel", 1.75), hatch_lines));
    }

    fn draw_elections(&self, election_times: &[Time], out: &mut Vec<Shape>) {
        let font = TextStyle::new("electing-ink", 12.0).weight(600).anchor(Anchor::Middle);
        let (top, bottom) = (self.heights.top, self.heights.bottom);
        let mut lines = Vec::new();
        let mut next_free_x = 0.0;
        for (index, x) in self.spaced_positions(election_times, MIN_ELECTION_SPACING) {
            lines.push([x, top - 3.0, x, bottom]);

            let number = (index + 1).to_string();
            let half_width = text_width(&number, 12.0, true, self.viewport.text_scale) / 2.0;
            if x - half_width >= next_free_x && x + half_width <= self.viewport.width {
                out.push(Shape::text(Line::plain(number), (x, top - 6.0), font));
                next_free_x = x + half_width + MIN_ELECTION_LABEL_GAP;
            }
        }
        out.push(Shape::new(Form::Lines, Pen::line("electing", 1.5), lines));
    }

    fn draw_time_of_day(&self, clock: WallClock, out: &mut Vec<Shape>) {
        let y = self.heights.axis();
        // `clamp` would link the formatting of floats, for its panic message.
        let width = self.x(self.facts.until).min(self.viewport.width).max(1.0);
        let font = TextStyle::new("ink-2", 11.0).anchor(Anchor::Middle);

        let mut lines = vec![[0.0, y, width, y]];
        for (x, at) in self.time_of_day_ticks(clock, width) {
            lines.push([x, y, x, y + 4.0]);

            let text = clock.format_time(at);
            let half_width = text_width(&text, 11.0, false, self.viewport.text_scale) / 2.0;
            let label_x = x.min(self.viewport.width - half_width).max(half_width);
            out.push(Shape::text(Line::plain(text), (label_x, y + 15.0), font));
        }
        out.push(Shape::new(Form::Lines, Pen::line("edge", 1.0), lines));
    }

    /// Returns the x coordinate and the time of each tick on an axis that is `width` pixels wide. The ticks are evenly
    /// spaced on a compressed scale, and at round times on a linear one.
    fn time_of_day_ticks(&self, clock: WallClock, width: f32) -> Vec<(f32, Time)> {
        let mut ticks: Vec<(f32, Time)> = if self.scale.is_compressed() {
            let interval_count = ((width / MIN_TICK_SPACING / 1.3) as u16).max(1);
            (0..=interval_count)
                .map(|index| f32::from(index) * width / f32::from(interval_count))
                .map(|x| (x, self.time(x)))
                .collect()
        } else {
            let (from, to) = (self.time(0.0), self.time(width));
            let min_step_us = (to.since(from).as_micros() as f32 * MIN_TICK_SPACING / width) as u64;
            clock.ticks(from, to, min_step_us).map(|at| (self.x(at), at)).collect()
        };

        // Drop ticks with repeated labels, which occur when a nonlinear axis stretches one second over several ticks.
        ticks.dedup_by_key(|(_, at)| clock.format_time(*at));
        ticks
    }
}

/// Returns a question mark that is centered on a point of a lane.
fn question_mark(x: f32, y: f32) -> Shape {
    let font = TextStyle::new("ink-2", 12.0).weight(600).anchor(Anchor::Middle);
    let mut shape = Shape::text(Line::plain("?"), (x, y + 4.0), font);
    shape.pen = shape.pen.outlined("panel", 6.0);
    shape
}
