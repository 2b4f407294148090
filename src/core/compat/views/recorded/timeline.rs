//! Renders the timeline of analyzed logs as SVG.

use serde::{Deserialize, Serialize};

use super::Recorded;
use crate::mon::Time;
use crate::text::Lang;
use crate::view::draw::svg;
use crate::view::timeline::picture::GUTTER;
use crate::view::timeline::scale::{SUB, ZOOM_MAX};
use crate::view::timeline::{Landmark, Notes, Room, Scale, Strip};

/// The distance between the entries of [`RecordedStrip::clock`], in pixels.
const CLOCK_STEP_PX: f32 = 2.0;

/// The size, zoom and scroll position of the timeline's viewport.
#[derive(Clone, Copy, Debug, Deserialize)]
pub struct Window {
    /// The width in pixels, including the monitor names.
    pub width: f32,
    pub height: f32,
    /// The font's width relative to the built-in metrics.
    pub text: f32,
    /// The zoom factor in millionths. `None` fits the whole run.
    pub zoom: Option<u64>,
    /// A time in milliseconds, and the x coordinate at which to show it.
    pub pinned: (u64, f32),
    /// Whether idle periods are compressed.
    pub squeezed: bool,
}

/// The rendered timeline, with a table that converts x coordinates to times.
#[derive(Clone, Debug, Serialize)]
pub struct RecordedStrip {
    pub svg: String,
    /// Pairs of an x coordinate and its time in milliseconds, from left to right.
    pub clock: Vec<(f32, u64)>,
    pub zoom: u64,
}

/// This timeline draws its landmarks without notes.
impl Notes for Recorded {
    fn note(&self, _: &Landmark, _: Lang) -> String {
        String::new()
    }
}

impl Recorded {
    /// Renders part of the timeline, as SVG for a page whose style sheet defines the colors.
    pub fn strip(&self, window: &Window, lang: Lang) -> RecordedStrip {
        let (facts, end) = (self.state_history.timeline_data(), self.end());
        let width = (window.width - GUTTER).max(60.0);
        let viewport = Room { width, height: window.height, text: window.text, bare: false };
        let min_zoom = Scale::filling(facts.folding(), window.squeezed, width, end);
        let zoom = window.zoom.unwrap_or(min_zoom).clamp(min_zoom, ZOOM_MAX);
        let scale = Scale::new(facts.folding(), window.squeezed, zoom, end);
        let max_scroll = (scale.x(end) - (width * SUB as f32) as i64).max(0);
        let (pinned_ms, pinned_x) = window.pinned;
        let scroll_left =
            (scale.x(Time::from_ms(pinned_ms)) - ((pinned_x - GUTTER) * SUB as f32) as i64).clamp(0, max_scroll);
        let timeline = Strip::new(self, &facts, scale, scroll_left, viewport, lang);
        let x_offsets = (0..=(width / CLOCK_STEP_PX) as u16).map(|index| f32::from(index) * CLOCK_STEP_PX);
        RecordedStrip {
            svg: timeline.add_name_column(timeline.draw(0.0, width, false), "panel").iter().map(svg::element).collect(),
            clock: x_offsets.map(|x| (x + GUTTER, timeline.time(x).0 / 1_000)).collect(),
            zoom,
        }
    }
}
