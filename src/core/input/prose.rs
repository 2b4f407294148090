//! Finds a scenario in an email, ticket or Markdown document. The surrounding text and markup are blanked out, so each
//! statement keeps its characters, its line and its column.

use std::ops::Range;

use crate::scenario::format::text::{
    LineClassifier, LineKind, begins_with_action, has_valid_syntax, statement_keyword,
};
use crate::scenario::syntax::characters::{is_blank, is_line_break, split_lines};
use crate::scenario::syntax::{DocError, Position};
use crate::scenario::{self, Scenario};
use crate::text::{LocalizedText, Phrase};

/// Maximum number of line ranges in the remark about skipped prose.
const MAX_LISTED_RANGES: usize = 20;

struct TextLine<'a> {
    /// The line without quote markers, bullets, line numbers and code fences.
    content: &'a str,
    /// The number of characters before `content`.
    indent: usize,
    /// The number of code fences before the line.
    block_index: usize,
    /// The result of [`statement_keyword`]: empty if there is no keyword, and `None` for a blank line or a comment.
    keyword: Option<&'static str>,
}

/// A text that may mix scenario statements with prose.
struct MixedText<'a> {
    lines: Vec<TextLine<'a>>,
    classifier: LineClassifier,
}

impl<'a> MixedText<'a> {
    fn new(text: &'a str) -> Self {
        let markup = Markup::detect(text);
        let mut lines = Vec::new();
        let mut fence_count = 0;
        for line in source_lines(text) {
            let (content, has_leading_fence, has_trailing_fence) = strip_fences(markup.strip_markers(line));
            let indent = line[..line.find(content).unwrap_or(0)].chars().count();
            fence_count += usize::from(has_leading_fence);
            lines.push(TextLine { content, indent, block_index: fence_count, keyword: statement_keyword(content) });
            fence_count += usize::from(has_trailing_fence);
        }

        let keyword_lines: Vec<_> = lines.iter().map(|line| line.content).filter(|line| has_keyword(line)).collect();
        Self { classifier: LineClassifier::new(&keyword_lines), lines }
    }

    /// Returns `None` for a blank line or a comment.
    fn classify(&self, line: &TextLine<'_>) -> Option<LineKind> {
        line.keyword.map(|_| self.classifier.classify(line.content))
    }

    /// Returns whether the text has a `monitors` statement, or consists mostly of statements.
    fn is_scenario(&self) -> bool {
        let is_statement = |line: &&TextLine<'_>| self.classify(line) == Some(LineKind::Statement);
        let statements: Vec<_> =
            self.lines.iter().filter(|line| line.keyword != Some("")).filter(is_statement).collect();

        // Require an argument, because "monitors" alone is usually a table heading.
        let has_monitors_statement =
            statements.iter().any(|line| line.keyword == Some("monitors") && line.content.len() > "monitors".len());
        let text_line_count = self.lines.iter().filter(|line| line.keyword.is_some()).count();
        has_monitors_statement || 2 * statements.len() > text_line_count
    }

    /// Returns, for each section between code fences, the range of line indexes from its first statement to its last.
    fn statement_ranges(&self, kinds: &[Option<LineKind>], block_count: usize) -> Vec<Option<Range<usize>>> {
        let mut ranges: Vec<Option<Range<usize>>> = vec![None; block_count];
        for (index, line) in self.lines.iter().enumerate() {
            if kinds[index] == Some(LineKind::Statement) {
                let range = ranges[line.block_index].get_or_insert(index..index);
                range.end = index;
            }
        }
        ranges
    }
}

/// Whether a text is one sentence that also happens to be a valid scenario, such as "Monitors are down."
pub fn is_lone_sentence(text: &str) -> bool {
    let text = text.trim();
    text.starts_with("Monitors ") && !text.contains(is_line_break) && !MixedText::new(text).is_scenario()
}

/// Parses the scenario in a text, and adds a remark that lists the lines of prose. `None` if there is no scenario.
pub(super) fn parse_scenario(text: &str) -> Option<Result<Scenario, DocError>> {
    let (document, skipped_lines) = extract_statements(text)?;
    Some(scenario::parse(&document).map(|scenario| with_skipped_lines_remark(scenario, &skipped_lines)))
}

