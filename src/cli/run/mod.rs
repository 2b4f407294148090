//! `monscope run`: simulates a scenario, or analyzes logs.

mod json;
mod logs;
pub(crate) mod simulation;
#[cfg(test)]
mod tests;
mod text;
mod violations;

use std::io::{self, BufWriter, IsTerminal};
use std::path::PathBuf;
use std::process::ExitCode;

use monscope_core::lesson::GoalVerdict;
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::text::Lang;
use monscope_diagnosis::findings::Options;
use monscope_diagnosis::report::diagnose;

use crate::error::{Error, Result};
use crate::progress::Progress;
use crate::{input, output, values};

const AFTER_HELP: &str = "\
Examples:
  monscope run leader-dies --format text
  monscope run scenario.txt --until 2m | grep victory
  monscope run --log mon.a.log mon.b.log.gz --zone +02:00

Exit status: 0 on success, 1 if an expectation failed or a limit stopped the run, 2 on an error.";

#[derive(clap::Args)]
#[command(after_help = AFTER_HELP)]
pub(crate) struct Args {
    /// A built-in scenario, a file, or - for standard input; with --log, any number of files and folders
    #[arg(value_name = "INPUT", required = true)]
    inputs: Vec<PathBuf>,
    /// Stop at this simulated time, such as 45s or 2m [default: 30s after the last time in the scenario; text
    /// output continues until the cluster has settled]
    #[arg(long, value_name = "TIME", value_parser = values::parse_time)]
    until: Option<Time>,
    /// Print JSON lines or a readable summary
    #[arg(long, value_enum, default_value = "json")]
    format: Format,
    /// Read monitor logs, plain or gzipped, instead of a scenario
    #[arg(long, conflicts_with = "until")]
    log: bool,
    /// Time zone of log timestamps without one, such as +02:00 [default: detected, or UTC]
    #[arg(long, value_parser = values::parse_zone, allow_hyphen_values = true)]
    zone: Option<i64>,
}

#[derive(Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
enum Format {
    Json,
    Text,
}

pub(crate) fn execute(args: &Args, lang: Lang) -> Result<ExitCode> {
    if args.log {
        return logs::execute(args, lang);
    }
    if args.zone.is_some() {
        return Err(Error::new("`--zone` applies only to logs").help("add `--log` to read monitor logs"));
    }
    let [path] = &args.inputs[..] else {
        return Err(Error::new(format!("expected one scenario, found {} inputs", args.inputs.len()))
            .help("add `--log` to read monitor logs"));
    };

    let (scenario, evidence) = input::load_with_evidence(path, lang)?;
    if let Some(warning) = diagnose(&evidence, &Options::default()).import_warning() {
        output::warn(lang.text(warning));
    }

    let mut player = Player::new(scenario);
    let until = args.until.unwrap_or_else(|| player.scenario().default_end());
    // Hide the progress line when JSON events go to the terminal, because the two would overwrite each other.
    let streams_to_terminal = args.format == Format::Json && io::stdout().is_terminal();
    let progress =
        if streams_to_terminal { Progress::hidden() } else { Progress::start("Simulating", Some(until.as_micros())) };

    let outcome = match args.format {
        Format::Json => {
            let result =
                json::write(&mut player, &evidence, until, lang, &progress, &mut BufWriter::new(io::stdout().lock()));
            let outcome = match result {
                Ok(outcome) => outcome,
                Err(error) => {
                    // A closed pipe is not an error, but the exit status still depends on the expectations.
                    output::check_stdout_write(Err(error))?;
                    simulation::play_to_last_expectation(&mut player, until, lang, &progress)
                }
            };
            drop(progress);
            if !outcome.passed()
                && let Some(verdict) = goal_verdict(&player, lang)
            {
                output::error(verdict.line(lang));
            }
            outcome
        }
        Format::Text => {
            let (outcome, report) = text::summarize(&mut player, args.until, lang, &progress);
            drop(progress);
            report.print()?;
            outcome
        }
    };

    outcome.report_problems(lang);
    Ok(if outcome.passed() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// Returns the verdict that the page shows on a hand-in, if the run has reached the time of its goal.
fn goal_verdict(player: &Player, lang: Lang) -> Option<GoalVerdict> {
    let scenario = player.scenario();
    if player.now() < scenario.expects.last()?.when.time() {
        return None;
    }
    GoalVerdict::of(scenario, usize::MAX, lang).filter(|verdict| verdict.is_met.is_some())
}
