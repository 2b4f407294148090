//! Finds command output in a text, including output nested in quoted strings, and passes it to the matching parser.

use super::commands::{FORMATS, LineCursor, OutputFormat, text_field};
use super::objects::{Fragment, find_fragments};
use super::outputs::Outputs;
use super::{xml, yaml};
use crate::input::status::import::hint;
use crate::scenario::syntax::json::{parse, print};
use crate::scenario::syntax::{Data, DocError, Node, Place, Value};
use crate::text::Phrase;

/// The maximum nesting of quoted texts, such as output inside a JSON response inside a log.
const MAX_QUOTE_DEPTH: usize = 4;

/// The keys that hold the message in logs with one JSON object per line.
const LOG_MESSAGE_KEYS: [&str; 3] = ["\"log\"", "\"MESSAGE\"", "\"message\""];

/// Parses all command output in `text` into `outputs`. `depth` is the number of enclosing quoted strings.
pub(super) fn scan_text(text: &str, depth: usize, outputs: &mut Outputs) {
    let mut non_json_text = String::with_capacity(text.len());
    let mut offset = 0;
    let mut log_messages: Vec<String> = Vec::new();
    let mut daemon_entries: Vec<Value> = Vec::new();
    for fragment in find_fragments(text) {
        let end = fragment.start + fragment.text.len();
        non_json_text.push_str(&text[offset..fragment.start]);
        // Keep the fragment's newlines, so that later lines keep their numbers.
        non_json_text.extend(fragment.text.matches('\n'));
        offset = end;
        let is_log_entry = LOG_MESSAGE_KEYS.iter().any(|name| fragment.text.contains(name));
        if !mentions_monitors(fragment.text) && !is_log_entry {
            continue;
        }
        let value = fragment.parse_pruned();
        if let Ok(value) = &value
            && is_log_entry
        {
            let message =
                LOG_MESSAGE_KEYS.iter().find_map(|name| text_field(&Node::root(value), name.trim_matches('"')));
            log_messages.extend(message.map(|message| message.trim_end_matches('\n').to_owned()));
        }
        match value {
            // A scenario's notes may quote Ceph. A cluster derived from them would replace the scenario and its errors.
            Ok(value) if Node::root(&value).get("monscope").is_some() => {}
            Ok(value) if is_detached_monmap(&value, text, &fragment) => {
                outputs.record_error(DocError::new(
                    first_field_position(&non_json_text).unwrap_or(value.at),
                    Phrase::GivenTornOut,
                ));
            }
            // Collect consecutive monitor objects, as printed by `jq '.[]'`, into one list.
            Ok(value) if is_daemon_entry(&value) => {
                daemon_entries.push(value);
            }
            Ok(value) => scan_value(&Node::root(&value), depth, outputs),
            Err(error) if !fragment.text.contains("mons") => {
                outputs.incomplete_json_line = outputs
                    .incomplete_json_line
                    .or((depth == 0 && has_status_field(fragment.text)).then_some(error.line));
            }
            Err(error) => {
                let position = Place { line: error.line, column: error.column };
                outputs.record_error(DocError::new(position, Phrase::GivenDamaged.with("what", error.said.clone())));
            }
        }
    }
    non_json_text.push_str(&text[offset..]);
    if hint::is_truncated(&non_json_text) {
        // Drop the members of a truncated monmap, which would otherwise look like a smaller cluster.
        daemon_entries.retain(|value| Node::root(value).get("rank").is_none());
    }
    if let Some(value) = if daemon_entries.len() > 1 { Some(daemon_entries.into()) } else { daemon_entries.pop() } {
        scan_value(&Node::root(&value), depth, outputs);
    }
    if log_messages.len() > 1 && depth < MAX_QUOTE_DEPTH {
        scan_quoted_text(&log_messages.join("\n"), 0, depth, outputs);
    }
    if depth == 0 && hint::is_truncated(&non_json_text) {
        outputs.record_error(DocError::new(
            first_field_position(&non_json_text).unwrap_or_else(|| end_position(&non_json_text)),
            Phrase::PrintedCutOff,
        ));
    }
    if depth == 0 {
        outputs.incomplete_json_line = outputs.incomplete_json_line.or_else(|| find_incomplete_json(&non_json_text));
    }
    for text in unescape_embedded_json(&non_json_text).filter(|_| depth < MAX_QUOTE_DEPTH) {
        scan_quoted_text(&text, 0, depth, outputs);
    }
    for value in yaml::find_values(&non_json_text).iter().chain(&xml::find_values(&non_json_text)) {
        scan_value(&Node::root(value), depth, outputs);
    }
    let lines: Vec<&str> = non_json_text.lines().collect();
    for index in 0..lines.len() {
        if !["mon", "epoch ", "=", "{", "uorum", "MicroCeph"].iter().any(|word| lines[index].contains(word)) {
            continue;
        }
        let result = FORMATS.iter().find_map(|(command, format)| {
            let OutputFormat::Line(markers, parse_output) = format else { return None };
            let is_match = markers.iter().all(|word| lines[index].contains(word));
            Some((*command, is_match.then(|| parse_output(&LineCursor { lines: &lines, index })).flatten()?))
        });
        if let Some((command, result)) = result {
            outputs.add(command, index as u32 + 1, lines[index], result);
        }
    }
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
    let field = ["state", "quorum_names", "quorum"].into_iter().find_map(|name| Some((name, node.get(name)?.value)));
    match field {
        Some((name, value)) => (value.at.line, format!("\"{name}\": {}", print(value))),
        None => (node.value.at.line, String::new()),
    }
}

