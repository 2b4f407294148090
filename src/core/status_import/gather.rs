//! Finds command output in a text, including output nested in quoted strings, and passes it to the matching parser.

use super::commands::{FORMATS, LineCursor, OutputFormat, ParseResult, text_field};
use super::listing::hint;
use super::objects::{Fragment, find_fragments, unescape};
use super::outputs::Outputs;
use super::spans::OutputSpan;
use super::{xml, yaml};
use crate::scenario::syntax::json::print;
use crate::scenario::syntax::{Data, DocError, Node, Position, Value};
use crate::text::phrase;

/// The maximum nesting of quoted texts, such as output inside a JSON response inside a log.
const MAX_QUOTE_DEPTH: usize = 4;

/// The keys that hold the message in logs with one JSON object per line.
const LOG_MESSAGE_KEYS: [&str; 3] = ["\"log\"", "\"MESSAGE\"", "\"message\""];

/// Parses all command output in `text` into `outputs`. `depth` is the number of enclosing quoted strings.
pub(super) fn scan_text(text: &str, depth: usize, outputs: &mut Outputs) {
    let non_json_text = scan_json(text, depth, outputs);

    if depth < MAX_QUOTE_DEPTH {
        for (line_number, line) in (1..).zip(non_json_text.lines()) {
            for quoted_text in unescape_embedded_json(line) {
                scan_quoted_text(&quoted_text, line_number, depth, outputs);
            }
            outputs.end_spans([OutputSpan::of_lines(line_number, line_number)]);
        }
    }
    for value in yaml::find_values(&non_json_text) {
        scan_value(&Node::root(&value), depth, outputs);
        outputs.end_spans([OutputSpan::of_value(&value)]);
    }
    for (value, range) in xml::find_values(&non_json_text) {
        // The elements have no positions, so the output is reported at its first line.
        let span = OutputSpan::of_range(&non_json_text, range);
        let saved_outer_line = outputs.outer_line;
        outputs.outer_line = saved_outer_line.or(Some(span.first_line));
        scan_value(&Node::root(&value), depth, outputs);
        outputs.outer_line = saved_outer_line;
        outputs.end_spans([span]);
    }
    scan_lines(&non_json_text, outputs);
}

/// Parses the JSON values in `text`, and returns the text without them.
fn scan_json(text: &str, depth: usize, outputs: &mut Outputs) -> String {
    let fragments = find_fragments(text);
    let (non_json_text, gap_ends) = remove_fragments(text, &fragments);

    // One output can be spread over many log entries or daemon entries, so collect these and scan them together.
    let mut log_messages: Vec<String> = Vec::new();
    let mut daemon_entries: Vec<Value> = Vec::new();
    let mut log_spans = Vec::new();
    let mut entry_spans = Vec::new();
    for (fragment, gap_end) in fragments.into_iter().zip(gap_ends) {
        let is_log_entry = LOG_MESSAGE_KEYS.iter().any(|name| fragment.text.contains(name));
        if !mentions_monitors(fragment.text) && !is_log_entry {
            continue;
        }
        let Some(value) = parse_or_record_error(&fragment, outputs) else { continue };
        if is_log_entry {
            log_messages.extend(log_message(&value));
            log_spans.push(fragment.span());
        }

        // A scenario's notes may quote Ceph. A cluster derived from them would replace the scenario and its errors.
        if is_scenario(&value) {
            continue;
        }
        if is_detached_monmap(&value, text, &fragment) {
            // Point at what remains of the enclosing output, if any of it precedes the monmap.
            let position = first_field_position(&non_json_text[..gap_end]).unwrap_or(value.at);
            outputs.record_error(DocError::new(position, phrase::GivenTornOut));
        } else if is_daemon_entry(&value) {
            daemon_entries.push(value);
            entry_spans.push(fragment.span());
        } else {
            scan_value(&Node::root(&value), depth, outputs);
            outputs.end_spans([fragment.span()]);
        }
    }

    let is_truncated = hint::is_truncated(&non_json_text);
    if is_truncated {
        // Drop the members of a truncated monmap, which would otherwise look like a smaller cluster.
        daemon_entries.retain(|value| Node::root(value).get("rank").is_none());
    }
    scan_daemon_entries(daemon_entries, depth, outputs);
    outputs.end_spans(entry_spans);
    scan_log_messages(&log_messages, depth, outputs);
    outputs.end_spans(log_spans);

    if is_truncated && is_outermost(depth) {
        let position = first_field_position(&non_json_text).unwrap_or_else(|| end_position(&non_json_text));
        outputs.record_error(DocError::new(position, phrase::PrintedCutOff));
    }
    non_json_text
}

