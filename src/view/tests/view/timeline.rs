//! The timeline: its data, drawing and hit testing, and its cost for long runs.

use monscope_core::input;
use monscope_core::mon::{Kind, MonId, Span, State, Time};
use monscope_core::player::Player;
use monscope_core::player::phases::Phases;
use monscope_core::scenario::Scenario;
use monscope_core::scenario::gallery::{GALLERY, find};
use monscope_core::sim::{Action, Event, EventKind, How};
use monscope_core::text::Lang;
use monscope_view::draw::text_width::text_width;
use monscope_view::draw::{Anchor, svg};
use monscope_view::stage::scene_of_player::gather;
use monscope_view::timeline::phase_bar::PhaseBar;
use monscope_view::timeline::{
    Delivery, Facts, Flight, LabelStyle, Layer, MarkKind, Picture, RelatedEvents, SUB, Scale, TimelineView,
    TimelineViewport, ZOOM_ONE, facts_of,
};

/// Wide enough for a whole run, because labels are drawn only within the visible area.
const WIDE_VIEWPORT: TimelineViewport = TimelineViewport { width: 1.0e6, height: 192.0, text_scale: 0.9, bare: false };

pub(super) fn read_built_in(slug: &str) -> Scenario {
    let entry = find(slug).unwrap_or_else(|| panic!("no built-in scenario {slug}"));
    input::read(entry.text).unwrap_or_else(|error| panic!("{slug}: {error}"))
}

pub(super) fn play(scenario: Scenario, until_s: u64) -> (Player, Facts) {
    let mut player = Player::new(scenario);
    player.advance_to(Time::ZERO + Span::from_secs(until_s));
    let mut facts = facts_of(&player);
    facts.read(&player);
    (player, facts)
}

/// Returns the timeline at the given scale, with its left edge at 0 s.
fn timeline<'a>(player: &'a Player, facts: &'a Facts, is_compressed: bool, zoom: u64) -> TimelineView<'a> {
    let scale = Scale::new(facts.folding(), is_compressed, zoom, player.known_until());
    TimelineView::new(player, facts, scale, 0, WIDE_VIEWPORT, Lang::En)
}

/// The timeline's typical width on the page, in pixels.
const PAGE_WIDTH: f32 = 1180.0;

fn draw_all(timeline: &TimelineView<'_>, player: &Player) -> Picture {
    timeline.picture(0.0, timeline.x(player.known_until()))
}

fn texts_with_style(picture: &Picture, style: LabelStyle) -> Vec<&str> {
    let texts = picture.texts.iter().filter(|text| text.style == style);
    texts.map(|text| text.text.as_str()).collect()
}

#[test]
fn incremental_reads_give_the_same_facts_as_a_single_read() {
    for slug in ["leader-dies", "leader-cut-off", "broken-link", "sync"] {
        let mut player = Player::new(read_built_in(slug));
        let mut incremental = facts_of(&player);
        for ms in (0..=100_000).step_by(13) {
            player.advance_to(Time(ms * 1_000));
            incremental.read(&player);
        }
        player.advance_to(Time(100_000_000));
        incremental.read(&player);
        let mut facts = facts_of(&player);
        facts.read(&player);
        assert_eq!(incremental.active_periods(), facts.active_periods(), "{slug}");
        // Ignore the scheduled arrival time of a message that is still held or in flight.
        let summarize = |flight: &Flight| {
            let end = (flight.delivery != Delivery::InFlight).then_some(flight.end);
            (flight.send, flight.last, flight.delivery, end)
        };
        let summaries = |facts: &Facts| facts.flights().iter().map(summarize).collect::<Vec<_>>();
        assert_eq!(summaries(&incremental), summaries(&facts), "{slug}");
        assert_eq!(incremental.marks(), facts.marks(), "{slug}");
        assert_eq!(incremental.writable(), facts.writable(), "{slug}");
        assert_eq!(incremental.waits(), facts.waits(), "{slug}");
    }
}

// -- Contents and queries

