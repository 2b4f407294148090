//! Tests of `monscope why` with folders and unusual files as input.

use std::fs;
use std::io::{self, Read};
use std::path::Path;
use std::process::Stdio;

use monscope_diagnosis::shell::{Install, Method};
use tempfile::tempdir;

use crate::{Output, capture, monscope};

const HEALTHY_STATUS: &str = "mon: 3 daemons, quorum a,b,c (age 5m)\n";

fn run_why(args: &str, folder: &Path) -> Output {
    capture(monscope(&format!("why {args}")).current_dir(folder))
}

fn write_file(folder: &Path, name: &str, text: &str) {
    let path = folder.join(name);
    fs::create_dir_all(path.parent().expect("a folder")).and_then(|()| fs::write(path, text)).expect("a new file");
}

#[test]
fn without_input_the_collection_script_goes_to_standard_error() {
    for (args, method) in [("why", Method::Packages), ("why --install rook", Method::Rook)] {
        let install = Install { method, namespace: None };
        let Output { status, stdout, stderr } = crate::run(args);
        let script = format!("\n{}\n", install.collection_script());
        assert!(status == 2 && stdout.is_empty() && stderr.contains(&script), "{stderr}");
    }
}

#[test]
fn conflicting_inputs_exit_with_status_1() {
    let folder = tempdir().expect("a folder");
    write_file(folder.path(), "monday/ceph-s.txt", HEALTHY_STATUS);
    write_file(folder.path(), "tuesday/mon_status.c.txt", "");
    let Output { status, stdout, .. } = run_why(".", folder.path());
    // Check the second line: when the quorum is unknown, the report starts with the conflict between the inputs.
    let verdict = stdout.lines().nth(1).unwrap_or_default();
    assert!(status == 1 && verdict.contains("monday") && verdict.contains("tuesday"), "{stdout}");
}

#[test]
fn multiple_cluster_folders_are_listed_in_the_error() {
    let folder = tempdir().expect("a folder");
    for digit in ["7", "8"] {
        write_file(
            folder.path(),
            &"11111111-2222-3333-4444-555555555555/ceph-s.txt".replace('1', digit),
            HEALTHY_STATUS,
        );
    }
    let Output { status, stderr, .. } = run_why(".", folder.path());
    assert!(status == 2 && stderr.contains("77777777") && stderr.contains("88888888"), "{stderr}");
    assert!(!stderr.contains("no files"), "{stderr}");
}

#[test]
#[cfg(unix)]
fn an_unreadable_subfolder_does_not_discard_the_others() -> io::Result<()> {
    use std::os::unix::fs::PermissionsExt;
    use std::os::unix::process::CommandExt;
    use std::process::Command;
    const NOBODY_ID: u32 = 65_534;

    let folder = tempdir()?;
    write_file(folder.path(), "logs/ceph-s.txt", HEALTHY_STATUS);
    let unreadable_dir = folder.path().join("logs/lost+found");
    fs::create_dir(&unreadable_dir)?;
    // Copy the binary, because the unprivileged user may lack access to the build folder. Use `cp` rather than
    // `fs::copy`: a process forked by another test could inherit the write handle, causing "Text file busy".
    let program = folder.path().join("monscope");
    assert!(Command::new("cp").arg(monscope("").get_program()).arg(&program).status()?.success());
    assert!(Command::new("chmod").args(["-R", "a+rX"]).arg(folder.path()).status()?.success());
    fs::set_permissions(&unreadable_dir, fs::Permissions::from_mode(0o000))?;
    let mut command = Command::new(program);
    // Root ignores permissions, so run as an unprivileged user if the folder is still readable.
    if fs::read_dir(&unreadable_dir).is_ok() {
        command.uid(NOBODY_ID).gid(NOBODY_ID);
    }
    let Output { status, stdout, stderr } = capture(command.args(["why", "logs"]).current_dir(folder.path()));
    fs::remove_dir(unreadable_dir)?;
    assert!(status == 2 && stdout.starts_with("Quorum: 3 of 3") && stderr.contains("lost+found"), "{stderr}");
    Ok(())
}

