//! The tools that setup compiles with Cargo, and when it may ignore their lock files.

use std::fs;
use std::os::unix::fs::symlink;

use crate::machine::{Machine, find_real_tool};

const MISSING_VERSION: &str = "\
error: failed to select a version for the requirement `webpki-roots = \"^1.0.10\"` (locked to 1.0.11)
candidate versions found which didn't match: 1.0.10, 1.0.9, 1.0.8, ...
location searched: crates.io index
required by package `ureq v3.5.0`
    ... which satisfies dependency `ureq = \"^3\"` (locked to 3.5.0) of package `wasm-bindgen-cli v0.2.130`";
const TIMEOUT: &str = "\
error: failed to download from `https://registry.example/ureq/3.5.0/download`

Caused by:
  [28] Timeout was reached";

/// Creates a machine on which `.ci/setup serve` has to compile only wasm-bindgen.
fn without_wasm_bindgen() -> Machine {
    Machine::macos().with_rustup().with_tools("trunk")
}

/// Creates such a machine, whose registry lacks a locked version.
fn behind_incomplete_mirror() -> Machine {
    without_wasm_bindgen().with_env("LOCKED_ERROR", MISSING_VERSION)
}

/// Returns whether each `cargo install` of the last command was locked.
fn locked_attempts(machine: &Machine) -> Vec<bool> {
    let calls = machine.calls("cargo");
    calls.iter().filter(|call| call.starts_with("install ")).map(|call| call.contains(" --locked")).collect()
}

fn count_cached_tools(machine: &Machine) -> usize {
    fs::read_dir(machine.path(".cache/monscope/tools")).expect("setup has run").count()
}

fn read_log(machine: &Machine, name: &str) -> String {
    fs::read_to_string(machine.path(&format!(".cache/monscope/log/{name}.txt"))).expect(name)
}

#[track_caller]
fn assert_stops_at(error: &'static str) {
    let machine = without_wasm_bindgen().with_env("LOCKED_ERROR", error);
    machine.assert_fails(".ci/setup serve", &[error, "cannot build wasm-bindgen"]);
    assert_eq!(locked_attempts(&machine), [true]);
    assert_eq!(count_cached_tools(&machine), 0);

    machine.run("LOCKED_ERROR= .ci/setup serve");
    assert_eq!(locked_attempts(&machine), [true]);
}

#[test]
fn a_failed_download_stops_setup_and_caches_nothing() {
    assert_stops_at(TIMEOUT);
    assert_stops_at("  failed to get successful HTTP response from `https://registry.example/ur/eq/ureq`, got 503");
}

#[test]
fn a_compile_error_stops_setup_and_caches_nothing() {
    assert_stops_at("error[E0282]: type annotations needed\nerror: could not compile `time` (lib)");
}

#[test]
fn other_resolver_errors_do_not_count_as_a_missing_version() {
    assert_stops_at(
        "error: failed to select a version for `ring`.\n\
         versions that meet the requirements `^0.17` (locked to 0.17.14) are: 0.17.14",
    );
    assert_stops_at(
        "error: no matching package named `ureq` found\n\
         As a reminder, you're using offline mode (--offline) which can sometimes cause surprising resolution failures",
    );
}

#[test]
fn a_missing_locked_version_is_named_and_retried_with_a_second_log() {
    let cases = [
        (MISSING_VERSION, "webpki-roots 1.0.11"),
        ("error: no matching package named `ureq` found", "ureq"),
        ("error: no matching package found\nsearched package name: `ureq`\nperhaps you meant:      req", "ureq"),
        (
            "  failed to get successful HTTP response from `https://registry.example/ureq/3.5.0/download`, got 404",
            "https://registry.example/ureq/3.5.0/download",
        ),
    ];
    for (error, missing) in cases {
        let machine = without_wasm_bindgen().with_env("LOCKED_ERROR", error);
        let output = machine.run(".ci/setup serve");
        assert!(output.contains(&format!("the registry lacks {missing}, which wasm-bindgen locks")), "{output}");
        assert_eq!(locked_attempts(&machine), [true, false]);
        assert!(read_log(&machine, "wasm-bindgen").contains(error));
        assert_eq!(machine.run(".ci/setup serve"), "");
    }
}