#[test]
fn a_range_query_finds_every_message_in_the_range() {
    for entry in GALLERY {
        let (player, facts) = play(read_built_in(entry.slug), 80);
        for from_ms in (0..80_000).step_by(1_700) {
            let (from, to) = (Time(from_ms * 1_000), Time((from_ms + 900) * 1_000));
            // A duplicated message is listed again for its second delivery.
            let is_original = |flight: &&Flight| facts.flight(flight.send) == Some(*flight);
            let found = facts.flights_in(from, to).filter(is_original);
            let found: Vec<_> = found.map(|flight| flight.send).collect();
            let expected = facts.flights().iter().filter(|flight| {
                let end = match flight.delivery {
                    Delivery::InFlight if facts.is_held(flight) => flight.sent + facts.folding().blocked_threshold(),
                    Delivery::InFlight => Time(u64::MAX),
                    _ => flight.end,
                };
                flight.sent <= to && end >= from
            });
            assert_eq!(found, expected.map(|flight| flight.send).collect::<Vec<_>>(), "{}", entry.slug);
        }
        let sends = player.known().iter().filter(|event| event.kind == EventKind::Send);
        assert_eq!(facts.flights().len(), sends.count());
    }
}

#[test]
fn lanes_match_the_state_and_epoch_of_each_monitor() {
    for entry in GALLERY {
        let mut player = Player::new(read_built_in(entry.slug));
        for ms in (0..60_000).step_by(733) {
            player.advance_to(Time(ms * 1_000));
            let mut facts = facts_of(&player);
            facts.read(&player);
            for monitor in player.world().monitors() {
                let last = facts.lane(monitor.id).last();
                let state = last.and_then(|step| step.state).unwrap_or(State::Down);
                let epoch = last.and_then(|step| step.epoch).unwrap_or_default();
                assert_eq!(state, monitor.state, "{} at {ms} ms", entry.slug);
                assert!(state == State::Down || epoch == monitor.elector.epoch(), "{} at {ms} ms", entry.slug);
            }
        }
    }
}

#[test]
fn periods_without_a_leader_add_up_to_the_total_outage() {
    for entry in GALLERY {
        let (player, _) = play(read_built_in(entry.slug), 100);
        let leader_terms = player.leader_terms();
        let mut outage_us = 0;
        for (index, term) in leader_terms.iter().enumerate() {
            let until = leader_terms.get(index + 1).map_or(player.now(), |next| next.at);
            outage_us += if term.leader.is_none() { until.since(term.at).0 } else { 0 };
        }
        assert_eq!(outage_us, player.world().unwritable().0, "{}", entry.slug);
    }
}

#[test]
fn a_failover_shows_its_notes_outage_and_lost_messages() {
    let (player, facts) = play(read_built_in("leader-dies"), 31);
    let picture = draw_all(&timeline(&player, &facts, true, ZOOM_ONE), &player);
    let notes = texts_with_style(&picture, LabelStyle::Note);
    assert!(notes.contains(&"mon.a leads, quorum a b c d e"), "{notes:?}");
    assert!(notes.contains(&"the scenario killed mon.a"), "{notes:?}");
    let outages = texts_with_style(&picture, LabelStyle::Outage);
    assert!(outages.contains(&"map updates blocked for 12.4 s"), "{outages:?}");
    assert!(texts_with_style(&picture, LabelStyle::EpochLeader).contains(&"4"));
    // Probes to the dead monitor are drawn as lost, with a cross.
    assert!(picture.strokes[Layer::Cross as usize].len() >= 8);
    assert!(!picture.crowns.is_empty());
    let folds = texts_with_style(&picture, LabelStyle::Fold);
    assert!(folds.iter().any(|label| label.ends_with(" s")), "{folds:?}");
}

#[test]
fn the_label_of_a_violation_is_a_whole_phrase() {
    let scenario = input::read("monitors 3\nrule majority off\nat 5s partition a | b c").expect("a valid scenario");
    let (player, facts) = play(scenario, 40);
    let picture = draw_all(&timeline(&player, &facts, true, ZOOM_ONE), &player);
    let labels: Vec<&str> = picture.texts.iter().map(|text| text.text.as_str()).collect();
    assert!(labels.contains(&"SAFE-10 is violated"), "{labels:?}");
}

