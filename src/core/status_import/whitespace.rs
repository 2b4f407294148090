//! Normalizes line breaks, Unicode spaces and invisible characters.

use crate::scenario::syntax::characters::{is_invisible, is_line_break};

/// Converts line breaks to `\n` and spaces and hyphens to ASCII, and removes invisible characters.
pub(crate) fn normalize(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(offset) = rest.find(|c: char| replacement_for(c).is_some()) {
        let (before, tail) = rest.split_at(offset);
        out.push_str(before);
        let c = tail.chars().next().unwrap_or_default();
        rest = &tail[c.len_utf8()..];

        // Treat CRLF as one line break.
        let is_crlf = c == '\r' && rest.starts_with('\n');
        if !is_crlf {
            out.push_str(replacement_for(c).unwrap_or_default());
        }
    }
    out.push_str(rest);
    out
}

const fn replacement_for(c: char) -> Option<&'static str> {
    match c {
        '\n' | ' '..='~' => None,
        _ if is_line_break(c) => Some("\n"),
        '\t' | '\u{a0}' | '\u{1680}' | '\u{2000}'..='\u{200a}' | '\u{202f}' | '\u{205f}' | '\u{3000}' => Some(" "),
        '\u{2010}' | '\u{2011}' => Some("-"),
        _ if is_invisible(c) => Some(""),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::normalize;

    #[test]
    fn line_breaks_and_spaces_are_normalized() {
        for (text, expected) in [
            ("a\r\nb\rc\u{2028}d\u{c}e", "a\nb\nc\nd\ne"),
            ("a\u{a0}b\u{3000}c", "a b c"),
            ("\u{feff}a\u{200b}b\u{ad}", "ab"),
            ("node\u{2011}1", "node-1"),
            ("tab\there, ü and 主", "tab here, ü and 主"),
        ] {
            assert_eq!(normalize(text), expected);
        }
    }
}
