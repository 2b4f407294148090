//! Trunk's post-build hook: completes the site in Trunk's staging directory.

use std::env;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};
use monscope_site::{Profile, Sources, assemble, write_packs};

fn main() -> Result<()> {
    let source_dir = PathBuf::from(required_var("TRUNK_SOURCE_DIR")?);
    let site_dir = PathBuf::from(required_var("TRUNK_STAGING_DIR")?);
    // The tests need the complete site, but `trunk build --release` would also spend minutes in wasm-opt.
    let is_full_site = required_var("TRUNK_PROFILE")? == "release" || env::var_os("MONSCOPE_FULL_SITE").is_some();
    let profile = if is_full_site { Profile::Release } else { Profile::Debug };

    let crates_dir = source_dir.join("src");
    let sources = Sources { page: source_dir.clone(), core: crates_dir.join("core"), view: crates_dir.join("view") };
    assemble(&sources, &site_dir, profile)?;
    if profile == Profile::Release {
        write_packs(&site_dir)?;
        finish_site(&source_dir, &site_dir)?;
    }
    Ok(())
}

fn required_var(name: &str) -> Result<OsString> {
    env::var_os(name).with_context(|| format!("{name} is not set; run `trunk build` instead"))
}

/// Writes the files that need the core: the previews and the packed course. Runs the CLI instead of linking it, so that
/// `trunk serve` does not also compile the core natively on every change.
fn finish_site(source_dir: &Path, site_dir: &Path) -> Result<()> {
    let status = Command::new(env!("CARGO"))
        .current_dir(source_dir)
        .args(["run", "--quiet", "--profile=test", "--package", "monscope", "--no-default-features"])
        .args(["--", "finish-site"])
        .arg(site_dir)
        .status()
        .context("cannot run cargo")?;
    ensure!(status.success(), "cannot draw the previews or pack the course");
    Ok(())
}