#[test]
fn long_waits_are_labeled_with_their_reason() {
    for (slug, until_s, expected) in [
        ("leader-dies", 31, ["7.3 s: until the lease timeout", "5 s: waiting for mon.a's vote"]),
        ("peon-dies", 40, ["10 s: waiting for mon.e to reply", "5 s: waiting for mon.e's vote"]),
    ] {
        let (player, facts) = play(read_built_in(slug), until_s);
        for is_compressed in [true, false] {
            let picture = draw_all(&timeline(&player, &facts, is_compressed, ZOOM_ONE), &player);
            assert_eq!(texts_with_style(&picture, LabelStyle::Wait), expected, "{slug}");
            assert!(picture.strokes[Layer::RemainingWait as usize].is_empty());
        }
    }
}

#[test]
fn the_remainder_of_an_ongoing_wait_is_dashed() {
    let (player, facts) = play(read_built_in("leader-dies"), 22);
    let view = timeline(&player, &facts, true, ZOOM_ONE);
    let picture = draw_all(&view, &player);
    let last = "5 s: waiting for mon.a's vote";
    assert_eq!(texts_with_style(&picture, LabelStyle::Wait).last(), Some(&last));
    let [rest] = picture.strokes[Layer::RemainingWait as usize][..] else { panic!("expected one ongoing wait") };
    assert!((rest[0] - view.x(player.now())).abs() < 1.0);
    assert!(rest[2] > rest[0] + 50.0, "the dashed line should cover the remaining 2 s");
}

#[test]
fn messages_held_by_a_partition_show_a_cross_and_arrive_after_it_heals() {
    let mut scenario = Scenario::of(3);
    scenario.network.latency = (Span::from_ms(20), Span::from_ms(40));
    let mut player = Player::new(scenario);
    player.advance_to(Time(20_000_000));
    let cut = Action::Partition { groups: vec![vec![MonId(0)], vec![MonId(1), MonId(2)]], how: How::default() };
    assert!(player.apply(cut).is_ok());
    player.advance_to(Time(25_000_000));
    assert!(player.apply(Action::Heal(None)).is_ok());
    player.advance_to(Time(26_000_000));
    let mut facts = facts_of(&player);
    facts.read(&player);
    let held: Vec<_> = facts.flights().iter().filter(|flight| facts.is_held(flight)).collect();
    assert!(!held.is_empty());
    assert!(held.iter().all(|flight| flight.delivery == Delivery::Delivered && flight.end >= Time(25_000_000)));
    let view = timeline(&player, &facts, true, ZOOM_ONE);
    let picture = view.picture(view.x(Time(19_500_000)), view.x(Time(26_000_000)));
    assert!(picture.strokes[Layer::Cross as usize].len() >= held.len());
}

#[test]
fn a_message_on_a_cut_link_shows_a_cross_as_soon_as_it_is_sent() {
    let cross_strokes = |fault: &str| {
        let text = format!("monitors 3\nlatency 40ms\n{fault}\nat 10.95s quorum enter a");
        let (player, facts) = play(input::read(&text).expect("a valid scenario"), 11);
        draw_all(&timeline(&player, &facts, true, ZOOM_ONE), &player).strokes[Layer::Cross as usize].len()
    };
    assert_eq!(cross_strokes(""), 0);
    assert_eq!(cross_strokes("at 10.9s cut a -> b"), 2);
}

#[test]
fn hit_testing_finds_messages_marks_and_states() {
    let (player, facts) = play(read_built_in("leader-dies"), 31);
    let view = timeline(&player, &facts, true, 4 * ZOOM_ONE);
    let heights = view.heights();
    let event = |id: monscope_core::sim::EventId| &player.known()[id.get() as usize - 1];
    let propose = facts
        .flights()
        .iter()
        .find(|f| f.kind == Kind::Propose && f.delivery == Delivery::Delivered && f.from.0.abs_diff(f.to.0) == 1);
    let Some(propose) = propose else { panic!("expected a proposal between adjacent lanes") };
    let x = (view.x(propose.sent) + view.x(propose.end)) / 2.0;
    let y = (heights.lane(propose.from) + heights.lane(propose.to)) / 2.0;
    let Some(found) = view.hit(x, y) else { panic!("the hit test should find the proposal") };
    assert!(found.message);
    let killed = facts.marks().iter().find(|mark| mark.kind == MarkKind::Action);
    let Some(killed) = killed else { panic!("expected a mark for the kill") };
    let mark_hit = view.hit(view.x(killed.at) + 2.0, heights.lane(MonId(0)));
    assert_eq!(mark_hit.map(|found| event(found.event).kind), Some(EventKind::User));
    let state_hit = view.hit(view.x(Time(15_000_000)), heights.lane(MonId(0)));
    assert_eq!(state_hit.map(|found| event(found.event).state), Some(State::Down));
    assert_eq!(view.hit(x, heights.bottom + 30.0), None);
}

