//! Scans a text, including texts quoted inside it, and passes each recognized output to its command's parser.

use super::commands::{FORMS, Form, Lines, text_of};
use super::objects::{Piece, pieces};
use super::outputs::Outputs;
use super::{xml, yaml};
use crate::input::status::import::hint;
use crate::scenario::syntax::json::{parse, print};
use crate::scenario::syntax::{Data, DocError, Node, Place, Value};
use crate::text::Phrase;

/// The maximum nesting of quoted texts, such as output inside a JSON response inside a log.
const DEPTH_MAX: usize = 4;

/// The keys that hold the message in logs with one JSON object per line.
const LOGGED: [&str; 3] = ["\"log\"", "\"MESSAGE\"", "\"message\""];

pub(super) fn gather(text: &str, depth: usize, into: &mut Outputs) {
    let mut rest = String::with_capacity(text.len());
    let mut from = 0;
    let mut logged: Vec<String> = Vec::new();
    let mut named: Vec<Value> = Vec::new();
    for piece in pieces(text) {
        let end = piece.start + piece.text.len();
        rest.push_str(&text[from..piece.start]);
        // Preserve line numbers.
        rest.extend(piece.text.matches('\n'));
        from = end;
        let is_line = LOGGED.iter().any(|name| piece.text.contains(name));
        if !is_of_monitors(piece.text) && !is_line {
            continue;
        }
        let value = piece.value();
        if let Ok(value) = &value
            && is_line
        {
            let said = LOGGED.iter().find_map(|name| text_of(&Node::root(value), name.trim_matches('"')));
            logged.extend(said.map(|said| said.trim_end_matches('\n').to_owned()));
        }
        match value {
            Ok(value) if is_torn_out(&value, text, &piece) => {
                into.damaged(DocError::new(first_field(&rest).unwrap_or(value.at), Phrase::GivenTornOut));
            }
            // Collect consecutive monitor objects, as printed by `jq '.[]'`, into one list.
            Ok(value) if is_one_of_several(&value) => {
                named.push(value);
            }
            Ok(value) => look_into(&Node::root(&value), depth, into),
            Err(error) if !piece.text.contains("mons") => drop(error),
            Err(error) => {
                let place = Place { line: error.line, column: error.column };
                into.damaged(DocError::new(place, Phrase::GivenDamaged.with("what", error.said.clone())));
            }
        }
    }
    rest.push_str(&text[from..]);
    if hint::is_cut_off(&rest) {
        // These are the first entries of a monmap whose end is missing, not a smaller cluster.
        named.retain(|value| Node::root(value).get("rank").is_none());
    }
    if let Some(value) = if named.len() > 1 { Some(named.into()) } else { named.pop() } {
        look_into(&Node::root(&value), depth, into);
    }
    if logged.len() > 1 && depth < DEPTH_MAX {
        gather_quoted(&logged.join("\n"), 0, depth, into);
    }
    if depth == 0 && hint::is_cut_off(&rest) {
        into.damaged(DocError::new(first_field(&rest).unwrap_or_else(|| end_of(&rest)), Phrase::PrintedCutOff));
    }
    for text in escaped(&rest).filter(|_| depth < DEPTH_MAX) {
        gather_quoted(&text, 0, depth, into);
    }
    for value in yaml::values(&rest).iter().chain(&xml::values(&rest)) {
        look_into(&Node::root(value), depth, into);
    }
    let lines: Vec<&str> = rest.lines().collect();
    for at in 0..lines.len() {
        if !["mon", "epoch ", "=", "{", "uorum", "MicroCeph"].iter().any(|word| lines[at].contains(word)) {
            continue;
        }
        let found = FORMS.iter().find_map(|(command, form)| {
            let Form::Line(words, read) = form else { return None };
            let fits = words.iter().all(|word| lines[at].contains(word));
            Some((*command, fits.then(|| read(&Lines { all: &lines, at })).flatten()?))
        });
        if let Some((command, found)) = found {
            into.add(command, at as u32 + 1, lines[at], found);
        }
    }
}

/// Scans a text that is quoted on `line` of the outer text. `line` is 0 if it is unknown.
fn gather_quoted(text: &str, line: u32, depth: usize, into: &mut Outputs) {
    let outer = into.outer_line;
    into.outer_line = outer.or(Some(line));
    gather(text, depth + 1, into);
    into.outer_line = outer;
}

