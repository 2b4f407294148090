//! Tests that the diagram of a case marks the findings and agrees with the report's text.

use std::fs;

use monscope_core::mon::{State, Time};
use monscope_core::text::Lang;
use monscope_diagnosis::findings::{Confidence, QuorumState, Severity};
use monscope_diagnosis::shell::Method;
use monscope_diagnosis::troubleshoot::Outcome;
use monscope_test_support::cases::sample;
use monscope_view::source::recording::Recording;
use monscope_view::stage::display::StagePicture;
use monscope_view::stage::layout::{Layout, StageViewport};
use monscope_view::stage::provenance::EvidenceLevel;

use super::page::{build_case, run_session};
use super::{File, diagnose_files, fixture_path, load};

/// Loads the files of a fixture whose names contain `part`.
fn load_matching(fixture: &str, part: &str) -> Vec<File> {
    load(fixture).into_iter().filter(|(name, _)| name.contains(part) && name != "truth.json").collect()
}

fn load_recording(fixture: &str, part: &str) -> Recording {
    build_case(&load_matching(fixture, part)).named.recording.expect("a recording")
}

fn draw(recording: &Recording, at: Time) -> StagePicture {
    let scene = recording.scene(at);
    let layout = Layout::new(
        &StageViewport { width: 760.0, height: 560.0, text_scale: 0.9, reserved_areas: Vec::new() },
        &scene,
        Lang::En,
    );
    StagePicture::with_provenance(&scene, &recording.provenance(at), &layout, Lang::En)
}

/// The accessible names of all monitors and links.
fn accessible_names(recording: &Recording, at: Time) -> String {
    let StagePicture { monitors, links, .. } = draw(recording, at);
    monitors.into_iter().map(|it| it.name).chain(links.into_iter().map(|it| it.name)).collect::<Vec<_>>().join("\n")
}

fn find_disagreements(files: &[File]) -> Vec<String> {
    let Outcome::Case(case) = run_session(&[], files) else { return Vec::new() };
    let Some(recording) = &case.named.recording else { return Vec::new() };
    let (report, scene, picture) =
        (diagnose_files(files), recording.scene(recording.end()), draw(recording, recording.end()));
    let mut disagreements = Vec::new();
    for row in &case.named.report(Method::Packages).monitors {
        let mon = scene
            .monitors
            .iter()
            .find(|it| it.name == row.name.trim_start_matches("rank "))
            .expect("the monitor is drawn");
        let drawn = &picture.monitors.iter().find(|monitor| monitor.id == mon.id).expect("the monitor's shape").name;
        let allowed: &[&str] = match mon.state {
            _ if drawn.contains(", out of quorum") => &["out of quorum", "not in the monmap", "did not respond"],
            None if drawn.contains(", in quorum") => &["in quorum"],
            None if drawn.contains(", running") => &["running", "in quorum", "did not respond"],
            None => &["unknown", "not in the monmap", "did not respond"],
            Some(State::Down) => &["not running"],
            Some(state) if state.in_quorum() => &[state.name(), "in quorum"],
            Some(state) => &[state.name()],
        };
        if !allowed.iter().any(|start| row.text.starts_with(start)) {
            disagreements.push(format!("{drawn} / {}", row.text));
        }
        for finding in report.findings.iter().filter(|it| it.monitors.contains(&row.name)) {
            let title_says =
                |state: &str| ["is", "are"].iter().any(|verb| finding.title.contains(&format!("{verb} {state}")));
            let mut marks = scene.focus.findings.iter().filter(|it| it.is_active && it.monitor == mon.id.0);
            let is_marked = marks.any(|it| it.is_possible == (finding.confidence == Confidence::Possible));
            let is_down = mon.state == Some(State::Down);
            if title_says("running") && (is_down || drawn.contains(", unknown"))
                || title_says("not running") && !is_down
                || finding.severity == Severity::Error && !is_marked
            {
                disagreements.push(format!("{drawn} / {}", finding.title));
            }
        }
    }
    let leader = scene.leader.and_then(|id| scene.mon(id)).map(|mon| mon.name.as_str());
    let reported = report.quorum.leader.as_deref().map(|name| name.trim_start_matches("rank "));
    if (reported.is_some() || report.quorum.state != QuorumState::Shown) && leader != reported {
        disagreements.push(format!("{leader:?} leads / {}", report.quorum.text));
    }
    disagreements
}