#[test]
fn only_a_drawn_mark_or_message_can_be_clicked() {
    for (until_s, has_messages) in [(5, false), (26, true)] {
        let (player, facts) = play(read_built_in("leader-dies"), until_s);
        let bar = PhaseBar::new(&player, &Phases::analyzed(&player));
        let viewport = TimelineViewport { width: PAGE_WIDTH, height: 92.0, ..WIDE_VIEWPORT };
        let view = TimelineView::new(
            &player,
            &facts,
            bar.scale(facts.folding(), viewport.width, player.now()),
            0,
            viewport,
            Lang::En,
        );
        let points = (0..PAGE_WIDTH as u16).flat_map(|x| (0..92_u8).map(move |y| (f32::from(x), f32::from(y))));
        let hits: Vec<_> = points.step_by(3).filter_map(|(x, y)| view.hit_mark(x, y)).collect();
        assert_eq!(hits.iter().any(|hit| hit.message), has_messages);
        // The phase bar replaces the marks of victories, and a monitor's state is not a mark.
        let kinds = hits.iter().filter(|hit| !hit.message).filter_map(|hit| player.event(hit.event)).map(|it| it.kind);
        assert!(kinds.clone().all(|kind| kind == EventKind::User), "{:?}", kinds.collect::<Vec<_>>());
    }
}

#[test]
fn the_family_of_an_event_includes_all_its_causes() {
    let (player, facts) = play(read_built_in("leader-dies"), 31);
    let known = player.known();
    let mut victory = known.iter().filter(|e| e.kind == EventKind::Deliver && e.message == Some(Kind::Victory));
    let Some(victory) = victory.next_back() else { panic!("expected a victory") };
    let related = RelatedEvents::of(&player, victory.id);
    let event_by_id = |id: monscope_core::sim::EventId| &known[id.get() as usize - 1];
    assert!(related.contains(victory.id));
    let first = related.members.first().map(|id| event_by_id(*id));
    assert!(first.is_some_and(|event| event.cause.is_none()), "the related events should start at a root cause");
    let includes_cause = |event: &Event| event.cause.is_none_or(|cause| related.contains(cause));
    assert!(related.members.iter().all(|id| includes_cause(event_by_id(*id))));
    assert!(related.members.windows(2).all(|pair| pair[0] < pair[1]));
    assert!(related.members.len() < known.len() / 4, "the related events should exclude unrelated events");
    let view = timeline(&player, &facts, true, ZOOM_ONE);
    let lines = view.related_messages(&related, 0.0, view.x(player.known_until()));
    assert!(!lines.strokes[Layer::Victory as usize].is_empty());
}

// -- Drawing

#[test]
fn a_partial_picture_has_the_same_labels_as_the_full_picture() {
    let (player, facts) = play(read_built_in("broken-link"), 70);
    let view = timeline(&player, &facts, true, ZOOM_ONE);
    let (whole, width) = (draw_all(&view, &player), view.x(player.known_until()));
    let labels_between = |picture: &Picture, from: f32, to: f32| -> Vec<(String, i64)> {
        let texts = picture.texts.iter().filter(|text| text.at.0 > from && text.at.0 < to);
        let mut found: Vec<_> = texts.map(|text| (text.text.clone(), (text.at.0 * 4.0) as i64)).collect();
        found.sort();
        found
    };
    let mut from = 0.0;
    while from + 300.0 < width {
        let part = view.picture(from, from + 300.0);
        assert_eq!(
            labels_between(&part, from + 1.0, from + 299.0),
            labels_between(&whole, from + 1.0, from + 299.0),
            "from {from}"
        );
        from += 300.0;
    }
}

