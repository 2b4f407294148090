//! Static SVG images, for print and for browsers without JavaScript.

use std::collections::BTreeSet;

pub(crate) use monscope_cli::theme;
use monscope_core::input;
use monscope_core::lesson::outline::LearnEntry;
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::scenario::gallery;
use monscope_core::text::Lang;
use monscope_view::draw::svg;
use monscope_view::export::animation::busiest;
use monscope_view::export::image::{ImageOptions, Window, ring};
use monscope_view::export::thumbnail::entry_thumbnail;
use monscope_view::stage::scene_of_player::gather;

fn render_svg(text: &str, dark: bool) -> String {
    let scenario = input::read(text).expect("a valid scenario");
    let at = busiest(&scenario);
    let mut player = Player::new(scenario);
    player.advance_to(at);
    let options = ImageOptions {
        width: 864.0,
        height: 564.0,
        text_scale: 0.9,
        window: Window::default(),
        reduced_motion: false,
        lang: Lang::En,
    };
    let ring = ring(&gather(&player), &options);
    svg::file(&ring.shapes, ring.size, "", &theme::palette(dark))
}

#[test]
fn a_thumbnail_gives_each_existing_monitor_its_own_place() {
    // mon.d does not exist yet, but has a lower id than mon.e.
    let text = "monitors 3\nat 0s boot\nat 500s boot d\nat 1s boot e\nask 5s \"Who leads?\" a* b";
    let scenario = input::read(text).expect("a valid scenario");
    let svg = entry_thumbnail(&LearnEntry::Exported { scenario: scenario.into(), src: None }).expect("a thumbnail");

    let circles: Vec<_> = svg.split("<circle").skip(1).collect();
    let center =
        |circle: &str| circle.split(' ').filter(|word| word.starts_with("cx=") || word.starts_with("cy=")).collect();
    let centers: BTreeSet<String> = circles.iter().map(|circle| center(circle)).collect();
    assert_eq!((circles.len(), centers.len()), (4, 4), "{svg}");
}

#[test]
fn images_use_literal_colors_instead_of_css() {
    for entry in gallery::GALLERY {
        let light = render_svg(entry.text, false);
        for forbidden in ["var(", "light-dark", "class=", "<style", "\"\""] {
            assert!(!light.contains(forbidden), "{}: {forbidden}", entry.slug);
        }
        assert!(light.contains("#fbfaf7"), "{}: expected a literal background color", entry.slug);
        assert_ne!(light, render_svg(entry.text, true), "{}", entry.slug);
    }
}

#[test]
fn the_default_image_shows_the_outage_after_the_first_fault() {
    let entry = gallery::find("leader-dies").expect("a built-in scenario");
    let scenario = input::read(entry.text).expect("a valid scenario");
    let at = busiest(&scenario);
    assert!(Time::from_ms(12_000) < at && at < Time::from_ms(40_000));
    assert!(render_svg(entry.text, false).contains("Map updates blocked"));
}
