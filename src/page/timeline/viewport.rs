//! Scrolls and zooms the visible part of the timeline.

use monscope_core::mon::Time;
use monscope_core::view::Source;
use monscope_core::view::timeline::Scale;
use monscope_core::view::timeline::scale::{SUB, ZOOM_MAX, ZOOM_MIN, ZOOM_ONE};

use super::canvas::{FIT_STEP_PX, TimelineRenderer};

impl TimelineRenderer {
    /// Switches between linear and compressed time. A switch resets the zoom and scrolls to the playhead.
    pub(super) fn set_to_scale(&mut self, source: &dyn Source, is_to_scale: bool) {
        if self.viewport.is_to_scale != is_to_scale {
            self.viewport.is_to_scale = is_to_scale;
            self.viewport.zoom = ZOOM_ONE;
            self.is_zoomed_to_fit = self.data.is_recorded();
            self.scroll_to(source, source.now(), 0.6);
        }
    }

    /// Multiplies the zoom by `factor_milli` thousandths, keeping the time at `x` in place.
    pub(super) fn zoom(&mut self, source: &dyn Source, x: f32, factor_milli: u64) {
        let at = self.layout(source).time(x);
        let min_zoom = self.fit_zoom(source);
        self.viewport.zoom = (self.viewport.zoom * factor_milli).div_ceil(1_000).min(ZOOM_MAX).max(min_zoom);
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
        let (is_compressed, run_end) = (!self.viewport.is_to_scale, source.end());
        let compute_zoom = if self.data.is_recorded() { Scale::filling } else { Scale::fitting };
        compute_zoom(self.data.folding(), is_compressed, self.width() - 8.0, run_end)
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
        let min_visible_width = if self.data.is_recorded() { viewport_width - 8 * SUB } else { viewport_width / 2 };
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
        let width = self.width();
        if width <= 0.0 || self.has_fixed_axis() {
            return;
        }
        let now = source.now();
        if let Some(end) = self.mode.comparison_end {
            self.viewport.zoom = Scale::filling(self.data.folding(), false, width - 8.0, end);
            self.viewport.scroll_x = 0;
            return;
        }
        if self.is_zoomed_to_fit || self.is_lanes_only() && self.data.is_recorded() {
            self.zoom_to_fit(source);
        } else if self.is_overview() {
            if !self.mode.is_dragged {
                self.fit_overview(source);
            }
            return;
        }
        // Record the playhead's time only after the early returns. It then counts as having moved when a comparison or
        // an overview ends, and the view scrolls to it.
        let has_moved = std::mem::replace(&mut self.last_playhead_time, now) != now;
        let x = self.layout(source).x(now);
        if self.follows_playhead && has_moved {
            let max_x = if is_playing && !self.data.is_recorded() { width * 0.92 } else { width };
            if x > max_x || x < 0.0 {
                let fraction = match x {
                    x if x < 0.0 => 0.5,
                    _ if is_playing || self.mode.is_in_story => 0.6,
                    _ => 0.85,
                };
                self.scroll_to(source, now, fraction);
            }
            if !self.mode.is_dragged {
                self.viewport.scroll_x = self.viewport.scroll_x.max(self.scale(source).x(self.start_time(now)));
            }
        }
    }

    /// Returns the earliest time to show. In a story, the startup election is hidden once playback reaches a later
    /// marked event.
    fn start_time(&self, now: Time) -> Time {
        let has_later_mark = |end: &Time| self.data.marks().iter().any(|mark| mark.at > *end && mark.at <= now);
        self.data.startup_end().filter(|end| self.mode.is_in_story && has_later_mark(end)).unwrap_or_default()
    }

    /// Zooms so that the whole run fits, including the deadline of a timeout that is still pending.
    fn fit_overview(&mut self, source: &dyn Source) {
        let (from, wait_end) = (self.start_time(source.now()), self.data.waits().last().map(|wait| wait.to));
        let (to, width) = (source.end().max(wait_end.unwrap_or_default()), self.width() - 8.0);
        self.viewport.zoom = ZOOM_ONE;
        let scale = self.scale(source);
        let needed_width = ((scale.x(to) - scale.x(from)) / SUB / FIT_STEP_PX + 1) * FIT_STEP_PX;
        self.viewport.zoom = (width.max(1.0) as u64 * ZOOM_ONE / needed_width.max(1) as u64).clamp(ZOOM_MIN, ZOOM_ONE);
        self.viewport.scroll_x = self.scale(source).x(from);
    }
}