#[test]
fn a_partial_picture_continues_the_dashes_of_the_full_picture() {
    // mon.a is probing, and the others are down.
    let scenario = input::read("monitors 3\nat 0s boot\nat 1s kill b\nat 1s kill c").expect("a valid scenario");
    let (player, facts) = play(scenario, 200);
    let view = timeline(&player, &facts, false, ZOOM_ONE);
    let whole = draw_all(&view, &player);
    let width = view.x(player.known_until());

    for (layer, period) in [(Layer::Probing, 6.1), (Layer::Down, 8.0)] {
        let final_bar_start = |picture: &Picture| {
            let mut bars = picture.strokes[layer as usize].iter();
            bars.find(|[_, _, right, _]| *right > width - 2.0).expect("a bar that reaches the end")[0]
        };
        for from in [0.6, 0.7, 0.8, 0.9].map(|fraction| fraction * width) {
            let periods = (final_bar_start(&view.picture(from, width)) - final_bar_start(&whole)) / period;
            assert!(periods > 1.0 && (periods - periods.round()).abs() < 0.01, "{layer:?} from {from}: {periods}");
        }
    }
}

#[test]
fn an_arrow_between_the_bars_of_dense_messages_can_be_clicked() {
    let scenario = input::read("monitors 3\nlatency 400ms..900ms").expect("a valid scenario");
    for (until_s, has_arrows) in [(1_000, true), (20_000, false)] {
        let (player, facts) = play(scenario.clone(), until_s);
        let zoom = Scale::capped_zoom_to_fit(facts.folding(), false, PAGE_WIDTH, player.known_until());
        let view = timeline(&player, &facts, false, zoom);
        assert!(!view.picture(100.0, 900.0).strokes[Layer::ManyPaxos as usize].is_empty());

        let mut points = (100..900_u16).flat_map(|x| (0..192_u8).step_by(8).map(move |y| (x.into(), y.into())));
        let can_click = points.any(|(x, y)| view.hit_mark(x, y).is_some_and(|hit| hit.message));
        assert_eq!(can_click, has_arrows, "{until_s} s");
    }
}

#[test]
fn axis_labels_do_not_overlap() {
    for entry in GALLERY {
        for (is_compressed, zoom) in
            [(true, ZOOM_ONE), (true, 300_000), (true, 5_000_000), (false, ZOOM_ONE), (false, 8_000_000)]
        {
            let (player, facts) = play(read_built_in(entry.slug), 60);
            let picture = draw_all(&timeline(&player, &facts, is_compressed, zoom), &player);
            let labels = picture.texts.iter().filter(|t| matches!(t.style, LabelStyle::Tick | LabelStyle::Fold));
            let mut boxes: Vec<(f32, f32, &str)> = labels
                .map(|text| {
                    let half = text.text.len() as f32 * 5.6 / 2.0;
                    (text.at.0 - half, text.at.0 + half, text.text.as_str())
                })
                .collect();
            boxes.sort_by(|a, b| a.0.total_cmp(&b.0));
            for pair in boxes.windows(2) {
                assert!(pair[0].1 <= pair[1].0 + 1.0, "{} {zoom}: {:?} overlaps {:?}", entry.slug, pair[0], pair[1]);
            }
        }
    }
}

#[test]
fn a_note_is_drawn_in_a_lane_only_if_the_monitor_is_down() {
    let mut notes_in_lanes = 0;
    for entry in GALLERY {
        let (player, facts) = play(read_built_in(entry.slug), 60);
        let view = timeline(&player, &facts, true, ZOOM_ONE);
        let heights = view.heights();
        let picture = draw_all(&view, &player);
        let notes = picture.texts.iter().filter(|text| text.style == LabelStyle::Note);
        for note in notes.filter(|note| note.at.1 > heights.top) {
            let lane = (note.at.1 - heights.top) / heights.pitch;
            let steps = facts.lane(MonId(lane as u8));
            let at = view.time(note.at.0);
            let last = steps.iter().rev().find(|step| step.at <= at);
            assert!(
                last.is_none_or(|step| step.state == Some(State::Down)),
                "{}: {note:?} covers {last:?}",
                entry.slug
            );
            notes_in_lanes += 1;
        }
    }
    assert!(notes_in_lanes > 0, "expected at least one note in a lane");
}

