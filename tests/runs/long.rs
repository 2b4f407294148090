//! Runs that are longer than what is kept of them: memory stays bounded, and whoever goes back finds all as it was.

use monscope_core::mon::{MonId, Span, State, Time};
use monscope_core::player::{Player, Target};
use monscope_core::scenario::{self, Action, Scenario};
use monscope_core::sim::network::HELD_MAX;
use monscope_core::sim::trace::{EVENTS_KEPT, MARKS_KEPT};
use monscope_core::sim::{EventId, EventKind};
use monscope_core::view::log::{Filter, Kinds, Log, LogRow};
use monscope_core::view::timeline::{Facts, facts_of};
use monscope_core::view::why::explain;
use monscope_core::view::wording::Lang;

fn secs(s: u64) -> Time {
    Time::ZERO + Span::from_secs(s)
}

fn read(text: &str) -> Scenario {
    scenario::read(text).unwrap_or_else(|error| panic!("{text}: {error}"))
}

/// Nine that ping each other: 300 events a second.
fn pinging() -> Scenario {
    read(
        "monitors 9\nedition modern\nstrategy connectivity\nseed 5\nlatency 20ms..60ms\n\
         at 0s boot\nat 100s kill 0\nat 130s restart 0\nat 900s kill 1\nat 930s restart 1\n",
    )
}

fn ran_to(scenario: &Scenario, at: Time) -> Player {
    let mut player = Player::new(scenario.clone());
    player.advance_to(at);
    player
}

fn read_facts(player: &Player) -> Facts {
    let mut facts = facts_of(player);
    facts.read(player);
    facts
}

/// The state of everything, and the latest events that led to it.
fn seen(player: &Player) -> (Time, u64, String) {
    let latest: Vec<_> = player.events().iter().rev().take(1_000).collect();
    assert!(latest.len() == 1_000 || player.world().last_event() < 1_000);
    let snapshot = serde_json::json!(player.snapshot());
    let seen = format!("{snapshot} {latest:?}");
    (player.now(), player.world().hash(), seen)
}

#[test]
fn travelling_beyond_what_is_kept_is_running_there() {
    let scenario = pinging();
    let end = secs(1_000);
    let mut player = ran_to(&scenario, end);
    let last = player.world().last_event() as usize;
    assert!(last > EVENTS_KEPT + 50_000, "{last} events");
    for s in [101, 0, 700, 131, 1, 999, 60, 400, 1_000, 102, 103, 950, 1_000] {
        player.seek(secs(s));
        assert_eq!(seen(&player), seen(&ran_to(&scenario, secs(s))), "{s} s");
        assert_eq!(player.known_until(), end, "what is known stays known");
        assert!(player.known().len() <= EVENTS_KEPT);
        // Both ways there is something to look at.
        let known = player.known();
        let after = known.last().map_or(0, |event| event.id.get());
        let now = player.world().last_event();
        assert!(after as usize == last || after >= now + 5_000, "{s} s");
    }
}

#[test]
fn what_happened_last_is_known_however_long_ago() {
    let player = ran_to(&read("monitors 9\nedition modern\nstrategy connectivity\n"), secs(2_000));
    let events = player.events();
    assert!(events.iter().all(|event| event.kind != EventKind::State), "long ago");
    let latest = player.latest_of_interest().map(|event| event.kind);
    assert_eq!(latest, Some(EventKind::State));
}

/// However far it is: a link names a moment, and means it.
#[test]
fn a_moment_after_a_million_events_is_come_to_in_one_go_and_in_pieces() {
    let text = "monitors 5\nedition modern\nstrategy connectivity\nlatency 20ms..60ms\n\
                at 0s boot\nat 17000s kill 2\n";
    let (scenario, at) = (read(text), secs(17_010));
    let ran = ran_to(&scenario, at);
    assert!(ran.world().last_event() > 1_000_000);
    let mut at_once = Player::new(scenario.clone());
    at_once.seek(at);
    assert_eq!(seen(&at_once), seen(&ran));
    let (mut in_pieces, mut pieces) = (Player::new(scenario), 1);
    while !in_pieces.seek_on(at, 10_000) {
        assert!(in_pieces.now() <= at);
        pieces += 1;
    }
    assert!(pieces > 20, "{pieces}");
    assert_eq!(seen(&in_pieces), seen(&ran));
    assert_eq!(in_pieces.reigns(), ran.reigns());
    assert_eq!(in_pieces.known(), ran.known());
    // There and back through what is known.
    while !in_pieces.seek_on(secs(9_000), 500) {}
    while !in_pieces.seek_on(at, 500) {}
    assert_eq!(seen(&in_pieces), seen(&ran));
}

