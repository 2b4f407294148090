//! Minifies scripts and style sheets with esbuild, which is optional.

use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, ensure};

use crate::files::list_files;

const BUNDLES: [&str; 4] = ["failure.js", "figure-blocks.js", "monscope-element.js", "monscope-figure.js"];

/// The scripts that the bundles import statically. Bundling them saves a round trip before the first paint, and a
/// cached copy from another build cannot prevent a bundle from running.
const BUNDLED_IMPORTS: [&str; 5] = ["loader.js", "paper.js", "poster.js", "room.js", "telling.js"];

pub(crate) fn run(site_dir: &Path) -> Result<()> {
    if Command::new("esbuild").arg("--version").output().is_err() {
        return Ok(());
    }
    let names = list_files(site_dir)?.into_iter().map(|(name, _)| name);
    let other_assets: Vec<_> = names
        .filter(|name| !BUNDLES.contains(&name.as_str()) && (name.ends_with(".js") || name.ends_with(".css")))
        .collect();
    let unbundled_assets =
        other_assets.iter().map(String::as_str).chain(BUNDLES).filter(|name| !BUNDLED_IMPORTS.contains(name));
    let external_args = unbundled_assets.map(|name| format!("--external:./{name}"));
    run_esbuild(
        site_dir,
        BUNDLES.into_iter().chain(["--bundle", "--format=esm"]).map(String::from).chain(external_args),
    )?;
    run_esbuild(site_dir, other_assets)
}

fn run_esbuild(site_dir: &Path, args: impl IntoIterator<Item = String>) -> Result<()> {
    let output = Command::new("esbuild")
        .current_dir(site_dir)
        .args(["--minify", "--outdir=.", "--allow-overwrite", "--log-level=warning"])
        .args(args)
        .output()
        .context("cannot run esbuild")?;
    ensure!(output.status.success(), "esbuild failed:\n{}", String::from_utf8_lossy(&output.stderr));
    Ok(())
}
