//! Importing pasted Ceph output and scenarios.

use monscope_core::mon::{Edition, MonId, Time};
use monscope_core::scenario::{Origin, RankOrder, ReportedLeader, Scenario};
use monscope_core::sim::{MonSpec, Starts};
use monscope_core::text::{Lang, phrase};
use monscope_diagnosis::evidence::document_evidence;
use monscope_diagnosis::evidence::observation::Evidence;
use monscope_diagnosis::files::open_document;
use monscope_diagnosis::findings::Options;
use monscope_diagnosis::report;
use monscope_diagnosis::shell::Method;
use monscope_diagnosis::troubleshoot::recording::of_report;
use monscope_test_support::cluster::read;
use monscope_view::stage::provenance::EvidenceLevel;

use super::advice::diagnose;
use super::text::{check_cases, load, load_cases, open, read_error};

/// Summarizes an imported file in one line: the monitors in rank order, those that start down, and the stored epoch.
fn summarize_file(file: &str) -> String {
    let s = match open(&load(&format!("pasted/{file}"))) {
        Ok(s) => Scenario { import_remarks: Vec::new(), ..s },
        Err(error) => return error.to_string(),
    };
    assert_eq!(read(&s.to_text()), s, "{file}");
    assert_eq!(read(&s.to_json()), s, "{file}");
    let Origin::Ceph { command, down, .. } = &s.origin else {
        panic!("{file}: not from Ceph");
    };
    let in_order: Vec<MonId> = (0..s.monitors.len()).map(|index| MonId(index as u8)).collect();
    assert_eq!(s.by_rank(), in_order, "{file}: listed in order of rank");
    let starts_down = |id: &MonId| s.monitors[id.index()].starts == Starts::Down;
    assert!(in_order.iter().all(|id| starts_down(id) == down.contains(id)), "{file}");
    let members = s.monitors.iter().filter(|mon| mon.is_member);
    let mons: Vec<String> = members.map(|mon| format!("{}={}", mon.name, mon.addr)).collect();
    let listed = if s.rank_order == s.default_rank_order() { "" } else { " as listed" };
    let mut election_rules = match s.edition {
        Edition::Luminous => String::new(),
        Edition::Modern => format!(" modern {}", s.strategy.name()),
    };
    for (label, mons) in [
        ("disallowed", s.disallowed.as_slice()),
        ("tiebreaker", s.tiebreaker.as_slice()),
        ("marked_down", s.marked_down.as_slice()),
    ] {
        for id in mons {
            election_rules += &format!(" {label} {}", s.monitors[id.index()].name);
        }
    }
    let sites: Vec<&str> = s.monitors.iter().filter_map(|mon| mon.location.as_deref()).collect();
    if !sites.is_empty() {
        election_rules += &format!(" at {}", sites.join(" "));
    }
    if let Some(release) = s.min_release {
        election_rules += &format!(" from {release}");
    }
    let down: Vec<&str> = down.iter().map(|id| s.monitors[id.index()].name.as_str()).collect();
    let epoch = s.monitors[0].epoch.map_or("-".to_owned(), |epoch| epoch.to_string());
    let (map, mons, down) = (s.monmap_epoch, mons.join(" "), down.join(" "));
    format!("{command}{election_rules} e{map}: {mons}{listed}, down [{down}], epoch {epoch}")
}

#[test]
fn ceph_output_gives_the_expected_cluster_or_error() {
    check_cases("pasted/expected.txt", summarize_file);
}

#[test]
fn every_entry_point_reads_the_same_cluster() {
    let folder = [env!("CARGO_MANIFEST_DIR"), "/../../tests/pasted/around"].concat();
    for entry in std::fs::read_dir(folder).expect("a folder") {
        let bytes = std::fs::read(entry.expect("an entry").path()).expect("a file");
        let text = String::from_utf8_lossy(&bytes);
        // `new Cluster()` and the element use the first, `run` the second, and `why` and the page the third.
        let expected = monscope_core::parse_scenario(&text).ok();
        assert_eq!(open_document(&bytes).ok().map(|document| document.scenario), expected, "{text}");
        let mut reader = monscope_diagnosis::evidence::Reader::default();
        reader.feed(&bytes);
        assert_eq!(reader.into_reading().cluster.ok().map(|opened| opened.scenario), expected, "{text}");
    }
}

