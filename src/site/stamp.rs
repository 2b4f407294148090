//! Stamps the files that only work together, because a browser can have some of them cached from another build.
//!
//! - A script declares and exports `MONSCOPE_BUILD`, and its `import()` calls reject a module of another build.
//! - A text ends with the build's id, which `telling.js` checks.
//! - A wasm module links only with its own bindings, even if the other bindings have no stamp.
//!
//! `loader.js` recognizes these errors, and `failure.js` refreshes the cache.

use std::hash::{DefaultHasher, Hasher};
use std::path::Path;

use anyhow::{Context, Result, ensure};
use fs_err as fs;

use crate::files::list_files;
use crate::pack::LOADER;

/// These scripts work with any build. Some are not modules, and the exports of others are public.
const UNSTAMPED_SCRIPTS: [&str; 8] =
    ["entry.js", "figure-blocks.js", "monscope-blocks.js", "monscope.js", "needs.js", "page.js", "site.js", LOADER];

/// Reports a mismatch, so every build must be able to import it. It also declares `MONSCOPE_FILES`.
const RECOVERY_SCRIPT: &str = "failure.js";

const CHECK_BUILD: &str = "const checkBuild=m=>{\
    if(m.MONSCOPE_BUILD!==MONSCOPE_BUILD)throw new Error(\"monscope: mixed builds\");return m};";

pub(crate) fn run(site_dir: &Path) -> Result<()> {
    let files = list_files(site_dir)?;
    let assets: Vec<_> = files.iter().map(|(name, _)| name.as_str()).filter(|name| is_asset(name)).collect();
    for module in assets.iter().filter_map(|name| name.strip_suffix("_bg.wasm")) {
        pair_with_bindings(site_dir, module).with_context(|| format!("cannot stamp {module}_bg.wasm"))?;
    }

    let scripts: Vec<_> = assets.iter().copied().filter(|name| is_stamped_script(name)).collect();
    let texts: Vec<_> = assets.iter().copied().filter(|name| is_stamped_text(name)).collect();
    // The id also depends on the wasm, because the bindings now contain its hash.
    let id = build_id(site_dir, &scripts, &texts)?;

    for name in &scripts {
        let path = site_dir.join(name);
        let mut script = stamp_script(&fs::read_to_string(&path)?, &id, &scripts);
        if *name == RECOVERY_SCRIPT {
            script = format!("const MONSCOPE_FILES={assets:?};{script}");
        }
        fs::write(&path, script)?;
    }

    for name in &texts {
        let path = site_dir.join(name);
        let text = fs::read_to_string(&path)?;
        let comment = if name.ends_with(".sheet.txt") { format!("/* {id} */") } else { format!("# {id}") };
        fs::write(&path, format!("{text}\n{comment}\n"))?;
    }
    Ok(())
}

/// Whether a file is one of those that `failure.js` can refresh in the cache.
fn is_asset(name: &str) -> bool {
    !name.contains('/') && [".css", ".js", ".txt", ".wasm"].iter().any(|extension| name.ends_with(extension))
}

fn is_stamped_script(name: &str) -> bool {
    name.ends_with(".js") && !UNSTAMPED_SCRIPTS.contains(&name)
}

fn is_stamped_text(name: &str) -> bool {
    name.ends_with(".sheet.txt") || name.starts_with("words.")
}

fn build_id(site_dir: &Path, scripts: &[&str], texts: &[&str]) -> Result<String> {
    let mut contents = String::new();
    for name in scripts.iter().chain(texts) {
        contents += &fs::read_to_string(site_dir.join(name))?;
    }
    Ok(hash(contents.as_bytes()))
}

/// Returns eight hexadecimal digits.
fn hash(bytes: &[u8]) -> String {
    let mut hasher = DefaultHasher::new();
    hasher.write(bytes);
    format!("{:08x}", hasher.finish() >> 32)
}

