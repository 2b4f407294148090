//! Escaping for SVG images and HTML snippets.

/// Escapes only the characters that could end an element's text or a double-quoted attribute. Line breaks and `>` are
/// kept, so that a scenario in an HTML snippet stays readable.
pub(crate) fn escape_markup(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('"', "&quot;")
}

/// Escapes an element's text or a double-quoted attribute for XML 1.0.
///
/// Also escapes `>`, because XML forbids `]]>` in text. Replaces U+FFFE, U+FFFF and control characters with spaces,
/// because XML cannot represent most of them.
pub fn escape_xml(text: &str) -> String {
    let is_forbidden = |c: char| c.is_control() || matches!(c, '\u{fffe}' | '\u{ffff}');
    escape_markup(text).replace('>', "&gt;").replace(is_forbidden, " ")
}
