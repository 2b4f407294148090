//! Masks and shortens messages so that a report can quote them.

use std::collections::BTreeMap;

use crate::text::passwords;

const MAX_EXCERPT_CHARS: usize = 160;
const MAX_BYTES_BEFORE_MATCH: usize = MAX_EXCERPT_CHARS * 2 / 3;

/// A piece of the input. Rules only compare excerpts, because anonymizing removes their text. The parsers record what a
/// rule needs as a fact.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Excerpt {
    text: String,
    /// A number that replaces the text in anonymized evidence, so that equal excerpts stay equal.
    replacement: Option<usize>,
}

impl Excerpt {
    /// Returns the start of the text without its numbers, so that a parser can merge repetitions of a message.
    pub fn pattern(&self) -> String {
        self.text.chars().filter(|c| !c.is_ascii_hexdigit()).take(48).collect()
    }

    /// Returns the text to quote. A rule must not depend on it, because it is empty in anonymized evidence.
    pub fn quotation(&self) -> &str {
        &self.text
    }

    /// Replaces the text with its number in `numbers`. An excerpt that already has a number keeps it.
    pub fn anonymize(&mut self, numbers: &mut BTreeMap<String, usize>) {
        let next_number = numbers.len();
        let number = *numbers.entry(std::mem::take(&mut self.text)).or_insert(next_number);
        self.replacement.get_or_insert(number);
    }
}

/// Returns an excerpt of `text` that includes the byte at `offset`, omitting any cluster log or journal header.
pub fn excerpt_at(text: &str, offset: usize) -> Excerpt {
    const HEADER_ENDS: [&str; 6] = ["] : ", "[WRN] ", "[ERR] ", "[INF] ", "[DBG] ", "]: "];
    // Mask first, because the excerpt may omit the text that marks a password.
    let masked = passwords::mask(text);
    let same_chars = text[..offset].chars().zip(masked.chars()).take_while(|(original, masked)| original == masked);
    let offset: usize = same_chars.map(|(original, _)| original.len_utf8()).sum();
    let text = masked.as_ref();

    let message_start =
        HEADER_ENDS.iter().find_map(|marker| Some(text[..offset].rfind(marker)? + marker.len())).unwrap_or_default();
    if offset - message_start <= MAX_BYTES_BEFORE_MATCH {
        return excerpt(&text[message_start..]);
    }

    // Start the excerpt at a word boundary. `/` is one too, because a build path can be longer than the excerpt.
    let separator_offset =
        (offset - MAX_BYTES_BEFORE_MATCH..offset).find(|index| b" /,".contains(&text.as_bytes()[*index]));
    let start = separator_offset.map_or(offset, |index| index + 1);
    let Excerpt { text, replacement } = excerpt(&text[start..]);
    Excerpt { text: format!("... {text}"), replacement }
}

pub fn excerpt(text: &str) -> Excerpt {
    let masked = passwords::mask(text);
    let text = masked.trim();
    if text.len() > MAX_EXCERPT_CHARS
        && let Some((end, _)) = text.char_indices().nth(MAX_EXCERPT_CHARS)
    {
        return Excerpt { text: format!("{} ...", text[..end].trim_end()), replacement: None };
    }
    Excerpt { text: text.to_owned(), replacement: None }
}
