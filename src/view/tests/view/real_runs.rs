//! Comparisons with recorded runs of real monitors.

use monscope_core::experiment::real_run::RealRun;
use monscope_core::experiment::{Comparison, Outcome};
use monscope_core::input::read;
use monscope_core::mon::{MonId, Rank, Span, State, Time};
use monscope_core::player::Player;
use monscope_core::scenario::Scenario;
use monscope_core::scenario::gallery::find;
use monscope_core::sim::Action;
use monscope_core::text::Lang;
use monscope_view::source::Source;
use monscope_view::source::recording::Recording;
use monscope_view::wording::comparison::ComparisonSummary;

fn story(slug: &str) -> Scenario {
    find(slug).expect("a story").scenario()
}

fn seconds(seconds: u64) -> Time {
    Time::from_ms(seconds * 1_000)
}

fn real_run(player: &Player) -> (RealRun, Vec<String>) {
    let comparison = Comparison::of(player).expect("a comparison");
    let warnings = comparison.warnings().iter().map(|warning| warning.text(Lang::En));
    (comparison.real_run().expect("a real run").clone(), warnings.collect())
}

#[test]
fn the_notes_are_true_of_the_real_run() {
    let mut player = Player::new(story("simulated-and-real"));
    let (real, warnings) = real_run(&player);
    assert_eq!((real.version.as_str(), warnings.len()), ("20.2.4", 0));
    let recording = Recording::of_real_run(&real, player.scenario());
    let scene = |ms| recording.scene(Time::from_ms(ms));
    assert_eq!((scene(5_000).leader, scene(11_000).leader), (None, Some(MonId(0))));
    assert_eq!(scene(5_000).monitors[0].acked_me, [Rank(0), Rank(2)]);
    let states: Vec<_> = scene(12_100).monitors.iter().filter_map(|mon| mon.state).collect();
    assert_eq!(states, [State::Down, State::Peon, State::Peon]);
    assert_eq!(scene(22_500).monitors[1].acked_me, [Rank(1), Rank(2)]);
    assert_eq!((scene(20_000).monitors[1].state, scene(24_100).leader), (Some(State::Peon), None));
    let Outcome { leader, elections, blocked, .. } = real.outcome(seconds(28));
    assert_eq!((leader, elections, blocked), (Some(MonId(1)), 1, Span::from_ms(13_079)));
    player.advance_to(seconds(35));
    assert!(scene(35_000).monitors[1].epoch > Some(player.world().monitor(MonId(1)).elector.epoch()));

    assert!(Source::caption(&player, Lang::En).1.starts_with("Simulated · "));

    player.apply(Action::Kill(vec![MonId(1)])).expect("a valid action");
    assert!(real_run(&player).1[0].contains("only to the simulation"));
}

#[test]
fn a_damaged_recording_is_reported_and_nothing_is_drawn_for_it() {
    for (recording, warning) in [
        ("", "not in a format"),
        ("v2 20.2.4 0 1000", "not in a format"),
        ("v1 20.2.4 0 1000; 5 3 start", "Event 1 "),
        ("v1 20.2.4 0 1000; 5 0 start; 4 1 start", "Event 2 "),
        ("v1 20.2.4 0 1000; 5 0 victory 2 0 200", "Event 1 "),
        ("v1 20.2.4 0 1000; 5 0 start; 6 0 lead", "Event 2 "),
    ] {
        let player = Player::new(read(&format!("monitors 3\ncompare real \"{recording}\"")).expect("a scenario"));
        let (real, warnings) = real_run(&player);
        assert!(warnings[0].contains(warning), "{recording}: {warnings:?}");
        assert_eq!(
            ComparisonSummary::with_real_run(&player, &real, Lang::En).sentence,
            "The real run cannot be shown."
        );
        let scene = Recording::of_real_run(&real, player.scenario()).scene(Time::ZERO);
        assert!(scene.monitors.iter().all(|mon| mon.state.is_none()));
    }
    let error = read("monitors 3\ncompare real \"\"\ncompare monitors 4").expect_err("only one comparison is allowed");
    assert!(error.to_string().contains("combined only with `compare until`"), "{error}");
}

#[test]
fn a_real_leader_that_does_not_step_down_is_a_difference() {
    let recording = "v1 20.2.4 0 40000; 9 0 victory 6 0 1 2; 9 0 leader 6 0; 9 1 peon 6 0; 9 2 peon 6 0; \
        12000 1 stop; 12000 2 stop";
    let mut player = Player::new(read("monitors 3\nat 12s kill b c").expect("a scenario"));
    player.advance_to(seconds(40));
    for (events, expected) in [("", "different states"), ("; 23000 0 probing 6", "the same outcome")] {
        let real = RealRun::parse(&[recording, events].concat(), 3).expect("a recording");
        let sentence = ComparisonSummary::with_real_run(&player, &real, Lang::En).sentence;
        assert!(sentence.contains(expected), "{sentence}");
    }
}
