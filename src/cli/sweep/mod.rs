//! `monscope sweep`: measures many runs of each variant of a scenario.

mod plot;
mod records;
mod table;

use std::ops::Range;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::Arc;

use clap::ValueHint;
use monscope_core::experiment::{Sweep, SweepSpec, Tally, Variant};
use monscope_core::mon::{Edition, Time};
use monscope_core::scenario::Scenario;
use monscope_core::sim::Session;
use monscope_core::text::{Lang, LocalizedText, Phrase};
use rayon::prelude::*;

use crate::error::{Error, Result};
use crate::progress::Progress;
use crate::workers::{INTERRUPTED_EXIT_STATUS, Jobs, WorkerPool};
use crate::{input, output, phrase, values};

const AFTER_HELP: &str = "\
Examples:
  monscope sweep leader-dies --runs 1000 --vary mon_lease=2s,5s,10s --plot lease.svg
  monscope sweep broken-link --vary strategy=classic,connectivity --vary monitors=5,7 --format csv

Exit status: 0 on success, 2 on an error, 130 after Ctrl-C, which prints the results so far.";

#[derive(clap::Args)]
#[command(after_help = AFTER_HELP)]
pub(crate) struct Args {
    /// A built-in scenario, a file, or - for standard input
    input: PathBuf,
    /// Number of runs of each variant
    #[arg(long, value_name = "N", default_value_t = 1_000)]
    runs: u32,
    /// Values to try for a Ceph option, an election rule, monitors, strategy, edition, latency or loss; may be given
    /// twice
    #[arg(long, value_name = "NAME=VALUE,...")]
    vary: Vec<String>,
    /// Stop each run at this simulated time [default: 30s after the last time in the scenario; more with slow timers]
    #[arg(long, value_name = "TIME", value_parser = values::parse_time)]
    until: Option<Time>,
    /// Print a table, CSV or JSON lines
    #[arg(long, value_enum, default_value = "table")]
    format: Format,
    /// Also draw the distributions in this SVG file
    #[arg(long, value_name = "FILE", value_hint = ValueHint::FilePath)]
    plot: Option<PathBuf>,
    #[command(flatten)]
    jobs: Jobs,
}

#[derive(Clone, Copy, clap::ValueEnum)]
enum Format {
    Table,
    Csv,
    Json,
}

pub(crate) fn execute(args: &Args, lang: Lang) -> Result<ExitCode> {
    let to_error = |error: LocalizedText| Error::new(error.text(lang));
    let scenario = input::load_scenario(&args.input, lang)?;
    let spec = SweepSpec { vary: args.vary.clone(), runs: args.runs, until: args.until };
    let sweep = Arc::new(Sweep::new(&scenario, &spec).map_err(to_error)?);
    if let Some(path) = &args.plot {
        check_plot_path(path, &args.input)?;
    }
    let workers = WorkerPool::start(&args.jobs)?;
    print_implied_settings(&scenario, &sweep, lang);
    print_caveats(&sweep, args.format, lang);

    let tallies = run_sweep(&sweep, &workers).map_err(to_error)?;
    let title =
        if scenario.title.is_empty() { &input::label(&args.input) } else { lang.translate_built_in(&scenario.title) };
    let results = SweepResults { title, sweep: &sweep, tallies };
    if results.is_partial() {
        output::warn(results.fill_run_counts(phrase::CliSweepInterrupted).text(lang));
    }
    if results.finished_runs() > 0 {
        print_results(&results, args.format, lang)?;
        if let Some(path) = &args.plot {
            output::write_file(path, plot::render_svg(&results, lang))?;
        }
    }
    Ok(ExitCode::from(if results.is_partial() { INTERRUPTED_EXIT_STATUS } else { 0 }))
}

fn check_plot_path(path: &Path, scenario_path: &Path) -> Result<()> {
    if path.as_os_str() == "-" {
        return Err(Error::new("`--plot` cannot write to standard output").help("use a file name that ends in `.svg`"));
    }
    output::check_svg_path(path, scenario_path)?;
    output::check_writable(path)
}

/// Prints a note for each setting that the sweep had to override. For example, varying `strategy` switches all variants
/// to the modern edition.
fn print_implied_settings(scenario: &Scenario, sweep: &Sweep, lang: Lang) {
    let Some(variant) = sweep.variants().first() else { return };
    let is_varied = |setting: &str| variant.values.iter().any(|(name, _)| name == setting);
    if is_varied("strategy") && scenario.edition != Edition::Modern {
        output::note(lang.text(phrase::CliSweepModern));
    }
    if variant.scenario.network.session == Session::Messenger && scenario.network.session != Session::Messenger {
        output::note(lang.text(phrase::CliSweepMessenger));
    }
}

