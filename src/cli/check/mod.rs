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
mod sources;
#[cfg(test)]
mod tests;
mod text;
mod typos;
mod urls;

use std::path::PathBuf;
use std::process::ExitCode;

use clap::ValueHint;
use monscope_core::text::Lang;
use rayon::prelude::*;

use crate::error::{Error, Result};
use crate::progress::Progress;
use folder::Listing;
use results::{PageResult, ProblemKind};

const AFTER_HELP: &str = "\
The exit status is 1 if a claim is false. It is 2 if a figure or link is invalid, if a claim is misspelled or
cannot be tested, or if a folder is not a built site.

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
    let listings = args.paths.iter().map(|path| folder::list_files(path)).collect::<Result<Vec<_>>>()?;
    let page_count = listings.iter().map(|listing| listing.pages.len()).sum();

    let progress = Progress::start("Checking", None);
    let pages: Vec<PageResult> = listings.into_par_iter().flat_map(|listing| check_listing(listing, lang)).collect();
    drop(progress);

    match args.format {
        Format::Text => print::print_text(&pages, page_count)?,
        Format::Json => print::print_json(&pages)?,
    }
    print::warn_if_no_figure(&pages, page_count);

    Ok(if results::count(&pages, ProblemKind::Invalid) > 0 {
        ExitCode::from(Error::EXIT_STATUS)
    } else if results::count(&pages, ProblemKind::FalseClaim) > 0 {
        ExitCode::FAILURE
    } else {
        ExitCode::SUCCESS
    })
}

fn check_listing(listing: Listing, lang: Lang) -> Vec<PageResult> {
    let mut pages: Vec<PageResult> = listing.pages.par_iter().map(|file| page::check(file, lang)).collect();
    // A folder of sources can have HTML files too, such as templates. A built site can have copies of its sources.
    if !pages.iter().any(PageResult::may_have_figures) {
        pages.extend(sources::find_unbuilt_figure(&listing.sources));
    }
    pages.extend(listing.skipped);
    pages
}
