//! Aligns the timeline with the phase bar above it. Each election phase has a fixed width, within which time is linear.

use std::cmp::Ordering;

use monscope_core::mon::{Kind, Span, Time};
use monscope_core::text::{Lang, Line};

use super::facts::Flight;
use super::picture::GUTTER;
use super::scale::{SUB, Scale, ZOOM_ONE};
use super::{Folding, TimelineViewport};
use crate::draw::text_width::text_width;
use crate::draw::{Form, Pen, Shape, TextStyle};
use crate::timeline::phase_bar::{PhaseBar, PhaseSegment, SegmentKind};

/// The height of the phase bar in an exported image, in pixels.
pub(crate) const PHASE_BAR_HEIGHT: f32 = 28.0;

/// The distance in pixels beyond the bar's ends at which out-of-range times are placed, to hide their shapes.
const OFF_SCREEN_OFFSET: i64 = 1_000;

/// Converts between times and positions along the phase bar.
#[derive(Clone, Copy, Debug)]
pub(super) struct PhaseAxis<'a> {
    bar: &'a PhaseBar,
    /// The width of the axis, in 256ths of a pixel.
    width: i64,
}

impl PhaseBar {
    /// Returns the scale for a timeline below this bar that is `width` pixels wide and shows a run up to `end`.
    pub fn scale<'a>(&'a self, folding: &'a Folding, width: f32, end: Time) -> Scale<'a> {
        let mut scale = Scale::new(folding, false, ZOOM_ONE, end);
        scale.phase_axis = Some(PhaseAxis { bar: self, width: (width * SUB as f32) as i64 });
        scale
    }

    /// Draws the phase bar across the width of `viewport`, for exported images. The web page renders it as buttons
    /// instead.
    pub(crate) fn shapes(&self, viewport: TimelineViewport, lang: Lang) -> Vec<Shape> {
        let mut shapes = Vec::new();
        let mut left = GUTTER;
        for (index, segment) in self.segments.iter().enumerate() {
            let width = segment.width_fraction * viewport.width;
            let (pen, text_color) = match index.cmp(&self.current_index) {
                Ordering::Less => (Pen::fill("line").opacity(0.5), "ink"),
                Ordering::Equal => (Pen::line("electing", 2.0), "ink"),
                Ordering::Greater => (Pen::line("line", 1.0), "ink-2"),
            };
            shapes.push(Shape::new(Form::Boxes(4.0), pen, vec![[left, 0.0, (width - 2.0).max(0.0), PHASE_BAR_HEIGHT]]));

            let name = segment.kind.label(self.hidden, lang);
            let name_with_duration = self.duration(index).map(|span| format!("{name} {}", lang.span_fine(span)));
            let fits = |label: &String| text_width(label, 12.0, false, viewport.text_scale) + 7.0 <= width;
            if let Some(label) = name_with_duration.into_iter().chain([name]).find(fits) {
                shapes.push(Shape::text(Line::plain(label), (left + 4.0, 18.0), TextStyle::new(text_color, 12.0)));
            }
            left += width;
        }
        shapes
    }
}

impl<'a> PhaseAxis<'a> {
    /// Returns each segment with its left edge and width, in 256ths of a pixel.
    fn segments(self) -> impl Iterator<Item = (&'a PhaseSegment, i64, i64)> {
        self.bar.segments.iter().scan(0, move |next_left, segment| {
            let left = *next_left;
            let width = (segment.width_fraction * self.width as f32) as i64;
            *next_left += width;
            Some((segment, left, width))
        })
    }

    pub(crate) fn time_to_x(self, at: Time) -> i64 {
        let Some((segment, left, width)) = self.segments().take_while(|(segment, ..)| segment.start <= at).last()
        else {
            return -OFF_SCREEN_OFFSET * SUB;
        };
        if at > segment.end {
            return self.width + OFF_SCREEN_OFFSET * SUB;
        }

        let elapsed_us = i128::from(at.since(segment.start).as_micros());
        let duration_us = i128::from(segment.end.since(segment.start).as_micros().max(1));
        left + (elapsed_us * i128::from(width) / duration_us) as i64
    }

    pub(crate) fn x_to_time(self, x: i64) -> Time {
        let Some((segment, left, width)) = self.segments().take_while(|(_, left, _)| *left <= x).last() else {
            return Time::ZERO;
        };

        let offset = i128::from((x - left).min(width));
        let duration_us = i128::from(segment.end.since(segment.start).as_micros());
        segment.start + Span((duration_us * offset / i128::from(width.max(1))) as u64)
    }

    /// Whether a message is drawn. This view shows only victories, proposals from the leading candidate, and acks to
    /// that candidate, and none of a folded round.
    pub(crate) fn shows_message(self, flight: &Flight) -> bool {
        let segment = self.bar.segments.iter().rfind(|segment| segment.start <= flight.sent);
        let Some(&PhaseSegment { kind: SegmentKind::Phase(_), candidate, .. }) = segment else { return false };

        let is_in_view = (0..=self.width).contains(&self.time_to_x(flight.sent));
        // Omit messages to another side of a partition, because they do not arrive.
        let stays_on_side = self.bar.side.is_empty() || self.bar.side.contains(&flight.to);
        if !is_in_view || !stays_on_side {
            return false;
        }

        match flight.kind {
            Kind::Propose => candidate == Some(flight.from),
            Kind::Ack => candidate == Some(flight.to),
            Kind::Victory => true,
            _ => false,
        }
    }
}