/// Replaces each fragment with a gap that has only its newlines, so that later lines keep their numbers. Returns the
/// new text, and the offset in it at which each gap ends.
fn remove_fragments(text: &str, fragments: &[Fragment<'_>]) -> (String, Vec<usize>) {
    let mut non_json_text = String::with_capacity(text.len());
    let mut gap_ends = Vec::with_capacity(fragments.len());
    let mut offset = 0;
    for fragment in fragments {
        non_json_text.push_str(&text[offset..fragment.start]);
        non_json_text.extend(fragment.text.matches('\n'));
        gap_ends.push(non_json_text.len());
        offset = fragment.end();
    }
    non_json_text.push_str(&text[offset..]);
    (non_json_text, gap_ends)
}

/// Whether the text being scanned is the input itself, and not a quoted string in it. Only then are its line numbers
/// those of the input.
const fn is_outermost(depth: usize) -> bool {
    depth == 0
}

/// Parses a fragment. If it is malformed but looks like status output, records that in `outputs`.
fn parse_or_record_error(fragment: &Fragment<'_>, outputs: &mut Outputs) -> Option<Value> {
    let error = match fragment.parse_pruned() {
        Ok(value) => return Some(value),
        Err(error) => error,
    };

    let may_list_monitors = fragment.text.contains("mons");
    if may_list_monitors {
        let position = Position { line: error.line, column: error.column };
        outputs.record_error(DocError::new(position, phrase::GivenDamaged.with("what", error.message.clone())));
    }
    None
}

/// Whether `value` is a monscope scenario, which has its format version in a `monscope` field.
fn is_scenario(value: &Value) -> bool {
    Node::root(value).get("monscope").is_some()
}

fn log_message(entry: &Value) -> Option<String> {
    let message = LOG_MESSAGE_KEYS.iter().find_map(|name| text_field(&Node::root(entry), name.trim_matches('"')))?;
    Some(message.trim_end_matches('\n').to_owned())
}

/// Scans the messages of a JSON log as one text, because such a log has a separate entry for each line of an output.
fn scan_log_messages(messages: &[String], depth: usize, outputs: &mut Outputs) {
    // A single message needs no joining, and `scan_value` already finds it among the strings of its entry.
    if messages.len() > 1 && depth < MAX_QUOTE_DEPTH {
        scan_quoted_text(&messages.join("\n"), 0, depth, outputs);
    }
}

/// Scans consecutive monitor objects, as printed by `jq '.[]'`, as one list.
fn scan_daemon_entries(entries: Vec<Value>, depth: usize, outputs: &mut Outputs) {
    match entries.as_slice() {
        [] => {}
        [entry] => scan_value(&Node::root(entry), depth, outputs),
        _ => scan_value(&Node::root(&entries.into()), depth, outputs),
    }
}

/// Parses the plain-text formats.
fn scan_lines(text: &str, outputs: &mut Outputs) {
    let lines: Vec<&str> = text.lines().collect();
    for (index, line) in lines.iter().enumerate() {
        let may_match = ["mon", "epoch ", "=", "{", "uorum", "MicroCeph"].iter().any(|word| line.contains(word));
        if may_match && let Some((command, result)) = parse_line_format(&LineCursor { lines: &lines, index }) {
            let first_line = index as u32 + 1;
            let listing = result.as_ref().ok().and_then(|output| output.listing.as_ref());
            let last_line = first_line + listing.map_or(0, |listing| listing.last_row);
            outputs.add(command, first_line, line, result);
            outputs.end_spans([OutputSpan::of_lines(first_line, last_line)]);
        }
    }
}

/// Returns the command and the result of the first format that accepts the current line.
fn parse_line_format(lines: &LineCursor<'_>) -> Option<(&'static str, ParseResult)> {
    let line = lines.current_line();
    for (command, format) in FORMATS {
        if let OutputFormat::Line(markers, parse_output) = format
            && markers.iter().all(|marker| line.contains(marker))
            && let Some(result) = parse_output(lines)
        {
            return Some((command, result));
        }
    }
    None
}

/// Returns the command and the result of the first format that accepts the object or list.
fn parse_object_format(node: &Node<'_>) -> Option<(&'static str, ParseResult)> {
    // Recognize a list by the fields of its first item.
    let first_item = node.value.items().first().map(Node::root);
    let object = first_item.as_ref().unwrap_or(node);
    for (command, format) in FORMATS {
        if let OutputFormat::Object(fields, parse_output) = format
            && fields.iter().all(|name| object.get(name).is_some())
            && let Some(result) = parse_output(node)
        {
            return Some((command, result));
        }
    }
    None
}

/// Scans the contents of a quoted string. `line_number` is the string's line in the enclosing text, or 0 if unknown.
fn scan_quoted_text(text: &str, line_number: u32, depth: usize, outputs: &mut Outputs) {
    let saved_outer_line = outputs.outer_line;
    outputs.outer_line = saved_outer_line.or(Some(line_number));
    scan_text(text, depth + 1, outputs);
    outputs.outer_line = saved_outer_line;
}

/// Returns the line number and text of the field that a report should quote from this output.
fn field_to_quote(node: &Node<'_>) -> (u32, String) {
    for name in ["state", "quorum_names", "quorum"] {
        if let Some(field) = node.get(name) {
            return (field.value.at.line, format!("\"{name}\": {}", print(field.value)));
        }
    }
    (node.value.at.line, String::new())
}

/// Finds and unescapes JSON in quoted log fields, such as `msg="{\"name\": \"a\"}"`.
fn unescape_embedded_json(text: &str) -> impl Iterator<Item = String> {
    let mut rest = text;
    std::iter::from_fn(move || {
        let start = rest.find("{\\\"")?;
        let (escaped, after) = split_at_string_end(&rest[start..]);
        rest = after;
        Some(unescape(escaped).unwrap_or_default())
    })
}

/// Splits `text` before its first unescaped quote.
fn split_at_string_end(text: &str) -> (&str, &str) {
    for (offset, c) in text.char_indices() {
        if c == '"' && !text[..offset].ends_with('\\') {
            return text.split_at(offset);
        }
    }
    (text, "")
}

/// Whether `value` describes one daemon, like an item of the lists in `ceph mon dump` or `ceph orch ps`.
fn is_daemon_entry(value: &Value) -> bool {
    let has_field = |name: &str| Node::root(value).get(name).is_some();
    (has_field("name") || has_field("daemon_id")) && !has_field("monmap") && !has_field("mons")
}

fn mentions_monitors(text: &str) -> bool {
    ["mon", "\"ceph_version\"", ":6789", ":3300", "\"peer_alive\"", "\"time_skew_status\"", "\"HEALTH_"]
        .iter()
        .any(|word| text.contains(word))
}

/// Parses a value as command output. If no format matches, searches its children and strings recursively.
pub(super) fn scan_value(node: &Node<'_>, depth: usize, outputs: &mut Outputs) {
    if let Some((command, result)) = parse_object_format(node) {
        let (line_number, text) = field_to_quote(node);
        outputs.add(command, line_number, &text, result);
        return;
    }

    match &node.value.data {
        Data::Text(text) if depth < MAX_QUOTE_DEPTH && mentions_monitors(text) => {
            scan_quoted_text(text, node.value.at.line, depth, outputs);
        }
        Data::Object(fields) => {
            for field in fields {
                scan_value(&Node::root(&field.value), depth, outputs);
            }
        }
        Data::List(items) => {
            // Rejoin a list of strings, because Ansible prints command output as a list of lines.
            let lines: Option<Vec<&str>> = items.iter().map(|item| Node::root(item).as_text()).collect();
            if let Some(lines) = lines
                && lines.len() > 1
                && depth < MAX_QUOTE_DEPTH
            {
                scan_quoted_text(&lines.join("\n"), node.value.at.line, depth, outputs);
            } else {
                for item in items {
                    scan_value(&Node::root(item), depth, outputs);
                }
            }
        }
        _ => {}
    }
}

/// Whether `value` is a monmap nested in a larger output that failed to parse, which leaves the quorum unknown.
/// `ceph mon dump` never matches, because its monmap has a `quorum` field.
fn is_detached_monmap(value: &Value, text: &str, fragment: &Fragment<'_>) -> bool {
    let node = Node::root(value);
    if node.get("mons").is_none() || node.get("quorum").is_some() {
        return false;
    }

    let before_colon = text[..fragment.start].trim_end().strip_suffix(':').map(str::trim_end);
    let follows_key = before_colon.is_some_and(|name| name.ends_with('"') || name.ends_with("monmap"));
    follows_key || text[fragment.end()..].trim_start().starts_with('}')
}

/// Returns the position of the first line that begins with a JSON field.
fn first_field_position(text: &str) -> Option<Position> {
    let is_field = |line: &str| line.trim_start().starts_with('"') && line.contains("\":");
    let (index, line) = text.lines().enumerate().find(|(_, line)| is_field(line))?;
    let indent = line.len() - line.trim_start().len();
    Some(Position { line: index as u32 + 1, column: indent as u32 + 1 })
}

/// Returns the position after the last non-whitespace character.
pub(super) fn end_position(text: &str) -> Position {
    let text = text.trim_end();
    let last_line = text.lines().last().unwrap_or_default();
    Position { line: text.lines().count() as u32, column: last_line.chars().count() as u32 + 1 }
}
