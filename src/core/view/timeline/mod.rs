//! The space-time strip: a lane a monitor, arrows for messages, and everything that happened, by virtual time.
//!
//! ```text
//! Facts (by time) -> Scale (time <-> width) -> Strip (geometry, hits) -> Picture (strokes a pen, texts) -> Shapes
//! ```

mod annotations;
mod axis;
mod draw;
pub mod facts;
mod facts_of_player;
mod marks;
pub(super) mod phase_axis;
pub mod picture;
pub mod scale;
mod waits;
mod wall_clock;

pub(super) use annotations::{Annotations, LaneAnnotations};
pub use facts::{Facts, Flight, Landmark, MarkKind};
pub use facts_of_player::{Family, facts_of};
pub use picture::Picture;
pub use scale::{Folding, Scale};
pub(super) use wall_clock::WallClock;

use super::draw::Point;
use super::wording::Lang;
use crate::mon::{MonId, Time};
use crate::sim::EventId;
use scale::SUB;

/// The room of a strip, and how much it tells.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Room {
    /// In CSS pixels, like its height.
    pub width: f32,
    pub height: f32,
    /// How wide the page's font is against the table of [`super::draw::text_width`].
    pub text: f32,
    /// Lanes only, without arrows and words.
    pub bare: bool,
}

/// How much the timeline of a simulation shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Style {
    #[default]
    Full,
    /// Thin lanes with the waits named below them, for small screens.
    Compact,
    /// One bar for the whole cluster with the waits named below it, for presenting.
    Bar,
    /// Lanes on a linear scale, for one of two compared runs. Only the lower timeline needs the axis.
    Aligned { has_axis: bool },
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Heights {
    /// Where the first lane begins.
    pub top: f32,
    /// From one lane to the next.
    pub pitch: f32,
    /// How high a full lane is.
    pub bar: f32,
    /// How high the lane of a peon is.
    pub thin: f32,
    /// Where the last lane ends.
    pub bottom: f32,
    /// The room below it.
    foot: f32,
}

/// Above the lanes: crowns and quorums.
const HEAD: f32 = 22.0;
/// Below the lanes: the outages, and the axis.
const FOOT: f32 = 50.0;
/// From the lowest line of the picture up to the axis.
const AXIS: f32 = 22.0;
/// The waits have a row of their own, unless the strip is lower than this.
const WAITS: f32 = 18.0;
const WAITS_FROM: f32 = 112.0;
/// What a strip needs above and below its lanes, in pixels.
pub(super) const MARGINS: f32 = HEAD + FOOT + WAITS;

/// The space above the lanes in the compact styles, and below them for one or two lines of text.
const COMPACT_HEAD: f32 = 6.0;
const COMPACT_FOOT: (f32, f32) = (24.0, 39.0);
const TWO_LINES_FROM: f32 = 72.0;
/// The space above and below the lanes when the phase bar is the axis.
const PHASE_MARGINS: (f32, f32) = (6.0, 2.0);
/// The space above and below the lanes of a recording.
const RECORDED_MARGINS: (f32, f32) = (18.0, AXIS + 2.0);

/// The room below the lanes of a strip that is so high.
pub const fn foot(height: f32) -> f32 {
    if height < WAITS_FROM { FOOT } else { FOOT + WAITS }
}

impl Heights {
    fn of(room: Room, style: Style, facts: &Facts, scale: &Scale<'_>) -> Self {
        let (head, foot) = match style {
            _ if room.bare => (2.0, 2.0),
            _ if scale.phases.is_some() => PHASE_MARGINS,
            Style::Aligned { has_axis } => (2.0, if has_axis { AXIS + 2.0 } else { 2.0 }),
            _ if facts.is_recorded() => RECORDED_MARGINS,
            Style::Full => (HEAD, foot(room.height)),
            _ if room.height < TWO_LINES_FROM => (COMPACT_HEAD, COMPACT_FOOT.0),
            _ => (COMPACT_HEAD, COMPACT_FOOT.1),
        };
        let lanes = if style == Style::Bar { 1 } else { facts.monitors() };
        let pitch = ((room.height - head - foot) / lanes.max(1) as f32).max(1.0);
        let pitch = if style == Style::Bar { pitch.min(22.0) } else { pitch };
        let roomy = pitch >= if scale.phases.is_some() { 15.0 } else { 19.0 };
        Self {
            top: head,
            pitch,
            bar: if roomy { f32::min(14.0, pitch - 3.0) } else { (pitch * 0.55).max(2.0) },
            thin: if roomy { 4.0 } else { (pitch * 0.25).max(1.0) },
            bottom: head + pitch * lanes as f32,
            foot,
        }
    }

    pub fn lane(&self, mon: MonId) -> f32 {
        self.top + self.pitch * (f32::from(mon.0) + 0.5)
    }

    pub fn axis(&self) -> f32 {
        self.bottom + self.foot - AXIS
    }
}

