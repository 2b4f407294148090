//! Views of incomplete data, as in a recorded log. The tests build the view models directly, without a player.

use std::num::NonZeroU32;

use monscope_core::mon::{Kind, MonId, Span, State, Time};
use monscope_core::sim::EventId;
use monscope_core::text::Lang;
use monscope_view::draw::svg;
use monscope_view::export::image::{ImageOptions, Window, ring};
use monscope_view::stage::display::StagePicture;
use monscope_view::stage::layout::Layout;
use monscope_view::timeline::{
    Delivery, Facts, Flight, Folding, Landmark, MarkKind, Notes, Scale, Step, TimelineView, TimelineViewport, ZOOM_ONE,
};

use super::scenes;

const IMAGE_OPTIONS: ImageOptions = ImageOptions {
    width: 864.0,
    height: 564.0,
    text_scale: 0.9,
    window: Window { real_time: true, zoom: ZOOM_ONE, left: None },
    reduced_motion: false,
    lang: Lang::En,
};

#[test]
fn a_monitor_in_an_unknown_state_shows_a_question_mark() {
    let ring = ring(&scenes::scene("unknown", 5), &IMAGE_OPTIONS);
    let svg: String = ring.shapes.iter().map(svg::element).collect();
    assert_eq!(svg.matches(">?</text>").count(), 2, "{svg}");
    assert_eq!(svg.matches(">unknown<").count(), 2, "{svg}");
    assert!(svg.contains(">4</text>"), "the other monitors should show their rank");
}

#[test]
fn an_unknown_epoch_is_not_announced_as_zero() {
    let mut scene = scenes::scene("unknown", 5);
    (scene.monitors[4].rank, scene.monitors[4].epoch) = (None, None);
    let viewport = monscope_view::stage::layout::StageViewport {
        width: 864.0,
        height: 564.0,
        text_scale: 0.9,
        reserved_areas: Vec::new(),
    };
    let picture = StagePicture::new(&scene, &Layout::new(&viewport, &scene, Lang::En), Lang::En);
    let name = picture.monitors.iter().map(|monitor| &monitor.name).find(|name| name.contains("not in the monmap"));
    assert!(name.is_some_and(|name| !name.contains("epoch")), "{name:?}");
}

#[test]
fn a_filtered_link_names_the_messages_that_it_drops() {
    let scene = scenes::scene("unknown", 5);
    let viewport = monscope_view::stage::layout::StageViewport {
        width: 864.0,
        height: 564.0,
        text_scale: 0.9,
        reserved_areas: Vec::new(),
    };
    let picture = StagePicture::new(&scene, &Layout::new(&viewport, &scene, Lang::En), Lang::En);
    let name_and_shape_count = |a: u8, b: u8| {
        let link = picture.links.iter().find(|link| (link.a.0, link.b.0) == (a, b));
        link.map(|link| (link.name.as_str(), link.shapes.len()))
    };
    assert_eq!(name_and_shape_count(0, 2), Some(("Link a – c: dropping begin and sync", 3)));
    assert_eq!(name_and_shape_count(0, 4), Some(("Link a – e", 1)));
}

/// Gives every mark the same note.
#[derive(Debug)]
struct FixedNotes;

impl Notes for FixedNotes {
    fn note(&self, _: &Landmark, _: Lang) -> String {
        String::from("mon.a wins")
    }
}

#[test]
fn a_timeline_shows_known_and_unknown_states() {
    let line = |n| EventId(NonZeroU32::new(n).expect("lines are counted from 1"));
    let second = |s: u64| Time(s * 1_000_000);
    let names = vec![String::from("a"), String::from("b")];
    let latency = Span::from_ms(1);
    let mut facts = Facts::new(names, Folding::new(latency, latency));
    (facts.now, facts.until) = (second(20), second(30));
    facts.set_writable(vec![(Time::ZERO, false), (second(5), true)]);
    for (mon, at, state, epoch) in [
        (0, 0, Some(State::Electing), None),
        (0, 5, Some(State::Leader), Some(4)),
        (1, 0, None, None),
        (1, 9, Some(State::Peon), Some(4)),
    ] {
        let (at, event, boots) = (second(at), line(1), false);
        let step = Step { at, event, state, epoch, boots };
        facts.step(MonId(mon), step);
    }
    facts.send(Flight {
        sent: second(3),
        end: second(3),
        send: line(2),
        last: line(2),
        kind: Kind::Propose,
        from: MonId(0),
        to: MonId(1),
        delivery: Delivery::Unknown,
    });
    facts.mark(Landmark { at: second(5), event: line(3), kind: MarkKind::Victory, mon: Some(MonId(0)) });
    let viewport = TimelineViewport { width: 1_180.0, height: 192.0, text_scale: 0.9, bare: false };
    let scale = Scale::new(facts.folding(), false, ZOOM_ONE, facts.until);
    let timeline = TimelineView::new(&FixedNotes, &facts, scale, 0, viewport, Lang::En);
    let svg: String = timeline.shapes("bg").iter().map(svg::element).collect();
    for expected in [">?</text>", ">4</text>", "mon.a wins", "mon.b", "var(--outage)"] {
        assert!(svg.contains(expected), "{expected}: {svg}");
    }
    let found = timeline.hit(timeline.x(second(7)), timeline.heights().lane(MonId(1)));
    assert_eq!(found.map(|found| found.event), Some(line(1)));
}
