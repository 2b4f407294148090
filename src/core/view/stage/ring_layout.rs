//! Fits one ring of monitors and their labels into the available space.

use super::label::{Detail, Extent};
use super::layout::{Layout, Place, Rect, Room, Spot};
use crate::mon::MonId;
use crate::view::draw::{Anchor, Point, hand};

/// Returns the label details and node radii to try for `n` monitors, best first.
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

/// Monitors with a smaller radius have thinner strokes and tighter timer arcs.
pub(super) const SMALL: f32 = 18.0;
/// The space kept free at the edges of the viewport.
pub(super) const MARGIN: f32 = 6.0;
/// The space around a monitor for its timer arc and selection ring.
const HALO: f32 = 15.0;
/// The space above a monitor for the leader's crown.
const CROWN: f32 = 27.0;
/// The distance from the monitors to a partition outline.
pub(in crate::view) const OUTLINE: f32 = 11.5;

/// Returns the space that a monitor needs, measured from its center: to the sides and below, and above.
pub(super) fn around_disc(r: f32) -> (f32, f32) {
    let halo = if r < SMALL { 10.0 } else { HALO };
    (r + halo, r + CROWN * (r / 34.0).clamp(0.6, 1.0))
}

pub(super) struct Ring<'a> {
    pub room: &'a Room,
    pub order: &'a [MonId],
    pub detail: Detail,
    pub extents: &'a [Extent],
    /// The ratio of the ring's width to its height.
    pub aspect: f32,
}

impl Ring<'_> {
    /// Returns the smallest ring radius that leaves room for messages between the monitors.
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

    /// Returns the largest ring that fits, or `None` if its links would be too short to show messages.
    pub(super) fn largest(&self, r: f32) -> Option<Layout> {
        let (n, least) = (self.order.len(), self.least_radius(r));
        // Enlarged monitors are used only on a very large ring.
        let roomy = n <= 9 && r > if n <= 5 { 37.0 } else { 27.0 };
        let least = if roomy { f32::max(least, 6.3 * r) } else { least };
        let mut radius = if n < 2 { 0.0 } else { self.room.width.max(self.room.height) / 2.0 };
        // Placing labels is expensive, so first skip the radii at which the circles alone do not fit.
        let hands = || (0..n).map(|i| hand(i as f32 / n as f32));
        let spread =
            |along: fn(Point) -> f32| hands().map(along).fold(0.0, f32::max) - hands().map(along).fold(0.0, f32::min);
        let (wide, high) = (spread(|at| at.0) * self.aspect, spread(|at| at.1));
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

    /// Positions the monitors and their labels on a ring around `center`.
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
                x: middle.0 + radius * self.aspect * away.0,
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

    /// Resets a label to its normal position if moving it outside a partition outline would leave the viewport.
    fn keep_inside(&self, layout: &mut Layout) {
        let (width, height) = (self.room.width, self.room.height);
        for (i, spot) in layout.spots.iter_mut().enumerate() {
            let b = self.bounds(spot.label_parted, i);
            if b.left < 0.0 || b.right > width || b.top < 0.0 || b.bottom > height {
                spot.label_parted = spot.label;
            }
        }
    }

    /// Places a label on the outer side of its monitor, and shifts it vertically until it is clear of monitors, links
    /// and other labels.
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
            // A label may be close to its own monitor, but must clear the halos of the others.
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

    /// Returns the bounds of monitor `i`'s largest label.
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

    /// Returns the bounding box of each monitor and each label.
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
            // Partition outlines shift the labels, so small rings also reserve room for the shifted positions.
            let parted = layout.spots.len() <= 7 && self.detail <= Detail::Short && self.aspect <= 1.0;
            for (i, spot) in layout.spots.iter().enumerate() {
                boxes.push(self.bounds(spot.label, i));
                if parted {
                    boxes.push(self.bounds(spot.label_parted, i));
                }
            }
        }
        boxes
    }

    /// Finds a center for a ring laid out around the origin, so that it fits the viewport and avoids all obstacles.
    fn place(&self, layout: &Layout) -> Option<Point> {
        let boxes = self.boxes(layout);
        let all = boxes.iter().copied().reduce(Rect::union)?;
        let (least_x, most_x) = (MARGIN - all.left, self.room.width - MARGIN - all.right);
        let (least_y, most_y) = (MARGIN - all.top, self.room.height - MARGIN - all.bottom);
        if least_x > most_x || least_y > most_y {
            return None;
        }
        let x = (self.room.width / 2.0).min(most_x).max(least_x);
        // Try the vertical center first, then move down to clear the obstacles.
        (0..=8)
            .map(|k| (least_y + most_y) / 2.0 + (most_y - least_y) / 16.0 * k as f32)
            .find(|y| {
                let covered = |b: &Rect| self.room.clear.iter().any(|c| c.meets(b.moved(x, *y).grown(2.0)));
                !boxes.iter().any(covered)
            })
            .map(|y| (x, y))
    }
}

/// Places a label along the ring's radius, rotated so that it is never upside down.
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

/// Shifts a line segment sideways by `distance` pixels, to the side that `outward` points to.
fn outwards(a: Point, b: Point, away: Point, by: f32) -> (Point, Point) {
    let (dx, dy) = (b.0 - a.0, b.1 - a.1);
    let length = f32::hypot(dx, dy).max(1.0);
    let (mut nx, mut ny) = (-dy / length, dx / length);
    if nx * away.0 + ny * away.1 < 0.0 {
        (nx, ny) = (-nx, -ny);
    }
    ((a.0 + nx * by, a.1 + ny * by), (b.0 + nx * by, b.1 + ny * by))
}
