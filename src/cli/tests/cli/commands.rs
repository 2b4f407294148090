//! Tests of command behavior that snapshot transcripts cannot cover.

use std::fs::{self, File};
use std::io;

use serde_json::Value;

use crate::{STATUS_PATH, capture, monscope, run, run_with_stdin, stdout_of};

/// Parses one line of `text` as JSON. `index` counts from the end, so 0 is the last line.
fn json_line_from_end(text: &str, index: usize) -> Value {
    serde_json::from_str(text.lines().nth_back(index).expect("enough lines")).expect("JSON")
}

#[test]
fn equivalent_spellings_give_the_same_output() {
    let expected = stdout_of("run lone-monitor --until 120s");
    for args in
        ["--until=2m --", "--until 120000ms", "--until 1m60s", "--until 2.0m --format json", "--until 1s --until 2m"]
    {
        assert_eq!(stdout_of(&format!("run {args} lone-monitor")), expected, "{args}");
    }
    assert_eq!(stdout_of("run lone-monitor --until 1h30m"), stdout_of("run lone-monitor --until 90m"));
    assert_eq!(stdout_of("run --log logs/mon.b.log --log logs/mon.c.log"), stdout_of("run logs --log"));
    for args in ["help", "-h"] {
        assert_eq!(stdout_of(args), stdout_of("--help"), "{args}");
    }
}

#[test]
fn help_for_an_unknown_command_is_a_usage_error() {
    for args in ["help me", "help run me"] {
        let output = run(args);
        assert_eq!((output.status, output.stdout.as_str()), (2, ""), "{args}");
        assert!(output.stderr.starts_with("error: unrecognized subcommand 'me'"), "{args}: {}", output.stderr);
    }
}

#[test]
fn invalid_arguments_give_exit_status_2() {
    for args in [
        "run missing.txt",
        "picture",
        "picture no-such-story",
        "picture leader-dies --at noon",
        "picture leader-dies --size big",
    ] {
        let output = run(args);
        assert!(output.status == 2 && output.stdout.is_empty() && output.stderr.starts_with("error: "), "{output:?}");
    }
}

#[test]
fn a_run_ends_30_seconds_after_the_last_scripted_time() {
    assert_eq!(json_line_from_end(&run("run late-expectation.txt").stdout, 0)["at_ms"], 100_000.0);
    assert_eq!(json_line_from_end(&stdout_of("run flapping.txt"), 0)["at_ms"], 220_000.0);
}

#[test]
fn expectations_are_not_checked_after_the_message_limit_stops_a_run() {
    let output = run("run too-many-messages.txt --until 1000s").stdout;
    assert_eq!(json_line_from_end(&output, 0)["at_ms"], 70_000.0);
    assert_eq!(json_line_from_end(&output, 0)["limit_reached"], "messages_in_flight");
    assert_eq!(json_line_from_end(&output, 1).get("met"), Some(&Value::Null));
}

#[test]
fn a_message_loop_stops_with_an_error_that_names_the_limit() {
    let output = run("run message-loop.txt --format text");
    assert!(output.stderr.contains("events in one simulated second"), "{}", output.stderr);
    assert!(output.stderr.contains("skipped `expect at 20s serving`") && output.status == 1, "{}", output.stderr);
}

#[test]
fn missing_page_error_suggests_a_fix() {
    for args in ["--no-browser", "--no-browser leader-dies", "embed out", "embed --figures out", "embed --sphinx out"] {
        let output = capture(monscope(args).env("MONSCOPE_FIXTURE", "no-page"));
        assert_eq!((output.status, output.stderr.as_str()), (2, "error: built without the page\nhelp: rebuild it\n"));
    }
}

#[test]
fn a_missing_log_is_an_error_but_the_others_are_analyzed() {
    let output = run("run --log missing.log logs");
    assert_eq!((output.status, output.stdout), (2, stdout_of("run --log logs")));
    assert!(output.stderr.starts_with("error: cannot read `missing.log`"));
}

#[test]
fn why_reads_several_files_as_one_input() {
    let monmap_path = STATUS_PATH.replace("mon_status", "mon_dump");
    assert_eq!(run(&format!("why {monmap_path} {STATUS_PATH}")).stdout, stdout_of(&format!("why {STATUS_PATH}")));
    assert_eq!(run(&format!("why {STATUS_PATH} missing.json")).status, 2);
}

const FAULTS_DIR: &str = "../../../../tests/diagnosis/faults";

#[test]
fn why_reads_standard_input_and_succeeds_only_if_it_shows_a_quorum() {
    for (input, status) in [
        (include_str!("../../../../tests/pasted/mon_status.leader_down.json"), 0),
        (include_str!("../../../../tests/pasted/mon_status.no_quorum.json"), 1),
        (include_str!("../../../../tests/pasted/mon_dump.txt"), 1),
        ("Two eggs, and some milk.\n", 2),
        ("", 2),
    ] {
        for args in ["why", "why -"] {
            assert_eq!(run_with_stdin(args, input).status, status, "{args}: {input}");
        }
    }
}

