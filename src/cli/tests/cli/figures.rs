//! Helpers for the tests of the manual's figures.

use std::path::Path;
use std::{env, fs, io};

use crate::{capture, monscope};

pub(crate) const DOCS_DIR: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs");
/// Each language's tag and file name suffix, such as the `.zh` in `primer.zh.md`.
pub(crate) const LANGUAGES: [(&str, &str); 2] = [("en", ""), ("zh", ".zh")];

pub(crate) fn read_doc(path: &str) -> String {
    fs::read_to_string(Path::new(DOCS_DIR).join(path)).unwrap_or_else(|error| panic!("docs/{path}: {error}"))
}

/// Runs the CLI in `folder`, asserts that it succeeds without warnings, and returns its standard output.
pub(crate) fn run_in(folder: impl AsRef<Path>, args: &str) -> String {
    let output = capture(monscope(args).current_dir(folder));
    assert_eq!((output.status, output.stderr.as_str()), (0, ""), "{args}");
    output.stdout
}

/// Asserts that an image in `docs` equals `svg`. If `UPDATE` is set, as by `make figures`, overwrites the image first.
pub(crate) fn check_image(image_path: &str, svg: &str) -> io::Result<()> {
    if env::var_os("UPDATE").is_some() {
        fs::write(Path::new(DOCS_DIR).join(image_path), svg)?;
    }
    assert!(read_doc(image_path) == svg, "docs/{image_path} is out of date: run `make figures`");
    Ok(())
}
