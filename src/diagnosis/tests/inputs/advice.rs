//! The diagnosis claims only what its input shows, and its commands are safe to run.

use monscope_core::input;
use monscope_core::scenario::Scenario;
use monscope_core::text::Lang;
use monscope_diagnosis::evidence::observation::Evidence;
use monscope_diagnosis::findings::Options;
use monscope_diagnosis::phrase;
use monscope_diagnosis::report::diagnose_for;
use monscope_diagnosis::report::diagnosis_line::{Diagnosis, Reason};
use monscope_diagnosis::shell::Method;
use monscope_test_support::cases::{sample, scaled};
use monscope_test_support::cluster::read;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use serde_json::json;

use super::text::{load, open};

const UNKNOWN: &str = "input does not show whether there is a quorum";
const INCOMPLETE: &str = "output is incomplete and does not show the quorum";
const UUID: &str = "40864e9f-4722-4c6a-9b2f-6b5ab26346aa";

fn fixture(name: &str) -> String {
    load(&format!("pasted/{name}"))
}

/// Diagnoses an imported scenario as `monscope run` does. Returns `None` for any other scenario.
pub(super) fn diagnose(scenario: &Scenario, lang: Lang) -> Option<Diagnosis> {
    let evidence = Evidence::of_scenario(scenario);
    let methods = [evidence.install.method, Method::Packages, Method::Cephadm, Method::Rook];
    let [report, reports_by_method @ ..] = diagnose_for(&evidence, &Options::new(&evidence, lang), methods);
    Diagnosis::new(scenario, &report, reports_by_method.each_ref(), lang)
}

/// Also checks that a shared link or an export gives the same diagnosis.
fn diagnosis(input: &str) -> Diagnosis {
    let scenario = open(input).unwrap_or_else(|error| panic!("{error}\n{input}"));
    let found = diagnose(&scenario, Lang::En);
    for saved in [scenario.to_text(), scenario.to_json()] {
        assert_eq!(diagnose(&read(&saved), Lang::En), found, "{saved}");
    }
    found.expect("Ceph output")
}

fn commands(found: &Diagnosis) -> Vec<&str> {
    found.checks.iter().flat_map(|check| [&*check.packages, &check.cephadm, &check.rook]).flat_map(str::lines).collect()
}

/// The status of mon.a, which cannot reach its only peer.
fn mon_status(peer: &str, address: &str, fsid: &str) -> String {
    let mons = json!([{ "name": "a", "addr": "192.0.2.1:6789/0" }, { "name": peer, "addr": address }]);
    let monmap = json!({ "epoch": 1, "fsid": fsid, "mons": mons });
    json!({ "name": "a", "rank": 0, "state": "probing", "quorum": [], "monmap": monmap }).to_string()
}

/// The status of two disallowed leaders, for which the advice is to start `peer`.
fn awaiting_leader(peer: &str, address: &str, fsid: &str) -> String {
    let mons = [("y", "192.0.2.8:6789/0"), ("z", "192.0.2.9:6789/0"), (peer, address)];
    let mons = mons.map(|(name, address)| json!({ "name": name, "addr": address }));
    let monmap = json!({ "epoch": 1, "fsid": fsid, "election_strategy": 2, "disallowed_leaders": "y,z", "mons": mons });
    let status = |(rank, name)| {
        json!({ "name": name, "rank": rank, "state": "electing", "quorum": [], "monmap": monmap }).to_string()
    };
    [(0, "y"), (1, "z")].map(status).join("\n")
}

