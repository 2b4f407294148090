//! What the cluster view shows of an election, a quorum and a partition.

use monscope_core::mon::{Kind, MonId};
use monscope_core::scenario::gallery;
use monscope_core::text::Lang;
use monscope_core::{Player, Time, parse_scenario};
use monscope_view::draw::{Form, Shape, glyph};
use monscope_view::export::image;
use monscope_view::panels::log;
use monscope_view::source::Source;
use monscope_view::stage::display::StagePicture;
use monscope_view::stage::in_motion::MovingParts;
use monscope_view::stage::label::{Detail, LabelContext, extent};
use monscope_view::stage::layout::{Layout, Rect, StageViewport};
use monscope_view::stage::lease_pulse::RepeatingPulses;
use monscope_view::stage::partition::PartitionControls;
use monscope_view::stage::scene::Scene;
use monscope_view::stage::scene_of_player::gather;

const LAPTOP: (f32, f32) = (950.0, 516.0);
const PHONE: (f32, f32) = (360.0, 244.0);

fn player(text: &str, at_ms: u64) -> Player {
    let mut player = Player::new(parse_scenario(text).expect("a valid scenario"));
    player.advance_to(Time::from_ms(at_ms));
    player
}

fn layout(scene: &Scene, (width, height): (f32, f32)) -> Layout {
    Layout::new(&StageViewport { width, height, text_scale: 0.9, reserved_areas: Vec::new() }, scene, Lang::En)
}

fn shapes(scene: &Scene) -> Vec<Shape> {
    let (layout, mut moving) = (layout(scene, LAPTOP), MovingParts::default());
    moving.update(scene, &layout, scene.now, true);
    StagePicture::new(scene, &layout, Lang::En).shapes(&moving)
}

fn texts(scene: &Scene) -> Vec<String> {
    let text = |shape: Shape| if let Form::Text(line, ..) = shape.form { Some(line.text()) } else { None };
    shapes(scene).into_iter().filter_map(text).collect()
}

fn shows(scene: &Scene, text: &str) -> bool {
    texts(scene).iter().any(|shown| shown == text)
}

fn is_dimmed(shape: &Shape) -> bool {
    matches!(shape.form, Form::Path(_)) && shape.pen.opacity == 0.28
}

/// Kills mon.a, and stops once a message of this kind is in flight to or from mon.b.
fn failover(monitors: u8, kind: Kind) -> Player {
    let mut player = player(&format!("monitors {monitors}\nat 12s kill 0"), 12_000);
    let end = |from: u8, to: u8| if kind == Kind::Ack { to } else { from };
    while !gather(&player).flights.iter().any(|it| it.kind == kind && end(it.from.0, it.to.0) == 1) {
        player.step();
    }
    player
}

#[test]
fn the_messages_of_the_winner_are_labeled_and_the_others_are_dimmed() {
    for (kind, label) in [(Kind::Propose, "propose"), (Kind::Ack, "ack"), (Kind::Victory, "victory")] {
        let player = failover(5, kind);
        let (scene, plain) = (Scene::with_focus(&player), gather(&player));
        let label = format!("{label} {}", scene.focus.epoch);
        assert!(shows(&scene, &label), "{label}: {:?}", texts(&scene));
        assert!(
            !shows(&plain, &label) && !shapes(&plain).iter().any(is_dimmed),
            "nothing should be labeled or dimmed without a focus"
        );
        assert!(kind != Kind::Ack || shapes(&scene).iter().any(is_dimmed));
    }
}

#[test]
fn a_large_cluster_draws_only_the_emphasized_messages() {
    let scene = Scene::with_focus(&failover(16, Kind::Ack));
    let mut moving = MovingParts::default();
    moving.update(&scene, &layout(&scene, LAPTOP), scene.now, true);
    assert!((1..=15).contains(&moving.marks.len()) && scene.flights.len() > 30, "{}", moving.marks.len());
}

#[test]
fn vote_boxes_show_names() {
    let scene = gather(&failover(5, Kind::Ack));
    assert!(shows(&scene, "b"), "{:?}", texts(&scene));
}

#[test]
fn the_quorum_is_filled_once_every_member_has_accepted_the_leader() {
    let has_region = |player: &Player| {
        let is_region = |shape: &Shape| shape.pen.fill == "leader" && matches!(shape.form, Form::Path(_));
        let scene = gather(player);
        StagePicture::new(&scene, &layout(&scene, LAPTOP), Lang::En).back.iter().any(is_region)
    };
    let mut player = failover(5, Kind::Victory);
    assert!(!has_region(&player));
    player.advance_to(Time::from_ms(40_000));
    assert!(has_region(&player));
}

