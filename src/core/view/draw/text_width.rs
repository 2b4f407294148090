//! Estimates the width of text without a browser.
//!
//! Character widths are those of a wide common font (DejaVu Sans). The page passes a scale factor for its own font.

use crate::view::wording::{Line, Role};

/// Returns the estimated width of `text` in CSS pixels at `font_size`, multiplied by `scale`.
pub fn text_width(text: &str, font_size: f32, is_bold: bool, scale: f32) -> f32 {
    let width_em: f32 = text.chars().map(char_width_em).sum();
    width_em * font_size * scale * if is_bold { 1.1 } else { 1.0 }
}

/// Wraps a line at spaces to fit `max_width`. A word that is wider than that is not split.
pub(crate) fn wrapped(line: &Line, max_width: f32, font_size: f32, scale: f32) -> Vec<Line> {
    let mut lines = Vec::new();
    let mut line_width = 0.0;
    for text_run in &line.0 {
        let is_bold = text_run.role != Role::Plain;
        let measure = |text| text_width(text, font_size, is_bold, scale);
        for word in text_run.text.split_inclusive(' ') {
            let overflows = line_width > 0.0 && line_width + measure(word.trim_end()) > max_width;
            if lines.is_empty() || overflows {
                lines.push(Line::default());
                line_width = 0.0;
            }
            if let Some(last_line) = lines.last_mut() {
                last_line.push(text_run.role, word);
            }
            line_width += measure(word);
        }
    }
    lines
}

/// The text that the page measures to compute its font's scale factor relative to these estimates.
pub const SAMPLE: &str = "candidate · epoch 9, 1 of 3 votes · decides in 5.0 s";

fn char_width_em(c: char) -> f32 {
    match c {
        'i' | 'l' | 'j' | '.' | ',' | ':' | ';' | '|' | '\'' | '·' | ' ' => 0.31,
        'f' | 't' | 'r' | '(' | ')' | '[' | ']' | '-' | '/' => 0.4,
        'm' | 'w' | 'M' | 'W' | '@' => 0.95,
        's' | 'c' | 'z' => 0.54,
        '0'..='9' => 0.64,
        'A'..='Z' | '→' => 0.72,
        // The CJK blocks, whose characters are square, start here.
        c if (c as u32) >= 0x2E80 => 1.0,
        _ => 0.62,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wrapping_breaks_at_spaces_and_keeps_roles() {
        let mut line = Line::plain("Nobody has noticed yet: ");
        line.push(Role::Strong, "the peons of mon.a still hold its lease.");
        let lines = wrapped(&line, 200.0, 13.0, 0.9);
        assert_eq!(lines.len(), 3, "{lines:?}");
        let joined: String = lines.iter().map(Line::text).collect();
        assert_eq!(joined, line.text());
        assert!(lines.iter().all(|line| text_width(line.text().trim_end(), 13.0, true, 0.9) <= 220.0));
        assert_eq!(lines[2].0[0].role, Role::Strong);
        assert!(wrapped(&Line::default(), 200.0, 13.0, 0.9).is_empty());
        assert_eq!(wrapped(&Line::plain("unbreakable"), 10.0, 13.0, 0.9).len(), 1);
    }
}
