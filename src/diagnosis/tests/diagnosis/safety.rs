//! Damaged or crafted input neither panics nor reaches a command, and anonymized reports identify nothing.

use monscope_core::text::Lang;
use monscope_diagnosis::evidence::logs::Window;
use monscope_diagnosis::evidence::warnings::file_warnings;
use monscope_diagnosis::findings::Options;
use monscope_diagnosis::report::diagnose;
use monscope_diagnosis::shell::Method;
use monscope_test_support::cases::scaled;
use monscope_test_support::dice::Dice;

use super::{File, commands, diagnose_files, faults_in, feed_reader, load, pasted, read};

const METHODS: [Method; 5] = [Method::Packages, Method::Cephadm, Method::Rook, Method::MicroCeph, Method::Proxmox];

#[test]
fn damaged_input_never_panics_or_adds_shell_syntax() {
    const PAYLOADS: [&str; 12] =
        ["$(HELLO)", ";HELLO;", "`HELLO`", "|HELLO>", "é", "主", "\n", "\"", " ", "-1", "99999999999999999999", "@"];
    let cases: String = load("cases").iter().map(|(_, bytes)| String::from_utf8_lossy(bytes)).collect();
    let fixtures = include_str!("../../../../tests/diagnosis/causes.txt")
        .replace("AT ", "2026-03-01T10:")
        .replace("; ", ".000+0000 7f1c2a7fc640 ");
    let lines: Vec<&str> = cases.lines().chain(fixtures.lines()).collect();
    let mut dice = Dice::new(30);
    for _ in 0..scaled(3_000) {
        let start = dice.below(lines.len() as u64) as usize;
        let mut text = lines[start..lines.len().min(start + 1 + dice.below(40) as usize)].join("\n");
        for _ in 0..dice.below(6) {
            let at = text.floor_char_boundary(dice.below(text.len() as u64 + 1) as usize);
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
fn an_anonymized_report_has_no_names() {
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
        evidence.anonymize();
        let text = serde_json::to_string(&diagnose(&evidence, &Options::new(&evidence, Lang::En))).expect("JSON");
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

#[test]
fn monscopes_own_files_are_skipped_with_one_warning() {
    let error = "ceph-mon: error opening mon data directory at '/var/lib/ceph/mon/ceph-a': (22) Invalid argument";
    let status = "mon: 3 daemons, quorum a,b,c (age 2h)";
    let degraded = read(&load("../pasted/mon_status.leader_down.json")).cluster.expect("a cluster").scenario.to_text();
    let content: String = degraded.bytes().map(|byte| format!("%{byte:02X}")).collect();
    let files = [
        ("status.txt", status.to_owned()),
        (concat!("site/monscope-", env!("CARGO_PKG_VERSION"), "/manual/diagnosis.html"), error.to_owned()),
        (concat!("monscope-", env!("CARGO_PKG_VERSION"), "/monscope-backup-1/manual/logs.html"), error.to_owned()),
        (
            "run.svg",
            "<svg xmlns=\"http://www.w3.org/2000/svg\">MON_CLOCK_SKEW: clock skew detected on mon.c </svg>".into(),
        ),
        (
            "run.html",
            format!("<!doctype html>\n<script id=monscope-content data-version=1>{content}</script>\n{error}"),
        ),
    ]
    .map(|(name, text)| (name.to_owned(), text.into_bytes()));
    assert_eq!(diagnose_files(&files), diagnose_files(&files[..1]));
    assert!(diagnose_files(&files).shows_no_fault);
    let warnings = file_warnings(&feed_reader(&files, Window::default()).into_reading().problems, Lang::En);
    assert!(matches!(&warnings[..], [warning] if warning.contains("run.svg, run.html: skipped")), "{warnings:?}");
    assert_eq!(faults_in(&diagnose_files(&files[4..])), faults_in(&diagnose_files(&pasted(&degraded))));
    for path in ["monscope-10.0.0.1/log", "monscope-2027.01.03/log"] {
        assert!(!faults_in(&diagnose_files(&[(path.to_owned(), error.into())])).is_empty(), "{path}");
    }
}
