//! End-to-end tests that run the CLI as a process. The test binary embeds stub files instead of the web interface.

mod check;
mod claims;
mod commands;
mod election;
mod embed;
mod evidence;
mod experiments;
mod experiments_manual;
mod explanations;
mod figures;
mod json;
#[cfg(target_os = "linux")]
mod lab;
mod mistakes;
mod page;
mod picture;
mod primer;
mod server;
mod slides;
mod snapshots;
mod upgrade;

use std::fs::{self, File};
use std::process::{self, Command, Stdio};

use serde_json::Value;

/// The path of a `mon_status` fixture in which mon.b is the leader and mon.a is down.
const STATUS_PATH: &str = "../../../../tests/pasted/mon_status.leader_down.json";
const STORED_DIR: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/stored");

/// Builds a command that runs the CLI in `tests/data`, with space-separated arguments.
fn monscope(args: &str) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_monscope-cli-fixture"));
    command.args(args.split_terminator(' ')).current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data"));
    command.env_remove("CLICOLOR_FORCE").env_remove("NO_COLOR").stdin(Stdio::null());
    command
}

#[derive(Debug, PartialEq, Eq)]
struct Output {
    status: i32,
    stdout: String,
    stderr: String,
}

impl From<process::Output> for Output {
    fn from(output: process::Output) -> Self {
        let decode = |bytes| String::from_utf8(bytes).expect("the output is UTF-8");
        Self {
            status: output.status.code().expect("no signal"),
            stdout: decode(output.stdout),
            stderr: decode(output.stderr),
        }
    }
}

fn capture(command: &mut Command) -> Output {
    command.output().expect("the CLI starts").into()
}

fn run(args: &str) -> Output {
    capture(&mut monscope(args))
}

/// Runs the CLI, asserts that it succeeds, and returns its standard output.
fn stdout_of(args: &str) -> String {
    let output = run(args);
    assert_eq!(output.status, 0, "{args}: {}", output.stderr);
    output.stdout
}

fn run_with_stdin(args: &str, input: &str) -> Output {
    let file = tempfile::NamedTempFile::new().expect("a temporary file");
    fs::write(&file, input).expect("the file is writable");
    capture(monscope(args).stdin(File::open(&file).expect("the file is readable")))
}

fn parse_json_lines(text: &str) -> Vec<Value> {
    text.lines().map(|line| serde_json::from_str(line).expect("JSON")).collect()
}
