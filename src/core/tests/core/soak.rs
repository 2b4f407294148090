//! Soak tests: inject random faults for over a million queue entries per edition and strategy, and check every property
//! after each entry.
//!
//! A failure prints its seed and a minimized scenario. Paste the scenario into the page, or run it with `monscope run`.
//! `SOAK=20` runs 20 times as long.

use std::collections::BTreeMap;

use monscope_core::input;
use monscope_core::mon::{Branch, Edition, Span, Strategy, Time};
use monscope_core::player::Player;
use monscope_core::scenario::{Scenario, Scripted};
use monscope_core::sim::{Action, EVENTS_KEPT, EventKind, How, MARKS_KEPT, Session, Share};
use monscope_test_support::random_faults::{self, Flavour, Run, end_time, flavours, minimize, play};

/// Each combination of edition and strategy has two flavours.
const ENTRIES_PER_FLAVOUR: u64 = 550_000;

/// Describes the failure in a run, if there is one.
type FailureCheck = fn(&Run) -> Option<String>;

/// Soaks the flavours of this edition and strategy.
///
/// # Panics
/// If a property or a Ceph assertion is violated. The message contains a minimized scenario.
fn soak(edition: Edition, strategy: Strategy) {
    let factor = std::env::var("SOAK").ok();
    let factor = factor.and_then(|factor| factor.parse().ok()).unwrap_or(1);
    let is_selected = |flavour: &Flavour| (flavour.edition, flavour.strategy) == (edition, strategy);
    for flavour in flavours().into_iter().filter(is_selected) {
        match soak_flavour(flavour, ENTRIES_PER_FLAVOUR * factor, Run::first_violation) {
            Ok((entries, scenarios)) => {
                println!("{flavour:?}: {entries} entries in {scenarios} scenarios");
            }
            Err(report) => panic!("{report}"),
        }
    }
}

/// Plays scenarios until `min_entries` queue entries are processed. Returns the numbers of entries and scenarios.
///
/// # Errors
/// Returns the first failure, with its seed and a minimized scenario.
fn soak_flavour(flavour: Flavour, min_entries: u64, check: FailureCheck) -> Result<(u64, u64), String> {
    let (mut entries, mut seed) = (0, 0);
    while entries < min_entries {
        let scenario = random_faults::scenario(flavour, seed);
        let run = play(&scenario, end_time(&scenario));
        if let Some(failure) = check(&run) {
            return Err(format!("{flavour:?} seed {seed}: {failure}\n{}", minimal_report(&scenario, check)));
        }
        entries += run.entries;
        seed += 1;
    }
    Ok((entries, seed))
}

fn minimal_report(scenario: &Scenario, check: FailureCheck) -> String {
    let until = end_time(scenario);
    let minimal = minimize(scenario, |candidate| check(&play(candidate, until)).is_some());
    let failure = check(&play(&minimal, until)).unwrap_or_default();
    format!("in short, {failure} by {until} s in:\n\n{}", minimal.to_text())
}

#[test]
#[ignore = "slow; `make test-long` runs it"]
fn luminous_is_safe_under_random_faults() {
    soak(Edition::Luminous, Strategy::Classic);
}

#[test]
#[ignore = "slow; `make test-long` runs it"]
fn modern_classic_is_safe_under_random_faults() {
    soak(Edition::Modern, Strategy::Classic);
}

#[test]
#[ignore = "slow; `make test-long` runs it"]
fn modern_disallow_is_safe_under_random_faults() {
    soak(Edition::Modern, Strategy::Disallow);
}

#[test]
#[ignore = "slow; `make test-long` runs it"]
fn modern_connectivity_is_safe_under_random_faults() {
    soak(Edition::Modern, Strategy::Connectivity);
}

/// Returns a soak scenario without latency, in which a canceled timer would not be due for hours.
fn fast_scenario(flavour: Flavour, seed: u64) -> Scenario {
    let mut scenario = random_faults::scenario(flavour, seed);
    scenario.network.latency = (Span::ZERO, Span::ZERO);
    scenario.script.retain(|scripted| !matches!(scripted.action, Action::Latency { .. }));
    let options = &mut scenario.options;
    let timeouts = [&mut options.mon_election_timeout, &mut options.mon_probe_timeout, &mut options.mon_lease];
    for (bit, timeout) in timeouts.into_iter().enumerate() {
        if seed >> bit & 1 == 1 {
            *timeout = Span::from_secs(86_400);
        }
    }
    scenario
}

