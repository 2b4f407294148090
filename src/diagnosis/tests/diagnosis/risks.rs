//! Checks the warnings about losing a monitor against recordings of Ceph 20.2.4. `oracle` uses the simulator.

use monscope_core::text::Lang;
use monscope_diagnosis::findings::Options;
use monscope_diagnosis::report::diagnose;
use monscope_diagnosis::shell::Method;

use super::page::build_case;
use super::{File, diagnose_files, load, pasted, read};

fn load_recording(name: &str) -> Vec<File> {
    load(&format!("faults-20.2.4/{name}")).into_iter().filter(|(name, _)| name != "truth.json").collect()
}

#[test]
fn the_monitor_that_the_quorum_depends_on_is_named() {
    // An imported cluster has no cut links, so no loss is simulated for the second recording.
    for (name, reason, result_count) in [
        ("one-allowed-leader", "is allowed to lead", 1),
        ("connectivity-cut", "mon.a and mon.b cannot reach each other", 0),
    ] {
        let files = load_recording(name);
        let text = diagnose_files(&files).quorum.text;
        assert!(text.contains("cannot tolerate the loss of mon.c") && text.contains(reason), "{text}");
        let case = build_case(&files);
        let stops_c = case.named.simulations.iter().filter(|it| it.label == "Stop mon.c");
        let results: Vec<_> = stops_c.flat_map(|it| &it.result).collect();
        assert_eq!(results.len(), result_count, "{name}: {results:?}");
        assert!(results.iter().all(|result| result.contains("no quorum")), "{name}: {results:?}");
        let anonymous = &case.anonymous.report(Method::Packages).markdown;
        assert!(anonymous.contains(r"cannot tolerate the loss of mon.MON\_3"), "{anonymous}");
    }
}

#[test]
fn a_muted_netsplit_still_limits_fault_tolerance() {
    let report =
        diagnose_files(&pasted("health: HEALTH_OK\n  (muted: MON_NETSPLIT)\nmon: 3 daemons, quorum a,b,c (age 5m)"));
    assert!(report.quorum.text.contains("may not tolerate") && !report.shows_no_fault, "{report:#?}");
}

#[test]
fn an_earlier_outage_is_not_called_normal() {
    let input = read(&load_recording("past-outage"));
    let options = Options::new(&input.evidence, Lang::En);
    let report = diagnose(&input.evidence, &options);
    let findings = super::agreement::json_findings(&input);
    let summary = findings[0]["text"].as_str().expect("a text");
    assert!(!summary.contains("normal") && !report.shows_no_fault, "{summary}");
}
