//! Extracts a scenario from an email, ticket or Markdown document, preserving line numbers for error messages.

mod normalize;

use self::normalize::{first_word, normalize};
use crate::scenario::format::keywords::all_keywords;
use crate::scenario::format::text::{LineClassifier, LineKind, begins_with_action, statement_keywords};
use crate::scenario::{self, DocError, Place, Scenario};
use crate::text::{Phrase, Said};

/// Maximum number of line ranges in the remark about skipped prose.
const MAX_LISTED_RANGES: usize = 20;

struct TextLine<'a> {
    /// The line without quote markers, bullets, line numbers and code fences.
    content: &'a str,
    /// The number of code fences before the line.
    block_index: usize,
    starts_with_keyword: bool,
}

impl TextLine<'_> {
    fn has_content(&self) -> bool {
        !self.content.is_empty() && !self.content.starts_with('#')
    }
}

/// A text that may mix scenario statements with prose.
struct MixedText<'a> {
    lines: Vec<TextLine<'a>>,
    /// The words of the scenario format, which are matched case-insensitively.
    vocabulary: Vec<&'static str>,
    recognizer: LineClassifier,
}

impl<'a> MixedText<'a> {
    fn new(text: &'a str) -> Self {
        let (keywords, vocabulary) = (statement_keywords(), all_keywords());
        let has_keyword = |line: &str| keywords.contains(&first_word(line).as_str());
        let is_numbered = |line: &&str| line.trim_start_matches([' ', '>']).starts_with(|c: char| c.is_ascii_digit());
        let has_line_numbers = text.lines().filter(is_numbered).nth(1).is_some();
        let mut fence_count = 0;
        let line = |line| {
            let (content, has_leading_fence, has_trailing_fence) =
                strip_fences(strip_markers(line, has_line_numbers, &has_keyword));
            let block_index = fence_count + usize::from(has_leading_fence);
            fence_count = block_index + usize::from(has_trailing_fence);
            TextLine { content, block_index, starts_with_keyword: has_keyword(content) }
        };
        let lines: Vec<TextLine<'_>> = text.lines().map(line).collect();
        let keyword_lines = lines.iter().filter(|line| line.starts_with_keyword);
        let keyword_lines: Vec<_> =
            keyword_lines.map(|line| (line.content, normalize(line.content, &vocabulary))).collect();
        Self { recognizer: LineClassifier::new(&keyword_lines), lines, vocabulary }
    }

    /// Returns the normalized line and its kind, or `None` for a blank line or a comment.
    fn classify(&self, line: &TextLine<'_>) -> Option<(String, LineKind)> {
        let normalized = line.has_content().then(|| normalize(line.content, &self.vocabulary))?;
        let kind = self.recognizer.classify(line.content, &normalized);
        Some((normalized, kind))
    }

    /// Returns whether the text has a `monitors` statement, or consists mostly of statements.
    fn is_scenario(&self) -> bool {
        let is_statement =
            |line: &&TextLine<'_>| self.classify(line).is_some_and(|(_, kind)| kind == LineKind::Statement);
        let statements: Vec<_> =
            self.lines.iter().filter(|line| line.starts_with_keyword).filter(is_statement).collect();
        // Require an argument, because "monitors" alone is usually a table heading.
        let has_monitors_statement = statements
            .iter()
            .any(|line| first_word(line.content) == "monitors" && line.content.len() > "monitors".len());
        has_monitors_statement || 2 * statements.len() > self.lines.iter().filter(|line| line.has_content()).count()
    }
}

/// Parses the scenario in a text, and adds a remark that lists the lines of prose. `None` if there is no scenario.
pub(super) fn parse_scenario(text: &str) -> Option<Result<Scenario, DocError>> {
    let (document, skipped_lines) = extract_statements(text)?;
    Some(scenario::parse(&document).map(|scenario| with_skipped_lines_remark(scenario, &skipped_lines)))
}

/// Returns the normalized statements of a text, each on its original line, and the numbers of the prose lines.
pub(super) fn extract_statements(text: &str) -> Option<(String, Vec<usize>)> {
    let text = Some(MixedText::new(text)).filter(MixedText::is_scenario)?;
    let classified_lines: Vec<_> = text.lines.iter().map(|line| text.classify(line)).collect();
    // For each section between code fences, the range of line indexes from its first statement to its last.
    let mut statement_ranges = vec![None; text.lines.last()?.block_index + 1];
    for (index, line) in text.lines.iter().enumerate() {
        if matches!(classified_lines[index], Some((_, LineKind::Statement))) {
            statement_ranges[line.block_index].get_or_insert(index..index).end = index;
        }
    }
    let (mut document, mut skipped_lines) = (String::new(), Vec::new());
    for (index, (line, classified)) in text.lines.iter().zip(classified_lines).enumerate() {
        let is_between_statements =
            statement_ranges[line.block_index].as_ref().is_some_and(|span| span.contains(&index));
        match classified {
            Some((statement, LineKind::Statement)) => document.push_str(&statement),
            Some((statement, LineKind::Ambiguous)) if is_between_statements => document.push_str(&statement),
            Some(_) => skipped_lines.push(index + 1),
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
            Some((_, LineKind::Statement)) if first_word(line.content) != "monscope" => {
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

/// Strips the markers of a quotation, a list, a numbered listing or a horizontal rule.
fn strip_markers<'a>(line: &'a str, has_line_numbers: bool, has_keyword: &dyn Fn(&str) -> bool) -> &'a str {
    let is_marker = |c: char| c.is_whitespace() || ">|-*•+=_".contains(c);
    let is_number = |word: &str| word.parse::<u32>().is_ok();
    let line = line.trim_end();
    let line = line.strip_suffix("**").unwrap_or(line).trim_start_matches(is_marker);
    let rest = line.trim_start_matches(|c: char| is_marker(c) || c.is_ascii_digit() || ".:)".contains(c));
    let words: Vec<&str> = line.split_whitespace().take(3).collect();
    // Keep the leading number of prose such as "3 monitors remain", because it is not a line number.
    if !has_line_numbers && matches!(words[..], [count, "monitors", name] if is_number(count) && !is_number(name)) {
        return line;
    }
    // Strip leading digits only before a statement, code or a comment. Elsewhere they may be a time.
    if has_keyword(rest) || rest.starts_with(['`', '#']) || begins_with_action(rest) { rest } else { line }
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
        let is_info_string = is_language && !begins_with_action(rest) || first_word(rest) == "monscope";
        return (if is_info_string { "" } else { rest }, true, false);
    }
    let code = rest.trim_end_matches(['.', ',', ';']).strip_prefix('`').and_then(|rest| rest.strip_suffix('`'));
    (code.filter(|code| !code.contains('`')).unwrap_or(rest).trim(), false, false)
}
