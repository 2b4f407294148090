//! The fsid in the commands for cephadm, whose units are named `ceph-FSID@mon.NAME`.

use monscope_core::text::Lang;
use monscope_diagnosis::findings::Options;
use monscope_diagnosis::report::{diagnose, full_reports};
use monscope_diagnosis::shell::Method;

use super::{File, commands, load, pasted, read};

const FSID: &str = "7d1e44aa-90c2-4b1f-a3de-55aa12bc9e01";

fn load_case(names: &[&str]) -> Vec<File> {
    names.iter().flat_map(|name| load(&format!("inputs/oom-kill/{name}"))).collect()
}

fn cephadm_commands(files: &[File], is_anonymized: bool) -> String {
    let mut evidence = read(files).evidence;
    if is_anonymized {
        evidence.anonymize();
    }
    evidence.install.method = Method::Cephadm;
    commands(&diagnose(&evidence, &Options::new(&evidence, Lang::En))).join("\n")
}

#[test]
fn the_fsid_stays_known_when_files_are_added() {
    for names in [
        &["status.txt"][..],
        &["journal.txt"],
        &["status.txt", "journal.txt"],
        &["status.txt", "peer.log"],
        &["journal.txt", "peer.log"],
        &["status.txt", "journal.txt", "peer.log"],
        &["peer.log", "journal.txt", "status.txt"],
    ] {
        let named = cephadm_commands(&load_case(names), false);
        assert!(named.contains(&format!("ceph-{FSID}@mon.n1")) && !named.contains("FSID"), "{names:?}: {named}");
        let anonymized = cephadm_commands(&load_case(names), true);
        assert!(!anonymized.contains(FSID), "{names:?}: {anonymized}");
    }
}

#[test]
fn the_fsid_is_not_guessed_from_units_of_two_clusters() {
    let leftover_unit = pasted("ceph-11111111-2222-3333-4444-555555555555@mon.n1.service  loaded  inactive  dead");
    let commands = cephadm_commands(&[load_case(&["journal.txt"]), leftover_unit].concat(), false);
    assert!(commands.contains("ceph-FSID@mon.n1"), "{commands}");
}

#[test]
fn the_commands_for_events_have_the_fsid_too() {
    let unit = pasted(&format!("ceph-{FSID}@mon.a.service  loaded  active  running"));
    let input = read(&[load("faults/leader-killed/ceph-mon.b.log.gz"), unit].concat());
    let options = Options::new(&input.evidence, Lang::En);
    let [report] = full_reports(&input, &options, [Method::Cephadm]);
    let lines: String = report.log_lines(&input.run, &options).collect();
    assert!(lines.contains(FSID) && !lines.contains("FSID"), "{lines}");
}
