//! The results of a sweep as CSV or JSON, with one line per variant.

use monscope_core::experiment::{Distribution, Tally, Variant};
use serde_json::{Map, json};

use super::{SweepResults, final_leaders};
use crate::output::escape;

const CSV_COLUMNS: &str = "runs,unrecovered,unwritable_ms_min,unwritable_ms_median,unwritable_ms_p95,\
    unwritable_ms_max,elections_min,elections_median,elections_p95,elections_max,leaders,partial,\
    unwritable_lower_bounds";

pub(super) fn format_json(results: &SweepResults<'_>) -> String {
    let format_record = |(variant, tally): (&Variant, &Tally)| {
        let varied_settings: Map<_, _> =
            variant.values.iter().map(|(name, value)| (name.clone(), json!(value))).collect();
        let leaders: Map<_, _> =
            final_leaders(variant, tally).map(|(name, runs)| (name.to_owned(), json!(runs))).collect();
        let record = json!({
            "vary": varied_settings,
            "runs": tally.runs,
            "unrecovered": tally.unrecovered(),
            "unwritable_ms": tally.unwritable_ms.quantiles(),
            "elections": tally.elections.quantiles(),
            "leaders": leaders,
            "partial": results.is_partial(),
            "unwritable_lower_bounds": lower_bound_names(tally),
        });
        escape(&record.to_string()) + "\n"
    };
    results.rows().map(format_record).collect()
}

pub(super) fn format_csv(results: &SweepResults<'_>) -> String {
    let quantile_fields = |distribution: &Distribution| {
        distribution
            .quantiles()
            .into_iter()
            .flat_map(|stats| [stats.min, stats.median, stats.p95, stats.max].map(|n| n.to_string()))
    };
    let mut records = vec![results.varied_settings().chain([CSV_COLUMNS.to_owned()]).collect::<Vec<_>>()];
    for (variant, tally) in results.rows() {
        let leaders: Vec<_> = final_leaders(variant, tally).map(|(name, runs)| format!("{name}={runs}")).collect();
        let mut fields: Vec<_> = variant.values.iter().map(|(_, value)| escape_csv_field(value)).collect();
        fields.extend([tally.runs.to_string(), tally.unrecovered().to_string()]);
        fields.extend(quantile_fields(&tally.unwritable_ms).chain(quantile_fields(&tally.elections)));
        fields.extend([escape_csv_field(&leaders.join(" ")), results.is_partial().to_string()]);
        fields.push(lower_bound_names(tally).join(" "));
        records.push(fields);
    }
    records.iter().map(|fields| fields.join(",") + "\n").collect()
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
