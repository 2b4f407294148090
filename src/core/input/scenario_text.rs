//! Finds the text of a scenario in a document: the contents of its code fences, a JSON object between shell prompts, or
//! else the whole document. Other lines are blanked out, so that each character keeps its line and column.

use std::ops::Range;

use super::document::strip_formatting;
use super::own_report::ReportFilter;
use super::prompt::strip_prompt;
use super::timestamp;
use crate::scenario::format::text::{
    has_valid_syntax, is_continuation, is_statement, is_unmistakable_statement, statement_keyword,
    top_level_field_names,
};
use crate::scenario::limits::DOCUMENT_MAX;
use crate::scenario::syntax::characters::split_lines;
use crate::scenario::syntax::{Cursor, DocError, Node, Position, Value, json};
use crate::scenario::{self, Scenario};
use crate::status_import::Outputs;
use crate::text::{LocalizedText, phrase};

/// Maximum number of line ranges in the remark about skipped lines.
const MAX_LISTED_RANGES: usize = 20;
/// Maximum number of JSON objects to examine in one text.
const MAX_JSON_OBJECTS: usize = 20;
/// The field that gives the time of an action, a note or a question.
const TIME_FIELD: &str = "\"at_ms\"";
/// The language tags of code fences that can hold a scenario, besides `json` and `monscope`.
const PLAIN_TAGS: [&str; 5] = ["", "text", "txt", "plain", "plaintext"];

/// The part of a document that is parsed as a scenario.
#[derive(Default)]
pub(super) struct ScenarioText {
    pub(super) text: String,
    is_fenced: bool,
    /// The numbers of the lines in the scenario's code blocks in which no statement was recognized.
    doubtful_lines: Vec<Range<usize>>,
    /// The number of the first statement outside the scenario's code blocks.
    first_skipped_statement: Option<usize>,
    /// The numbers of the lines outside the scenario, except fences, comments and blank lines.
    skipped_lines: Vec<usize>,
    /// The number of the first line outside all code blocks that cannot be prose or a quotation.
    first_unfenced_statement: Option<u32>,
    /// The error for the first line beside a JSON scenario that is not a shell prompt.
    stray_line_error: Option<DocError>,
}

impl ScenarioText {
    pub(super) fn new(document: &str) -> Self {
        let lines: Vec<&str> = split_lines(document.trim_start_matches('\u{feff}')).collect();
        let mut found = Self::default();
        found.keep_fenced_statements(&lines);
        found.keep_json_scenario();
        found.skipped_lines.sort_unstable();
        found
    }

    /// Parses the scenario, and adds a remark that lists the skipped lines.
    pub(super) fn parse(&self) -> Result<Scenario, DocError> {
        if let Some(error) = &self.stray_line_error {
            return Err(error.clone());
        }

        let mut scenario = scenario::parse(&self.text).map_err(|error| self.with_advice(error))?;
        if let Some(line) = self.first_unfenced_statement {
            return Err(DocError::new(Position { line, column: 1 }, phrase::DocUnfencedStatement));
        }

        scenario.import_remarks.extend(skipped_lines_remark(&self.skipped_lines));
        Ok(scenario)
    }

    /// Whether the code fences have statements that include `monitors`, or only a JSON scenario.
    pub(super) fn is_fenced_scenario(&self) -> bool {
        let has_monitors = self.text.lines().any(|line| statement_keyword(line) == Some("monitors"));
        let is_json = self.stray_line_error.is_none() && split_at_json_scenario(&self.text).is_some();
        self.is_fenced && (has_monitors || is_json)
    }

