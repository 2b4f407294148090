//! Finds the health checks in the output of `ceph status` and `ceph health`, as text or JSON.

use monscope_core::status_import::excerpt::excerpt;
use monscope_core::status_import::observation::Source;

use super::{Detail, FailedCheck};
use crate::evidence::observation::{Fact, Message, Observation};

/// Section headings that end the list of checks in `ceph status`.
const SECTION_HEADINGS: [&str; 8] = ["services:", "data:", "mon:", "mgr:", "osd:", "monmap ", "osdmap ", "pgmap "];
/// Maximum number of health checks to keep. This bounds memory use on damaged input.
const MAX_CHECKS: usize = 500;

/// The kind of health check list that the parser is currently in, if any.
#[derive(Clone, Copy, PartialEq)]
enum Section {
    OutsideList,
    /// `ceph status` prints one summary per line.
    Summaries,
    /// `ceph health detail` prints each code with its summary, and then indented details.
    Details,
}

/// A health check, and the text that it was parsed from.
type ParsedCheck<'a> = (&'a str, FailedCheck);

/// Returns an observation for each health check in the most recent health output in `text`.
pub(super) fn observe(text: &str, file: usize) -> Vec<Observation> {
    let mut checks: Vec<(Source, FailedCheck)> = Vec::new();
    let mut parser = LineParser { section: Section::OutsideList, previous_line: "" };
    let mut lines = text.lines().zip(1..);
    while let Some((source_line, line_number)) = lines.next() {
        let line = Line::new(source_line);
        if line.after_health_prefix.is_some() || line.text.contains("\"checks\"") {
            // Discard the earlier checks, because new health output starts here. Unless it is `HEALTH_OK`, keep those
            // that name a failed host: the new output may only say how many hosts are down.
            checks.retain(|(_, check)| check.host.is_some() && !line.text.contains("HEALTH_OK"));
        }

        let following_lines = lines.clone().map(|(line, _)| line);
        for (text, check) in parser.parse(&line, following_lines) {
            let source = Source { file, line: line_number, text: excerpt(text), summary: "health check" };
            // Keep only the last copy of a repeated check.
            checks.retain(|(earlier_source, _)| earlier_source.text != source.text);
            checks.push((source, check));
            checks.truncate(MAX_CHECKS);
        }
    }

    let to_observation = |(source, check)| Observation {
        detail: Some(Box::new(Detail::Check(check))),
        ..Observation::new(Fact::Message(Message::ClusterCheck, None), Vec::new(), source)
    };
    checks.into_iter().map(to_observation).collect()
}

struct Line<'a> {
    /// The line without quote markers and surrounding whitespace.
    text: &'a str,
    /// The line without quote markers, but with its indentation.
    indented_text: &'a str,
    /// The text after `HEALTH_`, if the line gives the overall health.
    after_health_prefix: Option<&'a str>,
}

impl<'a> Line<'a> {
    fn new(line: &'a str) -> Self {
        let text = line.trim_start_matches(|c: char| c == '>' || c == '`' || c.is_whitespace()).trim_end();
        let unlabeled_text = text.trim_start_matches("health").trim_start_matches([':', ' ']);
        Self {
            text,
            indented_text: line.trim_start_matches('>'),
            after_health_prefix: unlabeled_text.strip_prefix("HEALTH_"),
        }
    }

    /// Whether the line is indented like a summary, and another check or section follows. Otherwise it may be truncated
    /// or wrapped.
    fn is_complete_summary(&self, following_lines: impl Iterator<Item = &'a str>) -> bool {
        let next_line = following_lines.map(|line| line.trim_start_matches('>')).find(|line| !line.trim().is_empty());
        self.indented_text.starts_with("        ") && next_line.is_some_and(|line| line.starts_with("  "))
    }
}

struct LineParser<'a> {
    section: Section,
    previous_line: &'a str,
}

