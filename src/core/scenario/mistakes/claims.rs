//! Recognizes claims in text that is not run as a scenario, where they would never be tested.

use crate::scenario::format::text::has_valid_syntax;

/// Returns whether `text` has an `expect` statement at any position, or that field of a JSON scenario.
pub fn has_expectation(text: &str) -> bool {
    let text = text.to_lowercase();
    let words: Vec<&str> = text.split_whitespace().collect();
    let has_statement = words.windows(2).any(|pair| matches!(pair, ["expect", "at" | "by"]));
    has_statement || text.contains("\"expect\"")
}

/// Returns whether `text` starts with conditions, as the value of `data-expect` does.
pub fn looks_like_claim(text: &str) -> bool {
    let first_claim = text.split(';').next().unwrap_or_default().trim();
    !first_claim.is_empty() && has_valid_syntax(&["expect at 0s ", first_claim].concat())
}
