//! Where the monitors stand: a ring in rank order, rank 0 on top, words outside it, links inside it.
//!
//! Computed in CSS pixels for the room there is; nothing is ever scaled. The radius is the largest at which nothing
//! is cut off and no words meet; where there is none, less is said, or the discs get smaller.

use super::label::{Around, Detail, Extent, extent};
use super::overlay_drawing::FOOTER_ROW_HEIGHT;
use super::partition_layout::{Side, layout_sides};
use super::ring_layout::{Ring, SMALL, attempts};
use super::scene::{MonScene, Scene};
use crate::mon::MonId;
use crate::view::draw::{Anchor, Point};
use crate::view::wording::Lang;

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Rect {
    pub left: f32,
    pub top: f32,
    pub right: f32,
    pub bottom: f32,
}

impl Rect {
    pub(super) fn union(self, other: Self) -> Self {
        Self {
            left: self.left.min(other.left),
            right: self.right.max(other.right),
            top: self.top.min(other.top),
            bottom: self.bottom.max(other.bottom),
        }
    }

    pub(super) fn moved(self, dx: f32, dy: f32) -> Self {
        Self { left: self.left + dx, top: self.top + dy, right: self.right + dx, bottom: self.bottom + dy }
    }

    pub(super) fn grown(self, by: f32) -> Self {
        Self { left: self.left - by, top: self.top - by, right: self.right + by, bottom: self.bottom + by }
    }

    pub fn meets(self, other: Self) -> bool {
        self.left < other.right && other.left < self.right && self.top < other.bottom && other.top < self.bottom
    }

    /// Does it share a point with a disc?
    pub fn meets_disc(self, (x, y): Point, r: f32) -> bool {
        let (dx, dy) = (x - x.min(self.right).max(self.left), y - y.min(self.bottom).max(self.top));
        dx * dx + dy * dy < r * r
    }

