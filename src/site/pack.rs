//! Packs the site's scripts, wasm and texts into classic scripts, which browsers load from disk.
//!
//! A pack is only data: each file is deflated and encoded in Base64. `www/element/monscope-offline.js` reads it.
//! The course is in neither pack, because users edit it. The CLI and the page pack it with `pack_course`.

use std::path::Path;

use anyhow::{Result, bail};
use base64::prelude::{BASE64_STANDARD, Engine};
use fs_err as fs;
use miniz_oxide::deflate::compress_to_vec;

use crate::files::list_files;

/// Reads the packs. It is also packed, because an exported web page needs a copy.
pub(crate) const LOADER: &str = "monscope-offline.js";
/// The script that has the course of a folder on disk.
pub const COURSE_PACK: &str = "monscope-offline-course.js";
const COMPRESSION_LEVEL: u8 = 6;
/// The length of the code that an error quotes.
const EXCERPT_CHARS: usize = 40;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pack {
    /// `<mon-figure>`, with the scenarios of the primer and the manual.
    Figure,
    /// `<mon-scope>`. An exported web page contains this pack.
    App,
}

impl Pack {
    pub const ALL: [Self; 2] = [Self::Figure, Self::App];

    pub fn from_file_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|pack| pack.file_name() == name)
    }

    pub fn file_name(self) -> String {
        format!("monscope-offline-{}.js", self.name())
    }

    /// Returns the script. `files` has the relative URL and the contents of each file of the site.
    pub fn render(self, files: &[(impl AsRef<str>, impl AsRef<[u8]>)]) -> Result<String> {
        let mut entries = Vec::new();
        for (name, contents) in files {
            let name = name.as_ref();
            if self.includes(name) {
                let encoded = encode_file(name, contents.as_ref())?;
                entries.push(format!("{name:?}:\"{encoded}\""));
            }
        }

        Ok(format!("monscopeOffline.packs.{}={{{}}};\n", self.name(), entries.join(",")))
    }

    const fn name(self) -> &'static str {
        match self {
            Self::Figure => "figure",
            Self::App => "app",
        }
    }

    fn includes(self, name: &str) -> bool {
        packs_of(name).contains(&self)
    }
}

/// Whether `name` is a script that is generated from other files of the site.
pub fn is_pack(name: &str) -> bool {
    name == COURSE_PACK || Pack::from_file_name(name).is_some()
}

/// Returns the packs that contain a file of the site.
fn packs_of(name: &str) -> &'static [Pack] {
    if let Some((folder, path)) = name.split_once('/') {
        let is_figure_scenario = matches!(folder, "primer" | "manual") && path.ends_with(".txt");
        return if is_figure_scenario { &[Pack::Figure] } else { &[] };
    }

    let is_figure_module = is_module(name) && name.contains("figure");
    if is_figure_module || matches!(name, "monscope-figure-app_bg.wasm" | "figure.sheet.txt") {
        return &[Pack::Figure];
    }

    if is_module(name) || name.starts_with("words.") {
        return &Pack::ALL;
    }

    let is_app_text = name.ends_with(".txt") && name != "README.txt";
    if is_app_text || name.ends_with(".wasm") || matches!(name, LOADER | "page.css" | "icon.svg") {
        return &[Pack::App];
    }
    &[]
}

fn encode_file(name: &str, contents: &[u8]) -> Result<String> {
    let compressed = if is_module(name) {
        let module = rewrite_imports(name, str::from_utf8(contents)?)?;
        compress_to_vec(module.as_bytes(), COMPRESSION_LEVEL)
    } else {
        compress_to_vec(contents, COMPRESSION_LEVEL)
    };
    Ok(BASE64_STANDARD.encode(compressed))
}

/// Adds both packs to an assembled site. The CLI renders them on demand instead, so that it holds the wasm only once.
pub fn write_packs(site_dir: &Path) -> Result<()> {
    let mut files = Vec::new();
    for (name, path) in list_files(site_dir)? {
        files.push((name, fs::read(path)?));
    }

    for pack in Pack::ALL {
        fs::write(site_dir.join(pack.file_name()), pack.render(&files)?)?;
    }
    Ok(())
}

