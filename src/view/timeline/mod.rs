//! The timeline: a space-time diagram with a lane for each monitor, arrows for messages, and marks for events.
//!
//! ```text
//! Facts (by time) -> Scale (time <-> x) -> TimelineView (geometry, hit tests) -> Picture (layers, text) -> Shapes
//! ```

mod annotations;
mod arrows;
mod axis;
mod draw;
mod facts;
mod facts_of_player;
mod marks;
pub(crate) mod phase_axis;
pub mod phase_bar;
mod picture;
mod related_events;
mod scale;
mod waits;
mod wall_clock;

pub(crate) use annotations::{Annotations, LaneAnnotations};
pub use facts::{Delivery, Facts, Flight, Landmark, MarkKind, Step};
pub use facts_of_player::facts_of;
pub use picture::{GUTTER, LabelStyle, Layer, Picture};
pub use related_events::RelatedEvents;
pub use scale::{Folding, SUB, Scale, ZOOM_MAX, ZOOM_MIN, ZOOM_ONE};
pub(crate) use wall_clock::WallClock;

use monscope_core::mon::{MonId, Time};
use monscope_core::sim::EventId;
use monscope_core::text::Lang;

use crate::draw::Point;
use crate::draw::vector::vector_length;

/// The left and right ends of a horizontal range, in pixels from the left edge of the viewport.
type XRange = (f32, f32);

/// The size and level of detail of a timeline.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct TimelineViewport {
    /// The width in CSS pixels.
    pub width: f32,
    pub height: f32,
    /// The factor applied to the estimates of [`crate::draw::text_width`] to match the page's font.
    pub text_scale: f32,
    /// Whether to draw only the lanes, without arrows or text.
    pub bare: bool,
}

/// The layout and level of detail of a simulation's timeline.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Style {
    #[default]
    Full,
    /// Thin lanes with timeouts labeled below them, for small screens.
    Compact,
    /// One bar for the whole cluster with timeouts labeled below it, for presentations.
    Bar,
    /// Lanes on a linear scale, for one of two compared runs. Only the lower timeline needs the axis.
    Aligned { has_axis: bool },
}

/// The vertical layout of the timeline, in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Heights {
    /// The top of the first lane.
    pub top: f32,
    /// The vertical distance between adjacent lanes.
    pub pitch: f32,
    /// The height of a full bar, such as the leader's.
    bar: f32,
    /// The height of a peon's bar.
    thin: f32,
    /// The bottom of the last lane.
    pub bottom: f32,
    /// The space below the last lane.
    footer_height: f32,
}

/// The space above the lanes, for victory icons and quorum labels.
const HEADER_HEIGHT: f32 = 22.0;
/// The space below the lanes, for outage labels and the axis.
const FOOTER_HEIGHT: f32 = 50.0;
/// The distance from the axis line to the bottom of the timeline.
const AXIS_HEIGHT: f32 = 22.0;
/// The height of the row that labels timeouts. The row is omitted if the timeline is not tall enough.
const WAIT_ROW_HEIGHT: f32 = 18.0;
const MIN_HEIGHT_FOR_WAIT_ROW: f32 = 112.0;
/// The total space above and below the lanes, in pixels.
pub(crate) const VERTICAL_MARGINS: f32 = HEADER_HEIGHT + FOOTER_HEIGHT + WAIT_ROW_HEIGHT;

/// The space above the lanes in the compact styles.
const COMPACT_HEADER_HEIGHT: f32 = 6.0;
/// The space below the lanes in the compact styles, for one line of text.
const ONE_LINE_FOOTER_HEIGHT: f32 = 24.0;
/// The space below the lanes in the compact styles, for two lines of text.
const TWO_LINE_FOOTER_HEIGHT: f32 = 39.0;
const MIN_HEIGHT_FOR_TWO_LINES: f32 = 72.0;
/// The minimum height of a bar that holds an epoch.
const MIN_LABELED_BAR_HEIGHT: f32 = 11.0;
/// The maximum height of the single bar of [`Style::Bar`].
const MAX_SINGLE_BAR_HEIGHT: f32 = 22.0;
/// The space above and below the lanes when the phase bar is the axis.
const MARGINS_WITH_PHASE_BAR: (f32, f32) = (6.0, 2.0);
/// The space above and below the lanes of a recording.
const RECORDING_MARGINS: (f32, f32) = (18.0, AXIS_HEIGHT + 2.0);

