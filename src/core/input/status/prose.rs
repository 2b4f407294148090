//! Separates a scenario from the email, ticket or Markdown document around it. Every line keeps its number.

use super::normalize::{first_word, normalize};
use crate::scenario::format::keywords::words;
use crate::scenario::format::text::{LineKind, Recognizer, begins_with_action, statements};
use crate::scenario::{self, DocError, Place, Scenario};
use crate::text::{Said, Strings};

/// Maximum number of line ranges in the remark about skipped prose.
const MAX_RANGES: usize = 20;

struct TextLine<'a> {
    /// The line without quote markers, bullets, line numbers and code fences.
    content: &'a str,
    /// The number of code fences before the line.
    block: usize,
    has_keyword: bool,
}

impl TextLine<'_> {
    fn has_content(&self) -> bool {
        !self.content.is_empty() && !self.content.starts_with('#')
    }
}

struct Text<'a> {
    lines: Vec<TextLine<'a>>,
    words: Vec<&'static str>,
    recognizer: Recognizer,
}

impl<'a> Text<'a> {
    fn new(text: &'a str) -> Self {
        let (keywords, words) = (statements(), words());
        let has_keyword = |line: &str| keywords.contains(&first_word(line).as_str());
        let is_numbered = |line: &&str| line.trim_start_matches([' ', '>']).starts_with(|c: char| c.is_ascii_digit());
        let is_listing = text.lines().filter(is_numbered).nth(1).is_some();
        let mut fences = 0;
        let line = |line| {
            let (content, opens, closes) = strip_fences(strip_markers(line, is_listing, &has_keyword));
            let block = fences + usize::from(opens);
            fences = block + usize::from(closes);
            TextLine { content, block, has_keyword: has_keyword(content) }
        };
        let lines: Vec<TextLine<'_>> = text.lines().map(line).collect();
        let with_keyword = lines.iter().filter(|line| line.has_keyword);
        let with_keyword: Vec<_> = with_keyword.map(|line| (line.content, normalize(line.content, &words))).collect();
        Self { recognizer: Recognizer::new(&with_keyword), lines, words }
    }

    /// Returns the normalized line and its kind, or `None` for a blank line or a comment.
    fn classify(&self, line: &TextLine<'_>) -> Option<(String, LineKind)> {
        let normalized = line.has_content().then(|| normalize(line.content, &self.words))?;
        let kind = self.recognizer.classify(line.content, &normalized);
        Some((normalized, kind))
    }

    fn is_scenario(&self) -> bool {
        let is_statement =
            |line: &&TextLine<'_>| self.classify(line).is_some_and(|(_, kind)| kind == LineKind::Statement);
        let statements: Vec<_> = self.lines.iter().filter(|line| line.has_keyword).filter(is_statement).collect();
        // A line with only the word "monitors" is a table heading.
        let has_monitors = statements
            .iter()
            .any(|line| first_word(line.content) == "monitors" && line.content.len() > "monitors".len());
        has_monitors || 2 * statements.len() > self.lines.iter().filter(|line| line.has_content()).count()
    }
}

/// Parses the scenario in a text, and adds a remark that lists the lines of prose. `None` if there is no scenario.
pub(in crate::input) fn parse_scenario(text: &str) -> Option<Result<Scenario, DocError>> {
    let (document, skipped) = extract_statements(text)?;
    Some(scenario::parse(&document).map(|scenario| with_remark(scenario, &skipped)))
}

/// Returns the normalized statements of a text, each on its original line, and the numbers of the prose lines.
pub(in crate::input) fn extract_statements(text: &str) -> Option<(String, Vec<usize>)> {
    let text = Some(Text::new(text)).filter(Text::is_scenario)?;
    let classified: Vec<_> = text.lines.iter().map(|line| text.classify(line)).collect();
    // For each block, the line indexes from its first statement to its last.
    let mut spans = vec![None; text.lines.last()?.block + 1];
    for (index, line) in text.lines.iter().enumerate() {
        if matches!(classified[index], Some((_, LineKind::Statement))) {
            spans[line.block].get_or_insert(index..index).end = index;
        }
    }
    let (mut document, mut skipped) = (String::new(), Vec::new());
    for (index, (line, classified)) in text.lines.iter().zip(classified).enumerate() {
        let is_between_statements = spans[line.block].as_ref().is_some_and(|span| span.contains(&index));
        match classified {
            Some((statement, LineKind::Statement)) => document.push_str(&statement),
            Some((statement, LineKind::Unclear)) if is_between_statements => document.push_str(&statement),
            Some(_) => skipped.push(index + 1),
            None => {}
        }
        document.push('\n');
    }
    Some((document, skipped))
}