/// Says what a mark stands for: a sentence is made when it is in sight.
pub trait Notes {
    fn note(&self, mark: &Landmark, lang: Lang) -> String;
}

/// A strip at a place and scale.
#[derive(Clone, Copy)]
pub struct Strip<'a> {
    notes: &'a dyn Notes,
    facts: &'a Facts,
    scale: Scale<'a>,
    /// What stands at its left edge, in 256ths of a pixel from 0 s.
    left: i64,
    pub(crate) room: Room,
    heights: Heights,
    lang: Lang,
    style: Style,
    /// Whether to leave out waits that have not ended yet.
    hides_forecast: bool,
}

/// What lies at a place of the strip.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Found {
    /// The event it stands for: how a message ended (or its send, while it flies), what was done, or what made a
    /// monitor what it is there.
    pub event: EventId,
    pub message: bool,
}

/// How far from an arrow or a marker the pointer may be, in pixels.
const REACH: f32 = 6.0;

impl<'a> Strip<'a> {
    pub fn new(notes: &'a dyn Notes, facts: &'a Facts, scale: Scale<'a>, left: i64, room: Room, lang: Lang) -> Self {
        let heights = Heights::of(room, Style::Full, facts, &scale);
        Self { notes, facts, scale, left, room, heights, lang, style: Style::Full, hides_forecast: false }
    }

    #[must_use]
    pub fn styled(self, style: Style) -> Self {
        Self { style, heights: Heights::of(self.room, style, self.facts, &self.scale), ..self }
    }

    /// Leaves out the waits that have not ended, whose labels would answer an open question.
    #[must_use]
    pub const fn hiding_forecast(self, hides_forecast: bool) -> Self {
        Self { hides_forecast, ..self }
    }

    /// Whether it shows messages, marks and seconds.
    const fn is_detailed(&self) -> bool {
        !self.room.bare && matches!(self.style, Style::Full) && !self.facts.is_recorded()
    }

    pub const fn heights(&self) -> Heights {
        self.heights
    }

    pub fn x(&self, at: Time) -> f32 {
        self.px(self.scale.x(at))
    }

    fn px(&self, sub: i64) -> f32 {
        (sub - self.left) as f32 / SUB as f32
    }

    /// The instant at a place; never one after what is known.
    pub fn time(&self, x: f32) -> Time {
        self.scale.time(self.left + (x * SUB as f32) as i64)
    }

    /// The place from which on the strip may look different when more is known than up to an instant: where the last
    /// fold begins, or the last outage.
    pub fn live_from(&self, known: Time) -> f32 {
        let last = self.facts.stretches().iter().rev().find(|s| s.from <= known);
        let from = last.map_or(Time::ZERO, |stretch| stretch.to).min(known);
        let latest = self.facts.writable().iter().rev().take(2);
        let outage = latest.into_iter().find(|(_, writable)| !writable);
        self.x(outage.map_or(from, |(at, _)| from.min(*at)))
    }

    /// What lies at a place: a marker, a message, or a monitor's state.
    pub fn hit(&self, x: f32, y: f32) -> Option<Found> {
        let (from, to) = (self.time(x - REACH), self.time(x + REACH));
        let found = |event, message| Found { event, message };
        let mark = self.marks_in(from, to).find(|mark| {
            let at = (self.x(mark.at), self.mark_y(mark));
            far((x, y), at, at) <= REACH
        });
        if let Some(mark) = mark {
            return Some(found(mark.event, false));
        }
        let mut nearest = (REACH, None);
        if !self.room.bare {
            let is_drawn = |flight: &&Flight| self.scale.phases.is_none_or(|axis| axis.shows(flight));
            for flight in self.facts.flights_in(from, to).filter(is_drawn) {
                for (a, b) in self.arrow(flight).lines() {
                    let far = far((x, y), a, b);
                    if far < nearest.0 {
                        nearest = (far, Some(flight.last));
                    }
                }
            }
        }
        if let Some(event) = nearest.1 {
            return Some(found(event, true));
        }
        let lane = (y - self.heights.top) / self.heights.pitch;
        let is_known = x <= self.x(self.facts.until) + REACH;
        if !is_known || lane < 0.0 || lane >= self.facts.monitors() as f32 {
            return None;
        }
        let steps = self.facts.lane(MonId(lane as u8));
        let at = self.time(x);
        let place = steps.partition_point(|step| step.at <= at);
        Some(found(steps[place.checked_sub(1)?].event, false))
    }
}

/// How far a point is from the line between two others.
fn far(p: Point, a: Point, b: Point) -> f32 {
    let (dx, dy) = (b.0 - a.0, b.1 - a.1);
    let square = dx * dx + dy * dy;
    let along = if square > 0.0 { (((p.0 - a.0) * dx + (p.1 - a.1) * dy) / square).clamp(0.0, 1.0) } else { 0.0 };
    f32::hypot(a.0 + dx * along - p.0, a.1 + dy * along - p.1)
}
