//! A recorded run on the stage and by time.

use monscope_core::logs::Run;
use monscope_core::mon::{State, Time};
use monscope_core::text::Lang;
use monscope_core::view::recorded::{Known, Recorded, Window};

use super::load;

/// A cluster of five, of which three logs are there. The leader, mon.b, was killed between 03:24:40 and 03:24:42.
fn recorded() -> Recorded {
    let files: Vec<(String, Vec<u8>)> =
        ["a", "b", "c"].map(|mon| (format!("mon.{mon}.log.gz"), load(&format!("field/S14/mon.{mon}.log.gz")))).into();
    let run: Run = super::read(files.iter().map(|(name, bytes)| (name.as_str(), &bytes[..])));
    Recorded::new(run)
}

/// The first instant whose time of day is this one.
fn at(recorded: &Recorded, clock: &str) -> Time {
    let seconds = 0..=recorded.end().0 / 1_000_000;
    let mut instants = seconds.map(|second| Time(second * 1_000_000));
    instants.find(|at| recorded.clock(*at) == clock).unwrap_or_else(|| panic!("{clock} is in the log"))
}

#[test]
fn the_stage_shows_what_was_true_then() {
    let recorded = recorded();
    let states = |clock: &str| -> Vec<_> {
        recorded.scene(at(&recorded, clock)).monitors.into_iter().map(|mon| mon.state).collect()
    };
    let peon = Some(State::Peon);
    assert_eq!(states("03:24:12"), [Some(State::Leader), peon, peon, peon, peon]);
    assert_eq!(states("03:24:43"), [peon, Some(State::Down), peon, peon, peon]);
    assert_eq!(recorded.scene(at(&recorded, "03:24:12")).leader.map(|mon| mon.0), Some(0));
    assert!(recorded.scene(at(&recorded, "03:24:43")).unwritable_since.is_some(), "its leader is gone");

    let stage = recorded.stage(at(&recorded, "03:24:43"), (600.0, 400.0), 1.0, Lang::En);
    assert!(stage.headline.starts_with("Map updates blocked for "), "{}", stage.headline);
    let large = recorded.stage(at(&recorded, "03:24:43"), (1_000.0, 800.0), 1.0, Lang::En);
    assert!(!large.mons[1].words.contains("killed"), "no log says so: {}", large.mons[1].words);
    let names: Vec<&str> = stage.mons.iter().map(|mon| mon.name.as_str()).collect();
    assert!(names[0].ends_with("(observed)") && names[3].ends_with("(inferred)"), "{names:?}");
    let first = recorded.stage(Time::ZERO, (600.0, 400.0), 1.0, Lang::En);
    assert_eq!(first.headline, "mon.a leads (inferred)");
    assert!(first.mons.iter().all(|mon| mon.name.ends_with("(inferred)")), "no election has been logged yet");
}

#[test]
fn votes_that_were_logged_stand_on_the_stage() {
    let recorded = recorded();
    let scene = recorded.scene(at(&recorded, "03:24:23"));
    let votes = |mon: usize| scene.monitors[mon].acked_me.iter().map(|rank| rank.0).collect::<Vec<_>>();
    assert_eq!((votes(1), votes(2)), (vec![1, 3, 4], vec![0, 2]), "mon.b and mon.c are both candidates");
    let voted = scene.monitors.iter().map(|mon| mon.leader_acked.map(|rank| rank.0));
    assert_eq!(voted.collect::<Vec<_>>(), [Some(2), None, None, Some(1), Some(1)]);
    assert_eq!(scene.monitors[0].state, Some(State::Electing), "it led until then");
}

#[test]
fn what_happened_is_told_with_what_led_to_it() {
    let recorded = recorded();
    let (told, passed) = recorded.told(at(&recorded, "03:24:43"), None, 100, Lang::En);
    let texts: Vec<&str> = told.iter().map(|told| told.text.as_str()).collect();
    let last = &told[passed - 1];
    assert!(last.text.starts_with("mon.b stopped"), "{texts:#?}");
    assert!(last.text.contains("no shutdown or crash message"), "{texts:#?}");
    assert_eq!(last.known, Known::Concluded);
    let won = told
        .iter()
        .find(|told| told.text.starts_with("mon.b won the election in epoch 14"))
        .expect("the second election");
    assert_eq!(won.because[0], "mon.b called an election: the monmap changed.");
    assert!(won.because[1].contains("mon add disallowed_leader"), "{:?}", won.because);
    assert!(won.lines[0].text.contains("win_election epoch 14"), "{:?}", won.lines);

    let (of_d, _) = recorded.told(Time::ZERO, Some(3), 100, Lang::En);
    assert!(!of_d.is_empty() && of_d.len() < told.len(), "only what is about mon.d");
    let first = recorded.beside(Time::ZERO, true).expect("something happens");
    assert_eq!(recorded.beside(first, false), None);
}

#[test]
fn all_of_it_fits_into_the_strip_and_a_part_fills_it() {
    let recorded = recorded();
    let whole = Window { width: 900.0, height: 170.0, text: 1.0, zoom: None, pinned: (0, 0.0), squeezed: true };
    for squeezed in [true, false] {
        let strip = recorded.strip(&Window { squeezed, ..whole }, Lang::En);
        let (first, last) = (strip.clock[0], strip.clock[strip.clock.len() - 1]);
        assert_eq!(first.1, 0);
        assert!(last.1 + 500 > recorded.end().0 / 1_000, "{last:?}");
        assert!(strip.clock.is_sorted_by_key(|(_, at)| *at));
        assert!(
            strip.svg.contains("mon.e</text>") && strip.svg.contains(">5</text>"),
            "names, and numbers of elections"
        );

        let middle = recorded.end().0 / 2_000;
        let closer = Window { squeezed, zoom: Some(strip.zoom * 8), pinned: (middle, 400.0), ..whole };
        let closer = recorded.strip(&closer, Lang::En);
        let there = closer.clock.iter().find(|(x, _)| *x >= 400.0).expect("it is in sight");
        assert!(there.1.abs_diff(middle) < 500, "{there:?} stands where it was pinned: {middle}");
    }
}
