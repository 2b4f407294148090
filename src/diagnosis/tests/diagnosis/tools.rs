//! The commands for deployment tools, what they require, and the note that they have not been run.

use monscope_core::text::Lang;
use monscope_diagnosis::evidence::logs::TimeDefaults;
use monscope_diagnosis::findings::{NextStep, Options};
use monscope_diagnosis::report::{Report, diagnose};
use monscope_diagnosis::shell::Method;
use monscope_diagnosis::troubleshoot::{Outcome, Session};

use super::causes::fixtures;
use super::{File, commands, load, pasted, read};

const STATUS_WITHOUT_C: &str = "    mon: 3 daemons, quorum a,b (age 41m), out of quorum: c\n";
const HEALTHY_STATUS: &str = "    mon: 3 daemons, quorum a,b,c (age 41m)\n";
const STORE_MISSING: &str = "monitor data directory at '/var/lib/ceph/mon/ceph-c' does not exist: have you run 'mkfs'?";
const REMOVED: &str = "mon.c@-1(???) e14 not in monmap and have been in a quorum before; must have been removed";
const WRONG_KEY: &str = "mon.c@2(probing) e3 handle_auth_bad_method hmm, they didn't like 2 result (13)";
const NO_LOCATION: &str =
    "d attempted to join from d [v2:10.1.0.4:3300/0]; but lacks a crush_location for stretch mode";
const UNTESTED_NOTE: &str = "have not been run";
const NO_RECONCILE_LABEL: &str = "ceph.rook.io/do-not-reconcile";

fn diagnose_for_method(method: Method, files: &[File]) -> Report {
    let evidence = read(files).evidence;
    let mut options = Options::new(&evidence, Lang::En);
    options.install.method = method;
    diagnose(&evidence, &options)
}

fn diagnose_with_quorum(method: Method, message: &str) -> Report {
    diagnose_for_method(method, &pasted(&[STATUS_WITHOUT_C, message].concat()))
}

fn steps(report: &Report) -> impl Iterator<Item = &NextStep> {
    report.findings.iter().flat_map(|finding| &finding.next).chain(&report.next)
}

fn has_command(step: &NextStep, words: &str) -> bool {
    step.commands.iter().any(|command| command.contains(words))
}

/// A report for every cause, and for the rebuilds that need a quorum.
fn all_reports(method: Method) -> Vec<Report> {
    let rebuilds = [STORE_MISSING, REMOVED, WRONG_KEY].map(|message| pasted(&[STATUS_WITHOUT_C, message].concat()));
    let inputs = fixtures().map(|(_, files)| files).chain(rebuilds);
    inputs.map(|files| diagnose_for_method(method, &files)).collect()
}

#[test]
fn a_proxmox_rebuild_keeps_the_old_store_and_includes_its_prerequisites() {
    for message in [STORE_MISSING, REMOVED] {
        let report = diagnose_with_quorum(Method::Proxmox, message);
        let step = steps(&report).find(|step| has_command(step, "pveceph")).expect("a rebuild");
        let order = ["systemctl stop", "mv /var/lib/ceph/mon/ceph-c", "mkdir -p", "destroy c", "create --monid c"];
        assert_eq!(step.commands.len(), order.len());
        assert!(step.commands.iter().zip(order).all(|(command, words)| command.contains(words)), "{step:?}");
        assert!(step.text.contains("remove its address from `mon_host`") && step.text.contains("tiebreaker"));
    }
}

#[test]
fn rook_steps_account_for_the_operator_the_toolbox_and_pod_addresses() {
    let reports = all_reports(Method::Rook);
    for step in reports.iter().flat_map(steps) {
        if has_command(step, "--replicas=0") {
            let is_replacement = ["recreate it", "replace it"].iter().any(|words| step.text.contains(words));
            assert_eq!(step.commands[0].contains(&format!("{NO_RECONCILE_LABEL}=")), !is_replacement, "{step:?}");
            assert!(step.text.contains("10 minutes") && step.text.contains("volume claim"), "{step:?}");
        }
        assert_eq!(has_command(step, "rook-ceph-tools"), step.text.contains("toolbox"), "{step:?}");
        assert_eq!(has_command(step, "ping "), has_command(step, "POD_IP") && has_command(step, "-o wide"), "{step:?}");
    }
    for words in [&format!("{NO_RECONCILE_LABEL}="), "POD_IP"] {
        assert!(reports.iter().flat_map(steps).any(|step| has_command(step, words)), "{words}");
    }
    for report in &reports {
        let has_label_command =
            |suffix: &str| steps(report).any(|step| has_command(step, &format!("{NO_RECONCILE_LABEL}{suffix}")));
        assert_eq!(has_label_command("="), has_label_command("-"), "{report:?}");
    }
}

