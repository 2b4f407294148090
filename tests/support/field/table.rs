//! The table that compares real and simulated outcomes.

use std::fmt::Write as _;

use super::outcome::{COUNT_COLUMNS, NUMERIC_COLUMNS, Outcome, TEXT_COLUMNS};
use super::reasons;
use super::summary::{Range, Summary};

/// One phase of one scenario, with all of its real and simulated outcomes.
#[derive(Clone, Debug)]
pub struct Row {
    pub scenario: String,
    pub(crate) variant: String,
    /// The title of the phase.
    pub(crate) title: String,
    pub(crate) real: Vec<Outcome>,
    pub simulated: Summary,
}

/// A measure in which a row's real and simulated outcomes differ.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    column: &'static str,
    description: String,
    /// The known explanation, if any.
    pub reason: Option<&'static str>,
}

impl Row {
    /// For example, `S2 kill leader 0 / kill mon.0`.
    pub fn name(&self) -> String {
        format!("{} {} / {}", self.scenario, self.variant, self.title)
    }

    /// A column differs if a real number is outside the simulated range, a real value never occurs in simulation, or
    /// several real runs all agree on a value that is not the most frequent simulated one.
    pub fn differences(&self) -> Vec<Difference> {
        let text_columns = (0..TEXT_COLUMNS.len()).filter_map(|i| Some((TEXT_COLUMNS[i], self.text_difference(i)?)));
        let numeric_columns =
            (0..NUMERIC_COLUMNS.len()).filter_map(|i| Some((NUMERIC_COLUMNS[i], self.numeric_difference(i)?)));
        let reason = |column| reasons::find(&self.scenario, &self.variant, &self.title, column);
        text_columns
            .chain(numeric_columns)
            .map(|(column, description)| Difference { column, description, reason: reason(column) })
            .collect()
    }

    fn text_difference(&self, column: usize) -> Option<String> {
        let real = Summary::of(&self.real);
        let (real, simulated) = (real.names(column), self.simulated.names(column));
        let occurs = |name: &str| simulated.iter().any(|(other, _)| *other == name);
        let names = real.iter().map(|(name, _)| *name);
        let missing: Vec<&str> = names.filter(|name| !occurs(name)).collect();
        if !missing.is_empty() {
            return Some(format!("{} never occurs", missing.join(", ")));
        }
        let agree = real.len() == 1 && self.real.len() > 1;
        let (most_frequent, expected) = (simulated.first()?.0, real.first()?.0);
        (agree && most_frequent != expected).then(|| format!("{most_frequent} is commonest, not {expected}"))
    }

    fn numeric_difference(&self, column: usize) -> Option<String> {
        let range = self.simulated.range(column);
        let values = self.real.iter().map(|outcome| outcome.numeric_columns()[column]);
        let tolerance = if column < COUNT_COLUMNS { 0 } else { TIME_TOLERANCE_US };
        let outside = values.filter(|value| !range.contains(*value, tolerance));
        let mut outside: Vec<Option<u64>> = outside.collect();
        outside.sort_unstable();
        outside.dedup();
        let all: Vec<String> = outside.iter().map(|value| format_value(*value, column)).collect();
        (!all.is_empty()).then(|| format!("{} is outside", all.join(", ")))
    }

    pub fn to_text(&self) -> String {
        let real = Summary::of(&self.real);
        let mut text = self.name();
        let _ = writeln!(text, "  ({} real, {} simulated)", real.total, self.simulated.total);
        for (label, summary, as_percent) in [("real", &real, false), ("sim", &self.simulated, true)] {
            let mut line = format!("  {label:<5}");
            for (column, width) in TEXT_COLUMN_WIDTHS.iter().enumerate() {
                let _ = write!(line, "{:<width$} ", format_frequencies(summary, column, as_percent));
            }
            for column in 0..NUMERIC_COLUMNS.len() {
                let (cell, width) = (format_range(summary.range(column), column), width(column));
                let _ = write!(line, "{cell:<width$} ");
            }
            let _ = writeln!(text, "{}", line.trim_end());
        }
        for difference in self.differences() {
            let explanation = difference.reason.unwrap_or("UNEXPLAINED");
            let _ = writeln!(text, "    {}: {}: {explanation}", difference.column, difference.description);
        }
        text
    }
}

/// The reasons that no row needs.
pub fn unused_reasons(rows: &[Row]) -> Vec<&'static str> {
    let differences = rows.iter().flat_map(Row::differences);
    let needed: Vec<&str> = differences.filter_map(|difference| difference.reason).collect();
    reasons::all().map(|(_, _, explanation)| explanation).filter(|explanation| !needed.contains(explanation)).collect()
}

/// Real events were up to this late on their busy host.
const TIME_TOLERANCE_US: u64 = 10_000;

const TEXT_COLUMN_WIDTHS: [usize; TEXT_COLUMNS.len()] = [26, 34];

const fn width(column: usize) -> usize {
    if column < COUNT_COLUMNS { 9 } else { 16 }
}

pub fn heading() -> String {
    let mut line = " ".repeat(7);
    for (name, width) in TEXT_COLUMNS.iter().zip(TEXT_COLUMN_WIDTHS) {
        let _ = write!(line, "{name:<width$} ");
    }
    for (column, name) in NUMERIC_COLUMNS.iter().enumerate() {
        let unit = if column < COUNT_COLUMNS { "" } else { " s" };
        let (name, width) = (format!("{name}{unit}"), width(column));
        let _ = write!(line, "{name:<width$} ");
    }
    line.trim_end().to_owned()
}

fn format_frequencies(summary: &Summary, column: usize, as_percent: bool) -> String {
    const MAX_VALUES: usize = 3;
    let all = summary.names(column);
    let more = all.len().saturating_sub(MAX_VALUES);
    let percent = |count: usize| (count * 100 + summary.total / 2) / summary.total.max(1);
    let cells = all.iter().take(MAX_VALUES).map(|(name, count)| match as_percent {
        true => format!("{name} {}%", percent(*count)),
        false if *count > 1 => format!("{name}×{count}"),
        false => (*name).to_owned(),
    });
    let mut text = cells.collect::<Vec<_>>().join(" ");
    if more > 0 {
        let _ = write!(text, " +{more}");
    }
    text
}

fn format_range(range: Range, column: usize) -> String {
    let Some((min, max)) = range.span else {
        return "-".to_owned();
    };
    let (min, max) = (format_value(Some(min), column), format_value(Some(max), column));
    let none = if range.sometimes_none { "|-" } else { "" };
    if min == max { format!("{min}{none}") } else { format!("{min}..{max}{none}") }
}

fn format_value(value: Option<u64>, column: usize) -> String {
    match value {
        None => "-".to_owned(),
        Some(count) if column < COUNT_COLUMNS => count.to_string(),
        Some(micros) => format!("{}.{:03}", micros / 1_000_000, micros % 1_000_000 / 1_000),
    }
}
