//! The arguments of `monscope lab`. They are parsed on every platform, although the command runs only on Linux.

use std::path::PathBuf;

use clap::ValueHint;
use monscope_core::mon::Time;

use crate::values;

const AFTER_HELP: &str = "\
Starts up to 9 ceph-mon processes on loopback, in a temporary folder. It needs Linux, but not root, and never
connects to an existing cluster. The run takes as long as the scenario does.

Examples:
  monscope lab leader-dies
  monscope lab scenario.txt --ceph ceph/build/bin --out logs
  monscope find cold-start --goal two_leaders --faults cut | monscope lab - --open

Exit status: 0 if the real run finished within the simulated range and no expectation failed, 1 if not, 2 on an error.";

#[derive(clap::Args)]
#[command(after_help = AFTER_HELP)]
pub(crate) struct Args {
    /// A built-in scenario, a file, or - for standard input
    pub(crate) scenario: PathBuf,
    /// Stop at this time in the scenario, such as 45s or 2m [default: 30s after the last time in the scenario]
    #[arg(long, value_name = "TIME", value_parser = values::parse_time)]
    pub(crate) until: Option<Time>,
    /// The folder that contains ceph-mon and monmaptool [default: search PATH]
    #[arg(long, value_name = "DIR", value_hint = ValueHint::DirPath)]
    pub(crate) ceph: Option<PathBuf>,
    /// Print a readable report or one JSON object
    #[arg(long, value_enum, default_value = "text")]
    pub(crate) format: Format,
    /// Keep the monitors' logs in this folder, with a scenario that replays the run
    #[arg(long, value_name = "DIR", value_hint = ValueHint::DirPath)]
    pub(crate) out: Option<PathBuf>,
    /// After the run, show it beside its simulation in the web UI
    #[arg(long)]
    pub(crate) open: bool,
    /// With --open, serve the page on this port of 127.0.0.1 [default: 8080, or any free port]
    #[arg(long, requires = "open")]
    pub(crate) port: Option<u16>,
    /// With --open, print the URL without opening a browser
    #[arg(long, requires = "open")]
    pub(crate) no_browser: bool,
}

#[derive(Clone, Copy, clap::ValueEnum)]
pub(crate) enum Format {
    Text,
    Json,
}
