//! `monscope why`: diagnoses a cluster from its status output and logs.

use std::io::{self, BufRead, IsTerminal};
use std::path::PathBuf;
use std::process::ExitCode;

use monscope_core::input::instant::Instant;
use monscope_core::text::Lang;
use monscope_diagnosis::evidence::Reading;
use monscope_diagnosis::evidence::anonymize::format_name_mapping;
use monscope_diagnosis::evidence::logs::Window;
use monscope_diagnosis::evidence::warnings::file_warnings;
use monscope_diagnosis::findings::{Options, QuorumState};
use monscope_diagnosis::report::{Report, full_reports};
use monscope_diagnosis::shell::Method;

use crate::error::{Error, Result};
use crate::evidence::LoadedEvidence;
use crate::input::Paths;
use crate::{evidence, output, phrase, report, values};

const AFTER_HELP: &str = "\
Examples:
  timeout 10 ceph daemon mon.a mon_status | monscope why
  monscope why monscope-*.txt /var/log/ceph
  monscope why evidence.tar.gz --since '2026-03-01 14:00' --format markdown --anonymize

Run `monscope why` without arguments for a script that collects the input.

Exit status: 0 if the input shows a stable quorum, 1 if not, 2 if it is unreadable, unusable or from two clusters.";

#[derive(clap::Args)]
#[command(after_help = AFTER_HELP)]
pub(crate) struct Args {
    /// Status output and logs from one cluster: files, folders, .gz and .tar.gz, or - for standard input
    #[arg(value_name = "FILE|DIR")]
    inputs: Vec<PathBuf>,

    /// How to print the report
    #[arg(long, value_enum, default_value = "text")]
    format: Format,

    /// Ignore log lines before this time, such as 2026-03-01 or '2026-03-01 14:00'
    #[arg(long, value_name = "TIME")]
    since: Option<String>,

    /// Ignore log lines after this time; a date alone includes that day
    #[arg(long, value_name = "TIME")]
    until: Option<String>,

    /// Time zone of the report [default: UTC] and of logs without one [default: detected]
    #[arg(long, value_parser = values::parse_zone, allow_hyphen_values = true)]
    zone: Option<i64>,

    /// Replace names, addresses and fsids, and quote only Ceph's fixed words, for a public ticket
    #[arg(long)]
    anonymize: bool,

    /// Print commands for this installation [default: detected from the input]
    #[arg(long, value_enum)]
    install: Option<Install>,

    /// Kubernetes namespace of Rook [default: detected from the input, or rook-ceph]
    #[arg(long, value_name = "NAME")]
    namespace: Option<String>,
}

#[derive(Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
enum Format {
    Text,
    Json,
    Markdown,
}

#[derive(Clone, Copy, clap::ValueEnum)]
enum Install {
    Packages,
    Cephadm,
    Rook,
    Microceph,
    Proxmox,
}

impl Install {
    const fn method(self) -> Method {
        match self {
            Self::Packages => Method::Packages,
            Self::Cephadm => Method::Cephadm,
            Self::Rook => Method::Rook,
            Self::Microceph => Method::MicroCeph,
            Self::Proxmox => Method::Proxmox,
        }
    }
}

