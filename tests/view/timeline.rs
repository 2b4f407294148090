//! The strip of time: where an instant stands, what is found there, and that a long run costs no more than what is
//! seen.

use monscope_core::mon::{Kind, MonId, Span, State, Time};
use monscope_core::player::Player;
use monscope_core::scenario::gallery::{GALLERY, find};
use monscope_core::scenario::{self, Action, How, Scenario};
use monscope_core::sim::{Event, EventKind};
use monscope_core::view::draw::text_width::text_width;
use monscope_core::view::draw::{Anchor, svg};
use monscope_core::view::gather;
use monscope_core::view::timeline::facts::{Fate, Flight};
use monscope_core::view::timeline::picture::{Layer, TextLook};
use monscope_core::view::timeline::scale::{SUB, ZOOM_ONE};
use monscope_core::view::timeline::{Facts, Family, MarkKind, Picture, Room, Scale, Strip, facts_of};
use monscope_core::view::wording::Lang;

/// As wide as a run: words stay within what is in sight.
const ROOM: Room = Room { width: 1.0e6, height: 192.0, text: 0.9, bare: false };

pub(super) fn read(slug: &str) -> Scenario {
    let entry = find(slug).unwrap_or_else(|| panic!("{slug} is not there"));
    scenario::read(entry.text).unwrap_or_else(|error| panic!("{slug}: {error}"))
}

pub(super) fn played(scenario: Scenario, until_s: u64) -> (Player, Facts) {
    let mut player = Player::new(scenario);
    player.advance_to(Time::ZERO + Span::from_secs(until_s));
    let mut facts = facts_of(&player);
    facts.read(&player);
    (player, facts)
}

/// The strip at a scale, its left edge at 0 s.
fn strip<'a>(player: &'a Player, facts: &'a Facts, squeezed: bool, zoom: u64) -> Strip<'a> {
    let scale = Scale::new(facts.folding(), squeezed, zoom, player.known_until());
    Strip::new(player, facts, scale, 0, ROOM, Lang::En)
}

/// What somebody sees of it on a page.
const PAGE: f32 = 1180.0;

fn whole(strip: &Strip<'_>, player: &Player) -> Picture {
    strip.picture(0.0, strip.x(player.known_until()))
}

fn says(picture: &Picture, look: TextLook) -> Vec<&str> {
    let texts = picture.texts.iter().filter(|text| text.look == look);
    texts.map(|text| text.words.as_str()).collect()
}

#[test]
fn reading_bit_by_bit_is_reading_at_once() {
    for slug in ["leader-dies", "leader-cut-off", "broken-link", "sync"] {
        let mut player = Player::new(read(slug));
        let mut slowly = facts_of(&player);
        for ms in (0..=100_000).step_by(13) {
            player.advance_to(Time(ms * 1_000));
            slowly.read(&player);
        }
        player.advance_to(Time(100_000_000));
        slowly.read(&player);
        let mut facts = facts_of(&player);
        facts.read(&player);
        assert_eq!(slowly.stretches(), facts.stretches(), "{slug}");
        // When a message that is held was to land is nobody's business.
        let ended = |flight: &Flight| {
            let end = (flight.fate != Fate::Flying).then_some(flight.end);
            (flight.send, flight.last, flight.fate, end)
        };
        let all = |facts: &Facts| facts.flights().iter().map(ended).collect::<Vec<_>>();
        assert_eq!(all(&slowly), all(&facts), "{slug}");
        assert_eq!(slowly.marks(), facts.marks(), "{slug}");
        assert_eq!(slowly.writable(), facts.writable(), "{slug}");
        assert_eq!(slowly.waits(), facts.waits(), "{slug}");
    }
}

// -- what is found