/// Formats a monitor's initial monmap, if it has its own: `{e3 at 10.0.0.9:6789 a c}`.
fn format_own_map(s: &Scenario, mon: &MonSpec) -> String {
    let Some(epoch) = mon.monmap_epoch else { return String::new() };
    let member = |id: &MonId| format!(" {}", s.monitors[id.index()].name);
    let addr = mon.public_addr.as_ref().map_or_else(String::new, |addr| format!(" at {addr}"));
    let fsid = mon.fsid.as_ref().map_or_else(String::new, |fsid| format!(" of {fsid}"));
    format!("{{e{epoch}{fsid}{addr}{}}}", mon.own_map.iter().map(member).collect::<String>())
}

/// Summarizes the imported cluster, or the error, in one line.
fn summarize_sample(sample: &str) -> String {
    let opened = match open_document(sample.as_bytes()) {
        Ok(opened) => opened,
        Err(error) => {
            let message = error.message.text(Lang::En);
            assert!(
                message.contains("`ceph quorum_status") || message.contains("`ceph daemon"),
                "the error should suggest a command: {message}"
            );
            return format!("refused: {}", message.split(['(', ';', ':']).next().unwrap_or_default().trim());
        }
    };
    let s = &opened.scenario;
    assert_eq!(read(&s.to_text()), Scenario { import_remarks: Vec::new(), ..s.clone() }, "{sample}");
    let mon = |id: &MonId| {
        let mon = &s.monitors[id.index()];
        let release = mon.release.map_or_else(String::new, |release| format!("/{release}"));
        let marker = if !mon.is_member {
            "+"
        } else if mon.starts == Starts::Down {
            "-"
        } else {
            ""
        };
        format!("{marker}{}={}{release}{}", mon.name, mon.addr, format_own_map(s, mon))
    };
    let mons: Vec<String> = s.by_rank().iter().map(mon).collect();
    let mut summary = format!("e{} {}", s.monmap_epoch, mons.join(" "));
    match s.origin {
        Origin::Ceph { leader: ReportedLeader::Mon(id), .. } => {
            summary += &format!(", {} leads", s.monitors[id.index()].name)
        }
        Origin::Ceph { leader: ReportedLeader::OutOfQuorum, .. } => summary += ", nobody leads",
        _ => {}
    }
    if let Some(epoch) = s.monitors[0].epoch {
        summary += &format!(", epoch {epoch}");
    }
    if !matches!(&s.origin, Origin::Ceph { command, .. } if command.ends_with("mon_status")) {
        return summary;
    }

    let reasons = diagnose(s, Lang::En).unwrap_or_default().outside;
    let reasons = reasons.iter().map(|outside| format!("; {} {:?}", outside.mon, outside.reason));
    let states = observed_states(&document_evidence(&opened, "", sample.as_bytes()));
    format!("{summary} | {}{}", states.join(", "), reasons.collect::<String>())
}

/// Formats the name and state of each monitor whose state the evidence shows.
fn observed_states(evidence: &Evidence) -> Vec<String> {
    let report = report::diagnose(evidence, &Options::new(evidence, Lang::En));
    let recording = of_report(&report, evidence).expect("the report names monitors");
    let monitors = recording.scene(Time::ZERO).monitors.into_iter().zip(recording.provenance(Time::ZERO));
    let observed = monitors.filter(|(_, provenance)| provenance.level == EvidenceLevel::Observed);
    observed.filter_map(|(mon, _)| Some(format!("{} {}", mon.name, mon.state?.name()))).collect()
}

#[test]
fn every_command_of_every_release_is_read() {
    for (sample, expected) in load_cases("pasted/variants.txt") {
        // A unit test in `status_import::outputs` checks the first column, which lists the commands.
        let expected = expected.split_once(" | ").map_or(expected.as_str(), |(_, cluster)| cluster);
        assert_eq!(summarize_sample(&sample), expected, "{sample}");
    }
}

