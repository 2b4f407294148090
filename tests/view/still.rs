//! Still pictures, as books and readers without scripts get them.

pub use monscope_cli::theme;
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::scenario::{self, gallery};
use monscope_core::view::draw::svg;
use monscope_core::view::film::busiest;
use monscope_core::view::gather;
use monscope_core::view::still::{Still, Window, ring};
use monscope_core::view::wording::Lang;

fn picture(text: &str, dark: bool) -> String {
    let scenario = scenario::read(text).expect("a good scenario");
    let at = busiest(&scenario);
    let mut player = Player::new(scenario);
    player.advance_to(at);
    let still =
        Still { width: 864.0, height: 564.0, text: 0.9, window: Window::default(), calm: false, lang: Lang::En };
    let ring = ring(&gather(&player), &still);
    svg::file(&ring.shapes, ring.size, "", &theme::palette(dark))
}

#[test]
fn every_picture_says_its_colours_in_words_that_old_programs_know() {
    for entry in gallery::GALLERY {
        let light = picture(entry.text, false);
        for word in ["var(", "light-dark", "class=", "<style", "\"\""] {
            assert!(!light.contains(word), "{}: {word}", entry.slug);
        }
        assert!(light.contains("#fbfaf7"), "{}: its paper", entry.slug);
        assert_ne!(light, picture(entry.text, true), "{}", entry.slug);
    }
}

#[test]
fn the_instant_without_a_wish_is_in_the_first_election_after_something_was_done() {
    let entry = gallery::find("leader-dies").expect("it is built in");
    let scenario = scenario::read(entry.text).expect("a good scenario");
    let at = busiest(&scenario);
    assert!(Time::from_ms(12_000) < at && at < Time::from_ms(40_000));
    assert!(picture(entry.text, false).contains("Map updates blocked"));
}
