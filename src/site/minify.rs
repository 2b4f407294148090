//! Minifies scripts and style sheets with esbuild, which is optional.

use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, ensure};

use crate::files::list_files;

const ELEMENTS: [&str; 2] = ["monscope-element.js", "monscope-figure.js"];

/// The scripts that the custom elements import statically. Bundling them saves a round trip before the first paint.
const BUNDLED_IMPORTS: [&str; 5] = ["loader.js", "paper.js", "poster.js", "room.js", "telling.js"];

pub(crate) fn run(site: &Path) -> Result<()> {
    if Command::new("esbuild").arg("--version").output().is_err() {
        return Ok(());
    }
    let names = list_files(site)?.into_iter().map(|(name, _)| name);
    let others: Vec<_> = names
        .filter(|name| !ELEMENTS.contains(&name.as_str()) && (name.ends_with(".js") || name.ends_with(".css")))
        .collect();
    let external = others.iter().filter(|name| !BUNDLED_IMPORTS.contains(&name.as_str()));
    let external = external.map(|name| format!("--external:./{name}"));
    esbuild(site, ELEMENTS.into_iter().chain(["--bundle", "--format=esm"]).map(String::from).chain(external))?;
    esbuild(site, others)
}

fn esbuild(site: &Path, args: impl IntoIterator<Item = String>) -> Result<()> {
    let output = Command::new("esbuild")
        .current_dir(site)
        .args(["--minify", "--outdir=.", "--allow-overwrite", "--log-level=warning"])
        .args(args)
        .output()
        .context("cannot run esbuild")?;
    ensure!(output.status.success(), "esbuild failed:\n{}", String::from_utf8_lossy(&output.stderr));
    Ok(())
}
