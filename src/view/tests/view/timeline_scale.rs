//! The timeline's scale, which converts between times and horizontal positions.

use monscope_core::mon::{Span, Time};
use monscope_core::scenario::gallery::GALLERY;
use monscope_view::timeline::{SUB, Scale, ZOOM_ONE};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

use super::timeline::{play, read_built_in};

#[test]
fn positions_are_monotonic_and_convert_back_to_their_times() {
    for entry in GALLERY {
        let (player, facts) = play(read_built_in(entry.slug), 60);
        for (is_compressed, zoom) in
            [(true, ZOOM_ONE), (true, 150_000), (true, 9_000_000), (false, ZOOM_ONE), (false, 40_000_000)]
        {
            let scale = Scale::new(facts.folding(), is_compressed, zoom, player.known_until());
            let mut previous_x = -1;
            for event in player.known() {
                let x = scale.x(event.at);
                assert!(x >= previous_x, "{}: x should not decrease with time", entry.slug);
                previous_x = x;
                // Allow two subpixels for rounding.
                let (earliest, latest) = (scale.time(x), scale.time(x + 2));
                assert!(earliest <= event.at && latest >= event.at, "{} {earliest} {} {latest}", entry.slug, event.at);
            }
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn every_pixel_converts_to_a_time_and_back(zoom in 50_u64..64_000_000, px in 0_i64..100_000, is_compressed: bool) {
        let (player, facts) = play(read_built_in("leader-dies"), 40);
        let scale = Scale::new(facts.folding(), is_compressed, zoom, player.known_until());
        let at = scale.time(px * SUB);
        prop_assert!(at <= player.known_until());
        // The pixel lies between the positions of `at` and of the next microsecond, within one subpixel.
        let x = scale.x(at);
        prop_assert!(x <= px * SUB + 1);
        if at < player.known_until() {
            prop_assert!(scale.x(at + Span(1)) >= px * SUB - 1);
        }
    }
}

#[test]
fn a_squeezed_scale_expands_elections_and_compresses_idle_time() {
    let (player, facts) = play(read_built_in("leader-dies"), 31);
    let scale = Scale::new(facts.folding(), true, ZOOM_ONE, player.known_until());
    let width_px = |from: u64, to: u64| (scale.x(Time(to)) - scale.x(Time(from))) / SUB;
    // There is an election in the first 250 ms, and none in the next 11 s.
    assert!(width_px(0, 250_000) > 150);
    assert!(width_px(500_000, 11_500_000) < 120, "{}", width_px(500_000, 11_500_000));
    let linear = Scale::new(facts.folding(), false, ZOOM_ONE, player.known_until());
    assert_eq!(linear.x(Time(2_000_000)), 2 * linear.x(Time(1_000_000)));
}