#[test]
fn guessed_or_ignored_input_is_reported() {
    let mon_status = |name: &str, epoch: u64, fsid: &str| {
        let mons = r#"{"name":"a","addr":"10.1.0.1:6789/0"},{"name":"b","addr":"10.1.0.2:6789/0"}"#;
        format!(
            r#"{{"name":"{name}","rank":0,"state":"probing","quorum":[],"outside_quorum":["{name}"],
            "monmap":{{"epoch":{epoch},"fsid":"{fsid}","mons":[{mons}]}}}}"#
        )
    };
    let status = "mon: 2 daemons, quorum a (age 5m), out of quorum: b";
    let guessed_ranks = "The input does not show all ranks, so monscope guessed the missing ones. The simulation may \
                         elect a different leader than your cluster.";
    let assumed_release = "The cluster's `min_mon_release` is unknown, so Tentacle is assumed.";
    let (a, b) = (mon_status("a", 3, "f"), mon_status("b", 2, "f"));
    for (text, remarks) in [
        (
            status.to_owned(),
            vec![
                "`ceph status` does not show addresses, so the simulation uses placeholder addresses.",
                guessed_ranks,
                assumed_release,
            ],
        ),
        (
            "mon  3/3  3m ago  5d  h1;h2;h3".to_owned(),
            vec![
                "`ceph orch ls` does not show addresses, so the simulation uses placeholder addresses.",
                guessed_ranks,
                "The input does not show which monitors are in the quorum, so the simulated quorum may differ from \
                 the real one.",
                assumed_release,
            ],
        ),
        (a.clone(), vec![]),
        (
            ["epoch 3\nfsid f\n0: 10.1.0.1:6789/0 mon.a\n", "epoch 2\nfsid g\n0: 10.1.0.2:6789/0 mon.a\n"].concat(),
            vec![
                "The input does not show which monitors are in the quorum, so the simulated quorum may differ from \
                 the real one.",
                "The input describes 2 clusters; only one of them is simulated.",
            ],
        ),
        (
            [a.replace("[\"a\"]", "[\"a\",\"c\"]"), b.replace("[\"b\"]", "[\"b\",\"d\"]")].join("\n"),
            vec![
                "2 monitors responded: mon.a probing, mon.b probing.",
                "The monitors are split into two groups that report no contact with each other: (mon.a, mon.c) and \
                 (mon.b, mon.d). Test the network between the two groups.",
                "mon.b has a different monmap (epoch 2), and starts with that monmap in the simulation.",
            ],
        ),
        (
            [a.as_str(), &b].join("\n"),
            vec![
                "2 monitors responded: mon.a probing, mon.b probing.",
                "mon.b has a different monmap (epoch 2), and starts with that monmap in the simulation.",
            ],
        ),
        (
            [a.as_str(), &mon_status("b", 3, "g")].join("\n"),
            vec![
                "2 monitors responded: mon.a probing, mon.b probing.",
                "mon.b has a different fsid, so it belongs to another cluster.",
            ],
        ),
        (
            [a.as_str(), &b[..b.len() - 1]].join("\n"),
            vec!["The output that starts near line 4 is malformed and was ignored."],
        ),
    ] {
        let opened = open_document(text.as_bytes()).unwrap_or_else(|error| panic!("{error}\n{text}"));
        let actual: Vec<String> = opened.scenario.import_remarks.iter().map(|remark| remark.text(Lang::En)).collect();
        assert_eq!(actual, remarks, "{text}");
    }
}

#[test]
fn the_deployment_type_is_detected_from_the_prompt() {
    let status = "mon: 2 daemons, quorum a,b (age 5m)";
    for (prefix, installed) in [
        ("# ceph -s\n", Method::Packages),
        ("[ceph: root@a /]# ceph -s\n", Method::Cephadm),
        ("$ kubectl exec deploy/rook-ceph-tools -- ceph -s\n", Method::Rook),
    ] {
        let bytes = [prefix, status].concat().into_bytes();
        let found = open_document(&bytes).map(|document| document_evidence(&document, "", &bytes).install.method);
        assert_eq!(found, Ok(installed), "{prefix}");
    }
}

#[test]
fn formatting_variants_parse_to_the_same_scenario() {
    const CLEAN: &str = "title The leader dies\nmonitors 5\nseed 42\nlatency 20ms..60ms\nat 12s kill 0\n\
        note 12s \"It's gone.\"\nexpect by 35s leader 1 quorum 1 2 3 4\nat 40s restart 0\n";
    let clean = read(CLEAN);
    for saved in [
        CLEAN.replace('\n', "\r\n"),
        CLEAN.replace('\n', "\r"),
        CLEAN.replace('\n', "\u{2028}"),
        CLEAN.replace('\n', "\u{c}"),
        ["\u{feff}\u{200b}", CLEAN].concat(),
        CLEAN.replace(" 5", "\u{a0}5").replace("at 12s", "at\u{3000}12s"),
        CLEAN.replace("monitors", "Monitors").replace("at 12s kill 0", "AT 12S KILL 0"),
        CLEAN.replace("12s", "12 s"),
        CLEAN.replace("35s", "35sec").replace("40s", "40 seconds"),
        CLEAN.replace("monitors 5", "monitors：５"),
        CLEAN.replace("\"It's gone.\"", "“It's gone.”"),
        CLEAN.replace("\"It's gone.\"", "„It's gone.“"),
        CLEAN.replace("\"It's gone.\"", "«\u{a0}It's gone.\u{a0}»"),
        CLEAN.replace("\"It's gone.\"", "'It's gone.'"),
        CLEAN.replace("20ms..60ms", "20ms-60ms"),
        CLEAN.replace("20ms..60ms", "20ms – 60ms"),
        CLEAN.replace("kill 0", "kill 0;").replace("restart 0", "restart 0."),
        CLEAN.replace("1 2 3 4", "1, 2, 3, 4"),
        ["```text\n", CLEAN, "```\n"].concat(),
        ["Try this one:\n\n```\n", CLEAN, "```\nWhat do you think?\n"].concat(),
    ] {
        match open(&saved) {
            Ok(found) => {
                let has_prose = saved.starts_with('T');
                assert_eq!(found.import_remarks.len(), usize::from(has_prose), "{saved}");
                assert_eq!(Scenario { import_remarks: Vec::new(), ..found }, clean, "{saved}");
            }
            Err(error) => panic!("{error}\n{saved}"),
        }
    }
    for (invalid, expected) in [
        (
            "at 12s",
            "at 00:12",
            "line 5, column 4: expected a time such as `12s`, `1.5s`, `20ms` or `40us`, found `00:12`",
        ),
        (
            "at 12s kill",
            "At 12 kill",
            "line 5, column 4: expected a time such as `12s`, `1.5s`, `20ms` or `40us`, found `12`",
        ),
        ("seed", "sede", "line 3, column 1: `sede` is not a keyword; did you mean `seed`?"),
    ]
    .map(|(from, to, expected)| (CLEAN.replace(from, to), expected))
    {
        assert_eq!(open(&invalid).map_err(|error| error.to_string()), Err(expected.to_owned()), "{invalid}");
    }
}

