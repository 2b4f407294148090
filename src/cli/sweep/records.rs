//! The results of a sweep as CSV or JSON, with one line per variant.

use monscope_core::experiment::{Distribution, Tally, Variant};
use serde_json::{Map, Value, json};

use super::{SweepResults, final_leaders};
use crate::output::escape;

const CSV_COLUMNS: &str = "runs,unrecovered,unwritable_ms_min,unwritable_ms_median,unwritable_ms_p95,\
    unwritable_ms_max,elections_min,elections_median,elections_p95,elections_max,leaders,partial,\
    unwritable_lower_bounds";

pub(super) fn format_json(results: &SweepResults<'_>) -> String {
    let records = results.rows().map(|(variant, tally)| json_record(variant, tally, results.is_partial()));
    records.map(|record| escape(&record.to_string()) + "\n").collect()
}

fn json_record(variant: &Variant, tally: &Tally, is_partial: bool) -> Value {
    let varied_settings: Map<_, _> = variant.values.iter().map(|(name, value)| (name.clone(), json!(value))).collect();
    let leaders: Map<_, _> = final_leaders(variant, tally).map(|(name, runs)| (name.to_owned(), json!(runs))).collect();
    json!({
        "vary": varied_settings,
        "runs": tally.runs,
        "unrecovered": tally.unrecovered(),
        "unwritable_ms": tally.unwritable_ms.quantiles(),
        "elections": tally.elections.quantiles(),
        "leaders": leaders,
        "partial": is_partial,
        "unwritable_lower_bounds": lower_bound_names(tally),
    })
}

pub(super) fn format_csv(results: &SweepResults<'_>) -> String {
    let header: Vec<_> = results.varied_settings().chain([CSV_COLUMNS.to_owned()]).collect();
    let mut text = header.join(",") + "\n";
    for (variant, tally) in results.rows() {
        text += &csv_fields(variant, tally, results.is_partial()).join(",");
        text.push('\n');
    }
    text
}

/// Returns the values of the varied settings, followed by those of [`CSV_COLUMNS`].
fn csv_fields(variant: &Variant, tally: &Tally, is_partial: bool) -> Vec<String> {
    let leaders: Vec<_> = final_leaders(variant, tally).map(|(name, runs)| format!("{name}={runs}")).collect();

    let mut fields: Vec<_> = variant.values.iter().map(|(_, value)| escape_csv_field(value)).collect();
    fields.push(tally.runs.to_string());
    fields.push(tally.unrecovered().to_string());
    fields.extend(quantile_fields(&tally.unwritable_ms));
    fields.extend(quantile_fields(&tally.elections));
    fields.push(escape_csv_field(&leaders.join(" ")));
    fields.push(is_partial.to_string());
    fields.push(lower_bound_names(tally).join(" "));
    fields
}

fn quantile_fields(distribution: &Distribution) -> Vec<String> {
    let Some(stats) = distribution.quantiles() else { return Vec::new() };
    [stats.min, stats.median, stats.p95, stats.max].map(|value| value.to_string()).into()
}

/// Returns the names of the outage statistics, such as `p95`, that are only lower bounds.
fn lower_bound_names(tally: &Tally) -> Vec<&'static str> {
    let statistics = ["min", "median", "p95", "max"].into_iter().zip(tally.unwritable_ms.lower_bound_flags());
    statistics.filter_map(|(name, is_lower_bound)| is_lower_bound.then_some(name)).collect()
}

/// Escapes a CSV field. A leading apostrophe keeps spreadsheets from evaluating it as a formula.
fn escape_csv_field(text: &str) -> String {
    let formula_guard = if text.trim_start().starts_with(['=', '+', '-', '@']) { "'" } else { "" };
    let text = format!("{formula_guard}{}", escape(text));
    if text.contains([',', ';', '"']) { format!("\"{}\"", text.replace('"', "\"\"")) } else { text }
}

#[cfg(test)]
mod tests {
    use super::escape_csv_field;

    #[test]
    fn csv_fields_are_quoted_and_formulas_escaped() {
        assert_eq!(escape_csv_field("2s"), "2s");
        assert_eq!(escape_csv_field("-a=3"), "'-a=3");
        assert_eq!(escape_csv_field("=SUM(1,\"2\")"), "\"'=SUM(1,\"\"2\"\")\"");
        assert_eq!(escape_csv_field("a\n=1"), "a\\u000a=1");
    }
}