#[test]
#[ignore = "slow; `make test-long` runs it"]
fn fast_traffic_and_long_timeouts_keep_the_queue_and_the_history_small() {
    const MAX_HISTORY_BYTES: usize = 10 << 20;
    let mut stop_count = 0;
    for flavour in flavours() {
        for seed in 0..40 {
            let scenario = fast_scenario(flavour, seed);
            let (until, text) = (end_time(&scenario), scenario.to_text());
            let mut player = Player::new(scenario);
            let mut most_in_flight = 0;
            while player.next_at().is_some_and(|at| at <= until) {
                player.process_next();
                most_in_flight = most_in_flight.max(player.world().wire().in_flight());
                assert!(player.world().queue_len() <= 2 * most_in_flight + 1_000, "{text}");
                assert!(player.history_weight() <= MAX_HISTORY_BYTES, "{text}");
                assert!(player.known().len() <= EVENTS_KEPT && player.known_marks().len() <= MARKS_KEPT, "{text}");
            }
            stop_count += u32::from(player.is_full());
            assert_eq!(Run { entries: 0, player }.first_violation(), None, "{text}");
        }
    }
    assert!(stop_count > 0, "some scenario should loop");
}

/// `BRANCH=GET-CHUNK-2 cargo test --profile test-fast --test core find_a_branch -- --ignored --nocapture`
/// prints a short scenario that takes this branch.
#[test]
#[ignore = "a tool, not a test: prints a scenario that takes a given branch"]
fn find_a_branch() {
    let id = std::env::var("BRANCH").unwrap_or_default();
    let branch = Branch::from_id(&id).unwrap_or_else(|| panic!("BRANCH={id} is not a branch id"));
    let takes_branch = |scenario: &Scenario| {
        let run = play(scenario, end_time(scenario));
        run.player.world().has_taken(branch, None)
    };
    let all = (0..1_000).flat_map(|seed| flavours().into_iter().map(move |flavour| (flavour, seed)));
    let mut scenarios = all.map(|(flavour, seed)| random_faults::scenario(flavour, seed));
    match scenarios.find(|scenario| takes_branch(scenario)) {
        Some(original) => println!("{}", minimize(&original, takes_branch).to_text()),
        None => println!("none of 1000 scenarios of each kind takes {id}"),
    }
}

/// A printed scenario must reproduce the failure.
#[test]
#[ignore = "slow; `make test-long` runs it"]
fn random_scenarios_round_trip_through_text() {
    for flavour in flavours() {
        for seed in 0..20 {
            let scenario = random_faults::scenario(flavour, seed);
            let text = scenario.to_text();
            assert!(input::read(&text) == Ok(scenario), "{text}");
        }
    }
}

/// Provokes a failure by treating two victories in one epoch (FAIL-2) as a violation.
#[test]
#[ignore = "slow; `make test-long` runs it"]
fn a_failure_is_reported_with_its_seed_and_a_minimized_scenario() {
    let find_double_victory = |run: &Run| {
        let victories = run.player.events().iter().filter(|e| e.kind == EventKind::Victory);
        let mut won: Vec<u32> = victories.map(|e| e.epoch).collect();
        won.sort_unstable();
        let twice = won.windows(2).find(|pair| pair[0] == pair[1]);
        twice.map(|pair| format!("two won epoch {}", pair[0]))
    };
    for flavour in flavours().into_iter().take(3) {
        let report = soak_flavour(flavour, u64::MAX, find_double_victory).expect_err("the soak should find FAIL-2");
        let (head, text) = report.split_once("\n\n").expect("the scenario comes last");
        let seed = head.split_once(" seed ").and_then(|(_, rest)| rest.split_once(':'));
        let seed: u64 = seed.expect("the report names the seed").0.parse().expect("a number");
        let original = random_faults::scenario(flavour, seed);
        let minimal = input::read(text).expect("a valid scenario");
        assert!(find_double_victory(&play(&original, end_time(&original))).is_some());
        assert!(find_double_victory(&play(&minimal, end_time(&original))).is_some(), "{report}");
        assert!(minimal.script.len() <= 5, "{report}");
    }
}