#[test]
fn peons_point_to_a_dead_leader_until_they_notice() {
    let scene = gather(&player("monitors 5\nat 12s kill 0", 13_000));
    let picture = StagePicture::new(&scene, &layout(&scene, LAPTOP), Lang::En);
    assert_eq!(picture.follows.iter().filter(|shape| shape.pen.stroke == "peon").count(), 4);
}

#[test]
fn the_sides_of_a_partition_say_whether_they_have_a_quorum() {
    let text = "monitors 5\nat 12s partition a b | c d e\nat 50s kill e";
    for (at_ms, caption) in [(13_000, "3 of 5: no quorum"), (45_000, "3 of 5: quorum"), (51_000, "2 of 5: no majority")]
    {
        let scene = gather(&player(text, at_ms));
        let captions: Vec<_> = texts(&scene).into_iter().filter(|text| text.contains(" of 5: ")).collect();
        assert_eq!(captions, ["2 of 5: no majority", caption]);
    }
    assert!(!shows(&gather(&player(&text.replace("kill", "pause"), 51_000)), "3 of 5: no quorum"));
    let scene = gather(&player(text, 45_000));
    let queued =
        scene.flights.iter().filter(|it| it.due.is_none()).count() + scene.omitted_flights.iter().sum::<u32>() as usize;
    assert!(shows(&scene, &format!("{queued} messages queued")), "{:?}", texts(&scene));
    assert!(!texts(&scene).iter().any(|text| text.starts_with('×')));
    assert!(!shapes(&scene).iter().any(|shape| shape.form == Form::Path(glyph::of(Kind::Lease).path.into())));
}

#[test]
fn sides_move_apart_unless_a_monitor_can_reach_both() {
    let large: Vec<_> = (0..31).map(|rank| format!("{rank}{}", if rank == 11 { " |" } else { "" })).collect();
    for (monitors, groups, sides) in [
        (3, "0 | 1 2", 2),
        (5, "0 1 | 2 3 4", 2),
        (5, "0 3 | 1 4 | 2", 3),
        (9, "0 1 2 3 | 4 5 6 7 8", 2),
        (31, &large.join(" "), 2),
        (5, "0 1 | 2 3", 0),
    ] {
        let scene = gather(&player(&format!("monitors {monitors}\nat 0s partition {groups}"), 0));
        for size in [LAPTOP, PHONE] {
            let controls = PartitionControls::new(&scene, &layout(&scene, size), Lang::En);
            assert_eq!(controls.map_or(0, |it| it.sides.len()), sides, "{groups} in {size:?}");
        }
    }
}

#[test]
fn the_headline_names_the_election_and_its_epoch() {
    let headline = |player: &Player| {
        let verdict = player.verdict(&Scene::with_focus(player), Lang::En);
        format!("{} / {}", verdict.headline.text().trim(), verdict.line.text())
    };
    for (player, start) in [
        (player("monitors 5\nat 12s kill 0", 13_000), "Map updates blocked /"),
        (failover(5, Kind::Ack), "Election in epoch 5 / Map updates blocked for 7."),
        (failover(5, Kind::Victory), "Election decided: epoch 6 / Map updates blocked for 12."),
        (player("monitors 4\nat 12s partition a b | c d", 30_000), "No quorum /"),
    ] {
        assert!(headline(&player).starts_with(start), "{}", headline(&player));
    }
}

#[test]
fn a_large_cluster_shows_the_votes_of_the_leading_candidate() {
    let scene = Scene::with_focus(&failover(9, Kind::Ack));
    assert!(scene.monitors.iter().filter(|mon| mon.electing_me).count() > 1);
    let monitors = StagePicture::new(&scene, &layout(&scene, LAPTOP), Lang::En).monitors;
    assert_eq!(monitors.iter().filter(|monitor| monitor.label.ballot.is_some()).count(), 1);

    let scene = Scene::with_focus(&player("monitors 31\nat 12s kill 0", 22_000));
    assert!(shows(&scene, "mon.b: 30 of 31 votes"), "{:?}", texts(&scene));
    assert!(shows(&scene, "ae") || shows(&scene, "mon.ae"), "{:?}", texts(&scene));
}

#[test]
fn a_question_hides_which_side_has_a_majority() {
    let scene = gather(&player("monitors 4\nat 12s partition a b | c d", 12_000));
    let layout = layout(&scene, LAPTOP);
    let mut picture = StagePicture::new(&scene, &layout, Lang::En);
    assert!(format!("{picture:?}").contains("no majority"));
    picture.conceal_for_question(&scene, &layout, Lang::En);
    let shown = format!("{picture:?}");
    assert!(shown.contains("2 of 4") && !shown.contains("no majority"));
}