    /// Keeps the code blocks that are not clearly something else, or all lines if no block has statements.
    fn keep_fenced_statements(&mut self, lines: &[&str]) {
        // Other languages have lines that resemble statements, such as `seed = 42`, so their contents must not decide.
        let body = without_front_matter(lines);
        let body_blocks = code_blocks(&body);
        let trusts_tags = body_blocks.iter().any(|block| !block.has_foreign_tag() && block.starts_scenario());
        let blocks = if trusts_tags { body_blocks } else { code_blocks(lines) };
        if !blocks.iter().any(CodeBlock::has_statements) {
            self.text = lines.join("\n");
            return;
        }

        let mut kept_lines = vec![""; lines.len()];
        let mut other_lines = lines.to_vec();
        let mut unfenced_lines = if trusts_tags { body } else { lines.to_vec() };
        for block in &blocks {
            let has_statements = block.has_statements();
            let is_foreign = trusts_tags && block.has_foreign_tag();
            let is_kept = !is_foreign && (has_statements || !block.is_other_text());
            if is_kept && !has_statements {
                self.doubtful_lines.push(block.start + 1..block.start + 1 + block.lines.len());
            }
            for (index, line) in (block.start..).zip(&block.lines) {
                kept_lines[index] = if is_kept { line } else { "" };
                other_lines[index] = if is_kept { "" } else { line };
                unfenced_lines[index] = "";
            }
        }
        self.is_fenced = true;
        self.text = kept_lines.join("\n");
        self.skipped_lines = (1..=lines.len()).filter(|number| has_code(other_lines[number - 1])).collect();
        self.first_skipped_statement = other_lines.into_iter().position(is_marked_statement).map(|index| index + 1);
        self.first_unfenced_statement =
            unfenced_lines.into_iter().position(is_unmistakable_statement).map(|index| index as u32 + 1);
    }

    /// Keeps only the JSON scenario, if there is one.
    fn keep_json_scenario(&mut self) {
        let Some((before, object, after)) = split_at_json_scenario(&self.text) else { return };
        let rest_of_line = after.lines().next().unwrap_or_default();
        if has_code(rest_of_line) && strip_prompt(rest_of_line.trim()).is_none() {
            // The JSON parser reports the exact column.
            self.text = [&blank_out(before), object, after].concat();
            return;
        }

        let surroundings = [before, &line_breaks(object), after].concat();
        self.text = [&blank_out(before), object].concat();

        for (number, line) in (1..).zip(surroundings.lines()) {
            if !has_code(line) {
                continue;
            }
            if strip_prompt(line.trim()).is_some() && !is_marked_statement(line) {
                self.skipped_lines.push(number as usize);
                continue;
            }

            let phrase = if is_marked_statement(line) { phrase::DocBesideJson } else { phrase::DocNotJson };
            self.stray_line_error = Some(DocError::new(Position { line: number, column: 1 }, phrase));
            return;
        }
    }

    /// Says how to set the scenario apart, if the error is in a line that may be the text around it.
    fn with_advice(&self, error: DocError) -> DocError {
        if let Some(line) = self.first_skipped_statement
            && error.message.contains(phrase::DocMissing)
            && !self.is_fenced_scenario()
        {
            let message = phrase::DocOutsideFence.with("what", error.message.clone());
            return DocError::new(Position { line: line as u32, column: 1 }, message);
        }

        let line = (error.line as usize).checked_sub(1).and_then(|index| self.text.lines().nth(index));
        let Some(line) = line.map(str::trim) else { return error };
        let is_json = self.text.trim_start().starts_with('{');
        if is_json || error.message.contains(phrase::DocMissing) || is_meant_as_statement(line, &error) {
            return error;
        }
        let position = Position { line: error.line, column: error.column };
        let is_doubtful = self.doubtful_lines.iter().any(|lines| lines.contains(&(error.line as usize)));
        let advice = if is_doubtful { phrase::DocOtherFence } else { phrase::DocCopyOnly };
        DocError::new(position, advice.with("what", error.message.clone()))
    }
}

/// Whether a line that has `error` is a mistake in a scenario, rather than a sentence or markup.
pub(super) fn is_meant_as_statement(line: &str, error: &DocError) -> bool {
    let has_keyword = statement_keyword(line).is_some_and(|keyword| !keyword.is_empty());
    if line.starts_with(|c: char| c.is_ascii_lowercase() || c.is_ascii_digit()) {
        has_keyword || error.message.value("near").is_some()
    } else {
        has_keyword && is_statement(line)
    }
}

