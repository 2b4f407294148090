//! The characters that the text format treats as equivalent, outside quoted text.

/// Maps full-width and typographic characters to their plain equivalents.
pub(crate) fn to_plain(c: char) -> char {
    match c {
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(c as u32 - 0xfee0).unwrap_or(c),
        '\u{2010}'..='\u{2014}' | '−' => '-',
        '、' => ',',
        '。' => '.',
        'μ' => 'µ',
        _ => c,
    }
}

/// Whether `c` is a soft hyphen, a joiner, a directional mark or a byte order mark.
pub(crate) const fn is_invisible(c: char) -> bool {
    matches!(c, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}' | '\u{feff}')
}

pub(crate) const fn is_blank(c: char) -> bool {
    c.is_whitespace() || is_invisible(c)
}

pub(crate) const fn is_line_break(c: char) -> bool {
    matches!(c, '\n'..='\r' | '\u{85}' | '\u{2028}' | '\u{2029}')
}

pub(crate) fn plain_chars(text: &str) -> impl Iterator<Item = char> {
    text.chars().filter(|c| !is_invisible(*c)).map(to_plain)
}

/// Splits a document into lines. In a document that uses `\n`, other line breaks can be part of a quoted text.
pub fn split_lines(document: &str) -> impl Iterator<Item = &str> {
    let content = document.trim();
    let uses_line_feeds = content.contains('\n') || !content.contains(is_line_break);
    let lines = document.split(move |c| if uses_line_feeds { c == '\n' } else { is_line_break(c) });
    lines.map(|line| line.trim_end_matches('\r'))
}
