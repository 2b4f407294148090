//! Normalizes line breaks, Unicode spaces and invisible characters.

/// Converts line breaks to `\n` and spaces and hyphens to ASCII, and removes invisible characters.
pub(in crate::input) fn plain(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(at) = rest.find(|sign: char| instead_of(sign).is_some()) {
        let (before, from) = rest.split_at(at);
        out.push_str(before);
        let sign = from.chars().next().unwrap_or_default();
        rest = &from[sign.len_utf8()..];
        // Treat CRLF as one line break.
        let is_half = sign == '\r' && rest.starts_with('\n');
        out.push_str(instead_of(sign).filter(|_| !is_half).unwrap_or_default());
    }
    out.push_str(rest);
    out
}

const fn instead_of(sign: char) -> Option<&'static str> {
    match sign {
        '\n' | ' '..='~' => None,
        '\r' | '\u{b}' | '\u{c}' | '\u{85}' | '\u{2028}' | '\u{2029}' => Some("\n"),
        '\t' | '\u{a0}' | '\u{1680}' | '\u{2000}'..='\u{200a}' | '\u{202f}' | '\u{205f}' | '\u{3000}' => Some(" "),
        '\u{2010}' | '\u{2011}' => Some("-"),
        // Soft hyphens, joiners and directional marks.
        '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}' | '\u{feff}' => Some(""),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::plain;

    #[test]
    fn lines_end_alike_and_blanks_are_blanks() {
        for (text, same) in [
            ("a\r\nb\rc\u{2028}d\u{c}e", "a\nb\nc\nd\ne"),
            ("a\u{a0}b\u{3000}c", "a b c"),
            ("\u{feff}a\u{200b}b\u{ad}", "ab"),
            ("node\u{2011}1", "node-1"),
            ("tab\there, ü and 主", "tab here, ü and 主"),
        ] {
            assert_eq!(plain(text), same);
        }
    }
}
