//! Recognizes the sources of a site, whose figures can be tested only after a build.

use std::path::Path;

use super::folder::{PageFile, has_extension};
use super::results::{PageResult, Problem, ProblemKind};

pub(super) const BUILD_ADVICE: &str =
    "build the site first, and specify its output folder, such as `site`, `book` or `_build/html`";

/// `path` is relative to the site.
pub(super) fn is_source(path: &Path) -> bool {
    // The README of monscope's npm package has figures.
    let is_in_package = path.iter().any(|folder| folder == "node_modules");
    has_extension(path, &["md", "markdown", "mdx", "qmd", "rst"]) && !is_in_package
}

/// Reports the first of `sources` that has a figure.
pub(super) fn find_unbuilt_figure(sources: &[PageFile]) -> Option<PageResult> {
    let has_figure_in_file =
        |file: &&PageFile| file.read().is_ok_and(|bytes| has_figure(&String::from_utf8_lossy(&bytes)));
    sources.iter().find(has_figure_in_file).map(report)
}

/// Whether text without a file name is a source with a figure, rather than a page that quotes one.
pub(super) fn is_source_without_html(text: &str) -> bool {
    text.lines().any(starts_figure_block) && !text.contains("</")
}

pub(super) fn report(source: &PageFile) -> PageResult {
    let problem = Problem::new(ProblemKind::Invalid, "this source file has a figure, but no HTML page has one");
    PageResult {
        file: source.label.clone(),
        problems: vec![(None, problem.help(BUILD_ADVICE))],
        ..PageResult::default()
    }
}

fn has_figure(source: &str) -> bool {
    source.lines().any(|line| starts_figure_block(line) || has_figure_element(line))
}

/// A tag in inline code is only a mention.
fn has_figure_element(line: &str) -> bool {
    !line.contains("`<mon-") && (line.contains("<mon-figure") || line.contains("<mon-scope"))
}

/// Whether a line opens a figure's Markdown fence, MyST directive or reStructuredText directive.
fn starts_figure_block(line: &str) -> bool {
    let line = line.trim_start_matches([' ', '\t', '>']);
    if !["```", "~~~", ":::", ".. "].iter().any(|marker| line.starts_with(marker)) {
        return false;
    }

    let label = line.trim_start_matches(['`', '~', ':', '.', ' ', '{']);
    let language = label.split([' ', ',', ':', '{', '}']).next();
    matches!(language, Some("mon-figure" | "monscope"))
}
