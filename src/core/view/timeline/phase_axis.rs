//! The phase bar as the timeline's scale: each phase has a fixed width, and time is linear within it.

use super::Folding;
use super::facts::Flight;
use super::scale::{SUB, Scale, ZOOM_ONE};
use crate::mon::{Kind, Span, Time};
use crate::view::phase_bar::{PhaseBar, PhaseSegment};

/// Times outside the bar are placed this far beyond its ends, in pixels, where nothing that is drawn for them shows.
const OFF_SCREEN: i64 = 1_000;

#[derive(Clone, Copy, Debug)]
pub(super) struct PhaseAxis<'a> {
    bar: &'a PhaseBar,
    /// In 256ths of a pixel.
    width: i64,
}

impl PhaseBar {
    /// The scale for a timeline of `width` pixels below this bar. The run is known up to `end`.
    pub fn scale<'a>(&'a self, folding: &'a Folding, width: f32, end: Time) -> Scale<'a> {
        let mut scale = Scale::new(folding, false, ZOOM_ONE, end);
        scale.phases = Some(PhaseAxis { bar: self, width: (width * SUB as f32) as i64 });
        scale
    }
}

impl<'a> PhaseAxis<'a> {
    /// Each segment, with its left edge and its width.
    fn segments(self) -> impl Iterator<Item = (&'a PhaseSegment, i64, i64)> {
        self.bar.segments.iter().scan(0, move |left, segment| {
            let width = (segment.share * self.width as f32) as i64;
            *left += width;
            Some((segment, *left - width, width))
        })
    }

    pub fn x(self, at: Time) -> i64 {
        match self.segments().take_while(|(segment, ..)| segment.start <= at).last() {
            None => -OFF_SCREEN * SUB,
            Some((segment, ..)) if at > segment.end => self.width + OFF_SCREEN * SUB,
            Some((segment, left, width)) => {
                let (elapsed, length) = (at.since(segment.start), segment.end.since(segment.start));
                left + (i128::from(elapsed.0) * i128::from(width) / i128::from(length.0.max(1))) as i64
            }
        }
    }

    pub fn time(self, x: i64) -> Time {
        let Some((segment, left, width)) = self.segments().take_while(|(_, left, _)| *left <= x).last() else {
            return Time::ZERO;
        };
        let length = i128::from(segment.end.since(segment.start).0);
        segment.start + Span((length * i128::from((x - left).min(width)) / i128::from(width.max(1))) as u64)
    }

    /// Whether a message is drawn: the leading candidate's proposals and acks, and victory messages, are.
    pub fn shows(self, flight: &Flight) -> bool {
        let is_in_view = (0..=self.width).contains(&self.x(flight.sent));
        is_in_view
            && match flight.kind {
                Kind::Propose => self.bar.candidate == Some(flight.from),
                Kind::Ack => self.bar.candidate == Some(flight.to),
                kind => kind == Kind::Victory,
            }
    }
}
