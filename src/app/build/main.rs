//! Builds the web UI and generates `site.rs`, which either embeds the UI's files or holds a message about why they were
//! omitted.

#[cfg(feature = "build-page")]
mod wasm;

use std::env;
use std::path::{Path, PathBuf};

use anyhow::Result;
use fs_err as fs;
use monscope_site::{Sources, add_package_files, copy_dir, is_pack, list_files};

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

    let sources = Sources { page: package_dir("page")?, core: package_dir("core")?, view: package_dir("view")? };
    let site_dir = out_dir.join("site");
    if site_dir.exists() {
        fs::remove_dir_all(&site_dir)?;
    }

    let Some(prebuilt_dir) = env::var_os("MONSCOPE_PAGE").filter(|dir| !dir.is_empty()) else {
        return build(&sources, &site_dir, out_dir);
    };
    let prebuilt_dir = sources.page.join(prebuilt_dir);
    rerun_if_changed(&prebuilt_dir);
    copy_dir(&prebuilt_dir, &site_dir)?;
    // A prebuilt page is the output of `trunk build --release`.
    let is_optimized = true;
    embedded_site_expression(&sources, &site_dir, is_optimized)
}

#[cfg(feature = "build-page")]
fn build(sources: &Sources, site_dir: &Path, out_dir: &Path) -> Result<String> {
    if cfg!(feature = "skip-page") {
        return Ok(omitted_site_expression("build it again without the feature `skip-page`"));
    }

    if !wasm::is_target_installed()? {
        let advice = format!("run `rustup target add {}`, then rebuild, or reinstall with `--force`", wasm::TARGET);
        println!("cargo::warning=omitting the page because the WebAssembly target is not installed; {advice}");
        return Ok(omitted_site_expression(&advice));
    }

    for source_path in wasm::SOURCE_PATHS {
        rerun_if_changed(&sources.page.join(source_path));
    }
    for name in wasm::PAGE_DEPENDENCIES {
        rerun_if_changed(&package_dir(name)?);
    }

    let is_optimized = wasm::build(sources, site_dir, out_dir)?;
    fs::write(site_dir.join("index.html"), fs::read(sources.page.join("index.html"))?)?;
    monscope_site::assemble(sources, site_dir, monscope_site::Profile::Release)?;
    embedded_site_expression(sources, site_dir, is_optimized)
}

#[cfg(not(feature = "build-page"))]
fn build(_: &Sources, _: &Path, _: &Path) -> Result<String> {
    anyhow::bail!("enable the feature `build-page`, or set MONSCOPE_PAGE to the output of `trunk build --release`")
}

fn embedded_site_expression(sources: &Sources, site_dir: &Path, is_optimized: bool) -> Result<String> {
    rerun_if_changed(&sources.page.join("www"));
    add_package_files(sources, site_dir)?;

    let mut site_files = list_files(site_dir)?;
    // The CLI renders the packs on demand.
    site_files.retain(|(name, _)| !is_pack(name));
    let site_table = file_table_expression(site_files);

    let mut sphinx_files = list_files(&sources.page.join("www/sphinx/sphinx_monscope"))?;
    // Embed only the top-level Python files, because a checkout may also contain `dist` and `__pycache__`.
    sphinx_files.retain(|(name, _)| name.ends_with(".py") && !name.contains('/'));
    let sphinx_table = file_table_expression(sphinx_files);

    Ok(format!("monscope_cli::Site::embedded({site_table}, {is_optimized}).with_sphinx_extension({sphinx_table})"))
}

/// Returns Rust source code for a slice of `(name, contents)` pairs.
fn file_table_expression(files: Vec<(String, PathBuf)>) -> String {
    let rows: Vec<_> = files.iter().map(|(name, path)| format!("({name:?}, include_bytes!({path:?})),\n")).collect();
    format!("&[\n{}]", rows.concat())
}

/// Returns Rust source code for a `Site` without the page. `advice` tells the user how to get a build that has it.
fn omitted_site_expression(advice: &str) -> String {
    let message = format!("this build of monscope does not include the page\n{advice}");
    format!("monscope_cli::Site::omitted({message:?})")
}

/// Returns the source directory of `monscope-NAME`, which that package's build script exports.
fn package_dir(name: &str) -> Result<PathBuf> {
    Ok(env::var(format!("DEP_MONSCOPE_{}_ROOT", name.to_uppercase()))?.into())
}

fn rerun_if_changed(path: &Path) {
    println!("cargo::rerun-if-changed={}", path.display());
}