#[test]
fn an_image_has_the_phase_bar_as_its_axis() {
    let window = image::Window::default();
    let frame = image::ImageOptions {
        width: 1_280.0,
        height: 500.0,
        text_scale: 0.9,
        window,
        reduced_motion: false,
        lang: Lang::En,
    };
    let shown = format!("{:?}", image::picture(&failover(5, Kind::Ack), &frame).shapes);
    for label in ["\"Detect 7.", "\"Vote\"", "\"Recover\""] {
        assert!(shown.contains(label), "{label}");
    }
    assert!(shown.contains("\"ack\"") && !shown.contains("In flight"), "the legend has no counts");
}

#[test]
fn long_names_are_shortened_only_if_they_stay_unique() {
    let player = player("monitors node1 storage-node-02 pve3.example.org east-monitor-1 west-monitor-1", 0);
    let names = [0, 1, 2, 3].map(|id| log::short_name(&player, MonId(id)));
    assert_eq!(names, ["node1", "…-node-02", "pve3", "east-monitor-1"]);
}

#[test]
fn a_probing_monitor_says_how_many_replies_it_needs() {
    for (killed, label) in [("a b c", "needs 1 more reply"), ("a b c d", "needs 2 more replies")] {
        let texts = texts(&gather(&player(&format!("monitors 5\nat 10s kill {killed}"), 30_500)));
        assert!(texts.iter().any(|text| text == label), "{texts:?}");
    }
}

#[test]
fn an_exited_monitor_that_is_acked_says_that_it_ignores_votes() {
    let scene = gather(&player("monitors 5\nat 10s quorum exit a", 12_000));
    assert!(scene.monitors[1..].iter().all(|mon| mon.leader_acked == scene.monitors[0].rank));
    assert!(shows(&scene, "ignores all votes"));
}

#[test]
fn a_monitor_without_room_for_a_label_shows_its_name() {
    for (monitors, name) in [("5", "\"c\""), ("node1 node2 node3 node4 node5", "\"…3\"")] {
        let scene = gather(&player(&format!("monitors {monitors}\nat 5s partition 0 1 | 2 3 4"), 40_000));
        let monitor = &StagePicture::new(&scene, &layout(&scene, (360.0, 200.0)), Lang::En).monitors[2];
        assert!(monitor.label.lines.is_empty() && format!("{:?}", monitor.shapes).contains(name), "{monitor:?}");
    }
}

fn placements(shapes: &[Shape], path: &'static str) -> Vec<[f32; 4]> {
    shapes.iter().filter(|shape| shape.form == Form::Path(path.into())).map(|shape| shape.at[0]).collect()
}

#[test]
fn the_icon_of_a_one_way_cut_points_in_the_blocked_direction() {
    // mon.e is to the left of mon.b.
    for (link, degrees) in [("e -> b", 0.0), ("b -> e", 180.0)] {
        let shapes = shapes(&gather(&player(&format!("monitors 5\nat 5s cut {link}"), 6_000)));
        assert_eq!(placements(&shapes, glyph::STOP)[0][2].abs().round(), degrees);
        assert!(placements(&shapes, glyph::CROSS).is_empty());
    }
}

#[test]
fn queued_messages_do_not_cover_the_icon_of_a_cut() {
    for links in [&["a - b"][..], &["a -> c"], &["e - a"], &["a - b", "c - e"], &["c - d", "a - d"]] {
        let lines: Vec<_> = links.iter().map(|link| format!("at 5s cut {link}")).collect();
        for (size, at_ms) in [(LAPTOP, 7_000), (LAPTOP, 90_000), (PHONE, 7_000), (PHONE, 90_000)] {
            let scene = gather(&player(&format!("monitors 5\n{}", lines.join("\n")), at_ms));
            let (layout, mut moving) = (layout(&scene, size), MovingParts::default());
            moving.update(&scene, &layout, scene.now, false);
            let shapes = StagePicture::new(&scene, &layout, Lang::En).shapes(&moving);
            let icons = [placements(&shapes, glyph::CROSS), placements(&shapes, glyph::STOP)].concat();
            assert!(icons.len() == links.len() && !moving.marks.is_empty());
            assert_eq!(format!("{shapes:?}").contains('×'), (size, at_ms) == (LAPTOP, 90_000), "{links:?}");
            for [x, y, ..] in icons {
                let is_covered_by = |shape: &Shape| {
                    let [left, bottom, ..] = shape.at[0];
                    matches!(&shape.form, Form::Text(line, ..) if line.text().starts_with('×'))
                        && Rect { left, top: bottom - 9.0, right: left + 30.0, bottom }.intersects_circle((x, y), 8.0)
                };
                assert!(moving.hit(x, y, 15.0).is_none() && !shapes.iter().any(is_covered_by), "{links:?} in {size:?}");
            }
        }
    }
}