/// At either scale, the number of strokes is limited by the width instead of growing with the run.
#[test]
fn dense_messages_are_drawn_as_bars_instead_of_arrows() {
    let mut scenario = read_built_in("broken-link");
    scenario.network.latency = (Span::from_ms(1), Span::from_ms(5));
    let (player, facts) = play(scenario, 20_000);
    assert!(facts.flights().len() > 50_000, "{}", facts.flights().len());
    for is_compressed in [true, false] {
        let zoom = Scale::capped_zoom_to_fit(facts.folding(), is_compressed, PAGE_WIDTH, player.known_until());
        let view = timeline(&player, &facts, is_compressed, zoom);
        assert!(view.x(player.known_until()) <= PAGE_WIDTH * 1.02);
        let picture = view.picture(0.0, PAGE_WIDTH);
        let strokes: usize = picture.strokes.iter().map(Vec::len).sum();
        assert!(strokes < 30_000, "{strokes}");
        assert!(!picture.strokes[Layer::ManyPaxos as usize].is_empty());
    }
}

#[test]
fn the_timeline_renders_as_svg() {
    let (player, facts) = play(read_built_in("leader-dies"), 31);
    let shapes = timeline(&player, &facts, true, ZOOM_ONE).shapes("bg");
    let svg: String = shapes.iter().map(svg::element).collect();
    for label in ["mon.e", "mon.a leads, quorum a b c d e", "map updates blocked for 12.4 s", "var(--leader)"] {
        assert!(svg.contains(label), "{label}");
    }
    let count = |pattern: &str| svg.matches(pattern).count();
    assert_eq!(count("<text "), count("</text>"));
    assert!(!svg.contains("NaN") && !svg.contains("inf"));
}

// -- The visible area

/// A clipped label could mislead: "12.4 s" would read as "2.4 s".
#[test]
fn no_label_is_clipped_at_an_edge() {
    let viewport = TimelineViewport { width: 640.0, ..WIDE_VIEWPORT };
    let mut checked_count = 0;
    for entry in GALLERY {
        let (player, facts) = play(read_built_in(entry.slug), 90);
        for (is_compressed, zoom) in [(true, ZOOM_ONE), (true, 300_000), (false, ZOOM_ONE)] {
            let scale = Scale::new(facts.folding(), is_compressed, zoom, player.known_until());
            let end = scale.x(player.known_until()) / SUB;
            for left in (0..end).step_by(37) {
                let timeline = TimelineView::new(&player, &facts, scale, left * SUB, viewport, Lang::En);
                for text in timeline.picture(0.0, viewport.width).texts {
                    let style = text.style.of();
                    let is_bold = style.weight > 400;
                    let width = text_width(&text.text, style.size, is_bold, viewport.text_scale);
                    let start = match text.anchor {
                        Anchor::Middle => text.at.0 - width / 2.0,
                        _ => text.at.0,
                    };
                    assert!(start >= 0.0 && start + width <= viewport.width, "{} from {left}: {text:?}", entry.slug);
                    checked_count += 1;
                }
            }
        }
    }
    assert!(checked_count > 10_000, "{checked_count}");
}

/// The headline already shows the duration, and two running counters would sometimes disagree.
#[test]
fn an_outage_label_has_no_duration_until_the_outage_ends() {
    for (until_s, expected) in [(20, "map updates blocked"), (31, "map updates blocked for 12.4 s")] {
        let (player, facts) = play(read_built_in("leader-dies"), until_s);
        let picture = draw_all(&timeline(&player, &facts, false, ZOOM_ONE), &player);
        let outages = texts_with_style(&picture, LabelStyle::Outage);
        assert_eq!(outages.last().copied(), Some(expected), "{outages:?}");
        let matching = outages.iter().filter(|label| **label == expected);
        assert_eq!(matching.count(), 1, "{outages:?}");
    }
}