/// Fails the build, rather than a later export, if a module cannot be packed.
pub(crate) fn check_imports(site_dir: &Path) -> Result<()> {
    for (name, path) in list_files(site_dir)? {
        if is_module(&name) {
            rewrite_imports(&name, &fs::read_to_string(path)?)?;
        }
    }
    Ok(())
}

fn is_module(name: &str) -> bool {
    let is_classic_script = matches!(name, LOADER | "needs.js") || is_pack(name);
    name.ends_with(".js") && !is_classic_script
}

/// Hands a module's imports to the loader, because a relative URL cannot be resolved against a `blob:` URL.
fn rewrite_imports(name: &str, source: &str) -> Result<String> {
    // Drop the comments, whose words could be mistaken for imports.
    let code_lines: Vec<_> = source.lines().filter(|line| !line.trim_start().starts_with("//")).collect();

    let mut output = code_lines.join("\n").replace("import(\"./", "monscopeOffline.load(\"");
    for keyword in ["from", "from ", "import", "import "] {
        output = output.replace(&format!("{keyword}\"./"), &format!("{keyword}\"packed:"));
    }

    if let Some(offset) = find_unpacked_import(&output) {
        let excerpt: String = output[offset..].chars().take(EXCERPT_CHARS).collect();
        bail!("cannot pack {name}: expected an import of \"./FILE.js\", found `{excerpt}`");
    }
    Ok(output)
}

/// Returns the offset of an import that the loader would not handle.
fn find_unpacked_import(code: &str) -> Option<usize> {
    for (offset, keyword) in code.match_indices("import").chain(code.match_indices("from")) {
        let is_name_or_string = code[..offset].ends_with(|c: char| c.is_alphanumeric() || "._$\"'".contains(c));
        if is_name_or_string {
            continue;
        }

        let rest = code[offset + keyword.len()..].trim_start();
        let is_unpacked_static_import = rest.starts_with(['"', '\'']) && !rest.starts_with("\"packed:");
        let is_dynamic_import = keyword == "import" && rest.starts_with('(');
        if is_unpacked_static_import || is_dynamic_import {
            return Some(offset);
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn imports_are_rewritten_with_and_without_minification() -> Result<()> {
        let source = r#"import a from "./a.js";import"./b.js";export{c}from"./c.js";import("./d.js");f("from","./e")"#;
        let expected = concat!(
            r#"import a from "packed:a.js";import"packed:b.js";export{c}from"packed:c.js";"#,
            r#"monscopeOffline.load("d.js");f("from","./e")"#
        );
        assert_eq!(rewrite_imports("x.js", source)?, expected);
        Ok(())
    }

    #[test]
    fn any_other_import_is_an_error_that_names_the_script() {
        for source in ["import './a.js'", "import a from \"a\"", "export * from \"../a.js\"", "await import(name)"] {
            let error = Pack::App.render(&[("x.js", source)]).expect_err(source);
            assert!(error.to_string().starts_with("cannot pack x.js"), "{error}");
        }
    }

    #[test]
    fn each_pack_has_only_the_files_of_its_element() {
        for (names, expected) in [
            ("monscope-figure-app_bg.wasm primer/rank.txt manual/election/defer.txt", [true, false]),
            ("monscope-files_bg.wasm THIRD-PARTY-NOTICES.txt monscope-offline.js", [false, true]),
            ("cluster.js words.zh.txt", [true, true]),
            ("index.html primer/rank.svg stills/sync.txt monscope-offline-figure.js", [false, false]),
            ("course/lessons.txt monscope-offline-course.js", [false, false]),
        ] {
            for name in names.split(' ') {
                assert_eq!(Pack::ALL.map(|pack| pack.includes(name)), expected, "{name}");
            }
        }
    }
}
