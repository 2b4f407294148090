//! Numbers that were probably meant otherwise.

use super::AuthorMistake;
use crate::scenario::syntax::{Data, Value, has_ambiguous_comma, parse_time};
use crate::text::phrase;

/// Returns a warning for each number in `value` whose period may be a thousands separator.
pub fn ambiguous_numbers(value: &Value) -> Vec<AuthorMistake> {
    if matches!(value.data, Data::Number(_)) && may_separate_thousands(value.source_text()) {
        return vec![AuthorMistake::warning(value.at, phrase::MistakeDecimalPoint.with("word", value.source_text()))];
    }

    let field_values = value.fields().iter().map(|field| &field.value);
    value.items().iter().chain(field_values).flat_map(ambiguous_numbers).collect()
}

/// Whether the period in a number such as `12.000ms` is more likely a thousands separator than a decimal point.
fn may_separate_thousands(text: &str) -> bool {
    let text = text.trim_start_matches(['+', '-']);
    let unit_start = text.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(text.len());
    let (number, unit) = text.split_at(unit_start);

    // Three decimal places are usual for seconds, as in `19.378s`, but not for milliseconds or smaller units. They are
    // also plausible for a factor, unless they are all zero.
    let has_unusual_decimals = match parse_time(&["1", unit].concat()) {
        Some(unit_us) => unit_us <= 1_000,
        None => number.ends_with(".000"),
    };
    let is_grouped_like_thousands = has_ambiguous_comma(&number.replace('.', ","));
    has_unusual_decimals && is_grouped_like_thousands
}
