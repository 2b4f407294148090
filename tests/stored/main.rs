//! Opens what users stored with each release. `README.md` describes the fixtures.
#![cfg(not(target_arch = "wasm32"))]

mod fixture;
mod links;
mod runs;
mod storage;

use fixture::{EXPECTED_FILE, file_names, root};

/// The folders that this test opens. `tests/e2e/stored.test.mjs` checks that it opens every file of the others.
const FOLDERS: [&str; 10] = [
    "draft-1",
    "draft-2",
    "link-1",
    "practice-1",
    "practice-2",
    "progress-1",
    "progress-2",
    "real-run-1",
    "scenario-1",
    "web-page-1",
];

#[test]
fn every_folder_with_expectations_is_tested() {
    let mut folders = file_names(&root());
    folders.retain(|name| root().join(name).join(EXPECTED_FILE).exists());
    assert_eq!(folders, FOLDERS);
}
