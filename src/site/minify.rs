//! Minifies scripts and style sheets with esbuild, which is optional.

use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, ensure};

use crate::files::list_files;

const BUNDLES: [&str; 4] = ["failure.js", "figure-blocks.js", "monscope-element.js", "monscope-figure.js"];

/// The scripts that the bundles import statically. Bundling them saves a round trip before the first paint, and a
/// cached copy from another build cannot prevent a bundle from running.
const BUNDLED_IMPORTS: [&str; 12] = [
    "loader.js",
    "paper.js",
    "preview.js",
    "preview-animation.js",
    "preview-clicks.js",
    "preview-labels.js",
    "preview-options.js",
    "preview-outline.js",
    "preview-story.js",
    "preview-tracks.js",
    "room.js",
    "telling.js",
];

pub(crate) fn run(site_dir: &Path) -> Result<()> {
    let is_installed = Command::new("esbuild").arg("--version").output().is_ok();
    if !is_installed {
        return Ok(());
    }

    let other_assets: Vec<_> = list_files(site_dir)?
        .into_iter()
        .map(|(name, _)| name)
        .filter(|name| name.ends_with(".js") || name.ends_with(".css"))
        .filter(|name| !BUNDLES.contains(&name.as_str()))
        .collect();

    run_esbuild(site_dir, &bundle_args(&other_assets))?;
    run_esbuild(site_dir, &other_assets)
}

/// Returns the arguments that bundle only [`BUNDLED_IMPORTS`] into [`BUNDLES`], and keep all other imports.
fn bundle_args(other_assets: &[String]) -> Vec<String> {
    let mut args = BUNDLES.map(String::from).to_vec();
    args.extend(["--bundle", "--format=esm"].map(String::from));

    for name in other_assets.iter().map(String::as_str).chain(BUNDLES) {
        if !BUNDLED_IMPORTS.contains(&name) {
            args.push(format!("--external:./{name}"));
        }
    }
    args
}

fn run_esbuild(site_dir: &Path, args: &[String]) -> Result<()> {
    let output = Command::new("esbuild")
        .current_dir(site_dir)
        .args(["--minify", "--outdir=.", "--allow-overwrite", "--log-level=warning"])
        .args(args)
        .output()
        .context("cannot run esbuild")?;
    ensure!(output.status.success(), "esbuild failed:\n{}", String::from_utf8_lossy(&output.stderr));
    Ok(())
}