#[test]
fn labels_of_proposals_keep_their_distance_on_a_phone() {
    let mut player = player("monitors 5\nseed 42\nlatency 20ms..60ms\nat 5s kill a", 13_000);
    let mut label_count = 0;
    for at_ms in (13_300..13_500).step_by(2) {
        player.advance_to(Time::from_ms(at_ms));
        let scene = Scene::with_focus(&player);
        let mut moving = MovingParts::default();
        moving.update(&scene, &layout(&scene, (360.0, 252.0)), scene.now, false);

        let is_label = |shape: &Shape| matches!(&shape.form, Form::Text(line, ..) if line.text() == "propose 5");
        let labels: Vec<_> = moving.shapes().into_iter().filter(is_label).map(|shape| shape.at[0]).collect();
        for (index, [x, y, ..]) in labels.iter().enumerate() {
            for [other_x, other_y, ..] in &labels[..index] {
                assert!((x - other_x).abs() > 60.0 || (y - other_y).abs() > 17.0, "{labels:?} at {at_ms} ms");
            }
        }
        label_count += labels.len();
    }
    assert!(label_count > 0);
}

fn pulses(scene: &Scene, now: Time, reduced_motion: bool) -> Vec<Shape> {
    let mut moving = MovingParts::default();
    moving.update(scene, &layout(scene, LAPTOP), now, reduced_motion);
    let is_pulse = |shape: &Shape| shape.form == Form::Lines && shape.pen.stroke == "leader" && shape.pen.round;
    moving.shapes().into_iter().filter(is_pulse).collect()
}

#[test]
fn a_pulse_reaches_only_the_peons_that_receive_the_lease() {
    for (fault, expected) in
        [("cut c -> a", "bcde"), ("cut a -> c", "bde"), ("kill d", "bce"), ("pause e", "bcd"), ("kill a", "")]
    {
        let scene = gather(&player(&format!("monitors 5\nat 11s {fault}"), 12_700));
        let layout = layout(&scene, LAPTOP);
        let receiver = |pulse: &Shape| {
            let [.., x, y] = pulse.at[0];
            let spot = layout.spots.iter().find(|spot| f32::hypot(spot.x - x, spot.y - y) < layout.arc() + 5.0);
            scene.monitors[spot.expect("a pulse ends at a monitor").id.index()].name.as_str()
        };
        assert_eq!(pulses(&scene, scene.now, false).iter().map(receiver).collect::<String>(), expected, "{fault}");
        assert_eq!(shows(&scene, "lease"), !expected.is_empty());
    }
}

#[test]
fn pulses_repeat_at_the_renewal_interval_and_only_in_a_working_quorum() {
    let pulses_of = |lines: &str| {
        let scene = gather(&player(&format!("monitors 5\n{lines}"), 40_000));
        let pulses = RepeatingPulses::new(&scene, &layout(&scene, LAPTOP))?;
        Some((pulses.paths.len(), pulses.interval.as_micros() / 1_000))
    };
    assert_eq!(pulses_of(""), Some((4, 3_000)));
    assert_eq!(pulses_of("option mon_lease_renew_interval_factor 0.4\nat 1s kill e"), Some((3, 2_000)));
    for fault in ["kill a", "pause a", "cut a - b"] {
        assert_eq!(pulses_of(&format!("at 39s {fault}")), None, "{fault}");
    }
}

#[test]
fn a_pulse_depends_only_on_simulated_time() {
    let mut player = player("monitors 5", 30_000);
    player.seek(Time::from_ms(12_700));
    let (scene, later) = (gather(&player), Time::from_ms(12_900));
    player.advance_to(later);
    assert_eq!(pulses(&scene, later, false), pulses(&gather(&player), later, false));
    assert_ne!(pulses(&scene, later, false), pulses(&scene, scene.now, false));
    assert_eq!(pulses(&scene, later, true), pulses(&scene, scene.now, true), "reduced motion should freeze pulses");
    assert!(pulses(&scene, Time::from_ms(14_000), false).is_empty());
}

