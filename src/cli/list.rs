//! `monscope list`: one line for each built-in scenario.

use monscope_core::scenario::gallery::GALLERY;
use monscope_core::text::Lang;

use crate::error::Result;
use crate::output::{LITERAL, PLAIN, Report};

pub(crate) fn execute(lang: Lang) -> Result<()> {
    let width = GALLERY.iter().map(|entry| entry.slug.len()).max().unwrap_or_default();
    let mut report = Report::default();
    for entry in GALLERY {
        report.span(LITERAL, format!("{:width$}  ", entry.slug)).line(PLAIN, lang.translate_built_in(entry.headline()));
    }
    report.print()
}
