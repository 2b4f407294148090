//! Reads the chapters of the manual: the pages in `docs/`, and the changelog in the folder above.

use std::path::Path;

use anyhow::Result;
use fs_err as fs;

pub(crate) const CHANGELOG: &str = "CHANGELOG.md";

/// Returns the Markdown of the file `name`, with its links rewritten as if the changelog were in `docs/`.
pub(crate) fn read(docs_dir: &Path, name: &str) -> Result<String> {
    if name == CHANGELOG {
        let markdown = fs::read_to_string(docs_dir.join("..").join(CHANGELOG))?;
        return Ok(markdown.replace("](docs/", "]("));
    }

    let markdown = fs::read_to_string(docs_dir.join(name))?;
    Ok(markdown.replace("](../CHANGELOG.md", "](CHANGELOG.md"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_changelog_and_the_other_chapters_link_to_each_other_as_siblings() -> Result<()> {
        let docs_dir = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs");

        assert!(read(&docs_dir, "SUMMARY.md")?.contains("](CHANGELOG.md)"));
        assert!(read(&docs_dir, CHANGELOG)?.contains("](compatibility.md)"));
        Ok(())
    }
}
