//! What a link, an embed or an export reveals about a real cluster, and how its names are replaced.

use monscope_core::lesson::Lesson;
use monscope_core::mon::{MonId, Time};
use monscope_core::player::Player;
use monscope_core::scenario::{Scenario, parse};
use monscope_core::sim::Action;
use monscope_diagnosis::troubleshoot::{Case, SimulationKind};
use monscope_view::editor::Draft;
use monscope_view::phrase;
use monscope_view::share::{Opening, Sender, Shared};

use super::page::build_case;
use super::{File, diagnose_files, fixture_path, load, pasted};

const FSID: &str = "c4139621-188f-416f-9a48-82153fade71b";
const LOG: &str = "../logs/fragments/08-octopus-ceph.log-third-comes-and-goes.log";

fn share(scenario: &Scenario, draft: Option<&Draft>) -> Shared {
    let lesson = Lesson::new(scenario);
    let player = Player::new(scenario.clone());
    Shared::new(&Sender { player: &player, lesson: &lesson, draft, is_course_lesson: false }, Opening::Now)
}

fn has_real_names(scenario: &Scenario, is_from_evidence: bool) -> Option<bool> {
    share(scenario, None).disclosure(is_from_evidence).map(|disclosure| disclosure.has_real_names)
}

fn has_uuid(text: &str) -> bool {
    text.split([' ', '\n', '"']).any(|word| word.split('-').map(str::len).eq([8, 4, 4, 4, 12]))
}

fn causes_in_link(text: &str) -> Vec<&'static str> {
    diagnose_files(&pasted(text)).findings.iter().map(|finding| finding.cause).collect()
}

/// Returns the status output of each recorded fault.
fn recorded_statuses() -> Vec<Vec<File>> {
    let mut statuses = Vec::new();
    for entry in std::fs::read_dir(fixture_path("faults")).expect("a folder") {
        let mut files = load(&format!("faults/{}", entry.expect("an entry").file_name().to_string_lossy()));
        files.retain(|(name, _)| name.ends_with(".txt.gz"));
        statuses.push(files);
    }
    statuses
}

/// Returns cases from logs, from status output, and from both. Not all of them list the monitors in rank order.
fn sample_cases() -> Vec<Case> {
    let status =
        format!("  cluster:\n    id: {FSID}\n  services:\n    mon: 3 daemons, quorum oak1,oak2, out of quorum: oak0");
    let mon_stat = "e3: 3 mons at {ash=10.9.8.3:6789/0,birch=10.9.8.1:6789/0,cedar=10.9.8.2:6789/0}, \
                    election epoch 8, quorum 0,2 birch,ash";
    let inputs = [
        load(LOG),
        pasted(mon_stat),
        load("faults/leader-killed/ceph-s.txt.gz"),
        load("faults/other-fsid"),
        load("faults/majority-killed"),
        [load(LOG), pasted(&status)].concat(),
    ];
    inputs.iter().map(|files| build_case(files)).collect()
}

#[test]
fn a_link_has_no_fsid_but_opens_the_same_findings() {
    let mut shared_causes = Vec::new();
    for files in recorded_statuses() {
        let case = build_case(&files);
        let Some(text) = &case.named.scenario else { continue };
        let scenario = parse(text).expect("a scenario");
        assert!(has_uuid(text), "{text}");

        let expected = causes_in_link(&Player::new(scenario.clone()).document().to_text());
        for link in [share(&scenario, None).text, share(&case.anonymize(&scenario), None).text] {
            assert!(!has_uuid(&link), "{link}");
            assert_eq!(causes_in_link(&link), expected, "{link}");
        }
        shared_causes.extend(expected);
    }
    assert!(shared_causes.contains(&"wrong_fsid"));
}

#[test]
fn a_shared_draft_keeps_its_comments_but_not_its_fsid() {
    let text = format!("# Cluster {FSID}\nmonitors 3\nfsid {FSID}\nimported \"ceph status\"\n");
    let draft = Draft::new(&text, &Scenario::default());
    assert_eq!(share(draft.run(), Some(&draft)).text, text.replace(FSID, "FSID"));
}

