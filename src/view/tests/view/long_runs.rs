//! Runs that outgrow the event buffer: memory stays bounded, and seeking back restores the exact state.

use monscope_core::input;
use monscope_core::mon::{MonId, Span, State, Time};
use monscope_core::player::{Player, Target};
use monscope_core::scenario::Scenario;
use monscope_core::sim::{Action, EVENTS_KEPT, EventId, EventKind, HELD_MAX, MARKS_KEPT};
use monscope_core::text::Lang;
use monscope_view::panels::log::{Filter, Kinds, Log, LogRow};
use monscope_view::panels::why::explain;
use monscope_view::timeline::{Facts, facts_of};

fn secs(s: u64) -> Time {
    Time::ZERO + Span::from_secs(s)
}

fn read(text: &str) -> Scenario {
    input::read(text).unwrap_or_else(|error| panic!("{text}: {error}"))
}

/// Nine monitors whose pings produce about 300 events per second.
fn busy_scenario() -> Scenario {
    read(
        "monitors 9\nedition modern\nstrategy connectivity\nseed 5\nlatency 20ms..60ms\n\
         at 0s boot\nat 100s kill 0\nat 130s restart 0\nat 900s kill 1\nat 930s restart 1\n",
    )
}

fn run_to(scenario: &Scenario, at: Time) -> Player {
    let mut player = Player::new(scenario.clone());
    player.advance_to(at);
    player
}

fn read_facts(player: &Player) -> Facts {
    let mut facts = facts_of(player);
    facts.read(player);
    facts
}

/// Captures the current state and the latest events, for comparing two players.
fn capture_state(player: &Player) -> (Time, u64, String) {
    let latest: Vec<_> = player.events().iter().rev().take(1_000).collect();
    assert!(latest.len() == 1_000 || player.world().last_event() < 1_000);
    let snapshot = serde_json::json!(player.snapshot());
    let details = format!("{snapshot} {latest:?}");
    (player.now(), player.world().hash(), details)
}

#[test]
fn seeking_outside_the_event_buffer_matches_a_direct_run() {
    let scenario = busy_scenario();
    let end = secs(1_000);
    let mut player = run_to(&scenario, end);
    let last = player.world().last_event() as usize;
    assert!(last > EVENTS_KEPT + 50_000, "too few events to overflow the buffer: {last}");
    for s in [101, 0, 700, 131, 1, 999, 60, 400, 1_000, 102, 103, 950, 1_000] {
        player.seek(secs(s));
        assert_eq!(capture_state(&player), capture_state(&run_to(&scenario, secs(s))), "{s} s");
        assert_eq!(player.known_until(), end, "seeking should keep the known end of the run");
        assert!(player.known().len() <= EVENTS_KEPT);
        // Events after the current position are buffered too.
        let known = player.known();
        let last_buffered = known.last().map_or(0, |event| event.id.get());
        let now = player.world().last_event();
        assert!(last_buffered as usize == last || last_buffered >= now + 5_000, "{s} s");
    }
}

#[test]
fn the_latest_election_event_is_found_after_eviction() {
    let player = run_to(&read("monitors 9\nedition modern\nstrategy connectivity\n"), secs(2_000));
    let events = player.events();
    assert!(events.iter().all(|event| event.kind != EventKind::State), "all state changes should have been evicted");
    let latest = player.latest_election_event().map(|event| event.kind);
    assert_eq!(latest, Some(EventKind::State));
}

/// A share link can point to any time, however late.
#[test]
fn seeking_past_a_million_events_works_at_once_and_in_chunks() {
    let text = "monitors 5\nedition modern\nstrategy connectivity\nlatency 20ms..60ms\n\
                at 0s boot\nat 17000s kill 2\n";
    let (scenario, at) = (read(text), secs(17_010));
    let direct = run_to(&scenario, at);
    assert!(direct.world().last_event() > 1_000_000);
    let mut at_once = Player::new(scenario.clone());
    at_once.seek(at);
    assert_eq!(capture_state(&at_once), capture_state(&direct));
    let (mut chunked, mut chunks) = (Player::new(scenario), 1);
    while !chunked.seek_incrementally(at, 10_000) {
        assert!(chunked.now() <= at);
        chunks += 1;
    }
    assert!(chunks > 20, "{chunks}");
    assert_eq!(capture_state(&chunked), capture_state(&direct));
    assert_eq!(chunked.leader_terms(), direct.leader_terms());
    assert_eq!(chunked.known(), direct.known());
    // Repeat within the range that has already been simulated.
    while !chunked.seek_incrementally(secs(9_000), 500) {}
    while !chunked.seek_incrementally(at, 500) {}
    assert_eq!(capture_state(&chunked), capture_state(&direct));
}

#[test]
fn steps_marks_and_causes_reach_evicted_events() {
    let scenario = busy_scenario();
    let mut player = run_to(&scenario, secs(899));
    let oldest_buffered = player.known()[0].id;
    assert!(oldest_buffered.get() > 1, "the oldest events should have been evicted");
    assert!(player.go_to_previous(Target::Mark));
    let mark_time = player.now();
    assert!(mark_time > secs(130) && mark_time < secs(140), "expected a victory at 130 to 140 s: {mark_time}");
    assert_eq!(capture_state(&player), capture_state(&run_to(&scenario, mark_time)));
    for _ in 0..20 {
        assert!(player.step_back());
    }
    for _ in 0..20 {
        player.step();
    }
    assert_eq!(player.now(), mark_time);
    // The root cause of the victory is the scripted restart.
    let newest_first = player.events().iter().rev();
    let victory = newest_first.clone().find(|event| event.kind == EventKind::Victory);
    let explanation = victory.and_then(|event| explain(&player, event.id, Lang::En));
    let causes = explanation.map(|explanation| explanation.causes).unwrap_or_default();
    assert!(causes.last().is_some_and(|cause| cause.is_action), "{causes:?}");
    // An evicted event can still be reached by its id.
    player.advance_to(secs(1_000));
    let early = EventId(std::num::NonZeroU32::MIN.saturating_add(5_000));
    assert!(player.known_event(early).is_none());
    assert!(player.go_to_event(early));
    assert!(player.known_event(early).is_some());
}