/// Each case makes one change to a valid monmap.
#[test]
fn an_invalid_monmap_gets_a_specific_error() {
    const MONMAP: &str = r#"{"epoch":3,"mons":[{"rank":0,"name":"c","addr":"10.0.0.9:6789/0"},
        {"rank":1,"name":"a","addr":"10.0.0.1:6789/0"}],"quorum":[0]}"#;
    let s = read(MONMAP);
    assert_eq!((s.rank_order, s.monitors[1].starts), (RankOrder::AsListed, Starts::Down));
    let not_now = read(&MONMAP.replacen('{', r#"{"as_now":false,"#, 1));
    assert_eq!(not_now.monitors[1].starts, Starts::Up);
    let swapped = read(&MONMAP.replace("k\":0", "k\":2").replace("k\":1", "k\":0").replace("k\":2", "k\":1"));
    assert_eq!((swapped.monitors[0].name.as_str(), swapped.rank_order), ("a", RankOrder::ByAddress));
    let advice = Lang::En.text(phrase::GivenInstead);
    for (from, to, expected) in [
        ("\"c\"", "\"a\"", "line 1, column 1: two monitors are named `a`"),
        ("\"rank\":1", "\"rank\":0", "mons[1] (line 2, column 9): two monitors have rank 0"),
        ("[0]", "[9]", "quorum[0] (line 2, column 67): expected a rank (a whole number from 0 to 1), found `9`"),
        ("\"addr\":\"10.0.0.9", "\"port\":\"10.0.0.9", "mons[0] (line 1, column 20): `addr` is missing"),
        (
            "\"quorum\":[0]",
            "\"x\":nan",
            "line 2, column 61: the output is malformed at this position (`nan` is not a value; expected one of: \
             true, false, null)",
        ),
    ] {
        assert_eq!(read_error(&MONMAP.replace(from, to)).to_string(), format!("{expected}; {advice}"), "{to}");
    }
    // A gap in the ranks means that a member was cut out.
    let gap = read_error(&MONMAP.replace("\"rank\":1", "\"rank\":2")).to_string();
    assert_eq!(gap, format!("mons (line 1, column 19): {}", Lang::En.text(phrase::PrintedCutOff)));
    // Redacted addresses are replaced.
    for (from, to) in [("10.0.0.9", "10.0.0.1"), ("10.0.0.9:6789/0", "-")] {
        assert_eq!(read(&MONMAP.replace(from, to)).import_remarks, [phrase::GivenHidden.into()], "{to}");
    }
    let none = read_error(r#"{"mons":[]}"#).to_string();
    assert_eq!(
        none,
        format!("line 1, column 1: this monmap has 0 monitors, but the simulator supports 1 to 31; {advice}")
    );
    // Without a quorum, a status shows only which monitors are reachable.
    let alone = r#"{"as_now":true,"name":"c","rank":0,"state":"probing","quorum":[],
        "outside_quorum":["c"],"monmap":MAP}"#;
    let s = read(&alone.replace("MAP", MONMAP));
    assert_eq!((s.monitors[0].starts, s.monitors[1].starts), (Starts::Up, Starts::Down));
}
