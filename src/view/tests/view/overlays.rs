//! The cluster view's overlays: their content over time, and their visibility on small screens.

use monscope_core::input::read;
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::scenario::Overlay;
use monscope_core::text::Lang;
use monscope_view::draw::Form;
use monscope_view::stage::display::StagePicture;
use monscope_view::stage::in_motion::MovingParts;
use monscope_view::stage::layout::{Layout, StageViewport};
use monscope_view::stage::scene_of_player::gather;

const LAPTOP: (f32, f32) = (860.0, 480.0);
const PHONE: (f32, f32) = (360.0, 240.0);

fn player(text: &str, at_ms: u64) -> Player {
    let mut player = Player::new(read(text).expect("a scenario"));
    player.advance_to(Time::from_ms(at_ms));
    player
}

fn picture(player: &Player, (width, height): (f32, f32)) -> StagePicture {
    let scene = gather(player);
    let layout =
        Layout::new(&StageViewport { width, height, text_scale: 0.9, reserved_areas: Vec::new() }, &scene, Lang::En);
    StagePicture::new(&scene, &layout, Lang::En)
}

/// All texts on the stage.
fn texts(player: &Player, size: (f32, f32)) -> Vec<String> {
    let shapes = picture(player, size).shapes(&MovingParts::default()).into_iter();
    shapes.filter_map(|shape| if let Form::Text(line, ..) = shape.form { Some(line.text()) } else { None }).collect()
}

fn shows(player: &Player, text: &str) -> bool {
    texts(player, LAPTOP).iter().any(|shown| shown == text)
}

/// The accessible name of a monitor, which ends with its overlays.
fn name(text: &str, at_ms: u64, mon: usize) -> String {
    picture(&player(text, at_ms), LAPTOP).monitors[mon].name.clone()
}

#[test]
fn a_lease_is_valid_for_five_seconds_and_times_out_after_ten() {
    // The last lease is sent just after 9 s.
    let text = "monitors 3\noverlays leases\nat 10s kill 0 2\nat 40s restart 2\nat 60s restart 0";
    for (at_ms, expected) in
        [(13_900, "lease valid"), (14_200, "lease expired"), (19_200, "lease timed out"), (55_000, "lease valid")]
    {
        assert!(name(text, at_ms, 1).ends_with(expected), "at {at_ms} ms: {}", name(text, at_ms, 1));
    }
    assert!(!name(text, 14_200, 0).contains("lease"), "a stopped monitor should show no lease");
    let mut player = player(text, 60_000);
    while player.world().leader().is_some() {
        player.step();
    }
    assert!(!shows(&player, "lease timed out"), "an old timeout does not explain a later election");
}

#[test]
fn paxos_shows_a_version_that_is_accepted_but_not_committed() {
    let text = "monitors 3\noverlays paxos\nat 10s cut 1 -> 0\nat 10.1s commit 1\nat 11s kill 0\nat 11s heal";
    assert!(name(text, 9_000, 1).ends_with("committed v1"));
    assert!(name(text, 12_000, 1).ends_with("committed v1, accepted v2"));
    assert!(name(text, 40_000, 1).ends_with("committed v2"));
}

#[test]
fn a_monitor_is_drawn_only_once_it_is_in_the_monmap_or_has_run() {
    let text = "monitors 2\noverlays monmap\nat 10s boot c\nat 40s add d";
    for (at_ms, drawn, monmap) in [
        (9_000, 2, "monmap e1: a b · majority 2 of 2"),
        (39_000, 3, "monmap e2: a b c · majority 2 of 3"),
        (60_000, 4, "monmap e3: a b c d · majority 3 of 4"),
    ] {
        let player = player(text, at_ms);
        assert_eq!(picture(&player, LAPTOP).monitors.len(), drawn);
        assert!(shows(&player, monmap), "{:?}", texts(&player, LAPTOP));
    }
}

#[test]
fn a_dead_link_scores_zero_and_lowers_the_totals_of_its_ends() {
    let text = "monitors 3\nedition modern\nstrategy connectivity\noverlays scores\nat 10s cut 0 - 1";
    let picture = picture(&player(text, 30_000), LAPTOP);
    let last_word = |name: &str| name.rsplit(' ').next().map(str::to_owned).unwrap_or_default();
    assert_eq!(picture.links.iter().map(|link| last_word(&link.name)).collect::<Vec<_>>(), ["0", "1", "1"]);
    assert_eq!(picture.monitors.iter().map(|monitor| last_word(&monitor.name)).collect::<Vec<_>>(), ["1", "1", "2"]);
}

#[test]
fn a_skewed_clock_and_its_warning_need_no_overlay() {
    let player = player("monitors 3\nat 0s clock 2 +8s\nat 0s clock 1 -20ms", 10_000);
    for text in ["clock +8 s", "clock −20 ms", "MON_CLOCK_SKEW: clock skew detected on mon.c"] {
        assert!(shows(&player, text), "{text}: {:?}", texts(&player, LAPTOP));
    }
}

#[test]
fn each_overlay_is_visible_on_a_phone() {
    // Five monitors leave room only for the short labels.
    for (overlay, text) in [("monmap", "majority"), ("paxos", "v1"), ("leases", "valid"), ("scores", "Σ 4")] {
        let player = player(&format!("monitors 5\nedition modern\noverlays {overlay}"), 10_000);
        assert!(texts(&player, PHONE).iter().any(|shown| shown.contains(text)), "{overlay}");
    }
}

#[test]
fn leases_and_versions_are_drawn_as_bars_and_blocks() {
    let widths = |text: &str, at_ms, fill: &str| -> Vec<f32> {
        let shapes = picture(&player(text, at_ms), LAPTOP).monitors.remove(1).label_shapes.into_iter();
        shapes.filter(|it| matches!(it.form, Form::Boxes(_)) && it.pen.fill == fill).map(|it| it.at[0][2]).collect()
    };
    let bar = |at_ms| widths("monitors 3\noverlays leases\nat 10s kill 0", at_ms, "peon");
    assert!(bar(10_000)[0] > bar(13_000)[0] && bar(15_000).is_empty());
    let blocks = |at_ms| widths("monitors 3\noverlays paxos\nat 10s commit 1", at_ms, "ink-2").len();
    assert_eq!([blocks(9_000), blocks(15_000)], [1, 2]);
}

#[test]
fn an_overlay_does_not_replace_the_epochs_on_a_projector() {
    let texts = texts(&player("monitors 5\noverlays leases", 10_000), (448.0, 330.0));
    for start in ["epoch", "lease valid"] {
        assert_eq!(texts.iter().filter(|text| text.starts_with(start)).count(), 5, "{texts:?}");
    }
}

#[test]
fn a_toggled_overlay_is_saved_and_does_not_change_the_run() {
    let (mut toggled, plain) = (player("monitors 3\noverlays paxos", 0), player("monitors 3", 9_000));
    toggled.toggle_overlay(Overlay::Leases);
    toggled.toggle_overlay(Overlay::Paxos);
    toggled.advance_to(Time::from_ms(9_000));
    assert_eq!(toggled.world().hash(), plain.world().hash());
    let saved = toggled.document();
    assert!(saved.to_text().contains("\noverlays leases\n"));
    assert_eq!(read(&saved.to_json()).expect("JSON").overlays, saved.overlays);
}

#[test]
fn an_unknown_overlay_is_an_error_that_names_it() {
    let error = read("monitors 3\noverlays lease").expect_err("no such overlay").to_string();
    assert!(error.contains("line 2") && error.contains("leases"), "{error}");
}
