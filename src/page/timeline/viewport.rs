//! Scrolls and zooms the visible part of the timeline.

use monscope_core::mon::Time;
use monscope_view::source::Source;
use monscope_view::timeline::{SUB, Scale, ZOOM_MAX, ZOOM_MIN, ZOOM_ONE};

use super::canvas::{FIT_STEP_PX, TimelineRenderer};

/// The space that stays empty after the end of a run that is zoomed to fit.
const END_MARGIN_PX: i64 = 8;

// Positions of the playhead, as fractions of the width.
/// The position past which the view scrolls while a simulation is playing.
const SCROLL_THRESHOLD: f32 = 0.92;
/// Where scrolling normally puts the playhead.
const DEFAULT_POSITION: f32 = 0.6;
/// Where the playhead lands after moving back out of view.
const POSITION_AFTER_REWIND: f32 = 0.5;
/// Where the playhead of a paused run lands after moving forward out of view, except in a story.
const POSITION_AFTER_STEP: f32 = 0.85;

impl TimelineRenderer {
    /// Switches between linear and compressed time. A switch resets the zoom and scrolls to the playhead.
    pub(super) fn set_to_scale(&mut self, source: &dyn Source, is_to_scale: bool) {
        if self.viewport.is_to_scale != is_to_scale {
            self.viewport.is_to_scale = is_to_scale;
            self.viewport.zoom = ZOOM_ONE;
            self.is_zoomed_to_fit = self.data.is_recorded();
            self.scroll_to(source, source.now(), DEFAULT_POSITION);
        }
    }

    /// Multiplies the zoom by `factor_milli` thousandths, keeping the time at `x` in place.
    pub(super) fn zoom(&mut self, source: &dyn Source, x: f32, factor_milli: u64) {
        let at = self.layout(source).time(x);
        let min_zoom = self.fit_zoom(source);
        let requested_zoom = (self.viewport.zoom * factor_milli).div_ceil(1_000);
        self.viewport.zoom = requested_zoom.min(ZOOM_MAX).max(min_zoom);
        self.is_zoomed_to_fit = self.data.is_recorded() && self.viewport.zoom == min_zoom;

        self.viewport.scroll_x = self.scale(source).x(at) - (x * SUB as f32) as i64;
        self.clamp_scroll(source);
    }

    pub(super) fn zoom_to_fit(&mut self, source: &dyn Source) {
        self.viewport.zoom = self.fit_zoom(source);
        self.viewport.scroll_x = 0;
        self.follows_playhead = true;
        self.is_zoomed_to_fit = self.data.is_recorded();
    }

    fn fit_zoom(&self, source: &dyn Source) -> u64 {
        let is_compressed = !self.viewport.is_to_scale;
        let compute_zoom = if self.data.is_recorded() { Scale::zoom_to_fit } else { Scale::capped_zoom_to_fit };
        compute_zoom(self.data.folding(), is_compressed, self.fit_width(), source.end())
    }

    /// The width that a run may take when it is zoomed to fit.
    fn fit_width(&self) -> f32 {
        self.width() - END_MARGIN_PX as f32
    }

    pub(super) fn pan(&mut self, source: &dyn Source, offset_px: f32) {
        self.viewport.scroll_x += (offset_px * SUB as f32) as i64;
        self.clamp_scroll(source);
        self.follows_playhead = self.is_playhead_visible(source);
    }

    fn is_playhead_visible(&self, source: &dyn Source) -> bool {
        let x = self.layout(source).x(source.now());
        x >= 0.0 && x <= self.width()
    }

    fn clamp_scroll(&mut self, source: &dyn Source) {
        let end_x = self.scale(source).x(source.end());
        let viewport_width = (self.width() * SUB as f32) as i64;
        let min_visible_width =
            if self.data.is_recorded() { viewport_width - END_MARGIN_PX * SUB } else { viewport_width / 2 };
        self.viewport.scroll_x = self.viewport.scroll_x.min(end_x - min_visible_width).max(0);
    }

    /// Scrolls so that the time `at` is at `fraction` of the width.
    pub(super) fn scroll_to(&mut self, source: &dyn Source, at: Time, fraction: f32) {
        let x = self.scale(source).x(at);
        self.viewport.scroll_x = x - (self.width() * fraction * SUB as f32) as i64;
        self.clamp_scroll(source);
        self.follows_playhead = self.is_playhead_visible(source);
    }

    pub(super) const fn follow_playhead(&mut self) {
        self.follows_playhead = true;
    }

    /// Keeps the playhead visible. Scrolls in jumps, to avoid a full repaint in every frame.
    pub(super) fn auto_scroll(&mut self, source: &dyn Source, is_playing: bool) {
        if self.width() <= 0.0 || self.has_fixed_axis() {
            return;
        }
        if let Some(end) = self.mode.comparison_end {
            self.viewport.zoom = Scale::zoom_to_fit(self.data.folding(), false, self.fit_width(), end);
            self.viewport.scroll_x = 0;
            return;
        }

        if self.is_zoomed_to_fit || (self.is_lanes_only() && self.data.is_recorded()) {
            self.zoom_to_fit(source);
        } else if self.is_overview() {
            if !self.mode.is_dragged {
                self.fit_overview(source);
            }
            return;
        }

        // Record the playhead's time only after the early returns. It then counts as having moved when a comparison or
        // an overview ends, and the view scrolls to it.
        let has_moved = self.last_playhead_time != source.now();
        self.last_playhead_time = source.now();
        if self.follows_playhead && has_moved {
            self.reveal_playhead(source, is_playing);
        }
    }

    fn reveal_playhead(&mut self, source: &dyn Source, is_playing: bool) {
        let now = source.now();
        let x = self.layout(source).x(now);
        let max_x = if is_playing && !self.data.is_recorded() { self.width() * SCROLL_THRESHOLD } else { self.width() };
        if x < 0.0 {
            self.scroll_to(source, now, POSITION_AFTER_REWIND);
        } else if x > max_x {
            let fraction = if is_playing || self.mode.is_in_story { DEFAULT_POSITION } else { POSITION_AFTER_STEP };
            self.scroll_to(source, now, fraction);
        }

        if !self.mode.is_dragged {
            let min_scroll_x = self.scale(source).x(self.start_time(now));
            self.viewport.scroll_x = self.viewport.scroll_x.max(min_scroll_x);
        }
    }

    /// Returns the earliest time to show. In a story, the startup election is hidden once playback reaches a later
    /// marked event.
    fn start_time(&self, now: Time) -> Time {
        if self.mode.is_in_story
            && let Some(startup_end) = self.data.startup_end()
            && self.data.marks().iter().any(|mark| mark.at > startup_end && mark.at <= now)
        {
            return startup_end;
        }
        Time::ZERO
    }

    /// Zooms so that the whole run fits, including the deadline of a timeout that is still pending.
    fn fit_overview(&mut self, source: &dyn Source) {
        let from = self.start_time(source.now());
        let wait_end = self.data.waits().last().map_or(Time::ZERO, |wait| wait.to);
        let to = source.end().max(wait_end);

        // Measure the run at zoom 1.
        self.viewport.zoom = ZOOM_ONE;
        let scale = self.scale(source);
        let run_width = (scale.x(to) - scale.x(from)) / SUB;
        let needed_width = (run_width / FIT_STEP_PX + 1) * FIT_STEP_PX;

        let zoom = self.fit_width().max(1.0) as u64 * ZOOM_ONE / needed_width.max(1) as u64;
        self.viewport.zoom = zoom.clamp(ZOOM_MIN, ZOOM_ONE);
        self.viewport.scroll_x = self.scale(source).x(from);
    }
}
