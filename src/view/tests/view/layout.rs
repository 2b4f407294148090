//! The cluster view's layout: at every size, nothing is clipped and nothing overlaps a label.

use monscope_core::text::Lang;
use monscope_view::draw::Anchor;
use monscope_view::export::image;
use monscope_view::stage::display::{DrawnMonitor, StagePicture};
use monscope_view::stage::label::Detail;
use monscope_view::stage::layout::{Layout, Rect, StageViewport};
use monscope_view::stage::scene::Scene;

use super::scenes;

const SIZES: [(f32, f32); 6] =
    [(864.0, 620.0), (1056.0, 860.0), (504.0, 384.0), (360.0, 300.0), (416.0, 196.0), (320.0, 280.0)];
const SCENES: [&str; 6] = ["settled", "election", "partition", "cut", "states", "unknown"];

fn lay_out(scene: &Scene, (width, height): (f32, f32)) -> Layout {
    let viewport = StageViewport { width, height, text_scale: 0.9, reserved_areas: Vec::new() };
    Layout::new(&viewport, scene, Lang::En)
}

/// The bounding box of a monitor's label, or `None` if the label is empty or rotated.
pub(crate) fn label_bounds(monitor: &DrawnMonitor, detail: Detail) -> Option<Rect> {
    let position = monitor.label_position;
    if monitor.label.lines.is_empty() || position.turn != 0.0 {
        return None;
    }
    let width = monitor.label.width(detail, 0.9);
    let left = match position.side {
        Anchor::End => position.x - width,
        Anchor::Middle => position.x - width / 2.0,
        Anchor::Start => position.x,
    };
    Some(Rect {
        left,
        right: left + width,
        top: position.y + 2.0,
        bottom: position.y + f32::from(monitor.label.height),
    })
}

fn check_layout(kind: &str, n: u8, size: (f32, f32)) {
    check_scene(&format!("{kind} of {n}"), &scenes::scene(kind, n), size);
}

pub(crate) fn check_scene(name: &str, scene: &Scene, size: (f32, f32)) {
    let layout = lay_out(scene, size);
    let picture = StagePicture::new(scene, &layout, Lang::En);
    let case = format!("{name} in {size:?}, {:?}", layout.detail);
    let boxes: Vec<_> = picture.monitors.iter().map(|d| (d, label_bounds(d, layout.detail))).collect();
    for (i, (monitor, bounds)) in boxes.iter().enumerate() {
        let ((x, y), r) = (monitor.at, layout.arc());
        assert!(x >= r && y >= r && x + r <= size.0 && y + r <= size.1, "{case}: {} is cut off", monitor.name);
        let Some(bounds) = bounds else { continue };
        assert!(
            bounds.left >= 0.0 && bounds.right <= size.0 && bounds.top >= 0.0 && bounds.bottom <= size.1,
            "{case}: the label of {} is clipped: {bounds:?}",
            monitor.name
        );
        for (other, other_bounds) in &boxes[..i] {
            let overlaps = other_bounds.is_some_and(|other_bounds| other_bounds.intersects(*bounds));
            assert!(!overlaps, "{case}: the labels of {} and {} overlap", monitor.name, other.name);
        }
        for other in &picture.monitors {
            assert!(
                !bounds.intersects_circle(other.at, r),
                "{case}: the label of {} overlaps {}",
                monitor.name,
                other.name
            );
        }
        for link in &picture.links {
            let crosses = bounds.intersects_line(link.from, link.to);
            assert!(!crosses, "{case}: {} crosses the label of {}", link.name, monitor.name);
        }
    }
}

#[test]
fn nothing_is_clipped_and_nothing_overlaps_a_label() {
    for size in SIZES {
        for n in (1..=11).chain([15, 16, 31]) {
            for kind in SCENES {
                if n >= 3 || kind == "settled" {
                    check_layout(kind, n, size);
                }
            }
        }
    }
}

/// Custom themes rely on these token names.
#[test]
fn a_monitor_is_filled_with_the_color_of_its_state() {
    let scene = scenes::scene("states", 7);
    let picture = StagePicture::new(&scene, &lay_out(&scene, SIZES[0]), Lang::En);
    let fills: Vec<_> = picture.monitors.iter().map(|monitor| monitor.shapes[0].pen.fill).collect();
    let states = ["leader", "peon", "electing", "electing", "probing", "sync", "down"];
    assert_eq!(fills, states.map(|state| [state, "-soft"].concat()));
}

#[test]
fn label_detail_depends_on_the_available_space() {
    let detail = |n, size| lay_out(&scenes::scene("settled", n), size).detail;
    assert_eq!(detail(5, (864.0, 564.0)), Detail::Full);
    assert_eq!(detail(5, (480.0, 384.0)), Detail::Short);
    assert_eq!(detail(5, (360.0, 268.0)), Detail::Tiny);
    assert_eq!(detail(9, (864.0, 564.0)), Detail::Short);
    assert_eq!(detail(9, (360.0, 300.0)), Detail::Tiny);
    assert_eq!(detail(15, (864.0, 564.0)), Detail::Name);
    assert_eq!(detail(31, (864.0, 620.0)), Detail::Radial);
}

