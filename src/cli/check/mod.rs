//! `monscope check`: runs the figures and links in built HTML pages, with the same core code as the browser.

mod content;
mod dom;
mod exported;
mod features;
mod fences;
mod figure;
mod folder;
mod imports;
mod links;
mod markup;
mod page;
mod print;
mod results;
mod scripts;
#[cfg(test)]
mod tests;
mod text;
mod urls;

use std::path::PathBuf;
use std::process::ExitCode;

use clap::ValueHint;
use monscope_core::text::Lang;
use rayon::prelude::*;

use crate::error::{Error, Result};
use crate::progress::Progress;
use results::{PageResult, ProblemKind};

const AFTER_HELP: &str = "\
The exit status is 1 if a claim is false, and 2 if a figure or link is invalid.

Examples:
  monscope check site
  monscope check article.html --format json";

#[derive(clap::Args)]
#[command(after_help = AFTER_HELP)]
pub(crate) struct Args {
    /// The folder of a built site, an HTML file, or - for standard input
    #[arg(required = true, value_name = "PATH", value_hint = ValueHint::AnyPath)]
    paths: Vec<PathBuf>,
    /// Output format
    #[arg(long, value_enum, default_value = "text")]
    format: Format,
}

#[derive(Clone, Copy, clap::ValueEnum)]
enum Format {
    Text,
    Json,
}

pub(crate) fn execute(args: &Args, lang: Lang) -> Result<ExitCode> {
    let mut files = Vec::new();
    let mut skipped = Vec::new();
    for path in &args.paths {
        files.extend(folder::find_pages(path, &mut skipped)?);
    }

    let progress = Progress::start("Checking", None);
    let mut pages: Vec<PageResult> = files.par_iter().map(|file| page::check(file, lang)).collect();
    drop(progress);
    pages.extend(skipped);

    match args.format {
        Format::Text => print::print_text(&pages, files.len())?,
        Format::Json => print::print_json(&pages)?,
    }
    print::warn_if_no_figure(&pages, files.len());

    Ok(if results::count(&pages, ProblemKind::Invalid) > 0 {
        ExitCode::from(Error::EXIT_STATUS)
    } else if results::count(&pages, ProblemKind::FalseClaim) > 0 {
        ExitCode::FAILURE
    } else {
        ExitCode::SUCCESS
    })
}
