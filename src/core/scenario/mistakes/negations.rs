//! Finds `never A; B`. It reads as two claims, as in `data-expect`, but rules out only their combination.

use super::AuthorMistake;
use super::positions::list_items;
use crate::scenario::format::find_field;
use crate::scenario::syntax::Value;
use crate::text::phrase;

pub(super) fn check_negations(tree: &Value) -> Vec<AuthorMistake> {
    list_items(tree, "expect").iter().filter_map(check_expectation).collect()
}

fn check_expectation(expectation: &Value) -> Option<AuthorMistake> {
    let never = find_field(expectation.fields(), "never")?;
    let claims: Vec<&str> = never.source_text().lines().collect();
    let [_, second_claim, ..] = claims[..] else { return None };

    let (preposition, time) = match find_field(expectation.fields(), "at_ms") {
        Some(time) => ("at", time),
        None => ("by", find_field(expectation.fields(), "by_ms")?),
    };
    let line_start = format!("expect {preposition} {} never ", time.source_text());
    let message = phrase::MistakeNeverSemicolon
        .with("line", format!("{line_start}{second_claim}"))
        .with("conditions", claims.join(" "));
    let correction = format!("never {}", claims.join(&format!("\n{line_start}")));
    Some(AuthorMistake::error(never.at, message).with_correction(correction, Vec::new()))
}
