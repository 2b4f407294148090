//! Shortens messages so that a report can quote them.

const MAX_EXCERPT_CHARS: usize = 160;
const MAX_BYTES_BEFORE_MATCH: usize = MAX_EXCERPT_CHARS * 2 / 3;

/// Returns an excerpt of `text` that includes the byte at `offset`, omitting any cluster log or journal header.
pub(super) fn excerpt_at(text: &str, offset: usize) -> String {
    const HEADER_ENDS: [&str; 6] = ["] : ", "[WRN] ", "[ERR] ", "[INF] ", "[DBG] ", "]: "];
    let message_start =
        HEADER_ENDS.iter().find_map(|marker| Some(text[..offset].rfind(marker)? + marker.len())).unwrap_or_default();
    if offset - message_start <= MAX_BYTES_BEFORE_MATCH {
        return excerpt(&text[message_start..]);
    }
    // Start the excerpt at a word boundary. `/` is one too, because a build path can be longer than the excerpt.
    let separator_offset =
        (offset - MAX_BYTES_BEFORE_MATCH..offset).find(|index| b" /,".contains(&text.as_bytes()[*index]));
    format!("... {}", excerpt(&text[separator_offset.map_or(offset, |index| index + 1)..]))
}

pub(super) fn excerpt(text: &str) -> String {
    let text = text.trim();
    if text.len() <= MAX_EXCERPT_CHARS {
        return text.to_owned();
    }
    match text.char_indices().nth(MAX_EXCERPT_CHARS) {
        Some((end, _)) => format!("{} ...", text[..end].trim_end()),
        None => text.to_owned(),
    }
}