fn print_caveats(sweep: &Sweep, format: Format, lang: Lang) {
    if sweep.ends_early() {
        output::note(lang.text(phrase::CliSweepEndsEarly));
    }
    // Tell the user that the scenario's `compare` lines are ignored, unless the table's subtitle will say so.
    if sweep.omits_compared_changes() && !matches!(format, Format::Table) {
        output::note(lang.text(phrase::SweepFirstRunOnly));
    }
    for warning in sweep.warnings() {
        output::warn(warning.text(lang));
    }
}

fn print_results(results: &SweepResults<'_>, format: Format, lang: Lang) -> Result<()> {
    match format {
        Format::Table => table::render(results, lang).print()?,
        Format::Csv => output::print_raw(records::format_csv(results).as_bytes())?,
        Format::Json => output::print_raw(records::format_json(results).as_bytes())?,
    }
    for warning in results.sweep.result_warnings(&results.tallies) {
        output::warn(warning.text(lang));
    }
    Ok(())
}

/// Runs the sweep and returns the statistics of each variant. The variants advance together, so their run counts are
/// equal even after Ctrl-C.
fn run_sweep(sweep: &Arc<Sweep>, workers: &WorkerPool) -> std::result::Result<Vec<Tally>, LocalizedText> {
    let run_count = sweep.runs();
    let progress = Progress::start("Simulating", Some(run_count.into()));
    let sweep = Arc::clone(sweep);

    let mut tallies = vec![Tally::default(); sweep.variants().len()];
    for batch_tallies in workers.run_in_batches(run_count, move |run_indices| measure_batch(&sweep, &run_indices)) {
        for (tally, partial_tally) in tallies.iter_mut().zip(batch_tallies?) {
            tally.merge(&partial_tally);
            progress.advance_to(tally.runs.into());
        }
    }
    Ok(tallies)
}

fn measure_batch(sweep: &Sweep, run_indices: &Range<u32>) -> std::result::Result<Vec<Tally>, LocalizedText> {
    let variant_indices = 0..sweep.variants().len();
    variant_indices.into_par_iter().map(|index| measure_variant(sweep, index, run_indices.clone())).collect()
}

fn measure_variant(
    sweep: &Sweep,
    variant_index: usize,
    run_indices: Range<u32>,
) -> std::result::Result<Tally, LocalizedText> {
    let tallies = run_indices.into_par_iter().map(|run_index| sweep.measure(variant_index, run_index..run_index + 1));
    tallies.try_reduce(Tally::default, |mut tally, partial_tally| {
        tally.merge(&partial_tally);
        Ok(tally)
    })
}

struct SweepResults<'a> {
    title: &'a str,
    sweep: &'a Sweep,
    /// The statistics of each variant, in the order of `sweep.variants()`.
    tallies: Vec<Tally>,
}

impl SweepResults<'_> {
    fn rows(&self) -> impl Iterator<Item = (&Variant, &Tally)> {
        self.sweep.variants().iter().zip(&self.tallies)
    }

    /// The names of the varied settings, which are the same in every variant.
    fn varied_settings(&self) -> impl Iterator<Item = String> {
        self.sweep.variants().iter().take(1).flat_map(|variant| &variant.values).map(|(name, _)| name.clone())
    }

    /// The number of finished runs of each variant.
    fn finished_runs(&self) -> u32 {
        self.tallies.first().map_or(0, |tally| tally.runs)
    }

    fn is_partial(&self) -> bool {
        self.finished_runs() < self.sweep.runs()
    }

    /// Whether any outage statistic is only a lower bound, because a run ended during the outage.
    fn has_lower_bounds(&self) -> bool {
        self.tallies.iter().any(|tally| tally.unwritable_ms.lower_bound_flags().contains(&true))
    }

    /// Returns the lines shown below the title: the run count, the release, and a note if the scenario's `compare`
    /// lines were ignored.
    fn subtitles(&self, lang: Lang) -> Vec<String> {
        let phrase = if self.is_partial() { phrase::CliSweepPartial } else { phrase::CliSweepRuns };
        let run_count_line =
            self.fill_run_counts(phrase).with("until", values::format_seconds(self.sweep.until())).text(lang);

        let mut lines = vec![run_count_line, self.sweep.release_note().text(lang)];
        if self.sweep.omits_compared_changes() {
            lines.push(lang.text(phrase::SweepFirstRunOnly).to_owned());
        }
        lines
    }

    fn fill_run_counts(&self, phrase: Phrase) -> LocalizedText {
        phrase.with("done", u64::from(self.finished_runs())).with("runs", u64::from(self.sweep.runs()))
    }
}

/// Returns the name of each monitor that was the leader at the end of a run, with the number of such runs.
fn final_leaders<'a>(variant: &'a Variant, tally: &'a Tally) -> impl Iterator<Item = (&'a str, u32)> {
    tally.leaders().map(|(mon, run_count)| (variant.scenario.monitors[mon.index()].name.as_str(), run_count))
}

/// Formats milliseconds as seconds with one decimal.
fn format_rounded_seconds(millis: u64) -> String {
    let tenths = (millis + 50) / 100;
    format!("{}.{}", tenths / 10, tenths % 10)
}