#[test]
fn binary_input_is_rejected_without_reading_it_all() {
    let mut command = monscope("why -");
    let mut child = command.stdin(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("the CLI starts");
    let write_result = io::copy(&mut io::repeat(0).take(1 << 30), &mut child.stdin.take().expect("a pipe"));
    let Output { status, stderr, .. } = child.wait_with_output().expect("the CLI ends").into();
    assert!(write_result.is_err() && status == 2 && stderr.contains("not text"), "{stderr}");
}

#[test]
fn a_period_without_log_lines_is_noted() {
    let folder = tempdir().expect("a folder");
    write_file(folder.path(), "ceph-s.txt", HEALTHY_STATUS);
    write_file(
        folder.path(),
        "ceph-mon.a.log",
        "2026-03-01T10:00:00.000+0000 7f1c2a7fc640  1 mon.a@0(leader) e3 tick\n",
    );
    let reports_unused_logs =
        |since| run_why(&format!(". --since {since}"), folder.path()).stdout.contains("the logs were not used");
    assert_eq!([reports_unused_logs("2026-03-01"), reports_unused_logs("2026-03-02")], [false, true]);
}

#[test]
fn an_anonymized_report_keeps_its_notes_and_redirected_output_has_no_real_names() {
    let folder = tempdir().expect("a folder");
    write_file(folder.path(), "ceph-s.txt", "mon: 3 daemons, quorum oak,elm,fir (age 5m)\n");
    let election_message = "mon.oak calling monitor election";
    write_file(
        folder.path(),
        "a.log",
        &format!("2026-03-01 10:00:00.000 7f1c2a7fc640  0 log_channel(cluster) log [INF] : {election_message}\n"),
    );
    let Output { stdout, stderr, .. } = run_why(". --anonymize", folder.path());
    assert!(stdout.contains("is anonymized") && stdout.contains("UTC is assumed"), "{stdout}");
    assert!(!stdout.contains("oak") && !stderr.contains("oak"), "{stdout}{stderr}");
}

#[test]
fn redirected_warnings_and_errors_are_anonymized() {
    let folder = tempdir().expect("a folder");
    let status = |fsid_digit: u8| {
        format!("cluster:\n  id: {fsid_digit}f1c6f0e-0b5d-4e0a-9c1b-2f6d1a7e8b90\nservices:\n  {HEALTHY_STATUS}")
    };
    write_file(folder.path(), "oak-status.txt", &status(1));
    write_file(folder.path(), "oak-other.txt", &status(2));
    write_file(folder.path(), "oak-notes.txt", "Hello\n");
    write_file(folder.path(), "oak-scenario.txt", "monitors 3\nat 1s kill oak\n");
    write_file(folder.path(), "oak-site/monscope-figure-app_bg.wasm", "");

    for (inputs, expected) in [
        ("oak-status.txt oak-notes.txt", "warning: file2: "),
        ("oak-status.txt oak-other.txt", "file2: this file and file1 are from different clusters"),
        ("oak-status.txt oak-missing.txt", "cannot read `REDACTED`"),
        ("oak-scenario.txt", "error: file1: line 2"),
        ("oak-site", "contains no files"),
    ] {
        assert!(run_why(inputs, folder.path()).stderr.contains("oak"), "{inputs}");
        let Output { stdout, stderr, .. } = run_why(&format!("{inputs} --anonymize"), folder.path());
        assert!(stderr.contains(expected) && !stderr.contains("oak") && !stdout.contains("oak"), "{stdout}{stderr}");
    }
}

#[test]
fn the_report_says_when_its_commands_assume_packages() {
    let has_note =
        |args| crate::stdout_of(&format!("why ../../../../tests/diagnosis/cases/{args}")).contains("assume packages");
    assert!(has_note("cephadm-status-gets-package-commands.txt"));
    assert!(!has_note("cephadm-status-gets-package-commands.txt --install packages"));
    assert!(!has_note("debug-pod-becomes-a-monitor.txt"));
}

#[test]
fn simulating_an_outdated_status_gets_a_warning() {
    let warns =
        |path| crate::run(&format!("run ../../../../tests/diagnosis/{path}")).stderr.contains("may have changed");
    assert!(warns("watch/peon-returns.txt") && !warns("watch/healthy.txt"));
}

#[test]
fn a_renamed_embed_folder_is_skipped_with_one_note() {
    let folder = tempdir().expect("a folder");
    write_file(folder.path(), "ceph-s.txt", HEALTHY_STATUS);
    write_file(folder.path(), "lib/monscope-figure-app_bg.wasm", "\0asm");
    write_file(folder.path(), "lib/manual/errors.html", "mon.a is very low on available space");
    let Output { status, stdout, stderr } = run_why(".", folder.path());
    assert_eq!((status, stdout), (0, run_why("ceph-s.txt", folder.path()).stdout));
    assert!(stderr.lines().count() == 1 && stderr.contains("skipping monscope's own files"), "{stderr}");
}

#[test]
fn a_journal_is_read_in_the_zone_of_the_log_also_in_a_period() {
    let journal = "Mar 01 11:30:00 a systemd[1]: ceph-mon@a.service: Main process exited, code=killed, status=9/KILL\n";
    let log = "2026-03-01T10:00:00.100-0500 7f1c2a7fc640  0 log_channel(cluster) log [INF] : mon.a is new leader, mons \
        a,b,c in quorum (ranks 0,1,2)\n";
    let folder = tempdir().expect("a folder");
    write_file(folder.path(), "journal.txt", journal);
    write_file(folder.path(), "mon.log", log);
    for (period, is_down) in [("", true), ("--since 2026-03-01T14:00", true), ("--until 2026-03-01T16:00", false)] {
        for output in [
            run_why(&format!("journal.txt mon.log {period}"), folder.path()),
            run_why(&format!("mon.log journal.txt {period}"), folder.path()),
            crate::run_with_stdin(&format!("why {period}"), &format!("{journal}{log}")),
        ] {
            assert_eq!(output.stdout.contains("mon.a is not running"), is_down, "{period}: {output:?}");
            assert_eq!(output.stdout.contains("status=9/KILL"), is_down, "{period}: {output:?}");
            assert!(output.stdout.contains("-05:00 is assumed"), "{period}: {output:?}");
        }
    }
}

#[test]
#[cfg(unix)]
fn input_that_was_not_read_is_named_in_every_format() {
    let folder = tempdir().expect("a folder");
    write_file(folder.path(), "ceph-s.txt", HEALTHY_STATUS);
    write_file(folder.path(), "notes.txt", "mon.b does not answer");
    write_file(folder.path(), "linked/ceph-s.txt", HEALTHY_STATUS);
    std::os::unix::fs::symlink("gone", folder.path().join("linked/logs")).expect("a link");

    for (inputs, unread_name, expected_status) in
        [("ceph-s.txt missing.log", "missing.log", 2), ("ceph-s.txt notes.txt", "notes.txt", 0), ("linked", "logs", 0)]
    {
        for format in ["text", "json", "markdown"] {
            let Output { status, stdout, .. } = run_why(&format!("{inputs} --format {format}"), folder.path());
            assert!(status == expected_status && stdout.contains(&format!("of {unread_name}")), "{stdout}");
            assert!(!stdout.contains("tolerate") && !stdout.contains("ok-to-stop"), "{stdout}");
        }
    }
}
