//! Positions a link's menu near the clicked point, without covering the link.

use crate::draw::vector::vector_length;
use crate::stage::layout::Rect;

/// The clearance around a link's center line, in pixels.
const LINK_CLEARANCE_PX: f32 = 6.0;
/// The clearance around a monitor's center, in pixels.
const MONITOR_CLEARANCE_PX: f32 = 30.0;

/// The minimum distance between the menu and the edge of the available area.
const MARGIN_PX: f32 = 4.0;
/// The distance between the points of a link that are tested for overlap with the menu.
const SAMPLE_SPACING_PX: f32 = 4.0;

type Point = (f32, f32);

/// Returns the top left corner for a menu of `size`. The menu is placed within `bounds` and near `anchor`, where it
/// covers the least of the link between `link_ends`.
pub fn beside_link(bounds: Rect, size: Point, anchor: Point, gap: f32, link_ends: (Point, Point)) -> Point {
    let (width, height) = size;
    let (anchor_x, anchor_y) = anchor;
    let x_candidates = [anchor_x + gap, anchor_x - gap - width, anchor_x - width / 2.0];
    let y_candidates = [anchor_y - height / 2.0, anchor_y + gap, anchor_y - gap - height];

    let mut min_overlap = f32::MAX;
    let mut best_corner = (0.0, 0.0);
    for x in x_candidates {
        for y in y_candidates {
            let x = x.min(bounds.right - MARGIN_PX - width).max(bounds.left + MARGIN_PX);
            let y = y.min(bounds.bottom - MARGIN_PX - height).max(bounds.top + MARGIN_PX);
            let menu_rect = Rect { left: x, top: y, right: x + width, bottom: y + height };
            let overlap = covered_length(menu_rect, link_ends);
            if overlap < min_overlap {
                min_overlap = overlap;
                best_corner = (x, y);
            }
        }
    }
    best_corner
}

/// Returns how much of a link and its two monitors a menu covers, in pixels along the link.
fn covered_length(menu_rect: Rect, (a, b): (Point, Point)) -> f32 {
    let length = vector_length(b.0 - a.0, b.1 - a.1);
    let step_count = (length / SAMPLE_SPACING_PX).max(1.0) as u16;
    let is_covered = |(x, y): Point, clearance: f32| {
        x > menu_rect.left - clearance
            && x < menu_rect.right + clearance
            && y > menu_rect.top - clearance
            && y < menu_rect.bottom + clearance
    };
    let point_at = |step: u16| {
        let fraction = f32::from(step) / f32::from(step_count);
        (a.0 + (b.0 - a.0) * fraction, a.1 + (b.1 - a.1) * fraction)
    };

    let covered_sample_count = (0..=step_count).filter(|step| is_covered(point_at(*step), LINK_CLEARANCE_PX)).count();
    let covered_monitor_count = [a, b].into_iter().filter(|end| is_covered(*end, MONITOR_CLEARANCE_PX)).count();
    covered_sample_count as f32 * SAMPLE_SPACING_PX + covered_monitor_count as f32 * MONITOR_CLEARANCE_PX
}

#[cfg(test)]
mod tests {
    use super::*;

    const BOUNDS: Rect = Rect { left: 0.0, top: 48.0, right: 864.0, bottom: 860.0 };

    #[test]
    fn menu_does_not_cover_its_link() {
        // Click every link in a ring of five monitors, in the middle and near each end.
        let monitor_center = |index: u8| {
            let (x, y) = crate::draw::unit_vector(f32::from(index) / 5.0);
            (430.0 + 180.0 * x, 330.0 + 180.0 * y)
        };
        for (a, b) in (0..5).flat_map(|a| (0..a).map(move |b| (a, b))) {
            let link_ends = (monitor_center(a), monitor_center(b));
            for fraction in [0.3, 0.5, 0.7] {
                let lerp = |a: f32, b: f32| a + (b - a) * fraction;
                let anchor = (lerp(link_ends.0.0, link_ends.1.0), lerp(link_ends.0.1, link_ends.1.1));
                let (x, y) = beside_link(BOUNDS, (264.0, 260.0), anchor, 10.0, link_ends);
                let menu_rect = Rect { left: x, top: y, right: x + 264.0, bottom: y + 260.0 };
                assert!(covered_length(menu_rect, link_ends) <= MONITOR_CLEARANCE_PX, "{a}–{b} at {fraction}: {x} {y}");
                assert!(x >= 4.0 && y >= 52.0 && x + 264.0 <= 860.0 && y + 260.0 <= 856.0);
            }
        }
    }

    #[test]
    fn menu_stays_within_tight_bounds() {
        let bounds = Rect { right: 300.0, bottom: 300.0, ..Rect::default() };
        let corner = beside_link(bounds, (264.0, 290.0), (150.0, 150.0), 10.0, ((20.0, 20.0), (280.0, 280.0)));
        assert!((4.0..=32.0).contains(&corner.0) && (4.0..=6.0).contains(&corner.1), "{corner:?}");
    }
}
