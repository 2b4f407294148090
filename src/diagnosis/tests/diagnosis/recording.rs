//! A simulation and a recording behind the same `Source`.

use std::fs;
use std::rc::Rc;

use monscope_core::mon::{MonId, State, Time};
use monscope_core::player::{Clock, Player};
use monscope_core::scenario::gallery;
use monscope_core::text::Lang;
use monscope_diagnosis::evidence::Reader;
use monscope_diagnosis::evidence::logs::TimeDefaults;
use monscope_diagnosis::findings::Options;
use monscope_diagnosis::report::diagnose;
use monscope_diagnosis::troubleshoot::recording::of_report;
use monscope_diagnosis::troubleshoot::{Outcome, Session};
use monscope_test_support::repository_path;
use monscope_view::draw::svg;
use monscope_view::export::image::{self, ImageOptions, picture_of};
use monscope_view::source::recording::{Recording, Replay};
use monscope_view::source::{Direction, SkipUnit, Source};
use monscope_view::stage::provenance::EvidenceLevel;
use monscope_view::timeline::{SUB, Scale};

const FRAME_US: u64 = 16_667;

fn load(path: &str) -> Vec<u8> {
    let path = repository_path("tests").join(path);
    fs::read(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// Returns the recording that the Troubleshoot page plays for these logs.
fn recording_from_logs<'a>(files: impl IntoIterator<Item = (&'a str, Vec<u8>)>) -> Recording {
    let mut session = Session::new(TimeDefaults::at_end_of(2026), Lang::En);
    for (name, bytes) in files {
        session.reader().begin(name);
        session.reader().feed(&bytes);
    }
    match session.finish(|_| Vec::new()) {
        Outcome::Case(case) => case.named.recording.expect("a recording"),
        other => panic!("expected a diagnosis: {other:?}"),
    }
}

/// The logs of all five monitors in a recorded experiment.
fn field_recording(case: &str) -> Recording {
    let names = ["a", "b", "c", "d", "e"].map(|mon| format!("mon.{mon}.log.gz"));
    recording_from_logs(names.iter().map(|name| (name.as_str(), load(&format!("logs/field/{case}/{name}")))))
}

fn replay_status_file(file: &str) -> Replay {
    replay_output(load(&format!("pasted/{file}")))
}

fn replay_output(output: Vec<u8>) -> Replay {
    let mut reader = Reader::default();
    reader.feed(&output);
    let evidence = reader.into_reading().evidence;
    let report = diagnose(&evidence, &Options::new(&evidence, Lang::En));
    Replay::new(Rc::new(of_report(&report, &evidence).expect("the report names monitors")))
}

fn sources() -> [Box<dyn Source>; 2] {
    let mut player = Player::new(gallery::first());
    player.advance_to(Time::from_ms(40_000));
    [Box::new(player), Box::new(Replay::new(Rc::new(field_recording("S9"))))]
}

fn image(source: &dyn Source) -> String {
    let window = image::Window::default();
    let options =
        ImageOptions { width: 1280.0, height: 532.0, text_scale: 0.9, window, reduced_motion: false, lang: Lang::En };
    picture_of(source, &options).shapes.iter().map(svg::element).collect()
}

fn headline(source: &dyn Source) -> String {
    source.verdict(&source.scene(), Lang::En).headline.text()
}

/// Calls `check` at the start and after every change.
fn at_each_change(recording: Recording, mut check: impl FnMut(&Replay)) {
    let mut replay = Replay::new(Rc::new(recording));
    replay.seek(Time::ZERO);
    while !replay.is_stopped() {
        check(&replay);
        replay.skip(SkipUnit::Event, Direction::Forward);
    }
}

#[test]
fn both_sources_seek_step_and_play() {
    for mut source in sources() {
        let middle = Time(source.end().0 / 2);
        source.seek(middle);
        assert_eq!((source.now(), source.scene().now), (middle, middle));
        assert_eq!(source.scene().monitors.len(), 5);

        let version = source.version();
        source.skip(SkipUnit::Election, Direction::Back);
        assert!(source.now() < middle);
        source.seek(middle);
        source.skip(SkipUnit::Mark, Direction::Forward);
        assert!(source.now() > middle && source.version() != version);

        source.seek(Time::ZERO);
        let mut clock = Clock::default();
        (0..60).for_each(|_| source.advance(&mut clock, FRAME_US));
        let played = source.now();
        assert!(played > Time::ZERO);
        assert!(source.advance_in_steps(&mut clock, 0) && source.now() > played);
        assert!(!source.advance_in_steps(&mut clock, FRAME_US), "each step stays on screen for a while");
    }
}