#[test]
fn ranks_go_clockwise_from_the_top() {
    let layout = lay_out(&scenes::scene("settled", 5), SIZES[0]);
    let [a, b, c, d, e] = layout.spots[..] else {
        panic!("expected five positions");
    };
    assert!(a.y < b.y && b.y < c.y && (c.y - d.y).abs() < 0.1 && (b.y - e.y).abs() < 0.1);
    assert!(b.x > a.x && c.x > d.x && e.x < a.x);
}

#[test]
fn labels_avoid_reserved_areas() {
    let verdict = Rect { left: 0.0, top: 0.0, right: 390.0, bottom: 100.0 };
    let scene = scenes::scene("election", 5);
    let viewport = StageViewport { width: 864.0, height: 564.0, text_scale: 0.9, reserved_areas: vec![verdict] };
    let layout = Layout::new(&viewport, &scene, Lang::En);
    for monitor in StagePicture::new(&scene, &layout, Lang::En).monitors {
        assert!(
            !label_bounds(&monitor, layout.detail).is_some_and(|bounds| bounds.intersects(verdict)),
            "{}",
            monitor.name
        );
    }
}

#[test]
fn every_monitor_is_drawn_even_in_a_tiny_area() {
    for size in [(0.0, 0.0), (40.0, 10.0), (5.0, 900.0)] {
        let scene = scenes::scene("election", 31);
        let picture = StagePicture::new(&scene, &lay_out(&scene, size), Lang::En);
        assert_eq!(picture.monitors.len(), 31);
    }
}

#[test]
fn held_messages_are_drawn_as_one_count_for_each_link() {
    use monscope_core::{Player, Time, parse_scenario};
    use monscope_view::draw::svg;
    use monscope_view::stage::in_motion::MovingParts;
    use monscope_view::stage::scene_of_player::gather;

    let mut player = Player::new(parse_scenario("monitors 3\nat 5s cut 0 - 1").expect("a scenario"));
    player.advance_to(Time::from_ms(14_000));
    let scene = gather(&player);
    let held: Vec<u32> = scene.flights.iter().filter(|flight| flight.due.is_none()).map(|flight| flight.id).collect();
    assert!(held.len() > 1);
    let mut moving = MovingParts::default();
    moving.update(&scene, &lay_out(&scene, (864.0, 564.0)), scene.now, false);
    assert_eq!(moving.marks.iter().filter(|mark| held.contains(&mark.id)).count(), 1);
    let drawn: String = moving.shapes().iter().map(svg::element).collect();
    assert!(drawn.contains(&format!(">×{}<", held.len())), "{drawn}");
    for id in &held {
        let mark = moving.find(&scene, *id).expect("each held message has a position");
        assert_eq!(moving.hit(mark.x, mark.y, 1.0).map(|hit| hit.id), held.iter().min().copied());
    }
}

#[test]
fn a_phone_shows_each_state_and_epoch() {
    let mut player = monscope_core::Player::new(monscope_core::scenario::gallery::first());
    player.advance_to(monscope_core::Time::from_ms(26_000));
    let scene = monscope_view::stage::scene_of_player::gather(&player);
    let picture = StagePicture::new(&scene, &lay_out(&scene, (360.0, 250.0)), Lang::En);
    let label = |id: usize| picture.monitors[id].label.lines.iter().map(|line| line.line.text()).collect::<Vec<_>>();
    assert_eq!([label(1), label(2)], [["mon.b", "leader", "epoch 6"], ["mon.c", "peon", "epoch 6"]]);
}

#[test]
fn five_monitors_fill_the_stage_of_a_laptop() {
    let (scene, headline) = (scenes::scene("election", 5), image::overlays(950.0, false)[0]);
    check_layout("election", 5, (950.0, 400.0));
    for &lang in Lang::ALL {
        let layout = Layout::new(
            &StageViewport { width: 950.0, height: 400.0, text_scale: 0.9, reserved_areas: vec![headline] },
            &scene,
            lang,
        );
        let height = layout.spots[2].y - layout.spots[0].y + 2.0 * layout.monitor_radius;
        assert!(height >= 320.0 && layout.detail == Detail::Full, "{height} px, {:?}", layout.detail);
        for monitor in StagePicture::new(&scene, &layout, lang).monitors {
            assert!(
                label_bounds(&monitor, layout.detail).is_some_and(|bounds| !bounds.intersects(headline)),
                "{}",
                monitor.name
            );
        }
    }
}

#[test]
fn a_label_in_a_crowded_ring_is_nearest_to_its_own_monitor() {
    for (count, height) in (10..=15).flat_map(|count| [336.0, 400.0, 620.0].map(|height| (count, height))) {
        let scene = scenes::scene("states", count);
        let layout = lay_out(&scene, (950.0, height));
        let monitors = StagePicture::new(&scene, &layout, Lang::En).monitors;
        for monitor in &monitors {
            let Rect { left, top, right, bottom } = label_bounds(monitor, layout.detail).expect("a horizontal label");
            let distance = |(x, y): (f32, f32)| f32::hypot(x - x.clamp(left, right), y - y.clamp(top, bottom));
            let is_nearest = monitors.iter().all(|other| distance(other.at) >= distance(monitor.at));
            assert!(is_nearest, "{count} monitors in {height} px: {}", monitor.name);
        }
    }
}
