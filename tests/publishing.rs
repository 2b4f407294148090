//! Checks that the license notices, the package descriptions and the workflows are ready for publishing.
#![cfg(not(target_arch = "wasm32"))]

use std::collections::BTreeSet;
use std::process::Command;

/// Returns "name vVERSION" for each crate that is linked into a package.
fn linked_crates(package_args: &[&str]) -> BTreeSet<String> {
    let output = Command::new(env!("CARGO"))
        .args(["tree", "--locked", "--edges=normal,no-proc-macro", "--prefix=none"])
        .args(package_args)
        .output()
        .expect("cargo runs");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let tree = String::from_utf8_lossy(&output.stdout);
    tree.lines().filter_map(|line| line.split(" (").next()).map(str::to_owned).collect()
}

#[test]
fn the_notices_list_every_crate_in_the_wasm_and_the_cli() {
    let listed: BTreeSet<_> = include_str!("../www/page/THIRD-PARTY-NOTICES.txt").lines().map(str::trim).collect();
    for crates in [
        linked_crates(&["--package=monscope-page", "--features=web", "--target=wasm32-unknown-unknown"]),
        linked_crates(&["--package=monscope", "--no-default-features", "--target=x86_64-unknown-linux-gnu"]),
    ] {
        assert!(crates.iter().any(|name| name.starts_with("serde v")), "{crates:?}");
        let missing: Vec<_> = crates.iter().filter(|name| !listed.contains(name.as_str())).collect();
        assert!(missing.is_empty(), "run `make notices` to add {missing:?}");
    }
}

#[test]
fn ci_tests_the_minimum_rust_version() {
    let image = concat!("image: rust:", env!("CARGO_PKG_RUST_VERSION"), "-");
    assert!(include_str!("../.github/workflows/ci.yml").contains(image), "ci.yml has no {image}");
}

#[test]
fn the_readmes_for_registries_have_no_relative_links_or_placeholders() {
    assert_eq!(env!("CARGO_PKG_README").replace('\\', "/"), "src/app/README.md");
    for readme in [
        include_str!("../src/app/README.md"),
        include_str!("../www/README.md"),
        include_str!("../www/sphinx/README.md"),
    ] {
        for line in readme.lines() {
            let has_relative_link = line.split("](").skip(1).any(|target| !target.starts_with("https://"));
            assert!(!has_relative_link && !line.contains("<URL"), "{line}");
        }
    }
}

#[test]
fn the_jobs_that_publish_wait_for_the_tests() {
    for workflow in [include_str!("../.github/workflows/pages.yml"), include_str!("../.github/workflows/release.yml")] {
        assert!(workflow.contains("\n  test:\n    uses: ./.github/workflows/ci.yml\n"), "{workflow}");
        let publishing_jobs: Vec<_> = workflow.split("\n\n").filter(|job| job.contains(": write")).collect();
        assert!(matches!(publishing_jobs[..], [job] if job.contains("needs: [test, build]")), "{publishing_jobs:?}");
    }
}