/// Whether a text is one sentence that also happens to be a valid scenario, such as "Monitors are down."
pub fn is_lone_sentence(text: &str) -> bool {
    let text = text.trim();
    text.starts_with("Monitors ") && split_lines(text).count() == 1 && !is_statement(text)
}

/// Whether a text has a statement or a JSON scenario. A sentence such as "Title of this figure" does not count.
pub fn has_statements(text: &str) -> bool {
    let lines: Vec<&str> = text.lines().filter(|line| !line.trim_start().starts_with(char::is_uppercase)).collect();
    first_statement_line(&lines.join("\n")).is_some()
}

/// Returns the number of the first line that is a statement or begins a JSON scenario.
pub(super) fn first_statement_line(document: &str) -> Option<u32> {
    let json_line = split_at_json_scenario(document).map(|(before, _, _)| before.matches('\n').count() + 1);
    let text_line = split_lines(document).position(is_marked_statement).map(|index| index + 1);
    json_line.into_iter().chain(text_line).min().map(|line| line as u32)
}

/// Blanks out the statements and comments of a document, because they may quote Ceph's output.
pub(super) fn without_statements(document: &str) -> String {
    let without_json =
        split_at_json_scenario(document).map(|(before, object, after)| [before, &line_breaks(object), after].concat());
    let lines = split_lines(without_json.as_deref().unwrap_or(document));
    lines.map(without_statement).collect::<Vec<_>>().join("\n")
}

fn without_statement(line: &str) -> &str {
    let content = strip_markers(line);
    let extends_statement = content.split_whitespace().next().is_some_and(is_continuation);
    if is_statement(content) || extends_statement || content.starts_with('#') {
        return "";
    }
    match line.split_once(" #") {
        // In JSON, `#` can be part of a string.
        Some((before_comment, _)) if !before_comment.contains('"') => before_comment,
        _ => line,
    }
}

/// Whether a line is a statement, even behind markup. The parser refuses the markup, so that no statement is lost.
fn is_marked_statement(line: &str) -> bool {
    is_statement(strip_markers(line))
}

/// Removes the markers of a quotation, a list, a diff or code from the start of a line.
fn strip_markers(line: &str) -> &str {
    let content = line.trim_start_matches(|c: char| c.is_whitespace() || "\u{feff}>|-+*•`".contains(c));
    let after_number = content.trim_start_matches(|c: char| c.is_ascii_digit());
    after_number.strip_prefix(". ").unwrap_or(content)
}

/// Whether a line is neither blank nor a comment.
fn has_code(line: &str) -> bool {
    statement_keyword(line).is_some()
}

/// Replaces a text with whitespace of the same shape.
fn blank_out(text: &str) -> String {
    text.chars().map(|c| if c == '\n' { c } else { ' ' }).collect()
}

fn line_breaks(text: &str) -> String {
    text.matches('\n').collect()
}

/// A fenced code block of Markdown.
struct CodeBlock {
    /// The index of the line with the opening fence.
    start: usize,
    /// The language that follows the opening fence, in lowercase.
    tag: String,
    /// The lines from the opening fence to the closing one, without the fences.
    lines: Vec<String>,
}

impl CodeBlock {
    fn has_foreign_tag(&self) -> bool {
        !PLAIN_TAGS.contains(&self.tag.as_str()) && !["json", "monscope"].contains(&self.tag.as_str())
    }

    /// Whether the block has a `monitors` statement, or a JSON scenario.
    fn starts_scenario(&self) -> bool {
        let has_monitors = self.lines.iter().any(|line| statement_keyword(line) == Some("monitors"));
        self.has_statements() && (has_monitors || split_at_json_scenario(&self.lines.join("\n")).is_some())
    }

    fn has_statements(&self) -> bool {
        // A line such as `fsid …` is a statement only among statements, and `monscope FILE` is a command.
        let is_valid = |line: &&String| has_valid_syntax(line) && statement_keyword(line) != Some("monscope");
        let code_lines: Vec<&String> = self.lines.iter().filter(|line| has_code(line)).collect();
        let has_only_valid_lines = !code_lines.is_empty() && code_lines.iter().all(is_valid);

        // The output of `monscope run` has lines that resemble statements.
        let output_line = self.lines.iter().position(|line| begins_run_output(line)).map(|index| index as u32 + 1);
        let statement_line = first_statement_line(&self.lines.join("\n"));
        has_only_valid_lines || statement_line.is_some_and(|line| output_line.is_none_or(|output| line < output))
    }