/// Returns the action's name and mode, without its targets.
fn kind_of(action: &Action) -> String {
    let debug = format!("{action:?}");
    let name = debug.split(['(', ' ']).next().unwrap_or_default().to_owned();
    match action {
        Action::Cut { both, how, .. } => format!("{name} both {both} {}", how.name()),
        Action::Partition { how, .. } => format!("{name} {}", how.name()),
        Action::Heal(link) => format!("{name} one {}", link.is_some()),
        Action::Latency { link, .. } | Action::Loss { link, .. } => {
            format!("{name} one {}", link.is_some())
        }
        Action::Message { op, .. } => format!("{name} {}", op.name()),
        _ => name,
    }
}

#[test]
#[ignore = "slow; `make test-long` runs it"]
fn each_fault_type_is_generated_often_for_every_edition_and_strategy() {
    let mut counts: BTreeMap<(String, bool), BTreeMap<String, u32>> = BTreeMap::new();
    for flavour in flavours() {
        for seed in 0..150 {
            let scenario = random_faults::scenario(flavour, seed);
            let modern = flavour.edition == Edition::Modern;
            let kinds = counts.entry((format!("{:?}", flavour.strategy), modern)).or_default();
            let mut record = |kind: String| *kinds.entry(kind).or_default() += 1;
            scenario.script.iter().for_each(|scripted| record(kind_of(&scripted.action)));
            record(format!("session {}", scenario.network.session.name()));
        }
    }
    let all = "Boot, Kill, Restart, Pause, Resume, Wipe, Cut both false drop, Cut both true reset, Partition drop, \
        Partition reset, Heal one false, Heal one true, Latency one true, Latency one false, Loss one true, \
        Loss one false, Message drop, Message delay, Message duplicate, Message deliver, QuorumExit, QuorumEnter, \
        Terminate, KillHost, Commit, Add, Remove, session lossless, session messenger, session lossy";
    for ((strategy, modern), kinds) in &counts {
        let rules = if *modern { ", SetStrategy, Disallow, Allow" } else { "" };
        for kind in format!("{all}{rules}").split(", ") {
            let count = kinds.get(kind).copied().unwrap_or(0);
            assert!(count >= 20, "{strategy} modern {modern}: {kind} {count} times of {kinds:#?}");
        }
    }
}

/// Returns a soak scenario with this session type, connection resets and, for most seeds, packet loss.
fn session_scenario(seed: u64, session: Session) -> Scenario {
    let flavours = flavours();
    let flavour = flavours[seed as usize % flavours.len()];
    let mut scenario = random_faults::scenario(flavour, seed);
    scenario.network.session = session;
    scenario.network.duplicate = Share::NONE;
    // Actions on individual messages can reorder them.
    let is_message_action = |scripted: &Scripted| matches!(scripted.action, Action::Message { .. });
    scenario.script.retain(|scripted| !is_message_action(scripted));
    scenario.network.loss = [Share::NONE, Share(20_000), Share(200_000)][seed as usize % 3];
    for (index, scripted) in scenario.script.iter_mut().enumerate() {
        if let Action::Cut { how, .. } | Action::Partition { how, .. } = &mut scripted.action
            && index % 2 == 0
        {
            *how = How::Reset;
        }
    }
    scenario
}

#[test]
#[ignore = "slow; `make test-long` runs it"]
fn messenger_sessions_preserve_message_order_and_safety() {
    for seed in 0..240 {
        let scenario = session_scenario(seed, Session::Messenger);
        let run = play(&scenario, end_time(&scenario));
        assert_eq!(run.first_violation(), None, "seed {seed}:\n{}", scenario.to_text());
        let mut last = [[0; 16]; 16];
        for event in run.player.events() {
            if let (EventKind::Deliver, Some(to), Some(from), Some(cause)) =
                (event.kind, event.mon, event.peer, event.cause)
            {
                let last = &mut last[from.index()][to.index()];
                assert!(cause.get() > *last, "seed {seed}: {event:?}");
                *last = cause.get();
            }
        }
    }
}

#[test]
#[ignore = "slow; `make test-long` runs it"]
fn seeking_back_and_forward_reproduces_the_state() {
    for session in [Session::Messenger, Session::Lossy] {
        for seed in 0..40 {
            let scenario = session_scenario(seed, session);
            let until = end_time(&scenario);
            let mut player = play(&scenario, until).player;
            player.advance_to(until);
            let hash = player.world().hash();
            player.seek(Time(until.0 / 3));
            player.seek(until);
            assert_eq!(player.world().hash(), hash, "{session:?} seed {seed}");
            let text = scenario.to_text();
            assert!(input::read(&text) == Ok(scenario), "{text}");
        }
    }
}
