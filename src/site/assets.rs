//! Writes the site's scripts, style sheets and texts.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::path::Path;

use anyhow::Result;
use fs_err as fs;

use crate::files::{copy_dir, copy_file, list_files};
use crate::{Sources, convert_sections, course};

/// The folders of `www` whose files are copied to the site's root, so that their published URLs keep working.
const FLATTENED_DIRS: [&str; 3] = ["element", "page", "workers"];

/// The style sheets that are concatenated into `monscope.css`, in cascade order.
const ELEMENT_STYLES: [&str; 11] = [
    "monscope",
    "controls",
    "bar",
    "panels",
    "prose",
    "layout",
    "phases",
    "lesson",
    "first-screen",
    "preview",
    "print",
];

/// The style sheets of `tools.css`, which loads with the wasm so that it does not delay the preview.
const TOOL_STYLES: [&str; 9] =
    ["sequence", "code", "episodes", "comparison", "recorded", "learn", "troubleshoot", "editor", "experiments"];

/// The style sheets that are concatenated into `figure.css`, in cascade order.
const FIGURE_STYLES: [&str; 6] = ["monscope", "controls", "sequence", "code", "prose", "figure"];

pub(crate) fn write(sources: &Sources, site_dir: &Path) -> Result<()> {
    let www = sources.page.join("www");
    for dir in FLATTENED_DIRS {
        copy_dir(&www.join(dir), site_dir)?;
    }

    course::write(sources, site_dir)?;
    write_styles(&www.join("styles"), site_dir)?;
    write_gallery(&sources.core.join("scenario/gallery"), site_dir)?;
    write_languages(sources, site_dir)
}

/// Adds the files that turn the site into the package that `monscope embed` writes.
pub fn add_package_files(sources: &Sources, site_dir: &Path) -> Result<()> {
    let files = [
        // Rename the README, because MkDocs would treat README.md as a page that conflicts with index.html.
        ("www/README.md", "README.txt"),
        ("www/package.json", "package.json"),
        ("LICENSE-APACHE", "LICENSE-APACHE"),
        ("LICENSE-MIT", "LICENSE-MIT"),
    ];
    for (from, to) in files {
        copy_file(&sources.page.join(from), &site_dir.join(to))?;
    }
    Ok(())
}

fn write_styles(styles_dir: &Path, site_dir: &Path) -> Result<()> {
    concatenate_styles(styles_dir, &ELEMENT_STYLES, &site_dir.join("monscope.css"))?;
    concatenate_styles(styles_dir, &TOOL_STYLES, &site_dir.join("tools.css"))?;
    concatenate_styles(styles_dir, &FIGURE_STYLES, &site_dir.join("figure.css"))
}

fn concatenate_styles(styles_dir: &Path, names: &[&str], output_path: &Path) -> Result<()> {
    let mut css = String::new();
    for name in names {
        css += &fs::read_to_string(styles_dir.join(format!("{name}.css")))?;
    }
    Ok(fs::write(output_path, css)?)
}

/// Writes the built-in scenarios as text, for browsers that cannot start the wasm.
fn write_gallery(gallery_dir: &Path, site_dir: &Path) -> Result<()> {
    let mut text = String::new();
    for (name, path) in list_files(gallery_dir)? {
        if let Some(id) = name.strip_suffix(".txt") {
            write!(text, "==== {id}\n{}", fs::read_to_string(path)?)?;
        }
    }
    Ok(fs::write(site_dir.join("gallery.txt"), text)?)
}

/// Writes each language's sections of the manual, and one catalog per translation for both the scripts and the wasm.
fn write_languages(sources: &Sources, site_dir: &Path) -> Result<()> {
    let catalog_by_lang = read_catalogs(sources)?;

    for tag in catalog_by_lang.keys().map(String::as_str).chain(["en"]) {
        let sections = convert_sections(&sources.page.join("docs"), tag)?;
        fs::write(site_dir.join(format!("sections.{tag}.txt")), sections)?;
    }

    for (tag, catalog) in catalog_by_lang {
        fs::write(site_dir.join(format!("words.{tag}.txt")), catalog)?;
    }
    Ok(())
}

/// Concatenates the files of each translation, by language tag. English is built into the scripts and the wasm.
fn read_catalogs(sources: &Sources) -> Result<BTreeMap<String, String>> {
    let script_files = list_files(&sources.page.join("www/languages"))?;
    let core_files = list_files(&sources.core.join("text/locales"))?;

    let mut catalog_by_lang = BTreeMap::<String, String>::new();
    for (name, path) in script_files.into_iter().chain(core_files) {
        if let Some((tag, _)) = name.split_once('/')
            && tag != "en"
        {
            let catalog = catalog_by_lang.entry(tag.to_owned()).or_default();
            catalog.push_str(&fs::read_to_string(path)?);
            catalog.push('\n');
        }
    }
    Ok(catalog_by_lang)
}
