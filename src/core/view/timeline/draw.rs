//! Draws the outages and lanes in a horizontal range of the timeline.

use super::facts::Step;
use super::picture::{Layer, Picture, TextLook};
use super::{FOOTER_HEIGHT, Family, Strip, Style};
use crate::mon::{MonId, Span, State, Time};
use crate::view::draw::text_width::text_width;
use crate::view::draw::{Anchor, Point};
use crate::view::wording::Phrase;

/// The extra width in pixels that is drawn to the left of the requested range of a lane.
const LANE_OVERSCAN: f32 = 30.0;

/// Caches the time at the right edge of each pixel, for use by all lanes.
struct PixelTimeCache {
    start_x: f32,
    end_times: Vec<Time>,
}

impl PixelTimeCache {
    /// Returns the time and the position of the right edge of the pixel that contains `x`.
    fn pixel_end(&mut self, timeline: &Strip<'_>, x: f32) -> (Time, f32) {
        let index = (x - self.start_x).max(0.0) as usize;
        let right_edge_of = |index: usize| self.start_x + (index + 1) as f32;
        for uncached_index in self.end_times.len()..=index {
            self.end_times.push(timeline.time(right_edge_of(uncached_index)));
        }
        (self.end_times[index], right_edge_of(index))
    }
}