/// Many short states can share a pixel. They must not hide a longer one that follows.
#[test]
fn the_overview_has_a_bar_for_every_leader_period_wide_enough_to_see() {
    for (slug, until_s) in [("leader-dies", 60), ("leader-dies", 250), ("peon-dies", 900), ("broken-link", 3_000)] {
        let (player, facts) = play(read_built_in(slug), until_s);
        let viewport = TimelineViewport { width: PAGE_WIDTH, height: 20.0, text_scale: 0.9, bare: true };
        let end = player.known_until();
        let zoom = Scale::capped_zoom_to_fit(facts.folding(), false, PAGE_WIDTH, end);
        let scale = Scale::new(facts.folding(), false, zoom, end);
        let timeline = TimelineView::new(&player, &facts, scale, 0, viewport, Lang::En);
        let leader_bars = &timeline.picture(0.0, PAGE_WIDTH).strokes[Layer::Leader as usize];
        for mon in 0..5 {
            let steps = facts.lane(MonId(mon));
            for (index, step) in steps.iter().enumerate() {
                let until = steps.get(index + 1).map_or(end, |next| next.at);
                let (x, end) = (timeline.x(step.at), timeline.x(until));
                if step.state != Some(State::Leader) || end - x < 2.5 {
                    continue;
                }
                let middle = (x + end) / 2.0;
                let lane = timeline.heights().lane(MonId(mon));
                let covers = |[left, top, width, height]: &[f32; 4]| {
                    (*left..=left + width).contains(&middle) && (*top..=top + height).contains(&lane)
                };
                assert!(leader_bars.iter().any(covers), "{slug} to {until_s} s: mon {mon} at {}", step.at);
            }
        }
    }
}

#[test]
fn hit_testing_finds_nothing_after_the_end_of_the_run() {
    let (player, facts) = play(read_built_in("leader-dies"), 31);
    let view = timeline(&player, &facts, true, ZOOM_ONE);
    let end = view.x(player.known_until());
    for mon in 0..5 {
        let lane = view.heights().lane(MonId(mon));
        assert!(view.hit(end - 1.0, lane).is_some());
        assert_eq!(view.hit(end + 30.0, lane), None);
        assert_eq!(view.hit(end + 250.0, lane), None);
    }
}

/// Compares the work per frame after 15 minutes and after almost three hours of an election storm.
#[test]
fn the_work_per_frame_stays_bounded_in_a_long_run() {
    let document = "monitors 5\nseed 1\nlatency 20ms..60ms\nat 0s boot\nat 12s cut 0 - 1";
    let scenario = input::read(document).expect("a valid scenario");
    let measure_frame = |until_s: u64| {
        let (player, facts) = play(scenario.clone(), until_s);
        let scene = gather(&player);
        let now = player.now();
        let (is_compressed, end) = (true, player.known_until());
        let scale = Scale::new(facts.folding(), is_compressed, ZOOM_ONE, end);
        let viewport = TimelineViewport { width: PAGE_WIDTH, ..WIDE_VIEWPORT };
        let left = scale.x(end) - (PAGE_WIDTH * 0.8) as i64 * SUB;
        let timeline = TimelineView::new(&player, &facts, scale, left, viewport, Lang::En);
        let strokes = timeline.picture(0.0, PAGE_WIDTH).strokes.iter().map(Vec::len).sum::<usize>();
        let recent_flights = facts.flights_in(Time(now.0 - 1_000_000), now).count();
        println!("{until_s} s: {} {strokes} {recent_flights}", scene.flights.len());
        assert_eq!(
            scene.flights.len() + scene.omitted_flights.iter().sum::<u32>() as usize,
            player.world().wire().in_flight()
        );
        assert!(scene.flights.len() < 100, "{}", scene.flights.len());
        assert!(recent_flights < 100, "{recent_flights}");
        strokes
    };
    let (short, long) = (measure_frame(900), measure_frame(10_000));
    assert!(long < short * 3, "the stroke count grew from {short} to {long}");
}
