//! Escaping for SVG images and HTML snippets.

/// Escapes an HTML element's text. Line breaks, quotes and `>` are kept, so that a scenario stays readable.
pub(crate) fn escape_text(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;")
}

/// Escapes only the characters that could end an element's text or a double-quoted attribute.
pub(crate) fn escape_markup(text: &str) -> String {
    escape_text(text).replace('"', "&quot;")
}

/// Escapes an element's text or a double-quoted attribute for XML 1.0.
///
/// Also escapes `>`, because XML forbids `]]>` in text. Replaces U+FFFE, U+FFFF and control characters with spaces,
/// because XML cannot represent most of them.
pub fn escape_xml(text: &str) -> String {
    let is_forbidden = |c: char| c.is_control() || matches!(c, '\u{fffe}' | '\u{ffff}');
    escape_markup(text).replace('>', "&gt;").replace(is_forbidden, " ")
}