#[test]
fn a_firewalled_monitor_does_not_prove_that_the_others_are_down() {
    let found = diagnosis(&fixture("advice/firewalled.json"));
    assert!(
        found.says[1].starts_with("mon.c is probing, and has not formed a quorum with mon.a and mon.b"),
        "{found:?}"
    );
    assert_eq!(found.outside.iter().map(|mon| mon.reason).collect::<Vec<_>>(), [Reason::NotRunning; 2]);
    let steps = [
        r#"timeout 10 ceph daemon mon.a mon_status || echo "[exit status $?]""#,
        r#"timeout 10 ceph daemon mon.b mon_status || echo "[exit status $?]""#,
        "nc -zv -w 5 10.0.0.11 3300",
        "nc -zv -w 5 10.0.0.11 6789",
    ];
    let suggested: Vec<&str> = found
        .checks
        .iter()
        .flat_map(|check| check.packages.lines())
        .filter(|command| steps.contains(command))
        .collect();
    assert_eq!(suggested, steps);
    assert!(!commands(&found).concat().contains("systemctl start"));
}

#[test]
fn monmap_surgery_and_mon_add_are_never_suggested() {
    for name in [
        "advice/firewalled.json",
        "advice/one-outsider.json",
        "mon_status.no_quorum.json",
        "around/22-monmaptool-print-crlf.txt",
        "around/28-two-monitors-two-answers.txt",
    ] {
        let found = format!("{:?}", diagnosis(&fixture(name)));
        for advice in [Lang::En.text(phrase::ClinicLost), "ceph mon add", "it is not running", "journalctl"] {
            assert!(!found.contains(advice), "{name}: {advice}");
        }
    }
}

#[test]
fn a_quorum_is_never_guessed() {
    let files = [
        "mon_dump.txt",
        "advice/one-outsider.json",
        "advice/rook-crash-loop.json",
        "advice/rook-scaled-to-zero.txt",
        "advice/rook-timeout-and-pods.txt",
    ];
    let texts = [
        "mon.a  a  running (5d)  3m ago\nmon.b  b  running (5d)  3m ago\nmon.c  c  stopped  3m ago",
        "cluster [INF] mon.a is new leader, mons a,b,c in quorum (ranks 0,1,2)",
        "e1: 2 mons at {a=192.0.2.1:6789/0,b=192.0.2.2:6789/0}",
        "Health detail: HEALTH_WARN 1/3 mons down, quorum a,b\n\
         mon.c (rank 2) addr 192.0.2.3:6789/0 is down (out of quorum)",
        // Saved by f725a9c from a bare monmap and from a pod list.
        "monitors 3\nimported \"ceph mon dump\"",
        "monitors 3\nimported \"Ceph's tools\"",
    ];
    for input in files.map(fixture).into_iter().chain(texts.map(String::from)) {
        let found = diagnosis(&input);
        assert!(found.says[0].contains(UNKNOWN), "{input}\n{:?}", found.says);
        assert!(!found.quorum && found.leader.is_none() && found.losses.is_empty(), "{input}");
    }
}

#[test]
fn a_reported_quorum_counts_without_a_named_leader() {
    let saved = "monitors 3\nimported \"ceph status\"".to_owned();
    for input in [fixture("mon_dump.json"), fixture("status.txt"), fixture("advice/mon_stat-folded.txt"), saved] {
        assert!(diagnosis(&input).quorum, "{input}");
    }
}

#[test]
fn running_pods_do_not_overrule_a_monitor() {
    let (pods, status) = (fixture("advice/rook-timeout-and-pods.txt"), fixture("advice/firewalled.json"));
    for input in [format!("{pods}\n{status}"), format!("{status}\n{pods}")] {
        assert_eq!(diagnosis(&input).says, diagnosis(&status).says);
    }
}

#[test]
fn a_quorum_that_a_member_has_since_left_does_not_count() {
    let input = [fixture("mon_status.a.json"), fixture("mon_status.no_quorum.json")].join("\n");
    assert!(!diagnosis(&input).quorum);
}

#[test]
fn truncated_health_detail_is_not_a_smaller_cluster() {
    let input = "HEALTH_WARN 2/5 mons down, quorum c,d,e\nmon.a (rank 0) addr 192.0.2.1:6789/0 is down (out of quorum)";
    assert!(open(input).is_err_and(|error| error.to_string().contains(INCOMPLETE)));
}

