//! The stored simulation results, `expected.jsonl`: one JSON line per table row.

use std::fs;
use std::path::Path;

use serde_json::{Value, json};

use super::summary::Summary;

pub fn to_text<'a>(rows: impl Iterator<Item = (String, &'a Summary)>) -> String {
    rows.map(|(name, simulated)| format!("{}\n", json!([name, simulated.to_json()]))).collect()
}

/// Reads the name and summary of each row.
///
/// # Errors
/// The file is unreadable or malformed.
pub fn read(file: &Path) -> Result<Vec<(String, Summary)>, String> {
    let with_path = |message: &dyn std::fmt::Display| format!("{}: {message}", file.display());
    let text = fs::read_to_string(file).map_err(|error| with_path(&error))?;
    let row = |line: &str| {
        let value: Value = serde_json::from_str(line).map_err(|error| with_path(&error))?;
        let name = value.get(0).and_then(Value::as_str);
        let summary = value.get(1).and_then(Summary::from_json);
        let found = name.map(str::to_owned).zip(summary);
        found.ok_or_else(|| with_path(&"write it again by `--expect`"))
    };
    text.lines().map(row).collect()
}