/// If one of the script's static imports is from another build, its `MONSCOPE_BUILD` is `NaN`, which matches no build.
fn stamp_script(source: &str, id: &str, scripts: &[&str]) -> String {
    let mut imports = String::new();
    let mut modules = Vec::new();
    let mut body = source.to_owned();
    for (index, name) in scripts.iter().enumerate() {
        if *name == RECOVERY_SCRIPT {
            continue;
        }

        let path = format!("\"./{name}\"");
        let is_imported_statically =
            source.contains(&format!("from {path}")) || source.contains(&format!("from{path}"));
        if is_imported_statically {
            // A named import from a module without a stamp would fail before any code runs.
            imports += &format!("import * as stamped{index} from {path};");
            modules.push(format!("stamped{index}"));
        }
        body = body.replace(&format!("import({path})"), &format!("import({path}).then(checkBuild)"));
    }

    let build_expression = build_expression(id, &modules);
    let has_dynamic_imports = body != source;
    let check = if has_dynamic_imports { CHECK_BUILD } else { "" };
    // Add no line break, so that line numbers still match the source.
    format!("{imports}export const MONSCOPE_BUILD={build_expression};{check}{body}")
}

/// Returns JavaScript that evaluates to `id` if all of `modules` have that stamp, and otherwise to `NaN`.
fn build_expression(id: &str, modules: &[String]) -> String {
    if modules.is_empty() {
        return format!("{id:?}");
    }
    // Vite's bundler, Rolldown 1.6, panics if some of our scripts begin with `stamped1.MONSCOPE_BUILD`.
    format!("[{}].every(m=>m.MONSCOPE_BUILD==={id:?})?{id:?}:NaN", modules.join(","))
}

/// Puts the wasm's hash into the name under which it imports its bindings. That name is a key, and is never fetched.
fn pair_with_bindings(site_dir: &Path, module: &str) -> Result<()> {
    let wasm_path = site_dir.join(format!("{module}_bg.wasm"));
    let bindings_path = site_dir.join(format!("{module}.js"));
    let mut wasm = fs::read(&wasm_path)?;
    let bindings = fs::read_to_string(&bindings_path)?;

    let old_name = format!("./{module}_bg.js");
    // The hash is as long as `monscope`, so the section's size remains valid.
    let new_name = old_name.replacen("monscope", &hash(&wasm), 1);

    let imports = import_section(&mut wasm).context("it has no import section")?;
    let starts: Vec<_> = (0..imports.len()).filter(|&at| imports[at..].starts_with(old_name.as_bytes())).collect();
    ensure!(!starts.is_empty() && bindings.contains(&old_name), "expected wasm-bindgen to import from `{old_name}`");
    for start in starts {
        imports[start..start + new_name.len()].copy_from_slice(new_name.as_bytes());
    }

    fs::write(wasm_path, wasm)?;
    Ok(fs::write(bindings_path, bindings.replace(&old_name, &new_name))?)
}

fn import_section(wasm: &mut [u8]) -> Option<&mut [u8]> {
    const HEADER_BYTES: usize = 8;
    const IMPORT_SECTION_ID: u8 = 2;

    let mut offset = HEADER_BYTES;
    loop {
        // A section starts with its id and its size.
        let (&id, rest) = wasm.get(offset..)?.split_first()?;
        let (size, size_length) = read_leb128(rest)?;
        let start = offset + 1 + size_length;
        let end = start + size;

        if id == IMPORT_SECTION_ID {
            return wasm.get_mut(start..end);
        }
        offset = end;
    }
}

/// Returns the number that `bytes` begins with, and its length in bytes.
///
/// Each byte holds seven bits of the number, lowest first. Its high bit is set if another byte follows.
fn read_leb128(bytes: &[u8]) -> Option<(usize, usize)> {
    let length = bytes.iter().position(|byte| byte & 0x80 == 0)? + 1;
    let number = bytes[..length].iter().rfold(0, |number, byte| (number << 7) | usize::from(byte & 0x7f));
    Some((number, length))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stamp_checks_static_imports_without_naming_their_members() {
        let source = r#"import { a } from "./a.js"; import { c } from "./c.js";"#;
        let script = stamp_script(source, "id", &["a.js", "b.js", "c.js"]);
        assert!(script.contains(r#"=[stamped0,stamped2].every(m=>m.MONSCOPE_BUILD==="id")?"id":NaN;"#), "{script}");
        assert_eq!(stamp_script("", "id", &["a.js"]), r#"export const MONSCOPE_BUILD="id";"#);
    }
}
