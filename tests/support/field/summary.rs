//! Aggregates outcomes into frequencies for text columns and ranges for numeric columns.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::outcome::{NUMERIC_COLUMNS, Outcome, TEXT_COLUMNS};

/// The aggregated outcomes of one table row.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Summary {
    /// The number of outcomes.
    pub total: usize,
    /// The frequency of each value, per column.
    text_columns: [BTreeMap<String, usize>; TEXT_COLUMNS.len()],
    numeric_columns: [Range; NUMERIC_COLUMNS.len()],
}

/// The bounds of a number, and whether it was sometimes missing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Range {
    pub span: Option<(u64, u64)>,
    pub(crate) sometimes_none: bool,
}

impl Range {
    fn add(&mut self, value: Option<u64>) {
        let Some(value) = value else {
            self.sometimes_none = true;
            return;
        };
        let (min, max) = self.span.unwrap_or((value, value));
        self.span = Some((min.min(value), max.max(value)));
    }

    /// Whether `value` is within `tolerance` of the bounds. `None` matches if the number was sometimes missing.
    pub(crate) fn contains(&self, value: Option<u64>, tolerance: u64) -> bool {
        match (value, self.span) {
            (None, _) => self.sometimes_none,
            (Some(value), Some((min, max))) => value + tolerance >= min && value <= max + tolerance,
            (Some(_), None) => false,
        }
    }
}

impl Summary {
    pub(crate) fn of(outcomes: &[Outcome]) -> Self {
        let mut all = Self::default();
        outcomes.iter().for_each(|outcome| all.add(outcome));
        all
    }

    pub(crate) fn add(&mut self, outcome: &Outcome) {
        self.total += 1;
        for (names, name) in self.text_columns.iter_mut().zip(outcome.text_columns()) {
            *names.entry(name.to_owned()).or_insert(0) += 1;
        }
        for (range, value) in self.numeric_columns.iter_mut().zip(outcome.numeric_columns()) {
            range.add(value);
        }
    }

    /// The values of a text column with their frequencies, most frequent first.
    pub fn names(&self, column: usize) -> Vec<(&str, usize)> {
        let names = self.text_columns[column].iter();
        let mut all: Vec<(&str, usize)> = names.map(|(name, count)| (name.as_str(), *count)).collect();
        all.sort_by_key(|(_, count)| std::cmp::Reverse(*count));
        all
    }

    pub const fn range(&self, column: usize) -> Range {
        self.numeric_columns[column]
    }

    // -- serialization

    pub(crate) fn to_json(&self) -> Value {
        let ranges = self.numeric_columns.iter().map(|range| {
            let (min, max) = range.span.unzip();
            json!([min, max, range.sometimes_none])
        });
        json!({ "of": self.total, "named": self.text_columns, "counted": ranges.collect::<Vec<_>>() })
    }

    /// Returns `None` if the value is malformed.
    pub(crate) fn from_json(value: &Value) -> Option<Self> {
        let mut all = Self { total: usize::try_from(value.get("of")?.as_u64()?).ok()?, ..Self::default() };
        let (text_columns, numeric_columns) = (value.get("named")?, value.get("counted")?);
        for (column, names) in all.text_columns.iter_mut().enumerate() {
            for (name, count) in text_columns.get(column)?.as_object()? {
                names.insert(name.clone(), usize::try_from(count.as_u64()?).ok()?);
            }
        }
        for (column, range) in all.numeric_columns.iter_mut().enumerate() {
            let written = numeric_columns.get(column)?;
            let bound = |i: usize| written.get(i).and_then(Value::as_u64);
            range.span = bound(0).zip(bound(1));
            range.sometimes_none = written.get(2)?.as_bool()?;
        }
        Some(all)
    }
}
