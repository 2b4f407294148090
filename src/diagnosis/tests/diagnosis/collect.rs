//! The collection scripts, and the diagnosis of the files that they write.
//!
//! `collected/` has the files that `tests/ceph/test_collection.py` collected from Ceph 16.2.15, with shortened logs.
//! `collected/mock` replays them through each installation method's tools.
// The scripts for monitor hosts need `timeout`.
#![cfg(target_os = "linux")]

use std::io::Write;
use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::{Path, PathBuf};
use std::process::{Command, Output};
use std::time::{Duration, UNIX_EPOCH};
use std::{env, fs};

use flate2::write::GzEncoder;
use monscope_core::text::Lang;
use monscope_diagnosis::shell::{Install, Method};

use super::{File, diagnose_files, faults_in, fixture_path, load, pasted, read};

const TOOLS: [&str; 9] =
    ["ceph", "microceph.ceph", "cephadm", "kubectl", "systemctl", "journalctl", "df", "ls", "tail"];
/// Each recording, with its quorum and its faults.
const RECORDINGS: [(&str, &str, &[&str]); 4] = [
    ("healthy", "abc", &[]),
    ("stopped", "ab", &["stopped c"]),
    ("hung", "ab", &["hung c"]),
    ("no-quorum", "", &["hung c", "stopped b"]),
];

fn new_install(method: Method) -> Install {
    Install { method, namespace: None }
}

fn create_empty_folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("collect").join(name);
    _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).expect("a temporary folder");
    folder
}

/// Sets up the mock host of `monitor`, and returns its home folder.
fn create_host(method: Method, recording: &Path, monitor: &str) -> PathBuf {
    let host = format!("{method:?}-{}-{monitor}", recording.file_name().expect("a name").to_string_lossy());
    let (bin, home) = (create_empty_folder(&format!("{host}/bin")), create_empty_folder(&format!("{host}/home")));
    for tool in TOOLS {
        symlink(fixture_path("collected/mock"), bin.join(tool)).expect("a link");
    }
    home
}

/// Runs the script on a new mock host, and returns the files that it wrote.
fn collect(method: Method, recording: &Path, monitor: &str) -> (Output, Vec<File>) {
    run_script(method, recording, monitor, &create_host(method, recording, monitor))
}

fn run_script(method: Method, recording: &Path, monitor: &str, home: &Path) -> (Output, Vec<File>) {
    let bin = home.with_file_name("bin");
    // The script expects Ceph's log paths, which have no spaces. The path of the checkout may have some.
    let link = home.with_file_name("recording");
    _ = fs::remove_file(&link);
    symlink(recording, link).expect("a link");
    let script = new_install(method).collection_script();
    // The shell into which the script is pasted must keep its umask.
    let output = Command::new("sh")
        .args(["-c", &format!("umask 022\n{script}\nstatus=$?; [ $(umask) = 0022 ] && exit $status")])
        .current_dir(home)
        .env("PATH", format!("{}:{}", bin.display(), env::var("PATH").expect("PATH is set")))
        .env("RECORDING", "../recording")
        .env("MONITOR", monitor)
        .output()
        .expect("a shell");
    (output, load(&home.to_string_lossy()))
}

fn collect_text(method: Method, recording: &Path, monitor: &str) -> String {
    let (output, files) = collect(method, recording, monitor);
    assert!(output.status.success() && output.stderr.is_empty(), "{output:?}");
    let [(name, bytes)] = &files[..] else { panic!("expected one file, found {}", files.len()) };
    assert_eq!(
        String::from_utf8_lossy(&output.stdout),
        format!("Wrote {name}. Read it before you share it: masking can miss a secret.\n")
    );
    let text = String::from_utf8_lossy(bytes).into_owned();
    assert!(!text.contains("unexpected command"), "{text}");
    text
}

fn assert_diagnoses(method: Method, files_of: impl Fn(&str) -> Vec<File>) {
    for (recording, quorum, expected) in RECORDINGS {
        let files = files_of(&format!("collected/{recording}"));
        let (input, report) = (read(&files), diagnose_files(&files));
        assert!(input.problems.is_empty(), "{recording}: {:?}", input.problems);
        assert_eq!(input.evidence.install.method, method, "{recording}");
        let state = serde_json::to_value(report.quorum.state).expect("JSON");
        assert_eq!(state, if quorum.is_empty() { "lost" } else { "shown" }, "{recording}");
        assert_eq!(report.quorum.members.concat(), quorum, "{recording}");
        let mut faults = faults_in(&report);
        faults.sort();
        assert_eq!(faults, expected, "{recording}");
        assert_eq!(report.shows_no_fault, expected.is_empty(), "{recording}: {}", report.quorum.text);
        assert!(!report.to_markdown(Lang::En).contains("fresh status"), "{recording}: {:?}", report.notes);
    }
}

