//! Tests of `sweep` and `find` behavior that snapshot transcripts cannot cover.

use std::fs;
use std::io;

use crate::{STATUS_PATH, capture, monscope, parse_json_lines, run, run_with_stdin, stdout_of};

#[test]
fn a_sweep_reports_and_plots_each_variant() -> io::Result<()> {
    let folder = tempfile::tempdir()?;
    let path = folder.path().join("plots/lease.svg");
    let args = "sweep leader-dies --runs 1000 --vary mon_lease=2s,5s,10s --format json --plot";
    let output = capture(monscope(args).arg(&path));
    assert_eq!((output.status, output.stderr.as_str()), (0, ""));
    let (rows, svg) = (parse_json_lines(&output.stdout), fs::read_to_string(path)?);
    assert_eq!(rows.len(), 3);
    assert!(rows.is_sorted_by_key(|row| row["unwritable_ms"]["median"].as_u64().expect("a number")));
    for (row, lease) in rows.iter().zip(["2s", "5s", "10s"]) {
        assert_eq!(row["vary"]["mon_lease"], lease);
        assert!(row["runs"] == 1_000 && row["unrecovered"] == 0 && row["partial"] == false, "{row}");
        assert!(svg.contains(&format!(">mon_lease={lease}</text>")));
    }
    assert!(svg.contains("<title>The leader dies</title>\n<desc>Runs per variant: 1000"));
    Ok(())
}

#[test]
fn a_sweep_can_vary_a_rule() {
    let args = "sweep - --vary voter_grace=on,off --runs 30 --until 150s --format json";
    let rows = parse_json_lines(&run_with_stdin(args, "monitors 5\nlatency 20ms..60ms\nat 10s kill a").stdout);
    let [on, off] = &rows[..] else { panic!("expected two variants: {rows:?}") };
    assert!(on["vary"]["voter_grace"] == "on" && off["vary"]["voter_grace"] == "off", "{rows:?}");
    assert!(off["elections"]["median"].as_u64() > on["elections"]["median"].as_u64(), "{rows:?}");
}

#[test]
fn a_plot_marks_lower_bounds_and_an_omitted_run() -> io::Result<()> {
    let folder = tempfile::tempdir()?;
    let path = folder.path().join("plot.svg");
    let render_plot = |args: &str| {
        assert_eq!(capture(monscope(&format!("sweep {args} --runs 5 --plot")).arg(&path)).status, 0);
        fs::read_to_string(&path)
    };
    let (full_svg, short_svg) = (render_plot("crash.txt")?, render_plot("crash.txt --until 25s")?);
    assert!(!full_svg.contains('≥') && short_svg.contains(">median ≥") && short_svg.contains(">≥ marks a lower bound"));
    let count_hollow_bars = |svg: &str| svg.matches("<rect class=\"panel\"").count() - 1;
    assert!(count_hollow_bars(&full_svg) == 0 && count_hollow_bars(&short_svg) > 0);
    assert!(render_plot("exit-vs-kill")?.contains(">Only the first run"));
    Ok(())
}

#[test]
fn a_comparison_ends_where_either_run_stops() {
    let faults = "at 10s pause 0 1 2 3 4 5 6\nat 10s kill 7\n";
    let second_run_script = faults.replace("at ", "compare at ");
    let first_run_script = format!("{faults}{}", faults.replace("at ", "compare without "));
    for (script, error) in
        [(second_run_script, "error: second run"), (first_run_script, "error: the simulation stopped")]
    {
        let output = run_with_stdin("run - --until 4000s --format text", &format!("monitors 15\n{script}"));
        assert!(output.status == 1 && output.stderr.starts_with(error), "{output:?}");
        assert!(output.stderr.contains("stopped at 17") && output.stdout.contains("blocked: ≥17"), "{output:?}");
    }
}

#[test]
fn a_comparison_that_ends_before_the_run_is_still_reported() {
    let output = run_with_stdin("run - --format text", "monitors 3\ncompare at 10s kill 0\ncompare until 15s");
    assert!(output.stdout.contains("The comparison ends at 15") && output.stdout.contains("≥5.0 s"), "{output:?}");
}