    /// Does it share a point with the line between two points?
    pub fn meets_line(self, a: Point, b: Point) -> bool {
        // Liang-Barsky: what is left of the line after each of the four edges.
        let (dx, dy) = (b.0 - a.0, b.1 - a.1);
        let (mut from, mut to) = (0.0_f32, 1.0_f32);
        let edges = [(-dx, a.0 - self.left), (dx, self.right - a.0), (-dy, a.1 - self.top), (dy, self.bottom - a.1)];
        for (step, room) in edges {
            if step == 0.0 {
                if room < 0.0 {
                    return false;
                }
            } else if step < 0.0 {
                from = from.max(room / step);
            } else {
                to = to.min(room / step);
            }
        }
        from <= to
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Room {
    pub width: f32,
    pub height: f32,
    /// How wide the font is, against the table of [`crate::view::draw::text_width`]: 0.9 is usual.
    pub text: f32,
    /// Where something else is written already.
    pub clear: Vec<Rect>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Place {
    /// The edge the text starts from.
    pub x: f32,
    /// Its top; the middle of the line when it is turned.
    pub y: f32,
    /// To which side of `x` it goes.
    pub side: Anchor,
    /// How far it is turned, clockwise in degrees.
    pub turn: f32,
}

impl Place {
    pub(super) fn left_edge(self, width: f32) -> f32 {
        match self.side {
            Anchor::Start => self.x,
            Anchor::Middle => self.x - width / 2.0,
            Anchor::End => self.x - width,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Spot {
    pub id: MonId,
    pub x: f32,
    pub y: f32,
    /// Its place on the ring as part of a turn, clockwise from the top.
    pub turn: f32,
    /// The direction away from the middle of the ring.
    pub away: Point,
    pub label: Place,
    /// Where its label stands when the outlines of a partition are drawn.
    pub label_parted: Place,
}

impl Spot {
    pub(super) fn moved(self, dx: f32, dy: f32) -> Self {
        let moved = |place: Place| Place { x: place.x + dx, y: place.y + dy, ..place };
        Self {
            x: self.x + dx,
            y: self.y + dy,
            label: moved(self.label),
            label_parted: moved(self.label_parted),
            ..self
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Layout {
    pub width: f32,
    pub height: f32,
    pub middle: Point,
    pub radius: f32,
    pub disc: f32,
    pub detail: Detail,
    /// The monitors, in rank order; those outside the map come last.
    pub spots: Vec<Spot>,
    pub(super) by_id: Vec<usize>,
    /// The sides of a partition, if they are drawn apart.
    pub(super) sides: Vec<Side>,
    /// [`Room::text`].
    pub(super) text_scale: f32,
}

impl Layout {
    pub fn new(room: &Room, scene: &Scene, lang: Lang) -> Self {
        Self::with_aspect(room, scene, lang, 1.0)
    }

    pub(crate) fn with_aspect(room: &Room, scene: &Scene, lang: Lang, aspect: f32) -> Self {
        let reserved = f32::from(scene.overlay.footer_rows()) * FOOTER_ROW_HEIGHT;
        let above_footer = Room { height: (room.height - reserved).max(0.0), ..room.clone() };
        let layout =
            layout_sides(&above_footer, scene, lang).unwrap_or_else(|| Self::best(&above_footer, scene, lang, aspect));
        Self { height: room.height, ..layout }
    }

    pub(super) fn sort_spots(&mut self, order: &[MonId]) {
        self.spots = order.iter().filter_map(|id| self.spots.iter().find(|spot| spot.id == *id).copied()).collect();
        let ids = 0..=order.iter().map(|id| id.index()).max().unwrap_or_default();
        let position = |id| self.spots.iter().position(|spot| spot.id.index() == id).unwrap_or(usize::MAX);
        self.by_id = ids.map(position).collect();
    }

    /// Whether there is a wall between two monitors.
    pub(super) fn separates(&self, a: MonId, b: MonId) -> bool {
        self.sides.iter().any(|side| side.members.contains(&a) && !side.members.contains(&b))
    }

    /// The center and the radius of the ring that a monitor is on.
    pub(super) fn ring_of(&self, id: MonId) -> (Point, f32) {
        let side = self.sides.iter().find(|side| side.members.contains(&id));
        side.map_or((self.middle, self.radius), |side| (side.center, side.radius))
    }

    fn best(room: &Room, scene: &Scene, lang: Lang, aspect: f32) -> Self {
        let centred = Self::centred(room, scene, lang, aspect);
        if centred.detail <= Detail::Tiny || room.clear.is_empty() || centred.spots.len() > 9 {
            return centred;
        }
        // A low stage may have more room between the texts in its corners than below them.
        let (at_left, at_right): (Vec<Rect>, _) = room.clear.iter().partition(|rect| rect.left < room.width / 2.0);
        let left = at_left.iter().map(|rect| rect.right).fold(0.0, f32::max);
        let right = at_right.iter().map(|rect| rect.left).fold(room.width, f32::min);
        let between = Room { width: (right - left).max(0.0), clear: Vec::new(), ..*room };
        let mut layout = Self::centred(&between, scene, lang, aspect);
        let is_covered = |spot: &Spot| room.clear.iter().any(|rect| rect.meets_disc((spot.x, spot.y), centred.disc));
        let is_clearer = centred.spots.iter().any(is_covered) && layout.radius > 4.0 * layout.disc;
        if layout.detail >= centred.detail && !is_clearer {
            return centred;
        }
        (layout.width, layout.middle.0) = (room.width, layout.middle.0 + left);
        layout.spots.iter_mut().for_each(|spot| *spot = spot.moved(left, 0.0));
        layout
    }

    fn centred(room: &Room, scene: &Scene, lang: Lang, aspect: f32) -> Self {
        let order = order(scene);
        let around = Around { scene, usual_epoch: 88, lang };
        let mut extents: Vec<Extent> = Vec::new();
        let mut measured = None;
        for (detail, r) in attempts(order.len()) {
            if measured != Some(detail) {
                extents = order.iter().map(|id| extent(*id, detail, around, room.text)).collect();
                measured = Some(detail);
            }
            let ring = Ring { room, order: &order, detail, extents: &extents, aspect };
            if let Some(layout) = ring.largest(r) {
                return layout;
            }
        }
        // A room too small for anything: the discs alone, as they come.
        let extents = vec![Extent::default(); order.len()];
        let ring = Ring { room, order: &order, detail: Detail::Bare, extents: &extents, aspect };
        let (w, h) = (room.width / 2.0, room.height / 2.0);
        ring.laid_out((w.min(h) - 18.0).max(0.0), 7.0, (w, h))
    }

    pub fn spot(&self, id: MonId) -> Option<&Spot> {
        self.by_id.get(id.index()).and_then(|i| self.spots.get(*i))
    }

    /// Are the discs so small that strokes are thinner and timers nearer?
    pub fn small(&self) -> bool {
        self.disc < SMALL
    }

    pub fn arc(&self) -> f32 {
        self.disc + if self.small() { 4.0 } else { 7.0 }
    }

    /// How far from the middle of a link messages keep, to the right of their direction.
    pub fn lane(&self) -> f32 {
        match self.spots.len() {
            16.. => 0.0,
            _ if self.disc < 26.0 => 5.0,
            _ => 7.0,
        }
    }

    /// The way from one monitor to another: its two ends `pad` px outside the discs, `lane` px to the right.
    pub fn way(&self, from: MonId, to: MonId, lane: f32, pad: f32) -> Option<(Point, Point)> {
        let (a, b) = (self.spot(from)?, self.spot(to)?);
        let (dx, dy) = (b.x - a.x, b.y - a.y);
        let length = f32::hypot(dx, dy);
        if length < 1.0 {
            return None;
        }
        let (ux, uy) = (dx / length, dy / length);
        let pad = self.disc + pad;
        let side = (-uy * lane, ux * lane);
        Some(((a.x + ux * pad + side.0, a.y + uy * pad + side.1), (b.x - ux * pad + side.0, b.y - uy * pad + side.1)))
    }
}

/// The monitors in rank order; those outside the map come last, in the order of the document.
pub(super) fn order(scene: &Scene) -> Vec<MonId> {
    let key = |mon: &MonScene| (mon.rank.map_or(u8::MAX, |rank| rank.0), mon.id);
    let mut order: Vec<_> = scene.monitors.iter().filter(|mon| mon.exists()).map(key).collect();
    order.sort_by_cached_key(|(rank, id)| u64::from(*rank) << 8 | u64::from(id.0));
    order.into_iter().map(|(_, id)| id).collect()
}