impl Strip<'_> {
    /// Draws the range `from..to`, given in pixels from the left edge.
    pub fn picture(&self, from: f32, to: f32) -> Picture {
        let mut picture = Picture::default();
        self.draw_outages(&mut picture, from, to);
        let mut pixel_times = PixelTimeCache { start_x: from - LANE_OVERSCAN, end_times: Vec::new() };
        if self.style == Style::Bar {
            self.draw_leaders(&mut picture, from, to);
        } else {
            for lane in 0..self.facts.monitors() {
                self.draw_lane(&mut picture, &mut pixel_times, MonId(lane as u8), (from, to));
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
        if let Some(axis) = self.scale.phase_axis {
            let flights = self.facts.flights_in(self.time(0.0), self.time(to));
            flights
                .filter(|flight| axis.shows_message(flight))
                .for_each(|flight| self.draw_message(&mut picture, flight));
            self.draw_marks(&mut picture, from, to);
            return picture;
        }
        self.draw_arrows(&mut picture, from, to);
        self.draw_marks(&mut picture, from, to);
        self.draw_waits(&mut picture, from, to);
        self.draw_axis(&mut picture, from, to);
        picture
    }

    /// Draws only the messages in `family`, which holds the causes and effects of a selected event.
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

    /// Clips a horizontal range to the viewport, so that a label placed within the range is not cut off.
    pub(super) fn clip_to_viewport(&self, (start_x, end_x): Point) -> Point {
        (start_x.max(0.0), end_x.min(self.viewport.width))
    }

    /// Whether the whole range `start_x..end_x` is inside the viewport.
    pub(super) fn is_visible(&self, start_x: f32, end_x: f32) -> bool {
        self.clip_to_viewport((start_x, end_x)) == (start_x, end_x)
    }

    fn draw_outages(&self, picture: &mut Picture, from_x: f32, to_x: f32) {
        let outage_boundaries = self.facts.writable();
        let start = self.time(from_x);
        let first_index = outage_boundaries.partition_point(|(at, _)| *at <= start);
        for index in first_index.saturating_sub(1)..outage_boundaries.len() {
            let (at, is_writable) = outage_boundaries[index];
            let x = self.x(at);
            if x > to_x {
                break;
            }
            if is_writable {
                continue;
            }
            let recovered_at = outage_boundaries.get(index + 1).map(|(next, _)| *next);
            let end = recovered_at.unwrap_or(self.facts.until);
            // Exclude the startup period, because an undisturbed first election is not an outage.
            let start = if index == 0 { self.facts.startup_deadline.max(at) } else { at };
            if end <= start && start > at {
                continue;
            }
            let x_range = (self.x(start), self.x(end));
            self.draw_outage(picture, x_range, (from_x, to_x));
            // In a short footer, the labels of timeouts share a row with the outage's label and take priority.
            let has_wait_label = self.heights.footer_height <= FOOTER_HEIGHT && self.waits_in(at, end).next().is_some();
            let has_label_room =
                !self.viewport.bare && !matches!(self.style, Style::Aligned { .. }) && self.scale.phase_axis.is_none();
            if has_label_room && !self.facts.is_recorded() && !has_wait_label {
                self.draw_outage_label(picture, x_range, recovered_at.map(|recovered_at| recovered_at.since(start)));
            }
        }
    }

    /// Draws the single bar of [`Style::Bar`], which shows each leader's term.
    fn draw_leaders(&self, picture: &mut Picture, from_x: f32, to_x: f32) {
        let (outage_boundaries, heights) = (self.facts.writable(), self.heights);
        let first_index = outage_boundaries.partition_point(|(at, _)| *at <= self.time(from_x)).saturating_sub(1);
        for (index, (at, _)) in
            outage_boundaries.iter().enumerate().skip(first_index).filter(|(_, (_, is_writable))| *is_writable)
        {
            let term_end = outage_boundaries.get(index + 1).map_or(self.facts.until, |(next, _)| *next);
            let (left, right) = self.clip_to_viewport((self.x(*at), self.x(term_end)));
            if left > to_x {
                break;
            }
            picture.add_stroke(Layer::Leader, [left, heights.top, (right - left).max(0.0), heights.pitch]);
            let latest_change_of = |id: u8| {
                let lane = self.facts.lane(MonId(id));
                lane[..lane.partition_point(|step| step.at <= *at)].last()
            };
            let latest_changes =
                (0..).zip(&self.facts.names).filter_map(|(id, name)| Some((latest_change_of(id)?, name)));
            let leader =
                latest_changes.filter(|(step, _)| step.state == Some(State::Leader)).max_by_key(|(step, _)| step.epoch);
            let leader = leader.filter(|_| !self.facts.allows_several_leaders);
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

    fn draw_outage(&self, picture: &mut Picture, (start_x, end_x): Point, (from_x, to_x): Point) {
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
    fn draw_outage_label(&self, picture: &mut Picture, x_range: Point, duration: Option<Span>) {
        let (left, right) = self.clip_to_viewport(x_range);
        let finished_labels = |span: Span| {
            let duration_text = self.lang.span(span);
            let full_label = Phrase::StripOutage.with("span", &duration_text).text(self.lang);
            [full_label, duration_text]
        };
        let ongoing_labels = || [self.lang.owned(Phrase::StripOutageNow), String::new()];
        let labels = duration.map_or_else(ongoing_labels, finished_labels);
        let fits = |label: &String| {
            !label.is_empty() && text_width(label, 12.0, true, self.viewport.text) + 8.0 < right - left
        };
        if let Some(label) = labels.into_iter().find(fits) {
            let position = ((left + right) / 2.0, self.heights.bottom + 19.0);
            picture.add_text(position, Anchor::Middle, TextLook::Outage, label);
        }
    }

    fn draw_lane(&self, picture: &mut Picture, pixel_times: &mut PixelTimeCache, mon: MonId, (from_x, to_x): Point) {
        let state_changes = self.facts.lane(mon);
        let start = self.time(from_x - LANE_OVERSCAN);
        let first_index = state_changes.partition_point(|step| step.at <= start);
        let end = self.facts.until;
        let mut index = first_index.saturating_sub(1);
        while let Some(step) = state_changes.get(index) {
            let x = self.x(step.at);
            if x > to_x {
                break;
            }
            index += 1;
            let mut right = self.x(state_changes.get(index).map_or(end, |next| next.at));
            if right - x < 1.0 {
                // Skip the other state changes within the same pixel.
                let (pixel_end, end_x) = pixel_times.pixel_end(self, x);
                let next_pixel_index = state_changes.partition_point(|step| step.at <= pixel_end);
                // Do not skip the pixel's last state change, because that state may extend beyond the pixel.
                index = index.max(next_pixel_index.saturating_sub(1));
                right = self.x(state_changes.get(index).map_or(end, |next| next.at)).min(end_x);
            }
            self.draw_state_bar(picture, mon, step.state, (x, right), (from_x, to_x));
            self.draw_epoch(picture, mon, step, x, right);
        }
        // Draw the monitor as down until its first boot.
        let first_change_at = state_changes.first().map_or(end, |step| step.at);
        let exists_from_start = !self.facts.mons_created_later.contains(&mon);
        if exists_from_start && self.x(first_change_at) > from_x && state_changes.first().is_none_or(|step| step.boots)
        {
            let origin_x = self.x(Time::ZERO);
            self.draw_state_bar(picture, mon, Some(State::Down), (origin_x, self.x(first_change_at)), (from_x, to_x));
        }
    }

    fn draw_state_bar(
        &self,
        picture: &mut Picture,
        mon: MonId,
        state: Option<State>,
        (start_x, end_x): Point,
        (from_x, to_x): Point,
    ) {
        let (heights, y) = (self.heights, self.heights.lane(mon));
        let mut left = start_x;
        if start_x < from_x {
            // Advance by a multiple of the dash pattern's length, so that the dashes line up across partial repaints.
            left += ((from_x - start_x) / 24.0).floor() * 24.0;
        }
        let right = end_x.min(to_x + 24.0);
        if right <= left {
            return;
        }
        let mut layer = Layer::of_state(state);
        let rect_with_height = |height: f32| [left, y - height / 2.0, right - left, height];
        let coordinates = match state {
            Some(State::Leader) => rect_with_height(heights.bar),
            Some(State::Peon) => rect_with_height(heights.thin),
            Some(State::Synchronizing) => rect_with_height((heights.bar * 0.6).max(2.0)),
            Some(State::Electing) if right - left < 3.0 => {
                layer = Layer::ElectingThin;
                rect_with_height(heights.bar)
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
    fn draw_epoch(&self, picture: &mut Picture, mon: MonId, step: &Step, start_x: f32, end_x: f32) {
        let (style, label) = match (step.state, step.epoch) {
            (Some(State::Leader), Some(epoch)) => (TextLook::EpochLeader, epoch.to_string()),
            (Some(State::Peon), Some(epoch)) => (TextLook::EpochPeon, epoch.to_string()),
            (Some(State::Electing), Some(epoch)) => (TextLook::EpochElecting, epoch.to_string()),
            (None, _) => (TextLook::Note, String::from("?")),
            _ => return,
        };
        if !self.is_detailed() || self.heights.bar < 12.0 {
            return;
        }
        let (left, end) = self.clip_to_viewport((start_x, end_x));
        let (width, height) = (text_width(&label, 11.0, true, self.viewport.text) + 8.0, self.heights.bar);
        if left + width <= end + 1.0 {
            let badge_rect = [left, self.heights.lane(mon) - height / 2.0, width, height];
            match style {
                TextLook::EpochPeon => picture.add_stroke(Layer::Peon, badge_rect),
                TextLook::EpochElecting => picture.add_stroke(Layer::ElectingThin, badge_rect),
                _ => {}
            }
            let position = (left + 4.0, self.heights.lane(mon) + 4.0);
            picture.add_text(position, Anchor::Start, style, label);
        }
    }
}