#[test]
fn plot_title_is_escaped() -> io::Result<()> {
    let folder = tempfile::tempdir()?;
    let (input_path, plot_path) = (folder.path().join("input.json"), folder.path().join("plot.svg"));
    fs::write(&input_path, r#"{"monscope": 1, "monitors": 1, "title": "<script>&\uffff"}"#)?;
    let output = capture(monscope("sweep --runs 1 --plot").arg(&plot_path).arg(&input_path));
    assert_eq!(output.status, 0, "{output:?}");
    let svg = fs::read_to_string(plot_path)?;
    assert!(svg.contains("<title>&lt;script&gt;&amp; </title>") && !svg.contains("<script"));
    Ok(())
}

#[test]
fn a_failed_sweep_does_not_create_or_overwrite_the_plot_file() -> io::Result<()> {
    let folder = tempfile::tempdir()?;
    let (existing_path, new_path) = (folder.path().join("old.svg"), folder.path().join("new.svg"));
    fs::write(&existing_path, "precious")?;
    // The first sweep is rejected immediately, and the second fails during its first run.
    for args in ["leader-dies --vary mon_lease=soon", "too-many-messages.txt --until 1000s --runs 1"] {
        for path in [&existing_path, &new_path] {
            assert_eq!(capture(monscope(&format!("sweep {args} --plot")).arg(path)).status, 2, "{args}");
        }
    }
    assert_eq!((fs::read_to_string(&existing_path)?.as_str(), new_path.exists()), ("precious", false));

    let output = capture(monscope("sweep leader-dies --runs 1 --plot").arg(existing_path.join("plot.svg")));
    assert!(output.status == 2 && output.stdout.is_empty() && output.stderr.contains("cannot write"), "{output:?}");
    Ok(())
}

#[test]
fn status_output_and_standard_input_are_accepted() {
    assert_eq!(
        parse_json_lines(&stdout_of(&format!("sweep {STATUS_PATH} --runs 3 --format json")))[0]["leaders"]["b"],
        3
    );
    assert!(stdout_of(&format!("find {STATUS_PATH} --goal left_out")).contains("expect at"));
    assert_eq!(run_with_stdin("find - --goal left_out", "monitors 5"), run("find cluster.txt --goal left_out"));
}

#[test]
fn the_number_of_jobs_does_not_change_the_output() {
    for args in [
        "sweep leader-dies --runs 101 --vary mon_lease=2s,5s --vary monitors=3,4 --format json",
        "find cluster.txt --goal two_leaders",
        "find cluster.txt --goal two_leaders --seed 7 --faults kill,restart,pause,cut --runs 200",
        "find cluster.txt --goal two_leaders --faults kill --runs 101",
    ] {
        let single_job_output = run(&format!("{args} --jobs 1"));
        assert!(single_job_output.status < 2, "{single_job_output:?}");
        assert_eq!(run(&format!("{args} --jobs 3")), single_job_output, "{args}");
    }
}

#[test]
fn find_prints_a_reproducible_scenario_with_no_redundant_faults() {
    for (args, condition) in [
        ("--faults kill,restart,cut --max-faults 3 --goal", "two_leaders"),
        ("--goal", "all_up elections >= 7 from 60s to 120s"),
        ("--faults cut --goal", "left_out"),
        ("--faults kill,pause --violate", "unwritable <= 60s"),
    ] {
        let find_output = capture(monscope(&format!("find cluster.txt {args}")).arg(condition));
        assert_eq!(find_output.status, 0, "{condition}: {find_output:?}");
        assert_eq!(run_with_stdin("run - --format text", &find_output.stdout).status, 0, "{}", find_output.stdout);
        let lines: Vec<_> = find_output.stdout.lines().collect();
        let is_fault = |index: &usize| lines[*index].starts_with("at ") && lines[*index] != "at 0s boot";
        let fault_indices: Vec<_> = (0..lines.len()).filter(is_fault).collect();
        assert!((1..=3).contains(&fault_indices.len()), "{}", find_output.stdout);
        for index in fault_indices {
            let without_fault = [&lines[..index], &lines[index + 1..]].concat().join("\n");
            assert_eq!(run_with_stdin("run - --format text", &without_fault).status, 1, "{without_fault}");
        }
    }
}

#[test]
fn quorum_exit_has_three_spellings() {
    let run_find = |faults| capture(monscope("find cluster.txt --goal left_out --faults").arg(faults));
    let expected = run_find("quorum-exit");
    assert!(expected.stdout.contains("quorum exit"), "{expected:?}");
    assert_eq!(run_find("quorum_exit"), expected);
    assert_eq!(run_find("quorum exit"), expected);
    assert_eq!(run_find("kill, quorum exit"), run_find("quorum-exit,kill"));
}

#[test]
fn find_tolerates_a_closed_pipe() -> io::Result<()> {
    let (_, writer) = io::pipe()?;
    assert_eq!(capture(monscope("find cluster.txt --goal left_out").stdout(writer)).status, 0);
    Ok(())
}

#[cfg(target_os = "linux")]
mod interruption {
    use std::io::Read;
    use std::process::{Command, Stdio};
    use std::thread;
    use std::time::Duration;

    use super::*;
    use crate::Output;

    /// The CPU time of a process in user mode, in hundredths of a second.
    fn user_cpu_ticks(pid: u32) -> u64 {
        let stat = fs::read_to_string(format!("/proc/{pid}/stat")).expect("the process exists");
        let fields_after_name = stat.rsplit_once(") ").expect("a process name").1;
        fields_after_name.split(' ').nth(11).and_then(|field| field.parse().ok()).expect("a user time")
    }

    /// Runs a command, and sends it SIGINT once it has used enough CPU time to finish hundreds of runs.
    ///
    /// The command must print a `note:` message, which shows that its signal handler is installed.
    fn run_and_interrupt(command: &mut Command) -> Output {
        let mut child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("the CLI starts");
        let mut stderr_prefix = [0; 5];
        child.stderr.as_mut().expect("a pipe").read_exact(&mut stderr_prefix).expect("a message");
        assert_eq!(&stderr_prefix, b"note:");
        let start_ticks = user_cpu_ticks(child.id());
        while user_cpu_ticks(child.id()) < start_ticks + 50 {
            assert_eq!(child.try_wait().expect("the status is available"), None);
            thread::sleep(Duration::from_millis(10));
        }
        let kill_status = Command::new("sh").args(["-c", &format!("kill -INT {}", child.id())]).status();
        assert!(kill_status.expect("the shell starts").success());
        Output::from(child.wait_with_output().expect("the CLI ends"))
    }

    #[test]
    fn a_sweep_keeps_the_same_number_of_runs_for_each_variant() -> io::Result<()> {
        let folder = tempfile::tempdir()?;
        let path = folder.path().join("plot.svg");
        let args = "sweep leader-dies --vary strategy=classic,connectivity --until 30s --format json";
        let output = run_and_interrupt(monscope(&format!("{args} --jobs 2 --runs 5000000 --plot")).arg(&path));
        assert!(output.status == 130 && output.stderr.contains("the results are partial"), "{output:?}");
        assert!(fs::read_to_string(path)?.contains("Partial results"));
        let finished_runs = &parse_json_lines(&output.stdout)[0]["runs"];
        let uninterrupted_stdout = stdout_of(&format!("{args} --runs {finished_runs}"));
        assert_eq!(output.stdout, uninterrupted_stdout.replace("\"partial\":false", "\"partial\":true"));
        assert_ne!(output.stdout, uninterrupted_stdout);
        Ok(())
    }

    #[test]
    fn an_interrupted_search_reports_its_run_count() {
        let output =
            run_and_interrupt(&mut monscope("find leader-dies --goal two_leaders --faults kill --runs 5000000"));
        assert_eq!((output.status, output.stdout.as_str()), (130, ""));
        assert!(output.stderr.contains("of 5000000 runs") && output.stderr.contains("Runs searched"), "{output:?}");
    }
}

#[test]
fn options_accept_the_same_time_syntax_as_scenarios() {
    let sweep = stdout_of("sweep leader-dies --runs 1 --vary mon_lease=0.1m --format json");
    assert_eq!(sweep.replace("0.1m", "6s"), stdout_of("sweep leader-dies --runs 1 --vary mon_lease=6s --format json"));
    let find = |time| stdout_of(&format!("find leader-dies --violate unwritable<={time}"));
    assert_eq!(find("0.1m"), find("6s"));
}

#[test]
fn results_name_the_release_and_add_a_clock_jump_caveat_before_quincy() {
    let releases = [
        ("", "Luminous", true),
        ("edition modern", "Pacific", true),
        ("edition modern\nmin_mon_release tentacle", "Tentacle", false),
    ];
    for (settings, name, has_caveat) in releases {
        let scenario = format!("monitors 3\n{settings}\nat 11s clock c +8s\n");
        let search = run_with_stdin("find - --faults clock --violate serving --runs 100", &scenario);
        for text in [run_with_stdin("run - --format text", &scenario).stdout, search.stderr] {
            assert!(text.contains(name), "{text}");
            assert_eq!(text.matches("before Quincy").count(), usize::from(has_caveat), "{text}");
        }
        assert!(run_with_stdin("sweep - --runs 1", &scenario).stdout.contains(name));
    }
}

#[test]
fn only_text_output_without_an_end_time_waits_for_a_slow_failover() {
    let slow = "monitors 3\noption mon_lease 15s\nat 10s kill a";
    let end_line = |args, scenario| {
        let stdout = run_with_stdin(args, scenario).stdout;
        stdout.lines().find(|line| line.starts_with("At ")).expect("the final state").to_owned()
    };
    assert!(end_line("run - --format text", slow).contains("mon.b leads"));
    assert!(end_line("run - --format text --until 40s", slow).starts_with("At 40 s"));
    assert!(end_line("run - --format text", "monitors 3\nat 10s kill a").starts_with("At 40 s"));
    assert_eq!(run_with_stdin("run -", slow).stdout, run_with_stdin("run - --until 40s", slow).stdout);
}

#[test]
fn text_output_names_a_rule_that_is_off_and_lists_violations_without_failing() {
    let script = "monitors 3\nat 10s partition a | b c\nat 40s commit 1 mon a\nat 41s commit 1 mon b";
    let text_with = |line: &str| {
        let output = run_with_stdin("run - --format text", &format!("{script}\n{line}"));
        assert_eq!(output.status, 0, "{output:?}");
        output.stdout
    };
    let (ceph, changed, compared) =
        (text_with(""), text_with("rule majority off"), text_with("compare rule majority off"));
    assert!(!ceph.contains("Not Ceph") && !ceph.contains("violated"), "{ceph}");
    assert!(changed.contains("\nNot Ceph: the rule “majority” is off.\n"), "{changed}");
    assert!(changed.contains("\nSAFE-8 was violated by mon.b at 41.009 s: "), "{changed}");
    assert!(compared.contains("\nsecond run (“majority off”): SAFE-8 was violated by mon.b"), "{compared}");
}