    /// Whether a block without statements is clearly no part of a scenario: another language, a shell session, a log,
    /// or the output of Ceph or monscope.
    fn is_other_text(&self) -> bool {
        if self.tag == "monscope" {
            return false;
        }

        let Some(first_line) = self.lines.iter().map(|line| line.trim()).find(|line| has_code(line)) else {
            return false;
        };
        !PLAIN_TAGS.contains(&self.tag.as_str())
            || strip_prompt(first_line).is_some()
            || first_line.starts_with("monscope ")
            || timestamp::parse(first_line.as_bytes()).is_some()
            || ReportFilter::default().should_skip(1, first_line.as_bytes())
            || self.lines.iter().any(|line| begins_run_output(line))
            || !Outputs::from_text(&strip_formatting(&self.lines.join("\n"))).is_empty()
    }
}

/// Whether a line is an event that `monscope run` prints, or its heading, as in `3 monitors · Luminous · classic · …`.
fn begins_run_output(line: &str) -> bool {
    let line = line.trim_start();
    let is_event = line.starts_with("{\"id\":") && line.contains(TIME_FIELD);
    is_event || (line.starts_with(|c: char| c.is_ascii_digit()) && line.matches(" · ").count() >= 3)
}

/// Blanks out the YAML or TOML front matter at the start of a Markdown document.
fn without_front_matter<'a>(lines: &[&'a str]) -> Vec<&'a str> {
    let mut body = lines.to_vec();
    let closing_lines: &[&str] = match lines.first().map(|line| line.trim_end()) {
        Some("---") => &["---", "..."],
        Some("+++") => &["+++"],
        _ => return body,
    };

    let Some(last_index) = (1..lines.len()).find(|index| closing_lines.contains(&lines[*index].trim_end())) else {
        return body;
    };
    // A document can also begin with a horizontal rule.
    if !lines[..last_index].iter().any(|line| line.starts_with("```") || line.starts_with("~~~")) {
        body[..=last_index].fill("");
    }
    body
}

fn code_blocks(lines: &[&str]) -> Vec<CodeBlock> {
    let mut blocks: Vec<CodeBlock> = Vec::new();
    let mut open_fence = None;
    for (index, line) in lines.iter().enumerate() {
        let (fence, content) = match open_fence {
            Some(fence) => (fence, (*line).to_owned()),
            None => {
                let Some(opening) = split_opening_fence(line) else { continue };
                let (fence, code) = &opening;
                let info = if code.is_empty() { line.trim().trim_start_matches(|c| fence.contains(c)) } else { "" };
                let tag = info.split(|c: char| !c.is_alphanumeric()).find(|word| !word.is_empty());
                let tag = tag.unwrap_or_default().to_lowercase();
                blocks.push(CodeBlock { start: index, tag, lines: Vec::new() });
                opening
            }
        };

        let before_closing_fence = strip_closing_fence(&content, fence);
        open_fence = if before_closing_fence.is_some() { None } else { Some(fence) };
        if let Some(block) = blocks.last_mut() {
            block.lines.push(before_closing_fence.unwrap_or(&content).to_owned());
        }
    }
    blocks
}

/// Returns the fence that begins a line, and any code after it in its original column. Chat programs allow code there.
fn split_opening_fence(line: &str) -> Option<(&str, String)> {
    let text = line.trim_start();
    let fence_char = text.chars().next().filter(|c| "`~".contains(*c))?;
    let rest = text.trim_start_matches(fence_char);
    let fence = &text[..text.len() - rest.len()];
    if fence.len() < 3 {
        return None;
    }

    let info = rest.trim();
    let has_attributes = info.starts_with('{') || info.contains('=');
    let is_language_tag = (has_attributes || !info.contains(' ')) && !info.ends_with(fence);
    let is_json = info == "{" || info.contains("\":");
    if is_language_tag && !is_json && !is_statement(info) {
        return Some((fence, String::new()));
    }
    Some((fence, " ".repeat(line.len() - rest.len()) + rest))
}

