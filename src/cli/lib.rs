//! The `monscope` command line. The executable supplies the page as a [`Site`] and calls [`main`].

#![cfg_attr(not(target_os = "linux"), allow(dead_code, reason = "some helpers are used only by `lab`"))]
#![cfg_attr(feature = "skip-tools", allow(dead_code, unused_imports, reason = "some helpers serve only the tools"))]

mod args;
#[cfg(not(feature = "skip-tools"))]
mod check;
mod completions;
mod error;
mod evidence;
mod find;
mod input;
#[cfg(not(feature = "skip-tools"))]
#[cfg_attr(not(target_os = "linux"), path = "lab/unsupported.rs")]
mod lab;
mod list;
mod output;
mod own_files;
pub mod phrase;
mod picture;
mod pipe_copies;
mod progress;
mod report;
mod run;
mod site;
mod sweep;
mod values;
#[cfg(not(feature = "skip-tools"))]
mod why;
mod workers;

use std::process::ExitCode;

use clap::CommandFactory;

use args::{Cli, Command};
use error::{Error, Result};
pub use picture::theme;
pub use site::Site;

/// Runs the command given in the arguments of this process.
pub fn main(site: Site) -> ExitCode {
    args::parse_and_execute(|cli| dispatch(cli, site))
}

/// Returns the argument parser. Public so that tests can check the manual's examples.
pub fn command() -> clap::Command {
    Cli::command()
}

fn dispatch(cli: Cli, site: Site) -> Result<ExitCode> {
    let Some(subcommand) = cli.command else {
        return site::open::execute(&cli.open, site, cli.global.lang);
    };
    if cli.open != site::open::Args::default() {
        return Err(Error::new("`--port`, `--no-browser` and web UI inputs cannot be combined with a command"));
    }
    if cli.global.lang.is_some() && !supports_lang(&subcommand) {
        output::warn("`--lang` has no effect on this command");
    }

    let lang = cli.global.lang.unwrap_or_default();
    match subcommand {
        #[cfg(not(feature = "skip-tools"))]
        Command::Why(args) => return why::execute(&args, lang),
        Command::Run(args) => return run::execute(&args, lang),
        Command::Sweep(args) => return sweep::execute(&args, lang),
        Command::Find(args) => return find::execute(&args, lang),
        #[cfg(not(feature = "skip-tools"))]
        Command::Lab(args) => return lab::execute(&args, site, cli.global.lang),
        Command::Picture(args) => return picture::execute(&args, lang),
        #[cfg(not(feature = "skip-tools"))]
        Command::Check(args) => return check::execute(&args, lang),
        Command::List => list::execute(lang)?,
        Command::Embed { folder, figures, sphinx: false } => site::embed::execute(&folder, site, figures)?,
        Command::Embed { folder, figures, sphinx: true } => site::sphinx::execute(&folder, site, figures)?,
        Command::FinishSite { folder } => site::finish(&folder)?,
        Command::Completions { shell } => completions::execute(shell)?,
    }
    Ok(ExitCode::SUCCESS)
}

const fn supports_lang(command: &Command) -> bool {
    match command {
        #[cfg(not(feature = "skip-tools"))]
        Command::Why(_) | Command::Check(_) | Command::Lab(lab::Args { open: true, .. }) => true,
        Command::Run(_) | Command::Sweep(_) | Command::Find(_) | Command::Picture(_) | Command::List => true,
        _ => false,
    }
}