/// Rejects statements in the `text` around a JSON scenario, and adds a remark that lists the skipped prose lines.
pub(in crate::input) fn check_text_around_json(scenario: Scenario, text: &str) -> Result<Scenario, DocError> {
    let text = Text::new(text);
    let mut skipped = Vec::new();
    for (number, line) in (1..).zip(&text.lines) {
        match text.classify(line) {
            // Allow a `monscope` command line, which is often pasted together with the scenario.
            Some((_, LineKind::Statement)) if first_word(line.content) != "monscope" => {
                return Err(DocError::new(Place { line: number as u32, column: 1 }, Strings::DocBesideJson));
            }
            Some(_) => skipped.push(number),
            None => {}
        }
    }
    Ok(with_remark(scenario, &skipped))
}

fn with_remark(mut scenario: Scenario, skipped: &[usize]) -> Scenario {
    scenario.import_remarks.extend(remark(skipped));
    scenario
}

fn remark(skipped: &[usize]) -> Option<Said> {
    let range = |lines: &[usize]| match lines {
        [first, .., last] => format!("{first}-{last}"),
        _ => lines[0].to_string(),
    };
    let mut ranges: Vec<String> = skipped.chunk_by(|a, b| a + 1 == *b).take(MAX_RANGES + 1).map(range).collect();
    if let Some(last) = ranges.get_mut(MAX_RANGES) {
        *last = "…".to_owned();
    }
    let phrase = if skipped.len() == 1 { Strings::GivenProseLine } else { Strings::GivenProseLines };
    (!skipped.is_empty()).then(|| phrase.with("lines", ranges.join(", ")))
}

/// Strips the markers of a quotation, a list, a numbered listing or a horizontal rule.
fn strip_markers<'a>(line: &'a str, is_listing: bool, has_keyword: &dyn Fn(&str) -> bool) -> &'a str {
    let is_marker = |c: char| c.is_whitespace() || ">|-*•+=_".contains(c);
    let is_number = |word: &str| word.parse::<u32>().is_ok();
    let line = line.trim_end();
    let line = line.strip_suffix("**").unwrap_or(line).trim_start_matches(is_marker);
    let rest = line.trim_start_matches(|c: char| is_marker(c) || c.is_ascii_digit() || ".:)".contains(c));
    let words: Vec<&str> = line.split_whitespace().take(3).collect();
    // In prose such as "3 monitors remain", the leading number is not a line number.
    if !is_listing && matches!(words[..], [count, "monitors", name] if is_number(count) && !is_number(name)) {
        return line;
    }
    // Strip leading digits only before a statement, code or a comment. Elsewhere they may be a time.
    if has_keyword(rest) || rest.starts_with(['`', '#']) || begins_with_action(rest) { rest } else { line }
}

/// Removes code fences and the backticks of inline code. Also returns whether a fence precedes and follows the rest.
fn strip_fences(line: &str) -> (&str, bool, bool) {
    let is_fence = |c: char| c == '`' || c == '~';
    let opens = line.starts_with("```") || line.starts_with("~~~");
    let rest = if opens { line.trim_start_matches(is_fence).trim_start() } else { line };
    if rest.ends_with("```") {
        return (rest.trim_end_matches('`').trim_end(), opens, true);
    }
    if opens {
        // Chat programs allow code on the line of the fence, where Markdown has a language and its options.
        let is_language = !rest.contains(' ') || rest.starts_with(['{', '.']) || rest.contains('=');
        let is_info = is_language && !begins_with_action(rest) || first_word(rest) == "monscope";
        return (if is_info { "" } else { rest }, true, false);
    }
    let code = rest.trim_end_matches(['.', ',', ';']).strip_prefix('`').and_then(|rest| rest.strip_suffix('`'));
    (code.filter(|code| !code.contains('`')).unwrap_or(rest).trim(), false, false)
}