#[test]
fn the_last_picture_agrees_with_the_text() {
    let mut disagreements = Vec::new();
    for folder in ["faults", "faults-20.2.4", "cases"] {
        let parts: &[&str] = if folder.starts_with("faults") { &["", ".log"] } else { &[""] };
        for entry in sample(fs::read_dir(fixture_path(folder)).expect("a folder").flatten()) {
            let fixture = format!("{folder}/{}", entry.file_name().display());
            for part in parts {
                disagreements.extend(
                    find_disagreements(&load_matching(&fixture, part))
                        .iter()
                        .map(|it| format!("{fixture} {part}: {it}")),
                );
            }
        }
    }
    assert!(disagreements.is_empty(), "{disagreements:#?}");
}

#[test]
fn a_fault_is_drawn_on_its_monitor_once_it_has_begun() {
    for (fixture, label) in [("faults/clock-peon-ahead", "clock skew"), ("faults/disk-full", "disk full")] {
        let case = build_case(&load_matching(fixture, ""));
        for recording in [case.named, case.anonymous].map(|variant| variant.recording.expect("a recording")) {
            let monitors = draw(&recording, recording.end()).monitors;
            let has_label = monitors.iter().map(|monitor| monitor.label.lines.iter().any(|it| it.line.text() == label));
            assert_eq!(has_label.collect::<Vec<_>>(), [false, false, true], "{fixture}");
            assert!(monitors[2].name.ends_with(label), "{}", monitors[2].name);
            assert!(!accessible_names(&recording, Time::ZERO).contains(label), "{fixture}");
        }
    }
}

#[test]
fn a_mark_ends_when_the_monitor_rejoins() {
    let case = build_case(&load_matching("faults/clock-peon-ahead", ""));
    let stop = case.named.report(Method::Packages).findings.iter().find(|it| it.severity == Some(Severity::Note));
    let recording = case.named.recording.as_ref().expect("a recording");
    assert!(accessible_names(recording, stop.and_then(|it| it.at()).expect("a time")).contains("maintenance"));
    assert!(!accessible_names(recording, recording.end()).contains("maintenance"));
}

#[test]
fn only_a_certain_finding_is_drawn_as_a_fact() {
    for (fixture, part, expected) in [
        ("faults/link-cut", ".log", "Link a – b, cut"),
        ("faults/link-cut", "status", "Link a – b, possibly broken"),
        ("faults/partition", "status", "cut off (possible)"),
    ] {
        let recording = load_recording(fixture, part);
        let names = accessible_names(&recording, recording.end());
        assert!(names.contains(expected), "{fixture} {part}: {names}");
    }
}

#[test]
fn the_endpoints_of_a_broken_link_are_never_drawn_as_unknown() {
    let recording = load_recording("faults/link-cut", ".log");
    for at in (0..recording.end().0).step_by(2_000_000).map(Time) {
        assert!(recording.provenance(at)[..2].iter().all(|it| it.level != EvidenceLevel::Unknown), "{at:?}");
    }
}

#[test]
fn no_monitor_is_drawn_in_quorum_during_a_past_outage() {
    let recording = load_recording("faults-20.2.4/past-outage", ".log");
    // The logs end about four minutes after the outage began.
    let names = accessible_names(&recording, Time(recording.end().0 - 230_000_000));
    assert!(names.contains("out of quorum") && !names.contains("peon") && !names.contains("leader"), "{names}");
}

#[test]
fn a_monitor_is_not_drawn_as_down_just_because_its_log_ends() {
    let recording = load_recording("../logs/field/S14", ".log");
    let names = accessible_names(&recording, Time(recording.end().0 - 15_000_000));
    assert!(names.lines().any(|it| it.starts_with("mon.b") && it.contains("unknown")), "{names}");
}