#[test]
fn a_failed_retry_shows_both_errors_and_caches_nothing() {
    let machine = behind_incomplete_mirror().with_env("UNLOCKED_ERROR", TIMEOUT);
    machine.assert_fails(".ci/setup serve", &[MISSING_VERSION, TIMEOUT]);
    assert!(read_log(&machine, "wasm-bindgen-unlocked").contains(TIMEOUT));
    assert_eq!(count_cached_tools(&machine), 0);
}

#[test]
fn a_failed_download_from_conda_forge_keeps_its_log() {
    let machine = Machine::macos().with_rustup().with_tools("micromamba wasm-bindgen wasm-bindgen-test-runner");
    assert!(machine.run(".ci/setup serve").contains("Download error"));
    assert_eq!(locked_attempts(&machine), [true]);
    assert!(read_log(&machine, "trunk-conda").contains("Download error"));
}

#[test]
fn a_release_build_never_retries() {
    let machine = behind_incomplete_mirror();
    machine.assert_fails("MONSCOPE_LOCKED=1 .ci/setup serve", &["lacks webpki-roots 1.0.11", "MONSCOPE_LOCKED=0"]);
    assert_eq!(locked_attempts(&machine), [true]);
    assert_eq!(count_cached_tools(&machine), 0);
    machine.assert_fails("MONSCOPE_LOCKED=yes .ci/setup serve", &["must be 0 or 1"]);
}

#[test]
fn a_release_build_replaces_tools_that_are_not_known_to_be_locked() {
    let machine = behind_incomplete_mirror();
    machine.run(".ci/setup serve");
    machine.assert_fails("MONSCOPE_LOCKED=1 .ci/setup serve", &["a release build requires locked tools"]);
    assert_eq!(machine.run(".ci/setup serve"), "", "the unlocked tool is kept for development");

    machine.run("LOCKED_ERROR= MONSCOPE_LOCKED=1 .ci/setup serve");
    assert_eq!(locked_attempts(&machine), [true, true], "the cached wasm-bindgen, and the Trunk on the PATH");
    assert_eq!(machine.run("MONSCOPE_LOCKED=1 .ci/setup serve"), "");
}

#[test]
fn make_requires_locked_tools_only_if_release_is_a_goal() {
    // `cargo test` does not require make.
    let Some(make) = find_real_tool("make") else { return };
    let cases = [
        ("make release", false),
        ("make setup release try", false),
        ("MONSCOPE_LOCKED= make release", false),
        ("MONSCOPE_LOCKED=0 make release", true),
        ("make release MONSCOPE_LOCKED=0", true),
        ("make test-long", true),
    ];
    for (command, should_retry) in cases {
        let machine = behind_incomplete_mirror().with_tools("node npm python3 shellcheck chromium chromedriver");
        symlink(&make, machine.path("bin/make")).expect("a link");
        // If setup retries, it fails later, because the stand-in for npm cannot install esbuild or Binaryen.
        machine.assert_fails(command, &["lacks webpki-roots 1.0.11"]);
        assert_eq!(locked_attempts(&machine).contains(&false), should_retry, "{command}");
    }
}

#[test]
fn the_workflows_that_publish_allow_no_fallback() {
    for workflow in ["pages", "release"] {
        let path = format!("{}/.github/workflows/{workflow}.yml", env!("CARGO_MANIFEST_DIR"));
        let text = fs::read_to_string(path).expect("a workflow");
        assert!(text.contains("MONSCOPE_LOCKED: \"1\""), "{workflow}");
    }
}
