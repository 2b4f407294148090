//! Where the monitors stand: a ring in rank order, rank 0 on top, words outside it, links inside it.
//!
//! Computed in CSS pixels for the room there is; nothing is ever scaled. The radius is the largest at which nothing
//! is cut off and no words meet; where there is none, less is said, or the discs get smaller.

use super::label::{Around, Detail, Extent, extent};
use super::overlay_drawing::FOOTER_ROW_HEIGHT;
use super::partition_layout::{Side, layout_sides};
use super::scene::{MonScene, Scene};
use crate::mon::MonId;
use crate::view::draw::{Anchor, Point, hand};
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

    fn grown(self, by: f32) -> Self {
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
        let reserved = f32::from(scene.overlay.footer_rows()) * FOOTER_ROW_HEIGHT;
        let above_footer = Room { height: (room.height - reserved).max(0.0), ..room.clone() };
        let layout = layout_sides(&above_footer, scene, lang).unwrap_or_else(|| Self::best(&above_footer, scene, lang));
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

    fn best(room: &Room, scene: &Scene, lang: Lang) -> Self {
        let centred = Self::centred(room, scene, lang);
        if centred.detail <= Detail::Tiny || room.clear.is_empty() || centred.spots.len() > 9 {
            return centred;
        }
        // A low stage may have more room between the texts in its corners than below them.
        let (at_left, at_right): (Vec<Rect>, _) = room.clear.iter().partition(|rect| rect.left < room.width / 2.0);
        let left = at_left.iter().map(|rect| rect.right).fold(0.0, f32::max);
        let right = at_right.iter().map(|rect| rect.left).fold(room.width, f32::min);
        let between = Room { width: (right - left).max(0.0), clear: Vec::new(), ..*room };
        let mut layout = Self::centred(&between, scene, lang);
        let is_covered = |spot: &Spot| room.clear.iter().any(|rect| rect.meets_disc((spot.x, spot.y), centred.disc));
        let is_clearer = centred.spots.iter().any(is_covered) && layout.radius > 4.0 * layout.disc;
        if layout.detail >= centred.detail && !is_clearer {
            return centred;
        }
        (layout.width, layout.middle.0) = (room.width, layout.middle.0 + left);
        layout.spots.iter_mut().for_each(|spot| *spot = spot.moved(left, 0.0));
        layout
    }

    fn centred(room: &Room, scene: &Scene, lang: Lang) -> Self {
        let order = order(scene);
        let around = Around { scene, usual_epoch: 88, lang };
        let mut extents: Vec<Extent> = Vec::new();
        let mut measured = None;
        for (detail, r) in attempts(order.len()) {
            if measured != Some(detail) {
                extents = order.iter().map(|id| extent(*id, detail, around, room.text)).collect();
                measured = Some(detail);
            }
            let ring = Ring { room, order: &order, detail, extents: &extents };
            if let Some(layout) = ring.largest(r) {
                return layout;
            }
        }
        // A room too small for anything: the discs alone, as they come.
        let extents = vec![Extent::default(); order.len()];
        let ring = Ring { room, order: &order, detail: Detail::Bare, extents: &extents };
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

/// What may be said for so many monitors, and the radii a disc may have then; the best first.
pub(super) fn attempts(n: usize) -> impl Iterator<Item = (Detail, f32)> {
    use Detail::{Bare, Full, Name, Radial, Short, Tiny};
    let (first, base) = match n {
        ..=5 => (Full, 36.0),
        6..=9 => (Short, 26.0),
        10..=15 => (Name, 20.0),
        _ => (Radial, 15.0),
    };
    let attempts: [(Detail, &[f32]); 8] = [
        (Full, &[1.33, 1.17, 1.0, 0.85]),
        (Short, &[1.33, 1.17, 1.0, 0.85, 0.7, 0.62]),
        (Tiny, &[0.85, 0.75, 0.67, 0.55]),
        (Short, &[0.55, 0.45]),
        (Tiny, &[0.45, 0.4]),
        (Name, &[1.17, 1.0, 0.87, 0.75, 0.6, 0.5, 0.4]),
        (Radial, &[1.17, 1.0, 0.87, 0.75, 0.6]),
        (Bare, &[0.87, 0.75, 0.67, 0.6, 0.5, 0.4]),
    ];
    let fits = move |(detail, _): &(Detail, &[f32])| *detail >= first && (*detail != Radial || n >= 10);
    let each =
        move |(detail, factors): (Detail, &'static [f32])| factors.iter().map(move |f| (detail, (base * f).round()));
    attempts.into_iter().filter(fits).flat_map(each)
}

/// Discs below this radius have thinner strokes, and timers nearer to them.
const SMALL: f32 = 18.0;
/// The space kept free at the edges of the room.
pub(super) const MARGIN: f32 = 6.0;
/// What a disc carries around it: its timer, the ring of a selection.
const HALO: f32 = 15.0;
/// The room of a crown above a disc.
const CROWN: f32 = 27.0;
/// How far outside the discs the outline of a partition runs.
pub(in crate::view) const OUTLINE: f32 = 11.5;

/// How far a disc of this radius needs room around its middle: at its sides and below, and above.
pub(super) fn around_disc(r: f32) -> (f32, f32) {
    let halo = if r < SMALL { 10.0 } else { HALO };
    (r + halo, r + CROWN * (r / 34.0).clamp(0.6, 1.0))
}

pub(super) struct Ring<'a> {
    pub room: &'a Room,
    pub order: &'a [MonId],
    pub detail: Detail,
    pub extents: &'a [Extent],
}

impl Ring<'_> {
    /// The smallest radius that leaves room for messages between discs of radius `r`.
    pub(super) fn least_radius(&self, r: f32) -> f32 {
        let n = self.order.len();
        let chord = 2.0 * hand(0.5 / n.max(2) as f32).0;
        let free = match n {
            ..=5 => f32::max(30.0, 1.6 * r),
            6..=9 => 16.0,
            10..=15 => 6.0,
            _ => 2.0,
        };
        let arc = if r < SMALL { 4.0 } else { 7.0 };
        if n < 2 { 0.0 } else { (2.0 * (r + arc) + free) / chord }
    }

    /// The layout with the largest ring for this size of disc, if it is large enough to see anything on its links.
    fn largest(&self, r: f32) -> Option<Layout> {
        let (n, least) = (self.order.len(), self.least_radius(r));
        // A disc grows with its ring only where there is plenty of room.
        let roomy = n <= 9 && r > if n <= 5 { 37.0 } else { 27.0 };
        let least = if roomy { f32::max(least, 6.3 * r) } else { least };
        let mut radius = if n < 2 { 0.0 } else { self.room.width.max(self.room.height) / 2.0 };
        // The discs alone say that many are too large: only for the others is it worth while to place the words.
        let hands = || (0..n).map(|i| hand(i as f32 / n as f32));
        let spread =
            |along: fn(Point) -> f32| hands().map(along).fold(0.0, f32::max) - hands().map(along).fold(0.0, f32::min);
        let (wide, high) = (spread(|at| at.0), spread(|at| at.1));
        let (reach, top) = around_disc(r);
        let (width, height) = (self.room.width - 2.0 * (MARGIN + reach), self.room.height - 2.0 * MARGIN - reach - top);
        while radius >= least && (radius * wide > width || radius * high > height) {
            radius -= 2.0;
        }
        while radius >= least {
            let layout = self.laid_out(radius, r, (0.0, 0.0));
            if let Some(middle) = self.place(&layout) {
                let mut layout = self.laid_out(radius, r, middle);
                self.keep_inside(&mut layout);
                return Some(layout);
            }
            radius -= 2.0;
        }
        None
    }

    /// Everything in its place, for a ring of this radius around `middle`.
    pub(super) fn laid_out(&self, radius: f32, disc: f32, middle: Point) -> Layout {
        let n = self.order.len();
        let mut layout = Layout {
            width: self.room.width,
            height: self.room.height,
            middle,
            radius,
            disc,
            detail: self.detail,
            spots: Vec::with_capacity(n),
            by_id: Vec::new(),
            sides: Vec::new(),
            text_scale: self.room.text,
        };
        for (i, id) in self.order.iter().enumerate() {
            let turn = i as f32 / n as f32;
            let away = hand(turn);
            if layout.by_id.len() <= id.index() {
                layout.by_id.resize(id.index() + 1, usize::MAX);
            }
            layout.by_id[id.index()] = i;
            layout.spots.push(Spot {
                id: *id,
                x: middle.0 + radius * away.0,
                y: middle.1 + radius * away.1,
                turn,
                away,
                label: Place::default(),
                label_parted: Place::default(),
            });
        }
        for parted in [false, true] {
            self.put_labels(&mut layout, parted);
        }
        layout
    }

    fn put_labels(&self, layout: &mut Layout, parted: bool) {
        let mut taken: Vec<Rect> = Vec::with_capacity(layout.spots.len());
        for i in 0..layout.spots.len() {
            let place = match self.detail {
                Detail::Radial => radial(&layout.spots[i], layout.disc),
                _ => self.beside(layout, i, parted, &taken),
            };
            taken.push(self.bounds(place, i));
            let spot = &mut layout.spots[i];
            if parted {
                spot.label_parted = place;
            } else {
                spot.label = place;
            }
        }
    }

    /// The words of a partition stay where they always are, if the place beyond its outline is out of the room.
    fn keep_inside(&self, layout: &mut Layout) {
        let (width, height) = (self.room.width, self.room.height);
        for (i, spot) in layout.spots.iter_mut().enumerate() {
            let b = self.bounds(spot.label_parted, i);
            if b.left < 0.0 || b.right > width || b.top < 0.0 || b.bottom > height {
                spot.label_parted = spot.label;
            }
        }
    }

    /// Beside the disc, away from the middle; moved up or down until it is clear of discs, links and other words.
    fn beside(&self, layout: &Layout, i: usize, parted: bool, taken: &[Rect]) -> Place {
        let (spot, extent) = (&layout.spots[i], self.extents[i]);
        let side = if spot.away.0 > -0.02 { Anchor::Start } else { Anchor::End };
        let gap = match self.detail {
            Detail::Full => 18.0,
            Detail::Tiny => 12.0,
            _ => 16.0,
        };
        let reach = layout.disc + gap;
        let lean = if spot.away.0.abs() < 0.3 { 0.375 } else { 0.175 };
        let mut place = Place {
            x: spot.x + if side == Anchor::Start { reach } else { -reach },
            y: spot.y - extent.usual / 2.0 + extent.usual * lean * spot.away.1,
            side,
            turn: 0.0,
        };
        let step = if spot.away.1 > 0.01 { 2.0 } else { -2.0 };
        for _ in 0..50 {
            if self.is_free(layout, i, self.bounds(place, i), parted, taken) {
                break;
            }
            place.y += step;
        }
        place
    }

    fn is_free(&self, layout: &Layout, i: usize, bounds: Rect, parted: bool, taken: &[Rect]) -> bool {
        let n = layout.spots.len();
        if taken.iter().any(|other| bounds.meets(other.grown(3.0))) {
            return false;
        }
        let own = &layout.spots[i];
        let (before, after) = ((i + n - 1) % n, (i + 1) % n);
        for near in [i, before, after, (i + 2) % n, (before + n - 1) % n] {
            let spot = &layout.spots[near];
            // The words begin a gap away from their own disc; what stands around another one is kept clear too.
            let halo = if near == i { 9.0 } else { HALO - 2.0 };
            if bounds.meets_disc((spot.x, spot.y), layout.disc + halo) {
                return false;
            }
        }
        let clearance = if parted { layout.disc + OUTLINE + 2.0 } else { 9.0 };
        [before, after].into_iter().filter(|near| *near != i).all(|near| {
            let other = &layout.spots[near];
            let (a, b) = outwards((own.x, own.y), (other.x, other.y), own.away, clearance);
            !bounds.meets_line(a, b)
        })
    }

    /// The box a label may fill.
    fn bounds(&self, place: Place, i: usize) -> Rect {
        let Extent { width, highest, .. } = self.extents[i];
        if self.detail == Detail::Radial {
            let away = hand(i as f32 / self.order.len() as f32);
            let (x, y) = (place.x + width * away.0, place.y + width * away.1);
            return Rect { left: place.x.min(x), right: place.x.max(x), top: place.y.min(y), bottom: place.y.max(y) }
                .grown(6.0);
        }
        let left = place.left_edge(width);
        let right = left + width;
        Rect { left, right, top: place.y, bottom: place.y + highest }
    }

    /// The space that each disc and each label needs.
    pub(super) fn boxes(&self, layout: &Layout) -> Vec<Rect> {
        let (reach, top) = around_disc(layout.disc);
        let discs = layout.spots.iter().map(|s| Rect {
            left: s.x - reach,
            right: s.x + reach,
            top: s.y - top,
            bottom: s.y + reach,
        });
        let mut boxes: Vec<Rect> = discs.collect();
        if self.detail != Detail::Bare {
            // A partition moves words a little; on small rings there is to be room for that, too.
            let parted = layout.spots.len() <= 7 && self.detail <= Detail::Short;
            for (i, spot) in layout.spots.iter().enumerate() {
                boxes.push(self.bounds(spot.label, i));
                if parted {
                    boxes.push(self.bounds(spot.label_parted, i));
                }
            }
        }
        boxes
    }

    /// Where the middle of a ring laid out around 0, 0 may be, so that all is inside and nothing is covered.
    fn place(&self, layout: &Layout) -> Option<Point> {
        let boxes = self.boxes(layout);
        let all = boxes.iter().copied().reduce(Rect::union)?;
        let (least_x, most_x) = (MARGIN - all.left, self.room.width - MARGIN - all.right);
        let (least_y, most_y) = (MARGIN - all.top, self.room.height - MARGIN - all.bottom);
        if least_x > most_x || least_y > most_y {
            return None;
        }
        let x = (self.room.width / 2.0).min(most_x).max(least_x);
        // The middle first, then further down, where nothing else is written.
        (0..=8)
            .map(|k| (least_y + most_y) / 2.0 + (most_y - least_y) / 16.0 * k as f32)
            .find(|y| {
                let covered = |b: &Rect| self.room.clear.iter().any(|c| c.meets(b.moved(x, *y).grown(2.0)));
                !boxes.iter().any(covered)
            })
            .map(|y| (x, y))
    }
}

/// Along the radius; turned so that it is never upside down.
fn radial(spot: &Spot, disc: f32) -> Place {
    let reach = disc + if disc < 18.0 { 10.0 } else { 14.0 };
    let left = spot.away.0 < -0.001;
    let turn = spot.turn * 360.0 - 90.0 + if left { 180.0 } else { 0.0 };
    Place {
        x: spot.x + reach * spot.away.0,
        y: spot.y + reach * spot.away.1,
        side: if left { Anchor::End } else { Anchor::Start },
        turn,
    }
}

/// The line between two points, moved `by` px to the side that `away` points to.
fn outwards(a: Point, b: Point, away: Point, by: f32) -> (Point, Point) {
    let (dx, dy) = (b.0 - a.0, b.1 - a.1);
    let length = f32::hypot(dx, dy).max(1.0);
    let (mut nx, mut ny) = (-dy / length, dx / length);
    if nx * away.0 + ny * away.1 < 0.0 {
        (nx, ny) = (-nx, -ny);
    }
    ((a.0 + nx * by, a.1 + ny * by), (b.0 + nx * by, b.1 + ny * by))
}
