//! Writes the Markdown files that `make book` passes to mdBook.

use std::env;
use std::path::PathBuf;

use anyhow::{Result, bail};

fn main() -> Result<()> {
    let arguments: Vec<_> = env::args_os().skip(1).map(PathBuf::from).collect();
    let [docs_dir, output_dir] = &arguments[..] else { bail!("usage: book-sources DOCS_DIR OUTPUT_DIR") };
    monscope_site::write_book_sources(docs_dir, output_dir)
}