#[test]
fn both_sources_fill_a_timeline_a_log_and_an_image() {
    for mut source in sources() {
        source.seek(Time(source.end().0 / 2));
        let mut facts = source.new_facts();
        source.update_facts(&mut facts);
        assert_eq!((facts.now, facts.until, facts.monitors()), (source.now(), source.end(), 5));

        let (rows, passed) = source.log_rows(None, 100, Lang::En);
        assert!(0 < passed && passed < rows.len(), "{rows:#?}");
        let now_ms = source.now().0 / 1_000;
        assert!(rows[passed - 1].at_ms <= now_ms && now_ms < rows[passed].at_ms);
        assert!(source.log_rows(Some(MonId(4)), 100, Lang::En).0.len() < rows.len());

        let image = image(&*source);
        assert!(image.contains(&source.clock_text(Lang::En)) && image.contains("mon.e</text>"));
        assert_eq!(image.contains(">inferred<"), !source.provenance().is_empty());
    }
}

#[test]
fn a_recording_survives_serialization() {
    for recording in [field_recording("S8"), (**replay_status_file("mon_status.no_quorum.json").recording()).clone()] {
        let json = serde_json::to_string(&recording).expect("the recording is serializable");
        assert_eq!(serde_json::from_str::<Recording>(&json).expect("it parses"), recording);
    }
}

#[test]
fn a_rank_is_drawn_only_if_the_output_gives_it() {
    let has_numeral = |source: &Replay| image(source).contains(">1<");
    assert!(has_numeral(&replay_status_file("quorum_status.leader_down.json")));
    let unranked = replay_output(load("diagnosis/faults/wrong-key/ceph-s.txt.gz"));
    assert!(unranked.scene().leader.is_some() && !has_numeral(&unranked));
}

#[test]
fn status_output_shows_only_what_it_proves() {
    let dump = replay_output(
        b"epoch 1\n0: 10.0.0.1:6789/0 mon.a\n1: 10.0.0.2:6789/0 mon.b\n2: 10.0.0.3:6789/0 mon.c\n".into(),
    );
    assert!(!dump.recording().has_duration());
    assert!(dump.scene().monitors.iter().all(|mon| mon.state.is_none() && mon.epoch.is_none()));
    assert!(["leads", "is the leader"].iter().all(|claim| !headline(&dump).contains(claim)));

    let quorum = replay_status_file("quorum_status.leader_down.json");
    let (scene, provenance) = (quorum.scene(), quorum.provenance());
    assert_eq!(scene.monitors[0].state, None, "out of quorum does not mean down");
    assert!(provenance[0].is_only_out && provenance[0].level == EvidenceLevel::Unknown);
    assert_eq!((scene.leader, provenance[1].level), (Some(MonId(1)), EvidenceLevel::Observed));
    assert!(scene.flights.is_empty() && scene.unwritable_since.is_none());
    assert!(image(&quorum).contains(">out of quorum<"));

    let mut answer: serde_json::Value =
        serde_json::from_slice(&load("pasted/mon_status.no_quorum.json")).expect("JSON");
    (answer["state"], answer["outside_quorum"]) = ("probing".into(), ["d", "e"].into());
    let probing = replay_output(answer.to_string().into_bytes());
    let scene = probing.scene();
    let known: Vec<EvidenceLevel> = probing.provenance().iter().map(|it| it.level).collect();
    assert_eq!(known[..3], [EvidenceLevel::Unknown; 3]);
    assert!(
        known[3..].contains(&EvidenceLevel::Observed) && known[3..].contains(&EvidenceLevel::Inferred),
        "expected one observed and one inferred state"
    );
    assert!(scene.monitors.iter().all(|mon| mon.state != Some(State::Down)));
    assert_eq!(scene.groups, [[MonId(3), MonId(4)]], "they have answered each other's probes");
    assert!(!image(&probing).contains("found 0"));
}

#[test]
fn headlines_of_logs_have_no_missing_values() {
    for case in ["S6", "S8", "S9", "S11"] {
        at_each_change(field_recording(case), |replay| {
            let verdict = replay.verdict(&replay.scene(), Lang::En);
            let text = verdict.headline.text() + &verdict.line.text();
            assert!(["?", "  ", "without", "is missing"].iter().all(|gap| !text.contains(gap)), "{case}: {text}");
        });
    }
}

#[test]
fn a_monitor_that_has_exited_is_not_a_candidate() {
    let mut exits = 0;
    at_each_change(field_recording("S8"), |replay| {
        for mon in replay.scene().monitors.iter().filter(|mon| !mon.participating) {
            assert!(!mon.electing_me && mon.acked_me.is_empty());
            exits += 1;
        }
    });
    assert!(exits > 0);
}

#[test]
fn a_partition_in_the_logs_cuts_links_until_it_heals() {
    let (recording, mut max_cuts) = (field_recording("S9"), 0);
    assert!(recording.scene(recording.end()).cuts.is_empty());
    at_each_change(recording, |replay| max_cuts = max_cuts.max(replay.scene().cuts.len()));
    assert_eq!(max_cuts, 2 * 2 * 3, "both directions between two monitors and three");
}

