//! Tests of the stage, event log and timeline of a run that was read from logs.

use std::fs;
use std::path::PathBuf;
use std::rc::Rc;

use monscope_core::mon::{MonId, Span, State, Time};
use monscope_core::text::Lang;
use monscope_diagnosis::evidence::logs::TimeDefaults;
use monscope_diagnosis::troubleshoot::{Outcome, Session};
use monscope_view::draw::svg;
use monscope_view::export::image::{self, ImageOptions, picture_of};
use monscope_view::source::recording::{Recording, Replay};
use monscope_view::source::{Direction, SkipUnit, Source};
use monscope_view::stage::display::StagePicture;
use monscope_view::stage::layout::{Layout, StageViewport};
use monscope_view::stage::provenance::EvidenceLevel;
use monscope_view::timeline::{SUB, Scale};

use super::load;

/// Returns the recording that the Troubleshoot page plays for these files.
fn record(files: &[(String, Vec<u8>)]) -> Recording {
    let mut session = Session::new(TimeDefaults::at_end_of(2026), Lang::En);
    for (name, bytes) in files {
        session.reader().begin(name);
        session.reader().feed(bytes);
    }
    match session.finish(|_| Vec::new()) {
        Outcome::Case(case) => case.named.recording.expect("a recording"),
        other => panic!("expected a diagnosis: {other:?}"),
    }
}

/// Returns the rows of the event log for these files, each on its own line.
pub(super) fn event_log(paths: &[PathBuf]) -> String {
    let load_file = |path: &PathBuf| (path.to_string_lossy().into_owned(), fs::read(path).expect("a file"));
    let recording = record(&paths.iter().map(load_file).collect::<Vec<_>>());
    let (rows, _) = recording.log_rows(recording.end(), None, 1_000);
    rows.into_iter().map(|row| row.text + "\n").collect()
}

/// Loads three logs of a five-monitor cluster. The leader, mon.b, was killed between 03:24:40 and 03:24:42.
fn load_recording() -> Recording {
    record(&["a", "b", "c"].map(|mon| (format!("mon.{mon}.log.gz"), load(&format!("field/S14/mon.{mon}.log.gz")))))
}

fn draw_stage(recording: &Recording, at: Time, (width, height): (f32, f32)) -> StagePicture {
    let scene = recording.scene(at);
    let layout =
        Layout::new(&StageViewport { width, height, text_scale: 1.0, reserved_areas: Vec::new() }, &scene, Lang::En);
    StagePicture::with_provenance(&scene, &recording.provenance(at), &layout, Lang::En)
}

fn headline(recording: &Recording, at: Time) -> String {
    let verdict = recording.verdict(&recording.scene(at), Lang::En);
    verdict.headline.text() + &verdict.count.text()
}

/// Returns the first whole second of the recording that has the given time of day.
fn find_time(recording: &Recording, time_of_day: &str) -> Time {
    let seconds = 0..=recording.end().0 / 1_000_000;
    let mut instants = seconds.map(|second| Time(second * 1_000_000));
    instants.find(|at| recording.clock(*at) == time_of_day).unwrap_or_else(|| panic!("{time_of_day} is not in the log"))
}

#[test]
fn the_stage_shows_observed_and_inferred_states_at_a_given_time() {
    let recording = load_recording();
    let states = |time_of_day: &str| -> Vec<_> {
        recording.scene(find_time(&recording, time_of_day)).monitors.into_iter().map(|mon| mon.state).collect()
    };
    let peon = Some(State::Peon);
    assert_eq!(states("03:24:12"), [Some(State::Leader), peon, peon, peon, peon]);
    // The log of mon.b just ends, so it may be down or hung.
    assert_eq!(states("03:24:43"), [peon, None, peon, peon, peon]);
    assert_eq!(recording.scene(find_time(&recording, "03:24:12")).leader.map(|mon| mon.0), Some(0));
    assert!(recording.scene(find_time(&recording, "03:24:43")).unwritable_since.is_some(), "expected an outage");

    let after_kill = find_time(&recording, "03:24:43");
    let outage_headline = headline(&recording, after_kill);
    assert!(outage_headline.starts_with("Map updates blocked for "), "{outage_headline}");
    let large = draw_stage(&recording, after_kill, (1_000.0, 800.0));
    let label: String = large.monitors[1].label_shapes.iter().map(svg::element).collect();
    assert!(label.contains("mon.b") && !label.contains("killed"), "no log shows a kill: {label}");
    let stage = draw_stage(&recording, after_kill, (600.0, 400.0));
    let names: Vec<&str> = stage.monitors.iter().map(|mon| mon.name.as_str()).collect();
    assert!(names[0].ends_with("(observed)") && names[3].ends_with("(inferred)"), "{names:?}");

    assert_eq!(headline(&recording, Time::ZERO), "mon.a leads (inferred)");
    let first = draw_stage(&recording, Time::ZERO, (600.0, 400.0));
    assert!(first.monitors.iter().all(|mon| mon.name.ends_with("(inferred)")), "no election has been logged yet");
}

