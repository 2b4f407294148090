//! The subset of the site that `monscope embed --figures` writes.

use std::borrow::Cow;
use std::path::Path;

use super::Site;
use super::embed::Layout;
use crate::error::{Error, Result};

/// A file's name and contents.
type File = (&'static str, Cow<'static, [u8]>);

/// The files that `<mon-figure>` needs, plus the notices, which include monscope's own license. `site.js` is not
/// listed, because it is generated.
const ELEMENT_FILES: [&str; 13] = [
    "THIRD-PARTY-NOTICES.txt",
    "cluster.js",
    "failure.js",
    "figure.sheet.txt",
    "loader.js",
    "monscope-figure-app.js",
    "monscope-figure-app_bg.wasm",
    "monscope-figure.js",
    "monscope-offline.js",
    "older.js",
    "painter.js",
    "telling.js",
    "words.zh.txt",
];

pub(super) fn check_folder(folder: &Path) -> Result<()> {
    // Refuse to write over the full application. Published pages may use its files, so they must be neither deleted nor
    // mixed with those of another build.
    if folder.join("monscope-element.js").exists() {
        return Err(Error::cannot_write(folder, "it already contains the full application")
            .help("to update it, omit `--figures`; the full application includes figures")
            .help("if your pages use only figures, move the folder elsewhere and run this command again"));
    }
    Ok(())
}

pub(super) fn files(site: Site, layout: Layout) -> Result<Vec<File>> {
    let mut files = vec![("site.js", b"export const hasPage = false;\n".into())];
    for name in ELEMENT_FILES {
        files.push((name, site.file(name)?.into()));
    }
    if layout == Layout::FigureElement {
        return Ok(files);
    }

    for name in ["figure.d.ts", "figure.jsx", "monscope.d.ts"] {
        files.push((name, site.file(name)?.into()));
    }
    // Rename the script to match the full package, so that users can switch packages without changing their
    // configuration.
    files.push(("monscope-blocks.js", site.file("figure-blocks.js")?.into()));

    // Remove the `"."` export, because this package has no `<mon-scope>`. Filter the lines instead of using serde_json,
    // which would sort the keys: the order of export conditions matters.
    let manifest = String::from_utf8_lossy(site.file("package.json")?);
    let kept_lines = manifest.split_inclusive('\n').filter(|line| !line.trim_start().starts_with("\".\":"));
    files.push(("package.json", kept_lines.flat_map(str::bytes).collect()));
    Ok(files)
}
