//! Removes the punctuation that is copied together with a link in a sentence, such as `).` or `。`.
//!
//! `pageParams` in `www/element/telling.js` removes the same characters.

use std::iter::successors;

use monscope_core::input;
use monscope_core::scenario::links::page_options::percent_decode;

use super::read::is_compressed;

/// The number of marks at the end of an uncompressed scenario that can belong to the sentence. Each costs a parse.
const MAX_MARKS_AFTER_DOCUMENT: usize = 8;

/// Returns a parameter's name or encoded value without the marks at its end, unless it has nothing else.
pub(super) fn trim(text: &str) -> &str {
    shortenings(text).last().filter(|trimmed| !trimmed.is_empty()).unwrap_or(text)
}

/// Like [`trim`], for an encoded scenario. An uncompressed one can itself end with punctuation, such as the closing
/// quotation mark of a note, so it loses only the marks that make it invalid.
pub(super) fn trim_document(encoded: &str, plus_is_space: bool) -> &str {
    let trimmed = trim(encoded);
    if trimmed == encoded || is_compressed(trimmed) {
        return trimmed;
    }

    let is_valid = |text: &&str| percent_decode(text, plus_is_space).is_ok_and(|text| input::read(&text).is_ok());
    shortenings(encoded).take(MAX_MARKS_AFTER_DOCUMENT + 1).find(is_valid).unwrap_or(encoded)
}

/// Percent-encodes a period at the end of a value, which would otherwise be taken for the end of a sentence.
pub(super) fn protect_final_period(encoded: &mut String) {
    if encoded.ends_with('.') {
        encoded.pop();
        encoded.push_str("%2E");
    }
}

/// Returns `text`, and then what remains as each mark at its end is removed.
fn shortenings(text: &str) -> impl Iterator<Item = &str> {
    successors(Some(text), |text| strip_mark(text))
}

fn strip_mark(text: &str) -> Option<&str> {
    if let Some(rest) = text.strip_suffix(|c| ".,;:!?)]".contains(c) || is_mark_that_browsers_encode(c)) {
        return Some(rest);
    }

    // Each of those marks has one byte or three.
    ["%3E".len(), "%E3%80%82".len()].into_iter().find_map(|escape_len| {
        let (rest, escape) = text.split_at_checked(text.len().checked_sub(escape_len)?)?;
        let character = percent_decode(escape, false).ok()?.parse().ok()?;
        is_mark_that_browsers_encode(character).then_some(rest)
    })
}

const fn is_mark_that_browsers_encode(character: char) -> bool {
    matches!(
        character,
        '>' | '"' | '\'' | '`'
            // Dashes, curly quotation marks and the ellipsis.
            | '\u{2010}'..='\u{202f}'
            // Chinese punctuation, and the full-width forms of ASCII's.
            | '\u{3000}'..='\u{301f}'
            | '\u{ff00}'..='\u{ff0f}'
            | '\u{ff1a}'..='\u{ff1f}'
    )
}