#[test]
#[cfg(unix)]
fn why_reads_an_archive_from_a_file_or_from_standard_input() -> io::Result<()> {
    let archive = tempfile::Builder::new().suffix(".tar.gz").tempfile()?;
    let mut tar = std::process::Command::new("tar");
    tar.current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/diagnosis/faults"));
    assert!(tar.arg("-czf").arg(archive.path()).arg("majority-killed").status()?.success());

    let from_folder = run(&format!("why {FAULTS_DIR}/majority-killed"));
    let from_file = capture(monscope("why").arg(archive.path()));
    let from_stdin = capture(monscope("why -").stdin(File::open(&archive)?));
    for output in [from_file, from_stdin] {
        assert_eq!((output.status, output.stdout.lines().next()), (1, from_folder.stdout.lines().next()));
    }
    Ok(())
}

#[test]
fn run_log_reads_standard_input() {
    let output = run_with_stdin("run --log - --zone +02:00", include_str!("../data/logs/mon.b.log"));
    let from_file = stdout_of("run --log logs/mon.b.log --zone +02:00");
    assert!(from_file.starts_with(r#"{"election":{"at":"2026-11-23T01:24:"#), "{from_file}");
    assert_eq!((output.status, output.stdout.lines().next()), (0, from_file.lines().next()));
}

#[test]
fn why_warns_about_an_unrecognized_file_beside_usable_input() {
    let output = run(&format!("why {STATUS_PATH} ../../Cargo.toml"));
    assert!(
        output.status == 0 && output.stderr.starts_with("warning: ") && output.stderr.contains("Cargo.toml"),
        "{output:?}"
    );
    assert_eq!(run("why ../../Cargo.toml").status, 2);
}

#[test]
fn why_prints_json_and_anonymizes_every_format() {
    let report: Value =
        serde_json::from_str(&stdout_of(&format!("why --format json {FAULTS_DIR}/changed-address"))).expect("JSON");
    assert_eq!(
        (&report["quorum"]["leader"], &report["findings"][0]["cause"]),
        (&"a".into(), &"address_missing".into())
    );
    for format in ["text", "json", "markdown"] {
        let args = format!("why --format {format} {FAULTS_DIR}/changed-address");
        let original = stdout_of(&args);
        let anonymized = stdout_of(&format!("{args} --anonymize --install cephadm"));
        assert!(original.contains("10.0.0.13") && anonymized.contains("192.0.2."), "{anonymized}");
        assert!(
            ["10.0.0.", "408c2882", "ceph-mon.c.log"].iter().all(|secret| !anonymized.contains(secret)),
            "{anonymized}"
        );
    }
}

#[test]
fn why_uses_the_namespace_in_its_commands_unless_it_anonymizes() {
    let args = format!("why {FAULTS_DIR}/majority-killed --install rook --namespace our-storage");
    assert!(run(&args).stdout.contains("-n our-storage"));
    let anonymized = run(&format!("{args} --anonymize")).stdout;
    assert!(anonymized.contains("kubectl") && !anonymized.contains("our-storage"), "{anonymized}");
}

#[test]
fn why_limits_the_logs_to_a_period() {
    let base_args = format!("why {FAULTS_DIR}/changed-address/ceph-mon.c.log.gz");
    assert!(run(&format!("{base_args} --until 2026-12-25")).stdout.contains("cannot bind"));
    assert!(run(&format!("{base_args} --since 2026-12-25T02:28 --zone +02:00")).stdout.contains("02:28:49 +02:00"));
    for args in
        ["--since 2026-12-26", "--until 2026-12-25T00:20", "--since soon", "--since 2026-12-26 --until 2026-12-24"]
    {
        assert_eq!(run(&format!("{base_args} {args}")).status, 2, "{args}");
    }
}

#[test]
fn an_oversized_file_is_rejected() -> io::Result<()> {
    let file = tempfile::NamedTempFile::new()?;
    file.as_file().set_len((64 << 20) + 1)?;
    let mut outputs =
        vec![capture(monscope("run").arg(file.path())), capture(monscope("run -").stdin(File::open(&file)?))];
    // Fill the file with text that is not a log, because `why` exempts logs from the size limit.
    fs::write(&file, ("x".repeat(4_095) + "\n").repeat((16 << 10) + 1))?;
    outputs.push(capture(monscope("why").arg(file.path())));
    for output in outputs {
        assert!(output.status == 2 && output.stderr.contains("size limit of 64 MB"), "{output:?}");
    }
    Ok(())
}

#[test]
#[cfg(target_os = "linux")]
fn file_names_need_not_be_utf8() -> io::Result<()> {
    use std::os::unix::ffi::OsStrExt;
    let folder = tempfile::tempdir()?;
    let path = folder.path().join(std::ffi::OsStr::from_bytes(b"caf\xe9.txt"));
    fs::write(&path, "monitors 1")?;
    assert_eq!(capture(monscope("run").arg(&path)).status, 0);
    assert_eq!(capture(monscope("run cold-start --until").arg(&path)).status, 2);
    Ok(())
}

#[test]
fn lang_selects_chinese() {
    let has_chinese = |text: String| text.contains(|c| ('\u{4e00}'..='\u{9fff}').contains(&c));
    for args in
        [&format!("why {STATUS_PATH}"), "list", "run --log logs", "picture cold-start", "picture cold-start --moving"]
    {
        assert!(has_chinese(stdout_of(&format!("{args} --lang zh"))), "{args}");
        assert!(!has_chinese(stdout_of(args)), "{args}");
    }
}

#[test]
fn no_color_disables_color() {
    for args in ["list", "--help", "wy", "--unknown"] {
        let colored_output = capture(monscope(args).env("CLICOLOR_FORCE", "1"));
        assert!((colored_output.stdout + &colored_output.stderr).contains('\x1b'), "{args}");
        assert_eq!(capture(monscope(args).env("CLICOLOR_FORCE", "1").env("NO_COLOR", "1")), run(args));
    }
}

#[test]
fn control_characters_in_arguments_are_escaped() {
    for prefix in [
        "",
        "--",
        "help ",
        "why ",
        "run --log ",
        "run x --until ",
        "run x --format=",
        "list ",
        "sweep cold-start --vary ",
        "find x --faults ",
    ] {
        // Force color, because otherwise the output stream would itself strip escape sequences.
        let args = format!("{prefix}\x1b]0;HELLO\x07\u{9b}\nforged");
        let stderr = capture(monscope(&args).env("CLICOLOR_FORCE", "1")).stderr;
        assert!(stderr.contains(r"\u001b]0;HELLO\u0007\u009b\u000aforged") && !stderr.contains('\x07'), "{stderr:?}");
    }
}

#[test]
fn a_closed_pipe_is_not_an_error() -> io::Result<()> {
    for args in [
        "--help",
        "list",
        "completions zsh",
        "run leader-dies",
        "picture leader-dies",
        "sweep cold-start --runs 2",
        "sweep cold-start --runs 2 --format csv",
    ] {
        let (_, writer) = io::pipe()?;
        let output = capture(monscope(args).stdout(writer));
        assert_eq!((output.status, output.stderr.as_str()), (0, ""), "{args}");
    }
    Ok(())
}

#[test]
fn completions_cover_the_options() {
    for shell in ["bash", "elvish", "fish", "powershell", "zsh"] {
        let script = stdout_of(&format!("completions {shell}"));
        for option in ["until", "no-browser", "lang", "version", "vary", "max-faults"] {
            assert!(script.contains(option), "{shell}: {option}");
        }
        assert!(!script.contains("finish-site"), "{shell}");
    }
}

#[test]
fn every_command_warns_once_about_prose_and_rejects_an_action_without_a_time() -> io::Result<()> {
    let folder = tempfile::tempdir()?;
    fs::write(folder.path().join("mail.txt"), "Hi,\n```\nmonitors 3\nat 2s kill 0\n```\nThanks a lot.\n")?;
    fs::write(folder.path().join("stray.txt"), "monitors 3\nkill 0\n")?;
    let warning = "warning: mail.txt: Lines 1, 6 were skipped";
    for command in ["run FILE", "sweep FILE --runs 2", "find FILE --goal serving", "picture FILE"] {
        let run_on_file = |file| capture(monscope(&command.replace("FILE", file)).current_dir(&folder));
        let (with_prose, without_time) = (run_on_file("mail.txt"), run_on_file("stray.txt"));
        assert!(with_prose.status != 2 && with_prose.stderr.matches(warning).count() == 1, "{command}: {with_prose:?}");
        assert!(
            without_time.status == 2 && without_time.stderr.contains("`at 10s kill 0`"),
            "{command}: {without_time:?}"
        );
    }
    Ok(())
}

#[test]
fn a_file_takes_precedence_over_the_story_of_the_same_name_but_a_folder_does_not() -> io::Result<()> {
    let folder = tempfile::tempdir()?;
    fs::write(folder.path().join("leader-dies"), "monitors 3\nat 1s kil a\n")?;
    fs::create_dir(folder.path().join("cold-start"))?;
    let run_in_folder = |args: &str| capture(monscope(args).current_dir(&folder));

    let mut commands = vec!["run", "picture", "sweep", "find --goal two_leaders"];
    if cfg!(target_os = "linux") {
        commands.push("lab");
    }
    for command in commands {
        let output = run_in_folder(&format!("{command} leader-dies"));
        assert!(output.status == 2 && output.stderr.contains("at 1s kil a"), "{command}: {}", output.stderr);
    }
    assert_eq!(run_in_folder("run cold-start"), run("run cold-start"));
    Ok(())
}
