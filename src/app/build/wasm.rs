//! Compiles the page to WebAssembly and generates its JavaScript bindings.

use std::path::{Path, PathBuf};
use std::process::{Command, ExitStatus};
use std::{env, io};

use anyhow::{Context, Result, ensure};
use fs_err as fs;
use monscope_site::{Sources, copy_dir};
use wasm_bindgen_cli_support::Bindgen;

pub(crate) const TARGET: &str = "wasm32-unknown-unknown";

/// Paths in the page's package that trigger a rebuild when they change. `www` and the other crates are watched
/// separately.
pub(crate) const SOURCE_PATHS: [&str; 6] =
    ["CHANGELOG.md", "Cargo.lock", "Cargo.toml", "docs", "index.html", "src/page"];

/// The monscope crates that the page depends on, without their prefix.
pub(crate) const PAGE_DEPENDENCIES: [&str; 5] = ["mon", "sim", "core", "view", "diagnosis"];

const IS_QUICK_BUILD: bool = cfg!(feature = "quick-page");

/// The Cargo profile for the wasm build. Both choices are defined in the page's manifest.
const PROFILE: &str = if IS_QUICK_BUILD { "quick" } else { "wasm-release" };

const BINARIES: [&str; 3] = ["monscope-page", "monscope-figure-app", "monscope-files"];

/// The wasm-opt flag that sorts functions by name, which groups similar code and so improves compression.
///
/// The other passes are omitted, because they take minutes and save only a further 2% after gzip.
const SORT_FUNCTIONS_FLAG: &str = "--reorder-functions-by-name";

/// Environment variables that configure the native build, and so are cleared for the wasm build.
const NATIVE_BUILD_ENV_VARS: [&str; 5] =
    ["CARGO_ENCODED_RUSTFLAGS", "RUSTFLAGS", "RUSTC_WORKSPACE_WRAPPER", "RUSTC_WRAPPER", "CLIPPY_ARGS"];

pub(crate) fn is_target_installed() -> Result<bool> {
    let output = Command::new(env::var("RUSTC")?).args(["--print", "target-libdir", "--target", TARGET]).output()?;
    let libdir = PathBuf::from(String::from_utf8(output.stdout)?.trim());
    if libdir.exists() {
        return Ok(true);
    }

    // Rerun the build script once the target is installed.
    if let Some(rustlib) = libdir.ancestors().nth(2) {
        crate::rerun_if_changed(rustlib);
    }
    Ok(false)
}

/// Writes the wasm modules and their bindings to `site_dir`. Returns whether wasm-opt has processed all of them.
pub(crate) fn build(sources: &Sources, site_dir: &Path, out_dir: &Path) -> Result<bool> {
    // Use a separate target directory, because the Cargo process that runs this script has locked the main one.
    let target_dir = out_dir.join("target");
    let status = cargo_build_command(sources, out_dir)?
        .args(["--profile", PROFILE, "--quiet", "--package", "monscope-page", "--bins"])
        .args(["--features", "web,fetch-catalogs", "--target", TARGET, "--target-dir"])
        .arg(&target_dir)
        .status()
        .context("cannot run cargo")?;
    ensure!(status.success(), "cannot compile the page");

    let should_sort = !IS_QUICK_BUILD && can_sort_functions();
    let mut is_sorted = should_sort;
    for name in BINARIES {
        Bindgen::new()
            .input_path(target_dir.join(TARGET).join(PROFILE).join(name).with_extension("wasm"))
            .web(true)?
            .typescript(false)
            .omit_default_module_path(false)
            // wasm-opt needs the names to sort the functions, and then removes them.
            .remove_name_section(!should_sort)
            .remove_producers_section(true)
            .generate(site_dir)?;

        if should_sort {
            let status = sort_functions(&site_dir.join(format!("{name}_bg.wasm")))?;
            if !status.success() {
                is_sorted = false;
                println!("cargo::warning=wasm-opt failed, so {name} works but is larger than necessary");
            }
        }
    }
    Ok(is_sorted)
}

/// Whether wasm-opt is installed, and recent enough to have [`SORT_FUNCTIONS_FLAG`].
fn can_sort_functions() -> bool {
    let help = Command::new("wasm-opt").arg("--help").output();
    help.is_ok_and(|help| String::from_utf8_lossy(&help.stdout).contains(SORT_FUNCTIONS_FLAG))
}

fn sort_functions(wasm_path: &Path) -> io::Result<ExitStatus> {
    Command::new("wasm-opt").arg(wasm_path).args([SORT_FUNCTIONS_FLAG, "-o"]).arg(wasm_path).status()
}

fn cargo_build_command(sources: &Sources, out_dir: &Path) -> Result<Command> {
    let mut cargo = Command::new(env::var("CARGO")?);
    cargo.arg("build");
    for name in NATIVE_BUILD_ENV_VARS {
        cargo.env_remove(name);
    }

    let is_checkout = sources.core.starts_with(&sources.page);
    if is_checkout {
        cargo.current_dir(&sources.page).arg("--locked");
        return Ok(cargo);
    }

    // Build a copy, because sources from a registry must stay unchanged. Add `[workspace]` to its manifest, so that
    // Cargo does not look for a workspace in the parent directories.
    let page_copy = out_dir.join("page");
    copy_dir(&sources.page, &page_copy)?;
    let manifest_path = page_copy.join("Cargo.toml");
    fs::write(&manifest_path, fs::read_to_string(&manifest_path)? + "\n[workspace]\n")?;

    cargo.current_dir(page_copy);
    for name in PAGE_DEPENDENCIES {
        let source_dir = crate::package_dir(name)?;
        cargo.arg("--config").arg(format!("patch.crates-io.monscope-{name}.path={source_dir:?}"));
    }
    Ok(cargo)
}
