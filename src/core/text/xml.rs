//! Escaping for SVG images and HTML snippets.

/// Escapes an HTML element's text, for a page in any encoding. Line breaks, quotes and `>` are kept, so that a scenario
/// stays readable.
pub fn escape_text(text: &str) -> String {
    let mut html = String::new();
    for c in text.chars() {
        match c {
            '&' => html.push_str("&amp;"),
            '<' => html.push_str("&lt;"),
            // HTML reads a reference to a control character from U+0080 to U+009F as a character of Windows-1252.
            '\0'..='\u{9f}' => html.push(c),
            _ => html.push_str(&format!("&#x{:X};", u32::from(c))),
        }
    }
    html
}

/// Like [`escape_text`], but also for a double-quoted attribute.
pub fn escape_markup(text: &str) -> String {
    escape_text(text).replace('"', "&quot;")
}

/// Escapes an element's text or a double-quoted attribute for XML 1.0.
///
/// Also escapes `>`, because XML forbids `]]>` in text. Replaces U+FFFE, U+FFFF and control characters with spaces,
/// because XML cannot represent most of them.
pub fn escape_xml(text: &str) -> String {
    let is_forbidden = |c: char| c.is_control() || matches!(c, '\u{fffe}' | '\u{ffff}');
    let escaped = text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;");
    escaped.replace(is_forbidden, " ")
}
