//! The scale of the timeline: where an instant stands, and which instant a place is.

use monscope_core::mon::{Span, Time};
use monscope_core::scenario::gallery::GALLERY;
use monscope_core::view::timeline::Scale;
use monscope_core::view::timeline::scale::{SUB, ZOOM_ONE};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

use super::timeline::{played, read};

#[test]
fn the_scale_goes_forwards_and_back_again() {
    for entry in GALLERY {
        let (player, facts) = played(read(entry.slug), 60);
        for (squeezed, zoom) in
            [(true, ZOOM_ONE), (true, 150_000), (true, 9_000_000), (false, ZOOM_ONE), (false, 40_000_000)]
        {
            let scale = Scale::new(facts.folding(), squeezed, zoom, player.known_until());
            let mut before = -1;
            for event in player.known() {
                let x = scale.x(event.at);
                assert!(x >= before, "{}: time goes on to the right", entry.slug);
                before = x;
                // What a subpixel is, in time.
                let (back, near) = (scale.time(x), scale.time(x + 2));
                assert!(back <= event.at && near >= event.at, "{} {back} {} {near}", entry.slug, event.at);
            }
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn any_place_has_its_instant(zoom in 50_u64..64_000_000, px in 0_i64..100_000, squeezed: bool) {
        let (player, facts) = played(read("leader-dies"), 40);
        let scale = Scale::new(facts.folding(), squeezed, zoom, player.known_until());
        let at = scale.time(px * SUB);
        prop_assert!(at <= player.known_until());
        // A pixel is never more than it says.
        let x = scale.x(at);
        prop_assert!(x <= px * SUB + 1);
        if at < player.known_until() {
            prop_assert!(scale.x(at + Span(1)) >= px * SUB - 1);
        }
    }
}

#[test]
fn squeezed_opens_flights_and_folds_the_rest() {
    let (player, facts) = played(read("leader-dies"), 31);
    let scale = Scale::new(facts.folding(), true, ZOOM_ONE, player.known_until());
    let px = |from: u64, to: u64| (scale.x(Time(to)) - scale.x(Time(from))) / SUB;
    // The first quarter of a second has an election in it; the eleven after it have none.
    assert!(px(0, 250_000) > 150);
    assert!(px(500_000, 11_500_000) < 120, "{}", px(500_000, 11_500_000));
    let flat = Scale::new(facts.folding(), false, ZOOM_ONE, player.known_until());
    assert_eq!(flat.x(Time(2_000_000)), 2 * flat.x(Time(1_000_000)));
}