impl<'a> LineParser<'a> {
    /// Returns the checks in the next line.
    fn parse(&mut self, line: &Line<'a>, following_lines: impl Iterator<Item = &'a str>) -> Vec<ParsedCheck<'a>> {
        let text = line.text;
        let mut checks = Vec::new();
        if let Some(rest) = line.after_health_prefix {
            // `ceph status` prints `health: HEALTH_WARN`, and `ceph health detail` prints no label.
            self.section = if text.starts_with("health") { Section::Summaries } else { Section::Details };
            checks = parse_inline_summaries(rest);
        } else if let Some((code, summary)) = split_code_and_summary(text, self.section) {
            self.section = Section::Details;
            checks.extend(FailedCheck::new(Some(code), summary).map(|check| (summary, check)));
        } else if text.contains("\"message\"") {
            checks.extend(parse_json_checks(text, self.previous_line));
        } else if ends_list(text) {
            self.section = Section::OutsideList;
        } else if self.section == Section::Summaries && !text.starts_with("(muted") {
            let is_complete = line.is_complete_summary(following_lines);
            checks.extend(if is_complete { parse_complete_summary(text) } else { parse_summary(text) });
        } else {
            checks.extend(parse_failed_host(text));
            // A check on all daemons names a monitor only in its details.
            let is_detail = self.section != Section::OutsideList && line.indented_text.starts_with("    ");
            if is_detail && let Some(check) = FailedCheck::about_monitors(text) {
                checks.push((text, check));
            }
        }

        self.previous_line = text;
        checks
    }
}

/// Parses the summaries that follow the overall health on its line, as in `WARN 1 osds down; 1 mons down`.
fn parse_inline_summaries(text: &str) -> Vec<ParsedCheck<'_>> {
    // The other sections follow on the same line if the line breaks were lost.
    let end = SECTION_HEADINGS.iter().filter_map(|heading| text.find(heading)).min().unwrap_or(text.len());
    let Some((_, summaries)) = text[..end].split_once(' ') else { return Vec::new() };
    summaries.split("; ").filter_map(parse_summary).collect()
}

/// Parses text that may be a health check's summary. Returns `None` if no keyword identifies its topic.
fn parse_summary(text: &str) -> Option<ParsedCheck<'_>> {
    Some((text, FailedCheck::new(None, text)?))
}

/// Parses text that is known to be a summary, even if no keyword identifies its topic.
fn parse_complete_summary(text: &str) -> Option<ParsedCheck<'_>> {
    Some((text, FailedCheck::from_summary(text)))
}

fn parse_failed_host(text: &str) -> Option<ParsedCheck<'_>> {
    Some((text, FailedCheck::from_host_detail(text)?))
}

/// Whether the line ends the list of checks: a blank line, a section heading, or a prompt or JSON after truncated
/// output.
fn ends_list(line: &str) -> bool {
    line.is_empty()
        || line.contains(['$', '#', '{', '"'])
        || SECTION_HEADINGS.iter().any(|heading| line.starts_with(heading))
}

/// Parses the checks in a line of JSON, where each summary and each detail is an object with a `message` field.
fn parse_json_checks<'a>(line: &'a str, previous_line: &'a str) -> impl Iterator<Item = ParsedCheck<'a>> {
    line.match_indices("\"message\"").filter_map(move |(start, key)| {
        let (_, after_quote) = line[start + key.len()..].split_once('"')?;
        let (message, _) = after_quote.split_once('"')?;
        // In indented JSON, the key of the enclosing object is on the previous line.
        let before = if start == 0 { previous_line } else { &line[..start] };
        if before.trim_end_matches([':', ' ', '{']).ends_with("\"summary\"") {
            parse_complete_summary(message)
        } else {
            parse_failed_host(message)
        }
    })
}

/// Splits `[WRN] OSD_DOWN: 1 osds down` (before Octopus, `OSD_DOWN 1 osds down`) into code and summary.
fn split_code_and_summary(line: &str, section: Section) -> Option<(&str, &str)> {
    let (code, summary) = match line.strip_prefix("[WRN] ").or_else(|| line.strip_prefix("[ERR] ")) {
        Some(rest) => rest.split_once(": ")?,
        None if section == Section::Details => line.split_once(' ')?,
        None => return None,
    };
    FailedCheck::is_code(code).then_some((code, summary))
}