#[test]
fn the_scene_includes_logged_votes() {
    let recording = load_recording();
    let scene = recording.scene(find_time(&recording, "03:24:23"));
    let votes = |mon: usize| scene.monitors[mon].acked_me.iter().map(|rank| rank.0).collect::<Vec<_>>();
    assert_eq!((votes(1), votes(2)), (vec![1, 3, 4], vec![0, 2]), "mon.b and mon.c are both candidates");
    let voted = scene.monitors.iter().map(|mon| mon.leader_acked.map(|rank| rank.0));
    assert_eq!(voted.collect::<Vec<_>>(), [Some(2), None, None, Some(1), Some(1)]);
    assert_eq!(scene.monitors[0].state, Some(State::Electing), "the previous leader should be electing");
}

#[test]
fn the_event_log_lists_events_with_their_causes_and_evidence() {
    let recording = load_recording();
    let (rows, past_row_count) = recording.log_rows(find_time(&recording, "03:24:43"), None, 100);
    let texts: Vec<&str> = rows.iter().map(|row| row.text.as_str()).collect();
    let last = &rows[past_row_count - 1];
    assert!(last.text.starts_with("mon.b stopped"), "{texts:#?}");
    assert!(last.text.contains("no shutdown or crash message"), "{texts:#?}");
    assert_eq!(last.level, EvidenceLevel::Inferred);
    let victory = rows
        .iter()
        .find(|row| row.text.starts_with("mon.b won the election in epoch 14"))
        .expect("the second election");
    assert_eq!(victory.causes[0], "mon.b called an election: the monmap changed.");
    assert!(victory.causes[1].contains("mon add disallowed_leader"), "{:?}", victory.causes);
    assert!(victory.lines[0].text.contains("win_election epoch 14"), "{:?}", victory.lines);

    let (rows_of_d, _) = recording.log_rows(Time::ZERO, Some(MonId(3)), 100);
    assert!(!rows_of_d.is_empty() && rows_of_d.len() < rows.len(), "the filter should keep only the rows of mon.d");
}

#[test]
fn stepping_back_from_the_first_event_goes_to_the_start() {
    let mut replay = Replay::new(Rc::new(load_recording()));
    replay.seek(Time::ZERO);
    replay.skip(SkipUnit::Event, Direction::Forward);
    assert!(replay.now() > Time::ZERO);
    replay.skip(SkipUnit::Event, Direction::Back);
    assert_eq!(replay.now(), Time::ZERO);
}

#[test]
fn a_victory_without_its_own_log_line_is_inferred() {
    let log = "\
2024-05-01T10:00:00.000000+0000 mon.a (mon.0) 10 : cluster [INF] mon.a calling monitor election
2024-05-01T10:00:20.000000+0000 mon.a (mon.0) 14 : cluster [DBG] osdmap e12: 3 total, 3 up, 3 in
2024-05-01T10:05:00.000000+0000 mon.a (mon.0) 15 : cluster [INF] mon.a calling monitor election
2024-05-01T10:05:05.000000+0000 mon.a (mon.0) 16 : cluster [INF] mon.a is new leader, mons a,b in quorum (ranks 0,1)
";
    let recording = record(&[("ceph.log".to_owned(), log.into())]);
    let (rows, _) = recording.log_rows(recording.end(), None, 100);

    let victories = rows.iter().filter(|row| row.text.contains("won the election") && !row.causes.is_empty());
    let evidence: Vec<_> = victories.map(|row| (row.level, row.lines.first().map(|line| line.number))).collect();
    assert_eq!(evidence, [(EvidenceLevel::Inferred, None), (EvidenceLevel::Observed, Some(4))]);
}

#[test]
fn the_timeline_fits_the_whole_run_and_names_monitors_and_elections() {
    const WIDTH: i64 = 900;
    let replay = Replay::new(Rc::new(load_recording()));
    let facts = replay.new_facts();
    for is_compressed in [true, false] {
        let zoom = Scale::zoom_to_fit(facts.folding(), is_compressed, WIDTH as f32, replay.end());
        let scale = Scale::new(facts.folding(), is_compressed, zoom, replay.end());
        let times: Vec<Time> = (0..=WIDTH).map(|x| scale.time(x * SUB)).collect();
        assert_eq!(times[0], Time::ZERO);
        assert!(times[WIDTH as usize] + Span::from_ms(500) > replay.end(), "{times:?}");
        assert!(times.is_sorted());

        let middle = Time(replay.end().0 / 2);
        let zoomed = Scale::new(facts.folding(), is_compressed, zoom * 8, replay.end());
        assert!(zoomed.time(zoomed.x(middle)).0.abs_diff(middle.0) < 500_000);
    }

    let window = image::Window::default();
    let options =
        ImageOptions { width: 1280.0, height: 532.0, text_scale: 1.0, window, reduced_motion: false, lang: Lang::En };
    let image: String = picture_of(&replay, &options).shapes.iter().map(svg::element).collect();
    assert!(image.contains("mon.e</text>") && image.contains(">5</text>"), "expected names and election numbers");
}
