//! The named regions of sites in the cluster view.

use monscope_core::scenario::gallery;
use monscope_core::text::Lang;
use monscope_core::{Player, Time, parse_scenario};
use monscope_view::draw::Form;
use monscope_view::figure::layout::figure_layout;
use monscope_view::stage::display::StagePicture;
use monscope_view::stage::layout::{Layout, Rect, StageViewport};
use monscope_view::stage::scene_of_player::gather;

use crate::layout::{check_scene, label_bounds};

/// Checks the regions of a cluster. `sites` has one digit per monitor, and `expected` one per region, sorted.
fn check_regions(sites: &str, script: &str, expected: &str) {
    let locations: Vec<_> = sites.char_indices().map(|(mon, site)| format!("mon {mon} location dc{site}")).collect();
    let text = format!("monitors {}\nedition modern\n{}\n{script}", sites.len(), locations.join("\n"));
    let mut player = Player::new(parse_scenario(&text).expect("a valid scenario"));
    player.advance_to(Time::from_ms(30_000));
    let scene = gather(&player);
    for (width, height, is_figure) in [(950.0, 400.0, false), (360.0, 240.0, false), (680.0, 280.0, true)] {
        let lay_out = if is_figure { figure_layout } else { Layout::new };
        let layout =
            lay_out(&StageViewport { width, height, text_scale: 0.9, reserved_areas: Vec::new() }, &scene, Lang::En);
        let picture = StagePicture::new(&scene, &layout, Lang::En);
        let case = format!("{sites} in {width} px, {script}");
        let mut names = Vec::new();
        for pair in picture.follows.windows(2) {
            let Form::Text(line, ..) = &pair[1].form else { continue };
            let Some(name) = line.text().split_once("dc").map(|(_, digit)| digit.to_owned()) else { continue };
            let [left, top, box_width, box_height] = pair[0].at[0];
            let bounds = Rect { left, top, right: left + box_width, bottom: top + box_height };
            assert!(left >= 0.0 && top >= 0.0 && bounds.right <= width && bounds.bottom <= height, "{case}: clipped");
            for monitor in &picture.monitors {
                let covers_label = label_bounds(monitor, layout.detail).is_some_and(|label| label.intersects(bounds));
                assert!(
                    !covers_label && !bounds.intersects_circle(monitor.at, monitor.r),
                    "{case}: dc{name} covers {}",
                    monitor.name
                );
            }
            names.push(name);
        }
        names.sort();
        assert_eq!(names.concat(), expected, "{case}");
        assert_eq!(picture.back.iter().filter(|shape| shape.pen.fill == "edge").count(), expected.len(), "{case}");
    }
}

#[test]
fn each_site_has_a_region_whose_name_covers_nothing() {
    for sites in ["123", "11223", "12231", "1112223", "111112222233333"] {
        check_regions(sites, "", "123");
    }
}

#[test]
fn a_region_does_not_span_a_monitor_of_another_site() {
    check_regions("12123", "", "11223");
}

#[test]
fn a_region_does_not_span_a_partition() {
    check_regions("11223", "at 5s partition a b | c d", "123");
    check_regions("11223", "at 5s partition a b | c d e", "123");
    check_regions("11223", "at 10s partition a c | b d e", "11223");
}

#[test]
fn the_labels_of_a_stretch_cluster_do_not_overlap_on_a_phone() {
    let mut player = Player::new(gallery::find("two-sites").expect("a built-in story").scenario());
    for seconds in [19, 20, 45] {
        player.advance_to(Time::from_ms(seconds * 1_000));
        for width in (320..=400_u16).step_by(8) {
            check_scene(&format!("{seconds} s"), &gather(&player), (width.into(), 240.0));
        }
    }
}
