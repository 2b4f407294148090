//! Builds the page and generates `site.rs`: an expression that embeds its files, or says why they are missing.

#[cfg(feature = "build-page")]
mod wasm;

use std::env;
use std::path::{Path, PathBuf};

use anyhow::Result;
use fs_err as fs;
use monscope_site::{Sources, add_package_files, copy_dir, list_files};

fn main() -> Result<()> {
    println!("cargo::rerun-if-env-changed=MONSCOPE_PAGE");
    let out = PathBuf::from(env::var("OUT_DIR")?);
    Ok(fs::write(out.join("site.rs"), site_expression(&out)?)?)
}

fn site_expression(out: &Path) -> Result<String> {
    if !cfg!(feature = "page") {
        return Ok(omit("build or install it again without `--no-default-features`"));
    }
    let sources = Sources::new(env::var("DEP_MONSCOPE_PAGE_ROOT")?, env::var("DEP_MONSCOPE_CORE_ROOT")?);
    let site = out.join("site");
    if site.exists() {
        fs::remove_dir_all(&site)?;
    }
    let Some(prebuilt) = env::var_os("MONSCOPE_PAGE").filter(|dir| !dir.is_empty()) else {
        return build(&sources, &site, out);
    };
    let prebuilt = sources.page.join(prebuilt);
    watch(&prebuilt);
    copy_dir(&prebuilt, &site)?;
    embed(&sources, &site, true)
}

#[cfg(feature = "build-page")]
fn build(sources: &Sources, site: &Path, out: &Path) -> Result<String> {
    if cfg!(feature = "dev-targets") && env::var("PROFILE")? == "debug" {
        return Ok(omit("it was built together with tests or examples; run `cargo build` or `cargo run`"));
    }
    if !wasm::is_target_installed()? {
        let fix = format!("run `rustup target add {}`, then rebuild, or reinstall with `--force`", wasm::TARGET);
        println!("cargo::warning=omitting the page because the WebAssembly target is not installed; {fix}");
        return Ok(omit(&fix));
    }
    for input in wasm::INPUTS {
        watch(&sources.page.join(input));
    }
    watch(&sources.core);
    wasm::build(sources, site, out)?;
    fs::write(site.join("index.html"), fs::read(sources.page.join("index.html"))?)?;
    monscope_site::assemble(sources, site, monscope_site::Profile::Release)?;
    embed(sources, site, false)
}

#[cfg(not(feature = "build-page"))]
fn build(_: &Sources, _: &Path, _: &Path) -> Result<String> {
    anyhow::bail!("enable the feature `build-page`, or set MONSCOPE_PAGE to the output of `trunk build --release`")
}

fn embed(sources: &Sources, site: &Path, optimized: bool) -> Result<String> {
    watch(&sources.page.join("www"));
    add_package_files(sources, site)?;
    let files = include_files(list_files(site)?);
    let mut extension = list_files(&sources.page.join("www/sphinx/sphinx_monscope"))?;
    // Leaves out `dist` and `__pycache__`, which a checkout may have.
    extension.retain(|(name, _)| name.ends_with(".py") && !name.contains('/'));
    let extension = include_files(extension);
    Ok(format!("monscope_cli::Site::embedded({files}, {optimized}).with_sphinx_extension({extension})"))
}

fn include_files(files: Vec<(String, PathBuf)>) -> String {
    let rows: Vec<_> = files.iter().map(|(name, path)| format!("({name:?}, include_bytes!({path:?})),\n")).collect();
    format!("&[\n{}]", rows.concat())
}

fn omit(fix: &str) -> String {
    let message = format!("this build of monscope does not include the page\n{fix}");
    format!("monscope_cli::Site::omitted({message:?})")
}

fn watch(path: &Path) {
    println!("cargo::rerun-if-changed={}", path.display());
}