fn assert_script_works(method: Method, hosts: &[&str]) {
    assert_diagnoses(method, |recording| {
        let text = |monitor| collect_text(method, &fixture_path(recording), monitor);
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
fn the_script_collects_enough_evidence_with_packages() {
    assert_script_works(Method::Packages, &["a", "b", "c"]);
}

#[test]
fn the_script_collects_enough_evidence_with_cephadm() {
    assert_script_works(Method::Cephadm, &["a", "b", "c"]);
}

#[test]
fn the_script_collects_enough_evidence_with_rook() {
    assert_script_works(Method::Rook, &["a"]);
}

#[test]
fn the_script_collects_enough_evidence_with_microceph() {
    assert_script_works(Method::MicroCeph, &["a", "b", "c"]);
}

#[test]
fn the_script_collects_enough_evidence_with_proxmox() {
    assert_script_works(Method::Proxmox, &["a", "b", "c"]);
}

#[test]
fn only_the_owner_can_read_the_file() {
    for method in Method::ALL {
        let home = create_host(method, Path::new("private"), "a");
        let (output, files) = run_script(method, &fixture_path("collected/healthy"), "a", &home);
        let mode = fs::metadata(home.join(&files[0].0)).expect("a file").permissions().mode();
        assert!(output.status.success() && mode & 0o777 == 0o600, "{method:?}: {mode:o}");
    }
}

#[test]
fn a_host_without_monitors_gets_an_error_and_no_file() {
    for method in Method::ALL {
        let (output, files) = collect(method, &fixture_path("collected/healthy"), "");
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
set_mon_vals failed to set rgw_ldap_binddn = SECRET: Configuration option 'rgw_ldap_binddn' may not be modified
set_mon_vals unknown = SECRET (unrecognized option)
do_command 'config set' '{prefix=config set,val=[it's SECRET],var=rgw_ldap_secret}'
from='admin socket' entity='admin socket' cmd='config set' args=[name,SECRET]: dispatch
cmd=[{prefix=config-key set, key=name, val=SECRET}]: dispatch
send_reply mon_command_ack([{prefix=config set, name=mon_lease}]=-22 expected double, got: 'SECRET' v4)
command_reply(tid 5: -1 Parse error setting rgw_ldap_secret to 'SECRET' using injectargs
mon.a@0(leader).config refresh_config no change, {name=SECRET}
rgw_ldap_binddn = 'SECRET' (not observed, change may require restart)
podman login --password SECRET
{"registry_password": "a \"SECRET\""}
cannot reach https://user:SECRET@registry.example.com
00000000  53 45 43 52 45 54                                 |SECRET|
"#;
    const EVIDENCE: &str = r#"cmd=[{"prefix": "mon remove", "name": "c"}]: dispatch
from='admin socket' entity='admin socket' cmd='quorum exit' args=[]: dispatch
handle_command mon_command([{prefix=config-key set, key=field/0}] v 0) v1
cephx: verify_authorizer could not get service secret for service mon secret_id=2
mon.AQCEPHMON001@0(leader) e3 --keyring /etc/ceph/keyring
"#;
    let recording = create_empty_folder("secrets");
    fs::write(recording.join("monscope-a.txt"), format!("$ tail\n{SECRETS}{EVIDENCE}")).expect("a file");
    let text = collect_text(Method::Packages, &recording, "a");
    assert!(!text.contains("SECRET") && text.contains(EVIDENCE), "{text}");
}

#[test]
fn only_a_valid_namespace_enters_the_script() {
    for (namespace, expected) in [("openshift-storage", "openshift-storage"), ("x; echo", "NAMESPACE")] {
        let mut install = new_install(Method::Rook);
        install.namespace = Some(namespace.into());
        let script = install.collection_script();
        assert_eq!(script.matches(&format!("kubectl -n {expected} ")).count(), script.matches("kubectl").count());
    }
}

#[test]
fn earlier_files_are_kept_under_names_that_the_documented_pattern_excludes() {
    let home = create_host(Method::Packages, Path::new("repeated"), "c");
    let [first, second, third] = ["stopped", "hung", "healthy"]
        .map(|recording| run_script(Method::Packages, &fixture_path(&format!("collected/{recording}")), "c", &home).1);
    let name = &first[0].0;
    assert_eq!(third[1..], [(format!("{name}.1"), first[0].1.clone()), (format!("{name}.2"), second[0].1.clone())]);
    assert!(third[0].0 == *name && third[0].1 != second[0].1);
}

/// A log level and a message.
type LogEntry = (i8, &'static str);

const TIME: &str = "2036-03-01T10:00:00.000000+0000";
const ELECTION: LogEntry = (0, "log_channel(cluster) log [INF] : mon.c calling monitor election");
const VOTE: LogEntry = (5, "paxos.2).electionLogic(7) defer to 0");
const SECRET_SETTING: LogEntry =
    (-1, "set_mon_vals failed to set name = SECRET \"\nSECRET\n\n$ SECRET\n SECRET: not at runtime");
/// No pattern can recognize this secret.
const SECRET_DEBUG_MESSAGE: LogEntry = (5, "module SECRET\nSECRET");
const CRASH: LogEntry = (
    -1,
    "*** Caught signal (Aborted) **\n in thread 7f90bbb64cc0 thread_name:ceph-mon\n\n \
     1: (Paxos::commit_finish()+0x67) [0x7f90bb51c487]",
);

fn format_entries(prefix: &str, entries: &[LogEntry]) -> String {
    entries.iter().map(|(level, message)| format!("{prefix}{TIME} 7f90bbb64cc0 {level:2} {message}\n")).collect()
}

fn crash_dump_entries(debug_entries: usize) -> Vec<LogEntry> {
    [vec![SECRET_DEBUG_MESSAGE; debug_entries], vec![SECRET_SETTING, CRASH]].concat()
}

/// The log of a monitor that crashed at a raised debug level.
fn crash_log(prefix: &str, debug_entries: usize) -> String {
    format!(
        "{}--- begin dump of recent events ---\n{}--- end dump of recent events ---\n",
        format_entries(prefix, &[SECRET_SETTING, ELECTION, SECRET_DEBUG_MESSAGE, VOTE, CRASH]),
        format_entries(&format!("{prefix}    -1> "), &crash_dump_entries(debug_entries))
    )
}

/// Creates a recording in which mon.c is stopped and has only these logs, given from oldest to newest.
fn create_stopped_recording(name: &str, logs: &[(&str, &[u8])]) -> PathBuf {
    let folder = create_empty_folder(name);
    for (file, bytes) in load("collected/stopped") {
        let text = String::from_utf8_lossy(&bytes).replace("$ tail", "$ unused");
        fs::write(folder.join(file), text).expect("a file");
    }
    for ((file, bytes), seconds) in logs.iter().zip(1..) {
        let mut file = fs::File::create(folder.join(file)).expect("a file");
        file.write_all(bytes)
            .and_then(|()| file.set_modified(UNIX_EPOCH + Duration::from_secs(seconds)))
            .expect("a log");
    }
    folder
}

fn collect_crash(method: Method, recording: &Path) -> String {
    let text = collect_text(method, recording, "c");
    assert!(!text.contains("SECRET") && text.contains("\n# Omitted "), "{text}");
    let findings = diagnose_files(&pasted(&text)).findings;
    let title = "mon.c crashed: signal SIGABRT in `Paxos::commit_finish`";
    assert!(findings.iter().any(|finding| finding.title.starts_with(title)), "{recording:?}: {findings:?}");
    text
}

#[test]
fn a_crash_and_its_history_are_kept_without_the_dump() {
    let format_relayed = |line| format!("{TIME} host conmon[5]: {line}\n");
    // Ceph's own journal entries have no header, and journalctl indents their continuation lines.
    let format_direct =
        |(_, message): &LogEntry| format!("{TIME} host ceph-mon[7]: {}\n", message.replace('\n', "\n      "));
    for (name, method, file, log) in [
        ("file", Method::Packages, "ceph-mon.c.log", crash_log("", 10_000)),
        ("pod", Method::Rook, "journal", crash_log("debug ", 10_000)),
        ("relayed", Method::Cephadm, "journal", crash_log("debug ", 10_000).lines().map(format_relayed).collect()),
        (
            "direct",
            Method::Cephadm,
            "journal",
            [SECRET_SETTING, ELECTION, VOTE, CRASH]
                .iter()
                .chain(&crash_dump_entries(10_000))
                .map(format_direct)
                .collect(),
        ),
    ] {
        let text = collect_crash(method, &create_stopped_recording(name, &[(file, log.as_bytes())]));
        assert!(text.contains(ELECTION.1) && text.contains(VOTE.1), "{text}");
    }
}

#[test]
fn a_log_can_begin_anywhere_in_a_dump() {
    let log = format_entries("    -1> ", &crash_dump_entries(2));
    let lines: Vec<_> = log.split_inclusive('\n').collect();
    for start in 0..lines.len() - CRASH.1.lines().count() {
        let tail = lines[start..].concat();
        collect_crash(Method::Packages, &create_stopped_recording("cut", &[("ceph-mon.c.log", tail.as_bytes())]));
    }
}

#[test]
fn rotated_logs_are_read_until_there_are_enough_lines() {
    let log = format_entries("", &[(0, "filler"); 1_000]) + &crash_log("", 1);
    let mut encoder = GzEncoder::new(Vec::new(), flate2::Compression::fast());
    let compressed = encoder.write_all(log.as_bytes()).and_then(|()| encoder.finish()).expect("memory is writable");
    for method in [Method::Packages, Method::Cephadm, Method::MicroCeph] {
        for rotated in [("ceph-mon.c.log.2.gz", &compressed[..]), ("ceph-mon.c.log-20360302", log.as_bytes())] {
            let logs =
                [("ceph-mon.c.log.3", &b"ancient"[..]), rotated, ("ceph-mon.c.log.1", b""), ("ceph-mon.c.log", b"")];
            assert!(!collect_crash(method, &create_stopped_recording("rotated", &logs)).contains("ancient"));
        }
    }
}