/// Returns the space below the lanes in a timeline of the given height.
const fn foot(height: f32) -> f32 {
    if height < MIN_HEIGHT_FOR_WAIT_ROW { FOOTER_HEIGHT } else { FOOTER_HEIGHT + WAIT_ROW_HEIGHT }
}

/// Returns the space above and below the lanes.
fn vertical_margins(viewport: TimelineViewport, style: Style, facts: &Facts, scale: &Scale<'_>) -> (f32, f32) {
    if viewport.bare {
        return (2.0, 2.0);
    }
    if scale.phase_axis.is_some() {
        return MARGINS_WITH_PHASE_BAR;
    }

    match style {
        Style::Aligned { has_axis: true } => (2.0, AXIS_HEIGHT + 2.0),
        Style::Aligned { has_axis: false } => (2.0, 2.0),
        Style::Full | Style::Compact | Style::Bar if facts.is_recorded() => RECORDING_MARGINS,
        Style::Full => (HEADER_HEIGHT, foot(viewport.height)),
        Style::Compact | Style::Bar if viewport.height < MIN_HEIGHT_FOR_TWO_LINES => {
            (COMPACT_HEADER_HEIGHT, ONE_LINE_FOOTER_HEIGHT)
        }
        Style::Compact | Style::Bar => (COMPACT_HEADER_HEIGHT, TWO_LINE_FOOTER_HEIGHT),
    }
}

impl Heights {
    fn new(viewport: TimelineViewport, style: Style, facts: &Facts, scale: &Scale<'_>) -> Self {
        let (header_height, footer_height) = vertical_margins(viewport, style, facts, scale);
        let lane_count = if style == Style::Bar { 1 } else { facts.monitors() };
        let mut pitch = ((viewport.height - header_height - footer_height) / lane_count.max(1) as f32).max(1.0);
        if style == Style::Bar {
            pitch = pitch.min(MAX_SINGLE_BAR_HEIGHT);
        }

        // In tall lanes, the bars have their full height. In other lanes, they shrink with the lane.
        let min_tall_pitch = if scale.phase_axis.is_some() { 13.0 } else { 19.0 };
        let has_tall_lanes = pitch >= min_tall_pitch;
        Self {
            top: header_height,
            pitch,
            bar: if has_tall_lanes {
                (pitch - 3.0).clamp(MIN_LABELED_BAR_HEIGHT, 14.0)
            } else {
                (pitch * 0.55).max(2.0)
            },
            thin: if has_tall_lanes { 4.0 } else { (pitch * 0.25).max(1.0) },
            bottom: header_height + pitch * lane_count as f32,
            footer_height,
        }
    }

    /// Returns the y coordinate of the center of a monitor's lane.
    pub fn lane(&self, mon: MonId) -> f32 {
        self.top + self.pitch * (f32::from(mon.0) + 0.5)
    }

    /// Returns the y coordinate of the time axis.
    fn axis(&self) -> f32 {
        self.bottom + self.footer_height - AXIS_HEIGHT
    }
}

/// Supplies the labels of marks on demand, so that only visible labels are built.
pub trait Notes {
    fn note(&self, mark: &Landmark, lang: Lang) -> String;
}

/// A view of the timeline at one scroll position and scale.
#[derive(Clone, Copy)]
pub struct TimelineView<'a> {
    mark_labels: &'a dyn Notes,
    facts: &'a Facts,
    scale: Scale<'a>,
    /// The scroll position of the left edge, in 256ths of a pixel from time zero.
    scroll_offset: i64,
    viewport: TimelineViewport,
    heights: Heights,
    lang: Lang,
    style: Style,
}

/// The result of a hit test on the timeline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Hit {
    /// The event under the pointer. For a message, this is its latest event: send, delivery or loss. For a monitor's
    /// state, it is the event that caused the state.
    pub event: EventId,
    /// Whether the pointer is on a message's arrow.
    pub message: bool,
}

/// The maximum distance from the pointer to an arrow or a mark, in pixels.
const HIT_TOLERANCE: f32 = 6.0;

impl<'a> TimelineView<'a> {
    pub fn new(
        mark_labels: &'a dyn Notes,
        facts: &'a Facts,
        scale: Scale<'a>,
        scroll_offset: i64,
        viewport: TimelineViewport,
        lang: Lang,
    ) -> Self {
        let heights = Heights::new(viewport, Style::Full, facts, &scale);
        Self { mark_labels, facts, scale, scroll_offset, viewport, heights, lang, style: Style::Full }
    }

