//! Checks the commands, output and plots of `docs/experiments.md`. `make figures` redraws the plots.

use std::path::Path;
use std::{env, fs, io};

use crate::{capture, monscope};

const MANUAL_TEXT: &str = include_str!("../../../../docs/experiments.md");
const EXPERIMENTS_DIR: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/experiments");

/// Returns the arguments of each example command, and its expected output: the indented block after the command.
fn parse_examples() -> Vec<(&'static str, Vec<&'static str>)> {
    let parse_example = |text: &'static str| {
        let (args, rest) = text.split_once("\n```\n").expect("the block ends");
        let output_block = rest.lines().take_while(|line| line.is_empty() || line.starts_with("    "));
        (args, output_block.filter_map(|line| line.strip_prefix("    ")).collect())
    };
    MANUAL_TEXT.split("```sh\nmonscope ").skip(1).map(parse_example).collect()
}

#[test]
fn the_linked_runs_meet_their_expectations() {
    for file in ["connectivity-storm.txt", "connectivity-left-out.txt"] {
        let output = capture(monscope(&format!("run {file} --format text")).current_dir(EXPERIMENTS_DIR));
        assert_eq!((output.status, output.stderr.as_str()), (0, ""), "{file}");
    }
}

#[test]
fn the_figures_and_the_output_are_up_to_date() -> io::Result<()> {
    let examples = parse_examples();
    assert!(!examples.is_empty());
    for (command_line, expected) in examples {
        let (args, plot_name) = command_line
            .split_once(" --plot ")
            .map_or((command_line, None), |(args, plot_name)| (args, Some(plot_name)));
        let plot_path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("experiments-manual.svg");
        let mut command = monscope(args);
        if plot_name.is_some() {
            command.arg("--plot").arg(&plot_path);
        }
        let output = capture(command.current_dir(EXPERIMENTS_DIR));
        assert_eq!(output.status, 0, "{command_line}: {}", output.stderr);
        if let Some(plot_name) = plot_name {
            let published_path = Path::new(EXPERIMENTS_DIR).join(plot_name);
            if env::var_os("UPDATE").is_some() {
                fs::copy(&plot_path, &published_path)?;
            }
            let is_up_to_date = fs::read(&published_path)? == fs::read(&plot_path)?;
            assert!(is_up_to_date, "docs/experiments/{plot_name} is out of date: run `make figures`");
        }
        let actual: Vec<&str> = output.stdout.lines().map(str::trim_end).collect();
        let is_match = !expected.is_empty() && actual.windows(expected.len()).any(|lines| lines == expected);
        assert!(is_match, "docs/experiments.md: `monscope {command_line}` now prints:\n{}", output.stdout);
    }
    Ok(())
}