pub(crate) fn execute(args: &Args, lang: Lang) -> Result<ExitCode> {
    let window = parse_time_window(args, args.zone.unwrap_or_default())?;
    if args.inputs.is_empty() && !has_piped_input() {
        let options = apply_args(args, Options::default(), lang)?;
        report::print_collection_script(&options.install, lang);
        return Ok(ExitCode::from(Error::EXIT_STATUS));
    }

    let standard_input = [PathBuf::from("-")];
    let paths: &[PathBuf] = if args.inputs.is_empty() { &standard_input } else { &args.inputs };
    // Show the real names only in a terminal, because redirected output may be published with the report.
    let hides_names = args.anonymize && !io::stderr().is_terminal();
    let paths_in_messages = if hides_names { Paths::Hidden } else { Paths::Shown };
    let LoadedEvidence { mut input, errors, files_read } = evidence::load(paths, args.zone, window, paths_in_messages);
    for error in &errors {
        error.print();
    }
    if input.evidence.is_empty() {
        if files_read == 0 {
            // The errors above already say why.
            return Ok(ExitCode::from(Error::EXIT_STATUS));
        }
        return Err(unusable_input_error(&input, window, lang));
    }

    let replaced_names = if args.anonymize { input.evidence.anonymize() } else { Vec::new() };
    let options = apply_args(args, Options::new(&input.evidence, lang), lang)?;
    let [mut report] = full_reports(&input, &options, [options.install.method]);
    if args.install.is_none() && args.format == Format::Text {
        report.note_assumed_install(lang);
    }
    print_report(&report, args.format, lang)?;

    // Print warnings after the report, so that the quorum status is the first line in the terminal.
    for warning in file_warnings(&input.problems, lang) {
        output::warn(warning);
    }
    if !replaced_names.is_empty() && !hides_names {
        output::note(phrase::RealNames.with("names", format_name_mapping(&replaced_names)).text(lang));
    }

    if !errors.is_empty() {
        return Ok(ExitCode::from(Error::EXIT_STATUS));
    }
    let has_quorum = report.quorum.state == QuorumState::Shown;
    Ok(if has_quorum { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn print_report(report: &Report, format: Format, lang: Lang) -> Result<()> {
    match format {
        Format::Text => report::print(report, lang),
        Format::Markdown => output::print_raw(report.to_markdown(lang).as_bytes()),
        Format::Json => {
            let json = serde_json::to_string_pretty(report).unwrap_or_default() + "\n";
            output::print_raw(output::escape_lines(&json).as_bytes())
        }
    }
}

/// Whether standard input is piped and not empty. Blocks until data arrives, but consumes nothing. Returns true on a
/// read error, so that the next read reports it.
fn has_piped_input() -> bool {
    !io::stdin().is_terminal() && !io::stdin().lock().fill_buf().is_ok_and(<[u8]>::is_empty)
}

fn apply_args(args: &Args, mut options: Options, lang: Lang) -> Result<Options> {
    options.lang = lang;
    options.zone = args.zone.unwrap_or_default();
    if let Some(install) = args.install {
        options.install.method = install.method();
    }

    if let Some(namespace) = &args.namespace {
        if !matches!(args.install, None | Some(Install::Rook)) {
            return Err(Error::new("`--namespace` applies only to `--install rook`"));
        }
        options.install.method = Method::Rook;
        if !args.anonymize {
            options.install.namespace = Some(namespace.clone());
        }
    }
    Ok(options)
}

fn parse_time_window(args: &Args, utc_offset_minutes: i64) -> Result<Window> {
    const DAY_US: i64 = 86_400_000_000;

    let mut window = Window::default();
    if let Some(text) = &args.since {
        window.since = Some(parse_instant("--since", text, utc_offset_minutes)?);
    }
    if let Some(text) = &args.until {
        let until = parse_instant("--until", text, utc_offset_minutes)?;
        // A date alone includes that whole day.
        let is_date_only = !text.contains(':');
        window.until = Some(if is_date_only { until.plus(DAY_US - 1) } else { until });
    }

    if let (Some(since), Some(until)) = (window.since, window.until)
        && since > until
    {
        return Err(Error::new("`--since` is later than `--until`"));
    }
    Ok(window)
}

fn parse_instant(option: &str, text: &str, utc_offset_minutes: i64) -> Result<Instant> {
    Instant::parse(text, utc_offset_minutes).ok_or_else(|| {
        Error::new(format!("invalid time `{text}` for `{option}`"))
            .help("use a date or a date and time, such as `2026-03-01` or `2026-03-01T14:00:00+02:00`")
    })
}

/// Explains why the input has no evidence. If its files have several problems, prints all but the last, which becomes
/// the error.
fn unusable_input_error(input: &Reading, window: Window, lang: Lang) -> Error {
    let mut problems = file_warnings(&input.problems, lang);
    let Some(last_problem) = problems.pop() else {
        let window_suffix = if window == Window::default() { "" } else { " between `--since` and `--until`" };
        return Error::new(format!("monscope did not recognize any line about monitors{window_suffix}"))
            .help("run `monscope why` without arguments to see what to collect");
    };

    for problem in problems {
        output::error(problem);
    }
    Error::new(last_problem)
}
