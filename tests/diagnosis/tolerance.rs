//! Checks claims of fault tolerance against recordings of Ceph 20.2.4. `oracle` checks them against the simulator.

use monscope_core::text::Lang;
use monscope_diagnosis::findings::Options;
use monscope_diagnosis::report::diagnose;
use monscope_diagnosis::shell::Method;

use super::page::build_case;
use super::{File, commands, diagnose_files, load, pasted, read};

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
fn no_single_file_gives_a_false_claim_of_fault_tolerance() {
    let link_cut_files = load_recording("connectivity-cut").into_iter().filter(|(name, _)| !name.contains("status"));
    for file in load_recording("one-allowed-leader").into_iter().chain(link_cut_files) {
        let report = diagnose_files(std::slice::from_ref(&file));
        assert!(!report.quorum.text.contains("can tolerate") && report.restart_plan.is_none(), "{}", file.0);
    }
}

#[test]
fn a_muted_netsplit_still_limits_fault_tolerance() {
    let report =
        diagnose_files(&pasted("health: HEALTH_OK\n  (muted: MON_NETSPLIT)\nmon: 3 daemons, quorum a,b,c (age 5m)"));
    assert!(report.quorum.text.contains("may not tolerate") && report.restart_plan.is_none(), "{report:#?}");
}

#[test]
fn the_restart_plan_does_not_rely_on_ok_to_stop() {
    let report = diagnose_files(&load("faults/healthy/ceph-s.txt.gz"));
    assert!(commands(&report).contains(&r#"timeout 20 ceph mon dump || echo "[exit status $?]""#));
    assert!(report.restart_plan.expect("a plan").steps[0].text.contains("`ok-to-stop` only counts monitors"));
}

#[test]
fn a_report_without_faults_says_what_was_checked() {
    let markdown = diagnose_files(&load_recording("fourth-added")).to_markdown(Lang::En);
    assert!(markdown.contains("log messages, earlier outages. Not checked: the contents"), "{markdown}");
    let markdown = diagnose_files(&load("faults/healthy/quorum_status.txt.gz")).to_markdown(Lang::En);
    assert!(markdown.contains("Not checked: monitor health checks, log messages"), "{markdown}");
}

#[test]
fn an_earlier_outage_is_not_called_normal() {
    let input = read(&load_recording("past-outage"));
    let options = Options::new(&input.evidence, Lang::En);
    let report = diagnose(&input.evidence, &options);
    let findings = super::agreement::json_findings(&input);
    let summary = findings[0]["text"].as_str().expect("a text");
    assert!(!summary.contains("normal") && !report.has_no_fault(), "{summary}");
}
