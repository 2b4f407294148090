//! Damaged or crafted input neither panics nor reaches a command, and anonymized reports identify nothing.

use monscope_core::diagnosis::{Method, Options, diagnose};
use monscope_core::text::Lang;
use monscope_test_support::cases::scaled;
use monscope_test_support::dice::Dice;

use super::{File, commands, diagnose_files, faults_in, load, pasted, read};

const METHODS: [Method; 5] = [Method::Packages, Method::Cephadm, Method::Rook, Method::MicroCeph, Method::Proxmox];

#[test]
fn damaged_input_never_panics_or_adds_shell_syntax() {
    const PAYLOADS: [&str; 12] =
        ["$(HELLO)", ";HELLO;", "`HELLO`", "|HELLO>", "é", "主", "\n", "\"", " ", "-1", "99999999999999999999", "@"];
    let cases: String = load("cases").iter().map(|(_, bytes)| String::from_utf8_lossy(bytes)).collect();
    let fixtures = include_str!("causes.txt").replace("AT ", "2026-03-01T10:").replace("; ", ".000+0000 7f1c2a7fc640 ");
    let lines: Vec<&str> = cases.lines().chain(fixtures.lines()).collect();
    let mut dice = Dice::new(30);
    for _ in 0..scaled(3_000) {
        let start = dice.below(lines.len() as u64) as usize;
        let mut text = lines[start..lines.len().min(start + 1 + dice.below(40) as usize)].join("\n");
        for _ in 0..dice.below(6) {
            let at = (0..=dice.below(text.len() as u64 + 1) as usize)
                .rfind(|at| text.is_char_boundary(*at))
                .unwrap_or_default();
            if dice.once_in(8) { text.truncate(at) } else { text.insert_str(at, dice.pick(&PAYLOADS)) }
        }
        let evidence = read(&pasted(&text)).evidence;
        let mut options = Options::new(&evidence, Lang::En);
        options.install.method = dice.pick(&METHODS);
        let report = diagnose(&evidence, &options);
        assert!(
            commands(&report).iter().all(|command| !command.contains("HELLO") && command.is_ascii()),
            "{text}\n{report:#?}"
        );
    }
}

#[test]
fn a_crafted_file_name_or_namespace_does_not_reach_a_command() {
    let files: Vec<File> = vec![
        ("mon_status.$(HELLO).txt".to_owned(), Vec::new()),
        (
            "paste".to_owned(),
            b"$ kubectl -n x;HELLO exec rook-ceph-tools\nmon: 2 daemons, quorum a (age 1m), out of quorum: b".to_vec(),
        ),
    ];
    let report = diagnose_files(&files);
    assert!(commands(&report).contains(&"kubectl -n NAMESPACE get pods -l mon=b"), "{report:#?}");
    assert!(!commands(&report).concat().contains("HELLO"));
}

#[test]
fn an_anonymized_report_has_the_same_causes_and_no_names() {
    const PRIVATE_STRINGS: [&str; 20] = [
        "dock",
        "elm",
        "fig",
        "yew",
        "gate",
        "ada",
        "cleo",
        "mon.second",
        "hut3",
        "lab1",
        "shed2",
        "otter",
        "stork",
        "heron",
        "10.5",
        "5c1e",
        ".txt",
        "-mon-h",
        "seq 90412",
        "/var/lib/rook/mon-d",
    ];
    for file in load("cases") {
        let mut evidence = read(std::slice::from_ref(&file)).evidence;
        let causes = |evidence: &_| {
            let report = diagnose(evidence, &Options::new(evidence, Lang::En));
            let causes: Vec<String> =
                faults_in(&report).iter().filter_map(|it| Some(it.split(' ').next()?.to_owned())).collect();
            (causes, serde_json::to_string(&report).expect("JSON"))
        };
        let (before, _) = causes(&evidence);
        evidence.anonymize();
        let (after, text) = causes(&evidence);
        assert_eq!(after, before, "{}", file.0);
        let text = text.replace("cephadm", "").replace("configuration", "");
        PRIVATE_STRINGS.iter().for_each(|word| assert!(!text.contains(word), "{}: {word} in {text}", file.0));
    }
}

#[test]
fn monitors_of_an_unrelated_cluster_are_left_out_rather_than_recreated() {
    let files = ["02-mail-quoted-and-wrapped", "28-two-monitors-two-answers"];
    let mixed = diagnose_files(&files.map(|name| load(&format!("../pasted/around/{name}.txt"))).concat());
    assert_eq!((faults_in(&mixed), mixed.monitors.len()), (Vec::new(), 3));
    assert!(mixed.notes.iter().any(|note| note.starts_with("The output from mon.h and mon.k was ignored")));
}

#[test]
fn anonymized_names_never_collide_with_real_names() {
    let status = "mon: 3 daemons, quorum MON_2,MON_3 (age 5m), out of quorum: MON_1";
    for files in [load("inputs/rook"), pasted(status)] {
        let mut evidence = read(&files).evidence;
        let real_names = evidence.anonymize();
        let report = diagnose(&evidence, &Options::new(&evidence, Lang::En));
        assert!(
            report.monitors.len() == 3 && report.monitors.iter().all(|it| !real_names.contains(&it.name)),
            "{report:#?}"
        );
        assert!(report.notes[0].contains("anonymized"));

        let case = super::page::build_case(&files);
        let shown = case.anonymous.report(case.method);
        let mapping = format!("{} = {}", report.monitors[0].name, real_names[0]);
        assert_eq!(shown.monitors, report.monitors);
        assert!(case.real_names().starts_with(&mapping) && !format!("{:?}", case.anonymous).contains(&mapping));
    }
}

#[test]
fn a_link_without_names_opens_an_anonymized_report() {
    let scenario = read(&load("inputs/rook")).cluster.expect("a cluster").scenario.without_names();
    let report = diagnose_files(&pasted(&scenario.to_text()));
    assert!(report.monitors.iter().all(|it| it.name.starts_with("MON_")) && report.notes[0].contains("anonymized"));
}
