//! The results of a sweep as a table for the terminal.

use std::cmp::Reverse;

use monscope_core::experiment::{Distribution, Tally, Variant};
use monscope_core::text::{Lang, Phrase};

use super::{SweepResults, final_leaders, format_rounded_seconds};
use crate::output::{BOLD, PLAIN, Report, pad_right, width};
use crate::phrase;

const QUANTILE_LABELS: [Phrase; 4] =
    [phrase::CliSweepMin, phrase::CliSweepMedian, phrase::CliSweepP95, phrase::CliSweepMax];

/// Adjacent columns of the table, rendered as lines: a heading, the column names, then one line per variant.
type ColumnGroup = Vec<String>;

/// The number of lines above the first variant: the heading and the column names.
const HEADER_LINES: usize = 2;

pub(super) fn render(results: &SweepResults<'_>, lang: Lang) -> Report {
    let mut report = Report::default();
    report.line(BOLD, results.title);
    for subtitle in results.subtitles(lang) {
        report.line(PLAIN, subtitle);
    }
    report.newline();

    let groups = column_groups(results, lang);
    for line_index in 0..HEADER_LINES + results.tallies.len() {
        let cells: Vec<_> = groups.iter().map(|group| pad_right(&group[line_index], max_width(group.iter()))).collect();
        let style = if line_index < HEADER_LINES { BOLD } else { PLAIN };
        report.line(style, cells.join("    ").trim_end());
    }

    report.newline().line(PLAIN, lang.text(phrase::CliSweepLegend));
    if results.has_lower_bounds() {
        report.line(PLAIN, lang.text(phrase::SweepLowerBound));
    }
    report
}

fn column_groups(results: &SweepResults<'_>, lang: Lang) -> Vec<ColumnGroup> {
    let mut groups = Vec::new();
    for (index, name) in results.varied_settings().enumerate() {
        let values = results.rows().map(|(variant, _)| {
            let (_, value) = &variant.values[index];
            value.clone()
        });
        groups.push(text_column(&name, values));
    }

    let outages = results.tallies.iter().map(|tally| &tally.unwritable_ms);
    groups.push(quantile_columns(phrase::CliSweepBlocked, outages, format_rounded_seconds, lang));

    let elections = results.tallies.iter().map(|tally| &tally.elections);
    groups.push(quantile_columns(phrase::CliSweepElections, elections, |count| count.to_string(), lang));

    let unrecovered_counts = results.tallies.iter().map(|tally| [tally.unrecovered().to_string()]);
    groups.push(numeric_columns("", [lang.text(phrase::CliSweepUnrecovered)], unrecovered_counts));

    groups.push(text_column(lang.text(phrase::CliSweepLeaders), results.rows().map(format_final_leaders)));
    groups
}

fn quantile_columns<'a>(
    heading: Phrase,
    distributions: impl Iterator<Item = &'a Distribution>,
    format_value: fn(u64) -> String,
    lang: Lang,
) -> ColumnGroup {
    let rows = distributions.filter_map(|distribution| distribution.format_quantiles(format_value));
    numeric_columns(lang.text(heading), QUANTILE_LABELS.map(|name| lang.text(name)), rows)
}

fn text_column(name: &str, rows: impl Iterator<Item = String>) -> ColumnGroup {
    [String::new(), name.to_owned()].into_iter().chain(rows).collect()
}

/// Renders right-aligned columns under a common heading.
fn numeric_columns<const N: usize>(
    heading: &str,
    column_names: [&str; N],
    rows: impl Iterator<Item = [String; N]>,
) -> ColumnGroup {
    let rows: Vec<_> = [column_names.map(str::to_owned)].into_iter().chain(rows).collect();
    let column_widths: Vec<_> = (0..N).map(|index| max_width(rows.iter().map(|row| &row[index]))).collect();

    let mut lines = vec![heading.to_owned()];
    for row in &rows {
        let cells: Vec<_> = row.iter().zip(&column_widths).map(|(cell, columns)| pad_left(cell, *columns)).collect();
        lines.push(cells.join("  "));
    }
    lines
}

fn pad_left(text: &str, columns: usize) -> String {
    " ".repeat(columns - width(text)) + text
}

fn max_width<'a>(cells: impl Iterator<Item = &'a String>) -> usize {
    cells.map(|cell| width(cell)).max().unwrap_or_default()
}

/// Lists the final leaders, most frequent first.
fn format_final_leaders((variant, tally): (&Variant, &Tally)) -> String {
    let mut leaders: Vec<_> = final_leaders(variant, tally).collect();
    leaders.sort_by_key(|(_, runs)| Reverse(*runs));
    let leaders: Vec<_> = leaders.iter().map(|(name, runs)| format!("mon.{name} ({runs})")).collect();
    if leaders.is_empty() { "-".to_owned() } else { leaders.join(", ") }
}