#[test]
fn a_replaced_leader_is_hollow_and_labeled_except_during_a_question() {
    let mut scene = gather(&player("monitors 5\nat 10s pause a", 40_000));
    let monitors = StagePicture::new(&scene, &layout(&scene, LAPTOP), Lang::En).monitors;
    assert_eq!([0, 1].map(|id| monitors[id].shapes[0].pen.fill), ["bg", "leader-soft"]);
    assert_eq!([0, 1].map(|id| monitors[id].name.contains("outdated")), [true, false]);
    assert!(shows(&scene, "outdated leader") && shows(&scene, "leader"));
    scene.conceal_answer();
    assert!(!shows(&scene, "outdated leader"));
}

#[test]
fn neither_a_new_winner_nor_a_leader_that_lost_a_peon_is_outdated() {
    let mut winner = failover(5, Kind::Victory);
    for _ in 0..30 {
        assert!(!shows(&gather(&winner), "outdated leader"));
        winner.step();
    }
    assert!(!shows(&gather(&player("monitors 5\nat 10s kill e", 14_000)), "outdated leader"));
}

#[test]
fn in_a_storm_only_the_working_leader_is_solid() {
    let (mut player, mut rival_count) = (player("monitors 5\nat 10s cut a - b", 10_000), 0);
    let layout = layout(&gather(&player), LAPTOP);
    while player.step().is_some() && player.now() < Time::from_ms(90_000) {
        let scene = gather(&player);
        let Some(leader) = scene.leader else { continue };
        for monitor in StagePicture::new(&scene, &layout, Lang::En).monitors {
            assert_eq!(monitor.shapes[0].pen.fill == "leader-soft", monitor.id == leader, "{:?}", scene.now);
            rival_count += usize::from(monitor.name.contains("rival"));
        }
    }
    assert!(rival_count > 0);
}

#[test]
fn labels_show_sites_the_tiebreaker_and_disallowed_leaders() {
    let story = |slug, at_ms| gather(&player(gallery::find(slug).expect("a built-in story").text, at_ms));
    let scene = story("two-sites", 19_000);
    assert!(
        ["site dc1", "site dc2", "site dc3", "tiebreaker"].iter().all(|text| shows(&scene, text)),
        "{:?}",
        texts(&scene)
    );
    let tiebreaker = &StagePicture::new(&scene, &layout(&scene, PHONE), Lang::En).monitors[4];
    let lines: Vec<_> = tiebreaker.label.lines.iter().map(|line| line.line.text()).collect();
    assert!(["mon.e", "peon", "tiebreaker"].iter().all(|text| lines.iter().any(|line| line == text)), "{lines:?}");
    assert!(tiebreaker.name.ends_with("site dc3, tiebreaker"));
    assert!(shows(&story("disallowed-leader", 10_000), "disallowed as leader"));
    assert!(!shows(&story("disallowed-leader", 25_000), "disallowed as leader"));
}

#[test]
fn labels_with_a_site_or_role_stay_beside_their_monitors_in_a_narrow_figure() {
    let stretch = gallery::find("two-sites").expect("a built-in story").text;
    for text in [stretch, "monitors 7\nedition modern\nstrategy disallow\ndisallowed a b"] {
        let scene = gather(&player(text, 9_000));
        for size in (320..=360).step_by(8).flat_map(|width| [260.0, 300.0].map(|height| (width as f32, height))) {
            let layout = layout(&scene, size);
            for monitor in StagePicture::new(&scene, &layout, Lang::En).monitors {
                let (top, bottom) =
                    (monitor.label_position.y, monitor.label_position.y + f32::from(monitor.label.height));
                let distance = f32::max(top - monitor.at.1, monitor.at.1 - bottom);
                assert!(
                    top < bottom && distance <= layout.arc() + 8.0,
                    "{size:?}: {} is {distance} away",
                    monitor.name
                );
            }
        }
    }
}

#[test]
fn a_monitor_that_has_not_joined_does_not_shrink_the_room_for_a_label() {
    let [usual, with_newcomer] = ["monitors 3", "monitors 3\nat 60s boot d"].map(|text| {
        let scene = gather(&player(text, 10_000));
        extent(MonId(0), Detail::Full, LabelContext { usual_epoch: 4, ..LabelContext::new(&scene, Lang::Zh) }, 0.9)
    });
    assert_eq!(usual, with_newcomer);
}

#[test]
fn a_restarted_monitor_has_no_epoch_in_its_name_until_it_has_read_one() {
    let name_at = |at_ms| {
        let scene = gather(&player("monitors 3\nlatency 50ms\nat 10s restart b", at_ms));
        StagePicture::new(&scene, &layout(&scene, LAPTOP), Lang::En).monitors[1].name.clone()
    };
    assert_eq!(name_at(10_010), "mon.b, rank 1, probing");
    assert!(name_at(20_000).starts_with("mon.b, rank 1, peon, epoch "));
}
