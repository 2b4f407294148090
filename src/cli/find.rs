//! `monscope find`: searches for faults that make a condition true.

use std::ffi::OsStr;
use std::ops::Range;
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};

use clap::ArgGroup;
use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};
use monscope_core::experiment::{FaultKind, Found, Scan, Search, SearchSpec};
use monscope_core::mon::Time;
use monscope_core::text::{Lang, LocalizedText};
use monscope_view::stage::release_caveat::clock_jump_caveat;
use rayon::prelude::*;

use crate::error::{Error, Result};
use crate::progress::Progress;
use crate::workers::{INTERRUPTED_EXIT_STATUS, Jobs, WorkerPool};
use crate::{input, output, phrase, values};

const AFTER_HELP: &str = "\
Examples:
  monscope find cluster.txt --goal two_leaders --faults kill,restart,cut --max-faults 3
  monscope find cold-start --goal 'unwritable >= 60s' --faults cut > found.txt

Exit status: 0 if found, 1 if not found, 2 on an error, 130 after Ctrl-C.";

#[derive(clap::Args)]
#[command(after_help = AFTER_HELP, group = ArgGroup::new("condition").required(true))]
pub(crate) struct Args {
    /// A built-in scenario, a file, or - for standard input
    input: PathBuf,
    /// Find a run in which this condition holds, written as in an `expect` line
    #[arg(long, value_name = "CONDITION", group = "condition")]
    goal: Option<String>,
    /// Find a run in which this condition does not hold
    #[arg(long, value_name = "CONDITION", group = "condition")]
    violate: Option<String>,
    /// Kinds of fault to inject, separated by commas [default: all]
    #[arg(long, value_name = "LIST", value_delimiter = ',', value_parser = FaultParser)]
    faults: Vec<FaultKind>,
    /// Maximum number of faults in a run
    #[arg(long, value_name = "N", default_value_t = SearchSpec::DEFAULT_MAX_FAULTS)]
    max_faults: u32,
    /// Stop each run at this simulated time [default: 120s]
    #[arg(long, value_name = "TIME", value_parser = values::parse_time)]
    until: Option<Time>,
    /// Give up after this many runs
    #[arg(long, value_name = "N", default_value_t = SearchSpec::DEFAULT_RUNS)]
    runs: u32,
    /// Seed of the random fault sequences
    #[arg(long, value_name = "N", default_value_t = 0)]
    seed: u64,
    #[command(flatten)]
    jobs: Jobs,
}

/// Parses a fault kind. Accepts `quorum exit` and `quorum_exit` as well as `quorum-exit`.
#[derive(Clone)]
struct FaultParser;

impl TypedValueParser for FaultParser {
    type Value = FaultKind;

    fn parse_ref(
        &self,
        command: &clap::Command,
        arg: Option<&clap::Arg>,
        value: &OsStr,
    ) -> std::result::Result<FaultKind, clap::Error> {
        let name = value.to_string_lossy().trim().replace([' ', '_'], "-");
        let parse_kind =
            |name: String| FaultKind::ALL.into_iter().find(|kind| kind.name() == name).ok_or("unknown fault");
        PossibleValuesParser::new(FaultKind::NAMES).try_map(parse_kind).parse_ref(command, arg, name.as_ref())
    }

    fn possible_values(&self) -> Option<Box<dyn Iterator<Item = PossibleValue> + '_>> {
        Some(Box::new(FaultKind::NAMES.into_iter().map(PossibleValue::new)))
    }
}

impl Args {
    fn search_spec(&self) -> SearchSpec {
        SearchSpec {
            goal: self.goal.clone().or_else(|| self.violate.clone()).unwrap_or_default(),
            violate: self.violate.is_some(),
            faults: if self.faults.is_empty() { FaultKind::ALL.to_vec() } else { self.faults.clone() },
            max_faults: self.max_faults,
            until: self.until.unwrap_or(SearchSpec::DEFAULT_UNTIL),
            runs: self.runs,
            seed: self.seed,
        }
    }
}

