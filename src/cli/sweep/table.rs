//! The results of a sweep as a table for the terminal.

use std::cmp::Reverse;

use monscope_core::experiment::{Distribution, Tally, Variant};
use monscope_core::text::{Lang, Phrase};

use super::{SweepResults, final_leaders, format_rounded_seconds};
use crate::output::{BOLD, PLAIN, Report, pad_right, width};

const QUANTILE_LABELS: [Phrase; 4] =
    [Phrase::CliSweepMin, Phrase::CliSweepMedian, Phrase::CliSweepP95, Phrase::CliSweepMax];

/// Adjacent columns of the table, rendered as lines: a heading, the column names, then one line per variant.
type ColumnGroup = Vec<String>;

pub(super) fn render(results: &SweepResults<'_>, lang: Lang) -> Report {
    let quantile_columns =
        |heading: Phrase, distribution_of: fn(&Tally) -> &Distribution, format_value: fn(u64) -> String| {
            let rows = results.tallies.iter().filter_map(|tally| distribution_of(tally).format_quantiles(format_value));
            numeric_columns(lang.say(heading), QUANTILE_LABELS.map(|name| lang.say(name)), rows)
        };
    let mut column_groups: Vec<ColumnGroup> = Vec::new();
    for (index, name) in results.varied_settings().enumerate() {
        column_groups.push(text_column(&name, results.rows().map(|(variant, _)| variant.values[index].1.clone())));
    }
    let unrecovered_counts = results.tallies.iter().map(|tally| [tally.unrecovered().to_string()]);
    column_groups.extend([
        quantile_columns(Phrase::CliSweepBlocked, |tally| &tally.unwritable_ms, format_rounded_seconds),
        quantile_columns(Phrase::CliSweepElections, |tally| &tally.elections, |count| count.to_string()),
        numeric_columns("", [lang.say(Phrase::CliSweepUnrecovered)], unrecovered_counts),
        text_column(lang.say(Phrase::CliSweepLeaders), results.rows().map(format_final_leaders)),
    ]);

    let mut report = Report::default();
    report.line(BOLD, results.title);
    for subtitle in results.subtitles(lang) {
        report.line(PLAIN, subtitle);
    }
    report.newline();
    for line_index in 0..results.tallies.len() + 2 {
        let cells: Vec<_> =
            column_groups.iter().map(|group| pad_right(&group[line_index], max_width(group.iter()))).collect();
        report.line(if line_index < 2 { BOLD } else { PLAIN }, cells.join("    ").trim_end());
    }
    report.newline().line(PLAIN, lang.say(Phrase::CliSweepLegend));
    if results.has_lower_bounds() {
        report.line(PLAIN, lang.say(Phrase::SweepLowerBound));
    }
    report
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
    let align_right = |(column_index, cell): (usize, &String)| {
        " ".repeat(max_width(rows.iter().map(|row| &row[column_index])) - width(cell)) + cell
    };
    let lines = rows.iter().map(|row| row.iter().enumerate().map(align_right).collect::<Vec<_>>().join("  "));
    [heading.to_owned()].into_iter().chain(lines).collect()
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
