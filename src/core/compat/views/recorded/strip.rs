//! The timeline of analysed logs as SVG.

use serde::{Deserialize, Serialize};

use super::Recorded;
use crate::mon::Time;
use crate::text::Lang;
use crate::view::draw::svg;
use crate::view::timeline::picture::GUTTER;
use crate::view::timeline::scale::{SUB, ZOOM_MAX};
use crate::view::timeline::{Landmark, Notes, Room, Scale, Strip};

/// The distance between the entries of [`RecordedStrip::clock`], in pixels.
const CLOCK_STEP: f32 = 2.0;

/// Which part of the strip is wanted, and how.
#[derive(Clone, Copy, Debug, Deserialize)]
pub struct Window {
    /// In pixels, the names included.
    pub width: f32,
    pub height: f32,
    /// How wide the font is against that of the table.
    pub text: f32,
    /// How close one looks, in millionths; `None`: all of it is in sight.
    pub zoom: Option<u64>,
    /// An instant in milliseconds, and where it is to stand.
    pub pinned: (u64, f32),
    /// Are quiet times shortened?
    pub squeezed: bool,
}

#[derive(Clone, Debug, Serialize)]
pub struct RecordedStrip {
    pub svg: String,
    /// Places and their milliseconds, in order.
    pub clock: Vec<(f32, u64)>,
    pub zoom: u64,
}

/// What marks stand for is said elsewhere.
impl Notes for Recorded {
    fn note(&self, _: &Landmark, _: Lang) -> String {
        String::new()
    }
}

impl Recorded {
    /// A part of the timeline, as SVG for a page whose style sheet defines the colours.
    pub fn strip(&self, window: &Window, lang: Lang) -> RecordedStrip {
        let (facts, end) = (self.states.facts(), self.end());
        let width = (window.width - GUTTER).max(60.0);
        let room = Room { width, height: window.height, text: window.text, bare: false };
        let filling = Scale::filling(facts.folding(), window.squeezed, width, end);
        let zoom = window.zoom.unwrap_or(filling).clamp(filling, ZOOM_MAX);
        let scale = Scale::new(facts.folding(), window.squeezed, zoom, end);
        let most = (scale.x(end) - (width * SUB as f32) as i64).max(0);
        let (at, x) = window.pinned;
        let left = (scale.x(Time::from_ms(at)) - ((x - GUTTER) * SUB as f32) as i64).clamp(0, most);
        let strip = Strip::new(self, &facts, scale, left, room, lang);
        let places = (0..=(width / CLOCK_STEP) as u16).map(|place| f32::from(place) * CLOCK_STEP);
        RecordedStrip {
            svg: strip.with_names(strip.draw(0.0, width, false), "panel").iter().map(svg::element).collect(),
            clock: places.map(|x| (x + GUTTER, strip.time(x).0 / 1_000)).collect(),
            zoom,
        }
    }
}