/// Finds and unescapes JSON in quoted log fields, such as `msg="{\"name\": \"a\"}"`.
fn unescape_embedded_json(text: &str) -> impl Iterator<Item = String> {
    let mut rest = text;
    std::iter::from_fn(move || {
        let start = rest.find("{\\\"")?;
        let quoted = &rest[start..];
        let mut previous_char = ' ';
        let end = quoted.find(|c| {
            let is_end = c == '\n' || c == '"' && previous_char != '\\';
            previous_char = c;
            is_end
        });
        let (quoted, after) = quoted.split_at(end.unwrap_or(quoted.len()));
        rest = after;
        let value = parse(&["\"", quoted, "\""].concat()).ok();
        Some(value.and_then(|value| Node::root(&value).as_text().map(str::to_owned)).unwrap_or_default())
    })
}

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
    let first_item = node.value.items().first().map(Node::root);
    let has_field = |name: &&str| first_item.as_ref().unwrap_or(node).get(name).is_some();
    let result = FORMATS.iter().find_map(|(command, format)| {
        let OutputFormat::Object(fields, parse_output) = format else { return None };
        Some((*command, fields.iter().all(has_field).then(|| parse_output(node)).flatten()?))
    });
    if let Some((command, result)) = result {
        let (line_number, text) = field_to_quote(node);
        return outputs.add(command, line_number, &text, result);
    }
    match &node.value.data {
        Data::Text(text) if depth < MAX_QUOTE_DEPTH && mentions_monitors(text) => {
            scan_quoted_text(text, node.value.at.line, depth, outputs)
        }
        Data::Object(fields) => fields.iter().for_each(|field| scan_value(&Node::root(&field.value), depth, outputs)),
        Data::List(items) => {
            // Rejoin a list of strings, because Ansible prints command output as a list of lines.
            let lines: Option<Vec<&str>> = items.iter().map(|item| Node::root(item).as_text()).collect();
            match lines {
                Some(lines) if lines.len() > 1 && depth < MAX_QUOTE_DEPTH => {
                    scan_quoted_text(&lines.join("\n"), node.value.at.line, depth, outputs)
                }
                _ => items.iter().for_each(|item| scan_value(&Node::root(item), depth, outputs)),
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
    before_colon.is_some_and(|name| name.ends_with('"') || name.ends_with("monmap"))
        || text[fragment.start + fragment.text.len()..].trim_start().starts_with('}')
}

/// Returns the first line of JSON that lacks its end or its beginning. `text` has had all complete values removed.
fn find_incomplete_json(text: &str) -> Option<u32> {
    let mut lines = (1..).zip(text.lines().map(str::trim)).filter(|(_, line)| !line.is_empty()).peekable();
    while let Some((line_number, line)) = lines.next() {
        // Any unclosed object counts, because the fields that would identify it may be the ones that are missing.
        let is_unclosed = match line.trim_start_matches('[').strip_prefix('{').map(str::trim_start) {
            Some("") => lines.peek().is_none_or(|(_, next_line)| next_line.starts_with('"')),
            rest => rest.is_some_and(|rest| rest.starts_with('"')),
        };
        if is_unclosed {
            return Some(line_number);
        }
    }
    let is_unbalanced = text.matches('}').count() != text.matches('{').count();
    let shows_fault = |line: &str| {
        line.contains("\"state\":") && ["probing", "electing", "synchronizing"].iter().any(|it| line.contains(it))
    };
    let is_remnant = |line| is_unbalanced && has_status_field(line) || shows_fault(line);
    (1..).zip(text.lines()).find(|(_, line)| is_remnant(line)).map(|(line_number, _)| line_number)
}

fn has_status_field(text: &str) -> bool {
    ["quorum", "monmap", "mons", "addrvec", "feature_map", "checks", "mutes", "reports", "peer_scores"]
        .iter()
        .any(|name| text.contains(&["\"", name, "\":"].concat()))
}

/// Returns the position of the first line that begins with a JSON field.
fn first_field_position(text: &str) -> Option<Place> {
    let is_field = |line: &str| line.trim_start().starts_with('"') && line.contains("\":");
    let (index, line) = text.lines().enumerate().find(|(_, line)| is_field(line))?;
    Some(Place { line: index as u32 + 1, column: (line.len() - line.trim_start().len()) as u32 + 1 })
}

/// Returns the position after the last non-whitespace character.
pub(super) fn end_position(text: &str) -> Place {
    let text = text.trim_end();
    let last_line = text.lines().last().unwrap_or_default();
    Place { line: text.lines().count() as u32, column: last_line.chars().count() as u32 + 1 }
}