#[test]
fn an_fsid_is_replaced_whatever_its_form_but_only_in_an_imported_cluster() {
    let text = "monitors f g h\nfsid f\nmon g fsid 5d0c\nmon h fsid 5d0c\n";
    let imported = parse(&format!("{text}imported \"ceph status\"")).expect("a scenario");
    let shared = parse(&share(&imported, None).text).expect("a scenario");
    let monitors: Vec<_> = shared.monitors.iter().map(|mon| (mon.name.as_str(), mon.fsid.as_deref())).collect();
    assert_eq!(shared.fsid.as_deref(), Some("FSID"));
    assert_eq!(monitors, [("f", None), ("g", Some("other1")), ("h", Some("other1"))]);

    let written = share(&parse(text).expect("a scenario"), None);
    assert!(written.text.contains("5d0c"));
    assert!(written.disclosure(false).expect("a disclosure").sentences.contains(&phrase::ShareFsid));
}

#[test]
fn an_anonymized_simulation_is_that_of_the_anonymized_report() {
    let mut has_other_numbering = false;
    for case in sample_cases() {
        assert!(!case.named.simulations.is_empty());
        assert_eq!(case.named.simulations.len(), case.anonymous.simulations.len());
        for (named, anonymous) in case.named.simulations.iter().zip(&case.anonymous.simulations) {
            assert_eq!(case.anonymous_label(&named.label), Some(anonymous.label.as_str()));
            let expected = Player::new(parse(&anonymous.scenario).expect("a scenario")).document();
            let anonymized = case.anonymize(&Player::new(parse(&named.scenario).expect("a scenario")).document());
            assert_eq!(anonymized, expected, "{}", named.label);
            assert_eq!(case.anonymize(&anonymized), anonymized);

            let by_rank = parse(&named.scenario).expect("a scenario").without_names();
            has_other_numbering |= named.kind != SimulationKind::Logs && by_rank.monitors != anonymized.monitors;
        }
    }
    assert!(has_other_numbering, "every report numbers its monitors by rank");
}

#[test]
fn every_simulation_offers_to_replace_its_names_and_stays_in_its_case() {
    for case in sample_cases() {
        for simulation in &case.named.simulations {
            let mut player = Player::new(parse(&simulation.scenario).expect("a scenario"));
            player.advance_to(Time::from_ms(1_000));
            player.apply(Action::Restart(vec![MonId(0)])).expect("a valid action");
            let anonymized = case.anonymize(&player.document());

            assert!(case.includes(&anonymized), "{}", simulation.label);
            assert_eq!(has_real_names(&player.document(), true), Some(true));
            assert_eq!(has_real_names(&anonymized, true), Some(false));
        }
    }
}

#[test]
fn a_simulation_of_logs_is_recognized_without_its_case() {
    let text = build_case(&load(LOG)).named.scenario.expect("a scenario");
    let retitled = Scenario { title: "If mon.oak0 fails".into(), ..parse(&text).expect("a scenario") };
    assert_eq!(has_real_names(&retitled, false), Some(true));

    for text in ["monitors 5", "monitors ash birch\nnote 1s \"A story.\"\nnote 2s \"The end.\""] {
        assert_eq!(has_real_names(&parse(text).expect("a scenario"), false), None, "{text}");
    }
}

#[test]
fn placeholder_names_do_not_hide_a_real_address_or_site() {
    for setting in ["addr 172.30.9.1:6789", "location berlin", "public_addr 172.30.9.1:6789"] {
        let text = format!("monitors MON_1 MON_2\nimported \"ceph mon dump\"\nmon MON_2 {setting}");
        let scenario = parse(&text).expect("a scenario");
        assert_eq!(has_real_names(&scenario, false), Some(true), "{setting}");
        assert_eq!(has_real_names(&scenario.without_names(), false), Some(false), "{setting}");
    }
}

#[test]
fn the_note_about_addresses_agrees_with_the_link() {
    let status = "  cluster:\n    id: f\n  services:\n    mon: 3 daemons, quorum a,b (age 5m), out of quorum: c\n";
    let foreign_answer = r#"{"name": "c", "rank": 0, "state": "probing", "election_epoch": 0, "quorum": [],
        "monmap": {"epoch": 0, "fsid": "g", "mons": [{"rank": 0, "name": "c", "addr": "172.22.8.13:6789/0"}]}}"#;
    for (files, has_real_address) in [
        (pasted(status), false),
        (load("inputs/disk-fills"), true),
        (pasted(&format!("{status}{foreign_answer}")), true),
    ] {
        let case = build_case(&files).named;
        let link = share(&parse(&case.scenario.expect("a scenario")).expect("a scenario"), None).text;
        let notes = case.assumptions.join(" ");
        assert_eq!(link.contains("172.22.8.13"), has_real_address, "{link}");
        assert_eq!(notes.contains("addresses of only some monitors"), has_real_address, "{notes}");
        assert_eq!(notes.contains("uses placeholder addresses"), !has_real_address, "{notes}");
    }
}
