//! Builds the web UI and generates `site.rs`, which either embeds the UI's files or holds a message about why they were
//! omitted.

#[cfg(feature = "build-page")]
mod wasm;

use std::env;
use std::path::{Path, PathBuf};

use anyhow::Result;
use fs_err as fs;
use monscope_site::{Sources, add_package_files, copy_dir, list_files};

fn main() -> Result<()> {
    println!("cargo::rerun-if-env-changed=MONSCOPE_PAGE");
    let out_dir = PathBuf::from(env::var("OUT_DIR")?);
    Ok(fs::write(out_dir.join("site.rs"), site_expression(&out_dir)?)?)
}

/// Builds or copies the page, if it is enabled, and returns Rust source code that evaluates to a `monscope_cli::Site`.
fn site_expression(out_dir: &Path) -> Result<String> {
    if !cfg!(feature = "page") {
        return Ok(omitted_site_expression("build or install it again without `--no-default-features`"));
    }
    let sources = Sources::new(env::var("DEP_MONSCOPE_PAGE_ROOT")?, env::var("DEP_MONSCOPE_CORE_ROOT")?);
    let site = out_dir.join("site");
    if site.exists() {
        fs::remove_dir_all(&site)?;
    }
    let Some(prebuilt) = env::var_os("MONSCOPE_PAGE").filter(|dir| !dir.is_empty()) else {
        return build(&sources, &site, out_dir);
    };
    let prebuilt = sources.page.join(prebuilt);
    rerun_if_changed(&prebuilt);
    copy_dir(&prebuilt, &site)?;
    embedded_site_expression(&sources, &site, true)
}

#[cfg(feature = "build-page")]
fn build(sources: &Sources, site: &Path, out_dir: &Path) -> Result<String> {
    if cfg!(feature = "dev-targets") && env::var("PROFILE")? == "debug" {
        return Ok(omitted_site_expression(
            "it was built together with tests or examples; run `cargo build` or `cargo run`",
        ));
    }
    if !wasm::is_target_installed()? {
        let fix = format!("run `rustup target add {}`, then rebuild, or reinstall with `--force`", wasm::TARGET);
        println!("cargo::warning=omitting the page because the WebAssembly target is not installed; {fix}");
        return Ok(omitted_site_expression(&fix));
    }
    for input in wasm::SOURCE_PATHS {
        rerun_if_changed(&sources.page.join(input));
    }
    rerun_if_changed(&sources.core);
    wasm::build(sources, site, out_dir)?;
    fs::write(site.join("index.html"), fs::read(sources.page.join("index.html"))?)?;
    monscope_site::assemble(sources, site, monscope_site::Profile::Release)?;
    embedded_site_expression(sources, site, false)
}

#[cfg(not(feature = "build-page"))]
fn build(_: &Sources, _: &Path, _: &Path) -> Result<String> {
    anyhow::bail!("enable the feature `build-page`, or set MONSCOPE_PAGE to the output of `trunk build --release`")
}

fn embedded_site_expression(sources: &Sources, site: &Path, is_optimized: bool) -> Result<String> {
    rerun_if_changed(&sources.page.join("www"));
    add_package_files(sources, site)?;
    let files = file_table_expression(list_files(site)?);
    let mut sphinx_files = list_files(&sources.page.join("www/sphinx/sphinx_monscope"))?;
    // Embed only the top-level Python files, because a checkout may also contain `dist` and `__pycache__`.
    sphinx_files.retain(|(name, _)| name.ends_with(".py") && !name.contains('/'));
    let sphinx_files = file_table_expression(sphinx_files);
    Ok(format!("monscope_cli::Site::embedded({files}, {is_optimized}).with_sphinx_extension({sphinx_files})"))
}

/// Returns Rust source code for a slice of `(name, contents)` pairs.
fn file_table_expression(files: Vec<(String, PathBuf)>) -> String {
    let rows: Vec<_> = files.iter().map(|(name, path)| format!("({name:?}, include_bytes!({path:?})),\n")).collect();
    format!("&[\n{}]", rows.concat())
}

/// Returns Rust source code for a `Site` without the page. `advice` tells the user how to get a build that has it.
fn omitted_site_expression(fix: &str) -> String {
    let message = format!("this build of monscope does not include the page\n{fix}");
    format!("monscope_cli::Site::omitted({message:?})")
}

fn rerun_if_changed(path: &Path) {
    println!("cargo::rerun-if-changed={}", path.display());
}