#[test]
fn steps_marks_and_causes_reach_further_back_than_what_is_kept() {
    let scenario = pinging();
    let mut player = ran_to(&scenario, secs(899));
    let kept = player.known()[0].id;
    assert!(kept.get() > 1, "the beginning is gone");
    assert!(player.previous_of(Target::Mark));
    let back = player.now();
    assert!(back > secs(130) && back < secs(140), "somebody won: {back}");
    assert_eq!(seen(&player), seen(&ran_to(&scenario, back)));
    for _ in 0..20 {
        assert!(player.step_back());
    }
    for _ in 0..20 {
        player.step();
    }
    assert_eq!(player.now(), back);
    // Why did it win? Because somebody came back.
    let won = player.events().iter().rev();
    let won = won.clone().find(|event| event.kind == EventKind::Victory);
    let told = won.and_then(|event| explain(&player, event.id, Lang::En));
    let causes = told.map(|told| told.causes).unwrap_or_default();
    assert!(causes.last().is_some_and(|cause| cause.by_hand), "{causes:?}");
    // An event that is not kept any more is still gone to, by its number.
    player.advance_to(secs(1_000));
    let early = EventId(std::num::NonZeroU32::MIN.saturating_add(5_000));
    assert!(player.known_event(early).is_none());
    assert!(player.go_to_event(early));
    assert!(player.known_event(early).is_some());
}

#[test]
fn whoever_acts_long_ago_begins_the_same_run_as_if_it_had_been_then() {
    let scenario = pinging();
    let mut there = ran_to(&scenario, secs(950));
    let act = |player: &mut Player| {
        let done = player.apply(Action::Kill(vec![MonId(3)]));
        assert!(done.is_ok());
        player.advance_to(secs(300));
    };
    there.seek(secs(200));
    act(&mut there);
    let mut then = ran_to(&scenario, secs(200));
    act(&mut then);
    assert_eq!(seen(&there), seen(&then));
    assert_eq!(there.reigns(), then.reigns());
    assert_eq!(there.known_marks(), then.known_marks());
    assert!(there.back_to_left());
    assert_eq!(seen(&there), seen(&ran_to(&scenario, secs(950))));
}

#[test]
fn the_strip_tells_the_whole_run_and_its_messages_where_somebody_is() {
    let scenario = pinging();
    let mut player = ran_to(&scenario, secs(1_000));
    let whole = read_facts(&ran_to(&scenario, secs(200)));
    let mut facts = read_facts(&player);
    for mon in player.world().monitors() {
        let lane = facts.lane(mon.id);
        assert!(lane[0].boots && lane[0].at == Time::ZERO);
        assert_eq!(lane.last().map(|step| step.state), Some(Some(mon.state)));
    }
    assert!(facts.flights()[0].sent > secs(200));
    player.seek(secs(120));
    facts.read(&player);
    let at = |facts: &Facts| {
        let flights = facts.flights_in(secs(100), secs(125));
        flights.copied().collect::<Vec<_>>()
    };
    assert_eq!(at(&facts), at(&whole), "all messages are there again");
    let down = facts.lane(MonId(1)).iter().rev();
    let down = down.clone().find(|step| step.state == Some(State::Down));
    assert_eq!(down.map(|step| step.at), Some(secs(900)), "the future stays");
}

#[test]
fn the_log_begins_where_the_events_do_and_says_so() {
    let mut player = ran_to(&pinging(), secs(1_000));
    let mut log = Log::new(Filter { kinds: Kinds::All, ..Filter::default() });
    log.read(player.known(), player.known_marks());
    let first = player.known()[0].id;
    assert!(matches!(log.rows()[0], LogRow::Earlier(_)));
    let before = log.rows()[0].event().and_then(|id| player.known_event(id));
    assert!(before.is_some_and(|event| event.id < first && event.at < secs(140)));
    // Going there brings lines from before it.
    let earlier = log.rows()[0].event().is_some_and(|id| player.go_to_event(id));
    assert!(earlier);
    log.read(player.known(), player.known_marks());
    assert!(player.known()[0].id.get() + 10_000 < first.get());
    let present = player.world().last_event();
    let past = log.rows_upto(present);
    assert!(past > 1 && past < log.rows().len());
}

/// Counted, not timed: a day of the liveliest clusters keeps no more than an hour.
#[test]
fn a_run_without_end_keeps_no_more() {
    let cut = "at 0s boot\nat 12s cut 0 - 1\n";
    let apart = "session messenger\nat 0s boot\nat 12s partition 0 1 | 2 3 4\n";
    let none = "at 0s boot\nat 12s kill 0 1 2\n";
    for lines in [cut, apart, none] {
        let mut player = Player::new(read(&format!("monitors 5\nlatency 20ms..60ms\n{lines}")));
        let mut facts = facts_of(&player);
        let (mut flights, mut stays, mut rows) = (0, 0, 0);
        let mut log = Log::new(Filter::default());
        for minute in 0..60 * 24 {
            player.advance_to(secs(minute * 60));
            facts.read(&player);
            log.read(player.known(), player.known_marks());
            flights = flights.max(facts.flights().len());
            stays = stays.max(facts.stretches().len() + facts.marks().len());
            rows = rows.max(log.rows().len());
            assert!(player.world().wire().in_flight() <= HELD_MAX + 1_000);
            assert!(player.known().len() <= EVENTS_KEPT);
            assert!(player.known_marks().len() <= MARKS_KEPT);
        }
        assert!(player.world().last_event() as usize > EVENTS_KEPT, "{lines}");
        assert!(flights <= EVENTS_KEPT, "{flights}");
        assert!(stays <= 4 * MARKS_KEPT, "{stays}");
        assert!(rows <= EVENTS_KEPT, "{rows}");
        assert!(!player.is_full(), "it goes on");
    }
}
