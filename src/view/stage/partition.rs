//! Draws the decorations of a network partition: a hatched divider ("wall") between sides, each side's caption, and the
//! number of queued messages.

use monscope_core::mon::{MonId, State};
use monscope_core::scenario::{Concept, ConceptSet};
use monscope_core::text::{Lang, Line, Role, Tone};

use super::layout::{Layout, Rect, StageViewport};
use super::partition_layout::{PartitionSide, walls};
use super::scene::Scene;
use super::scene_of_player::MAX_HELD_PER_LINK;
use crate::draw::text_width::text_width;
use crate::draw::{Anchor, Form, Pen, Point, Shape, TextStyle};
use crate::phrase;
use crate::wording::reword;

const HATCH_SPACING: f32 = 10.0;

/// Whether each side's caption shows its quorum status. It is hidden while a question is open.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum QuorumStatus {
    Shown,
    Hidden,
}

/// The positions of a partition's buttons: Heal, and one button per side.
#[derive(Clone, Debug, PartialEq)]
pub struct PartitionControls {
    /// The position of the Heal button: the center of the first wall.
    pub heal_position: Point,
    pub sides: Vec<SideControl>,
}

/// A button over a side's caption that makes the phase bar follow that side's election.
#[derive(Clone, Debug, PartialEq)]
pub struct SideControl {
    /// The side's first monitor, which identifies the side.
    pub member: MonId,
    /// The accessible name: the members and the caption.
    pub name: String,
    pub caption_bounds: Rect,
    /// Whether the phase bar follows the election on this side.
    pub is_followed: bool,
}

impl PartitionControls {
    /// Positions the controls. Returns `None` unless the layout draws the partition as separate rings.
    pub fn new(scene: &Scene, layout: &Layout, lang: Lang) -> Option<Self> {
        let wall = walls(layout).next()?;
        Some(Self {
            heal_position: (f32::midpoint(wall.left, wall.right), f32::midpoint(wall.top, wall.bottom)),
            sides: layout.partition_sides.iter().filter_map(|side| side_control(side, scene, lang)).collect(),
        })
    }
}

fn side_control(side: &PartitionSide, scene: &Scene, lang: Lang) -> Option<SideControl> {
    let member = *side.members.first()?;
    let names: Vec<_> = side.members.iter().filter_map(|id| Some(scene.mon(*id)?.name.as_str())).collect();
    let caption = caption_lines(side, scene, ConceptSet::EMPTY, lang).map(|line| line.text()).concat();
    Some(SideControl {
        member,
        name: phrase::SideFollow.with("names", names.join(" ")).with("caption", caption).text(lang),
        caption_bounds: side.caption_bounds,
        is_followed: scene.focus.side.contains(&member),
    })
}

const fn font_size(stage_width: f32) -> f32 {
    if stage_width < 640.0 { 12.0 } else { 16.0 }
}

pub(super) const fn caption_font_size(viewport: &StageViewport) -> f32 {
    font_size(viewport.width)
}

fn running_count_line(running_count: usize, member_count: usize, hidden: ConceptSet, lang: Lang) -> Line {
    reword(phrase::SideCount, hidden).with("running", running_count as u64).with("all", member_count as u64).line(lang)
}

/// Returns the width and height to reserve for a caption. Captions wrap to two lines if they would together exceed 75%
/// of the viewport's width.
pub(super) fn max_caption_size(viewport: &StageViewport, side_count: usize, monitor_count: usize, lang: Lang) -> Point {
    let size = caption_font_size(viewport);
    let width_of = |text: &str| text_width(text, size, true, viewport.text_scale);
    let statuses = [phrase::SideQuorum, phrase::SideNoQuorum, phrase::SideNoMajority];
    let status_width = statuses.map(|status| width_of(lang.text(status))).into_iter().fold(0.0, f32::max);
    let count_width = width_of(&running_count_line(monitor_count, monitor_count, ConceptSet::EMPTY, lang).text());

    let line_height = size + 4.0;
    let one_line_width = count_width + status_width;
    if one_line_width * side_count as f32 <= viewport.width * 0.75 {
        (one_line_width, line_height)
    } else {
        (count_width.max(status_width), 2.0 * line_height)
    }
}

