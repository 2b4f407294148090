//! The results of a sweep as a table for the terminal.

use std::cmp::Reverse;

use monscope_core::experiment::{Distribution, Tally, Variant};
use monscope_core::internal::{Strings, marked_quantiles};
use monscope_core::text::{Lang, Phrase};

use super::{Results, final_leaders, rounded_seconds};
use crate::output::{BOLD, PLAIN, Report, pad, width};

const QUANTILE_LABELS: [Phrase; 4] =
    [Phrase::CliSweepMin, Phrase::CliSweepMedian, Phrase::CliSweepP95, Phrase::CliSweepMax];

/// Adjacent columns of the table, rendered as lines: a heading, the column names, then one line per variant.
type Section = Vec<String>;

pub(super) fn report(results: &Results<'_>, lang: Lang) -> Report {
    let quantile_section = |heading: Phrase, measurement: fn(&Tally) -> &Distribution, format: fn(u64) -> String| {
        let rows = results.tallies.iter().filter_map(|tally| marked_quantiles(measurement(tally), format));
        numeric_section(lang.say(heading), QUANTILE_LABELS.map(|name| lang.say(name)), rows)
    };
    let mut sections: Vec<Section> = Vec::new();
    for (index, name) in results.varied_settings().enumerate() {
        sections.push(text_section(&name, results.rows().map(|(variant, _)| variant.values[index].1.clone())));
    }
    let unrecovered = results.tallies.iter().map(|tally| [tally.unrecovered().to_string()]);
    sections.extend([
        quantile_section(Phrase::CliSweepBlocked, |tally| &tally.unwritable_ms, rounded_seconds),
        quantile_section(Phrase::CliSweepElections, |tally| &tally.elections, |count| count.to_string()),
        numeric_section("", [lang.say(Phrase::CliSweepUnrecovered)], unrecovered),
        text_section(lang.say(Phrase::CliSweepLeaders), results.rows().map(leader_list)),
    ]);

    let mut report = Report::default();
    report.line(BOLD, results.title);
    for subtitle in results.subtitles(lang) {
        report.line(PLAIN, subtitle);
    }
    report.newline();
    for line_index in 0..results.tallies.len() + 2 {
        let cells: Vec<_> =
            sections.iter().map(|section| pad(&section[line_index], max_width(section.iter()))).collect();
        report.line(if line_index < 2 { BOLD } else { PLAIN }, cells.join("    ").trim_end());
    }
    report.newline().line(PLAIN, lang.say(Phrase::CliSweepLegend));
    if results.has_lower_bounds() {
        report.line(PLAIN, lang.say(Strings::SweepLowerBound));
    }
    report
}

fn text_section(name: &str, rows: impl Iterator<Item = String>) -> Section {
    [String::new(), name.to_owned()].into_iter().chain(rows).collect()
}

/// Renders right-aligned columns under a common heading.
fn numeric_section<const N: usize>(
    heading: &str,
    names: [&str; N],
    rows: impl Iterator<Item = [String; N]>,
) -> Section {
    let rows: Vec<_> = [names.map(str::to_owned)].into_iter().chain(rows).collect();
    let align = |(column_index, cell): (usize, &String)| {
        " ".repeat(max_width(rows.iter().map(|row| &row[column_index])) - width(cell)) + cell
    };
    let lines = rows.iter().map(|row| row.iter().enumerate().map(align).collect::<Vec<_>>().join("  "));
    [heading.to_owned()].into_iter().chain(lines).collect()
}

fn max_width<'a>(cells: impl Iterator<Item = &'a String>) -> usize {
    cells.map(|cell| width(cell)).max().unwrap_or_default()
}

/// Lists the final leaders, most frequent first.
fn leader_list((variant, tally): (&Variant, &Tally)) -> String {
    let mut leaders: Vec<_> = final_leaders(variant, tally).collect();
    leaders.sort_by_key(|(_, runs)| Reverse(*runs));
    let leaders: Vec<_> = leaders.iter().map(|(name, runs)| format!("mon.{name} ({runs})")).collect();
    if leaders.is_empty() { "-".to_owned() } else { leaders.join(", ") }
}
