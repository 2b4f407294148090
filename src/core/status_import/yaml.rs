//! Parses the block-style YAML subset that Ceph, Ansible and Kubernetes print. The YAML can be surrounded by other
//! text, so it is recognized by the keys in `MARKER_KEYS`.

use crate::scenario::syntax::json::parse;
use crate::scenario::syntax::{Data, Field, Position, Value};

/// Keys that identify YAML about Ceph. YAML without any of them is ignored.
const MARKER_KEYS: [&str; 5] = ["mons:", "daemon_type:", "service_type:", "ceph_version:", "clusterIP:"];

/// Maximum nesting depth, which is enough for Kubernetes objects. Deeper values are ignored.
const MAX_DEPTH: usize = 32;

/// A key with its value, a bare value, or a list item marker (with empty `text`).
#[derive(Clone, Copy)]
struct Token<'a> {
    indent: usize,
    text: &'a str,
    line: u32,
}

impl Token<'_> {
    fn is_item_marker(&self) -> bool {
        self.text.is_empty()
    }

    fn position(&self) -> Position {
        Position { line: self.line, column: self.indent as u32 + 1 }
    }

    /// Whether `next` begins this token's value. List items may have the same indentation as their key.
    fn is_parent_of(&self, next: &Self) -> bool {
        next.indent > self.indent || (next.indent == self.indent && next.is_item_marker() && !self.is_item_marker())
    }

    /// Whether `token` is outside the block that this token begins.
    fn block_ends_at(&self, token: &Self) -> bool {
        token.indent < self.indent || (token.indent == self.indent && token.is_item_marker() != self.is_item_marker())
    }
}

/// Consecutive YAML-like lines.
#[derive(Default)]
struct Group<'a> {
    /// The tokens of the current document.
    tokens: Vec<Token<'a>>,
    documents: Vec<Value>,
    has_marker: bool,
}

impl Group<'_> {
    fn end_document(&mut self) {
        let mut rest = self.tokens.as_slice();
        while !rest.is_empty() {
            self.documents.push(parse_block(&mut rest, 0));
        }
        self.tokens.clear();
    }

    fn into_value(mut self) -> Option<Value> {
        if !self.has_marker {
            return None;
        }
        self.end_document();
        if self.documents.len() == 1 { self.documents.pop() } else { Some(self.documents.into()) }
    }
}

/// Parses each group of consecutive YAML-like lines that contains one of `MARKER_KEYS`. A group with several documents
/// becomes a list.
pub(super) fn find_values(text: &str) -> Vec<Value> {
    let mut values = Vec::new();
    if !MARKER_KEYS.iter().any(|key| text.contains(key)) {
        return values;
    }

    let mut group = Group::default();
    for (index, line) in text.lines().enumerate() {
        let trimmed = line.trim();
        if trimmed.is_empty() {
            continue;
        }
        if trimmed == "---" {
            group.end_document();
        } else if looks_like_yaml(trimmed) {
            group.has_marker |= MARKER_KEYS.iter().any(|key| trimmed.trim_start_matches("- ").starts_with(key));
            tokenize_line(&mut group.tokens, line, index as u32 + 1);
        } else {
            values.extend(group.into_value());
            group = Group::default();
        }
    }
    values.extend(group.into_value());
    values
}

fn looks_like_yaml(line: &str) -> bool {
    let line = strip_comment(line).trim_start_matches("- ");
    match split_key(line) {
        Some((key, _)) => !key.contains([' ', '{', '[', '$']),
        None => !line.contains(' '),
    }
}

fn strip_comment(text: &str) -> &str {
    text.split_once(" #").map_or(text, |(before, _)| before)
}

/// Splits `key: value` or `key:` into the key and the value.
fn split_key(text: &str) -> Option<(&str, &str)> {
    text.split_once(": ").or_else(|| text.strip_suffix(':').map(|key| (key, "")))
}

fn tokenize_line<'a>(tokens: &mut Vec<Token<'a>>, line: &'a str, line_number: u32) {
    let mut text = line.trim_start();
    while let Some(rest) = text.strip_prefix('-')
        && (rest.is_empty() || rest.starts_with(' '))
    {
        tokens.push(Token { indent: line.len() - text.len(), text: "", line: line_number });
        text = rest.trim_start();
    }
    if !text.is_empty() {
        tokens.push(Token { indent: line.len() - text.len(), text: text.trim_end(), line: line_number });
    }
}

/// Parses the block that begins with the first token, and advances `rest` past it by at least one token.
fn parse_block(rest: &mut &[Token<'_>], depth: usize) -> Value {
    let Some(first_token) = rest.first().copied() else { return Data::Null.into() };
    let mut items = Vec::new();
    let mut fields = Vec::new();
    while let Some((token, later_tokens)) = rest.split_first() {
        if first_token.block_ends_at(token) {
            break;
        }
        *rest = later_tokens;
        // Skip a token that is indented too deeply to have a parent.
        if token.indent > first_token.indent {
            continue;
        }

        let (name, value_text) = match split_key(token.text) {
            Some((name, value_text)) => (Some(name), value_text),
            None => (None, token.text),
        };
        let has_block = depth < MAX_DEPTH && later_tokens.first().is_some_and(|next| token.is_parent_of(next));
        let value = if has_block { parse_block(rest, depth + 1) } else { parse_scalar(value_text.trim()) };
        let value = Value::new(token.position(), value.data);
        match name {
            Some(name) => fields.push(Field { name: name.trim_matches(['"', '\'']).to_owned(), at: value.at, value }),
            None if token.is_item_marker() => items.push(value),
            None if fields.is_empty() => return value,
            // Ignore a stray word or closing code fence after the mapping.
            None => {}
        }
    }

    let data = if first_token.is_item_marker() { Data::List(items) } else { Data::Object(fields) };
    Value::new(first_token.position(), data)
}

fn parse_scalar(text: &str) -> Value {
    if let Some(unquoted) = text.strip_circumfix('\'', '\'') {
        return unquoted.into();
    }
    let is_quoted = text.starts_with(['"', '\'']);
    let text = if is_quoted { text } else { strip_comment(text).trim_end() };
    parse(text).unwrap_or_else(|_| text.into())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::syntax::json::print;

    #[test]
    fn parses_nested_blocks() {
        for (text, json) in [
            (
                "$ x\nmons:\n- name: a\n  rank: 0\n- name: 'b'\n",
                r#"{ "mons": [{ "name": "a", "rank": 0 }, { "name": "b" }] }"#,
            ),
            (
                "ok: [a] =>\n  msg:\n    mons:\n      - a\n    epoch: 1\n",
                r#"{ "ok": { "msg": { "mons": ["a"], "epoch": 1 } } }"#,
            ),
            (
                "---\ndaemon_type: mon\n---\ndaemon_type: mgr\n",
                r#"[{ "daemon_type": "mon" }, { "daemon_type": "mgr" }]"#,
            ),
            ("```yaml\nmons:\n- a # the first\nepoch: 1 # now\n```\n", r#"["```yaml", { "mons": ["a"], "epoch": 1 }]"#),
            ("nothing: here\n", ""),
        ] {
            let values: Vec<String> = find_values(text).iter().map(print).collect();
            assert_eq!(values.join(" "), json, "{text}");
        }
        let deeply_nested: String = (0..500).map(|depth| format!("{}a:\n", " ".repeat(depth))).collect();
        assert_eq!(find_values(&["mons:\n", &deeply_nested].concat()).len(), 1);
    }
}
