//! Estimates the width of text without a browser, and fits text to a width.
//!
//! Character widths are those of a wide common font (DejaVu Sans). The page passes a scale factor for its own font.

use monscope_core::text::{Line, Role};

use super::{Point, Shape, TextStyle};

/// The text that the page measures to compute its font's scale factor relative to these estimates.
pub const SAMPLE: &str = "candidate · epoch 9, 1 of 3 votes · decides in 5.0 s";

/// The number of characters up to which a word is never split, however narrow the line is.
const MAX_UNSPLIT_WORD_CHARS: usize = 12;

/// The size below which [`fitted_text`] truncates text instead of making it smaller.
const MIN_FONT_SIZE: f32 = 12.0;

/// Closing punctuation, and the Japanese characters that modify the previous one.
const NOT_AT_LINE_START: &str = "，。、；：！？）】》〉」』〕］｝．％”’…—·・ー々っゃゅょッャュョァィゥェォ,.;:!?)]}%";
const NOT_AT_LINE_END: &str = "（【《〈「『〔［｛“‘([{";

/// Returns the estimated width of `text` in CSS pixels at `font_size`. `scale` is the relative width of the font.
pub fn text_width(text: &str, font_size: f32, is_bold: bool, scale: f32) -> f32 {
    let mut proportional_em = 0.0;
    let mut fixed_em = 0.0;
    for c in text.chars() {
        match fixed_width_em(c) {
            Some(width_em) => fixed_em += width_em,
            None => proportional_em += proportional_width_em(c),
        }
    }

    let weight_factor = if is_bold { 1.1 } else { 1.0 };
    proportional_em * font_size * scale * weight_factor + fixed_em * font_size
}

/// Returns the width of a CJK character or an emoji. They come from a fallback font, and have the same width whatever
/// the main font and weight are.
const fn fixed_width_em(c: char) -> Option<f32> {
    match c {
        _ if is_emoji(c) => Some(1.3),
        '\u{2E80}'.. => Some(1.0),
        _ => None,
    }
}

const fn is_emoji(c: char) -> bool {
    matches!(c, '\u{2600}'..='\u{27BF}' | '\u{1F000}'..='\u{1FAFF}')
}

const fn proportional_width_em(c: char) -> f32 {
    match c {
        'i' | 'l' | 'j' | '.' | ',' | ':' | ';' | '|' | '\'' | '·' | ' ' => 0.31,
        'f' | 't' | 'r' | '(' | ')' | '[' | ']' | '-' | '/' => 0.4,
        'm' | 'w' | 'M' | 'W' | '@' | '—' | '…' => 0.95,
        's' | 'c' | 'z' => 0.54,
        '0'..='9' => 0.64,
        'A'..='Z' | '→' => 0.72,
        _ => 0.62,
    }
}

/// A character with the style of its run.
type StyledChar = (Role, char);

fn styled_chars(line: &Line) -> Vec<StyledChar> {
    line.0.iter().flat_map(|run| run.text.chars().map(|c| (run.role, c))).collect()
}

fn to_line(chars: &[StyledChar]) -> Line {
    let mut line = Line::default();
    for (role, c) in chars {
        line.push(*role, c.encode_utf8(&mut [0; 4]));
    }
    line
}

fn char_width((role, c): StyledChar, font: TextStyle, scale: f32) -> f32 {
    let is_bold = font.weight > 400 || role != Role::Plain;
    text_width(c.encode_utf8(&mut [0; 4]), font.size, is_bold, scale)
}

/// Wraps a line to fit `max_width`: at spaces, and between Chinese or Japanese characters. A long word is split only if
/// it is wider than a whole line.
pub(crate) fn wrapped(line: &Line, max_width: f32, font_size: f32, scale: f32) -> Vec<Line> {
    let font = TextStyle::new("", font_size);
    let chars = styled_chars(line);

    let mut lines = Vec::new();
    let mut rest = &chars[..];
    while !rest.is_empty() {
        let (first_line, later_lines) = rest.split_at(first_line_len(rest, max_width, font, scale));
        lines.push(to_line(first_line));
        rest = later_lines;
    }
    lines
}

