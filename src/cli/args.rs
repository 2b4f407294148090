//! The top-level arguments, and the reporting of usage errors.

use std::env;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::builder::Styles;
use clap::error::{ContextKind, ErrorKind};
use clap::{CommandFactory, FromArgMatches, Parser, Subcommand, ValueHint};
use monscope_core::text::Lang;

use crate::error::{Error, Result};
#[cfg(not(feature = "skip-tools"))]
use crate::{check, lab, why};
use crate::{find, input, output, picture, run, site, sweep, values};

const STYLES: Styles = Styles::styled().header(output::SUCCESS).usage(output::SUCCESS).literal(output::LITERAL);

const ABOUT: &str = "\
See how a cluster of Ceph monitors elects its leader.

Without a command, monscope opens its web UI in your browser. To diagnose a cluster, run this on the host of mon.X:

  timeout 10 ceph daemon mon.X mon_status | monscope why";

const EXAMPLES: &str = "\
Examples:
  monscope leader-dies                       Open a built-in scenario
  monscope mon.a.log mon.b.log.gz            Open monitor logs
  monscope run leader-dies --format text     Simulate a scenario in the terminal
  monscope picture leader-dies -o out.svg    Save a scenario as an SVG image

Run `monscope help COMMAND` to see a command's options.";

#[derive(Parser)]
#[command(name = "monscope", version, about = ABOUT, after_help = EXAMPLES)]
#[command(override_usage = "monscope [OPTIONS] [INPUT]...\n       monscope <COMMAND> [ARGS]...")]
// Never wrap the help, even if another crate in the build enables clap's `wrap_help`.
#[command(term_width = 0)]
pub(crate) struct Cli {
    #[command(subcommand)]
    pub(crate) command: Option<Command>,
    #[command(flatten)]
    pub(crate) open: site::open::Args,
    #[command(flatten)]
    pub(crate) global: GlobalArgs,
}

#[derive(clap::Args)]
pub(crate) struct GlobalArgs {
    /// Language of the output, images and web UI: en or zh
    #[arg(long, global = true, value_parser = values::parse_lang, display_order = 100)]
    pub(crate) lang: Option<Lang>,
}

#[derive(Subcommand)]
pub(crate) enum Command {
    /// Explain why monitors are out of quorum, and what to check next
    #[cfg(not(feature = "skip-tools"))]
    Why(why::Args),
    /// Simulate a scenario, or analyze monitor logs
    Run(run::Args),
    /// Measure many runs of a scenario, with different settings
    Sweep(sweep::Args),
    /// Search for faults that make a condition true
    Find(find::Args),
    /// Run a scenario on real Ceph monitors, and compare them with the simulation
    #[cfg(not(feature = "skip-tools"))]
    Lab(lab::Args),
    /// Draw a scenario as an SVG image, an animation or slides
    Picture(picture::Args),
    /// List the built-in scenarios
    #[command(after_help = "Examples:\n  monscope list\n  monscope list --lang zh")]
    List,
    /// Write the files needed to embed a simulated cluster in your web pages
    #[command(after_help = "Examples:
  monscope embed docs/static
  monscope embed --figures docs/static
  monscope embed --sphinx docs/_ext")]
    Embed {
        /// Where to create the monscope-VERSION/ folder, which is also an npm package
        #[arg(value_hint = ValueHint::DirPath)]
        folder: PathBuf,
        /// Write only the files for figures, without the full application
        #[arg(long)]
        figures: bool,
        /// Create the Sphinx extension sphinx_monscope instead of the npm package
        #[arg(long)]
        sphinx: bool,
    },
    /// Test the figures in a built site, and the links that control them
    #[cfg(not(feature = "skip-tools"))]
    Check(check::Args),
    /// Print a shell completion script
    #[command(after_help = "Examples:
  monscope completions bash > ~/.local/share/bash-completion/completions/monscope
  monscope completions fish > ~/.config/fish/completions/monscope.fish")]
    Completions {
        /// The shell to generate the script for
        shell: clap_complete::Shell,
    },
    /// Write the previews and the packed course (part of building the site)
    #[command(hide = true)]
    FinishSite { folder: PathBuf },
}

/// Parses the arguments of this process, passes them to `execute` and reports any error.
pub(crate) fn parse_and_execute(execute: impl FnOnce(Cli) -> Result<ExitCode>) -> ExitCode {
    let command = Cli::command().styles(STYLES).args_override_self(true).bin_name("monscope");

    let parse_result = command.clone().try_get_matches().and_then(|matches| Cli::from_arg_matches(&matches));
    let result = match parse_result {
        Ok(args) => execute(args),
        Err(error) => print_help_or_error(command, &error),
    };
    result.unwrap_or_else(|error| error.report())
}

/// Prints the help, version or usage error that ended parsing, and returns the exit status.
fn print_help_or_error(command: clap::Command, error: &clap::Error) -> Result<ExitCode> {
    if !error.use_stderr() {
        output::check_stdout_write(error.print())?;
        return Ok(ExitCode::SUCCESS);
    }

    let args: Vec<String> = env::args_os().map(|arg| output::escape(&arg.to_string_lossy())).collect();
    // Check the first argument before blaming an option: in `monscope rnu x --until 5s`, the error is `rnu`.
    if error.kind() == ErrorKind::UnknownArgument
        && let Some(first_arg) = args.get(1)
        && !first_arg.starts_with('-')
        && command.find_subcommand(first_arg).is_none()
    {
        require_known_input(Path::new(first_arg))?;
        reject_subcommand_option(&command, error)?;
    }

    // Parse again with escaped arguments, because clap's error would otherwise echo control characters to the terminal.
    let error = command.try_get_matches_from(args).err().unwrap_or_else(|| clap::Error::new(error.kind()));
    let _ = error.print();
    Ok(ExitCode::from(Error::EXIT_STATUS))
}

/// Reports a subcommand's option that is used without the subcommand, as in `monscope leader-dies --until 5s`.
fn reject_subcommand_option(command: &clap::Command, error: &clap::Error) -> Result<()> {
    let option = error.get(ContextKind::InvalidArg).map(ToString::to_string).unwrap_or_default();
    let matches_option = |arg: &clap::Arg| {
        arg.get_long().is_some_and(|long| option == format!("--{long}"))
            || arg.get_short().is_some_and(|short| option == format!("-{short}"))
    };

    // If several subcommands have the option, suggest `why` or `lab` only as a last resort: `why` takes no scenario,
    // and `lab` needs Ceph installed.
    let candidates = command.get_subcommands().filter(|subcommand| subcommand.get_arguments().any(matches_option));
    match candidates.min_by_key(|subcommand| matches!(subcommand.get_name(), "why" | "lab")) {
        Some(subcommand) => Err(Error::new(format!("`{option}` does not apply when opening the web UI"))
            .help(format!("it is an option of `monscope {}`", subcommand.get_name()))),
        None => Ok(()),
    }
}

/// Fails unless `name` is an existing path, a built-in scenario or `-`. The error suggests a similar command or
/// scenario.
pub(crate) fn require_known_input(name: &Path) -> Result<()> {
    if !input::is_missing(name) {
        return Ok(());
    }

    let command = crate::command();
    let command_names =
        command.get_subcommands().filter(|subcommand| !subcommand.is_hide_set()).map(clap::Command::get_name);
    Err(Error::new(format!("no command, file or built-in scenario named `{}`", name.display()))
        .suggest(name, command_names.chain(["help"]).chain(input::built_in_names()))
        .help("`monscope --help` lists the commands, and `monscope list` lists the scenarios"))
}
