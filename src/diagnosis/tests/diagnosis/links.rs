//! Tests that a report opened from a shared link states only what Ceph printed, and no values added for the simulation.

use std::rc::Rc;

use monscope_core::experiment::match_imported_status;
use monscope_core::input::{self, Document};
use monscope_core::lesson::Lesson;
use monscope_core::player::Player;
use monscope_core::scenario::Scenario;
use monscope_core::scenario::settings::{Setting, Settings};
use monscope_core::text::Lang;
use monscope_diagnosis::evidence::observation::Evidence;
use monscope_diagnosis::findings::{Options, QuorumState};
use monscope_diagnosis::report::diagnose;
use monscope_diagnosis::troubleshoot::recording::of_report;
use monscope_view::share::{Opening, Sender, Shared};
use monscope_view::source::Source;
use monscope_view::source::recording::Replay;
use monscope_view::stage::provenance::EvidenceLevel;

use super::{load, pasted, read};

const STATUS: &str = r#"{"election_epoch":14,"quorum":[0,1],"quorum_names":["a","b"],"quorum_leader_name":"a",
    "monmap":{"epoch":3,"fsid":"f","mons":[{"rank":0,"name":"a","addr":"10.1.0.1:6789/0"},
    {"rank":1,"name":"b","addr":"10.1.0.2:6789/0"},{"rank":2,"name":"c","addr":"10.1.0.3:6789/0"}]}}"#;

/// Everything that the report and its drawing present as a fact.
fn collect_facts(evidence: &Evidence) -> Vec<String> {
    let report = diagnose(evidence, &Options::new(evidence, Lang::En));
    let mut facts: Vec<String> = report.quorum.members.iter().map(|name| format!("{name} in quorum")).collect();
    facts.extend(report.quorum.leader.as_ref().map(|name| format!("{name} leads")));
    facts.extend((report.quorum.state != QuorumState::Unknown).then(|| format!("{:?}", report.quorum.state)));
    let Some(recording) = of_report(&report, evidence) else { return facts };
    let replay = Replay::new(Rc::new(recording.clone()));
    for (mon, provenance) in recording.scene(replay.now()).monitors.iter().zip(recording.provenance(replay.now())) {
        let name = &mon.name;
        facts.extend(mon.epoch.map(|epoch| format!("{name} epoch {epoch}")));
        facts.extend(mon.rank.filter(|_| provenance.is_rank_known).map(|rank| format!("{name} {rank:?}")));
        facts.extend(
            mon.state.filter(|_| provenance.level == EvidenceLevel::Observed).map(|state| format!("{name} {state:?}")),
        );
    }
    facts
}

fn facts_of_link(text: &str) -> Vec<String> {
    collect_facts(&read(&pasted(text)).evidence)
}

/// The text that Share puts into a link.
fn to_shared_text(mut scenario: Scenario) -> String {
    match_imported_status(&mut scenario);
    let lesson = Lesson::new(&scenario);
    let player = Player::new(scenario);
    let sender = Sender { player: &player, lesson: &lesson, draft: None, is_course_lesson: false };
    Shared::new(&sender, Opening::Now).text
}

#[test]
fn an_epoch_is_shown_only_if_ceph_printed_it() {
    let imported = input::read(STATUS).expect("a cluster");
    let epochs = |text: &str| facts_of_link(text).into_iter().filter(|it| it.contains("epoch")).collect::<Vec<_>>();
    assert_eq!(epochs(STATUS), ["a epoch 14", "b epoch 14"]);
    assert_eq!(epochs(&imported.to_text()), epochs(STATUS));
    assert_eq!(epochs(&to_shared_text(imported)), [""; 0]);
}

#[test]
fn a_link_adds_nothing_to_the_output_that_it_was_made_from() {
    let list = |folder: &str| {
        let entries = std::fs::read_dir(super::fixture_path(folder)).expect("a folder").map(|it| it.expect("an entry"));
        entries.map(|it| (format!("{folder}/{}", it.file_name().to_string_lossy()), it.path().is_dir())).collect()
    };
    let [samples, around, faults]: [Vec<_>; 3] = ["../pasted", "../pasted/around", "faults"].map(list);
    let files = samples.into_iter().chain(around).filter(|(_, is_folder)| !is_folder).map(|(path, _)| load(&path));
    let variants =
        include_str!("../../../../tests/pasted/variants.txt").split("\n\n").filter_map(|it| it.split("\n=> ").next());
    let status_of =
        |(path, _): (String, bool)| load(&path).into_iter().filter(|(name, _)| !name.contains("log")).collect();
    let mut added = Vec::new();
    for files in files.chain(variants.map(pasted)).chain(faults.into_iter().map(status_of)) {
        let input = read(&files);
        let Some(opened) = input.cluster.ok().filter(Document::is_status) else { continue };
        // The page derives no scenario from conflicting files, so it offers no link.
        if super::diagnose_files(&files).quorum.text.contains("the files conflict") {
            assert_eq!(super::page::build_case(&files).named.scenario, None);
            continue;
        }
        let printed = collect_facts(&input.evidence);
        for link in [opened.scenario.to_text(), to_shared_text(opened.scenario.clone())] {
            let new: Vec<String> = facts_of_link(&link).into_iter().filter(|fact| !printed.contains(fact)).collect();
            added.extend((!new.is_empty()).then(|| format!("{}: {new:?}\n{link}", files[0].0)));
        }
    }
    assert!(added.is_empty(), "{}", added.join("\n"));
}

#[test]
fn monitors_that_only_the_simulation_starts_are_not_in_the_observed_quorum() {
    let imported = input::read(STATUS).expect("a cluster");
    let all_up = input::read(&STATUS.replacen('{', r#"{"as_now":false,"#, 1)).expect("a cluster");
    assert_eq!(all_up.import_remarks, []);
    let mut settings = Settings::of(&imported);
    settings.set(Setting::Monitors, "5");
    let (larger, _) = settings.apply(&imported).expect("valid settings");
    for link in [format!("{}as_now false", imported.to_text()), to_shared_text(all_up), to_shared_text(larger)] {
        assert!(!facts_of_link(&link).iter().any(|fact| fact.contains("in quorum")), "{link}");
    }
}
