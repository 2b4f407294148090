//! `monscope why`: diagnoses a cluster from its status output and logs.

use std::io::{self, BufRead, IsTerminal};
use std::path::PathBuf;
use std::process::ExitCode;

use monscope_core::diagnosis::{Method, Options, QuorumState};
use monscope_core::input::{Instant, Window};
use monscope_core::internal::{Reading, file_warnings, format_name_mapping, full_reports};
use monscope_core::text::{Lang, Phrase};

use crate::error::{Error, Result};
use crate::evidence::{self, LoadedEvidence};
use crate::{output, report, values};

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

    /// Time zone of the report, and of times that name none, such as +02:00 [default: UTC]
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

pub(crate) fn execute(args: &Args, lang: Lang) -> Result<ExitCode> {
    let utc_offset_minutes = args.zone.unwrap_or_default();
    let window = parse_time_window(args, utc_offset_minutes)?;
    if args.inputs.is_empty() && !has_piped_input() {
        report::print_collection_script(&apply_args(args, Options::default(), lang)?.install, lang);
        return Ok(ExitCode::from(Error::EXIT_STATUS));
    }
    let default_inputs = [PathBuf::from("-")];
    let LoadedEvidence { mut input, errors, files_read } =
        evidence::load(if args.inputs.is_empty() { &default_inputs } else { &args.inputs }, utc_offset_minutes, window);
    errors.iter().for_each(|error| _ = error.report());
    if input.evidence.is_empty() {
        return if files_read == 0 {
            Ok(ExitCode::from(Error::EXIT_STATUS))
        } else {
            Err(unusable_input_error(&input, window, lang))
        };
    }
    let replaced_names = if args.anonymize { input.evidence.anonymize() } else { Vec::new() };
    let options = apply_args(args, Options::new(&input.evidence, lang), lang)?;
    let [mut report] = full_reports(&input, &options, [options.install.method]);
    if args.install.is_none() && args.format == Format::Text {
        report.note_assumed_install(lang);
    }
    match args.format {
        Format::Text => report::print(&report, lang)?,
        Format::Markdown => output::print_raw(report.to_markdown(lang).as_bytes())?,
        Format::Json => {
            let json = serde_json::to_string_pretty(&report).unwrap_or_default() + "\n";
            output::print_raw(output::escape_lines(&json).as_bytes())?;
        }
    }
    // Print warnings after the report, so that the quorum status is the first line in the terminal.
    file_warnings(&input.problems, lang).iter().for_each(output::warn);
    // Show the real names only in a terminal, because redirected output may be published with the report.
    if !replaced_names.is_empty() && io::stderr().is_terminal() {
        output::note(Phrase::RealNames.with("names", format_name_mapping(&replaced_names)).text(lang));
    }
    let has_quorum = report.quorum.state == QuorumState::Shown;
    Ok(ExitCode::from(if errors.is_empty() { u8::from(!has_quorum) } else { Error::EXIT_STATUS }))
}

/// Whether standard input is piped and not empty. Blocks until data arrives, but consumes nothing. Returns true on a
/// read error, so that the next read reports it.
fn has_piped_input() -> bool {
    !io::stdin().is_terminal() && !io::stdin().lock().fill_buf().is_ok_and(<[u8]>::is_empty)
}

fn apply_args(args: &Args, mut options: Options, lang: Lang) -> Result<Options> {
    (options.lang, options.zone) = (lang, args.zone.unwrap_or_default());
    options.install.method = match args.install {
        None if args.namespace.is_some() => Method::Rook,
        None => options.install.method,
        Some(Install::Rook) => Method::Rook,
        Some(_) if args.namespace.is_some() => {
            return Err(Error::new("`--namespace` applies only to `--install rook`"));
        }
        Some(Install::Packages) => Method::Packages,
        Some(Install::Cephadm) => Method::Cephadm,
        Some(Install::Microceph) => Method::MicroCeph,
        Some(Install::Proxmox) => Method::Proxmox,
    };
    if args.namespace.is_some() && !args.anonymize {
        options.install.namespace.clone_from(&args.namespace);
    }
    Ok(options)
}

fn parse_time_window(args: &Args, utc_offset_minutes: i64) -> Result<Window> {
    const DAY_US: i64 = 86_400_000_000;
    let parse_option = |option: &str, text: &Option<String>| {
        let parse_instant = |text: &String| {
            Instant::parse(text, utc_offset_minutes).ok_or_else(|| {
                Error::new(format!("invalid time `{text}` for `{option}`"))
                    .help("use a date or a date and time, such as `2026-03-01` or `2026-03-01T14:00:00+02:00`")
            })
        };
        text.as_ref().map(parse_instant).transpose()
    };
    let mut window = Window::default();
    window.since = parse_option("--since", &args.since)?;
    let is_date_only = args.until.as_ref().is_some_and(|text| !text.contains(':'));
    window.until =
        parse_option("--until", &args.until)?.map(|until| if is_date_only { until.plus(DAY_US - 1) } else { until });
    if window.since.zip(window.until).is_some_and(|(since, until)| since > until) {
        return Err(Error::new("`--since` is later than `--until`"));
    }
    Ok(window)
}

fn unusable_input_error(input: &Reading, window: Window, lang: Lang) -> Error {
    let mut problems = file_warnings(&input.problems, lang).into_iter();
    let Some(last_problem) = problems.next_back() else {
        let window_suffix = if window == Window::default() { "" } else { " between `--since` and `--until`" };
        return Error::new(format!("monscope did not recognize any line about monitors{window_suffix}"))
            .help("run `monscope why` without arguments to see what to collect");
    };
    problems.for_each(output::error);
    Error::new(last_problem)
}