/// Returns a side's caption: its number of running monmap members, and its quorum status.
fn caption_lines(side: &PartitionSide, scene: &Scene, hidden: ConceptSet, lang: Lang) -> [Line; 2] {
    let members = || scene.monitors.iter().filter(|mon| mon.rank.is_some());
    let running_count =
        members().filter(|mon| side.members.contains(&mon.id) && mon.state != Some(State::Down) && !mon.paused).count();
    let member_count = members().count();

    let (status, tone) = if side.members.iter().any(|mon| scene.is_working_leader(*mon)) {
        (phrase::SideQuorum, Tone::Leader)
    } else if running_count >= scene.votes_needed() {
        (phrase::SideNoQuorum, Tone::Electing)
    } else {
        (phrase::SideNoMajority, Tone::Fault)
    };
    let mut status_line = Line::default();
    status_line.push(Role::Tone(tone), lang.text(reword(status, hidden)));

    [running_count_line(running_count, member_count, hidden, lang), status_line]
}

/// Draws the walls, captions and queue count.
pub(super) fn partition_shapes(scene: &Scene, layout: &Layout, quorum_status: QuorumStatus, lang: Lang) -> Vec<Shape> {
    let mut shapes: Vec<Shape> = walls(layout).flat_map(wall_shapes).collect();
    let size = font_size(layout.width);
    for (index, side) in layout.partition_sides.iter().enumerate() {
        let Rect { left, top, right, bottom } = side.caption_bounds;
        // With two sides, align each caption toward the wall.
        let (x, anchor) = match (layout.partition_sides.len(), index) {
            (2, 0) => (right, Anchor::End),
            (2, _) => (left, Anchor::Start),
            _ => (f32::midpoint(left, right), Anchor::Middle),
        };
        let font = TextStyle::new("ink", size).weight(600).anchor(anchor);

        let [mut count_text, status] = caption_lines(side, scene, scene.hidden, lang);
        let is_asked_about = quorum_status == QuorumStatus::Hidden && !scene.hides(Concept::Quorum);
        let status = if is_asked_about { Line::plain("?") } else { status };
        let has_two_lines = bottom - top > 2.0 * size;
        if has_two_lines {
            shapes.push(Shape::text(status, (x, bottom - 4.0), font));
        } else {
            count_text.append(&status);
        }
        shapes.push(Shape::text(count_text, (x, top + size), font));
    }
    shapes.extend(queue_label(scene, layout, lang));
    shapes
}

pub(super) fn wall_shapes(Rect { left, top, right, bottom }: Rect) -> [Shape; 2] {
    let height = bottom - top;
    let stripe_count = ((height - 4.0) / HATCH_SPACING) as u16;
    // Draw all stripes as one path of repeated relative moves, which compresses well in exported animations.
    let hatching_path = ["M0 0", &"m12 0l-12 10".repeat(stripe_count.into())].concat();
    let inset = (height - f32::from(stripe_count) * HATCH_SPACING) / 2.0;
    [
        Shape::new(Form::Boxes(3.0), Pen::fill("bg").outlined("fault", 1.25), vec![[left, top, right - left, height]]),
        Shape::path(Pen::line("fault", 2.0), hatching_path, [left, top + inset, 0.0, 1.0]),
    ]
}

/// Draws the number of messages that are held until the partition heals.
pub(crate) fn queue_label(scene: &Scene, layout: &Layout, lang: Lang) -> Option<Shape> {
    let wall = walls(layout).next()?;
    let line = queued_count_line(scene, layout, lang)?;

    // Center the text below the wall, but keep it inside the view.
    let half_width = text_width(&line.text(), 12.0, false, layout.text_scale) / 2.0 + 2.0;
    let x = f32::midpoint(wall.left, wall.right).min(layout.width - half_width).max(half_width);
    Some(Shape::text(line, (x, wall.bottom + 13.0), TextStyle::new("ink-2", 12.0).anchor(Anchor::Middle)))
}

/// Says how many messages the partition is holding, or returns `None` if it holds none.
fn queued_count_line(scene: &Scene, layout: &Layout, lang: Lang) -> Option<Line> {
    let mut queued_count = 0;
    let mut is_exact = true;
    let flights_by_link = scene.flights.chunk_by(|a, b| (a.from, a.to, a.due) == (b.from, b.to, b.due));
    for queue in flights_by_link.filter(|flights| flights[0].due.is_none()) {
        if layout.are_separated(queue[0].from, queue[0].to) {
            queued_count += queue.len() as u64;
        } else if queue.len() >= MAX_HELD_PER_LINK {
            // Report only a lower bound. This full queue is unrelated to the partition, and may account for some of the
            // omitted messages in `scene.more`.
            is_exact = false;
        }
    }
    if is_exact {
        queued_count += scene.omitted_flights.iter().copied().map(u64::from).sum::<u64>();
    }

    let phrase = match (queued_count, is_exact) {
        (0, _) => return None,
        (_, false) => phrase::QueuedAtLeast,
        (1, true) => phrase::QueuedOne,
        (_, true) => phrase::QueuedMany,
    };
    Some(phrase.with("count", queued_count).line(lang))
}