#[test]
fn every_message_in_a_stretch_of_time_is_found() {
    for entry in GALLERY {
        let (player, facts) = played(read(entry.slug), 80);
        for from_ms in (0..80_000).step_by(1_700) {
            let (from, to) = (Time(from_ms * 1_000), Time((from_ms + 900) * 1_000));
            // What lands a second time is found once more, after the others.
            let once = |flight: &&Flight| facts.flight(flight.send) == Some(*flight);
            let found = facts.flights_in(from, to).filter(once);
            let found: Vec<_> = found.map(|flight| flight.send).collect();
            let wanted = facts.flights().iter().filter(|flight| {
                let end = match flight.fate {
                    Fate::Flying if facts.is_held(flight) => flight.sent + facts.folding().held(),
                    Fate::Flying => Time(u64::MAX),
                    _ => flight.end,
                };
                flight.sent <= to && end >= from
            });
            assert_eq!(found, wanted.map(|flight| flight.send).collect::<Vec<_>>(), "{}", entry.slug);
        }
        let sends = player.known().iter().filter(|event| event.kind == EventKind::Send);
        assert_eq!(facts.flights().len(), sends.count());
    }
}

#[test]
fn lanes_say_what_each_monitor_was() {
    for entry in GALLERY {
        let mut player = Player::new(read(entry.slug));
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
fn outages_are_shaded_and_add_up_to_what_the_world_counts() {
    for entry in GALLERY {
        let (player, _) = played(read(entry.slug), 100);
        let reigns = player.reigns();
        let mut without = 0;
        for (place, reign) in reigns.iter().enumerate() {
            let until = reigns.get(place + 1).map_or(player.now(), |next| next.at);
            without += if reign.leader.is_none() { until.since(reign.at).0 } else { 0 };
        }
        assert_eq!(without, player.world().unwritable().0, "{}", entry.slug);
    }
}

#[test]
fn the_leader_dies_as_the_picture_has_it() {
    let (player, facts) = played(read("leader-dies"), 31);
    let picture = whole(&strip(&player, &facts, true, ZOOM_ONE), &player);
    let notes = says(&picture, TextLook::Note);
    assert!(notes.contains(&"mon.a leads, quorum a b c d e"), "{notes:?}");
    assert!(notes.contains(&"the scenario killed mon.a"), "{notes:?}");
    let outages = says(&picture, TextLook::Outage);
    assert!(outages.contains(&"map updates blocked for 12.4 s"), "{outages:?}");
    assert!(says(&picture, TextLook::EpochLeader).contains(&"4"));
    // Probes to the dead end in a cross; nobody sees them as landed.
    assert!(picture.strokes[Layer::Cross as usize].len() >= 8);
    assert!(!picture.crowns.is_empty());
    let folds = says(&picture, TextLook::Fold);
    assert!(folds.iter().any(|words| words.ends_with(" s")), "{folds:?}");
}

#[test]
fn long_waits_say_what_they_are_for() {
    for (slug, until_s, wanted) in [
        ("leader-dies", 31, ["7.3 s: until the lease timeout", "5 s: waiting for mon.a's vote"]),
        ("peon-dies", 40, ["10 s: waiting for mon.e to reply", "5 s: waiting for mon.e's vote"]),
    ] {
        let (player, facts) = played(read(slug), until_s);
        for squeezed in [true, false] {
            let picture = whole(&strip(&player, &facts, squeezed, ZOOM_ONE), &player);
            assert_eq!(says(&picture, TextLook::Wait), wanted, "{slug}");
            assert!(picture.strokes[Layer::WaitToCome as usize].is_empty());
        }
    }
}

#[test]
fn a_wait_that_goes_on_is_dashed_to_its_end() {
    let (player, facts) = played(read("leader-dies"), 22);
    let view = strip(&player, &facts, true, ZOOM_ONE);
    let picture = whole(&view, &player);
    let last = "5 s: waiting for mon.a's vote";
    assert_eq!(says(&picture, TextLook::Wait).last(), Some(&last));
    let [rest] = picture.strokes[Layer::WaitToCome as usize][..] else { panic!("one wait goes on") };
    assert!((rest[0] - view.x(player.now())).abs() < 1.0);
    assert!(rest[2] > rest[0] + 50.0, "it takes 2 s more");
}

#[test]
fn what_a_cut_holds_ends_in_a_cross_and_arrives_after_the_heal() {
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
    assert!(held.iter().all(|flight| flight.fate == Fate::Landed && flight.end >= Time(25_000_000)));
    let view = strip(&player, &facts, true, ZOOM_ONE);
    let crosses = view.picture(view.x(Time(19_500_000)), view.x(Time(26_000_000)));
    assert!(crosses.strokes[Layer::Cross as usize].len() >= held.len());
}

#[test]
fn a_place_gives_the_message_the_mark_or_the_state_there() {
    let (player, facts) = played(read("leader-dies"), 31);
    let view = strip(&player, &facts, true, 4 * ZOOM_ONE);
    let heights = view.heights();
    let event = |id: monscope_core::sim::EventId| &player.known()[id.get() as usize - 1];
    let propose = facts
        .flights()
        .iter()
        .find(|f| f.kind == Kind::Propose && f.fate == Fate::Landed && f.from.0.abs_diff(f.to.0) == 1);
    let Some(propose) = propose else { panic!("nobody proposes") };
    let x = (view.x(propose.sent) + view.x(propose.end)) / 2.0;
    let y = (heights.lane(propose.from) + heights.lane(propose.to)) / 2.0;
    let Some(found) = view.hit(x, y) else { panic!("nothing there") };
    assert!(found.message);
    let killed = facts.marks().iter().find(|mark| mark.kind == MarkKind::Deed);
    let Some(killed) = killed else { panic!("nobody is killed") };
    let at = view.hit(view.x(killed.at) + 2.0, heights.lane(MonId(0)));
    assert_eq!(at.map(|found| event(found.event).kind), Some(EventKind::User));
    let down = view.hit(view.x(Time(15_000_000)), heights.lane(MonId(0)));
    assert_eq!(down.map(|found| event(found.event).state), Some(State::Down));
    assert_eq!(view.hit(x, heights.bottom + 30.0), None);
}

#[test]
fn a_family_is_what_led_to_it_and_what_came_of_it() {
    let (player, facts) = played(read("leader-dies"), 31);
    let known = player.known();
    let mut victory = known.iter().filter(|e| e.kind == EventKind::Deliver && e.message == Some(Kind::Victory));
    let Some(victory) = victory.next_back() else { panic!("nobody wins") };
    let family = Family::of(&player, victory.id);
    let at = |id: monscope_core::sim::EventId| &known[id.get() as usize - 1];
    assert!(family.has(victory.id));
    let first = family.members.first().map(|id| at(*id));
    assert!(first.is_some_and(|event| event.cause.is_none()), "up to what nobody caused");
    let causes_in = |event: &Event| event.cause.is_none_or(|cause| family.has(cause));
    assert!(family.members.iter().all(|id| causes_in(at(*id))));
    assert!(family.members.windows(2).all(|pair| pair[0] < pair[1]));
    assert!(family.members.len() < known.len() / 4, "not everything comes of everything");
    let view = strip(&player, &facts, true, ZOOM_ONE);
    let lines = view.family(&family, 0.0, view.x(player.known_until()));
    assert!(!lines.strokes[Layer::Victory as usize].is_empty());
}

// -- parts of a picture

#[test]
fn a_part_is_painted_as_it_is_in_the_whole() {
    let (player, facts) = played(read("broken-link"), 70);
    let view = strip(&player, &facts, true, ZOOM_ONE);
    let (whole, wide) = (whole(&view, &player), view.x(player.known_until()));
    let inside = |picture: &Picture, from: f32, to: f32| -> Vec<(String, i64)> {
        let texts = picture.texts.iter().filter(|text| text.at.0 > from && text.at.0 < to);
        let mut found: Vec<_> = texts.map(|text| (text.words.clone(), (text.at.0 * 4.0) as i64)).collect();
        found.sort();
        found
    };
    let mut from = 0.0;
    while from + 300.0 < wide {
        let part = view.picture(from, from + 300.0);
        assert_eq!(inside(&part, from + 1.0, from + 299.0), inside(&whole, from + 1.0, from + 299.0), "from {from}");
        from += 300.0;
    }
}

#[test]
fn labels_of_the_axis_do_not_meet() {
    for entry in GALLERY {
        for (squeezed, zoom) in
            [(true, ZOOM_ONE), (true, 300_000), (true, 5_000_000), (false, ZOOM_ONE), (false, 8_000_000)]
        {
            let (player, facts) = played(read(entry.slug), 60);
            let picture = whole(&strip(&player, &facts, squeezed, zoom), &player);
            let labels = picture.texts.iter().filter(|t| matches!(t.look, TextLook::Tick | TextLook::Fold));
            let mut boxes: Vec<(f32, f32, &str)> = labels
                .map(|text| {
                    let half = text.words.len() as f32 * 5.6 / 2.0;
                    (text.at.0 - half, text.at.0 + half, text.words.as_str())
                })
                .collect();
            boxes.sort_by(|a, b| a.0.total_cmp(&b.0));
            for pair in boxes.windows(2) {
                assert!(pair[0].1 <= pair[1].0 + 1.0, "{} {zoom}: {:?} meets {:?}", entry.slug, pair[0], pair[1]);
            }
        }
    }
}

/// It is said above the lanes, or in the lane of a monitor that is down from then on.
#[test]
fn what_is_told_of_a_mark_covers_no_lane() {
    let mut in_lanes = 0;
    for entry in GALLERY {
        let (player, facts) = played(read(entry.slug), 60);
        let view = strip(&player, &facts, true, ZOOM_ONE);
        let heights = view.heights();
        let picture = whole(&view, &player);
        let notes = picture.texts.iter().filter(|text| text.look == TextLook::Note);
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
            in_lanes += 1;
        }
    }
    assert!(in_lanes > 0, "some stand there");
}

/// Whatever the scale: a long run is painted with as many strokes as there is room for.
#[test]
fn a_long_run_becomes_bars_where_arrows_would_be_a_blot() {
    let mut scenario = read("broken-link");
    scenario.network.latency = (Span::from_ms(1), Span::from_ms(5));
    let (player, facts) = played(scenario, 20_000);
    assert!(facts.flights().len() > 50_000, "{}", facts.flights().len());
    for squeezed in [true, false] {
        let zoom = Scale::fitting(facts.folding(), squeezed, PAGE, player.known_until());
        let view = strip(&player, &facts, squeezed, zoom);
        assert!(view.x(player.known_until()) <= PAGE * 1.02);
        let picture = view.picture(0.0, PAGE);
        let strokes: usize = picture.strokes.iter().map(Vec::len).sum();
        assert!(strokes < 30_000, "{strokes}");
        assert!(!picture.strokes[Layer::ManyPaxos as usize].is_empty());
    }
}

#[test]
fn the_strip_prints_as_svg() {
    let (player, facts) = played(read("leader-dies"), 31);
    let shapes = strip(&player, &facts, true, ZOOM_ONE).shapes("bg");
    let svg: String = shapes.iter().map(svg::element).collect();
    for words in ["mon.e", "mon.a leads, quorum a b c d e", "map updates blocked for 12.4 s", "var(--leader)"] {
        assert!(svg.contains(words), "{words}");
    }
    let count = |what: &str| svg.matches(what).count();
    assert_eq!(count("<text "), count("</text>"));
    assert!(!svg.contains("NaN") && !svg.contains("inf"));
}

// -- what somebody sees

/// "2.4 s" is no part of "12.4 s": wherever somebody looks, words stand there whole or not at all.
#[test]
fn no_word_is_cut_off_at_an_edge() {
    let room = Room { width: 640.0, ..ROOM };
    let mut seen = 0;
    for entry in GALLERY {
        let (player, facts) = played(read(entry.slug), 90);
        for (squeezed, zoom) in [(true, ZOOM_ONE), (true, 300_000), (false, ZOOM_ONE)] {
            let scale = Scale::new(facts.folding(), squeezed, zoom, player.known_until());
            let end = scale.x(player.known_until()) / SUB;
            for left in (0..end).step_by(37) {
                let strip = Strip::new(&player, &facts, scale, left * SUB, room, Lang::En);
                for text in strip.picture(0.0, room.width).texts {
                    let look = text.look.of();
                    let heavy = look.weight > 400;
                    let wide = text_width(&text.words, look.size, heavy, room.text);
                    let begin = match text.anchor {
                        Anchor::Middle => text.at.0 - wide / 2.0,
                        _ => text.at.0,
                    };
                    assert!(begin >= 0.0 && begin + wide <= room.width, "{} from {left}: {text:?}", entry.slug);
                    seen += 1;
                }
            }
        }
    }
    assert!(seen > 10_000, "{seen}");
}

/// Two numbers that count beside each other would differ now and then.
#[test]
fn an_outage_that_goes_on_is_counted_by_the_verdict_alone() {
    for (until_s, wanted) in [(20, "map updates blocked"), (31, "map updates blocked for 12.4 s")] {
        let (player, facts) = played(read("leader-dies"), until_s);
        let picture = whole(&strip(&player, &facts, false, ZOOM_ONE), &player);
        let outages = says(&picture, TextLook::Outage);
        assert_eq!(outages.last().copied(), Some(wanted), "{outages:?}");
        let once = outages.iter().filter(|words| **words == wanted);
        assert_eq!(once.count(), 1, "{outages:?}");
    }
}

/// However much of it shares a pixel: whoever was something for longer than that has a bar.
#[test]
fn the_whole_run_shows_every_state_that_lasts() {
    for (slug, until_s) in [("leader-dies", 60), ("leader-dies", 250), ("peon-dies", 900), ("broken-link", 3_000)] {
        let (player, facts) = played(read(slug), until_s);
        let room = Room { width: PAGE, height: 20.0, text: 0.9, bare: true };
        let end = player.known_until();
        let zoom = Scale::fitting(facts.folding(), false, PAGE, end);
        let scale = Scale::new(facts.folding(), false, zoom, end);
        let strip = Strip::new(&player, &facts, scale, 0, room, Lang::En);
        let leads = &strip.picture(0.0, PAGE).strokes[Layer::Leader as usize];
        for mon in 0..5 {
            let steps = facts.lane(MonId(mon));
            for (place, step) in steps.iter().enumerate() {
                let until = steps.get(place + 1).map_or(end, |next| next.at);
                let (x, end) = (strip.x(step.at), strip.x(until));
                if step.state != Some(State::Leader) || end - x < 2.5 {
                    continue;
                }
                let middle = (x + end) / 2.0;
                let lane = strip.heights().lane(MonId(mon));
                let covers = |[left, top, wide, high]: &[f32; 4]| {
                    (*left..=left + wide).contains(&middle) && (*top..=top + high).contains(&lane)
                };
                assert!(leads.iter().any(covers), "{slug} to {until_s} s: mon {mon} at {}", step.at);
            }
        }
    }
}

#[test]
fn where_nothing_is_known_nothing_is_found() {
    let (player, facts) = played(read("leader-dies"), 31);
    let view = strip(&player, &facts, true, ZOOM_ONE);
    let end = view.x(player.known_until());
    for mon in 0..5 {
        let lane = view.heights().lane(MonId(mon));
        assert!(view.hit(end - 1.0, lane).is_some());
        assert_eq!(view.hit(end + 30.0, lane), None);
        assert_eq!(view.hit(end + 250.0, lane), None);
    }
}

/// What a frame has to go through, after a quarter of an hour of elections and after hours of them.
#[test]
fn a_picture_costs_no_more_when_a_run_is_long() {
    let document = "monitors 5\nseed 1\nlatency 20ms..60ms\nat 0s boot\nat 12s cut 0 - 1";
    let scenario = scenario::read(document).expect("a good scenario");
    let work = |until_s: u64| {
        let (player, facts) = played(scenario.clone(), until_s);
        let scene = gather(&player);
        let now = player.now();
        let (squeezed, end) = (true, player.known_until());
        let scale = Scale::new(facts.folding(), squeezed, ZOOM_ONE, end);
        let room = Room { width: PAGE, ..ROOM };
        let left = scale.x(end) - (PAGE * 0.8) as i64 * SUB;
        let strip = Strip::new(&player, &facts, scale, left, room, Lang::En);
        let strokes = strip.picture(0.0, PAGE).strokes.iter().map(Vec::len).sum::<usize>();
        let looked_at = facts.flights_in(Time(now.0 - 1_000_000), now).count();
        println!("{until_s} s: {} {strokes} {looked_at}", scene.flights.len());
        assert_eq!(scene.flights.len() + scene.more.iter().sum::<u32>() as usize, player.world().wire().in_flight());
        assert!(scene.flights.len() < 100, "{}", scene.flights.len());
        assert!(looked_at < 100, "{looked_at}");
        strokes
    };
    let (short, long) = (work(900), work(10_000));
    assert!(long < short * 3, "{short} strokes, later {long}");
}