#[test]
fn anonymizing_removes_names_and_quoted_text() {
    let mut recording = field_recording("S8");
    recording.anonymize(|name| format!("x{}", name.as_bytes()[0] - b'a'));
    assert_eq!(recording.names(), ["x0", "x1", "x2", "x3", "x4"]);
    let json = serde_json::to_string(&recording).expect("the recording is serializable");
    assert_eq!(json.matches("mon.").count(), json.matches("mon.x").count());
    assert!(json.contains("mon.x0") && !json.contains(".log"));
}

/// A cluster log with an election every `gap_seconds`.
fn elections(count: u64, gap_seconds: u64) -> Recording {
    let election = |index: u64| {
        let at = index * gap_seconds;
        let (day, hour, minute, second) = (1 + at / 86_400, at / 3_600 % 24, at / 60 % 60, at % 60);
        let line = |micros: u32, text: &str| {
            let time = format!("2026-03-{day:02}T{hour:02}:{minute:02}:{second:02}.{micros}+0000");
            format!("{time} mon.a (mon.0) 1 : cluster [INF] {text}\n")
        };
        line(100_000, "mon.a calling monitor election")
            + &line(400_000, "mon.a is new leader, mons a,b,c in quorum (ranks 0,1,2)")
    };
    recording_from_logs([("ceph.log", (0..count).map(election).collect::<String>().into_bytes())])
}

#[test]
fn quiet_hours_play_in_seconds() {
    let mut replay = Replay::new(Rc::new(elections(4, 7_200)));
    assert_eq!(replay.end().0 / 1_000_000, 6 * 3_600);
    replay.seek(Time::ZERO);
    let (mut clock, mut frames) = (Clock::default(), 0);
    while !replay.is_stopped() {
        replay.advance(&mut clock, FRAME_US);
        frames += 1;
        assert!(frames < 30 * 60, "playback should take less than 30 s");
    }
    assert!(frames > 5 * 60, "playback should take over 5 s, so that each election is visible");
}

#[test]
fn ten_thousand_elections_make_a_small_image() {
    let replay = Replay::new(Rc::new(elections(10_000, 30)));
    let (rows, passed) = replay.log_rows(None, 160, Lang::En);
    assert_eq!((rows.len(), passed), (80, 80));
    assert_eq!(rows[79].clock, "03-04 11:19:30");
    let size = image(&replay).len();
    assert!(size < 1_000_000, "{size} bytes");

    let facts = replay.new_facts();
    for is_compressed in [true, false] {
        let zoom = Scale::zoom_to_fit(facts.folding(), is_compressed, 1_000.0, replay.end());
        let width = Scale::new(facts.folding(), is_compressed, zoom, replay.end()).x(replay.end()) / SUB;
        assert!((900..=1_000).contains(&width), "the run should fill the timeline: {width} px");
    }
}

#[test]
fn the_leader_before_the_first_election_is_inferred() {
    for case in ["S9", "S11"] {
        let recording = field_recording(case);
        assert_eq!(recording.scene(Time::ZERO).leader, Some(MonId(0)), "{case}");
        assert_eq!(recording.verdict(&recording.scene(Time::ZERO), Lang::En).headline.text(), "mon.a leads (inferred)");
    }
}

#[test]
fn nothing_is_known_before_a_first_election_without_a_cause() {
    let log = "2026-03-01T00:00:00.000000+0000 mon.a (mon.0) 1 : cluster [INF] overall HEALTH_OK\n\
        2026-03-01T00:10:00.000000+0000 mon.a (mon.0) 2 : cluster [INF] mon.a calling monitor election\n\
        2026-03-01T00:10:01.000000+0000 mon.a (mon.0) 3 : cluster [INF] mon.a is new leader, mons a,b in quorum\n";
    let mut replay = Replay::new(Rc::new(recording_from_logs([("ceph.log", log.into())])));
    replay.seek(Time::ZERO);
    assert_eq!(headline(&replay), "Leader unknown at this time");
    assert!(replay.provenance().iter().all(|it| it.level == EvidenceLevel::Unknown));
}

#[test]
fn a_killed_leader_is_not_shown_as_leader_during_the_next_election() {
    let logs = ["ceph.log.gz", "ceph-mon.b.log.gz", "ceph-mon.c.log.gz", "ceph-mon.a.log.gz"];
    for folder in ["faults", "faults-20.2.4"] {
        for names in [&logs[..], &logs[..3], &logs[..1], &logs[1..2], &logs[2..3]] {
            let files = names.iter().map(|name| (*name, load(&format!("diagnosis/{folder}/leader-killed/{name}"))));
            let mut has_election_begun = false;
            at_each_change(recording_from_logs(files), |replay| {
                let monitors = replay.scene().monitors;
                has_election_begun |= monitors.iter().any(|mon| mon.state == Some(State::Electing));
                let is_leader = monitors.iter().any(|mon| mon.name == "a" && mon.state == Some(State::Leader));
                assert!(!(has_election_begun && is_leader), "{folder}, {names:?}");
            });
            assert!(has_election_begun, "{folder}, {names:?}");
        }
    }
}
