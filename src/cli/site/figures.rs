//! The subset of the site that `monscope embed --figures` writes.

use std::path::Path;

use super::Site;
use crate::error::{Error, Result};
use crate::output;

/// The files that `<mon-figure>` needs, plus the notices, which include monscope's own license. `site.js` is not
/// listed, because it is generated.
const ELEMENT_FILES: [&str; 13] = [
    "THIRD-PARTY-NOTICES.txt",
    "cluster.js",
    "failure.js",
    "figure.sheet.txt",
    "listings.txt",
    "loader.js",
    "monscope-figure-app.js",
    "monscope-figure-app_bg.wasm",
    "monscope-figure.js",
    "older.js",
    "painter.js",
    "telling.js",
    "words.zh.txt",
];

pub(super) fn write_element_files(folder: &Path, site: Site) -> Result<()> {
    // Refuse to write over the full application. Published pages may use its files, so they must be neither deleted nor
    // mixed with those of another build.
    if folder.join("monscope-element.js").exists() {
        return Err(Error::cannot_write(folder, "it already contains the full application")
            .help("to update it, omit `--figures`; the full application includes figures")
            .help("if your pages use only figures, delete the folder and run this command again"));
    }
    copy_site_files(folder, site, &ELEMENT_FILES)?;
    output::write_file(&folder.join("site.js"), "export const hasPage = false;\n")
}

/// Writes `package.json`, the type declarations, and the adapters for Markdown sites and bundlers.
pub(super) fn write_package_files(folder: &Path, site: Site) -> Result<()> {
    copy_site_files(folder, site, &["figure.d.ts", "figure.jsx", "monscope.d.ts"])?;
    // Rename the script to match the full package, so that users can switch packages without changing their
    // configuration.
    output::write_file(&folder.join("monscope-blocks.js"), site.file("figure-blocks.js")?)?;

    // Remove the `"."` export, because this package has no `<mon-scope>`. Filter the lines instead of using serde_json,
    // which would sort the keys: the order of export conditions matters.
    let manifest = String::from_utf8_lossy(site.file("package.json")?);
    let kept_lines = manifest.split_inclusive('\n').filter(|line| !line.trim_start().starts_with("\".\":"));
    output::write_file(&folder.join("package.json"), kept_lines.collect::<String>())
}

fn copy_site_files(folder: &Path, site: Site, names: &[&str]) -> Result<()> {
    names.iter().try_for_each(|name| output::write_file(&folder.join(name), site.file(name)?))
}
