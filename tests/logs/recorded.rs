//! Tests of the stage, event log and timeline of a run that was read from logs.

use monscope_core::logs::Run;
use monscope_core::mon::{State, Time};
use monscope_core::text::Lang;
use monscope_core::view::recorded::{Known, Recorded, Window};

use super::load;

/// Loads three logs of a five-monitor cluster. The leader, mon.b, was killed between 03:24:40 and 03:24:42.
fn load_recording() -> Recorded {
    let files: Vec<(String, Vec<u8>)> =
        ["a", "b", "c"].map(|mon| (format!("mon.{mon}.log.gz"), load(&format!("field/S14/mon.{mon}.log.gz")))).into();
    let run: Run = super::read(files.iter().map(|(name, bytes)| (name.as_str(), &bytes[..])));
    Recorded::new(run)
}

/// Returns the first whole second of the recording that has the given time of day.
fn find_time(recorded: &Recorded, time_of_day: &str) -> Time {
    let seconds = 0..=recorded.end().0 / 1_000_000;
    let mut instants = seconds.map(|second| Time(second * 1_000_000));
    instants.find(|at| recorded.clock(*at) == time_of_day).unwrap_or_else(|| panic!("{time_of_day} is not in the log"))
}

#[test]
fn the_stage_shows_observed_and_inferred_states_at_a_given_time() {
    let recorded = load_recording();
    let states = |time_of_day: &str| -> Vec<_> {
        recorded.scene(find_time(&recorded, time_of_day)).monitors.into_iter().map(|mon| mon.state).collect()
    };
    let peon = Some(State::Peon);
    assert_eq!(states("03:24:12"), [Some(State::Leader), peon, peon, peon, peon]);
    assert_eq!(states("03:24:43"), [peon, Some(State::Down), peon, peon, peon]);
    assert_eq!(recorded.scene(find_time(&recorded, "03:24:12")).leader.map(|mon| mon.0), Some(0));
    assert!(recorded.scene(find_time(&recorded, "03:24:43")).unwritable_since.is_some(), "expected an outage");

    let stage = recorded.stage(find_time(&recorded, "03:24:43"), (600.0, 400.0), 1.0, Lang::En);
    assert!(stage.headline.starts_with("Map updates blocked for "), "{}", stage.headline);
    let large = recorded.stage(find_time(&recorded, "03:24:43"), (1_000.0, 800.0), 1.0, Lang::En);
    assert!(!large.mons[1].words.contains("killed"), "no log shows a kill: {}", large.mons[1].words);
    let names: Vec<&str> = stage.mons.iter().map(|mon| mon.name.as_str()).collect();
    assert!(names[0].ends_with("(observed)") && names[3].ends_with("(inferred)"), "{names:?}");
    let first = recorded.stage(Time::ZERO, (600.0, 400.0), 1.0, Lang::En);
    assert_eq!(first.headline, "mon.a leads (inferred)");
    assert!(first.mons.iter().all(|mon| mon.name.ends_with("(inferred)")), "no election has been logged yet");
}

#[test]
fn the_scene_includes_logged_votes() {
    let recorded = load_recording();
    let scene = recorded.scene(find_time(&recorded, "03:24:23"));
    let votes = |mon: usize| scene.monitors[mon].acked_me.iter().map(|rank| rank.0).collect::<Vec<_>>();
    assert_eq!((votes(1), votes(2)), (vec![1, 3, 4], vec![0, 2]), "mon.b and mon.c are both candidates");
    let voted = scene.monitors.iter().map(|mon| mon.leader_acked.map(|rank| rank.0));
    assert_eq!(voted.collect::<Vec<_>>(), [Some(2), None, None, Some(1), Some(1)]);
    assert_eq!(scene.monitors[0].state, Some(State::Electing), "the previous leader should be electing");
}

#[test]
fn the_event_log_lists_events_with_their_causes_and_evidence() {
    let recorded = load_recording();
    let (rows, past_row_count) = recorded.told(find_time(&recorded, "03:24:43"), None, 100, Lang::En);
    let texts: Vec<&str> = rows.iter().map(|row| row.text.as_str()).collect();
    let last = &rows[past_row_count - 1];
    assert!(last.text.starts_with("mon.b stopped"), "{texts:#?}");
    assert!(last.text.contains("no shutdown or crash message"), "{texts:#?}");
    assert_eq!(last.known, Known::Concluded);
    let victory = rows
        .iter()
        .find(|row| row.text.starts_with("mon.b won the election in epoch 14"))
        .expect("the second election");
    assert_eq!(victory.because[0], "mon.b called an election: the monmap changed.");
    assert!(victory.because[1].contains("mon add disallowed_leader"), "{:?}", victory.because);
    assert!(victory.lines[0].text.contains("win_election epoch 14"), "{:?}", victory.lines);

    let (rows_of_d, _) = recorded.told(Time::ZERO, Some(3), 100, Lang::En);
    assert!(!rows_of_d.is_empty() && rows_of_d.len() < rows.len(), "the filter should keep only the rows of mon.d");
    let first = recorded.beside(Time::ZERO, true).expect("a first event");
    assert_eq!(recorded.beside(first, false), None);
}

#[test]
fn a_victory_without_its_own_log_line_is_inferred() {
    let log = "\
2024-05-01T10:00:00.000000+0000 mon.a (mon.0) 10 : cluster [INF] mon.a calling monitor election
2024-05-01T10:00:20.000000+0000 mon.a (mon.0) 14 : cluster [DBG] osdmap e12: 3 total, 3 up, 3 in
2024-05-01T10:05:00.000000+0000 mon.a (mon.0) 15 : cluster [INF] mon.a calling monitor election
2024-05-01T10:05:05.000000+0000 mon.a (mon.0) 16 : cluster [INF] mon.a is new leader, mons a,b in quorum (ranks 0,1)
";
    let recorded = Recorded::new(super::read([("ceph.log", log.as_bytes())]));
    let (rows, _) = recorded.told(recorded.end(), None, 100, Lang::En);

    let victories = rows.iter().filter(|row| row.text.contains("won the election") && !row.because.is_empty());
    let evidence: Vec<_> = victories.map(|row| (row.known, row.lines.first().map(|line| line.number))).collect();
    assert_eq!(evidence, [(Known::Concluded, None), (Known::InLog, Some(4))]);
}

#[test]
fn the_timeline_fits_the_whole_run_and_zooms_around_the_pinned_time() {
    let recorded = load_recording();
    let full_window = Window { width: 900.0, height: 170.0, text: 1.0, zoom: None, pinned: (0, 0.0), squeezed: true };
    for squeezed in [true, false] {
        let strip = recorded.strip(&Window { squeezed, ..full_window }, Lang::En);
        let (first, last) = (strip.clock[0], strip.clock[strip.clock.len() - 1]);
        assert_eq!(first.1, 0);
        assert!(last.1 + 500 > recorded.end().0 / 1_000, "{last:?}");
        assert!(strip.clock.is_sorted_by_key(|(_, at)| *at));
        assert!(
            strip.svg.contains("mon.e</text>") && strip.svg.contains(">5</text>"),
            "expected monitor names and election numbers"
        );

        let middle = recorded.end().0 / 2_000;
        let zoomed = Window { squeezed, zoom: Some(strip.zoom * 8), pinned: (middle, 400.0), ..full_window };
        let zoomed = recorded.strip(&zoomed, Lang::En);
        let pinned_point = zoomed.clock.iter().find(|(x, _)| *x >= 400.0).expect("a visible point");
        assert!(pinned_point.1.abs_diff(middle) < 500, "{pinned_point:?} should stay at the pinned time {middle}");
    }
}