#[test]
fn cephadm_cluster_commands_run_on_an_admin_host() {
    for step in all_reports(Method::Cephadm).iter().flat_map(steps) {
        assert_eq!(has_command(step, "cephadm shell"), step.text.contains("`_admin`"), "{step:?}");
        assert!(!has_command(step, "orch daemon rm") || !step.text.contains("the host of"), "{step:?}");
    }
}

#[test]
fn keys_are_compared_by_hash_and_never_printed() {
    for method in Method::ALL {
        let report = diagnose_with_quorum(method, WRONG_KEY);
        let [quorum, own, _] = &report.findings[0].next[0].commands[..] else { panic!("{report:?}") };
        assert!(quorum.contains("ceph auth get mon. |") && own.contains("/keyring |"), "{quorum}\n{own}");
        assert!(quorum.ends_with("| sha256sum") && own.ends_with("| sha256sum"), "{quorum}\n{own}");
    }
}

#[test]
fn a_join_without_a_location_gets_the_commands_for_stretch_mode() {
    for method in Method::ALL {
        let report = diagnose_for_method(method, &pasted(&[HEALTHY_STATUS, NO_LOCATION].concat()));
        let text = format!("{:?}", report.findings[0].next);
        assert!(text.contains("--set-crush-location") && text.contains("mon set_new_tiebreaker d\""), "{text}");
    }
}

#[test]
fn diverged_stores_are_an_error_and_nothing_is_rebuilt() {
    let lines = "scrub mismatch\n mon.0 ScrubResult(keys {auth=7} crc {auth=1})\n mon.1 ScrubResult(keys {auth=7} crc";
    let report = diagnose_for_method(Method::Packages, &pasted(&[HEALTHY_STATUS, lines].concat()));
    assert_eq!(report.findings[0].title, "a scrub found that the stores of mon.a and mon.b differ");
    assert_eq!(report.findings[0].severity.label(Lang::En), "error");
    assert!(!report.shows_no_fault);
    assert!(steps(&report).all(|step| !step.changes_cluster));
}

#[test]
fn a_report_says_once_that_a_tools_commands_have_not_been_run() {
    for method in Method::ALL {
        for report in all_reports(method) {
            let expected = usize::from(method != Method::Packages && !commands(&report).is_empty());
            assert_eq!(report.notes.iter().filter(|note| note.contains(UNTESTED_NOTE)).count(), expected, "{report:?}");
            assert_eq!(report.to_markdown(Lang::En).matches(UNTESTED_NOTE).count(), expected);
        }
    }
}

#[test]
fn the_note_on_the_page_follows_the_selected_tool() {
    let mut session = Session::new(TimeDefaults::at_end_of(2026), Lang::En);
    session.begin_new_files();
    for (name, bytes) in load("cases/rook-operator-in-and-out.log") {
        session.reader().begin(&name);
        session.reader().feed(&bytes);
    }
    let Outcome::Case(case) = session.finish(|_| Vec::new()) else { panic!("expected a case") };
    for variant in [&case.named, &case.anonymous] {
        for (method, tool) in
            [(Method::Packages, None), (Method::Rook, Some("Rook")), (Method::Cephadm, Some("cephadm"))]
        {
            let notes = variant.report(method).notes.iter().filter(|note| note.contains(UNTESTED_NOTE));
            let tools: Vec<_> = notes.map(|note| note.split(' ').nth(3)).collect();
            assert_eq!(tools, Vec::from_iter(tool.map(Some)));
        }
    }
}
