//! Positions a link's menu near the clicked point, without covering the link.

use crate::view::Rect;

/// The clearance around a link's center line, in pixels.
const LINK: f32 = 6.0;
/// The clearance around a monitor's center, in pixels.
const DISC: f32 = 30.0;

/// The minimum distance between the menu and the edge of the available area.
const MARGIN: f32 = 4.0;

type Point = (f32, f32);

/// Returns the top left corner for a menu of `size` within `bounds`, near `anchor` on the link between `ends`.
pub fn beside_link(room: Rect, size: Point, at: Point, gap: f32, ends: (Point, Point)) -> Point {
    let (w, h) = size;
    let across = [at.0 + gap, at.0 - gap - w, at.0 - w / 2.0];
    let down = [at.1 - h / 2.0, at.1 + gap, at.1 - gap - h];
    let mut best = (f32::MAX, (0.0, 0.0));
    for x in across {
        for y in down {
            let x = x.min(room.right - MARGIN - w).max(room.left + MARGIN);
            let y = y.min(room.bottom - MARGIN - h).max(room.top + MARGIN);
            let card = Rect { left: x, top: y, right: x + w, bottom: y + h };
            let hidden = covered(card, ends);
            if hidden < best.0 {
                best = (hidden, (x, y));
            }
        }
    }
    best.1
}

/// Returns how much of a link and its two monitors a menu covers, in pixels along the link.
fn covered(card: Rect, (a, b): (Point, Point)) -> f32 {
    let long = f32::hypot(b.0 - a.0, b.1 - a.1);
    let steps = (long / 4.0).max(1.0) as u16;
    let under =
        |(x, y): Point, by: f32| x > card.left - by && x < card.right + by && y > card.top - by && y < card.bottom + by;
    let on_way = |step: u16| {
        let part = f32::from(step) / f32::from(steps);
        (a.0 + (b.0 - a.0) * part, a.1 + (b.1 - a.1) * part)
    };
    let hidden = (0..=steps).filter(|step| under(on_way(*step), LINK)).count();
    let discs = [a, b].into_iter().filter(|end| under(*end, DISC)).count();
    hidden as f32 * 4.0 + discs as f32 * DISC
}

#[cfg(test)]
mod tests {
    use super::*;

    const ROOM: Rect = Rect { left: 0.0, top: 48.0, right: 864.0, bottom: 860.0 };

    #[test]
    fn a_card_leaves_its_link_in_sight() {
        // Click every link in a ring of five monitors, in the middle and near each end.
        let spot = |turn: u8| {
            let (x, y) = crate::view::draw::hand(f32::from(turn) / 5.0);
            (430.0 + 180.0 * x, 330.0 + 180.0 * y)
        };
        for (a, b) in (0..5).flat_map(|a| (0..a).map(move |b| (a, b))) {
            let ends = (spot(a), spot(b));
            for part in [0.3, 0.5, 0.7] {
                let between = |a: f32, b: f32| a + (b - a) * part;
                let at = (between(ends.0.0, ends.1.0), between(ends.0.1, ends.1.1));
                let (x, y) = beside_link(ROOM, (264.0, 260.0), at, 10.0, ends);
                let card = Rect { left: x, top: y, right: x + 264.0, bottom: y + 260.0 };
                assert!(covered(card, ends) <= DISC, "{a}–{b} at {part}: {x} {y}");
                assert!(x >= 4.0 && y >= 52.0 && x + 264.0 <= 860.0 && y + 260.0 <= 856.0);
            }
        }
    }

    #[test]
    fn where_there_is_no_room_it_stays_within_what_there_is() {
        let room = Rect { right: 300.0, bottom: 300.0, ..Rect::default() };
        let at = beside_link(room, (264.0, 290.0), (150.0, 150.0), 10.0, ((20.0, 20.0), (280.0, 280.0)));
        assert!((4.0..=32.0).contains(&at.0) && (4.0..=6.0).contains(&at.1), "{at:?}");
    }
}
