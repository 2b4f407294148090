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
struct PixelTimes {
    start_x: f32,
    end_times: Vec<Time>,
}

impl PixelTimes {
    /// Returns the time and the position of the right edge of the pixel that contains `x`.
    fn end_of(&mut self, timeline: &Strip<'_>, x: f32) -> (Time, f32) {
        let index = (x - self.start_x).max(0.0) as usize;
        let end = |index: usize| self.start_x + (index + 1) as f32;
        for next in self.end_times.len()..=index {
            self.end_times.push(timeline.time(end(next)));
        }
        (self.end_times[index], end(index))
    }
}

impl Strip<'_> {
    /// Draws the range `from..to`, given in pixels from the left edge.
    pub fn picture(&self, from: f32, to: f32) -> Picture {
        let mut picture = Picture::default();
        self.draw_outages(&mut picture, from, to);
        let mut pixels = PixelTimes { start_x: from - LANE_OVERSCAN, end_times: Vec::new() };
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
    pub(super) fn clip_to_viewport(&self, (x, end): Point) -> Point {
        (x.max(0.0), end.min(self.viewport.width))
    }

    /// Whether the whole range `start_x..end_x` is inside the viewport.
    pub(super) fn is_visible(&self, x: f32, end: f32) -> bool {
        self.clip_to_viewport((x, end)) == (x, end)
    }

    fn draw_outages(&self, picture: &mut Picture, from: f32, to: f32) {
        let writable = self.facts.writable();
        let start = self.time(from);
        let first_index = writable.partition_point(|(at, _)| *at <= start);
        for index in first_index.saturating_sub(1)..writable.len() {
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
            // Exclude the startup period, because having no leader during the first election is not an outage.
            let start = if index == 0 { self.facts.startup_limit.max(at) } else { at };
            if end <= start && start > at {
                continue;
            }
            let x_range = (self.x(start), self.x(end));
            self.draw_outage(picture, x_range, (from, to));
            // In a short footer, the labels of timeouts share a row with the outage's label and take priority.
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
        let first_index = writable.partition_point(|(at, _)| *at <= self.time(from)).saturating_sub(1);
        for (index, (at, _)) in
            writable.iter().enumerate().skip(first_index).filter(|(_, (_, is_writable))| *is_writable)
        {
            let until = writable.get(index + 1).map_or(self.facts.until, |(next, _)| *next);
            let (left, right) = self.clip_to_viewport((self.x(*at), self.x(until)));
            if left > to {
                break;
            }
            picture.add_stroke(Layer::Leader, [left, heights.top, (right - left).max(0.0), heights.pitch]);
            let current_step = |id: u8| {
                let lane = self.facts.lane(MonId(id));
                lane[..lane.partition_point(|step| step.at <= *at)].last()
            };
            let steps = (0..).zip(&self.facts.names).filter_map(|(id, name)| Some((current_step(id)?, name)));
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
    fn draw_outage_label(&self, picture: &mut Picture, x_range: Point, duration: Option<Span>) {
        let (left, right) = self.clip_to_viewport(x_range);
        let finished_labels = |span: Span| {
            let span = self.lang.span(span);
            let full = Phrase::StripOutage.with("span", &span).text(self.lang);
            [full, span]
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

    fn draw_lane(&self, picture: &mut Picture, pixels: &mut PixelTimes, mon: MonId, (from, to): Point) {
        let steps = self.facts.lane(mon);
        let start = self.time(from - LANE_OVERSCAN);
        let first_index = steps.partition_point(|step| step.at <= start);
        let end = self.facts.until;
        let mut index = first_index.saturating_sub(1);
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
                let next_pixel_index = steps.partition_point(|step| step.at <= pixel_end);
                // Do not skip the pixel's last state change, because that state may extend beyond the pixel.
                index = index.max(next_pixel_index.saturating_sub(1));
                right = self.x(steps.get(index).map_or(end, |next| next.at)).min(end_x);
            }
            self.draw_bar(picture, mon, step.state, (x, right), (from, to));
            self.draw_epoch(picture, mon, step, x, right);
        }
        // Draw the monitor as down until its first boot.
        let start = steps.first().map_or(end, |step| step.at);
        let exists_from_start = !self.facts.created_later.contains(&mon);
        if exists_from_start && self.x(start) > from && steps.first().is_none_or(|step| step.boots) {
            let origin_x = self.x(Time::ZERO);
            self.draw_bar(picture, mon, Some(State::Down), (origin_x, self.x(start)), (from, to));
        }
    }

    fn draw_bar(&self, picture: &mut Picture, mon: MonId, state: Option<State>, (x, end): Point, (from, to): Point) {
        let (heights, y) = (self.heights, self.heights.lane(mon));
        let mut left = x;
        if x < from {
            // Advance by a multiple of the dash pattern's length, so that the dashes line up across partial repaints.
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
}
