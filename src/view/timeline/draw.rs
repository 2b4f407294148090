//! Draws the outages and lanes in a horizontal range of the timeline.

use monscope_core::mon::{MonId, Span, State, Time};
use monscope_core::scenario::Concept;

use super::facts::Step;
use super::picture::{LabelStyle, Layer, Picture};
use super::{FOOTER_HEIGHT, MIN_LABELED_BAR_HEIGHT, RelatedEvents, Style, TimelineView, XRange};
use crate::draw::Anchor;
use crate::draw::text_width::text_width;
use crate::phrase;

/// The extra width in pixels that is drawn to the left of the requested range of a lane.
const LANE_OVERSCAN: f32 = 30.0;

/// How many pixels a bar may extend beyond the painted range.
const BAR_OVERSCAN: f32 = 24.0;

/// The minimum width at which the bar of an electing monitor is outlined rather than filled, in pixels.
const MIN_OUTLINED_BAR_WIDTH: f32 = 3.0;

/// Caches the time at the right edge of each pixel, for use by all lanes.
struct PixelTimeCache {
    start_x: f32,
    end_times: Vec<Time>,
}

impl PixelTimeCache {
    /// Returns the time and the position of the right edge of the pixel that contains `x`.
    fn pixel_end(&mut self, timeline: &TimelineView<'_>, x: f32) -> (Time, f32) {
        let index = (x - self.start_x).max(0.0) as usize;
        let right_edge_of = |index: usize| self.start_x + (index + 1) as f32;
        for uncached_index in self.end_times.len()..=index {
            self.end_times.push(timeline.time(right_edge_of(uncached_index)));
        }
        (self.end_times[index], right_edge_of(index))
    }
}

