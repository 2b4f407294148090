//! Pairs of workloads whose times should stay in proportion. The commands run as whole processes.

use std::fmt::Write;
use std::process::{Command, ExitCode};
use std::{env, fs};

use divan::Bencher;
use monscope_cli::Site;
use monscope_core::scenario::Scenario;
use monscope_core::text::Lang;
use monscope_view::editor::Draft;
use monscope_view::figure::check::check_figure;
use monscope_view::figure::links::LinkAttributes;

/// Makes this executable act as the CLI.
const CLI_VARIABLE: &str = "MONSCOPE_BENCH_CLI";
/// `make bench-smoke` sets the variable.
const SIZE_DIVISOR: usize = if option_env!("BENCH_SMOKE").is_some() { 5 } else { 1 };

fn main() -> ExitCode {
    if env::var_os(CLI_VARIABLE).is_some() {
        return monscope_cli::main(Site::omitted("the benchmarks do not include the page"));
    }
    divan::main();
    ExitCode::SUCCESS
}

fn bench_command(bencher: Bencher<'_, '_>, args: &str, scenario: &str) {
    let folder = tempfile::tempdir().expect("a temporary folder");
    fs::write(folder.path().join("scenario.txt"), scenario).expect("the folder is writable");

    let mut command = Command::new(env::current_exe().expect("this executable"));
    command.args(args.split(' ')).arg("scenario.txt").env(CLI_VARIABLE, "1").current_dir(&folder);
    bencher.bench_local(|| {
        let output = command.output().expect("the CLI starts");
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    });
}

/// Kills and restarts five monitors at irregular intervals of about 40 s, so that no episodes are folded.
fn kills_and_restarts(action_count: usize) -> String {
    let mut lines = String::new();
    let mut second = 0;
    for index in 0..action_count {
        second += 30 + index * index % 23;
        let action = if index % 2 == 0 { "kill" } else { "restart" };
        let _ = writeln!(lines, "at {second}s {action} {}", ["a", "b", "c", "d", "e"][index / 2 * 3 % 5]);
    }
    lines
}

#[divan::bench(consts = [15, 31], args = ["luminous", "modern"], sample_count = 5)]
fn animation<const MONITORS: usize>(bencher: Bencher<'_, '_>, edition: &str) {
    let monitor_count = MONITORS / SIZE_DIVISOR;
    let scenario = format!("monitors {monitor_count}\nedition {edition}\nat 10s kill a\nat 40s restart a");
    bench_command(bencher, "picture --moving", &scenario);
}

#[divan::bench(args = [30, 300], sample_count = 5)]
fn animation_by_actions(bencher: Bencher<'_, '_>, action_count: usize) {
    let action_count = action_count / SIZE_DIVISOR;
    let scenario = format!("monitors 5\n{}", kills_and_restarts(action_count));
    bench_command(bencher, &format!("picture --moving --from 0s --to {}s", 40 * action_count), &scenario);
}

#[divan::bench(args = [400, 1_600], sample_count = 5)]
fn text_by_actions(bencher: Bencher<'_, '_>, action_count: usize) {
    let scenario = format!("monitors 5\n{}", kills_and_restarts(action_count / SIZE_DIVISOR));
    bench_command(bencher, "run --format text", &scenario);
}

#[divan::bench(args = [30, 300], sample_count = 5)]
fn slides_by_notes(bencher: Bencher<'_, '_>, note_count: usize) {
    let mut scenario = "monitors 5\nat 10s cut a - b\n".to_owned();
    for number in 1..=note_count / SIZE_DIVISOR {
        let _ = writeln!(scenario, "note {}s \"Note {number}\"", 10 * number);
    }
    bench_command(bencher, "picture --steps slides", &scenario);
}

/// `monscope check` follows the links of a figure, which kill and restart its leader.
#[divan::bench(args = [20, 200], sample_count = 5)]
fn check_by_links(bencher: Bencher<'_, '_>, link_count: usize) {
    let link = |index: usize| {
        let action = if index.is_multiple_of(2) { "kill a" } else { "restart a" };
        LinkAttributes::read(&|name| (name == "data-do").then(|| action.to_owned()))
    };
    let links: Vec<_> = (0..link_count / SIZE_DIVISOR).map(link).collect();
    let get_attribute = |name: &str| (name == "steps").then(String::new);
    bencher.bench_local(|| check_figure("monitors 5", &get_attribute, &links, Lang::En));
}

/// Pings multiply if a round trip takes more than a second.
#[divan::bench(args = ["run --format json", "run --format text", "picture --sequence"], sample_count = 5)]
fn slow_pings(bencher: Bencher<'_, '_>, args: &str) {
    bench_command(bencher, args, "monitors 5\nedition modern\nlatency 1s\nat 20s commit 1");
}

/// With two monitors, about 200 of the actions name one that does not exist.
#[divan::bench(args = [5, 2])]
fn keystroke_by_monitors(bencher: Bencher<'_, '_>, monitor_count: usize) {
    let text = format!("monitors {monitor_count}\n{}", kills_and_restarts(340).replace("restart", "resume"));
    let mut draft = Draft::new("", &Scenario::of(5));
    bencher.with_inputs(|| text.clone()).bench_local_values(|text| draft.set_text(text));
}
