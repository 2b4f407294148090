//! The label beside a message in flight.

use monscope_core::mon::Kind;
use monscope_core::text::Line;

use super::layout::{Layout, Rect};
use crate::draw::text_width::text_width;
use crate::draw::{Anchor, Form, Pen, Point, Shape};

/// The text beside a message: `propose 5` or `collect` if it is emphasized, or else only the epoch.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct MessageLabel {
    /// The offset from the message to the center of the text.
    pub(super) offset: Point,
    pub(super) kind: Option<Kind>,
    pub(super) epoch: Option<u32>,
    pub(super) font_size: f32,
}

impl MessageLabel {
    fn text(self) -> String {
        match (self.kind, self.epoch) {
            (Some(kind), Some(epoch)) => [kind.name(), " ", &epoch.to_string()].concat(),
            (Some(kind), None) => kind.name().to_owned(),
            (None, epoch) => epoch.map(|epoch| epoch.to_string()).unwrap_or_default(),
        }
    }

    pub(super) fn half_width(self, layout: &Layout) -> f32 {
        text_width(&self.text(), self.font_size, true, layout.text_scale) / 2.0
    }

    pub(super) fn bounds(self, (x, y): Point, layout: &Layout) -> Rect {
        let half_width = self.half_width(layout);
        let half_height = self.font_size / 2.0;
        Rect { left: x - half_width, top: y - half_height, right: x + half_width, bottom: y + half_height }
            .translated(self.offset.0, self.offset.1)
    }

    /// Draws the label for a message located at `(x, y)`.
    pub(crate) fn shape(self, (x, y): Point) -> Shape {
        let color = match self.kind {
            Some(Kind::Propose) => "electing-ink",
            Some(Kind::Ack) => "peon-ink",
            Some(Kind::Victory) => "leader-ink",
            _ => "ink-2",
        };
        let text_placement = [x + self.offset.0, y + self.offset.1 + 4.0, self.font_size, 0.0];
        let form = Form::Text(Line::plain(self.text()), 600, Anchor::Middle);
        Shape::new(form, Pen::fill(color).outlined("bg", 3.0).round(), vec![text_placement])
    }
}
