//! The collection scripts, and the diagnosis of the files that they write.
//!
//! `collected/` has the files that `tests/ceph/test_collection.py` collected from Ceph 16.2.15, with shortened logs.
//! `collected/mock` replays them through each installation method's tools.
#![cfg(unix)]

use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};
use std::{env, fs};

use monscope_core::diagnosis::{Install, Method};

use super::{File, faults_in, load, path, read, report};

const TOOLS: [&str; 9] =
    ["ceph", "microceph.ceph", "cephadm", "kubectl", "systemctl", "journalctl", "df", "ls", "tail"];
/// Each recording, with its quorum and its faults.
const RECORDINGS: [(&str, &str, &[&str]); 4] = [
    ("healthy", "abc", &[]),
    ("stopped", "ab", &["stopped c"]),
    ("hung", "ab", &["hung c"]),
    ("no-quorum", "", &["hung c", "stopped b"]),
];

fn install(method: Method) -> Install {
    let mut install = Install::default();
    install.method = method;
    install
}

fn empty_folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("collect").join(name);
    _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).expect("a temporary folder");
    folder
}

/// Runs the script on the mock host of `monitor`, and returns the files that it wrote.
fn collect(method: Method, recording: &Path, monitor: &str) -> (Output, Vec<File>) {
    let host = format!("{method:?}-{}-{monitor}", recording.file_name().expect("a name").to_string_lossy());
    let (bin, home) = (empty_folder(&format!("{host}/bin")), empty_folder(&format!("{host}/home")));
    for tool in TOOLS {
        symlink(path("collected/mock"), bin.join(tool)).expect("a link");
    }
    let output = Command::new("sh")
        .args(["-c", &install(method).collection_script()])
        .current_dir(&home)
        .env("PATH", format!("{}:{}", bin.display(), env::var("PATH").expect("PATH is set")))
        .env("RECORDING", recording)
        .env("MONITOR", monitor)
        .output()
        .expect("a shell");
    (output, load(&home.to_string_lossy()))
}

fn collect_text(method: Method, recording: &Path, monitor: &str) -> String {
    let (output, files) = collect(method, recording, monitor);
    assert!(output.status.success() && output.stderr.is_empty(), "{output:?}");
    let [(name, bytes)] = &files[..] else { panic!("{} files", files.len()) };
    assert_eq!(String::from_utf8_lossy(&output.stdout), format!("Wrote {name}\n"));
    let text = String::from_utf8_lossy(bytes).into_owned();
    assert!(!text.contains("unexpected command"), "{text}");
    text
}

fn assert_diagnoses(method: Method, files_of: impl Fn(&str) -> Vec<File>) {
    for (recording, quorum, expected) in RECORDINGS {
        let files = files_of(&format!("collected/{recording}"));
        let (input, report) = (read(&files), report(&files));
        assert!(input.problems.is_empty(), "{recording}: {:?}", input.problems);
        assert_eq!(input.evidence.install.method, method, "{recording}");
        let state = serde_json::to_value(report.quorum.state).expect("JSON");
        assert_eq!(state, if quorum.is_empty() { "lost" } else { "shown" }, "{recording}");
        assert_eq!(report.quorum.members.concat(), quorum, "{recording}");
        let mut faults = faults_in(&report);
        faults.sort();
        assert_eq!(faults, expected, "{recording}");
    }
}

fn assert_script_works(method: Method, hosts: &[&str]) {
    assert_diagnoses(method, |recording| {
        let text = |monitor| collect_text(method, &path(recording), monitor);
        hosts.iter().zip(1..).map(|(monitor, n)| (format!("monscope-host{n}.txt"), text(monitor).into())).collect()
    });
}

#[test]
fn real_files_are_diagnosed() {
    assert_diagnoses(Method::Packages, load);
}

#[test]
fn real_files_are_diagnosed_as_one_paste() {
    assert_diagnoses(Method::Packages, |recording| {
        vec![("paste".into(), load(recording).into_iter().flat_map(|(_, bytes)| bytes).collect())]
    });
}

#[test]
fn packages() {
    assert_script_works(Method::Packages, &["a", "b", "c"]);
}

#[test]
fn cephadm() {
    assert_script_works(Method::Cephadm, &["a", "b", "c"]);
}

#[test]
fn rook() {
    assert_script_works(Method::Rook, &["a"]);
}

#[test]
fn microceph() {
    assert_script_works(Method::MicroCeph, &["a", "b", "c"]);
}

#[test]
fn proxmox() {
    assert_script_works(Method::Proxmox, &["a", "b", "c"]);
}

#[test]
fn a_host_without_monitors_gets_an_error_and_no_file() {
    for method in Method::ALL {
        let (output, files) = collect(method, &path("collected/healthy"), "");
        assert_eq!(String::from_utf8_lossy(&output.stderr), "No monitors were found.\n", "{method:?}");
        assert!(!output.status.success() && files.is_empty(), "{method:?}");
    }
}

#[test]
fn secrets_are_masked_and_evidence_is_kept() {
    const SECRETS: &str = r#"key: AQBvaBFZAAAAABAA9VHgwCg3rWSECRETX8KL01A==
{"key":"AgBvaBFZAAAAACAA9VHg\/Cg3r\u002bn8SECRET8KL01A\u003d"}
error setting modifier for [mon.] type=key val=not SECRET: Malformed input
auth: failed to decode key 'SECRET'
ceph-mon --key=SECRET
cmd=[{"prefix":"config-key set","key":"mgr/cephadm/ssh_identity_key","val":"SECRET"}]: dispatch
handle_command mon_command({"password": "SECRET", "prefix": "dashboard ac-user-create"} v 0)
"#;
    const EVIDENCE: &str = r#"cmd=[{"prefix": "mon remove", "name": "c"}]: dispatch
from='admin socket' entity='admin socket' cmd='quorum exit' args=[]: dispatch
mon.AQCEPHMON001@0(leader) e3 --keyring /etc/ceph/keyring
"#;
    let recording = empty_folder("secrets");
    fs::write(recording.join("monscope-a.txt"), format!("$ tail\n{SECRETS}{EVIDENCE}")).expect("a file");
    let text = collect_text(Method::Packages, &recording, "a");
    assert!(!text.contains("SECRET") && text.contains(EVIDENCE), "{text}");
}

#[test]
fn only_a_valid_namespace_enters_the_script() {
    for (namespace, expected) in [("openshift-storage", "openshift-storage"), ("x; echo", "NAMESPACE")] {
        let mut install = install(Method::Rook);
        install.namespace = Some(namespace.into());
        let script = install.collection_script();
        assert_eq!(script.matches(&format!("kubectl -n {expected} ")).count(), script.matches("kubectl").count());
    }
}
