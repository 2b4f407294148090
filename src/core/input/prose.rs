//! Finds a scenario in an email, ticket or Markdown document. The surrounding text and markup are blanked out, so each
//! statement keeps its characters, its line and its column.

use crate::scenario::format::text::{
    LineClassifier, LineKind, begins_with_action, has_valid_syntax, statement_keyword,
};
use crate::scenario::syntax::characters::{is_blank, is_line_break, split_lines};
use crate::scenario::{self, DocError, Place, Scenario};
use crate::text::{Phrase, Said};

/// Maximum number of line ranges in the remark about skipped prose.
const MAX_LISTED_RANGES: usize = 20;

struct TextLine<'a> {
    /// The line without quote markers, bullets, line numbers and code fences.
    content: &'a str,
    /// The number of characters before `content`.
    indent: usize,
    /// The number of code fences before the line.
    block_index: usize,
    /// See [`statement_keyword`].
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
        let mut fence_count = 0;
        let line = |line: &'a str| {
            let (content, has_leading_fence, has_trailing_fence) = strip_fences(markup.strip_markers(line));
            let block_index = fence_count + usize::from(has_leading_fence);
            fence_count = block_index + usize::from(has_trailing_fence);
            let indent = line[..line.find(content).unwrap_or(0)].chars().count();
            TextLine { content, indent, block_index, keyword: statement_keyword(content) }
        };
        let lines: Vec<TextLine<'_>> = source_lines(text).map(line).collect();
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
        has_monitors_statement || 2 * statements.len() > self.lines.iter().filter(|line| line.keyword.is_some()).count()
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
    let text = Some(MixedText::new(text)).filter(MixedText::is_scenario)?;
    let classified_lines: Vec<_> = text.lines.iter().map(|line| text.classify(line)).collect();
    // For each section between code fences, the range of line indexes from its first statement to its last.
    let mut statement_ranges = vec![None; text.lines.last()?.block_index + 1];
    for (index, line) in text.lines.iter().enumerate() {
        if classified_lines[index] == Some(LineKind::Statement) {
            statement_ranges[line.block_index].get_or_insert(index..index).end = index;
        }
    }
    let (mut document, mut skipped_lines) = (String::new(), Vec::new());
    for (index, (line, classified)) in text.lines.iter().zip(classified_lines).enumerate() {
        let is_between_statements =
            statement_ranges[line.block_index].as_ref().is_some_and(|span| span.contains(&index));
        // Beside a fenced scenario, a sentence is a remark about it.
        let is_remark = text.lines.last()?.block_index > 1
            && line.block_index % 2 == 0
            && line.content.ends_with(['.', '?', '。', '？']);
        let is_kept = classified.map(|kind| match kind {
            LineKind::Statement => true,
            LineKind::Attempt => !is_remark,
            LineKind::Ambiguous => is_between_statements,
            LineKind::Prose => false,
        });
        match is_kept {
            Some(true) => document.extend([&" ".repeat(line.indent), line.content]),
            Some(false) => skipped_lines.push(index + 1),
            None => {}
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
                return Err(DocError::new(Place { line: line_number as u32, column: 1 }, Phrase::DocBesideJson));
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

fn skipped_lines_remark(skipped_lines: &[usize]) -> Option<Said> {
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
    (!skipped_lines.is_empty()).then(|| phrase.with("lines", ranges.join(", ")))
}

/// Splits a text into lines. A mail can mix several kinds of line break.
pub(super) fn source_lines(text: &str) -> impl Iterator<Item = &str> {
    split_lines(text).flat_map(|line| {
        let is_whole = !line.contains(is_line_break) || line.ends_with('"') && has_valid_syntax(line);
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
    /// The number of dashes before the only `monitors` line. That many dashes do not single out a line.
    bullet_dashes: usize,
}

impl Markup {
    fn detect(text: &str) -> Self {
        let lines = || source_lines(text).map(|line| line.trim_start_matches(|c| c == '>' || is_blank(c)));
        let is_added = |line: &str| line.strip_prefix('+').is_some_and(has_keyword);
        let is_monitors = |line: &&str| statement_keyword(line.trim_start_matches(['-', '+'])) == Some("monitors");
        Self {
            has_line_numbers: lines().filter(|line| line.starts_with(|c: char| c.is_ascii_digit())).nth(1).is_some(),
            is_diff: lines().any(|line| line.starts_with("@@ ") || line.starts_with("```diff") || is_added(line)),
            bullet_dashes: match lines().filter(is_monitors).collect::<Vec<_>>()[..] {
                [line] => line.len() - line.trim_start_matches('-').len(),
                _ => 0,
            },
        }
    }

    /// Strips the markers of a quotation, a list, a numbered listing or a horizontal rule.
    fn strip_markers<'a>(&self, source: &'a str) -> &'a str {
        let is_marker = |c: char| is_blank(c) || ">|-*•+=_".contains(c);
        let is_number = |word: &str| word.parse::<u32>().is_ok();
        let line = source.trim_start_matches(is_marker);
        let rest = line.trim_start_matches(|c: char| is_marker(c) || c.is_ascii_digit() || ".:)".contains(c));
        let words: Vec<&str> = line.split_whitespace().take(3).collect();
        // Keep the leading number of prose such as "3 monitors remain", because it is not a line number.
        let is_count = !self.has_line_numbers
            && matches!(words[..], [count, "monitors", name] if is_number(count) && !is_number(name));
        // Strip leading digits only before a statement, code or a comment. Elsewhere they may be a time.
        let is_code = has_keyword(rest) || rest.starts_with(['`', '#']) || begins_with_action(rest);
        let content = if is_code && !is_count { rest } else { line };
        let markers = &source[..source.len() - content.len()];
        // A dash can also disable a line, in a diff or as the comment marker `--`. Such a line must not run.
        if let Some(dash) = markers.find('-').filter(|_| has_keyword(content)) {
            let is_bullet = markers[dash + 1..].starts_with(is_blank)
                || markers.contains("->")
                || markers.contains(char::is_numeric);
            if markers.matches('-').count() != self.bullet_dashes && (self.is_diff || !is_bullet) {
                return &source[dash..];
            }
        }
        content.trim_end().strip_suffix("**").filter(|_| markers.contains("**")).unwrap_or(content).trim_end()
    }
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
        let is_language = !rest.contains(' ') || rest.starts_with(['{', '.']) || rest.contains('=');
        let is_info_string = is_language && !begins_with_action(rest) || statement_keyword(rest) == Some("monscope");
        return (if is_info_string { "" } else { rest }, true, false);
    }
    let code = rest.trim_end_matches(['.', ',', ';']).strip_prefix('`').and_then(|rest| rest.strip_suffix('`'));
    (code.filter(|code| !code.contains('`')).unwrap_or(rest).trim(), false, false)
}