/// Returns the line and text of the field that best represents an output as evidence.
fn key_field(node: &Node<'_>) -> (u32, String) {
    let field = ["state", "quorum_names", "quorum"].into_iter().find_map(|name| Some((name, node.get(name)?.value)));
    match field {
        Some((name, value)) => (value.at.line, format!("\"{name}\": {}", print(value))),
        None => (node.value.at.line, String::new()),
    }
}

/// Finds and unescapes JSON in quoted log fields, such as `msg="{\"name\": \"a\"}"`.
fn escaped(text: &str) -> impl Iterator<Item = String> {
    let mut rest = text;
    std::iter::from_fn(move || {
        let begins = rest.find("{\\\"")?;
        let inside = &rest[begins..];
        let mut before = ' ';
        let ends = inside.find(|sign| {
            let is_end = sign == '\n' || sign == '"' && before != '\\';
            before = sign;
            is_end
        });
        let (inside, after) = inside.split_at(ends.unwrap_or(inside.len()));
        rest = after;
        let value = parse(&["\"", inside, "\""].concat()).ok();
        Some(value.and_then(|value| Node::root(&value).as_text().map(str::to_owned)).unwrap_or_default())
    })
}

fn is_one_of_several(value: &Value) -> bool {
    let has = |name: &str| Node::root(value).get(name).is_some();
    (has("name") || has("daemon_id")) && !has("monmap") && !has("mons")
}

fn is_of_monitors(text: &str) -> bool {
    ["mon", "\"ceph_version\"", ":6789", ":3300", "\"peer_alive\"", "\"time_skew_status\"", "\"HEALTH_"]
        .iter()
        .any(|word| text.contains(word))
}

/// Parses a value as command output. If no format matches, searches its children and strings recursively.
pub(super) fn look_into(node: &Node<'_>, depth: usize, into: &mut Outputs) {
    let first = node.value.items().first().map(Node::root);
    let has = |name: &&str| first.as_ref().unwrap_or(node).get(name).is_some();
    let found = FORMS.iter().find_map(|(command, form)| {
        let Form::Object(fields, read) = form else { return None };
        Some((*command, fields.iter().all(has).then(|| read(node)).flatten()?))
    });
    if let Some((command, found)) = found {
        let (line, text) = key_field(node);
        return into.add(command, line, &text, found);
    }
    match &node.value.data {
        Data::Text(text) if depth < DEPTH_MAX && is_of_monitors(text) => {
            gather_quoted(text, node.value.at.line, depth, into)
        }
        Data::Object(fields) => fields.iter().for_each(|field| look_into(&Node::root(&field.value), depth, into)),
        Data::List(items) => {
            // Ansible prints a text as a list of its lines.
            let lines: Option<Vec<&str>> = items.iter().map(|item| Node::root(item).as_text()).collect();
            match lines {
                Some(lines) if lines.len() > 1 && depth < DEPTH_MAX => {
                    gather_quoted(&lines.join("\n"), node.value.at.line, depth, into)
                }
                _ => items.iter().for_each(|item| look_into(&Node::root(item), depth, into)),
            }
        }
        _ => {}
    }
}

/// Returns whether `value` is the monmap of a larger output that failed to parse, so that its quorum is unknown.
/// (`ceph mon dump` has the quorum in the monmap object itself.)
fn is_torn_out(value: &Value, text: &str, piece: &Piece<'_>) -> bool {
    let node = Node::root(value);
    if node.get("mons").is_none() || node.get("quorum").is_some() {
        return false;
    }
    let name = text[..piece.start].trim_end().strip_suffix(':').map(str::trim_end);
    name.is_some_and(|name| name.ends_with('"') || name.ends_with("monmap"))
        || text[piece.start + piece.text.len()..].trim_start().starts_with('}')
}

/// Returns the position of the first line that begins with a JSON field.
fn first_field(text: &str) -> Option<Place> {
    let is_field = |line: &str| line.trim_start().starts_with('"') && line.contains("\":");
    let (index, line) = text.lines().enumerate().find(|(_, line)| is_field(line))?;
    Some(Place { line: index as u32 + 1, column: (line.len() - line.trim_start().len()) as u32 + 1 })
}

/// Returns the position after the last non-whitespace character.
pub(super) fn end_of(text: &str) -> Place {
    let text = text.trim_end();
    let last = text.lines().last().unwrap_or_default();
    Place { line: text.lines().count() as u32, column: last.chars().count() as u32 + 1 }
}
