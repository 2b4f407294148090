//! Tests how `monscope lab` starts and stops processes, with a script in place of `ceph-mon`.

use std::process::{Command, Stdio};
use std::time::Duration;
use std::{fs, thread};

use rustix::process::{Pid, Signal, kill_process};
use tempfile::TempDir;

use crate::{capture, monscope, parse_json_lines, run_with_stdin};

/// A temporary folder in which `monscope lab` runs with a stub `ceph-mon`.
struct LabFixture(TempDir);

impl LabFixture {
    fn new() -> Self {
        Self(tempfile::Builder::new().prefix("odd $name; #").tempdir().expect("a folder"))
    }

    fn command(&self, args: &str) -> Command {
        let mut command = monscope(&format!("lab --ceph lab/bin {args}"));
        command.env("TMPDIR", self.0.path()).env("RECORD", self.0.path().join("record"));
        command
    }

    fn recorded_invocations(&self) -> String {
        fs::read_to_string(self.0.path().join("record")).unwrap_or_default()
    }

    /// Returns the `ps` state letter of each process whose working directory is in the lab's folder.
    fn process_states(&self) -> Vec<char> {
        let processes = fs::read_dir("/proc").expect("/proc exists").flatten().map(|entry| entry.path());
        let lab_processes = processes
            .filter(|proc_dir| fs::read_link(proc_dir.join("cwd")).is_ok_and(|cwd| cwd.starts_with(self.0.path())));
        lab_processes
            .filter_map(|proc_dir| fs::read_to_string(proc_dir.join("stat")).ok()?.rsplit_once(") ")?.1.chars().next())
            .collect()
    }

    fn wait_until_clean(&self) {
        let list_files = || fs::read_dir(self.0.path()).expect("the folder").flatten();
        wait_until(|| self.process_states().is_empty() && list_files().all(|file| file.file_name() == "record"));
    }
}

#[track_caller]
fn wait_until(is_done: impl Fn() -> bool) {
    assert!((0..3_000).inspect(|_| thread::sleep(Duration::from_millis(20))).any(|_| is_done()), "timed out");
}

#[test]
fn no_process_or_folder_outlives_a_signal() {
    for (signal, exit_code) in [(Signal::INT, Some(130)), (Signal::TERM, None), (Signal::KILL, None)] {
        let lab = LabFixture::new();
        let mut child = lab.command("lab/paused.txt --until 5m").stderr(Stdio::null()).spawn().expect("a process");
        wait_until(|| lab.process_states().contains(&'T'));
        kill_process(Pid::from_child(&child), signal).expect("the lab is running");
        assert_eq!(child.wait().expect("the lab exits").code(), exit_code);
        lab.wait_until_clean();
    }
}

#[test]
fn a_run_ignores_the_environment_and_never_overwrites_logs() {
    let (lab, out_dir) = (LabFixture::new(), LabFixture::new());
    let mut command = lab.command("lab/idle.txt --until 1s --out");
    command.arg(out_dir.0.path()).env("CEPH_CONF", "production.conf").env("CEPH_ARGS", "--cluster production");
    let output = capture(&mut command);
    assert!(output.stdout.contains("epoch 3: leader mon.a, quorum a"), "{output:?}");
    assert!(output.stdout.contains("which shifted later times by "), "{output:?}");
    assert!(
        lab.recorded_invocations().starts_with("--conf ceph.conf -i a -f\n")
            && !lab.recorded_invocations().contains("CEPH_")
    );
    lab.wait_until_clean();
    let replay = capture(monscope("run --format text").arg(out_dir.0.path().join("replay.txt")));
    assert!(replay.stdout.contains("Real Ceph 1.2.3: active leader: mon.a"), "{replay:?}");
    let replay_text = fs::read_to_string(out_dir.0.path().join("replay.txt")).expect("the replay was written");
    let edited = run_with_stdin("run - --format text", &format!("{replay_text}\nat 900ms kill a"));
    assert_eq!((replay.stderr.as_str(), edited.status), ("", 0));
    assert!(edited.stderr.contains("The scenario has changed since the real run"), "{edited:?}");

    let rerun = capture(&mut command);
    assert!(rerun.status == 2 && rerun.stderr.contains("ceph-mon.a.log`: the file already exists"), "{rerun:?}");
}

#[test]
fn the_report_can_be_json() {
    let lab = LabFixture::new();
    let output = capture(&mut lab.command("lab/idle.txt --until 1s --format json"));
    let report = &parse_json_lines(&output.stdout)[0];
    assert!(report["real"]["version"] == "1.2.3" && report["real"]["victories"][0]["leader"] == "a", "{report}");
    for field in ["agrees", "warnings", "simulated", "steps", "expectations"] {
        assert!(!report[field].is_null(), "{field}: {report}");
    }
    lab.wait_until_clean();
}

#[test]
fn a_monitor_that_exits_fails_the_run() {
    let lab = LabFixture::new();
    let output = capture(lab.command("lab/idle.txt").env("LIFETIME", "0"));
    let expected_error = "did not finish: mon.a exited unexpectedly (exit status: 134); FAILED ceph_assert(stub)";
    assert!(output.status == 1 && output.stdout.contains(expected_error), "{output:?}");
    lab.wait_until_clean();
}

#[test]
fn errors_are_reported_before_a_monitor_starts() {
    let lab = LabFixture::new();
    for (args, error) in [
        ("clock-skew", "line 7: the lab does not support the action `clock 2 +8s`"),
        ("leader-dies --ceph logs", "install the packages ceph-mon and ceph-base"),
        ("leader-dies --open --port 0 --no-browser", "built without the page"),
        ("leader-dies --out cluster.txt", "cannot write"),
    ] {
        let output = capture(lab.command(args).env("MONSCOPE_FIXTURE", "no-page"));
        assert!(output.status == 2 && output.stderr.contains(error), "{output:?}");
    }
    assert_eq!(lab.recorded_invocations(), "");
}