    #[must_use]
    pub fn styled(self, style: Style) -> Self {
        Self { style, heights: Heights::new(self.viewport, style, self.facts, &self.scale), ..self }
    }

    /// Whether the timeline shows messages, marks and the time axis.
    const fn is_detailed(&self) -> bool {
        !self.viewport.bare && matches!(self.style, Style::Full) && !self.facts.is_recorded()
    }

    pub const fn heights(&self) -> Heights {
        self.heights
    }

    pub fn x(&self, at: Time) -> f32 {
        self.viewport_x(self.scale.x(at))
    }

    fn viewport_x(&self, subpixel_x: i64) -> f32 {
        (subpixel_x - self.scroll_offset) as f32 / SUB as f32
    }

    /// Returns the time at `x`, clamped to the known part of the run.
    pub fn time(&self, x: f32) -> Time {
        self.scale.time(self.scroll_offset + (x * SUB as f32) as i64)
    }

    /// Returns the leftmost x that may need repainting once the run extends beyond `known_until`: the start of the last
    /// idle period or of the last outage, whichever is earlier.
    pub fn live_from(&self, known_until: Time) -> f32 {
        let last_period = self.facts.active_periods().iter().rev().find(|period| period.from <= known_until);
        let idle_start = last_period.map_or(Time::ZERO, |period| period.to).min(known_until);
        // An ongoing outage starts at the last boundary, and one that has just ended starts at the one before.
        let last_outage = self.facts.writable().iter().rev().take(2).find(|(_, is_writable)| !is_writable);
        self.x(last_outage.map_or(idle_start, |(at, _)| idle_start.min(*at)))
    }

    /// Returns the mark or message that is drawn at a point.
    pub fn hit_mark(&self, x: f32, y: f32) -> Option<Hit> {
        let is_near = |mark: &&Landmark| vector_length(self.x(mark.at) - x, self.mark_y(mark) - y) <= HIT_TOLERANCE;
        if let Some(mark) = self.visible_marks(x, x).find(is_near) {
            return Some(Hit { event: mark.event, message: false });
        }

        let flights = self.facts.flights_in(self.time(x - HIT_TOLERANCE), self.time(x + HIT_TOLERANCE));
        let distances = flights.filter(|flight| self.has_arrow(flight)).flat_map(|flight| {
            self.arrow(flight).lines().map(move |(a, b)| (distance_to_segment((x, y), a, b), flight.last))
        });
        let (distance, event) = distances.min_by(|(a, _), (b, _)| a.total_cmp(b))?;
        (distance < HIT_TOLERANCE).then_some(Hit { event, message: true })
    }

    /// Whether a message is drawn as an arrow, which can be selected.
    fn has_arrow(&self, flight: &Flight) -> bool {
        if self.viewport.bare {
            return false;
        }
        match self.scale.phase_axis {
            Some(axis) => axis.shows_message(flight),
            None => !self.is_bar_at(flight.sent),
        }
    }

    /// Returns the mark, message or monitor state at a point.
    pub fn hit(&self, x: f32, y: f32) -> Option<Hit> {
        self.hit_mark(x, y).or_else(|| self.hit_state(x, y))
    }

    fn hit_state(&self, x: f32, y: f32) -> Option<Hit> {
        let lane_index = (y - self.heights.top) / self.heights.pitch;
        let is_within_run = x <= self.x(self.facts.until) + HIT_TOLERANCE;
        if !is_within_run || lane_index < 0.0 || lane_index >= self.facts.monitors() as f32 {
            return None;
        }

        let step = self.facts.step_at(MonId(lane_index as u8), self.time(x))?;
        Some(Hit { event: step.event, message: false })
    }
}

/// Returns the distance from the point `(x, y)` to the line segment from `a` to `b`.
fn distance_to_segment((x, y): Point, (ax, ay): Point, (bx, by): Point) -> f32 {
    let (dx, dy) = (bx - ax, by - ay);
    let length_squared = dx * dx + dy * dy;
    // The position of the segment's nearest point, from 0 at `a` to 1 at `b`.
    let fraction =
        if length_squared > 0.0 { (((x - ax) * dx + (y - ay) * dy) / length_squared).clamp(0.0, 1.0) } else { 0.0 };
    vector_length(ax + dx * fraction - x, ay + dy * fraction - y)
}
