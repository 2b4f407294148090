//! Checks the commands, output and plots of `docs/experiments.md`. `make figures` redraws the plots.

use std::path::Path;
use std::{env, fs, io};

use crate::{capture, monscope};

const MANUAL_TEXT: &str = include_str!("../../../../docs/experiments.md");
const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/experiments");

/// Returns the arguments of each example command, and its expected output: the indented block after the command.
fn parse_examples() -> Vec<(&'static str, Vec<&'static str>)> {
    let parse_example = |text: &'static str| {
        let (args, rest) = text.split_once("\n```\n").expect("the block ends");
        let block = rest.lines().take_while(|line| line.is_empty() || line.starts_with("    "));
        (args, block.filter_map(|line| line.strip_prefix("    ")).collect())
    };
    MANUAL_TEXT.split("```sh\nmonscope ").skip(1).map(parse_example).collect()
}

#[test]
fn the_linked_runs_meet_their_expectations() {
    for file in ["connectivity-storm.txt", "connectivity-left-out.txt"] {
        let output = capture(monscope(&format!("run {file} --format text")).current_dir(FOLDER));
        assert_eq!((output.status, output.stderr.as_str()), (0, ""), "{file}");
    }
}

#[test]
fn the_figures_and_the_output_are_up_to_date() -> io::Result<()> {
    let examples = parse_examples();
    assert!(!examples.is_empty());
    for (line, expected) in examples {
        let (args, plot) = line.split_once(" --plot ").map_or((line, None), |(args, plot)| (args, Some(plot)));
        let plot_path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("experiments-manual.svg");
        let mut command = monscope(args);
        if plot.is_some() {
            command.arg("--plot").arg(&plot_path);
        }
        let output = capture(command.current_dir(FOLDER));
        assert_eq!(output.status, 0, "{line}: {}", output.stderr);
        if let Some(plot) = plot {
            let published_path = Path::new(FOLDER).join(plot);
            if env::var_os("UPDATE").is_some() {
                fs::copy(&plot_path, &published_path)?;
            }
            let is_current = fs::read(&published_path)? == fs::read(&plot_path)?;
            assert!(is_current, "docs/experiments/{plot} is out of date: run `make figures`");
        }
        let actual: Vec<&str> = output.stdout.lines().map(str::trim_end).collect();
        let is_match = !expected.is_empty() && actual.windows(expected.len()).any(|lines| lines == expected);
        assert!(is_match, "docs/experiments.md: `monscope {line}` now prints:\n{}", output.stdout);
    }
    Ok(())
}
