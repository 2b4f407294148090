//! Packs the site's scripts, wasm and texts into classic scripts, which browsers load from disk.
//!
//! A pack is only data: each file is deflated and encoded in Base64. `www/element/monscope-offline.js` reads it.

use std::path::Path;

use anyhow::{Result, bail};
use base64::prelude::{BASE64_STANDARD, Engine};
use fs_err as fs;
use miniz_oxide::deflate::compress_to_vec;

use crate::files::list_files;

/// Reads the packs. It is also packed, because an exported web page needs a copy.
pub(crate) const LOADER: &str = "monscope-offline.js";
const COMPRESSION_LEVEL: u8 = 6;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pack {
    /// `<mon-figure>`, with the scenarios of the primer and the manual.
    Figure,
    /// `<mon-scope>`, with the course. An exported web page contains only this pack.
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
        for (name, contents) in files.iter().filter(|(name, _)| self.includes(name.as_ref())) {
            let (name, contents) = (name.as_ref(), contents.as_ref());
            let module = is_module(name).then(|| rewrite_imports(name, str::from_utf8(contents)?)).transpose()?;
            let compressed = compress_to_vec(module.as_ref().map_or(contents, String::as_bytes), COMPRESSION_LEVEL);
            entries.push(format!("{name:?}:\"{}\"", BASE64_STANDARD.encode(compressed)));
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
        let owner = match name.split_once('/') {
            Some(("primer" | "manual", path)) if path.ends_with(".txt") => Self::Figure,
            Some(("course", _)) => Self::App,
            Some(_) => return false,
            None if is_module(name) && name.contains("figure") => Self::Figure,
            None if is_module(name) || name.starts_with("words.") => return true,
            None => match name {
                "monscope-figure-app_bg.wasm" | "figure.sheet.txt" | "listings.txt" => Self::Figure,
                LOADER | "page.css" | "icon.svg" => Self::App,
                _ if name.ends_with(".wasm") || name.ends_with(".txt") && name != "README.txt" => Self::App,
                _ => return false,
            },
        };
        owner == self
    }
}

/// Adds both packs to an assembled site. The CLI renders them on demand instead, so that it holds the wasm only once.
pub fn write_packs(site_dir: &Path) -> Result<()> {
    let files = list_files(site_dir)?.into_iter().map(|(name, path)| Ok((name, fs::read(path)?)));
    let files = files.collect::<Result<Vec<_>>>()?;
    Pack::ALL.iter().try_for_each(|pack| Ok(fs::write(site_dir.join(pack.file_name()), pack.render(&files)?)?))
}

/// Fails the build, rather than a later export, if a module cannot be packed.
pub(crate) fn check_imports(site_dir: &Path) -> Result<()> {
    let mut modules = list_files(site_dir)?.into_iter().filter(|(name, _)| is_module(name));
    modules.try_for_each(|(name, path)| rewrite_imports(&name, &fs::read_to_string(path)?).map(drop))
}

fn is_module(name: &str) -> bool {
    name.ends_with(".js") && ![LOADER, "needs.js"].contains(&name) && Pack::from_file_name(name).is_none()
}

/// Hands a module's imports to the loader, because a relative URL cannot be resolved against a `blob:` URL.
fn rewrite_imports(name: &str, source: &str) -> Result<String> {
    let code = source.lines().filter(|line| !line.trim_start().starts_with("//"));
    let mut output = Vec::from_iter(code).join("\n").replace("import(\"./", "monscopeOffline.load(\"");
    for keyword in ["from", "from ", "import", "import "] {
        output = output.replace(&format!("{keyword}\"./"), &format!("{keyword}\"packed:"));
    }
    for (index, keyword) in output.match_indices("import").chain(output.match_indices("from")) {
        let is_keyword = !output[..index].ends_with(|c: char| c.is_alphanumeric() || "._$\"'".contains(c));
        let rest = output[index + keyword.len()..].trim_start();
        let is_import = rest.starts_with(['"', '\'']) || keyword == "import" && rest.starts_with('(');
        if is_keyword && is_import && !rest.starts_with("\"packed:") {
            let excerpt: String = output[index..].chars().take(40).collect();
            bail!("cannot pack {name}: expected an import of \"./FILE.js\", found `{excerpt}`");
        }
    }
    Ok(output)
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
            ("monscope-files_bg.wasm course/lessons.txt THIRD-PARTY-NOTICES.txt monscope-offline.js", [false, true]),
            ("cluster.js words.zh.txt", [true, true]),
            ("index.html primer/rank.svg stills/sync.txt monscope-offline-figure.js", [false, false]),
        ] {
            for name in names.split(' ') {
                assert_eq!(Pack::ALL.map(|pack| pack.includes(name)), expected, "{name}");
            }
        }
    }
}
