//! The case that the Troubleshoot page shows.

use monscope_core::input;
use monscope_core::text::Lang;
use monscope_diagnosis::evidence::logs::TimeDefaults;
use monscope_diagnosis::shell::Method;
use monscope_diagnosis::troubleshoot::{Case, Outcome, Session, cluster_key};

use super::{File, load, pasted};

/// Returns the result of adding the `new` files to a page that already has the `known` ones.
pub(crate) fn run_session(known: &[File], new: &[File]) -> Outcome {
    let mut session = Session::new(TimeDefaults::at_end_of(2026), Lang::En);
    for (index, (name, bytes)) in known.iter().chain(new).enumerate() {
        if index == known.len() {
            session.begin_new_files();
        }
        session.reader().begin(name);
        session.reader().feed(bytes);
    }
    session.finish(|_| Vec::new())
}

pub(crate) fn build_case(files: &[File]) -> Case {
    match run_session(&[], files) {
        Outcome::Case(case) => *case,
        other => panic!("{other:?}"),
    }
}

#[test]
fn an_anonymous_case_has_no_name_or_address() {
    let status = "e3: 3 mons at {acme-x=10.9.8.1:6789/0,acme-y=10.9.8.2:6789/0,acme-z=10.9.8.3:6789/0}, \
                  election epoch 8, quorum 0,1 acme-x,acme-y";
    let log = load("../logs/fragments/08-octopus-ceph.log-third-comes-and-goes.log");
    for (files, secrets) in [(pasted(status), &["acme", "10.9.8."][..]), (log, &["oak", "octopus"])] {
        let case = build_case(&files);
        let [named, anonymous] = [&case.named, &case.anonymous].map(|variant| format!("{variant:?}"));
        assert!(case.anonymous.recording.is_some() && !case.anonymous.simulations.is_empty());
        for secret in secrets {
            assert!(named.contains(secret), "{secret}");
            assert!(!anonymous.contains(secret), "{secret} in {anonymous}");
        }
    }
}

#[test]
fn every_simulation_belongs_to_its_case() {
    for fault in ["healthy", "majority-killed", "link-cut", "wrong-key"] {
        let case = build_case(&load(&format!("faults/{fault}")));
        for variant in [case.named, case.anonymous] {
            assert!(!variant.simulations.is_empty(), "{fault}");
            for text in variant.simulations.iter().map(|it| &it.scenario).chain(&variant.scenario) {
                let scenario = input::read(text).expect("a valid scenario");
                assert!(variant.keys.contains(&cluster_key(&scenario)), "{fault}: {text}");
            }
        }
    }
}

#[test]
fn events_are_in_chronological_order() {
    let case = build_case(&load("../logs/field/S8"));
    let times: Vec<_> = case.named.report(Method::Packages).events.iter().map(|event| event.at()).collect();
    assert!(times.len() > 1 && times[0].is_some() && times.is_sorted(), "{times:?}");
}

#[test]
fn unrecognized_files_are_rejected_and_scenarios_pass_through() {
    let known = load("faults/healthy/ceph-s.txt.gz");
    for (known, text) in [(&known[..], ""), (&[], ""), (&[], "hello")] {
        assert!(matches!(run_session(known, &pasted(text)), Outcome::Refused(why) if why.len() == 1), "{text:?}");
    }
    assert!(matches!(run_session(&known, &load("faults/frozen/mon_status.a.txt.gz")), Outcome::Case(_)));
    assert!(matches!(run_session(&[], &pasted("MONITORS 3")), Outcome::Scenario { .. }));
}

#[test]
fn evidence_from_two_clusters_gets_a_warning_and_no_simulation() {
    let files = ["02-mail-quoted-and-wrapped", "28-two-monitors-two-answers"];
    let mixed = build_case(&files.map(|name| load(&format!("../pasted/around/{name}.txt"))).concat());
    assert!(mixed.named.warnings.iter().any(|warning| warning.contains("from another cluster")));
    assert!(mixed.named.simulations.is_empty() && !mixed.anonymous.warnings.is_empty());
}

#[test]
fn the_collection_script_gets_the_namespace_in_the_evidence() {
    let case = build_case(&pasted(
        "$ kubectl -n storage exec deploy/rook-ceph-tools -- ceph -s\nmon: 3 daemons, quorum a,b,c",
    ));
    let namespaces = [&case.named, &case.anonymous].map(monscope_diagnosis::troubleshoot::Variant::rook_namespace);
    assert_eq!(namespaces, ["storage", "NAMESPACE"].map(|it| Some(it.to_owned())));
}