pub(crate) fn execute(args: &Args, lang: Lang) -> Result<ExitCode> {
    let scenario = input::load_scenario(&args.input, lang)?;
    let search = Search::new(&scenario, &args.search_spec()).map_err(|error| Error::new(error.text(lang)))?;
    let search = Arc::new(search);
    let workers = WorkerPool::start(&args.jobs)?;

    if search.ignored_actions() > 0 {
        output::note(phrase::CliFindIgnored.with("n", search.ignored_actions() as u64).text(lang));
    }
    if !scenario.compare.is_empty() {
        output::note(lang.text(phrase::FindFirstRunOnly));
    }
    output::note(scenario.release_note().text(lang));

    let scan = scan_until_match(&search, &workers);
    let Some(matching_run_index) = scan.hit else {
        return Ok(report_not_found(&search, scan, args.runs, lang));
    };

    let progress = Progress::start("Shrinking", None);
    let shrink_result = workers.run(move || search.shrink(matching_run_index, lang));
    drop(progress);
    let Some(found_run) = shrink_result else {
        output::warn(phrase::CliFindUnshrunk.with("run", u64::from(scan.runs)).text(lang));
        return Ok(ExitCode::from(INTERRUPTED_EXIT_STATUS));
    };
    let found = found_run.ok_or_else(|| Error::new(format!("cannot reproduce run {}; this is a bug", scan.runs)))?;

    output::print_raw(output::escape_lines(&found.scenario.to_text()).as_bytes())?;
    output::note(summarize(&found, scan).text(lang));
    if let Some(caveat) = clock_jump_caveat(&found.scenario, found.at) {
        output::note(lang.text(caveat));
    }
    Ok(ExitCode::SUCCESS)
}

/// Reports that no run met the goal, and returns the exit status.
fn report_not_found(search: &Search, scan: Scan, max_runs: u32, lang: Lang) -> ExitCode {
    let was_interrupted = scan.runs < max_runs;
    if was_interrupted {
        let message = phrase::CliFindInterrupted.with("done", u64::from(scan.runs)).with("runs", u64::from(max_runs));
        output::warn(message.text(lang));
    }
    output::note(search.not_found(scan, lang));
    ExitCode::from(if was_interrupted { INTERRUPTED_EXIT_STATUS } else { 1 })
}

/// Simulates runs until one meets the goal, the run limit is reached, or the user presses Ctrl-C.
fn scan_until_match(search: &Arc<Search>, workers: &WorkerPool) -> Scan {
    let max_runs = search.spec().runs;
    let progress = Progress::start("Searching", Some(max_runs.into()));
    let search = Arc::clone(search);

    let mut scan = Scan::default();
    for batch in workers.run_in_batches(max_runs, move |run_indices| scan_batch(&search, run_indices)) {
        scan = scan.then(batch);
        progress.advance_to(scan.runs.into());
        if scan.hit.is_some() {
            break;
        }
    }
    scan
}

/// Searches the given runs in parallel for the first one that meets the goal.
///
/// The result equals that of the sequential [`Search::scan`]: a run is skipped only if an earlier one has matched, and
/// `reduce` preserves order.
fn scan_batch(search: &Search, run_indices: Range<u32>) -> Scan {
    let first_match_index = AtomicU32::new(u32::MAX);
    let scan_run = |run_index: u32| {
        let scan = search.scan(run_index..run_index + 1);
        if let Some(match_index) = scan.hit {
            first_match_index.fetch_min(match_index, Ordering::Relaxed);
        }
        scan
    };

    let remaining_runs =
        run_indices.into_par_iter().filter(|run_index| *run_index < first_match_index.load(Ordering::Relaxed));
    remaining_runs.map(scan_run).reduce(Scan::default, Scan::then)
}

fn summarize(found: &Found, scan: Scan) -> LocalizedText {
    let time_text = values::format_seconds(found.at);
    match found.faults.len() as u64 {
        0 => phrase::CliFindNoFaults.with("at", time_text),
        fault_count => {
            phrase::CliFindFound.with("at", time_text).with("run", u64::from(scan.runs)).with("faults", fault_count)
        }
    }
}