/// Returns how many of the characters go on the first line. That is at least one.
fn first_line_len(chars: &[StyledChar], max_width: f32, font: TextStyle, scale: f32) -> usize {
    let mut width = char_width(chars[0], font, scale);
    let mut last_break = None;
    for index in 1..chars.len() {
        let (_, previous) = chars[index - 1];
        let (_, c) = chars[index];
        if can_break_between(previous, c) {
            last_break = Some(index);
        }

        width += char_width(chars[index], font, scale);
        // Trailing spaces are invisible.
        if width <= max_width || c == ' ' {
            continue;
        }
        if let Some(last_break) = last_break {
            return last_break;
        }
        if index >= MAX_UNSPLIT_WORD_CHARS && !are_one_symbol(previous, c) {
            return index;
        }
    }
    chars.len()
}

/// Implements the few rules of Unicode line breaking (UAX #14) that captions need, without its large tables.
fn can_break_between(before: char, after: char) -> bool {
    if after == ' ' || are_one_symbol(before, after) {
        return false;
    }
    if NOT_AT_LINE_START.contains(after) && !(before == ' ' && after.is_ascii()) {
        return false;
    }
    before == ' ' || (!NOT_AT_LINE_END.contains(before) && (needs_no_space(before) || needs_no_space(after)))
}

/// Whether the character's script has no spaces between words. Korean has them.
const fn needs_no_space(c: char) -> bool {
    let is_hangul_or_flag = matches!(c, '\u{AC00}'..='\u{D7AF}' | '\u{1F1E6}'..='\u{1F1FF}');
    fixed_width_em(c).is_some() && !is_hangul_or_flag
}

/// Whether a joiner, an accent, a variation selector or a skin tone combines the two characters.
const fn are_one_symbol(before: char, after: char) -> bool {
    before == '\u{200D}' || matches!(after, '\u{200D}' | '\u{300}'..='\u{36F}' | '\u{FE0F}' | '\u{1F3FB}'..='\u{1F3FF}')
}

fn line_width(chars: &[StyledChar], font: TextStyle, scale: f32) -> f32 {
    chars.iter().map(|c| char_width(*c, font, scale)).sum()
}

/// Replaces the end of a line with an ellipsis if the line is wider than `max_width`.
pub(crate) fn truncated(line: &Line, max_width: f32, font: TextStyle, scale: f32) -> Line {
    let mut chars = styled_chars(line);
    let mut width = line_width(&chars, font, scale);
    if width <= max_width {
        return line.clone();
    }

    let ellipsis = (Role::Plain, '…');
    width += char_width(ellipsis, font, scale);
    while width > max_width
        && let Some(removed) = chars.pop()
    {
        width -= char_width(removed, font, scale);
    }
    chars.push(ellipsis);
    to_line(&chars)
}

/// Removes leading characters from `name` until it fits, because host names tend to differ at the end.
pub(crate) fn truncate_start(name: &str, fits: impl Fn(&str) -> bool) -> String {
    let mut truncations = name
        .char_indices()
        .map(|(offset, _)| if offset == 0 { name.to_owned() } else { format!("…{}", &name[offset..]) });
    truncations.find(|truncated_name| fits(truncated_name)).unwrap_or_default()
}

/// Draws one line of text within `max_width`. Uses a smaller font if necessary, and truncates as a last resort.
pub(crate) fn fitted_text(line: &Line, position: Point, max_width: f32, mut font: TextStyle, scale: f32) -> Shape {
    let width = line_width(&styled_chars(line), font, scale);
    if width > max_width {
        font.size = (font.size * max_width / width).floor().max(MIN_FONT_SIZE);
    }
    Shape::text(truncated(line, max_width, font, scale), position, font)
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

    #[test]
    fn chinese_characters_are_square_in_any_font() {
        assert!((text_width("选举", 16.0, true, 0.8) - 32.0).abs() < 0.01);
    }

    #[test]
    fn wrapping_keeps_words_punctuation_and_emoji_together_at_any_width() {
        let mut line = Line::plain("现在轮到mon.a（原来的“主节点”）发起选举，它会执行");
        line.push(Role::Strong, "quorum");
        line.push(Role::Plain, "。리더가 중지됨👩🏽‍💻结束！");

        for width in 10..400_u16 {
            let lines: Vec<_> = wrapped(&line, width.into(), 16.0, 0.9).iter().map(Line::text).collect();
            assert_eq!(lines.concat(), line.text());
            for word in ["mon.a", "（原", "“主", "点”）", "举，", "quorum。", "리더가", "👩🏽‍💻", "束！"]
            {
                assert!(lines.iter().any(|line| line.contains(word)), "{word} in {lines:?}");
            }
        }
    }
}