/// Returns the statements of a text, each on its original line, and the numbers of the prose lines.
pub(super) fn extract_statements(text: &str) -> Option<(String, Vec<usize>)> {
    let text = MixedText::new(text);
    if !text.is_scenario() {
        return None;
    }

    let last_block_index = text.lines.last()?.block_index;
    let kinds: Vec<_> = text.lines.iter().map(|line| text.classify(line)).collect();
    let statement_ranges = text.statement_ranges(&kinds, last_block_index + 1);

    let mut document = String::new();
    let mut skipped_lines = Vec::new();
    for (index, (line, kind)) in text.lines.iter().zip(kinds).enumerate() {
        let is_between_statements =
            statement_ranges[line.block_index].as_ref().is_some_and(|range| range.contains(&index));
        // Beside a fenced scenario, a sentence is a remark about it.
        let has_fenced_block = last_block_index > 1;
        let is_outside_fences = line.block_index % 2 == 0;
        let is_remark = has_fenced_block && is_outside_fences && line.content.ends_with(['.', '?', '。', '？']);

        if let Some(kind) = kind {
            let is_kept = match kind {
                LineKind::Statement => true,
                LineKind::Attempt => !is_remark,
                LineKind::Ambiguous => is_between_statements,
                LineKind::Prose => false,
            };
            if is_kept {
                document.push_str(&" ".repeat(line.indent));
                document.push_str(line.content);
            } else {
                skipped_lines.push(index + 1);
            }
        }
        document.push('\n');
    }
    Some((document, skipped_lines))
}

/// Rejects statements in the `text` around a JSON scenario, and adds a remark that lists the skipped prose lines.
pub(super) fn check_text_around_json(scenario: Scenario, text: &str) -> Result<Scenario, DocError> {
    let text = MixedText::new(text);
    let mut skipped_lines = Vec::new();
    for (line_number, line) in (1..).zip(&text.lines) {
        match text.classify(line) {
            // Allow a `monscope` command line, which is often pasted together with the scenario.
            Some(LineKind::Statement | LineKind::Attempt) if line.keyword != Some("monscope") => {
                return Err(DocError::new(Position { line: line_number as u32, column: 1 }, Phrase::DocBesideJson));
            }
            Some(_) => skipped_lines.push(line_number),
            None => {}
        }
    }
    Ok(with_skipped_lines_remark(scenario, &skipped_lines))
}

fn with_skipped_lines_remark(mut scenario: Scenario, skipped_lines: &[usize]) -> Scenario {
    scenario.import_remarks.extend(skipped_lines_remark(skipped_lines));
    scenario
}

fn skipped_lines_remark(skipped_lines: &[usize]) -> Option<LocalizedText> {
    if skipped_lines.is_empty() {
        return None;
    }

    let format_range = |lines: &[usize]| match lines {
        [first, .., last] => format!("{first}-{last}"),
        _ => lines[0].to_string(),
    };
    let mut ranges: Vec<String> =
        skipped_lines.chunk_by(|a, b| a + 1 == *b).take(MAX_LISTED_RANGES + 1).map(format_range).collect();
    if let Some(last) = ranges.get_mut(MAX_LISTED_RANGES) {
        *last = "…".to_owned();
    }

    let phrase = if skipped_lines.len() == 1 { Phrase::GivenProseLine } else { Phrase::GivenProseLines };
    Some(phrase.with("lines", ranges.join(", ")))
}

/// Splits a text into lines. A mail can mix several kinds of line break.
pub(super) fn source_lines(text: &str) -> impl Iterator<Item = &str> {
    split_lines(text).flat_map(|line| {
        // Do not split a valid statement that ends in a quoted text, because that text may contain the line break.
        let is_whole = !line.contains(is_line_break) || (line.ends_with('"') && has_valid_syntax(line));
        line.split(move |c| !is_whole && is_line_break(c))
    })
}

fn has_keyword(line: &str) -> bool {
    statement_keyword(line).is_some_and(|keyword| !keyword.is_empty())
}

/// The properties of a whole text that decide what the start of a line means.
struct Markup {
    has_line_numbers: bool,
    is_diff: bool,
    /// The number of dashes before the only `monitors` line. A line with that many dashes is never disabled.
    bullet_dashes: usize,
}

