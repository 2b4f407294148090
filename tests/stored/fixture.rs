//! Loads the files of a folder, each with its entry in the folder's `expected.json`.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use serde_json::Value;

pub(crate) const EXPECTED_FILE: &str = "expected.json";

pub(crate) struct Fixture {
    /// The folder and the file name.
    pub(crate) name: String,
    pub(crate) text: String,
    pub(crate) expected: Value,
}

impl Fixture {
    pub(crate) fn json(&self) -> Value {
        serde_json::from_str(&self.text).expect("a JSON fixture")
    }
}

pub(crate) fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/stored")
}

/// Returns the sorted names of a folder's entries.
pub(crate) fn file_names(folder: &Path) -> Vec<String> {
    let entries = fs::read_dir(folder).expect("a folder").map(|entry| entry.expect("a directory entry"));
    let mut names: Vec<_> = entries.map(|entry| entry.file_name().to_string_lossy().into_owned()).collect();
    names.sort();
    names
}

/// Panics unless each file has an expectation, and each expectation has a file.
pub(crate) fn load(folder: &str) -> Vec<Fixture> {
    let path = root().join(folder);
    let read = |name: &str| fs::read_to_string(path.join(name)).expect("a text file");
    let expectations: BTreeMap<String, Value> = serde_json::from_str(&read(EXPECTED_FILE)).expect("a JSON object");

    let mut names = file_names(&path);
    names.retain(|name| name != EXPECTED_FILE);
    let expected_names: Vec<_> = expectations.keys().cloned().collect();
    assert_eq!(names, expected_names, "{folder}/{EXPECTED_FILE} must list every file");

    let fixture =
        |(name, expected): (String, Value)| Fixture { name: format!("{folder}/{name}"), text: read(&name), expected };
    expectations.into_iter().map(fixture).collect()
}