/// Returns the code before the fence, if the line closes its block.
fn strip_closing_fence<'a>(line: &'a str, fence: &str) -> Option<&'a str> {
    let code = line.trim_end().strip_suffix(fence)?.trim_end_matches(|c| fence.contains(c));
    // A title or a comment can end with any characters.
    let is_free_text = code.contains('#') || statement_keyword(code) == Some("title");
    if is_free_text { None } else { Some(code) }
}

/// Splits a text into the part before its JSON scenario, the scenario, and the rest. A scenario with a syntax error
/// extends to the end of the text.
fn split_at_json_scenario(text: &str) -> Option<(&str, &str, &str)> {
    if text.len() > DOCUMENT_MAX || !has_scenario_fields(text) {
        return None;
    }

    let mut offset = 0;
    for _ in 0..MAX_JSON_OBJECTS {
        let (before, rest) = text.split_at(offset + find_object(&text[offset..])?);
        let mut cursor = Cursor::new(rest);
        let result = json::parse_value(&mut cursor);
        let (object, after) = rest.split_at(rest.len() - cursor.rest.len());
        match result {
            Ok(value) if is_json_scenario(&value) || object.contains(TIME_FIELD) => {
                return Some((before, object, after));
            }
            Err(_) if rest.split("\n{").next().is_some_and(has_scenario_fields) => return Some((before, rest, "")),
            _ => offset = text.len() - after.len(),
        }
    }
    None
}

/// Returns the offset of the first JSON object that is not part of a statement or a comment.
fn find_object(text: &str) -> Option<usize> {
    let mut line_offset = 0;
    for line in text.split_inclusive('\n') {
        if let Some(column) = line.find('{')
            && text[line_offset + column + 1..].trim_start().starts_with('"')
            && has_code(line)
            && !is_marked_statement(line)
        {
            return Some(line_offset + column);
        }
        line_offset += line.len();
    }
    None
}

/// Whether an object has the version field, a number of monitors, or mostly fields of a scenario. Other JSON, such as
/// the configuration of Ceph's CSI driver, also has a list of `monitors`.
fn is_json_scenario(value: &Value) -> bool {
    let node = Node::root(value);
    if node.get("monscope").is_some() {
        return true;
    }

    let Some(monitors) = node.get("monitors") else { return node.get("script").is_some() };
    let known_names = top_level_field_names();
    let known_count = value.fields().iter().filter(|field| known_names.contains(&field.name.as_str())).count();
    monitors.as_number().is_some() || 2 * known_count > value.fields().len()
}

pub(super) fn has_scenario_fields(json: &str) -> bool {
    ["\"monscope\"", "\"monitors\"", "\"script\"", TIME_FIELD].iter().any(|field| json.contains(field))
}

fn skipped_lines_remark(skipped_lines: &[usize]) -> Option<LocalizedText> {
    let phrase = if skipped_lines.len() == 1 { phrase::GivenOutsideLine } else { phrase::GivenOutsideLines };
    Some(phrase.with("lines", line_ranges(skipped_lines)?))
}

/// Formats sorted line numbers as in `1-3, 7`. Returns `None` if there are none.
pub(super) fn line_ranges(numbers: &[usize]) -> Option<String> {
    if numbers.is_empty() {
        return None;
    }

    let format_range = |lines: &[usize]| match lines {
        [first, .., last] => format!("{first}-{last}"),
        _ => lines[0].to_string(),
    };
    let mut ranges: Vec<String> =
        numbers.chunk_by(|a, b| a + 1 == *b).take(MAX_LISTED_RANGES + 1).map(format_range).collect();
    if let Some(last) = ranges.get_mut(MAX_LISTED_RANGES) {
        *last = "…".to_owned();
    }
    Some(ranges.join(", "))
}
