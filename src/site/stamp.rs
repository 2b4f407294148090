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
    let is_asset =
        |name: &&str| !name.contains('/') && [".css", ".js", ".txt", ".wasm"].iter().any(|end| name.ends_with(end));
    let names: Vec<_> = files.iter().map(|(name, _)| name.as_str()).filter(is_asset).collect();
    for module in names.iter().filter_map(|name| name.strip_suffix("_bg.wasm")) {
        pair_with_bindings(site_dir, module).with_context(|| format!("cannot stamp {module}_bg.wasm"))?;
    }
    let (mut scripts, mut texts) = (names.clone(), names.clone());
    scripts.retain(|name| name.ends_with(".js") && !UNSTAMPED_SCRIPTS.contains(name));
    texts.retain(|name| name.ends_with(".sheet.txt") || name.starts_with("words.") || *name == "listings.txt");

    let read = |name: &&str| fs::read_to_string(site_dir.join(name));
    // The bindings now contain the hash of their wasm.
    let id = hash(scripts.iter().chain(&texts).map(read).collect::<Result<String, _>>()?.as_bytes());
    for name in &scripts {
        let list = if *name == RECOVERY_SCRIPT { format!("const MONSCOPE_FILES={names:?};") } else { String::new() };
        fs::write(site_dir.join(name), list + &stamp_script(&read(name)?, &id, &scripts))?;
    }
    for name in &texts {
        let comment = if name.ends_with(".sheet.txt") { format!("/* {id} */") } else { format!("# {id}") };
        fs::write(site_dir.join(name), format!("{}\n{comment}\n", read(name)?))?;
    }
    Ok(())
}

/// Returns eight hexadecimal digits.
fn hash(bytes: &[u8]) -> String {
    let mut hasher = DefaultHasher::new();
    hasher.write(bytes);
    format!("{:08x}", hasher.finish() >> 32)
}

/// If one of the script's static imports is from another build, its `MONSCOPE_BUILD` is `NaN`, which matches no build.
fn stamp_script(source: &str, id: &str, scripts: &[&str]) -> String {
    let (mut imports, mut build, mut body) = (Vec::new(), format!("{id:?}"), source.to_owned());
    for (index, name) in scripts.iter().enumerate().filter(|(_, name)| **name != RECOVERY_SCRIPT) {
        let path = format!("\"./{name}\"");
        if source.contains(&format!("from {path}")) || source.contains(&format!("from{path}")) {
            // A named import from a module without a stamp would fail before any code runs.
            imports.push(format!("import * as stamped{index} from {path};"));
            build = format!("stamped{index}.MONSCOPE_BUILD!=={id:?}?NaN:{build}");
        }
        body = body.replace(&format!("import({path})"), &format!("import({path}).then(checkBuild)"));
    }
    let check = if body == source { "" } else { CHECK_BUILD };
    // Add no line break, so that line numbers still match the source.
    format!("{}export const MONSCOPE_BUILD={build};{check}{body}", imports.concat())
}

/// Puts the wasm's hash into the name under which it imports its bindings. That name is a key, and is never fetched.
fn pair_with_bindings(site_dir: &Path, module: &str) -> Result<()> {
    let [wasm_path, bindings_path] = ["_bg.wasm", ".js"].map(|suffix| site_dir.join(format!("{module}{suffix}")));
    let (mut wasm, bindings) = (fs::read(&wasm_path)?, fs::read_to_string(&bindings_path)?);
    let old_name = format!("./{module}_bg.js");
    // The name keeps its length, so the section's size remains valid.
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
        // A section starts with its id, and its size in LEB128.
        let (&id, rest) = wasm.get(offset..)?.split_first()?;
        let digits = &rest[..=rest.iter().position(|byte| byte & 0x80 == 0)?];
        let start = offset + 1 + digits.len();
        offset = start + digits.iter().rfold(0, |size, byte| (size << 7) | usize::from(byte & 0x7f));
        if id == IMPORT_SECTION_ID {
            return wasm.get_mut(start..offset);
        }
    }
}
