//! Draws votes and epochs inside the ring of monitors, for clusters whose labels are too small to show them.

use monscope_core::mon::{MonId, State};
use monscope_core::scenario::Concept;
use monscope_core::text::Line;

use super::label::{Detail, LabelContext, votes_if_leading};
use super::layout::{Layout, Rect};
use super::scene::MonScene;
use crate::draw::text_width::text_width;
use crate::draw::{Anchor, Form, Pen, Shape, TextStyle};
use crate::phrase;

/// The smallest distance, in pixels, from the center to the monitors' edges at which the vote bar fits between them.
const MIN_FREE_RADIUS_FOR_VOTE_BAR: f32 = 64.0;
const VOTE_BAR_WIDTH: f32 = 124.0;

/// Returns a monitor's epoch badge and vote bar, which are drawn inside the ring, above the messages.
pub(super) fn inner_ring_shapes(mon: &MonScene, layout: &Layout, context: LabelContext<'_>) -> Vec<Shape> {
    let Some(card_bounds) = vote_card_bounds(mon.id, layout) else { return Vec::new() };

    let mut shapes = Vec::new();
    if !context.hidden.contains(Concept::Epochs)
        && let Some(badge) = epoch_badge(mon, layout, context)
    {
        shapes.extend(badge);
    }
    if !context.hidden.contains(Concept::Votes)
        && let Some(votes) = votes_if_leading(mon, context)
    {
        shapes.extend(vote_bar(mon, votes.len(), card_bounds, context));
    }
    shapes
}

/// Returns the area reserved for the vote bar at the center of a monitor's ring. Returns `None` if the labels show the
/// votes or the ring is too small.
pub(super) fn vote_card_bounds(mon: MonId, layout: &Layout) -> Option<Rect> {
    let ((x, y), radius) = layout.ring_of(mon);
    if layout.detail < Detail::Name || radius - layout.arc() < MIN_FREE_RADIUS_FOR_VOTE_BAR {
        return None;
    }
    Some(Rect { left: x - 70.0, top: y - 22.0, right: x + 70.0, bottom: y + 22.0 })
}

/// Draws a candidate's votes as a bar, with a tick at the number needed for a majority.
fn vote_bar(candidate: &MonScene, vote_count: usize, card_bounds: Rect, context: LabelContext<'_>) -> [Shape; 5] {
    let center_x = f32::midpoint(card_bounds.left, card_bounds.right);
    let left = center_x - VOTE_BAR_WIDTH / 2.0;
    let top = card_bounds.bottom - 19.0;
    let width_for_votes = |vote_count: usize| {
        VOTE_BAR_WIDTH * vote_count.min(context.monmap_size()) as f32 / context.monmap_size() as f32
    };
    let majority_x = left + width_for_votes(context.votes_needed());

    let background_rect =
        [card_bounds.left, card_bounds.top, card_bounds.right - card_bounds.left, card_bounds.bottom - card_bounds.top];
    let label = phrase::TallyVotes
        .with("mon", &candidate.name)
        .with("votes", vote_count as u64)
        .with("all", context.monmap_size() as u64)
        .line(context.lang);
    [
        Shape::new(Form::Boxes(6.0), Pen::fill("bg"), vec![background_rect]),
        Shape::new(
            Form::Boxes(2.0),
            Pen::fill("bg").outlined("electing", 1.0),
            vec![[left, top, VOTE_BAR_WIDTH, 12.0]],
        ),
        Shape::new(Form::Boxes(2.0), Pen::fill("electing"), vec![[left, top, width_for_votes(vote_count), 12.0]]),
        Shape::line(Pen::line("ink", 1.5), (majority_x, top - 4.0), (majority_x, top + 16.0)),
        Shape::text(label, (center_x, top - 9.0), TextStyle::new("ink", 12.0).anchor(Anchor::Middle)),
    ]
}

/// Draws the epoch of a running, unlabeled monitor if it differs from the cluster's most common epoch.
fn epoch_badge(mon: &MonScene, layout: &Layout, context: LabelContext<'_>) -> Option<[Shape; 2]> {
    if layout.detail != Detail::Bare || mon.state == Some(State::Down) {
        return None;
    }
    let epoch = mon.epoch?;
    // Epoch 0 means that the monitor has not read one from its store yet.
    if epoch == 0 || epoch == context.usual_epoch {
        return None;
    }

    let position = layout.spot(mon.id)?;
    let text = epoch.to_string();
    let width = text_width(&text, 12.0, true, layout.text_scale) + 7.0;
    let inset = layout.arc() + width / 2.0 + 2.0;
    let (x, y) = (position.x - position.away.0 * inset, position.y - position.away.1 * inset);
    let background_rect = [x - width / 2.0, y - 7.5, width, 15.0];

    let is_election_epoch = epoch % 2 == 1;
    let (fill_color, text_color) =
        if is_election_epoch { ("electing", "electing-ink") } else { ("leader", "leader-ink") };
    Some([
        Shape::new(Form::Boxes(7.5), Pen::fill(fill_color).opacity(0.18), vec![background_rect]),
        Shape::text(
            Line::plain(text),
            (x, y + 4.0),
            TextStyle::new(text_color, 12.0).weight(600).anchor(Anchor::Middle),
        ),
    ])
}