#[test]
fn truncated_output_never_shows_a_quorum() {
    let complete = fixture("advice/firewalled.json");
    for end in sample(complete.find("\"quorum\"").expect("a quorum field")..complete.trim_end().len()) {
        let (verdict, expected) = match open(&complete[..end]) {
            Err(error) => (error.to_string(), INCOMPLETE),
            Ok(scenario) => {
                let found = diagnose(&scenario, Lang::En).expect("Ceph output");
                assert_eq!((found.quorum, found.monitors), (false, 3), "cut at {end}");
                (found.says[0].clone(), UNKNOWN)
            }
        };
        assert!(verdict.contains(expected), "cut at {end}: {verdict}");
    }
}

#[test]
fn commands_use_valid_values_and_placeholders_for_the_rest() {
    for (input, expected) in [
        (
            awaiting_leader("node-2.lan", "192.0.2.2:6789/0", UUID),
            &*format!("systemctl start ceph-{UUID}@mon.node-2.lan"),
        ),
        (mon_status("b", "[2001:db8::2]:6789/0", UUID), "nc -zv -w 5 2001:db8::2 3300"),
        (mon_status("b", "192.0.2.2:4000/0", UUID), "nc -zv -w 5 192.0.2.2 4000"),
        (mon_status("b", "x.x.x.2:6789/0", UUID), "nc -zv -w 5 ADDRESS 3300"),
        (awaiting_leader("--help", "192.0.2.2:6789/0", UUID), "systemctl start ceph-mon@NAME"),
        (fixture("advice/fsid-with-command.txt"), "systemctl status ceph-FSID@mon.a"),
    ] {
        let found = diagnosis(&input);
        assert!(
            commands(&found).iter().any(|command| command.ends_with(expected)),
            "{expected}: {:?}",
            commands(&found)
        );
    }
}

/// The valid value, often with shell syntax or arbitrary characters in it.
fn tampered(valid: &'static str) -> impl Strategy<Value = String> {
    let payload = "[-;&|$`()<>'\"\\\\*?#!~{} \t\r\n\x1ba-c]{1,6}|.{1,4}";
    let spliced = (0..=valid.len(), payload).prop_map(|(at, payload)| [&valid[..at], &payload, &valid[at..]].concat());
    prop_oneof![Just(valid.to_owned()), spliced]
}

proptest! {
    #![proptest_config(ProptestConfig { cases: scaled(512), rng_seed: RngSeed::Fixed(1), ..Default::default() })]

    #[test]
    fn input_adds_no_shell_syntax_or_arguments(
        name in tampered("b"),
        address in tampered("192.0.2.2:6789"),
        fsid in tampered(UUID),
    ) {
        for status in [mon_status, awaiting_leader] {
            let opened = open(&status(&name, &address, &fsid)).and_then(|s| input::read(&s.to_json()));
            prop_assume!(opened.is_ok());
            let found = diagnose(&opened?, Lang::En).expect("Ceph output");
            let clean = diagnosis(&status("b", "192.0.2.2:6789", UUID));
            let shapes = |found| -> Vec<Vec<bool>> {
                let shape = |line: &str| line.split(' ').map(|word| word.starts_with('-')).collect();
                commands(found).into_iter().map(shape).collect()
            };
            prop_assert_eq!(shapes(&found), shapes(&clean));
            // monscope's own separator in `systemctl reset-failed UNIT; systemctl start UNIT`, and its own suffix.
            for command in commands(&found).iter().flat_map(|line| line.splitn(2, "; systemctl start ")) {
                let command = command.strip_suffix(r#" || echo "[exit status $?]""#).unwrap_or(command);
                let is_safe = |c: char| c.is_ascii_alphanumeric() || " -_.+@/=:".contains(c);
                prop_assert!(command.chars().all(is_safe), "{}", command);
            }
        }
    }
}