impl TimelineView<'_> {
    /// Draws the range `from..to`, given in pixels from the left edge.
    pub fn picture(&self, from: f32, to: f32) -> Picture {
        let mut picture = Picture::default();
        self.draw_outages(&mut picture, from, to);

        if self.style == Style::Bar {
            self.draw_leaders(&mut picture, from, to);
        } else {
            let mut pixel_times = PixelTimeCache { start_x: from - LANE_OVERSCAN, end_times: Vec::new() };
            for lane in 0..self.facts.monitors() {
                self.draw_lane(&mut picture, &mut pixel_times, MonId(lane as u8), (from, to));
            }
        }

        match self.style {
            Style::Full if self.is_detailed() => self.draw_details(&mut picture, from, to),
            Style::Compact | Style::Bar => self.draw_waits(&mut picture, from, to),
            Style::Aligned { has_axis: true } => self.draw_axis(&mut picture, from, to),
            Style::Aligned { has_axis: false } | Style::Full => {}
        }
        picture
    }

    /// Draws the messages and marks, and also the timeouts and the time axis unless the phase bar replaces them.
    fn draw_details(&self, picture: &mut Picture, from_x: f32, to_x: f32) {
        if let Some(axis) = self.scale.phase_axis {
            for flight in self.facts.flights_in(self.time(0.0), self.time(to_x)) {
                if axis.shows_message(flight) {
                    self.draw_message(picture, flight);
                }
            }
            self.draw_marks(picture, from_x, to_x);
        } else {
            self.draw_arrows(picture, from_x, to_x);
            self.draw_marks(picture, from_x, to_x);
            self.draw_waits(picture, from_x, to_x);
            self.draw_axis(picture, from_x, to_x);
        }
    }

    /// Draws only the messages in `related`, which holds the causes and effects of a selected event.
    pub fn related_messages(&self, related: &RelatedEvents, from: f32, to: f32) -> Picture {
        let mut picture = Picture::default();
        let (start, end) = (self.time(from), self.time(to));
        for flight in self.facts.flights_in(start, end) {
            if related.contains(flight.send) && related.contains(flight.last) {
                self.draw_message(&mut picture, flight);
            }
        }
        picture
    }

    /// Clips a horizontal range to the viewport, so that a label placed within the range is not cut off.
    pub(super) fn clip_to_viewport(&self, (start_x, end_x): XRange) -> XRange {
        (start_x.max(0.0), end_x.min(self.viewport.width))
    }

    /// Whether the whole range `start_x..end_x` is inside the viewport.
    pub(super) fn is_visible(&self, start_x: f32, end_x: f32) -> bool {
        self.clip_to_viewport((start_x, end_x)) == (start_x, end_x)
    }

    fn draw_outages(&self, picture: &mut Picture, from_x: f32, to_x: f32) {
        let outage_boundaries = self.facts.writable();
        for index in self.boundary_index_at(from_x)..outage_boundaries.len() {
            let (blocked_at, is_writable) = outage_boundaries[index];
            if self.x(blocked_at) > to_x {
                break;
            }
            if is_writable {
                continue;
            }

            let recovered_at = outage_boundaries.get(index + 1).map(|(next, _)| *next);
            let end = recovered_at.unwrap_or(self.facts.until);
            // Exclude the startup period, because an undisturbed first election is not an outage.
            let start = if index == 0 { self.facts.startup_deadline.max(blocked_at) } else { blocked_at };
            let is_within_startup = start > blocked_at && end <= start;
            if is_within_startup {
                continue;
            }

            let x_range = (self.x(start), self.x(end));
            self.draw_outage(picture, x_range, (from_x, to_x));
            if self.shows_outage_label(blocked_at, end) {
                self.draw_outage_label(picture, x_range, recovered_at.map(|recovered_at| recovered_at.since(start)));
            }
        }
    }

    /// Returns the index of the last outage boundary at or before `x`, or 0 if there is none.
    fn boundary_index_at(&self, x: f32) -> usize {
        let time = self.time(x);
        self.facts.writable().partition_point(|(at, _)| *at <= time).saturating_sub(1)
    }

    fn shows_outage_label(&self, from: Time, to: Time) -> bool {
        let has_label_row = !self.viewport.bare
            && !matches!(self.style, Style::Aligned { .. })
            && self.scale.phase_axis.is_none()
            && !self.facts.is_recorded();
        // In a short footer, the labels of timeouts share a row with the outage's label and take priority.
        let is_row_taken = self.heights.footer_height <= FOOTER_HEIGHT && self.waits_in(from, to).next().is_some();
        has_label_row && !is_row_taken
    }

    /// Draws the single bar of [`Style::Bar`], which shows each leader's term.
    fn draw_leaders(&self, picture: &mut Picture, from_x: f32, to_x: f32) {
        let heights = self.heights;
        let outage_boundaries = self.facts.writable();
        for index in self.boundary_index_at(from_x)..outage_boundaries.len() {
            let (term_start, is_writable) = outage_boundaries[index];
            if !is_writable {
                continue;
            }
            let term_end = outage_boundaries.get(index + 1).map_or(self.facts.until, |(next, _)| *next);
            let (left, right) = self.clip_to_viewport((self.x(term_start), self.x(term_end)));
            if left > to_x {
                break;
            }

            picture.add_stroke(Layer::Leader, [left, heights.top, (right - left).max(0.0), heights.pitch]);

            let Some(name) = self.leader_name(term_start) else { continue };
            let label = phrase::RecordedLeader.with("mon", name).text(self.lang);
            if text_width(&label, 11.0, true, self.viewport.text_scale) + 10.0 < right - left {
                let position = (left + 5.0, heights.lane(MonId(0)) + 4.0);
                picture.add_text(position, Anchor::Start, LabelStyle::EpochLeader, label);
            }
        }
    }

    /// Returns the name of the leader with the highest epoch at the start of a term, unless leaders can overlap.
    fn leader_name(&self, term_start: Time) -> Option<&String> {
        if self.facts.allows_several_leaders {
            return None;
        }

        let (_, name) = (0..)
            .zip(&self.facts.names)
            .filter_map(|(id, name)| Some((self.facts.step_at(MonId(id), term_start)?, name)))
            .filter(|(step, _)| step.state == Some(State::Leader))
            .max_by_key(|(step, _)| step.epoch)?;
        Some(name)
    }

    /// Shades an outage and, on a detailed timeline with a time axis, draws a bracket below it.
    fn draw_outage(&self, picture: &mut Picture, (start_x, end_x): XRange, (from_x, to_x): XRange) {
        let heights = self.heights;
        let (left, right) = (start_x.max(from_x - 1.0), end_x.min(to_x + 1.0));
        if right > left {
            picture.add_stroke(Layer::Outage, [left, heights.top, right - left, heights.bottom - heights.top]);
        }

        if !self.is_detailed() || self.scale.phase_axis.is_some() || end_x - start_x < 2.0 {
            return;
        }
        let y = heights.bottom + 5.0;
        picture.add_stroke(Layer::Bracket, [left, y, right.max(left), y]);
        for edge in [start_x, end_x] {
            if edge >= from_x && edge <= to_x {
                picture.add_stroke(Layer::Bracket, [edge, y - 0.7, edge, y + 4.0]);
            }
        }
    }

    /// Labels an outage, with its duration once it has ended. Until then, the headline shows the elapsed time.
    fn draw_outage_label(&self, picture: &mut Picture, x_range: XRange, duration: Option<Span>) {
        let labels = match duration {
            Some(duration) => {
                let duration_text = self.lang.span(duration);
                let full_label = phrase::StripOutage.with("span", &duration_text).text(self.lang);
                [full_label, duration_text]
            }
            None => [self.lang.owned(phrase::StripOutageNow), String::new()],
        };

        let (left, right) = self.clip_to_viewport(x_range);
        let fits = |label: &String| {
            !label.is_empty() && text_width(label, 12.0, true, self.viewport.text_scale) + 8.0 < right - left
        };
        if let Some(label) = labels.into_iter().find(fits) {
            let position = ((left + right) / 2.0, self.heights.bottom + 19.0);
            picture.add_text(position, Anchor::Middle, LabelStyle::Outage, label);
        }
    }

    fn draw_lane(&self, picture: &mut Picture, pixel_times: &mut PixelTimeCache, mon: MonId, (from_x, to_x): XRange) {
        let steps = self.facts.lane(mon);
        // The position of a state change, or of the end of the run if there is no such change.
        let x_of_step = |index: usize| self.x(steps.get(index).map_or(self.facts.until, |step| step.at));

        let start = self.time(from_x - LANE_OVERSCAN);
        let mut index = steps.partition_point(|step| step.at <= start).saturating_sub(1);
        while let Some(step) = steps.get(index) {
            let left = self.x(step.at);
            if left > to_x {
                break;
            }

            index += 1;
            let mut right = x_of_step(index);
            if right - left < 1.0 {
                // Skip the other state changes within the same pixel.
                let (pixel_end, pixel_end_x) = pixel_times.pixel_end(self, left);
                let next_pixel_index = steps.partition_point(|step| step.at <= pixel_end);
                // Do not skip the pixel's last state change, because that state may extend beyond the pixel.
                index = index.max(next_pixel_index.saturating_sub(1));
                right = x_of_step(index).min(pixel_end_x);
            }
            self.draw_state_bar(picture, mon, step.state, (left, right), (from_x, to_x));
            self.draw_epoch(picture, mon, step, left, right);
        }

        // Draw the monitor as down until its first boot.
        let exists_from_start = !self.facts.mons_created_later.contains(&mon);
        let starts_down = exists_from_start && steps.first().is_none_or(|step| step.boots);
        if starts_down && x_of_step(0) > from_x {
            self.draw_state_bar(picture, mon, Some(State::Down), (self.x(Time::ZERO), x_of_step(0)), (from_x, to_x));
        }
    }

    fn draw_state_bar(
        &self,
        picture: &mut Picture,
        mon: MonId,
        state: Option<State>,
        (start_x, end_x): XRange,
        (from_x, to_x): XRange,
    ) {
        let mut left = start_x;
        if start_x < from_x {
            // Advance by a multiple of the dash pattern's length, so that the dashes line up across partial repaints.
            let step = Layer::of_state(state).dash_period().unwrap_or(BAR_OVERSCAN);
            left += ((from_x - start_x) / step).floor() * step;
        }
        let right = end_x.min(to_x + BAR_OVERSCAN);
        if right <= left {
            return;
        }

        let heights = self.heights;
        let y = heights.lane(mon);
        let is_narrow_election = state == Some(State::Electing) && right - left < MIN_OUTLINED_BAR_WIDTH;
        let layer = if is_narrow_election { Layer::ElectingThin } else { Layer::of_state(state) };
        let rect_with_height = |height: f32| [left, y - height / 2.0, right - left, height];
        let coordinates = match state {
            Some(State::Leader) => rect_with_height(heights.bar),
            Some(State::Peon) => rect_with_height(heights.thin),
            Some(State::Synchronizing) => rect_with_height((heights.bar * 0.6).max(2.0)),
            Some(State::Electing) if is_narrow_election => rect_with_height(heights.bar),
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
    fn draw_epoch(&self, picture: &mut Picture, mon: MonId, step: &Step, start_x: f32, end_x: f32) {
        let (style, label) = match (step.state, step.epoch) {
            (Some(State::Leader), Some(epoch)) => (LabelStyle::EpochLeader, epoch.to_string()),
            (Some(State::Peon), Some(epoch)) => (LabelStyle::EpochPeon, epoch.to_string()),
            (Some(State::Electing), Some(epoch)) => (LabelStyle::EpochElecting, epoch.to_string()),
            (None, _) => (LabelStyle::Note, String::from("?")),
            _ => return,
        };
        let has_room = self.is_detailed() && self.heights.bar >= MIN_LABELED_BAR_HEIGHT;
        if !has_room || self.facts.hidden.contains(Concept::Epochs) {
            return;
        }

        let (left, end) = self.clip_to_viewport((start_x, end_x));
        let width = text_width(&label, 11.0, true, self.viewport.text_scale) + 8.0;
        let height = self.heights.bar;
        if left + width <= end + 1.0 {
            // Only the leader's bar is tall and filled. The other bars need a background for the text.
            let badge_rect = [left, self.heights.lane(mon) - height / 2.0, width, height];
            match style {
                LabelStyle::EpochPeon => picture.add_stroke(Layer::Peon, badge_rect),
                LabelStyle::EpochElecting => picture.add_stroke(Layer::ElectingThin, badge_rect),
                _ => {}
            }
            let position = (left + 4.0, self.heights.lane(mon) + 4.0);
            picture.add_text(position, Anchor::Start, style, label);
        }
    }
}