impl Markup {
    fn detect(text: &str) -> Self {
        let lines = || source_lines(text).map(|line| line.trim_start_matches(|c| c == '>' || is_blank(c)));

        let has_line_numbers = lines().filter(|line| line.starts_with(|c: char| c.is_ascii_digit())).nth(1).is_some();

        let is_added = |line: &str| line.strip_prefix('+').is_some_and(has_keyword);
        let is_diff = lines().any(|line| line.starts_with("@@ ") || line.starts_with("```diff") || is_added(line));

        let is_monitors = |line: &&str| statement_keyword(line.trim_start_matches(['-', '+'])) == Some("monitors");
        let monitors_lines: Vec<&str> = lines().filter(is_monitors).collect();
        let bullet_dashes = match monitors_lines[..] {
            [line] => line.len() - line.trim_start_matches('-').len(),
            _ => 0,
        };

        Self { has_line_numbers, is_diff, bullet_dashes }
    }

    /// Strips the markers of a quotation, a list, a numbered listing or a horizontal rule.
    fn strip_markers<'a>(&self, source: &'a str) -> &'a str {
        let content = self.strip_leading_markers(source);
        let markers = &source[..source.len() - content.len()];

        // A dash can also disable a line, in a diff or as the comment marker `--`. Such a line must not run, so it
        // keeps its dash.
        if let Some(dash) = markers.find('-')
            && has_keyword(content)
            && self.disables_line(markers, dash)
        {
            return &source[dash..];
        }

        let content = content.trim_end();
        match content.strip_suffix("**") {
            Some(bold_text) if markers.contains("**") => bold_text.trim_end(),
            _ => content,
        }
    }

    /// Whether the dashes in `markers`, the first at offset `dash`, disable the statement rather than mark a list item.
    fn disables_line(&self, markers: &str, dash: usize) -> bool {
        if markers.matches('-').count() == self.bullet_dashes {
            return false;
        }

        let is_bullet =
            markers[dash + 1..].starts_with(is_blank) || markers.contains("->") || markers.contains(char::is_numeric);
        self.is_diff || !is_bullet
    }

    fn strip_leading_markers<'a>(&self, source: &'a str) -> &'a str {
        let is_marker = |c: char| is_blank(c) || ">|-*•+=_".contains(c);
        let line = source.trim_start_matches(is_marker);
        // Keep the leading number of prose such as "3 monitors remain", because it is not a line number.
        if !self.has_line_numbers && starts_with_monitor_count(line) {
            return line;
        }

        // Strip leading digits only before a statement, code or a comment. Elsewhere they may be a time.
        let rest = line.trim_start_matches(|c: char| is_marker(c) || c.is_ascii_digit() || ".:)".contains(c));
        let is_code = has_keyword(rest) || rest.starts_with(['`', '#']) || begins_with_action(rest);
        if is_code { rest } else { line }
    }
}

fn starts_with_monitor_count(line: &str) -> bool {
    let is_number = |word: &str| word.parse::<u32>().is_ok();
    let words: Vec<&str> = line.split_whitespace().take(3).collect();
    matches!(words[..], [count, "monitors", next_word] if is_number(count) && !is_number(next_word))
}

/// Removes code fences and the backticks of inline code. Also returns whether a fence precedes and follows the rest.
fn strip_fences(line: &str) -> (&str, bool, bool) {
    let is_fence_char = |c: char| c == '`' || c == '~';
    let has_leading_fence = line.starts_with("```") || line.starts_with("~~~");
    let rest = if has_leading_fence { line.trim_start_matches(is_fence_char).trim_start() } else { line };
    if rest.ends_with("```") {
        return (rest.trim_end_matches('`').trim_end(), has_leading_fence, true);
    }
    if has_leading_fence {
        // Drop the text after an opening fence only if it looks like a Markdown language tag, because chat programs
        // allow code there.
        let content = if is_language_tag(rest) { "" } else { rest };
        return (content, true, false);
    }
    (inline_code(rest).unwrap_or(rest).trim(), false, false)
}

fn is_language_tag(text: &str) -> bool {
    let has_tag_form = !text.contains(' ') || text.starts_with(['{', '.']) || text.contains('=');
    (has_tag_form && !begins_with_action(text)) || statement_keyword(text) == Some("monscope")
}

/// Returns the code in a line that has only one piece of inline code and any closing punctuation.
fn inline_code(line: &str) -> Option<&str> {
    let code = line.trim_end_matches(['.', ',', ';']).strip_prefix('`')?.strip_suffix('`')?;
    (!code.contains('`')).then_some(code)
}
