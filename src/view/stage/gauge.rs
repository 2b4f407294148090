//! Draws the gauges in a monitor's label: a bar for the lease, and a row of blocks for Paxos versions.

use monscope_core::mon::{Span, Time};
use monscope_core::text::Line;

use super::layout::LabelPosition;
use super::overlay::{LeaseStatus, PaxosVersions};
use crate::draw::{Anchor, Form, Pen, Shape, TextStyle};

/// The width of the lease bar in pixels, chosen to be no wider than the text above it.
const LEASE_BAR_WIDTH: f32 = 60.0;
/// The distance between the left edges of adjacent version blocks, in pixels.
const BLOCK_SPACING: f32 = 19.0;
const BLOCK_GAP: f32 = 2.0;
const MAX_VERSION_BLOCKS: u64 = 4;
/// The highest version that is printed inside a block, which has room for two digits.
const MAX_NUMBERED_VERSION: u64 = 99;
/// The lease time that fills the bar: the default of `mon_lease`.
const FULL_LEASE_DURATION: Span = Span::from_secs(5);

#[derive(Clone, Copy)]
pub(super) enum Gauge {
    Lease(LeaseStatus),
    Versions(PaxosVersions),
}

impl Gauge {
    pub(super) const fn height(self) -> u16 {
        match self {
            Self::Lease(_) => 6,
            Self::Versions(_) => 16,
        }
    }

    /// Draws the gauge with its top edge at `position`.
    pub(super) fn shapes(self, position: LabelPosition, now: Time) -> Vec<Shape> {
        let draw_bar = |pen, width| {
            Shape::new(Form::Boxes(2.0), pen, vec![[position.left_edge(LEASE_BAR_WIDTH), position.y, width, 5.0]])
        };
        match self {
            Self::Lease(LeaseStatus::Valid(Some(expiry))) => {
                let remaining_us = expiry.since(now).as_micros();
                let remaining_fraction = (remaining_us as f32 / FULL_LEASE_DURATION.as_micros() as f32).min(1.0);
                vec![
                    draw_bar(Pen::line("peon", 1.0), LEASE_BAR_WIDTH),
                    draw_bar(Pen::fill("peon"), (remaining_fraction * LEASE_BAR_WIDTH).ceil()),
                ]
            }
            Self::Lease(LeaseStatus::Expired | LeaseStatus::TimedOut) => {
                vec![draw_bar(Pen::line("fault", 1.0), LEASE_BAR_WIDTH)]
            }
            Self::Lease(LeaseStatus::Valid(None) | LeaseStatus::None) => Vec::new(),
            Self::Versions(versions) => version_blocks(versions, position),
        }
    }
}

/// Draws the latest Paxos versions as blocks, which are solid if committed and dashed otherwise.
fn version_blocks(PaxosVersions { committed, accepted }: PaxosVersions, position: LabelPosition) -> Vec<Shape> {
    let last_version = accepted.unwrap_or(committed);
    let block_count = last_version.min(MAX_VERSION_BLOCKS);
    let left = position.left_edge(block_count as f32 * BLOCK_SPACING - BLOCK_GAP);
    let width = BLOCK_SPACING - BLOCK_GAP;

    let mut shapes = Vec::new();
    for index in 0..block_count {
        let version = last_version - block_count + index + 1;
        let x = left + index as f32 * BLOCK_SPACING;
        let (pen, text_color) = if version <= committed {
            (Pen::fill("ink-2"), "panel")
        } else {
            (Pen::line("electing", 1.25).dashed(3.0, 2.0), "electing-ink")
        };
        shapes.push(Shape::new(Form::Boxes(2.0), pen, vec![[x, position.y, width, 14.0]]));
        if last_version <= MAX_NUMBERED_VERSION {
            let font = TextStyle::new(text_color, 11.0).weight(600).anchor(Anchor::Middle);
            shapes.push(Shape::text(Line::plain(version.to_string()), (x + width / 2.0, position.y + 11.0), font));
        }
    }
    shapes
}