#[test]
fn an_action_in_the_distant_past_matches_a_direct_run() {
    let scenario = busy_scenario();
    let mut rewound = run_to(&scenario, secs(950));
    let act = |player: &mut Player| {
        let result = player.apply(Action::Kill(vec![MonId(3)]));
        assert!(result.is_ok());
        player.advance_to(secs(300));
    };
    let earlier_actions = rewound.user_actions();
    rewound.seek(secs(200));
    act(&mut rewound);
    let mut direct = run_to(&scenario, secs(200));
    act(&mut direct);
    assert_eq!(capture_state(&rewound), capture_state(&direct));
    assert_eq!(rewound.leader_terms(), direct.leader_terms());
    assert_eq!(rewound.known_marks(), direct.known_marks());
    rewound.set_user_actions(&earlier_actions);
    rewound.seek(secs(950));
    assert_eq!(capture_state(&rewound), capture_state(&run_to(&scenario, secs(950))));
}

#[test]
fn the_timeline_keeps_all_states_and_reloads_messages_after_a_seek() {
    let scenario = busy_scenario();
    let mut player = run_to(&scenario, secs(1_000));
    let short_run = read_facts(&run_to(&scenario, secs(200)));
    let mut facts = read_facts(&player);
    for mon in player.world().monitors() {
        let lane = facts.lane(mon.id);
        assert!(lane[0].boots && lane[0].at == Time::ZERO);
        assert_eq!(lane.last().map(|step| step.state), Some(Some(mon.state)));
    }
    assert!(facts.flights()[0].sent > secs(200));
    player.seek(secs(120));
    facts.read(&player);
    let sample_flights = |facts: &Facts| {
        let flights = facts.flights_in(secs(100), secs(125));
        flights.copied().collect::<Vec<_>>()
    };
    assert_eq!(sample_flights(&facts), sample_flights(&short_run), "all messages should be reloaded");
    let down = facts.lane(MonId(1)).iter().rev();
    let down = down.clone().find(|step| step.state == Some(State::Down));
    assert_eq!(down.map(|step| step.at), Some(secs(900)), "later states should be kept");
}

#[test]
fn the_first_log_row_leads_to_evicted_events() {
    let mut player = run_to(&busy_scenario(), secs(1_000));
    let mut log = Log::new(Filter { kinds: Kinds::All, ..Filter::default() });
    log.read(player.known(), player.known_marks());
    let first = player.known()[0].id;
    assert!(matches!(log.rows()[0], LogRow::Earlier(_)));
    let before = log.rows()[0].event().and_then(|id| player.known_event(id));
    assert!(before.is_some_and(|event| event.id < first && event.at < secs(140)));
    // Seeking to that row restores earlier events.
    let has_moved = log.rows()[0].event().is_some_and(|id| player.go_to_event(id));
    assert!(has_moved);
    log.read(player.known(), player.known_marks());
    assert!(player.known()[0].id.get() + 10_000 < first.get());
    let present = player.world().last_event();
    let past = log.rows_upto(present);
    assert!(past > 1 && past < log.rows().len());
}

/// Counts buffered items as a deterministic proxy for memory use.
#[test]
fn buffers_stay_bounded_during_a_simulated_day() {
    let cut = "at 0s boot\nat 12s cut 0 - 1\n";
    let partitioned = "session messenger\nat 0s boot\nat 12s partition 0 1 | 2 3 4\n";
    let no_quorum = "at 0s boot\nat 12s kill 0 1 2\n";
    for lines in [cut, partitioned, no_quorum] {
        let mut player = Player::new(read(&format!("monitors 5\nlatency 20ms..60ms\n{lines}")));
        let mut facts = facts_of(&player);
        let (mut flights, mut timeline_items, mut rows) = (0, 0, 0);
        let mut log = Log::new(Filter::default());
        for minute in 0..60 * 24 {
            player.advance_to(secs(minute * 60));
            facts.read(&player);
            log.read(player.known(), player.known_marks());
            flights = flights.max(facts.flights().len());
            timeline_items = timeline_items.max(facts.active_periods().len() + facts.marks().len());
            rows = rows.max(log.rows().len());
            assert!(player.world().wire().in_flight() <= HELD_MAX + 1_000);
            assert!(player.known().len() <= EVENTS_KEPT);
            assert!(player.known_marks().len() <= MARKS_KEPT);
        }
        assert!(player.world().last_event() as usize > EVENTS_KEPT, "{lines}");
        assert!(flights <= EVENTS_KEPT, "{flights}");
        assert!(timeline_items <= 4 * MARKS_KEPT, "{timeline_items}");
        assert!(rows <= EVENTS_KEPT, "{rows}");
        assert!(!player.is_full(), "the run should not reach a limit");
    }
}
